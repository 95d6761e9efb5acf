import * as fc from 'fast-check'

import {
  fieldsOf,
  operationTypes,
  type Command,
  type Operation,
  type OperationCommand,
  type RegisterCommand,
} from '../operation'
import { applyCommand, emptyStore, withSessions, type Store } from '../store'

/** Few keys, clients and serial numbers, so that commands often share them. */
const key = fc.constantFrom('x', 'y', 'a key', '__proto__', 'ключ')
const value = fc.oneof(fc.constantFrom('', '0', '7', '-3', 'a'), fc.string({ maxLength: 4 }))

export const anyOperation = anyOperationWith(key, value, fc.integer({ min: -9, max: 9 }))

/** An arbitrary operation with these keys, values and amounts. */
export function anyOperationWith(
  anyKey: fc.Arbitrary<string>,
  anyValue: fc.Arbitrary<string>,
  anyAmount: fc.Arbitrary<number>,
): fc.Arbitrary<Operation> {
  const kinds = { text: anyValue, textOrAbsent: fc.option(anyValue), amount: anyAmount }
  const records = operationTypes.map((type) => {
    const fields = fieldsOf(type).map(([name, kind]) => [name, kinds[kind]])
    return fc.record({ type: fc.constant(type), key: anyKey, ...Object.fromEntries(fields) })
  })
  return fc.oneof(...records) as fc.Arbitrary<Operation>
}

const clients = ['C1.a', 'C2.a', 'C1.b', 'клиент'] as const
const client = fc.constantFrom(...clients)

const anyOperationCommand: fc.Arbitrary<OperationCommand> = fc
  .record({ client, serial: fc.nat(12), behind: fc.nat(6), operation: anyOperation })
  .map(({ behind, ...command }) => ({
    type: 'operation',
    ...command,
    lowest: Math.max(0, command.serial - behind),
  }))

const anyRegister: fc.Arbitrary<RegisterCommand> = fc
  .record({ client, limit: fc.integer({ min: 1, max: 4 }) })
  .map((asked) => ({ type: 'register', serial: 0, lowest: 0, ...asked }))

export const anyCommand: fc.Arbitrary<Command> = fc.oneof(
  { weight: 4, arbitrary: anyOperationCommand },
  { weight: 1, arbitrary: anyRegister },
)

/** An arbitrary store that a list of commands leads to. Most of its clients are registered. */
export const anyStore: fc.Arbitrary<Store> = fc
  .record({
    registered: fc.subarray([...clients]),
    commands: fc.array(anyCommand, { maxLength: 40 }),
  })
  .map(({ registered, commands }) =>
    commands.reduce(
      (store, command) => applyCommand(store, command).store,
      withSessions(emptyStore(), registered),
    ),
  )
