/** What the page sends to start a server of the floor. */
export interface FloorStart {
  readonly server: number
  readonly servers: number
  readonly database: string
  readonly channel: string
}

/** A client's request. */
export interface FloorRequest {
  readonly id: number
  readonly key: string
  readonly value: string
}

type Batch = readonly FloorRequest[]

type FloorMessage =
  /** The leader asks a follower to store these requests. */
  | { readonly type: 'batch'; readonly serial: number; readonly requests: Batch }
  /** A follower has stored everything up to this batch. */
  | { readonly type: 'stored'; readonly server: number; readonly serial: number }

/**
 * The minimum that any replicated log has to do in a browser, as a lower bound for the cluster's results. It uses the
 * browser's APIs directly, and has no terms, elections, state machine or recording. Server 0 always leads.
 */
self.onmessage = ({ data: start }: MessageEvent<FloorStart>) => {
  const opening = indexedDB.open(start.database)
  opening.onupgradeneeded = () => opening.result.createObjectStore('records')
  opening.onsuccess = () => {
    const peers = new BroadcastChannel(`${start.channel}/servers`)
    if (start.server === 0) lead(start, opening.result, peers)
    else follow(start, opening.result, peers)
    self.postMessage('ready')
  }
}

/**
 * Requests that arrive during a write form the next batch. The leader sends a batch while it writes it, and answers once
 * any majority has stored it, with or without its own disk.
 */
function lead({ servers, channel }: FloorStart, disk: IDBDatabase, peers: BroadcastChannel): void {
  const clients = new BroadcastChannel(`${channel}/clients`)
  const majority = Math.floor(servers / 2) + 1
  /** For each server, the last batch that it has stored. */
  const stored = Array.from({ length: servers }, () => 0)
  /** Batches without an answer, oldest first. The first one is number `answered + 1`. */
  const unanswered: Batch[] = []
  const waiting: FloorRequest[] = []
  let answered = 0
  let isWriting = false

  function turn(): void {
    if (isWriting || waiting.length === 0) return
    const requests = waiting.splice(0)
    isWriting = true
    unanswered.push(requests)
    const serial = answered + unanswered.length
    peers.postMessage({ type: 'batch', serial, requests } satisfies FloorMessage)
    write(disk, serial, requests, () => {
      isWriting = false
      turn()
      hasStored(0, serial)
    })
  }

  function hasStored(server: number, serial: number): void {
    stored[server] = serial
    const committed = stored.toSorted((a, b) => b - a)[majority - 1] ?? 0
    if (committed <= answered) return
    const done = unanswered.splice(0, committed - answered)
    answered = committed
    clients.postMessage(done.flatMap((requests) => requests.map(({ id }) => id)))
  }

  clients.onmessage = ({ data }: MessageEvent<Batch>) => {
    waiting.push(...data)
    turn()
  }
  peers.onmessage = ({ data }: MessageEvent<FloorMessage>) => {
    if (data.type === 'stored') hasStored(data.server, data.serial)
  }
}

/** Stores the leader's requests and reports that. Requests that arrive during a write share the next record. */
function follow({ server }: FloorStart, disk: IDBDatabase, peers: BroadcastChannel): void {
  const waiting: FloorRequest[] = []
  let received = 0
  let isWriting = false

  function turn(): void {
    if (isWriting || waiting.length === 0) return
    const serial = received
    isWriting = true
    write(disk, serial, waiting.splice(0), () => {
      isWriting = false
      peers.postMessage({ type: 'stored', server, serial } satisfies FloorMessage)
      turn()
    })
  }

  peers.onmessage = ({ data }: MessageEvent<FloorMessage>) => {
    if (data.type !== 'batch') return
    received = data.serial
    waiting.push(...data.requests)
    turn()
  }
}

function write(disk: IDBDatabase, serial: number, requests: Batch, onDurable: () => void): void {
  const transaction = disk.transaction('records', 'readwrite', { durability: 'strict' })
  transaction.objectStore('records').put(requests, serial)
  transaction.oncomplete = onDurable
  transaction.commit()
}
