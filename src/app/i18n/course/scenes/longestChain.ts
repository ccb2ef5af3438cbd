/** The sentences of the scenes that use the longest-chain model. */
import type { Tally } from '#shared/lab/longestChainAttacks'
import { plural } from '../../en.ts'

const share = (rate: number) => `${Math.round(100 * rate)}\u00A0%`
const count = (value: number) => value.toLocaleString('en-GB')
const list = (items: readonly string[]) => new Intl.ListFormat('en-GB').format(items)

export const miningText = {
  secret: 'The dashed block is secret',
  newBlocks: (blocks: number) => plural(blocks, 'new block'),
  blocks: (blocks: number) => plural(blocks, 'block'),
  share,
  searching: 'mining',
  racers: (percent: number) => [
    { name: 'Attacker', role: share(percent / 100) },
    { name: 'Honest', role: share(1 - percent / 100) }
  ]
}

export const longestChainScenes = {
  forks: {
    control: { label: 'Average time between blocks', options: { usual: '0.5 s', faster: '0.2 s', slower: '1 s' } },
    opening: 'Five honest miners each search for a block to put on top of the longest chain that they know.',
    found: (miner: string) => `${miner} finds block A and sends it to the others, which takes a moment.`,
    rival: (miner: string, ms: number) =>
      `${ms} ms later, before A has reached it, ${miner} finds a rival block B, and each miner keeps the one that it saw first.`,
    longer: (miner: string, parent: string) => `${miner} finds C on top of ${parent}, which makes that branch longer.`,
    undone: (miners: string, block: string) =>
      `The longer branch wins, so ${miners} must undo ${block}, which is now stale.`,
    rate: (ms: number, stale: number, mined: number) =>
      `A fork needs a second block while the first is still travelling, and with one every ${ms / 1000} s, ${share(stale / mined)} of ${mined} blocks become stale.`,
    harder: (ms: number) =>
      `The same five miners now find a block only about every ${ms / 1000} s, and messages are as fast as before.`,
    stillPossible: 'Two miners can still find blocks A and B at almost the same moment, so forks remain possible.',
    compared: (before: number, after: number) =>
      `With ten times as long between blocks, the stale share falls from ${share(before)} to ${share(after)}.`
  },
  partition: {
    control: { label: 'The protocol', options: { mining: 'Longest chain', voting: 'Quorum voting' } },
    rule: 'Longest chain: a block needs no votes',
    caption: 'Percentages are shares of the computing power',
    opening: (power: number) =>
      `The network has just split into two miners with ${share(power)} of the computing power, and three with the rest.`,
    alone: (miner: string) => `${miner} finds a block, which needs no votes, so its side accepts it without the other.`,
    grown: (two: number, three: number) =>
      `Each side’s chain grows with its computing power, by ${plural(two, 'block')} for the two miners and ${three} for the three.`,
    repaired: (miners: string) =>
      `The network is repaired, and ${miners} hear of a chain that is longer than their own.`,
    dropped: (blocks: number, confirmations: number) =>
      `Only length counts, so they switch and drop ${plural(blocks, 'block')} that had up to ${plural(confirmations, 'confirmation')}.`,
    summary: (blocks: number) => `Longest chain keeps going, and then undoes ${plural(blocks, 'block')}.`,
    voting: {
      rule: (quorum: number) => `Quorum voting: a block needs ${quorum} votes`,
      caption: 'Only final blocks join the chain',
      opening: (quorum: number) =>
        `The same five nodes are split in the same way, but now a block needs ${quorum} votes.`,
      short: (two: number, three: number) =>
        `One side collects ${two} votes and the other ${three}, so neither has a quorum.`,
      waiting: 'For as long as the partition lasts, no block becomes final on either side.',
      resumed: 'After the repair the votes get through and the chain grows again, without undoing any final block.',
      summary: 'Quorum voting waits, and undoes nothing.'
    }
  }
}

