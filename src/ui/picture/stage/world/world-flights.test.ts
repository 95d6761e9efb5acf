import { expect, it } from 'vitest'

import { played } from '../../../../deck/testing/played'
import { drawnFlights } from '../../layout/detail'
import { noteFirstLooks } from './world-flights'

it('no more words fly than there are servers, besides those of an election', async () => {
  const { world } = await played(`cluster S1 S2 S3
timeout S1
settle
put A x=1 @S1
put B x=2 @S1
put C x=3 @S1
timeout S2`)
  const flights = drawnFlights(world, 0)
  const first = new Map()
  noteFirstLooks(first, flights, world)
  const looksOf = (type: string) =>
    flights.filter(({ message }) => message.type === type).map(({ id }) => first.get(id))
  expect(looksOf('AppendEntries').join(' ')).toBe('word word word crowded crowded crowded')
  expect(looksOf('RequestVote')).toEqual(['word', 'word'])

  // The words of those that have arrived don't pass to messages that are on their way.
  noteFirstLooks(first, flights.slice(3), world)
  expect([...first.values()].slice(0, 3)).toEqual(['crowded', 'crowded', 'crowded'])
})
