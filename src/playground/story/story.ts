import { count } from '../../core/explain/words'
import { ellipsize } from '../../core/lib/printable'
import type { Episode } from './plot/episode'
import type { Plot } from './plot/plot'
import { foldPlot } from './timeline/fold-plot'
import type { Violation } from './timeline/mark'
import type { Timeline } from './timeline/timeline-data'
import { commandWords, sumWords } from './command-words'
import {
  electionWords,
  handOverGivenUpWords,
  handOverWords,
  stepDownWords,
  stuckWords,
} from './election-words'
import { catchUpWords, membersWords, replacementWords, snapshotWords } from './entry-words'
import {
  byHandWords,
  crashWords,
  diskModeWords,
  diskWords,
  optionsWords,
  recordWords,
  restartWords,
} from './fault-words'
import { bridgeWords, linksWords } from './links-words'
import type { StepWords, StoryStep } from './story-step'
import { violationWords } from './violation-words'

/** A longer sentence is cut. That mostly happens with long keys, values and error texts. */
const maxSentenceLength = 160
const longestWord = 20
/** Two sentences of the same moment are both said up to this length. */
const longestJoined = 130

interface Told {
  readonly violations: Timeline['violations']
  readonly causes: Plot['causes']
  readonly steps: readonly StoryStep[]
}

const stories = new WeakMap<readonly Episode[], Told>()
const toldEpisodes = new WeakMap<Episode, StoryStep>()

/** The steps of a run, oldest first. It is the same array while only heartbeats are added. */
export function storyOf({
  plot,
  violations,
}: Pick<Timeline, 'plot' | 'violations'>): readonly StoryStep[] {
  const { episodes, causes } = foldPlot(plot)
  const known = stories.get(episodes)
  if (known?.violations === violations && known.causes === causes) return known.steps
  const told = episodes.flatMap((episode) => splitAtViolation(episode, violations))
  const all = [...told.map(stepOf), ...violationSteps(violations, episodes, causes)]
  const moments = [...new Set(all.map(({ event }) => event))].toSorted((a, b) => a - b)
  const steps = moments.map((event, i) => {
    const step = joined(all.filter((each) => each.event === event))
    // Steps overlap in time, but each event is played for one of them only.
    const earliest = (moments[i - 1] ?? -1) + 1
    if (step.from >= earliest) return step
    // Its first server may have replaced the entry during an earlier step.
    const marks = step.kind === 'replacement' && { changesFrom: step.from }
    return { ...step, ...marks, from: earliest }
  })
  stories.set(episodes, { violations, causes, steps })
  return steps
}

/** The index of the last step that has happened at an event, or -1. */
export function stepAt(story: readonly StoryStep[], event: number): number {
  return story.findLastIndex((step) => step.event <= event)
}

/** A repair is told when the old leader steps down. A violation before that must not precede its cause. */
function splitAtViolation(episode: Episode, violations: readonly Violation[]): readonly Episode[] {
  if (episode.type !== 'links' || episode.resignation === null) return [episode]
  const { changedAt, event, resignation } = episode
  if (!violations.some((each) => changedAt < each.event && each.event < event)) return [episode]
  return [
    { ...episode, event: changedAt, resignation: null },
    { type: 'stepDown', key: `stepDown ${event}`, from: event, event, ...resignation },
  ]
}

function stepOf(episode: Episode): StoryStep {
  const known = toldEpisodes.get(episode)
  if (known !== undefined) return known
  const { key, from, event } = episode
  const words = wordsOf(episode)
  const step = { ...words, key, from, event, sentence: fitted(words.sentence) }
  toldEpisodes.set(episode, step)
  return step
}

function wordsOf(episode: Episode): StepWords {
  switch (episode.type) {
    case 'command':
      return commandWords(episode)
    case 'sum':
      return sumWords(episode.counts)
    case 'election':
      return electionWords(episode)
    case 'handOver':
      return handOverWords(episode)
    case 'handOverGivenUp':
      return handOverGivenUpWords(episode)
    case 'stuck':
      return stuckWords(episode)
    case 'stepDown':
      return stepDownWords(episode)
    case 'links':
      return linksWords(episode)
    case 'bridge':
      return bridgeWords(episode)
    case 'crash':
      return crashWords(episode)
    case 'restart':
      return restartWords(episode)
    case 'disk':
      return diskWords(episode)
    case 'diskMode':
      return diskModeWords(episode)
    case 'record':
      return recordWords(episode)
    case 'byHand':
      return byHandWords(episode)
    case 'options':
      return optionsWords(episode)
    case 'replacement':
      return replacementWords(episode)
    case 'catchUp':
      return catchUpWords(episode)
    case 'snapshot':
      return snapshotWords(episode)
    case 'members':
      return membersWords(episode)
  }
}

/** One step for each event at which rules are broken. */
function violationSteps(
  violations: readonly Violation[],
  episodes: readonly Episode[],
  causes: Plot['causes'],
): readonly StoryStep[] {
  return violations.flatMap((violation) => {
    const { event, invariant } = violation
    const together = violations.filter((each) => each.event === event)
    if (violation !== together[0]) return []
    const cause = causes.find(
      (each) =>
        each.event === event && together.some((broken) => broken.invariant === each.invariant),
    )
    const words = violationWords(
      together,
      episodes,
      cause,
      cause === undefined ? longestJoined : maxSentenceLength,
    )
    const key = `violation ${event} ${invariant}`
    return [{ ...words, key, from: event, event, sentence: fitted(words.sentence) }]
  })
}

/** Steps with the same moment are one. It has the last one's kind, the cause first in its title, and as many sentences as fit. */
function joined(steps: readonly StoryStep[]): StoryStep {
  return steps.reduce((before, step, i) => {
    const both = [`${before.sentence} ${step.sentence}`]
    // A restart from a damaged disk is the cause of its violation, so at least its title stays.
    if (before.kind === 'repair' && step.kind === 'violation')
      both.push(`${before.title}. ${step.sentence}`)
    // A change of a disk is no event, and must not hide the one whose moment it shares.
    const main = step.whyEvent === null && before.whyEvent !== null ? before : step
    return {
      ...before,
      ...step,
      whyEvent: step.whyEvent ?? before.whyEvent ?? step.event,
      kind: main.kind,
      key: before.key,
      from: Math.min(before.from, step.from),
      title:
        i < 3
          ? `${before.title}; ${step.title}`
          : `${steps[0]?.title}; ${step.title}, and ${count(i - 1, 'other step')}`,
      sentence: both.find(({ length }) => length <= longestJoined) ?? main.sentence,
    }
  })
}

/** A text that is too long is cut after a word, unless that would lose much of it. */
function fitted(text: string): string {
  const wordEnd = text.lastIndexOf(' ', maxSentenceLength - 1)
  const kept = wordEnd >= maxSentenceLength - longestWord ? wordEnd : maxSentenceLength - 1
  return ellipsize(text, maxSentenceLength, kept)
}
