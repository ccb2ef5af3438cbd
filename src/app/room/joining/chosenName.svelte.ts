/** Holds the name under which the user is about to join. Every form that joins a room edits it. */
import { onChainName } from '#core/text/displayName'
import { declaredServer } from '../../session/declaredServer.ts'
import { rememberDisplayName } from '../../session/displayName.ts'
import type { ClassPresence } from '../../session/environment.ts'
import { openClass } from '../../session/openClass.svelte.ts'
import type { Session } from '../../session/session.svelte.ts'
import type { Room } from '../../session/settings.svelte.ts'
import { nameProblem } from '../../ui/nameFeedback.ts'
import { suggestName } from './suggestName.ts'

const suggestion = suggestName(crypto.getRandomValues(new Uint32Array(1))[0]!)
export const chosenName = $state({
  typed: suggestion,
  rejection: '',
  /** When the page asked whether there is a class, or null if it is not waiting for the reply. */
  askedAt: null as number | null,
  /** Whether the last attempt sent no name, because the page could not tell. */
  isWithheld: false
})

/** Selects the suggested name, so that typing replaces it. A tap would undo a selection made on focus. */
export function selectSuggestion({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
  if (field.value === suggestion) field.select()
}

/** Returns the name for the chain, or null if the typed one is invalid. An existing agent keeps its name. */
export const nameToJoinUnder = ({ settings }: Session): string | null => settings.name ?? onChainName(chosenName.typed)

/** Says whether a name that is sent to this room now could be a student's. */
export async function classPresenceIn({ environment }: Session, room: Room | null): Promise<ClassPresence> {
  const presence = room?.isTestnet ? 'none' : await environment.classPresence()
  if (presence === 'none' || room === null) return presence
  const serversRoom = openClass.board?.networkId ?? (await environment.bootstrap()).networkId
  return serversRoom === null || serversRoom === room.networkId ? presence : 'none'
}

/** Asks while the form says so. A page that declares no server may be offline, so its start asks again instead. */
async function askBeforeSending(session: Session, room: Room | null): Promise<ClassPresence | 'ask-later'> {
  chosenName.askedAt = Date.now()
  const presence = await classPresenceIn(session, room ?? session.settings.room)
  chosenName.askedAt = null
  return presence === 'unknown' && declaredServer().kind !== 'own' ? 'ask-later' : presence
}

/**
 * Leaves the current room, if any, and joins. An invalid name is reported in `chosenName` instead, and so is one that
 * may be a student's. If there is a class, the name moves to its form.
 * @param room the room from a link, or null for the usual one
 * @param onstart called just before the node starts
 */
export async function joinUnderChosenName(
  session: Session,
  room: Room | null = null,
  onstart?: () => void
): Promise<'started' | 'stayed' | 'class'> {
  if (chosenName.askedAt !== null) return 'stayed'
  const name = nameToJoinUnder(session)
  const typed = chosenName.typed.trim()
  chosenName.rejection = name === null ? nameProblem(typed) : ''
  chosenName.isWithheld = false
  if (name === null) return 'stayed'
  const isFromField = session.settings.name === null
  // The start itself asks about a name from an earlier visit.
  let presence: ClassPresence | 'ask-later' = 'ask-later'
  if (isFromField) presence = typed === suggestion ? 'none' : await askBeforeSending(session, room)
  if (presence === 'class') {
    openClass.typedName = typed
    restoreSuggestion()
    return 'class'
  }
  if (presence === 'unknown') {
    chosenName.isWithheld = true
    return 'stayed'
  }
  if (isFromField) rememberDisplayName(typed)
  onstart?.()
  const join = () => session.tab.join(room, name, presence === 'none')
  await (session.live ? session.tab.stop(join) : join())
  return 'started'
}

/** Puts the suggested name back, which is nobody's own. */
export function restoreSuggestion(): void {
  chosenName.typed = suggestion
}
