import { Fragment, useEffect, useRef } from 'react'
import { useStore } from 'zustand'

import type { Request } from '../../../core/world/request'
import type { Debugger } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { takeOverLesson } from '../../../playground/store/what-if'
import { setPresenting } from '../../../playground/store/navigate'
import { offersOf } from '../../actions/action'
import { boardActions } from '../../actions/board-actions'
import { showPanel } from '../../actions/page-actions'
import { busyStoreOf, moveThroughRun } from '../../actions/playback/use-move'
import { usePlayback } from '../../actions/playback/use-playback'
import { timeActions } from '../../actions/time-actions'
import { usePerform } from '../../actions/use-perform'
import { MoveButton } from '../../controls/time/TimeBar'
import { PlayButton, useMoves, WayButton } from '../../controls/time/TimeButtons'
import { useReplay } from '../../controls/time/use-replay'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import type { Parts } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { logRestMs } from '../../picture/logs/log-view'
import styles from './Talk.module.css'
import { whatIfMenus, type MenuName } from './what-if-menus'

interface WhatIfBarProps {
  readonly parts: Parts
  /** Leads back while the user has not acted yet. Null once there is a “what if”. */
  readonly back: { readonly label: string; readonly leave: () => void } | null
}

/** Four plain actions, the keys through time, and the way back. */
export function WhatIfBar({ parts, back }: WhatIfBarProps) {
  const moves = useMoves()
  const isBusy = useStore(busyStoreOf(useStores().cluster)) !== null
  useReplay(usePlayback())
  const actions = useRef<HTMLDivElement>(null)
  // The button that has led here is gone.
  useEffect(() => {
    if (document.activeElement === document.body) actions.current?.querySelector('button')?.focus()
  }, [])
  return (
    <div className={styles.bar} data-actions>
      <div ref={actions} className={styles.actions} role="group" aria-label="Actions">
        {(Object.keys(whatIfMenus) as MenuName[]).map((name) => (
          <MenuButton key={name} name={name}>
            <Items name={name} parts={parts} />
          </MenuButton>
        ))}
      </div>
      {back === null && (
        <div className={styles.keys} role="group" aria-label="Move through the story">
          <MoveButton player={moves} to="previousStep" />
          <PlayButton />
          <MoveButton player={moves} to="nextStep" />
        </div>
      )}
      <div className={styles.ways}>
        <WayButton action={timeActions.copyToSandbox} className="btn" data-copy />
        <WayButton action={timeActions.backToSource} className="btn ink" />
        {back !== null && (
          <button type="button" className="btn ink" disabled={isBusy} onClick={back.leave}>
            {back.label}
          </button>
        )}
      </div>
    </div>
  )
}

function Items({ name, parts }: { readonly name: MenuName; readonly parts: Parts }) {
  const stores = useStores()
  const { cluster, clusterStore, viewStore } = stores
  const { run } = useRequest('notice')
  const { perform } = usePerform('notice')
  const { world, recent } = useFrameStore(clusterStore, (state) => state, logRestMs)
  const busyText = useStore(busyStoreOf(cluster))
  // Present has no header, where Share usually is.
  const isPresenting = useStore(viewStore, ({ route }) => route.isPresenting)
  const selection = useStore(viewStore, (state) => state.selection)
  if (world === null) return null
  /** The debugger needs an address of the run, which a lesson's step has only once it is taken over. */
  function inDebugger(show: () => void): void {
    if (viewStore.getState().route.page !== 'lesson') return show()
    run(() => takeOverLesson(stores).then(show))
  }
  function showWholeRun(): void {
    viewStore.setState({ grain: 'substep' })
    setPresenting(viewStore, false)
    showPanel(viewStore, 'story')
  }
  // A lesson that has not shown logs and terms yet doesn't offer them.
  const hasLogs = parts.has('logs') && parts.has('terms')
  const boardOffers = hasLogs ? offersOf(boardActions, { isChaosRunning: false }) : []
  const groups = whatIfMenus[name]({ world, recent, parts, selection }).filter(
    (group) => group.length > 0,
  )
  return (
    <>
      {groups.map((group, place) => (
        <Fragment key={place}>
          {place > 0 && <hr />}
          {group.map(({ label, note, whyNot, requests }, row) => (
            <MenuItem
              key={row}
              {...{ label, note }}
              whyNot={busyText ?? whyNot}
              onChoose={() => run(() => act(cluster, requests))}
            />
          ))}
        </Fragment>
      ))}
      {name === 'More' && (
        <>
          <hr />
          {boardOffers.map((offer) => (
            <MenuItem
              key={offer.label}
              label={offer.label}
              whyNot={busyText}
              onChoose={() => inDebugger(() => perform(offer))}
            />
          ))}
          <MenuItem label="The whole run in detail" onChoose={() => inDebugger(showWholeRun)} />
          {isPresenting && (
            <MenuItem label="Share…" onChoose={() => viewStore.setState({ dialog: 'share' })} />
          )}
        </>
      )}
    </>
  )
}

/** A fault is a step of the story by itself. A command or a timeout runs on until it has one. */
async function act(cluster: Debugger, requests: readonly Request[]): Promise<void> {
  // Otherwise a request that the demo makes too would only lead on in the demo.
  if (shownBranch(cluster.state()).origin === 'opened') await beginWhatIf(cluster)
  const answers = requests.map((request) => cluster.request(request))
  // A command's answer may need time to pass.
  await Promise.race([Promise.all(answers), cluster.settled()])
  await cluster.caughtUp()
  const needsTime = requests.some(
    ({ type }) => type === 'put' || type === 'get' || type === 'timeout',
  )
  if (needsTime && !cluster.isPlaying()) await moveThroughRun(cluster, 'nextStep')
}

/** The first action starts the servers' workers, which takes a while on a slow line. */
async function beginWhatIf(cluster: Debugger): Promise<void> {
  busyStoreOf(cluster).setState('One moment: the servers are starting.')
  await cluster.fork().finally(() => busyStoreOf(cluster).setState(null))
}
