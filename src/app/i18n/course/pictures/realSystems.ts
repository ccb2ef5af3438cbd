/** The words inside the drawings of part 6, and the sentences of its activities. */
import { plural } from '../../en.ts'

const count = (value: number | string) => value.toLocaleString('en-GB')

export const pictureText = {
  merkle: {
    phone: 'Phone',
    knows: 'knows',
    root: 'root',
    toRoot: 'up to the root',
    server: 'Server',
    noProof: 'Without a proof',
    holds: (accounts: number) => `has ${count(accounts)} accounts`,
    noRoom: 'has no room for them',
    cannotTell: 'the phone cannot tell that this is a lie',
    sent: 'server’s proof',
    wrong: 'changed by a lie',
    caught: 'lie rejected',
    computed: 'phone computes',
    accepts: 'accepts',
    rejects: 'rejects',
    onServer: (accounts: number) => `${count(accounts)} accounts on the server`,
    accounts: (accounts: number) => plural(accounts, 'account'),
    hashesSent: (hashes: number) => `${hashes} hashes sent`,
    balance: (coins: number | string) => `Alice: ${count(coins)}`,
    task: 'You are a lying server with eight accounts. Tap a balance to change it. Can you keep the root that the phone knows?',
    change: (account: number, coins: number) => `Account ${account} has ${coins} coins. Change it`,
    outcome: (isRejected: boolean) =>
      isRejected
        ? 'Each hash above a changed balance changes too, up to the root, so the phone notices. Tap it again to undo the lie.'
        : 'All balances are true again, and only these give the root that the phone knows.'
  },
  recovery: {
    server: 'server',
    sheets: {
      checkpoint: ['Server’s checkpoint', 'removes the five'],
      rule: ['Rule: remove nobody', 'without their consent']
    } as const,
    noFork: 'no fork',
    missed: 'missed blocks',
    finalBlocks: (blocks: number) => plural(blocks, 'final block'),
    shared: 'before the split'
  },
  delays: {
    usual: 'Usual network',
    slower: (ms: number) => `Each message ${ms} ms slower`,
    hops: { block: 'block', vote: 'votes', final: 'commit votes' },
    ms: (ms: number) => `${ms} ms`,
    gains: {
      block: ['every node', 'can check it'],
      vote: ['a lying leader', 'cannot get two', 'blocks through'],
      final: ['no later leader', 'can replace it']
    },
    onlyMoth: 'All five vote, but only Moth’s votes are drawn.',
    liars: { heading: 'If nodes may lie: 3 delays', names: 'this run, and the protocols PBFT and Tendermint' },
    trusting: { heading: 'If nodes only crash: 2 delays', names: 'the protocol Raft' },
    skipped: 'skipped',
    replies: 'replies',
    risk: 'faster, but one liar can fork the chain'
  }
}
