/** Text for the lab's double-spend and selfish-mining screens. */
import { attackText } from './attacks.ts'

const { percent, number, rate, count } = attackText
const blocks = (n: number) => (n === 1 ? '1 block' : `${number(n)} blocks`)
const confirmations = (n: number) => (n === 1 ? '1 confirmation' : `${n} confirmations`)

export const attackScreenText = {
  longestChain: 'Longest chain',
  theLink: 'link',
  damagedLink: 'This link has a setting that is out of range or not a whole number, so that setting shows its default.',
  failed: (reason: string) => `The simulation failed: ${reason}`,
  reload: 'Reload the page',
  settings: 'Settings',
  simulating: 'Simulating…',
  time: 'Time',
  position: (step: number, steps: number, minutes: number) =>
    `Step ${number(step)} of ${number(steps)}, minute ${number(minutes)}`,
  milestones: 'Turning points',
  back: 'Previous step',
  forward: 'Next step',
  play: 'Play',
  replay: 'Replay',
  pause: 'Pause',
  progress: 'Progress of the measurement',
  stop: 'Stop',
  stopped: (seed: number) => `Seed ${seed}, stopped early`,
  newSeed: 'Measure again with another seed',
  seed: (seed: number) => `Seed ${seed}`,
  method: 'How this is measured',
  attacker: 'Attacker',
  honest: (node: number) => `Honest ${node}`,
  legend: {
    label: 'Legend',
    attacker: 'attacker',
    honest: 'honest miners',
    main: 'main chain',
    private: 'private',
    rival: 'competing branch',
    stale: 'stale: dropped'
  },
  latency: ([min, max]: readonly [number, number], intervalMs: number) =>
    `A block is found every ${intervalMs / 60_000} minutes on average and reaches the other nodes in ${min} to ${max}\u00A0ms. The theory assumes no delay. With a delay closer to the interval, honest miners would waste blocks on accidental forks, and the theory would no longer fit.`
}

export const doubleSpendText = {
  name: 'Double spend',
  heading: 'Can an attacker take a payment back?',
  lead: 'The attacker pays a merchant while it mines a private chain that spends the same coin elsewhere. If that chain gets longer than the public one, the payment disappears: a double spend.',
  power: 'Attacker’s hash power',
  powerHint: 'Its share of all mining, and so its chance of finding the next block.',
  depth: 'Confirmations that the merchant waits for',
  depthHint: 'The block with the payment counts as one, and each later block adds one.',
  sample: (attempt: number) => `Attempt ${number(attempt)}`,
  another: 'Another attempt',
  nextSuccess: 'Find a successful attempt',
  milestones: {
    paid: 'Payment',
    delivered: 'Merchant delivers',
    published: 'Chain published',
    reversed: 'Payment reversed',
    gaveUp: 'Attacker gives up'
  },
  payment: 'Payment',
  conflict: 'To itself',
  steps: {
    paid: 'The attacker pays the merchant.',
    paidNote: 'It has already mined one private block, which pays the same coin back to itself.',
    honestBlock: (depth: number) =>
      depth === 1
        ? 'An honest miner puts the payment in a block. It has 1 confirmation.'
        : `An honest miner adds a block. The payment has ${confirmations(depth)}.`,
    attackerBlock: 'The attacker adds a block to its private chain.',
    race: (honest: number, attacker: number) =>
      `The public chain has ${blocks(honest)} and the attacker’s has ${number(attacker)}.`,
    delivered: (depth: number) =>
      depth === 0
        ? 'The merchant delivers the goods without waiting for a block.'
        : `The merchant sees ${confirmations(depth)} and delivers the goods.`,
    published: 'The attacker’s chain is longer, so the attacker publishes it.',
    reversed: 'The payment is reversed. The attacker has the goods and the coin.',
    reversedNote: (dropped: number) =>
      dropped === 0
        ? 'The attacker’s block has spent the coin, so the payment can no longer enter the chain.'
        : `Honest nodes follow the longest chain, so they drop ${blocks(dropped)} and the payment with ${dropped === 1 ? 'it' : 'them'}. This is a reorganisation.`,
    gaveUp: (deficit: number) => `The attacker gives up, ${blocks(deficit)} behind. The payment stands.`
  },
  results: 'Many attempts',
  result: (depth: number, measured: { hits: number; total: number; rate: number }, exact: number) =>
    `At ${confirmations(depth)}, ${count(measured)} attempts succeeded: ${rate(measured.rate)}. The exact formula gives ${rate(exact)}.`,
  visibleBias: 'The points lie below the exact curve because the simulated attacker eventually gives up.',
  majority:
    'With half of the hash power or more, an attacker that never gives up always succeeds, however long the merchant waits. This is known as the 51\u00A0% attack.',
  model:
    'The attacker matches Rosenfeld’s model (2014): it mines one block before it pays, and its chain must become strictly longer.',
  approximation:
    'Section 11 of the Bitcoin paper has no head start but counts a tie as success, which is the same race. It assumes that honest blocks take exactly their average time. That overstates the risk at first and understates it after enough confirmations. The stronger the attacker, the later the curves cross.',
  giveUp: (deficit: number, bias: number) =>
    `After the merchant delivers, the attacker gives up once it is ${blocks(deficit)} behind. The formulas assume that it never does. Here, giving up lowers the success rate by ${bias < 0.001 ? 'less than 0.1' : `up to ${(100 * bias).toFixed(1)}`} percentage points.`,
  intervals: 'Each point has its own attempts. By chance, about 1 error bar in 20 misses the true rate.'
}

