import { expose } from 'comlink'

import { findWrongAnswers } from '../src/check/linearizability/wrong-answers'

/** Judges what clients saw. A search can take seconds, which neither the page nor the recorder can spare. */
expose((json: string) => findWrongAnswers(JSON.parse(json)))
