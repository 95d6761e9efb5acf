import { CommanderError, Command as Parser } from 'commander'

import manifest from '../../package.json' with { type: 'json' }
import { reasonOf } from '../../src/core/lib/reason-of'
import { check } from './check'
import type { Command } from './command'
import { fuzz } from './fuzz'
import { test } from './harness/test-command'
import { judge } from './judge'
import { linKv } from './lin-kv'
import { open } from './open-trace'
import { clearProgress, print, printError, printJson } from './output'
import { replay } from './replay'
import { run } from './run'
import { serve } from './serve'
import { simulate } from './simulate'
import { svg } from './svg'

const commands: readonly Command[] = [
  serve,
  open,
  run,
  fuzz,
  check,
  replay,
  svg,
  judge,
  test,
  simulate,
  linKv,
]

/**
 * `raft-playground COMMAND …`. Without a command, it serves the page. Returns the exit code: 0 if all is well, 1 if a
 * check failed, and 2 if the arguments or a file make no sense.
 */
export async function runProgram(args: readonly string[]): Promise<number> {
  let exitCode = 0
  const parser = createParser((code) => (exitCode = code))
  const hasNoCommand = args[0] === undefined || /^--(?!help$|version$)/.test(args[0])
  try {
    await parser.parseAsync(hasNoCommand ? ['serve', ...args] : args, { from: 'user' })
    return exitCode
  } catch (error) {
    // Commander has printed its own errors, and also throws after --help and --version.
    if (!(error instanceof CommanderError)) printError(reasonOf(error))
    else if (error.exitCode === 0) return 0
    const ownArgs = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
    if (ownArgs.includes('--json')) printJson({ error: reasonOf(error) })
    return 2
  } finally {
    clearProgress()
  }
}

function createParser(onExit: (exitCode: number) => void): Parser {
  const program = new Parser('raft-playground')
    .version(manifest.version, '-v, --version')
    .exitOverride()
    .showHelpAfterError('Add --help to see the usage.')
    .configureOutput({
      writeOut: (text) => print(text.trimEnd()),
      writeErr: (text) => printError(text.trimEnd()),
    })
  for (const command of commands) {
    const parser = program.command(command.name).description(command.about)
    if (command.files !== undefined)
      parser.argument(
        '<file...>',
        `${command.files}; ${command.takesLinks === false ? '' : 'a link, or '}- for standard input`,
      )
    if (command.program !== undefined)
      parser.usage('[options] -- <program...>').argument('<program...>', command.program)
    for (const option of command.options) parser.addOption(option)
    parser.option('--json', 'print the result as JSON')
    parser.action(async () =>
      onExit(
        await command.run(
          { ...parser.opts<object>(), json: parser.getOptionValue('json') === true },
          parser.args,
        ),
      ),
    )
  }
  return program
}
