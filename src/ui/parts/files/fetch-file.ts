import { RequestError } from '../../../core/lib/request-error'

/** The file that a link names. Rejects with a sentence if it is missing, or on another site. */
export async function fetchFile(address: string): Promise<File> {
  const url = new URL(address, location.href)
  if (url.origin !== location.origin)
    throw new RequestError(
      'A link can only open a file on this site. Download the file and drop it here.',
    )
  const name = url.pathname.replace(/^.*\//u, '')
  const response = await fetch(url, { cache: 'no-store' }).catch(() => null)
  // Some hosts answer every unknown address with their page.
  if (response?.ok !== true || response.headers.get('content-type')?.includes('html') === true)
    throw new RequestError(
      `${name || 'The file'} could not be loaded from this site. If you have the file, drop it here.`,
    )
  return new File([await response.blob()], name)
}
