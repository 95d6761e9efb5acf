import type { ClusterState } from '../../../../playground/store/cluster-store'
import type { PictureSpec } from '../../../parts/picture-context'
import type { RingMessage } from '../../layout/ring-model'
import type { Step } from '../../layout/stage-context'
import { emptyTag } from '../../links/tag'

/** The message whose later term has just made a leader step down. It has arrived, but the step's sentence is about it. */
export function deposingMessage(
  { lately }: ClusterState,
  { isAtMoment, subject }: Step,
  { parts }: PictureSpec,
): readonly RingMessage[] {
  // An election's steps are about its votes.
  if (isAtMoment !== true || subject?.type === 'election' || !parts.has('messages')) return []
  const { decisions = [], taken = [] } = lately.at(-1)?.applied ?? {}
  const [flight] = taken
  const stepDown = decisions.find((each) => each.type === 'becameFollower')
  if (flight === undefined || stepDown?.wasRole !== 'leader' || stepDown.because !== 'higherTerm')
    return []
  const { from, to } = flight
  const { term } = stepDown
  const title = `term ${term}`
  const tags = [{ ...emptyTag, title }]
  const spoken = `${title}, ${from} to ${to}`
  return [{ id: `${title} ${from} ${to}`, from, to, term, isReply: false, tags, spoken }]
}
