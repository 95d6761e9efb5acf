import { useState } from 'react'

import { Region, lazy } from '../../parts/Region'
import styles from './Scenario.module.css'

const ScenarioLanguage = lazy(async () => (await import('./ScenarioLanguage')).ScenarioLanguage)

/** The description of the scenario language, loaded when it is first opened. */
export function ScenarioHelp() {
  const [wasOpened, setOpened] = useState(false)
  return (
    <details className={styles.help} onToggle={() => setOpened(true)}>
      <summary className="kicker">Scenario language</summary>
      {wasOpened && (
        <Region name="The language" loading={<p>Loading…</p>}>
          <ScenarioLanguage />
        </Region>
      )}
    </details>
  )
}
