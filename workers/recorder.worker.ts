import { expose } from 'comlink'

import { acquireServerLock } from '../src/runtime/adapters/lock-web'
import { spillName } from '../src/runtime/adapters/disk/database-indexeddb'
import { createIndexedDbSpill } from '../src/runtime/adapters/spill-indexeddb'
import { serveMemoryDisks } from '../src/runtime/adapters/disk/storage-remote'
import { createRecorderService } from '../src/runtime/cluster/recorder/recorder-service'

/**
 * The recorder puts all reports into one causal order. It also keeps the servers' disks if there is no
 * IndexedDB.
 */
expose(
  createRecorderService({
    acquireServerLock,
    openSpill: (cluster) => createIndexedDbSpill(spillName(cluster)),
    disks: serveMemoryDisks(),
  }),
)
