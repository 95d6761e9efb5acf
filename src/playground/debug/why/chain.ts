import { inSlices } from '../../../runtime/recording/in-slices'
import type { Branch, Debugger, Mistake } from '../debugger'
import { linkWords, type LinkWords } from './link-words'
import { findMistake, type Symptom } from './mistake'
import { mistakeWords, type MistakeWords } from './mistake-words'
import { pathFrom, provedPath } from './path'

/** One recorded decision on the way from an effect back to its cause. */
export interface Link extends LinkWords {
  readonly event: number
  /** What a replay without it has shown, or that no replay has found a cause of it. */
  readonly proof?: string | undefined
  readonly mistake?: Mistake & MistakeWords
}

type Source = Pick<Debugger, 'events' | 'worldAt'>

const maxLinks = 6
/** The mistake is searched in this many events before its symptom. */
export const searchedEvents = 20_000

/**
 * Why an event of a branch has happened: itself, and then its causes, back to an act of the user or a fault. If it has a
 * symptom, the chain ends at the mistake that this depends on, if there is one. `onSlice` is called now and then, and
 * may throw to end the search. If the event serves several commands, `subject` names the one to follow.
 */
export async function chainOf(
  cluster: Source,
  { id, timeline, earliest }: Pick<Branch, 'id' | 'timeline' | 'earliest'>,
  event: number,
  symptom: Symptom | null,
  { onSlice, subject }: { onSlice?: () => void; subject?: string | undefined } = {},
): Promise<readonly Link[]> {
  const stepAt = async (at: number) => (await cluster.events(at, at, id))[0]
  const start = Math.max(earliest, event - searchedEvents)
  let mistake: Mistake | null = null
  if (symptom !== null) {
    const [first, steps] = [
      await cluster.worldAt(start, id),
      await cluster.events(start + 1, event, id),
    ]
    mistake = await inSlices(findMistake({ first, steps, symptom }), onSlice)
  }
  const from = (mistake?.event ?? earliest) + 1
  const trial = { cluster, branch: { id, timeline }, start: Math.max(start + 1, from), onSlice }
  const path = pathFrom(timeline, event, subject).filter((each) => each.event >= from)
  const { events: later, notes } = await provedPath(trial, path, mistake !== null)
  // A long chain keeps its end, which is the cause.
  const all = mistake === null ? later : [...later, mistake.event]
  const events = all.length > maxLinks ? all.toSpliced(maxLinks - 1, all.length - maxLinks) : all
  const links: Link[] = []
  for (const at of events) {
    const step = await stepAt(at)
    if (step === undefined) break
    if (at === mistake?.event) {
      const words = mistakeWords(mistake, await cluster.worldAt(at - 1, id), step)
      links.push({ event: at, sentence: words.decision, mistake: { ...mistake, ...words } })
    } else links.push({ event: at, ...linkWords(step, timeline), proof: notes.get(at) })
  }
  return links
}
