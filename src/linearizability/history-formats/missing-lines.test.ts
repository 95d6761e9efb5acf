import { expect, it } from 'vitest'

import { explainHistory, headlineOf, keysToBlame, searchKeys } from '../explain-history'
import { readHistory } from './read-history'

/** Each call is `f value number`, by a process of its own. Its two rows have that number and the next in `field`. `cut` is a notice. */
function historyOf(calls: string, field = 'index') {
  const rows = calls.split(', ').flatMap((call, process) => {
    if (call === 'cut') return '; 20 lines omitted'
    const [f, value, number] = call.match(/\[.*\]|\S+/g) ?? []
    return ['invoke', 'ok'].map(
      (type, i) =>
        `{:process ${process} :type :${type} :f :${f} :value ${value} :${field} ${Number(number) + i}}`,
    )
  })
  return readHistory(rows.join('\n'))
}

const explain = (calls: string, field?: string) => explainHistory(historyOf(calls, field))

it('lets a gap excuse only the answers after it', () => {
  expect(explain('write 1 0, cut, read nil 4').verdict).toBe('unknown')
  expect(explain('write 1 0, read nil 2, cut, read 1 8').verdict).toBe('illegal')
})

it.each([
  ['write 1 0, read nil 4', 'jumps at line 3'],
  ['write 1 40, write 2 46, read 2 50, read 1 58', 'begins at 40'],
  ['write 1 0, write 2 2, read 2 4, read 1 58', 'jumps at line 7'],
])('names the first hole of %s in its verdict', (calls, hole) => {
  expect(headlineOf(explain(calls))).toBe(
    `Not linearizable, unless lines are missing (the :index ${hole}): `,
  )
})

it('does not trust the outcome of a call that is open at a cut', () => {
  const text = `{:process 0 :type :invoke :f :write :value 1 :index 0}
    {:process 1 :type :invoke :f :read :value nil :index 1}
    {:process 1 :type :ok :f :read :value 1 :index 2}
    ; 2 lines omitted
    {:process 0 :type :fail :f :write :value 1 :index 5}`
  expect(explainHistory(readHistory(text)).verdict).toBe('unknown')
})

it('names a hole that a failed call spans', () => {
  const text = `{:process 0 :type :invoke :f :write :value 1 :index 0}
    {:process 1 :type :invoke :f :read :value nil :index 1}
    {:process 1 :type :ok :f :read :value 1 :index 2}
    {:process 0 :type :fail :f :write :value 1 :index 5}`
  expect(headlineOf(explainHistory(readHistory(text)))).toContain('the :index jumps at line 4')
})

it.each(['read', 'write'])('does not let a %s that hangs excuse an answer before the gap', (f) => {
  const text = `{:process 9 :type :invoke :f :${f} :value 7 :index 0}
    {:process 0 :type :invoke :f :write :value 1 :index 1}
    {:process 0 :type :ok :f :write :value 1 :index 2}
    {:process 1 :type :invoke :f :read :value nil :index 3}
    {:process 1 :type :ok :f :read :value nil :index 4}
    ; 15 lines omitted
    {:process 9 :type :info :f :${f} :value 7 :index 20}`
  expect(explainHistory(readHistory(text)).verdict).toBe('illegal')
})

it('blames no key whose wrong answer comes after the gap', () => {
  const history = historyOf('write [1 1] 0, read [1 nil] 2, cut, read [2 5] 8')
  expect(keysToBlame(history, searchKeys(history)).map(({ key }) => key)).toEqual(['1'])
})

it('names a hole in a history that passes', () => {
  expect(explain('write 1 0, read 1 4').notes?.join()).toContain('jumps at line 3')
})

it('names a gap that cuts through an operation', () => {
  expect(() => readHistory('{:process 0 :type :ok :f :read :value 1 :index 9}')).toThrow(
    'begins at 9',
  )
})

it('assumes the first value only if another would explain the answer', () => {
  expect(explain('read 0 0').assumes).toEqual(['first-value'])
  expect(explain('write 1 0, read 0 2').assumes).toEqual([])
})

it('does not guess whether a clock stepped back or files were joined', () => {
  expect(() => explain('write 1 100, read nil 8', 'time')).toThrow('depends on why')
})

it('does not let a swap that fails after the gap excuse an answer that it can’t explain', () => {
  const text = `{:process 9 :type :invoke :f :cas :value [7 8] :index 0}
    {:process 1 :type :invoke :f :read :value nil :index 1}
    {:process 1 :type :ok :f :read :value 3 :index 2}
    ; 2 lines omitted
    {:process 9 :type :fail :f :cas :value [7 8] :index 5}`
  expect(explainHistory(readHistory(text)).verdict).toBe('illegal')
})

it.each([
  ['nemesis lines removed', 'illegal'],
  ['client and nemesis lines removed', 'unknown'],
])('a strange value after the comment “%s” is %s', (comment, verdict) => {
  const text = `{:process 1 :type :invoke :f :read :value nil}
    ; ${comment}
    {:process 1 :type :ok :f :read :value 3}`
  expect(explainHistory(readHistory(text)).verdict).toBe(verdict)
})

it('passes writes alone, and says that any store would', () => {
  expect(explain('write 1 0, write 2 2')).toMatchObject({
    verdict: 'linearizable',
    sentence: expect.stringContaining('any store would pass'),
  })
})
