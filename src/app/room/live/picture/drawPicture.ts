/** Turns the facts of a round into a face for the dial, and a badge and a caption for each member. */
import type { Hex } from '#shared/hex'
import { GOLD, GREY, ticket as drawTicket } from '#app/ui/drawing/things'
import { pictureText as text } from '#app/i18n/room/familyPictures'
import type { Avatar } from '#app/session/avatars/avatars'
import { COLOUR, face, group, label, moved, type Marks, type Point, type Size } from '#app/ui/drawing/marks'
import * as emblem from './emblems.ts'
import { ORIGIN } from './emblems.ts'
import { fractionOfHex, type PictureFacts, type Rule } from './pictureFacts.ts'

export interface PictureDrawing {
  /** Drawn around the origin, within `FACE_SIZE`. Without it, the dial keeps its plain face. */
  face?: Marks
  badges: Map<Hex, Marks>
  captions: Map<Hex, string>
  /** What the objects in the picture mean. */
  key: [Marks, string][]
}

type AvatarOf = (publicKey: Hex) => Avatar
type FactsOf<Kind> = Extract<PictureFacts, { kind: Kind }>

export const FACE_SIZE: Size = [84, 56]
const FACE_MIDDLE: Point = [0, -8]
/** A badge can hold a second, smaller object above its main one. */
const STACK = { upper: [0, -10] as Point, lower: [0, 7] as Point }
const TARGET_RADIUS = 20
/** A score is only a distance, so the proofs are spread around the target by this angle. */
const GOLDEN_ANGLE = 2.39996
/** A challenge scores one leaf in each page of this size. */
const PAGE_BYTES = 256
/** The score at the target's rim, as the number of better scores expected. It covers the first three slots. */
const RIM_SCORE = 9

const BLANK_TICKET = drawTicket(ORIGIN, GOLD, '', 0.75)

const faceLabel = (words: string): Marks => label([0, 21], words, { isBold: true, size: 11, colour: COLOUR.text })

function drawLottery({ height, winner, entrants }: FactsOf<'lottery'>, avatarOf: AvatarOf): PictureDrawing {
  const first = entrants[0]
  const shown = entrants.find(({ publicKey }) => publicKey === winner) ?? first
  const badges = entrants.map(({ publicKey, ticket, isLeader, hasBlock }): [Hex, Marks] => {
    const colour = hasBlock ? avatarOf(publicKey).fill : null
    const isShown = publicKey === shown?.publicKey
    if (isLeader) return [publicKey, [emblem.smallBlock(STACK.upper, colour), emblem.crown(STACK.lower)]]
    if (ticket === null) return [publicKey, emblem.smallBlock(ORIGIN, colour, 20)]
    return [publicKey, [emblem.smallBlock(STACK.upper, colour), emblem.numberedTicket(STACK.lower, ticket, isShown)]]
  })
  const key: PictureDrawing['key'] = [[emblem.smallBlock(ORIGIN, GREY, 16), text.key.block]]
  const drawing = { badges: new Map(badges), captions: new Map<Hex, string>(), key }
  if (first?.isLeader) key.push([emblem.crown(ORIGIN), text.key.leader])
  if (entrants.some(({ ticket }) => ticket !== null)) key.push([BLANK_TICKET, text.key.ticket])
  if (shown === undefined) return drawing
  const { publicKey, ticket, isLeader } = shown
  const isLowest = shown === first && ticket !== null
  if (!isLowest && winner === null) return drawing
  const beside = moved(FACE_MIDDLE, 13, 0)
  const prize = isLeader ? emblem.crown(beside, 1.3) : emblem.smallBlock(beside, avatarOf(publicKey).fill, 22)
  return {
    ...drawing,
    face: [
      face(moved(FACE_MIDDLE, -24, 0), avatarOf(publicKey), 24),
      ticket === null ? prize : emblem.numberedTicket(beside, ticket, true, 1.25),
      faceLabel(isLowest ? text.face.lowest : text.face.won(height))
    ]
  }
}

function drawTurns({ height, order }: FactsOf<'turns'>, avatarOf: AvatarOf): PictureDrawing {
  const [now, next] = order
  const badges = order.map((publicKey, place): [Hex, Marks] => [
    publicKey,
    place === 0 ? emblem.turnMark : emblem.placeInLine(ORIGIN, place + 1)
  ])
  const captions = new Map<Hex, string>()
  if (now !== undefined) captions.set(now, text.caption.turn)
  if (next !== undefined) captions.set(next, text.caption.next)
  const inTurn = (publicKey: Hex): Marks => [
    emblem.rotation(FACE_MIDDLE, 18),
    face(FACE_MIDDLE, avatarOf(publicKey), 24),
    next !== undefined && face(moved(FACE_MIDDLE, 31, 4), avatarOf(next), 16),
    faceLabel(text.face.turn(height))
  ]
  return {
    face: now === undefined ? undefined : inTurn(now),
    badges: new Map(badges),
    captions,
    key: [
      [emblem.turnMark, text.key.turn],
      [emblem.heldVote, text.key.held]
    ]
  }
}

