import { useLayoutEffect, useRef, type ReactNode } from 'react'

import { queueOf } from '../../../../runtime/cluster/paused'
import type { Debugger } from '../../../../playground/debug/debugger'
import type { Lesson } from '../../../../deck/lesson'
import {
  boardMessages,
  messageLabel,
  messageMoves,
  numberWrite,
  serverMoves,
  type BoardMove,
} from '../../../../course/lesson/puzzle-moves'
import { solutionLink } from '../../../../course/lesson/solution-link'
import type { ClusterStore } from '../../../../playground/store/cluster-store'
import { isLinked } from '../../../../route'
import { select, type Selection } from '../../../../playground/store/selection-store'
import { speak } from '../../../../playground/store/spoken-store'
import { nextEvents, whyNotDelivered, type NextEvent } from '../../../../core/world/next-events'
import type { Request } from '../../../../core/world/request'
import type { World } from '../../../../core/world/world'
import { useForeseen } from '../../../playground/debugger/use-foreseen'
import { cardStore } from '../../../playground/message-card/card-store'
import { receiverOf, summaryOf } from '../../../picture/message-card/comparison'
import { CopyLink } from '../../../parts/CopyLink'
import { Problem } from '../../../parts/Problem'
import { drawnRole, roleWord } from '../../../parts/server/server-view'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useRequest } from '../../../parts/use-request'
import { useSpoken } from '../../../parts/use-spoken'
import type { PuzzleState } from './Puzzle'
import styles from './Puzzle.module.css'
import { pointShown } from './puzzle-run'
import type { MotionClock } from '../../../player/motion-clock'
import type { QueuedMove } from './use-move-queue'
import { boardProgress, isHarmDone, readRun } from './puzzle-attempt'

interface BoardProps {
  readonly puzzle: PuzzleState
  /** The question that comes before the moves. */
  readonly prediction: ReactNode
}

const titles: Partial<Record<PuzzleState['state'], string>> = {
  solved: 'Solved. ',
  lost: 'The goal can no longer be reached. ',
}

const passedGoal = 'You went past the goal. '
const howToStop = 'To stop at the goal, select each message and deliver it by itself.'

/** What the learner can do in a puzzle, or how it has ended. */
export function Board(props: BoardProps) {
  const note = noteOn(props.puzzle)
  return (
    <div>
      <div aria-live="polite">{note !== null && <p className={styles.aside}>{note}</p>}</div>
      <MovesOrOutcome {...props} />
    </div>
  )
}

/** Says so if the picture is not the end of the learner's kept moves, or if those have gone past the goal. */
function noteOn({ state, shown, player, beforePassing }: PuzzleState): string | null {
  if (shown === 'timed')
    return 'You have let time run, so this run is not kept. Your moves from before are kept.'
  if (state === 'elsewhere') return 'This moment is not part of the puzzle. Your moves are kept.'
  if (shown === 'solution') return 'This is your last solution. Changes to it are not kept.'
  if (shown === 'other')
    return 'You are looking at another moment. Your moves are kept, unless you make a new move from here.'
  if (state !== 'loading' && player.puzzle.store.getState().hasRefusedMove)
    return 'One of your earlier moves is no longer possible, so the puzzle has stopped before it.'
  return state === 'open' && beforePassing != null
    ? `${passedGoal}Undo takes that back. ${howToStop}`
    : null
}

