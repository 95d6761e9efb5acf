import { LinkLine } from './LinkLine'
import styles from './LinkLine.module.css'
import { useStage } from '../layout/stage-context'

/** All links between servers, drawn below them. */
export function Links() {
  return (
    <svg className={styles.layer} aria-hidden="true">
      {useStage().layout.links.map(({ a, b }) => (
        <LinkLine key={`${a}-${b}`} a={a} b={b} />
      ))}
    </svg>
  )
}
