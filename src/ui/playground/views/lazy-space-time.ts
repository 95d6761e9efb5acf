import { lazy } from '../../parts/Region'

/** The menu of views preloads it, which saves the frame that would be drawn while it loads. */
export const LazySpaceTime = lazy(async () => (await import('./SpaceTime')).SpaceTime)
