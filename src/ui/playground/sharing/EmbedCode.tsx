import { useState } from 'react'

import { RequestError } from '../../../core/lib/request-error'
import { demoIn, isTalk, linkQuery, pageOfRun } from '../../../route'
import { Problem } from '../../parts/Problem'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import styles from './EmbedCode.module.css'

/** The HTML that shows a lesson, a demo or a run in another page, and a button that copies it. */
export function EmbedCode({ fragment }: { readonly fragment: string }) {
  // The author has come to the end of a run, but its reader begins it.
  const isStoryOfDemo = demoIn(fragment) !== null && !isTalk(pageOfRun(fragment))
  const isRun = linkQuery('run', fragment) !== null || isStoryOfDemo
  const query = isRun ? '?embed&start=first&look=sandbox' : '?embed'
  const address = new URL(query + fragment, location.href).href.replaceAll('&', '&amp;')
  const code = `<iframe src="${address}" title="Raft playground" width="800" height="580" allow="fullscreen" style="max-width: 100%"></iframe>`
  const [copied, setCopied] = useState('')
  const { run, problem } = useRequest()
  useSpoken(copied === code ? 'Code copied' : '')
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(code)
    } catch {
      throw new RequestError('The browser blocked copying. Select the code and copy it yourself.')
    }
    setCopied(code)
  }
  return (
    <div className={styles.embed}>
      <p>Paste this into the HTML of your page or course site.</p>
      <textarea
        className="field mono"
        aria-label="Code to embed"
        readOnly
        rows={4}
        value={code}
        onFocus={({ target }) => target.select()}
      />
      <button type="button" className="btn" onClick={() => run(copy)}>
        {copied === code ? 'Code copied' : 'Copy code'}
      </button>
      <Problem text={problem} />
    </div>
  )
}
