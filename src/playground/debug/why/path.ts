import { isYes } from '../../story/election-words'
import type { Fact } from '../../story/facts/fact'
import { isIntervention } from '../../story/facts/faults'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import { isTimeoutByHand } from '../moves/whole-act'
import {
  decidingCause,
  happensAnyway,
  isLeadersCrash,
  isTooFarBack,
  isTrouble,
  isWin,
  provedCause,
} from './proof'
import { causeProof, decisionProof, notes, notFound } from './proof-words'
import type { Trial } from './suspects'

/** An event on the way back from an effect, with its main fact. A lost message and a proved cause have none. */
export interface PathStep {
  readonly event: number
  readonly fact?: Fact | undefined
  /** Instead of a fact, the fault or act that the story takes for the cause. */
  readonly act?: Fact
  /** What the replays have shown about it. */
  readonly proof?: string
}

/**
 * Replaces the fault or act at a path's end by the one that a replay proves. If another has decided the outcome, both are
 * named, and the votes between them are left out. If `hasMistake`, the chain goes on, and needs no cause of its own.
 */
export async function provedPath(
  trial: Trial,
  path: readonly PathStep[],
  hasMistake: boolean,
): Promise<readonly PathStep[]> {
  const started = await withStart(trial, path, hasMistake)
  return hasMistake ? started : withDecision(trial, started)
}

/** A path as the story has it, for the case that a replay fails. */
export function unprovedPath(path: readonly PathStep[]): readonly PathStep[] {
  return withNote(path, notes.failed)
}

/** The path of a symptom for which the search from `start` on has found no mistake. Its first link says so. */
export function pathWithoutMistake(path: readonly PathStep[], start: number): readonly PathStep[] {
  const [symptom, ...causes] = path
  if (symptom === undefined) return path
  const note = notFound('noMistake', start)
  const proof = symptom.proof === undefined ? note : `${symptom.proof} ${note}`
  return [{ ...symptom, proof }, ...causes]
}

async function withStart(
  trial: Trial,
  path: readonly PathStep[],
  hasMistake: boolean,
): Promise<readonly PathStep[]> {
  const likely = path.at(-1)?.act
  const effects = likely === undefined ? path : path.slice(0, -1)
  const first = effects.at(-1)?.fact
  if (first === undefined) return effects
  if (likely !== undefined && isTooFarBack(trial, likely.event, first))
    return withNote(path, notes.tooLong)
  const needsCause = likely !== undefined || (!hasMistake && isTrouble(first))
  const cause = needsCause ? await provedCause(trial, first, likely) : undefined
  // The leader was down when the timer ran out, so its crash stays in the chain whatever the replays show.
  const note = cause === 'tooLong' ? notes.tooLong : notes.unprovedCrash
  const crash = isLeadersCrash(likely, first) && !hasMistake ? withNote(path, note).slice(-1) : []
  if (typeof cause === 'object') {
    const { fact, events } = cause.suspect
    const proved = { event: fact.event, proof: await causeProof(trial, cause, first) }
    const causes = [proved, ...crash.filter(({ event }) => !events.includes(event))]
    return [...effects, ...causes.toSorted((a, b) => b.event - a.event)]
  }
  if (hasMistake || crash.length > 0) return [...effects, ...crash]
  if (!isTimeoutByHand(first)) {
    if (cause === undefined) return effects
    return withNote(effects, cause === 'tooLong' ? notes.tooLong : notFound(cause, trial.start))
  }
  if (effects.length === 1) return effects
  const isNeedless = await happensAnyway(trial, first)
  return withNote(effects, isNeedless ? notes.needlessTimeout : notes.neededTimeout)
}

async function withDecision(trial: Trial, path: readonly PathStep[]): Promise<readonly PathStep[]> {
  const [outcome, end] = [path[0]?.fact, path.at(-1)]
  if (outcome === undefined || end === undefined || path.length < 2) return path
  const cause = await decidingCause(trial, outcome, end.fact === undefined ? end.event : undefined)
  if (cause === undefined) return path
  const proof = await decisionProof(trial, cause, outcome)
  const decided = { event: cause.suspect.fact.event, proof }
  const first = path.findLastIndex(({ fact }) => fact !== undefined)
  const kept = path.filter(
    ({ event, fact }, i) =>
      (i === 0 || i >= first || (fact !== undefined && isWin(fact))) && event !== decided.event,
  )
  return [...kept, decided].toSorted((a, b) => b.event - a.event)
}

/** The note goes to the path's end. */
function withNote(path: readonly PathStep[], proof: string): readonly PathStep[] {
  return path.map((step) => (step === path.at(-1) ? { ...step, proof } : step))
}

/** An event, the latest cause of its main fact, and so on. A fault or an act at its end is not proved yet. */
export function pathFrom({ plot }: Timeline, event: number, subject?: string): readonly PathStep[] {
  const path: PathStep[] = []
  let explainsCommit = false
  for (let at: number | undefined = event; at !== undefined;) {
    const effect: number = at
    const facts = factsAbout(subject, factsAt(plot, effect))
    const act = facts.find(isIntervention)
    if (effect !== event && act !== undefined) return [...path, { event: effect, act }]
    const caused = facts.filter(({ causes }) => causes.some((cause) => cause < effect))
    const main = byWeight(caused).at(-1)
    path.push({ event: effect, fact: facts.find(isWin) ?? main ?? byWeight(facts).at(-1) })
    const commands = facts.filter((fact) => fact.type === 'command')
    // The causes of a sending explain only why its command waits, and those of a wait don't explain a commit.
    if (effect !== event && commands.some(({ isAct }) => isAct)) break
    if (explainsCommit && commands.some(({ command }) => command.obstacle !== null)) break
    explainsCommit = commands.some(({ stage }) => stage === 'committed')
    subject = main && subjectOf(main)
    at = main?.causes.findLast((cause) => cause < effect)
  }
  return path
}

function byWeight(facts: readonly Fact[]): readonly Fact[] {
  return facts.toSorted((a, b) => weightOf(a) - weightOf(b))
}

/** One event may serve several commands. A chain stays with its own. */
function factsAbout(subject: string | undefined, facts: readonly Fact[]): readonly Fact[] {
  if (subject === undefined || !facts.some((fact) => subjectOf(fact) === subject)) return facts
  return facts.filter((fact) => [subject, undefined].includes(subjectOf(fact)))
}

export function subjectOf(fact: Fact): string | undefined {
  if (fact.type === 'command') return fact.command.id
  return fact.type === 'detail' ? fact.subject : undefined
}

/** One message may repair a log, bring a new entry, and tell of an older commit. They matter in that order. */
function weightOf(fact: Fact): number {
  const stage = 'stage' in fact ? fact.stage : null
  // Which server a client tries next matters less than why it tries again.
  if (stage === 'learned' || stage === 'asked') return 0
  // A win leads to the vote that was just counted, and a voter to the candidate that it has chosen.
  if (fact.type === 'vote' && 'ballot' in fact.news && isYes(fact.news.ballot)) return 3
  return stage === 'copied' || stage === 'confirmed' || fact.type === 'detail' ? 1 : 2
}
