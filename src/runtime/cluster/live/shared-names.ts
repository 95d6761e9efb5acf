import type { ServerId } from '../../../core/raft/index'

/**
 * The lock that a server's worker holds as long as the server runs, so that two incarnations never
 * overlap.
 */
export function serverLock(cluster: string, server: ServerId): string {
  return `raft/${cluster}/${server}/alive`
}

/** The channel between the servers. Those between two of them begin with its name. */
export function serversChannel(network: string): string {
  return `raft/${network}/servers`
}

/**
 * The channel between one server and its clients, so that the other servers don't have to process
 * those messages.
 */
export function clientsChannel(network: string, server: ServerId): string {
  return `raft/${network}/${server}/clients`
}

/** The name of the recorder's worker, which tells it from those of the servers. */
export const recorderThread = 'raft-recorder'
