import { limitMs, type Election } from '../../../runtime/sim/timing/elections'
import { scaledSvg } from '../../parts/text-scale'
import { useScaledSize } from '../../parts/use-size'
import styles from './Timing.module.css'
import { durationWords, sortedTimes } from './timing-words'

interface TimingChartProps {
  readonly elections: readonly Election[]
  /** The runs with the usual timing, for comparison. */
  readonly usual: readonly Election[]
}

const shortestMs = 30
const ticks = [shortestMs, 100, 300, 1000, 3000, limitMs]
const margin = { left: 42, right: 18, top: 8, bottom: 20 }

/** The share of runs that have a leader, over time on a logarithmic axis. */
export function TimingChart({ elections, usual }: TimingChartProps) {
  const [box, size] = useScaledSize<HTMLDivElement>()
  const { width = 0, height = 0 } = size ?? {}
  const part = (ms: number) =>
    Math.max(0, Math.log(ms / shortestMs) / Math.log(limitMs / shortestMs))
  const x = (ms: number) =>
    Math.round(margin.left + part(ms) * (width - margin.left - margin.right))
  const y = (share: number) => margin.top + (1 - share) * (height - margin.top - margin.bottom)
  function curveOf(runs: readonly Election[]): string {
    if (runs.length === 0) return ''
    // One step for each pixel: the last time in it decides.
    const steps = new Map(sortedTimes(runs).map((ms, i) => [x(ms), y((i + 1) / runs.length)]))
    const path = [...steps].map(([across, up]) => `H${across}V${up.toFixed(1)}`)
    return `M${x(shortestMs)} ${y(0)}${path.join('')}H${x(limitMs)}`
  }
  const curve = curveOf(elections)
  return (
    <div ref={box} className={styles.chart}>
      {width > 0 && (
        <svg {...scaledSvg(width, height)} aria-hidden="true">
          {ticks.map((ms) => (
            <g key={ms}>
              <line x1={x(ms)} x2={x(ms)} y1={y(0)} y2={y(1)} />
              <text x={x(ms)} y={height - 4} textAnchor="middle">
                {durationWords(ms)}
              </text>
            </g>
          ))}
          {[0, 0.5, 1].map((share) => (
            <g key={share}>
              <line x1={x(shortestMs)} x2={x(limitMs)} y1={y(share)} y2={y(share)} />
              <text x={margin.left - 5} y={y(share) + 3} textAnchor="end">
                {share * 100}%
              </text>
            </g>
          ))}
          <path className={styles.area} d={curve && `${curve}V${y(0)}Z`} />
          <path className={styles.usual} d={curveOf(usual)} />
          <path className={styles.curve} d={curve} />
        </svg>
      )}
    </div>
  )
}
