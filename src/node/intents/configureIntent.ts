/**
 * A request by a room's authority to change the block timing or the proposer selection rules. The
 * rules are named by a family and a variant of that family (mode).
 */
import type { ApiFailure } from '#shared/apiResult'
import { checkConfig, configWith, FAMILIES, familyModule } from '#core/families/registry'
import type { Intent } from '../base/messages.ts'
import { reject } from './intentFields.ts'

export interface RequestedConfiguration {
  readonly family: string
  /**
   * The variant of the proposer selection rules (family), or null for the family's first variant.
   * The other fields likewise fall back to the family's defaults.
   */
  readonly mode: string | null
  readonly blockIntervalMs: number | null
  readonly slotMs: number | null
  readonly parameters: Readonly<Record<string, number>>
}

export function configureIntent({
  family,
  mode,
  blockIntervalMs,
  slotMs,
  parameters
}: RequestedConfiguration): Intent | ApiFailure {
  const module = familyModule(family)
  const modeIndex = mode === null ? 0 : (module?.modes.indexOf(mode) ?? -1)
  if (module === null || modeIndex < 0) {
    const known = FAMILIES.map(each => `${each.name} (${each.modes.join(', ')})`).join('; ')
    return reject('bad-config', `Unknown family or mode. Choose one of: ${known}.`)
  }
  const base = configWith(module, modeIndex, parameters)
  if (!base.ok) return reject(base.code, `The configuration is invalid: ${base.detail}.`)
  const config = {
    ...base.value,
    blockIntervalMs: blockIntervalMs ?? base.value.blockIntervalMs,
    slotMs: slotMs ?? base.value.slotMs
  }
  const failure = checkConfig(config)
  return failure === null
    ? { kind: 'configure', config }
    : reject(failure.code, `The configuration is invalid: ${failure.detail}.`)
}
