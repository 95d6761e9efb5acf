import { createDice, type Dice } from '../../../core/lib/dice'
import type { RuleName } from '../../judge/traces/verdict'
import type { Incident } from '../checks/finding'
import { findHarm } from '../checks/harm'
import { firstStageWith } from '../protocol'
import type { Schedule } from '../reports'
import { playAimedFaults } from './aimed-faults'
import { playRandomFaults } from './random-faults'
import type { WorkshopRun, Setting } from './run'
import { replay, type Result } from './schedule'
import { maxCallsBeforeCrash } from './scheduler'
import { shrink } from './shrink'

/** The search ends after this many steps in all its runs, or when it has so many runs with a harm to choose from. */
const maxSteps = 40_000
const maxTries = 300
const enoughRuns = 5
/** How many tries crash the server in the guilty move. A save that comes too late costs something only then. */
const crashPercent = 30
/** A harm that takes more moves than this after the mistake would teach little. */
const maxExtraMoves = 25

/** These are a harm themselves, or end the run. */
const finalRules: readonly RuleName[] = [
  'exception',
  'not-linearizable',
  'two-leaders',
  'leader-lacks-committed',
]

/** What a run's mistake has cost, if the run has gone on after it. */
export function harmIn({ steps, ids, stage, mistake }: WorkshopRun): Incident | null {
  if (mistake === null || finalRules.includes(mistake.rule)) return null
  const harm = findHarm(steps, ids, stage)
  return harm !== null && harm.step.index >= mistake.step.index ? harm : null
}

/** Continues a failed run in many ways. Returns a short schedule in which the same mistake is followed by a harm, or null. */
export function seekHarm(
  plain: Setting,
  { mistake, schedule }: Result,
  onRun: () => void,
): Schedule | null {
  if (mistake === null || finalRules.includes(mistake.rule)) return null
  const setting = { ...plain, goesOn: true }
  const found: Schedule[] = []
  let stepsLeft = maxSteps
  for (let nth = 0; nth < maxTries && stepsLeft > 0 && found.length < enoughRuns; nth++) {
    onRun()
    const dice = createDice(schedule.seed, `harm ${nth}`)
    const crashes = setting.stage >= firstStageWith.crashes && dice.chance(crashPercent)
    const { run, failure } = replay(setting, crashes ? withCrashAtEnd(schedule, dice) : schedule)
    if (run.isOver || failure !== mistake.rule) continue
    if (nth % 2 === 0) playAimedFaults(run, dice)
    else playRandomFaults(run, dice)
    stepsLeft -= run.steps.length
    const harm = harmIn(run)
    if (harm === null) continue
    const length = Math.max(harm.step.number, schedule.moves.length)
    found.push({ ...schedule, moves: run.moves.slice(0, length) })
  }
  const [shortest] = found.sort((a, b) => a.moves.length - b.moves.length)
  if (shortest === undefined) return null
  const failsAlike = ({ failure, run }: Result) => failure === mistake.rule && harmIn(run) !== null
  const shrunk = shrink(setting, shortest, failsAlike, onRun)
  return shrunk.moves.length <= schedule.moves.length + maxExtraMoves ? shrunk : null
}

function withCrashAtEnd(schedule: Schedule, dice: Dice): Schedule {
  const last = schedule.moves.at(-1)
  if (last === undefined) return schedule
  const crashAfter = dice.integer(1, maxCallsBeforeCrash)
  return { ...schedule, moves: schedule.moves.with(-1, { ...last, crashAfter }) }
}
