import { heldIn, queueOf } from '../../cluster/paused'
import type { Debugger } from '../../debug/debugger'
import { messageSummary } from '../../explain/messages'
import { count } from '../../explain/words'
import { lastIndex } from '../../raft/index'
import { learner } from '../../scenario/language/syntax'
import type { Goal, Lesson } from '../../scenario/lesson/lesson'
import { faultOf } from '../../scenario/run/run-action'
import type { ClusterStore } from '../../store/cluster-store'
import { select, type Selection } from '../../store/selection-store'
import { nextEvents, whyNotDelivered, type NextEvent } from '../../world/next-events'
import { evaluatePredicate } from '../../world/predicate/predicate-holds'
import type { Request } from '../../world/request'
import type { InFlight, ServerSlot, World } from '../../world/world'
import { crashOrRestart, timeOut } from '../actions/actions'
import { useForeseen } from '../debugger/use-foreseen'
import { Problem } from '../parts/Section'
import { drawnRole, roleWord } from '../parts/server-view'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import { useSpoken } from '../parts/use-spoken'
import type { PuzzleState } from './Puzzle'
import styles from './Puzzle.module.css'
import { rest, restBefore, restMs } from './pace'

interface BoardProps {
  readonly lesson: Lesson
  readonly puzzle: PuzzleState
}

/** What the learner can do in a puzzle, or how it has ended. */
export function Board({ lesson, puzzle }: BoardProps) {
  const { clusterStore } = useStores()
  const world = useFrameStore(clusterStore, (state) => state.world)
  const { goal, state, moves, obstacle } = puzzle
  const enough = moves > goal.par ? `; ${goal.par} are enough` : ''
  const title = state === 'solved' ? `Solved in ${count(moves, 'move')}${enough}. ` : ''
  const why = state === 'solved' ? (lesson.steps.at(-1)?.say.text ?? '') : (obstacle ?? '')
  useSpoken(title + why)
  if (state === 'loading' || world === null) return null
  if (state === 'open') return <Moves lesson={lesson} goal={goal} world={world} />
  return (
    <p className={styles.outcome} data-solved={state === 'solved'}>
      <b>{title}</b>
      {why}
    </p>
  )
}

/** A server or a message, and the requests behind each thing that can be done to it. */
interface Piece {
  readonly selection: Selection
  readonly label: string
  readonly actions: Readonly<Record<string, Request | undefined>>
}

interface MovesProps {
  readonly lesson: Lesson
  readonly goal: Goal
  readonly world: World
}

/** The actions of the server or message that is selected, in the picture or in the list. */
function Moves({ lesson, goal, world }: MovesProps) {
  const { cluster, clusterStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) => JSON.stringify(selection))
  const { run, isBusy, problem } = useRequest()
  const messages = [...queueOf(world), ...heldIn(world)].filter(({ isStray }) => !isStray)
  const pieces = [
    ...Object.values(world.servers).map((slot) => serverPiece(slot, world, lesson)),
    ...messages.map((flying) => messagePiece(flying, world)),
  ]
  const piece = pieces.find(({ selection }) => JSON.stringify(selection) === selected)
  async function move(request: Request): Promise<void> {
    const { live } = cluster.state()
    await restBefore(request, 0)
    // The learner may have left the puzzle meanwhile.
    if (cluster.state().live === live) await cluster.request(request)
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
        <option value="">Choose a server or message…</option>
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
        aria-disabled={isBusy}
        onClick={() => isBusy || run(() => deliverAll(cluster, clusterStore, goal))}
      >
        Deliver everything{messages.length > 0 && ` (${messages.length})`}
      </button>
      <div className={styles.selected}>
        {Object.entries(piece?.actions ?? {}).map(([label, request], i) => (
          <button
            key={i}
            type="button"
            className="btn"
            disabled={request === undefined}
            aria-disabled={isBusy}
            onClick={() => isBusy || request === undefined || run(() => move(request))}
          >
            {label}
          </button>
        ))}
        {piece === undefined ? (
          <p>{howToPlay}</p>
        ) : (
          <Foreseen selection={piece.selection} world={world} />
        )}
      </div>
      <Problem text={problem} />
    </div>
  )
}

const howToPlay =
  'Time stands still. Select a server or a message in the picture, then choose what happens to it. Several messages in a row are one move.'

function serverPiece(slot: ServerSlot, world: World, { scenario }: Lesson): Piece {
  const { id, server, status } = slot
  const role = drawnRole(world, slot)
  const [timeout] = timeOut(world, id)
  // A disk fails only as it does in the puzzle's solution.
  const [fault] = scenario.lines.flatMap(({ statement }) =>
    statement?.type === 'crash' ? (faultOf(statement.faults) ?? []) : [],
  )
  const lost = fault?.type === 'loseVote' ? 'lose its vote' : 'damage its disk'
  return {
    selection: { type: 'server', server: id },
    label: `${id}, ${roleWord({ status, role })}`,
    actions: {
      [role === 'leader' ? 'Heartbeat' : `Time out ${id}`]: timeout,
      [`${server === null ? 'Restart' : 'Crash'} ${id}`]: crashOrRestart(world, id),
      ...(role === 'leader' && { [`Put to ${id}`]: writeTo(slot, world) }),
      ...(fault !== undefined &&
        server !== null && { [`Crash and ${lost}`]: { type: 'crash', server: id, fault } }),
    },
  }
}

function messagePiece(flying: InFlight, world: World): Piece {
  const { id: message, from, to } = flying
  const isBlocked = whyNotDelivered(flying, world) !== null
  return {
    selection: { type: 'message', id: message },
    label: `${from}→${to} ${messageSummary(flying.message)}`,
    actions: {
      [`Deliver ${from}→${to}`]: isBlocked ? undefined : { type: 'deliver', message },
      [`Drop ${from}→${to}`]: { type: 'drop', message },
    },
  }
}

/** What would happen next to the thing that is selected. */
function Foreseen({ selection, world }: { readonly selection: Selection; readonly world: World }) {
  const choice = nextEvents(world).find(({ id, kind, peer }) =>
    selection.type === 'server'
      ? kind !== 'message' && peer === selection.server
      : selection.type === 'message' && id === selection.id,
  )
  return choice === undefined ? null : <ForeseenOf choice={choice} world={world} />
}

function ForeseenOf({ choice, world }: { readonly choice: NextEvent; readonly world: World }) {
  return <p>{useForeseen(choice, world)?.replace('If it runs', 'If its timer runs') ?? ' '}</p>
}

/** A client writes to x. The value tells this entry from others in the logs. */
function writeTo({ id, server }: ServerSlot, { count }: World): Request {
  const value = String(server === null ? 0 : lastIndex(server.raft.log) + 1)
  const as = { client: learner, serial: count }
  return { type: 'put', key: 'x', value, server: id, mode: null, as }
}

/** Delivers the oldest message until none is left, the goal is reached, or the learner goes elsewhere. */
async function deliverAll(
  cluster: Debugger,
  { getState }: ClusterStore,
  goal: Goal,
): Promise<void> {
  let last = -1
  let branch: string | null = null
  for (;;) {
    const { world } = getState()
    // Going back in time leads to an earlier event. The first delivery may begin a branch.
    if (world === null || world.count <= last) return
    if (branch !== null && cluster.state().live !== branch) return
    if (evaluatePredicate(goal.condition, world).holds) return
    const next = queueOf(world).find((flying) => whyNotDelivered(flying, world) === null)
    if (next === undefined) return
    last = world.count
    await cluster.request({ type: 'deliver', message: next.id })
    branch ??= cluster.state().live
    await rest(restMs.delivery)
  }
}
