import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * The parts of the site that are needed together. A bundle is the files of `src` that are named here, with all that they
 * import statically. A module that several bundles import is stored with the first of them, so the built files never
 * import each other in a circle.
 *
 * New code needs no line here: the bundler gives a lazy part that is in no bundle a file of its own. `size.mjs` checks
 * what each page then loads.
 */
const bundles = {
  start: ['main.tsx'],
  common: [
    'ui/app/Notices.tsx',
    'ui/app/Overlays.tsx',
    'ui/picture/stage/world/MiniLog.tsx',
    'ui/picture/stage/world/Traffic.tsx',
    // These are small. Without them here, their other importers would load a lesson or the editor to get them.
    'core/lib/xml-text.ts',
    'playground/debug/branches/free-names.ts',
    'playground/sharing/scenario-link.ts',
    'runtime/scenario/language/words.ts',
    'ui/controls/header/PageBar.tsx',
    'ui/course/pages/ReadingPage.tsx',
    'ui/playground/sharing/LinkTitle.tsx',
    'ui/parts/CopyLink.tsx',
    'ui/parts/printing-context.ts',
    'ui/parts/files/save-file.ts',
    'ui/parts/use-polled.ts',
  ],
  // A trace is judged by these too, and must not wait for the course.
  linearizability: [
    'judge/linearizability/client-history.ts',
    'judge/linearizability/linearizability.ts',
  ],
  lesson: ['ui/course/lesson/LessonPage.tsx'],
  practice: ['course/lesson/question-text.ts'],
  // Without the second file here, a frame would load the editor to get it.
  learn: ['ui/course/pages/LearnPage.tsx', 'ui/playground/sharing/lesson-text.ts'],
  // Puzzles and the debugger say what an event would do.
  foresee: ['ui/playground/debugger/next-words.ts', 'ui/playground/debugger/use-foreseen.ts'],
  // A trace has the line below the logs too, and needs nothing else of the bundle `logs`.
  playback: ['ui/actions/playback/use-playback.ts', 'ui/picture/logs/LogFoot.tsx'],
  shell: [
    'ui/app/Announcer.tsx',
    'ui/app/first-run/use-first-run.ts',
    'ui/app/sharing/OpenRun.tsx',
    'ui/controls/header/MenuItems.tsx',
  ],
  // Figure 2 names the rules too, and must not wait for the story.
  rules: ['core/raft/rule-table.ts'],
  logs: ['ui/picture/logs/world/LogGrid.tsx'],
  sandbox: [
    'ui/playground/screen/Screen.tsx',
    'ui/picture/message-card/MessageCard.tsx',
    'ui/playground/debugger/RuleBand.tsx',
    'ui/playground/debugger/StopBand.tsx',
  ],
  offer: ['ui/app/ReloadOffer.tsx'],
  // Links and the workshop read runs, and need none of the services.
  recordings: [
    'runtime/recording/run-file.ts',
    'runtime/recording/cut-run.ts',
    'runtime/recording/quiet-stretches.ts',
  ],
  window: ['ui/playground/window/open-server-window.tsx'],
  // The editor and frames need these, and little else of the later bundles.
  scenario: ['playground/store/scenario-store.ts', 'playground/store/until.ts'],
  services: [
    'playground/api/serve-api.ts',
    'playground/debug/branches/branch-recording.ts',
    'playground/debug/verdicts/watch-clients.ts',
    'playground/store/keep-runs.ts',
    'runtime/adapters/disk/disk-indexeddb.ts',
    'runtime/cluster/live/checker-thread.ts',
    'runtime/cluster/live/live-requests.ts',
    'runtime/cluster/windows/serve-windows.ts',
  ],
  pictures: [
    'ui/picture/history/SlideHistory.tsx',
    'ui/picture/message-card/SlideMessage.tsx',
    'ui/picture/timing/ElectionTiming.tsx',
    'ui/playground/fate/SlideFate.tsx',
  ],
  debugger: [
    'playground/debug/breakpoints/breakpoint-catch-up.ts',
    'playground/debug/breakpoints/hits.ts',
    'playground/debug/moves/foresee.ts',
    'playground/debug/moves/moves.ts',
    'playground/debug/branches/open-branches.ts',
    'ui/playground/debugger/NextSection.tsx',
    'ui/playground/debugger/StopWhen.tsx',
  ],
  // The debugger reads and writes no links or files.
  links: ['playground/sharing/share-run.ts'],
  trace: ['ui/judge/CheckPage.tsx'],
  panels: [
    'ui/picture/history/HistoryView.tsx',
    'ui/picture/space-time/SpaceTime.tsx',
    'ui/playground/chaos/ChaosPanel.tsx',
    'ui/playground/sandbox/CommandsPanel.tsx',
    'ui/playground/sandbox/ToolDialogs.tsx',
    'ui/playground/chaos/start-chaos.ts',
    'ui/playground/compare/CompareView.tsx',
    'ui/playground/debugger/BranchesSection.tsx',
    'ui/playground/fate/FateLane.tsx',
    'ui/playground/inspector/ClientPanel.tsx',
    'ui/playground/inspector/EntryPanel.tsx',
    'ui/playground/inspector/EventPanel.tsx',
    'ui/playground/inspector/LinkPanel.tsx',
    'ui/playground/inspector/MessagePanel.tsx',
    'ui/playground/inspector/ServerPanel.tsx',
    'ui/playground/transport/TimeDetails.tsx',
  ],
  exam: ['ui/course/exam/ExamPage.tsx', 'ui/course/lesson/PracticeSheet.tsx'],
  course: ['ui/course/pages/SolutionPage.tsx', 'ui/course/pages/WholeCourse.tsx'],
  'figure-2': ['ui/course/pages/Figure2Page.tsx'],
  'figure-2-run': ['ui/course/pages/Figure2Run.tsx'],
  dialogs: [
    'ui/app/dialogs/ActionPalette.tsx',
    'ui/app/dialogs/ClustersDialog.tsx',
    'ui/app/dialogs/HelpDialog.tsx',
    'ui/app/dialogs/NewClusterDialog.tsx',
    'ui/app/dialogs/OptionsDialog.tsx',
    'ui/app/dialogs/RealDialog.tsx',
    'ui/app/dialogs/RuleDemos.tsx',
    'ui/app/dialogs/VotersDialog.tsx',
    'ui/app/sharing/ShareDialog.tsx',
    'ui/playground/http/HttpDialog.tsx',
  ],
  editor: ['ui/course/editor/LessonEditor.tsx', 'ui/playground/scenarios/ScenarioPanel.tsx'],
  workshop: ['ui/workshop/WorkshopPage.tsx'],
  // Without this line, a link to a run would load the frames' player and the course.
  link: ['ui/app/sharing/LinkPage.tsx'],
  embed: ['ui/app/embed/open-embed.tsx', 'ui/app/embed/FramePanel.tsx'],
  'framed-lesson': ['ui/app/embed/FramedLesson.tsx'],
  'framed-run': ['ui/app/embed/FramedRun.tsx'],
} satisfies Record<string, readonly string[]>