export const attackScenes = {
  confirmations: {
    control: { label: 'The attacker’s hash power', options: { usual: '30 %', weak: '10 %', strong: '45 %' } },
    confirmed: (blocks: number) => plural(blocks, 'confirmation'),
    legend: 'Block P pays a merchant. Block S takes the coin back.',
    givesUp: 'gives up',
    hasCoin: 'has the coin',
    opening: (percent: number) =>
      `An attacker with ${share(percent / 100)} of the hash power has mined a secret block S, which pays a coin back to itself.`,
    paid: 'The attacker’s secret block S spends a coin, but it also pays a merchant with it, and the honest miners put that payment in block P.',
    delivered: (confirmations: number, secret: number) =>
      `The merchant delivers when P has ${confirmations} confirmations, and by then the secret branch has ${plural(secret, 'block')}.`,
    gaveUp: (secret: number, honest: number) =>
      `The attacker is ${honest - secret} blocks behind with little hope of catching up, so it gives up and the payment stands.`,
    ahead: (secret: number, honest: number) =>
      `The attacker keeps mining while it has any real chance, gets ahead by ${secret} blocks to ${honest}, and publishes its branch.`,
    undone: 'The honest miners switch to the longer branch, so P is undone and the attacker has both goods and coin.',
    rate: (percent: number, { hits, total }: Tally) =>
      `With ${share(percent / 100)} it is the slower side and needs luck, though it must lead only once: it succeeds in ${hits} of ${total} attempts.`,
    byDepth: (risks: readonly (readonly [depth: number, rate: number])[]) => {
      const depths = list(risks.map(([depth]) => String(depth)))
      return risks.every(([, rate]) => rate === 1)
        ? `Against a majority, waiting does not help: with ${depths} confirmations alike, every attack succeeds.`
        : `Waiting longer helps: ${depths} confirmations let ${list(risks.map(([, rate]) => share(rate)))} of the attacks succeed.`
    }
  },
  selfish: {
    control: { label: 'The attacker’s hash power', options: { usual: '40 %', weak: '25 %' } },
    legend: 'Each block that stays on the chain earns a reward.',
    tieLegend: 'In a tie, the honest miners stay on their own block.',
    rewards: (blocks: number) => plural(blocks, 'reward'),
    secret: (blocks: number) => `${blocks} secret`,
    opening: (percent: number) =>
      `A selfish attacker has ${share(percent / 100)} of the hash power, and each block that stays on the chain earns a reward.`,
    hidden: (blocks: number) =>
      `The attacker keeps ${blocks} blocks secret, so the honest miners build their next block on an old one.`,
    overrode: (blocks: number) => `It then publishes its ${blocks}, and the longer branch makes their block stale.`,
    lostTie:
      'A single secret block only ties, and whoever finds the next block wins: this time the honest miners do, so its block is lost.',
    total: (own: number, all: number, { hits, total }: Tally) =>
      `By the end of this run it has found ${own} of ${all} blocks, and earned ${hits} of the ${total} rewards.`,
    rate: (percent: number, { hits, total }: Tally) =>
      `Over ${count(total)} blocks its ${share(percent / 100)} of the power earns ${share(hits / total)} of the rewards, because it wastes ${hits / total > percent / 100 ? 'more of the honest miners’ work than of its own' : 'too many of its own blocks in ties'}.`,
    limit: (shares: readonly { power: number; rewards: number }[]) =>
      `While honest miners stay on their branch in a tie, this pays only above a third of the power: ${list(shares.map(({ power, rewards }) => `${share(power)} earns ${share(rewards)}`))}.`,
    connected: {
      tiedLegend: 'A tie, but the attacker’s block reaches all miners first.',
      wonLegend: 'Miners build on the block that reached them first.',
      opening: (percent: number) =>
        `A well-connected attacker with ${share(percent / 100)} of the hash power has found a block, and keeps it secret.`,
      tied: 'As soon as the honest miners find a block, it publishes its own, and the branches are equally long.',
      wonTie: 'The honest miners build on the attacker’s block, so it wins the tie and their own block becomes stale.'
    }
  }
}
