import '../ui/parts/tokens.css'
import { tryTabLock } from '../runtime/adapters/lock-web'
import { reasonOf } from '../core/lib/reason-of'
import { measureCommits } from './commits'
import { findingLine, type Report } from './report'

/** The benchmarks, for the browser's console and for `npm run bench`. */
export interface Bench {
  commits(servers: number): Promise<Report>
}

/**
 * The page at `?bench`. It offers the benchmarks in the console and shows their results as plain text. No
 * cluster or screen runs beside them.
 */
export async function showBench(root: HTMLElement): Promise<Bench> {
  const bench: Bench = { commits: measureCommits }
  const button = document.createElement('button')
  const results = document.createElement('pre')
  const cores = navigator.hardwareConcurrency
  results.setAttribute('role', 'log')
  results.textContent = [
    'How fast this cluster is in this browser, beside the least that any replicated log must do here:',
    'as many workers, BroadcastChannel, one strict IndexedDB record a batch, a majority of disks, no Raft.',
    `${cores} cores. All servers share one disk and its queue.`,
    '',
  ].join('\n')
  button.textContent = 'Measure'
  button.style.padding = '6px 16px'
  root.style.cssText = 'padding: 24px; overflow-x: auto'
  root.append(button, results)

  const print = (lines: readonly string[]) => results.append(`${lines.join('\n')}\n`)
  const show = ({ lines, findings }: Report) =>
    print(['', ...lines, ...findings.map((finding) => findingLine(finding))])

  async function measureAll(): Promise<void> {
    for (const servers of [3, 5]) show(await bench.commits(servers))
    print(['', 'Done.'])
  }

  const isAlone = (await tryTabLock('raft/bench/tab')) !== null
  if (!isAlone) print(['Another tab measures already.'])
  button.disabled = !isAlone
  button.onclick = () => {
    button.disabled = true
    measureAll()
      .catch((error: unknown) => print([reasonOf(error)]))
      .finally(() => {
        button.disabled = false
      })
  }
  return bench
}
