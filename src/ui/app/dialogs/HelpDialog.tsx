import { navigate } from '../../../playground/store/navigate'
import type { ActionKey } from '../../actions/action'
import { keyBindings } from '../../actions/key-bindings'
import { pageActions } from '../../actions/page-actions'
import { Dialog, type DialogState } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { Fields } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { ShapeKey } from './ShapeKey'

type KeyLine = Pick<ActionKey, 'shown' | 'help'>

const allKeys: readonly KeyLine[] = [
  { shown: 'Ctrl K', help: 'search for any action or page' },
  ...keyBindings.map(({ key }) => key),
  { shown: 'Page Down', help: 'next step, in a lesson, a demo or Present' },
  { shown: 'Page Up', help: 'previous step, in a lesson, a demo or Present' },
  { shown: 'F5', help: 'in Present, fill the screen again after Esc' },
  { shown: '↑ ↓', help: 'move between links or messages; in Present, between steps' },
  { shown: 'W A S D', help: 'move the focused server on the stage' },
]

/** The keys that a beginner needs, as the screen writes them. */
const firstKeys = ['Space', '→', '←', '/', '1 … 9', 'C', 'P', 'Esc', 'Ctrl K', '?']

/** Says what the page is, and lists ten keys. All other keys and the symbols are one click further. */
export function HelpDialog({ isOpen, onClose }: DialogState) {
  const { viewStore } = useStores()
  const showReal = () => viewStore.setState({ dialog: 'real' })
  return (
    <Dialog title="Help" isOpen={isOpen} onClose={onClose}>
      <p className={styles.text}>
        In the sandbox, each server is a real Raft server in its own Web Worker, with its own
        database. Send commands, crash servers and partition the network with the tools below the
        ring. Select anything to inspect it.{' '}
        <button type="button" className={styles.link} onClick={showReal}>
          {pageActions.real.label}
        </button>
      </p>
      <p className={styles.text}>
        The story lists what has happened, and you can go back to any step. If you do something in
        the past, a new <b>branch</b> starts, and the old one stays. <b>Live</b> leads back to your
        running cluster.
      </p>
      <p className={styles.text}>
        The keys that move through a run also work in lessons, in the workshop and under Check.
      </p>
      <Keys keys={firstKeys.flatMap((first) => allKeys.filter(({ shown }) => shown === first))} />
      <details className={styles.more}>
        <summary>More keys</summary>
        <Keys keys={allKeys.filter(({ shown }) => !firstKeys.includes(shown))} />
      </details>
      <details className={styles.more}>
        <summary>Symbols</summary>
        <ShapeKey />
      </details>
      <button type="button" className="btn" onClick={() => navigate(viewStore, { page: 'intro' })}>
        Show the first page again
      </button>
    </Dialog>
  )
}

function Keys({ keys }: { readonly keys: readonly KeyLine[] }) {
  return (
    <Fields
      untranslated="names"
      className={styles.keys}
      of={keys.map(({ shown, help }) => [shown, help])}
    />
  )
}
