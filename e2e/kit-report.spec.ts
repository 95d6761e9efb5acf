import { readFileSync } from 'node:fs'

import type { TestInfo } from '@playwright/test'

import { expect, test as base, type Cluster } from '../kit/playwright/index'
import { replay } from '../src/core/world/replay'
import { openLink } from '../src/playground/sharing/read-run-link'
import { openRunText } from '../src/playground/sharing/share-run'

/* What a failed test tells its author. Every test here fails on purpose, which the list reporter marks with a cross. */

type Report = Awaited<ReturnType<typeof reportOf>>
type Check = (report: Report) => void

/** Automatic fixtures end last, so this one sees what the kit has made of the failure. */
const test = base.extend<{ expectReport: (check: Check) => void }>({
  expectReport: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern: it depends on no fixture.
    async ({}, provide, testInfo) => {
      const checks: Check[] = []
      await provide((check) => checks.push(check))
      expect(checks).toHaveLength(1)
      checks[0]?.(await reportOf(testInfo))
      // Only now, so that a wrong report is no expected failure.
      testInfo.expectedStatus = testInfo.status === 'timedOut' ? 'timedOut' : 'failed'
    },
    { auto: true },
  ],
})

async function reportOf({ errors, attachments }: TestInfo) {
  const attached = (name: string) =>
    readFileSync(attachments.find((each) => each.name === name)?.path ?? '', 'utf8')
  const opened = await openRunText(attached('run.raftrun.json'))
  if (opened.type === 'refused') throw new Error(opened.refusal)
  expect(opened.complaints).toEqual([])
  const { run } = opened
  const world = [...replay(run)].find(({ event }) => event === run.moment)?.applied.world
  const servers = Object.values(world?.servers ?? {})
  const linked = await openLink(/href="[^#]*(#[^"]*)"/.exec(attached('run.html'))?.[1] ?? '')
  expect(linked).toMatchObject({ complaints: [], run: { testSteps: run.testSteps } })
  return {
    testSteps: run.testSteps?.map(({ text }) => text.replace(/^\S+ /, '')),
    messages: errors.map(({ message }) => message),
    /** The source of the line that each error points to. */
    lines: errors.map(({ stack = '' }) => {
      const [, file = '', line] = /^ {4}at (?:.*\()?(.+):(\d+):\d+/m.exec(stack) ?? []
      return file === '' ? '' : readFileSync(file, 'utf8').split('\n')[Number(line) - 1]?.trim()
    }),
    story: attached('what-happened.txt'),
    picture: () => attached('history.svg'),
    seed: String(attachments.find(({ name }) => name === 'seed')?.body),
    moment: run.moment,
    down: servers.filter(({ server }) => server === null).map(({ id }) => id),
  }
}

const elected = 'cluster S1 S2 S3\ntimeout S1\nsettle\n'

async function voteTwice(cluster: Cluster): Promise<void> {
  await cluster.without('oneVotePerTerm')
  await cluster.timeout('S1')
  await cluster.timeout('S2')
  await cluster.deliver('RequestVote', { to: 'S3' })
  await cluster.deliver('RequestVoteResponse')
}

/** Time is paused, and an election begins with RequestVote. */
const byHand = { servers: 3, seed: 1, speed: 0, options: { sticky: false } }

test.use({ raft: { patient: true, ...byHand } })

test('a broken rule comes before a failed assertion', async ({ cluster, expectReport }) => {
  expectReport(({ messages, lines, story, moment, down }) => {
    expect(messages[0]).toMatch(/^Error: Terms and Votes is broken.*\nElection Safety is broken/)
    expect(lines).toEqual([
      "await cluster.deliver('RequestVote', { to: 'S3' })",
      "expect(await cluster.servers('all')).toEqual([])",
    ])
    expect(story).toMatch(new RegExp(`${moment} .*“Terms and Votes” is broken.*\n.*run opens here`))
    expect(story).toMatch(
      /^Why Terms and Votes is broken.*\n\d+ The mistake: S3 votes .*rule is off/,
    )
    expect(down).toEqual([])
  })
  await voteTwice(cluster)
  await cluster.crash('S3')
  expect(await cluster.servers('all')).toEqual([])
})

