import { withTexts, type Operation } from '../../../core/kv/operation'
import { serverId, type ReadMode } from '../../../core/raft/index'
import { addressOf } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Read, Registration, Write } from '../language/syntax'
import { createRenamer, type TextWriter } from './from-run-texts'
import { askedWith, requestsOfRun } from './requests-in'

/**
 * Names the requests of a run as scenarios do, and knows which serial numbers are the default ones.
 */
export interface RequestWriter {
  /** A stand-in for each request of the run, from which the first world learns who has a session. */
  standIns(first: World, steps: readonly RecordedStep[]): readonly (Read | Registration)[]
  /**
   * The line for a request that was made by hand or with a client's delivered message; null for all others.
   * `before` is the world in which it was made.
   */
  line(request: Request, before: World): Read | Write | Registration | null
}

export function createRequestWriter(texts: TextWriter): RequestWriter {
  const rename = createRenamer('-')
  const counts = new Map<string, number>()
  const serials = new Map<string, number>()

  function clientName(session: string): string {
    const client = addressOf(session)
    return rename(client, writableClient(client))
  }

  function nameOf(client: string): { readonly client: string; readonly name: string } {
    const written = clientName(client)
    const count = (counts.get(written) ?? 0) + 1
    counts.set(written, count)
    return { client: written, name: count === 1 ? written : `${written}.${count}` }
  }

  /** A request's serial number, or null if it is the client's next one. */
  function stated(client: string, serial: number): number | null {
    const next = (serials.get(client) ?? 0) + 1
    serials.set(client, Math.max(next - 1, serial))
    return serial === next || serial === 0 ? null : serial
  }

  return {
    standIns(first, steps) {
      return requestsOfRun(first, steps).flatMap(
        ({ request, before }): Read | Registration | [] => {
          const asked = askedWith(request, before) ?? request
          if (asked.type === 'register') return { ...asked, client: clientName(asked.client) }
          if (!('mode' in asked) || asked.as === null) return []
          const name = clientName(asked.as.client)
          return { type: 'read', name, key: 'x', server: serverId('S1'), mode: null }
        },
      )
    },
    line(request, before) {
      const asked = askedWith(request, before) ?? request
      if (asked.type === 'register') return { ...asked, client: clientName(asked.client) }
      if (!('mode' in asked) || asked.as === null || asked.server === null) return null
      const { server, mode, as } = asked
      const operation = withTexts<Operation>(asked, texts.key, texts.value)
      const { client, name } = nameOf(as.client)
      const seq = stated(client, as.serial)
      if (operation.type !== 'get') return { type: 'write', name, operation, server, seq }
      const { key } = operation
      const read: Read = {
        type: 'read',
        name,
        key,
        server,
        mode: modeWord(mode, before.options.reads),
      }
      return seq === null ? read : { ...read, seq }
    },
  }
}

/** A line names its mode, unless both it and the option send the read through the log. */
function modeWord(asked: ReadMode | null, usual: ReadMode): Read['mode'] {
  const mode = asked ?? usual
  return mode === 'log' && usual === 'log' ? null : words[mode]
}

/** The core's names of the read modes, and the language's. */
const words = { log: 'log', readIndex: 'readindex', lease: 'lease', local: 'local' } as const

/** `C1` of `C1.k3f9`: the first part of a request's name. */
function writableClient(client: string): string {
  const name = (client.split('.', 1)[0] ?? '').replace(/[^\p{L}\p{N}_-]/gu, '_').slice(0, 40)
  return name === '' ? 'client' : name
}
