import type { ComponentType } from 'react'
import { useStore } from 'zustand'

import { ruleNames } from '../../../../core/raft/rule-table'
import type { SettingsTab } from '../../../../playground/store/selection-store'
import { KeptLine } from '../../../controls/time/KeptLine'
import controls from '../../../parts/Controls.module.css'
import { dialogOf } from '../../../parts/Dialog'
import { TabPanel, Tabs } from '../../../parts/Tabs'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { LoadSection } from './LoadSection'
import { NetworkSection } from './NetworkSection'
import { OptionList } from './OptionList'
import { Presets } from './Presets'
import { RuleList } from './RuleList'
import styles from './Settings.module.css'

/** Everything that can be set for a cluster: the presets, and below them a tab for each part. */
export const SettingsDialog = dialogOf('Settings', SettingsForm)

const panels: Readonly<Record<SettingsTab, ComponentType>> = {
  options: OptionList,
  rules: RuleList,
  network: NetworkSection,
  load: LoadSection,
  storage: StorageNote,
}

function SettingsForm() {
  const { clusterStore, viewStore } = useStores()
  const tab = useStore(viewStore, (state) => state.settingsTab)
  const rulesOff = useFrameStore(clusterStore, ({ world }) =>
    world === null ? 0 : ruleNames.filter((name) => !world.rules[name]).length,
  )
  const Panel = panels[tab]
  return (
    <>
      <Presets />
      <Tabs<SettingsTab>
        name="settings"
        label="Settings"
        className={styles.tabs}
        tabs={[
          { id: 'options', words: 'Options' },
          // A preset leaves the rules alone, so the user must see from any tab that one is off.
          { id: 'rules', words: rulesOff === 0 ? 'Rules' : `Rules (${rulesOff} off)` },
          { id: 'network', words: 'Network' },
          { id: 'load', words: 'Load' },
          { id: 'storage', words: 'Storage' },
        ]}
        chosen={tab}
        onChoose={(settingsTab) => viewStore.setState({ settingsTab })}
      />
      <TabPanel name="settings" chosen={tab}>
        <Panel />
      </TabPanel>
    </>
  )
}

/** Where the cluster is stored, and how much of its past is kept. */
function StorageNote() {
  const { clusterStore } = useStores()
  const storage = useFrameStore(clusterStore, (state) => state.storage)
  return (
    <>
      {storage === 'memory' ? (
        <p className={controls.warn}>
          ! This browser provides no database, so the disks are only in memory. They survive
          crashes, but not a reload.
        </p>
      ) : (
        <p className={controls.say}>
          Each server has its own IndexedDB database, so your cluster survives a reload.
        </p>
      )}
      <KeptLine />
    </>
  )
}
