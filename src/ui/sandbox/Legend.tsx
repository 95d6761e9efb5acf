import styles from '../parts/Controls.module.css'
import { PictureKey } from '../stage/PictureKey'

/** The legend at the foot of a panel. */
export function Legend() {
  return (
    <div className={styles.legend}>
      <PictureKey isOnSlide={false} />
    </div>
  )
}
