import { entries } from '../../../core/lib/persistent-map'
import { serverId, type ServerId } from '../../../core/raft/index'
import { isCut, isServer } from '../../../core/server/links'
import type { Message, Peer } from '../../../core/server/messages'
import { serversOf } from '../../../core/world/queries'
import type { InFlight, World } from '../../../core/world/world'

/** Whether a flight takes long enough on the screen to be drawn. A short one would only flicker. */
export function isDrawn({ due, sentAt }: InFlight, perMille: number): boolean {
  return perMille === 0 || (due - sentAt) / perMille >= 100
}

type Times = Pick<InFlight, 'sentAt' | 'due'>

/** The part of its way that a message has gone, 0 to 1. A message that waits at its receiver stays at 1. */
export function partGone(flight: Times, now: number): number {
  const length = flight.due - flight.sentAt
  if (length <= 0) return 1
  return Math.min(1, Math.max(0, (now - flight.sentAt) / length))
}

/** Whether the message's receiver is down, so that it will be lost. */
export function isDead({ to }: InFlight, world: World): boolean {
  return isServer(to) && world.servers[serverId(to)]?.server === null
}

/** The part of its way at which a message on a cut link ends. */
export const cutPart = 0.46

/** What keeps a message from arriving, or null. */
export function lossOf(flight: InFlight, world: World): 'cut' | 'down' | null {
  if (isCut(world.links, flight.from, flight.to)) return 'cut'
  return isDead(flight, world) ? 'down' : null
}

/** The ✕ of a lost message stays for twice the flight's duration. */
export function isCrossShown({ sentAt, due }: Times, now: number): boolean {
  return now < sentAt + (due - sentAt) * 2
}

/** Whether a message is a heartbeat, or a reply that tells its leader nothing new. */
export function isQuiet({ message, from, to }: InFlight, world: World | null): boolean {
  if (message.type === 'AppendEntries') return message.entries.length === 0
  if (message.type !== 'AppendEntriesResponse' || !message.success) return false
  const role = world?.servers[serverId(to)]?.server?.raft.role
  return (
    role?.type !== 'leader' ||
    message.matchIndex <= (role.progress[serverId(from)]?.matchIndex ?? 0)
  )
}

/** Whether a message has a leader's entry at an index. */
export function carries(message: Message, leader: ServerId, index: number): boolean {
  if (message.type !== 'AppendEntries' || message.from !== leader) return false
  return message.prevLogIndex < index && index <= message.prevLogIndex + message.entries.length
}

/** Whether a message answers a command that its client has already ended, so that the client will ignore it. */
export function isLateReply({ message }: InFlight, world: World | null): boolean {
  if (message.type !== 'ClientResponse') return false
  const client = world?.clients[message.to]
  if (client === undefined || client.registration !== null) return false
  return client.pending.every(({ serial }) => serial !== message.serial)
}

/** Several components need the list in every frame, and a frozen server can make it long. */
const drawnCache = new WeakMap<World, { perMille: number; flights: readonly InFlight[] }>()

/** The messages of a world that are drawn at this speed. */
export function drawnFlights(world: World | null, perMille: number): readonly InFlight[] {
  if (world === null) return []
  const cached = drawnCache.get(world)
  if (cached?.perMille === perMille) return cached.flights
  const servers: readonly Peer[] = serversOf(world)
  const drawn: InFlight[] = []
  for (const [, flight] of entries(world.inFlight)) {
    const isOver = flight.isStray || (flight.due <= world.at && isDead(flight, world))
    const hasLane = servers.includes(flight.from) || servers.includes(flight.to)
    if (!isOver && hasLane && isDrawn(flight, perMille)) drawn.push(flight)
  }
  const flights = chooseFlights(drawn)
  drawnCache.set(world, { perMille, flights })
  return flights
}

/** The most messages that are drawn at the same time. */
const maxBodies = 40

/** The messages to draw. If there are too many, heartbeats and their responses are left out first. */
export function chooseFlights(flights: readonly InFlight[], most = maxBodies): readonly InFlight[] {
  const inOrder = flights.toSorted((a, b) => a.sentAt - b.sentAt || a.place - b.place)
  if (inOrder.length <= most) return inOrder
  const telling = inOrder.toSorted((a, b) => weight(a.message) - weight(b.message))
  const kept = new Set(telling.slice(0, most))
  return inOrder.filter((flight) => kept.has(flight))
}

/** Elections matter most, then entries, snapshots and refusals, then clients. */
function weight(message: Message): number {
  const { type } = message
  if (type === 'AppendEntries') return message.entries.length > 0 ? 1 : 4
  if (type === 'AppendEntriesResponse') return message.success ? 4 : 1
  if (type === 'InstallSnapshot' || type === 'InstallSnapshotResponse') return 1
  return isOfElection(message) || type === 'TimeoutNow' ? 0 : 2
}

const electionTypes = ['RequestVote', 'RequestVoteResponse', 'PreVote', 'PreVoteResponse'] as const

export function isOfElection(
  message: Message,
): message is Extract<Message, { type: (typeof electionTypes)[number] }> {
  return electionTypes.some((type) => type === message.type)
}
