import { useEffect, type ReactNode } from 'react'

import { select } from '../../../playground/store/selection-store'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { debuggerActions } from '../../actions/debugger-actions'
import { isTimePaused } from '../../actions/paused'
import { usePerform } from '../../actions/use-perform'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

import { Fates, Winners } from './Answers'
import styles from './Outlook.module.css'
import { playLoss } from './play-loss'

/** The tab *Outlook*: the two answers for the shown moment, each with its switch. */
export function OutlookPanel() {
  const stores = useStores()
  const { viewStore } = stores
  const world = useFrameStore(useStores().clusterStore, (state) =>
    isTimePaused(state) ? state.world : null,
  )
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const { run, isBusy, problem } = useRequest()
  const { perform } = usePerform('notice')
  // An address names this tab, but not its switches.
  useEffect(() => {
    const { showsWinners, showsFates } = viewStore.getState()
    if (!showsWinners && !showsFates) viewStore.setState({ showsWinners: true, showsFates: true })
  }, [viewStore])
  return (
    <div className={styles.answers}>
      <Question name="showsWinners" title="Who can win?">
        {world && <Winners {...{ world, selection }} onSelect={(one) => select(viewStore, one)} />}
      </Question>
      <Question name="showsFates" title="What is safe?">
        {world && (
          <Fates
            {...{ world, selection, isBusy }}
            onShowLoss={(entry) => run(() => playLoss(stores, entry))}
          />
        )}
        <Problem text={problem} />
      </Question>
      {world === null && (
        <p>
          The answers are for a paused moment.{' '}
          <ActionButton offer={offerOf(debuggerActions.pause, null)} perform={perform} />
        </p>
      )}
    </div>
  )
}

interface QuestionProps {
  readonly name: 'showsWinners' | 'showsFates'
  readonly title: string
  readonly children: ReactNode
}

function Question({ name, title, children }: QuestionProps) {
  const { viewStore } = useStores()
  const isOn = useFrameStore(viewStore, (state) => state[name])
  return (
    <section aria-label={title}>
      <h3>
        <label>
          <input
            type="checkbox"
            checked={isOn}
            onChange={() => viewStore.setState({ [name]: !isOn })}
          />
          {title}
        </label>
      </h3>
      {isOn && children}
    </section>
  )
}
