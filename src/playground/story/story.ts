import { count } from '../../core/explain/words'
import type { Fact } from './facts/fact'
import type { Episode, EpisodeOf, Episodes } from './plot/episodes'
import { termOf } from './plot/tell-elections'
import { lastPlot } from './timeline/read-plot'
import type { Violation } from './timeline/mark'
import type { Timeline } from './timeline/timeline-data'
import { commandWords, sumWords } from './command-words'
import { leadershipWords } from './election-words'
import { entryWords } from './entry-words'
import { faultWords } from './fault-words'
import { bridgeWords, healWords, linksWords } from './links-words'
import { withMistake } from './mistake-steps'
import type { StepWords, StoryStep, Subject, Substep } from './story-step'
import { answerOf, isUnderWay, repairSubsteps, substepsOf, substepsSoFar } from './substep-words'
import { violationWords } from './violation-words'

/** Two sentences of the same moment are both said up to this length. */
const longestJoined = 130

interface Told {
  readonly violations: Timeline['violations']
  readonly mistakes: Timeline['mistakes']
  /** Null unless the last step is under way. */
  readonly loose: readonly Fact[] | null
  readonly steps: readonly StoryStep[]
}

const stories = new WeakMap<readonly Episode[], Told>()
const toldEpisodes = new WeakMap<Episode, StoryStep>()

/** The steps of a run, oldest first. It is the same array while only heartbeats are added. */
export function storyOf({
  plot,
  violations,
  mistakes,
}: Pick<Timeline, 'plot' | 'violations' | 'mistakes'>): readonly StoryStep[] {
  const { episodes, loose: allLoose } = lastPlot(plot)
  const last = episodes.at(-1)
  const loose = last !== undefined && isUnderWay(last) ? allLoose : null
  const cached = stories.get(episodes)
  if (cached?.violations === violations && cached.mistakes === mistakes && cached.loose === loose)
    return cached.steps
  const all = withHeals(episodes, violationSteps(violations, episodes))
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
  const marked = mistakes.reduce<readonly StoryStep[]>(withMistake, told.map(withOverlap))
  const steps = last && loose ? withStepUnderWay(marked, last, loose) : marked
  stories.set(episodes, { violations, mistakes, loose, steps })
  return steps
}

/** A step also has the substeps of the next one that come before its own moment, as when two writes overlap. */
function withOverlap(step: StoryStep, i: number, steps: readonly StoryStep[]): StoryStep {
  const next = steps[i + 1]
  if (next === undefined) return step
  // An interrupted repair has no step yet, so the next one may turn out to be its owner.
  const isClaimed = ({ owner, event, title }: Substep) =>
    owner === undefined &&
    event < step.event &&
    next.substeps?.some((each) => each.event === event && each.title === title)
  const own = step.substeps?.filter((each) => !isClaimed(each)) ?? []
  const earlier = (next.substeps ?? [])
    .filter(({ event }) => event < step.event && own.every((each) => each.event !== event))
    .map((each) => ({ kind: next.kind, subject: next.subject, owner: next.key, ...each }))
  if (earlier.length === 0) return step
  return { ...step, substeps: [...own, ...earlier].toSorted((a, b) => a.event - b.event) }
}

/** Gives the last step the substeps that it has so far, so that Next tells them while they happen. */
function withStepUnderWay(
  steps: readonly StoryStep[],
  episode: Episode,
  loose: readonly Fact[],
): readonly StoryStep[] {
  const [last, previous] = [steps.at(-1), steps.at(-2)?.event ?? 0]
  if (last?.key !== episode.key) return steps
  const own = substepsSoFar(episode, loose).filter(({ event }) => event > previous)
  const substeps = [...interruptedSubsteps(episode), ...own]
  return own.length === 0 ? steps : steps.with(-1, { ...last, substeps, isUnderWay: true })
}

const detailedStories = new WeakMap<readonly StoryStep[], readonly StoryStep[]>()

/** A story with its substeps in the place of each step that has any. Their keys begin with that of their step. */
export function inDetail(story: readonly StoryStep[]): readonly StoryStep[] {
  const known = detailedStories.get(story)
  if (known !== undefined) return known
  const detailed = story
    .flatMap((step, i) => openedStep(step, story[i - 1]?.event ?? 0, story))
    // An answer is left out if the next step has begun by then.
    .filter(({ event }, i, all) => event < (all[i + 1]?.event ?? Infinity))
  detailedStories.set(story, detailed)
  return detailed
}

/** Whether a part of the story in detail is this step, or one of its substeps. */
export function isPartOf(part: StoryStep, step: StoryStep): boolean {
  return part.key === step.key || part.key.startsWith(`${step.key}/`)
}

/** The substeps of a step since the previous step's moment. Without any, the step itself. */
function openedStep(
  step: StoryStep,
  previous: number,
  story: readonly StoryStep[],
): readonly StoryStep[] {
  const own = step.substeps?.filter(({ event }) => event > previous) ?? []
  const { isUnderWay = false, answer } = step
  const all: Substep[] = isUnderWay || own.at(-1)?.event === step.event ? own : [...own, step]
  if (answer !== undefined) all.push(answer)
  if (all.length === 1 && !isUnderWay) return [step]
  const { key, isMistake = false, changesFrom } = step
  return all.map((each, i) => {
    const { kind, subject, event, title, sentence } = { ...step, ...each }
    const from = (all[i - 1]?.event ?? Math.min(step.from, event) - 1) + 1
    const marks = event === step.event && { isMistake, changesFrom }
    // A step that is joined to another has lost its key.
    const isBorrowed = each.owner !== undefined && story.some((other) => other.key === each.owner)
    const prefix = isBorrowed ? `${each.owner}/${key}` : key
    return { key: `${prefix}/${i}`, kind, subject, from, event, title, sentence, ...marks }
  })
}

