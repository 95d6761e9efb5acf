import type { LogIndex, ServerId } from './ids'

/**
 * The members of a cluster, and which of them decide (§6; thesis §4.3).
 *
 * A server is never both a learner and a voter, and no list holds a server twice. `learnersNext` are voters
 * of the old half but not of the new one. Outside joint consensus, `outgoing` and `learnersNext` are empty
 * and `autoLeave` is false.
 */
export interface Configuration {
  /** The voters; during joint consensus, those of the new half (C_new). Sorted. */
  readonly voters: readonly ServerId[]
  /** The voters of the old half (C_old) during joint consensus; otherwise empty. Sorted. */
  readonly outgoing: readonly ServerId[]
  /** Servers that receive entries and vote when asked, but count in no quorum (thesis §4.2.1). Sorted. */
  readonly learners: readonly ServerId[]
  /**
   * Learners that the leader makes voters once they have caught up (thesis §4.2.1). Sorted. Absent if there
   * are none, as in older recordings.
   */
  readonly staging?: readonly ServerId[]
  /** Voters of the old half that become learners when joint consensus ends. Sorted. */
  readonly learnersNext: readonly ServerId[]
  /** Whether the leader ends joint consensus by itself once this configuration is committed. */
  readonly autoLeave: boolean
}

/** A configuration and the index of its log entry. It is in force from there on. */
export interface PlacedConfiguration {
  readonly index: LogIndex
  readonly configuration: Configuration
}

/**
 * The new role of one server; `staging` is a learner that becomes a voter once it has caught up. If several
 * changes name the same server, the last one counts.
 */
export interface ConfigurationChange {
  readonly type: 'voter' | 'staging' | 'learner' | 'remove'
  readonly server: ServerId
}

export type Changed =
  | { readonly type: 'ok'; readonly configuration: Configuration }
  | { readonly type: 'refused'; readonly because: ChangeRefusal }

export type ChangeRefusal =
  /** Not allowed during joint consensus. */
  | 'joint'
  /** There is no joint consensus to end. */
  | 'notJoint'
  /** There are no voters that could agree to the change. */
  | 'noVotersYet'
  /** The change would leave no voters. */
  | 'noVotersLeft'
  /** More than one voter would change, so the old and the new majority might not overlap (§6, Figure 10). */
  | 'severalVoters'

/** The configuration of a server that waits to be added. */
export const emptyConfiguration: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}

export function configurationOf(voters: readonly ServerId[]): Configuration {
  return { ...emptyConfiguration, voters: ascending(voters) }
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0
}

/** All servers that receive entries. */
export function members(configuration: Configuration): readonly ServerId[] {
  const { learners } = configuration
  const voters = votersOf(configuration)
  return learners.length === 0 ? voters : ascending([...voters, ...learners])
}

/** The voters of both halves. */
export function votersOf({ voters, outgoing }: Configuration): readonly ServerId[] {
  return outgoing.length === 0 ? voters : ascending([...voters, ...outgoing])
}

export function isVoter({ voters, outgoing }: Configuration, id: ServerId): boolean {
  return voters.includes(id) || outgoing.includes(id)
}

export function isLearner({ learners }: Configuration, id: ServerId): boolean {
  return learners.includes(id)
}

/** Learners that become voters once they have caught up. */
export function stagingOf({ staging }: Configuration): readonly ServerId[] {
  return staging ?? []
}

export function isMember(configuration: Configuration, id: ServerId): boolean {
  return isVoter(configuration, id) || isLearner(configuration, id)
}

export function sameConfiguration(a: Configuration, b: Configuration): boolean {
  return (
    a.autoLeave === b.autoLeave &&
    sameServers(a.voters, b.voters) &&
    sameServers(a.outgoing, b.outgoing) &&
    sameServers(a.learners, b.learners) &&
    sameServers(stagingOf(a), stagingOf(b)) &&
    sameServers(a.learnersNext, b.learnersNext)
  )
}

/**
 * Changes the configuration in one step, without joint consensus: at most one voter is added or removed
 * (thesis §4.1).
 */
export function simpleChange(
  configuration: Configuration,
  changes: readonly ConfigurationChange[],
): Changed {
  if (isJoint(configuration)) return refused('joint')
  const changed = afterChanges(configuration, changes)
  if (changed.voters.length === 0) return refused('noVotersLeft')
  if (differences(configuration.voters, changed.voters) > 1) return refused('severalVoters')
  return { type: 'ok', configuration: changed }
}

