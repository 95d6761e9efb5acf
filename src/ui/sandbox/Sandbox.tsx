import { CommandBar } from '../actions/CommandBar'
import { ChaosSection } from '../chaos/ChaosSection'
import styles from '../parts/Controls.module.css'
import { Section } from '../parts/Section'
import { PictureKey } from '../stage/PictureKey'
import { Fold } from './Fold'
import { LoadSection } from './LoadSection'
import { MembersSection } from './MembersSection'
import { LossSection, NetworkSection } from './NetworkSection'
import { PartitionSection, SideChooser } from './PartitionSection'
import { CrashButtons, ServersSection } from './ServersSection'
import { SettingsSection } from './SettingsSection'

/** The Sandbox panel: the four main actions and chaos, and below them everything else, folded. */
export function Controls() {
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
        <ChaosSection />
      </div>
      <Fold title="More faults">
        <CrashButtons />
        <SideChooser />
      </Fold>
      <NetworkSection />
      <LoadSection />
      <MembersSection />
      <SettingsSection />
      <div className={styles.legend}>
        <PictureKey isOnSlide={false} />
      </div>
    </div>
  )
}
