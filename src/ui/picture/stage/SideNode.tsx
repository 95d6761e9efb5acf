import type { NodeProps } from '@xyflow/react'
import { memo } from 'react'

import styles from './SideNode.module.css'
import type { SideFlowNode } from './flow-nodes'
import { outlineAround } from '../layout/outline'

/** One side of a partition: a soft area around its servers. */
export const SideNode = memo(function SideNode({ data }: Pick<NodeProps<SideFlowNode>, 'data'>) {
  const { name, hull, room } = data
  return (
    <svg className={styles.area} role="img" aria-label={`Side of the partition: ${name}`}>
      <path d={outlineAround(hull, room)} />
    </svg>
  )
})
