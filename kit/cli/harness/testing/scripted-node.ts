/** The command of a node that answers `init`, and runs `script` for each other message, with `body`, `send` and `reply`. */
export function scriptedNode(script: string): readonly string[] {
  const source = `
    const store = {}
    require('readline').createInterface(process.stdin).on('line', (line) => {
      const { src, dest: self, body } = JSON.parse(line)
      const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }))
      const reply = (answer) => send(src, { in_reply_to: body.msg_id, ...answer })
      if (body.type === 'init') return reply({ type: 'init_ok' })
      ${script}
    })`
  return [process.execPath, '-e', source]
}

/** A script for a linearizable store without Raft: n1 has all data, and the others forward under the client's name. */
export const centralStore = `
  if (self !== 'n1') return console.log(JSON.stringify({ src, dest: 'n1', body }))
  if (body.type === 'cas') return reply({ type: 'error', code: 10 })
  if (body.type === 'write') store[body.key] = body.value
  reply({ type: body.type + '_ok', value: store[body.key] ?? null })`
