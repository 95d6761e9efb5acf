import type { Divide } from '../layout/divide'
import styles from './LinkLine.module.css'

/** The line between the sides of a partition, or the fences around its islands. */
export function Partition({ divide }: { readonly divide: Divide | null }) {
  if (divide === null) return null
  const className = `${styles.divide} ${divide.line === null ? styles.island : ''}`
  return (
    <svg className={styles.layer} aria-hidden="true">
      <path className={className} d={divide.path} data-divide />
    </svg>
  )
}
