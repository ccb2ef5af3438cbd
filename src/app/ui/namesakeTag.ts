import type { NodeState } from '../session/nodeState.svelte.ts'

/** Returns the digits that tell a person from others of that name. A bot is labelled as one instead. */
export const namesakeTag = (room: Pick<NodeState, 'namesakeTagOf' | 'isBot'>, publicKey: string): string | undefined =>
  room.isBot(publicKey) ? undefined : room.namesakeTagOf(publicKey)
