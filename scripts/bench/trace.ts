import type { Page } from 'playwright'

import { atMost, repeat, type Result } from './runner'

const lineCount = 50_000

/** Measures the time from choosing a trace's file to its verdict and diagram on the screen. */
export async function trace(first: Page, address: string): Promise<Result[]> {
  const buffer = Buffer.from(longTrace())
  const times = await repeat(5, async () => {
    const page = await first.context().newPage()
    await page.goto(`${address}?cluster=trace#/trace`)
    await page.evaluate(() => addEventListener('change', () => performance.mark('chosen'), true))
    await page
      .getByLabel('File to check')
      .setInputFiles({ name: 'long.jsonl', mimeType: 'text/plain', buffer })
    const shown = await page.waitForFunction(
      () =>
        document.querySelector('[data-standing=forbidden]') &&
        performance.measure('opening', 'chosen').duration,
    )
    const ms = Math.round(Number(await shown.jsonValue()))
    await page.close()
    return ms
  })
  return [
    `${(buffer.length / 1e6).toFixed(1)} MB, five times: ${times.join(', ')} ms`,
    atMost('the slowest opening of 50,000 lines', Math.max(...times), 2000, 'ms'),
  ]
}

/** Five servers replicate a client's writes. At the end, a follower refuses an entry that it has acknowledged. */
function longTrace(): string {
  const followers = ['n2', 'n3', 'n4', 'n5']
  const events: object[] = [{ ev: 'start', nodes: ['n1', ...followers], compacts: false }]
  const call = (src: string, dest: string, body: object, reply: object): void => {
    const id = events.length
    events.push(
      { ev: 'send', id, src, dest, body },
      { ev: 'recv', id },
      { ev: 'send', id: id + 1, re: id, src: dest, dest: src, body: reply },
      { ev: 'recv', id: id + 1 },
    )
  }
  for (const node of followers)
    call('n1', node, { term: 1, lastLogIndex: 0, lastLogTerm: 0 }, { term: 1, voteGranted: true })
  for (let index = 0; events.length < lineCount; index++) {
    const command = { type: 'write', key: index % 5, value: index, msg_id: index }
    const append = {
      term: 1,
      prevLogIndex: index,
      prevLogTerm: Math.min(1, index),
      entries: [{ term: 1, command }],
      leaderCommit: index,
    }
    const success = events.length < lineCount - 20
    for (const node of followers) call('n1', node, append, { term: 1, success })
    call('c1', 'n1', command, { type: 'write_ok', in_reply_to: index })
  }
  return events.map((event) => JSON.stringify(event)).join('\n')
}
