/** A cache of the memes in the latest blocks. The Live screen keeps it up to date. */
import type { MemeView } from '../../bridge/memes'

/** The number of heights cached, which is more than the block strip shows. */
const HEIGHTS_KEPT = 32

class BlockMemes {
  /**
   * The newest user-made meme at each height of the head's chain. Automatic memes are omitted,
   * because agents that create one per block would crowd out the others.
   */
  byHeight = $state.raw<ReadonlyMap<number, MemeView>>(new Map())

  /**
   * @param memes the latest memes, newest first; cached entries below their lowest height are
   *   retained
   */
  take(memes: readonly MemeView[]): void {
    const lowest = memes.at(-1)?.height ?? 0
    const older = [...this.byHeight].filter(([height]) => height < lowest)
    const made = memes.filter(({ automatic }) => !automatic).toReversed()
    this.byHeight = new Map([...older, ...made.map(meme => [meme.height, meme] as const)].slice(-HEIGHTS_KEPT))
  }
}

export const blockMemes = new BlockMemes()
