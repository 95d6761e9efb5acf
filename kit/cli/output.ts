import { escapeControls } from '../../src/core/lib/printable'

/** Prints a result. Keys, values and names come from files, so control characters are escaped. */
export function print(text: string): void {
  clearProgress()
  console.log(escapeControls(text, '\t\n'))
}

export function printError(text: string): void {
  clearProgress()
  console.error(escapeControls(text, '\t\n'))
}

export function printJson(value: unknown, indent = 2): void {
  print(JSON.stringify(value, null, indent))
}

/** Prints an XML document, which has its own way to escape characters. */
export function printXml(xml: string): void {
  const controls = /[\x7f-\x9f\p{Bidi_Control}\p{Zl}\p{Zp}]/gu
  print(xml.replaceAll(controls, (c) => `&#${c.charCodeAt(0)};`))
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
    process.stderr.write(escapeControls(text, '').slice(0, (columns || 80) - 1))
    isProgressShown = true
  }
}

let isProgressShown = false

export function clearProgress(): void {
  if (isProgressShown) process.stderr.write('\r\x1b[K')
  isProgressShown = false
}
