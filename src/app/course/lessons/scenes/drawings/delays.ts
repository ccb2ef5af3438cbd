/** Draws the messages of one block along an axis of time, as papers do, for a usual and a slower network. */
import { pictureText } from '#app/i18n/course/pictures/realSystems'
import { EMPTY, portrait, solid, tag, tinted } from '#app/ui/drawing/figures'
import { arrow, bar, between, COLOUR, face, group, label, line, MIDDLE, moved, note, path } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, MOTH, OTTER } from '#app/lab/scriptedFaults'
import { avatarOf, memberOf } from '../cast.ts'

const text = pictureText.delays

export const HOPS = ['block', 'vote', 'final'] as const
/** Every message is about one block, so all have its colour. It is dark enough for a thin line. */
const BLOCK_COLOUR = '#3d8bee'
const NODES = firstNodes(5)
/** The heading of each network's diagram. */
const DIAGRAM_TOP = { usual: 16, slower: 150 }
/** The nodes' lines of time, below a heading. The hops' bars take one more row. */
const LANES = { left: 32, width: 290, top: 22, pitch: 15, barRow: 5.2 }
const HEADING = { left: 10, right: 330 }
const LEGEND = { at: [MIDDLE, 273] as Point, noteDrop: 18 }

/** The messages of one kind, and when the last node has what it needs of them. Times count from the proposal. */
export interface Hop {
  messages: readonly { from: number; to: number; sentAt: number; arriveAt: number }[]
  doneAt: number
}

function diagram(top: number, heading: string, hops: readonly Hop[], axisMs: number, progress: number): Marks {
  const at = (node: number, time: number): Point => [
    LANES.left + (LANES.width * time) / axisMs,
    top + LANES.top + LANES.pitch * node
  ]
  const drawn = hops.map(({ messages, doneAt }, i) => {
    const grown = i === hops.length - 1 ? progress : 1
    const start = at(LANES.barRow, hops[i - 1]?.doneAt ?? 0)
    const end = at(LANES.barRow, doneAt)
    return [
      messages.map(({ from, to, sentAt, arriveAt }) =>
        line(at(from, sentAt), between(at(from, sentAt), at(to, arriveAt), grown), {
          stroke: BLOCK_COLOUR,
          width: 1.6
        })
      ),
      bar(start, [grown * (end[0] - start[0]), 16], tinted(BLOCK_COLOUR)),
      grown === 1 && label(between(start, end, 0.5), String(i + 1), { isBold: true })
    ]
  })
  const last = hops.at(-1)
  return [
    label([HEADING.left, top], heading, { anchor: 'start', isBold: true }),
    last && progress === 1 && label([HEADING.right, top], text.ms(last.doneAt), { anchor: 'end', isBold: true }),
    NODES.map(node => [
      face(moved(at(node, 0), -14, 0), avatarOf(node), 14),
      line(at(node, 0), at(node, axisMs), { stroke: COLOUR.line })
    ]),
    drawn
  ]
}

/** @param count the number of hops to draw, of which the last is being played */
export function twoNetworks(
  extraMs: number,
  usual: readonly Hop[],
  slower: readonly Hop[],
  count: number,
  progress = 1
): Marks {
  const axisMs = Math.max(1, ...slower.flatMap(({ messages }) => messages.map(({ arriveAt }) => arriveAt)))
  const kind = HOPS[count - 1] ?? 'block'
  const legend = [
    label(LEGEND.at, `${count}. ${text.hops[kind]}: ${text.gains[kind].join(' ')}`, {
      isBold: true,
      colour: COLOUR.good
    }),
    kind !== 'block' && note(moved(LEGEND.at, 0, LEGEND.noteDrop), text.onlyMoth)
  ]
  return [
    diagram(DIAGRAM_TOP.usual, text.usual, usual.slice(0, count), axisMs, progress),
    diagram(DIAGRAM_TOP.slower, text.slower(extraMs), slower.slice(0, count), axisMs, progress),
    legend
  ]
}

/** One message on each network, which does not say how many follow one another. */
export const oneMessage = (extraMs: number): Marks =>
  [text.usual, text.slower(extraMs)].map((heading, row) => {
    const y = 90 + 134 * row
    const end = 130 + 130 * row
    return [
      label([20, y - 48], heading, { anchor: 'start', isBold: true, size: 15 }),
      portrait([38, y], memberOf(OTTER)),
      arrow([62, y], [end, y], { width: 2 }),
      group([(58 + end) / 2, y], path('M-14-9h28v18h-28zl14 11 14-11', solid(COLOUR.paper))),
      portrait([end + 26, y], memberOf(MOTH))
    ]
  })

const STEP_ARROW = 'M-50-14H42l11 14-11 14H-50z'
/** The parts of a family's row lie this far below its heading. */
const FAMILY = { left: 12, liarsY: 18, trustingY: 176, namesY: 18, stepsY: 48, gainsY: 76, lineHeight: 15, riskY: 86 }
const STEPS = { firstX: 62, pitch: 107 }

/** Says what each delay buys, and which one a protocol saves if it trusts every node. */
export function protocolSteps(): Marks {
  const placeOf = (top: number, hop: number, drop: number): Point => [STEPS.firstX + STEPS.pitch * hop, top + drop]
  const family = (top: number, { heading, names }: typeof text.liars, steps: readonly (string | null)[]): Marks => [
    label([FAMILY.left, top], heading, { anchor: 'start', isBold: true, size: 15 }),
    note([FAMILY.left, top + FAMILY.namesY], names, { anchor: 'start' }),
    steps.map((step, hop) =>
      group(placeOf(top, hop, FAMILY.stepsY), [
        path(STEP_ARROW, step === null ? EMPTY : tinted(BLOCK_COLOUR)),
        step === null ? note([0, 0], text.skipped) : label([0, 0], step)
      ])
    )
  ]
  const gains = HOPS.map((kind, hop) =>
    text.gains[kind].map((words, row) =>
      note(placeOf(FAMILY.liarsY, hop, FAMILY.gainsY + FAMILY.lineHeight * row), words, { colour: COLOUR.good })
    )
  )
  return [
    family(FAMILY.liarsY, text.liars, Object.values(text.hops)),
    gains,
    family(FAMILY.trustingY, text.trusting, [text.hops.block, null, text.replies]),
    tag([MIDDLE, FAMILY.trustingY + FAMILY.riskY], text.risk, 'warn')
  ]
}
