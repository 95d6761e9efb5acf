import type { Rules } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { defaultView, type SharedRun } from '../../../runtime/recording/shared-run'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import type { RunHeader } from '../../../core/world/record'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { parseLesson } from '../../../deck/lesson'
import { makeDeck } from '../../../deck/make-deck'
import { queueOf } from '../../../runtime/cluster/paused'
import { complaintAbout } from '../../../runtime/scenario/run/observe'

/** What came of a rule's scenario, and the event that shows it. */
export interface RuleOutcome {
  readonly sentence: string
  readonly event: number
}

interface RuleRun {
  /** The run with the rule. The branch beside it forks where the rule is switched off, and is shown. */
  readonly run: SharedRun
  readonly off: RuleOutcome
  readonly on: RuleOutcome
}

/** Records a rule's scenario in the simulator, without the rule and with it. Throws if an expectation fails. */
export async function recordRuleRun(rule: keyof Rules): Promise<RuleRun> {
  const scenarios = ruleScenarios(rule)
  const off = await play(scenarios.off)
  const on = await play(scenarios.on)
  const parting = off.steps.findIndex(({ applied }) => !applied.world.rules[rule])
  const run: SharedRun = {
    header: { ...on.header, run: `rule-${rule}` },
    records: on.steps.map(({ record }) => record),
    stood: [],
    name: 'rule on',
    beside: {
      name: 'rule off',
      parting,
      records: off.steps.slice(parting).map(({ record }) => record),
      stood: [],
      isShown: true,
      isFirst: true,
      hash: worldHash(on.last.applied.world),
    },
    moment: off.deciding.event,
    hash: worldHash(off.deciding.applied.world),
    ...defaultView,
  }
  return {
    run,
    off: { sentence: off.sentence, event: off.deciding.event },
    on: { sentence: on.sentence, event: on.last.event },
  }
}

interface Played {
  readonly header: RunHeader
  readonly steps: readonly RecordedStep[]
  /** The step from which the scenario's expectations hold until its end. */
  readonly deciding: RecordedStep
  readonly last: RecordedStep
  /** That of the last slide. */
  readonly sentence: string
}

async function play(text: string): Promise<Played> {
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(lesson.map(({ sentence }) => sentence).join(' '))
  const expectations = lesson.scenario.lines.flatMap(({ statement }) =>
    statement?.type === 'expect' ? statement.expectations : [],
  )
  const steps: RecordedStep[] = []
  let deciding: RecordedStep | undefined
  const { recordings, slides, problem } = await makeDeck(lesson, {
    onStep(step, running) {
      steps.push(step)
      const observer = running.observer()
      if (observer === null) return
      const { world } = step.applied
      const observed = { world, queue: queueOf(world), ...observer.observed() }
      const holds = expectations.every((each) => complaintAbout(each, observed) === null)
      deciding = holds ? (deciding ?? step) : undefined
    },
  })
  const [header, last] = [recordings[0]?.header, steps.at(-1)]
  if (problem !== null || header === undefined || last === undefined)
    throw new Error(problem ?? 'Nothing happens in this scenario.')
  return {
    header,
    steps,
    deciding: deciding ?? last,
    last,
    sentence: slides.at(-1)?.sentence ?? '',
  }
}
