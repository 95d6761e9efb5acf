/** A document with new content between `<!-- generated: NAME -->` and the next `<!-- end -->`. */
export function withSection(document: string, name: string, content: string): string {
  const section = new RegExp(`(?<=<!-- generated: ${name} -->)[^]*?(?=<!-- end -->)`)
  if (!section.test(document)) throw new Error(`The document has no section for ${name}.`)
  return document.replace(section, () => `\n\n${content}\n\n`)
}
