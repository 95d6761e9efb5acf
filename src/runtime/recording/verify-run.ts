import { reasonOf } from '../../core/lib/reason-of'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import type { WorldRecord } from '../../core/world/record'
import { replayFrom } from '../../core/world/replay'
import type { World } from '../../core/world/world'
import { recordedFrom } from './cut-run'
import { inSlices, type OnProgress } from './in-slices'
import {
  firstEventOf,
  type BesideBranch,
  type Opened,
  type SharedRun,
  type Progress,
} from './shared-run'

/** The first place where the fold of a branch and its recording disagree. */
interface Divergence {
  readonly event: number
  readonly sentence: string
}

/** The result of folding a run again. */
interface Verified {
  /** The run as far as it can be folded, with the hashes that it was shared with. */
  readonly run: SharedRun
  /** At most one for each branch; none if they agree. */
  readonly divergences: readonly Divergence[]
}

/** Folds the run again before it is shown. Each branch with a different result adds a complaint. */
export async function verified(opened: Opened, onProgress?: OnProgress): Promise<Opened> {
  if (opened.type === 'refused') return opened
  const { run, divergences } = await inSlices(verifyCut(opened.run), onProgress)
  const sentences = divergences.map(({ sentence }) => sentence)
  const complaints = [...opened.complaints, ...sentences]
  const lacksHash =
    complaints.length === 0 && [opened.run.hash, opened.run.beside?.hash].includes(NaN)
  return { ...opened, run, complaints, ...(lacksHash && { lacksHash }) }
}

/**
 * Earlier releases cut a run while its time ran, and did not record that it ran. Such a run is replayed with the speed
 * of its image, if that makes it agree with its hash.
 */
function* verifyCut(run: SharedRun): Generator<Progress, Verified> {
  const verdict = yield* verifyRun(run)
  const { image } = run.header
  if (verdict.divergences.length === 0 || image === null || image.perMille === 0) return verdict
  const running = yield* verifyRun({ ...run, ...recordedFrom(run.header, image, run) })
  return running.divergences.length === 0 ? running : verdict
}

/**
 * Folds a shared run and the branch beside it, in slices. It compares each recorded hash, that of
 * the moment, and that of the other branch's end. A branch ends before the first record that cannot
 * be folded.
 */
export function* verifyRun(run: SharedRun): Generator<Progress, Verified> {
  const { beside, moment } = run
  const world = firstWorldOf(run)
  if (world === null) {
    const first = firstEventOf(run.header)
    const sentence = cannotText('This run', first, 'the state it begins with makes no sense')
    return {
      run: { ...run, records: [], beside: null, moment: first, hash: NaN },
      divergences: [{ event: first, sentence }],
    }
  }
  const parting = beside?.parting ?? null
  const main = yield* fold(world, run, moment, parting)
  if (beside === null) return alone(run, main)
  if (main.parted === null) {
    const { run: left, divergences } = alone({ ...run, beside: null }, main)
    const sentence = `The other branch cannot be replayed: it begins after event ${beside.parting}.`
    return { run: left, divergences: [...divergences, { event: beside.parting, sentence }] }
  }
  const other = yield* fold(main.parted, beside, moment, null)
  return both(run, beside, main, other)
}

function alone(run: SharedRun, main: Folded): Verified {
  const doubt = doubtOf(run, main, hashDoubt(run.moment, run.hash, main.atMoment))
  const found = { ...run, records: main.records }
  const divergences = doubt === null ? [] : [doubt]
  if (main.broken !== null)
    return { run: { ...found, moment: Math.min(run.moment, main.last), hash: NaN }, divergences }
  return { run: Number.isNaN(run.hash) ? { ...found, hash: main.atMoment } : found, divergences }
}

