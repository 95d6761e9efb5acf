import { createElement, useState } from 'react'
import { expect, it } from 'vitest'

import { openApp } from '../../app/testing/open-app'
import { seesTexts } from '../../app/testing/read-page'
import { useHeld, type ShownSentence } from './shown-sentence'

const said = (text: string, topic: string): ShownSentence => ({ text, topic, event: 1 })

it('keeps a sentence until it is read, unless the next is about something else', async () => {
  let say: (sentence: ShownSentence) => void = () => {}
  function Sentence() {
    const [latest, setLatest] = useState(said('x=1 is in one log.', 'write'))
    say = setLatest
    return createElement('output', null, useHeld(latest, true).text)
  }
  await openApp('#/sandbox', { only: createElement(Sentence) })
  async function msUntil(sentence: ShownSentence): Promise<number> {
    const start = performance.now()
    say(sentence)
    await seesTexts('output', [sentence.text])
    return performance.now() - start
  }
  expect(await msUntil(said('S1 crashes.', 'crash'))).toBeLessThan(300)
  expect(await msUntil(said('S1 and S2 crash.', 'crash'))).toBeGreaterThan(600)
})
