import type { ServerState } from '../../src/playground/api/snapshot'
import type { Asked, Kind } from './running-load'

/** Throws unless each server has executed the acknowledged commands exactly once, and the others at most once. */
export function checkExactlyOnce(
  asked: readonly Asked[],
  servers: readonly ServerState[],
  prefix: string,
): void {
  const writes = asked.filter(({ kind }) => kind !== 'get')
  const [what, sent] = writes.length > 0 ? ['writes', writes] : ['commands', asked]
  if (!sent.some(({ isAcknowledged }) => isAcknowledged))
    throw new Error(
      `None of the load’s ${sent.length} ${what} was acknowledged, so it shows nothing.`,
    )
  if (servers.length === 0) throw new Error('There is no server to check the load on.')
  for (const { id, values } of servers) {
    const problems = problemsOf(asked, (key) => values[prefix + key])
    if (problems.length > 0)
      throw new Error(`On ${id}, the load did not take effect exactly once. ${problems.join(' ')}`)
  }
}

function problemsOf(
  asked: readonly Asked[],
  valueOf: (key: string) => string | undefined,
): readonly string[] {
  const journal = [...(valueOf('journal') ?? '').matchAll(/\[(\d+)\]/g)].map((match) =>
    Number(match[1]),
  )
  const written = new Set(journal)
  const acknowledged = (wanted: Kind) =>
    asked.flatMap(({ number, kind, isAcknowledged }) =>
      isAcknowledged && kind === wanted ? [number] : [],
    )
  const lost = [
    ...acknowledged('put').filter((number) => valueOf(`key-${number}`) !== `value-${number}`),
    ...acknowledged('append').filter((number) => !written.has(number)),
    ...lostSwaps(asked, valueOf('register') ?? null),
  ]
  const twice = journal.filter((number, i) => journal.indexOf(number) !== i)
  const counter = Number(valueOf('counter') ?? 0)
  const [least, most] = [
    acknowledged('increment').length,
    asked.filter(({ kind }) => kind === 'increment').length,
  ]
  const list = (numbers: readonly number[]) =>
    `${numbers.slice(0, 20).join(', ')}${numbers.length > 20 ? ' …' : ''}`
  return [
    ...(lost.length > 0 ? [`Lost commands: ${list(lost)}.`] : []),
    ...(twice.length > 0 ? [`Executed twice: ${list(twice)}.`] : []),
    ...(counter >= least && counter <= most
      ? []
      : [`The counter is ${counter} after ${most} increments, ${least} of them acknowledged.`]),
  ]
}

/** No value is written twice. So a swap is lost if the value that it replaced is still there, or was replaced again. */
function lostSwaps(asked: readonly Asked[], register: string | null): readonly number[] {
  const swaps = asked.filter(({ replaced }) => replaced !== undefined)
  const lastByValue = new Map(swaps.map(({ replaced, number }) => [replaced, number]))
  return swaps
    .filter(({ replaced, number }) => replaced === register || lastByValue.get(replaced) !== number)
    .map(({ number }) => number)
}
