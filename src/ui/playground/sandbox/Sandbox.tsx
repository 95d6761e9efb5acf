import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { CommandBar } from '../../controls/command-bar/CommandBar'
import { ChaosSection } from '../chaos/ChaosSection'
import styles from '../../parts/Controls.module.css'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { PictureKey } from '../../picture/stage/PictureKey'
import { Fold } from './Fold'
import { LoadSection } from './LoadSection'
import { MembersSection } from './MembersSection'
import { LossSection, NetworkSection } from './NetworkSection'
import { PartitionSection, SideChooser } from './PartitionSection'
import { CrashButtons, ServersSection } from './ServersSection'
import { SettingsSection } from './SettingsSection'

/** The Sandbox panel: the four main actions, and below them everything else, folded. */
export function Controls() {
  const { cluster, debugStore } = useStores()
  const own = useFrameStore(debugStore, (state) => state.own)
  const hasChaos = useFrameStore(chaosStoreOf(cluster), ({ report }) => report !== null)
  return (
    <div className={styles.controls}>
      <h2 className="vh">Controls</h2>
      <div className={styles.main}>
        <Section title="Send a command">
          <CommandBar isInPanel />
        </Section>
        <ServersSection />
        <PartitionSection />
        <LossSection />
      </div>
      <Fold id="faults" title="More faults" note="chaos, delay, sides" isWanted={hasChaos}>
        <ChaosSection />
        <CrashButtons />
        <SideChooser />
        <NetworkSection />
      </Fold>
      <SettingsSection>
        <MembersSection />
        {/* A new cluster begins without load. */}
        <LoadSection key={own} />
      </SettingsSection>
      <div className={styles.legend}>
        <PictureKey />
      </div>
    </div>
  )
}
