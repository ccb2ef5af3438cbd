/** Fits any number of students into the space that the projector view has left for them. */

export interface GridLayout {
  columns: number
  /** The size of a name in pixels. Everything else in a cell scales with it. */
  fontPx: number
  /** Whether each avatar is beside its name instead of above it, which saves space. */
  isBeside: boolean
}

type CellEm = readonly [width: number, height: number]

/** The size of a cell in ems, for a name of about eight letters. */
const CELLS: Readonly<Record<'withState' | 'nameOnly', { above: CellEm; beside: CellEm }>> = {
  withState: { above: [5.2, 5.4], beside: [7.8, 2.5] },
  nameOnly: { above: [4.6, 4.4], beside: [6.8, 1.8] }
}
/** Avatars go beside the names only if that makes the names larger by this factor. */
const MIN_GAIN_BESIDE = 1.1

/** Returns the layout with the largest names, up to `maxFontPx`, that fits the box. */
export function fitGrid(
  count: number,
  box: { width: number; height: number },
  maxFontPx: number,
  showsStates: boolean
): GridLayout {
  const cells = CELLS[showsStates ? 'withState' : 'nameOnly']
  const fit = ([width, height]: CellEm, isBeside: boolean): GridLayout => {
    let best = { columns: 1, fontPx: 0, isBeside }
    for (let rows = 1; rows <= Math.max(1, count); rows++) {
      const columns = Math.max(1, Math.ceil(count / rows))
      const fontPx = Math.min(maxFontPx, box.width / (columns * width), box.height / (rows * height))
      if (fontPx > best.fontPx) best = { columns, fontPx, isBeside }
    }
    return best
  }
  const above = fit(cells.above, false)
  const beside = fit(cells.beside, true)
  const isReadable = above.fontPx >= maxFontPx / 2
  return !isReadable && beside.fontPx > MIN_GAIN_BESIDE * above.fontPx ? beside : above
}
