import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path/posix'
import { fileURLToPath } from 'node:url'

import { describe, expect, it } from 'vitest'

const model = ['core/lib', 'core/raft', 'core/kv', 'core/server', 'core/client', 'core/world']
const engine = ['core', 'linearizability', 'runtime', 'deck']
const products = [...engine, 'course', 'playground']
const debugging = [
  'playground/story',
  'playground/debug',
  'playground/demos',
  'playground/sharing',
  'playground/chaos',
]
const sharedUi = [...products, 'ui/parts', 'ui/actions', 'ui/picture', 'ui/controls']

/** The folders of `src` that each folder may import. The longest name that matches a file is its layer. */
const layers: Readonly<Record<string, readonly string[]>> = {
  'core/lib': [],
  'core/raft': ['core/lib'],
  'core/kv': ['core/lib'],
  'core/server': ['core/lib', 'core/raft', 'core/kv'],
  'core/client': ['core/lib', 'core/raft', 'core/kv', 'core/server'],
  'core/world': model,
  'core/explain': model,
  'core/invariants': model,
  'core/outlook': model,
  linearizability: ['core'],
  'runtime/adapters': model,
  'runtime/storage': [...model, 'runtime/adapters'],
  'runtime/sim': ['core', 'linearizability', 'runtime/adapters'],
  'runtime/cluster': [
    'core',
    'linearizability',
    'runtime/adapters',
    'runtime/sim',
    'runtime/storage',
  ],
  'runtime/recording': ['core', 'runtime/adapters'],
  'runtime/scenario': engine,
  'runtime/board': engine,
  deck: engine,
  course: engine,
  'playground/story': engine,
  'playground/debug': [...engine, 'playground/story'],
  'playground/board': [...engine, 'playground/debug'],
  'playground/demos': [...engine, 'playground/story', 'playground/debug'],
  'playground/sharing': [...engine, 'playground/story', 'playground/debug', 'playground/demos'],
  'playground/chaos': [...engine, 'playground/debug', 'playground/sharing'],
  'playground/outlook': [...engine, 'playground/debug'],
  'playground/testing': [...engine, 'playground'],
  'playground/store': [...engine, ...debugging],
  'playground/api': [...engine, 'playground'],
  'ui/parts': products,
  'ui/actions': [...products, 'ui/parts'],
  'ui/picture': [...engine, 'course', 'playground/story', 'ui/parts'],
  'ui/controls': sharedUi,
  'ui/player': sharedUi,
  'ui/playground': [...sharedUi, 'ui/player'],
  'ui/course': [...sharedUi, 'ui/player', 'ui/playground'],
  'ui/app': [...products, 'ui'],
  bench: [...products, 'ui'],
  'lab/judge': ['core', 'linearizability'],
  // It judges other people's Rafts, so it must not share code with ours.
  'lab/judge/traces': ['core/lib'],
  // Only tests: they give the runs of our own Raft to the judge.
  'lab/judge/own-runs': [...engine, 'playground/debug', 'lab/judge'],
  'lab/workshop': ['core', 'linearizability', 'lab/judge'],
  // Only tests: they play the course's scenarios on the workshop's Raft.
  'lab/workshop/figure-2': [...engine, 'lab/judge', 'lab/workshop'],
  'lab/ui': [...sharedUi, 'ui/course', 'lab'],
  'lab/ui/judge': [...sharedUi, 'ui/playground', 'lab/judge'],
  'lab/ui/workshop': [...sharedUi, 'ui/playground', 'ui/course', 'lab'],
}

/** The only files outside `src/lab` that may import it. The tests of Figure 2's claims are inside it. */
const labUsers = [
  /^src\/ui\/app\/pages\.tsx$/,
  /^kit\/cli\//,
  /^workers\/workshop\.worker\.ts$/,
  /^scripts\/bench\/(judge|workshop|example-node)\.ts$/,
]

/** Tests, the contracts that adapters share, and code that only those use. */
const tests = /\.(test|contract)\.ts$|\/testing\//

