/**
 * The meme templates: scenes from the life of a node, each drawn in a square of 1000 units. Template IDs are
 * stored on the chain, so an ID must never be reused.
 */
import {
  AMBER,
  block,
  circle,
  creature,
  ellipse,
  fill,
  FOREST,
  INDIGO,
  INK,
  inked,
  LEMON,
  LIME,
  line,
  joinPaths,
  MINT,
  NIGHT,
  ORANGE,
  OUTLINE,
  PAPER,
  PERIWINKLE,
  polygon,
  RED,
  rect,
  ROSE,
  SAND,
  TEAL,
  VIOLET
} from './shapes.ts'
import type { Shape } from './shapes.ts'
import { templateText } from '#app/i18n/social/memeTemplates'

/**
 * The position and style of a text in a template. `hint` is its initial text, which becomes part of
 * the published meme unless the author replaces it.
 */
export interface Slot {
  readonly x: number
  readonly y: number
  readonly size: number
  readonly colour: number
  /** One of `TEXT_STYLES` in core/memeFormat/memeRecipe.ts. */
  readonly style: 'bold' | 'outlined' | 'mono' | 'plate'
  readonly hint: string
}

export interface Template {
  readonly id: number
  readonly name: string
  /** A description of the picture for screen readers. */
  readonly scene: string
  readonly slots: readonly Slot[]
  readonly shapes: readonly Shape[]
}

const outlined = (x: number, y: number, size: number, hint: string): Slot => ({
  x,
  y,
  size,
  colour: PAPER,
  style: 'outlined',
  hint
})
const bold = (x: number, y: number, size: number, hint: string, colour = INK): Slot => ({
  x,
  y,
  size,
  colour,
  style: 'bold',
  hint
})

const ground = (ink: number): Shape => fill(rect(0, 0, 1000, 1000), ink)
const STARS = joinPaths(
  ...[
    [90, 120, 6],
    [210, 260, 4],
    [160, 420, 5],
    [880, 150, 6],
    [800, 300, 4],
    [930, 430, 5],
    [320, 90, 4],
    [690, 80, 5],
    [60, 600, 4],
    [950, 640, 4]
  ].map(([x, y, r]) => circle(x!, y!, r!))
)
const ticks = Array.from({ length: 12 }, (_, i) => {
  const angle = (i * Math.PI) / 6
  const at = (r: number) => `${Math.round(500 + r * Math.sin(angle))} ${Math.round(490 - r * Math.cos(angle))}`
  return `M${at(i % 3 === 0 ? 205 : 222)}L${at(245)}`
}).join('')

const midnight: Template = {
  id: 1,
  ...templateText.midnight,
  slots: [
    outlined(500, 120, 88, 'When the clock says midnight'),
    outlined(500, 890, 88, 'and so does everybody’s block')
  ],
  shapes: [
    ground(NIGHT),
    fill(circle(500, 490, 420), INDIGO, 0.35),
    fill(circle(500, 490, 340), INDIGO, 0.45),
    fill(STARS, LEMON),
    fill('M0 1000V760h90v-70h80v50h70v-110h90v150h90v-60h60v90h120v-80h80v50h70v-130h100v90h80v-60h70v310Z', INK),
    fill(
      joinPaths(
        rect(115, 720, 22, 28),
        rect(260, 670, 22, 28),
        rect(290, 720, 22, 28),
        rect(700, 780, 22, 28),
        rect(790, 700, 22, 28),
        rect(820, 760, 22, 28),
        rect(900, 770, 22, 28)
      ),
      LEMON
    ),
    inked(circle(500, 490, 280), PAPER, INK, 26),
    line(ticks, INK, 14),
    line('M500 490V330', INK, 26),
    line('M500 490V270', INDIGO, 16),
    fill(circle(500, 490, 24), RED),
    ...block(500, 196, 44, AMBER, ORANGE, RED)
  ]
}

