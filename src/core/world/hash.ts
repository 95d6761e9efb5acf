import { digest } from '../lib/digest'
import type { World } from './world'

/**
 * The hash of the world's state: every field of every server, disk, client and message in flight. It doesn't
 * depend on how the run was recorded or when it began. Equal states have equal hashes.
 */
export function worldHash({
  at,
  servers,
  clients,
  inFlight,
  links,
  options,
  rules,
  disk,
}: World): number {
  return digest({ at, servers, clients, inFlight, links, options, rules, disk })
}

/** The hash as written in links: eight hexadecimal digits. */
export function hashText(hash: number): string {
  return hash.toString(16).padStart(8, '0')
}