test('the run opens at a failed matcher, before the undo', async ({ cluster, expectReport }) => {
  expectReport(({ lines, story, down, testSteps }) => {
    expect(lines).toEqual(["await expect(cluster).toHold('x', '1', { timeout: 0 })"])
    expect(testSteps?.slice(-3)).toEqual([
      'crash S2',
      'expect toHold x 1 { timeout: 0 }',
      'undo: crash S2',
    ])
    expect(down).toEqual(['S2'])
    expect(story).toMatch(
      /spec\.ts:\d+ +crash S2\n.*S2 crashes.*\n.*expect toHold x 1.*\n.*run opens here.*\n.*undo: crash S2\n/,
    )
  })
  await cluster.open(elected)
  const crashed = await cluster.crash('S2')
  try {
    await expect(cluster).toHold('x', '1', { timeout: 0 })
  } finally {
    await crashed.undo()
  }
})

test('a command that is awaited later has its own line', async ({ cluster, expectReport }) => {
  expectReport(({ messages, lines }) => {
    expect(messages[0]).toMatch(/^NotCommitted: put x has no answer/)
    expect(lines).toEqual(["const put = cluster.put('x', '1')"])
  })
  const put = cluster.put('x', '1')
  await Promise.allSettled([put])
  await put
})

test('a timeout says what was waited for, and what helps', async ({ cluster, expectReport }) => {
  expectReport(({ messages, lines }) => {
    expect(messages[1]).toMatch(/was waiting for “ask.put x 1”.*more time.*patient: true/)
    expect(lines[1]).toBe("cluster.ask.put('x', '1').catch(() => {})")
  })
  cluster.ask.put('x', '1').catch(() => {})
  await cluster.until(({ messages }) => messages.length > 0)
  test.setTimeout(1)
  await new Promise(() => {})
})

test.describe('without a page', () => {
  test.use({ raft: { simulated: true, ...byHand } })

  test('a broken rule in another cluster comes first', async ({
    cluster,
    another,
    expectReport,
  }) => {
    expectReport(({ messages, lines }) => {
      expect(messages[0]).toContain('Terms and Votes is broken')
      expect(lines[0]).toContain("cluster.deliver('RequestVote'")
    })
    await cluster.open('cluster S1\ntimeout S1')
    await cluster.play()
    await (await cluster.load({ commands: 3 })).finish()
    await cluster.delete('key-0')
    await voteTwice(await another(byHand))
  })

  test('the run opens at any other assertion too', async ({ cluster, expectReport }) => {
    expectReport(({ down }) => expect(down).toEqual(['S2', 'S3']))
    {
      await using _ = await cluster.crash('S1')
    }
    await using one = await cluster.crash('S2')
    await using other = await cluster.crash('S3')
    expect(one.server).toBe(other.server)
  })

  test('a misused matcher has its line', async ({ cluster, expectReport }) => {
    expectReport(({ lines }) => expect(lines).toEqual(["await expect(cluster).toHaveLeader('S9')"]))
    await expect(cluster).toHaveLeader('S9')
  })

  test('a failed final check has the line of the test', async ({ cluster, expectReport }) => {
    expectReport(({ messages, lines }) => {
      expect(messages[0]).toContain('Lost commands: 0.')
      expect(lines[0]).toContain("test('a failed final check")
    })
    await cluster.open('cluster S1\ntimeout S1')
    await cluster.play()
    await (await cluster.load({ commands: 3 })).finish()
    await cluster.delete('key-0')
  })
})

test.describe('in virtual time', () => {
  test.use({ raft: { simulated: true } })

  test('a failure says how to repeat it', async ({ cluster, expectReport }, { line }) => {
    expectReport(({ seed }) => {
      const [, drawn, place] =
        /^To repeat it: RAFT_SEED=(\d+) npx playwright test (.*)/.exec(seed) ?? []
      expect(seed).toMatch(new RegExp(`\nSeed ${drawn} ends .* hash \\w{8}\\.$`))
      expect(place).toMatch(new RegExp(`kit-report.spec.ts:${line} .*--project=chromium$`))
    })
    await expect(cluster).toHold('x', '1', { timeout: 500 })
  })
})

