import type { CSSProperties, ReactNode } from 'react'

import screenStyles from '../../../ui/playground/screen/Screen.module.css'
import { StopPresenting } from '../../../ui/playground/screen/StopPresenting'
import { Presentation } from './Presentation'
import styles from './Trace.module.css'
import { TraceTimeBar } from './TraceTimeBar'
import type { CursorProps } from './use-cursor'

interface TracePresentProps extends CursorProps {
  readonly views: ReactNode
  readonly logs: ReactNode
  /** The sentence at the first error. */
  readonly finding: string | undefined
}

/** A trace in the layout of the sandbox's Present. */
export function TracePresent({ cursor, views, logs, finding }: TracePresentProps) {
  const variables: CSSProperties & Record<'--servers', number> = {
    '--servers': cursor.run.servers.length,
  }
  return (
    <Presentation>
      <main className={screenStyles.main} style={variables} data-view={logs ? 'ring' : 'compare'}>
        <div className={`${screenStyles.stage} ${styles.main}`}>{views}</div>
        {logs && <div className={screenStyles.logs}>{logs}</div>}
        <div className={screenStyles.corner}>
          <StopPresenting />
        </div>
      </main>
      <TraceTimeBar cursor={cursor} finding={finding} />
    </Presentation>
  )
}
