import { countThrough, between } from '../../../playground/story/timeline/event-list'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { slice, type List } from '../../../core/lib/persistent-list'
import type { Band } from '../scene/run-reader'

/** The leaders and faults between two events. */
export function bandsOf({ lanes, cuts, marks }: Timeline, from: number, until: number): Band[] {
  function spans<T extends { readonly event: number }>(list: List<T>) {
    const first = Math.max(0, countThrough(list, from) - 1)
    return slice(list, first, countThrough(list, until)).map((item, i, all) => ({
      item,
      isFirst: first + i === 0,
      start: item.event <= from ? -Infinity : item.event,
      end: all[i + 1]?.event ?? Infinity,
    }))
  }
  const bands: Band[] = []
  for (const [server, lane] of Object.entries(lanes))
    for (const { item, isFirst, start, end } of spans(lane)) {
      const { role, term } = item
      if (role === 'leader') bands.push({ label: `${server}, term ${term}`, term, start, end })
      // Every server is down before its first start.
      if (role === 'down' && !isFirst)
        bands.push({ label: `${server} down`, term: null, start, end })
    }
  for (const { item, start, end } of spans(cuts))
    if (item.links.length > 0) bands.push({ label: cutLabel(item.links), term: null, start, end })
  for (const mark of between(marks, from + 1, until))
    if (
      mark.type === 'note' &&
      (mark.kind === 'freeze' || mark.kind === 'thaw' || mark.kind === 'clock')
    )
      bands.push({ label: mark.text, term: null, start: mark.event, end: mark.event })
  return bands
}

function cutLabel(links: readonly string[]): string {
  const ends = links.map((link) => link.split('>'))
  const common = ends[0]?.filter((id) => ends.every((pair) => pair.includes(id))) ?? []
  if (common.length === 2) return `${common.join(links.length === 1 ? '→' : '–')} cut`
  return common.length === 1 ? `links of ${common[0]} cut` : 'links cut'
}
