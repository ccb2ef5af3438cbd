/** What the user has received. */
import type { Hex } from '#shared/hex'

export interface Receipt {
  id: string
  /** In thousandths of a unit. */
  amount: string
  /** The payment's block. Without a payer, the last block in which the amount can have arrived. */
  height: number
  /** Null for a gain in blocks that the node could not read. `name` is '' if it could not be looked up. */
  payer: { publicKey: Hex; name: string; timestamp: number; buysTrust: boolean } | null
}

/** A receipt with its sentence, so that the screens which list it need no code for that. */
export type ReceiptView = Receipt & { line: string }
