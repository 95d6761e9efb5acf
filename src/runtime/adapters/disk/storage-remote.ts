import type { Persist } from '../../../core/server/disk'
import type { DiskFault } from '../../../core/server/disk-fault'
import type { Loaded, Storage } from '../../../core/server/ports'
import { dump, type DiskDump } from './disk-dump'
import { faultRecords } from './disk-fault'
import { encodeWrite, recover, type EncodedWrite, type StoredRecords } from './recover'
import { land, newMemoryDisk, recordsOf, replaceRecords, type MemoryDisk } from './storage-memory'

/** A request to the thread that keeps the disk. */
type Asked = { readonly type: 'load' } | { readonly type: 'write'; readonly write: EncodedWrite }

type Answered =
  { readonly type: 'found'; readonly records: StoredRecords } | { readonly type: 'landed' }

/**
 * A server's disk in the memory of another thread, for browsers without a database. A crash of the server
 * loses nothing that was acknowledged; a reload of the page loses everything.
 *
 * A write that was posted is applied even if the server's thread ends at once.
 */
export function createRemoteStorage(port: MessagePort): Storage {
  let isOpen = true
  /** Every write that was posted completes. */
  let previous: Persist | null = null
  let onFound: ((found: Loaded) => void) | null = null
  const unanswered: ((failure: string | null) => void)[] = []
  const ask = (asked: Asked) => port.postMessage(asked)

  port.onmessage = ({ data }: MessageEvent<Answered>) => {
    if (data.type === 'landed') return unanswered.shift()?.(null)
    onFound?.(recover(data.records))
    onFound = null
  }

  return {
    load: (onLoaded) => {
      onFound = onLoaded
      ask({ type: 'load' })
    },
    write: (write, onDone) => {
      if (!isOpen) return queueMicrotask(() => onDone('The disk in the other thread was closed.'))
      unanswered.push(onDone)
      ask({ type: 'write', write: encodeWrite(write, previous) })
      previous = write
    },
    close: () => {
      // The port stays open, so that a pending write is still answered.
      isOpen = false
    },
  }
}

/** Answers the requests for one disk in this thread's memory. */
export function serveDisk(disk: MemoryDisk, port: MessagePort): void {
  port.onmessage = ({ data }: MessageEvent<Asked>) => port.postMessage(answer(disk, data))
}

/** Disks in this thread's memory, by name, for servers in other threads. */
export interface MemoryDisks {
  /**
   * Connects a disk to a new incarnation of its server. The port of the previous incarnation is closed. A
   * write still on its way there is lost, as in a crash.
   */
  serve(name: string, port: MessagePort): void
  /** The rows of a disk; none if the disk doesn't exist. */
  dump(name: string): DiskDump
  /** Applies a fault to a disk while its server is down. Does nothing if the disk doesn't exist. */
  fault(name: string, fault: DiskFault): void
  /** Deletes every disk. */
  erase(): void
}

export function serveMemoryDisks(): MemoryDisks {
  const disks = new Map<string, MemoryDisk>()
  const ports = new Map<string, MessagePort>()
  return {
    serve: (name, port) => {
      const disk = disks.get(name) ?? newMemoryDisk()
      disks.set(name, disk)
      closePort(ports.get(name))
      ports.set(name, port)
      serveDisk(disk, port)
    },
    dump: (name) => dump(name, recordsOf(disks.get(name) ?? newMemoryDisk())),
    fault: (name, fault) => {
      const disk = disks.get(name)
      if (disk !== undefined) replaceRecords(disk, faultRecords(recordsOf(disk), fault))
    },
    erase: () => {
      for (const port of ports.values()) closePort(port)
      ports.clear()
      disks.clear()
    },
  }
}

/** Stops reading from a port, including messages that have already arrived. */
function closePort(port: MessagePort | undefined): void {
  if (port === undefined) return
  port.onmessage = null
  port.close()
}

function answer(disk: MemoryDisk, asked: Asked): Answered {
  if (asked.type === 'load') return { type: 'found', records: recordsOf(disk) }
  land(disk, asked.write)
  return { type: 'landed' }
}
