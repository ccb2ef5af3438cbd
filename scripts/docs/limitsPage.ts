/**
 * Generates docs/reference/limits.md, which lists the limits that users and peers can reach. The
 * values and descriptions come from the source.
 */
import { ConstantReader } from './constantReader'

/**
 * Each entry of `limits` has the form `file NAME NAME …`. A name can also refer to a member, as in
 * `NAME.member`.
 */
interface Section {
  readonly heading: string
  readonly text?: string
  readonly limits: readonly string[]
}

const SECTIONS: readonly Section[] = [
  {
    heading: 'Rooms and participants',
    limits: [
      'src/platform/libp2p/limits.ts MAX_FOLLOWERS MAX_TABS_PER_RELAY',
      'server/http/relayGate.ts RELAY_LIMITS.maxSocketsPerAddress',
      'src/platform/browser/tabNetwork.ts MAX_TABS',
      'src/platform/browser/identitySlots.ts MAX_SLOTS',
      'src/library/discovery/pinnedRoom.ts MAX_JOIN_SERVERS',
      'src/platform/libp2p/limits.ts TARGET_LINKS MAX_LINKS',
      'src/core/limits.ts MAX_VALIDATORS MAX_AGENTS MAX_NAME_BYTES MAX_TENTATIVE_HEIGHTS',
      'src/core/text/displayName.ts MAX_DISPLAY_NAME_LENGTH',
      'src/node/recovery/coordinator.ts SILENCE_SLOTS',
      'src/classHost/roster.ts MAX_STUDENTS MAX_REMOVED MAX_KEYS_PER_PLACE',
      'src/classHost/classMatch.ts MAX_ROUNDS',
      'src/classHost/runtime/classArchive.ts MAX_BREAK_MS',
      'src/shared/classroom/classQuestions.ts MAX_PREPARED_QUESTIONS MAX_QUESTION_LENGTH MAX_CODE_LENGTH MAX_CODE_LINES MAX_OPTIONS MAX_OPTION_LENGTH',
      'src/shared/classroom/questionLimits.ts MAX_QUESTIONS_TEXT_LENGTH MAX_LISTED_QUESTIONS MAX_QUESTIONS_FILE_BYTES MAX_WORKBOOK_XML_BYTES',
      'src/classHost/runtime/simulatedClass.ts MAX_SIMULATED_STUDENTS',
      'server/cli/options/optionValues.ts BLOCK_INTERVAL_MS.min BLOCK_INTERVAL_MS.max',
      'src/core/opinions/blockEvaluation.ts MAX_TASTE_SLOTS'
    ]
  },
  {
    heading: 'Blocks and transactions',
    limits: [
      'src/core/limits.ts MAX_BLOCK_BYTES MAX_BLOCK_TRANSACTIONS MAX_PAYLOAD_BYTES MAX_MEMPOOL_TRANSACTIONS MAX_MEMPOOL_PER_SENDER EVIDENCE_WINDOW',
      'src/node/transactions/mempoolKeeper.ts NONCE_GAP_BLOCKS',
      'src/node/transactions/displacedTransactions.ts RETURN_BLOCKS',
      'src/node/transactions/journal.ts MAX_FINISHED_TRANSACTIONS MAX_REMEMBERED_OUTCOMES MAX_SEARCHED_BLOCKS',
      'src/app/room/account/inbox.ts MAX_RECEIPTS',
      'src/app/room/account/findPayments.ts MAX_PAYMENT_REQUESTS',
      'src/core/limits.ts MAX_PLOTS MAX_PLOTS_PER_OWNER'
    ]
  },
  {
    heading: 'Channels and applications',
    limits: [
      'src/core/limits.ts MAX_POST_BYTES MAX_CHANNEL_NAME_BYTES MAX_BLOCK_POSTS MAX_BLOCK_POSTS_PER_SENDER MAX_CHANNEL_LENGTH MAX_CHANNELS MAX_CHANNELS_PER_AGENT CHANNEL_IDLE_MS',
      'src/library/app/actionSender.ts MAX_PENDING_ACTIONS',
      'src/shared/apps/apps.ts MAX_APP_BYTES MAX_HOSTED_APPS MAX_APP_CHANNELS MAX_APP_PENDING_ACTIONS MAX_APP_STORE_LENGTH',
      'src/app/apps/keptGames.ts MAX_KEPT_GAMES',
      'src/shared/classroom/halfActions.ts MAX_REPORTED_ACTIONS MAX_REPORTED_ACTIONS_LENGTH MAX_HALF_ACTIONS MAX_HALF_ACTIONS_LENGTH',
      'server/apps/classApps.ts MAX_OFFERED_BYTES',
      'src/library/app/state/plainData.ts MAX_ARRAY_LENGTH',
      'src/library/outbox/signer.ts MAX_SIGNED_ACTIONS',
      'src/library/outbox/submissions.ts MAX_WAITING_SUBMISSIONS',
      'src/library/outbox/replica.ts KEPT_RECEIPTS',
      'src/library/browser/idbOutboxStore.ts MAX_RECEIPTS',
      'src/platform/browser/channelStore.ts MAX_CACHED_CHANNELS'
    ]
  },
  {
    heading: 'Memes, alliances and conflicts',
    limits: [
      'src/core/limits.ts MAX_RECIPE_BYTES MAX_LAYERS',
      'src/core/memeFormat/memeText.ts TEXT_RULE.maxLength CAPTION_RULE.maxLength TAG_RULE.maxLength',
      'src/core/limits.ts ENDORSEMENT_BLOCKS MAX_ENDORSEMENTS_PER_LENDER MAX_ENDORSEMENTS',
      'src/core/limits.ts MAX_MEMES MAX_REACTIONS MAX_ALLIANCES MAX_ALLIANCES_PER_AGENT MAX_RELATIONS_PER_AGENT MAX_DRAMA_EVENTS MAX_CONFLICTS MAX_BALLOTS'
    ]
  },
  {
    heading: 'A local testnet',
    limits: [
      'server/testnet/settings.ts MAX_TESTNET_NODES MAX_TESTNET_ACCOUNTS',
      'server/testnet/attachedNodes.ts MAX_ATTACHED_NODES',
      'server/testnet/waiters.ts MAX_TESTNET_CALLS',
      'server/testnet/accountSender.ts MAX_SENT_TRANSACTIONS',
      'server/testnet/runningTestnet.ts MAX_LATENCY_MS',
      'server/testnet/validator.ts TESTNET_MEMORY_BLOCKS'
    ]
  },
  {
    heading: 'What a peer may send',
    text: 'Each message type also has its own size limit, which is checked before decoding. See [MESSAGES](messages.md).',
    limits: [
      'src/node/network/ingress.ts MAX_GOSSIP_BYTES PEER_BYTES_PER_SECOND PEER_BURST_BYTES CONSENSUS_RESERVE_BYTES MESSAGE_COST_BYTES',
      'src/node/runtime/driver/transactionQueue.ts MAX_QUEUED_TRANSACTIONS',
      'src/platform/libp2p/limits.ts MAX_REQUEST_BYTES MAX_RESPONSE_BYTES MAX_INBOUND_REQUESTS_PER_PEER MAX_INBOUND_REQUESTS MAX_FOLLOWER_REQUESTS MAX_QUEUED_FOLLOWER_REQUESTS INBOUND_REQUEST_TIMEOUT_MS',
      'src/node/runtime/driver/peerRequests.ts MIN_TIMEOUT_MS',
      'src/core/limits.ts HEIGHT_WINDOW MAX_ORPHANS MAX_EQUIVOCATING_BLOCKS MAX_PROPOSALS_PER_PROPOSER MAX_KNOWN_PEERS',
      'src/node/base/peerBook.ts DISTRUST_AFTER',
      'src/platform/libp2p/gossip.ts PENALTY_SCORE',
      'src/platform/libp2p/limits.ts PENALTY_HALF_LIFE_MS MAX_GOSSIP_BACKLOG_BYTES PING_TIMEOUT_MS'
    ]
  },
  {
    heading: 'Storage and memory',
    limits: [
      'src/node/storage/storeWriter.ts BUDGET_BYTES BUDGET_SHARE',
      'src/platform/memoryStore.ts MEMORY_STORE_BYTES',
      'src/node/storage/snapshotManager.ts SNAPSHOT_EVERY',
      'src/node/ports.ts RETAINED_SNAPSHOTS',
      'src/node/sync/stateSync.ts STATE_SYNC_FROM',
      'src/node/storage/storeWriter.ts MAX_WAITING_VOTES',
      'src/node/runtime/storage/nodeFile.ts MAX_NODE_FILE_BYTES',
      'src/core/proofs/proofFile.ts MAX_FILE_CHARS',
      'src/platform/browser/originDb.ts MAX_KNOWN_NETWORKS',
      'src/core/crypto/seal.ts MIN_PASSPHRASE_LENGTH'
    ]
  },
  {
    heading: 'Agents and their scripts',
    limits: [
      'src/agent/config/toml.ts MAX_TOML_LENGTH',
      'src/agent/social/cycle.ts MAX_INTENTS_PER_HEIGHT',
      'src/node/runtime/agent/liveAllySearch.ts OFFER_PATIENCE_BLOCKS MAX_OPEN_OFFERS',
      'src/node/runtime/agent/offerResponder.ts MAX_PENDING_ANSWERS',
      'src/node/social/offerRule.ts MAX_BINDING_ALLIANCES',
      'src/node/social/departures.ts DEPARTURE_BLOCKS LIGHT_VISIT_BLOCKS',
      'src/node/social/standings/standingsLedger.ts STANDINGS_BLOCKS',
      'src/agent/config/config.ts MAX_SCRIPT_LENGTH',
      'src/agent/script/decision.ts MAX_MEMORY_LENGTH',
      'src/node/runtime/agent/agentRunner.ts MAX_STRIKES',
      'src/platform/sandbox/scriptHost.ts MIN_TIME_LIMIT_MS MAX_TIME_LIMIT_MS',
      'src/platform/sandbox/quickjs.ts FUEL STACK_BYTES',
      'src/platform/sandbox/prelude.ts MAX_OUTPUT_LINES MAX_OUTPUT_LINE_LENGTH',
      'src/shared/match/rules.ts MATCH_TIME_LIMIT_MS',
      'src/shared/match/matchFile.ts MAX_MATCH_FILE_BYTES',
      'server/cli/agent/studentAgents.ts MAX_STUDENT_SCRIPTS',
      'src/agent/script/view.ts SCRIPT_MEMORY_BYTES',
      'src/platform/sandbox/boundedMemory.ts INTERPRETER_BYTES',
      'src/agent/config/schema.ts MAX_SPEND_THOUSANDTHS',
      'src/shared/contest/contest.ts MAX_ENTRANTS MAX_AGENT_FILE_BYTES MAX_SEEDS MAX_CONTEST_BLOCKS'
    ]
  },
  {
    heading: 'Server',
    limits: [
      'server/http/frontServer.ts MAX_CONNECTIONS MAX_URL_LENGTH HEADERS_TIMEOUT_MS',
      'server/http/relayGate.ts RELAY_LIMITS.maxSockets RELAY_LIMITS.bytesPerSecond RELAY_LIMITS.burstBytes RELAY_LIMITS.idleTimeoutMs',
      'server/http/httpApi.ts MAX_TICK_AGE_MS',
      'server/node/bots.ts MAX_SERVER_BOTS BOT_LINGER_MS',
      'server/http/eventStreams.ts MAX_BLOCK_STREAMS MAX_STATUS_STREAMS',
      'src/node/runtime/lookups/finalIndex.ts MAX_INDEXED_BLOCKS MAX_INDEXED_TRANSACTIONS',
      'src/node/runtime/lookups/transactionTracker.ts MAX_REMEMBERED_DROPS',
      'src/platform/server/lockedFiles.ts LOCK_WAIT_MS',
      'server/cli/process/shutdown.ts STOP_TIMEOUT_MS'
    ]
  },
  {
    heading: 'Library',
    limits: [
      'src/library/readQueue.ts MAX_RUNNING_READS MAX_WAITING_READS',
      'src/library/waits.ts CURRENT_TIMEOUT_MS',
      'src/library/sharedMethods.ts CATCH_UP_TIMEOUT_MS',
      'src/node/runtime/light/finalHeadLog.ts MAX_UNREAD_HEADS'
    ]
  },
  {
    heading: 'In-browser simulator',
    limits: [
      'src/sim/service/labScenario.ts MAX_LAB_NODES MAX_LAB_SECONDS',
      'src/app/lab/customRules/rulesDraft.svelte.ts MAX_DRAFTS',
      'src/shared/lab/longestChain.ts MIN_CHAIN_PACE_MS MAX_HASH_POWER MAX_CHAIN_INTERVALS'
    ]
  },
  {
    heading: 'Protocol workbench',
    limits: [
      'src/shared/workbench/workbench.ts WORKBENCH_LIMITS.sourceLength WORKBENCH_LIMITS.nodes WORKBENCH_LIMITS.runs WORKBENCH_LIMITS.terminationMs',
      'src/shared/workbench/workbench.ts WORKBENCH_LIMITS.steps WORKBENCH_LIMITS.actionsPerStep WORKBENCH_LIMITS.messageLength',
      'src/shared/workbench/assignment.ts MAX_STAGES MAX_POINTS',
      'server/library/protocolOptions.ts STEPS_PER_RUN MIN_STEP_LIMIT',
      'server/library/protocolSearch.ts RUN_CPU_SECONDS',
      'server/cli/check/submissions/protocols.ts MAX_FILE_BYTES',
      'server/cli/submissions/submittedFiles.ts MAX_ARCHIVE_BYTES MAX_FOLDER_DEPTH',
      'server/cli/submissions/zipArchive.ts MAX_ENTRIES',
      'server/cli/check/submissions/candidates.ts MAX_STUDENT_FILES',
      'server/cli/check/gradebook/gradebookFile.ts MAX_GRADEBOOK_BYTES',
      'server/cli/submissions/attempts.ts MAX_STUDENT_ARCHIVE_BYTES MAX_STUDENT_ARCHIVES'
    ]
  }
]

