/** The words inside the drawings of part 5, and the sentences of its activities. */
import { plural } from '../../en.ts'

const count = (value: number | string) => value.toLocaleString('en-GB')
const share = (rate: number) => `${Math.round(100 * rate)}\u00A0%`

export const pictureText = {
  mining: {
    attacker: 'Attacker',
    honest: 'Honest',
    power: 'Its share of the hash power',
    rewards: (blocks: number) => `Its share of ${count(blocks)} rewards, from many runs`,
    found: (blocks: number, rewards: number) =>
      `found ${plural(blocks, 'block')} in this run, and lost ${blocks - rewards}`,
    stale: (stale: number, mined: number) => `${stale} of ${mined} blocks became stale`,
    succeeded: (hits: number, attempts: number) => `${hits} of ${attempts} attacks succeeded`,
    staleShares: 'The time between blocks',
    areStale: 'of blocks are stale',
    interval: (ms: number) => `A block every ${ms / 1000} s`,
    slower: (ms: number, before: number) => `A block every ${ms / 1000} s, instead of ${before / 1000} s`,
    travelling: 'A is on its way',
    tie: 'two rival blocks',
    risk: 'How long the merchant waits',
    succeed: 'of attacks succeed',
    waitingFor: (confirmations: number) => plural(confirmations, 'confirmation'),
    longest: 'longest chain',
    shorter: 'stale',
    again: 'Start again',
    extend: (branch: string) => `Mine a block on branch ${branch}`,
    forkTask: 'You find the next blocks. Tap + to mine one. Block A is on the longest chain: can you undo it?',
    forkOutcome: (winner: string | null, undone: number) => {
      if (winner === null) return 'The branches are equally long, so neither wins until the next block.'
      return undone > 0
        ? `Branch ${winner} is now longer, so the miners switch and undo ${plural(undone, 'block')}.`
        : `Branch ${winner} is ahead. Each further block makes it harder to undo, but never impossible.`
    },
    reconnect: 'Reconnect',
    mineOn: (miners: number) => `Mine a block on the side of ${miners}`,
    splitTask: 'Tap + to mine on either side, and then reconnect. Can the two miners undo the blocks of the three?',
    splitGrowing: (two: number, three: number) =>
      `The two have ${plural(two, 'block')} and the three have ${three}. Each side thinks that its own are confirmed.`,
    splitOutcome: (losers: number, dropped: number) =>
      `Only length counts, not the number of nodes: the ${losers} miners drop ${plural(dropped, 'block')}.`
  },
  payoffs: {
    title: 'If honest miners keep their block in a tie',
    condition: 'hiding pays only above a third of the power',
    threshold: 'a third of the hash power',
    power: (power: number) => `${share(power)} of power`,
    rewards: (rewards: number) => `${share(rewards)} rewards`,
    gains: 'hiding pays',
    loses: 'hiding loses'
  },
  protocols: {
    keepsGoing: 'both sides keep going',
    waits: 'both sides wait',
    undone: (blocks: number) => (blocks === 0 ? 'nothing undone' : `${plural(blocks, 'block')} undone`)
  }
}