const fork: Template = {
  id: 2,
  ...templateText.fork,
  slots: [
    bold(245, 122, 50, 'the valid block'),
    bold(755, 122, 50, 'the first block'),
    outlined(500, 930, 80, 'my node at 00:00:01')
  ],
  shapes: [
    ground(SAND),
    fill(rect(0, 680, 1000, 320), AMBER),
    fill(polygon([420, 1000], [580, 1000], [830, 680], [680, 680], [500, 860], [320, 680], [170, 680]), LEMON),
    inked(rect(95, 220, 300, 460, 12), TEAL, INK, 12),
    inked(rect(605, 220, 300, 460, 12), RED, INK, 12),
    inked(joinPaths(rect(135, 260, 220, 160, 8), rect(135, 450, 220, 190, 8)), MINT, INK, 8),
    inked(joinPaths(rect(645, 260, 220, 160, 8), rect(645, 450, 220, 190, 8)), ROSE, INK, 8),
    fill(joinPaths(circle(370, 450, 16), circle(630, 450, 16)), LEMON),
    inked(rect(40, 60, 410, 125, 16), PAPER, INK, 8),
    inked(rect(550, 60, 410, 125, 16), PAPER, INK, 8),
    ...creature('circle', 500, 740, 84, PERIWINKLE, 'awe', -1)
  ]
}

const byzantine: Template = {
  id: 3,
  ...templateText.byzantine,
  slots: [
    bold(245, 200, 48, 'my only\nblock is #7a'),
    bold(755, 200, 48, 'my only\nblock is #7b'),
    outlined(500, 930, 80, 'evidence: filed')
  ],
  shapes: [
    ground(VIOLET),
    fill('M0 700Q500 580 1000 700V1000H0Z', INDIGO),
    fill(circle(500, 560, 330), PERIWINKLE, 0.25),
    inked('M60 90q0-30 30-30h340q30 0 30 30v230q0 30-30 30h-40l40 90-120-90h-220q-30 0-30-30Z', PAPER, INK, OUTLINE),
    inked('M540 90q0-30 30-30h340q30 0 30 30v230q0 30-30 30h-220l-120 90 40-90h-40q-30 0-30-30Z', PAPER, INK, OUTLINE),
    ...creature('circle', 140, 690, 78, MINT, 'happy', 1),
    ...creature('pentagon', 860, 690, 78, LEMON, 'happy', -1),
    ...creature('triangle', 500, 620, 140, ORANGE, 'sly', 0)
  ]
}

const chairPosition = (i: number, count: number): [number, number] => {
  const angle = (2 * Math.PI * i) / count
  return [Math.round(500 + 360 * Math.sin(angle)), Math.round(520 - 330 * Math.cos(angle))]
}
const CHAIRS = Array.from({ length: 7 }, (_, i) => chairPosition(i, 7))
const quorum: Template = {
  id: 4,
  ...templateText.quorum,
  slots: [bold(500, 465, 54, 'five of seven'), bold(500, 590, 54, 'that is a quorum')],
  shapes: [
    ground(TEAL),
    line(joinPaths(...Array.from({ length: 9 }, (_, i) => `M0 ${60 + i * 115}H1000`)), FOREST, 6, 0.5),
    fill(ellipse(500, 560, 330, 300), INK, 0.25),
    fill(joinPaths(...CHAIRS.map(([x, y]) => circle(x, y, 92))), FOREST),
    inked(circle(500, 520, 268), AMBER, INK, 12),
    line(circle(500, 520, 236), ORANGE, 8),
    ...creature('circle', ...CHAIRS[0]!, 66, PERIWINKLE, 'happy'),
    ...creature('square', ...CHAIRS[1]!, 66, LEMON, 'happy', -1),
    ...creature('triangle', ...CHAIRS[2]!, 66, ORANGE, 'flat', -1),
    ...creature('diamond', ...CHAIRS[5]!, 66, ROSE, 'happy', 1),
    ...creature('pentagon', ...CHAIRS[6]!, 66, VIOLET, 'happy', 1),
    line(joinPaths(...[CHAIRS[3]!, CHAIRS[4]!].map(([x, y]) => circle(x, y, 56))), MINT, 9, 0.8)
  ]
}

