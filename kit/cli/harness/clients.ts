import type { Dice } from '../../../src/core/lib/dice'
import { checkReply, excerpt, type Body } from './protocol'

type Request =
  | { readonly type: 'read'; readonly key: number }
  | { readonly type: 'write'; readonly key: number; readonly value: number }
  | { readonly type: 'cas'; readonly key: number; readonly from: number; readonly to: number }

interface Client {
  readonly node: string
  pending: { readonly id: number; readonly request: Request } | null
  hasWriteTimedOut: boolean
}

interface Ports {
  readonly send: (src: string, dest: string, body: Body) => void
  readonly schedule: (callback: () => void, ms: number) => void
}

/** The clients move on to new keys, since short histories are quick to search and easy to read. */
const operationsPerKey = 100
const keysInFinalRead = 10
/** More than a new leader gets from the other clients before its first write is acknowledged. */
const writesInBurst = 20
/** No other client uses this key, so the many unknown outcomes don't slow down the search for an order. */
const burstKey = 1_000_000
/** Added to a request's number for its `msg_id`, which must differ from a node's own ids when it is forwarded. */
const msgIdOffset = 10_000_000
/** Maelstrom's timeout. It grows while no write succeeds, so that a slow node gets its chance. */
const minTimeoutMs = 1000

/** Two clients for each node, with one request at a time. No value is written twice, so a read names its write. */
export class Clients {
  readonly names: readonly string[]
  requests = 0
  /** How many requests got `read_ok`, `write_ok` or `cas_ok`. */
  acknowledged = 0
  /** While set, the clients begin no request. */
  isIdle = false
  readonly #clients: ReadonlyMap<string, Client>
  readonly #burstClient: string
  readonly #dice: Dice
  readonly #ports: Ports
  readonly #lastWritten = new Map<number, number>()
  readonly #neverSucceeded = new Set<Request['type']>(['read', 'write', 'cas'])
  #lastWriteId = 0
  #lastWriteAt = performance.now()
  #timeouts = 0
  #hasAnswer = false
  #lastError: Body | null = null
  #unreadKeys: readonly number[] = []

  constructor(nodes: readonly string[], dice: Dice, ports: Ports) {
    this.#clients = new Map(
      [...nodes, ...nodes].map((node, i) => [
        `c${i + 1}`,
        { node, pending: null, hasWriteTimedOut: false },
      ]),
    )
    this.#burstClient = `c${this.#clients.size + 1}`
    this.names = [...this.#clients.keys(), this.#burstClient]
    this.#dice = dice
    this.#ports = ports
  }

  start(): void {
    for (const [name, client] of this.#clients) this.#request(name, client)
  }

  /** Sends many writes without waiting for answers. They lengthen the log of a leader that is cut off. */
  sendBurst(node: string): void {
    for (let i = 0; i < writesInBurst; i++) {
      const id = ++this.requests
      const request = { type: 'write', key: burstKey, value: id, msg_id: msgIdOffset + id }
      this.#ports.send(this.#burstClient, node, request)
    }
  }

  /** Throws if the reply breaks the protocol. A reply after its timeout only counts in the recorded history. */
  receive(name: string, reply: Body): void {
    const client = this.#clients.get(name)
    if (client?.pending == null) return
    const { id, request } = client.pending
    if (Number.isInteger(reply['in_reply_to']) && reply['in_reply_to'] !== msgIdOffset + id) return
    checkReply(request.type, reply)
    client.pending = null
    this.#ports.schedule(() => this.#request(name, client), this.#dice.integer(5, 100))
    const isError = reply['type'] === 'error'
    // An absent key and a failed comparison are ordinary answers.
    const isHarmless = request.type !== 'write' && (reply['code'] === 20 || reply['code'] === 22)
    this.#hasAnswer = true
    if (isError && !isHarmless) this.#lastError = reply
    if (!isError) {
      this.acknowledged++
      this.#neverSucceeded.delete(request.type)
    }
    if (request.type === 'read') {
      if (!isError || reply['code'] === 20)
        this.#unreadKeys = this.#unreadKeys.filter((key) => key !== request.key)
    } else if (!isError) {
      this.#lastWritten.set(request.key, id)
      this.#lastWriteAt = performance.now()
      this.#lastError = null
      this.#lastWriteId = Math.max(this.#lastWriteId, id)
    }
  }

  /** Returns a function that says whether a write that began after this call has been acknowledged. */
  watchWrites(): () => boolean {
    const { requests } = this
    return () => this.#lastWriteId > requests
  }

  /** Reads the latest keys once more, to find lost writes. Returns a function that says whether that is done. */
  startFinalReads(): () => boolean {
    this.#unreadKeys = [...this.#lastWritten.keys()].slice(-keysInFinalRead)
    return () => this.#unreadKeys.length === 0
  }

  warnings(): readonly string[] {
    return [...this.#neverSucceeded].map(
      (type) => `No ${type} succeeded, so this run says little about it.`,
    )
  }

  /** What the clients got instead of acknowledgements. */
  describeErrors(): string {
    if (this.#lastError !== null)
      return `The last error was ${excerpt(JSON.stringify(this.#lastError))}`
    if (this.#hasAnswer) return 'The requests got no answer.'
    return 'No request got an answer. Does the node keep reading its standard input, and flush its standard output?'
  }

  #request(name: string, client: Client): void {
    if (this.isIdle) return this.#ports.schedule(() => this.#request(name, client), 20)
    const id = ++this.requests
    // A leader that is cut off lets writes time out, but may still answer reads with old values.
    const request = this.#draw(id, client.hasWriteTimedOut)
    client.hasWriteTimedOut = false
    client.pending = { id, request }
    this.#ports.schedule(() => {
      if (client.pending?.id !== id) return
      this.#timeouts++
      client.hasWriteTimedOut = request.type !== 'read'
      client.pending = null
      this.#request(name, client)
    }, this.#timeoutMs())
    this.#ports.send(name, client.node, { ...request, msg_id: msgIdOffset + id })
  }

  #timeoutMs(): number {
    return Math.max(minTimeoutMs, (performance.now() - this.#lastWriteAt) / 3)
  }

  #draw(value: number, mustRead: boolean): Request {
    const unread = this.#dice.oneOf(this.#unreadKeys)
    if (unread !== undefined) return { type: 'read', key: unread }
    const key =
      Math.floor((this.acknowledged + this.#timeouts) / operationsPerKey) + this.#dice.integer(0, 1)
    const type = mustRead
      ? 'read'
      : this.#dice.pick(['read', 'read', 'write', 'write', 'cas'] as const)
    if (type === 'cas') return { type, key, from: this.#lastWritten.get(key) ?? 0, to: value }
    return type === 'read' ? { type, key } : { type, key, value }
  }
}
