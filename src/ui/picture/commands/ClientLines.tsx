import { useContext } from 'react'

import { peerName } from '../../../core/explain/words'
import { StepContext } from '../layout/stage-context'
import { logRestMs } from '../logs/log-view'
import { useGestures, useScene } from '../scene/SceneProvider'
import { commandsInLines } from './client-lines'
import styles from './Clients.module.css'
import type { CommandView } from './command-view'
import { useIsWrong, useShownCommands } from './ShownCommands'

/** So many fixed lines, each with a client's command and its outcome. Those that wait without a line are counted. */
export function ClientLines({ lines }: { readonly lines: number }) {
  const views = useShownCommands()
  const { from } = useContext(StepContext)
  const pageClients = useScene(({ world }) => Object.keys(world?.clients ?? {}))
  const pending = useScene(
    ({ world }) => Object.values(world?.clients ?? {}).flatMap((client) => client.pending).length,
    logRestMs,
  )
  const shown = commandsInLines(views ?? [], lines, from)
  const isOpen = ({ endEvent }: CommandView) => endEvent === null
  const ofScenario = (views ?? []).filter(
    (view) => isOpen(view) && !pageClients.includes(view.client),
  )
  const more = pending + ofScenario.length - shown.filter(isOpen).length
  return (
    <div
      className={styles.lines}
      style={{ height: `calc(${lines} * var(--line, 1.5rem))` }}
      data-reading={views === null ? '' : undefined}
    >
      <div>
        {shown.map((view) => (
          <Line key={`${view.client} ${view.serial}`} view={view} />
        ))}
      </div>
      {more > 0 && shown.length === lines && (
        <span className={styles.more}>{`${more} more ${more === 1 ? 'waits' : 'wait'}`}</span>
      )}
    </div>
  )
}

function Line({ view }: { readonly view: CommandView }) {
  const { client, serial, server, request, wrongWord } = view
  const { select } = useGestures()
  const isSelected = useScene(({ selection }) => {
    if (selection?.type !== 'client' || selection.client !== client) return false
    return selection.serial === undefined || selection.serial === serial
  })
  const isWrong = useIsWrong()(view)
  const outcome = isWrong ? `${view.outcome}, ${wrongWord}` : view.outcome
  const isOld = (view.endEvent ?? Infinity) < useContext(StepContext).from
  const name = peerName(client)
  return (
    <button
      type="button"
      className={styles.line}
      aria-label={`Client ${name}, ${request}${server === null ? '' : ` at ${server}`}, ${outcome}`}
      aria-pressed={isSelected}
      data-client={name}
      data-old={isOld}
      data-state={isWrong ? 'wrong' : view.state}
      onClick={() => select(isSelected ? null : { type: 'client', client, serial })}
    >
      <b className={styles.letter} translate="no">
        {name}
      </b>
      <code>{request}</code>
      <span title={outcome}>{outcome}</span>
    </button>
  )
}
