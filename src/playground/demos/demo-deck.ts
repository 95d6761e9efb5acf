import { entries } from '../../core/lib/persistent-map'
import { newWorld } from '../../core/world/new-world'
import type { World } from '../../core/world/world'
import { endOf, replayDeck, type Deck, type Replay } from '../../deck/deck'
import { lessonOf } from '../../deck/lesson'
import { makeDeck } from '../../deck/make-deck'
import { sharedRunOf } from '../../deck/shared-run-of'
import { firstEventOf, type SharedRun } from '../../runtime/recording/shared-run'
import { inDetail, storyOf } from '../story/story'
import type { StoryStep, Subject } from '../story/story-step'
import { extendTimeline, newTimeline } from '../story/timeline/timeline'
import { scenarioOfDemo } from './demo-text'
import { runOfDemo, type Demo } from './demos'

/** What the picture of a demo's slide marks. */
export interface SlideMarks {
  readonly world: World
  /** The world of the slide that it follows, against which its changes are marked. */
  readonly before: World | null
  /** The election, entry or read that its picture is about. */
  readonly subject: Subject | undefined
}

export interface DemoDeck {
  /** Its second recording, if it has one, is the other ending, which follows a `fork` line. */
  readonly deck: Deck
  /** One for each slide. */
  readonly marks: readonly SlideMarks[]
  /** The same recordings, for the debugger. It opens at the first substep. */
  readonly run: SharedRun
  readonly substeps: readonly StoryStep[]
}

export async function makeDemoDeck(demo: Demo): Promise<DemoDeck> {
  const made = await makeDeck(lessonOf(scenarioOfDemo(demo)))
  const [main] = made.recordings
  if (main === undefined || made.problem !== null)
    throw new Error(made.problem ?? 'Nothing happens in this demo.')
  // A demo's sentence says itself that it goes back in time.
  const deck = { ...made, slides: made.slides.map((slide) => ({ ...slide, banner: null })) }
  const at = replayDeck(deck)
  const stories = deck.recordings.map((_, run) => {
    const timeline = at(endOf(deck, run)).steps.reduce(
      extendTimeline,
      newTimeline(newWorld(main.header)),
    )
    return inDetail(storyOf(timeline))
  })
  const [substeps = []] = stories
  const opensAt = { run: 0, event: substeps[0]?.event ?? firstEventOf(main.header) }
  const names = [demo.title, 'the other ending'] as const
  const run = sharedRunOf(deck, { run: runOfDemo(demo), names, opensAt }, at)
  return { deck, marks: marksOf(deck, at, stories), run, substeps }
}

/** `stories` has the substeps of each recording. */
function marksOf(
  { slides, recordings }: Deck,
  at: Replay,
  stories: readonly (readonly StoryStep[])[],
): readonly SlideMarks[] {
  const points = slides.flatMap(({ point }) => point ?? [])
  return points.map(({ run, event }, i) => {
    const earlier = points[i - 1]
    const since = earlier?.run === run ? earlier.event : (recordings[run]?.header.image?.count ?? 0)
    const { world } = at({ run, event })
    const subject = withLateVotes(subjectBetween(stories[run] ?? [], since, event), world)
    return {
      world,
      before: event === since ? null : at({ run, event: since }).world,
      // The answer is about the whole run.
      subject: i === points.length - 1 ? undefined : subject,
    }
  })
}

/** A slide shows who has voted. Once all these votes have arrived, the winner's count must agree with them. */
function withLateVotes(subject: Subject | undefined, { inFlight }: World): Subject | undefined {
  if (subject?.type !== 'election') return subject
  const isVoting = [...entries(inFlight)].some(
    ([, { message }]) => message.type === 'RequestVoteResponse' && message.voteGranted,
  )
  return { ...subject, countsLateVotes: !isVoting }
}

/** The subject of the story's last step between two events. Without any step, an entry that was on its way still is. */
function subjectBetween(
  substeps: readonly StoryStep[],
  since: number,
  until: number,
): Subject | undefined {
  const told = substeps.filter(({ event }) => event <= until)
  const latest = told.at(-1)
  if (latest !== undefined && latest.event <= since)
    return latest.subject?.type === 'entry' ? latest.subject : undefined
  return told.findLast(({ event, subject }) => event > since && subject !== undefined)?.subject
}
