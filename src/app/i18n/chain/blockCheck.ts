/** Text for the stateless block check, which verifies a block from its witness. */
const FINDINGS: Record<string, string> = {
  'bad-signature': 'an agent’s signature is invalid',
  'bad-transaction': 'a transaction cannot be decoded',
  'rule-broken': 'the block breaks a rule',
  'wrong-new-root': 'executing the block gives a different state root from the one in its header'
}

export const check = {
  heading: 'Check it without the state',
  summary: 'Execute the block again, as a light node would',
  note: 'Another node sends the block with a witness: the few parts of the state (all balances and other data) that the block reads. This tab checks the witness against the previous state root (the hash of the whole state). It then verifies every rule and signature, and calculates the new state root itself.',
  own: 'This is how a light node, which does not store the chain, checks a block. The tab uses only the block and its witness, which is the few parts of the state that the block reads. From these it calculates the new state root (the hash of the whole state).',
  start: 'Check this block without the state',
  again: 'Check again',
  running: 'Executing the block with its witness…',
  holds:
    'The block is valid: executing it turns the previous state root into the new one. A state root is the hash of all balances and other data.',
  broken: (code: string, detail: string) =>
    `The block is invalid: ${FINDINGS[code] ?? code}${detail === '' ? '' : ` (${detail})`}. The block is nevertheless final, which honest validators would not have allowed. Report the invalid block to the other members of the room.`,
  field: {
    height: 'Height',
    hash: 'Block hash',
    oldRoot: 'State root before',
    newRoot: 'State root after',
    work: 'Executed again',
    read: 'State read',
    place: 'Position in the chain'
  },
  work: (transactions: number, signatures: number) =>
    `${transactions === 1 ? '1 transaction' : `${transactions} transactions`}, ${signatures === 1 ? '1 signature' : `${signatures} signatures`}`,
  read: (nodes: number, bytes: string) => `${nodes} hashes and values, ${bytes}`,
  place: (height: number) => `proved by the state of final block #${height}`,
  placeWhat: 'its position in the chain'
}
