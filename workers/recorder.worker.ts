import { expose } from 'comlink'

import { recorderService } from '../src/runtime/cluster/recorder/recorder-service'

/**
 * The recorder puts all reports into one causal order. It also keeps the servers' disks if there is no
 * IndexedDB.
 */
expose(recorderService)
