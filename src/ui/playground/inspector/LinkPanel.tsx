import { count, peerName } from '../../../core/explain/words'
import { entries } from '../../../core/lib/persistent-map'
import { isCut, linkKey, ruleOf, type LinkRule, type LinkRules } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'
import panel from '../../parts/Panel.module.css'
import { Section, PanelHead, Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { usePolled } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { RuleDials } from '../sandbox/RuleDials'

/** The link between two peers, with settings for each direction. */
export function LinkPanel({ a, b }: { readonly a: Peer; readonly b: Peer }) {
  const { clusterStore } = useStores()
  const { send, problem } = useRequest()
  const world = usePolled(() => clusterStore.getState().world, 120)
  if (world === null) return null
  const { links } = world
  const cuts = [isCut(links, a, b), isCut(links, b, a)]
  const both = [
    [a, b],
    [b, a],
  ] as const
  return (
    <>
      <PanelHead title={`${peerName(a)} – ${peerName(b)}`}>
        <span>{stateOf(cuts)}</span>
      </PanelHead>
      <div className={panel.actions}>
        <button
          type="button"
          className="btn"
          disabled={cuts.every(Boolean)}
          onClick={() => send(...both.map(([from, to]) => ({ type: 'cut' as const, from, to })))}
        >
          Cut both ways
        </button>
        <button
          type="button"
          className="btn"
          disabled={!cuts.some(Boolean)}
          onClick={() => send(...both.map(([from, to]) => ({ type: 'heal' as const, from, to })))}
        >
          Heal both ways
        </button>
      </div>
      <Problem text={problem} />
      <p className={panel.why}>{inFlight(world, a, b)}</p>
      {both.map(([from, to]) => (
        <LinkDirection key={from} from={from} to={to} links={links} send={send} />
      ))}
    </>
  )
}

function stateOf([there, back]: readonly boolean[]): string {
  if (there === true && back === true) return 'cut'
  return there === true || back === true ? 'cut one way' : 'link'
}

function inFlight(world: World, a: Peer, b: Peer): string {
  const isOn = ({ from, to }: InFlight) => (from === a && to === b) || (from === b && to === a)
  let n = 0
  for (const [, flight] of entries(world.inFlight)) if (isOn(flight)) n++
  return n === 0 ? 'No messages in flight.' : `${count(n, 'message')} in flight.`
}

interface LinkDirectionProps {
  readonly from: Peer
  readonly to: Peer
  readonly links: LinkRules
  readonly send: (...requests: readonly Request[]) => void
}

/** The rules of one direction: whether it is cut, and the delay, loss and copies of its messages. */
function LinkDirection({ from, to, links, send }: LinkDirectionProps) {
  const cut = isCut(links, from, to)
  const isOwn = linkKey(from, to) in links.single
  const which = { type: 'one', from, to } as const
  const name = `${peerName(from)} → ${peerName(to)}`
  return (
    <Section
      title={`${name}${isOwn ? ', own settings' : ''}`}
      note={
        <button type="button" onClick={() => send({ type: cut ? 'heal' : 'cut', from, to })}>
          {cut ? `Heal ${name}` : `Cut ${name}`}
        </button>
      }
    >
      <RuleDials
        rule={ruleOf(links, from, to)}
        onChange={(rule: LinkRule) => send({ type: 'link', which, rule })}
      />
    </Section>
  )
}
