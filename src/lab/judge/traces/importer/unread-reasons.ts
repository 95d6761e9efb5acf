import { printable } from '../../../../core/lib/printable'
import { label } from '../rules/citations'
import type { Knowledge } from '../rules/knowledge'
import type { Finding } from '../verdict'
import { contentOf, placeholder } from './draft-mapping'
import { integer, isFilled, type Leaf } from './fields'
import type { ImportedSend } from './imported-event'
import { mappedNames, type Mapping } from './mapping'
import { fieldsOfKey, normalize } from './spellings'

/** The names of a reply's numbers that tell the leader where to continue, or that echo its request. */
const hintName =
  /term$|epoch|index|idx|len(gth)?$|next|last|first|hint|commit|applied|entries|^log|^(me|round|seq)$/
/** Words in a refusal that mean that the log does not match. */
const mismatchWords = /conflict|match|inconsisten|prev|missing|short|behind/

/** Doubts that a server has lost an entry, if its refusal has a field that is not read and may give another reason. */
export function doubtReason(
  { sent, body }: ImportedSend,
  findings: readonly Finding[],
  run: Knowledge,
  mapping: Mapping,
): void {
  if (!findings.some(({ assumes }) => assumes.includes('never-busy'))) return
  const mapped = [...mapping.fields.keys()].flatMap((field) => mappedNames(field, mapping))
  const isRead = ({ key, path }: Leaf): boolean =>
    fieldsOfKey(key).length > 0 || mapped.some((name) => normalize(name) === normalize(path))
  const reasons = contentOf(body).filter((leaf) => !isRead(leaf) && mayBeReason(leaf))
  const [first] = reasons
  if (first === undefined) return
  const shown = reasons.map(
    ({ path, value }) => `${printable(path, 60)}=${printable(JSON.stringify(value), 60)}`,
  )
  const field = placeholder(reasons)
  run.report.doubt('unread-reason', {
    text: `${label(sent.src)} refuses a request that fits its log, but these fields of the reply are not read: ${shown.join(', ')}. If one says that the server is busy or has another reason, name it under "busy" in a mapping. If a refusal always means that the log does not match, write "busy": null there.`,
    undermines: 'never-busy',
    allowsPass: true,
    draft: { busy: first.value === true ? field : { field, yes: first.value } },
  })
}

function mayBeReason({ key, value }: Leaf): boolean {
  if (!isFilled(value) || Array.isArray(value)) return false
  if (integer(value) !== null) return !hintName.test(key) && !mismatchWords.test(key)
  return !mismatchWords.test(typeof value === 'string' ? normalize(value) : key)
}
