import { useStage } from '../layout/stage-context'
import { usePicture } from '../../parts/picture-context'
import { ClientNode, RequestLines } from './ClientNode'
import { Halves } from './Halves'
import { SideNode } from './SideNode'
import styles from './Stage.module.css'
import { StageFrame } from './StageFrame'
import { StillFlow } from './StillFlow'
import { flowNodes } from './flow-nodes'

/** The stage of lessons, slides and frames. It grows with its box, and does without React Flow. */
export function SlideStage() {
  const { parts } = usePicture()
  return (
    <StageFrame isOnSlide>
      <StillFlow>
        {parts.has('members') && <Halves />}
        <RequestLines />
        <ClientsAndSides />
      </StillFlow>
    </StageFrame>
  )
}

function ClientsAndSides() {
  const { layout, sides } = useStage()
  return flowNodes(layout, sides).map((node) => {
    if (node.type === 'server') return null
    const { id, position, width, height, zIndex } = node
    const box = { left: position.x, top: position.y, width, height, zIndex }
    return (
      <div key={id} className={styles.still} style={box}>
        {node.type === 'client' ? <ClientNode data={node.data} /> : <SideNode data={node.data} />}
      </div>
    )
  })
}
