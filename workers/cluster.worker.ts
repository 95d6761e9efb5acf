import { expose } from 'comlink'

import { serverService } from '../src/runtime/cluster/live/server-service'
import { recorderThread } from '../src/runtime/cluster/live/shared-names'
import { recorderService } from '../src/runtime/cluster/recorder/recorder-service'

/**
 * The thread of one server, or of the recorder, which puts all reports into one causal order. Both run Raft's steps, so
 * one script for both is a third smaller than two.
 */
expose(self.name === recorderThread ? recorderService : serverService)
