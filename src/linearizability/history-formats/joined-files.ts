import type { History, HistoryOperation } from '../history'
import { checkLinearizability } from '../linearizability'
import { isCollection } from './edn'
import { nameOf, type Row } from './rows'

/** Watches whether a history lists one client after the other, as when each wrote a file and these were joined. */
export class JoinedFiles {
  private readonly clients = new Set<string>()
  private readonly blocks: { readonly line: number; callsAgain: boolean }[] = []
  private last:
    { client: string; type: string | null; time: string | number | undefined } | undefined
  private isInterleaved = false
  /** By a field that looks like a time, at the first row of a client. */
  doesTimeGoBack = false

  add({ fields, line }: Row, client: string): void {
    if (this.isInterleaved) return
    const { last } = this
    const type = nameOf(fields.type)
    const time = anyTimeIn(fields)
    if (client !== last?.client) {
      this.isInterleaved = this.clients.has(client)
      this.clients.add(client)
      // After `info`, a client of Jepsen goes on as a new process.
      if (last?.type !== 'info') this.blocks.push({ line, callsAgain: false })
      if (time !== undefined && time < (last?.time ?? time)) this.doesTimeGoBack = true
    }
    const block = this.blocks.at(-1)
    if (block !== undefined && type === 'invoke' && client === last?.client) block.callsAgain = true
    this.last = { client, type, time }
  }

  /** The line at which the second file seems to begin. Clients with a single call are no sign, as in short examples. */
  secondFile(): number | undefined {
    const busy = this.blocks.filter(({ callsAgain }) => callsAgain)
    const isJoined = !this.isInterleaved && (busy.length > 1 || this.doesTimeGoBack)
    return isJoined ? this.blocks[1]?.line : undefined
  }
}

/** The first field, at any depth, whose name suggests a time. It is only a sign, and never orders the rows. */
function anyTimeIn(fields: object): string | number | undefined {
  for (const [name, value] of Object.entries(fields)) {
    const isTime = /time(?!out)|clock|stamp|^(ts?|at|when|date)$/i.test(name)
    if (isTime && (typeof value === 'string' || typeof value === 'number')) return value
    const inner = name !== 'value' && isCollection(value) ? anyTimeIn(value) : undefined
    if (inner !== undefined) return inner
  }
  return undefined
}

const maxInterleaved = 8

/** Whether a history is illegal however its clients took turns. False if it is too long to try that. */
export function isIllegalInAnyOrder(history: History): boolean {
  function isIllegal(
    placed: readonly HistoryOperation[],
    rest: readonly HistoryOperation[],
  ): boolean {
    if (checkLinearizability({ ...history, operations: placed }).type === 'illegal') return true
    const at = placed.length
    const nextOfClients = rest.filter(
      (each) => each === rest.find(({ client }) => client === each.client),
    )
    return (
      rest.length > 0 &&
      nextOfClients.every((next) =>
        isIllegal(
          [
            ...placed,
            { ...next, invokedAt: at, response: next.response && { ...next.response, at } },
          ],
          rest.filter((each) => each !== next),
        ),
      )
    )
  }
  return history.operations.length <= maxInterleaved && isIllegal([], history.operations)
}