/** The files that may import each package. Packages that are not listed may not be imported at all. */
const packages: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries(
    [
      'autocomplete',
      'commands',
      'lang-javascript',
      'language',
      'lint',
      'search',
      'state',
      'view',
    ].map((part) => {
      return [
        `@codemirror/${part}`,
        /^src\/(ui\/(parts\/editor|playground\/scenarios|course\/editor)|lab\/ui\/workshop)\//,
      ]
    }),
  ),
  '@exodus/bytes': /^src\/runtime\/adapters\//,
  '@lezer/highlight': /^src\/lab\/ui\/workshop\//,
  '@fontsource-variable/ibm-plex-sans': /^src\/ui\/app\//,
  '@fontsource/ibm-plex-mono': /^src\/ui\/app\//,
  '@testing-library/dom': tests,
  '@testing-library/user-event': tests,
  '@xyflow/react': /^src\/(lab\/)?ui\//,
  acorn: /^src\/lab\/workshop\/sandbox\//,
  'acorn-walk': /^src\/lab\/workshop\/sandbox\//,
  comlink: /^workers\/|^src\/runtime\/cluster\/(live|windows)\//,
  'fake-indexeddb': tests,
  'fast-check': tests,
  idb: /^src\/runtime\/adapters\//,
  'parse-prometheus-text-format': tests,
  react: /^src\/(ui\/|lab\/ui\/|main\.tsx$)/,
  'react-dom': /^src\/(ui\/|lab\/ui\/|main\.tsx$)/,
  valibot: /^src\/(?!core\/(lib|raft|kv|server|client))/,
  vitest: tests,
  xstate: /^src\/(lab\/)?ui\/.+\/(use-|[\w-]+\.machine)/,
  zustand: /^src\/(runtime\/storage|playground\/store|ui|lab\/ui)\//,
}

const isTest = (path: string) => tests.test(path)
const isInFolders = (path: string, folders: readonly string[]) =>
  folders.some((folder) => path.startsWith(`src/${folder}/`))
const isInLab = (path: string) => isInFolders(path, ['lab'])
const deterministicFolders = [
  'core',
  'linearizability',
  'lab/judge/traces',
  'runtime/adapters',
  'runtime/sim',
  'runtime/scenario',
  'course',
]
/** Code whose results depend only on its inputs, so that equal seeds give equal runs. */
const isDeterministic = (path: string) => isInFolders(path, deterministicFolders) && !isTest(path)
const isPure = (path: string) => isDeterministic(path) && !path.startsWith('src/runtime/adapters/')
/** The code that runs a scenario may await the cluster that it drives, but nothing else. */
const mayAwait = (path: string) =>
  /^src\/(runtime\/scenario\/(run|from-run\/(run-|write-))|course\/lesson\/(puzzle-solution|simulated-attempt))/.test(
    path,
  )
/** End-to-end tests and the npm package run on Node, around the page. */
const isOutside = (path: string) => /^(e2e|kit)\//.test(path)
const isSpec = (path: string) => /^e2e\/.*\.spec\.ts$/.test(path)

interface WordRule {
  readonly why: string
  readonly pattern: RegExp
  readonly appliesTo: (path: string) => boolean
}