const plot: Template = {
  id: 5,
  ...templateText.plot,
  slots: [bold(500, 340, 54, '8 MB of finest leaves'), outlined(500, 930, 80, 'still no proof')],
  shapes: [
    ground(PERIWINKLE),
    fill(circle(820, 170, 90), LEMON),
    fill('M0 520Q260 400 520 500T1000 450V700H0Z', FOREST),
    fill('M0 600H1000V1000H0Z', LIME),
    fill(polygon([330, 600], [670, 600], [1000, 1000], [0, 1000]), AMBER),
    line('M370 600L120 1000M435 600L370 1000M500 600V1000M565 600L630 1000M630 600L880 1000', ORANGE, 16),
    fill(
      joinPaths(
        ...[660, 730, 820, 930].flatMap((y, i) => [-1, 0, 1].map(k => circle(500 + k * (50 + i * 34), y, 10 + i * 4)))
      ),
      FOREST
    ),
    line('M0 560H1000M0 600H1000', SAND, 14),
    fill(joinPaths(...Array.from({ length: 9 }, (_, i) => rect(20 + i * 118, 525, 22, 110, 6))), SAND),
    fill(rect(475, 430, 50, 210), ORANGE),
    inked(rect(170, 220, 660, 240, 18), SAND, INK, 12),
    ...creature('square', 880, 780, 70, MINT, 'awe', -1)
  ]
}

const squares = Array.from({ length: 20 }, (_, i) => i).flatMap(i =>
  [0, 1].filter(k => (i + k) % 2 === 0).map(k => rect(i * 50, 250 + k * 50, 50, 50))
)
const finish: Template = {
  id: 6,
  ...templateText.finish,
  slots: [outlined(500, 130, 88, 'first by one hash'), outlined(500, 920, 72, 'winners write history')],
  shapes: [
    ground(PERIWINKLE),
    fill('M0 470Q300 400 520 460T1000 430V620H0Z', TEAL),
    fill(rect(0, 580, 1000, 420), ORANGE),
    line('M0 690H1000M0 800H1000', SAND, 10),
    fill(rect(780, 580, 60, 420), PAPER),
    fill(joinPaths(...Array.from({ length: 14 }, (_, i) => rect(780 + (i % 2) * 30, 580 + i * 30, 30, 30))), INK),
    fill(joinPaths(rect(40, 240, 24, 400), rect(936, 240, 24, 400)), INK),
    fill(rect(0, 250, 1000, 100), PAPER),
    fill(joinPaths(...squares), INK),
    line('M80 640h90M60 740h130M120 850h80M300 610h70M280 790h90', PAPER, 10, 0.7),
    ...creature('pentagon', 260, 590, 74, VIOLET, 'sad', 1),
    ...creature('square', 430, 800, 80, LEMON, 'awe', 1),
    ...creature('circle', 740, 660, 88, MINT, 'happy', 1)
  ]
}

const stale: Template = {
  id: 7,
  ...templateText.stale,
  slots: [outlined(500, 120, 88, 'notarised by nobody'), outlined(500, 900, 88, 'loved by its maker')],
  shapes: [
    ground(ROSE),
    fill(circle(760, 470, 130), LEMON),
    fill('M0 520H1000V1000H0Z', INDIGO),
    fill('M640 520q150-110 360-60v60Z', FOREST),
    ...block(800, 420, 34, AMBER, ORANGE, RED),
    ...block(868, 420, 34, AMBER, ORANGE, RED),
    ...block(936, 420, 34, AMBER, ORANGE, RED),
    line('M0 600q60-30 120 0t120 0 120 0 120 0 120 0 120 0 120 0 120 0 120 0', PERIWINKLE, 10, 0.7),
    ...block(360, 560, 120, PERIWINKLE, PERIWINKLE, VIOLET),
    inked(joinPaths(circle(300, 690, 22), circle(330, 704, 22)), PAPER, INK, 6),
    fill(joinPaths(circle(306, 694, 10), circle(336, 708, 10)), INK),
    line('M290 750q24-22 50 8', INK, 9),
    fill('M0 790q80-44 160 0t160 0 160 0 160 0 160 0 200 0V1000H0Z', TEAL),
    line('M0 860q60-30 120 0t120 0 120 0 120 0 120 0 120 0 120 0 120 0 120 0', MINT, 8, 0.6)
  ]
}

