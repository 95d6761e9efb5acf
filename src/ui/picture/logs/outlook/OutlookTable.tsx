import { whatIsSafe, type Fate } from '../../../../core/outlook/what-is-safe'
import { whoCanWin } from '../../../../core/outlook/who-can-win'
import type { World } from '../../../../core/world/world'
import type { Size } from '../../../parts/use-size'
import { standsStill } from '../../scene/scene'
import { useScene } from '../../scene/SceneProvider'
import { LogFoot } from '../LogFoot'
import styles from '../LogGrid.module.css'
import type { LogsModel } from '../logs-model'
import { LogTable, type LogTableProps } from '../LogTable'

import { fateWords, withFates, withWinners } from './with-outlook'

interface OutlookTableProps extends LogTableProps {
  /** The world that is asked about. Null while there are no answers, as when time runs. */
  readonly world: World | null
  readonly showsWinners: boolean
  readonly showsFates: boolean
}

/** The logs with the answers to *Who can win?* and *What is safe?*. */
export function OutlookTable({ world, showsWinners, showsFates, ...table }: OutlookTableProps) {
  const candidacies = showsWinners && world !== null ? whoCanWin(world) : []
  const fates = showsFates && world !== null ? whatIsSafe(world) : []
  function modelIn(room: Size): LogsModel {
    const plain = table.modelIn(room)
    const model = showsWinners ? withWinners(plain, world, candidacies, room.width) : plain
    if (!showsFates) return model
    // The marks mean nothing without their key, so it has a line at every size.
    return { ...withFates(model, fates), content: { ...model.content, hasFoot: true } }
  }
  const key = <FateKey hasUnknown={fates.some(({ fate }) => fate === 'unknown')} />
  const footWithKey: LogTableProps['foot'] = (grid) => (
    <LogFoot grid={grid} words={null} legend={key} />
  )
  return <LogTable {...table} modelIn={modelIn} {...(showsFates && { foot: footWithKey })} />
}

/** The same for the scene. */
export function ShownOutlookTable(props: Omit<OutlookTableProps, 'world'>) {
  const world = useScene((scene) => (standsStill(scene) ? scene.world : null))
  return <OutlookTable {...props} world={world} />
}

function FateKey({ hasUnknown }: { readonly hasUnknown: boolean }) {
  const shown: readonly Fate[] = hasUnknown
    ? ['safe', 'canBeLost', 'unknown']
    : ['safe', 'canBeLost']
  return (
    <p className={styles.legend}>
      {shown.map((fate) => (
        <span key={fate}>
          <i className={styles.fate} data-fate={fate} /> {fateWords[fate]}
        </span>
      ))}
    </p>
  )
}
