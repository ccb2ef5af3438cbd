/** Holds the name under which the user is about to join. Every form that joins a room edits it. */
import { onChainName } from '#core/text/displayName'
import { rememberDisplayName } from '../../session/displayName'
import type { Session } from '../../session/session.svelte'
import type { Room } from '../../session/settings.svelte'
import { nameProblem } from '../../ui/nameFeedback'
import { suggestName } from './suggestName'

const suggestion = suggestName(crypto.getRandomValues(new Uint32Array(1))[0]!)
export const chosenName = $state({ typed: suggestion, rejection: '' })

/** Selects the suggested name, so that typing replaces it. A tap would undo a selection made on focus. */
export function selectSuggestion({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
  if (field.value === suggestion) field.select()
}

/** Returns the name for the chain, or null if the typed one is invalid. An existing agent keeps its name. */
export const nameToJoinUnder = ({ settings }: Session): string | null => settings.name ?? onChainName(chosenName.typed)

/**
 * Leaves the current room, if any, and joins. An invalid name is reported in `chosenName` instead.
 * @param room the room from a link, or null for the usual one
 */
export async function joinUnderChosenName(session: Session, room: Room | null = null): Promise<void> {
  const name = nameToJoinUnder(session)
  chosenName.rejection = name === null ? nameProblem(chosenName.typed) : ''
  if (name === null) return
  if (session.settings.name === null) rememberDisplayName(chosenName.typed.trim())
  const join = () => session.tab.join(room, name)
  await (session.live ? session.tab.stop(join) : join())
}