const UNITS: readonly [suffix: RegExp, text: (value: number) => string][] = [
  [/(_MS|Ms)(\.|$)/, formatDuration],
  [/_SECONDS$/, value => formatDuration(1000 * value)],
  [/bytesPerSecond|BYTES_PER_SECOND/, value => `${formatBytes(value)}/s`],
  [/BYTES|Bytes/, formatBytes]
]

function formatDuration(ms: number): string {
  const units: [number, string][] = [
    [3_600_000, 'h'],
    [60_000, 'min'],
    [1000, 's']
  ]
  const [unit, name] = units.find(([each]) => ms >= each && ms % each === 0) ?? (ms > 1000 ? [1000, 's'] : [1, 'ms'])
  return `${ms / unit} ${name}`
}

function formatBytes(bytes: number): string {
  if (bytes % 1_000_000 === 0) return `${bytes / 1_000_000} MB`
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`
  return bytes % 1024 === 0 ? `${bytes / 1024} KiB` : `${bytes.toLocaleString('en-US')} bytes`
}

const formatValue = (name: string, value: number): string =>
  (UNITS.find(([suffix]) => suffix.test(name))?.[1] ?? (each => each.toLocaleString('en-US')))(value)

/** @throws if a listed constant is missing from its file or has no comment */
export function renderLimitsPage(root: string): string {
  const reader = new ConstantReader(root)
  const renderRows = (line: string): string[] => {
    const [file = '', ...names] = line.split(' ')
    const numbers = new Map(reader.numbersOf(file).map(number => [number.name, number]))
    return names.map(name => {
      const number = numbers.get(name)
      if (!number?.comment) throw new Error(`${file} must define ${name} with a comment that explains the limit.`)
      const description = number.comment.replaceAll('|', '\\|')
      return `| [\`${name}\`](../../${file}) | ${formatValue(name, number.value)} | ${description} |`
    })
  }
  const sections = SECTIONS.map(({ heading, text, limits }) =>
    [
      `## ${heading}`,
      '',
      ...(text === undefined ? [] : [text, '']),
      '| Constant | Value | What it limits |',
      '|---|---|---|',
      ...limits.flatMap(renderRows),
      ''
    ].join('\n')
  )
  return `# Limits

This page lists the limits that a user, a peer, a class or a node's storage can reach.
Each description is the constant's comment in the source. To change one, edit the comment and run
\`npm run catalogue -- --write\`.

${sections.join('\n')}
## Data without a fixed limit

- **Final blocks on an archive node.** A server stores every block until [its disk is full](../guides/hosting.md#disk-space), and deletes none even then. A tab prunes as soon as its site exceeds
  the storage budget. A node that has no space abstains and retries its latest vote records until a write succeeds. Blocks that become final in the meantime are held in memory.
- **Signing watermarks.** The device stores one small file for each key that has ever voted in a network. These files are never deleted, because without them a node could sign a vote that conflicts with an earlier one.
`
}
