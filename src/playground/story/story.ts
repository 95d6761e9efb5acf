import { count } from '../../core/explain/words'
import { weakMemoize } from '../../core/lib/memoize'
import type { WrongAnswer } from '../../linearizability/wrong-answers'
import type { Episode, EpisodeOf, Episodes } from './plot/episodes'
import { wrongAnswersOf } from './timeline/answers'
import { lastRealEvent, type Forecast } from './timeline/forecast'
import { lastPlot } from './timeline/plot-versions'
import type { Violation } from './timeline/mark'
import type { Timeline } from './timeline/timeline-data'
import { commandWords, sumWords } from './command-words'
import { leadershipWords } from './election-words'
import { entryWords } from './entry-words'
import { commitOf } from './facts/command-kinds'
import { faultWords } from './fault-words'
import { bridgeWords, healWords, linksWords } from './links-words'
import { causesFirst } from './causes-first'
import { withMistake } from './mistake-steps'
import { extentOf, stageOf } from './stages'
import type { StepWords, StoryStep } from './story-step'
import { isUnderWay, subjectOf, substepsOf } from './substeps'
import { violationWords } from './violation-words'
import { withWrongAnswers } from './wrong-answer-steps'

/** Two sentences of the same moment are both said up to this length. */
const longestJoined = 130

interface Told {
  readonly violations: Timeline['violations']
  readonly mistakes: Timeline['mistakes']
  readonly wrong: readonly WrongAnswer[]
  readonly steps: readonly StoryStep[]
}

type Story = readonly StoryStep[]
type Sources = Pick<Timeline, 'plot' | 'violations' | 'mistakes' | 'answers' | 'forecast'>

const stories = new WeakMap<Episodes, Told>()
const toldEpisodes = new WeakMap<Episode, StoryStep>()
const storiesWith = weakMemoize<Forecast, WeakMap<Story, Story>>(() => new WeakMap())
/** The substeps of a story that has a forecast. */
const foreseenSubsteps = new WeakMap<Story, Story>()

/**
 * The steps of a run, oldest first. It is the same array while only heartbeats are added. A substep is known only after
 * later events, so with a forecast, `inDetail` tells those that have happened as they will be told then.
 */
export function storyOf(sources: Sources): readonly StoryStep[] {
  const { forecast } = sources
  const steps = stepsSoFar(sources)
  if (forecast === undefined) return steps
  const cached = storiesWith(forecast).get(steps)
  if (cached !== undefined) return cached
  const story = [...steps]
  const substeps = inDetail(stepsSoFar({ ...sources, plot: forecast.plot }))
  foreseenSubsteps.set(
    story,
    substeps.filter(({ event }) => event <= lastRealEvent(forecast)),
  )
  storiesWith(forecast).set(steps, story)
  return story
}

function stepsSoFar({ plot, violations, mistakes, answers }: Sources): Story {
  const latest = lastPlot(plot).episodes
  const wrong = wrongAnswersOf(answers)
  const cached = stories.get(latest)
  if (cached?.violations === violations && cached.mistakes === mistakes && cached.wrong === wrong)
    return cached.steps
  const episodes = causesFirst(plot, [...violations, ...wrong])
  const broken = violationSteps(violations, episodes)
  const all = [
    ...withWrongAnswers(withHeals(episodes, [...broken, ...wrong]), wrong, episodes),
    ...broken,
  ]
  const moments = [...new Set(all.map(({ event }) => event))].toSorted((a, b) => a - b)
  const told = moments.map((event, i) => {
    const step = joined(all.filter((each) => each.event === event))
    // Steps overlap in time, but each event is played for one of them only.
    const earliest = (moments[i - 1] ?? -1) + 1
    if (step.from >= earliest) return step
    // Its first server may have replaced the entry during an earlier step.
    const marks = step.kind === 'replacement' && { changesFrom: step.from }
    return { ...step, ...marks, from: earliest }
  })
  const steps = mistakes.reduce<readonly StoryStep[]>(
    (marked, mistake) => withMistake(marked, mistake, violations),
    told,
  )
  stories.set(latest, { violations, mistakes, wrong, steps })
  return steps
}

