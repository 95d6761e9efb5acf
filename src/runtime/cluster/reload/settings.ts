import * as v from 'valibot'

import {
  allRules,
  defaultRaftOptions,
  optionList,
  serverId,
  type RaftOptions,
  type Rules,
  type ServerId,
} from '../../../core/raft/index'
import { defaultLinks } from '../../../core/server/links'
import { parentOf } from '../../../core/world/new-world'
import * as part from '../../../core/world/option-schemas'
import type { RunHeader } from '../../../core/world/record'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { clusterOptions, clusterRules, clusterSettings } from '../../storage/schemas'

/** A request that changes options or a rule. */
export type Choice = Extract<Request, { readonly type: 'setOptions' | 'setRule' }>

/** The options and rules that the user has chosen. They include none that a scenario or an opened run has brought. */
export interface Chosen {
  readonly options: RaftOptions
  readonly rules: Rules
}

/** The settings of a new cluster, and of the own one as long as no note describes it. */
export interface ClusterSettings extends Chosen {
  /** The number of servers in the first configuration. */
  readonly servers: number
  /** The number of servers added since. The logs say which of them are members. */
  readonly spares: number
}

export const defaultSettings: ClusterSettings = {
  servers: 5,
  spares: 0,
  options: defaultRaftOptions,
  rules: allRules,
}

/** Options that contradict each other count as damaged. */
const wholeOptions = v.pipe(
  clusterOptions,
  // Brands exist only for the compiler; every number was checked.
  v.transform((found) => ({ ...defaultRaftOptions, ...(found as Partial<RaftOptions>) })),
  v.check((options) => optionsConflict(options) === null),
)
const configured = { options: wholeOptions, rules: v.pipe(clusterRules, v.transform(rulesOf)) }
const settingsSchema = v.object({ ...clusterSettings.entries, ...configured })
const ids = v.pipe(part.servers, v.mapItems(serverId))
const storedCluster = v.object({ disks: v.string(), servers: ids, spares: ids, ...configured })
const formerDisks = v.object({ branch: v.string(), leftAt: v.number(), cluster: storedCluster })
const noteSchema = v.object({
  living: v.nullable(storedCluster),
  branch: v.nullish(v.string(), null),
  formers: v.optional(v.array(formerDisks), []),
  disks: v.array(v.string()),
})

/** Reads stored settings; null if they are damaged or from an incompatible version. */
export function readSettings(found: unknown): ClusterSettings | null {
  const parsed = v.safeParse(settingsSchema, found)
  return parsed.success ? parsed.output : null
}

/** Reads a cluster's note; null if it is damaged or names databases of another cluster. */
export function readNote(found: unknown, cluster: string): LiveNote | null {
  const parsed = v.safeParse(noteSchema, found)
  if (!parsed.success) return null
  const { living, disks } = parsed.output
  const isOurs = (name: string) => name === cluster || /^\w+$/.test(restOf(name, `${cluster}/`))
  return [...disks, living?.disks ?? cluster].every(isOurs) ? parsed.output : null
}

/** The text after a prefix; empty if it has another one. */
function restOf(text: string, beginning: string): string {
  return text.startsWith(beginning) ? text.slice(beginning.length) : ''
}

/** The rules of this version, each on unless it was switched off. */
function rulesOf(found: Readonly<Record<string, boolean>>): Rules {
  const off = Object.keys(allRules).filter((rule) => found[rule] === false)
  return { ...allRules, ...Object.fromEntries(off.map((rule) => [rule, false])) }
}

/** One sentence about options that are valid one by one but contradict each other, or null. */
export function optionsConflict(options: RaftOptions): string | null {
  if (options.electionTimeoutMin > options.electionTimeoutMax)
    return 'The minimum election timeout must not exceed the maximum.'
  if (options.heartbeatInterval >= options.electionTimeoutMin)
    return 'The heartbeat interval must be shorter than the election timeout.'
  return null
}

