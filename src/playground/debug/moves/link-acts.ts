// A recording doesn't store clicks: "Cut both ways" is one record for each direction. This file groups the records by click again.
import { isBetweenServers } from '../../../core/explain/network-words'
import { digest } from '../../../core/lib/digest'
import { defaultLinks, endsOf, linkKey, type LinkRules } from '../../../core/server/links'
import { partitionOf } from '../../../core/world/partition'
import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { changeOf } from '../../story/facts/faults'

interface Change {
  readonly before: LinkRules
  readonly after: LinkRules
}

/**
 * Splits changes of links that follow each other into the acts that one click can make: both directions of a link, the
 * isolation of a server, a partition, or the repair of one of these. The changes are all cuts, all heals or all rules.
 */
export function linkActs<T extends Change>(
  changes: readonly T[],
  world: World,
): readonly (readonly T[])[] {
  const [first] = changes
  if (first === undefined) return []
  const { before } = first
  const isRule = changeOf(before, first.after) === 'rule'
  // A record that cuts or heals several directions is a click of its own.
  const several = changes.findIndex((change) => changedCuts(change).length > 1)
  const combined = (several < 0 ? changes : changes.slice(0, several)).map(({ after }) => ({
    before,
    after,
  }))
  const partition = isRule ? -1 : combined.findIndex((change) => isPartition(change, world))
  const other = combined.findLastIndex((change) =>
    isRule ? isOfOneRule(change) : isOfOneLink(changedCuts(change)) || isIsolation(change, world),
  )
  const length = Math.max(0, partition < 0 ? other : partition) + 1
  return [changes.slice(0, length), ...linkActs(changes.slice(length), world)]
}

function changedCuts({ before, after }: Change): readonly string[] {
  return [...before.cuts, ...after.cuts].filter(
    (key) => before.cuts.includes(key) !== after.cuts.includes(key),
  )
}

function isOfOneLink(keys: readonly string[]): boolean {
  return new Set(keys.flatMap((key) => Object.values(endsOf(key)))).size <= 2
}

/** Whether a change completes a partition, or joins whole sides of one. */
function isPartition(change: Change, world: World): boolean {
  const { before, after } = change
  const hasSides = (links: LinkRules) => partitionOf({ ...world, links }).length > 0
  if (!changedCuts(change).every(isBetweenServers)) return false
  if (changeOf(before, after) === 'cut') return hasSides(after)
  return hasSides(before) && (hasSides(after) || !after.cuts.some(isBetweenServers))
}

/** Whether a change cuts a server off or reconnects it, in one direction or in both, and does nothing else. */
function isIsolation(change: Change, world: World): boolean {
  const { before, after } = change
  const keys = changedCuts(change)
  const isCutting = changeOf(before, after) === 'cut'
  const isDone = (key: string) => (isCutting ? after.cuts.includes(key) : keys.includes(key))
  const servers = serversOf(world)
  return servers.some((server) => {
    const others = servers.filter((id) => id !== server)
    const sent = others.map((id) => linkKey(server, id))
    const received = others.map((id) => linkKey(id, server))
    return [sent, received, [...sent, ...received]].some(
      (ways) => ways.every(isDone) && keys.every((key) => ways.includes(key)),
    )
  })
}

/** Whether a change sets the rule of one link, of all servers or of all clients, or resets the last two. */
function isOfOneRule({ before, after }: Change): boolean {
  const keys = Object.keys({ ...before.single, ...after.single }).filter(
    (key) => digest(before.single[key]) !== digest(after.single[key]),
  )
  const general = (['servers', 'clients'] as const).filter(
    (which) => digest(before[which]) !== digest(after[which]),
  )
  if (keys.length > 0) return general.length === 0 && isOfOneLink(keys)
  const isReset = general.every((which) => digest(after[which]) === digest(defaultLinks[which]))
  return general.length < 2 || isReset
}
