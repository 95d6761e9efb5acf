import * as v from 'valibot'

import { RequestError } from '../../../core/lib/request-error'
import { readText } from '../../../runtime/adapters/decode-text'
import { outcomeSchema } from '../../workshop/reports'
import { fetchFile } from '../../../ui/parts/files/fetch-file'
import { checkedCode } from './code-transfer'
import { draftKey } from './drafts'
import { resultOf, runStore, updateRun } from './runs'
import { drafts } from './tasks'

const servedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ code: v.string(), outcome: outcomeSchema }),
)

/**
 * Loads the code and the failure that `simulate --open` serves, and runs nothing. The failure becomes the result of the
 * draft `draftId`, or else of a separate draft with that code. Returns the draft's id.
 */
export async function loadServedFailure(
  task: string,
  draftId: string | null,
  file: string,
): Promise<string> {
  const text = await fetchFile(file)
    .then(readText)
    .catch(() => null)
  const served = v.safeParse(servedSchema, text)
  if (!served.success || served.output.outcome.type !== 'failed')
    throw new RequestError('This site has no failure at this address. Run simulate --open again.')
  const { outcome } = served.output
  const code = checkedCode(served.output.code)
  const id = draftId ?? drafts.add(task, 'file', code)
  const key = draftKey(task, id)
  if (draftId === null || runStore.getState()[key] === undefined)
    updateRun(key, { result: resultOf(code, outcome), move: null, replay: outcome.schedule })
  return id
}

/** Whether the `code` of an address is a path on this site. Packed code has no slash. */
export function isServed(code: string): boolean {
  return code.startsWith('./')
}
