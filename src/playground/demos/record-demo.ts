import { worldHash } from '../../core/world/hash'
import type { SharedRun } from '../../runtime/recording/shared-run'
import { recordScenario } from '../debug/rules/record-scenario'
import { inDetail, storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'
import type { World } from '../../core/world/world'
import { runOfDemo, type Demo } from './demos'

const files = import.meta.glob<string>('./*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
})

interface RecordedDemo {
  readonly run: SharedRun
  readonly substeps: readonly StoryStep[]
  readonly worldAt: (event: number) => World
}

/** Records a demo in the simulator. Its run opens at `event`, or else at its first substep. */
export async function recordDemo(demo: Demo, event: number | null = null): Promise<RecordedDemo> {
  const text = files[`./${demo.name}.raft`] ?? ''
  // A teacher's first write must not begin with the opening of a session.
  const { header, first, steps } = await recordScenario(text, { hasPageSession: true })
  const substeps = inDetail(storyOf(steps.reduce(extendTimeline, newTimeline(first))))
  const worldAt = (at: number) => steps.find((step) => step.event === at)?.applied.world ?? first
  // A later release may have a shorter demo than the one that was left.
  const moment = (steps.find((step) => step.event === event) ?? substeps[0])?.event ?? first.count
  const run: SharedRun = {
    header: { ...header, run: runOfDemo(demo) },
    records: steps.map(({ record }) => record),
    stood: [],
    name: demo.title,
    beside: null,
    moment,
    hash: worldHash(worldAt(moment)),
    selection: null,
    stage: 'ring',
    breakpoints: [],
  }
  return { run, substeps, worldAt }
}
