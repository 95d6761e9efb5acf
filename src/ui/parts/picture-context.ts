import { createContext, useContext } from 'react'

import type { LinkRules } from '../../core/server/links'
import type { World } from '../../core/world/world'
import type { Supposition, Target } from '../../runtime/scenario/language/syntax'
import { usualParts, type PicturePart } from '../../runtime/scenario/language/picture-parts'
import { tintOf } from './server/server-view'

export type Parts = ReadonlySet<PicturePart>

/** What a lesson's step wants of its picture. Every drawing reads it from the context. */
export interface PictureSpec {
  /**
   * What the picture is of. A `framedSandbox` is a run in a frame that looks as it did to its author. A lesson is
   * `written` with commands, or `recorded`, and then its clients have retried as they do in the sandbox.
   */
  readonly kind: 'run' | 'framedSandbox' | 'writtenLesson' | 'recordedLesson'
  readonly parts: Parts
  readonly look: Target | null
  /** The loss, copies and delay that the links are drawn with, instead of their own. */
  readonly linkLabels?: LinkRules | undefined
  /** While a question is open, the picture draws no conclusions. */
  readonly isAsking: boolean
  /** Whether the step has a question, open or not. */
  readonly hasQuestion?: boolean
  /** Whether the learner makes the moves. */
  readonly isPuzzle?: boolean
  /** While a step is played: the world at its end. */
  readonly after?: World | null
  readonly supposition?: Supposition | undefined
  /** Whether the column of values is there before the first write, so that the logs don't move then. */
  readonly hasWrites?: boolean
  /** How many lines a written lesson keeps for its clients. */
  readonly clientLines?: number | undefined
  /** The least width of the column of voters, in characters. With it, the column stays when the servers agree. */
  readonly votersRoom?: number
  /** In a recording, which the page's checker doesn't see: the clients whose answer is not linearizable. */
  readonly wrongClients?: readonly string[]
  /** The world that the step's changes are marked against, or null. Without it, the run's story names that world. */
  readonly before?: World | null
  readonly overwrites?: Overwrites | undefined
}

/** For each server whose log has lost an entry that it has applied: the world just before. Only a broken rule does that. */
export type Overwrites = Readonly<Record<string, World>>

/** The picture outside lessons. */
export const usualSpec: PictureSpec = {
  kind: 'run',
  parts: usualParts,
  look: null,
  isAsking: false,
}

export const PictureContext = createContext(usualSpec)

export function usePicture(): PictureSpec {
  return useContext(PictureContext)
}

export function isLesson({ kind }: PictureSpec): boolean {
  return kind === 'writtenLesson' || kind === 'recordedLesson'
}

export function showsSerials(parts: Parts): boolean {
  return parts.has('serials') || parts.has('sessions')
}

/** Gives the number of a term's colour. `TermColours` provides one that keeps the terms in view apart. */
export const TintContext = createContext(tintOf)

export function useTintOf(): typeof tintOf {
  return useContext(TintContext)
}
