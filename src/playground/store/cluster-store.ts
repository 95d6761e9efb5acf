import { createStore, type StoreApi } from 'zustand/vanilla'

import {
  keepLast,
  nothingRecent,
  recentAfter,
  type RecentState,
} from '../../core/world/recent-steps'
import type {
  Audit,
  Cluster,
  ClusterEvent,
  Notice,
  RecordedStep,
  StorageKind,
} from '../../runtime/cluster/cluster'
import type { ServerId } from '../../core/raft/index'
import type { World } from '../../core/world/world'

/**
 * The state that the screen draws, folded from the cluster's events. It only contains data:
 * requests go to the cluster, and their effects come back as events. Its world is the present, or a past moment.
 */
export interface ClusterState extends RecentState {
  /** The steps of the last short runs that were left. A scenario may return to a mark in one of them. */
  readonly leftRuns: readonly { readonly run: string; readonly recent: readonly RecordedStep[] }[]

  /** The present while the past is shown; null while the present is shown. */
  readonly present: RecentState | null
  readonly audit: Audit | null
  /** Messages to the user, newest last. They are dismissed by id. */
  readonly notices: readonly Notice[]
  readonly storage: StorageKind
}

export type ClusterStore = StoreApi<ClusterState>

/** What it takes to add and dismiss notices. */
export interface NoticeStore {
  readonly getState: () => ClusterState
  readonly setState: (change: Partial<ClusterState>) => void
}

const maxLeftRuns = 4
const maxLeftSteps = 300
/** Enough for one about each server. */
const maxNotices = 9

export const emptyClusterState: ClusterState = {
  ...nothingRecent,
  leftRuns: [],
  present: null,
  audit: null,
  notices: [],
  storage: 'indexedDb',
}

export function createClusterStore(cluster: Cluster): ClusterStore {
  const store = createStore<ClusterState>(() => emptyClusterState)
  cluster.subscribe((event) => {
    const { world: before } = presentOf(store.getState())
    if (event.type === 'records' || (event.type === 'world' && !event.isNewRun))
      noticeDroppedWrites(store, before, event.world)
    store.setState((state) => reduce(state, event))
  })
  return store
}

/**
 * Damage that is found when the page opens comes as a surprise, so it gets a notice. The story tells what a later
 * restart finds. Compares worlds, because a page that falls behind skips records.
 */
function noticeDroppedWrites(store: ClusterStore, before: World | null, after: World): void {
  for (const { id, dropped } of Object.values(after.servers))
    if (dropped?.incarnation === 1 && before?.servers[id]?.dropped?.incarnation !== 1)
      addNotice(store, `${id}: ${dropped.text}`, 'problem', { server: id })
}

function reduce(state: ClusterState, event: ClusterEvent): ClusterState {
  switch (event.type) {
    case 'world':
      return event.isNewRun
        ? {
            ...emptyClusterState,
            storage: state.storage,
            // What was said about its servers went with the old run.
            notices: state.notices.filter(({ server }) => server === null),
            world: event.world,
            recent: sharedWith(event.world, state),
            leftRuns: leftRunsAfter(state),
            recentBytes: state.recentBytes,
          }
        : withPresent(state, { ...presentOf(state), world: event.world, lost: [] })
    case 'records':
      return withPresent(state, recentAfter(event.world, event.steps, presentOf(state)))
    case 'moment': {
      const { moment } = event
      if (moment === null) return { ...state, ...presentOf(state), present: null }
      const past = recentAfter(moment.world, moment.recent, nothingRecent)
      return { ...state, ...past, present: presentOf(state) }
    }
    case 'audit':
      return { ...state, audit: event.audit }
    case 'notice':
      return { ...state, notices: keepLast(maxNotices, state.notices, [event.notice]) }
    case 'slowStart':
      return { ...state, notices: withSlowStart(state.notices, event.text) }
    case 'storage':
      return { ...state, storage: event.kind }
  }
}

/** The recent steps that a new run shares with the one that was shown, if it continues from it. */
function sharedWith(
  { header, count }: World,
  { world: shown, recent, leftRuns }: ClusterState,
): ClusterState['recent'] {
  const run = header.parent?.run
  const last = recent.findLastIndex(({ applied }) => applied.world.header.run === run)
  const left = leftRuns.findLast((each) => each.run === run)
  // A parent without steps of its own has those of the run that it continued.
  const shared = run === shown?.header.run ? recent : (left?.recent ?? recent.slice(0, last + 1))
  return shared.filter(({ event }) => event <= count)
}

function leftRunsAfter(state: ClusterState): ClusterState['leftRuns'] {
  const { world, recent } = presentOf(state)
  if (world === null || recent.length > maxLeftSteps) return state.leftRuns
  return keepLast(maxLeftRuns, state.leftRuns, [{ run: world.header.run, recent }])
}

function presentOf({ present, ...shown }: ClusterState): RecentState {
  const { world, recent, recentBytes, lately, lost } = shown
  return present ?? { world, recent, recentBytes, lately, lost }
}

/** Updates the present, whether it is shown or not. */
function withPresent(state: ClusterState, present: RecentState): ClusterState {
  return state.present === null ? { ...state, ...present } : { ...state, present }
}

interface Windows {
  /** The servers of the shown run that are in windows of their own. */
  readonly servers: readonly ServerId[]
  /** Only the sandbox's servers can move into windows. */
  readonly isSandbox: boolean
}

export const windowsStore = createStore<Windows>(() => ({ servers: [], isSandbox: true }))

export function dismissNotices(store: NoticeStore, isOver: (notice: Notice) => boolean): void {
  const { notices } = store.getState()
  if (notices.some(isOver)) store.setState({ notices: notices.filter((notice) => !isOver(notice)) })
}

/** Says why a key or a control had no effect, in place of the last such notice. Null only removes that one. */
export function setRefusal(store: ClusterStore, text: string | null): void {
  dismissNotices(store, ({ isRefusal }) => isRefusal === true)
  if (text !== null) addNotice(store, text, 'problem', { isRefusal: true })
}

/** Shows the user a message that comes from the page and not from the cluster. */
export function addNotice(
  store: NoticeStore,
  text: string,
  kind: Notice['kind'] = 'problem',
  details: Partial<Pick<Notice, 'server' | 'isRefusal'>> = {},
): void {
  const { notices } = store.getState()
  // The cluster's notices have positive ids; these have negative ones.
  const id = Math.min(0, ...notices.map((notice) => notice.id)) - 1
  const notice: Notice = { id, kind, text, server: null, ...details }
  store.setState({ notices: keepLast(maxNotices, notices, [notice]) })
}

/** Replaces or removes the notice about servers that take long to start. Its id is 0. */
function withSlowStart(notices: readonly Notice[], text: string | null): readonly Notice[] {
  const others = notices.filter(({ id }) => id !== 0)
  return text === null ? others : [...others, { id: 0, kind: 'problem', text, server: null }]
}
