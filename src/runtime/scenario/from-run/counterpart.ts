import { digest } from '../../../core/lib/digest'
import { flightsOf } from '../../../core/world/flight'
import type { InFlight, World } from '../../../core/world/world'

/** The message of another world that says the same on the same link. Of several, the closest, and then the oldest. */
export function counterpartOf(meant: InFlight, world: World): InFlight | undefined {
  const gist = gistOf(meant)
  const alike = flightsOf(world)
    .filter(({ from, to }) => from === meant.from && to === meant.to)
    .filter((flying) => flying.isHeld === meant.isHeld && gistOf(flying) === gist)
  const equal = alike.filter(({ message }) => digest(message) === digest(meant.message))
  return (
    equal.find(({ id }) => id === meant.id) ??
    equal[0] ??
    alike.find((flying) => roundOf(flying) === roundOf(meant)) ??
    alike[0]
  )
}

/** What a message says, without its round, and without the texts of commands and snapshots: a scenario's clients have other names. */
function gistOf({ message }: InFlight): number {
  switch (message.type) {
    case 'AppendEntries':
      return digest({ ...message, entries: message.entries.length, round: 0 })
    case 'InstallSnapshot':
      return digest({ ...message, data: '', checksum: 0, round: 0 })
    case 'InstallSnapshotResponse':
      return digest({ ...message, nextOffset: 0, round: 0 })
    default:
      return digest({ ...message, round: 0 })
  }
}

function roundOf({ message }: InFlight): number {
  return 'round' in message ? message.round : 0
}
