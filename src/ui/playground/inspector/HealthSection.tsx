import { count, grouped } from '../../../core/explain/words'
import type { ServerId } from '../../../core/raft/index'
import type { Health } from '../../../playground/store/health'
import { healthOf } from '../../../playground/store/health-store'
import { quantile, type Latencies } from '../../../playground/store/latencies'
import controls from '../../parts/Controls.module.css'
import panel from '../../parts/Panel.module.css'
import { Section, Fields } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { usePolled } from '../../parts/use-polled'

/** The server's metrics. */
export function HealthSection({ id }: { readonly id: ServerId }) {
  const store = healthOf(useStores().cluster)
  // Updated slowly enough to be read. Null before the server's first record.
  const health = usePolled(() => store.getState()[id] ?? null, 250)
  if (health === null) return null
  const rows = messageRows(health)
  const total = rows.reduce((sum, [, sent, received]) => sum + sent + received, 0)
  return (
    <>
      <Section title="Health" note="since this screen opened">
        <Fields of={healthFields(health)} />
      </Section>
      <details className={controls.folded}>
        <summary>
          Messages <span>{grouped(total)}</span>
        </summary>
        <table className={panel.table}>
          <thead>
            <tr>
              <th scope="col">type</th>
              <th scope="col" className={panel.end}>
                sent
              </th>
              <th scope="col" className={panel.end}>
                received
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map(([type, sent, received]) => (
              <tr key={type}>
                <td>{type}</td>
                <td className={`${panel.number} ${panel.end}`}>{grouped(sent)}</td>
                <td className={`${panel.number} ${panel.end}`}>{grouped(received)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </>
  )
}

const none = 'none'
const alwaysShown = new Set(['crashes', 'elections', 'terms', 'entries', 'committed'])

/** A server's metrics in words, without those that are zero. */
export function healthFields(health: Health): readonly (readonly [string, string])[] {
  const { elections, won, preVotes, timeouts, stepDowns, quorumsLost, snapshots } = health
  const { refusedAppends, refusedClients } = health
  const reads = Object.entries(health.reads).filter(([, n]) => n > 0)
  const withoutQuorum = quorumsLost === 0 ? '' : `, ${quorumsLost} without a quorum`
  const fields = {
    crashes: some([health.crashes, 'crash', 'crashes'], [health.restarts, 'restart']),
    elections: some(
      [timeouts, 'timeout'],
      [preVotes, 'pre-vote'],
      [elections, 'candidacy', 'candidacies'],
      [won, 'won', 'won'],
    ),
    terms: some(
      [health.termChanges, 'new term'],
      [health.leaderChanges, 'change of leader', 'changes of leader'],
    ),
    'stepped down': stepDowns === 0 ? none : count(stepDowns, 'time') + withoutQuorum,
    entries: some(
      [health.appended, 'appended', 'appended'],
      [health.truncated, 'removed', 'removed'],
    ),
    committed: some(
      [health.committed, 'entry', 'entries'],
      [health.executed, 'command executed', 'commands executed'],
    ),
    'commit latency': latencyText(health.commitLatency),
    'write latency': latencyText(health.writeLatency),
    reads: reads.map(([mode, n]) => `${n} ${mode}`).join(', ') || none,
    refused: some([refusedAppends, 'AppendEntries', 'AppendEntries'], [refusedClients, 'client']),
    snapshots: some(
      [snapshots.taken, 'taken', 'taken'],
      [snapshots.sentPieces, 'piece sent', 'pieces sent'],
      [snapshots.installed, 'installed', 'installed'],
    ),
  }
  return Object.entries(fields).filter(([name, text]) => text !== none || alwaysShown.has(name))
}

/** The number of messages by type, the most frequent first. */
export function messageRows(health: Health): readonly (readonly [string, number, number])[] {
  const types = new Set([...Object.keys(health.sent), ...Object.keys(health.received)])
  const sent: Readonly<Record<string, number>> = health.sent
  const received: Readonly<Record<string, number>> = health.received
  return [...types]
    .map((type) => [type, sent[type] ?? 0, received[type] ?? 0] as const)
    .toSorted(([, a, b], [, c, d]) => c + d - (a + b))
}

function latencyText(latencies: Latencies): string {
  const [median, slow] = [quantile(latencies, 0.5), quantile(latencies, 0.99)]
  return median === null || slow === null ? none : `median ${ms(median)}, p99 ${ms(slow)}`
}

function ms(micros: number): string {
  const value = micros / 1000
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`
}

/** `2 crashes, 1 restart`, or `none` if all are 0. */
function some(...parts: readonly (readonly [number, string, string?])[]): string {
  const said = parts.filter(([n]) => n > 0).map(([n, one, many]) => count(n, one, many))
  return said.length === 0 ? none : said.join(', ')
}
