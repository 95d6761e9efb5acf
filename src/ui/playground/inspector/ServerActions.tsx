import { hasWindows } from '../../../runtime/cluster/windows/switchboard'
import { isVoter, type ServerId } from '../../../core/raft/index'
import { windowsStore } from '../../../playground/store/cluster-store'
import { configurationIn, leaderOf, standingOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import { popOut } from '../../actions/pop-out'
import { nextPut, nextValue } from '../../actions/command-target'
import { Dial } from '../../parts/Dial'
import panel from '../../parts/Panel.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { Fold } from '../sandbox/Fold'

export interface ServerActionsProps {
  readonly world: World
  readonly slot: ServerSlot
  readonly send: (...requests: readonly Request[]) => void
}

/** The actions for a server. Each button stays in its place, whatever the server's state. */
export function ServerActions({ world, slot, send }: ServerActionsProps) {
  const { id: server, status } = slot
  const isDown = status === 'down' || status === 'refused'
  const isFrozen = status === 'frozen'
  const isLeader = slot.server?.raft.role.type === 'leader'
  return (
    <div className={panel.actions}>
      <Action
        words={isDown ? 'Restart' : 'Crash'}
        onClick={() =>
          send(isDown ? { type: 'restart', server } : { type: 'crash', server, fault: null })
        }
      />
      <Action
        words={isFrozen ? 'Thaw' : 'Freeze'}
        isOff={isDown}
        onClick={() => send({ type: isFrozen ? 'thaw' : 'freeze', server })}
      />
      <Action
        words={isLeader ? 'Heartbeat' : 'Time out'}
        isOff={status !== 'up'}
        title={isLeader ? 'Fires the heartbeat timer now' : 'Fires the election timer now'}
        onClick={() =>
          send({ type: 'timeout', server, timer: isLeader ? 'heartbeat' : 'election' })
        }
      />
      <Action
        words="Put"
        title={`Sends “put x ${nextValue(world)}” to ${server} only`}
        onClick={() => send(nextPut(world, server))}
      />
      <LeadershipAction world={world} slot={slot} send={send} />
      <MemberAction world={world} slot={slot} send={send} />
    </div>
  )
}

/** The rare actions, folded. */
export function MoreActions({ slot, send }: Omit<ServerActionsProps, 'world'>) {
  const { id: server, status } = slot
  const { clusterStore } = useStores()
  const isOut = useFrameStore(windowsStore, ({ servers }) => servers.includes(server))
  return (
    <Fold id="serverActions" title="More">
      <div className={panel.actions}>
        <Action
          words="Compact"
          isOff={status !== 'up' || (slot.server?.lastApplied ?? 0) === 0}
          title="Replaces the applied entries by a snapshot (§7)"
          onClick={() => send({ type: 'snapshot', server })}
        />
        {hasWindows && (
          <Action
            words="Pop out"
            isOff={isOut}
            title="Restarts it in a window of its own. Closing that window is a crash."
            onClick={() => popOut([server], clusterStore)}
          />
        )}
      </div>
      <Dial
        label="Clock rate"
        value={slot.clock.ratePerMille / 1000}
        min={0.25}
        max={4}
        step={0.25}
        unit="×"
        onCommit={(rate) => send({ type: 'skewClock', server, rate })}
      />
    </Fold>
  )
}

/**
 * The leader hands over to the voter with the most up-to-date log. For any other voter, the button makes it the
 * leader.
 */
function LeadershipAction({ world, slot, send }: ServerActionsProps) {
  const { id, server, status } = slot
  const isLeader = server?.raft.role.type === 'leader'
  const to = isLeader ? successorOf(world, slot) : id
  const isVoting = standingOf(configurationIn(world), id) === 'voter'
  const isOff = to === null || status !== 'up' || (!isLeader && leaderOf(world) === null)
  return (
    <Action
      words={isLeader ? `Transfer${to === null ? '' : ` to ${to}`}` : 'Make leader'}
      isOff={isOff || (!isLeader && !isVoting)}
      title="The leader brings its log up to date, then asks it to campaign at once (thesis §3.10)"
      onClick={() => {
        if (to !== null) send({ type: 'transfer', server: isLeader ? id : null, to })
      }}
    />
  )
}

/** The running voter whose log is closest to the leader's. */
function successorOf(world: World, { id, server }: ServerSlot): ServerId | null {
  const role = server?.raft.role
  if (role?.type !== 'leader') return null
  const configuration = configurationIn(world)
  let best: ServerId | null = null
  let bestMatch = -1
  for (const { id: other, status } of Object.values(world.servers)) {
    const match = role.progress[other]?.matchIndex ?? -1
    if (other === id || status !== 'up' || !isVoter(configuration, other)) continue
    if (match <= bestMatch) continue
    best = other
    bestMatch = match
  }
  return best
}

/** Adds, promotes or removes the server. */
function MemberAction({ world, slot, send }: ServerActionsProps) {
  const { id: server } = slot
  const standing = standingOf(configurationIn(world), server)
  const isMember = standing !== 'outside'
  const hasNoLeader = leaderOf(world) === null
  return (
    <>
      {standing !== 'voter' && (
        <Action
          words={isMember ? 'Promote' : 'Add'}
          isOff={hasNoLeader}
          title="It becomes a voter once it has caught up (thesis §4.2.1)"
          onClick={() => send({ type: 'promote', server })}
        />
      )}
      {isMember && (
        <Action
          words="Remove"
          isOff={hasNoLeader}
          title="Removes it from the configuration. Its thread keeps running."
          onClick={() => send({ type: 'removeServer', server })}
        />
      )}
    </>
  )
}

interface ActionProps {
  readonly words: string
  readonly title?: string
  readonly isOff?: boolean
  readonly onClick: () => void
}

function Action({ words, title, isOff = false, onClick }: ActionProps) {
  return (
    <button type="button" className="btn" disabled={isOff} title={title} onClick={onClick}>
      {words}
    </button>
  )
}
