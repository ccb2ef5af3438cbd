import type { TrafficView } from '#shared/views/diagnostics'
import { dataUseText as text } from '../../i18n/node/nodeRole.ts'

const kilobytesAMinute = ({ bytes, ms }: TrafficView): number => Math.round((60 * bytes) / ms)

/** Compares the two roles only if this tab has measured both. */
export function dataUseSentence(role: 'full' | 'light', measured: { full?: TrafficView; light?: TrafficView }): string {
  const [full, light] = [measured.full, measured.light].map(each => each && kilobytesAMinute(each))
  if (role === 'full') return full === undefined ? text.measuring : text.full(full)
  if (light === undefined) return text.measuring
  return full === undefined ? text.light(light) : text.compared(light, full)
}
