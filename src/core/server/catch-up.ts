import { digest } from '../lib/digest'
import type { HostOptions } from './host-options'
import type { Order, Server } from './server'

/** Changes that the page announced but a server from an image has not received yet. */
export function missedBy(
  { links, raft }: Server,
  options: Pick<HostOptions, 'links' | 'options' | 'rules'>,
): readonly Order[] {
  const missed: Order[] = []
  const { version } = options.links
  if (links !== version) missed.push({ type: 'links', version })
  const { options: raftOptions, rules } = options
  if (digest([raft.options, raft.rules]) !== digest([raftOptions, rules]))
    missed.push({ type: 'configure', options: raftOptions, rules })
  return missed
}
