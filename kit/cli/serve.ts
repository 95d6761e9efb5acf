import { Option } from 'commander'

import { serveSite } from '../site'
import { wholeNumber, type Command } from './command'
import { print, printJson } from './output'

export const serve: Command<{ port: string; host: string }> = {
  name: 'serve',
  about: 'serves the page; also without a command',
  options: [
    new Option('--port <number>', 'the port; 0 takes a free one').default('4173'),
    new Option('--host <name>', 'the address to listen on').default('localhost'),
  ],
  async run({ port, host, json }) {
    const { address } = await serveSite(wholeNumber('--port', port, 0, 65_535), host)
    if (json) printJson({ address }, 0)
    else print(`The Raft playground is at ${address}. Ctrl C ends it.`)
    return 0
  },
}
