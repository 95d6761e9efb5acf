import { fieldOf, parseRoute, sourceOf, withoutWhatIf } from '../../route'
import { readName } from '../../runtime/recording/shared-run'
import type { DebugState } from '../debug/debugger'
import { wordsIn } from '../sharing/scenario-link'
import { savedInEntry } from './address'

/**
 * The title of the demo, lesson or link whose run a page shows, or whose “what if”. A link may hold two branches, and
 * its address names only one. So `shownName`, the result of `openedName`, replaces that name.
 */
export function titleOfRun(address: string, shownName: string | null): string {
  const link = withoutWhatIf(address)
  if (sourceOf(link) === 'lesson') return savedInEntry().lessonTitle || 'A lesson'
  const { title } = wordsIn(link)
  if (title !== null) return title
  const page = parseRoute(link)
  const kind = page?.page === 'link' ? page.kind : null
  if (kind === 'rule') return `What the rule ${fieldOf(link, 'rule')} protects`
  if (kind === 'scenario') return 'A shared scenario'
  if (kind === 'board') return 'A board'
  if (kind === 'chaos') return 'Chaos'
  if (kind === 'opened') return 'An opened file'
  const name = readName(fieldOf(link, 'name'))
  return name === null ? 'A shared run' : `A shared run: ${shownName ?? name}`
}

/** The name of the opened branch that is shown, or from which the shown one has forked. Null if there is none. */
export function openedName({ branches, shown }: DebugState): string | null {
  const find = (id: string | undefined) => branches.find((each) => each.id === id)
  let branch = find(shown)
  while (branch !== undefined && branch.origin !== 'opened') branch = find(branch.parent?.branch)
  return branch?.name ?? null
}
