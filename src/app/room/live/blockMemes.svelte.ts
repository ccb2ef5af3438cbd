/** The room's latest memes, without the hidden ones. `watchMemes` keeps them up to date. */
import type { MemeView } from '#shared/social/memes'

const prominence = ({ mine, automatic }: MemeView): number => (mine ? 2 : automatic ? 0 : 1)

class BlockMemes {
  /** Newest first. */
  latest = $state.raw<readonly MemeView[]>([])
  /** The meme that stands for each block: the user's own, or else one that a person made, or else any. */
  readonly byHeight = $derived(
    new Map(
      this.latest
        .toReversed()
        .sort((a, b) => prominence(a) - prominence(b))
        .map(meme => [meme.height, meme])
    )
  )
}

export const blockMemes = new BlockMemes()
