import { capital } from '../../../core/explain/words'
import type { NextEvent } from '../../../core/world/next-events'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import controls from '../../parts/Controls.module.css'
import styles from './NextSection.module.css'
import { serverOf } from './next-words'
import { useForeseen } from './use-foreseen'

export interface NextActionsProps {
  readonly choice: NextEvent
  readonly world: World
  readonly act: (request: Request) => void
}

/** All that the user can do with one possible event, and the expected result. */
export function NextActions({ choice, world, act }: NextActionsProps) {
  const foreseen = useForeseen(choice, world)
  return (
    <div className={styles.opened}>
      <div className={styles.actions}>
        {actionsOf(choice, world).map(({ words, request, title, isOff }, i) => (
          <button
            key={words}
            type="button"
            className={i === 0 ? `btn ink ${controls.small}` : `btn ${controls.small}`}
            disabled={isOff}
            title={title}
            onClick={() => act(request)}
          >
            {words}
          </button>
        ))}
      </div>
      <p className={styles.foreseen}>{foreseen ?? ' '}</p>
    </div>
  )
}

interface Action {
  readonly words: string
  readonly request: Request
  readonly title?: string
  readonly isOff?: boolean
}

/** The first action lets the event happen. */
function actionsOf(choice: NextEvent, world: World): readonly Action[] {
  const { kind, request, flying, blocked } = choice
  const isOff = blocked !== null
  switch (kind) {
    case 'message': {
      if (flying === null) return []
      const { id: message, isHeld } = flying
      return [
        { words: 'Deliver', request, isOff },
        { words: 'Drop', request: { type: 'drop', message } },
        isHeld
          ? { words: 'Release', request: { type: 'release', message } }
          : { words: 'Hold', request: { type: 'hold', message } },
        { words: 'Duplicate', request: { type: 'duplicate', message } },
      ]
    }
    case 'timer':
      return [{ words: 'Time out', request, isOff }]
    case 'write': {
      const server = serverOf(choice, world)
      const complete = { words: 'Complete', request, isOff }
      if (server === null) return [complete]
      const title = `Crashes ${server} before its write completes`
      return [complete, { words: 'Drop', request: { type: 'crash', server, fault: null }, title }]
    }
    case 'client':
      return [{ words: 'Retry', request, isOff }]
    case 'server':
      return [{ words: capital(request.type), request }]
  }
}
