import type { ServerState } from '../../src/playground/api/snapshot'
import type { Asked, Kind } from './running-load'

/** Throws unless each server has executed the acknowledged commands exactly once, and the others at most once. */
export function checkExactlyOnce(
  asked: readonly Asked[],
  servers: readonly ServerState[],
  prefix: string,
): void {
  if (!asked.some(({ isAcknowledged }) => isAcknowledged))
    throw new Error(
      `None of the load’s ${asked.length} commands was acknowledged, so it shows nothing.`,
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
