/** Draws a chain that forks, with each miner beside the block that it is building on. */
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { block, cross, tag } from '#app/ui/drawing/figures'
import { COLOUR, faded, label, line, MIDDLE, moved, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { colourOf, memberOf } from '../cast.ts'
import { GREY, namedPortrait } from '#app/ui/drawing/things'

const text = pictureText.mining

const TITLE_AT: Point = [MIDDLE, 12]
/** The height at which the chain runs before it forks. */
const AXIS_Y = 161
/** The rivals lie equally far from their parent, so the picture does not say which will win. */
const BRANCH_Y = { A: AXIS_Y - 32, B: AXIS_Y + 32 }
const X = { older: 28, parent: 90, rivals: 178, next: 270 }
const BLOCK = { size: 38, staleOpacity: 0.35, crossScale: 2 }
/** The middle of a crowd of miners lies this far above or below its block. */
const CROWD = { above: -71, below: 56, columns: 3, pitch: [43, 42], size: 24 } as const

/** A and B are rivals, and C extends one of them. */
export interface ForkBlock {
  name: string
  miner: number
  branch: keyof typeof BRANCH_Y
}

const PARENT: Point = [X.parent, AXIS_Y]
const placeOf = ({ name, branch }: ForkBlock): Point => [name === branch ? X.rivals : X.next, BRANCH_Y[branch]]

/** @param tips the name of the block that each miner builds on, or '' for the rivals' parent */
export function minersOnFork(title: string, blocks: readonly ForkBlock[], tips: readonly string[]): Marks {
  const [first, rival, next] = blocks
  const crowd = (name: string, at: Point): Marks => {
    const miners = tips.flatMap((tip, miner) => (tip === name ? miner : []))
    const centre = moved(at, 0, at[1] < AXIS_Y ? CROWD.above : CROWD.below)
    return miners.map((miner, i) =>
      namedPortrait(placeInGrid(centre, { ...CROWD, count: miners.length }, i), memberOf(miner), CROWD.size)
    )
  }
  const links = blocks.map(each => {
    const from: Point = each === next ? [X.rivals, BRANCH_Y[each.branch]] : PARENT
    return line(from, placeOf(each), each.branch === next?.branch ? { stroke: COLOUR.good, width: 4 } : { width: 2 })
  })
  const mined = blocks.map(each => {
    const at = placeOf(each)
    const look = block(at, colourOf(each.miner), each.name, BLOCK.size)
    if (next === undefined || each.branch === next.branch || tips.includes(each.name))
      return [look, crowd(each.name, at)]
    return [
      block(at, COLOUR.paper, '', BLOCK.size),
      faded(BLOCK.staleOpacity, look),
      cross(moved(at, BLOCK.size / 2, -BLOCK.size / 2), BLOCK.crossScale),
      tag([X.next, at[1]], text.shorter, 'warn')
    ]
  })
  const verdictAt: Point = [X.next, AXIS_Y]
  return [
    label(TITLE_AT, title, { isBold: true, size: 15 }),
    line([0, AXIS_Y], PARENT, { width: 2 }),
    links,
    [X.older, X.parent].map(x => block([x, AXIS_Y], GREY, '', BLOCK.size)),
    crowd('', PARENT),
    mined,
    first && !rival && tag(verdictAt, text.travelling, 'muted'),
    rival && !next && tag(verdictAt, text.tie, 'warn'),
    next && tag(verdictAt, text.longest, 'good')
  ]
}
