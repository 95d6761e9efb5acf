import { serverId } from '../../../core/raft/index'
import { usePicture } from '../../parts/picture-context'
import { serverView } from '../../parts/server/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ServerButton, type ServerNodeProps } from './server/ServerNode'
import { spokenOnSlide, viewWith } from './slide-labels'

/** A server with the parts that a slide draws. */
export function SlideServer({ data }: ServerNodeProps) {
  const id = serverId(data.server)
  const { clusterStore } = useStores()
  const spec = usePicture()
  const whole = useFrameStore(clusterStore, ({ world }) => serverView(world, id))
  const name = useFrameStore(clusterStore, ({ world }) => world && spokenOnSlide(world, id, spec))
  if (whole === null || name === null) return null
  const view = viewWith(whole, spec.parts)
  const [arc, part] =
    whole.role === 'leader' ? (['lease', 'lease'] as const) : (['time', 'timers'] as const)
  return <ServerButton id={id} view={view} name={name} arc={spec.parts.has(part) ? arc : null} />
}
