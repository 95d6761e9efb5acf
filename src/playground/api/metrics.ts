import { newHealth, type Health, type Healths, type MessageCounts } from '../store/health'
import { quantile, type Latencies } from '../store/latencies'
import type { ServerState } from './server-state'

interface Metric {
  readonly type: 'gauge' | 'counter' | 'summary'
  readonly help: string
  /** A number, or one for each set of further labels and ending of the name. */
  readonly of: (server: ServerState, health: Health) => number | readonly Sample[]
}

interface Sample {
  readonly ending?: string
  readonly labels?: string
  readonly value: number
}

/** All metrics by name, each for every server. */
const metrics: Readonly<Record<string, Metric>> = {
  up: gauge('Whether the server runs.', ({ status }) => Number(status === 'up')),
  is_leader: gauge('Whether it leads.', ({ role }) => Number(role === 'leader')),
  has_leader: gauge('Whether it knows a leader.', ({ leader }) => Number(leader !== null)),
  term: gauge('Its current term.', ({ term }) => term),
  commit_index: gauge('The last entry that it knows is committed.', (server) => server.commitIndex),
  applied_index: gauge('The last entry that it applied.', ({ lastApplied }) => lastApplied),
  last_index: gauge('The last entry of its log.', ({ lastIndex }) => lastIndex),
  snapshot_index: gauge(
    'The last entry that its snapshot covers.',
    ({ snapshot }) => snapshot?.lastIncludedIndex ?? 0,
  ),
  crashes_total: counter('Crashes.', ({ crashes }) => crashes),
  elections_total: counter('Elections that it began.', ({ elections }) => elections),
  elections_won_total: counter('Elections that it won.', ({ won }) => won),
  leader_changes_total: counter(
    'Changes of the leader it knows.',
    (health) => health.leaderChanges,
  ),
  entries_committed_total: counter('Entries committed.', ({ committed }) => committed),
  commands_applied_total: counter('Commands executed.', ({ executed }) => executed),
  messages_sent_total: counter('Messages sent.', ({ sent }) => byType(sent)),
  messages_received_total: counter('Messages received.', ({ received }) => byType(received)),
  commit_duration_seconds: summary(
    'From a leader’s proposal to its commit, in world time.',
    ({ commitLatency }) => commitLatency,
  ),
  disk_write_duration_seconds: summary(
    'From the start of a write to its end, in world time.',
    ({ writeLatency }) => writeLatency,
  ),
}

/** The state of all servers in the text format of Prometheus. Counters begin when the page first counts. */
export function metricsText(servers: readonly ServerState[], healths: Healths): string {
  return Object.entries(metrics)
    .flatMap(([name, { type, help, of }]) => [
      `# HELP raft_${name} ${help}`,
      `# TYPE raft_${name} ${type}`,
      ...servers.flatMap((server) => {
        const found = of(server, healthIn(healths, server.id))
        const samples = typeof found === 'number' ? [{ value: found }] : found
        return samples.map(
          ({ ending = '', labels = '', value }: Sample) =>
            `raft_${name}${ending}{server="${server.id}"${labels}} ${value}`,
        )
      }),
      '',
    ])
    .join('\n')
}

function healthIn(healths: Readonly<Record<string, Health>>, server: string): Health {
  return healths[server] ?? newHealth
}

function gauge(help: string, of: (server: ServerState) => number): Metric {
  return { type: 'gauge', help, of }
}

function counter(help: string, of: (health: Health) => number | readonly Sample[]): Metric {
  return { type: 'counter', help, of: (_, health) => of(health) }
}

function summary(help: string, of: (health: Health) => Latencies): Metric {
  return {
    type: 'summary',
    help,
    of(_, health) {
      const latencies = of(health)
      const quantiles = [0.5, 0.99].map((share) => ({
        labels: `,quantile="${share}"`,
        value: (quantile(latencies, share) ?? Number.NaN) / 1e6,
      }))
      return [
        ...quantiles,
        { ending: '_sum', value: latencies.sum / 1e6 },
        { ending: '_count', value: latencies.count },
      ]
    },
  }
}

function byType(counts: MessageCounts): readonly Sample[] {
  return Object.entries(counts).map(([type, value]) => ({ labels: `,type="${type}"`, value }))
}
