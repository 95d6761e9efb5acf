import { formatLink, queryOf } from '../../route'
import { serverOfRow, type Board } from './board'

/**
 * `#/board?logs=1,1,4;1,3;;2`, and only where they are needed `&first=10`, `&terms=5,,4,`, `&votes=S2,,,` and
 * `&crashed=S1,S3`. Terms and votes are in the order of the servers.
 */
export function boardLink({ first, rows }: Board): string {
  const fields = [`logs=${rows.map(({ log }) => log.join(',')).join(';')}`]
  const add = (name: string, values: readonly (string | number | null)[]): void => {
    const given = values.slice(0, values.findLastIndex((value) => value !== null) + 1)
    if (given.length > 0) fields.push(`${name}=${given.join(',')}`)
  }
  if (first > 1) add('first', [first])
  add(
    'terms',
    rows.map(({ term }) => term),
  )
  add(
    'votes',
    rows.map(({ vote }) => vote),
  )
  add(
    'crashed',
    rows.flatMap(({ isDown }, row) => (isDown ? [serverOfRow(row)] : [])),
  )
  return formatLink('board', fields.join('&'))
}

/**
 * The board of an address as text, with each word as it was typed, so that `parseBoard` finds the mistakes and the
 * editor can show them. Null if the address has no logs.
 */
export function boardTextIn(link: string): string | null {
  const query = queryOf(link)
  const logs = query.get('logs')
  if (logs === null) return null
  const listIn = (name: string): readonly string[] => query.get(name)?.split(/[,;]/u) ?? []
  const [terms, votes] = [listIn('terms'), listIn('votes')]
  const crashed = listIn('crashed').map((name) => name.trim().toUpperCase())
  const lines = logs.split(';').map((log, row) => {
    const server = serverOfRow(row)
    // An empty cell stays visible, so that it is refused as a hole.
    const entries = /(?:^|,) *,/u.test(log) ? log : log.replaceAll(',', ' ')
    const words = [log.includes(':') ? '' : `${server}:`, entries.trim()]
    if (terms[row]) words.push(`term=${terms[row]}`)
    if (votes[row]) words.push(`vote=${votes[row]}`)
    if (crashed.includes(server)) words.push('crashed')
    return words.filter((word) => word !== '').join(' ')
  })
  const first = query.get('first')
  return [...(first === null ? [] : [`index: ${first}`]), ...lines].join('\n')
}
