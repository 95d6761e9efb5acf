import {
  entryAt,
  lastIndex,
  logIndex,
  termAt,
  type Log,
  type ServerId,
} from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { Supposition } from '../../../runtime/scenario/language/syntax'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import type { PictureSpec } from '../../parts/picture-context'
import { EntryCell } from '../logs/EntryCell'
import { commandText, fitText, maxCommandLength } from '../logs/log-texts'
import { useScene } from '../scene/SceneProvider'
import styles from './SupposedLeader.module.css'

interface SupposedLeaderProps {
  readonly supposition: Supposition
  readonly spec: PictureSpec
}

/**
 * The picture of the safety argument (§5.4.3, Figure 9). Which servers store the entry is read from the cluster, and
 * has a solid line. The leader L, its voters and its log are only supposed, and have dotted lines.
 */
export function SupposedLeader({ supposition, spec }: SupposedLeaderProps) {
  const world = useScene((scene) => scene.world)
  const { server, index } = supposition.entry
  const logs = Object.values(world?.servers ?? {}).map((slot) => ({
    id: slot.id,
    log: logOf(slot),
  }))
  const own = logs.find(({ id }) => id === server)?.log
  const entry = own && entryAt(own, index)
  if (own === undefined || entry === undefined)
    return (
      <p className={styles.figure} data-supposed>{`${server} has no entry at index ${index}.`}</p>
    )
  const name = textAt(own, index) || `entry ${index}`
  const holders = logs.filter(({ log }) => termAt(log, index) === entry.term)
  const voter = holders.find(({ id }) => supposition.voters.includes(id))
  return (
    <figure className={styles.figure} data-logs={spec.parts.has('logs')} data-supposed>
      <figcaption>Only supposed: this election has not happened</figcaption>
      <Majorities
        {...{ supposition, name }}
        servers={logs.map(({ id }) => id)}
        holders={holders.map(({ id }) => id)}
      />
      {spec.parts.has('logs') && voter !== undefined && (
        <ComparedLogs {...{ supposition, spec, name, voter }} />
      )}
    </figure>
  )
}

interface MajoritiesProps {
  readonly supposition: Supposition
  /** What the entry is called. */
  readonly name: string
  readonly servers: readonly ServerId[]
  readonly holders: readonly ServerId[]
}

/** The servers stand in one row, sorted so that one outline can enclose each group. */
function Majorities({ supposition: { leader, voters }, name, servers, holders }: MajoritiesProps) {
  const shared = holders.filter((id) => voters.includes(id))
  const onlyHolders = holders.filter((id) => !voters.includes(id))
  const row = [...new Set([...onlyHolders, ...shared, ...voters, ...servers])]
  const spoken = [
    `${name} is stored on ${holders.join(', ')}.`,
    `Suppose that ${leader} becomes leader L with the votes of ${voters.join(', ')}.`,
    `In both groups: ${shared.join(', ') || 'no server'}.`,
  ]
  return (
    <div className={styles.majorities} role="img" aria-label={spoken.join(' ')}>
      <span className={styles.holders} style={{ gridColumn: `1 / span ${holders.length}` }}>
        {`store ${name}`}
      </span>
      <span
        className={styles.voters}
        style={{ gridColumn: `${onlyHolders.length + 1} / span ${voters.length}` }}
      >
        would vote for L
      </span>
      {row.map((id, i) => (
        <span
          key={id}
          className={styles.server}
          style={{ gridColumn: i + 1 }}
          data-shared={shared.includes(id)}
          data-leader={id === leader}
        >
          <b>
            {id === leader && <RoleGlyph role="leader" />}
            {id}
          </b>
          <small>{id === leader ? 'leader L' : shared.includes(id) && 'in both'}</small>
        </span>
      ))}
    </div>
  )
}

interface ComparedLogsProps extends SupposedLeaderProps {
  readonly name: string
  readonly voter: { readonly id: ServerId; readonly log: Log }
}

/** While a question is open, L's log shows only what a voter learns of it: the index and term of its last entry. */
function ComparedLogs({ supposition, spec, name, voter: { id, log } }: ComparedLogsProps) {
  const terms = supposition.log?.terms
  const indexes = Array.from(
    { length: Math.max(lastIndex(log), terms?.length ?? 0) },
    (_, i) => i + 1,
  )
  const cell = (index: number, term: number | null) => {
    // Entries with the same index and term have the same command (§5.3).
    const text = termAt(log, logIndex(index)) === term ? textAt(log, index) : ''
    const mark = index === supposition.entry.index ? 'new' : undefined
    return term !== null && <EntryCell {...{ term, text, mark }} isCommitted={false} />
  }
  const supposedCell = (index: number) => {
    if (terms === undefined && index === supposition.entry.index)
      return <span className={styles.lacking}>no {name}</span>
    const isUnknown = terms === undefined || (spec.isAsking && index < terms.length)
    return isUnknown ? (
      <span className={styles.unknown}>?</span>
    ) : (
      cell(index, terms[index - 1] ?? null)
    )
  }
  return (
    <table className={styles.logs} aria-label={`The logs of ${id} and L`}>
      <tbody>
        <tr>
          <th scope="row">index</th>
          {indexes.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
        <tr>
          <th scope="row">
            <b>{id}</b> voter
          </th>
          {indexes.map((index) => (
            <td key={index}>{cell(index, termAt(log, logIndex(index)))}</td>
          ))}
        </tr>
        <tr className={styles.supposed}>
          <th scope="row">
            <b>L</b> supposed
          </th>
          {indexes.map((index) => (
            <td key={index}>{supposedCell(index)}</td>
          ))}
        </tr>
      </tbody>
    </table>
  )
}

function textAt(log: Log, index: number): string {
  const entry = entryAt(log, logIndex(index))
  return entry === undefined ? '' : fitText(commandText(entry), maxCommandLength)
}
