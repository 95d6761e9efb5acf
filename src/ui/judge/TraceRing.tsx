import { unobserved, type ObservedServer, type TraceMessage } from '../../judge/trace-run/trace-run'
import { clip, labelOf, shortNames } from '../../judge/trace-run/trace-words'
import { serverId } from '../../core/raft/index'
import { headingOf, pathOf, pointAt } from '../picture/layout/lane'
import { Notes } from '../picture/layout/Notes'
import { fullDisc } from '../picture/layout/ring'
import { layoutStage, type StageLayout } from '../picture/layout/stage-layout'
import linkStyles from '../picture/links/LinkLine.module.css'
import { MessageGlyph } from '../parts/MessageGlyph'
import { roleWords } from '../parts/server-view'
import { useSize } from '../parts/use-size'
import { Disc } from '../picture/stage/ServerDisc'
import { ServerLabel } from '../picture/stage/ServerLabel'
import stageStyles from '../picture/stage/Stage.module.css'
import styles from './Trace.module.css'
import { isStated, placeName, type Cursor, type CursorProps } from './use-cursor'

/** Puts the servers of a trace and their messages on the stage. */
export function TraceRing({ cursor }: CursorProps) {
  const { run, step } = cursor
  const [element, size] = useSize<HTMLDivElement>()
  const layout = size && layoutStage(run.servers.map(serverId), size)
  return (
    <>
      <div
        ref={element}
        className={stageStyles.stage}
        style={{ fontSize: layout?.font }}
        role="group"
        aria-label="Servers"
      >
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
            <Servers cursor={cursor} layout={layout} />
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

function Servers({
  cursor: { run, step },
  layout,
}: CursorProps & { readonly layout: StageLayout }) {
  const shorts = shortNames(run.servers, 4)
  const { disc } = layout
  const servers = run.servers.map((name, i) => {
    const [server, short] = [step.servers.get(name) ?? unobserved, shorts[i] ?? '']
    const { x = 0, y = 0 } = layout.servers.get(name) ?? {}
    const term = disc < fullDisc ? `term ${server.term ?? '?'}` : ''
    const lines = [short === name ? '' : clip(name, 18), term, voteOf(server)].filter(Boolean)
    return { name, short, server, x, y, lines }
  })
  return (
    <>
      {servers.map(({ name, short, server, x, y }) => (
        <div
          key={name}
          className={stageStyles.still}
          style={{ left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }}
          role="img"
          title={name}
          aria-label={[name, wordOf(server), `term ${server.term ?? 'unknown'}`, voteOf(server)]
            .filter(Boolean)
            .join(', ')}
        >
          <Disc
            name={short}
            disc={disc}
            term={server.term}
            view={{ role: server.role ?? 'outside', status: 'up' }}
          />
        </div>
      ))}
      <Notes layout={layout}>
        {servers.map(({ name, server, lines }) => (
          <ServerLabel key={name} id={name} word={wordOf(server)} lines={lines} />
        ))}
      </Notes>
    </>
  )
}

function wordOf({ role }: ObservedServer): string {
  return role === null ? 'role unknown' : roleWords[role]
}

function voteOf({ role, state }: ObservedServer): string {
  return state?.votedFor == null || role === 'down' ? '' : `voted for ${clip(state.votedFor, 8)}`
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
  const isTerse = layout.servers.size > 5 || layout.font <= 12
  const [scale, aside] = isTerse ? [0.8, 5] : [1, 10]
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
        <MessageGlyph message={drawn} heading={heading} />
        {mark !== null && (
          <text
            x={dx * 24}
            y={dy * 28 + 4}
            fontSize={13 / scale}
            textAnchor={dx > 0.4 ? 'start' : dx < -0.4 ? 'end' : 'middle'}
          >
            {cursor.scale.numberOf(sent)}
            {isCurrent && current.length < 3 && !isTerse && `: ${labelOf(message)}`}
          </text>
        )}
      </g>
    )
  })
}
