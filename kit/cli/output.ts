/** Prints a result. Keys, values and names come from files, so control characters are escaped. */
export function print(text: string): void {
  clearProgress()
  console.log(escapeControls(text))
}

export function printError(text: string): void {
  clearProgress()
  console.error(escapeControls(text))
}

export function printJson(value: unknown, indent = 2): void {
  print(JSON.stringify(value, null, indent))
}

/** Prints an XML document, which has its own way to escape characters. */
export function printXml(xml: string): void {
  print(xml.replaceAll(controls, (c) => (c < ' ' ? c : `&#${c.charCodeAt(0)};`)))
}

/**
 * Returns a function that shows how far long work is, on standard error. Call it as often as you like. A terminal
 * gets one line that is rewritten, after the first second. A log gets a line every ten seconds.
 */
export function startProgress(): (text: string) => void {
  const { isTTY, columns } = process.stderr
  let due = performance.now() + (isTTY ? 1000 : 10_000)
  return (text) => {
    if (performance.now() < due) return
    due = performance.now() + (isTTY ? 200 : 10_000)
    if (!isTTY) return printError(text)
    clearProgress()
    process.stderr.write(escapeControls(text).slice(0, (columns || 80) - 1))
    isProgressShown = true
  }
}

let isProgressShown = false

export function clearProgress(): void {
  if (isProgressShown) process.stderr.write('\r\x1b[K')
  isProgressShown = false
}

/** Characters that a terminal would obey, except for tabs and new lines. */
const controls = /(?![\t\n])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu

/** The escapes are those of JSON, so JSON keeps its meaning. */
function escapeControls(text: string): string {
  return text.replaceAll(controls, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
