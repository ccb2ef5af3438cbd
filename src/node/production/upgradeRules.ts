/** Upgrades a network created by an earlier release to the newest rules that it can have. */
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { UpgradePayload } from '#core/schema'
import { isAuthority } from '#core/transactions/rule'
import { TX_UPGRADE } from '#core/transactions/dispatcher'
import { HIGHEST_UPGRADE } from '#core/state/version'
import type { NodeContext } from '../base/nodeContext.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'

/**
 * Submits an upgrade to the next rules version if this node is the authority and the only
 * validator. Other validators have not agreed to new rules.
 */
export function upgradeRules(
  { closedUpTo, genesis, head, publicKey, rounds, tree }: NodeContext,
  own: FullAccount,
  now: number
): void {
  const version = head.state?.rulesVersion ?? HIGHEST_UPGRADE
  if (version >= HIGHEST_UPGRADE || !isAuthority(genesis, publicKey)) return
  // After a restore, the validator sets below the watermark are history, and others may have joined.
  if (tree.final.height < closedUpTo) return
  const voters = rounds.setAt(rounds.round)?.weights
  const isPending = own.pooled.some(({ kind }) => kind === TX_UPGRADE)
  if (isPending || voters?.size !== 1 || !voters.has(toHex(publicKey))) return
  own.sendRoutine(
    { kind: 'compose', transaction: TX_UPGRADE, payload: encode(UpgradePayload, { version: version + 1 }) },
    now
  )
}
