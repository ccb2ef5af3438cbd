/**
 * Maps each Byzantine behaviour to the class that implements it. The base class implements all
 * behaviours that are not listed.
 */
import type { AdversaryKind } from '../engine/scenario.ts'
import { Censor } from './censor.ts'
import { Claimant } from './claimant.ts'
import { Echo } from './echo.ts'
import { Adversary } from './adversary.ts'
import { Lender } from './lender.ts'
import { Phantom } from './phantom.ts'
import { Spoiler } from './spoiler.ts'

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
