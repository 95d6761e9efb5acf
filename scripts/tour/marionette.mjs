// @ts-check
import { once } from 'node:events'
import { connect } from 'node:net'

/**
 * Connects to Marionette, the WebDriver server inside Firefox. Debian has no geckodriver, which would translate HTTP to
 * it. Each packet is `LENGTH:JSON`: `[0, id, command, parameters]`, answered by `[1, id, error, result]`.
 *
 * @param {number} port
 * @returns {Promise<(command: string, parameters: object) => Promise<any>>}
 */
export async function connectMarionette(port) {
  const socket = connect(port, '127.0.0.1')
  let received = Buffer.alloc(0)
  let lastId = 0
  socket.on('data', (/** @type {Buffer} */ data) => {
    received = Buffer.concat([received, data])
    for (;;) {
      const start = received.indexOf(':') + 1
      const end = start + Number.parseInt(received.toString('utf8', 0, start))
      if (start === 0 || end > received.length) return
      const packet = JSON.parse(received.toString('utf8', start, end))
      received = received.subarray(end)
      socket.emit(Array.isArray(packet) ? `answer ${packet[1]}` : 'greeting', packet)
    }
  })
  // Errors reject the commands that wait.
  socket.on('error', () => {})
  socket.on('close', () => socket.emit('error', new Error('Firefox has closed the connection.')))
  await once(socket, 'greeting')
  return async (command, parameters) => {
    const text = JSON.stringify([0, ++lastId, `WebDriver:${command}`, parameters])
    socket.write(`${Buffer.byteLength(text)}:${text}`)
    const [[, , error, result]] = await once(socket, `answer ${lastId}`)
    if (error !== null) throw new Error(`${error.error}: ${error.message}`)
    return result
  }
}
