import { useMachine } from '@xstate/react'
import { useEffect, useMemo, useState } from 'react'
import type { SnapshotFrom } from 'xstate'

import { serverId } from '../../../core/raft/index'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate } from '../../../playground/store/navigate'
import type { ViewState } from '../../../playground/store/selection-store'
import { useStores, type Stores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { openFirstRunCluster, play, usualSpeed, type FirstRunCluster } from './first-run-cluster'
import { glanceAt, splitRequest, writeRequest } from './first-run-words'
import { firstRunMachine, type FirstRunEvent, type Story } from './first-run.machine'

/** The progress of the visitor's first run. */
export interface FirstRun {
  readonly state: SnapshotFrom<typeof firstRunMachine>['value']
  readonly story: Story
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
  const { value, context } = snapshot
  const [isBegun, setBegun] = useState(false)
  useEffect(() => {
    // The visitor may have left the first page before this code arrived.
    if (isIntroduction(viewStore.getState()))
      void reported(servers.begin(!isFirstPage), stores).then(() => setBegun(true))
    return () => void servers.end(false)
  }, [servers, stores, viewStore, isFirstPage])
  const isWatching = isBegun && value !== 'renewing' && value !== 'over'
  const seen = useFrameStore(clusterStore, ({ world }) => (isWatching ? glanceAt(world) : null))
  useEffect(() => {
    if (seen !== null) send({ type: 'world', seen })
  }, [seen, send])
  const hasLeft = useFrameStore(viewStore, (view) => !isIntroduction(view))
  // The menu can start a new cluster.
  const [own] = useState(() => cluster.state().own)
  const isReplaced = useFrameStore(debugStore, (state) => state.own !== own)
  const isLeft = (hasLeft || isReplaced) && value !== 'over'
  useEffect(() => {
    if (isLeft) send({ type: 'end' })
  }, [isLeft, send])
  const canCrash = isBegun && snapshot.can({ type: 'crash' })
  useEffect(
    () => onChange({ state: value, story: context, canCrash, send }),
    [value, context, canCrash, send, onChange],
  )
  return null
}

/** At this speed, a message takes between one and two seconds. */
const votingSpeed = 0.01

function machineOn(servers: FirstRunCluster, stores: Stores) {
  const { clusterStore, viewStore } = stores
  const run = (act: Promise<void>) => void reported(act, stores)
  return firstRunMachine.provide({
    guards: { needsNewServers: () => servers.needsNewServers() },
    actions: {
      renew: ({ self }) => run(servers.renew().finally(() => self.send({ type: 'renewed' }))),
      crashLeader: ({ context }) => {
        const server = serverId(context.crashed ?? '')
        run(servers.request({ type: 'crash', server, fault: null }, usualSpeed, play))
        navigate(viewStore, { page: 'tour' })
      },
      writeFirst: ({ context }) => run(servers.write(writeRequest('first', context))),
      splitNetwork: () => {
        const { world } = clusterStore.getState()
        if (world !== null) run(servers.request(splitRequest(world)))
      },
      writeToBoth: ({ context }) => {
        run(servers.write(writeRequest('lost', context)))
        run(servers.write(writeRequest('kept', context)))
      },
      healNetwork: ({ context }) => {
        const { world } = clusterStore.getState()
        const server = serverId(context.crashed ?? '')
        const isDown = world?.servers[server]?.status === 'down'
        run(servers.request({ type: 'heal', from: null, to: null }))
        if (isDown) run(servers.request({ type: 'restart', server }))
      },
      slowDown: () => run(servers.request({ type: 'setSpeed', speed: votingSpeed })),
      runOn: () => run(servers.request(usualSpeed)),
      finish: () => {
        const ended = reported(servers.end(true), stores)
        void ended.then(() => {
          if (isIntroduction(viewStore.getState())) navigate(viewStore, { page: 'sandbox' })
        })
      },
    },
  })
}

function reported(act: Promise<void>, { clusterStore }: Stores): Promise<void> {
  return act.catch((error: unknown) => addNotice(clusterStore, problemText(error)))
}

function isIntroduction({ route }: ViewState): boolean {
  return route.page === 'intro' || route.page === 'tour'
}
