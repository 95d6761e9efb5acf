import { expose } from 'comlink'

import { serverService } from '../src/runtime/cluster/live/server-service'

/** The thread of one server. */
expose(serverService)
