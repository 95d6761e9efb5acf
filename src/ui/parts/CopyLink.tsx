import { useState } from 'react'

import { RequestError } from '../../core/lib/request-error'
import { saveInEntry } from '../../playground/store/address'
import { speak } from '../../playground/store/spoken-store'
import { useSpoken } from './use-spoken'

interface CopyLinkProps {
  readonly link: string
  readonly className: string | undefined
  /** Does something, and shows why it failed. */
  readonly attempt: (what: () => Promise<void>) => void
}

/** A button that copies a link. If the browser forbids that, the link is put into the address bar. */
export function CopyLink({ link, className, attempt }: CopyLinkProps) {
  const [copied, setCopied] = useState<string | null>(null)
  const isCopied = copied === link
  useSpoken(isCopied ? 'Link copied' : '')
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(link)
    } catch {
      // The browser forbids it, or the page was loaded over plain HTTP.
      saveInEntry({}, link)
      speak(blocked)
      throw new RequestError(blocked)
    }
    setCopied(link)
  }
  return (
    <button type="button" className={className} onClick={() => attempt(copy)}>
      {isCopied ? 'Link copied' : 'Copy link'}
    </button>
  )
}

const blocked = 'The browser blocked copying. The link is in the address bar now.'
