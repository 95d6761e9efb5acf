import { Fragment } from 'react'

import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { boardActions } from '../../actions/board-actions'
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

const faultMenus: readonly MenuName[] = ['Crash', 'Partition', 'Drop']

/** The row of tools below the stage: the command line, a short menu for each kind of fault, and *Edit logs*. */
export function Tools() {
  const { perform } = usePerform('notice')
  const editLogs = offerOf(boardActions.editLogs, useToolSubject())
  const menu = (name: MenuName) => (
    <MenuButton key={name} name={name}>
      <Items name={name} perform={perform} />
    </MenuButton>
  )
  return (
    <div className={styles.tools} role="group" aria-label="Tools">
      <CommandBar />
      <div className={styles.menus}>
        {faultMenus.map(menu)}
        <ActionButton className={styles.edit} offer={editLogs} perform={perform} />
        {menu('More')}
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
