import { useMachine } from '@xstate/react'
import { useCallback, useEffect, useMemo } from 'react'
import type { SnapshotFrom } from 'xstate'

import type { Debugger } from '../../../playground/debug/debugger'
import { serverId } from '../../../core/raft/index'
import { navigate } from '../../../playground/store/navigate'
import type { ViewState } from '../../../playground/store/selection-store'
import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { committedIn, glanceAt, nextFirstWrite, rivalWrite, splitRequest } from './first-run-words'
import { firstRunMachine, type FirstRunEvent, type Story } from './first-run.machine'

/** The progress of the visitor's first run. */
export interface FirstRun {
  readonly state: SnapshotFrom<typeof firstRunMachine>['value']
  readonly story: Story
  readonly send: (event: FirstRunEvent) => void
  /** Crashes the leader. */
  readonly crash: () => void
  /** Undoes the crashes and cuts that a visitor comes back with. Null if there are none. */
  readonly repair: (() => void) | null
  /** Whether the leader was crashed, and the caption explains what follows. */
  readonly isTold: boolean
}

/**
 * Runs the state machine of the first run against the cluster, and tells the page. Shows nothing itself. It is loaded
 * after the first page, which needs it only once there is a leader.
 */
export function FirstRunProgress({ onChange }: { readonly onChange: (now: FirstRun) => void }) {
  const firstRun = useFirstRun()
  useEffect(() => onChange(firstRun), [firstRun, onChange])
  return null
}

function useFirstRun(): FirstRun {
  const { cluster, clusterStore, debugStore, viewStore } = useStores()
  const { send: ask } = useRequest('notice')
  const machine = useMemo(
    () =>
      firstRunMachine.provide({
        actions: {
          writeFirst: () => {
            // Errors are ignored, because the page works without these values.
            writeFirst(cluster, () => clusterStore.getState().world).catch(() => undefined)
          },
          crashLeader: ({ context }) => {
            navigate(viewStore, { page: 'tour' })
            if (context.crashed !== null)
              ask({ type: 'crash', server: serverId(context.crashed), fault: null })
          },
          finish: () => {
            if (isIntroduction(viewStore.getState())) navigate(viewStore, { page: 'sandbox' })
          },
          splitNetwork: () => {
            const { world } = clusterStore.getState()
            if (world !== null) ask(splitRequest(world))
          },
          writeToRival: ({ context }) => {
            const server = context.rival === null ? null : serverId(context.rival)
            // A second client, because the page's own may still wait for its session.
            const as = { client: 'B', serial: context.term }
            cluster.request({ ...rivalWrite, server, mode: null, as }).catch(() => undefined)
          },
          runDraining: () => ask({ type: 'setSpeed', speed: 0.125 }),
          runVoting: () => ask({ type: 'setSpeed', speed: 0.04 }),
          runOn: () => ask({ type: 'setSpeed', speed: 0.05 }),
        },
      }),
    [ask, cluster, clusterStore, viewStore],
  )
  const [snapshot, send] = useMachine(machine)
  const { value, context } = snapshot
  const isOver = value === 'over' || value === 'settled' || value === 'healed'
  const seen = useFrameStore(clusterStore, ({ world }) => (isOver ? null : glanceAt(world)))
  useEffect(() => {
    if (seen !== null) send({ type: 'world', seen })
  }, [seen, send])
  // Ends the first run when the visitor goes to another place, goes back in time or forks.
  const hasLeftRun = useFrameStore(
    debugStore,
    ({ moment, live, own }) => moment !== null || live !== own,
  )
  const hasLeftPlace = useFrameStore(viewStore, (view) => !isIntroduction(view))
  const isTold = isToldOnScreen(value)
  const isLeft = value !== 'over' && (hasLeftPlace || (isTold && hasLeftRun))
  useEffect(() => {
    if (isLeft) send({ type: 'end' })
  }, [isLeft, send])
  const repair = useRepair()
  const crash = useCallback(() => {
    const { world } = clusterStore.getState()
    if (world !== null)
      send({ type: 'crash', at: cluster.worldNow(), committed: committedIn(world) })
  }, [cluster, clusterStore, send])
  return useMemo(
    () => ({ state: value, story: context, send, crash, repair, isTold }),
    [value, context, send, crash, repair, isTold],
  )
}

function isIntroduction({ route }: ViewState): boolean {
  return route.page === 'intro' || route.page === 'tour'
}

function useRepair(): FirstRun['repair'] {
  const { clusterStore } = useStores()
  const { send: ask } = useRequest('notice')
  const isCut = useFrameStore(clusterStore, ({ world }) => (world?.links.cuts.length ?? 0) > 0)
  const crashed = useFrameStore(clusterStore, ({ world }) =>
    Object.values(world?.servers ?? {}).flatMap(({ id, status }) =>
      status === 'down' ? [id] : [],
    ),
  )
  return useMemo(() => {
    if (!isCut && crashed.length === 0) return null
    const restarts = crashed.map((server) => ({ type: 'restart', server }) as const)
    return () => ask({ type: 'heal', from: null, to: null }, ...restarts, { type: 'play' })
  }, [ask, isCut, crashed])
}

/** Whether the leader has been crashed and the caption explains what follows. */
function isToldOnScreen(state: FirstRun['state']): boolean {
  return state !== 'electing' && state !== 'leading' && state !== 'over'
}

/**
 * Writes some values into an unused log. One at a time, because requests sent together may arrive in any order,
 * and each only after checking that the visitor has not written anything.
 */
async function writeFirst(cluster: Debugger, world: () => World | null): Promise<void> {
  const { live } = cluster.state()
  for (;;) {
    await cluster.caughtUp()
    const { live: now, moment } = cluster.state()
    const seen = world()
    if (now !== live || moment !== null || seen === null) return
    const write = nextFirstWrite(seen)
    if (write === null) return
    const result = await cluster.request(write)
    if (result.type !== 'done') return
  }
}
