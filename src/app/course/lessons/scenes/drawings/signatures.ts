/** Draws the messages that Quartz signs, and what another node can prove with them. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import {
  block,
  cross,
  EMPTY,
  member,
  portrait,
  proofOfEquivocation,
  RIVAL_COLOURS,
  signedSheet,
  solid,
  tag,
  tear
} from '#app/ui/drawing/figures'
import type { SignedMessage } from '#app/ui/drawing/figures'
import { between, box, COLOUR, face, group, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes, QUARTZ } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf } from '../cast.ts'
import { FAULTY_HEIGHT } from '../round.ts'
import { key } from '#app/ui/drawing/things'

const text = pictureText.signatures

const SIGNER = { at: [MIDDLE, 56], size: 44 } as const
const SHEETS = { centre: [MIDDLE, 72], pitch: [204, 0], size: [112, 124] } as const
const RECEIVERS = { centre: [MIDDLE, 254], pitch: [82, 0] } as const
/** A copy stops above its receiver, or before the tear. Its contents count from its centre. */
const COPY = { size: [34, 40], block: [0, -6], signer: [0, 12], above: 48, lostAbove: 86, aside: 22 } as const
const TEAR = { from: [8, 186], to: [332, 186] } as const
const SILENCE_AT: Point = [MIDDLE, 186]
const EVIDENCE = {
  witness: [128, 30],
  heading: [158, 32],
  centre: [MIDDLE, 138],
  pitch: [160, 0],
  verdict: [MIDDLE, 230],
  key: [38, 248],
  verified: [58, 248],
  consequence: [MIDDLE, 278]
} as const
const PANEL = { signer: [0, -80], tearFrom: [-70, -10], tearTo: [70, -10], witness: [0, 46], heard: [0, 100] } as const

const placeOf = (node: number): Point => placeInGrid(RECEIVERS.centre, { count: QUARTZ, pitch: RECEIVERS.pitch }, node)
const sheetPlace = (version: number): Point => placeInGrid(SHEETS.centre, { count: 2, pitch: SHEETS.pitch }, version)
const receiverRow = (): Marks => firstNodes(QUARTZ).map(node => member(placeOf(node), memberOf(node)))

/** The outline of a message that was never sent. */
const missingSheet = (at: Point, words: string): Marks => [box(at, SHEETS.size, EMPTY), note(at, words)]

const sheetOf = (kind: 'block' | 'vote', version: number): SignedMessage => ({
  heading: kind === 'block' ? drawingText.block(FAULTY_HEIGHT) : text.vote(FAULTY_HEIGHT),
  version: version === 0 ? 0 : 1,
  signer: memberOf(QUARTZ)
})

/**
 * @param receivers for each version that Quartz signs, the nodes to which its copies are drawn. With only one version,
 *   Quartz is honest and cut off.
 */
export function signing(kind: 'block' | 'vote', receivers: readonly (readonly number[])[], progress = 1): Marks {
  const isCutOff = receivers.length === 1
  const copies = receivers.map((nodes, version) =>
    nodes.map(node => {
      const getsBoth = !isCutOff && receivers.every(each => each.includes(node))
      const aside = version === 0 ? -COPY.aside : COPY.aside
      const start = moved(sheetPlace(version), 0, SHEETS.size[1] / 2)
      const end = moved(placeOf(node), getsBoth ? aside : 0, isCutOff ? -COPY.lostAbove : -COPY.above)
      const at = between(start, end, progress)
      const copy = group(at, [
        box([0, 0], COPY.size, solid(COLOUR.paper), 2),
        block(COPY.block, RIVAL_COLOURS[version] ?? '', 'AB'.charAt(version), 20),
        face(COPY.signer, avatarOf(QUARTZ), 12)
      ])
      const lineEnd = isCutOff ? at : moved(at, 0, -COPY.size[1] / 2)
      return [line(start, lineEnd), isCutOff && progress === 1 ? cross(at) : copy]
    })
  )
  return [
    member(SIGNER.at, memberOf(QUARTZ, isCutOff ? undefined : 'byzantine'), SIGNER.size),
    copies,
    receivers.map((_, version) => signedSheet(sheetPlace(version), sheetOf(kind, version))),
    isCutOff && tear(TEAR.from, TEAR.to),
    receiverRow()
  ]
}

/** Quartz is Byzantine, and sends nothing. */
export const silence = (): Marks => [
  member(SIGNER.at, memberOf(QUARTZ, 'byzantine'), SIGNER.size),
  text.missing.map((words, i) => missingSheet(sheetPlace(i), words)),
  tag(SILENCE_AT, text.silent, 'cheat'),
  receiverRow()
]

/** What a witness hears from a Quartz that is Byzantine or cut off, for a panel. */
export const smallSilence = (witness: number, isCutOff: boolean): Marks => [
  member(PANEL.signer, memberOf(QUARTZ, isCutOff ? undefined : 'byzantine')),
  isCutOff && tear(PANEL.tearFrom, PANEL.tearTo),
  member(PANEL.witness, memberOf(witness)),
  tag(PANEL.heard, text.hearsNothing, 'muted')
]

/** What the witness holds in the end: two conflicting votes, or nothing. */
export const evidenceOf = (witness: number, hasProof: boolean): Marks => [
  portrait(EVIDENCE.witness, memberOf(witness), SIGNER.size),
  label(EVIDENCE.heading, text.holds(nameOf(witness)), { anchor: 'start', isBold: true, size: 15 }),
  hasProof
    ? [
        proofOfEquivocation(EVIDENCE.centre, sheetOf('vote', 0), sheetOf('vote', 1)),
        key(EVIDENCE.key, colourOf(QUARTZ)),
        label(EVIDENCE.verified, text.verified(nameOf(QUARTZ)), { anchor: 'start', isBold: true }),
        tag(EVIDENCE.consequence, text.caught(nameOf(QUARTZ)), 'good')
      ]
    : [
        text.missing.map((words, i) =>
          missingSheet(placeInGrid(EVIDENCE.centre, { count: 2, pitch: EVIDENCE.pitch }, i), words)
        ),
        tag(EVIDENCE.verdict, text.noProof, 'muted')
      ]
]