/**
 * Adds a choice to the earlier ones. `running` has the options of the cluster that has taken it. A time that fits that
 * cluster may contradict the other chosen times, and then all three times are taken from it.
 */
export function withChoice(chosen: Chosen, choice: Choice, running: RaftOptions): Chosen {
  if (choice.type === 'setRule')
    return { ...chosen, rules: { ...chosen.rules, [choice.rule]: choice.isOn } }
  const changed = optionList.flatMap(([name]) =>
    choice.options[name] === undefined ? [] : [[name, choice.options[name]]],
  )
  const options: RaftOptions = { ...chosen.options, ...Object.fromEntries(changed) }
  if (optionsConflict(options) === null) return { ...chosen, options }
  const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval } = running
  const times = { electionTimeoutMin, electionTimeoutMax, heartbeatInterval }
  return { ...chosen, options: { ...options, ...times } }
}

/** What runs on the page: the name of its databases, and the settings that are not in them. */
export interface StoredCluster {
  /** The cluster's name, or that name and the run's if the databases began with a run. */
  readonly disks: string
  /** The servers of the first configuration. */
  readonly servers: readonly ServerId[]
  /** The servers added since. The logs say which of them are members. */
  readonly spares: readonly ServerId[]
  readonly options: RaftOptions
  readonly rules: Rules
}

/** The disks of a branch that was the own one. They stay until its recording is stored. */
export interface FormerDisks {
  readonly branch: string
  /** When another branch became the own one, in milliseconds since 1970. */
  readonly leftAt: number
  readonly cluster: StoredCluster
}

/** Everything that is stored about a cluster besides its servers' databases. */
export interface LiveNote {
  /** The user's own cluster, which a reload brings back; null while it is as the settings say. */
  readonly living: StoredCluster | null
  /** The id of the own cluster's branch, once a page has noted it. */
  readonly branch: string | null
  readonly formers: readonly FormerDisks[]
  /** The names under which databases may exist, oldest first. */
  readonly disks: readonly string[]
}

/** The name for the databases of a run that does not use the existing ones. */
export function disksOf(cluster: string, run: string): string {
  return `${cluster}/${run}`
}

/** A cluster with the settings that are stored in this browser. */
export function clusterFromSettings(disks: string, settings: ClusterSettings): StoredCluster {
  const { servers, spares, options, rules } = settings
  const names = { servers: named(0, servers), spares: named(servers, spares) }
  return { disks, ...names, options, rules }
}

/** The servers of an image, on databases of their own. */
export function clusterFromImage(
  disks: string,
  { header, servers, options, rules }: World,
): StoredCluster {
  const first = new Set(header.servers)
  const spares = Object.values(servers).flatMap(({ id }) => (first.has(id) ? [] : [id]))
  return { disks, servers: header.servers, spares, options, rules }
}

/** The header of a run that begins from the databases. */
export function newHeader(build: string, run: string, living: StoredCluster): RunHeader {
  const { servers, spares, options, rules } = living
  const [seed = 1] = crypto.getRandomValues(new Uint32Array(1))
  return {
    format: 1,
    build,
    run,
    parent: null,
    seed,
    servers,
    spares,
    options,
    rules,
    links: defaultLinks,
    image: null,
  }
}

/** The header of a run that continues from an image, with paused time. */
export function headerAfter(image: World, header: RunHeader): RunHeader {
  const { seed, servers, spares } = image.header
  const parent = parentOf(image)
  return { ...header, parent, seed, servers, spares, image: { ...image, perMille: 0 } }
}

/** A new, unique name for a run. */
export function newRunName(): string {
  const [name = 1] = crypto.getRandomValues(new Uint32Array(1))
  return name.toString(36)
}

/** Names for `count` servers, numbered on after `before`. */
function named(before: number, count: number): readonly ServerId[] {
  return Array.from({ length: count }, (_, i) => serverId(`S${before + i + 1}`))
}