const asleep: Template = {
  id: 8,
  ...templateText.asleep,
  slots: [outlined(500, 110, 84, 'laptop lid: closed'), bold(500, 910, 76, '41 blocks behind', PAPER)],
  shapes: [
    ground(NIGHT),
    fill(STARS, PERIWINKLE),
    fill('M880 120a90 90 0 1 0 60 150a110 110 0 0 1-60-150Z', LEMON),
    inked(rect(130, 260, 740, 520, 34), SAND, INK, 14),
    fill('M137 360V294q0-27 27-27H836q27 0 27 27v66Z', INDIGO),
    fill(joinPaths(circle(190, 314, 16), circle(242, 314, 16), circle(294, 314, 16)), ROSE),
    inked(rect(350, 290, 470, 48, 24), PERIWINKLE, INK, 6),
    inked(rect(230, 440, 260, 150, 60), PAPER, INK, 8),
    ...creature('circle', 390, 540, 96, MINT, 'asleep'),
    inked('M140 620q120-60 360-20t360-10v148q0 35-35 35H175q-35 0-35-35Z', VIOLET, INK, OUTLINE),
    line('M220 690h120M420 700h160M660 690h110', PERIWINKLE, 12, 0.8),
    line('M540 480h60l-60 66h60M640 400h78l-78 84h78', INK, 14)
  ]
}

const queue: Template = {
  id: 9,
  ...templateText.queue,
  slots: [bold(250, 200, 58, 'Next block'), outlined(500, 920, 72, 'third, bringing snacks')],
  shapes: [
    ground(LEMON),
    fill(rect(0, 720, 1000, 280), ORANGE),
    fill(polygon([300, 0], [420, 0], [560, 760], [240, 760]), PAPER, 0.7),
    inked(rect(30, 120, 440, 150, 20), PAPER, INK, 10),
    inked(rect(40, 470, 190, 330, 10), RED, INK, 12),
    fill(rect(20, 440, 230, 44, 12), INK),
    ...block(135, 380, 56, AMBER, ORANGE, RED),
    ...creature('circle', 390, 650, 92, MINT, 'happy', -1),
    ...creature('triangle', 570, 665, 80, ROSE, 'flat', -1),
    ...creature('diamond', 735, 670, 74, PERIWINKLE, 'flat', -1),
    ...creature('pentagon', 890, 675, 70, VIOLET, 'sad', -1),
    line('M300 800h660', INK, 8, 0.35)
  ]
}

const bridge: Template = {
  id: 10,
  ...templateText.bridge,
  slots: [outlined(500, 120, 84, 'both sides: we are the majority'), outlined(500, 910, 84, '3 of 7 and 4 of 7')],
  shapes: [
    ground(MINT),
    fill('M0 1000V560h250l60 80 40 360ZM1000 1000V560H750l-60 80-40 360Z', FOREST),
    fill('M310 1000l10-180q180-60 360 0l10 180Z', INDIGO),
    line('M0 520h380l40 60M1000 520H620l-40 60', ORANGE, 40),
    line('M0 400Q220 420 380 500M1000 400Q780 420 620 500', INK, 10),
    line('M80 408v100M180 424v90M280 452v60M920 408v100M820 424v90M720 452v60', INK, 8),
    line('M470 430l30 60-34 40 40 70-22 60', RED, 16),
    line('M520 400l-16 50', RED, 12),
    ...creature('square', 110, 420, 60, LEMON, 'sad', 1),
    ...creature('circle', 270, 425, 60, PERIWINKLE, 'awe', 1),
    ...creature('triangle', 730, 425, 60, ORANGE, 'awe', -1),
    ...creature('pentagon', 890, 420, 60, VIOLET, 'sad', -1)
  ]
}

