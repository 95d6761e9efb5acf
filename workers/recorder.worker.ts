import { expose } from 'comlink'

import { acquireServerLock } from '../src/adapters/lock-web'
import { spillName } from '../src/adapters/disk/database-indexeddb'
import { createIndexedDbSpill } from '../src/adapters/spill-indexeddb'
import { serveMemoryDisks } from '../src/adapters/disk/storage-remote'
import { createRecorderService } from '../src/cluster/recorder/recorder-service'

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
