/** Replaces control characters, lone surrogates and the two noncharacters, which make an XML file unreadable. */
export function withoutIllegalXml(text: string): string {
  return text.replaceAll(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '\ufffd')
}