const podium: Template = {
  id: 11,
  ...templateText.podium,
  slots: [outlined(500, 110, 84, 'ranked first'), outlined(500, 900, 80, 'by a random number')],
  shapes: [
    ground(INDIGO),
    fill(polygon([420, 0], [580, 0], [760, 790], [240, 790]), PERIWINKLE, 0.4),
    fill(STARS, LEMON),
    fill(rect(0, 780, 1000, 220), NIGHT),
    inked(joinPaths(rect(130, 680, 240, 110), rect(630, 715, 240, 75)), SAND, INK, OUTLINE),
    inked(rect(370, 598, 260, 192), AMBER, INK, OUTLINE),
    line('M478 668l28-24v104', INK, 20),
    ...creature('square', 245, 582, 72, ROSE, 'flat', 1),
    ...creature('pentagon', 755, 620, 70, LIME, 'awe', -1),
    ...creature('circle', 500, 450, 110, MINT, 'happy')
  ]
}

const rain = Array.from({ length: 24 }, (_, i) => `M${30 + ((i * 173) % 960)} ${40 + ((i * 251) % 660)}l-14 44`)
const friends: Template = {
  id: 12,
  ...templateText.friends,
  slots: [outlined(500, 110, 84, 'packet loss: 40%'), outlined(500, 900, 80, 'but I have an ally')],
  shapes: [
    ground(TEAL),
    line(joinPaths(...rain), MINT, 7, 0.6),
    fill(rect(215, 420, 570, 330), TEAL),
    fill(rect(0, 735, 1000, 265), FOREST),
    line('M500 400V660q0 34-26 34', INK, 12),
    inked('M200 430Q230 235 500 235T800 430q-75-50-150 0-75-50-150 0-75-50-150 0-75-50-150 0Z', RED, INK, OUTLINE),
    inked('M350 430Q380 260 500 235 620 260 650 430q-75-50-150 0-75-50-150 0Z', PAPER, INK, OUTLINE),
    ...creature('circle', 380, 600, 110, LEMON, 'happy', 1),
    ...creature('square', 625, 606, 105, ROSE, 'happy', -1)
  ]
}

const gift: Template = {
  id: 13,
  ...templateText.gift,
  slots: [outlined(500, 110, 84, 'no strings attached'), outlined(500, 900, 80, 'only a signature')],
  shapes: [
    ground(ROSE),
    fill(circle(510, 560, 330), PAPER, 0.35),
    fill(rect(0, 740, 1000, 260), VIOLET),
    inked(rect(395, 560, 240, 190, 8), TEAL, INK, OUTLINE),
    inked(rect(375, 505, 280, 64, 8), MINT, INK, OUTLINE),
    inked(rect(492, 505, 46, 245), LEMON, INK, OUTLINE),
    inked('M515 503q-110-10-80-56 40-30 80 56 40-86 80-56 30 46-80 56Z', LEMON, INK, OUTLINE),
    ...creature('circle', 220, 600, 110, PERIWINKLE, 'sly', 1),
    ...creature('pentagon', 810, 610, 104, AMBER, 'awe', -1)
  ]
}

