/**
 * Reads which server this copy of the page belongs to. A server marks the page that it serves, and
 * `quorumble page --room` names a default room. A plain static copy declares nothing.
 */
import { CLASS_ATTRIBUTE, OWN_SERVER, ROOMS_ATTRIBUTE, SERVER_META_NAME, serverFolder } from '#shared/serverUrl'

export interface DeclaredServer {
  kind: 'own' | 'default-room' | 'unknown'
  /** The folder in which `api/bootstrap` is expected. */
  folder: URL
}

export function declaredServer(): DeclaredServer {
  const address = document.querySelector<HTMLMetaElement>(`meta[name=${SERVER_META_NAME}]`)?.content ?? ''
  try {
    return { kind: 'default-room', folder: serverFolder(address) }
  } catch {
    return { kind: address === OWN_SERVER ? 'own' : 'unknown', folder: new URL('.', document.baseURI) }
  }
}

/** Whether a class was running when the server delivered this page. The offline copy may be wrong. */
export const wasServedToClass = (): boolean => document.documentElement.hasAttribute(CLASS_ATTRIBUTE)

/** Whether the server had other rooms when it delivered this page as its front page. The offline copy may be wrong. */
export const wasServedWithRooms = (): boolean => document.documentElement.hasAttribute(ROOMS_ATTRIBUTE)
