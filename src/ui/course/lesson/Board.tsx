import { useLayoutEffect, useState } from 'react'

import { queueOf } from '../../../runtime/cluster/paused'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import type { Debugger } from '../../../playground/debug/debugger'
import type { Goal, Lesson } from '../../../course/lesson/lesson'
import { progressIn } from '../../../course/lesson/puzzle'
import {
  boardMessages,
  messageLabel,
  messageMoves,
  numberWrite,
  serverMoves,
  type BoardMove,
} from '../../../course/lesson/puzzle-moves'
import { solutionLink } from '../../../course/lesson/solution-link'
import type { ClusterStore } from '../../../playground/store/cluster-store'
import { isLinked } from '../../../route'
import { select, type Selection } from '../../../playground/store/selection-store'
import { nextEvents, whyNotDelivered, type NextEvent } from '../../../core/world/next-events'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { useForeseen } from '../../playground/debugger/use-foreseen'
import { cardStore } from '../../picture/message-card/card-store'
import { receiverOf, summaryOf } from '../../picture/message-card/comparison'
import { CopyLink } from '../../parts/CopyLink'
import { Problem } from '../../parts/Section'
import { drawnRole, roleWord } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import type { PuzzleState } from './Puzzle'
import styles from './Puzzle.module.css'
import { Question } from './Question'
import { rest, restBefore, restMs } from './pace'
import type { LessonPlayer } from './lesson-player'
import { readRun } from './use-progress'

interface BoardProps {
  readonly lesson: Lesson
  readonly puzzle: PuzzleState
}

const titles: Partial<Record<PuzzleState['state'], string>> = {
  solved: 'Solved. ',
  lost: 'The goal can no longer be reached. ',
}

/** What the learner can do in a puzzle, or how it has ended. */
export function Board({ lesson, puzzle }: BoardProps) {
  const note = noteOn(puzzle)
  return (
    <div>
      <div aria-live="polite">{note !== null && <p className={styles.aside}>{note}</p>}</div>
      <MovesOrOutcome lesson={lesson} puzzle={puzzle} />
    </div>
  )
}

/** Says so if the picture is not the end of the learner's kept moves. */
function noteOn({ state, shown, player }: PuzzleState): string | null {
  if (shown === 'timed')
    return 'You have let time run, so this run is not kept. Your moves from before are kept.'
  if (state === 'elsewhere') return 'This moment is not part of the puzzle. Your moves are kept.'
  if (shown === 'solution') return 'This is your last solution.'
  if (shown === 'other')
    return `You are looking at another moment. Your moves are kept${state === 'open' ? ', unless you make a new move from here' : ''}.`
  return state !== 'loading' && player.playback.getState().hasRefusedMove === true
    ? 'One of your earlier moves is no longer possible, so the board has stopped before it.'
    : null
}

function MovesOrOutcome({ lesson, puzzle }: BoardProps) {
  const { clusterStore } = useStores()
  const world = useFrameStore(clusterStore, (state) => state.world)
  const { goal, state, shown, obstacle, codes, player, undoLoss } = puzzle
  const question = lesson.steps[0]?.question ?? null
  const title = titles[state] ?? ''
  const why = state === 'solved' ? (lesson.steps.at(-1)?.say.text ?? '') : (obstacle ?? '')
  useSpoken(title + why)
  // A card would cover what the learner selects next, so the board itself describes the selected message.
  useLayoutEffect(() => {
    cardStore.setState({ isOff: true })
    return () => cardStore.setState({ isOff: false })
  }, [])
  if (state === 'predicting') return question && <Question player={player} question={question} />
  if (state === 'loading' && player.position.getState().moves.length > 0)
    return <p className={styles.note}>The board is repeating your earlier moves…</p>
  if (state === 'loading' || state === 'elsewhere' || world === null) return null
  if (state === 'open')
    return shown !== 'timed' && <Moves player={player} goal={goal} world={world} />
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
          <span>The mistake may be an earlier one. If going back doesn’t help, start again.</span>
        </p>
      )}
      {codes !== null && <SolutionLink codes={codes} />}
    </div>
  )
}

