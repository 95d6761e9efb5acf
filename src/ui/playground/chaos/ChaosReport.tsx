import { useEffect, useRef } from 'react'

import type { ChaosProgress, ChaosResult } from '../../../playground/chaos/report'
import { fileNameOf, writeRunFile } from '../../../runtime/recording/run-file'
import { inSlices } from '../../../runtime/recording/in-slices'
import { eventAt } from '../../../playground/story/timeline/milestones'
import { count, grouped } from '../../../core/explain/words'
import { chaosStoreOf, showFailure } from '../../../playground/store/chaos-store'
import { shownBranch } from '../../../playground/store/debug-store'
import controls from '../../parts/Controls.module.css'
import { CopyLink } from '../../parts/CopyLink'
import { Icon } from '../../parts/Icon'
import { Problem } from '../../parts/Problem'
import { saveFile } from '../../parts/files/save-file'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import { sharedFrom, shownNow } from '../sharing/shared-from'
import styles from './Chaos.module.css'

/** What chaos is doing, or its verdict. */
export function ChaosReport({ report }: { readonly report: ChaosProgress | ChaosResult }) {
  const card = useRef<HTMLDivElement>(null)
  const verdict = 'verdict' in report ? report.verdict : null
  useEffect(() => {
    card.current?.scrollIntoView({ block: 'nearest' })
  }, [verdict])
  return (
    <div ref={card} className={styles.report} data-verdict={verdict}>
      {'verdict' in report ? <Result result={report} /> : <Progress progress={report} />}
    </div>
  )
}

/** The same in one paragraph, for Present, while the branch of the chaos run is shown. */
export function ChaosSummary() {
  const { cluster, debugStore } = useStores()
  const report = useFrameStore(chaosStoreOf(cluster), (state) => state.report)
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const isShown = report !== null && [shown, ''].includes(report.branch)
  const result = isShown && 'verdict' in report ? report : null
  useSpoken(result === null ? '' : spokenResult(result))
  if (!isShown) return null
  return (
    <p className={styles.summary} data-verdict={result?.verdict} data-testid="chaos-summary">
      {'verdict' in report ? (
        <>
          <b>
            <Icon name={icons[report.verdict]} /> Chaos: {titles[report.verdict]}.
          </b>{' '}
          {report.reason}
        </>
      ) : (
        `Chaos: ${report.faults.length} of ${count(report.plannedFaults, 'fault')}`
      )}
    </p>
  )
}

function spokenResult({ verdict, reason }: ChaosResult): string {
  return `Chaos: ${titles[verdict]}. ${reason}`
}

function Progress({ progress }: { readonly progress: ChaosProgress }) {
  const { clusterStore, debugStore } = useStores()
  const isPast = useFrameStore(debugStore, ({ moment }) => moment !== null)
  const isPaused = useFrameStore(clusterStore, ({ world }) => world?.perMille === 0)
  const { phase, faults, plannedFaults, acknowledged } = progress
  const doing = {
    starting: 'Starting a new cluster',
    fault: faults.at(-1)?.text,
    calm: 'Recovering',
    healing: 'Healing and checking',
  }[phase]
  return (
    <>
      <p className={styles.title}>
        {doing}{' '}
        <span>
          {faults.length} of {plannedFaults}
        </span>
      </p>
      <progress aria-label="Faults" value={faults.length} max={plannedFaults} />
      <p className={controls.say}>
        {isPast
          ? 'Waits until you are back in the live run.'
          : isPaused
            ? 'Waits while time is paused.'
            : `${grouped(acknowledged)} commands done.`}
      </p>
      <p className={controls.say}>Your own cluster is kept as it was.</p>
    </>
  )
}

const titles = { pass: 'Passed', fail: 'Failed', unknown: 'Not known' } as const
const icons = { pass: 'ok', fail: 'bad', unknown: 'warn' } as const

function Result({ result }: { readonly result: ChaosResult }) {
  const stores = useStores()
  const { run, problem } = useRequest()
  const { verdict, reason, seed, link, sent, acknowledged, faults } = result
  useSpoken(spokenResult(result))
  const goToTime = (ms: number) =>
    stores.cluster.goTo(eventAt(shownBranch(stores.cluster.state()).timeline, ms * 1000))
  const download = async () => {
    const shown = shownNow(stores)
    if (shown === null) return
    const parts = await inSlices(writeRunFile(await sharedFrom(stores, shown, 'branch')))
    saveFile(new Blob(parts, { type: 'application/json' }), fileNameOf(shown.header))
  }
  return (
    <>
      <p className={styles.title}>
        <Icon name={icons[verdict]} /> {titles[verdict]} <span>seed {seed}</span>
      </p>
      <p>{reason}</p>
      <details className={`${controls.fold} ${styles.faults}`}>
        <summary>
          {count(faults.length, 'fault')}, {grouped(acknowledged)} of {grouped(sent)} commands done
        </summary>
        {faults.map(({ fromMs, toMs, text, latencyMs }) => (
          <button
            key={fromMs}
            type="button"
            className="row-button"
            title="Go to this fault. The time is the longest that a command waited."
            onClick={() => run(() => goToTime((fromMs + toMs) / 2))}
          >
            {text} <span>{grouped(latencyMs)} ms</span>
          </button>
        ))}
      </details>
      <div className={controls.row}>
        {result.event !== null && (
          <button
            type="button"
            className={controls.small}
            onClick={() => run(() => showFailure(stores.cluster, result))}
          >
            Show the failure
          </button>
        )}
        <CopyLink link={link} className={controls.small} attempt={run} />
        <button type="button" className={controls.small} onClick={() => run(download)}>
          Download run
        </button>
      </div>
      <p className={controls.say}>
        The link runs these faults again, with new timing. The file has this exact run.
      </p>
      <Problem text={problem} />
    </>
  )
}
