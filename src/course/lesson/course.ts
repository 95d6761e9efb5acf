import { nameOfFile, outline, shortLesson, type ChapterOutline, type LessonFile } from './outline'

export { readLesson, type LessonFile } from './outline'

export type Chapter = ChapterOutline<LessonFile>

const texts = new Map(
  Object.entries(
    import.meta.glob<string>('../{lessons,challenges,failures,puzzles,break-it}/*.raft', {
      query: '?raw',
      import: 'default',
      eager: true,
    }),
  ).map(([path, text]) => [nameOfFile(path), text]),
)

/** The outline of the course with all its texts. */
export const chapters: readonly Chapter[] = outline.map((chapter) => ({
  ...chapter,
  files: chapter.files.map(fileOf),
  extras: chapter.extras.map(fileOf),
}))

/** All lessons and puzzles, in the order of the course, and then the short lesson. */
export const lessonFiles: readonly LessonFile[] = [
  ...chapters.flatMap(({ files, extras }) => [...files, ...extras]),
  fileOf(shortLesson),
]

/** The text of a lesson or a puzzle. */
export function fileText(name: string): string | undefined {
  return texts.get(name)
}

function fileOf(name: string): LessonFile {
  return { name, text: texts.get(name) ?? '' }
}
