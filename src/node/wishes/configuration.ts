/** A change of family, mode or timing that a room's authority requests. */
import type { Failure } from '../../bridge/api'
import { checkConfig, configWith, FAMILIES, familyModule } from '../../core/families/registry'
import type { Intent } from '../messages'
import { refuse } from './fields'

export interface WantedConfiguration {
  readonly family: string
  /**
   * Null selects the family's first mode. The other fields likewise fall back to the family's
   * defaults.
   */
  readonly mode: string | null
  readonly blockIntervalMs: number | null
  readonly slotMs: number | null
  readonly parameters: Readonly<Record<string, number>>
}

export function configuration({ family, mode, blockIntervalMs, slotMs, parameters }: WantedConfiguration): Intent | Failure {
  const module = familyModule(family)
  const number = mode === null ? 0 : (module?.modes.indexOf(mode) ?? -1)
  if (module === null || number < 0) {
    const known = FAMILIES.map(each => `${each.name} (${each.modes.join(', ')})`).join('; ')
    return refuse('bad-config', `Unknown family or mode. Choose one of: ${known}.`)
  }
  const set = configWith(module, number, parameters)
  if (!set.ok) return refuse(set.code, `The configuration is invalid: ${set.detail}.`)
  const config = { ...set.value, blockIntervalMs: blockIntervalMs ?? set.value.blockIntervalMs, slotMs: slotMs ?? set.value.slotMs }
  const fault = checkConfig(config)
  return fault === null ? { kind: 'configure', config } : refuse(fault.code, `The configuration is invalid: ${fault.detail}.`)
}
