import { fieldsOf, isOperationType, type OperationType } from '../kv/operation'
import type { Request } from './request'

/** The requests that are no operations of the key-value store. */
export type ActionType = Exclude<Request['type'], OperationType>
type Fields<Type extends ActionType> = readonly (keyof Extract<Request, { type: Type }>)[]

/** The fields of each of them, in the order in which functions take them. */
export const requestFields: { readonly [Type in ActionType]: Fields<Type> } = {
  register: ['client', 'server', 'limit'],
  crash: ['server', 'fault'],
  restart: ['server'],
  freeze: ['server'],
  thaw: ['server'],
  cut: ['from', 'to'],
  heal: ['from', 'to'],
  partition: ['groups'],
  link: ['which', 'rule'],
  pause: [],
  play: [],
  setSpeed: ['speed'],
  timeout: ['server', 'timer'],
  transfer: ['to', 'server'],
  addServer: ['as'],
  promote: ['server'],
  demote: ['server'],
  removeServer: ['server'],
  changeVoters: ['voters', 'how', 'server'],
  setConfiguration: ['servers', 'voters'],
  snapshot: ['server'],
  disk: ['server', 'delayMs', 'isFull'],
  skewClock: ['server', 'rate'],
  setOptions: ['options'],
  setRule: ['rule', 'isOn'],
  dropNext: ['server', 'isOn'],
  drop: ['message'],
  deliver: ['message'],
  hold: ['message'],
  release: ['message'],
  duplicate: ['message'],
  step: [],
  wake: ['client'],
  advance: ['ms'],
  setDisk: ['disk'],
  complete: ['server'],
  newCluster: ['servers'],
}

/** The same for any request. */
export function fieldsOfRequest(type: Request['type']): readonly string[] {
  if (!isOperationType(type)) return requestFields[type]
  const names = ['key', ...fieldsOf(type).map(([name]) => name), 'server']
  return type === 'get' ? [...names, 'mode'] : names
}
