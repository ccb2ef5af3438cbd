/** Stores each account's receipts together with the balance that they explain, so that a reload repeats none. */
import { array, boolean, nullable, number, object, optional, pipe, regex, string } from 'valibot'
import type { FinalBalance } from '#shared/chain/lookups'
import { parse } from '#shared/parse'
import { loadJson, saveJson } from '../../session/browserStorage.ts'
import type { Receipt } from '../../session/receipt.ts'

const STORAGE_KEY = 'quorumble.receipts'
/** The most accounts whose receipts a browser stores. Each tab has its own account in each room. */
const MAX_STORED_ACCOUNTS = 32

export interface StoredInbox {
  /** The room's id and the public key. */
  account: string
  explained: FinalBalance
  receipts: Receipt[]
  /** See `Inbox.unreadUpTo`. */
  unreadUpTo: number | null
}

const Amount = pipe(string(), regex(/^\d+$/))
const Payer = object({ publicKey: string(), name: string(), timestamp: number(), buysTrust: boolean() })
const Inbox = object({
  account: string(),
  explained: object({ height: number(), balance: Amount }),
  receipts: array(object({ id: string(), amount: Amount, height: number(), payer: nullable(Payer) })),
  unreadUpTo: optional(nullable(number()), null)
})

function loadAll(storage: Storage | null): StoredInbox[] {
  const stored = parse(array(Inbox), loadJson(storage, STORAGE_KEY))
  return stored.ok ? stored.value : []
}

export const loadInbox = (storage: Storage | null, account: string): StoredInbox | undefined =>
  loadAll(storage).find(each => each.account === account)

export function saveInbox(storage: Storage | null, inbox: StoredInbox): void {
  const others = loadAll(storage).filter(({ account }) => account !== inbox.account)
  saveJson(storage, STORAGE_KEY, [...others, inbox].slice(-MAX_STORED_ACCOUNTS))
}
