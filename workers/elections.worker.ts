import { expose } from 'comlink'

import { sampleElections } from '../src/runtime/sim/timing/elections'

/** Runs the elections after a leader's crash, for the lesson on timing. */
expose({ sampleElections })
