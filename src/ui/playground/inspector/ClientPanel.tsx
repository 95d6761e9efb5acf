import { describeOperation } from '../../../core/explain/operation-words'
import { peerName } from '../../../core/explain/words'
import { PanelHead } from '../../parts/PanelHead'
import panel from '../../parts/Panel.module.css'
import { Section, Fields } from '../../parts/Section'
import type { Selection } from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import { lastRequestOf } from '../../picture/commands/client-requests'
import { answerText, requestText } from '../../picture/commands/client-texts'
import { CauseChain } from './CauseChain'
import { panelRestMs } from './use-steady-world'

const most = 12

interface ClientPanelProps {
  readonly selection: Extract<Selection, { readonly type: 'client' }>
}

/** One client: the server that it takes for the leader, and its pending commands. */
export function ClientPanel({ selection }: ClientPanelProps) {
  const id = selection.client
  const { cluster, clusterStore } = useStores()
  const { client, now } = usePolled(() => {
    const shown = clusterStore.getState().world?.clients[id]
    // Only a request that waits shows the time.
    const isWaiting = shown !== undefined && shown.pending.length > 0
    return { client: shown, now: isWaiting ? cluster.worldNow() : 0 }
  }, panelRestMs)
  if (client === undefined) return <ScenarioClient selection={selection} />
  const { pending } = client
  return (
    <>
      <PanelHead title={peerName(id)}>
        <span>client</span>
      </PanelHead>
      <p className={panel.why}>
        {client.leaderHint === null
          ? 'It knows no leader, so it asks one server after another.'
          : `It believes that ${client.leaderHint} is the leader, and asks it first.`}
      </p>
      <CauseChain selection={selection} />
      <Section title="Session">
        <Fields
          of={[
            ['name', id],
            ['next serial', client.nextSerial],
            ['leader hint', client.leaderHint ?? 'none'],
          ]}
        />
      </Section>
      <Section title="Pending requests" note={pending.length}>
        {pending.length === 0 && <p className={panel.note}>Nothing.</p>}
        <table className={panel.table}>
          <tbody>
            {pending.slice(0, most).map((one) => (
              <tr key={one.serial}>
                <td className={panel.number}>{one.serial}</td>
                <td translate="no">{describeOperation(one.operation)}</td>
                <td>
                  {one.askedOf === null ? 'will retry' : `asked ${one.askedOf}`}
                  {one.attempts > 1 && `, ${one.attempts} times`}
                </td>
                <td className={panel.end}>{Math.round((now - one.submittedAt) / 1000)} ms</td>
              </tr>
            ))}
          </tbody>
        </table>
        {pending.length > most && <p className={panel.note}>and {pending.length - most} more</p>}
      </Section>
    </>
  )
}

/** A scenario's client has no state besides its last request. */
function ScenarioClient({ selection }: ClientPanelProps) {
  const id = selection.client
  const { clusterStore } = useStores()
  const last = useFrameStore(clusterStore, (state) => lastRequestOf(state, id))
  if (last === null) return <PanelHead title={peerName(id)}>no longer exists</PanelHead>
  const { operation, server, result } = last
  const answer =
    result === null ? `waits for ${server}` : `${server}: ${answerText(operation, result)}`
  return (
    <>
      <PanelHead title={peerName(id)}>client</PanelHead>
      <Fields
        of={[
          [
            'last request',
            <span key="request" translate="no">
              {requestText(operation)}
            </span>,
          ],
          ['serial', last.serial],
          ['answer', answer],
        ]}
      />
      <CauseChain selection={selection} />
    </>
  )
}
