import { decodeCommand } from '../../../core/kv/command'
import {
  entriesOf,
  paperOptions,
  type Log,
  type Entry,
  type ServerId,
} from '../../../core/raft/index'
import { defaultLinkRule } from '../../../core/server/links'
import { newWorld } from '../../../core/world/new-world'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Debugger } from '../../../playground/debug/debugger'
import {
  clusterFromSettings,
  defaultSettings,
  newHeader,
} from '../../../runtime/cluster/reload/settings'
import { firstPerMille } from '../../../runtime/cluster/speeds'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'

/**
 * The servers of the first page. It never changes the user's own cluster: it only shows that one,
 * and works on a copy from the crash on. Each call waits for the earlier ones.
 */
export interface FirstRunCluster {
  /**
   * If the user has asked for the first page and the own servers are not as new, shows five new ones. Otherwise it
   * shows the own cluster, because a script that opens the site at this page expects that one.
   */
  begin(isAskedFor: boolean): Promise<void>
  /** Whether the own cluster is shown although the first page would not work on a copy of it. */
  needsNewServers(): boolean
  /** Shows five new servers. */
  renew(): Promise<void>
  /** Crashes a server, and lets time run at the usual speed. */
  crash(server: ServerId): Promise<void>
  /** Takes no more requests, and goes back to the user's own cluster if `goesBack`. */
  end(goesBack: boolean): Promise<void>
}

/** The settings of a new visitor's cluster. */
const usual = { ...defaultSettings, options: paperOptions }

export function openFirstRunCluster(cluster: Debugger, shown: () => World | null): FirstRunCluster {
  const queue = createTaskQueue()
  let isOver = false
  let copy: { readonly branch: string; readonly speedBefore: number } | null = null
  /** Ends the time in which the debugger takes the branch for one that is only watched, and doesn't store it. */
  let stopWatching = (): void => {}
  const inTurn = (act: () => Promise<void>) => queue.run(async () => (isOver ? undefined : act()))

  async function load(image: World): Promise<void> {
    // After the browser's Back, the own cluster is copied a second time.
    stopWatching()
    void cluster.byLesson(() => new Promise<void>((resolve) => (stopWatching = resolve)))
    const { speed = (shown()?.perMille || firstPerMille) / 1000 } = cluster.state()
    await cluster.load(image)
    copy = { branch: cluster.state().live, speedBefore: speed }
  }

  async function leaveOwn(): Promise<void> {
    const { live, own } = cluster.state()
    const world = shown()
    if (live === own && world !== null) await load(world)
  }

  async function loadNew(): Promise<void> {
    await load(newWorld(newHeader('', 'introduction', clusterFromSettings('', usual))))
    await run()
  }

  async function run(): Promise<void> {
    await cluster.requestLive({ type: 'setSpeed', speed: firstPerMille / 1000 })
    await cluster.requestLive({ type: 'play' })
  }

  async function goBack(): Promise<void> {
    // A run that a script has opened meanwhile stays.
    if (copy === null || cluster.state().shown !== copy.branch) return
    // Play resumes at the speed that was set last.
    try {
      await cluster.requestLive({ type: 'setSpeed', speed: copy.speedBefore })
    } finally {
      await cluster.backToOwn()
    }
  }

  return {
    begin: (isAskedFor) =>
      inTurn(async () => {
        const { live, own, moment } = cluster.state()
        if (live !== own || moment !== null) await cluster.backToOwn().then(cluster.caughtUp)
        if (isAskedFor && needsNewServers(cluster, shown())) await loadNew()
      }),
    needsNewServers: () => needsNewServers(cluster, shown()),
    renew: () => inTurn(() => loadNew().then(cluster.caughtUp)),
    crash: (server) =>
      inTurn(async () => {
        await leaveOwn()
        await cluster.requestLive({ type: 'crash', server, fault: null })
        await run()
      }),
    end(goesBack) {
      isOver = true
      return queue
        .run(() => (goesBack ? goBack() : Promise.resolve()))
        .finally(() => stopWatching())
    },
  }
}

function needsNewServers(cluster: Debugger, shown: World | null): boolean {
  const { live, own } = cluster.state()
  return live === own && shown !== null && !isAsNew(shown)
}

/** Whether these are five usual servers that run, on a whole network, and that no client has used. */
function isAsNew({ header, servers, links, options, rules, perMille, count }: World): boolean {
  const slots = Object.values(servers)
  const isUsed = slots.some((slot) => slot.status === 'down' || hasCommands(logOf(slot)))
  const isPaused = perMille === 0 && count > 0
  const isUsual =
    header.servers.length === usual.servers &&
    slots.length === usual.servers &&
    [...links.cuts, ...Object.keys(links.single)].length === 0 &&
    [links.servers, links.clients].every((rule) => hasAll(rule, defaultLinkRule)) &&
    hasAll(options, usual.options) &&
    hasAll(rules, usual.rules)
  return isUsual && !isUsed && !isPaused
}

function hasCommands(log: Log): boolean {
  const entries = entriesOf(log)
  return log.baseIndex > 0 || !entries.every(isAutomatic)
}

/** A leader's no-op and the session of the page's client come without anything that the visitor does. */
function isAutomatic(entry: Entry): boolean {
  if (entry.type !== 'command') return entry.type === 'noop'
  return decodeCommand(entry.command)?.type === 'register'
}

function hasAll<Settings extends object>(given: Settings, wanted: Settings): boolean {
  return (Object.keys(wanted) as (keyof Settings)[]).every((name) => given[name] === wanted[name])
}
