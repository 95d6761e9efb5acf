import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const screen = 'ui/playground/screen/Screen.tsx'
const talk = 'ui/playground/talk/TalkPage.tsx'
const storyMoves = 'playground/debug/moves/story-moves.ts'
const screenParts = [screen, storyMoves, 'ui/playground/debugger/StopBand.tsx']
const sandbox = [...screenParts, 'ui/playground/stage/Flow.tsx']
/** The code that writes a story. The first page and lessons load it once they work, without the story's words. */
const teller = 'playground/story/timeline/plot-versions.ts'
const openBranches = 'playground/debug/branches/open-branches.ts'
const link = ['ui/app/sharing/LinkPage.tsx', openBranches]
const readLink = 'playground/sharing/read-run-link.ts'
const readFile = 'playground/sharing/share-run.ts'
const frame = 'ui/app/embed/open-embed.tsx'

/** The lazy files of `src` that the commonest addresses need at once. The built files are cut to fit them. */
const commonPages = {
  intro: ['ui/controls/header/MenuItems.tsx'],
  lesson: ['ui/course/lesson/LessonPage.tsx', openBranches],
  lessons: ['ui/course/pages/LearnPage.tsx'],
  sandbox,
  run: [...screenParts, ...link, readLink],
  demo: [talk, ...link, 'ui/app/sharing/open-demo.ts'],
}

/**
 * The same for all addresses, by the name of their page or the kind of their link. The first script asks for these
 * files together with the app (`src/start.ts`). A page that is missing here still works, and only opens later.
 */
export const pages: Readonly<Record<string, readonly string[]>> = {
  ...commonPages,
  debug: sandbox,
  rule: [
    ...sandbox,
    ...link,
    'ui/app/sharing/open-rule-run.ts',
    'ui/playground/debugger/RuleBand.tsx',
  ],
  file: [...commonPages.run, readFile],
  opened: [...commonPages.run, 'ui/app/sharing/open-saved-page.ts'],
  whatIf: [...commonPages.run, talk, 'ui/app/sharing/open-saved-page.ts'],
  scenario: [...link, 'ui/app/sharing/open-scenario.ts', 'ui/playground/scene/StepMarks.tsx'],
  chaos: [...sandbox, ...link, 'ui/playground/chaos/start-chaos.ts'],
  board: [...sandbox, ...link, 'ui/app/sharing/open-board.ts'],
  demos: ['ui/app/demos/DemosPage.tsx'],
  edit: ['ui/course/editor/LessonEditor.tsx'],
  exam: ['ui/course/exam/ExamPage.tsx'],
  figure2: ['ui/course/pages/Figure2Page.tsx'],
  figure2Run: ['ui/course/pages/Figure2Run.tsx'],
  wholeCourse: ['ui/course/pages/WholeCourse.tsx'],
  solution: ['ui/course/pages/SolutionPage.tsx'],
  lab: ['lab/ui/LabPage.tsx'],
  trace: ['lab/ui/judge/CheckPage.tsx'],
  'framed-demo': [frame, 'ui/app/embed/FramedDemo.tsx', ...link, 'ui/app/sharing/open-demo.ts'],
  'framed-lesson': [frame, 'ui/app/embed/FramedLesson.tsx', openBranches],
  'framed-run': [frame, 'ui/app/embed/FramedRun.tsx', storyMoves, ...link, readLink],
}

/**
 * The tools that few visitors open, each with the lazy files that lead into it. What only these need is loaded, and kept
 * for offline use, once the tool has been opened (`toolOf` in `src/hosting.ts`).
 */
export const tools = {
  lab: /\/src\/lab\//u,
  editors: /\/(LessonEditor|ScenarioPanel)\.tsx$/u,
}

/** What the pages without the sandbox import is cut out of its file, so that they don't wait for the rest of it. */
const other = Object.values(pages)
  .filter((files) => !files.includes(screen))
  .flat()

/** The texts of the course have a file of their own, because other pages need only the language that they are written in. */
const courseTexts =
  /\/src\/course\/((lessons|challenges|failures|puzzles|break-it)\/|lesson\/course\.ts)|\/written-text\.ts/u

interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null
}

/**
 * Returns the function that names the built file of a module. Modules that the same common pages import share a file,
 * because few large files arrive sooner than many small ones. For other modules it returns null, and the bundler decides.
 */
export function createChunkNames(): (id: string, graph: ModuleGraph) => string | null {
  let contents: readonly { name: string; modules: ReadonlySet<string> }[] | undefined
  return (id, graph) => {
    if (courseTexts.test(id)) return 'course-texts'
    contents ??= Object.entries({
      start: ['main.tsx'],
      teller: [teller],
      ...commonPages,
      other,
    }).map(([name, files]) => ({
      name,
      modules: withImports(files, graph),
    }))
    const importers = contents.filter(({ modules }) => modules.has(id)).map(({ name }) => name)
    if (importers.includes('start')) return 'start'
    return importers.some((name) => name !== 'other') ? importers.join('-') : null
  }
}

/** The bundler's name for a file of `src`. */
export function moduleId(file: string): string {
  return join(fileURLToPath(new URL('../src', import.meta.url)), file).replaceAll('\\', '/')
}

function withImports(files: readonly string[], graph: ModuleGraph): ReadonlySet<string> {
  const modules = new Set(files.map(moduleId))
  // The loop also visits the items that it adds.
  for (const id of modules)
    for (const next of graph.getModuleInfo(id)?.importedIds ?? []) modules.add(next)
  return modules
}
