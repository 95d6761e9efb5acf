import { useMachine } from '@xstate/react'
import { useEffect, useMemo, useState } from 'react'
import type { SnapshotFrom } from 'xstate'

import type { ServerId } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import type { ViewState } from '../../../playground/store/selection-store'
import { useStores, type Stores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { openFirstRunCluster, type FirstRunCluster } from './first-run-cluster'
import { firstRunMachine, type FirstRunEvent } from './first-run.machine'

/** The progress of the visitor's first run. */
export interface FirstRun {
  readonly state: SnapshotFrom<typeof firstRunMachine>['value']
  /** The leader that the visitor has crashed. */
  readonly crashed: ServerId | null
  readonly canCrash: boolean
  readonly send: (event: FirstRunEvent) => void
}

interface FirstRunProgressProps {
  /** Whether the tab was opened at this page. */
  readonly isFirstPage: boolean
  readonly onChange: (now: FirstRun) => void
}

/**
 * Runs the state machine of the first run against the cluster, and tells the page. Shows nothing itself. It is loaded
 * after the first page, which needs it only once there is a leader.
 */
export function FirstRunProgress({ isFirstPage, onChange }: FirstRunProgressProps) {
  const stores = useStores()
  const { cluster, clusterStore, debugStore, viewStore } = stores
  const [servers] = useState(() =>
    openFirstRunCluster(cluster, () => clusterStore.getState().world),
  )
  const machine = useMemo(() => machineOn(servers, stores), [servers, stores])
  const [snapshot, send] = useMachine(machine)
  const { value } = snapshot
  const { crashed } = snapshot.context
  const [isBegun, setBegun] = useState(false)
  useEffect(() => {
    // The visitor may have left the first page before this code arrived.
    if (isOnFirstPage(viewStore.getState()))
      void reported(servers.begin(!isFirstPage), stores).then(() => setBegun(true))
    return () => void servers.end(false)
  }, [servers, stores, viewStore, isFirstPage])
  const isWatching = isBegun && value !== 'renewing' && value !== 'over'
  const seen = useFrameStore(clusterStore, ({ world }) =>
    isWatching && world !== null ? { leader: leaderOf(world) } : null,
  )
  useEffect(() => {
    if (seen !== null) send({ type: 'world', leader: seen.leader })
  }, [seen, send])
  const hasLeft = useFrameStore(viewStore, (view) => !isOnFirstPage(view))
  // The menu can start a new cluster.
  const [own] = useState(() => cluster.state().own)
  const isReplaced = useFrameStore(debugStore, (state) => state.own !== own)
  const isLeft = (hasLeft || isReplaced) && value !== 'over'
  useEffect(() => {
    if (isLeft) send({ type: 'end' })
  }, [isLeft, send])
  const canCrash = isBegun && snapshot.can({ type: 'crash' })
  useEffect(
    () => onChange({ state: value, crashed, canCrash, send }),
    [value, crashed, canCrash, send, onChange],
  )
  return null
}

function machineOn(servers: FirstRunCluster, stores: Stores) {
  const { viewStore } = stores
  const run = (act: Promise<void>) => void reported(act, stores)
  return firstRunMachine.provide({
    guards: { needsNewServers: () => servers.needsNewServers() },
    actions: {
      renew: ({ self }) => run(servers.renew().finally(() => self.send({ type: 'renewed' }))),
      crashLeader: ({ context: { crashed } }) => {
        if (crashed !== null) run(servers.crash(crashed))
      },
      finish: () => {
        run(servers.end(true))
        // The visitor has started a new cluster from the menu.
        if (isOnFirstPage(viewStore.getState())) navigate(viewStore, { page: 'sandbox' })
      },
    },
  })
}

function reported(act: Promise<void>, { clusterStore }: Stores): Promise<void> {
  return act.catch((error: unknown) => addNotice(clusterStore, problemText(error)))
}

function isOnFirstPage({ route }: ViewState): boolean {
  return route.page === 'intro'
}
