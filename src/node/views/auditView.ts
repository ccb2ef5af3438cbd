/**
 * Builds a human-readable audit trail of a block: which records changed, with their old and new
 * values.
 */
import { toHex, equalBytes } from '#core/encoding/bytes'
import { auditBlock } from '#core/chain/audit'
import { nameFromBytes } from '#core/names'
import { transactionId } from '#core/crypto/signing'
import type { Change } from '#core/state/stateDiff'
import { TRUST_OFFSET } from '#core/schema'
import type { WorldState } from '#core/state/worldState'
import type { AuditChange, AuditStep, AuditSubject, BlockAudit } from '#shared/chain/audit'
import type { ApiResult } from '#shared/apiResult'
import type { NodeCore } from '../full/nodeCore.ts'
import { describeTransaction } from './transactionSentences.ts'
import { distinctNameOf, nameOf } from '../queries/agentName.ts'
import type { FoundBlock } from '../queries/findBlock.ts'
import { abbreviate } from '#core/text/graphemes'

/** Longer values are truncated so that they fit on one line on a phone. */
const MAX_VALUE_CHARS = 80

/** @returns `state-gone` if the state before or after the block is no longer in memory */
export function blockAudit(core: NodeCore, { block }: FoundBlock): ApiResult<BlockAudit> {
  const { header, transactions } = block
  const after = core.tree.states.get(header.stateRoot)
  const parent = after === null ? null : parentState(core, after, header.parent)
  if (after === null || parent === null)
    return {
      ok: false,
      code: 'state-gone',
      message: 'The state before this block is no longer in memory. This node keeps only the states of recent blocks.'
    }
  const steps = auditBlock(core.rules, parent, header.parent, transactions, after)
  return {
    ok: true,
    value: {
      height: header.height,
      steps: steps.map(({ part, transaction, changes }): AuditStep => ({
        part,
        transaction:
          transaction === null
            ? null
            : {
                id: toHex(transactionId(transaction)),
                text: describeTransaction(transaction, key => distinctNameOf(core, key), core.genesis.epochLength)
              },
        changes: changes.map(change => changeView(core, after, change))
      }))
    }
  }
}

/**
 * Finds the parent state through the latest block record in `after`, which holds the parent's state
 * root.
 */
function parentState(core: NodeCore, after: WorldState, parentHash: Uint8Array): WorldState | null {
  const record = after.blockRecord(after.height - 1)
  return record === null || !equalBytes(record.hash, parentHash) ? null : core.tree.states.get(record.stateRoot)
}

function changeView(core: NodeCore, state: WorldState, { path, before, after }: Change): AuditChange {
  const field = String(path.at(-1))
  return {
    subject: subjectOf(core, state, path),
    path: path.join('.'),
    field,
    before: formatValue(field, before),
    after: formatValue(field, after)
  }
}

/** Identifies the record at a path: an agent by its name, and any other record by its kind. */
function subjectOf(core: NodeCore, state: WorldState, path: Change['path']): AuditSubject {
  const [subtree, list, place] = path
  const agentAt = (at: number): AuditSubject => {
    const { publicKey } = state.agentAt(at)
    return { kind: 'agent', name: nameOf(core, publicKey), publicKey: toHex(publicKey) }
  }
  if (subtree === 'agents' && list === 'records' && typeof place === 'number') return agentAt(place)
  if (subtree === 'social' && list === 'relationships' && typeof place === 'number')
    return { ...agentAt(place), kind: 'relation' }
  if (list === 'treasury') return { kind: 'treasury', name: '', publicKey: null }
  const kinds: Record<string, AuditSubject['kind']> = {
    plots: 'plot',
    recent: 'blockRecord',
    history: 'history',
    chain: 'chain',
    config: 'config',
    validators: 'validators',
    alliances: 'alliance',
    memeInfluence: 'memeInfluence',
    drama: 'drama',
    conflicts: 'conflict',
    agenda: 'agenda',
    custom: 'custom',
    records: 'meme',
    sketches: 'sketch'
  }
  return { kind: kinds[String(list)] ?? 'counter', name: typeof place === 'number' ? `#${place}` : '', publicKey: null }
}

function formatValue(field: string, value: unknown): string | null {
  if (value === null || value === undefined) return null
  if (field === 'trust' && typeof value === 'number') return String(value - TRUST_OFFSET)
  const text = plainText(field, value)
  return abbreviate(text, MAX_VALUE_CHARS)
}

function plainText(field: string, value: unknown): string {
  if (value instanceof Uint8Array) return bytesText(field, value)
  return typeof value === 'number' || typeof value === 'bigint' ? String(value) : JSON.stringify(value, plainJson)
}

function bytesText(field: string, bytes: Uint8Array): string {
  return (field === 'name' || field === 'label' ? nameFromBytes(bytes) : null) ?? toHex(bytes)
}

function plainJson(_key: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return toHex(value)
  return typeof value === 'bigint' ? String(value) : value
}
