import { useMemo } from 'react'
import { createStore } from 'zustand/vanilla'

import { unobserved } from '../../judge/trace-run/trace-run'
import { shortNames } from '../../judge/trace-run/trace-words'
import { serverId } from '../../../core/raft/index'
import type { RingModel } from '../../../ui/picture/layout/ring-model'
import { StageFrame } from '../../../ui/picture/stage/StageFrame'
import { FixedStage } from '../../../ui/picture/stage/FixedStage'
import { Captions } from '../../../ui/picture/stage/server/Captions'
import styles from './Trace.module.css'
import { traceFlights } from './trace-flights'
import { voteOf, wordOf } from './trace-logs'
import { isStated, type Cursor, type CursorProps } from './use-cursor'

/** The servers of a trace and their messages. A click on a message goes to its sending. */
export function TraceRing({ cursor, hasRows }: CursorProps & { readonly hasRows: boolean }) {
  const { step } = cursor
  const ring = useMemo(() => createStore(() => traceRing(cursor)), [cursor])
  return (
    <>
      <StageFrame ring={ring} isOnSlide hasCaptions={!hasRows}>
        <FixedStage>{!hasRows && <Captions />}</FixedStage>
      </StageFrame>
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

/** A trace has no times, no faults that are known by their place, and nothing to select. */
function traceRing(cursor: Cursor): RingModel {
  const { run, step } = cursor
  const shorts = shortNames(run.servers, 4)
  const shortOf = (name: string) => shorts[run.servers.indexOf(name)] ?? ''
  const flights = traceFlights(cursor)
  return {
    servers: run.servers.map(serverId),
    now: () => 0,
    perMille: 0,
    discOf(name) {
      const server = step.servers.get(name) ?? unobserved
      const { role, term } = server
      const words = [name, wordOf(server), `term ${term ?? 'unknown'}`, voteOf(server)]
      const spoken = words.filter(Boolean).join(', ')
      return { name: shortOf(name), spoken, role, term, status: role === 'down' ? 'down' : 'up' }
    },
    captionOf: (name) => wordOf(step.servers.get(name) ?? unobserved),
    flights: () => flights,
  }
}