/**
 * Changes C_old to C_old,new: the current voters become the old half, and the changes are applied to the new
 * one (§6). The list of changes may be empty.
 */
export function enterJoint(
  configuration: Configuration,
  changes: readonly ConfigurationChange[],
  autoLeave: boolean,
): Changed {
  if (isJoint(configuration)) return refused('joint')
  if (configuration.voters.length === 0) return refused('noVotersYet')
  const joint = { ...configuration, outgoing: configuration.voters, autoLeave }
  const changed = afterChanges(joint, changes)
  if (changed.voters.length === 0) return refused('noVotersLeft')
  return { type: 'ok', configuration: changed }
}

/** Changes C_old,new to C_new: the new half decides alone, and demoted voters become learners (§6). */
export function leaveJoint(configuration: Configuration): Changed {
  if (!isJoint(configuration)) return refused('notJoint')
  const { voters, learners, learnersNext } = configuration
  const all = ascending([...learners, ...learnersNext])
  const left = { ...emptyConfiguration, voters, learners: all }
  return { type: 'ok', configuration: withStaging(left, stagingOf(configuration)) }
}

/** The changes that lead to exactly these voters and learners. A server in both lists becomes a voter. */
export function changesBetween(
  configuration: Configuration,
  voters: readonly ServerId[],
  learners: readonly ServerId[],
): readonly ConfigurationChange[] {
  const learning = [...configuration.learners, ...configuration.learnersNext]
  const isWanted = (id: ServerId) => voters.includes(id) || learners.includes(id)
  return [
    ...ascending(voters)
      .filter((id) => !configuration.voters.includes(id))
      .map((server) => ({ type: 'voter', server }) as const),
    ...ascending(learners)
      .filter((id) => !voters.includes(id) && !learning.includes(id))
      .map((server) => ({ type: 'learner', server }) as const),
    ...ascending([...configuration.voters, ...learning])
      .filter((id) => !isWanted(id))
      .map((server) => ({ type: 'remove', server }) as const),
  ]
}

/** The voters as in scenarios: `S1S2S3`; during joint consensus the new half comes first: `S3S4+S1S2S3`. */
export function asText(configuration: Configuration): string {
  const { voters, outgoing } = configuration
  return isJoint(configuration) ? `${voters.join('')}+${outgoing.join('')}` : voters.join('')
}

function refused(because: ChangeRefusal): Changed {
  return { type: 'refused', because }
}

function afterChanges(
  before: Configuration,
  changes: readonly ConfigurationChange[],
): Configuration {
  const voters = new Set(before.voters)
  const learners = new Set(before.learners)
  const learnersNext = new Set(before.learnersNext)
  const staging = new Set(before.staging)
  for (const { type, server } of changes) {
    for (const list of [voters, learners, learnersNext, staging]) list.delete(server)
    const stillVotes = before.outgoing.includes(server)
    if (type === 'voter') voters.add(server)
    else if (type !== 'remove') (stillVotes ? learnersNext : learners).add(server)
    if (type === 'staging') staging.add(server)
  }
  const after = {
    ...before,
    voters: ascending([...voters]),
    learners: ascending([...learners]),
    learnersNext: ascending([...learnersNext]),
  }
  return withStaging(after, [...staging])
}

/** Stages those learners that are to become voters. */
export function withStaging(before: Configuration, wanted: readonly ServerId[]): Configuration {
  const { staging: _, ...configuration } = before
  const staging = ascending(wanted).filter((id) => configuration.learners.includes(id))
  return staging.length === 0 ? configuration : { ...configuration, staging }
}

/** How many servers are in only one of the two lists. */
function differences(a: readonly ServerId[], b: readonly ServerId[]): number {
  const onlyIn = (these: readonly ServerId[], those: readonly ServerId[]) =>
    these.filter((id) => !those.includes(id)).length
  return onlyIn(a, b) + onlyIn(b, a)
}

function sameServers(a: readonly ServerId[], b: readonly ServerId[]): boolean {
  return a.length === b.length && a.every((id, place) => id === b[place])
}

function ascending(ids: readonly ServerId[]): readonly ServerId[] {
  return [...new Set(ids)].toSorted()
}
