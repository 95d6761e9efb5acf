import { expose } from 'comlink'

import { createServerService } from '../src/runtime/cluster/live/server-service'
import type { ServerThread } from '../src/runtime/cluster/worker-types'

/** The thread of one server. */
const service = createServerService()
const thread: ServerThread = { ...service, serve: (port) => expose(service, port) }
expose(thread)
