import { digest } from '../../core/lib/digest'
import { entriesOf, isBare } from '../../core/raft/index'
import type { World } from '../../core/world/world'
import { boardLink } from '../../runtime/board/board-link'
import { boardOf, worldOf } from '../../runtime/board/board-world'
import type { Debugger } from '../debug/debugger'

/**
 * The address of the board with which a branch began, if that says everything about its events up to `last`. Null if
 * anything has happened, or if the board kept commands, values or options from the run that was edited.
 */
export async function shortLinkOf(
  cluster: Debugger,
  branch: string,
  last: number,
): Promise<string | null> {
  const { beginning, header } = cluster.state().branches.find(({ id }) => id === branch) ?? {}
  const first = header?.image
  if (beginning?.type !== 'board' || first == null || last > maxIdleEvents) return null
  const steps = await cluster.events(first.count + 1, last, branch)
  if (steps.some(({ record }) => record.type !== 'hash' && record.type !== 'speed')) return null
  const board = boardOf(first)
  return hasOnlyTerms(first) && hasSameSettings(first, worldOf(board)) ? boardLink(board) : null
}

/** A branch with more events is not even read. */
const maxIdleEvents = 100

function hasOnlyTerms({ servers }: World): boolean {
  return Object.values(servers).every(
    ({ disk, server }) =>
      entriesOf(disk.log).every(isBare) && (server?.store.values.size ?? 0) === 0,
  )
}

function hasSameSettings(a: World, b: World): boolean {
  return digest([a.options, a.rules]) === digest([b.options, b.rules])
}
