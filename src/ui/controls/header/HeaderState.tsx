import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { headlineOf } from '../../picture/stage/stage-words'

/** Says in one sentence who leads. Problems of the cluster follow beside it. */
export function Headline() {
  const { clusterStore } = useStores()
  const { sentence, detail } = useFrameStore(clusterStore, (state) => headlineOf(state.world))
  return (
    <p data-testid="headline">
      <b>{sentence}</b> <span className="muted">{detail}</span>
    </p>
  )
}
