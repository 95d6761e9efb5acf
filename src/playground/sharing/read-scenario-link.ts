import { grouped } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import { fieldOf, withoutFinalSigns, withWholeEscapes } from '../../route'
import { parseScenario } from '../../runtime/scenario/language/parse'
import { parseScenarioLink, type ScenarioLink } from './scenario-link'

/**
 * Reads a link that comes from outside the page. Its text stays as it stands, unless it only parses without the spaces
 * that mail may have added. This is apart from `parseScenarioLink`, because most pages don't load the parser.
 *
 * Throws if the link is cut off, because the rest could still play, as a lesson that lacks its end.
 */
export function readScenarioLink(fragment: string): ScenarioLink | null {
  // A cut-off escape such as `%2` would count as characters of the text.
  const hasLength = fieldOf(fragment, 'length') !== null
  const link = likeliestLink(hasLength ? fragment.replace(/%\w?$/u, '') : fragment)
  if (link?.length != null && link.text.length < link.length)
    throw new RequestError(
      `This link is cut off: it has ${grouped(link.text.length)} of its text’s ${grouped(link.length)} characters. Ask for the whole link, or the file.`,
    )
  return link
}

function likeliestLink(fragment: string): ScenarioLink | null {
  const links = possibleScenarioLinks(fragment).map(parseScenarioLink)
  if (links.length === 1) return links[0] ?? null
  const valid = links.find((link) => link !== null && parseScenario(link.text).type === 'ok')
  return valid ?? links[0] ?? null
}

/**
 * What a link to a scenario may have been before it was mailed, the likeliest first. The page writes the spaces of a
 * scenario as `+` and its line breaks as `%0A`, so mail may have added any other one, but a person may also have typed
 * it.
 */
function possibleScenarioLinks(fragment: string): readonly string[] {
  const given = /(?<=[?&]text=)[^&]*/u.exec(fragment)?.[0] ?? ''
  const written = withWholeEscapes(given)
  const spaceless = written.replace(mayDropCrlf(given) ? /\s|%20|%0D%0A/gu : /\s|%20/gu, '')
  // A link without `+` is not the page's, and its author may have left a `%` unescaped.
  const first = given.includes('+') ? written : given
  const texts = new Set([first, written, spaceless, ...[written, spaceless].map(withoutFinalSigns)])
  return Array.from(texts, (text) => fragment.replace(`text=${given}`, () => `text=${text}`))
}

/** In characters. Mail programs break at 72 or later. */
const narrowestMail = 60

/**
 * A scenario from Windows ends its own lines with `%0D%0A`. And without its end, a comment would hide the next line, so
 * a break after a comment counts as mail's only if all breaks are evenly spaced.
 */
function mayDropCrlf(text: string): boolean {
  const withoutCrlf = text.replace(/\s|%20/gu, '').replaceAll('%0D%0A', '')
  if (!withoutCrlf.includes('%0A')) return false
  const pieces = text.split('%0D%0A')
  const [width = 0, ...others] = pieces.slice(1, -1).map(({ length }) => length)
  const isWrapped = width >= narrowestMail && others.every((other) => other === width)
  const endsComment = (line: string) => line.endsWith('%0D') && /%23|#|(?:%2F|\/){2}/iu.test(line)
  return isWrapped || !text.split('%0A').some(endsComment)
}