function MovesOrOutcome({ puzzle, prediction }: BoardProps) {
  const { clusterStore } = useStores()
  const world = useFrameStore(clusterStore, (state) => state.world)
  const { state, shown, lost, codes, player, undoLoss } = puzzle
  const isPassed = state === 'lost' && puzzle.beforePassing != null
  const title = isPassed ? passedGoal : (titles[state] ?? '')
  const why = state === 'solved' ? (player.lesson.steps.at(-1)?.say.text ?? '') : (lost ?? '')
  useSpoken(title + why)
  // A screen reader can still find the last announcement, so an outcome must not outlast its picture.
  useLayoutEffect(() => (title === '' ? undefined : () => speak('')), [title])
  // A card would move what the learner selects next, so the board itself describes the selected message.
  useLayoutEffect(() => {
    cardStore.setState({ isOff: true })
    return () => cardStore.setState({ isOff: false })
  }, [])
  if (state === 'predicting') return prediction
  if (state === 'loading' && player.state().moves.length > 0)
    return <p className={styles.note}>The puzzle is repeating your earlier moves…</p>
  if (state === 'loading' || state === 'elsewhere' || world === null) return null
  if (state === 'open')
    return (shown === 'attempt' || shown === 'other') && <Moves puzzle={puzzle} world={world} />
  return (
    <div ref={scrollIntoView}>
      <p className={styles.outcome} data-solved={state === 'solved'}>
        <b>{title}</b>
        {why}
      </p>
      {state === 'lost' && shown === 'attempt' && (
        <p className={styles.offer}>
          <button type="button" className="btn ink" onClick={undoLoss}>
            Go back
          </button>
          <span>
            {isPassed
              ? howToStop
              : 'The mistake may be an earlier one. If going back doesn’t help, start again.'}
          </span>
        </p>
      )}
      {codes !== null && <SolutionLink codes={codes} />}
    </div>
  )
}

/** On a phone, the moves or the outcome may begin below the edge. A frame must not scroll the page around it by itself. */
function scrollIntoView(element: HTMLElement | null): void {
  if (document.hasFocus()) element?.scrollIntoView({ block: 'nearest' })
}

/** Only the course's own puzzles have such a link: its reader must know what was asked. */
function SolutionLink({ codes }: { readonly codes: readonly string[] }) {
  const { viewStore } = useStores()
  const { run } = useRequest('notice')
  const name = useFrameStore(viewStore, ({ route }) =>
    route.page === 'lesson' ? route.name : null,
  )
  if (name === null || isLinked(name)) return null
  const link = new URL(solutionLink(name, codes), location.origin + location.pathname).href
  return (
    <p className={styles.offer}>
      <CopyLink link={link} className="btn" attempt={run} />
      <span>
        <a href={link} target="_blank" rel="noreferrer">
          Your solution
        </a>{' '}
        is a link that checks itself.
      </span>
    </p>
  )
}

/** A server or a message, and what can be done to it. */
interface Piece {
  readonly selection: Selection
  readonly label: string
  readonly moves: readonly BoardMove[]
}

interface MovesProps {
  readonly puzzle: PuzzleState
  readonly world: World
}

/** The actions of the server or message that is selected, in the picture or in the list. */
function Moves({ puzzle, world }: MovesProps) {
  const { lesson } = puzzle.player
  const waiting = puzzle.queue.waiting.at(-1)
  const { cluster, clusterStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) => JSON.stringify(selection))
  const { run, problem } = useRequest()
  const press = (button: string, move: QueuedMove) => run(() => puzzle.queue.press(button, move))
  const messages = boardMessages(world)
  const pieces = piecesIn(world, lesson)
  const piece = pieces.find(({ selection }) => JSON.stringify(selection) === selected)
  const lastButton = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => scrollIntoView(lastButton.current), [selected])
  return (
    <div className={styles.board}>
      <select
        aria-label="Server or message"
        value={piece === undefined ? '' : selected}
        onChange={({ target }) =>
          select(viewStore, pieces[target.selectedIndex - 1]?.selection ?? null)
        }
      >
        <option value="">Choose…</option>
        {pieces.map(({ selection, label }) => (
          <option key={JSON.stringify(selection)} value={JSON.stringify(selection)}>
            {label}
          </option>
        ))}
      </select>
      <button
        type="button"
        className="btn"
        disabled={messages.length === 0}
        aria-disabled={waiting === 'all'}
        onClick={() =>
          press('all', (begin, clock) => deliverAll(cluster, clusterStore, puzzle, begin, clock))
        }
      >
        Deliver everything{messages.length > 0 && ` (${messages.length})`}
      </button>
      <div className={styles.selected}>
        {piece?.moves.map(({ label, request }, i) => (
          <button
            key={i}
            ref={i === piece.moves.length - 1 ? lastButton : null}
            type="button"
            className="btn"
            disabled={request === null}
            aria-disabled={waiting === selected + label}
            onClick={() => request && press(selected + label, moveOf(request, puzzle, cluster))}
          >
            {label}
          </button>
        ))}
        {piece === undefined ? (
          <p>{howToPlay}</p>
        ) : (
          <Foreseen
            selection={piece.selection}
            world={world}
            showsLogs={lesson.steps[0]?.parts.has('logs') === true}
          />
        )}
      </div>
      <Problem text={problem} />
    </div>
  )
}

