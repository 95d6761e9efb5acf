import type { Recorder } from './recorder'

/**
 * How many posts each source has sent. Browsers keep no order between ports: in WebKit, a question to the recorder often
 * overtakes a report that was posted before it.
 */
export type PostCounts = readonly (readonly [source: string, posts: number])[]

/** Holds the posts that have arrived until the recorder reads them, and counts them. */
interface PostBuffer {
  push(source: string, post: string): void
  /** Gives the recorder all that it has not read. */
  read(): void
  /** How many posts of the source have arrived. */
  countOf(source: string): number
  hasReceived(posted: PostCounts): boolean
  /** The source's thread has ended, so no post of it is missing from now on. */
  endSource(source: string): void
}

export function createPostBuffer(recorder: Recorder): PostBuffer {
  const unread: { readonly source: string; readonly post: string }[] = []
  const received = new Map<string, number>()
  const countOf = (source: string): number => received.get(source) ?? 0
  return {
    push(source, post) {
      unread.push({ source, post })
      received.set(source, countOf(source) + 1)
    },
    read() {
      for (const { source, post } of unread.splice(0)) recorder.add(source, JSON.parse(post))
    },
    countOf,
    hasReceived: (posted) => posted.every(([source, posts]) => countOf(source) >= posts),
    endSource: (source) => void received.set(source, Infinity),
  }
}
