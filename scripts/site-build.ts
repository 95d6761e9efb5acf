import { createHash } from 'node:crypto'
import { on } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'

import type { CSSOptions, HtmlTagDescriptor, Plugin, Rolldown } from 'vite'

import { moduleId, pages, tools } from './bundles.ts'
import { previewPicture, previewTags } from './chat-preview.ts'
import { root, temporaryFolder } from './install.mjs'
import { buildScript, sideBuild } from './side-build.mjs'

/** The Vite plugins that complete the built site: its first frame, its security policy and its service worker. */
export function sitePlugins(): Plugin[] {
  return [firstFrame(), headOfSite, offline]
}

/** Lightning CSS is several times as fast as PostCSS. Only classes and animations get names of their own. */
export const css: CSSOptions = {
  transformer: 'lightningcss',
  lightningcss: {
    cssModules: { pattern: '_[local]_[hash]', animation: true, grid: false, container: false },
  },
}

/**
 * Allows only what the site does: run the scripts that stand in the page and in the workshop's frame, use the page's
 * styles, load its own scripts, start threads from them or from copies of them, and use two Trusted Types policies
 * (`src/hosting.ts` and `src/lab/workshop/sandbox/run-in-frame.ts`).
 */
function securityPolicy(script: string, styles: string): string {
  const frameScript = readFileSync(join(root, 'workers/workshop-frame.js'), 'utf8')
  return [
    "default-src 'none'",
    `script-src 'self' ${hashOf(script)} ${hashOf(frameScript)}`,
    "worker-src 'self' blob:",
    `style-src 'self' ${hashOf(styles)}`,
    // A picture becomes a PNG by way of an image.
    "img-src 'self' blob:",
    "font-src 'self'",
    "manifest-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types default workshop',
  ].join('; ')
}

function textOf(file: Rolldown.OutputBundle[string] | undefined): string {
  return file?.type === 'asset' ? String(file.source) : ''
}

