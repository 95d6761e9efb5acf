// The script of the workshop's sandboxed frame. It starts a worker from the text that the page sends, and passes on
// what the worker posts, if that is text of a bounded size.
if (window.onmessage === null)
  window.trustedTypes?.createPolicy('default', { createScriptURL: (url) => url })

window.onmessage = ({ source, data, ports: [port] }) => {
  if (source !== parent || port === undefined) return
  try {
    const script = new Blob([data.script], { type: 'text/javascript' })
    const worker = new Worker(URL.createObjectURL(script))
    worker.onmessage = ({ data: text }) => {
      const isAllowed = typeof text === 'string' && text.length <= data.maxLength
      port.postMessage({ type: 'posted', text: isAllowed ? text : '' })
    }
    worker.onerror = (event) => {
      event.preventDefault()
      // The event of a worker that could not be started has no message.
      if (!event.message) return port.postMessage({ type: 'blocked' })
      port.postMessage({ type: 'threw', message: event.message.slice(0, 300) })
    }
    port.postMessage({ type: 'started' })
  } catch {
    port.postMessage({ type: 'blocked' })
  }
}
