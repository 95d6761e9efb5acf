// Questions about a line that has not been parsed yet.
import { invisible } from '../../../core/lib/find-name'
import { keywordOf } from './normalize'

export function isFilled(line: string): boolean {
  return line.trim() !== ''
}

export function isComment(line: string): boolean {
  return /^(#|\/\/)/u.test(wordsIn(line)[0] ?? '')
}

export function wordsIn(line: string): readonly string[] {
  return line.replaceAll(invisible, '').match(/\S+/gu) ?? []
}

export function keywordIn(line: string): string {
  return keywordOf({ text: wordsIn(line)[0] ?? '', column: 1 })
}