/** The bundles that are not split, because their importers need most of them. */
const inOneFile = [
  'start',
  'common',
  'linearizability',
  'foresee',
  'playback',
  'practice',
  'scenario',
  'embed',
]

/** The texts of the course have a file of their own, because other pages need only the language that they are written in. */
const courseTexts =
  /\/src\/course\/((lessons|challenges|failures|puzzles|break-it)\/|lesson\/course\.ts)|\/written-text\.ts/u

interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null
}

const src = fileURLToPath(new URL('../src', import.meta.url))

/** Returns the function that names the built file of a module. It returns null for a module that is in no bundle. */
export function createChunkNames(): (id: string, graph: ModuleGraph) => string | null {
  let contents: readonly { name: string; modules: ReadonlySet<string> }[] | undefined
  return (id, graph) => {
    if (courseTexts.test(id)) return 'course-texts'
    contents ??= Object.entries(bundles).map(([name, files]) => ({
      name,
      modules: withImports(files, graph),
    }))
    return chunkOf(contents.filter(({ modules }) => modules.has(id)).map(({ name }) => name))
  }
}

/**
 * The file for a module that these bundles import. Few large files compress better than many small ones, so most
 * bundles have two: one with their own modules, and one with those that later bundles import too.
 */
function chunkOf(importers: readonly string[]): string | null {
  const [first, ...others] = importers
  if (first === undefined) return null
  if (inOneFile.includes(first)) return first
  if (['lesson', 'learn', 'sandbox'].every((name) => importers.includes(name))) return 'common'
  const sharers = others.filter((name) => splitFor(first).includes(name))
  // The final test draws questions, but needs neither a lesson's page nor a puzzle's board.
  if (first === 'lesson' && sharers.length === 0 && !others.includes('exam')) return 'lesson-page'
  if (first === 'lesson' || sharers.length > 0) return [first, ...sharers].join('-')
  return others.length === 0 ? first : `${first}-shared`
}

/** The later bundles that get their share of a bundle in files of its own, because they must not wait for the rest. */
function splitFor(name: string): readonly string[] {
  if (name === 'lesson') return ['learn', 'sandbox', 'services', 'debugger']
  if (name === 'learn') return ['workshop']
  if (name === 'sandbox') return ['services', 'pictures', 'trace', 'editor']
  return ['services', 'pictures', 'trace']
}

function withImports(files: readonly string[], graph: ModuleGraph): ReadonlySet<string> {
  const modules = new Set(files.map((file) => join(src, file).replaceAll('\\', '/')))
  for (const id of modules)
    if (graph.getModuleInfo(id) === null)
      throw new Error(`scripts/bundles.ts names ${id}, which the site does not import.`)
  // The loop also visits the items that it adds.
  for (const id of modules)
    for (const next of graph.getModuleInfo(id)?.importedIds ?? []) modules.add(next)
  return modules
}
