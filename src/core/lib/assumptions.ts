/** What a verdict may assume about the recorder. `"complete": true` vouches for all of these. */
export const recorderAssumptions = ['no-missing-lines', 'lines-in-order', 'states-at-once'] as const

/** What the rules assume about the cluster itself. Even a complete trace doesn't prove these. */
const clusterAssumptions = [
  'fixed-voters',
  'disks-survive',
  'never-busy',
  'applies-as-logged',
] as const

/** What a verdict may need beyond the lines that it cites. These are also the words of `assumes` and `vouches`. */
export const assumptions = [...recorderAssumptions, ...clusterAssumptions] as const

/** A history also doesn't tell what its keys held at first, whether a request with a new id is a retry, or what its unread parts mean. */
export type Assumption =
  (typeof assumptions)[number] | 'first-value' | 'no-hidden-retries' | 'unread-is-harmless'

/** What a verdict needs if it concludes from silence: that something did not happen before a line. */
export const wholeAndInOrder: readonly Assumption[] = ['no-missing-lines', 'lines-in-order']

export const isAboutRecorder = (assumption: Assumption): boolean =>
  recorderAssumptions.some((each) => each === assumption)

/** What a verdict takes for granted. */
export interface Assuming {
  readonly assumes?: readonly Assumption[] | undefined
  /** The first hole in the file's numbers, which may or may not mean missing lines: "the ids jump at line 18". */
  readonly hole?: string | undefined
}

/** A headline with what it assumes: "Forbidden, unless lines are missing". */
export function qualify(headline: string, { assumes = [], hole }: Assuming): string {
  const ofLines: string[] = []
  if (assumes.includes('no-missing-lines')) ofLines.push(hole ? `missing (${hole})` : 'missing')
  if (assumes.includes('lines-in-order')) ofLines.push('out of order')
  const exceptions: string[] = []
  if (ofLines.length > 0) exceptions.push(`lines are ${ofLines.join(' or ')}`)
  if (assumes.includes('states-at-once')) exceptions.push('states were not written at once')
  if (assumes.includes('fixed-voters')) exceptions.push('not all servers are voters')
  if (assumes.includes('disks-survive')) exceptions.push('the server has lost its disk')
  if (assumes.includes('never-busy')) exceptions.push('the server was only busy')
  if (assumes.includes('applies-as-logged'))
    exceptions.push('apply lines count or write entries differently from the log')
  if (assumes.includes('first-value')) exceptions.push('the first value was different')
  if (assumes.includes('no-hidden-retries')) exceptions.push('a repeated request was a retry')
  if (assumes.includes('unread-is-harmless')) exceptions.push('an unread part explains it')
  return exceptions.length === 0 ? headline : `${headline}, unless ${exceptions.join(', or ')}`
}
