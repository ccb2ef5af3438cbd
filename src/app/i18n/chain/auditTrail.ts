/** Text for the audit trail on the Block screen, which lists the state changes a block made. */
const FIELDS: Record<string, string> = {
  lastActivity: 'last active at',
  blocksMade: 'blocks proposed',
  lastHeartbeat: 'last heartbeat',
  registeredAt: 'registered at',
  depositedAt: 'deposit since',
  publicKey: 'public key',
  traitsHash: 'traits',
  txRoot: 'transactions root',
  stateRoot: 'state root',
  parentHash: 'parent',
  previousSeed: 'previous beacon',
  fameAt: 'fame as of',
  from: 'trusted by (agent index)',
  at: 'as of',
  next: 'next in order'
}

export const audit = {
  heading: 'What it changed',
  note: 'Your node builds this list of changes by executing the block again and comparing the state (all balances and other data) before and after. Your node does not have to trust any other node for this list.',
  summary: 'Every balance and record, before and after',
  loading: 'Executing the block again…',
  nothing: 'No changes.',
  part: { start: 'Before the transactions', end: 'After the transactions: rewards, turns, epochs' },
  column: { record: 'Record', field: 'Field', before: 'Before', after: 'After' },
  subject: {
    agent: 'agent',
    relation: 'trust in',
    treasury: 'treasury',
    plot: 'plot',
    blockRecord: 'block record',
    history: 'block history',
    chain: 'chain',
    config: 'rules',
    validators: 'validator sets',
    alliance: 'alliance',
    memeInfluence: 'meme influence',
    drama: 'drama',
    conflict: 'conflict',
    agenda: 'scheduled events',
    custom: 'custom data',
    meme: 'meme',
    sketch: 'meme fingerprint',
    counter: 'counter'
  },
  fieldName: (field: string): string => FIELDS[field] ?? field
}
