import { packCode } from './code-transfer'
import { draftKey } from './drafts'
import { openedCode } from './task-code'
import { drafts, tasks } from './tasks'

/** The code that the editor shows at an address, as the `code` field of a link. Null if the address shows no editor. */
export async function packShownCode(
  name: string | null,
  draft: string | null,
): Promise<string | null> {
  const task = tasks.find((each) => each.name === name)
  const all = drafts.store.getState()
  if (task === undefined) return null
  if (draft !== null && !Object.hasOwn(all, draftKey(task.name, draft))) return null
  return packCode(openedCode(task, draft, all).code.text)
}
