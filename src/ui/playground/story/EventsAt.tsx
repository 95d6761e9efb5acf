import { peerName } from '../../../core/explain/words'
import { lookAtEvent, type Selection } from '../../../playground/store/selection-store'
import panel from '../../parts/Panel.module.css'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useRequest } from '../../parts/use-request'
import { EventList } from './EventList'
import { eventRows, isAbout } from './event-rows'

const most = 12

/** The latest events of the selected server, client, link, message or entry. */
export function EventsAt({ selection }: { readonly selection: Selection }) {
  const { cluster, clusterStore, viewStore } = useStores()
  const { run } = useRequest('notice')
  const show = (event: number) => cluster.goTo(event).then(() => lookAtEvent(viewStore, event))
  const rows = useDataStore(
    clusterStore,
    ({ recent }) => eventRows(recent, isAbout(selection), most),
    250,
  )
  if (selection.type === 'message' || selection.type === 'event') return null
  return (
    <Section title={`Events ${placeOf(selection)}`}>
      {rows.length === 0 ? (
        <p className={panel.note}>None recently.</p>
      ) : (
        <EventList
          rows={rows}
          isOfOne={selection.type === 'server' || selection.type === 'client'}
          onChoose={(event) => run(() => show(event))}
        />
      )}
    </Section>
  )
}

function placeOf(selection: Exclude<Selection, { readonly type: 'message' | 'event' }>): string {
  switch (selection.type) {
    case 'server':
      return `at ${selection.server}`
    case 'client':
      return `at ${peerName(selection.client)}`
    case 'link':
      return `on ${peerName(selection.a)}–${peerName(selection.b)}`
    case 'entry':
      return `at index ${selection.index}`
  }
}
