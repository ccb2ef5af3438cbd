/**
 * Maps each Byzantine behaviour to the class that implements it. The base class implements all
 * behaviours that are not listed.
 */
import type { AdversaryKind } from '../engine/scenario'
import { Censor } from './censor'
import { Claimant } from './claimant'
import { Echo } from './echo'
import { Adversary } from './adversary'
import { Lender } from './lender'
import { Phantom } from './phantom'
import { Spoiler } from './spoiler'

const CLASSES: Partial<Record<AdversaryKind, typeof Adversary>> = {
  lateShow: Spoiler,
  heldVote: Spoiler,
  censor: Censor,
  starve: Censor,
  upstart: Censor,
  claimant: Claimant,
  phantom: Phantom,
  echo: Echo,
  lender: Lender
}

export const adversaryClassFor = (kind: AdversaryKind): typeof Adversary => CLASSES[kind] ?? Adversary
