import { useMemo, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import { unobserved, type ObservedServer } from '../../judge/trace-run/trace-run'
import { clip, shortNames } from '../../judge/trace-run/trace-words'
import { serverId } from '../../core/raft/index'
import { pathOf } from '../picture/layout/lane'
import { Notes } from '../picture/layout/Notes'
import type { Box } from '../picture/layout/place-notes'
import { fullDisc } from '../picture/layout/ring'
import { layoutStage } from '../picture/layout/stage-layout'
import linkStyles from '../picture/links/LinkLine.module.css'
import { roleWords } from '../parts/server/server-view'
import { useSize } from '../parts/use-size'
import { Disc } from '../picture/stage/server/ServerDisc'
import { ServerLabel } from '../picture/stage/server/ServerLabel'
import stageStyles from '../picture/stage/Stage.module.css'
import styles from './Trace.module.css'
import { TraceMessages, type RingProps } from './TraceMessages'
import { isStated, type CursorProps } from './use-cursor'

/** Puts the servers of a trace and their messages on the stage. */
export function TraceRing({ cursor }: CursorProps) {
  const { run, step } = cursor
  const [element, size] = useSize<HTMLDivElement>()
  const layout = useMemo(() => size && layoutStage(run.servers.map(serverId), size), [run, size])
  const [labels] = useState(() => createStore<readonly Box[]>(() => []))
  return (
    <>
      <div
        ref={element}
        className={stageStyles.stage}
        style={{ fontSize: layout?.font }}
        role="group"
        aria-label="Servers"
      >
        {layout !== null && (
          <>
            <svg className={linkStyles.layer} aria-hidden="true">
              <path
                className={linkStyles.line}
                fill="none"
                d={layout.links
                  .flatMap(({ a, b }) => layout.line(a, b) ?? [])
                  .map(pathOf)
                  .join('')}
              />
            </svg>
            <Servers cursor={cursor} layout={layout} labels={labels} />
            <TraceMessages cursor={cursor} layout={layout} labels={labels} />
          </>
        )}
      </div>
      <p className={styles.legend}>
        {step.mark === 'forbidden' &&
          step.message !== null &&
          cursor.scale.unit === 'line' &&
          'The forbidden message and the earlier ones of its proof, with the lines that sent them. '}
        {isStated(step)
          ? `The servers’ state after this ${cursor.scale.unit}.`
          : 'Each server is shown as its own messages last showed it.'}
      </p>
    </>
  )
}

function Servers({ cursor: { run, step }, layout, labels }: RingProps) {
  const shorts = shortNames(run.servers, 4)
  const { disc } = layout
  const servers = run.servers.map((name, i) => {
    const [server, short] = [step.servers.get(name) ?? unobserved, shorts[i] ?? '']
    const { x = 0, y = 0 } = layout.servers.get(name) ?? {}
    const term = disc < fullDisc ? `term ${server.term ?? '?'}` : ''
    const lines = [short === name ? '' : clip(name, 18), term, voteOf(server)].filter(Boolean)
    return { name, short, server, x, y, lines }
  })
  return (
    <>
      {servers.map(({ name, short, server, x, y }) => (
        <div
          key={name}
          className={stageStyles.still}
          style={{ left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }}
          role="img"
          title={name}
          aria-label={[name, wordOf(server), `term ${server.term ?? 'unknown'}`, voteOf(server)]
            .filter(Boolean)
            .join(', ')}
        >
          <Disc
            name={short}
            disc={disc}
            term={server.term}
            view={{ role: server.role ?? 'outside', status: 'up' }}
          />
        </div>
      ))}
      <Notes layout={layout} places={labels}>
        {servers.map(({ name, server, lines }) => (
          <ServerLabel key={name} id={name} word={wordOf(server)} lines={lines} />
        ))}
      </Notes>
    </>
  )
}

function wordOf({ role }: ObservedServer): string {
  return role === null ? 'role unknown' : roleWords[role]
}

function voteOf({ role, state }: ObservedServer): string {
  return state?.votedFor == null || role === 'down' ? '' : `voted for ${clip(state.votedFor, 8)}`
}
