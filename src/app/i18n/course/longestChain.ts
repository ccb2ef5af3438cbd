/** Part 5 of the course: longest-chain consensus. */
import type { LessonText } from './lessonText.ts'

export const longestChainText = {
  forks: {
    prediction: {
      setup:
        'This protocol has no votes. Five miners search for a block with a rare hash, and one of them succeeds about every half second, at random. Each miner builds on the longest chain that it knows. All are honest, no message is lost, and a message takes 30 to 120 ms.',
      question: 'Does a miner ever have to undo a block that it has accepted?',
      answers: {
        never: 'No, not without a fault',
        sometimes: 'Yes, now and then',
        split: 'No, but the miners end up on separate chains'
      },
      expected: 'sometimes',
      reason:
        'Sometimes a miner finds a block while another block for the same height is still on its way. Both are valid. A later block makes one branch longer, and the miners on the other branch switch.'
    },
    explanation: [
      'This is longest-chain consensus, also called Nakamoto consensus. Its fork-choice rule takes the place of voting: a miner supports a block by building on it. No miner needs to know who the others are, or how many.',
      'In exchange, no block is ever final, so forks are routine here and soon end. A switch to another branch is a reorganisation, and the abandoned blocks are stale. A block only becomes harder to replace with each block on top of it, so recipients wait for several confirmations.'
    ],
    terms: ['longest-chain', 'proof-of-work', 'fork-choice', 'reorganisation', 'stale-block'],
    transfer: {
      setup:
        'The puzzle is made ten times harder, so a block is found about every five seconds. The network is unchanged.',
      question: 'What happens to the share of blocks that become stale?',
      answers: {
        same: 'It stays about the same',
        tenth: 'It becomes about ten times smaller',
        none: 'It falls to zero'
      },
      expected: 'tenth',
      reason:
        'A fork needs a second block while the first is in transit. That window is now a tenth as large a part of the interval. Blocks come at random times, so it never closes completely.',
      moment: 'See one of the remaining forks'
    },
    inPractice:
      'Bitcoin aims at one block every ten minutes, while a block reaches most miners within seconds, so stale blocks are rare. It adjusts the puzzle every 2,016 blocks to keep that pace, and compares chains by total work rather than by length. The two are the same here, because this puzzle never changes.',
    forPapers: [
      'A Bitcoin block starts with a short header: the previous block’s hash, a hash of the transactions, and a counter called the nonce, which the miner varies until the header’s hash is small enough. Changing an old block changes its hash, so every later block would have to be mined again. Each block also pays its miner new coins.',
      'Bitcoin has no account balances. A transaction spends the outputs of earlier transactions and creates new ones, so a double spend is two transactions that spend the same output.'
    ],
    sources: ['bitcoin', 'propagation'],
    teacher: {
      goal: 'explain why honest miners fork, and how the block interval controls that.',
      misconception:
        'Students picture mining as a task that is nearly finished after ten minutes. Each attempt is independent, so the next block is never “due”.',
      activity:
        'Five students roll two dice repeatedly. On a double six, a student walks to the board and draws a block on the longest chain as it was when they stood up. Repeat with any double.',
      discussion: [
        'Why not make Bitcoin a hundred times faster by shortening the interval?',
        'Many honest blocks would become stale. Honest work would be wasted on rival branches, while an attacker who builds a single chain wastes none.'
      ]
    }
  },
  'longest-chain-partition': {
    prediction: {
      setup:
        'Five nodes split into two and three for twenty seconds, and then reconnect. You will see this partition twice: first among miners, and then under BFT voting, where a block needs a quorum.',
      question: 'What does longest chain do?',
      answers: {
        drops: 'Both sides continue, and one side’s blocks are dropped afterwards',
        halts: 'It also waits for the network to be repaired',
        merges: 'Both sides continue, and their blocks are merged afterwards'
      },
      expected: 'drops',
      reason:
        'A miner needs no other node in order to make a block, so both sides grow. When they reconnect, the longer chain wins. The other side’s blocks are undone, however many confirmations they had.'
    },
    explanation: [
      'These are the two choices of the CAP theorem. BFT keeps safety and suspends liveness. Longest chain stays available and gives up safety: it told the users on one side that their payments were confirmed, and then withdrew that.',
      'The difference comes from counting. BFT knows how many validators exist, so it notices when too many are missing. Longest chain cannot tell a partition from miners that have quit, and it must keep going when miners quit.'
    ],
    terms: ['partition', 'cap-theorem', 'reorganisation', 'confirmation-depth'],
    transfer: {
      setup: 'The partition is the same, but the two nodes on the small side now have 76 % of the computing power.',
      question: 'Whose blocks survive the reconnection in this run?',
      answers: {
        three: 'Those of the three nodes',
        two: 'Those of the two nodes',
        both: 'Each node keeps its own side’s blocks'
      },
      expected: 'two',
      reason:
        'Longest chain never counts nodes. The side with more hash power usually builds the longer chain, and the longer the partition lasts, the more certain that is.',
      moment: 'See three nodes give way to two'
    },
    inPractice:
      'In March 2013, two versions of Bitcoin’s software disagreed about one block and built separate chains for hours. Miners coordinated to abandon one of them, and at least one large payment was spent twice. Transactions from dropped blocks can be included again, unless the surviving chain has spent the same coins.',
    sources: ['cap', 'ebbAndFlow'],
    teacher: {
      goal: 'compare what the two families guarantee during a partition.',
      misconception:
        'Students expect the branches to be merged, as in version control. They may contain conflicting payments, so only one branch can count.',
      activity:
        'Each half of the class extends its own chain on paper, adding a block for every six that is rolled. After two minutes, compare the lengths and tear up the shorter chain. Ask who had been paid in it.',
      discussion: [
        'Could a merchant on the small side have noticed the danger?',
        'Blocks arrive more slowly than usual, which is a statistical hint. It takes many blocks to tell that from bad luck.'
      ]
    }
  },
  confirmations: {
    prediction: {
      setup:
        'An attacker with 30 % of the hash power mines one block in secret, which pays a coin back to itself. It then pays a merchant with the same coin, and keeps extending its secret branch. The merchant delivers once the payment has six confirmations. If the secret branch is ever longer after that, the attacker publishes it and the payment is undone.',
      question: 'How often does the attack succeed?',
      answers: {
        never: 'Never',
        rarely: 'Less than once in a hundred attempts',
        sixth: 'About once in six attempts',
        most: 'In most attempts'
      },
      expected: 'sixth',
      reason:
        'The honest miners are faster only on average. Over a handful of blocks, a 30 % miner is often lucky enough to keep up.'
    },
    explanation: [
      'The race is a random walk that drifts against the attacker. Each further confirmation cuts its chance by roughly a constant factor, so the risk falls exponentially but never reaches zero. This is probabilistic finality: the recipient chooses how much risk to accept.',
      'Two formulas predict the risk, and the lab’s page on double spending shows both. Section 11 of the Bitcoin paper assumes that the honest blocks take exactly their average time, which is an approximation. Rosenfeld’s formula allows for their randomness too.'
    ],
    terms: ['double-spend', 'hash-power', 'confirmation-depth', 'probabilistic-finality', 'majority-attack'],
    transfer: {
      setup:
        'The attacker rents more machines, and now has 55 % of the hash power. The merchant waits for ten confirmations.',
      question: 'How often does the attack succeed now?',
      answers: {
        rarely: 'Rarely',
        half: 'In about 55 % of attempts',
        always: 'Practically always'
      },
      expected: 'always',
      reason:
        'The walk now drifts in the attacker’s favour, so it overtakes the honest chain sooner or later. Waiting only makes the attack take longer. This is the 51 % attack.',
      moment: 'Step through a majority attack'
    },
    inPractice:
      'With Bitcoin’s customary six confirmations, about an hour, this attack succeeds less than once in a thousand attempts if the attacker has a tenth of the hash power. Smaller proof-of-work chains, including Ethereum Classic, have suffered real majority attacks. A BFT block needs no confirmations, as long as fewer than a third of the validators are Byzantine.',
    forPapers: [
      'Section 11 starts from the gambler’s ruin problem. If the attacker finds the next block with probability q and the honest miners with a larger probability p, its chance of ever making up z blocks is (q/p) to the power z. The paper then averages this over how far the attacker has got when the merchant delivers. Its text has the merchant wait for z blocks after the payment’s block, whereas confirmations include that block.'
    ],
    sources: ['bitcoin', 'doubleSpending'],
    teacher: {
      goal: 'choose a number of confirmations for a given attacker and an acceptable risk.',
      misconception:
        'Students treat 51 % as a wall, with safety below it. A minority succeeds with some probability. Even a majority cannot forge signatures; it can undo recent payments and censor new ones.',
      activity:
        'Pairs race with one die: the attacker gains a block on 1 or 2, and the honest miners on 3 to 6. The attacker starts one block ahead. Count how many attackers lead at some point after the third honest block. An attacker that falls five blocks behind gives up.',
      discussion: [
        'Should a café wait for six confirmations?',
        'Probably not. Undoing even one confirmation costs far more than a coffee, although an unconfirmed payment is cheap to replace. The right depth depends on the amount at stake.'
      ]
    }
  },
  'selfish-mining': {
    prediction: {
      setup:
        'Each block on the chain earns a reward. A selfish miner with 40 % of the hash power keeps its blocks secret, and publishes them only when the honest chain is about to catch up. When the two branches are equally long, the honest miners stay on their own branch.',
      question: 'What share of the chain’s blocks does the selfish miner get?',
      answers: { less: 'Less than 40 %', same: 'About 40 %', more: 'Clearly more than 40 %' },
      expected: 'more',
      reason:
        'It does not find blocks any faster. But while it has a secret lead, the honest miners work on a branch that it can replace. They lose more blocks than it does.'
    },
    explanation: [
      'Eyal and Sirer described this strategy in 2013. Hiding a block is a gamble: if the honest miners draw level, the secret block may be lost. The strategy breaks no validity rule, and it shows that following the protocol is not always the most profitable choice, even for a minority.',
      'A larger share becomes a larger income only after the puzzle’s difficulty adjusts to the slower chain. The wider lesson is that “most participants are honest” is an assumption, and a protocol with rewards has to give them a reason to stay honest.'
    ],
    terms: ['selfish-mining', 'stale-block', 'fairness'],
    transfer: {
      setup:
        'A miner with 20 % loses by this strategy if the honest miners stay on their own branch in a tie. But this one is so well connected that, whenever the branches are equally long, every honest miner receives its block first and builds on it (the lab calls this γ = 100 %).',
      question: 'What share of the chain’s blocks does it get?',
      answers: { less: 'Still less than 20 %', same: 'Exactly its 20 %', more: 'More than 20 %' },
      expected: 'more',
      reason:
        'The only risk of hiding a block was losing a tie, and this miner wins every tie. It keeps all of its blocks and makes some honest ones stale, so the strategy pays at any size.',
      moment: 'Step through the well-connected miner’s run'
    },
    inPractice:
      'A real miner is somewhere between these cases. Selfish mining pays above a third of the hash power if no honest miner builds on its block in a tie, and above a quarter if half of the honest hash power does. Proof-of-stake chains have related problems, such as proposers that delay their blocks to collect more fees.',
    sources: ['selfishMining'],
    teacher: {
      goal: 'explain how withholding blocks raises a miner’s share, and what decides whether it pays.',
      misconception:
        'Students think that the selfish miner finds more blocks. It finds the same number, and makes the others’ blocks count less often.',
      activity:
        'Play on the board with coloured cards. The attacker holds two secret blocks, and the honest miners find one. Ask the class for the attacker’s best move, and count each side’s rewards.',
      discussion: [
        'Why might a large miner not do this?',
        'A rise in stale blocks is visible to all, and could lower the value of the coins and the hardware that the miner owns.'
      ]
    }
  }
} satisfies Record<string, LessonText>
