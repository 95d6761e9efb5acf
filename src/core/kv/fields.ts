import { isKey, isValue } from './operation'

export function isRecord(field: unknown): field is Readonly<Record<string, unknown>> {
  return typeof field === 'object' && field !== null && !Array.isArray(field)
}

export function isList(field: unknown): field is readonly unknown[] {
  return Array.isArray(field)
}

export function isKeyText(field: unknown): field is string {
  return typeof field === 'string' && isKey(field)
}

export function isValueText(field: unknown): field is string {
  return typeof field === 'string' && isValue(field)
}

export function isInteger(field: unknown): field is number {
  return Number.isSafeInteger(field)
}

export function isCount(field: unknown): field is number {
  return isInteger(field) && field >= 0
}
