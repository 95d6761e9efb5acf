import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { clientHistoryFrom, foldClients, historyOf } from '../../../linearizability/client-history'
import { checkLinearizability } from '../../../linearizability/linearizability'
import type { RecordedStep } from '../../cluster/cluster'
import type { AdminOutcome, AdminRequest, ServerId } from '../../../core/raft/index'
import type { ClientResponse } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import type { World } from '../../../core/world/world'
import type { Observed } from './observe'
import { forgottenBy, settled, type ScenarioOperation } from './operations'

export type AnswerKind = 'conf' | 'transfer'

/** Records what expectations need besides the world: requests, refusals and broken invariants. */
export class Observer {
  /** The answers to the last membership change and transfer. */
  answers: Record<AnswerKind, string | null> = { conf: null, transfer: null }
  private operations: readonly ScenarioOperation[] = []
  private readonly rejects: Record<ServerId, number> = {}
  /** The name of each client's latest session. */
  private readonly sessions = new Map<string, string>()
  private readonly seen: RecordedStep[] = []
  private readonly first: World
  private readonly fold: ReturnType<typeof createCheckedFold>
  private history: ReturnType<typeof clientHistoryFrom>

  /** `first` is the initial world of the run. What is committed there counts as committed. */
  constructor(first: World) {
    this.first = first
    this.fold = createCheckedFold(first)
    this.history = clientHistoryFrom(first)
  }

  see(step: RecordedStep): void {
    const { record, applied } = step
    this.seen.push(step)
    this.fold.check(step)
    this.history = foldClients(this.history, step)
    if (record.type === 'step')
      for (const decision of applied.decisions) this.note(record.server, decision)
    if (record.type === 'crash') this.operations = forgottenBy(this.operations, record.server)
    for (const { message } of applied.sent) {
      if (message.type !== 'ClientResponse') continue
      this.operations = settled(this.operations, message)
      const session = openedBy(message)
      if (session !== null) this.sessions.set(message.to, session)
    }
  }

  /** Records a request. Returns its serial number and its session: the client's latest, or the one it began with. */
  invoke(asked: Omit<ScenarioOperation, 'serial' | 'outcome'>, stated: number | null) {
    const earlier = this.operations.filter(({ client }) => client === asked.client)
    const serial = stated ?? Math.max(0, ...earlier.map((each) => each.serial)) + 1
    this.operations = [...this.operations, { ...asked, serial, outcome: null }]
    return { client: this.sessions.get(asked.client) ?? asked.client, serial }
  }

  observed(): Omit<Observed, 'world' | 'queue'> {
    return {
      operations: this.operations,
      rejects: { ...this.rejects },
      ...this.answers,
      broken: this.fold.violations().map(({ invariant }) => invariant),
      isLinearizable: () => {
        const { type } = checkLinearizability(historyOf(this.history))
        return type === 'unknown' ? type : type === 'linearizable'
      },
    }
  }

  /** An independent copy. Checkers have internal state, so it gets new ones that see the same steps again. */
  copy(): Observer {
    const copy = new Observer(this.first)
    for (const step of this.seen) copy.see(step)
    copy.operations = this.operations
    copy.answers = { ...this.answers }
    return copy
  }

  private note(server: ServerId, decision: ServerDecision): void {
    if (decision.type === 'appendRefused' && decision.because.type !== 'olderTerm')
      this.rejects[server] = (this.rejects[server] ?? 0) + 1
    if (decision.type !== 'asked') return
    if (isOfMembers(decision.ask)) this.answers.conf = wordOf(decision.outcome)
    if (decision.ask.type === 'transfer') this.answers.transfer = wordOf(decision.outcome)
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
