export interface ScenarioFile {
  /** The file's name without a folder. */
  readonly name: string
  readonly text: string
}

const texts = import.meta.glob<string>(
  ['../../../course/{lessons,challenges,failures,puzzles,break-it}/*.raft', './stories/*.raft'],
  { query: '?raw', import: 'default', eager: true },
)

/** What people can read under Learn. */
export const lessons = [...filesIn('lessons'), ...filesIn('challenges'), ...filesIn('failures')]

/** The puzzles under Learn, each with a solution. */
export const puzzles = [...filesIn('puzzles'), ...filesIn('break-it')]

/** All scenarios by their kind. Only tests run the stories. */
export const kinds = ['lessons', 'challenges', 'failures', 'puzzles', 'stories'].map((kind) => ({
  kind,
  files: kind === 'puzzles' ? puzzles : filesIn(kind),
}))

function filesIn(folder: string): readonly ScenarioFile[] {
  return Object.entries(texts)
    .filter(([path]) => path.includes(`/${folder}/`))
    .map(([path, text]) => ({ name: path.replace(/^.*\//, ''), text }))
    .toSorted((a, b) => a.name.localeCompare(b.name))
}
