import { judgeTrace } from '../judge'
import type { Verdict } from '../verdict'

/** Index and term. */
type Position = readonly [number, number]

/** Writes a trace of the servers a, b and c. Each method returns its event's line, which is also a message's id. */
export class TraceBuilder {
  readonly lines: Record<string, unknown>[] = []

  constructor(start: object = {}) {
    this.add({ ev: 'start', nodes: ['a', 'b', 'c'], ...start })
  }

  add(event: Record<string, unknown>): number {
    return this.lines.push(event)
  }

  /** Sends a message and delivers it. */
  send(src: string, dest: string, body: object, rest: object = {}): number {
    const id = this.add({ ev: 'send', id: this.lines.length + 1, src, dest, body, ...rest })
    this.add({ ev: 'recv', id })
    return id
  }

  /** Takes back the delivery of the message that was just sent. */
  undelivered(id: number): number {
    this.lines.pop()
    return id
  }

  reply(re: number, body: object): number {
    const request = this.lines[re - 1] as { src: string; dest: string; body: { term: number } }
    return this.send(request.dest, request.src, { term: request.body.term, ...body }, { re })
  }

  grant = (re: number, body: object = {}): number => this.reply(re, { voteGranted: true, ...body })
  accept = (re: number, body: object = {}): number => this.reply(re, { success: true, ...body })
  refuse = (re: number, body: object = {}): number => this.reply(re, { success: false, ...body })

  stand(
    src: string,
    dest: string,
    term: number,
    [lastLogIndex, lastLogTerm]: Position = [0, 0],
  ): number {
    return this.send(src, dest, { term, lastLogIndex, lastLogTerm })
  }

  elect(leader: string, voter: string, term: number, last?: Position): number {
    const request = this.stand(leader, voter, term, last)
    this.grant(request)
    return request
  }

  /** A number stands for an entry of that term. */
  append(
    src: string,
    dest: string,
    term: number,
    [prevLogIndex, prevLogTerm]: Position = [0, 0],
    log: readonly (number | object)[] = [],
    leaderCommit = 0,
  ): number {
    const entries = log.map((entry) =>
      typeof entry === 'number' ? { term: entry, command: 'x' } : entry,
    )
    return this.send(src, dest, { term, prevLogIndex, prevLogTerm, entries, leaderCommit })
  }

  /** After `replicated`: a sends b and c the entries up to `count`, and tells them that all are committed. */
  commit(count = 2): void {
    const entries = Array.from({ length: count }, () => 1)
    this.accept(this.append('a', 'b', 1, [0, 0], entries))
    for (const node of ['b', 'c']) this.append('a', node, 1, [0, 0], entries, count)
  }

  restart(node: string): number {
    this.add({ ev: 'crash', node })
    return this.add({ ev: 'boot', node }) - 1
  }

  apply(node: string, index: number, command: unknown = 'x'): number {
    return this.add({ ev: 'apply', node, index, command })
  }

  text(): string {
    return this.lines.map((line) => `${JSON.stringify(line)}\n`).join('')
  }

  verdict(): Verdict {
    return judgeTrace(this.text())
  }
}

/** a wins term 1 with the vote of b (lines 2 and 4), and sends it two entries (6), which b acknowledges (8). */
export function replicated(start: object = {}): TraceBuilder {
  const trace = new TraceBuilder(start)
  trace.elect('a', 'b', 1)
  trace.accept(trace.append('a', 'b', 1, [0, 0], [1, 1]))
  return trace
}