/** The substeps of all steps, in the order of their events. Their keys begin with that of their step. */
export const inDetail = weakMemoize((story: readonly StoryStep[]): readonly StoryStep[] => {
  const foreseen = foreseenSubsteps.get(story)
  if (foreseen !== undefined) return foreseen
  const parts = story.flatMap(partsOf)
  const moments = new Set(story.map(({ key, event }) => `${key}/${event}`))
  // Only one is told at an event: a step's own moment, or else the one with the newest subject.
  const rankOf = ({ key, subject }: StoryStep) =>
    moments.has(key) ? Number.MAX_SAFE_INTEGER : (subject?.from ?? 0)
  const byEvent = new Map(
    parts.toSorted((a, b) => rankOf(a) - rankOf(b)).map((part) => [part.event, part]),
  )
  return [...byEvent.values()]
    .toSorted((a, b) => a.event - b.event)
    .map((part, i, all) => ({ ...part, from: Math.max(part.from, (all[i - 1]?.event ?? -1) + 1) }))
})

/** Whether a part of the story, in either grain, is this step, or one of its substeps. */
export function isPartOf(part: StoryStep, step: StoryStep): boolean {
  return part.key === step.key || part.key.startsWith(`${step.key}/`)
}

/** The substeps of a step, with its own moment unless they stand in for it. */
function partsOf(step: StoryStep): readonly StoryStep[] {
  const { key, substeps = [], isMistake = false, changesFrom } = step
  // Another step's substep may come between two faults that are one step.
  const faults = step.kind === 'fault' && { changesFrom: step.from }
  if (substeps.length === 0) return [{ ...step, ...faults, key: `${key}/${step.event}` }]
  const from = Math.min(step.from, ...substeps.map(({ event, subject }) => subject?.from ?? event))
  return (step.isUnderWay ? substeps : [step, ...substeps]).map(
    ({ kind = step.kind, stage, subject, event, title, sentence }) => {
      const marks = event === step.event && { isMistake, changesFrom }
      return {
        key: `${key}/${event}`,
        kind,
        stage,
        subject,
        from,
        event,
        title,
        sentence,
        ...marks,
      }
    },
  )
}

/** The index of the last step that has happened at an event, or -1. */
export function stepAt(story: readonly StoryStep[], event: number): number {
  return story.findLastIndex((step) => step.event <= event)
}

/** The steps of the episodes. A heal is one step with the old leader's step-down. */
function withHeals(
  episodes: Episodes,
  symptoms: readonly Pick<StoryStep, 'event'>[],
): readonly StoryStep[] {
  const steps = stepsOf(episodes)
  const healed = episodes.flatMap((heal, i) => {
    const end = episodes[i + 1]
    if (heal.type !== 'links' || end?.type !== 'stepDown' || end.because !== 'higherTerm') return []
    const isHeal = heal.before.cuts.length > 0 && heal.after.cuts.length === 0
    // The heal stays apart if a violation or a wrong answer would then come before it, or if another step has the same moment.
    const isCrowded =
      episodes[i + 2]?.event === end.event ||
      symptoms.some(({ event }) => heal.event <= event && event <= end.event)
    return isHeal && !isCrowded ? [{ heal, end }] : []
  })
  const parts = new Set(healed.flatMap(({ heal, end }) => [heal.key, end.key]))
  return [
    ...steps.filter(({ key }) => !parts.has(key)),
    ...healed.map(({ heal, end }) =>
      healedStep(stepOf(heal, episodes), stepOf(end, episodes), healWords(end)),
    ),
  ]
}

/** In detail, the heal and the step-down keep their own moments. */
function healedStep(heal: StoryStep, end: StoryStep, words: StepWords): StoryStep {
  const substeps = [...(heal.substeps ?? []), heal, end]
  return { ...heal, ...words, stage: end.key, event: end.event, substeps }
}

