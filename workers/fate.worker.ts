import { expose } from 'comlink'

import { sampleElections } from '../src/runtime/sim/fate/elections'
import { recordLoss, sampleFutures } from '../src/runtime/sim/fate/futures'

/** Runs the random futures of a log entry, and of a leader's crash. */
expose({ recordLoss, sampleElections, sampleFutures })
