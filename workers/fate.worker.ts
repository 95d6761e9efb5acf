import { expose } from 'comlink'

import { recordLoss, sampleFutures } from '../src/sim/fate/futures'

/** Runs the random futures of a log entry. */
expose({ recordLoss, sampleFutures })
