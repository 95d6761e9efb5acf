import { inSlices } from '../../../runtime/recording/in-slices'
import type { Branch, Debugger, Mistake } from '../debugger'
import { linkWordsAt, type LinkWords } from './link-words'
import { findMistake, type Symptom } from './mistake'
import { mistakeWords, type MistakeWords } from './mistake-words'
import { pathFrom, pathWithoutMistake, provedPath, unprovedPath, type PathStep } from './path'
import { pathToMistake } from './path-to-mistake'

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
  const start = Math.max(earliest, event - searchedEvents)
  let path: readonly PathStep[] = pathFrom(timeline, event, subject).filter(
    (each) => each.event > earliest,
  )
  let mistake: Mistake | null = null
  try {
    const evidence = symptom && {
      symptom,
      first: await cluster.worldAt(start, id),
      steps: await cluster.events(start + 1, event, id),
    }
    mistake = evidence && (await inSlices(findMistake(evidence), onSlice))
    const after = mistake?.event ?? earliest
    path = path.filter((each) => each.event > after)
    const trial = { cluster, branch: { id, timeline }, start: Math.max(start, after) + 1, onSlice }
    const toMistake = evidence && mistake && (await pathToMistake(trial, evidence.steps, mistake))
    path = toMistake ?? (await provedPath(trial, path, mistake !== null))
    if (symptom !== null && mistake === null) path = pathWithoutMistake(path, start + 1)
  } catch {
    // If the caller has ended the search, this throws again.
    onSlice?.()
    path = unprovedPath(path)
  }
  // A long chain keeps its first two links, and its end, which has the cause and the effect that was proved.
  const all: readonly PathStep[] = mistake === null ? path : [...path, { event: mistake.event }]
  const kept = all.length > maxLinks ? all.toSpliced(2, all.length - maxLinks) : all
  const links: Link[] = []
  for (const { event: at, proof } of kept) {
    if (at === mistake?.event) {
      const [step] = await cluster.events(at, at, id)
      if (step === undefined) break
      const words = mistakeWords(mistake, await cluster.worldAt(at - 1, id), step)
      links.push({ event: at, sentence: words.decision, mistake: { ...mistake, ...words } })
    } else {
      const words = await linkWordsAt({ cluster, branch: { id, timeline } }, at)
      if (words === null) break
      links.push({ event: at, ...words, proof })
    }
  }
  return links
}