/** On a phone, the outcome may begin below the edge. A frame must not scroll the page around it by itself. */
function scrollIntoView(outcome: HTMLElement | null): void {
  if (document.hasFocus()) outcome?.scrollIntoView({ block: 'nearest' })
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
  readonly player: LessonPlayer
  readonly goal: Goal
  readonly world: World
}

/** The actions of the server or message that is selected, in the picture or in the list. */
function Moves({ player, goal, world }: MovesProps) {
  const { lesson } = player
  const { cluster, clusterStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) => JSON.stringify(selection))
  const { press, waiting, problem } = useMoveQueue(player)
  const messages = boardMessages(world)
  const pieces = piecesIn(world, lesson)
  const piece = pieces.find(({ selection }) => JSON.stringify(selection) === selected)
  async function move(request: Request, isWanted: () => boolean): Promise<void> {
    await restBefore(request, 0)
    const played = await readRun(player, cluster)
    if (played !== null && isWanted() && !progressIn(goal, played.start, played.steps).isReached)
      await cluster.request(numberWrite(request, lesson, played))
  }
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
        aria-disabled={waiting.at(-1) === 'all'}
        onClick={() =>
          press('all', (isWanted) => deliverAll(cluster, clusterStore, player, goal, isWanted))
        }
      >
        Deliver everything{messages.length > 0 && ` (${messages.length})`}
      </button>
      <div className={styles.selected}>
        {piece?.moves.map(({ label, request }, i) => (
          <button
            key={i}
            type="button"
            className="btn"
            disabled={request === null}
            aria-disabled={waiting.at(-1) === selected + label}
            onClick={() =>
              request && press(selected + label, (isWanted) => move(request, isWanted))
            }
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

interface MoveQueue {
  readonly press: (button: string, move: (isWanted: () => boolean) => Promise<void>) => void
  /** The buttons whose moves are not finished, oldest first. */
  readonly waiting: readonly string[]
  readonly problem: string | null
}

/** Makes moves in the order in which they were pressed, also during a motion. A double click is one press. */
function useMoveQueue(player: LessonPlayer): MoveQueue {
  const { run, problem } = useRequest()
  const [queue] = useState(createTaskQueue)
  const [waiting, setWaiting] = useState<readonly string[]>([])
  const press: MoveQueue['press'] = (button, move) => {
    if (waiting.at(-1) === button) return
    const isWanted = player.learnersTurn()
    setWaiting((old) => [...old, button])
    run(() => queue.run(() => move(isWanted)).finally(() => setWaiting((old) => old.slice(1))))
  }
  return { press, waiting, problem }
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
  return <p>{useForeseen(choice, world)?.replace('If it runs', 'If its timer runs') ?? ' '}</p>
}

/** Delivers the oldest message until none is left, the goal is reached, or the learner goes elsewhere. */
async function deliverAll(
  cluster: Debugger,
  { getState }: ClusterStore,
  player: LessonPlayer,
  goal: Goal,
  isWanted: () => boolean,
): Promise<void> {
  let last = -1
  let branch: string | null = null
  for (;;) {
    const played = await readRun(player, cluster)
    const { world } = getState()
    // Going back in time leads to an earlier event. The first delivery may begin a branch.
    if (world === null || world.count <= last || !isWanted()) return
    if (branch !== null && cluster.state().live !== branch) return
    if (played === null || progressIn(goal, played.start, played.steps).isReached) return
    const next = queueOf(world).find((flying) => whyNotDelivered(flying, world) === null)
    if (next === undefined) return
    last = world.count
    await cluster.request({ type: 'deliver', message: next.id })
    branch ??= cluster.state().live
    await rest(restMs.delivery)
  }
}
