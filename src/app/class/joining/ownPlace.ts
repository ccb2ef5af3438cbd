/** Records and forgets who this tab's student is. */
import type { Hex } from '#shared/hex'
import { browserStorage } from '#app/session/browserStorage'
import { forgetNamedRoom, rememberNamedRoom } from '#app/session/namedRoom.svelte.js'
import { openClass } from '#app/session/openClass.svelte.js'
import { admission } from './admission.svelte.ts'
import { forgetClassName, rememberClassName } from './className.ts'
import { forgetNamedKey } from './namedKeys.ts'
import { setPlaceClaim } from './placeClaim.ts'

/** Call this when a student submits their name, so that the next greeting asks for a place under it. */
export function enterAs(name: string, networkId: Hex): void {
  rememberClassName(name)
  rememberNamedRoom(networkId)
  admission.isEntering = true
  admission.wasErased = admission.wantsCookiePlace = false
}

/** Leaves nothing with which the page could enter the class as the student of this key. */
export function forgetStudent(publicKey: Hex): void {
  forgetClassName(publicKey)
  forgetNamedKey(browserStorage(), publicKey)
  forgetNamedRoom()
  setPlaceClaim({})
  openClass.typedName = ''
  admission.wasRecognised = false
}
