/** Text for the link beside a value that opens the proof of that value. */
import { isolate } from '#core/text/direction'

export const proofLinkText = {
  label: 'see proof',
  of: (what: string) => `see proof of ${what}`,
  balance: 'this balance',
  transaction: 'this transaction',
  validators: 'the list of validators',
  balanceOf: (name: string) => `the balance of ${isolate(name)}`,
  agent: (name: string) => `the on-chain record of ${isolate(name)}`,
  drama: 'this list'
}
