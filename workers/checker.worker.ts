import { expose } from 'comlink'

import { checkerService } from '../src/runtime/cluster/live/checker-service'

/** Judges what clients saw. A search can take seconds, which neither the page nor the recorder can spare. */
expose(checkerService)
