import { allSentencesOf, sentenceText, textsWithoutSections } from '../../../core/explain/sentences'
import { ruleWords } from '../../../core/raft/rule-table'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { inSlices } from '../../../runtime/recording/in-slices'
import type { Fact } from '../../story/facts/fact'
import { factsAt } from '../../story/timeline/plot-versions'
import type { MistakeMark } from '../../story/timeline/mark'
import type { Branch, Debugger, Mistake } from '../debugger'
import { findMistake, withRule, type Symptom } from './mistake'
import { pathFrom, provedPath } from './path'

/** One recorded decision on the way from an effect back to its cause. */
export interface Link {
  readonly event: number
  readonly sentence: string
  /** What a replay without it has shown, or that no replay has found a cause of it. */
  readonly proof?: string | undefined
  /** Set for the mistake. Its note has the reason, and what the server does with the rule on. */
  readonly mistake?: Mistake & Omit<MistakeMark, 'symptomAt'> & { readonly note: string }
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
    if (at === mistake?.event) links.push(linkOf(mistake, await cluster.worldAt(at - 1, id), step))
    else
      links.push({
        event: at,
        sentence: textOf(step, factsAt(timeline.plot, at)),
        proof: notes.get(at),
      })
  }
  return links
}

function textOf(step: RecordedStep, facts: readonly Fact[]): string {
  const texts = allSentencesOf(step).map((each) => sentenceText({ ...each, section: null }))
  const details = facts.flatMap((fact) => (fact.type === 'detail' ? fact.detail.type : []))
  if (details.includes('resent')) texts.push('This is not its first try.')
  else if (details.includes('askedNext')) texts.push('It still has no result.')
  if (step.applied.decisions.some((each) => each.type === 'committed' && each.stored < each.voters))
    texts.push('A leader counts only the copies that it knows of so far.')
  return [...new Set(texts)].join(' ')
}

/** Of an event's sentences, the mistake has those that its rule would change. If there are none, it is something left undone. */
function linkOf(mistake: Mistake, before: World, step: RecordedStep): Link {
  const { event, rule } = mistake
  const other = rule === null ? null : withRule(rule, before, step)
  const told = textsWithoutSections(step)
  const otherwise = other === null ? [] : textsWithoutSections(other)
  const prevented = told.filter((text) => !otherwise.includes(text)).map(asBelief)
  const instead = otherwise.filter((text) => !told.includes(text))
  const reason =
    rule === null
      ? 'Raft needs a disk to keep what it has confirmed.'
      : `This rule is off: “${ruleWords[rule].text}” (${ruleWords[rule].section}).`
  const note = instead.length === 0 ? reason : `${reason} With it, ${instead.join(' ')}`
  const isWrong = prevented.length > 0
  const [decision = ''] = isWrong ? prevented : told
  const sentence = (isWrong ? prevented : ['A rule is not followed here.', ...told]).join(' ')
  return { event, sentence, mistake: { ...mistake, decision, isWrong, reason, note } }
}

/** What a server concludes only because a rule is off need not be true. */
function asBelief(sentence: string): string {
  return sentence.replace(/^(S\d+) knows /u, '$1 believes ')
}