/** The goal may be reached while the move waits. It is not made then. */
function moveOf(request: Request, { player, goal }: PuzzleState, cluster: Debugger): QueuedMove {
  return async (begin, clock) => {
    if (request.type === 'timeout' && request.timer === 'election')
      await clock.runOut(request.server)
    const played = await readRun(player, cluster)
    if (played !== null && !boardProgress(goal, played).isReached && begin())
      await cluster.request(numberWrite(request, player.lesson, played))
  }
}

const howToPlay =
  'Time is paused. Select a server or a message in the picture, then choose what happens to it.'

function piecesIn(world: World, lesson: Lesson): readonly Piece[] {
  const servers = Object.values(world.servers).map((slot): Piece => ({
    selection: { type: 'server', server: slot.id },
    label: `${slot.id}, ${roleWord({ status: slot.status, role: drawnRole(slot) })}`,
    moves: serverMoves(slot, lesson),
  }))
  const messages = boardMessages(world).map((flying): Piece => ({
    selection: { type: 'message', id: flying.id },
    label: messageLabel(flying),
    moves: messageMoves(flying, world),
  }))
  return [...servers, ...messages]
}

interface ForeseenProps {
  readonly selection: Selection
  readonly world: World
  readonly showsLogs: boolean
}

/** What would happen next to the thing that is selected. */
function Foreseen({ selection, world, showsLogs }: ForeseenProps) {
  const choice = nextEvents(world).find(({ id, kind, peer }) =>
    selection.type === 'server'
      ? kind !== 'message' && peer === selection.server
      : selection.type === 'message' && id === selection.id,
  )
  if (choice === undefined) return null
  const { flying } = choice
  // Only a trial run tells whether a reply wins an election or commits an entry.
  const type = flying?.message.type
  const isCounted =
    type === 'RequestVoteResponse' || (type === 'AppendEntriesResponse' && showsLogs)
  if (flying === null || isCounted) return <ForeseenOf choice={choice} world={world} />
  return <p>{summaryOf(flying.message, receiverOf(flying, world), showsLogs)}</p>
}

function ForeseenOf({ choice, world }: { readonly choice: NextEvent; readonly world: World }) {
  return <p>{useForeseen(choice, world) ?? ' '}</p>
}

/** The rest after each message of *Deliver everything*. */
const deliveryMs = 160

/** Delivers the oldest message until none is left, or the learner goes elsewhere. Like the sandbox, it stops at broken safety. */
async function deliverAll(
  cluster: Debugger,
  { getState }: ClusterStore,
  { player, goal }: PuzzleState,
  begin: () => boolean,
  clock: MotionClock,
): Promise<void> {
  const played = await readRun(player, cluster)
  if (played === null || boardProgress(goal, played).isReached) return
  const from = pointShown(cluster).event
  let last = -1
  let branch: string | null = null
  for (;;) {
    const run = await readRun(player, cluster)
    if (run === null || isHarmDone(goal, run)) return
    const { world } = getState()
    // Going back in time leads to an earlier event. The first delivery may begin a branch.
    if (world === null || world.count <= last) return
    if (branch !== null && cluster.state().live !== branch) return
    const next = queueOf(world).find((flying) => whyNotDelivered(flying, world) === null)
    if (next === undefined || !begin()) return
    last = world.count
    await cluster.request({ type: 'deliver', message: next.id })
    branch ??= cluster.state().live
    player.puzzle.store.setState({ deliveredAll: { from, to: pointShown(cluster).event } })
    await clock.rest(deliveryMs)
  }
}
