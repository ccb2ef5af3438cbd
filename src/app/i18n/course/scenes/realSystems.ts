/** The sentences of the scenes of part 6. */
const count = (value: number) => value.toLocaleString('en-GB')

export const realSystemsScenes = {
  'light-clients': {
    control: { label: 'Accounts in the ledger', options: { large: '1,024', medium: '64', small: '8' } },
    realProof: 'See a real proof of an account',
    opening: (accounts: number) =>
      `The server has all ${count(accounts)} accounts, while the phone knows only their root and asks for Alice’s balance.`,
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
    control: { label: 'After a long pause, the server', options: { written: 'Carries on', sound: 'Keeps waiting' } },
    opening: (quorum: number) =>
      `The server, Moth, is cut off together with Fern, and ${quorum} of the 7 votes are a quorum.`,
    five: 'The other five are a quorum, so they finalise block A.',
    two: (votes: number) =>
      `The server’s side has only ${votes} votes for block B, and cannot tell whether the five have left or are cut off.`,
    checkpoint: 'After a long pause, the server signs a checkpoint that removes the five from the validators.',
    fork: 'The checkpoint declares B final, although A is final already: the chain has forked.',
    waiting: (blocks: number) =>
      `The five finalise ${blocks} blocks and the two none, so the two are behind, but have nothing to undo.`
  },
  'real-protocols': {
    control: { label: 'The network', options: { slower: '+100 ms', slowest: '+250 ms', offline: 'Three nodes off' } },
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
      'PBFT and Tendermint take the same three steps under other names, while Raft, which trusts its leader, takes two.',
    offline: 'Otter proposes the best block while three of the five nodes are off.',
    reached: 'The block reaches only Moth.',
    noQuorum: (votes: number) => `It gets ${votes} votes, which are no quorum, so no commit vote follows.`,
    tentative: (blocks: number) =>
      `Building needs no quorum, so after a wait the two add ${blocks} tentative blocks, but none of them becomes final.`,
    chains: (tentative: number) => [`${tentative} tentative`, 'none final']
  }
}
