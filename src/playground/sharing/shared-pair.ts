import { worldHash } from '../../core/world/hash'
import { partingOf } from '../debug/branches/branch-relations'
import type { Branch, Debugger } from '../debug/debugger'
import { firstEventOf, type BesideBranch, type SharedRun } from '../../runtime/recording/shared-run'

/** Two branches that are compared, and the event of one of them that is shown. */
export interface Pair {
  readonly a: string
  readonly b: string
  readonly shown: string
  readonly event: number
}

/** Which of two branches is shared as a whole, and which as the branch beside it. */
export interface Roles {
  readonly main: Branch
  readonly other: Branch
  readonly parting: number
  /** The event to show; the end of the first branch if it is in neither. */
  readonly event: number
  readonly isOtherShown: boolean
  readonly isOtherFirst: boolean
}

/** Null if the branches share no event, or are the same. */
export function rolesOf(branches: readonly Branch[], pair: Pair): Roles | null {
  const { a, b, shown, event } = pair
  const parting = partingOf(branches, a, b)
  const find = (id: string) => branches.find((branch) => branch.id === id)
  // A parent is shared as a whole, and its fork as the branch beside it.
  const isOtherFirst = parting?.branch === b
  const [main, other] = isOtherFirst ? [find(b), find(a)] : [find(a), find(b)]
  if (parting === null || main === undefined || other === undefined || a === b) return null
  const known = { main, other, parting: parting.event, isOtherFirst }
  const isIn = ({ id }: Branch) => (partingOf(branches, shown, id)?.event ?? -1) >= event
  if (shown === other.id) return { ...known, event, isOtherShown: true }
  if (isIn(main)) return { ...known, event, isOtherShown: false }
  if (isIn(other)) return { ...known, event, isOtherShown: true }
  return { ...known, event: main.length, isOtherShown: false }
}

type Recorded = Pick<
  SharedRun,
  'header' | 'records' | 'stood' | 'name' | 'beside' | 'moment' | 'hash'
>

/** Both branches up to their latest events, as one shared run. Numbered names stay, because a note may use them. */
export async function sharedPair(
  cluster: Debugger,
  roles: Roles,
  showsEnds = false,
): Promise<Recorded> {
  const { main, other, parting, event: moment, isOtherShown, isOtherFirst } = roles
  const { header, records, stood } = await cluster.recording(main.length, main.id)
  const whole = await cluster.recording(other.length, other.id)
  const [shown, unseen] = isOtherShown ? [other, main] : [main, other]
  const first = firstEventOf(header)
  const beside: BesideBranch = {
    name: other.name,
    parting,
    records: whole.records.slice(parting - first),
    stood: whole.stood.filter((event) => event >= parting),
    isShown: isOtherShown,
    isFirst: isOtherFirst,
    ...(showsEnds && { showsEnds }),
    hash: worldHash(await cluster.worldAt(unseen.length, unseen.id)),
  }
  const hash = worldHash(await cluster.worldAt(moment, shown.id))
  return { header, records, stood, name: main.name, beside, moment, hash }
}
