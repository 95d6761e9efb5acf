import { digest } from '../lib/digest'
import type { ClientId } from '../server/messages'
import type { ServerDecision } from '../server/step'
import type { Settled } from '../world/apply'
import {
  aboutCommand,
  createMemory,
  type Checker,
  type CommandId,
  type Memory,
  type Violation,
} from './checker'

type AppliedDecision = Extract<ServerDecision, { readonly type: 'applied' }>

/** The result of a command at an index. It must be the same on every server. */
interface Execution {
  readonly index: number
  /** false if the client had no session. */
  readonly isExecuted: boolean
  readonly reply: number
}

/**
 * A write is executed once, no matter how often the client retried it: by all servers or by none. The client
 * gets the result of that one execution (thesis §6.3). Executions from before the run are unknown here.
 */
export function exactlyOnce(): Checker {
  const clients = createMemory<ClientId, Memory<number, Execution>>(mostClients)

  function ofClient(client: ClientId): Memory<number, Execution> {
    const known = clients.get(client)
    if (known !== undefined) return known
    const created = createMemory<number, Execution>(mostSerials)
    clients.set(client, created)
    return created
  }

  function onApplied({
    client,
    serial,
    kind,
    index,
    reply,
    isRetry,
  }: AppliedDecision): Violation | null {
    if (kind !== 'write' || isRetry) return null
    const outcomes = ofClient(client)
    const before = outcomes.get(serial)
    const isExecuted = reply.type !== 'expired'
    if (before?.index === index && before.isExecuted !== isExecuted) {
      return violation(
        { client, serial },
        `at index ${index} was executed by one server, not by another`,
      )
    }
    if (before?.isExecuted === true && isExecuted && before.index !== index) {
      return violation(
        { client, serial },
        `was executed at index ${before.index} and at index ${index}`,
      )
    }
    const isNews = before === undefined || (isExecuted && !before.isExecuted)
    if (!isNews) return null
    outcomes.set(serial, { index, isExecuted, reply: digest(reply) })
    return null
  }

  function onSettled(client: ClientId, { serial, operation, result }: Settled): Violation | null {
    const known = clients.get(client)?.get(serial)
    const isWrite = operation.type !== 'get' && result.type === 'done'
    if (!isWrite || known?.isExecuted !== true) return null
    const isTold = result.reply.type !== 'expired' && result.reply.type !== 'forgotten'
    if (!isTold || known.reply === digest(result.reply)) return null
    return violation({ client, serial }, 'was answered otherwise than it was executed')
  }

  return ({ record, applied }) => {
    for (const decision of applied.decisions) {
      const broken = decision.type === 'applied' ? onApplied(decision) : null
      if (broken !== null) return broken
    }
    if (record.type !== 'clientStep') return null
    for (const settled of applied.settled) {
      const broken = onSettled(record.client, settled)
      if (broken !== null) return broken
    }
    return null
  }
}

function violation(command: CommandId, what: string): Violation {
  return { invariant: 'Exactly Once', ...aboutCommand('', command, ` ${what}.`) }
}

/** How many clients, and commands of each client, are remembered. */
const mostClients = 2048
const mostSerials = 8192
