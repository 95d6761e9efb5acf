const before = '<metadata id="raft-run">'
const after = '</metadata>'

/** Puts the text of a run's file into an SVG picture, so that the picture opens as that run. */
export function putInPicture(svg: string, file: string): string {
  // XML can't have the last two characters at all, but the file is JSON, which can escape them.
  const text = file
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('\ufffe', '\\ufffe')
    .replaceAll('\uffff', '\\uffff')
  return svg.replace(/<\/svg>\s*$/, () => `${before}${text}${after}\n</svg>\n`)
}

/** The text of the run's file in a picture. Any other text is returned as it is. */
export function takeFromPicture(text: string): string {
  const start = text.lastIndexOf(before)
  if (!text.startsWith('<svg') || start < 0) return text
  return text
    .slice(start + before.length, text.lastIndexOf(after))
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&')
}
