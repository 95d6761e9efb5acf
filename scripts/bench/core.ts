import { measureCore } from '../../src/bench/core-speed'
import { fuzzer } from './fuzzer'
import { outlook } from './outlook'
import { runParts, type Result } from './runner'
import { seek } from './seek'
import { why } from './why'

/* `npm run bench:core -- [PART…]` measures the core, the fuzzer, outlook, seeking and Why in Node. */
await runParts({ commands, fuzzer, outlook, seek, why }, process.argv.slice(2))

/** Throws if the servers end with different states. */
async function commands(): Promise<Result[]> {
  const { bareLiferaft, liferaft } = await import('../peer/liferaft')
  const { lines, findings } = await measureCore(liferaft, bareLiferaft)
  return [...lines, ...findings]
}
