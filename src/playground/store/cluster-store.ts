import { createStore, type StoreApi } from 'zustand/vanilla'

import type {
  Audit,
  Cluster,
  ClusterEvent,
  Notice,
  RecordedStep,
  StorageKind,
} from '../../runtime/cluster/cluster'
import type { ServerId } from '../../core/raft/index'
import { isHeartbeat } from '../../core/server/links'
import { isRoutine } from '../../core/server/server'
import { recordBytes } from '../../core/world/record-bytes'
import type { LostMessage, World } from '../../core/world/world'

/**
 * The state that the screen draws, folded from the cluster's events. It only contains data:
 * requests go to the cluster, and their effects come back as events.
 */
export interface ClusterState {
  /** The world that is shown: the present, or a past moment; null until the first event. */
  readonly world: World | null
  /**
   * The latest steps that may get a sentence in the feed, oldest first. Elections, crashes and changes stay longer than
   * the others. The number is bounded.
   */
  readonly recent: readonly RecordedStep[]
  /** The steps of the last short runs that were left. A scenario may return to a mark in one of them. */
  readonly leftRuns: readonly { readonly run: string; readonly recent: readonly RecordedStep[] }[]
  /** No less than the size of their records. */
  readonly recentBytes: number
  /** The very last steps of any kind, oldest first. */
  readonly lately: readonly RecordedStep[]
  /** The messages that were lost lately, for the stage. The number is bounded. */
  readonly lost: readonly LostMessage[]
  /** The present while the past is shown; null while the present is shown. */
  readonly present: RecentState | null
  readonly audit: Audit | null
  /** Messages to the user, newest last. They are dismissed by id. */
  readonly notices: readonly Notice[]
  readonly storage: StorageKind
}

/** The data for one view of the cluster. */
type RecentState = Pick<ClusterState, 'world' | 'recent' | 'recentBytes' | 'lately' | 'lost'>

const emptyScene: RecentState = { world: null, recent: [], recentBytes: 0, lately: [], lost: [] }

export type ClusterStore = StoreApi<ClusterState>

/** What it takes to add and dismiss notices. */
export interface NoticeStore {
  readonly getState: () => ClusterState
  readonly setState: (change: Partial<ClusterState>) => void
}

/** The most steps kept for the feed. */
const maxRecent = 2000
/** How many older turning points are kept as well. Each keeps its world in memory. */
const maxTurningPoints = 60
/** The most bytes of their records: large values would otherwise fill the memory. */
const maxRecentBytes = 4 * 1024 * 1024
/** Enough for a change of links, and for nine servers and their clients to apply it. */
const maxLately = 32
const maxLeftRuns = 4
const maxLeftSteps = 300
const maxLost = 60
/** Enough for one about each server. */
const maxNotices = 9

export const emptyClusterState: ClusterState = {
  ...emptyScene,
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
      return withPresent(state, sceneAfter(event.world, event.steps, presentOf(state)))
    case 'moment': {
      const { moment } = event
      if (moment === null) return { ...state, ...presentOf(state), present: null }
      const past = sceneAfter(moment.world, moment.recent, emptyScene)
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
function withPresent(state: ClusterState, scene: RecentState): ClusterState {
  return state.present === null ? { ...state, ...scene } : { ...state, present: scene }
}

function sceneAfter(
  world: World,
  steps: readonly RecordedStep[],
  before: RecentState,
): RecentState {
  const told = steps.filter(isWorthASentence)
  return {
    world,
    ...withoutExcess(keepRecent(before.recent, told), before.recentBytes + bytesOf(told)),
    lately: keepLast(maxLately, before.lately, steps.slice(-maxLately)),
    lost: keepLast(maxLost, before.lost, steps.flatMap(lostIn)),
  }
}

function lostIn({ record, applied, event }: RecordedStep): readonly LostMessage[] {
  const reason = record.type === 'discard' ? record.reason : null
  const isCutOff = reason === 'cut'
  const dropped = reason === 'byHand' || isCutOff ? applied.taken : []
  return [...applied.lost, ...dropped.filter(({ message }) => !isHeartbeat(message))].map(
    (flight) => ({ flight, event, isRandom: reason === null, isCutOff }),
  )
}

/**
 * Whether the feed should show a step. Heartbeats and their responses, hashes, completed writes and
 * the passing of time are left out.
 */
export function isWorthASentence(step: RecordedStep): boolean {
  const { record, applied } = step
  if (record.type === 'hash' || record.type === 'clientBoot' || record.type === 'advance')
    return false
  if (record.type === 'step') {
    if (isWithScenarioClient(step)) return true
    // A write that the user completed by hand is worth a sentence.
    const isByHand = applied.world.disk === 'hand'
    return applied.decisions.some(
      (decision) => !isRoutine(decision) || (isByHand && decision.type === 'stored'),
    )
  }
  if (record.type === 'clientStep')
    return applied.settled.length > 0 || record.inputs.some((input) => input.type === 'submit')
  if (record.type === 'discard') {
    return record.reason === 'byHand' || applied.taken.some(({ message }) => !isHeartbeat(message))
  }
  return true
}

/** Whether a server got a request by hand, or answered one. The stage draws these clients from their steps. */
function isWithScenarioClient({ record, applied: { sent, world } }: RecordedStep): boolean {
  return (
    (record.type === 'step' && record.inputs.some(({ type }) => type === 'ask')) ||
    sent.some(({ message, to }) => message.type === 'ClientResponse' && !(to in world.clients))
  )
}

/** Ten commands a second would push an election out of the feed within seconds, so turning points stay longer. */
function keepRecent(
  old: readonly RecordedStep[],
  added: readonly RecordedStep[],
): readonly RecordedStep[] {
  if (added.length === 0) return old
  const all = [...old, ...added]
  const excess = all.length - maxRecent
  if (excess <= 0) return all
  return [
    ...all.slice(0, excess).filter(isTurningPoint).slice(-maxTurningPoints),
    ...all.slice(excess),
  ]
}

/** Whether a server changed its role, or something was done to the cluster. */
function isTurningPoint({ record, applied }: RecordedStep): boolean {
  if (record.type === 'step') return applied.decisions.some(({ type }) => type.startsWith('became'))
  return record.type !== 'clientStep' && record.type !== 'discard'
}

function keepLast<T>(most: number, old: readonly T[], added: readonly T[]): readonly T[] {
  return added.length === 0 ? old : [...old, ...added].slice(-most)
}

/**
 * Drops the oldest steps until the records of the others fit into `maxRecentBytes`. The newest one always stays.
 * `bytes` may count steps that are gone, so the others are only measured when it exceeds the limit.
 */
function withoutExcess(
  steps: readonly RecordedStep[],
  bytes: number,
): Pick<RecentState, 'recent' | 'recentBytes'> {
  if (bytes <= maxRecentBytes) return { recent: steps, recentBytes: bytes }
  let kept = 0
  const last = steps.findLastIndex(({ record }) => (kept += recordBytes(record)) > maxRecentBytes)
  const recent = last < 0 ? steps : steps.slice(Math.min(last + 1, steps.length - 1))
  return { recent, recentBytes: bytesOf(recent) }
}

function bytesOf(steps: readonly RecordedStep[]): number {
  return steps.reduce((sum, { record }) => sum + recordBytes(record), 0)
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
