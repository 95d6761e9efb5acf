import { existsSync } from 'node:fs'
import { join } from 'node:path'

import { ensureChromium } from '../chromium.mjs'
import { fail } from '../install.mjs'
import { runParts } from './runner'
import { measureVisits } from './visits'

/* `npm run size -- [FOLDER…]` measures the visits to these built sites, by default `dist`. The first must keep the budgets. */
const folders = process.argv.length > 2 ? process.argv.slice(2) : ['dist']
for (const folder of folders)
  if (!existsSync(join(folder, 'index.html')))
    fail(`No site was built into ${folder}: run \`npm run build\` first.`)
ensureChromium()
await runParts({ size: () => measureVisits(folders) })
