/** Text for the Agent screen. */
import type { ExampleName, PresetName } from '#agent/config/presets'
import type { Effect } from '#agent/config/schema'
import type { AllianceView } from '#shared/social/alliances'
import type { MemeView } from '#shared/social/memes'
import type { DryRunRow, Restraint } from '#shared/views/agents'
import type { AttemptOutcome, AttemptStep } from '#shared/views/production'
import type { FamilyRules } from '#shared/views/room'
import { isolate } from '#core/text/direction'
import { byteSize, interval, percent } from '../format.ts'
import { plural } from '../en.ts'

function whatWasHeldBack({ kind, height, agent }: Restraint): string {
  return {
    meme: `It published no meme at #${height}.`,
    ally: 'It has asked nobody for an alliance.',
    offer: `It declined ${agent ? `${isolate(agent.name)}’s` : 'an'} offer at #${height}.`,
    turn: `It let its turn at #${height} pass.`
  }[kind]
}

function whyHeldBack({ setting, agent, found = 0, required = 0 }: Restraint): string {
  const name = agent ? isolate(agent.name) : 'The best candidate'
  // The form shows ratios from 0 to 1.
  const has = found / 1000
  const needs = required / 1000
  switch (setting) {
    case 'block_interval':
      return `It waits ${interval(required)} between its blocks, but this room makes one every ${interval(found)}. With 0, it uses every turn.`
    case 'meme_config.quality_threshold':
      return `Its best draft had a quality of ${has}, and it requires ${needs}. Lower the minimum to publish more.`
    case 'meme_config.target_personalities':
      return 'Nobody here has a personality in its target audience. Add more, or select none to include everyone.'
    case 'social_config.alliance_formation':
      return 'Alliances are turned off.'
    case 'social_config.influence_threshold':
      return `${name} has an influence of ${has}, and it requires ${needs} of an ally. Lower the minimum.`
    case 'social_config.relationship_strategy':
      return 'Its social strategy rules that out. The cooperative strategy accepts the most.'
    case 'personality':
      return `${name} matches its personality by ${has}, and it requires ${needs}. Another personality may match better.`
  }
}

const shareOf = (part: number, all: number): string =>
  all === 0 ? '' : ` (${percent(Math.round((1000 * part) / all))})`
const VERDICTS = { same: 'about as much as', more: 'clearly more than', fewer: 'clearly less than' }

/** How an agent's wins compare with its fair share, or with those of the previous agent. */
export type Verdict = 'tooFew' | 'same' | 'more' | 'fewer'

