import { lazy } from '../../parts/Region'

/** React Flow is a fifth of a shared run's bytes, and its reader needs it only to drag and zoom. */
export const LazyFlow = lazy(async () => (await import('./Flow')).Flow)
