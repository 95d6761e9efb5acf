import { startsServer } from '../../cluster/ask'
import { queueOf, heldIn } from '../../cluster/paused'
import { get } from '../../../core/lib/persistent-map'
import type { ServerId, Timer } from '../../../core/raft/index'
import type { DiskFault as SufferedFault } from '../../../core/server/disk-fault'
import { isServer } from '../../../core/server/links'
import type { MessageId, Peer } from '../../../core/server/messages'
import { nextServer } from '../../../core/world/new-world'
import { inPerMille, isOperation, type Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { chosenBy, codeOf, type Pattern } from '../language/pattern'
import type { DiskFault, Statement } from '../language/syntax'

/**
 * The line that repeats a request in the scenario's current world. A message pattern in it matches only that
 * message. Operations, waits and options are written elsewhere, since they depend on earlier lines.
 * Null if there is no line.
 */
export function lineOf(request: Request, world: World): Statement | null {
  if (isOperation(request)) return null
  switch (request.type) {
    case 'deliver':
    case 'drop':
    case 'hold':
    case 'duplicate':
    case 'release':
      return messageLine(request.type, request.message, world)
    case 'timeout':
      return timeoutLine(request.server, request.timer)
    case 'crash':
      return { type: 'crash', server: request.server, faults: faultsOf(request.fault) }
    case 'restart':
    case 'snapshot':
    case 'complete':
    case 'freeze':
    case 'thaw':
    case 'promote':
    case 'demote':
      return { type: request.type, server: request.server }
    case 'cut':
      return linkLine('cut', request.from, request.to)
    case 'heal':
      return request.from === null || request.to === null
        ? { type: 'heal', links: [] }
        : linkLine('heal', request.from, request.to)
    case 'partition': {
      const groups = request.groups
        .map((group) => group.filter(isServer))
        .filter((group) => group.length > 0)
      return groups.length < 2 ? null : { type: 'part', groups }
    }
    case 'skewClock':
      return { type: 'clock', server: request.server, ratePerMille: inPerMille(request.rate) }
    case 'transfer':
      return request.server && { type: 'transfer', from: request.server, to: request.to }
    case 'changeVoters': {
      const { server, voters, how } = request
      return server && { type: how === 'joint' ? 'joint' : 'conf', server, voters }
    }
    case 'setConfiguration':
      return { type: 'setconf', servers: request.servers, voters: request.voters }
    case 'addServer': {
      const next = nextServer(world)
      if (next.type === 'none' || !startsServer(request, world)) return null
      return { type: 'add', server: next.server, as: request.as }
    }
    case 'removeServer':
      return { type: 'remove', server: request.server }
    // Speed and link rules need no line: their effects appear as delivered and lost messages.
    case 'pause':
    case 'play':
    case 'setSpeed':
    case 'link':
    case 'dropNext':
    case 'wake':
      return null
    case 'advance':
    case 'register':
    case 'setOptions':
    case 'setRule':
    case 'setDisk':
    case 'disk':
    case 'step':
    case 'newCluster':
      return null
  }
}

function messageLine(
  type: 'deliver' | 'drop' | 'hold' | 'duplicate' | 'release',
  id: MessageId,
  world: World,
): Statement | null {
  const flying = get(world.inFlight, id)
  const code = codeOf(flying?.message.type ?? '')
  if (flying === undefined || code === null || !isServer(flying.from) || !isServer(flying.to))
    return null
  const held = flying.isHeld ? heldIn(world) : []
  const queue = type === 'release' ? held : [...queueOf(world), ...held]
  const all: Pattern = { types: [code], link: { from: [flying.from], to: [flying.to] }, nth: null }
  const matching = chosenBy(all, queue)
  const place = matching.findIndex((each) => each.id === id)
  if (place < 0) return null
  const pattern = matching.length === 1 ? all : { ...all, nth: place + 1 }
  return { type: type === 'duplicate' ? 'dup' : type, pattern }
}

function timeoutLine(server: ServerId, timer: Timer): Statement {
  if (timer === 'election') return { type: 'timeout', servers: [server] }
  return { type: timerKeywords[timer], server }
}

const timerKeywords = { heartbeat: 'hb', quorumCheck: 'checkquorum', transfer: 'abort' } as const

/** Disk faults that the language can't express end the commands, see `statementFor`. */
function faultsOf(fault: SufferedFault | null): readonly DiskFault[] {
  switch (fault?.type) {
    case 'loseEntries':
      return fault.count === 0 ? [] : [{ type: 'lose', entries: fault.count }]
    case 'loseVote':
      return [{ type: 'losevote' }]
    case 'several': {
      const all = fault.faults.flatMap(faultsOf)
      return all.filter(({ type }, i) => all.findIndex((each) => each.type === type) === i)
    }
    case 'erase':
      return [{ type: 'erase' }]
    case 'tearLast':
      return [{ type: 'tear' }]
    case undefined:
    case 'flipBit':
      return []
  }
}

function linkLine(type: 'cut' | 'heal', from: Peer, to: Peer): Statement | null {
  if (!isServer(from) || !isServer(to)) return null
  return { type, links: [{ from: [from], to: [to] }] }
}
