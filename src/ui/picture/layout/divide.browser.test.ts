import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { divideOf } from './divide'
import { layoutStage } from './stage-layout'

it.each([
  { count: 5, width: 640, height: 520 },
  { count: 5, width: 422, height: 229 },
  { count: 7, width: 390, height: 342 },
  { count: 9, width: 640, height: 520 },
])('an outline has one side in it, and only that: $count servers at $width × $height', (stage) => {
  const servers = Array.from({ length: stage.count }, (_, i) => serverId(`S${i + 1}`))
  const layout = layoutStage(servers, stage)
  const canvas = document.createElement('canvas').getContext('2d')!
  for (let mask = 1; mask < 2 ** (stage.count - 1); mask++) {
    const sides = [0, 1].map((bit) => servers.filter((_, i) => ((mask >> i) & 1) === bit))
    const { path, line } = divideOf(sides, layout)!
    if (line !== null) continue
    const [smaller = []] = sides.toSorted((a, b) => a.length - b.length)
    const outline = new Path2D(path)
    const wrong = servers.filter((id) => {
      const { x, y } = layout.servers.get(id)!
      // The middle of the disc, where its name is written.
      const reach = layout.disc / 4
      return [0, 1, 2, 3, 4, 5].some(
        (turn) =>
          canvas.isPointInPath(outline, x + reach * Math.cos(turn), y + reach * Math.sin(turn)) !==
          smaller.includes(id),
      )
    })
    expect(wrong, sides.join(' | ')).toEqual([])
  }
})
