import { fragmentIn } from '../../../route'
import { readText, readTextStart, withoutFence } from '../../../runtime/adapters/decode-text'
import { RequestError } from '../../../core/lib/request-error'
import { linkInPicture } from '../../../playground/sharing/share-run'
import { kindOfInput, sniffLength, wrongInput } from '../../../input-kind'
import { reasonOf } from '../../../core/lib/reason-of'

interface FileKind {
  readonly kind: 'run' | 'scenario' | 'history' | 'trace'
  /** The fragment, if the file holds a link. */
  readonly link?: string | undefined
}

/** How the page opens a file. The name counts only if the content doesn't tell. Rejects a file that is of no use. */
export async function kindOfFile(file: File): Promise<FileKind> {
  const start = await readTextStart(file, sniffLength).then(withoutFence, refuse)
  const kind = kindOfInput(start)
  if (kind === 'history' || kind === 'trace') return { kind }
  if (kind === 'scenario') return { kind, link: fragmentIn(start) }
  if (kind === 'run') {
    const link = await linkInPicture(file)
    return link === null ? { kind, link: fragmentIn(start) } : { kind: 'scenario', link }
  }
  if (/\.raft(\.txt)?$/i.test(file.name)) return { kind: 'scenario' }
  if (/\.raftrun\.json$/i.test(file.name)) return { kind: 'run' }
  const refusal = wrongInput(kind, [])
  if (refusal !== null) throw new RequestError(refusal)
  if (/\.edn$/i.test(file.name)) return { kind: 'history' }
  // A trace may follow any amount of other output. The end can't be decoded alone: it may begin inside a character.
  const text = await readText(file).catch(refuse)
  return { kind: kindOfInput(text.slice(-sniffLength)) === 'trace' ? 'trace' : 'run' }
}

function refuse(error: unknown): never {
  throw new RequestError(reasonOf(error))
}
