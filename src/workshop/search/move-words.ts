import type { Move } from '../protocol'

export function describeMove(move: Move): string {
  const { server, crashAfter: calls } = move
  const action = describeAction(move)
  if (calls === undefined || move.type === 'restart') return action
  const when =
    calls === 0 ? 'before any call' : `after at most ${calls} call${calls === 1 ? '' : 's'}`
  return `${action}, and ${server} crashes ${when} of send, persist or apply`
}

function describeAction(move: Move): string {
  const { server } = move
  if (move.type === 'restart') return `${server} crashes and starts again`
  if (move.type === 'deliver') return `${server} gets ${move.message} from ${move.from}`
  if (move.type === 'timeout') return `${server}'s ${move.timer} timer fires`
  const operation = move.operation === 'write' ? `write x=${move.id}` : 'read x'
  return `A client asks ${server} to ${operation}`
}
