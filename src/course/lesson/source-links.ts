/** A piece of a lesson's `source` line. */
interface SourcePart {
  readonly text: string
  readonly href: string | null
}

const paper = 'https://raft.github.io/raft.pdf'
const thesis = 'https://github.com/ongardie/dissertation'

/** The page of the extended paper on which each section begins. */
const sectionPages: Readonly<Record<string, number>> = {
  '1': 1, '2': 1, '3': 2, '4': 3, '5': 3, '5.1': 5, '5.2': 5, '5.3': 6, '5.4': 8, '5.4.1': 8, '5.4.2': 8, '5.4.3': 9,
  '5.5': 10, '5.6': 10, '6': 10, '7': 11, '8': 13, '9': 13, '9.1': 13, '9.2': 14, '9.3': 15, '10': 15, '11': 16,
} // prettier-ignore

/** The pages of Figures 1 to 16. */
const figurePages = [2, 4, 5, 5, 5, 6, 7, 8, 9, 10, 11, 12, 12, 14, 14, 15]

/**
 * Splits a source at its commas, and links `§5.2`, `Figure 8` and `thesis §6.4`. If the text ends with an address, all
 * of it links there. A source that names anything else may mean another book, so it gets no links.
 */
export function sourceLinks(source: string): readonly SourcePart[] {
  const [, name, address] = /^(.+) (https:\/\/\S+)$/u.exec(source) ?? []
  if (name !== undefined && address !== undefined) return [{ text: name, href: address }]
  const parts = source.split(', ').map((text, i, all) => {
    const isThesis = all.slice(0, i + 1).some((each) => each.startsWith('thesis §'))
    return { text, href: isThesis && /^(thesis )?§[\d.]+$/u.test(text) ? thesis : paperLink(text) }
  })
  return parts.every(({ href }) => href !== null) ? parts : [{ text: source, href: null }]
}

function paperLink(text: string): string | null {
  const [, section, figure] = /^(?:§([\d.]+)|Figures? (\d+)(?: and \d+)?)$/u.exec(text) ?? []
  const page = section === undefined ? figurePages[Number(figure) - 1] : sectionPages[section]
  return page === undefined ? null : `${paper}#page=${page}`
}
