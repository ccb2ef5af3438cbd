import { intentFieldNames } from '#node/intents/intents'
import { warnOfUnknownOptions } from './unknownOptions.ts'

/** Warns about the fields that a transaction ignores. An unknown kind gets no warning, because it is refused. */
export function warnOfUnknownFields(intent: unknown): void {
  const { kind } = (intent ?? {}) as { kind?: unknown }
  const fields = intentFieldNames(kind)
  if (fields !== null) warnOfUnknownOptions(`The ${String(kind)} transaction`, intent, ['kind', ...fields], 'field')
}
