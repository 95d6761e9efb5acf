import { test } from '@playwright/test'

import { version } from '../../src/core/lib/version'
import { allRules, fromMs, paperOptions } from '../../src/core/raft/index'
import { findWrongAnswers } from '../../src/linearizability/wrong-answers'
import { createHttp } from '../../src/playground/api/http'
import { createRaftApi } from '../../src/playground/api/window-raft'
import { openDebugger } from '../../src/playground/debug/open-debugger'
import type { PagePorts } from '../../src/runtime/cluster/page-ports'
import { createClusterStore } from '../../src/playground/store/cluster-store'
import { openRunningCluster } from '../../src/runtime/cluster/simulated/running-cluster'
import type { Connection, Scope } from './connection'
import { Waits } from './waits'

/** Opens a cluster in this process, with time paused. `site` is the address of the playground, for links. */
export function connectToSimulated(seed: number, servers: number, site: string): Connection {
  const beginning = { build: version, seed, servers, options: paperOptions, rules: allRules }
  const running = openRunningCluster(beginning)
  const cluster = openDebugger(running, { tellsStory: false })
  const store = createClusterStore(cluster)
  const waits = new Waits(running, () => cluster.state().stop !== null)
  const ports: PagePorts = {
    after: (ms, onTime) => waits.after(ms, onTime),
    tick: () => waits.hold(() => running.runFor(fromMs(tickMs))),
    check: async (operations) => findWrongAnswers(operations),
    page: () => site,
  }
  const raft = createRaftApi(cluster, store, ports)
  const http = createHttp(cluster, store, ports)
  let report: ((sent: unknown) => void) | undefined
  const scope: Scope = {
    raft,
    location: { href: site },
    raftKitReport: async (sent) => report?.(sent),
  }

  /** After a broken rule, the debugger takes a moment to show its event. */
  const whenSettled = <Result>(act: () => Result | Promise<Result>): Promise<Result> =>
    waits.hold(async () => {
      await cluster.settled()
      return structuredClone(await act())
    })
  const whileTimePasses = <Result>(act: () => Result | Promise<Result>): Promise<Result> =>
    whenSettled(() => waits.pass(act))

  return {
    page: null,
    seed,
    evaluate: (act, argument) => whenSettled(() => act(scope, structuredClone(argument), never)),
    waitFor: (act, argument, predicate = never) =>
      whileTimePasses(() => act(scope, structuredClone(argument), predicate)),
    now: () => waits.now() / 1000,
    sleep: (ms) => whileTimePasses(() => new Promise((resolve) => waits.after(ms, resolve))),
    fetch: ({ url, body, ...rest }) =>
      whileTimePasses(async () => {
        const request = new Request(url, { ...rest, body: body.length === 0 ? null : body.slice() })
        const response = await http(request)
        return {
          status: response.status,
          headers: [...response.headers],
          body: await response.bytes(),
        }
      }),
    step: (title, body, location) =>
      waits.hold(() => test.step(title, () => waits.release(body), location && { location })),
    isRunning: async () => true,
    async follow(watch, onReport) {
      report = onReport
      await watch(scope, null, never)
    },
    abandonWaits: () => waits.abandon(),
  }
}

/** How often chaos looks at its cluster. */
const tickMs = 15

const never = (): boolean => false
