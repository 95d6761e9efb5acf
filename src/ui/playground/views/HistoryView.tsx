import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useReplayWords } from '../../controls/verdicts/Verdicts'
import { useWrongAnswers } from '../../controls/verdicts/use-client-verdict'
import { divergedSentence } from '../../controls/verdicts/verdict-words'
import { useHistory } from '../../picture/history/use-history'
import styles from '../../picture/history/History.module.css'
import { HistoryPanel } from '../../picture/history/HistoryPanel'

/** What the clients of the shown branch asked, and what they were told. */
export function HistoryView() {
  const { debugStore } = useStores()
  const { goTo } = useRequest('notice')
  const moment = useFrameStore(debugStore, (state) => state.moment?.event)
  const [wrong] = useWrongAnswers()
  const isDiverged = useReplayWords().state === 'bad'
  const shown = useHistory('branch')
  if (shown === null) return <p className={styles.view}>Reading the history…</p>
  const { branch, history, bands, range } = shown
  const errorAt = history.operations[history.contradiction.at(-1) ?? -1]?.response?.at
  // The header's check covers the whole branch, also where it is too long for this view.
  const isWrongElsewhere = errorAt === undefined && wrong !== undefined
  const found = history.verdict === 'illegal' ? history.sentence : wrong?.sentence
  const hint = history.operations.length === 0 ? 'Send a command, such as put x=1.' : null
  return (
    <div className={styles.view}>
      <HistoryPanel
        key={branch}
        history={
          isDiverged
            ? {
                ...history,
                verdict: 'unknown',
                sentence: divergedSentence(found),
                orders: [],
                contradiction: [],
              }
            : isWrongElsewhere
              ? { ...history, verdict: 'illegal', sentence: wrong.sentence }
              : history
        }
        bands={bands}
        note={range ?? hint}
        moment={moment}
        errorAt={errorAt ?? wrong?.event}
        onJump={goTo}
      />
    </div>
  )
}
