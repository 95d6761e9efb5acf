import { useEffect } from 'react'

import { peerName } from '../../../core/explain/words'
import { peersOf } from '../../../playground/debug/moves/message-stops'
import { panelOf } from '../../../playground/store/navigate'
import { conversationOf, select } from '../../../playground/store/selection-store'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './StepSize.module.css'

const sizes = [
  { grain: 'step', label: 'Step', hint: 'Move by the steps of the story' },
  {
    grain: 'message',
    label: 'Message',
    hint: 'Move by messages that change something. Select a server or a link to follow only its messages.',
  },
] as const

/** Chooses what Back and Next move by. Neither button is pressed if a link has chosen another size. */
export function StepSize() {
  const { viewStore } = useStores()
  const chosen = useFrameStore(viewStore, (state) => state.grain)
  return (
    <div className={styles.sizes} role="group" aria-label="Move by">
      {sizes.map(({ grain, label, hint }) => (
        <button
          key={grain}
          type="button"
          title={hint}
          aria-pressed={grain === chosen}
          onClick={() => viewStore.setState({ grain })}
        >
          {label}
        </button>
      ))}
    </div>
  )
}

/** Names the server or the link that moves by message are limited to, and ends that limit. */
export function ConversationChip() {
  const { viewStore } = useStores()
  const conversation = useFrameStore(viewStore, conversationOf)
  useStepTabInFront()
  if (conversation === null) return null
  function clear(): void {
    // The pressed button disappears.
    document.getElementById('play')?.focus()
    select(viewStore, null)
  }
  return (
    <button type="button" className={styles.chip} title="Follow all messages" onClick={clear}>
      only {peersOf(conversation).map(peerName).join(' and ')}
      <Icon name="close" />
    </button>
  )
}

/** A selection usually brings its own tab to the front. One that chooses a conversation leaves *Step* there. */
function useStepTabInFront(): void {
  const { viewStore } = useStores()
  useEffect(
    () =>
      viewStore.subscribe((view, before) => {
        const conversation = conversationOf(view)
        const isNew = conversation !== null && conversation !== conversationOf(before)
        if (isNew && panelOf(view.route) === 'next')
          viewStore.setState({ selectionBehind: conversation })
      }),
    [viewStore],
  )
}
