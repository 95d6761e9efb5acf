import { assign, setup } from 'xstate'

import { stepSpeed, type PlaybackEvent } from './playbacks'

/** Play and Pause are one button. It applies to whatever moves the picture, and only then to the cluster's time. */
const toggleOther = [
  { guard: 'isWorking', actions: 'stopWork' },
  { guard: 'isPlayingStep', actions: 'finishStep' },
  { guard: 'isReplaying', actions: 'stopReplay' },
  { guard: 'canResume', actions: 'resume' },
  { guard: 'showsPast', actions: 'startReplay' },
  { guard: 'hasScenario', actions: 'continueScenario' },
] as const

/**
 * Whether the time of one run passes, and how fast. A button only sends a request, and the state changes when the world reports its new
 * speed. If there is no report within a second, the state is `late`.
 */
export const playbackMachine = setup({
  types: {} as {
    context: {
      /** The speed of the current or the next play. */
      readonly perMille: number
      /**
       * Requested speeds that the world has not reported yet, oldest first. Their reports must not undo a newer
       * request.
       */
      readonly asked: readonly number[]
      /** Whether the past is being played. The cluster's time may run meanwhile. */
      readonly isReplaying: boolean
    }
    events: PlaybackEvent
  },
  guards: {
    isWorking: () => false,
    isPlayingStep: () => false,
    isReplaying: ({ context }) => context.isReplaying,
    canResume: () => false,
    showsPast: () => false,
    hasScenario: () => false,
  },
  actions: {
    stopWork: () => undefined,
    finishStep: () => undefined,
    resume: () => undefined,
    continueScenario: () => undefined,
    startReplay: assign({ isReplaying: true }),
    stopReplay: assign({ isReplaying: false }),
    askPlay: () => undefined,
    askPause: () => undefined,
    /** Requests the speed in the context. */
    askSpeed: () => undefined,
    goTo: assign(({ context }, perMille: number) => ({
      perMille,
      asked: [...context.asked, perMille],
    })),
    hear: assign(({ context }, perMille: number) => {
      const echo = context.asked.indexOf(perMille)
      return echo < 0 ? { perMille, asked: [] } : { asked: context.asked.slice(echo + 1) }
    }),
  },
  delays: { lateMs: 1000 },
}).createMachine({
  id: 'playback',
  context: { perMille: 50, asked: [], isReplaying: false },
  initial: 'waiting',
  on: {
    toggle: toggleOther,
    stopReplay: { actions: 'stopReplay' },
    world: [
      {
        guard: ({ event }) => event.perMille > 0,
        target: '.playing',
        actions: { type: 'hear', params: ({ event }) => event.perMille },
      },
      { target: '.paused' },
    ],
    speed: { actions: assign(({ event }) => ({ perMille: event.perMille })) },
    choose: { actions: [{ type: 'goTo', params: ({ event }) => event.perMille }, 'askSpeed'] },
    faster: {
      actions: [
        { type: 'goTo', params: ({ context }) => stepSpeed(context.perMille, 'faster') },
        'askSpeed',
      ],
    },
    slower: {
      actions: [
        { type: 'goTo', params: ({ context }) => stepSpeed(context.perMille, 'slower') },
        'askSpeed',
      ],
    },
  },
  states: {
    /** The world has not reported its speed yet. */
    waiting: {},
    playing: { on: { toggle: [...toggleOther, { target: 'pausing', actions: 'askPause' }] } },
    paused: { on: { toggle: [...toggleOther, { target: 'resuming', actions: 'askPlay' }] } },
    pausing: { after: { lateMs: 'late' } },
    resuming: { after: { lateMs: 'late' } },
    /** There was no answer in time. The next press of the button asks again. */
    late: { on: { toggle: [...toggleOther, { target: 'resuming', actions: 'askPlay' }] } },
  },
})
