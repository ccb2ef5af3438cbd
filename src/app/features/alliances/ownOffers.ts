/** Recognises the user's offers among this node's transactions. */
import type { Hex } from '../../../bridge/hex'
import type { TransactionView } from '../../../bridge/views/chain'

export const isOfferTo = ({ kind, fields }: TransactionView, publicKey: Hex): boolean =>
  kind === 'propose-alliance' && fields.members.includes(publicKey)