function stepsOf(episodes: Episodes): readonly StoryStep[] {
  return episodes.map((episode) => {
    const step = stepOf(episode, episodes)
    const committedAt = episode.type === 'command' ? commitOf(episode.command) : null
    if (committedAt === step.event || episodes.every(({ event }) => event !== committedAt))
      return step
    // Another step has the moment of the commit, so only the step's own sentence can tell of it.
    return { ...step, substeps: step.substeps?.filter(({ event }) => event !== step.event) ?? [] }
  })
}

function stepOf(episode: Episode, all: Episodes): StoryStep {
  const known = toldEpisodes.get(episode)
  if (known !== undefined) return known
  const { key, from, event } = episode
  const breaks = all
    .map((each) => (['replacement', 'election'].includes(each.type) ? each.from : (each.act ?? 0)))
    .filter((each) => each > event)
  const nextBreak = Math.min(Infinity, ...breaks)
  const [subject, substeps] = [subjectOf(episode), substepsOf(episode, breaks)]
  // A command's sending must be told by its moment. A candidacy may be told with its requests, before the next act.
  const [first, last] = episode.type === 'command' ? [from, event] : [event, nextBreak]
  const hasStandIn = substeps.some((each) => first <= each.event && each.event <= last)
  const detail = { subject, substeps, isUnderWay: isUnderWay(episode) && hasStandIn }
  // The compiler doesn't see that the episode fits the function under its own type.
  const words = episodeWords[episode.type](episode as never)
  const growth = { stage: stageOf(episode), extent: extentOf(episode) }
  const step = { ...words, key, from, event, ...growth, ...detail }
  toldEpisodes.set(episode, step)
  return step
}

const episodeWords: { [Type in Episode['type']]: (episode: EpisodeOf<Type>) => StepWords } = {
  command: commandWords,
  sum: sumWords,
  links: linksWords,
  bridge: bridgeWords,
  ...leadershipWords,
  ...entryWords,
  ...faultWords,
}

/** One step for each event at which rules are broken. */
function violationSteps(
  violations: readonly Violation[],
  episodes: Episodes,
): readonly StoryStep[] {
  return violations.flatMap((violation) => {
    const { event, invariant } = violation
    const together = violations.filter((each) => each.event === event)
    if (violation !== together[0]) return []
    const words = violationWords(together, episodes, longestJoined)
    const key = `violation ${event} ${invariant}`
    return [{ ...words, key, from: event, event }]
  })
}

/**
 * Steps with the same moment are one. It has the last one's kind, the cause first in its title, and as many sentences
 * as fit. A leader's end is told even if it does not fit.
 */
function joined(steps: readonly StoryStep[]): StoryStep {
  const parts = steps.length === 1 ? steps : steps.map(shortened)
  return parts.reduce((before, step, i) => {
    const both = [`${before.sentence} ${step.sentence}`]
    // If both sentences are too long, a title can stand for the first.
    if (before.leaderEnd === undefined && ['repair', 'outcome', 'members'].includes(before.kind))
      both.push(`${before.title}. ${step.sentence}`, `${steps[0]?.title}. ${step.sentence}`)
    const least =
      before.leaderEnd === undefined || step.leaderEnd !== undefined ? [] : [before.leaderEnd]
    return {
      ...before,
      ...step,
      whyEvent: step.whyEvent ?? before.whyEvent ?? step.event,
      // The joined sentence is told in detail too.
      isUnderWay: false,
      substeps: [before, step]
        .flatMap(({ substeps = [] }) => substeps)
        .filter(({ event }) => event !== step.event),
      subject: step.subject ?? before.subject,
      key: before.key,
      stage: `${before.stage}; ${step.stage}`,
      from: Math.min(before.from, step.from),
      title:
        i < 3
          ? `${before.title}; ${step.title}`
          : `${steps[0]?.title}; ${step.title}, and ${count(i - 1, 'other step')}`,
      sentence:
        both.find(({ length }) => length <= longestJoined) ?? [...least, step.sentence].join(' '),
    }
  })
}

function shortened(step: StoryStep): StoryStep {
  return { ...step, sentence: step.shortSentence ?? step.sentence }
}
