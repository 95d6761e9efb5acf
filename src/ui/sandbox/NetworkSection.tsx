import { useState } from 'react'

import { defaultLinkRule, defaultLinks, faultsOf } from '../../server/links'
import type { LinkRule } from '../../server/links'
import styles from '../parts/Controls.module.css'
import { Problem, Section } from '../parts/Section'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import { Fold } from './Fold'
import { RuleDials } from './RuleDials'

/** The share of the messages between servers that is lost. */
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
    <Section title="Lose messages" note={`${lossPercent} %`}>
      <input
        type="range"
        className={styles.slider}
        aria-label="Lose messages"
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
  const { send, problem } = useRequest()
  const links = useFrameStore(clusterStore, ({ world }) => world?.links ?? defaultLinks)
  const set = (type: 'servers' | 'clients') => (rule: LinkRule) =>
    send({ type: 'link', which: { type }, rule })
  return (
    <Fold title="Network" note={summary(links.servers)}>
      <h4>Between servers</h4>
      <RuleDials rule={links.servers} onChange={set('servers')} />
      <h4>To clients</h4>
      <RuleDials rule={links.clients} onChange={set('clients')} />
      <div className={styles.row} style={{ marginTop: 8 }}>
        <button
          type="button"
          className={styles.small}
          onClick={() => {
            set('servers')({
              ...defaultLinkRule,
              lossPercent: 20,
              duplicatePercent: 10,
              delayMaxMs: 60,
            })
          }}
        >
          Unreliable network
        </button>
        <button
          type="button"
          className={styles.small}
          onClick={() => {
            set('servers')(defaultLinkRule)
            set('clients')(defaultLinkRule)
          }}
        >
          Reset to defaults
        </button>
      </div>
      <Problem text={problem} />
    </Fold>
  )
}

function summary(rule: LinkRule): string {
  const { delayMinMs, delayMaxMs } = rule
  const delay = delayMinMs === delayMaxMs ? `${delayMinMs}` : `${delayMinMs}–${delayMaxMs}`
  const faults = faultsOf(rule).filter(({ percent }) => percent > 0)
  return [`${delay} ms`, ...faults.map(({ word, percent }) => `${percent} % ${word}`)].join(', ')
}
