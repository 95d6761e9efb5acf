import type { NodeProps } from '@xyflow/react'
import { memo } from 'react'

import { peerName } from '../../../core/explain/words'
import { clientId } from '../../../core/server/messages'
import { select } from '../../../playground/store/selection-store'
import { pathOf } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import { logRestMs } from '../logs/log-view'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useWrongAnswers } from '../verdicts/use-client-verdict'
import styles from './ClientNode.module.css'
import { lastRequestOf } from './client-requests'
import { clientTexts } from './client-texts'
import type { ClientFlowNode } from './flow-nodes'

/** A client on the stage: what it asked last, of which server, and the answer or that it waits. */
export const ClientNode = memo(function ClientNode({
  data,
}: Pick<NodeProps<ClientFlowNode>, 'data'>) {
  const { clusterStore, viewStore } = useStores()
  const id = data.client
  const last = useFrameStore(clusterStore, (state) => lastRequestOf(state, id), logRestMs)
  const pending = useFrameStore(
    clusterStore,
    ({ world }) => world?.clients[id]?.pending.length ?? 0,
    logRestMs,
  )
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'client' && selection.client === id
  })
  const name = peerName(id)
  const { request, answer, state } = clientTexts(last, usePicture().parts.has('sessions'))
  const wrongAnswers = useWrongAnswers()
  // A put or delete returns the value before it, which the card doesn't show.
  const showsValue = last?.operation?.type !== 'put' && last?.operation?.type !== 'delete'
  const isWrong =
    showsValue &&
    wrongAnswers.some(
      ({ client, serial, event }) =>
        client === id && serial === last?.serial && event === last.event,
    )
  const fault = last?.operation?.type === 'get' ? 'stale' : 'wrong'
  const others = pending - (state === 'waiting' ? 1 : 0)
  const badge = isWrong
    ? fault
    : others > 0
      ? `${others} more ${others === 1 ? 'waits' : 'wait'}`
      : null
  const label = [`Client ${name}`, last && request, answer, badge].filter(Boolean).join(', ')
  return (
    <button
      type="button"
      className={styles.client}
      aria-label={label}
      title={label}
      aria-pressed={isSelected}
      data-client={name}
      data-state={isWrong ? 'wrong' : state}
      onClick={() => select(viewStore, isSelected ? null : { type: 'client', client: id })}
    >
      <span>
        <b>{name}</b> {request}
      </span>
      <span className={styles.answer}>{answer}</span>
      {badge !== null && (
        <span className={styles.badge} data-waiting={!isWrong}>
          {badge}
        </span>
      )}
    </button>
  )
})

/** A line from each client that waits to its server, and one for the latest answer. The page's clients have links. */
export function RequestLines() {
  const { clusterStore } = useStores()
  const { layout } = useStage()
  const ids = [...layout.clients.keys()]
  const requests = useFrameStore(clusterStore, (state) =>
    ids.map((id) => (state.world?.clients[id] === undefined ? lastRequestOf(state, id) : null)),
  )
  const latest = Math.max(...requests.map((request) => request?.event ?? 0))
  return (
    <svg className={styles.lines} aria-hidden="true">
      {ids.map((id, i) => {
        const request = requests[i]
        if (request?.server == null || (request.result !== null && request.event < latest))
          return null
        const line = layout.line(clientId(id), request.server)
        return (
          line && (
            <path
              key={id}
              d={pathOf(line)}
              data-state={request.result === null ? 'waiting' : 'answered'}
            />
          )
        )
      })}
    </svg>
  )
}
