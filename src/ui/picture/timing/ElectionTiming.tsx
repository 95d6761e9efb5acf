import { useId, useMemo, useState } from 'react'

import { grouped } from '../../../core/explain/words'
import type { Timing } from '../../../runtime/sim/timing/elections'
import { Problem } from '../../parts/Problem'
import { useScene } from '../scene/SceneProvider'
import styles from './Timing.module.css'
import { TimingChart } from './TimingChart'
import { medianWords, runsWords, timingWords } from './timing-words'
import { useElections } from './use-elections'

const usualTiming: Timing = { timeoutMin: 150, timeoutMax: 300, delay: 15 }

const stops = {
  shortest: [20, 30, 50, 75, 100, 150, 200, 300, 500, 750, 1000, 1500, 2000],
  spread: [0, 5, 10, 15, 25, 50, 75, 100, 150, 200, 300, 500, 750, 1000, 1500, 2000],
  delay: [1, 2, 5, 10, 15, 25, 50, 75, 100, 150, 200, 300, 400],
}

/** How long elections take over many runs, with sliders. They begin at the election timeouts of the shown cluster. */
export function ElectionTiming() {
  const min = useScene(({ world }) => world?.options.electionTimeoutMin)
  const max = useScene(({ world }) => world?.options.electionTimeoutMax)
  if (min === undefined || max === undefined) return null
  return <Experiment key={`${min} ${max}`} min={min / 1000} max={max / 1000} />
}

function Experiment({ min, max }: { readonly min: number; readonly max: number }) {
  const [timeoutMin, setTimeoutMin] = useState(min)
  const [spread, setSpread] = useState(Math.max(0, max - min))
  const [delay, setDelay] = useState(usualTiming.delay)
  const timing = useMemo(
    () => ({ timeoutMin, timeoutMax: timeoutMin + spread, delay }),
    [timeoutMin, spread, delay],
  )
  const sample = useElections(timing)
  const usual = useElections(usualTiming)
  const { elections = [], problem = null } = sample ?? {}
  const isBusy = sample?.timing !== timing || !sample.isComplete || usual?.isComplete !== true
  const shown = timingWords(sample?.timing ?? timing)
  const isUsual = shown === timingWords(usualTiming)
  return (
    <section className={styles.box} aria-label="How long elections take" data-timing>
      <div className={styles.layout}>
        <div className={styles.sliders}>
          <Slider
            label="Shortest timeout"
            stops={stops.shortest}
            value={timeoutMin}
            onChange={setTimeoutMin}
          />
          <Slider
            label="Random extra, up to"
            stops={stops.spread}
            value={spread}
            onChange={setSpread}
          />
          <Slider label="Message delay" stops={stops.delay} value={delay} onChange={setDelay} />
          <p>
            In each run, the leader of five servers sends a heartbeat and crashes. Delays vary by a
            third.
          </p>
        </div>
        <div className={styles.result} role="status" aria-busy={isBusy}>
          <Problem text={problem} />
          <b>
            {elections.length > 0
              ? medianWords(elections)
              : problem === null && 'Running elections…'}
          </b>
          <p>{elections.length > 0 && runsWords(elections)}</p>
        </div>
        <TimingChart elections={elections} usual={isUsual ? [] : (usual?.elections ?? [])} />
        <p className={styles.key}>
          <span>Runs with a leader, by time since the crash:</span>
          <span data-curve="shown">{shown}</span>
          {!isUsual && <span data-curve="usual">{timingWords(usualTiming)}</span>}
        </p>
      </div>
    </section>
  )
}

interface SliderProps {
  readonly label: string
  /** The values that it offers, in milliseconds, beside the one that it begins with. */
  readonly stops: readonly number[]
  readonly value: number
  readonly onChange: (value: number) => void
}

function Slider({ label, stops: offered, value, onChange }: SliderProps) {
  const id = useId()
  const [values] = useState(() => [...new Set([...offered, value])].toSorted((a, b) => a - b))
  return (
    <div className={styles.slider}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="range"
        max={values.length - 1}
        value={values.indexOf(value)}
        aria-valuetext={`${value} ms`}
        onChange={({ target }) => onChange(values[target.valueAsNumber] ?? value)}
      />
      <b aria-hidden="true">{grouped(value)} ms</b>
    </div>
  )
}
