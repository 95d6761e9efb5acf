import { Fragment, useId } from 'react'

import { Problem } from '../../../parts/Problem'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useRequest } from '../../../parts/use-request'
import { presetOf, presets } from './presets'
import styles from './Settings.module.css'

/** A button for each preset. The one that has the cluster's options is marked. */
export function Presets() {
  const id = useId()
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const marked = useFrameStore(clusterStore, ({ world }) => world && presetOf(world.options))
  return (
    <>
      <div className={styles.presets} role="group" aria-label="Presets">
        {presets.map((preset, place) => (
          <Fragment key={preset.name}>
            <button
              type="button"
              className={preset === marked ? 'btn ink' : 'btn'}
              aria-pressed={preset === marked}
              aria-describedby={`${id}-${place}`}
              onClick={() => send({ type: 'setOptions', options: preset.options })}
            >
              {preset.name}
            </button>
            <p id={`${id}-${place}`} className="kicker">
              {preset.help}
            </p>
          </Fragment>
        ))}
      </div>
      <Problem text={problem} />
    </>
  )
}
