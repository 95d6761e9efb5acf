import { showMode } from '../../../playground/store/navigate'
import { modeOf, type Mode } from '../../../route'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { pageActions } from '../../actions/page-actions'
import { usePerform } from '../../actions/use-perform'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { Verdicts } from '../../picture/verdicts/Verdicts'
import styles from './HeaderState.module.css'
import { headlineOf } from '../../picture/stage/stage-words'

/** The middle of the header: the state of the cluster, and on a large screen the mode. */
export function HeaderState({ isPhone }: { readonly isPhone: boolean }) {
  return (
    <>
      {isPhone ? <Headline /> : <ModeSwitch />}
      <div className={styles.push} />
      <Verdicts />
    </>
  )
}

/** Says in one sentence who leads. Problems of the cluster follow beside it. */
export function Headline() {
  const { clusterStore } = useStores()
  const { sentence, detail } = useFrameStore(clusterStore, (state) => headlineOf(state.world))
  return (
    <p className={styles.headline} data-testid="headline">
      <b>{sentence}</b> <span className={styles.detail}>{detail}</span>
    </p>
  )
}

const modes: readonly { readonly id: Mode; readonly words: string }[] = [
  { id: 'learn', words: 'Learn' },
  { id: 'sandbox', words: 'Sandbox' },
  { id: 'debug', words: 'Debug' },
]

/** Switches the left panel between Sandbox and Debug. */
export function ModeSwitch({ onChoose }: { readonly onChoose?: () => void }) {
  const { viewStore } = useStores()
  const mode = useFrameStore(viewStore, (state) => modeOf(state.route))
  return (
    <nav className={styles.modes} aria-label="Mode">
      {modes.map(({ id, words }) => (
        <button
          key={id}
          type="button"
          aria-current={id === mode ? 'page' : undefined}
          onClick={() => {
            showMode(viewStore, id)
            onChoose?.()
          }}
        >
          {words}
        </button>
      ))}
    </nav>
  )
}

/** The header's icon buttons for sharing and help. */
export function HeaderTools() {
  const { perform } = usePerform('notice')
  return (['share', 'help'] as const).map((id) => {
    const offer = offerOf(pageActions[id], null)
    return (
      <ActionButton
        key={id}
        className={undefined}
        aria-label={offer.hint}
        offer={offer}
        perform={perform}
      >
        <Icon name={id} />
      </ActionButton>
    )
  })
}
