import type { ChaosProgress, ChaosSample } from '../../../playground/chaos/report'
import { grouped } from '../../../core/explain/words'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'
import styles from './Chaos.module.css'

/** In pixels: the height of the chart and of the faults' names, and the width of a letter. */
const height = 52
const top = 16
const letter = 6.3

/** Commits a second as bars and latency as a line, in front of a band for each fault. */
export function ChaosChart({ samples, faults }: Pick<ChaosProgress, 'samples' | 'faults'>) {
  const [figure, size] = useSize<HTMLElement>()
  const width = size?.width ?? 0
  const pastMs = useFrameStore(useStores().debugStore, ({ moment }) =>
    moment === null ? null : moment.world.at / 1000,
  )
  const startMs = samples[0]?.fromMs ?? 0
  const endMs = samples.at(-1)?.toMs ?? 0
  const x = (ms: number) => (width * (Math.min(ms, endMs) - startMs)) / (endMs - startMs || 1)
  const y = (value: number, max: number) => height - 1 - (value / (max || 1)) * (height - top - 2)
  const maxRate = Math.max(0, ...samples.map((each) => each.commitsPerSecond))
  const maxLatency = Math.max(0, ...samples.map((each) => each.latencyMs ?? 0))
  const bar = ({ fromMs, toMs, commitsPerSecond }: ChaosSample) =>
    `M${x(fromMs)} ${height}V${y(commitsPerSecond, maxRate)}H${Math.max(x(fromMs) + 1, x(toMs) - 1)}V${height}z`
  const point = ({ fromMs, toMs, latencyMs }: ChaosSample) =>
    latencyMs === null ? '' : `${x((fromMs + toMs) / 2)},${y(latencyMs, maxLatency)}`
  const at = pastMs === null ? undefined : samples.find(({ toMs }) => toMs > pastMs)
  const upTo = at === undefined ? 'up to ' : ''
  return (
    <figure ref={figure} className={styles.chart}>
      <figcaption>
        <span data-series="commits">
          {upTo}
          {at?.commitsPerSecond ?? maxRate} commits/s
        </span>{' '}
        <span data-series="latency">
          latency {upTo}
          {at?.latencyMs === null ? '?' : grouped(at?.latencyMs ?? maxLatency)} ms
        </span>
      </figcaption>
      <svg height={height} aria-hidden="true">
        {faults.map(({ fromMs, toMs, kind, text }, i) => {
          const room = x(faults[i + 1]?.fromMs ?? Infinity) - x(fromMs)
          const fits = (name: string) => name.length * letter < room
          return (
            <g key={fromMs} transform={`translate(${x(fromMs)} 0)`}>
              <title>{text}</title>
              <rect width={Math.max(2, x(toMs) - x(fromMs))} height={height} />
              <text x="2" y="12">
                {[text, kind].find(fits)}
              </text>
            </g>
          )
        })}
        <path d={samples.map(bar).join('')} />
        <polyline points={samples.map(point).join(' ')} />
        {pastMs !== null && <line x1={x(pastMs)} x2={x(pastMs)} y2={height} />}
      </svg>
    </figure>
  )
}
