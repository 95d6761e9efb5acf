import { unreachable } from '../lib/assert'
import type { Micros } from '../raft/index'
import { onResponse } from './answer'
import { onWake } from './attempt'
import type { Client, ClientInput, ClientStep } from './client'
import { onSubmit } from './submit'
import { begin, forget } from './transition'

/**
 * Handles all waiting inputs as one batch: a client with a session (thesis §6.3) as one pure function. `now`
 * is world time.
 *
 * Every operation with a serial number settles exactly once, and without an answer it settles as unknown, not
 * as failed. A command is encoded only once, so a retry is identical to the first attempt.
 */
export function stepClient(
  before: Client,
  now: Micros,
  inputs: readonly ClientInput[],
): ClientStep {
  const t = begin(before, now)
  for (const input of inputs) {
    switch (input.type) {
      case 'submit':
        onSubmit(t, input)
        break
      case 'receive':
        onResponse(t, input.message)
        break
      case 'wake':
        onWake(t)
        break
      case 'links':
        t.client.links = input.version
        break
      case 'servers':
        t.client.servers = input.servers
        forget(t, (hint) => !input.servers.includes(hint))
        break
      default:
        unreachable(input)
    }
  }
  const { client, effects, serials } = t
  return { client, effects, serials }
}