test.describe('while time runs', () => {
  test.use({ raft: { patient: true, speed: 0.2, servers: 3 } })

  test('a broken rule comes before “Time is paused”', async ({ cluster, expectReport }) => {
    expectReport(({ messages, story }) => {
      expect(messages[0]).toContain(' is broken: ')
      expect(messages[1]).toContain('Time is paused')
      expect(story).toMatch(/put x 2\n.*undo: without majorityCommits/)
      expect(story).toMatch(/isolate leader[^]* broken.*\n(>.*\n)*.*run opens here/)
    })
    await cluster.put('x', '0')
    await cluster.setOptions({ checkQuorum: false })
    // With all three apart, nobody is elected, so it is the put that breaks the invariant.
    await cluster.isolate('follower')
    const alone = await cluster.isolate('leader')
    await using _ = await cluster.without('majorityCommits')
    await cluster.put('x', '1', alone.server).catch(() => {})
    await cluster.until(({ mode }) => mode === 'review')
    await cluster.put('x', '2')
  })

  test('the story has the routed requests', async ({ cluster, context, expectReport }) => {
    expectReport(({ story }) => {
      expect(story).toMatch(
        /PUT \S+kv\/x fails before[^]*x=1[^]*PUT \S+kv\/x .*201.* reply is lost/,
      )
    })
    const app = await context.newPage()
    await cluster.route(app, '**/api/v1/**')
    await cluster.failNextRequests(1)
    await cluster.loseNextReply()
    const put = () => fetch('https://store.test/api/v1/kv/x', { method: 'PUT', body: '1' })
    const fails = () =>
      app.evaluate(put).then(
        () => false,
        () => true,
      )
    expect([await fails(), await fails()]).toEqual([true, false])
  })

  test('the story tells what the page saw, as text', async ({ backend, page, expectReport }) => {
    expectReport(({ story, messages, picture }) => {
      expect(story.match(/(?<=^> )page .*/gm)).toEqual([
        'page 1, request 1  PUT /api/v1/kv/x is sent with If-None-Match *: a\\u0000\\u001b\\u000ab',
        'page 1, request 1  PUT /api/v1/kv/x is held before it reaches the cluster',
        'page 1, request 1  PUT /api/v1/kv/x is given up by the page',
        'page 1, request 1  PUT /api/v1/kv/x is released',
        'page 1, request 1  PUT /api/v1/kv/x ends with 201, which the page never sees',
        'page 1, request 2  DELETE /api/v1/kv/y is sent',
        expect.stringMatching(/request 2 .* is answered with 404: .*There is no key/),
        'page 1, request 3  PUT /api/v1/kv/x is sent: \\u0007',
        'page 1, request 3  PUT /api/v1/kv/x is answered with 204',
      ])
      expect(story).toMatch(/spec\.ts:\d+ +holdNextRequest: release\n/)
      for (const text of [story, picture(), ...messages])
        expect(text).not.toMatch(/(?!\n)\p{Cc}(?!\[)/u)
    })
    await backend.route(page, '**/api/v1/**')
    const held = await backend.holdNextRequest()
    const keys = 'https://store.test/api/v1/kv/'
    const controller = await page.evaluateHandle((address) => {
      const made = new AbortController()
      const init = { method: 'PUT', body: 'a\0\u001B\nb', headers: { 'If-None-Match': '*' } }
      fetch(address, { ...init, signal: made.signal }).catch(() => {})
      return made
    }, `${keys}x`)
    await held.untilHeld()
    await Promise.all([page.waitForEvent('requestfailed'), controller.evaluate((it) => it.abort())])
    await held.release()
    await page.evaluate(async (address) => {
      await fetch(`${address}y`, { method: 'DELETE' })
      await fetch(`${address}x`, { method: 'PUT', body: '\u0007' })
    }, keys)
    await expect(backend).toHold('\0', '\0', { timeout: 0 })
  })
})
