import { readText, withoutFence } from '../../adapters/decode-text'
import {
  checkHistorySize,
  historyLimits,
  readHistory,
} from '../../../linearizability/history-formats/read-history'
import { explainHistory } from '../../../linearizability/explain-history'
import type { HistoryOperation } from '../../../linearizability/history'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { grouped } from '../../../core/explain/words'
import { CannotJudge } from '../../../core/lib/cannot-judge'
import { emptyMap } from '../../../core/lib/persistent-map'
import { createCachedDecoder, type CachedJson } from './text-cache'

export interface CheckProgress {
  readonly activity: 'Reading' | 'Searching for an order'
  readonly percent: number
}

const decodeOperations = createCachedDecoder<readonly HistoryOperation[]>()

/** What the checker's worker offers. Text crosses to another thread several times as fast as objects. */
export const checkerService = {
  findWrongAnswers: (operations: CachedJson) => findWrongAnswers(decodeOperations(operations)),
  explain: (json: string): string =>
    JSON.stringify(explainHistory({ initial: emptyMap(), ...JSON.parse(json) })),
  async explainFile(
    file: File,
    initial: string | undefined,
    onProgress: (progress: CheckProgress) => void,
  ): Promise<string> {
    function reporter(activity: CheckProgress['activity']): (done: number) => void {
      let reported = -1
      return (done) => {
        const percent = Math.floor(done * 100)
        if (percent !== reported) onProgress({ activity, percent })
        reported = percent
      }
    }
    checkHistorySize(file.size)
    const text = withoutFence(await readText(file, historyLimits.megabytes))
    const history = readHistory(text, { initial, onProgress: reporter('Reading'), checkCount })
    return JSON.stringify(explainHistory(history, reporter('Searching for an order')))
  },
}

/** A worker that runs out of memory may end the whole tab, and its cluster with it. */
function checkCount(operations: number): void {
  const { operationsInPage } = historyLimits
  if (operations > operationsInPage)
    throw new CannotJudge(
      null,
      `This history has more than ${grouped(operationsInPage)} operations, which is the page’s limit. Use the command line: raft-playground check FILE.`,
    )
}