export const selfishMiningText = {
  name: 'Selfish mining',
  heading: 'Can a miner gain by hiding its blocks?',
  lead: 'A selfish miner keeps its blocks private and publishes them just in time to displace honest ones. Only blocks in the main chain, the longest one, earn a reward.',
  power: 'Selfish miner’s hash power',
  powerHint: 'Its share of all mining, and so its chance of finding the next block.',
  gamma: 'Honest miners on its side in a tie (γ)',
  gammaHint: 'The share of honest hash power that mines on its block when two chains are equally long.',
  sample: (run: number) => `Sample run ${number(run)}`,
  another: 'Another run',
  steps: {
    start: 'All miners start from the same block.',
    withheld: 'The selfish miner finds a block and keeps it private.',
    wonTie: 'The selfish miner finds the next block and publishes it, which wins the tie.',
    adopted: 'An honest miner finds a block. The selfish miner has no lead, so it follows.',
    tied: 'An honest miner draws level. The selfish miner publishes its block to force a tie.',
    overrode: 'The lead shrinks to one. The selfish miner publishes everything and displaces the honest branch.',
    matched: 'An honest miner finds a block. The selfish miner publishes just enough to match it.',
    lead: (hidden: number) => (hidden === 0 ? 'No block is private.' : `It has ${blocks(hidden)} in private.`),
    end: (kept: { hits: number; total: number }, found: { hits: number; total: number }) =>
      `In this run the selfish miner found ${count(found)} blocks, and has ${count(kept)} in the main chain.`
  },
  results: 'Many runs',
  result: (power: number, measured: { total: number; rate: number }, theory: number) =>
    `With ${percent(power)} of the hash power, the selfish miner got ${rate(measured.rate)} of ${blocks(measured.total)} in the main chain. The formula gives ${rate(theory)}.`,
  threshold: (threshold: number) =>
    threshold === 0
      ? 'At this γ it wins every tie, so any hash power gains a larger share than honest mining.'
      : `At this γ, selfish mining gains a larger share than honest mining above ${rate(threshold)} of the hash power. Below that it loses.`,
  model: 'The miner follows Eyal and Sirer’s strategy, and each run ends when no block is private or tied.',
  gammaIsFixed:
    'γ is fixed, not measured: in a tie, the simulation assigns that share of the honest hash power to the selfish miner’s block. In a real network it depends on whose block arrives first.',
  difficulty:
    'A larger share is not yet more income. Displaced blocks slow the chain down, so the miner can earn more per hour only after the difficulty adjusts. This model has no such adjustment.',
  intervals: 'The error bars come from the spread between runs. By chance, about 1 in 20 misses the true share.'
}
