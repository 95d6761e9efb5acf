import { fieldOf, parseRoute, sourceOf, withoutWhatIf } from '../../route'
import { readName } from '../../runtime/recording/shared-run'
import { wordsIn } from '../sharing/scenario-link'
import { savedInEntry } from './address'

/** The title of the demo, lesson or link whose run a page shows, or whose “what if”. */
export function titleOfRun(address: string): string {
  const link = withoutWhatIf(address)
  if (sourceOf(link) === 'lesson') return savedInEntry().lessonTitle || 'A lesson'
  const { title } = wordsIn(link)
  if (title !== null) return title
  const page = parseRoute(link)
  const kind = page?.page === 'link' ? page.kind : null
  if (kind === 'rule') return `Without the rule ${fieldOf(link, 'rule')}`
  if (kind === 'scenario') return 'A shared scenario'
  if (kind === 'chaos') return 'Chaos'
  if (kind === 'opened') return 'An opened file'
  const name = readName(fieldOf(link, 'name'))
  return name === null ? 'A shared run' : `A shared run: ${name}`
}
