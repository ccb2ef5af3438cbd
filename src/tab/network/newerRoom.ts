import { decodeGenesis } from '#core/chain/genesis'
import { newerRulesOf } from '#core/chain/newerRules'
import { RULES_VERSION } from '#core/state/version'
import { outdatedPage } from '../startFailure.ts'

/**
 * @param rulesVersion that of the room, or null if it is unknown
 * @throws StartFailure if this page is too old for the room
 */
export function refuseNewerRules(rulesVersion: number | null): void {
  if (rulesVersion === null || rulesVersion <= RULES_VERSION) return
  throw outdatedPage(`it uses rules ${rulesVersion}, and the page supports rules up to ${RULES_VERSION}`)
}

/** @throws StartFailure if the genesis has rules, a family or a mode that this page lacks */
export function refuseNewerGenesis(genesis: Uint8Array): void {
  refuseNewerRules(newerRulesOf(genesis))
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok && decoded.code === 'newer-rules') throw outdatedPage(decoded.detail)
}
