/** Says in words what a valid proof file proves. It uses nothing but the file. */
import type { ProofStatement } from '#shared/api'
import { decodeGenesis } from '#core/chain/genesis'
import { fromHex, toHex } from '#core/encoding/bytes'
import { nameFromBytes } from '#core/names'
import type { ProofReport } from '#core/proofs/checkProofFile'
import { decodeHex } from '#core/proofs/proofFile'
import type { ProofFile } from '#core/proofs/proofFile'
import { assert } from '#core/result'
import type { Result } from '#core/result'
import { AgentRecord, Header, Transaction } from '#core/schema'
import { isolate } from '#core/text/direction'
import { printable } from '#core/text/printable'
import { payloadOf, TX_REGISTER } from '#core/transactions/dispatcher'
import { describeTransaction, formatAmount } from './transactionSentences.ts'

/** Enough of a key's digits that nobody can make a second key that starts with them. */
const KEY_DIGITS = 16

function checked<T>(result: Result<T>): T {
  assert(result.ok, 'every part of a valid proof can be decoded')
  return result.value
}

/** Quotes a name of more than one plain word, so that “Ben 500” cannot pass for a name and an amount. */
const quoted = (name: string): string =>
  /^\p{L}[\p{L}\p{M}]*$/u.test(name) ? name : `“${name.replaceAll(/["“”„‟]/g, '’')}”`

function transactionStatement(file: ProofFile, block: NonNullable<ProofFile['block']>, report: ProofReport) {
  const transaction = checked(decodeHex(Transaction, block.claim.value))
  const { height } = checked(decodeHex(Header, block.header))
  const records = (file.agents ?? []).map(({ value }) => checked(decodeHex(AgentRecord, value)))
  const names = new Map(records.map(({ publicKey, name }) => [toHex(publicKey), nameFromBytes(name)]))
  const parties = new Map<string, string | null>()
  function nameOf(key: Uint8Array): string {
    const hex = toHex(key)
    const name = names.get(hex) ?? null
    parties.set(hex, name)
    const digits = `${hex.slice(0, KEY_DIGITS)}…`
    if (name === null) return `key ${digits}`
    const isShared = [...names].some(([other, otherName]) => other !== hex && otherName === name)
    return isShared ? `${quoted(name)} (${digits})` : quoted(name)
  }
  function describe(): string {
    const sender = isolate(nameOf(transaction.sender))
    const where = `final block #${height}`
    const payment = payloadOf(transaction, 'transfer')
    // A block with a transaction that fails is invalid, so a final payment has taken effect.
    if (payment) return `${sender} paid ${isolate(nameOf(payment.to))} ${formatAmount(payment.amount)} in ${where}.`
    const message = report.proved?.message
    if (message) return `${sender} posted this message to the channel ${printable(message.channel)} in ${where}:`
    const { epochLength } = checked(decodeGenesis(fromHex(file.genesis)!))
    const what = describeTransaction(transaction, nameOf, epochLength)
    // A registration's description begins with the article "A", which needs lower case within a sentence.
    const clause = transaction.kind === TX_REGISTER ? what.replace('A', 'a') : what
    return `In ${where}, ${clause}.`
  }
  const sentence = describe()
  return { sentence, parties: [...parties].map(([publicKey, name]) => ({ publicKey, name })), needsFields: false }
}

/** @param report the file's report, which must be `ok` */
export function proofStatement(file: ProofFile, report: ProofReport): Omit<ProofStatement, 'trust'> {
  const { proved, height } = report
  if (file.block !== null) return transactionStatement(file, file.block, report)
  if (proved?.kind !== 'state') return { sentence: `Block #${height} is final.`, parties: [], needsFields: false }
  const asOf = `as of final block #${height}`
  if (/^agents\/records\/\d+$/.test(proved.path)) {
    const record = checked(decodeHex(AgentRecord, file.claim!.value))
    const name = nameFromBytes(record.name)
    return {
      sentence: `${isolate(name === null ? 'This agent' : quoted(name))} has a balance of ${formatAmount(record.balance)} ${asOf}.`,
      parties: [{ publicKey: toHex(record.publicKey), name }],
      needsFields: false
    }
  }
  const isBlock = /^blocks\/(?:recent|history\/\d+)\/\d+$/.test(proved.path)
  const what = isBlock
    ? `Block #${(proved.value as { height: number }).height} is in the final chain`
    : `The chain’s state holds the value below at ${proved.path}`
  return { sentence: `${what} ${asOf}.`, parties: [], needsFields: !isBlock }
}
