import { defaultRaftOptions, fromMs } from '../../../../core/raft/index'
import controls from '../../../parts/Controls.module.css'
import { Dial } from '../../../parts/Dial'
import { Problem } from '../../../parts/Problem'
import { Section } from '../../../parts/Section'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useRequest } from '../../../parts/use-request'

/** Raft's timeouts, as measured by each server's own clock (§5.2, §5.6). */
export function TimingSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const options = useFrameStore(clusterStore, ({ world }) => world?.options ?? defaultRaftOptions)
  const min = options.electionTimeoutMin / 1000
  const max = options.electionTimeoutMax / 1000
  const heartbeat = options.heartbeatInterval / 1000
  const setRange = (from: number, to: number) =>
    send({
      type: 'setOptions',
      options: { electionTimeoutMin: fromMs(from), electionTimeoutMax: fromMs(to) },
    })
  return (
    <Section title="Timing">
      <Dial
        label="Election from"
        unit="ms"
        min={50}
        max={2000}
        value={min}
        onCommit={(ms) => setRange(ms, Math.max(ms, max))}
      />
      <Dial
        label="Election to"
        unit="ms"
        min={50}
        max={2000}
        value={max}
        onCommit={(ms) => setRange(Math.min(ms, min), ms)}
      />
      <Dial
        label="Heartbeat"
        unit="ms"
        min={10}
        max={500}
        value={heartbeat}
        onCommit={(ms) => send({ type: 'setOptions', options: { heartbeatInterval: fromMs(ms) } })}
      />
      {heartbeat * 2 > min && (
        <p className={controls.warn}>
          ! Heartbeats this rare let election timers run out: leaders will not last.
        </p>
      )}
      <Problem text={problem} />
    </Section>
  )
}
