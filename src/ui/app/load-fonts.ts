import sans from '@fontsource-variable/ibm-plex-sans/files/ibm-plex-sans-latin-wght-normal.woff2?url'
import mono from '@fontsource/ibm-plex-mono/files/ibm-plex-mono-latin-400-normal.woff2?url'
import monoBold from '@fontsource/ibm-plex-mono/files/ibm-plex-mono-latin-600-normal.woff2?url'

const faces = [
  ['Plex Sans', sans, '100 700'],
  ['Plex Mono', mono, '400'],
  ['Plex Mono', monoBold, '600'],
] as const

/**
 * Adds the Latin subsets of IBM Plex. A style sheet would request them before the first frame. Until they arrive, and
 * for other scripts, text has the system's font.
 */
export function loadFonts(): void {
  for (const [family, url, weight] of faces)
    document.fonts.add(new FontFace(family, `url("${url}")`, { weight, display: 'swap' }))
}
