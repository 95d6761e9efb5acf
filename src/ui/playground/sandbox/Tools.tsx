import { Fragment } from 'react'

import { isTimePaused } from '../../actions/paused'
import { useToolSubject } from '../../actions/tool-actions'
import { usePerform, type Perform } from '../../actions/use-perform'
import { CommandBar } from '../../controls/command-bar/CommandBar'
import { MenuButton, MenuItem } from '../../parts/menu/MenuButton'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../../picture/logs/log-view'
import { toolMenus, type MenuName } from './tool-menus'
import styles from './Tools.module.css'

const menuNames: readonly MenuName[] = ['Crash', 'Partition', 'Drop', 'More']

/** The row of tools below the stage: the command line, and a short menu for each kind of fault. */
export function Tools() {
  const { perform } = usePerform('notice')
  return (
    <div className={styles.tools} role="group" aria-label="Tools">
      <CommandBar />
      <div className={styles.menus}>
        {menuNames.map((name) => (
          <MenuButton key={name} name={name}>
            <Items name={name} perform={perform} />
          </MenuButton>
        ))}
      </div>
    </div>
  )
}

function Items({ name, perform }: { readonly name: MenuName; readonly perform: Perform }) {
  const { clusterStore, viewStore } = useStores()
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  const subject = {
    isPaused: useFrameStore(clusterStore, isTimePaused),
    ...useToolSubject(),
    isPresenting: useFrameStore(viewStore, ({ route }) => route.isPresenting),
    selection: useFrameStore(viewStore, ({ selection }) => selection),
  }
  if (world === null) return null
  return toolMenus[name]({ ...subject, world }).map((group, place) => (
    <Fragment key={place}>
      {place > 0 && <hr />}
      {group.map(({ offer, note, isChosen }, row) => (
        <MenuItem
          key={row}
          label={offer.label}
          note={note}
          hint={offer.hint}
          whyNot={offer.whyNot}
          isChosen={isChosen}
          onChoose={() => perform(offer)}
        />
      ))}
    </Fragment>
  ))
}
