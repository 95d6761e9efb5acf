import { newClient, type Client, type ClientInput } from '../client/client'
import { clientIncarnation, type DoneClientStep } from '../client/host'
import type { ClientBootReport, ClientStepReport } from '../client/report'
import { stepClient } from '../client/step'
import { take } from '../lib/persistent-map'
import { post } from '../server/links'
import type { ClientRead, ClientRequest } from '../server/messages'
import { quietly, type Applied, type Settled } from './applied'
import { sendAll } from './flight'
import type { DraftWorld, InFlight, World } from './world'

export function applyClientBoot(world: World, record: ClientBootReport): Applied {
  const client = newClient({ ...record, id: record.client })
  return quietly({ ...world, clients: { ...world.clients, [client.id]: client } })
}

/** Runs a client's step with the recorded inputs, unless its result is known. */
export function applyClientStep(
  world: DraftWorld,
  record: ClientStepReport,
  done?: DoneClientStep,
): Applied {
  const before = world.clients[record.client]
  if (before === undefined) return quietly(world, `${record.client} is not a client of this run`)
  if (before.n + 1 !== record.n) {
    return quietly(world, `${record.client} took step ${record.n}, not ${before.n + 1}`)
  }
  const taken: InFlight[] = []
  const inputs: ClientInput[] = []
  let { inFlight } = world
  for (const input of record.inputs) {
    if (input.type !== 'receive') inputs.push(input)
    else {
      const landed = take(inFlight, input.message)
      inFlight = landed.rest
      if (landed.taken?.message.type !== 'ClientResponse') {
        return quietly(world, `${record.client} received ${input.message}, which is not in flight`)
      }
      taken.push(landed.taken)
      inputs.push({ type: 'receive', message: landed.taken.message })
    }
  }
  const { client, effects } = done ?? stepClient(before, record.at, inputs)
  const messages: (ClientRequest | ClientRead)[] = []
  const settled: Settled[] = []
  for (const effect of effects) {
    if (effect.type === 'send') messages.push(effect.message)
    else settled.push(effect)
  }
  const { client: peer, n, at } = record
  const links = world.linkHistory[client.links] ?? world.links
  const runSeed = world.header.seed
  const sender = { peer, incarnation: clientIncarnation, n, at, links, runSeed }
  world.inFlight = inFlight
  const { sent, lost } = sendAll(world, at, done?.posted ?? post(sender, messages))
  const clients: Record<string, Client> = { ...world.clients }
  clients[peer] = client
  world.clients = clients
  return { world, decisions: [], sent, lost, taken, settled, divergence: null }
}
