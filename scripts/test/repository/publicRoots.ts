/**
 * Lists where stored and public names are declared. Update the path or the declaration name when
 * code moves. Category and label keys appear in vectors/publicNames.json and must not change.
 */

/**
 * - `data`: fields and string values of a type; functions are skipped because JSON omits them.
 * - `api`: the same, plus methods with their parameters and results.
 * - `values`: only the string values of a type.
 * - `keys`: only the top-level keys of a declaration, such as a table of flags.
 * - `objects`: fields of every object literal inside a declaration.
 * - `strings`: string and template literals inside a declaration.
 * - `json`: fields of everything that the file passes to `JSON.stringify`.
 * - `ssz`: fields of the file's top-level SSZ schemas.
 * - `flags`: options that the file passes to `parseArgs`.
 * - `exports`: the file's exported values and types.
 */
export type Root =
  | readonly [kind: 'data' | 'api' | 'values' | 'keys' | 'objects' | 'strings', file: string, declaration: string]
  | readonly [kind: 'json' | 'ssz' | 'flags' | 'exports', file: string]

/**
 * The folders to search for domain-separation tags of hashes, environment variables and names that
 * contain the product's name.
 */
export const SOURCE_FOLDERS = ['src', 'server', 'workers']
/** The hash function whose first argument is a domain-separation tag. */
export const TAGGED_HASH_FUNCTION = 'taggedHash'
/**
 * Fields whose nested names are not public. A saved simulator run stores only the name of its
 * injected bug (`mutant`), not that object's fields.
 */
export const OPAQUE_FIELDS = ['mutant']

