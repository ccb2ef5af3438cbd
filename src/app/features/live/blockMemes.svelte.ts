/** A cache of the memes in the latest blocks. The Live screen keeps it up to date. */
import type { MemeView } from '../../../bridge/memes'

/** The number of heights cached, which is more than the block strip shows. */
const MAX_CACHED_HEIGHTS = 32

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
  update(memes: readonly MemeView[]): void {
    const lowest = memes.at(-1)?.height ?? 0
    const older = [...this.byHeight].filter(([height]) => height < lowest)
    const userMade = memes.filter(({ automatic }) => !automatic).toReversed()
    this.byHeight = new Map(
      [...older, ...userMade.map(meme => [meme.height, meme] as const)].slice(-MAX_CACHED_HEIGHTS)
    )
  }
}

export const blockMemes = new BlockMemes()
