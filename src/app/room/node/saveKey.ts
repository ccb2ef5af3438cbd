import { nodeText } from '../../i18n/node/node.ts'
import type { App } from '../../session/appContext.ts'
import { saveFile } from '../../ui/saveFile.ts'

/** Downloads this tab's key as a file, and announces the result. */
export async function saveKey({ session, announcer }: App): Promise<void> {
  const result = await session.tab.ask(api => api.exportKey())
  if (result.ok) saveFile(nodeText.keyFile(session.node.status?.name ?? 'agent'), result.value)
  announcer.announceNow(result.ok ? nodeText.saved : nodeText.failed(nodeText.exportKey, result.message))
}
