// oxlint-disable import/default -- Vite answers with the text and the address of the file.
import frameScript from '../../../../workers/workshop-frame.js?raw'
import frameScriptUrl from '../../../../workers/workshop-frame.js?url&no-inline'
import type { Job } from '../protocol'
import {
  maxReportLength,
  watchJob,
  type Ending,
  type StartThread,
  type ThreadEvent,
  type Watcher,
} from './watch-job'

/**
 * Runs a learner's file in a worker inside a sandboxed frame. The frame has an origin of its own, so the site's storage
 * and channels are out of reach, and its policy forbids every request.
 */
export function runInFrame(code: string, job: Job, watcher?: Watcher): Promise<Ending> {
  return watchJob(startInFrame, code, job, watcher)
}

const blocked: ThreadEvent = {
  type: 'blocked',
  message:
    "This site's host doesn't let the code run. Its Content-Security-Policy needs worker-src 'self' blob: and script-src 'self'. If it lists trusted-types, it also needs default and workshop there.",
}

/** How long a frame that has loaded may take to answer. Without its script, it never does. */
const answerMs = 10_000

const startInFrame: StartThread = (script, onEvent) => {
  const frame = document.createElement('iframe')
  const { port1, port2 } = new MessageChannel()
  let timer: ReturnType<typeof setTimeout> | undefined
  port1.onmessage = ({ data }: MessageEvent<ThreadEvent | { type: 'started' }>) => {
    clearTimeout(timer)
    if (data.type !== 'started') onEvent(data.type === 'blocked' ? blocked : data)
  }
  frame.hidden = true
  frame.sandbox.add('allow-scripts')
  frame.onload = () => {
    timer = setTimeout(onEvent, answerMs, blocked)
    frame.contentWindow?.postMessage({ script, maxLength: maxReportLength }, '*', [port2])
  }
  try {
    frame.srcdoc = frameDocument()
    document.body.append(frame)
  } catch {
    timer = setTimeout(onEvent, 0, blocked)
  }
  return () => {
    clearTimeout(timer)
    port1.onmessage = null
    port1.close()
    // Removing the frame ends its worker, too.
    frame.remove()
  }
}

let trustedDocument: string | undefined

/**
 * The frame's HTML. It is not a file of the site, because a service worker doesn't serve a sandboxed frame, and the
 * workshop must work offline. The frame inherits the page's policy, which has the hash of the inline script. The second
 * script is the same code as a file, for hosts that forbid inline scripts. The policy in the last tag applies only to
 * what comes after it, which includes the worker.
 */
function frameDocument(): string {
  const html = [
    `<!doctype html><script>${frameScript}</script>`,
    `<script src="${new URL(frameScriptUrl, location.href).href}"></script>`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; worker-src blob:">`,
  ].join('')
  const { trustedTypes } = window as { readonly trustedTypes?: TrustedTypes }
  trustedDocument ??=
    trustedTypes?.createPolicy('workshop', { createHTML: () => html }).createHTML('') ?? html
  return trustedDocument
}

interface TrustedTypes {
  createPolicy<Rules>(name: string, rules: Rules): { createHTML(text: string): string }
}
