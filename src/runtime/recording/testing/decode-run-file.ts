import { finish } from '../shared-run'
import { readRunFile } from '../run-file'

export const decodeRunFile = (text: string) => finish(readRunFile(text))
