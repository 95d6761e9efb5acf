/** A size for people: `63 MB`. */
export function sizeText(bytes: number): string {
  if (bytes < 1000) return `${bytes} bytes`
  if (bytes < 1e6) return `${shortened(bytes / 1000)} kB`
  return `${shortened(bytes / 1e6)} MB`
}

function shortened(value: number): string {
  return value < 10 ? String(Math.round(value * 10) / 10) : String(Math.round(value))
}
