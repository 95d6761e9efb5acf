import { capital, count } from '../../../core/explain/words'
import { isJoint, type ServerId } from '../../../core/raft/index'
import {
  halvesOf,
  membersOf,
  serversOf,
  standingOf,
  type Members,
  type Standing,
} from '../../../core/world/queries'
import { clusterActions } from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { usePerform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ClusterButton } from './ClusterButton'

/** The voters, and buttons that change the membership. A single server is promoted or removed in the inspector. */
export function MembersSection() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const members = useFrameStore(clusterStore, ({ world }) =>
    world === null ? null : membersOf(world),
  )
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  if (members === null) return null
  return (
    <div className={styles.form}>
      <h3>{capital(noteOf(members))}</h3>
      <p className={styles.say}>{sentenceOf(members, servers)}</p>
      <div className={styles.row}>
        <ClusterButton action={clusterActions.addServer} perform={perform} />
        <ClusterButton action={clusterActions.addLearner} perform={perform} />
        <ClusterButton action={pageActions.voters} perform={perform} />
      </div>
      <p className={styles.say}>Select a server to promote, demote or remove it.</p>
      <Problem text={problem} />
    </div>
  )
}

function noteOf({ configuration, isCommitted }: Members): string {
  const { voters, learners } = configuration
  const all = [
    count(voters.length, 'voter'),
    ...(learners.length === 0 ? [] : [count(learners.length, 'learner')]),
  ].join(', ')
  if (isJoint(configuration)) return 'joint consensus'
  return isCommitted ? all : `${all}, not committed`
}

function sentenceOf({ configuration }: Members, servers: readonly ServerId[]): string {
  const deciding = halvesOf(configuration).map(({ name, voters, needed }) => {
    const title = name === 'voters' ? 'Voters' : name === 'old' ? 'Old' : 'New'
    return `${title} ${voters.join(' ')}: majority ${needed} of ${voters.length}.`
  })
  const having = (standing: Standing) =>
    servers.filter((id) => standingOf(configuration, id) === standing)
  const learners = having('learner')
  const outside = having('outside')
  return [
    ...deciding,
    ...(learners.length === 0 ? [] : [`Learners: ${learners.join(' ')}.`]),
    ...(outside.length === 0 ? [] : [`Not members: ${outside.join(' ')}.`]),
  ].join(' ')
}
