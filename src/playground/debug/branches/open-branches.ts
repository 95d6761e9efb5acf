import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { yieldToBrowser } from '../../../runtime/adapters/yield-to-browser'
import { newWorld } from '../../../core/world/new-world'
import { pausedIfForked } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { freeName } from './branch-names'
import type { AddedBranch, BranchTree } from './branch-tree'
import type { OpenedBranches, Point } from '../debugger'
import type { SharedRun } from '../../../runtime/recording/shared-run'

/** The number of records folded before the page gets the thread back. */
const slice = 500

/**
 * Adds a shared run to the branches. It is folded once from its first input, and its hashes and
 * invariants are checked on the way. The branch beside it becomes a fork of it.
 */
export async function openRun(
  tree: BranchTree,
  run: SharedRun,
  nextName: () => string,
  report: (done: number, of: number) => void,
): Promise<OpenedBranches> {
  const { header, beside } = run
  const whole = run.records.length + (beside?.records.length ?? 0)
  const nameOf = (name: string | null) => (name === null ? nextName() : freeName(tree, name))
  const branch = freeId(tree, header.run)
  const known = { ...header, run: branch }
  const main = { ...run, id: branch, name: nameOf(run.name), header: known, parent: null }
  await add(tree, newWorld(known), { ...main, origin: 'opened' }, (done) => report(done, whole))
  if (run.testSteps !== undefined) tree.update(branch, { testSteps: run.testSteps })
  const compare = async (id: string, isShown: boolean) => {
    const [event, hash] = isShown ? [run.moment, run.hash] : [tree.branch(id).length, beside?.hash]
    if (hash !== undefined && !Number.isNaN(hash)) await tree.compareHash(id, event, hash)
  }
  await compare(branch, beside?.isShown !== true)
  if (beside === null) return { branch, beside: null }
  const { parting } = beside
  const left = await tree.worldAt(branch, parting)
  const id = freeId(tree, `${branch}/beside`)
  const parent = { branch, event: parting }
  const other = { ...beside, id, name: nameOf(beside.name), header: { ...known, run: id }, parent }
  const first = { ...pausedIfForked(left, beside.stood), header: { ...left.header, run: id } }
  await add(tree, first, { ...other, origin: 'opened' }, (done) =>
    report(run.records.length + done, whole),
  )
  await compare(id, beside.isShown)
  return { branch, beside: id }
}

/** Adds a branch that continues another with these records, which are checked like those of a shared run. */
export async function addFork(
  tree: BranchTree,
  parent: Point,
  name: string,
  records: SharedRun['records'],
): Promise<string> {
  const left = await tree.worldAt(parent.branch, parent.event)
  // Random, so that it doesn't replace a branch that an earlier page has stored.
  const id = `future-${Math.random().toString(36).slice(2, 10)}`
  const header = { ...left.header, run: id }
  // Like every fork, it begins with time paused.
  const stood = left.perMille > 0 ? [left.count] : []
  const fork = { id, name: freeName(tree, name), header, parent, records, stood }
  await add(tree, { ...pausedIfForked(left, stood), header }, { ...fork, origin: 'fork' }, () => {})
  return id
}

type Added = Pick<AddedBranch, 'id' | 'name' | 'header' | 'parent' | 'origin'> &
  Pick<SharedRun, 'records' | 'stood'>

async function add(
  tree: BranchTree,
  first: World,
  { records, ...branch }: Added,
  report: (done: number) => void,
): Promise<void> {
  const { id } = branch
  const { count: base } = first
  const read = (from: number, count: number) =>
    Promise.resolve(records.slice(from - base - 1, from - base - 1 + count))
  tree.add({ ...branch, first, read })
  const fold = createCheckedFold(first, { stood: branch.stood })
  for (let done = 0; done < records.length; done += slice) {
    const steps = records.slice(done, done + slice).map((record) => fold.add(record))
    tree.addSteps(id, steps)
    report(done + steps.length)
    await yieldToBrowser()
  }
  for (const violation of fold.violations()) tree.violate(id, violation)
}

/** A run of this page may come back by a link, so its id may be taken. */
function freeId(tree: BranchTree, run: string): string {
  let id = run
  for (let i = 2; tree.has(id); i++) id = `${run}.${i}`
  return id
}