export const ROOTS: Record<string, Record<string, Root>> = {
  library: { exports: ['exports', 'server/library/library.ts'] },
  browserLibrary: { exports: ['exports', 'src/library/browser/browser.ts'] },
  commands: {
    subcommands: ['objects', 'server/cli/command.ts', 'COMMANDS'],
    server: ['keys', 'server/cli/options/serverFlags.ts', 'SERVER_FLAGS'],
    agent: ['keys', 'server/cli/agent/agentCommand.ts', 'AGENT_FLAGS'],
    check: ['keys', 'server/cli/check/checkCommand.ts', 'CHECK_FLAGS'],
    checkRecord: ['objects', 'server/cli/check/checkOutput.ts', 'gradeRecord'],
    mine: ['keys', 'server/cli/mine/mineCommand.ts', 'MINE_FLAGS'],
    page: ['keys', 'server/cli/pageCommand.ts', 'PAGE_FLAGS'],
    verify: ['keys', 'server/cli/verifyCommand.ts', 'VERIFY_FLAGS'],
    testnet: ['keys', 'server/testnet/command.ts', 'TESTNET_FLAGS'],
    try: ['keys', 'server/cli/agent/tryCommand.ts', 'TRY_FLAGS'],
    tryRecord: ['objects', 'src/shared/contest/contestRanking.ts', 'contestRecords'],
    sim: ['flags', 'src/sim/cli/main.ts']
  },
  api: {
    startNode: ['api', 'server/library/library.ts', 'startNode'],
    browserStartNode: ['api', 'src/library/browser/browser.ts', 'startNode'],
    signTransaction: ['api', 'server/library/library.ts', 'signTransaction'],
    newKey: ['api', 'server/library/library.ts', 'newKey'],
    checkProtocol: ['api', 'server/library/library.ts', 'checkProtocol'],
    console: ['api', 'src/app/session/consoleApi.ts', 'QuorumbleConsole'],
    httpMining: ['data', 'server/http/apiTypes.ts', 'MiningAnswer'],
    httpBootstrap: ['data', 'server/http/apiTypes.ts', 'Bootstrap'],
    httpWitness: ['data', 'server/http/apiTypes.ts', 'WitnessAnswer'],
    httpHealth: ['objects', 'server/http/httpApi.ts', 'health'],
    httpTransaction: ['data', 'src/shared/chain/lookups.ts', 'TransactionStatus'],
    httpAccount: ['data', 'src/shared/chain/lookups.ts', 'AgentAccount'],
    httpList: ['data', 'src/shared/views/lists.ts', 'ListPage'],
    httpListName: ['values', 'src/shared/views/lists.ts', 'ListName'],
    httpError: ['objects', 'server/http/responses.ts', 'sendError'],
    httpSpaceStream: ['json', 'server/http/spaceStream.ts'],
    httpAgents: ['data', 'src/node/runtime/lookups/listing.ts', 'agents']
  },
  classroom: {
    call: ['data', 'src/shared/classroom/classRequests.ts', 'WireCall'],
    reply: ['data', 'src/shared/classroom/classRequests.ts', 'ClassReply'],
    news: ['data', 'src/shared/classroom/classroom.ts', 'ClassUpdate'],
    channel: ['data', 'src/shared/classroom/classRequests.ts', 'ClassChannelMessage'],
    student: ['data', 'src/shared/classroom/classRequests.ts', 'StudentMessage'],
    signed: ['data', 'src/shared/classroom/classroom.ts', 'SignedPayload'],
    teacher: ['data', 'src/shared/classroom/classRequests.ts', 'TeacherCommand'],
    port: ['data', 'src/shared/classroom/classRequests.ts', 'NetworkCommand'],
    teacherRequest: ['json', 'src/app/class/classClient.svelte.ts'],
    studentRequest: ['json', 'src/app/class/student/studentClient.svelte.ts'],
    savedClass: ['json', 'src/app/class/classHistory.svelte.ts'],
    frame: ['data', 'src/shared/classroom/classroom.ts', 'ClassFrame'],
    classFile: ['json', 'src/classHost/runtime/classRecord.ts']
  },
  scripts: {
    view: ['data', 'src/agent/script/view.ts', 'ScriptView'],
    decision: ['strings', 'src/agent/script/decision.ts', 'DECISION_FIELDS'],
    ordering: ['values', 'src/agent/script/decision.ts', 'Ordering'],
    socialDecision: ['data', 'src/agent/script/decision.ts', 'SocialDecision'],
    transfer: ['data', 'src/agent/script/decision.ts', 'transfers'],
    personality: ['data', 'src/core/social/personalities.ts', 'Personality'],
    labFunctions: ['strings', 'src/sim/lab/customRules.ts', 'FUNCTIONS'],
    labRank: ['data', 'src/sim/lab/customRules.ts', 'args'],
    labTaste: ['data', 'src/sim/lab/customRules.ts', 'block'],
    labLie: ['data', 'src/sim/lab/customRules.ts', 'what'],
    labCall: ['objects', 'src/sim/lab/customRules.ts', 'viewOf']
  },
  links: {
    labKeys: ['strings', 'src/shared/lab/labLink.ts', 'formatLabLink'],
    labActions: ['values', 'src/shared/lab/lab.ts', 'LabAction'],
    roomKeys: ['strings', 'src/app/session/navigation/routes.ts', 'roomHref'],
    sharedAgent: ['json', 'src/app/room/agent/agentLink.ts']
  },
  recordings: {
    line: ['json', 'src/sim/engine/recording.ts'],
    encoding: ['objects', 'src/sim/engine/recording.ts', 'toPlain'],
    message: ['objects', 'src/sim/engine/recording.ts', 'encodeMessages'],
    opening: ['data', 'src/node/full/opening.ts', 'Opening'],
    input: ['data', 'src/node/base/messages.ts', 'Input'],
    // A node's recording stores a hash of the JSON of each output (effect). The order of an
    // effect's keys must therefore not change.
    effect: ['data', 'src/node/base/messages.ts', 'Effect']
  },
  simulator: {
    runFile: ['json', 'src/sim/engine/runFile.ts'],
    logLine: ['data', 'src/sim/engine/eventLog.ts', 'LogLine'],
    logInput: ['objects', 'src/sim/engine/eventLog.ts', 'idsOf'],
    logEvent: ['objects', 'src/sim/engine/simulation.ts', 'sink'],
    output: ['json', 'src/sim/cli/main.ts']
  },
  files: {
    key: ['json', 'src/node/storage/keyFile.ts'],
    proof: ['data', 'src/core/proofs/proofFile.ts', 'ProofFile'],
    fork: ['json', 'src/node/light/forkFile.ts'],
    minerSettings: ['data', 'server/cli/mine/minerSettings.ts', 'MinerSettings'],
    plotList: ['json', 'server/cli/mine/plotList.ts'],
    hideList: ['json', 'src/app/room/memes/gallery/hiddenMemes.svelte.ts']
  },
  paths: {
    store: ['strings', 'server/node/dataDirectory.ts', 'STORE_FOLDER'],
    archivedStore: ['strings', 'server/node/dataDirectory.ts', 'ASIDE_PREFIX'],
    automaticArchive: ['strings', 'server/node/dataDirectory.ts', 'AUTOMATIC_SUFFIX'],
    watermarks: ['strings', 'server/node/dataDirectory.ts', 'WATERMARKS_FOLDER'],
    watermark: ['strings', 'src/node/storage/watermarkFileName.ts', 'watermarkFileName'],
    data: ['strings', 'server/cli/options/serverFlags.ts', 'DEFAULT_DATA_DIRECTORY'],
    user: ['strings', 'server/cli/userFolder.ts', 'userFolder'],
    agents: ['strings', 'server/cli/agent/agentCommand.ts', 'dataDirectory'],
    minerChain: ['strings', 'server/cli/mine/plotDrive.ts', 'CHAIN_FOLDER'],
    class: ['strings', 'server/classroom/classFile.ts', 'FILE_NAMES'],
    teacher: ['strings', 'server/classroom/teacherSecret.ts', 'FILE_NAME'],
    address: ['strings', 'server/address/advertisedAddress.ts', 'FILE_NAME'],
    plots: ['strings', 'src/node/plots/plotStorage.ts', 'plotFolderName'],
    plot: ['strings', 'src/node/runtime/plots/plotService.ts', 'plotName']
  },
  databases: {
    rows: ['data', 'src/node/storage/store/records.ts', 'Rows'],
    meta: ['data', 'src/node/storage/store/records.ts', 'Meta'],
    levelKeys: ['strings', 'src/platform/server/levelRows.ts', 'keysOf'],
    levelValues: ['objects', 'src/platform/server/levelRows.ts', 'valueOf'],
    levelIdentity: ['objects', 'src/platform/server/levelRows.ts', 'keyAsText'],
    levelBlockCount: ['strings', 'src/platform/server/levelStore.ts', 'BLOCK_COUNT_KEY'],
    indexedDb: ['data', 'src/platform/browser/idbSchema.ts', 'Schema'],
    originName: ['strings', 'src/platform/browser/originDb.ts', 'DATABASE'],
    origin: ['data', 'src/platform/browser/originDb.ts', 'Schema'],
    plotStore: ['strings', 'src/platform/browser/plotFolder.ts', 'BLOCKS']
  },
  localStorage: {
    settings: ['data', 'src/app/session/settings.svelte.ts', 'Stored'],
    guide: ['data', 'src/app/room/goals/reachedGoals.svelte.ts', 'GuideProgress'],
    agents: ['data', 'src/app/session/node/agentPrograms.ts', 'RememberedProgram'],
    agentDraft: ['data', 'src/app/room/agent/agentEditor.svelte.ts', 'Draft'],
    protocolDraft: ['data', 'src/app/workbench/protocolDraft.svelte.ts', 'StoredDraft'],
    labDrafts: ['data', 'src/app/lab/customRules/rulesDraft.svelte.ts', 'SavedDraft'],
    memeDraft: ['data', 'src/app/room/memes/studio/draft.ts', 'Draft']
  },
  network: {
    topics: ['values', 'src/node/ports.ts', 'Topic'],
    topic: ['strings', 'src/platform/libp2p/protocols.ts', 'topicName'],
    requests: ['strings', 'src/platform/libp2p/protocols.ts', 'requestProtocol'],
    peerExchange: ['strings', 'src/platform/libp2p/protocols.ts', 'peerListProtocol'],
    peerDirectory: ['strings', 'src/platform/libp2p/protocols.ts', 'directoryProtocol'],
    iceServers: ['strings', 'src/platform/libp2p/protocols.ts', 'iceServerProtocol'],
    tabMessage: ['data', 'src/platform/browser/tabNetwork.ts', 'TabMessage'],
    slotProbe: ['data', 'src/platform/browser/slotPresence.ts', 'Probe']
  },
  // The field names of SSZ schemas are public, because they appear in proof paths, audits, the
  // message catalogue and `--family` parameters.
  ssz: {
    core: ['ssz', 'src/core/schema.ts'],
    light: ['ssz', 'src/core/light/schema.ts'],
    proof: ['ssz', 'src/core/proofs/proofSchema.ts'],
    blockWitness: ['ssz', 'src/core/proofs/blockWitnessSchema.ts'],
    stateWitness: ['ssz', 'src/core/state/witnessSchema.ts'],
    sync: ['ssz', 'src/core/sync/messages.ts'],
    meme: ['ssz', 'src/core/social/memeRecipe.ts'],
    nodeFile: ['ssz', 'src/node/runtime/storage/nodeFile.ts'],
    chaos: ['ssz', 'src/core/families/chaos/parameters.ts'],
    midnight: ['ssz', 'src/core/families/midnight/parameters.ts'],
    spacetime: ['ssz', 'src/core/families/spacetime/rules.ts'],
    spacetimeClaim: ['ssz', 'src/core/families/spacetime/claim.ts'],
    vision: ['ssz', 'src/core/families/vision/parameters.ts']
  }
}
