import { entriesBetween, firstIndex, lastIndex } from '../../../core/raft/index'
import type { Loaded, Storage } from '../../../core/server/ports'
import { createIndexedDbStorage } from '../disk/storage-indexeddb'
import { numberedWrite } from './numbered-writes'

/** Opens a database and writes to it until the thread is killed. Reports its progress over the port. */
export interface Start {
  readonly name: string
  readonly port: MessagePort
}

export type WriterMessage =
  | { readonly type: 'opened'; readonly serial: number; readonly log: readonly string[] }
  | { readonly type: 'acknowledged'; readonly serial: number }
  | { readonly type: 'failed'; readonly reason: string }

addEventListener('message', ({ data: { name, port } }: MessageEvent<Start>) => {
  const tell = (told: WriterMessage) => port.postMessage(told)
  const storage = createIndexedDbStorage(name)
  storage.load((found) => {
    tell(opened(found))
    if (found.type === 'loaded') writeFrom(storage, found.disk.serial + 1, tell)
  })
})

function opened(found: Loaded): WriterMessage {
  if (found.type === 'refused') return { type: 'failed', reason: found.reason }
  const { serial, log } = found.disk
  const entries = entriesBetween(log, firstIndex(log), lastIndex(log))
  return {
    type: 'opened',
    serial,
    log: entries.map((entry) => (entry.type === 'command' ? entry.command : '')),
  }
}

function writeFrom(storage: Storage, serial: number, tell: (told: WriterMessage) => void): void {
  storage.write(numberedWrite(serial), (failure) => {
    if (failure !== null) return tell({ type: 'failed', reason: failure })
    tell({ type: 'acknowledged', serial })
    writeFrom(storage, serial + 1, tell)
  })
}