function drawSpace({ height, winner, miners, proofs }: FactsOf<'space'>, avatarOf: AvatarOf): PictureDrawing {
  const total = miners.reduce((sum, { bytes }) => sum + bytes, 0)
  const largest = Math.max(...miners.map(({ bytes }) => bytes))
  const badges = miners.map(({ owner, bytes }): [Hex, Marks] => [
    owner,
    emblem.disk(avatarOf(owner).fill, bytes / largest, text.share(bytes / total))
  ])
  const captions = new Map(miners.map(({ owner, bytes }) => [owner, text.caption.size(bytes)]))
  if (winner !== null) captions.set(winner, text.caption.bestProof)
  const hits = proofs.map(({ owner, score }, index) => {
    const betterScores = (fractionOfHex(score) * total) / PAGE_BYTES
    // The square root gives equal ranges of scores equal areas.
    const distance = TARGET_RADIUS * Math.sqrt(Math.min(1, betterScores / RIM_SCORE))
    const angle = GOLDEN_ANGLE * (height + index)
    const at = moved(FACE_MIDDLE, distance * Math.cos(angle), distance * Math.sin(angle))
    return emblem.proof(at, avatarOf(owner).fill, owner === winner)
  })
  return {
    face: [
      emblem.target(FACE_MIDDLE, TARGET_RADIUS),
      hits.toReversed(),
      winner !== null && face(moved(FACE_MIDDLE, 32, 4), avatarOf(winner), 18),
      faceLabel(text.face.challenge)
    ],
    badges: new Map(badges),
    captions,
    key: [
      [emblem.disk(GREY, 0), text.key.disk],
      [emblem.target(ORIGIN, 13), text.key.challenge],
      [emblem.proof(ORIGIN, GREY, true), text.caption.bestProof]
    ]
  }
}

function drawSync({ height, order, inSync }: FactsOf<'sync'>, avatarOf: AvatarOf): PictureDrawing {
  const badges = new Map<Hex, Marks>()
  const captions = new Map<Hex, string>()
  for (const publicKey of new Set([...order, ...inSync])) {
    const place = order.indexOf(publicKey)
    const isDrawn = place !== -1
    const duty = place === 0 ? emblem.crown(STACK.lower, 1.15) : isDrawn && emblem.placeInLine(STACK.lower, place)
    badges.set(publicKey, [duty, inSync.includes(publicKey) && emblem.syncMark(isDrawn ? STACK.upper : ORIGIN)])
    const drawnAs = place === 0 ? text.caption.leader : text.caption.backup(place)
    captions.set(publicKey, isDrawn ? drawnAs : text.caption.inSync)
  }
  const [leader, ...backups] = order
  const leading = (publicKey: Hex): Marks => [
    face([-20, 1], avatarOf(publicKey), 24),
    emblem.crown([-20, -18], 0.8),
    backups
      .slice(0, 2)
      .map((backup, i) =>
        group([6 + 21 * i, 0], [face([0, 4], avatarOf(backup), 17), label([0, -11], String(i + 1), { size: 11 })])
      ),
    faceLabel(text.face.leads(height))
  ]
  return {
    face: leader === undefined ? undefined : leading(leader),
    badges,
    captions,
    key: [
      [emblem.crown(ORIGIN), text.key.leader],
      [emblem.placeInLine(ORIGIN, 1), text.key.backup],
      [emblem.syncMark(ORIGIN), text.key.inSync]
    ]
  }
}

/** What a block's first rank says about its proposer. In a race or under proof of space, it says nothing certain. */
const FIRST_RANK: Partial<Record<Rule, [badge: Marks, caption: string]>> = {
  lottery: [BLANK_TICKET, text.face.lowest],
  backed: [BLANK_TICKET, text.face.lowest],
  leaderFirst: [emblem.crown(ORIGIN), text.caption.wasLeader],
  sync: [emblem.crown(ORIGIN), text.caption.wasLeader],
  turns: [emblem.turnMark, text.caption.hadTurn]
}

function drawWinner({ height, winner, rankedFirstUnder }: FactsOf<'winner'>, avatarOf: AvatarOf): PictureDrawing {
  const plain: [Marks, string] = [emblem.smallBlock(ORIGIN, avatarOf(winner).fill, 20), text.face.won(height)]
  const [badge, caption] = (rankedFirstUnder && FIRST_RANK[rankedFirstUnder]) ?? plain
  return { badges: new Map([[winner, badge]]), captions: new Map([[winner, caption]]), key: [] }
}

export function drawPicture(facts: PictureFacts, avatarOf: AvatarOf): PictureDrawing {
  switch (facts.kind) {
    case 'lottery':
      return drawLottery(facts, avatarOf)
    case 'turns':
      return drawTurns(facts, avatarOf)
    case 'space':
      return drawSpace(facts, avatarOf)
    case 'sync':
      return drawSync(facts, avatarOf)
    case 'winner':
      return drawWinner(facts, avatarOf)
    case 'none':
      return { badges: new Map(), captions: new Map(), key: [] }
  }
}
