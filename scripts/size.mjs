// @ts-check
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

import { root } from './install.mjs'

/*
 * Measures the scripts that must arrive before each page is drawn, gzipped, and fails if a page is above its budget. It
 * counts the script in the HTML, the app, the page's parts, and all that these import statically. It doesn't count
 * the workers. The argument is the folder of the site, by default `dist`.
 */

/** The lazy parts that are shown around a page. The closed menu and other invisible parts may arrive later. */
const slide = ['Notices.tsx', 'Overlays.tsx']
const shell = [...slide, 'Verdicts.tsx']
const lesson = [...slide, 'LessonPage.tsx']
const bands = ['RuleBand.tsx', 'StopBand.tsx']
const sandbox = [...shell, ...bands, 'Screen.tsx', 'MessageCard.tsx', 'ReloadOffer.tsx']
const pictures = ['SlideHistory.tsx', 'SlideMessage.tsx', 'ElectionTiming.tsx', 'SlideFate.tsx']

/** `parts` are the source files of the lazy parts that the page shows at once. */
const pages = [
  { name: 'first page', budgetKb: 160, parts: [] },
  {
    name: 'first page, with messages and button',
    budgetKb: 260,
    parts: [...slide, 'use-first-run.ts', 'Traffic.tsx'],
  },
  // A link brings the lesson's own text with its still. Learn brings the texts of all lessons.
  { name: 'a lesson', budgetKb: 350, parts: lesson },
  {
    name: 'a lesson, with pictures and practice',
    budgetKb: 400,
    parts: [...lesson, ...pictures, 'PracticePage.tsx'],
  },
  { name: 'Learn', budgetKb: 330, parts: [...shell, 'LearnPage.tsx'] },
  { name: 'sandbox', budgetKb: 440, parts: sandbox },
  {
    name: 'debugger',
    budgetKb: 440,
    parts: [...sandbox, 'NextSection.tsx', 'StopWhen.tsx'],
  },
  { name: 'sandbox in Present', budgetKb: 390, parts: sandbox },
  { name: 'Figure 2', budgetKb: 390, parts: [...shell, 'Figure2Page.tsx'] },
  { name: 'a run of Figure 2', budgetKb: 390, parts: [...slide, 'Figure2Run.tsx'] },
  { name: 'whole course', budgetKb: 390, parts: [...shell, 'WholeCourse.tsx'] },
  { name: 'final test', budgetKb: 390, parts: [...slide, 'ExamPage.tsx'] },
  { name: "a puzzle's solution", budgetKb: 390, parts: [...shell, 'SolutionPage.tsx'] },
  { name: 'lesson editor', budgetKb: 560, parts: [...slide, 'LessonEditor.tsx'] },
  { name: 'trace', budgetKb: 440, parts: [...shell, 'CheckPage.tsx'] },
  { name: 'workshop', budgetKb: 740, parts: [...shell, 'WorkshopPage.tsx'] },
  { name: 'a link to a run', budgetKb: 450, parts: [...sandbox, 'LinkPage.tsx', 'share-run.ts'] },
  { name: 'a frame in an article', budgetKb: 440, parts: ['open-embed.tsx', 'FramedLesson.tsx'] },
  { name: 'a frame with a run', budgetKb: 440, parts: ['open-embed.tsx', 'FramedRun.tsx'] },
  { name: "a server's window", budgetKb: 520, parts: ['open-server-window.tsx'] },
]

const dist = process.argv[2] ?? join(root, 'dist')
if (!existsSync(join(dist, '.vite', 'manifest.json'))) {
  console.error(`No site was built into ${dist}: run \`npm run build\` first.`)
  process.exit(1)
}

/** @type {Record<string, { file: string, name?: string, imports?: string[] }>} */
const manifest = JSON.parse(read('.vite/manifest.json'))
/** The scripts of the app. Other entries of the manifest, such as workers, have no name. */
const scripts = Object.entries(manifest)
  .filter(([, { file, name }]) => name !== undefined && file.endsWith('.js'))
  .map(([key, { file, imports = [] }]) => ({
    key,
    imports,
    kb: gzippedKb(read(file)),
    sources: sourcesOf(file),
  }))
const inlineScript = /<script data-app=[^>]*>(.*)<\/script>/s.exec(read('index.html'))?.[1]
if (inlineScript === undefined) throw new Error('The page has no first script.')

console.log(`${'page'.padEnd(38)}files      kB  budget`)
for (const { name, budgetKb, parts } of pages) {
  const needed = withImports(['src/main.tsx', ...parts].map(scriptWith))
  const kb = needed.reduce((sum, script) => sum + script.kb, gzippedKb(inlineScript))
  const columns = [
    name.padEnd(38),
    String(needed.length).padStart(5),
    kb.toFixed(1).padStart(8),
    String(budgetKb).padStart(8),
  ]
  console.log(columns.join('') + (kb > budgetKb ? '  above its budget' : ''))
  if (kb > budgetKb) process.exitCode = 1
}

/**
 * The built script that holds a source file.
 *
 * @param {string} source the end of the file's path
 */
function scriptWith(source) {
  const [script, ...others] = scripts.filter(({ sources }) =>
    sources.some((path) => path.endsWith(`/${source}`)),
  )
  if (script === undefined || others.length > 0)
    throw new Error(`${source} must be in exactly one of the built scripts.`)
  return script
}

/** @param {typeof scripts} first */
function withImports(first) {
  const reached = new Set(first)
  // The loop also visits the items that it adds.
  for (const { imports } of reached)
    for (const script of scripts) if (imports.includes(script.key)) reached.add(script)
  return [...reached]
}

/**
 * @param {string} file
 * @returns {readonly string[]} nothing for the bundler's own scripts, which have no source map
 */
function sourcesOf(file) {
  return existsSync(join(dist, `${file}.map`)) ? JSON.parse(read(`${file}.map`)).sources : []
}

/** @param {string} file */
function read(file) {
  return readFileSync(join(dist, file), 'utf8')
}

/** @param {string} content */
function gzippedKb(content) {
  return gzipSync(content, { level: 9 }).length / 1000
}