const wordRules: readonly WordRule[] = [
  {
    why: 'reads a clock',
    pattern: /\bnew Date\b|\bDate(?!\.UTC\()[.(]|\bperformance\b/,
    appliesTo: isPure,
  },
  {
    why: 'reads the date',
    pattern: /\bnew Date\b|\bDate(?!\.UTC\()[.(]/,
    appliesTo: isDeterministic,
  },
  { why: 'draws at random', pattern: /\bMath\.random\b|\bcrypto\b/, appliesTo: isDeterministic },
  {
    why: 'takes a timer',
    pattern: /\bset(Timeout|Interval|Immediate)\b|\bqueueMicrotask\b|\brequestAnimationFrame\b/,
    appliesTo: isPure,
  },
  {
    why: 'waits',
    pattern: /\basync\b|\bawait\b|\bPromise\b/,
    appliesTo: (path) => isPure(path) && !mayAwait(path),
  },
  {
    why: 'knows the platform',
    pattern:
      /\b(indexedDB|BroadcastChannel|MessagePort|Worker|navigator|localStorage|sessionStorage)\b|\b(window|document)\.|\bprocess\.(env|argv|exit|hrtime)\b/,
    appliesTo: isPure,
  },
  { why: 'logs', pattern: /\bconsole\b/, appliesTo: isDeterministic },
  { why: 'casts to any', pattern: /\bas any\b|<any>/, appliesTo: () => true },
  {
    why: 'names an element, which is for page objects',
    pattern: /\.(locator|getBy\w+|\$\$?|querySelector\w*)\(/,
    appliesTo: isSpec,
  },
  {
    why: 'waits for a time instead of a state',
    pattern: /\bwaitForTimeout\b|(?<!test\.)\bsetTimeout\b/,
    appliesTo: (path) => path.startsWith('e2e/') || path.endsWith('.browser.test.ts'),
  },
  {
    why: 'has a time limit under a minute, which a busy machine may need',
    pattern:
      /\btimeout(Ms)?: (\d{1,4}|[1-5]\d_?\d{3})\b|^ *\}, (\d{4}|[1-5]\d_?\d{3})\)$|\bvi\.wait(For|Until)\b/m,
    appliesTo: (path) => isTest(path) && path !== 'src/core/lib/testing/patiently.ts',
  },
  {
    why: 'leaves tests out',
    pattern: /\b(it|test|describe)\.(only|skip|todo|fixme)\b/,
    appliesTo: (path) => isTest(path) || isSpec(path),
  },
]

/**
 * Names of the platform, and the only files in `src` that may use them: adapters, and the benchmark's floor.
 */
const platform: readonly {
  readonly name: string
  readonly pattern: RegExp
  readonly files: readonly string[]
}[] = [
  {
    name: 'IndexedDB',
    pattern: /\bindexedDB\b|\bopenDB\b|\bdeleteDB\b/,
    files: [
      'src/runtime/adapters/branches-indexeddb.ts',
      'src/runtime/adapters/disk/database-indexeddb.ts',
      'src/runtime/adapters/lock-indexeddb.ts',
      'src/runtime/adapters/spill-indexeddb.ts',
    ],
  },
  {
    name: 'BroadcastChannel',
    pattern: /\bnew BroadcastChannel\b/,
    files: ['src/bench/floor.ts', 'src/runtime/adapters/network-broadcastchannel.ts'],
  },
  {
    name: 'Web Locks',
    pattern: /\bnavigator\.locks\b/,
    files: ['src/runtime/adapters/lock-web.ts'],
  },
  {
    name: 'local storage and session storage',
    pattern: /\b(localStorage|sessionStorage|StorageEvent|onstorage)\b/,
    files: ['src/runtime/adapters/web-storage.ts'],
  },
]
const timers = /\bset(Timeout|Interval)\(/

describe('every file keeps the rules', () => {
  const files = ['src', 'workers', 'e2e', 'kit'].flatMap(filesUnder)

  it('finds the files', () => {
    expect(files.map(({ path }) => path)).toContain('src/core/raft/index.ts')
  })

  it('imports and words', () => {
    expect(files.flatMap(({ path, text }) => judge(path, text))).toEqual([])
  })

  it('no two folders import each other', () => {
    expect(foldersInCircles(files)).toEqual([])
  })

  it('only the table of pages, the command line, and the lab’s own worker and benchmarks import the lab', () => {
    expect(importingLab([...files, ...filesUnder('scripts')])).toEqual([])
  })

  it('the picture imports no store, debugger or action, not even through another file', () => {
    expect(storesReachedByPicture(files)).toEqual([])
  })

  it('documents name files that are there', () => {
    const names = filesIn('.').flatMap((path) => [path, basename(path)])
    const documents = names.filter((name) => /^(README|CONTRIBUTING|docs\/.+)\.md$/.test(name))
    expect(documents).toContain('docs/internals/architecture.md')
    for (const path of documents) {
      const named = readFileSync(join(root, path), 'utf8').matchAll(
        /`([\w./-]+\.(?:tsx?|mjs|css))`/g,
      )
      const missing = [...named].flatMap(([, name = '']) =>
        names.includes(name) || names.includes(`src/${name}`) ? [] : [`${path}: ${name}`],
      )
      expect(missing).toEqual([])
    }
  })

  it('links between documents lead to files, and the index lists every page', () => {
    const paths = filesIn('.')
    const linksOf = (path: string) =>
      [...readFileSync(join(root, path), 'utf8').matchAll(/\]\(([\w./-]+)(?:#[\w-]*)?\)/g)].map(
        ([, target = '']) => join(dirname(path), target),
      )
    const documents = paths.filter((path) => path.endsWith('.md'))
    expect(documents.flatMap(linksOf).filter((target) => !existsSync(join(root, target)))).toEqual(
      [],
    )
    const listed = ['docs/README.md', ...linksOf('docs/README.md')]
    expect(documents.filter((path) => path.startsWith('docs/') && !listed.includes(path))).toEqual(
      [],
    )
  })

  it('links between documents lead to headings', () => {
    const textOf = (path: string) => readFileSync(join(root, path), 'utf8')
    const anchorsOf = (path: string) =>
      [...textOf(path).matchAll(/^#+ (.*)/gm)].map(([, title = '']) =>
        title
          .toLowerCase()
          .replaceAll(/[^\w -]/g, '')
          .replaceAll(' ', '-'),
      )
    const broken = filesIn('.')
      .filter((path) => path.endsWith('.md'))
      .flatMap((path) =>
        [...textOf(path).matchAll(/\]\(([\w./-]+\.md)?#([\w-]+)\)/g)]
          .filter(
            ([, target = basename(path), anchor = '']) =>
              !anchorsOf(join(dirname(path), target)).includes(anchor),
          )
          .map(([link]) => `${path}: ${link}`),
      )
    expect(broken).toEqual([])
  })

  it.each(platform)('$name is known to no other file', ({ pattern, files: knowers }) => {
    expect(knowing(files, pattern, 'src/')).toEqual(knowers)
  })

  it('stored values are read, written and followed only through the table of keys', () => {
    const matching = (pattern: RegExp) =>
      files
        .filter(({ path, text }) => path.startsWith('src/') && !isTest(path) && pattern.test(text))
        .map(({ path }) => path)
        .toSorted()
    expect(matching(/\/web-storage'/)).toEqual([
      'src/runtime/storage/keys.ts',
      'src/runtime/storage/stored.ts',
      'src/runtime/storage/work-journal.ts',
      // The first script has no room for the table.
      'src/ui/app/first-run/first-frame.ts',
    ])
    expect(matching(/addEventListener\(\s*'storage'/)).toEqual([
      'src/runtime/adapters/web-storage.ts',
    ])
    expect(matching(/(?<!function )\bopenStored(Work)?\((?!\s*storageKeys\.)/)).toEqual([
      'src/runtime/storage/stored-work.ts',
    ])
  })

  it('only route.ts knows the form of an address', () => {
    expect(knowingAddresses(files)).toEqual(['src/route.ts'])
  })

  it('timers are known to three adapters: world time, the patience of a report, and that of a lock', () => {
    expect(knowing(files, timers, 'src/runtime/adapters/')).toEqual([
      'src/runtime/adapters/clock-world.ts',
      'src/runtime/adapters/lock-indexeddb.ts',
      'src/runtime/adapters/reporter-port.ts',
    ])
  })
})

describe('the rules catch what they are for', () => {
  it.each([
    [
      'raft may not import core/world',
      'src/core/raft/a.ts',
      "import { apply } from '../world/apply'",
    ],
    ['raft may not import core/kv', 'src/core/raft/a.ts', "import '../kv/store'"],
    ['kv may not import core/raft', 'src/core/kv/a.ts', "export { x } from '../raft/index'"],
    [
      'sim may not import runtime/cluster',
      'src/runtime/sim/a.ts',
      "const x = import('../cluster/cluster')",
    ],
    [
      'api may not import ui/app',
      'src/playground/api/a.ts',
      "import { x } from '../../ui/app/App'",
    ],
    ['raft may not import main', 'src/core/raft/a.ts', "import x from '../../main'"],
    [
      'judge/traces may not import core/raft',
      'src/lab/judge/traces/a.ts',
      "import '../../../core/raft/index'",
    ],
    [
      'workshop may not import playground/debug',
      'src/lab/workshop/a.ts',
      "import '../../playground/debug/debugger'",
    ],
    [
      'ui/picture may not import ui/course',
      'src/ui/picture/logs/a.ts',
      "import '../../course/lesson/pace'",
    ],
    ['is in no layer', 'src/ui/gadgets/a.ts', "import '../parts/Icon'"],
    [
      'enters raft beside its door',
      'src/ui/app/a.tsx',
      "import { term } from '../../core/raft/brands'",
    ],
    [
      'imports a worker otherwise than by type',
      'src/runtime/cluster/a.ts',
      "import { x } from '../../../workers/x.worker'",
    ],
    [
      'imports what is there for tests',
      'src/runtime/adapters/a.ts',
      "import { x } from './testing/database-by-hand'",
    ],
    ['may not import comlink', 'src/ui/a.tsx', "import { wrap } from 'comlink'"],
    ['may not import react', 'src/playground/store/a.ts', "import { memo } from 'react'"],
    ['may not import xstate', 'src/ui/Card.tsx', "import { setup } from 'xstate'"],
    ['may not import vitest', 'src/core/lib/a.ts', "import { it } from 'vitest'"],
    ['may not import lodash', 'src/ui/a.tsx', "import _ from 'lodash'"],
    ['may not import node:fs', 'src/core/explain/a.ts', "import { readFileSync } from 'node:fs'"],
    ['reads a clock', 'src/core/raft/a.ts', 'const now = performance.now()'],
    ['reads the date', 'src/runtime/adapters/a.ts', 'const now = Date.now()'],
    ['draws at random', 'src/runtime/adapters/a.ts', 'const id = crypto.randomUUID()'],
    ['draws at random', 'src/runtime/sim/a.ts', 'if (Math.random() < 0.5) drop()'],
    ['takes a timer', 'src/core/world/a.ts', 'setTimeout(wake, 10)'],
    ['waits', 'src/core/server/a.ts', 'await storage.write(write)'],
    ['waits', 'src/core/invariants/a.ts', 'function all(): Promise<void> {}'],
    ['waits', 'src/runtime/scenario/language/parse.ts', 'await text()'],
    ['reads a clock', 'src/runtime/scenario/run/run.ts', 'const now = performance.now()'],
    [
      'cluster may not import runtime/scenario',
      'src/runtime/cluster/a.ts',
      "import { x } from '../scenario/run'",
    ],
    ['knows the platform', 'src/core/world/a.ts', "localStorage.setItem('a', 'b')"],
    ['logs', 'src/core/raft/a.ts', 'console.log(term)'],
    ['casts to any', 'src/ui/a.tsx', 'const x = y as any'],
    ['names an element', 'e2e/a.spec.ts', "await page.getByRole('button').click()"],
    ['waits for a time', 'e2e/pages/a.ts', 'await page.waitForTimeout(500)'],
    ['a time limit under a minute', 'src/core/kv/a.test.ts', "it('works', { timeout: 5000 }, run)"],
    ['a time limit under a minute', 'src/core/kv/a.test.ts', "it('works', () => {\n}, 30_000)"],
    ['a time limit under a minute', 'src/ui/a.browser.test.ts', 'await vi.waitFor(isThere)'],
    ['leaves tests out', 'src/core/kv/a.test.ts', "it.skip('works', () => {})"],
    ['silences the compiler', 'src/core/kv/a.ts', `//${' @ts'}-ignore\n`],
  ])('%s: %s', (expected, path, text) => {
    expect(judge(path, text).join('\n')).toContain(expected)
  })

  it.each([
    ['src/core/server/a.ts', "import type { Term } from '../raft/index'"],
    ['src/core/raft/a.ts', "import type { Term } from './brands'"],
    ['src/main.tsx', "import { App } from './ui/app/App'"],
    ['src/runtime/cluster/a.ts', "import type { X } from '../../../workers/x.worker'"],
    ['src/playground/store/a.ts', "import { createStore } from 'zustand/vanilla'"],
    ['src/core/kv/a.test.ts', "import { readFileSync } from 'node:fs'"],
    ['src/core/raft/a.ts', '/** Not the setTimeout of a Date: see Math.random. */\nconst x = 1'],
    ['src/core/raft/a.ts', "const url = 'http://a/b' // await nothing"],
    ['src/core/explain/a.ts', "const sentence = 'The console waits for a Promise.'"],
    ['src/runtime/adapters/a.ts', 'setTimeout(wake, 10)'],
    ['src/runtime/scenario/run/run.ts', 'await cluster.request(request)'],
    ['src/ui/a.tsx', 'const now = performance.now()'],
    ['src/runtime/sim/a.ts', 'process.host.receive(envelopes)'],
  ])('%s may hold: %s', (path, text) => {
    expect(judge(path, text)).toEqual([])
  })

  it('a circle through three folders is found, also if no file is in a circle', () => {
    const files = [
      { path: 'src/ui/picture/a/one.ts', text: "import '../b/one'" },
      { path: 'src/ui/picture/b/deep/two.ts', text: "import('../../c/one')" },
      { path: 'src/ui/picture/c/two.ts', text: "import type { X } from '../a/two'" },
      { path: 'src/ui/picture/d/one.ts', text: "import '../a/one'" },
    ]
    expect(foldersInCircles(files)).toEqual(['a', 'b', 'c'].map((name) => `src/ui/picture/${name}`))
  })

  it.each([
    ['<a href="#/learn">', 1],
    ['const link = `#/trace/${id}`', 1],
    ['/^#\\/run/.test(text)', 1],
    ['// The page of `#/learn`.', 0],
  ])('an address in %s is found %i times', (text, count) => {
    expect(knowingAddresses([{ path: 'src/ui/a.tsx', text }])).toHaveLength(count)
  })

  it.each([
    ['src/ui/app/App.tsx', "const page = import('../../lab/ui/LabPage')", 1],
    ['src/ui/app/a.test.ts', "import text from '../../lab/judge/sample.jsonl?raw'", 1],
    ['src/main.tsx', "import './lab/ui/LabPage'", 1],
    ['kit/playwright/a.ts', "import type { Job } from '../../src/lab/workshop/protocol'", 1],
    ['kit/cli/a.ts', "import type { Job } from '../../src/lab/workshop/protocol'", 0],
    ['src/lab/ui/a.tsx', "import '../workshop/protocol'", 0],
  ])('in %s, %s is a forbidden import of the lab %i times', (path, text, count) => {
    expect(importingLab([{ path, text }])).toHaveLength(count)
  })

  it('a store that the picture reaches through a shared part is found', () => {
    const files = [
      { path: 'src/ui/picture/a.tsx', text: "import '../parts/Plain'; import('../parts/Busy')" },
      { path: 'src/ui/parts/Plain.tsx', text: '' },
      { path: 'src/ui/parts/Busy.tsx', text: "import type { X } from '../../playground/store/x'" },
    ]
    expect(storesReachedByPicture(files)).toEqual([
      'src/ui/parts/Busy.tsx imports src/playground/store/x',
    ])
  })

  it('a second file that knows a platform name is found', () => {
    const files = ['a', 'b'].map((name) => ({
      path: `src/runtime/adapters/${name}.ts`,
      text: "new BroadcastChannel('x')",
    }))
    expect(knowing(files, /\bnew BroadcastChannel\b/, 'src/')).toHaveLength(2)
  })
})

interface File {
  readonly path: string
  readonly text: string
}

const root = fileURLToPath(new URL('..', import.meta.url))

/** Paths from the project's root, without installed and generated files. */
function filesIn(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (/^(\.git|node_modules|dist|test-results)$/.test(entry.name)) return []
    const path = join(folder, entry.name)
    return entry.isDirectory() ? filesIn(path) : [path]
  })
}

function filesUnder(folder: string): readonly File[] {
  return filesIn(folder)
    .filter((path) => /\.tsx?$/.test(path) && path !== 'src/tidy.test.ts')
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))
}

/** Every problem of a file, one sentence each. */
function judge(path: string, text: string): readonly string[] {
  const words = withoutStrings(withoutComments(text))
  return [
    ...imports(text).flatMap((found) => judgeImport(path, found)),
    ...wordRules
      .filter(({ appliesTo, pattern }) => appliesTo(path) && pattern.test(words))
      .map(({ why, pattern }) => `${why}: ${pattern.exec(words)?.[0] ?? ''}`),
    ...(/[/*]\s*@ts-(ignore|nocheck)/.test(text) ? ['silences the compiler'] : []),
  ].map((sentence) => `${path}: ${sentence}`)
}

interface Import {
  readonly from: string
  readonly isType: boolean
}

function imports(text: string): readonly Import[] {
  const pattern = /\b(import|export)\b(\s+type\b)?(?:[^'"`;]*?\bfrom)?\s*\(?\s*'([^']+)'/g
  return [...withoutComments(text).matchAll(pattern)].map((match) => ({
    from: (match[3] ?? '').replace(/\?.*$/, ''),
    // Importing a file's address or text doesn't import code.
    isType:
      match[2] !== undefined || /\?(worker&url|url&no-inline|raw|script)$/.test(match[3] ?? ''),
  }))
}

function judgeImport(path: string, { from, isType }: Import): readonly string[] {
  if (!path.startsWith('src/') && from.startsWith('.')) return judgeDoor(path, from)
  const isOnNode = isTest(path) || isOutside(path)
  if (from.startsWith('node:')) return isOnNode ? [] : [`may not import ${from}`]
  if (!from.startsWith('.')) return isOutside(path) ? [] : judgePackage(path, from)
  const target = join(dirname(path), from)
  if (target.startsWith('workers/'))
    return isType ? [] : ['imports a worker otherwise than by type']
  if (/^(docs|examples)\//.test(target)) return []
  if (isTest(target) && !isTest(path)) return ['imports what is there for tests']
  return [...judgeLayer(path, target), ...judgeDoor(path, from)]
}

function judgeLayer(path: string, target: string): readonly string[] {
  // The files directly in `src` put the parts together.
  if (dirname(path) === 'src') return []
  const own = layerOf(path)
  if (own === null) return ['is in no layer: add its folder to `layers`']
  // Every product writes links and reads files, and the two files that know their forms import no layer.
  if (['src/route', 'src/input-kind'].includes(target) && !own.startsWith('core/')) return []
  // `importingLab` judges these.
  if (isInLab(target) && !isInLab(path)) return []
  const allowed = [own, ...(layers[own] ?? [])]
  // Any test may use the lessons as data, and a test of the screen may draw the whole app.
  if (isTest(path)) allowed.push('course')
  if (isTest(path) && /^(lab\/)?ui\b/.test(own)) allowed.push('ui')
  // A test of the story, of sharing or of the picture needs a debugger, which makes its runs.
  if (isTest(path) && (own.startsWith('playground/') || own === 'ui/picture'))
    allowed.push('playground')
  if (isInFolders(target, allowed)) return []
  return [`${own} may not import ${layerOf(target) ?? target.replace(/^src\//, '')}`]
}

/** The files that import the lab and may not. Types, texts and lazy imports count too. */
function importingLab(files: readonly File[]): readonly string[] {
  return files
    .filter(({ path }) => !isInLab(path) && !labUsers.some((user) => user.test(path)))
    .filter(({ path, text }) =>
      imports(text).some(({ from }) => isInLab(join(dirname(path), from))),
    )
    .map(({ path }) => path)
}

/** The folders that import each other, directly or through others. Only siblings are compared. */
function foldersInCircles(files: readonly File[]): readonly string[] {
  const imported = new Map<string, Set<string>>()
  for (const { path, text } of files) {
    if (!path.startsWith('src/') || isTest(path)) continue
    for (const { from } of imports(text)) {
      const siblings = from.startsWith('.') ? siblingFolders(path, join(dirname(path), from)) : null
      // The lab builds on the product, and the table of pages leads back to it.
      if (siblings === null || siblings[1] === 'src/lab') continue
      const [own, other] = siblings
      imported.set(own, (imported.get(own) ?? new Set<string>()).add(other))
    }
  }
  return [...imported.keys()].filter((folder) => {
    const reached = new Set(imported.get(folder))
    // The loop also visits the items that it adds.
    for (const next of reached) for (const further of imported.get(next) ?? []) reached.add(further)
    return reached.has(folder)
  })
}

/** The imports of a store, the debugger or an action in the picture, and in all files that it loads. */
function storesReachedByPicture(files: readonly File[]): readonly string[] {
  const byModule = new Map(files.map((file) => [file.path.replace(/\.tsx?$/, ''), file]))
  const reached = new Set(
    files.filter(({ path }) => isInFolders(path, ['ui/picture']) && !isTest(path)),
  )
  const found: string[] = []
  // The loop also visits the files that it adds.
  for (const { path, text } of reached) {
    for (const { from } of imports(text)) {
      const target = join(dirname(path), from)
      const file = byModule.get(target)
      if (isInFolders(target, ['playground/store', 'playground/debug', 'ui/actions']))
        found.push(`${path} imports ${target}`)
      else if (file !== undefined) reached.add(file)
    }
  }
  return found
}

/** The two folders where the paths of two files part. Null if one file is in a folder above the other. */
function siblingFolders(first: string, second: string): readonly [string, string] | null {
  const firstParts = dirname(first).split('/')
  const secondParts = dirname(second).split('/')
  const depth = firstParts.findIndex((part, i) => part !== secondParts[i])
  if (depth === -1 || depth >= secondParts.length) return null
  return [firstParts.slice(0, depth + 1).join('/'), secondParts.slice(0, depth + 1).join('/')]
}

function judgeDoor(path: string, from: string): readonly string[] {
  const target = join(dirname(path), from)
  const isInside = path.startsWith('src/core/raft/')
  // The sentences of the rules would otherwise be loaded with every server.
  const isDoor =
    ['src/core/raft/index', 'src/core/raft/rule-table'].includes(target) ||
    !target.startsWith('src/core/raft')
  return isInside || isDoor ? [] : ['enters raft beside its door, raft/index']
}

function judgePackage(path: string, from: string): readonly string[] {
  const name = from
    .split('/')
    .slice(0, from.startsWith('@') ? 2 : 1)
    .join('/')
  return packages[name]?.test(path) === true ? [] : [`may not import ${name}`]
}

function layerOf(path: string): string | null {
  const matching = Object.keys(layers).filter((layer) => isInFolders(path, [layer]))
  return matching.toSorted((a, b) => b.length - a.length)[0] ?? null
}

function knowing(files: readonly File[], pattern: RegExp, under: string): readonly string[] {
  return files
    .filter(({ path }) => path.startsWith(under) && !isTest(path))
    .filter(({ text }) => pattern.test(withoutStrings(withoutComments(text))))
    .map(({ path }) => path)
    .toSorted()
}

/** The files of the product that have `#/` in a string or a pattern. */
function knowingAddresses(files: readonly File[]): readonly string[] {
  return files
    .filter(({ path }) => !isTest(path) && !path.startsWith('e2e/'))
    .filter(({ text }) => /#\\?\//.test(withoutComments(text)))
    .map(({ path }) => path)
}

function withoutComments(text: string): string {
  const pattern =
    /('(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`)|\/\/.*|\/\*[\s\S]*?\*\//g
  return text.replace(pattern, (_, string: string | undefined) => string ?? ' ')
}

function withoutStrings(text: string): string {
  return text.replace(/'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g, "''")
}
