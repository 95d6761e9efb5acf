import { optionNames } from '../../../core/explain/option-names'
import type { actions } from '../../actions/actions'

type Table = typeof actions
export type SearchWords<Group> = Readonly<Partial<Record<keyof Group, string>>>

const optionLabels = Object.values(optionNames).join(' ').toLowerCase()

/**
 * Other words under which the search finds an action, also for what can be done in the panel or dialog that it opens.
 * They are not in the table of actions, because every lesson downloads that.
 */
export const searchWords = {
  time: {
    toggle: 'resume stop time',
    slower: 'speed',
    faster: 'speed',
    start: 'beginning rewind',
    backToOwn: 'my own cluster',
    firstError: 'violation broken safety invariant',
  },
  page: {
    command: 'send put get delete cas append incr write read key value',
    present: 'projector slides full screen lecture',
    learn: 'course tutorial puzzles practice glossary',
    sandbox: 'playground cluster',
    debugNext: 'debugger deliver drop hold duplicate message',
    debugBranches: 'debugger rename',
    debugScenario: 'debugger script editor',
    viewSpaceTime: 'diagram messages sequence lamport',
    viewHistory: 'linearizability clients operations',
    viewCompare: 'difference',
    themeDark: 'night colours',
    share: 'link url export import download embed iframe file picture svg shiviz lesson',
    settings: `${optionLabels} default figure 2 paper production etcd prevote noop readindex threshold timeouts timer`,
    switchRules: 'unsafe safety turn on',
    storage: 'indexeddb database reload',
    rules: 'unsafe bug demo safety invariant',
    voters: 'members joint consensus configuration',
    newCluster: 'reset size number servers nodes 1 2 3 4 5 6 7 8 9 three five seven nine',
    clusters: 'delete storage',
    http: 'api rest curl',
    help: 'shortcuts keyboard symbols legend',
    real: 'about workers',
  },
  tool: {
    chaos: 'random faults fuzz nemesis jepsen',
    load: 'settings traffic throughput benchmark',
    network: 'settings latency duplicate doubled slow dropped',
    disks: 'corrupt tear fsync',
    members: 'membership configuration',
    story: 'events steps feed',
    breakpoints: 'debugger stop when',
    commands: 'clients replies',
  },
  server: {
    select: 'inspect details state votes clock',
    crashOrRestart: 'kill recover',
    freezeOrThaw: 'hang suspend',
    timeOut: 'timeout election timer',
    get: 'read',
    getLocal: 'stale local read',
    dropNext: 'lose',
    compact: 'compact snapshot',
    makeLeader: 'transfer leadership',
    cutOffOrReconnect: 'cut off disconnect',
  },
  link: { cutOrHealOneWay: 'one-way way direction asymmetric link' },
  cluster: {
    crashLeader: 'kill',
    crashAll: 'kill',
    halves: 'split brain halves',
    healAll: 'repair',
    splitVote: 'election tie',
    dropEntries: 'compact',
    addServer: 'members join',
    addLearner: 'members join',
  },
  loss: { set: 'loss lose' },
} satisfies { readonly [Name in keyof Table]?: SearchWords<Table[Name]> }