/** The index of the last step that has happened at an event, or -1. */
export function stepAt(story: readonly StoryStep[], event: number): number {
  return story.findLastIndex((step) => step.event <= event)
}

/** The steps of the episodes, and then the violations. A heal is one step with the old leader's step-down. */
function withHeals(episodes: Episodes, violations: readonly StoryStep[]): readonly StoryStep[] {
  const steps = episodes.map(stepOf)
  const healed = episodes.flatMap((heal, i) => {
    const end = episodes[i + 1]
    if (heal.type !== 'links' || end?.type !== 'stepDown' || end.because !== 'higherTerm') return []
    const isHeal = heal.before.cuts.length > 0 && heal.after.cuts.length === 0
    // The heal stays apart if a violation would then come before it, or if another step has the same moment.
    const isCrowded =
      episodes[i + 2]?.event === end.event ||
      violations.some(({ event }) => heal.event <= event && event <= end.event)
    return isHeal && !isCrowded ? [{ heal, end }] : []
  })
  const parts = new Set(healed.flatMap(({ heal, end }) => [heal.key, end.key]))
  return [
    ...steps.filter(({ key }) => !parts.has(key)),
    ...healed.map(({ heal, end }) => healedStep(stepOf(heal), stepOf(end), healWords(end))),
    ...violations,
  ]
}

/** In detail, the heal and the step-down keep their own moments. */
function healedStep(heal: StoryStep, end: StoryStep, words: StepWords): StoryStep {
  return { ...heal, ...words, event: end.event, substeps: [...(heal.substeps ?? []), heal, end] }
}

function stepOf(episode: Episode): StoryStep {
  const known = toldEpisodes.get(episode)
  if (known !== undefined) return known
  const { key, from, event } = episode
  const substeps = [...interruptedSubsteps(episode), ...substepsOf(episode)]
  const [subject, answer] = [subjectOf(episode), answerOf(episode)]
  const step = { ...wordsOf(episode), key, from, event, substeps, subject, answer }
  toldEpisodes.set(episode, step)
  return step
}

/** The moments of the election, the command or else the repair that was under way before an act. */
function interruptedSubsteps({ interrupted, from }: Episode): readonly Substep[] {
  if (interrupted === null) return []
  const { episode, loose } = interrupted
  const { kind, subject } = stepOf(episode)
  // An election's own sentence has said that its candidates ask for votes.
  const news = loose.filter((fact) => fact.type !== 'detail' || fact.detail.type !== 'requestsSent')
  const substeps: readonly Substep[] = isUnderWay(episode)
    ? substepsSoFar(episode, news).map((each) => ({ ...each, kind, subject, owner: episode.key }))
    : repairSubsteps(loose).map((each) => ({ ...each, kind: 'repair', subject: undefined }))
  return substeps.filter(({ event }) => episode.event < event && event < from)
}

function subjectOf(episode: Episode): Subject | undefined {
  const { from } = episode
  switch (episode.type) {
    case 'election':
      return { type: 'election', term: termOf(episode), from }
    case 'command': {
      const { entry, server: leader, mode, forwardedTo, asked, from: sent } = episode.command
      const { repeat } = episode.command
      const isRetry = repeat === 'only' || (repeat === 'remembered' && episode.stage === 'repeated')
      const retryAt = isRetry ? episode.event : undefined
      if (entry !== null && leader !== null)
        return { type: 'entry', leader, index: entry.index, from: sent, retryAt }
      return mode === null
        ? undefined
        : { type: 'read', leader: forwardedTo ?? leader ?? asked, from: sent }
    }
    case 'commitWaits':
      return { type: 'entry', leader: episode.server, index: episode.entry.index, from }
    case 'members': {
      const { index, trail } = episode
      const leader = trail
        .filter((fact) => fact.type === 'members')
        .find((fact) => fact.index === index && fact.stage !== 'learned')?.server
      return leader && { type: 'entry', leader, index, from }
    }
    default:
      return undefined
  }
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

function wordsOf(episode: Episode): StepWords {
  // The compiler doesn't see that the episode fits the function under its own type.
  return episodeWords[episode.type](episode as never)
}

/** One step for each event at which rules are broken. */
function violationSteps(
  violations: readonly Violation[],
  episodes: readonly Episode[],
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

/** Steps with the same moment are one. It has the last one's kind, the cause first in its title, and as many sentences as fit. */
function joined(steps: readonly StoryStep[]): StoryStep {
  return steps.reduce((before, step, i) => {
    const both = [`${before.sentence} ${step.sentence}`]
    // A restart from a damaged disk is the cause of its violation, so at least its title stays.
    if (before.kind === 'repair' && step.kind === 'violation')
      both.push(`${before.title}. ${step.sentence}`)
    return {
      ...before,
      ...step,
      whyEvent: step.whyEvent ?? before.whyEvent ?? step.event,
      // The joined sentence takes the place of a last substep.
      substeps:
        [before, step]
          .map(({ substeps = [] }) => substeps.filter(({ event }) => event < step.event))
          .toSorted((a, b) => b.length - a.length)[0] ?? [],
      // A violation has none, so it stays the last thing that is told.
      answer: step.answer,
      subject: step.subject ?? before.subject,
      key: before.key,
      from: Math.min(before.from, step.from),
      title:
        i < 3
          ? `${before.title}; ${step.title}`
          : `${steps[0]?.title}; ${step.title}, and ${count(i - 1, 'other step')}`,
      sentence: both.find(({ length }) => length <= longestJoined) ?? step.sentence,
    }
  })
}
