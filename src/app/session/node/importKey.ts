/** Imports a key file, into the running node or into the agent that this tab starts next. */
import type { ImportedKey, ImportResult } from '#shared/api'
import { callOnce } from '#shared/workers/client'
import type { Session } from '../session.svelte.ts'

/**
 * A running node restarts as the imported agent, so that the stored key is always the one on the screen.
 * @param asksFirst returns a `KeyConflict` instead of replacing another key
 */
export async function importKey(
  session: Session,
  text: string,
  passphrase: string | null,
  asksFirst: boolean
): Promise<ImportResult<ImportedKey>> {
  const { tab, settings } = session
  const result =
    tab.live || tab.phase === 'starting'
      ? await tab.ask(api => api.importKey(text, passphrase, asksFirst))
      : await importBeforeJoining(session, text, passphrase, asksFirst)
  if (!result.ok) return result
  settings.change({ name: result.value.name })
  if (result.value.usesFilePassphrase) tab.key.passphrase = passphrase
  if (tab.live) await tab.restart()
  return result
}

async function importBeforeJoining(
  { backend, settings, environment }: Session,
  text: string,
  passphrase: string | null,
  asksFirst: boolean
): Promise<ImportResult<ImportedKey>> {
  const server = await environment.bootstrap()
  const networkId = settings.room?.networkId ?? server.networkId
  const headHeight = networkId !== null && networkId === server.networkId ? await environment.roomHeight() : 0
  const target = { networkId, headHeight, place: settings.place }
  const result = await callOnce(backend.openNode(null), api => api.storeKey(text, passphrase, target, asksFirst))
  if (result.ok) settings.change({ place: result.value.place })
  return result
}
