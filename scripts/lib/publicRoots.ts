/**
 * Lists where stored and public names are declared. Update the path or the declaration name when
 * code moves. Category and label keys appear in vectors/publicNames.json and must not change.
 */

/**
 * - `data`: fields and string values of a type; functions are skipped because JSON omits them.
 * - `api`: the same, plus methods with their parameters and results.
 * - `values`: only the string values of a type.
 * - `objects`: fields of every object literal inside a declaration.
 * - `strings`: string and template literals inside a declaration.
 * - `json`: fields of everything that the file passes to `JSON.stringify`.
 * - `ssz`: fields of the file's top-level SSZ schemas.
 * - `flags`: options that the file passes to `parseArgs`.
 * - `exports`: the file's exported values and types.
 */
export type Root =
  | readonly [kind: 'data' | 'api' | 'values' | 'objects' | 'strings', file: string, declaration: string]
  | readonly [kind: 'json' | 'ssz' | 'flags' | 'exports', file: string]

/**
 * The folders to search for hash tags, environment variables and names that contain the product's
 * name.
 */
export const SOURCE_FOLDERS = ['src', 'headless', 'workers']
/** The function whose first argument is a hash tag. */
export const TAGGED_HASH_FUNCTION = 'taggedHash'
/** Run files store a mutant by name, so the fields of the object are internal. */
export const OPAQUE_FIELDS = ['mutant']

