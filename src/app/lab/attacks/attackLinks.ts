/** The addresses of the attack screens. A link holds every setting, so it shows the same runs anywhere. */
import { ATTACK_LIMITS, isInRange, type Range } from '#shared/lab/longestChainAttacks'

interface Field extends Range {
  /** The name in the link. */
  key: string
  initial: number
}

/** @param initialRun a short run that shows every part of the attack at the initial settings */
const sampleFields = (initialRun: number) => ({
  seed: { key: 's', initial: 1, ...ATTACK_LIMITS.seed },
  run: { key: 'n', initial: initialRun, ...ATTACK_LIMITS.run },
  /** The step of that run, from 1, or 0 for its end. */
  step: { key: 't', initial: 0, min: 0, max: 99_999 }
})
const DOUBLE_SPEND = {
  percent: { key: 'q', initial: 30, ...ATTACK_LIMITS.doubleSpendPercent },
  confirmations: { key: 'z', initial: 2, ...ATTACK_LIMITS.confirmations },
  ...sampleFields(5)
}
const SELFISH_MINING = {
  percent: { key: 'q', initial: 40, ...ATTACK_LIMITS.selfishPercent },
  gammaPercent: { key: 'g', initial: 0, ...ATTACK_LIMITS.gammaPercent },
  ...sampleFields(2)
}

type DoubleSpendSettings = Record<keyof typeof DOUBLE_SPEND, number>
type SelfishMiningSettings = Record<keyof typeof SELFISH_MINING, number>

function format<Name extends string>(fields: Record<Name, Field>, settings: Partial<Record<Name, number>>): string {
  return Object.entries<Field>(fields)
    .map(([name, { key, initial }]) => `${key}=${settings[name as Name] ?? initial}`)
    .join('&')
}

/** A missing or invalid setting takes its initial value. `isDamaged` reports an invalid one. */
function parse<Name extends string>(fields: Record<Name, Field>, query: string) {
  const values = new URLSearchParams(query)
  const settings = {} as Record<Name, number>
  let isDamaged = false
  for (const [name, field] of Object.entries<Field>(fields)) {
    const written = values.get(field.key) ?? String(field.initial)
    const isValid = /^\d+$/.test(written) && isInRange(Number(written), field)
    settings[name as Name] = isValid ? Number(written) : field.initial
    isDamaged ||= !isValid
  }
  return { settings, isDamaged }
}

export const doubleSpendHref = (settings: Partial<DoubleSpendSettings> = {}): string =>
  `#/lab/double-spend?${format(DOUBLE_SPEND, settings)}`

export const selfishMiningHref = (settings: Partial<SelfishMiningSettings> = {}): string =>
  `#/lab/selfish-mining?${format(SELFISH_MINING, settings)}`

export const parseDoubleSpendLink = (query: string) => parse(DOUBLE_SPEND, query)

export const parseSelfishMiningLink = (query: string) => parse(SELFISH_MINING, query)

/** Returns the number after `value`, or the first of the range after its last. */
export const nextIn = ({ min, max }: Range, value: number): number => (value < max ? value + 1 : min)
