import type { Theme } from '../../../playground/store/selection-store'

/** What a frame shows besides its sentences. auto: the logs as well, if there is room for them. */
type FrameView = 'ring' | 'logs' | 'both' | 'auto'

/** The parameters of `?embed`. The lesson, scenario or run is in the fragment, as in every other address. */
export interface EmbedOptions {
  readonly view: FrameView
  readonly hasControls: boolean
  readonly theme: Theme
  /** Where a run opens: at the first step of its story, or at the moment that was shared. */
  readonly start: 'first' | 'shared'
  /** How a run is drawn. A slide names its messages and roles, and the sandbox keeps them quiet. */
  readonly look: 'sandbox' | 'slide'
}

/** Reads the parameters of an address. A value that isn't known counts as missing. */
export function embedOptions({ searchParams }: URL): EmbedOptions {
  return {
    view: oneOf(['ring', 'logs', 'both'], searchParams.get('view')) ?? 'auto',
    hasControls: searchParams.get('controls') !== 'off',
    theme: oneOf(['light', 'dark'], searchParams.get('theme')) ?? 'auto',
    start: oneOf(['first'], searchParams.get('start')) ?? 'shared',
    look: oneOf(['sandbox'], searchParams.get('look')) ?? 'slide',
  }
}

function oneOf<T extends string>(values: readonly T[], given: string | null): T | undefined {
  return values.find((value) => value === given)
}