function both(run: SharedRun, beside: BesideBranch, main: Folded, other: Folded): Verified {
  const isOfOther = beside.isShown && run.moment > beside.parting
  const [shown, unseen] = [isOfOther ? other : main, beside.isShown ? main : other]
  const ofMoment = hashDoubt(run.moment, run.hash, shown.atMoment)
  const ofEnd = hashDoubt(unseen.last, beside.hash, unseen.atEnd)
  const doubtIn = (branch: Folded) =>
    (branch === shown ? ofMoment : null) ?? (branch === unseen ? ofEnd : null)
  const doubts = [
    doubtOf(run, main, doubtIn(main)),
    doubtOf(run, other, doubtIn(other), ' of the other branch'),
  ]
  const hash = (known: number, branch: Folded, folded: number) =>
    branch.broken !== null ? NaN : Number.isNaN(known) ? folded : known
  return {
    run: {
      ...run,
      records: main.records,
      moment: Math.min(run.moment, shown.last),
      hash: hash(run.hash, shown, shown.atMoment),
      beside: {
        ...beside,
        records: other.records,
        hash: hash(beside.hash, unseen, unseen.atEnd),
      },
    },
    divergences: doubts.filter((doubt) => doubt !== null),
  }
}

/** A branch, as far as it can be folded. */
interface Folded {
  readonly records: readonly WorldRecord[]
  readonly last: number
  /** The hash of the world at the moment; NaN if the moment is not in this branch. */
  readonly atMoment: number
  readonly atEnd: number
  /** The world at which the other branch leaves; null if there is none. */
  readonly parted: World | null
  /** The first event after which a server's state is not as recorded. */
  readonly doubt: Doubt | null
  /** Why it cannot be folded further. */
  readonly broken: string | null
}

interface Doubt {
  readonly event: number
  readonly why: string
}

function* fold(
  first: World,
  { records, stood }: Pick<SharedRun, 'records' | 'stood'>,
  moment: number,
  parting: number | null,
): Generator<Progress, Folded> {
  let world = first
  let atMoment = first.count === moment ? worldHash(first) : NaN
  let parted = first.count === parting ? first : null
  let doubt: Doubt | null = null
  let broken: string | null = null
  let done = 0
  try {
    for (const { applied } of replayFrom(first, { records, stood })) {
      world = applied.world
      if (applied.divergence !== null) doubt ??= { event: world.count, why: applied.divergence }
      if (world.count === moment) atMoment = worldHash(world)
      if (world.count === parting) parted = world
      done++
      if (done % sliceLength === 0) yield done / records.length
    }
  } catch (error) {
    broken = reasonOf(error)
  }
  const known = { records: done === records.length ? records : records.slice(0, done), parted }
  return { ...known, last: world.count, atMoment, atEnd: hashOf(world), doubt, broken }
}

/** The number of records between two progress reports: some milliseconds. */
const sliceLength = 250

/** NaN if there is none, since a shared run may be invalid. */
function hashOf(world: World): number {
  try {
    return worldHash(world)
  } catch {
    return NaN
  }
}

function firstWorldOf({ header }: SharedRun): World | null {
  try {
    const world = newWorld(header)
    return Number.isInteger(hashOf(world)) ? world : null
  } catch {
    // Whatever the error is, the run cannot continue from there.
    return null
  }
}

/** Null: the hashes are equal, or the recorded one is unknown. */
function hashDoubt(event: number, known: number, folded: number): Doubt | null {
  if (Number.isNaN(known) || known === folded) return null
  return { event, why: 'the state has another hash' }
}

function doubtOf(
  { header }: SharedRun,
  { doubt, broken, last }: Folded,
  ofHash: Doubt | null,
  where = '',
): Divergence | null {
  const what = where === '' ? 'This run' : 'The other branch'
  if (broken !== null) return { event: last, sentence: cannotText(what, last, broken) }
  const first = doubt ?? ofHash
  if (first === null) return null
  const { event, why } = first
  const sentence = `Made by build ${header.build || 'unknown'}. Replayed; at event ${event}${where} the result differs from the author’s: ${why}.`
  return { event, sentence }
}

function cannotText(what: string, last: number, why: string): string {
  return `${what} cannot be replayed after event ${last}: ${why}.`
}
