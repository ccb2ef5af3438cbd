import type { BlockView } from '#shared/views/chain'
import { goalText } from '../../i18n/room/goals.ts'
import type { NodeState } from '../../session/nodeState.svelte.ts'

/** Repeats the next step's report of the ally or meme that won this block. Empty for any other block. */
export function decisiveText({ social, names }: Pick<NodeState, 'social' | 'names'>, block: BlockView): string {
  const nameOf = (key: string): string => names.get(key) ?? '?'
  return (social?.standings?.goals.wins ?? [])
    .filter(({ height }) => height === block.height && block.status === 'final')
    .flatMap(({ height, ally, rival }) => Object.values(goalText.won(height, ally && nameOf(ally), nameOf(rival))))
    .join(' ')
}