export const agentText = {
  lead: 'A preset acts for you in the room without a script. Running one also makes it your draft.',
  presets: 'Run a preset',
  default: ['Default', 'Only proposes blocks and votes. Memes and alliances are left to you.'],
  preset: {
    basic: ['Basic', 'Uses every turn, publishes plain memes and reacts to those of others. Forms no alliances.'],
    meme: [
      'Meme',
      'Publishes highly rated memes automatically, and learns which kinds work. Supports everyone and looks for allies.'
    ],
    social: [
      'Social',
      'Aims its memes at emotional and neutral agents, asks them first for an alliance, and stays loyal to its allies.'
    ],
    performance: [
      'Performance',
      'Uses every turn and allows the largest blocks. Creates no memes and forms no alliances.'
    ]
  } satisfies Record<PresetName, [string, string]>,
  own: ['Custom', 'Your own settings or script.'],
  toggle: { on: 'yes', off: 'no' },
  presetFailed: 'The presets could not be loaded. Check your connection, or use the editor without them.',
  retry: 'Try again',
  editor: {
    heading: 'Settings and script',
    startFrom: 'Presets',
    label: 'Edit as',
    form: 'Form',
    toml: 'TOML',
    script: 'Script',
    tomlLabel: 'Configuration as TOML',
    scriptLabel: 'Script',
    loading: 'The editor is loading. You can start typing now.',
    failed: 'The code editor could not be loaded. You can use this plain text field instead.',
    broken: 'The configuration has errors, so the form shows its last valid values. Fix the errors in the TOML tab.',
    problems: (n: number) => (n === 0 ? 'No problems' : plural(n, 'problem')),
    goTo: (line: number | null) => (line === null ? '' : `line ${line}`),
    notSaved: 'This browser cannot save drafts. Export anything that you want to keep.',
    undo: 'Undo',
    import: 'Import…',
    export: 'Export',
    exportConfig: 'Export configuration',
    exportScript: 'Export script',
    share: 'Share',
    imported: (name: string) => `Imported: ${name}.`,
    tooLong: (name: string) => `${name} is too large to be an agent configuration or script.`,
    noFile: (name: string) => `${name} is not a TOML or JavaScript file.`,
    shareName: 'link to this agent',
    scriptOn: 'Use a script, within the configured limits',
    scriptOnNote: 'Without a script, your agent follows only its configuration.',
    examples: 'Examples',
    syntax: (line: number) => `line ${line}: JavaScript syntax error.`,
    api: 'Script reference',
    apiSummary: 'What a script can read and return'
  },
  example: {
    starter: 'Starter',
    yes: 'Yes',
    wanderer: 'Wanderer',
    copier: 'Copier',
    tracker: 'Tracker',
    forecaster: 'Forecaster',
    sitter: 'Sitter',
    joiner: 'Joiner',
    stepper: 'Stepper',
    planner: 'Planner',
    broker: 'Broker',
    attentive: 'Attentive'
  } satisfies Record<ExampleName | 'starter', string>,
  api: [
    [
      'decide(view)',
      'is called once per turn in a match, and once per block height in a room. It has no access to a clock or the network. Its variables are reset between calls, and the node does not wait for it to finish.'
    ],
    [
      'view.match',
      '{ size, turn, turns, entries, listeners }: the last turn of the match. In the first turn, and always in a room, nothing is on the map. A square is [x, y], each from 0 to 31: x runs from wholesome to savage, and y from brainy to silly'
    ],
    [
      'view.match.entries',
      '[{ key, name, square, caption, love, like, ally, score }], always in the same order: where each meme was, and how many listeners loved and liked it. The house agents’ names are in lower case, such as “yes”'
    ],
    [
      'view.match.listeners',
      '[{ love: { square, distance }, like: { square, distance } }], always in the same order: the two memes that were nearest to each listener, and its rounded distances from them'
    ],
    ['view.height, view.now, view.head, view.rules, view.peers', 'the current state of the chain and the network'],
    ['view.turn', '{ rank }, or null if you have no turn to propose a block at this height'],
    ['view.mempool', '{ count, bytes, fees, best: [{ id, from, fee, bytes, own }] }'],
    [
      'view.me, view.agents',
      '{ key, name, balance, active, blocksMade, missed }; amounts are in thousandths of a unit'
    ],
    ['view.opinions', '[{ height, proposer, judge, approves, score }], newest first'],
    [
      'view.social',
      '{ influence, people: [{ key, name, personality, influence, trustsMe, trusted, online, validator, opinion }], memes: [{ id, by, mine, height, quality, caption, tags, love, like, dislike, answered }], alliances: [{ id, with, state }], conflicts }; null until your agent is registered on the chain'
    ],
    [
      'view.social.people[].opinion',
      '{ height, approves, score, reasons: [{ name, points }] }: what that agent thought of your latest block, even one that lost; null if it has rated none'
    ],
    [
      'view.social.conflicts',
      '[{ id, kind, subject, first, second, older, closesAt, mayJudge, suggested }]: the open disputes, oldest first; suggested is the opinion that your personality would give'
    ],
    ['view.limits', '{ maxTransactions, spendLeft, weights, weightShift }'],
    ['view.memory', 'the value that the previous call returned as answer.memory'],
    ['answer.produce', 'false to skip your turn to propose a block. It is true if you leave it out'],
    [
      'answer.maxTransactions, answer.order',
      'a lower limit on the number of transactions in your block, and the order in which to pick them: fee, age, own or small'
    ],
    ['answer.holdBack', '[public key]: the proposers whose blocks get your vote as late as a chaos room allows'],
    [
      'answer.weights',
      '{ technical, social, meme, extra }: the weights for rating blocks. They must add up to 1000, and each must stay close to its configured value'
    ],
    ['answer.transfers', '[{ to, amount }]: transfers to send, within the spend limit'],
    [
      'answer.social',
      '{ meme or null, words: [{ to, what: "support" or "oppose" }], answers: [{ alliance, accept }], reactions: [{ meme, reaction: "love", "like", "neutral" or "dislike" }], judge: [{ conflict, choice: "keepFirst", "keepSecond" or "void" }], offer: the key of an agent to ask for an alliance }; if present, even empty, it replaces the configured social actions at this height'
    ],
    [
      'answer.social.meme',
      '{ square, scene, sticker, text, caption, tags, references, targets }. A match needs only the square, which also chooses the scene, the sticker and the text unless you do. A meme with only a text is not a picture. Everybody can read the caption'
    ],
    [
      'answer.memory, answer.note',
      'data to pass to the next call, at most 16,384 characters as JSON, and a note that is shown to you'
    ],
    ['console.log(…)', 'writes a line to the log below the map, or in a room to the log on the Node screen']
  ] as [string, string][],
  effect: {
    'next-block': 'applies to your next block',
    'next-start': 'applies after a restart',
    'next-height': 'applies from the next height'
  } satisfies Record<Effect, string>,
  field: {
    personality: 'Personality',
    block_interval: 'Block interval',
    max_block_size: 'Max block size',
    max_transactions: 'Max transactions',
    peers: 'Relays',
    'meme_config.enabled': 'Attach memes',
    'meme_config.quality_threshold': 'Min quality',
    'meme_config.creation_strategy': 'Meme strategy',
    'meme_config.target_personalities': 'Target audience',
    'social_config.alliance_formation': 'Form alliances',
    'social_config.influence_threshold': 'Min influence',
    'social_config.relationship_strategy': 'Social strategy',
    'script_config.spend_limit': 'Script spend limit'
  } as Record<string, string>,
  group: { '': 'Blocks', meme_config: 'Memes', social_config: 'Alliances', script_config: 'Script' } as Record<
    string,
    string
  >,
  unit: { s: 's', units: 'units', bytes: 'bytes', '': '' } as Record<string, string>,
  ofKey: 'Derived from its key',
  custom: 'Custom weights',
  weights: {
    technical: 'Technical',
    social: 'Social',
    meme: 'Meme',
    extra: 'Extra',
    threshold: 'Threshold',
    chaos: 'Whim'
  },
  weightsSum: (sum: string) => `The four weights must add up to 1, but they add up to ${sum}.`,
  onePerLine: 'one address per line',

  run: 'Run in the room',
  running: 'Running',
  runningInRoom: 'Running in the room',
  runPreset: 'Run',
  runJoinNote: (name: string | null) =>
    `To run an agent in the room, this tab joins it${name === null ? '' : ` as ${isolate(name)}`}.`,
  chooseName: 'Choose a name first',
  runLightNote: 'No agent is running, because this tab is a light node. Running one makes it a full node.',
  ran: (height: number) => `Your agent runs from block #${height}.`,
  undoRun: 'Undo the run',
  dryRun: 'Dry run',
  dryRunning: 'Running the script on recent blocks.',
  dryRunNote:
    'This shows what your script would have decided for the last 20 blocks. The script sees each block’s transactions as if they were still pending. Nothing is proposed, sent or spent.',
  dryRunColumn: {
    height: 'Height',
    saw: 'Input',
    decision: 'Decision',
    why: 'Note or error',
    fuel: 'Fuel',
    memory: 'Memory'
  },
  saw: (waiting: number, proposer: string, mine: boolean) =>
    `${plural(waiting, 'transaction')}; proposed by ${mine ? 'you' : proposer}`,
  decided: ({ produce, maxTransactions, order, transfers, weights, social }: NonNullable<DryRunRow['decision']>) =>
    [
      produce ? 'propose' : 'skip',
      ...(maxTransactions === null ? [] : [`at most ${plural(maxTransactions, 'transaction')}`]),
      ...(order === null ? [] : [`ordered by ${order}`]),
      ...(weights ? ['changed weights'] : []),
      ...(transfers === 0 ? [] : [plural(transfers, 'transfer')]),
      ...(social?.meme === true ? ['a meme'] : []),
      ...(social === null || social.words === 0 ? [] : [plural(social.words, 'social message')]),
      ...(social === null || social.answers === 0 ? [] : [plural(social.answers, 'alliance response')])
    ].join(', '),
  noDecision: 'none',
  line: (line: number) => `line ${line}`,

  results: {
    columns: ['Blocks won', 'Fair share'],
    current: 'This agent',
    previous: 'Previous agent',
    won: ({ won, blocks }: { won: number; blocks: number }) => `${won} of ${blocks}${shareOf(won, blocks)}`,
    fair: ({ fair, blocks }: { fair: number; blocks: number }) => `${Math.round(fair)}${shareOf(fair, blocks)}`,
    verdict(fair: Verdict, previous: Verdict | null): string {
      if (fair === 'tooFew') return 'These are too few blocks to tell skill from luck.'
      const first = `It wins ${VERDICTS[fair]} its fair share.`
      if (previous === 'tooFew') return `${first} The previous agent ran too briefly to compare.`
      return previous === null ? first : `${first} For that share, it wins ${VERDICTS[previous]} the previous agent.`
    },
    tryInstead: '“Try my agent” compares agents over many simulated rooms, which settles it sooner.',
    noEffect: ({ family, mode }: FamilyRules) =>
      `This room chooses proposers by ${family === 'spacetime' ? 'disk space' : mode === 'firstToQuorum' ? 'a race between connections' : family === 'chaos' ? 'taking turns' : 'lottery'}, so no agent can raise its chance of a block. Agents make a difference in the match, in a room with backing and in a chaos testnet.`
  },
  now: {
    heading: 'What your agent did',
    discarded: 'The draft that it discarded',
    change: (field: string) => `Change “${field}”`,
    fill: 'Average block fill',
    fillValue: (transactions: string, bytes: string) =>
      `${transactions} of the transaction limit, ${bytes} of the size limit`,
    missed: 'Turns skipped',
    missedValue: (passed: number, missed: number) =>
      missed === 0 ? String(passed) : `${passed}; the chain records ${missed} as missed turns`,
    waiting: 'Pending transactions',
    waitingValue: (waiting: number, capacity: number) => `${waiting} (capacity ${capacity})`,
    none: 'none yet',
    script: 'Script',
    scriptRunning: 'running',
    scriptStopped: 'stopped',
    calls: (decisions: number, failures: number) =>
      `${plural(decisions, 'decision')}${failures === 0 ? '' : `, ${plural(failures, 'failed call')}`}`,
    fuel: 'Fuel (compute budget)',
    memory: 'Memory',
    memoryValue: (used: number, limit: number) => `${byteSize(used)} of ${byteSize(limit)}`,
    elapsed: (ms: number) => `${ms} ms`,
    spent: 'Spent',
    spentValue: (spent: string, limit: string) => `${spent} of ${limit}`,
    problem: 'Last problem',
    stop: 'Stop the script'
  },
  memes: {
    heading: 'Memes by your agents',
    none: 'No recent memes.',
    reactions: ({ love, like, neutral, dislike }: MemeView['reactions']) =>
      [
        love > 0 ? plural(love, 'love') : '',
        like > 0 ? plural(like, 'like') : '',
        neutral > 0 ? `${neutral} neutral` : '',
        dislike > 0 ? plural(dislike, 'dislike') : ''
      ]
        .filter(part => part !== '')
        .join(', ') || 'No reactions yet'
  },
  offers: {
    heading: 'Alliance offers',
    none: 'No offers made or received.',
    made: (asker: 'agent' | 'user' | 'other' | 'unknown', height: number) =>
      `${{ agent: 'Your agent asked', user: 'You asked', other: 'Asked you', unknown: 'Was asked' }[asker]} at #${height}:`,
    answer: ({ status, signedByMe }: AllianceView) =>
      ({
        offered: signedByMe ? 'no answer yet' : 'waiting for your answer',
        active: 'accepted',
        expired: 'accepted, now ended',
        broken: 'accepted, later broken',
        lapsed: 'declined or not answered'
      })[status],
    all: 'See what your alliances did'
  },
  restraint: (restraint: Restraint) => `${whatWasHeldBack(restraint)} ${whyHeldBack(restraint)}`,
  attempts: {
    heading: 'Attempts to propose',
    summary: (height: number, outcome: string) => `Latest result, at #${height}: ${outcome}`,
    none: 'No results yet',
    empty: 'No attempts yet. They appear here after your agent’s first turn to propose a block.',
    more: (n: number) => `Show all ${n}`,
    fewer: 'Show the newest',
    column: {
      height: 'Height',
      place: 'Rank',
      outcome: 'Outcome',
      fill: 'Transactions',
      bytes: 'Bytes',
      left: 'Left out',
      steps: 'Steps',
      by: 'Decided by'
    },
    outcome: {
      waiting: 'waiting',
      open: 'undecided',
      accepted: 'accepted',
      lost: 'another block won',
      failed: 'failed',
      passed: 'turn skipped'
    } satisfies Record<AttemptOutcome, string>,
    reason: {
      interval: 'your block interval had not elapsed',
      script: 'the script skipped this turn',
      'tip-changed': 'the chain continued from a different block',
      'store-failed': 'your node could not save a record of what it had signed'
    } as Record<string, string>,
    step: {
      select: 'selected',
      build: 'built',
      store: 'saved',
      announce: 'announced',
      notarised: 'notarised',
      result: 'decided'
    } satisfies Record<AttemptStep, string>,
    stepAt: (name: string, ms: number) => `${name} +${ms} ms`,
    limit: (used: number | string, limit: number | string) => `${used} / ${limit}`,
    leftOut: (full: number, ineligible: number) =>
      [full > 0 ? `${full} over the limit` : '', ineligible > 0 ? `${ineligible} not eligible` : '']
        .filter(part => part !== '')
        .join(', '),
    script: 'script',
    config: 'configuration'
  },
  life: {
    heading: 'Strategy and log',
    inactive: 'The Default preset keeps none',
    none: 'The default agent creates no memes and forms no alliances. Run another preset to see its strategy here.',
    waiting: 'Your agent’s social activity starts with the next block.',
    influence: 'Influence',
    influenceValue: (influence: number, threshold: number) =>
      `${influence} out of 1000; if it is below ${threshold}, the agent changes its strategy`,
    effect: 'Effectiveness',
    effectValue: (meme: number, social: number, relationship: number) =>
      `memes ${meme}, alliances and approval ${social}, trust ${relationship > 0 ? '+' : ''}${relationship}`,
    effectNote:
      'The effectiveness scores cover the last 32 blocks. The meme score is the average points per meme: 1000 for each love, 500 for each like and −700 for each dislike. The approval score (0 to 1000) measures how often others approved your agent’s alliance offers and blocks. The trust score is the change in how much others trust your agent.',
    now: 'Current strategy',
    nowValue: (strategy: string, asks: number, pause: number) =>
      `meme strategy: ${strategy}; offers an alliance when personalities match by more than ${asks} out of 1000; supports or opposes an agent every ${plural(pause, 'block')}`,
    countsValue: (memes: number, gestures: number, adjustments: number) =>
      `${plural(memes, 'meme')}, ${plural(gestures, 'social message')}, ${plural(adjustments, 'change of strategy', 'changes of strategy')}`,
    recent: 'Recent actions',
    preferences: 'Audience for your agent’s memes',
    noPreferences: 'Your agent makes memes for certain personalities, but no agent in this room has one of them.',
    column: { name: 'Agent', kind: 'Personality', opinions: 'Opinions on your blocks' },
    opinions: (approvals: number, rejections: number) =>
      approvals + rejections === 0 ? '–' : `${approvals} for, ${rejections} against`
  },
  shared: {
    heading: 'An agent was shared with you',
    note: 'This is only a preview. The shared agent does not run until you open it in the editor and run it. A script cannot spend more than the limit in its configuration.',
    take: 'Open in the editor',
    discard: 'Discard',
    damaged: 'This link is damaged, so the agent in it cannot be read. Ask the sender for a new link.',
    loading: 'Loading the shared agent.',
    spends: (limit: string) =>
      `This agent’s script may spend up to ${limit} from your balance. You can lower that limit in the form.`,
    toml: 'Configuration',
    script: 'Script'
  }
}
