import { messageName } from '../../../core/explain/messages'
import { describeOperation } from '../../../core/explain/operation-words'
import { count, peerName } from '../../../core/explain/words'
import { unreachable } from '../../../core/lib/assert'
import { get } from '../../../core/lib/persistent-map'
import { addressOf, type MessageId } from '../../../core/server/messages'
import { isOperation, type Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'

/** A request in a few words: `deliver vote S2 → S1`. `world` is the one in which it was made. */
export function requestWords(request: Request, world: World): string {
  if (isOperation(request)) {
    const asked = request.server === null ? '' : ` at ${request.server}`
    const client = request.as === null ? '' : `${peerName(addressOf(request.as.client))}: `
    return `${client}${describeOperation(request)}${asked}`
  }
  switch (request.type) {
    case 'deliver':
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
      return `${request.type} ${messageWords(request.message, world)}`
    case 'register':
      return `register ${peerName(request.client)} at ${request.server}`
    case 'crash':
    case 'restart':
    case 'freeze':
    case 'thaw':
    case 'promote':
    case 'demote':
    case 'snapshot':
      return `${request.type} ${request.server}`
    case 'complete':
      return `complete the write of ${request.server}`
    case 'timeout':
      return `time out ${request.server}${timers[request.timer]}`
    case 'advance':
      return `advance by ${request.ms} ms`
    case 'cut':
      return `cut ${request.from} → ${request.to}`
    case 'heal':
      return request.from === null
        ? 'heal all links'
        : `heal ${request.from} → ${request.to ?? '?'}`
    case 'partition':
      return `partition ${request.groups.map((group) => group.join(' ')).join(' | ')}`
    case 'link':
    case 'dropNext':
      return 'change the faults of links'
    case 'setDisk':
      return request.disk === 'hand' ? 'set writes to manual' : 'set writes to automatic'
    case 'disk':
      return `change the disk of ${request.server}`
    case 'transfer':
      return `transfer leadership to ${request.to}`
    case 'changeVoters':
    case 'setConfiguration':
      return `make ${request.voters.join(' ')} the voters`
    case 'addServer':
      return `add a ${request.as}`
    case 'removeServer':
      return `remove ${request.server}`
    case 'skewClock':
      return `set the clock of ${request.server} to ${request.rate}×`
    case 'setOptions':
      return 'change options'
    case 'setRule':
      return `switch the rule ${request.rule} ${request.isOn ? 'on' : 'off'}`
    case 'pause':
    case 'play':
      return request.type
    default:
      return otherWords(request)
  }
}

type Other = Extract<Request, { readonly type: 'setSpeed' | 'newCluster' | 'step' | 'wake' }>

/** Requests that are rare in recordings, or never there. */
function otherWords(request: Other): string {
  switch (request.type) {
    case 'setSpeed':
      return 'change the speed'
    case 'step':
      return 'step'
    case 'wake':
      return `let ${peerName(request.client)} retry`
    case 'newCluster':
      return `begin with ${count(request.servers, 'server')}`
    default:
      return unreachable(request)
  }
}

const timers = {
  election: '',
  heartbeat: '’s heartbeat',
  quorumCheck: '’s quorum check',
  transfer: '’s transfer',
} as const

function messageWords(id: MessageId, { inFlight }: World): string {
  const flying = get(inFlight, id)
  if (flying === undefined) return id
  return `${messageName(flying.message)} ${peerName(flying.from)} → ${peerName(flying.to)}`
}
