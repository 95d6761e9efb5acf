import * as v from 'valibot'

import type { Request } from '../../core/world/request'
import type { StorageArea } from '../adapters/web-storage'
import * as schemas from './schemas'

/** One kind of stored value. Its key is `prefix/name`, or `prefix/site/name` on a second site of the origin. */
export interface StorageKey<T> {
  readonly prefix: string
  readonly area: StorageArea
  /** False if all sites of the origin share the values. */
  readonly isPerSite: boolean
  /** Whether it holds a person's work in local storage, which must outlast a killed browser: see `work-journal.ts`. */
  readonly isWork?: boolean
  /** It accepts what every release has written. */
  readonly schema: v.GenericSchema<unknown, T>
  /** The value after a tab's change is applied to what is stored now. */
  readonly merge: Merge<T>
}

type Merge<T> = (stored: T, change: T) => T

/** The cluster validates each request. */
const requests = schemas.listOf(v.custom<Request>(() => true))

/**
 * Everything that the app keeps in local storage and session storage. A prefix is never renamed or used for something
 * else. A tab of an earlier release may still be open and write its whole copy of a value, so data that it would
 * destroy gets a new prefix. Browsers may still hold `raft-panes`, which nothing reads. `raft-journal`
 * belongs to `work-journal.ts`.
 */
export const storageKeys = {
  /** Under `view`: the preferences and the last mode. `first-frame.ts` reads it too. */
  view: perSite('raft-view', schemas.view, byField),
  /** Under `done`: the lessons, workshop tasks and test that are finished, the solved questions as `lesson/step`, and `lesson:read` for a last step that was reached. */
  progress: work(perSite('raft-progress', schemas.listOf(v.string()), union)),
  /** Under `stopped`: the label of the step at which each lesson of the course was left. Writing null forgets one. */
  lessonSteps: perSite('raft-steps', schemas.recordOf(schemas.stepLabel), byField),
  /** Under `chosen`: what Back and Next move by in this tab. */
  grain: { ...perSite('raft-grain', v.string(), replace), area: 'session' as const },
  /** Under `open`: whether each fold is open, by its id. */
  folds: perSite('raft-folds', schemas.recordOf(v.boolean()), byField),

  /** Under each test's seed: the ids of the answers given to each question. */
  examAnswers: work(shared('raft-answers', schemas.recordOf(v.array(v.number())), byField)),
  /** Under each test's seed: the words of the answers, as earlier releases stored them. */
  examWords: work(shared('raft-exam', schemas.recordOf(v.array(v.string())), byField)),
  /** Under `last`: the seed of the test that was answered last. */
  examSeed: work(shared('raft-exam', schemas.examSeed, replace)),
  /** Under each puzzle's name: the moves of the learner's attempt, which are none after *Start again*. */
  puzzleMoves: work(shared('raft-moves', requests, replace)),
  /** Under each puzzle's name: the moves of the last attempt that reached the goal. */
  puzzleSolution: work(shared('raft-solved', requests, replace)),
  /** Under each exercise's name: the learner's words in each row of the method, by the row's id. */
  methodNotes: work(shared('raft-notes', schemas.recordOf(v.string()), byField)),
  /** Under each draft's key. `openDrafts` keeps a text that it would overwrite unseen as a draft of its own. */
  workshopDrafts: work(shared('raft-workshop', schemas.workshopDraft, replace)),
  /** Under `mapping`: the mapping that was last used for a trace. */
  traceMapping: work(shared('raft-trace', v.string(), replace)),
  /** Under `pasted`: the text in the box of Check, until it is stored as a checked file. Under a trace's address: its mapping, until it is applied. */
  checkDrafts: work(shared('raft-check', v.string(), replace)),
  /** Under a digest of the site, the cluster and the open link: the title and the note that were typed in Share. */
  linkWords: { ...shared('raft-share', schemas.linkWords, replace), area: 'session' as const },

  // The rest is stored under a cluster's name. Only the tab that holds the cluster's lock writes it.

  /** The servers, options and rules of a cluster that has no note. */
  clusterSettings: perSite('raft', schemas.clusterSettings, replace),
  /** When a page last opened the cluster, in milliseconds since 1970. */
  clusterUsedAt: perSite('raft-used', v.number(), replace),
  /** Where the user has dragged the servers. */
  serverPositions: perSite('raft-stage', schemas.recordOf(schemas.spot), replace),
  /** The name of the cluster's own branch, as releases up to 0.5.0 stored it. It is moved when it is read. */
  branchName: perSite('raft-branch', v.string(), replace),
  /** The scenario editor's text and drafts. Other tabs list them. */
  scenarioDrafts: work(perSite('raft-scenario', schemas.scenarioDrafts, replace)),
  /** The runs that the page showed before a reload. */
  runsBeforeReload: {
    ...perSite('raft-reload', schemas.listOf(schemas.leftRun), replace),
    area: 'session' as const,
  },
}

function perSite<T>(
  prefix: string,
  schema: v.GenericSchema<unknown, T>,
  merge: Merge<NoInfer<T>>,
): StorageKey<T> {
  return { prefix, area: 'local', isPerSite: true, schema, merge }
}

function shared<T>(
  prefix: string,
  schema: v.GenericSchema<unknown, T>,
  merge: Merge<NoInfer<T>>,
): StorageKey<T> {
  return { ...perSite(prefix, schema, merge), isPerSite: false }
}

function work<T>(key: StorageKey<T>): StorageKey<T> {
  return { ...key, isWork: true }
}

/** The last write wins. */
function replace<T>(_stored: T, change: T): T {
  return change
}

/** The last write of each field wins. */
function byField<T extends object>(stored: T, change: T): T {
  return { ...stored, ...change }
}

/** Items are only added. */
function union<T>(stored: readonly T[], added: readonly T[]): readonly T[] {
  return [...new Set([...stored, ...added])]
}
