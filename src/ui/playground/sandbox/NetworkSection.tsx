import { useState } from 'react'

import { defaultLinks, type LinkRule } from '../../../core/server/links'
import { clusterActions } from '../../actions/cluster-actions'
import { usePerform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Problem, Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ClusterButton } from './ClusterButton'
import { useRequest } from '../../parts/use-request'
import { RuleDials } from './RuleDials'

/** The share of the messages between servers that is dropped. */
export function LossSection() {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const rule = useFrameStore(clusterStore, ({ world }) => (world?.links ?? defaultLinks).servers)
  // The slider keeps its value until the cluster has reported a new rule.
  const [draft, setDraft] = useState<{ readonly of: LinkRule; readonly percent: number } | null>(
    null,
  )
  if (draft !== null && draft.of !== rule) setDraft(null)
  const lossPercent = draft?.percent ?? rule.lossPercent
  const commit = () => {
    if (lossPercent !== rule.lossPercent)
      send({ type: 'link', which: { type: 'servers' }, rule: { ...rule, lossPercent } })
  }
  return (
    <Section title="Drop messages" note={`${lossPercent} %`}>
      <input
        type="range"
        className={styles.slider}
        aria-label="Drop messages"
        aria-valuetext={`${lossPercent} %`}
        step={5}
        value={lossPercent}
        onChange={({ target }) => setDraft({ of: rule, percent: target.valueAsNumber })}
        onPointerUp={commit}
        onKeyUp={commit}
        onBlur={commit}
      />
      <Problem text={problem} />
    </Section>
  )
}

/** The delay, loss and copies of messages, for the links between servers and for those of clients. */
export function NetworkSection() {
  const { clusterStore } = useStores()
  const { perform, send, problem } = usePerform()
  const links = useFrameStore(clusterStore, ({ world }) => world?.links ?? defaultLinks)
  const set = (type: 'servers' | 'clients') => (rule: LinkRule) =>
    send({ type: 'link', which: { type }, rule })
  return (
    <>
      <h4>Links between servers</h4>
      <RuleDials rule={links.servers} without="lossPercent" onChange={set('servers')} />
      <h4>Links to clients</h4>
      <RuleDials rule={links.clients} onChange={set('clients')} />
      <div className={styles.row} style={{ marginTop: 8 }}>
        <ClusterButton action={clusterActions.unreliableNetwork} perform={perform} />
        <ClusterButton action={clusterActions.resetNetwork} perform={perform} />
      </div>
      <Problem text={problem} />
    </>
  )
}
