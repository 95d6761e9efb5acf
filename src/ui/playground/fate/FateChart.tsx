import { useEffect, useRef, useState, type ReactNode } from 'react'

import { grouped } from '../../../core/explain/words'
import { shownBranch } from '../../../playground/store/debug-store'
import { useShown } from '../../actions/playback/use-shown'
import { followCluster } from '../../parts/follow-cluster'
import { TermChip } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText, useRequest } from '../../parts/use-request'
import styles from './Fate.module.css'
import {
  lossName,
  openFateSampler,
  type FateSampler,
  type Sample,
  type Samples,
} from './fate-sampler'
import { answerWords, caveatWords, futuresIn, sampleFor, tallyWords } from './fate-words'
import type { TrackedEntry } from './moments'

interface FateChartProps {
  readonly tracked: TrackedEntry
  /** The position of an event, from 0 to 1 where it is visible. */
  readonly scale: (event: number) => number
  /** The last event to draw. */
  readonly last: number
  /** Waits for the futures of the shown event, instead of answering from an earlier one. */
  readonly isExact?: boolean
  readonly onPick?: (event: number) => void
  /** More buttons. */
  readonly children?: ReactNode
}

/** The answer for the shown moment, above a bar for each sampled one. */
export function FateChart({
  tracked,
  scale,
  last,
  isExact = false,
  onPick,
  children,
}: FateChartProps) {
  const { index, term } = tracked.entry
  const fate = useFate(tracked)
  const { event } = useShown(100)
  const samples = fate.samples?.filter((sample) => sample.event <= last) ?? []
  const shown = sampleFor(samples, event, isExact)
  const end = isExact && shown === undefined ? last : last + 1
  const shares = samples.flatMap(({ tally }) => tally?.survived ?? [])
  const clamped = (at: number) => Math.min(1, Math.max(0, scale(at)))
  return (
    <section className={styles.fate} aria-label="Fate of the entry">
      <div className={styles.layout}>
        <p className={styles.answer} role={fate.problem === null ? undefined : 'alert'}>
          {fate.problem ?? (
            <>
              Entry {index} of <TermChip term={term} />{' '}
              <b>
                {answerWords(
                  fate.isPreview && shown === undefined ? null : fate.samples,
                  event,
                  isExact,
                )}
              </b>
            </>
          )}
        </p>
        <p className={styles.caveat}>{caveatWords(samples)}</p>
        <div className={styles.buttons}>
          <LossButton tracked={tracked} fate={fate} sample={shown} />
          {children}
        </div>
        <div
          className={styles.bars}
          role="img"
          aria-label={`Futures that keep it, moment by moment: ${shares.join(', ')}`}
        >
          {fate.isPreview && <p className={styles.caveat}>Running the other moments…</p>}
          {!fate.isPreview &&
            samples.map((sample, i) => (
              <Bar
                key={sample.event}
                sample={sample}
                from={clamped(sample.event - 0.5)}
                to={clamped((samples[i + 1]?.event ?? end) - 0.5)}
                isShown={sample === shown}
                onPick={onPick}
              />
            ))}
        </div>
      </div>
    </section>
  )
}

interface BarProps {
  readonly sample: Sample
  readonly from: number
  readonly to: number
  readonly isShown: boolean
  readonly onPick: FateChartProps['onPick']
}

function Bar({ sample: { event, tally }, from, to, isShown, onPick }: BarProps) {
  if (tally === null || to <= from) return null
  const share = (count: number) => `${Math.round((100 * count) / futuresIn(tally))}%`
  return (
    <div
      className={styles.bar}
      style={{ left: `${from * 100}%`, width: `${(to - from) * 100}%` }}
      title={`Event ${grouped(event)}: ${tallyWords(tally)}`}
      data-shown={isShown}
      onClick={() => onPick?.(event)}
    >
      <span>{share(tally.survived)}</span>
      <i data-outcome="lost" style={{ height: share(tally.lost) }} />
      <i data-outcome="undecided" style={{ height: share(tally.undecided) }} />
      <i data-outcome="survived" style={{ height: share(tally.survived) }} />
    </div>
  )
}

interface LossButtonProps {
  readonly tracked: TrackedEntry
  readonly fate: Fate
  readonly sample: Sample | undefined
}

/** Leads into a losing future, and back. It is one button, so that it keeps the focus. */
function LossButton({ tracked, fate, sample }: LossButtonProps) {
  const { cluster, debugStore } = useStores()
  const { run } = useRequest('notice')
  const origin = useFrameStore(debugStore, (state) => {
    const { name, parent } = shownBranch(state)
    return name.startsWith(lossName(tracked)) ? parent : null
  })
  const seed = sample?.tally?.losingSeed ?? null
  async function go(): Promise<void> {
    if (origin !== null) await cluster.goTo(origin.event, origin.branch)
    else if (sample !== undefined && seed !== null) await fate.openLoss(sample.event, seed)
  }
  return (
    <button
      type="button"
      className="btn"
      aria-disabled={origin === null && seed === null}
      onClick={() => run(go)}
    >
      {origin === null ? 'Show a loss' : 'Leave this future'}
    </button>
  )
}

interface Fate {
  /** Null until the first futures of the shown branch have run. */
  readonly samples: readonly Sample[] | null
  readonly isPreview: boolean
  readonly problem: string | null
  readonly openLoss: (event: number, seed: number) => Promise<void>
}

const throttleMs = 200

/** Keeps the samples up to date with the shown branch. The workers end with the component. */
function useFate(tracked: TrackedEntry): Fate {
  const { cluster, debugStore } = useStores()
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const current = useRef<FateSampler>(null)
  const [result, setResult] = useState<Samples | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => {
    const sampler = (current.current = openFateSampler(cluster, tracked))
    const preview = (first: Samples) =>
      setResult((old) => (old?.branch === first.branch ? old : first))
    const sample = () => sampler.sample(preview).catch(problemText)
    const stop = followCluster(cluster, throttleMs, sample, (next) => {
      setProblem(typeof next === 'string' ? next : null)
      setResult(typeof next === 'string' ? null : next)
    })
    return () => {
      stop()
      sampler.close()
    }
  }, [cluster, tracked])
  return {
    samples: result?.branch === shown ? result.samples : null,
    isPreview: result?.isPreview === true,
    problem,
    openLoss: async (event, seed) => current.current?.openLoss(shown, event, seed),
  }
}
