/**
 * Generates docs/reference/limits.md, which lists the limits that a user, an operator or a programmer can meet. The
 * text is written here, and each value is read from the source.
 */
import { ConstantReader } from './constantReader.ts'

const CORE = 'src/core/limits.ts'
const QUESTIONS = 'src/shared/classroom/classQuestions.ts'
const CONTEST = 'src/shared/contest/contest.ts'
const APPS = 'src/shared/apps/apps.ts'
const DOWNLOADS = 'server/rooms/api/downloads.ts'
const MEME_TEXT = 'src/core/memeFormat/memeText.ts'
const ROOMS = 'server/rooms/limits.ts'
const WORKBENCH = 'src/shared/workbench/workbench.ts'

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
  if (bytes % 2 ** 30 === 0) return `${bytes / 2 ** 30} GiB`
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`
  return bytes % 1024 === 0 ? `${bytes / 1024} KiB` : `${bytes.toLocaleString('en-US')} bytes`
}

const formatValue = (name: string, value: number): string =>
  (UNITS.find(([suffix]) => suffix.test(name))?.[1] ?? (each => each.toLocaleString('en-US')))(value)

/** @throws if a listed constant is missing from its file */
export function renderLimitsPage(root: string): string {
  const reader = new ConstantReader(root)
  /** @param name a constant, or its member as in `NAME.member` */
  const limit = (file: string, name: string): string => {
    const number = reader.numbersOf(file).find(each => each.name === name)
    if (number === undefined) throw new Error(`${file} does not define ${name}. Correct its row in limitsPage.ts.`)
    return formatValue(name, number.value)
  }
  return `# Limits

