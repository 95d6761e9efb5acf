import { navigate } from '../../../playground/store/navigate'
import { keyBindings } from '../../actions/key-bindings'
import { pageActions } from '../../actions/page-actions'
import { Dialog, useDialogs } from '../../parts/Dialog'
import styles from '../../parts/Dialog.module.css'
import { useStores } from '../../parts/stores'
import { ShapeKey } from './ShapeKey'

interface HelpDialogProps {
  readonly isOpen: boolean
  readonly onClose: () => void
}

/** Explains the shapes and the keys. */
export function HelpDialog({ isOpen, onClose }: HelpDialogProps) {
  const open = useDialogs()
  const { viewStore } = useStores()
  function showIntroduction(): void {
    navigate(viewStore, { page: 'intro' })
  }
  return (
    <Dialog title="Help" isOpen={isOpen} onClose={onClose}>
      <p className={styles.text}>
        Each server is a real Raft server in its own Web Worker, with its own database. Select
        anything to inspect it, and crash servers, cut links and drop messages as you like. No
        committed entry gets lost.{' '}
        <button type="button" className={styles.link} onClick={() => open('real')}>
          {pageActions.real.label}
        </button>
      </p>
      <p className={styles.text}>
        A command goes to <b>any server</b>, and the client looks for the leader. To ask one server
        only, pick it under <b>to:</b>, end the command with its name, as in{' '}
        <code>put x 7 @S1</code>, or select the server and press <b>Put</b>.
      </p>
      <p className={styles.text}>
        You can pause time and go back: drag the timeline, or press ←. In <b>Debug</b> you choose
        what happens next. If you do something in the past, a new <b>branch</b> starts. The old one
        stays, and you can compare the two. <b>Branch here</b> continues the servers from the moment
        that is shown.
      </p>
      <p className={styles.text}>
        <b>Pop out</b>, under <b>More</b> in a server’s panel, moves it into a window of its own,
        where it can be read from afar. Close that window, and the server has crashed. Open it
        again, and the server recovers. With Ctrl K, you find <b>Pop out all servers</b>, which
        fills a screen with them.
      </p>
      <div className={styles.columns}>
        <section>
          <h3>Keys</h3>
          <dl className={styles.keys}>
            {keyBindings.map(({ key }) => (
              <Row key={key.shown} shown={key.shown} does={key.help} />
            ))}
            <Row shown="↑ ↓" does="move between links or messages" />
            <Row shown="W A S D" does="move the focused server on the stage" />
            <Row shown="Ctrl K" does="search all actions" />
          </dl>
        </section>
        <section>
          <h3>Symbols</h3>
          <ShapeKey />
        </section>
      </div>
      <button type="button" className="btn" onClick={showIntroduction}>
        Show the introduction again
      </button>
    </Dialog>
  )
}

function Row({ shown, does }: { readonly shown: string; readonly does: string }) {
  return (
    <>
      <dt>{shown}</dt>
      <dd>{does}</dd>
    </>
  )
}
