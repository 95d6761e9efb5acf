import { defaultLinks, type LinkRule } from '../../../../core/server/links'
import { clusterActions } from '../../../actions/cluster-actions'
import { usePerform } from '../../../actions/use-perform'
import controls from '../../../parts/Controls.module.css'
import { Problem } from '../../../parts/Problem'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { ClusterButton } from '../../../playground/sandbox/ClusterButton'
import { RuleDials } from '../../../playground/sandbox/RuleDials'

/** The delay, loss and copies of messages, for the links between servers and for those of clients. */
export function NetworkSection() {
  const { clusterStore } = useStores()
  const { perform, send, problem } = usePerform()
  const links = useFrameStore(clusterStore, ({ world }) => world?.links ?? defaultLinks)
  const set = (type: 'servers' | 'clients') => (rule: LinkRule) =>
    send({ type: 'link', which: { type }, rule })
  return (
    <div className={controls.form}>
      <h3>Links between servers</h3>
      <RuleDials rule={links.servers} onChange={set('servers')} />
      <h3>Links to clients</h3>
      <RuleDials rule={links.clients} onChange={set('clients')} />
      <div className={controls.row}>
        <ClusterButton action={clusterActions.unreliableNetwork} perform={perform} />
        <ClusterButton action={clusterActions.resetNetwork} perform={perform} />
      </div>
      <Problem text={problem} />
    </div>
  )
}
