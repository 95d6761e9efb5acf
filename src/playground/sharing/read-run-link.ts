import { unpack } from '../../runtime/adapters/compress'
import { inSlices, type OnProgress } from '../../runtime/recording/in-slices'
import { isKnown, readRun } from '../../runtime/recording/run-codec'
import {
  damagedLink,
  linkTooLong,
  maxLinkBytes,
  newerLink,
  openedLink,
  parseLink,
} from '../../runtime/recording/run-link'
import { refused, type Opened } from '../../runtime/recording/shared-run'
import { verified } from '../../runtime/recording/verify-run'

/** Opens the run in the fragment of an address; null if there is none. */
export async function openLink(fragment: string, onProgress?: OnProgress): Promise<Opened | null> {
  const link = parseLink(fragment)
  if (link === null) return null
  if (!isKnown(link.version)) return refused(link.data === '' ? damagedLink : newerLink)
  const unpacked = await unpack(link.data, maxLinkBytes)
  if (unpacked.type === 'tooMuch') return refused(linkTooLong)
  if (unpacked.type === 'foreign' || unpacked.bytes.length === 0) return refused(damagedLink)
  const found = await inSlices(readRun(unpacked.bytes), onProgress)
  return verified(openedLink(link, found), onProgress)
}
