import { RULES_VERSION } from '#core/state/version'
import { StartFailure } from '../startFailure'

/**
 * A reload updates a page that comes from the room's server or from the offline copy. A static site
 * stays outdated until its owner replaces it.
 * @param rules the rules version of the room, or null if it is unknown
 * @throws StartFailure if this page is too old for the room
 */
export function refuseNewerRules(rules: number | null): void {
  if (rules === null || rules <= RULES_VERSION) return
  throw new StartFailure(
    'outdated',
    `This room needs a newer version of this page: it uses rules ${rules}, and the page supports rules up to ${RULES_VERSION}. ` +
      'Reload while you are online. Your key, your chain and your drafts are kept. ' +
      'If this message returns, open the address of the room’s own server, or ask the owner of this site to update it.'
  )
}
