/** Text for the "check" link beside a value, which opens the proof of that value. */
export const proofLinkText = {
  label: 'check',
  of: (what: string) => `check ${what}`,
  balance: 'this balance',
  transaction: 'this transaction',
  validators: 'the list of validators',
  head: 'the newest final block',
  balanceOf: (name: string) => `the balance of ${name}`,
  agent: (name: string) => `the on-chain record of ${name}`,
  drama: 'this list'
}
