import { count, peerName } from '../../../core/explain/words'
import { isCut, linkKey, ruleOf } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import { flightsOf } from '../../../core/world/flight'
import type { InFlight, World } from '../../../core/world/world'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { linkActions } from '../../actions/link-actions'
import { usePerform } from '../../actions/use-perform'
import { PanelHead } from '../../parts/PanelHead'
import panel from '../../parts/Panel.module.css'
import { Problem } from '../../parts/Problem'
import { Section } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { usePolled } from '../../parts/use-polled'
import { RuleDials } from '../sandbox/RuleDials'
import { panelRestMs, useSteadyWorld } from './use-steady-world'

/** The link between two peers, with settings for each direction. */
export function LinkPanel({ a, b }: { readonly a: Peer; readonly b: Peer }) {
  const { perform, send, problem } = usePerform()
  const world = useSteadyWorld()
  if (world === null) return null
  const { links } = world
  const cuts = Number(isCut(links, a, b)) + Number(isCut(links, b, a))
  /** The rules of one direction: whether it is cut, and the delay, loss and copies of its messages. */
  const direction = (from: Peer, to: Peer) => {
    const cutOrHeal = offerOf(linkActions.cutOrHealOneWay, { world, a: from, b: to })
    const isOwn = linkKey(from, to) in links.single
    return (
      <Section
        title={`${peerName(from)} → ${peerName(to)}${isOwn ? ', own settings' : ''}`}
        note={<ActionButton className="link" offer={cutOrHeal} perform={perform} />}
      >
        <RuleDials
          rule={ruleOf(links, from, to)}
          onChange={(rule) => send({ type: 'link', which: { type: 'one', from, to }, rule })}
        />
      </Section>
    )
  }
  return (
    <>
      <PanelHead title={`${peerName(a)} – ${peerName(b)}`}>
        <span>{stateByCuts[cuts]}</span>
      </PanelHead>
      <div className={panel.actions}>
        <ActionButton offer={offerOf(linkActions.cutBothWays, { world, a, b })} perform={perform} />
        <ActionButton
          offer={offerOf(linkActions.healBothWays, { world, a, b })}
          perform={perform}
        />
      </div>
      <Problem text={problem} />
      <InFlightCount a={a} b={b} />
      {direction(a, b)}
      {direction(b, a)}
    </>
  )
}

function InFlightCount({ a, b }: { readonly a: Peer; readonly b: Peer }) {
  const { clusterStore } = useStores()
  const text = usePolled(() => {
    const { world } = clusterStore.getState()
    return world === null ? '' : inFlight(world, a, b)
  }, panelRestMs)
  return <p className={panel.why}>{text}</p>
}

const stateByCuts = ['link', 'cut one way', 'cut']

function inFlight(world: World, a: Peer, b: Peer): string {
  const isOn = ({ from, to }: InFlight) => (from === a && to === b) || (from === b && to === a)
  const n = flightsOf(world).filter(isOn).length
  return n === 0 ? 'No messages in flight.' : `${count(n, 'message')} in flight.`
}
