/**
 * Generates a lab link from a seed. Across seeds, the links cover every consensus family, every
 * variant of a family and every kind of action.
 */
import { LAB_MESSAGE_KINDS, BYZANTINE_BEHAVIOURS } from '#shared/lab/lab'
import type { LabAction, LabMessageId } from '#shared/lab/lab'
import { formatLabLink } from '#shared/lab/labLink'
import { FAMILIES } from '#core/families/registry'
import { Random } from '../engine/random.ts'
import { labModesOf } from '../lab/labModes.ts'

const RULES = FAMILIES.flatMap(module => labModesOf(module).map(mode => ({ family: module.name, mode })))
const CUSTOM_SCRIPTS = [
  'const rank = node => node.made',
  'const rank = () => Math.random()\nconst taste = (judge, block) => (judge.number + block.height) % 3',
  'const lie = (from, to, message) => (from.number === 0 && to.number === 1 ? false : message.kind === "vote" ? 40 * to.number : undefined)'
]
/** Actions start within this time, by which the first three blocks are due. */
const ACTION_WINDOW_MS = 6500
const MAX_ACTION_MS = 4000

export function randomLabLink(seed: number): string {
  const random = new Random(seed)
  const below = (limit: number): number => random.uint32() % limit
  const nodes = 3 + below(4)
  const randomAction = (): LabAction => {
    const node = below(nodes)
    const other = 1 + below(nodes - 1)
    const at = below(ACTION_WINDOW_MS)
    const until = below(2) === 0 ? null : at + below(MAX_ACTION_MS)
    const message: LabMessageId = {
      kind: LAB_MESSAGE_KINDS[below(LAB_MESSAGE_KINDS.length)]!,
      height: 1 + below(3),
      from: node,
      to: (node + other) % nodes,
      nth: 0
    }
    const acts: LabAction[] = [
      { do: 'lose', message },
      { do: 'twice', message },
      { do: 'change', message },
      { do: 'late', message, ms: below(900) },
      { do: 'off', node, at, until },
      { do: 'forget', node, at, until: at + 1000 },
      { do: 'slow', node, at, until, ms: below(900) },
      { do: 'lie', node, at, how: BYZANTINE_BEHAVIOURS[below(BYZANTINE_BEHAVIOURS.length)]! },
      { do: 'split', left: Array.from({ length: 1 + below(nodes - 1) }, (_, i) => i), at, until }
    ]
    return acts[below(acts.length)]!
  }
  const own =
    below(5) === 0 ? { own: { text: CUSTOM_SCRIPTS[below(CUSTOM_SCRIPTS.length)]!, isRule: below(2) === 0 } } : {}
  const script = {
    ...RULES[seed % RULES.length]!,
    seed: random.uint32(),
    nodes,
    acts: Array.from({ length: below(6) }, randomAction),
    ...own
  }
  return formatLabLink({ script, at: below(ACTION_WINDOW_MS) })!
}
