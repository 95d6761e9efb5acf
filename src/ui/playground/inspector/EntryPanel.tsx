import { describeConfiguration } from '../../../core/explain/member-words'
import { capital, peerName } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import {
  entryAt,
  lastIndex,
  termAt,
  type Entry,
  type LogIndex,
  type ServerId,
} from '../../../core/raft/index'
import { committedThrough } from '../../../core/world/committed'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { diskOf } from '../../../core/world/disk-of'
import { logOf, serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { offersOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { entryActions } from '../../actions/entry-actions'
import { usePerform } from '../../actions/use-perform'
import type { EntryPlace } from '../../controls/commands/command-history'
import { PanelHead } from '../../parts/PanelHead'
import { entryWords } from '../../picture/logs/world/entry-words'
import panel from '../../parts/Panel.module.css'
import { Section, Fields, TermChip } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { CauseChain } from './CauseChain'
import { whyNotCounted } from './follower-fate'
import { panelRestMs, useSteadyWorld } from './use-steady-world'

/** One log entry: its command and client, which servers have it, and whether it can still be lost. */
export function EntryPanel({ server, index }: EntryPlace) {
  const { perform } = usePerform('notice')
  const { clusterStore } = useStores()
  const world = useSteadyWorld()
  const lost = useFrameStore(clusterStore, (state) => state.lost, panelRestMs)
  const slot = world?.servers[server]
  if (world === null || slot === undefined) return <PanelHead title={`Index ${index}`} />
  const entry = entryAt(logOf(slot), index)
  const words = entryWords(world, server, index)
  const whyNot = (id: ServerId, { term }: Entry) =>
    whyNotCounted(world, { lost, recent: clusterStore.getState().recent }, id, { index, term })
  const offers = offersOf(entryActions, { world, slot })
  return (
    <>
      <PanelHead title={`Index ${index}`}>
        <span>at {server}</span>
        {entry !== undefined && <TermChip term={entry.term} />}
      </PanelHead>
      <div className={panel.actions}>
        {offers
          .filter(({ whyNot }) => whyNot === null)
          .map((offer) => (
            <ActionButton key={offer.label} offer={offer} perform={perform} />
          ))}
      </div>
      <p className={panel.why}>{`${capital(words.fate)}.`}</p>
      {entry !== undefined && (
        <>
          <Section title="On disk" note={`on ${words.stored}`}>
            <table className={panel.table}>
              <tbody>
                {serversOf(world).map((id) => (
                  <tr key={id}>
                    <th scope="row">{id}</th>
                    <td>
                      {[placeAt(world, id, index, entry), whyNot(id, entry)]
                        .filter(Boolean)
                        .join('; ')}
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </Section>
          <Section title="Entry">
            <Fields
              of={[
                [
                  'command',
                  <span key="command" translate="no">
                    {words.command}
                  </span>,
                ],
                ['term', entry.term],
                ...askedBy(entry),
              ]}
            />
          </Section>
        </>
      )}
      <CauseChain selection={{ type: 'entry', server, index }} />
    </>
  )
}

function askedBy(entry: Entry): readonly (readonly [string, string | number])[] {
  if (entry.type === 'noop')
    return entry.isBare === true ? [] : [['created by', 'the leader, when it was elected (§8)']]
  if (entry.type === 'configuration') {
    return [['configuration', describeConfiguration(entry.configuration)]]
  }
  const command = decodeCommand(entry.command)
  if (command === null) return []
  if (command.type === 'register') {
    const { client } = command
    return [
      [
        'opens',
        `a session for ${peerName(client)}, so that its commands are executed only once (§8)`,
      ],
    ]
  }
  return [
    ['client', peerName(command.client)],
    ['serial', command.serial],
  ]
}

function placeAt(world: World, id: ServerId, index: LogIndex, entry: Entry): string {
  const slot = world.servers[id]
  if (slot === undefined) return ''
  const isDown = slot.server === null
  if (isDown && isLeftToRecovery(slot.fault)) return 'not known: its disk is damaged'
  const { log, snapshot } = diskOf(slot)
  if (index <= log.baseIndex)
    return `in its snapshot, through ${snapshot?.lastIncludedIndex ?? log.baseIndex}`
  const onDisk = entryAt(log, index)
  if (onDisk?.term === entry.term)
    return isDown
      ? 'stored; the server has crashed'
      : knownTo(slot.server?.raft.commitIndex ?? 0, index, committedThrough(world, log))
  if (termAt(logOf(slot), index) === entry.term) return 'in memory, not yet on disk'
  if (onDisk !== undefined) return `has an entry of term ${onDisk.term} instead`
  return `missing: its log ends at ${lastIndex(log)}`
}

function knownTo(commitIndex: number, index: number, committed: number): string {
  if (index <= commitIndex) return 'stored, committed'
  return index <= committed ? 'stored; does not know yet that it is committed' : 'stored'
}