This page lists the limits that you can meet, and what happens beyond each. Its values are read from the code by
\`npm run catalogue -- --write\`.

## Rooms and participants

| Limit | Value | Beyond it |
|---|---|---|
| Validators at one height | ${limit(CORE, 'MAX_VALIDATORS')} | The other members follow the chain without voting. |
| Agents registered in a room | ${limit(CORE, 'MAX_AGENTS')} | No new agent can register. Rooms with [older rules](state.md#the-attendance-list) hold fewer. |
| Nodes for which one server relays | ${limit('src/platform/libp2p/limits.ts', 'MAX_TABS_PER_RELAY')} | Other nodes cannot link to a newcomer until one leaves. |
| Followers of one server (light nodes, and members outside the committee) | ${limit('src/platform/libp2p/limits.ts', 'MAX_FOLLOWERS')} | The server accepts no more followers. |
| Servers listed in \`join\` | ${limit('src/library/discovery/pinnedRoom.ts', 'MAX_JOIN_SERVERS')} | The list is refused. |
| Tabs that connect without a server | ${limit('src/platform/browser/tabNetwork.ts', 'MAX_TABS')} | Further tabs are not connected. |
| Tabs of one browser in one room | ${limit('src/platform/browser/databaseName.ts', 'MAX_SLOTS')} | A new tab asks you to close another. |
| Length of a name | ${limit('src/core/text/displayName.ts', 'MAX_DISPLAY_NAME_LENGTH')} characters | The name is refused. The chain stores only the first ${limit(CORE, 'MAX_NAME_BYTES')} of any name. |
| Block interval | ${limit('server/cli/options/optionValues.ts', 'BLOCK_INTERVAL_MS.min')} to ${limit('server/cli/options/optionValues.ts', 'BLOCK_INTERVAL_MS.max')} | The server does not start. |
| Tentative blocks, built without a quorum | ${limit(CORE, 'MAX_TENTATIVE_HEIGHTS')}, or ${limit(CORE, 'HEIGHT_WINDOW')} with an inactivity leak | The chain stops growing until the room recovers. |

## Classes

| Limit | Value | Beyond it |
|---|---|---|
| Students in a lesson | ${limit('src/classHost/roster.ts', 'MAX_STUDENTS')} | A newcomer is refused until the teacher removes a student. The group’s members can always return. |
| Simulated students | ${limit('src/classHost/runtime/simulatedClass.ts', 'MAX_SIMULATED_STUDENTS')} | No more can be added. |
| Students in a group, with the absent and the removed ones | ${limit('src/classHost/roster.ts', 'MAX_GROUP')} | One of those who has no results is forgotten. If there is none, a newcomer is refused. |
| Wrong class codes | ${limit('src/classHost/invitation.ts', 'MAX_WRONG_CODES')}, and then one in ${limit('src/classHost/invitation.ts', 'WRONG_CODE_INTERVAL_MS')} | Typed codes are refused unchecked. The link and the QR code still work. |
| Keys of one student in a lesson, one for each address and browser | ${limit('src/classHost/roster.ts', 'MAX_KEYS_PER_PLACE')} | A further key cannot take over the student's place. |
| Keys of one student from earlier lessons | ${limit('src/classHost/formerKeys.ts', 'MAX_FORMER_KEYS')} | The oldest needs approval again. |
| Hidden memes | ${limit('src/classHost/classState.ts', 'MAX_HIDDEN_MEMES')} | The teacher is told to show another one again first. |
| A break in a lesson that the teacher has not ended | ${limit('src/classHost/runtime/classArchive.ts', 'MAX_BREAK_MS')} | The lesson is over. |
| Prepared questions | ${limit(QUESTIONS, 'MAX_PREPARED_QUESTIONS')} | You must remove one before you add another. |
| A question | ${limit(QUESTIONS, 'MAX_QUESTION_LENGTH')} characters | The question is refused. |
| Its code | ${limit(QUESTIONS, 'MAX_CODE_LINES')} lines and ${limit(QUESTIONS, 'MAX_CODE_LENGTH')} characters | The question is refused. |
| Its answers | ${limit(QUESTIONS, 'MAX_OPTIONS')}, of ${limit(QUESTIONS, 'MAX_OPTION_LENGTH')} characters each | The question is refused. |
| A file of questions | ${limit('src/shared/classroom/questionLimits.ts', 'MAX_QUESTIONS_FILE_BYTES')} and ${limit('src/shared/classroom/questionLimits.ts', 'MAX_QUESTIONS_TEXT_LENGTH')} characters | The file is refused. Export a part of it. |
| Questions in an imported file | ${limit('src/shared/classroom/questionLimits.ts', 'MAX_LISTED_QUESTIONS')} | The preview lists only the first ones, and says so. |

## The match

An entry's script also has the [limits of every script](#agents-and-their-scripts).

| Limit | Value | Beyond it |
|---|---|---|
| Entries, besides the house agents | ${limit(CONTEST, 'MAX_ENTRANTS')} | \`quorumble try\` does not start, and a class refuses the entry. |
| An entry's file | ${limit(CONTEST, 'MAX_AGENT_FILE_BYTES')} | The file is refused. |
| \`--seeds\` | ${limit(CONTEST, 'MAX_SEEDS')} | The command does not start. |
| \`--blocks\` | ${limit(CONTEST, 'MAX_CONTEST_BLOCKS')} | The command does not start. |
| Turns in a row in which a script runs out of fuel or memory | ${limit('src/sim/match/scriptPlayer.ts', 'MAX_STRIKES')} | The script loses the rest of the seed. |
| Scripts in one student's hand-in | ${limit('server/cli/agent/studentAgents.ts', 'MAX_STUDENT_SCRIPTS')} | Further scripts are not read, and the report says so. |
| A saved match | ${limit('src/shared/match/matchFile.ts', 'MAX_MATCH_FILE_BYTES')} | The file is refused. |
| Rounds in one lesson | ${limit('src/classHost/classMatch.ts', 'MAX_ROUNDS')} | The teacher must start the next lesson to play more. |
| An entry's log in a class | ${limit('src/app/class/match/roundResults.ts', 'MAX_LOG_LENGTH')} characters | The log is cut off with a note. |

## Agents and their scripts

| Limit | Value | Beyond it |
|---|---|---|
| A configuration file | ${limit('src/agent/config/toml.ts', 'MAX_TOML_LENGTH')} characters | The file is refused. |
| A script | ${limit('src/agent/config/config.ts', 'MAX_SCRIPT_LENGTH')} characters | The script is refused. |
| Fuel for one call: the script's loop steps and function calls | ${limit('src/platform/sandbox/fuel.ts', 'FUEL_STEPS')} | The call is aborted. |
| Fuel for one call: all the interpreter's work, including built-ins | ${limit('src/platform/sandbox/fuel.ts', 'FUEL_TICKS')} ticks, and up to ${limit('src/platform/sandbox/fuel.ts', 'TICKS_PER_STEP')} more for each step. An instruction costs about 2, an element that a built-in visits about 5, and 16 copied bytes 1. | The call is aborted. |
| Heap and stack of one call | ${limit('src/agent/script/view.ts', 'SCRIPT_MEMORY_BYTES')} and ${limit('src/platform/sandbox/boundedMemory.ts', 'STACK_BYTES')} | The call is aborted. |
| Nesting of what a call returns | ${limit('src/platform/sandbox/scriptFailure.ts', 'MAX_ANSWER_DEPTH')} | The whole decision is rejected. |
| Aborted calls in a row | ${limit('src/node/runtime/agent/agentRunner.ts', 'MAX_STRIKES')} | The script is stopped, and the agent follows only its configuration. |
| The \`memory\` that a call returns | ${limit('src/agent/script/decision.ts', 'MAX_MEMORY_LENGTH')} characters of JSON | The whole decision is rejected. |
| \`console\` output of one call | ${limit('src/platform/sandbox/prelude.ts', 'MAX_OUTPUT_LINES')} lines of ${limit('src/platform/sandbox/prelude.ts', 'MAX_OUTPUT_LINE_LENGTH')} characters | The rest is cut off. |
| Social transactions of an agent at one height | ${limit('src/agent/social/cycle.ts', 'MAX_INTENTS_PER_HEIGHT')} | The agent sends no more at that height. |

## Blocks and transactions

| Limit | Value | Beyond it |
|---|---|---|
| A block | ${limit(CORE, 'MAX_BLOCK_TRANSACTIONS')} transactions and ${limit(CORE, 'MAX_BLOCK_BYTES')} | Further transactions wait for the next blocks. |
| A transaction's payload | ${limit(CORE, 'MAX_PAYLOAD_BYTES')} | The transaction is refused. |
| Transactions in a node's mempool | ${limit(CORE, 'MAX_MEMPOOL_TRANSACTIONS')} | A new one [evicts a cheaper one](state.md#transactions-that-wait), or is refused. Each validator has a reserved share. |
| One sender's transactions in a mempool | ${limit(CORE, 'MAX_MEMPOOL_PER_SENDER')} | Further ones are refused with \`mempool-sender-full\`. |
| The wait for a missing nonce | ${limit('src/node/transactions/mempoolKeeper.ts', 'NONCE_GAP_BLOCKS')} final blocks | The transactions behind the gap expire. |
| Age of evidence against a validator | ${limit(CORE, 'EVIDENCE_WINDOW')} blocks | The evidence is refused. |
| Finished transactions that a node lists and stores for its user | ${limit('src/node/transactions/journal.ts', 'MAX_FINISHED_TRANSACTIONS')} | The oldest leaves the list. |
| Received payments that a page lists | ${limit('src/app/room/account/inbox.ts', 'MAX_RECEIPTS')} | Older ones are only in the blocks. |
| Plots of one owner | ${limit(CORE, 'MAX_PLOTS_PER_OWNER')} | A new plot replaces the owner's oldest. |
| Plots in a room | ${limit(CORE, 'MAX_PLOTS')} | A new plot replaces one whose owner has left. |

## Channels and applications

| Limit | Value | Beyond it |
|---|---|---|
| A message, such as an application's action | ${limit(CORE, 'MAX_POST_BYTES')} | The message is refused. |
| A channel's name | ${limit(CORE, 'MAX_CHANNEL_NAME_BYTES')} | The name is refused. |
| Messages in a block | ${limit(CORE, 'MAX_BLOCK_POSTS')}, and ${limit(CORE, 'MAX_BLOCK_POSTS_PER_SENDER')} from one sender | Further messages wait for the next blocks. |
| Messages in a channel | ${limit(CORE, 'MAX_CHANNEL_LENGTH')} | Further messages are refused with \`channel-full\`. Continue in a new channel. |
| Channels | ${limit(CORE, 'MAX_CHANNELS')} in a room, and ${limit(CORE, 'MAX_CHANNELS_PER_AGENT')} that only one agent has posted to | A new channel replaces such a channel of its own sender that has been idle for ${limit(CORE, 'CHANNEL_IDLE_MS')}. If there is none, it is refused. |
| Pending actions of one tab | ${limit('src/library/app/actionSender.ts', 'MAX_PENDING_ACTIONS')} in a channel, or ${limit(APPS, 'MAX_APP_PENDING_ACTIONS')} in a hosted application | Further actions are refused until some are final. |
| An array in an application's state | ${limit('src/library/app/state/plainData.ts', 'MAX_ARRAY_LENGTH')} elements | The action fails. Use a \`Map\` for sparse indexes. |
| Applications that a server hosts, besides the examples | ${limit(APPS, 'MAX_HOSTED_APPS')} | The teacher must withdraw one first. |
| A hosted application's file | ${limit(APPS, 'MAX_APP_BYTES')} | The file is refused. |
| Its channels | ${limit(APPS, 'MAX_APP_CHANNELS')} | Opening another fails with \`bad-channel\`. |
| Its \`localStorage\` | ${limit(APPS, 'MAX_APP_STORE_LENGTH')} characters of JSON | A write throws \`QuotaExceededError\`. |
| Actions that the projector shows for each half of a split room | ${limit('src/shared/classroom/halfActions.ts', 'MAX_HALF_ACTIONS')}, and ${limit('src/shared/classroom/halfActions.ts', 'MAX_REPORTED_ACTIONS')} from one student | The projector leaves out the rest. |
| Trial games that a page keeps | ${limit('src/app/apps/keptGames.ts', 'MAX_KEPT_GAMES')} | The oldest is deleted. |

## Memes, alliances and conflicts

| Limit | Value | Beyond it |
|---|---|---|
| A meme's content | ${limit(CORE, 'MAX_RECIPE_BYTES')} and ${limit(CORE, 'MAX_LAYERS')} layers | The meme is refused. |
| A text meme, a caption and a tag | ${limit(MEME_TEXT, 'TEXT_RULE.maxLength')}, ${limit(MEME_TEXT, 'CAPTION_RULE.maxLength')} and ${limit(MEME_TEXT, 'TAG_RULE.maxLength')} characters | The meme is refused. |
| Reactions to one meme | ${limit(CORE, 'MAX_REACTIONS')} | Further reactions are refused. |
| Authors that one member endorses with a love or a like | ${limit(CORE, 'MAX_ENDORSEMENTS_PER_LENDER')}, for ${limit(CORE, 'ENDORSEMENT_BLOCKS')} blocks each | A new endorsement replaces the member's oldest. |
| Endorsements in a room | ${limit(CORE, 'MAX_ENDORSEMENTS')} | A member who has none cannot lend a ticket until one expires. |
| Memes in the state | ${limit(CORE, 'MAX_MEMES')} | A new meme replaces the oldest, which remains only in its block. |
| Alliances of one agent, and members of one alliance | ${limit(CORE, 'MAX_ALLIANCES_PER_AGENT')} | The alliance is refused. |
| Alliances and offers in the state | ${limit(CORE, 'MAX_ALLIANCES')} | A new one replaces the oldest, once that has ended. |
| Conflicts in the state | ${limit(CORE, 'MAX_CONFLICTS')} | A new one must wait until the oldest is decided. |

## Storage and memory

| Limit | Value | Beyond it |
|---|---|---|
| A tab's stored data | ${limit('src/node/storage/storeWriter.ts', 'BUDGET_BYTES')}, or ${limit('src/node/storage/storeWriter.ts', 'BUDGET_SHARE')} of the site's quota if that is less | The tab deletes its oldest blocks. |
| The same, if the browser allows no storage | ${limit('src/platform/memoryStore.ts', 'MEMORY_STORE_BYTES')} of memory | The tab deletes its oldest blocks. |
| Rooms that a browser lists | ${limit('src/platform/browser/originDb.ts', 'MAX_KNOWN_NETWORKS')} | The room that you joined longest ago leaves the list. |
| A node file | ${limit('src/node/runtime/storage/nodeFile.ts', 'MAX_NODE_FILE_BYTES')} | The file is refused. |
| A proof file | ${limit('src/core/proofs/proofFile.ts', 'MAX_FILE_CHARS')} characters | The file is refused. The proof must start at a checkpoint instead. |
| Length of a passphrase | at least ${limit('src/core/crypto/seal.ts', 'MIN_PASSPHRASE_LENGTH')} characters | A shorter one is refused. |

Two kinds of data have no limit. A server stores every final block until [its disk is full](../guides/hosting.md#disk-space).
A device also keeps one small signing watermark for each key that has ever voted in a room, because without it the key
could sign a vote that conflicts with an earlier one.

## Server

| Limit | Value | Beyond it |
|---|---|---|
| TCP connections | ${limit('server/rooms/capacity.ts', 'MAX_CONNECTIONS')} | A new connection replaces the one that has been idle longest, or the oldest HTTP request. |
| WebSockets | ${limit('server/http/relayGate.ts', 'RELAY_LIMITS.maxSockets')}, and ${limit('server/http/relayGate.ts', 'RELAY_LIMITS.maxSocketsPerAddress')} from one IP address | Further ones are refused. |
| Traffic from one WebSocket | ${limit('server/http/relayGate.ts', 'RELAY_LIMITS.bytesPerSecond')}, after a burst of ${limit('server/http/relayGate.ts', 'RELAY_LIMITS.burstBytes')} | The server reads more slowly. |
| Time to send a request's headers | ${limit('server/listener/frontServer.ts', 'HEADERS_TIMEOUT_MS')} | The connection is closed. |
| Open event streams | ${limit('server/http/eventStreams.ts', 'MAX_BLOCK_STREAMS')} of blocks, and ${limit('server/http/eventStreams.ts', 'MAX_STATUS_STREAMS')} of each status | The answer is 503, with \`too-many-listeners\`. |
| Time for which the node may hang | ${limit('server/api/httpApi.ts', 'MAX_TICK_AGE_MS')} | \`/healthz\` answers 503. |

## Many rooms on one server

| Limit | Value | Beyond it |
|---|---|---|
| Rooms | ${limit(ROOMS, 'MAX_ROOMS')}, of which ${limit(ROOMS, 'MAX_ROOMS_PER_LINK')} for one maker's link and ${limit(ROOMS, 'FOR_VISITORS.maxRooms')} for all visitors | No room is made. |
| Rooms that visitors at one IP address make | ${limit(ROOMS, 'MAX_DAILY_ROOMS_PER_ADDRESS')} a day | The answer is 429, with \`too-many-rooms\`. |
| Makers' links | ${limit(ROOMS, 'MAX_MAKER_LINKS')} | Revoke one first. |
| Life of a visitor's room | ${limit(ROOMS, 'FOR_VISITORS.lifetimeDays')} days | The room is deleted. |
| Rooms that are awake | ${limit(ROOMS, 'MAX_AWAKE_ROOMS')}, of which ${limit(ROOMS, 'MAX_AWAKE_VISITOR_ROOMS')} visitors'. Fewer if the process may open fewer than about 6,700 files | An unused room sleeps early. If there is none, the answer is 503, with \`server-busy\`. |
| Devices in one room | ${limit(ROOMS, 'FOR_VISITORS.maxDevices')} in a visitor's room, and otherwise the [server's WebSockets](#server) | The WebSocket gets 503, with \`room-full\`. The page says so, and joins when another device leaves. |
| Open API requests and event streams of one room | ${limit(ROOMS, 'REQUESTS_PER_DEVICE')} for each device that it may have | The answer is 503, with \`busy\` and \`Retry-After\`. An \`EventSource\` is asked to reconnect. |
| Simulated students in a visitor's room | ${limit(ROOMS, 'FOR_VISITORS.maxSimulatedStudents')} | No more can be added. |
| Simulated students and bots in all rooms | ${limit(ROOMS, 'MAX_SIMULATED_NODES')}, on ${limit(ROOMS, 'MAX_STUDENT_THREADS')} threads, which rooms do not share | The teacher's screen says how many the class can have for now. |
| Size of a room | ${limit(ROOMS, 'DEFAULT_ROOM_BYTES')} or \`--room-disk\`, and ${limit(ROOMS, 'FOR_VISITORS.maxBytes')} for a visitor's. The main room has no limit | The room makes no more blocks, and loses nothing. WebSockets, transactions and commands for applications get 507, with \`room-too-large\`. Reading, the teacher's results, download and deletion still work. |
| Backups that are being downloaded | ${limit(DOWNLOADS, 'MAX_DOWNLOADS')} each for the operator, for owners and for visitors, of which ${limit(DOWNLOADS, 'MAX_DOWNLOADS_PER_ROOM')} of one room | The answer is 503, with \`busy\`. |
| An uploaded backup | ${limit('src/shared/rooms/roomsApi.ts', 'MAX_UPLOAD_BYTES')}, kept for ${limit('server/rooms/backups/upload/uploads.ts', 'ABANDONED_AFTER_MS')} without a request | Restore a larger one with \`--import\`. An abandoned upload is deleted. |
| Free disk space | At least ${limit(ROOMS, 'MIN_FREE_BYTES')} | No room is made, and visitors' rooms stop in the same way, with \`disk-low\`. |

All rooms together may use three quarters of the TCP connections for WebSockets, and half of them for open requests. Of
these, and of the simulated students and their threads, one room gets at most three quarters of what the others leave.
All visitors' rooms together get at most a third. A server with only its main room keeps nothing back.

While several rooms are awake, each may use the main thread for ${limit('server/http/workQueue.ts', 'SLICE_MS')} at a time, and all visitors' rooms count as one. A
busy room's requests and messages wait for its next turn.

## What a peer may send

Each [message](messages.md#wire-format) also has a maximum size.

| Limit | Value | Beyond it |
|---|---|---|
| Traffic from one peer | ${limit('src/node/network/ingress.ts', 'PEER_BYTES_PER_SECOND')}, after a burst of ${limit('src/node/network/ingress.ts', 'PEER_BURST_BYTES')} | Its messages are ignored. |
| Requests in progress | ${limit('src/platform/libp2p/limits.ts', 'MAX_INBOUND_REQUESTS')}, and ${limit('src/platform/libp2p/limits.ts', 'MAX_INBOUND_REQUESTS_PER_PEER')} from one peer | Further requests are rejected. |
| Time to answer a ping | ${limit('src/platform/libp2p/limits.ts', 'PING_TIMEOUT_MS')} | The link is closed. |

## Library

| Limit | Value | Beyond it |
|---|---|---|
| Calls of \`submit\` that wait to be signed | ${limit('src/library/outbox/submissions.ts', 'MAX_WAITING_SUBMISSIONS')} | A further call fails with \`busy\`. |
| Reads that wait for their turn | ${limit('src/library/readQueue.ts', 'MAX_WAITING_READS')} | A further read fails with \`busy\`. |
| A read's wait for the node to catch up | ${limit('src/library/sharedMethods.ts', 'CATCH_UP_TIMEOUT_MS')} | The read fails. |
| Blocks by which a reader of \`finalHeads()\` may lag | ${limit('src/node/runtime/light/finalHeadLog.ts', 'MAX_UNREAD_HEADS')} | The reader gets an error, and must call it again. |

## A local testnet

| Limit | Value | Beyond it |
|---|---|---|
| Validators | ${limit('server/testnet/settings.ts', 'MAX_TESTNET_NODES')} | The testnet does not start. |
| Funded accounts | ${limit('server/testnet/settings.ts', 'MAX_TESTNET_ACCOUNTS')} | The testnet does not start. |
| Attached nodes | ${limit('server/testnet/attachedNodes.ts', 'MAX_ATTACHED_NODES')} | A further node is refused. |
| Latency of a message | ${limit('server/testnet/runningTestnet.ts', 'MAX_LATENCY_MS')} | The setting is refused. |
| Calls that wait at once, including transactions | ${limit('server/testnet/waiters.ts', 'MAX_TESTNET_CALLS')} | A further call fails with \`busy\`. |
| Final blocks that a validator without a data folder keeps | ${limit('server/testnet/validator.ts', 'TESTNET_MEMORY_BLOCKS')} | The oldest are deleted. |

## The lab and the workbench

| Limit | Value | Beyond it |
|---|---|---|
| A run in the lab | ${limit('src/sim/service/labScenario.ts', 'MAX_LAB_NODES')} nodes and ${limit('src/sim/service/labScenario.ts', 'MAX_LAB_SECONDS')} of virtual time | The scenario is refused. |
| Drafts of your own rules in the lab | ${limit('src/app/lab/customRules/rulesDraft.svelte.ts', 'MAX_DRAFTS')} | The draft that you changed longest ago moves to *Earlier versions*. |
| Earlier versions that an editor lists | ${limit('src/app/session/drafts/draftHistory.svelte.ts', 'MAX_EARLIER_VERSIONS')} | The oldest is deleted. |
| A protocol | ${limit(WORKBENCH, 'WORKBENCH_LIMITS.sourceLength')} characters and ${limit(WORKBENCH, 'WORKBENCH_LIMITS.nodes')} nodes | The protocol is refused. |
| Time to decide once the network is stable | ${limit(WORKBENCH, 'WORKBENCH_LIMITS.terminationMs')} | The run violates termination. |
| Handler calls in one run | ${limit(WORKBENCH, 'WORKBENCH_LIMITS.steps')} | The run is reported as a flood. |
| Messages, timers and decisions of one handler call | ${limit(WORKBENCH, 'WORKBENCH_LIMITS.actionsPerStep')} | The handler throws a \`RangeError\`. |
| A message | ${limit(WORKBENCH, 'WORKBENCH_LIMITS.messageLength')} characters of JSON | The handler throws a \`RangeError\`. |
| Steps of a search outside the browser | ${limit('server/grading/protocolOptions.ts', 'STEPS_PER_RUN')} for each run, and at least ${limit('server/grading/protocolOptions.ts', 'MIN_STEP_LIMIT')} | The search gives up. \`--step-limit\` allows more. |
| Processor time of one run in \`quorumble check\` | ${limit('server/grading/protocolSearch.ts', 'RUN_CPU_SECONDS')} | The search gives up. |
| An assignment | ${limit('src/shared/workbench/assignment.ts', 'MAX_STAGES')} stages of ${limit('src/shared/workbench/assignment.ts', 'MAX_POINTS')} points each | The assignment is refused. |
| A zip archive of submissions | ${limit('server/submissions/submittedFiles.ts', 'MAX_ARCHIVE_BYTES')} and ${limit('server/submissions/zipArchive.ts', 'MAX_ENTRIES')} entries | The archive is refused. Unpack it, and name the folder. |
| One student's code files | ${limit('server/grading/protocolFiles/candidates.ts', 'MAX_STUDENT_FILES')}, in ${limit('server/submissions/submittedFiles.ts', 'MAX_FOLDER_DEPTH')} levels of folders, also in an archive | The rest is not searched for the protocol. |
| One student's own zip archives | ${limit('server/submissions/attempts.ts', 'MAX_STUDENT_ARCHIVES')}, of ${limit('server/submissions/attempts.ts', 'MAX_STUDENT_ARCHIVE_BYTES')} each | The archive is not opened, and the report says so. |
`
}
