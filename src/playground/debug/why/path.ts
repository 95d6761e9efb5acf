import { isYes } from '../../story/election-words'
import type { Fact } from '../../story/facts/fact'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import {
  decidingCause,
  isFault,
  isTooFarBack,
  isTrouble,
  isWin,
  needsRow,
  provedCause,
  type Trial,
} from './proof'

/** An event on the way back from an effect, with its main fact. A message that is lost has none. */
interface PathStep {
  readonly event: number
  readonly fact: Fact | undefined
}

interface ProvedPath {
  /** The latest first. */
  readonly events: readonly number[]
  /** What the replays have shown about some of them. */
  readonly notes: ReadonlyMap<number, string>
}

const startedNote = 'Without it, a replay does not get there.'
const timerNote = 'Without it, that timer would not have run out.'
const winNote = 'Without it, nobody wins in a replay.'
const voteNote = 'Without it, a replay gives that vote.'
const unprovedNote = 'It is too long ago for a replay, so this is not proved.'
const unexplainedNote = 'No recent fault explains this alone.'

/**
 * Replaces the suspect at a path's end by the fault that a replay proves. If another has decided the election, both are
 * named, and the votes between them are left out. If `hasMistake`, the chain goes on, and needs no fault of its own.
 */
export async function provedPath(
  trial: Trial,
  path: readonly PathStep[],
  hasMistake: boolean,
): Promise<ProvedPath> {
  const end = path.length > 1 ? path.at(-1) : undefined
  const suspect = end?.fact !== undefined && isFault(end.fact) ? end.fact : undefined
  const effects = suspect === undefined ? path : path.slice(0, -1)
  const [outcome, first] = [effects[0]?.fact, effects.at(-1)?.fact]
  const events = effects.map(({ event }) => event)
  const notes = new Map<number, string>()
  if (first === undefined || isFault(first)) return { events, notes }
  const needsCause = suspect !== undefined || (!hasMistake && isTrouble(first))
  const start = needsCause ? await startOf(trial, first, suspect) : undefined
  const started = start?.event
  if (start !== undefined) notes.set(start.event, start.note)
  else if (suspect !== undefined && !hasMistake) notes.set(first.event, unexplainedNote)
  const isElection = outcome !== undefined && outcome !== first && !hasMistake
  const decided = isElection ? await decidingCause(trial, outcome, started) : undefined
  if (decided !== undefined) notes.set(decided, isWin(outcome ?? first) ? winNote : voteNote)
  const kept = decided === undefined ? events : [events[0], first.event]
  const all = [...kept, started, decided].filter((event) => event !== undefined)
  return { events: all.toSorted((a, b) => b - a), notes }
}

async function startOf(
  trial: Trial,
  effect: Fact,
  suspect: Fact | undefined,
): Promise<{ readonly event: number; readonly note: string } | undefined> {
  if (suspect !== undefined && isTooFarBack(trial, suspect.event, effect))
    return { event: suspect.event, note: unprovedNote }
  const event = await provedCause(trial, effect, suspect?.event)
  // The panel's own replay would keep a timeout by hand.
  const isByHand = effect.isAct && (effect.type === 'vote' || effect.type === 'stuck')
  if (event !== undefined) return { event, note: isByHand ? timerNote : startedNote }
  if (suspect?.type !== 'crash' && suspect?.type !== 'restart') return undefined
  const others = suspect.type === 'crash' ? 'crashes' : 'restarts'
  const note = `No single one explains this. Without it and the ${others} beside it, a replay does not get there.`
  return (await needsRow(trial, effect, suspect)) ? { event: suspect.event, note } : undefined
}

/** An event, the latest cause of its main fact, and so on. A fault at its end is only a suspect. */
export function pathFrom({ plot }: Timeline, event: number, subject?: string): readonly PathStep[] {
  const path: PathStep[] = []
  let explainsCommit = false
  for (let at: number | undefined = event; at !== undefined;) {
    const effect: number = at
    const facts = factsAbout(subject, factsAt(plot, effect))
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
