import { describe, expect, it } from 'vitest'

import { bindingOf, type Press } from './shortcuts'

const nowhere: Press = {
  key: ' ',
  hasModifier: false,
  isTyping: false,
  isInLine: false,
  isInDialog: false,
  isOnControl: false,
  isPointerFocus: false,
  hasShift: false,
  ownsArrows: false,
  hasKeys: true,
}

describe('keys', () => {
  it.each([
    { press: { key: ' ' }, expected: 'toggle', why: 'Space plays and pauses' },
    { press: { key: ' ', isOnControl: true }, expected: null, why: 'but presses a focused button' },
    {
      press: { key: ' ', isOnControl: true, isPointerFocus: true },
      expected: 'toggle',
      why: 'unless a click focused it',
    },
    { press: { key: '.', isOnControl: true }, expected: 'toggle', why: 'a dot does not' },
    { press: { key: 'c' }, expected: 'crashOrRestart', why: 'a letter' },
    { press: { key: 'C' }, expected: 'crashOrRestart', why: 'or its capital' },
    { press: { key: 'c', hasModifier: true }, expected: null, why: 'Ctrl C copies' },
    { press: { key: 'c', isTyping: true }, expected: null, why: 'in a text field, c is a c' },
    { press: { key: 'c', isInDialog: true }, expected: null, why: 'a dialog has its own keys' },
    { press: { key: 'c', hasKeys: false }, expected: null, why: 'keys can be switched off' },
    { press: { key: 'Escape', hasKeys: false }, expected: 'clear', why: 'Esc always leaves' },
    { press: { key: 'ArrowRight' }, expected: 'nextStep', why: 'an arrow goes to the next step' },
    {
      press: { key: 'ArrowLeft', hasShift: true },
      expected: 'previous',
      why: 'with Shift to an event',
    },
    {
      press: { key: 'ArrowRight', ownsArrows: true },
      expected: null,
      why: 'a slider has its own arrows',
    },
    {
      press: { key: 'Enter', isOnControl: true },
      expected: null,
      why: 'Enter presses a focused button',
    },
    {
      press: { key: 'PageUp', isTyping: true, isInLine: true },
      expected: 'remotePrevious',
      why: 'a clicker works in the command line',
    },
    { press: { key: 'PageUp', isTyping: true }, expected: null, why: 'but scrolls an editor' },
    { press: { key: 'q' }, expected: null, why: 'other keys are not ours' },
  ] as const)('$why', ({ press, expected }) => {
    expect(bindingOf({ ...nowhere, ...press })?.id ?? null).toBe(expected)
  })
})
