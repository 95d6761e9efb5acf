import { RequestError } from '../../../core/lib/request-error'
import { boardLabel } from '../../../playground/board/run-board'
import { pageOfRun, type Page } from '../../../route'
import { boardOfLogs } from '../../../runtime/board/board'
import { boardTextIn } from '../../../runtime/board/board-link'
import { printBoard } from '../../../runtime/board/board-text'
import { worldOf } from '../../../runtime/board/board-world'
import { acceptedBoard } from '../../../runtime/board/check-board'
import type { Stores } from '../../parts/stores'

/** What the editor begins with at an address without logs. */
const smallExample = boardOfLogs([[1, 1, 2], [1, 1], [1]])
/** The page needs servers behind an editor whose board can't run. */
const emptyLogs = boardOfLogs([[], [], []])

/**
 * Starts the servers of a board's address, paused, and returns its page. A board that is missing or refused opens in the
 * editor. A frame has none, so there it rejects with the reason.
 */
export async function openBoardLink(link: string, stores: Stores): Promise<Page> {
  const { cluster, viewStore, place } = stores
  const typed = boardTextIn(link)
  const text = typed ?? printBoard(smallExample)
  const read = acceptedBoard(text)
  const isFrame = place === undefined
  if (read.type === 'bad' && isFrame) throw new RequestError(read.sentence)
  await cluster.load(worldOf(read.type === 'ok' ? read.board : emptyLogs))
  cluster.label(cluster.state().live, boardLabel('board'))
  // The user may have gone elsewhere meanwhile, and all pages share the view.
  if (cluster.state().isClosed !== true) {
    const isEditing = !isFrame && (typed === null || read.type === 'bad')
    viewStore.setState({ showsWinners: true, showsFates: true, boardText: isEditing ? text : null })
  }
  return pageOfRun(link)
}
