import type { Rules } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { endOf, replayDeck, type Deck, type DeckPoint, type Slide } from '../../../deck/deck'
import { parseLesson } from '../../../deck/lesson'
import { makeDeck } from '../../../deck/make-deck'
import { sharedRunOf } from '../../../deck/shared-run-of'
import { queueOf } from '../../../runtime/cluster/paused'
import type { SharedRun } from '../../../runtime/recording/shared-run'
import { ruleScenarios } from '../../../runtime/scenario/rules/rule-scenarios'
import { complaintAbout } from '../../../runtime/scenario/run/observe'

interface RuleDeck {
  /**
   * Its first slide is the damage without the rule, and its second the end with the rule. The first recording has the
   * rule, and the second leaves it where the rule is switched off.
   */
  readonly deck: Deck
  /** The same recordings, for the debugger. It opens at the damage. */
  readonly run: SharedRun
}

/** Plays a rule's scenario in the simulator, without the rule and with it. Throws if an expectation fails. */
export async function makeRuleDeck(rule: keyof Rules): Promise<RuleDeck> {
  const scenarios = ruleScenarios(rule)
  const off = await play(scenarios.off)
  const on = await play(scenarios.on)
  const parting = off.steps.findIndex(({ applied }) => !applied.world.rules[rule])
  const parent = { run: 0, event: parting }
  const { world } = replayDeck(on.deck)(parent)
  const withoutRule = {
    header: { ...world.header, image: world },
    records: off.steps.slice(parting).map(({ record }) => record),
    stood: [],
    parent,
  }
  const damage = { run: 1, event: off.deciding.event }
  const deck: Deck = {
    ...on.deck,
    recordings: [...on.deck.recordings, withoutRule],
    slides: [outcomeAt(damage, off.deck), outcomeAt(endOf(on.deck, 0), on.deck)],
  }
  const names = ['rule on', 'rule off'] as const
  return { deck, run: sharedRunOf(deck, { run: `rule-${rule}`, names, opensAt: damage }) }
}

/** A slide with the last sentence of a scenario. Neither outcome follows from the other, so it has no motion. */
function outcomeAt(point: DeckPoint, { slides }: Deck): Slide {
  const sentence = slides.at(-1)?.sentence ?? ''
  return { point, sentence, question: null, before: null, banner: null, cues: [] }
}

interface Played {
  readonly deck: Deck
  readonly steps: readonly RecordedStep[]
  /** The step from which the scenario's expectations hold until its end. */
  readonly deciding: RecordedStep
}

async function play(text: string): Promise<Played> {
  const lesson = parseLesson(text)
  if (!('steps' in lesson)) throw new Error(lesson.map(({ sentence }) => sentence).join(' '))
  const expectations = lesson.scenario.lines.flatMap(({ statement }) =>
    statement?.type === 'expect' ? statement.expectations : [],
  )
  const steps: RecordedStep[] = []
  let deciding: RecordedStep | undefined
  const deck = await makeDeck(lesson, {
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
  const last = steps.at(-1)
  if (deck.problem !== null || last === undefined)
    throw new Error(deck.problem ?? 'Nothing happens in this scenario.')
  return { deck, steps, deciding: deciding ?? last }
}