export const ROOTS: Record<string, Record<string, Root>> = {
  library: { exports: ['exports', 'headless/library.ts'] },
  commands: {
    subcommands: ['objects', 'headless/command.ts', 'inOneSentence'],
    server: ['flags', 'headless/options.ts'],
    agent: ['flags', 'headless/agentCommand.ts'],
    mine: ['flags', 'headless/mineCommand.ts'],
    sim: ['flags', 'src/sim/cli.ts']
  },
  api: {
    startNode: ['api', 'headless/library.ts', 'startNode'],
    signTransaction: ['api', 'headless/library.ts', 'signTransaction'],
    newKey: ['api', 'headless/library.ts', 'newKey'],
    console: ['api', 'src/app/console.ts', 'QuorumbleConsole'],
    httpMining: ['data', 'headless/httpApi.ts', 'MiningAnswer'],
    httpBootstrap: ['data', 'headless/httpApi.ts', 'Bootstrap'],
    httpWitness: ['data', 'headless/httpApi.ts', 'WitnessAnswer'],
    httpHealth: ['objects', 'headless/httpApi.ts', 'health'],
    httpList: ['data', 'src/bridge/views.ts', 'ListPage'],
    httpListName: ['values', 'src/bridge/views.ts', 'ListName'],
    httpError: ['objects', 'headless/responses.ts', 'sendError'],
    httpSpaceStream: ['json', 'headless/spaceStream.ts'],
    httpAgents: ['data', 'src/node/views/listing.ts', 'agents']
  },
  classroom: {
    call: ['data', 'src/bridge/classroom.ts', 'ClassCall'],
    reply: ['data', 'src/bridge/classroom.ts', 'ClassReply'],
    change: ['data', 'src/bridge/classroom.ts', 'ClassUpdate'],
    channel: ['data', 'src/bridge/classroom.ts', 'ClassChannelMessage'],
    student: ['data', 'src/bridge/classroom.ts', 'StudentMessage'],
    signed: ['data', 'src/bridge/classroom.ts', 'SignedPayload'],
    teacher: ['data', 'src/bridge/classroom.ts', 'TeacherCommand'],
    port: ['data', 'src/bridge/classroom.ts', 'NetworkCommand'],
    teacherRequest: ['json', 'src/app/classroom/classLine.svelte.ts'],
    studentRequest: ['json', 'src/app/classroom/pupilLine.svelte.ts'],
    savedClass: ['json', 'src/app/classroom/past.svelte.ts'],
    frame: ['data', 'src/bridge/classroom.ts', 'ClassFrame'],
    classFile: ['json', 'src/node/classroom/classNote.ts']
  },
  scripts: {
    view: ['data', 'src/agent/script/view.ts', 'ScriptView'],
    decision: ['strings', 'src/agent/script/decision.ts', 'DECISION_FIELDS'],
    ordering: ['values', 'src/agent/script/decision.ts', 'Ordering'],
    socialDecision: ['data', 'src/agent/script/decision.ts', 'SocialDecision'],
    transfer: ['data', 'src/agent/script/decision.ts', 'transfers'],
    personality: ['data', 'src/core/taste/personalities.ts', 'Personality'],
    labFunctions: ['strings', 'src/sim/lab/ownRules.ts', 'FUNCTIONS'],
    labRank: ['data', 'src/sim/lab/ownRules.ts', 'args'],
    labTaste: ['data', 'src/sim/lab/ownRules.ts', 'block'],
    labLie: ['data', 'src/sim/lab/ownRules.ts', 'what'],
    labCall: ['objects', 'src/sim/lab/ownRules.ts', 'viewOf']
  },
  links: {
    labKeys: ['strings', 'src/bridge/labLink.ts', 'formatLabLink'],
    labActions: ['values', 'src/bridge/lab.ts', 'LabAction'],
    roomKeys: ['strings', 'src/app/routes.ts', 'roomHref'],
    sharedAgent: ['json', 'src/app/logic/share.ts']
  },
  recordings: {
    line: ['json', 'src/sim/record.ts'],
    encoding: ['objects', 'src/sim/record.ts', 'toPlain'],
    message: ['objects', 'src/sim/record.ts', 'encodeMessages'],
    opening: ['data', 'src/node/disk/openCore.ts', 'Opening'],
    input: ['data', 'src/node/messages.ts', 'Input'],
    // A recording holds the hash of each effect's JSON, so the order of its keys matters too.
    effect: ['data', 'src/node/messages.ts', 'Effect']
  },
  simulator: {
    runFile: ['json', 'src/sim/runFile.ts'],
    logLine: ['data', 'src/sim/eventLog.ts', 'LogLine'],
    logInput: ['objects', 'src/sim/eventLog.ts', 'idsOf'],
    logEvent: ['objects', 'src/sim/simulation.ts', 'sink'],
    output: ['json', 'src/sim/cli.ts'],
    campaign: ['data', 'scripts/lib/longPlan.ts', 'LongRun']
  },
  files: {
    key: ['json', 'src/node/disk/keyFile.ts'],
    proof: ['data', 'src/core/proof/file.ts', 'ProofFile'],
    fork: ['json', 'src/node/light/forkFile.ts'],
    minerSettings: ['data', 'headless/minerSettings.ts', 'MinerSettings'],
    plotList: ['json', 'headless/miner.ts'],
    hideList: ['json', 'src/app/memes/hidden.svelte.ts']
  },
  paths: {
    store: ['strings', 'headless/dataDirectory.ts', 'STORE_FOLDER'],
    archivedStore: ['strings', 'headless/dataDirectory.ts', 'ASIDE_PREFIX'],
    automaticArchive: ['strings', 'headless/dataDirectory.ts', 'AUTOMATIC_SUFFIX'],
    watermarks: ['strings', 'headless/dataDirectory.ts', 'WATERMARKS_FOLDER'],
    watermark: ['strings', 'src/node/disk/markName.ts', 'watermarkFileName'],
    data: ['strings', 'headless/options.ts', 'DEFAULT_DATA_DIRECTORY'],
    user: ['strings', 'headless/userFolder.ts', 'userFolder'],
    agents: ['strings', 'headless/agentCommand.ts', 'dataDirectory'],
    minerChain: ['strings', 'headless/miner.ts', 'dataDirectory'],
    class: ['strings', 'headless/classFile.ts', 'FILE_NAME'],
    teacher: ['strings', 'headless/teacherKey.ts', 'FILE_NAME'],
    plots: ['strings', 'src/node/plots/plotDisk.ts', 'plotFolderName'],
    plot: ['strings', 'src/node/plots/plotService.ts', 'plotName']
  },
  databases: {
    rows: ['data', 'src/node/store/records.ts', 'Rows'],
    meta: ['data', 'src/node/store/records.ts', 'Meta'],
    levelKeys: ['strings', 'src/platform/headless/levelRows.ts', 'keysOf'],
    levelValues: ['objects', 'src/platform/headless/levelRows.ts', 'valueOf'],
    levelIdentity: ['objects', 'src/platform/headless/levelRows.ts', 'keyAsText'],
    levelBlockCount: ['strings', 'src/platform/headless/levelStore.ts', 'BLOCK_COUNT_KEY'],
    indexedDb: ['data', 'src/platform/browser/idbSchema.ts', 'Schema'],
    originName: ['strings', 'src/platform/browser/originDb.ts', 'DATABASE'],
    origin: ['data', 'src/platform/browser/originDb.ts', 'Schema'],
    plotStore: ['strings', 'src/platform/browser/plotFolder.ts', 'BLOCKS']
  },
  localStorage: {
    settings: ['data', 'src/app/state/settings.svelte.ts', 'Stored'],
    guide: ['data', 'src/app/logic/guide.ts', 'GuideProgress'],
    agents: ['data', 'src/app/state/node/agentPrograms.ts', 'RememberedProgram'],
    agentDraft: ['data', 'src/app/state/workbench.svelte.ts', 'Draft'],
    memeDraft: ['data', 'src/app/memes/draft.ts', 'Draft']
  },
  network: {
    topics: ['values', 'src/node/ports.ts', 'Topic'],
    topic: ['strings', 'src/platform/libp2p/protocols.ts', 'topicName'],
    requests: ['strings', 'src/platform/libp2p/protocols.ts', 'requestProtocol'],
    peerExchange: ['strings', 'src/platform/libp2p/protocols.ts', 'peersProtocol'],
    tabMessage: ['data', 'src/platform/browser/tabNetwork.ts', 'TabMessage'],
    slotProbe: ['data', 'src/platform/browser/slotPresence.ts', 'Probe']
  },
  // Proof paths, audits, the message catalogue and `--family` parameters show these field names.
  ssz: {
    core: ['ssz', 'src/core/schema.ts'],
    light: ['ssz', 'src/core/light/schema.ts'],
    proof: ['ssz', 'src/core/proof/schema.ts'],
    blockWitness: ['ssz', 'src/core/proof/witnessSchema.ts'],
    stateWitness: ['ssz', 'src/core/state/witnessSchema.ts'],
    sync: ['ssz', 'src/core/sync/messages.ts'],
    meme: ['ssz', 'src/core/memes/recipe.ts'],
    nodeFile: ['ssz', 'src/node/disk/nodeFile.ts'],
    chaos: ['ssz', 'src/core/families/chaos/parameters.ts'],
    midnight: ['ssz', 'src/core/families/midnight/parameters.ts'],
    spacetime: ['ssz', 'src/core/families/spacetime/rules.ts'],
    spacetimeClaim: ['ssz', 'src/core/families/spacetime/claim.ts'],
    vision: ['ssz', 'src/core/families/vision/parameters.ts']
  }
}