const stage: Template = {
  id: 14,
  ...templateText.stage,
  slots: [outlined(500, 110, 84, 'two generals walk into a bar'), outlined(500, 900, 80, 'or did they?')],
  shapes: [
    ground(NIGHT),
    fill(rect(0, 660, 1000, 130), ORANGE),
    fill(circle(480, 470, 250), LEMON, 0.3),
    fill(ellipse(480, 700, 280, 40), LEMON, 0.7),
    inked('M0 0H190Q190 380 70 520L130 720H0ZM1000 0H810Q810 380 930 520L870 720H1000Z', RED, INK, OUTLINE),
    line('M70 0Q80 300 30 480M130 0Q130 300 55 490M930 0Q920 300 970 480M870 0Q870 300 945 490', INK, 6, 0.3),
    ...creature('circle', 440, 520, 120, AMBER, 'happy', 1),
    line('M640 700V560l-30-24M600 704h80', INK, 12),
    inked(circle(598, 526, 26), SAND, INK, 8),
    fill(joinPaths(rect(0, 790, 1000, 210), ...[90, 250, 740, 910].map(x => circle(x, 800, 66))), INK)
  ]
}

const bunting = (first: number): string => joinPaths(...[0, 1, 2, 3, 4].map(i => `M${first + i * 200} 225h90l-45 70Z`))
const party: Template = {
  id: 15,
  ...templateText.party,
  slots: [outlined(500, 110, 84, 'my block is final'), outlined(500, 900, 80, 'cake for two thirds of you')],
  shapes: [
    ground(VIOLET),
    fill(bunting(5), LEMON),
    fill(bunting(105), MINT),
    line('M0 225H1000', INK, 7),
    fill(rect(0, 745, 1000, 255), INDIGO),
    inked(joinPaths(rect(345, 620, 310, 130, 16), rect(395, 510, 210, 110, 16)), ROSE, INK, OUTLINE),
    line('M362 660q23 30 46 0t46 0 46 0 46 0 46 0 46 0M412 548q22 28 44 0t44 0 44 0 44 0', PAPER, 14),
    line('M445 500v-50M500 500v-50M555 500v-50', PAPER, 14),
    inked(joinPaths(...[445, 500, 555].map(x => ellipse(x, 416, 13, 22))), LEMON, ORANGE, 6),
    ...creature('circle', 190, 620, 100, LIME, 'happy', 1),
    ...creature('diamond', 815, 625, 96, AMBER, 'happy', -1)
  ]
}

const choice: Template = {
  id: 16,
  ...templateText.choice,
  slots: [bold(720, 250, 76, 'trusting a server'), bold(720, 750, 76, 'checking the proof')],
  shapes: [
    ground(PAPER),
    fill(rect(0, 0, 440, 500), ROSE),
    fill(rect(0, 500, 440, 500), MINT),
    line('M0 500H1000M440 0V1000', INK, 10),
    ...creature('circle', 220, 240, 130, PERIWINKLE, 'sad', -1),
    ...creature('circle', 220, 740, 130, PERIWINKLE, 'happy', 1)
  ]
}

const chart: Template = {
  id: 17,
  ...templateText.chart,
  slots: [outlined(500, 110, 84, 'block height'), outlined(500, 900, 80, 'analysts are stunned')],
  shapes: [
    ground(INDIGO),
    fill(rect(0, 750, 1000, 250), NIGHT),
    line('M440 700l-30 80M840 700l30 80', AMBER, 18),
    inked(rect(320, 240, 630, 470, 16), PAPER, INK, 12),
    line('M370 380H900M370 470H900M370 560H900', SAND, 6),
    line('M370 280V660H900', INK, 9),
    line('M385 630l110-30 70 24 100-80 60 30 150-270M812 322l63-18 16 64', RED, 18),
    line('M250 610L420 520', AMBER, 12),
    ...creature('square', 160, 620, 100, LEMON, 'happy', 1)
  ]
}

export const TEMPLATES: readonly Template[] = [
  midnight,
  fork,
  byzantine,
  quorum,
  plot,
  finish,
  stale,
  asleep,
  queue,
  bridge,
  podium,
  friends,
  gift,
  stage,
  party,
  choice,
  chart
]

export const templateOf = (id: number): Template | null => TEMPLATES.find(template => template.id === id) ?? null
