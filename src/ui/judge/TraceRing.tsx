import { unobserved, type ObservedServer, type TraceMessage } from '../../judge/trace-run/trace-run'
import { clip, labelOf, shortNames } from '../../judge/trace-run/trace-words'
import { serverId } from '../../core/raft/index'
import { headingOf, pathOf, pointAt } from '../picture/layout/lane'
import { kindFor } from '../picture/layout/ring'
import { layoutStage, type StageLayout } from '../picture/layout/stage-layout'
import { Arrow } from '../picture/links/FlightBody'
import linkStyles from '../picture/links/LinkLine.module.css'
import { MessageGlyph, reachOf } from '../parts/MessageGlyph'
import { roleWords, tintOf } from '../parts/server-view'
import { useSize } from '../parts/use-size'
import { Disc } from '../picture/stage/ServerDisc'
import nodeStyles from '../picture/stage/ServerNode.module.css'
import stageStyles from '../picture/stage/Stage.module.css'
import styles from './Trace.module.css'
import { isStated, placeName, type Cursor, type CursorProps } from './use-cursor'

/** Puts the servers of a trace and their messages on the stage. */
export function TraceRing({ cursor }: CursorProps) {
  const { run, step } = cursor
  const [element, size] = useSize<HTMLDivElement>()
  const layout = size && layoutStage(run.servers.map(serverId), [], size, kindFor(size, false))
  const names = shortNames(run.servers, 4)
  return (
    <>
      <div ref={element} className={stageStyles.stage} role="group" aria-label="Servers">
        {layout !== null && (
          <>
            <svg className={linkStyles.layer} aria-hidden="true">
              <path
                className={linkStyles.line}
                fill="none"
                d={layout.links
                  .flatMap(({ a, b }) => layout.line(a, b) ?? [])
                  .map(pathOf)
                  .join('')}
              />
              <Messages cursor={cursor} layout={layout} />
            </svg>
            {run.servers.map((name, i) => (
              <Server
                key={name}
                name={name}
                short={names[i] ?? ''}
                layout={layout}
                server={step.servers.get(name) ?? unobserved}
              />
            ))}
          </>
        )}
      </div>
      <p className={styles.legend}>
        {step.mark === 'forbidden' &&
          step.message !== null &&
          `The forbidden message and the earlier ones of its proof, with the ${cursor.scale.unit}s that sent them. `}
        {isStated(step)
          ? `The servers’ state after this ${cursor.scale.unit}.`
          : 'Each server is shown as its own messages last showed it.'}
      </p>
    </>
  )
}

interface ServerProps {
  readonly name: string
  readonly short: string
  readonly layout: StageLayout
  readonly server: ObservedServer
}

function Server({ name, short, layout, server: { role, term, state } }: ServerProps) {
  const { disc, kind, isTerse } = layout
  const { x = 0, y = 0, side } = layout.servers.get(name) ?? {}
  const word = role === null ? 'role unknown' : roleWords[role]
  const vote = state?.votedFor == null ? null : `voted for ${clip(state.votedFor, 8)}`
  return (
    <div
      className={stageStyles.still}
      style={{ left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }}
      role="img"
      title={name}
      aria-label={`${name}, ${word}, term ${term ?? 'unknown'}${vote === null ? '' : `, ${vote}`}`}
    >
      <Disc
        name={short}
        disc={disc}
        view={{ role: role ?? 'outside', status: 'up', votes: '', standing: 'voter' }}
      />
      <div className={nodeStyles.label} data-side={side} data-kind={kind}>
        {short !== name && kind !== 'phone' && (
          <span className={nodeStyles.note}>{clip(name, 18)}</span>
        )}
        {kind !== 'phone' && (
          <span className={role === null ? nodeStyles.note : nodeStyles.role}>{word}</span>
        )}
        {role !== 'down' && (
          <span className="chip" data-tint={tintOf(term ?? 0)}>
            {isTerse ? 't' : 'term '}
            {term ?? '?'}
          </span>
        )}
        {vote !== null && role !== 'down' && (
          <span className={nodeStyles.note}>{isTerse ? vote.replace('voted ', '') : vote}</span>
        )}
      </div>
    </div>
  )
}

/** The most messages that are drawn in one direction of a link. */
const maxOnLane = 3

/** At the verdict its evidence. Elsewhere the messages on their way, and last those of the current steps. */
function messagesAt({ run, step, current }: Cursor): readonly TraceMessage[] {
  const isShown = ({ mark, sent, received: [first = 0] }: TraceMessage) =>
    step.mark === 'forbidden' ? mark !== null : sent < step.event && first > step.event
  const own = new Set(current.flatMap(({ message }) => message ?? []))
  return [...run.messages.filter((each) => !own.has(each) && isShown(each)).slice(-100), ...own]
}

function Messages({ cursor, layout }: CursorProps & { readonly layout: StageLayout }) {
  const { current, goTo } = cursor
  const [scale, aside] = layout.isTerse ? [0.7, 5] : [1, 10]
  const all = messagesAt(cursor)
  return all.map((message) => {
    const { from, to, content, sent } = message
    const lane = from === to ? null : layout.lane(serverId(from), serverId(to))
    const neighbours = all.filter((each) => each.from === from && each.to === to).slice(-maxOnLane)
    const place = neighbours.indexOf(message)
    if (lane === null || place < 0) return null
    const step = current.findLast((each) => each.message === message)
    const isCurrent = step !== undefined
    const part =
      isCurrent && step.type === 'recv' ? 0.95 : 0.5 + ((neighbours.length - 1) / 2 - place) * 0.4
    const { x, y } = pointAt(lane, part)
    const heading = headingOf(lane)
    // To the right of its direction, away from the messages that go the other way.
    const [dx, dy] = [-Math.sin((heading * Math.PI) / 180), Math.cos((heading * Math.PI) / 180)]
    const drawn = content.type === 'other' ? ({ type: 'ClientRequest', term: 0 } as const) : content
    const mark = message.mark ?? (isCurrent ? 'current' : null)
    return (
      <g
        key={sent}
        className={styles.message}
        data-mark={mark}
        transform={`translate(${x + dx * aside} ${y + dy * aside}) scale(${scale})`}
        onClick={() => goTo(sent)}
      >
        <title>{`${placeName(cursor.scale, sent)}: ${message.name}, ${labelOf(message)}`}</title>
        {mark !== null && <circle r="18" />}
        <Arrow heading={heading} reach={reachOf(drawn)} />
        <MessageGlyph message={drawn} />
        {mark !== null && (
          <text
            x={dx * 24}
            y={dy * 28 + 4}
            fontSize={13 / scale}
            textAnchor={dx > 0.4 ? 'start' : dx < -0.4 ? 'end' : 'middle'}
          >
            {cursor.scale.numberOf(sent)}
            {isCurrent && current.length < 3 && !layout.isTerse && `: ${labelOf(message)}`}
          </text>
        )}
      </g>
    )
  })
}
