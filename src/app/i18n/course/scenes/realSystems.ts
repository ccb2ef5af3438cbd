/** The sentences of the scenes of part 6. */
const count = (value: number) => value.toLocaleString('en-GB')

export const realSystemsScenes = {
  'light-clients': {
    control: { label: 'Accounts in the ledger', options: { large: '1,024', medium: '64', small: '8' } },
    realProof: 'See a real proof of an account',
    opening: (accounts: number) =>
      `The server has all ${count(accounts)} accounts, while the phone knows only their root and asks for Alice’s balance.`,
    problem: (lie: number) =>
      `A lying server could say ${count(lie)}, and the phone has no room for all accounts to check that, so it needs a short proof.`,
    claim: (balance: number) =>
      `The server says ${count(balance)}, and the phone computes a hash of that, a fingerprint that any other balance would change.`,
    neighbour:
      'The server sends the hash of the neighbouring account, and the phone hashes the two together, which covers 2 accounts.',
    doubling: (hashes: number, accounts: number) =>
      `Each further hash from the server doubles the accounts that are covered, so ${hashes} hashes cover ${accounts}.`,
    climb: (hashes: number, accounts: number) =>
      `On the whole way to the root, the server sends just ${hashes} hashes for all ${count(accounts)} accounts.`,
    accepted: 'The last result equals the root that the phone already knew, so it accepts the balance.',
    rejected: (wrong: number) =>
      `All ${wrong} results differ from the true ones, so the last is not the root, and the phone rejects the balance.`
  },
  'forced-recovery': {
    control: { label: 'After a long pause', options: { written: 'Server carries on', sound: 'Server waits' } },
    opening: (quorum: number) =>
      `The server, Moth, is cut off together with Fern, and ${quorum} of the 7 votes are a quorum.`,
    five: 'The other five are a quorum, so they finalise block A.',
    two: (votes: number) =>
      `The server’s side has only ${votes} votes for block B, and cannot tell whether the five have left or are cut off.`,
    checkpoint: 'After a long pause, the server signs a checkpoint that removes the five from the validators.',
    fork: 'The checkpoint declares B final, although A is final already: the chain has forked.',
    rule: 'The split is the same, but now the server may not remove validators that have not promised to stop voting.',
    waiting: 'So B still needs 5 votes and the two wait, which leaves A as the only final block at its height.',
    summary: (isFork: boolean) =>
      isFork ? 'Removing the five forks the chain.' : 'Keeping them only pauses the server’s side.',
    split: (blocks: number) => `Both sides have the same ${blocks} final blocks when the connection breaks.`,
    behind: (blocks: number) => `The five finalise ${blocks} more blocks, while the two wait and finalise none.`,
    caughtUp: (blocks: number) =>
      `When the connection returns, the two add those ${blocks} blocks to their chain, and have nothing to undo.`
  },
  'real-protocols': {
    control: { label: 'The network', options: { slower: '+100 ms', slowest: '+250 ms' } },
    opening: (ms: number) =>
      `Otter proposes the best block, on a network where every message takes ${ms} ms longer than usual.`,
    hops: {
      block: (ms: number) => `The block travels first, and the last node has it ${ms} ms later than usual.`,
      vote: (ms: number) =>
        `The votes must wait for the block and then travel all at once, so the last node has a quorum ${ms} ms later than usual.`,
      final: (ms: number) =>
        `The commit votes must wait for that quorum, so the last node finalises the block ${ms} ms later than usual.`
    },
    published:
      'The protocols PBFT and Tendermint take the same three steps, while Raft saves one only by trusting that no node lies.',
    offline: (blocks: number) => `Fern and Wren go offline when ${blocks} blocks are final.`,
    noQuorum: (votes: number) => `The next block gets ${votes} votes, which are no quorum, so no commit vote follows.`,
    tentative: (blocks: number) =>
      `Building needs no quorum, so the three extend the chain by ${blocks} tentative blocks, but none of them becomes final.`,
    chain: (final: number, tentative: number) => `${final} final blocks, ${tentative} tentative`
  }
}
