import { commandHint } from '../../controls/command-bar/parse-command'
import { CommandList } from '../../controls/commands/CommandList'

const listedCommands = 30

/** The last commands and their results, newest first. */
export function CommandsPanel() {
  return <CommandList most={listedCommands} hint={`Send “put x=1”. ${commandHint}`} />
}