function hashOf(text: string): string {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`
}

/**
 * Adds the first page to the built HTML, and writes the pages of each lesson and demo into a file, so that a visitor sees either
 * before the app has arrived.
 */
function firstFrame(): Plugin {
  let drawing: Promise<Drawing>
  return {
    name: 'first-frame',
    apply: 'build',
    buildStart() {
      drawing = drawPages()
    },
    async transformIndexHtml(html) {
      const { firstPage, folder, names } = await drawing
      return {
        html: html.replace('<div id="root">', (tag) => tag + firstPage),
        tags: [inHead('meta', { name: 'stills', content: [folder, ...names].join(' ') })],
      }
    },
    // The stills are written last, so that `npm start` can serve the site without waiting for them.
    writeBundle: {
      order: 'post',
      async handler({ dir = '' }, bundle) {
        const { folder, stills } = await drawing
        const files = await stills()
        mkdirSync(join(dir, folder), { recursive: true })
        for (const [name, text] of Object.entries({
          ...files,
          'show.css': stylesFor(files, bundle),
        }))
          writeFileSync(join(dir, folder, name), text)
      },
    },
  }
}

type Files = Readonly<Record<string, string>>

interface Drawing {
  readonly firstPage: string
  /** The folder of the stills. Its name changes with the code that draws them. */
  readonly folder: string
  /** The lessons and demos that have stills. */
  readonly names: readonly string[]
  /** Waits for the files of that folder. */
  readonly stills: () => Promise<Files>
}

/** Runs `prerender.ts` in a thread. As a bundle, it loads and runs much faster than its modules one by one. */
async function drawPages(): Promise<Drawing> {
  const [program, script] = await Promise.all([
    buildPrerender(),
    earlyScript('src/ui/app/stills/show-still.ts', 'es'),
  ])
  // Drawing makes many short-lived objects, so a larger young generation saves collections.
  const resourceLimits = { maxYoungGenerationSizeMb: 192 }
  const thread = new Worker(join(program, 'prerender.mjs'), { resourceLimits })
  const messages = on(thread, 'message')
  const nextMessage = async () => (await messages.next()).value?.[0]
  const { firstPage, names } = await nextMessage()
  const code = readdirSync(program).map((file) => readFileSync(join(program, file), 'utf8'))
  async function stills(): Promise<Files> {
    const drawn = await nextMessage()
    await thread.terminate()
    // `npm start` ends by a signal, after which nothing is cleaned up.
    rmSync(program, { recursive: true })
    const files: Record<string, string> = { 'show.js': script }
    for (const name of names) files[`${name}.json`] = JSON.stringify(drawn[name])
    return files
  }
  return { firstPage, names, folder: `stills/${versionOf([script, ...code])}/`, stills }
}

/** Returns the folder that has the bundle. */
async function buildPrerender(): Promise<string> {
  const outDir = temporaryFolder()
  await sideBuild({
    css,
    ssr: { noExternal: true },
    build: {
      ssr: 'scripts/prerender.ts',
      outDir,
      rolldownOptions: {
        // No drawn page needs the workshop, whose scripts take plugins and time.
        external: /\/WorkshopPage$/u,
        output: { entryFileNames: '[name].mjs', chunkFileNames: '[hash].mjs' },
      },
    },
  })
  return outDir
}

/** The style sheets of lazy parts whose classes the stills use, in the app's order. */
function stylesFor(files: Files, bundle: Rolldown.OutputBundle): string {
  const classesIn = (text: string) => text.match(/_[a-z]+_[\w-]{6}/giu) ?? []
  const used = new Set(Object.values(files).flatMap(classesIn))
  const scripts = Object.values(bundle).filter((file) => file.type === 'chunk')
  const lesson = scriptsOf('lesson', scripts)
  return withImports([...lesson, ...scripts], scripts)
    .filter((file) => file.endsWith('.css') && !file.includes('/start-'))
    .map((file) => textOf(bundle[file]))
    .filter((sheet) => classesIn(sheet).some((name) => used.has(name)))
    .join('')
}

function versionOf(contents: readonly string[]): string {
  return createHash('sha256').update(contents.join()).digest('hex').slice(0, 12)
}

/** A script that runs before the app has arrived, with everything that it imports. */
async function earlyScript(file: string, format: 'iife' | 'es'): Promise<string> {
  const script = await buildScript({
    // Old browsers must be able to read the first script, to say that they are too old.
    target: ['chrome64', 'firefox67', 'safari12'],
    lib: { entry: join(root, file), formats: [format], name: 'start' },
    rolldownOptions: { output: { minify: true } },
  })
  return script.code.trim()
}

/** Loads the first script as a file, but only if the host has forbidden the copy in the page, which removes `data-app`. */
const secondChance = `if (document.querySelector('script[data-app]'))
  import(new URL(document.currentScript.dataset.script, location.href).href)
`

/**
 * Puts the first script and the app's styles into the built page, so that it can be drawn before any other file has
 * arrived. The first script loads the app: if the page named it, the browser would read it before it draws. Also adds
 * the security policy, and the list of files to load later. Script and styles are files too, for hosts whose own policy
 * forbids inline ones.
 */
const headOfSite: Plugin = {
  name: 'head-of-site',
  apply: 'build',
  async buildStart() {
    this.emitFile({
      type: 'asset',
      name: 'first-script.js',
      source: await earlyScript('src/start.ts', 'iife'),
    })
    this.emitFile({ type: 'asset', name: 'second-chance.js', source: secondChance })
  },
  transformIndexHtml: {
    order: 'post',
    async handler(html, { bundle = {} }) {
      const files = Object.values(bundle)
      const scripts = files.filter((file) => file.type === 'chunk')
      const sheets = files.filter((file) => file.type === 'asset' && file.fileName.endsWith('.css'))
      const isNamed = ({ fileName }: { readonly fileName: string }) => html.includes(fileName)
      const addressOf = (wanted: string) => {
        const file = files.find(({ name }) => name === wanted)
        if (file === undefined) throw new Error(`None of the built files is ${wanted}.`)
        return `./${file.fileName}`
      }
      const script = textOf(bundle[addressOf('first-script.js').slice(2)])
      const inPage = sheets.filter(isNamed)
      const styles = inPage.map(textOf).join('')
      const notInPage = (needed: readonly string[]) =>
        needed.filter((file) => !html.includes(file)).map((file) => `./${file}`)
      const { usual, ofTools } = splitByTool(scripts)
      const lists = [
        { name: 'later', list: usual },
        ...Object.entries(ofTools).map(([tool, list]) => ({ name: `later-${tool}`, list })),
      ].map(({ name, list }) => ({ name, list: notInPage(list) }))
      const later = lists.flatMap(({ list }) => list)
      // These lists hold places in `later`, because the files' names don't compress.
      const pageFiles = Object.keys(pages).map((page) => {
        const needed = notInPage(withImports(scriptsOf(page, scripts), scripts))
        const content = needed.map((file) => later.indexOf(file)).join(' ')
        return inHead('meta', { name: `files-${page}`, content })
      })
      const policy = securityPolicy(script, styles)
      const tags: HtmlTagDescriptor[] = [
        { tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content: policy } },
        // Before the styles, because some crawlers read only the beginning of a page.
        ...previewTags(process.env['SITE_URL']),
        { ...inHead('style', { id: 'first-styles' }), children: styles },
        // Scripts that are loaded later ask for the same styles. A disabled link loads nothing, and tells them that
        // the styles are here.
        ...inPage.map(({ fileName }) =>
          inHead('link', { rel: 'stylesheet', disabled: true, href: `./${fileName}` }),
        ),
        inHead('link', {
          rel: 'modulepreload',
          crossorigin: true,
          href: addressOf('rolldown-runtime'),
        }),
        ...lists.map(({ name, list }) => inHead('meta', { name, content: list.join(' ') })),
        ...pageFiles,
        inHead('script', {
          defer: true,
          src: addressOf('second-chance.js'),
          'data-script': addressOf('first-script.js'),
        }),
        {
          tag: 'script',
          attrs: { 'data-app': addressOf('start') },
          children: script,
          injectTo: 'body',
        },
      ]
      const viteTags = / *<(script type="module"|link rel="stylesheet")[^>]*>(<\/script>)?\r?\n/g
      return { html: html.replaceAll(viteTags, ''), tags }
    },
  },
}

/** The scripts and styles that can be needed without opening a tool, and those that each tool adds to them. */
function splitByTool(scripts: readonly Rolldown.OutputChunk[]): {
  readonly usual: readonly string[]
  readonly ofTools: Readonly<Record<string, readonly string[]>>
} {
  const scriptsWith = (module: RegExp) =>
    scripts.filter(({ moduleIds }) => moduleIds.some((id) => module.test(id)))
  const doors = new Set(Object.values(tools).flatMap(scriptsWith))
  function reachedFrom(first: readonly Rolldown.OutputChunk[]): readonly string[] {
    const reached = new Set(first)
    // The loop also visits the items that it adds.
    for (const { imports, dynamicImports } of reached)
      for (const script of scripts) {
        const isLazy = dynamicImports.includes(script.fileName) && !doors.has(script)
        if (isLazy || imports.includes(script.fileName)) reached.add(script)
      }
    return withImports(
      scripts.filter((script) => reached.has(script)),
      scripts,
    )
  }
  const usual = reachedFrom(scripts.filter(({ name }) => name === 'start'))
  const ofTools = Object.entries(tools).map(([tool, module]) => [
    tool,
    reachedFrom(scriptsWith(module)).filter((file) => !usual.includes(file)),
  ])
  return { usual, ofTools: Object.fromEntries(ofTools) }
}

/** The scripts that hold the files which `bundles.ts` names for a page. */
function scriptsOf(page: string, scripts: readonly Rolldown.OutputChunk[]): Rolldown.OutputChunk[] {
  return (pages[page] ?? []).map((file) => {
    const script = scripts.find(({ moduleIds }) => moduleIds.includes(moduleId(file)))
    if (script !== undefined) return script
    throw new Error(`scripts/bundles.ts names ${file}, which the site does not import.`)
  })
}

/**
 * The files of these scripts, of all that they import, and of their styles. Imported files come first, as they do when
 * a part is loaded on demand, so the order of the style sheets is the same either way.
 */
function withImports(
  wanted: readonly Rolldown.OutputChunk[],
  scripts: readonly Rolldown.OutputChunk[],
): readonly string[] {
  const visited = new Set<Rolldown.OutputChunk>()
  function filesOf(script: Rolldown.OutputChunk): readonly string[] {
    if (visited.has(script)) return []
    visited.add(script)
    const imported = script.imports.flatMap((file) =>
      scripts.filter(({ fileName }) => fileName === file),
    )
    const styles = script.viteMetadata?.importedCss ?? []
    return [...imported.flatMap(filesOf), script.fileName, ...styles]
  }
  return wanted.flatMap(filesOf)
}

function inHead(tag: string, attrs: Record<string, string | boolean>): HtmlTagDescriptor {
  return { tag, attrs, injectTo: 'head' }
}

function publicFiles(): string[] {
  return readdirSync(join(root, 'public'), { recursive: true, encoding: 'utf8' })
    .filter((file) => statSync(join(root, 'public', file)).isFile())
    .map((file) => file.replaceAll('\\', '/'))
    .toSorted()
}

/** Adds the service worker, which keeps these files for visits without a network. */
const offline: Plugin = {
  name: 'offline',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      const built = Object.keys(bundle).filter((file) => !/^\.|\.map$|^index\.html$/.test(file))
      const { ofTools } = splitByTool(Object.values(bundle).filter((file) => file.type === 'chunk'))
      const onDemand = Object.values(ofTools).flat()
      const usual = built.filter((file) => !onDemand.includes(file))
      const files = ['./', ...usual.filter((file) => file.startsWith('assets/'))]
      const copied = publicFiles().filter((file) => file !== previewPicture.file)
      const extras = [...copied, ...usual.filter((file) => !files.includes(file))]
      const contents = copied.map((file) => readFileSync(join(root, 'public', file), 'utf8'))
      const all = [...files, ...onDemand, ...extras, textOf(bundle['index.html']), ...contents]
      const version = versionOf(all)
      const values = Object.entries({ files, tools: ofTools, extras, version }).map(
        ([name, value]) => `const ${name} = ${JSON.stringify(value)}\n`,
      )
      const text = readFileSync(join(root, 'workers/service-worker.js'), 'utf8')
      this.emitFile({
        type: 'asset',
        fileName: 'service-worker.js',
        source: [...values, text].join(''),
      })
    },
  },
}
