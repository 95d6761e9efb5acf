import { useState } from 'react'
import { createStore } from 'zustand/vanilla'

import { firstPosition } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSpoken } from '../../parts/use-spoken'
import { slideShown, useOpenedPlayer } from '../../player/opened-deck'
import { usePlayerState } from '../../player/use-player'
import styles from './Bands.module.css'
import type { OpenedRule } from './opened-rule'

/** Says what came of a rule's run while one of its two branches is shown, and switches between them. */
export function RuleBand({ opened }: { readonly opened: OpenedRule }) {
  const shown = useFrameStore(useStores().debugStore, (state) => slideShown(opened, state))
  return shown && <Outcomes opened={opened} firstStep={shown.index + 1} />
}

/** The names of the deck's slides. */
const labels = ['Without the rule', 'With the rule'] as const

interface OutcomesProps {
  readonly opened: OpenedRule
  readonly firstStep: number
}

function Outcomes({ opened, firstStep }: OutcomesProps) {
  const { viewStore } = useStores()
  // The history entry has the debugger's moment, from which the step follows.
  const [position] = useState(() => createStore(() => ({ ...firstPosition, step: firstStep })))
  const player = useOpenedPlayer(opened, position)
  const { index, text } = usePlayerState(player)
  const isComparing = useFrameStore(viewStore, ({ stage }) => stage === 'compare')
  useSpoken(`${labels[index]}: ${text}`)
  function show(chosen: number): void {
    if (isComparing) viewStore.setState({ stage: 'ring' })
    if (chosen === index) player.cut()
    else player.goTo(chosen + 1)
  }
  const [withRule = '', withoutRule = ''] = opened.branches
  const compared = { a: withoutRule, b: withRule }
  return (
    <div className={styles.rule} role="group" aria-label="What this rule protects">
      <p>
        <span>
          {labels[index]}
          <span> “{opened.title}”</span>:
        </span>{' '}
        {text}
      </p>
      <div>
        {labels.map((label, each) => (
          <button
            key={label}
            type="button"
            aria-pressed={each === index && !isComparing}
            onClick={() => show(each)}
          >
            {label}
          </button>
        ))}
        <button
          type="button"
          aria-pressed={isComparing}
          onClick={() => viewStore.setState({ stage: 'compare', compared })}
        >
          Compare
        </button>
      </div>
    </div>
  )
}
