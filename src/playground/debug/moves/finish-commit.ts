import type { World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import type { DebuggerContext } from '../debugger-context'
import type { Travel } from './go-to'
import { pauseAt } from './pause-at'
import { stepWhile } from './run-until'

/** About four rounds of heartbeats. A follower that is cut off never learns of the commit. */
const maxEventsPerServer = 16

/** See `Debugger.finishCommit`. If another step begins on the way, it is left for the next move. */
export async function finishCommit(context: DebuggerContext, travel: Travel): Promise<void> {
  const { live, tree, state } = context
  const story = () => storyOf(tree.branch(live).timeline)
  const step = story().at(-1)
  const { count, servers } = tree.last(live)
  if (step === undefined || state().moment !== null || state().ranOn?.event !== count) return
  const end = step.event + maxEventsPerServer * Object.keys(servers).length
  const goesOn = () =>
    story().at(-1)?.key === step.key &&
    tree.last(live).count < end &&
    isCommitSpreading(tree.last(live), step)
  if (!goesOn()) return
  await context.work('Running on', async () => {
    await stepWhile(context, goesOn, () => {})
    if (context.live !== live || context.isRunning || state().moment || state().stop) return
    context.change({ ranOn: { event: tree.last(live).count, hasStep: true } })
    const grown = story().find(({ key }) => key === step.key)
    if (grown !== undefined && grown !== story().at(-1)) await pauseAt(context, travel, grown.event)
  })
}

/** Whether a step's entry is committed, and a reply is in flight or a follower with the entry does not know yet. */
function isCommitSpreading(world: World, { subject }: StoryStep): boolean {
  if (subject?.type !== 'entry') return false
  const { role, commitIndex = 0 } = world.servers[subject.leader]?.server?.raft ?? {}
  if (role?.type !== 'leader' || commitIndex < subject.index) return false
  const isUnknown = Object.values(world.servers)
    .filter(({ id }) => (role.progress[id]?.matchIndex ?? 0) >= subject.index)
    .some(({ server }) => server !== null && server.raft.commitIndex < subject.index)
  return isUnknown || queueOf(world).some(({ message }) => message.type === 'ClientResponse')
}
