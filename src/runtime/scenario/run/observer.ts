import { createCheckedFold } from '../../../core/invariants/checked-fold'
import {
  clientHistoryFrom,
  foldClients,
  historyOf,
} from '../../../judge/linearizability/client-history'
import { checkLinearizability } from '../../../judge/linearizability/linearizability'
import type { RecordedStep } from '../../cluster/cluster'
import type { AdminOutcome, AdminRequest, ServerId } from '../../../core/raft/index'
import type { ClientResponse } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import type { World } from '../../../core/world/world'
import type { Observed } from './observe'
import { forgottenBy, settled, type ScenarioOperation } from './operations'

export type AnswerKind = 'conf' | 'transfer'

/** Records what expectations need besides the world: requests, refusals and broken invariants. */
export interface Observer {
  see(step: RecordedStep): void
  /** Records a request, and returns its serial number. */
  invoke(
    asked: Pick<ScenarioOperation, 'name' | 'client' | 'server' | 'operation' | 'isLost'>,
    stated: number | null,
  ): number
  /** The session for the client's requests: the last one it was given, or the one it began with. */
  sessionOf(client: string): string
  /** Forgets the answer to the last membership change or transfer. */
  forgetAnswer(kind: AnswerKind): void
  observed(): Omit<Observed, 'world' | 'queue'>
  /** An independent copy of the present state. */
  copy(): Observer
}

interface Memory {
  readonly first: World
  readonly seen: readonly RecordedStep[]
  readonly operations: readonly ScenarioOperation[]
  readonly rejects: Readonly<Record<ServerId, number>>
  /** The name of each client's latest session. */
  readonly sessions: ReadonlyMap<string, string>
  readonly answers: Readonly<Record<AnswerKind, string | null>>
}

/** `first` is the initial world of the run. What is committed there counts as committed. */
export function createObserver(first: World): Observer {
  return observerWith({
    first,
    seen: [],
    operations: [],
    rejects: {},
    sessions: new Map(),
    answers: { conf: null, transfer: null },
  })
}

function observerWith(start: Memory): Observer {
  const { first } = start
  let { operations, rejects } = start
  const answers = { ...start.answers }
  const seen = [...start.seen]
  const sessions = new Map(start.sessions)
  const fold = createCheckedFold(first)
  let history = clientHistoryFrom(first)
  for (const step of seen) check(step)

  /** Checkers have internal state, so a copy gets new ones that see the same steps again. */
  function check(step: RecordedStep): void {
    fold.check(step)
    history = foldClients(history, step)
  }

  function note(server: ServerId, decision: ServerDecision): void {
    if (decision.type === 'appendRefused' && decision.because.type !== 'olderTerm') {
      rejects = { ...rejects, [server]: (rejects[server] ?? 0) + 1 }
    }
    if (decision.type !== 'asked') return
    if (isOfMembers(decision.ask)) answers.conf = wordOf(decision.outcome)
    if (decision.ask.type === 'transfer') answers.transfer = wordOf(decision.outcome)
  }

  function answer(message: ClientResponse): void {
    operations = settled(operations, message)
    const session = openedBy(message)
    if (session !== null) sessions.set(message.to, session)
  }

  return {
    see(step) {
      const { record, applied } = step
      seen.push(step)
      check(step)
      if (record.type === 'step')
        for (const decision of applied.decisions) note(record.server, decision)
      if (record.type === 'crash') operations = forgottenBy(operations, record.server)
      for (const { message } of applied.sent) if (message.type === 'ClientResponse') answer(message)
    },
    invoke(asked, stated) {
      const earlier = operations.filter(({ client }) => client === asked.client)
      const serial = stated ?? Math.max(0, ...earlier.map((each) => each.serial)) + 1
      operations = [...operations, { ...asked, serial, answer: null }]
      return serial
    },
    sessionOf: (client) => sessions.get(client) ?? client,
    forgetAnswer(kind) {
      answers[kind] = null
    },
    observed: () => ({
      operations,
      rejects,
      ...answers,
      broken: fold.violations().map(({ invariant }) => invariant),
      isLinearizable() {
        const { type } = checkLinearizability(historyOf(history))
        return type === 'unknown' ? type : type === 'linearizable'
      },
    }),
    copy: () => observerWith({ first, seen, operations, rejects, sessions, answers }),
  }
}

/** The session that a client is given. A registration has the serial number 0. */
function openedBy({ serial, outcome }: ClientResponse): string | null {
  const isOpened = serial === 0 && outcome.type === 'done' && outcome.reply.type === 'ok'
  return isOpened ? outcome.reply.value : null
}

function isOfMembers({ type }: AdminRequest): boolean {
  return type === 'changeVoters' || type === 'addServer' || type === 'removeServer'
}

function wordOf(outcome: AdminOutcome): string {
  if (outcome.type === 'ok') return 'ok'
  if (outcome.because === 'notLeader') return 'not-leader'
  return `refused:${outcome.because.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
}
