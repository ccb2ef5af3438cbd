/** Imports a key file, into the running node or into the agent that this tab starts next. */
import type { ImportedKey } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { callOnce } from '#shared/workers/client'
import type { Session } from '../session.svelte'

/** The key takes effect at the node's next start. */
export async function importKey(
  session: Session,
  text: string,
  passphrase: string | null
): Promise<ApiResult<ImportedKey>> {
  const { tab } = session
  const result =
    tab.live || tab.phase === 'starting'
      ? await tab.ask(api => api.importKey(text, passphrase))
      : await importBeforeJoining(session, text, passphrase)
  if (result.ok && result.value.usesFilePassphrase) {
    tab.key.passphrase = passphrase
    if (tab.live) await tab.key.refreshProtection()
  }
  return result
}

async function importBeforeJoining(
  { backend, settings, environment }: Session,
  text: string,
  passphrase: string | null
): Promise<ApiResult<ImportedKey>> {
  const server = await environment.bootstrap()
  const networkId = settings.room?.networkId ?? server.networkId
  const headHeight = networkId !== null && networkId === server.networkId ? await environment.roomHeight() : 0
  const target = { networkId, headHeight, place: settings.place }
  const result = await callOnce(backend.openNode(null), api => api.storeKey(text, passphrase, target))
  if (result.ok) settings.change({ name: result.value.name, place: result.value.place })
  return result
}
