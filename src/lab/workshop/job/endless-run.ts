import { listed } from '../../../core/explain/words'
import { accuse, type Finding } from '../checks/finding'
import { limits } from '../limits'
import type { MissedGoal } from '../search/calm'
import type { WorkshopRun } from '../search/run'
import type { Result } from '../search/schedule'
import type { Envelope, Step } from '../server/step'
import { isRaftMessage } from '../server/messages'
import { findOmission, heededTypes, needlessRefusalIn, type Omission } from './duties'

/** Without a known cause, a run is shown with its faults up to this step, and then for `afterFaults` more steps. */
const shownSteps = { maxOfFaults: 500, afterFaults: 60 } as const
/** A timer that is shorter than this, and keeps firing, is taken for the cause of a flood. */
const minTimerMs = 5
/** An exchange that repeats this often is taken as endless. */
const manyEchoes = 20

/** No single step shows that a run is stuck or floods. This finds the one that is most to blame. */
export function explainEndlessRun({ run, missedGoal, schedule }: Result): Finding {
  const rule = missedGoal === null ? 'too-many-messages' : 'no-progress'
  const symptom =
    missedGoal === null
      ? `The servers go on to send more than ${limits.messagesIn100Ms} messages in 100 ms, or ${limits.messagesPerRun} in all`
      : describeMissedGoal(missedGoal)
  const cause =
    findShortTimer(run) ?? (missedGoal === null ? findEcho(run) : findLapse(run, missedGoal))
  if (cause !== null)
    return accuse(
      cause.step,
      rule,
      `${cause.text}${cause.text.endsWith('?') ? '' : '.'} ${symptom}`,
      cause.clue ?? {},
    )
  const faults = Math.min(run.ids.length + schedule.moves.length, shownSteps.maxOfFaults)
  const step = run.steps.slice(0, faults + shownSteps.afterFaults).at(-1)
  if (step === undefined) throw new Error('A run has no steps.')
  return {
    step,
    rule,
    text: `${symptom}. The workshop can't tell which move is to blame`,
    clue: {},
    isUnlocated: true,
  }
}

function findLapse(run: WorkshopRun, missedGoal: MissedGoal): Omission | null {
  const omission =
    findOmission(run, missedGoal) ?? findRefusedPreVote(run, missedGoal) ?? findIgnoredType(run)
  return omission && { ...omission, clue: { ...omission.clue, isOmission: true } }
}

/** The first refusal of a pre-vote in a calm in which none is granted. */
function findRefusedPreVote(
  { steps }: WorkshopRun,
  { goal, from, connected }: MissedGoal,
): Omission | null {
  const replyIn = ({ effects }: Step, answer: boolean) =>
    effects.find(
      (each) =>
        each.type === 'send' &&
        !isRaftMessage(each.envelope.message) &&
        each.envelope.data.voteGranted === answer,
    )
  const calm = steps.filter(({ move }) => move.at > from && connected.includes(move.server))
  const step = calm.find((each) => replyIn(each, false))
  if (goal !== 'leader' || step === undefined || calm.some((each) => replyIn(each, true)))
    return null
  const text = `refuses ${step.received?.from} a pre-vote, and no server grants one from here on`
  return { step, text, clue: { effect: replyIn(step, false) } }
}

/** A pre-vote or a message of the learner's own type, if none of its kind ever has an effect that can be seen. */
function findIgnoredType(run: WorkshopRun): Omission | null {
  const heeded = heededTypes(run)
  const step = run.steps.find(
    ({ received }) =>
      received !== null && !isRaftMessage(received.message) && !heeded.has(received.name),
  )
  if (step === undefined) return null
  const text = `gets ${step.received?.name}, but no such message ever makes a server send anything, set a timer or change a variable of Figure 2`
  return { step, text }
}

/** A timer in seconds, or one that is far too short. */
function findShortTimer({ steps, isFlooded }: WorkshopRun): Omission | null {
  const shortTimer = ({ effects }: Step, name: string) =>
    effects
      .filter((each) => each.type === 'timer')
      .find((each) => each.name === name && each.ms < minTimerMs)
  const repeated = steps
    .slice(-limits.messagesIn100Ms / 10)
    .find(
      (step) =>
        step.move.type === 'timeout' && step.sent.length > 0 && shortTimer(step, step.move.timer),
    )
  if (repeated?.move.type !== 'timeout' || (!isFlooded && repeated.move.timer !== 'election'))
    return null
  const name = repeated.move.timer
  const step = steps.find((each) => shortTimer(each, name)) ?? repeated
  const effect = shortTimer(step, name)
  const text = `sets its ${name} timer to ${Number(effect?.ms.toFixed(2))} ms: setTimer counts in milliseconds`
  return { step, text, clue: { stack: effect?.stack.slice(0, 1) ?? [] } }
}

/** A reply after which the same request is sent again, if that goes on to the end of the run. */
function findEcho({ steps }: WorkshopRun): Omission | null {
  const echoIn = ({ effects, received }: Step) =>
    effects.find(
      (each) =>
        each.type === 'send' &&
        each.envelope.to === received?.from &&
        isSame(each.envelope, received.request),
    )
  const last = steps.slice(-limits.messagesIn100Ms).filter(echoIn)
  if (last.length < limits.messagesIn100Ms / 10) return null
  // Each new term may begin the exchange anew, and the first one is the easiest to follow.
  const exchanges = new Map<string, Step[]>()
  const kind = kindOfReply(last.at(-1))
  for (const each of steps.filter(echoIn)) {
    if (kindOfReply(each) !== kind) continue
    const { from, data, request } = each.received ?? {}
    const key = JSON.stringify([from, data, request?.data])
    const echoes = exchanges.get(key) ?? []
    echoes.push(each)
    exchanges.set(key, echoes)
  }
  const step =
    [...exchanges.values()].find(({ length }) => length >= manyEchoes)?.[0] ?? last.at(-1)
  if (step === undefined) return null
  const replier = steps.find(({ sent }) => sent.some(({ id }) => id === step.received?.id))
  const refusal = replier === undefined ? null : needlessRefusalIn(replier)
  if (refusal !== null) return refusal
  const text = `answers ${step.received?.from}'s reply with the very same ${step.received?.request?.name}, so the exchange never ends`
  return { step, text, clue: { effect: echoIn(step), variable: 'nextIndex' } }
}

function kindOfReply(step: Step | undefined): string {
  const { name, data } = step?.received ?? {}
  return JSON.stringify([name, data?.success, data?.voteGranted])
}

function isSame(a: Envelope | null, b: Envelope | null | undefined): boolean {
  return JSON.stringify(a?.data) === JSON.stringify(b?.data)
}

function describeMissedGoal({ goal, server, connected, from, to }: MissedGoal): string {
  const symptoms = {
    leader: 'they have no lasting leader that all follow',
    replicated: `a new command is not in ${server}'s log`,
    applied: `${server} has not applied a new command`,
    answered: 'a new command has no answer',
    read: 'a read has no answer',
  }
  const names = listed(connected)
  return `After ${Math.round((to - from) / 1000)} s in which ${names} hear each other, ${symptoms[goal]}`
}
