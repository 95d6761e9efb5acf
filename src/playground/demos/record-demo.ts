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
  /** It opens at its first substep. */
  readonly run: SharedRun
  readonly substeps: readonly StoryStep[]
  readonly worldAt: (event: number) => World
}

/** Records a demo in the simulator. Throws if one of its expectations fails. */
export async function recordDemo(demo: Demo): Promise<RecordedDemo> {
  const { header, first, steps } = await recordScenario(files[`./${demo.name}.raft`] ?? '')
  const substeps = inDetail(storyOf(steps.reduce(extendTimeline, newTimeline(first))))
  const worldAt = (event: number) =>
    steps.find((step) => step.event === event)?.applied.world ?? first
  const moment = substeps[0]?.event ?? first.count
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
