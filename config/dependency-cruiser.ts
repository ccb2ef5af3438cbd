/**
 * Enforces the import rules in docs/internals/architecture.md. Each layer lists everything that it may
 * import, and any other import is an error. Type-only imports disappear in the build, so a layer
 * can be restricted to another layer's types with `dependencyTypesNot`.
 */
import type { IConfiguration, IForbiddenRuleType as Rule } from 'dependency-cruiser'

/** Tests are never bundled, so they may import whatever they test. */
const TESTS = '[.]test[.]ts$|/lessons/testing/'
/** The simulator's command-line entry points, which start threads and print output. */
const SIM_DRIVERS =
  '^src/sim/(cli/main|cli/fuzz|testing/(countedRoom|defaultRoom|userRoom|randomRecoveries|recoverySchedules))[.]ts$'

const npm = (...names: string[]) => names.map(name => `^node_modules/${name}`)
/**
 * Hashing, signature and codec libraries. The codec library needs `buffer`, either as the npm
 * package or as Node's built-in module.
 */
const CORE_LIBRARIES = [
  ...npm('@noble/(ciphers|ed25519|hashes)/', '@chainsafe/(ssz|persistent-merkle-tree|as-sha256)/', 'buffer/'),
  '^buffer$'
]
/** libp2p, plus a hash library because gossip must compute message ids synchronously. */
const P2P_LIBRARIES = npm('libp2p/', '@libp2p/', '@multiformats/', '@noble/hashes/')
/**
 * The core helpers that adapters may use: `bytes` for hex and comparison, and `generationMap` for
 * bounded caches.
 */
const CORE_FOR_ADAPTERS = ['^src/core/encoding/bytes[.]ts$', '^src/core/generationMap[.]ts$']
/**
 * Store logic shared by all backends, including the vote guard (R6). The adapters supply the
 * database transactions.
 */
const STORE = '^src/node/storage/store/'
/**
 * The file that defines the message schemas. Each schema is both a value and a type, so the import
 * rules count this file among the core's types.
 */
const SCHEMA = '^src/core/schema[.]ts$'
/**
 * The core definitions (limits, names and personalities) that validate an agent's configuration.
 */
const AGENT_CONFIG_RULES = '^src/core/(limits|result|text/displayName|encoding/bytes|opinions/personalities)[.]ts$'
/** The data that an agent script receives, and the script's memory limit. */
const SCRIPT_VIEW = '^src/agent/script/view[.]ts$'
/** The interpreter that runs user scripts, and the assembler that its meter is written with. */
const SANDBOX_LIBRARIES = [
  ...npm('quickjs-emscripten-core/', '@jitl/quickjs-wasmfile-release-sync/'),
  '^src/core/crypto/wasm/assembler[.]ts$'
]
/** The protocol workbench and the data that it exchanges. */
const WORKBENCH = ['^src/workbench/', '^src/shared/workbench/workbench(Faults|Scenario|Text)?[.]ts$']
/** The reader of a teacher's assignment, which the page and the command share. */
const ASSIGNMENT = '^src/shared/workbench/assignment[.]ts$'
/** The rules, schedule and results of a match, which the page, the command and the simulator share. */
const MATCH = '^src/shared/(match/|contest/configProblem[.]ts$)'
/** The map of tastes, and the pictures that its memes are drawn with. */
const TASTE_MAP = '^src/agent/(pictures/|script/(tasteMap|scriptMeme)[.]ts$)'
/** The types that the page and the node share: display data, transaction requests and replies. */
const SHARED_TYPES = [
  '^src/shared/(views/[a-z]+|api|apiResult|hex|space|contest/contest)[.]ts$',
  '^src/shared/apps/(apps|channels|outbox)[.]ts$',
  '^src/shared/chain/(arrivalHistory|audit|blockVotes|intents|lookups|resubmission|transactionFields)[.]ts$',
  '^src/shared/classroom/(classroom|group|simulatedStudents)[.]ts$',
  '^src/shared/social/(alliances|conflicts|memes|persuasion|standings)[.]ts$'
]
/** The characters of the bots and the faces of a room's members, which the page, the node and the simulator share. */
const CAST = '^src/shared/social/(bots|faces)[.]ts$'
/** The index of a list of agents, which the page and the node share. */
const AGENT_LOOKUP = '^src/shared/views/agentLookup[.]ts$'
/** The rules and messages of a class, which the page and the host share, and the library of their schemas. */
const CLASSROOM = ['^src/shared/classroom/', '^src/shared/(parse|apps/apps|contest/contest)[.]ts$', ...npm('valibot/')]
/** The lab's requests, replies and link format, which the page and the simulator share. */
const LAB = '^src/shared/lab/'
/**
 * The interfaces between a node and its platform, and the mapping from peer ids to keys. The clock
 * interface has its own file, so that deterministic code can import it without the other
 * interfaces.
 */
const PORTS = '^src/node/(ports|clock|peerIds|plots/plotStorage)[.]ts$'
/**
 * A signer for simulations and tests only. It uses our own curve arithmetic, which does not run in
 * constant time.
 */
const INSECURE_SIGNER = '^src/core/crypto/insecureSigner[.]ts$'
/**
 * The entry points that start the simulator: its workers, `quorumble try` and the dispatcher of commands.
 */
const SIM_STARTERS =
  '^(workers/(sim|match)[.]worker|server/cli/(command|agent/try(Chaos|Command|Match))|server/threads/match(Service|Threads))[.]ts$'
/** Adapters that depend on Node.js. */
const SERVER_ADAPTERS = '^src/platform/(server/|crypto/nodeFast[.]ts$)'
/** The tests' static host takes its headers from the server's code, so that the two cannot differ. */
const SERVER_HEADERS_IN_TESTS = '^e2e/support/serverHeaders[.]ts$'
/** The only file in the page that connects the WebRTC bridge. */
const RTC_WIRE = '^src/app/[^.]*rtcWire[.]ts$'
/** The only files in the page that deal with the stored identities of other tabs. */
const STORED_IDENTITIES = '^src/app/session/(inheritedName|node/storedNodes|node/storedBots)[.]ts$'
/** The only file in the page that stores the messages of channels. */
const STORED_MESSAGES = '^src/app/apps/storedMessages[.]ts$'

/**
 * The folders of src/node, from the lowest layer to the highest. A file may import only its own
 * folder and the folders listed before it. '.' stands for the files directly in src/node.
 */
const NODE_FOLDERS = [
  // The ports, and what the components of a core share.
  '.',
  'storage/store',
  'base',
  // The components of the two cores.
  'storage',
  'network',
  'transactions',
  'chain',
  'sync',
  'production',
  'voting',
  'recovery',
  'lightServer',
  'channels',
  // The cores, which assemble those components.
  'light',
  'full',
  // Synchronous code that reads a core or prepares its inputs.
  'queries',
  'social/persuasion',
  'social/standings',
  'social',
  'intents',
  'views',
  'plots',
  'testnet',
  // The driver that both kinds of node share, and the asynchronous part of each feature.
  'runtime/driver',
  'runtime/storage',
  'runtime/network',
  'runtime/blocks',
  'runtime/social',
  'runtime/lookups',
  'runtime/plots',
  'runtime/agent',
  // The runtimes, which assemble those parts.
  'runtime/light',
  'runtime',
  'testing'
]
/** The folders of src/agent, in the same kind of order. */
const AGENT_FOLDERS = ['config', 'pictures', 'script', '.', 'social', 'social/testing']
/** The folders of src/platform, in the same kind of order. */
const PLATFORM_FOLDERS = [
  '.',
  'crypto',
  'network',
  // The workarounds are set apart for upgrades, and share the adapter's limits and formats.
  'libp2p(/workarounds)?',
  'sandbox/metering',
  'sandbox',
  'sandbox/testing',
  'offline',
  'browser',
  'server',
  'contract',
  'contract/harness'
]

/** The folders of server/, in the same kind of order. */
const SERVER_FOLDERS = [
  // The options, `StartError` and the package's files.
  '.',
  'library/environment',
  'library/warnings',
  // A room's parts, and the function that builds it.
  'data',
  'data/restore',
  'node',
  'notices',
  'http',
  'classroom/simulated',
  'classroom',
  'apps',
  'api',
  'threads',
  'room',
  // The machine's addresses, the server's rooms, and the port in front of them.
  'address',
  'rooms/stored',
  'backup',
  'rooms/sharing',
  'rooms',
  'rooms/backups',
  'rooms/backups/upload',
  'rooms/api',
  'listener',
  // The rest of what the library and the commands do.
  'peer',
  'testnet',
  'submissions',
  'grading/protocolFiles',
  'grading/report',
  'grading',
  'grading/gradebook',
  'library',
  // The command line.
  'cli/process',
  'cli/options',
  'cli/terminal',
  'cli/agent',
  'cli/backup',
  'cli/check',
  'cli/mine',
  'cli/testnet',
  'cli',
  'testing'
]

/** The parts of the page, in the same kind of order. Each includes its subfolders. */
const APP_FOLDERS = [
  ...[
    // What all parts share.
    'i18n',
    'session',
    'ui',
    // Making, finding and managing a server's rooms.
    'rooms',
    // The parts of the product.
    'room',
    'testnet',
    'apps',
    'lab',
    'workbench',
    'class',
    'course',
    // What assembles them.
    'shell',
    'offline',
    'embed'
  ].map(part => `${part}(|/.+)`),
  '.',
  'testing'
]

/**
 * Builds the rules that keep the folders under `root` in order, so that no two of them can import
 * each other, even for types. A folder does not include its subfolders, which are listed separately.
 * @param folders from the lowest to the highest
 */
function folderOrder(root: string, folders: string[]): Rule[] {
  const paths = folders.map(folder => (folder === '.' ? root : `${root}/${folder}`))
  const filesIn = paths.map(path => `^${path}/[^/]+$`)
  return [
    ...paths.map((path, index): Rule => ({
      name: 'folder-order',
      severity: 'error',
      comment: `${path} may import only the folders of ${root} that are listed before it in config/dependency-cruiser.ts. Move what they share into the lower folder.`,
      from: { path: filesIn[index], pathNot: TESTS },
      to: { path: `^${root}/`, pathNot: filesIn.slice(0, index + 1) }
    })),
    {
      name: 'folder-not-in-order',
      severity: 'error',
      comment: `Add this folder to the order of ${root} in config/dependency-cruiser.ts.`,
      from: { path: `^${root}/`, pathNot: [TESTS, ...filesIn] },
      to: {}
    }
  ]
}

/** What a layer may import. */
interface Allowed {
  /** Both values and types. */
  to: string[]
  /** Only types. */
  types?: string[]
  /** Node's built-in modules. */
  node?: boolean
}

function layer(name: string, comment: string, from: { path: string; pathNot?: string[] }, allowed: Allowed): Rule[] {
  const { to, types = [], node = false } = allowed
  const source = { path: from.path, pathNot: [TESTS, ...(from.pathNot ?? [])] }
  const nodeToo = node ? { dependencyTypesNot: ['core' as const] } : {}
  const only: Rule = { name, severity: 'error', comment, from: source, to: { pathNot: [...to, ...types], ...nodeToo } }
  if (types.length === 0) return [only]
  const typesOnly: Rule = {
    name: `${name}-types-only`,
    severity: 'error',
    comment,
    from: source,
    to: { path: types, pathNot: to, dependencyTypesNot: ['type-only'] }
  }
  return [only, typesOnly]
}

export default {
  forbidden: [
    ...layer(
      'core',
      'Core may import only core and the hashing, signature and codec libraries.',
      { path: '^src/core/' },
      { to: ['^src/core/', ...CORE_LIBRARIES] }
    ),
    {
      name: 'no-cross-family-import',
      severity: 'error',
      comment: 'A family may import the shared core rules, but not another family.',
      from: { path: '^src/core/families/([^/]+)/' },
      to: { path: '^src/core/families/([^/]+)/', pathNot: '^src/core/families/$1/' }
    },
    {
      name: 'no-family-import-in-core',
      severity: 'error',
      comment: 'Shared rules must use the family interface. Only src/core/families/*.ts may import a specific family.',
      from: { path: '^src/core/', pathNot: ['^src/core/families/', '^src/core/testing/', TESTS] },
      to: { path: '^src/core/families/[^/]+/', dependencyTypesNot: ['type-only'] }
    },
    ...layer(
      'agent',
      'An agent may import only core and shared types, the schemas, and what it needs to parse and validate its TOML configuration.',
      { path: '^src/agent/' },
      {
        to: ['^src/agent/', SCHEMA, AGENT_CONFIG_RULES, ...npm('leven/', 'smol-toml/')],
        types: ['^src/core/', CAST, ...SHARED_TYPES]
      }
    ),
    ...layer(
      'node',
      'The node may import only core, agent, the bots and the shared types that describe its views.',
      { path: '^src/node/' },
      { to: ['^src/node/', '^src/core/', '^src/agent/', CAST, AGENT_LOOKUP], types: SHARED_TYPES }
    ),
    ...layer(
      'class-host',
      'The host of a class may import only the node, agent, core, the bots, the house agents’ names, the shared code of a class and shared types.',
      { path: '^src/classHost/' },
      {
        to: [
          '^src/(classHost|node|agent|core)/',
          CAST,
          AGENT_LOOKUP,
          ...CLASSROOM,
          '^src/shared/match/houseAgents[.]ts$'
        ],
        types: SHARED_TYPES
      }
    ),
    ...folderOrder('src/classHost', ['.', 'runtime']),
    ...folderOrder('src/node', NODE_FOLDERS),
    ...folderOrder('src/app', APP_FOLDERS),
    ...folderOrder('server', SERVER_FOLDERS),
    ...folderOrder('src/agent', AGENT_FOLDERS),
    ...folderOrder('src/platform', PLATFORM_FOLDERS),
    ...layer(
      'store',
      'Store logic is shared by all backends, so it may import only the ports, the byte helpers and the vote guard.',
      { path: STORE },
      { to: [STORE, PORTS, '^src/core/(encoding/bytes|consensus/voteGuard)[.]ts$'] }
    ),
    ...layer(
      'sim',
      'The simulator may import only core, agent, node, the bots, the definitions of the lab and the match, and shared types.',
      { path: '^src/sim/', pathNot: [SIM_DRIVERS] },
      {
        to: ['^src/sim/', '^src/core/', '^src/agent/', '^src/node/', CAST, LAB, MATCH],
        types: SHARED_TYPES
      }
    ),
    ...layer(
      'sim-drivers',
      'The simulator CLI may also import Node.js modules, the native signature verifier and the script sandbox.',
      { path: SIM_DRIVERS },
      {
        to: [
          '^src/sim/',
          '^src/core/',
          '^src/agent/',
          '^src/node/',
          CAST,
          LAB,
          '^src/platform/crypto/nodeFast[.]ts$',
          '^src/platform/server/(argumentErrors|consumedFlags|fileLines|homePath|output)[.]ts$',
          '^src/platform/sandbox/quickjs[.]ts$'
        ],
        node: true
      }
    ),
    ...layer(
      'workbench',
      'The workbench is separate from the node. It may import only its shared files, the parser, the edit distance, and the event queue and random numbers of the simulator.',
      { path: '^src/workbench/' },
      { to: [...WORKBENCH, '^src/sim/engine/(eventQueue|random)[.]ts$', ...npm('acorn/', 'acorn-walk/', 'leven/')] }
    ),
    ...layer(
      'platform-browser',
      'Browser adapters may import only the ports, store logic, core types, the parser of a room’s refusal, libp2p, idb, Valibot, the script interpreter and the workbench.',
      { path: '^src/platform/', pathNot: [SERVER_ADAPTERS, '^src/platform/contract/', '/testing/'] },
      {
        to: [
          '^src/platform/(?!server/|contract/)',
          PORTS,
          STORE,
          SCRIPT_VIEW,
          '^src/shared/rooms/roomRefusal[.]ts$',
          ...CORE_FOR_ADAPTERS,
          ...P2P_LIBRARIES,
          ...SANDBOX_LIBRARIES,
          ...WORKBENCH,
          ...npm('idb/', 'valibot/')
        ],
        types: ['^src/core/']
      }
    ),
    ...layer(
      'tab',
      'src/tab connects a node to the browser adapters. It may not import the page, the simulator or server code.',
      { path: '^src/tab/' },
      {
        to: [
          '^src/tab/',
          '^src/library/',
          '^src/classHost/',
          '^src/node/',
          '^src/core/',
          '^src/agent/',
          '^src/shared/',
          '^src/platform/(?!server/|contract/)',
          ...npm('comlink/')
        ]
      }
    ),
    ...layer(
      'platform-server',
      'Server adapters may import only the ports, store logic, core types, libp2p, libsodium, the embedded database and Node.js modules.',
      { path: SERVER_ADAPTERS },
      {
        to: [
          '^src/platform/(?!browser/|contract/)',
          PORTS,
          STORE,
          ...CORE_FOR_ADAPTERS,
          ...P2P_LIBRARIES,
          ...npm(
            '@exodus/bytes/',
            'classic-level/',
            'crc-32/',
            'leven/',
            'libsodium-wrappers-sumo/',
            '@prometheus-io/client/',
            'snappyjs/',
            'ws/'
          )
        ],
        types: ['^src/core/'],
        node: true
      }
    ),
    ...layer(
      'shared',
      'Shared code may import only Comlink, Valibot, the reader of byte order marks and the types of core, agent and node.',
      { path: '^src/shared/', pathNot: [ASSIGNMENT, MATCH] },
      {
        to: ['^src/shared/', ...npm('@exodus/bytes/', 'comlink/', 'valibot/')],
        types: ['^src/core/', '^src/agent/', '^src/node/']
      }
    ),
    ...layer(
      'library',
      'The handles of the library run in Node.js and in a page, so they may import only shared code, a hash function and Valibot.',
      { path: '^src/library/', pathNot: ['^src/library/discovery/'] },
      {
        to: ['^src/library/(?!discovery/)', '^src/shared/', ...npm('@noble/hashes/', 'valibot/')],
        types: ['^src/library/discovery/']
      }
    ),
    ...layer(
      'discovery',
      'Room discovery runs in Node.js and in a worker, so it may import only shared code and core.',
      { path: '^src/library/discovery/' },
      { to: ['^src/library/', '^src/shared/', '^src/core/'] }
    ),
    ...layer(
      'assignment',
      'The reader of assignments may import only shared code, Valibot, and the TOML parser with its helpers.',
      { path: ASSIGNMENT },
      { to: ['^src/shared/', '^src/agent/config/', ...npm('leven/', 'smol-toml/', 'valibot/')] }
    ),
    ...layer(
      'match',
      'The shared code of a match may import only shared code, Valibot, the map of tastes and the parser of configurations.',
      { path: MATCH },
      {
        to: ['^src/shared/', '^src/agent/config/', '^src/core/result[.]ts$', TASTE_MAP, ...npm('valibot/')],
        types: ['^src/agent/']
      }
    ),
    ...layer(
      'app',
      'The page may import only shared code, the host of applications, the agent configuration schema, core types and its UI libraries. A single file connects the WebRTC bridge.',
      { path: '^src/app/', pathNot: [RTC_WIRE, STORED_IDENTITIES, STORED_MESSAGES] },
      {
        to: [
          '^src/app/',
          '^src/shared/',
          '^src/library/host/',
          '^src/agent/config/',
          SCRIPT_VIEW,
          TASTE_MAP,
          '^src/core/(bisect|limits|text/[a-zA-Z]+|memeFormat/memeText|opinions/personalities|encoding/pastedText)[.]ts$',
          ...npm('svelte/', 'comlink/', 'qr/', 'valibot/', 'virtua/', '@codemirror/', '@lezer/'),
          // The readers of users' files.
          ...npm('@zip.js/zip.js/', 'entities/', 'image-size/', 'numfmt/', 'saxen/'),
          '[.]css$'
        ],
        types: ['^src/core/', '^src/library/']
      }
    ),
    ...layer(
      'app-rtc-wire',
      'The file that connects the WebRTC bridge may import only the page, shared code and browser adapters.',
      { path: RTC_WIRE },
      { to: ['^src/app/', '^src/shared/', '^src/platform/browser/'] }
    ),
    ...layer(
      'app-stored-identities',
      'The files that deal with other tabs’ identities may import only the page, shared code and the two adapters that they need.',
      { path: STORED_IDENTITIES },
      { to: ['^src/app/', '^src/shared/', '^src/platform/browser/(databaseName|slotPresence)[.]ts$'] }
    ),
    ...layer(
      'app-stored-messages',
      'The file that stores the messages of channels may import only the page, shared code and the adapter that it needs.',
      { path: STORED_MESSAGES },
      { to: ['^src/app/', '^src/shared/', '^src/platform/browser/channelStore[.]ts$'], types: ['^src/library/'] }
    ),
    {
      name: 'room-knows-no-process',
      severity: 'error',
      comment:
        'Several rooms can share a process, so a room must not reach its output or its limits. Add what it needs to RoomHost.',
      from: { path: '^server/room/', pathNot: TESTS },
      to: { path: '^src/platform/server/(output|redirectedOutput|socketBudget)[.]ts$', reachable: true }
    },
    {
      name: 'secret-keys-use-library-curve',
      severity: 'error',
      comment: 'Code that uses secret keys must not depend on our own curve arithmetic, even indirectly.',
      from: { path: '^src/core/crypto/secretKey[.]ts$' },
      to: { path: ['^src/core/crypto/wasm/', '^src/core/crypto/(field|points)[.]ts$'], reachable: true }
    },
    {
      name: 'insecure-signer-is-for-simulations',
      severity: 'error',
      comment: 'The fast signer leaks its key through timing, so no real node may reach it, even indirectly.',
      from: {
        path: '^(src/(core|agent|node|classHost|platform|tab|shared|app)|workers|server)/',
        pathNot: [TESTS, '/testing/', '^src/platform/contract/', SIM_STARTERS, INSECURE_SIGNER]
      },
      to: { path: INSECURE_SIGNER, reachable: true }
    },
    {
      name: 'no-import-of-app',
      severity: 'error',
      comment: 'Workers, the server and libraries must not import the page.',
      // The manual's glossary is generated from the page's, by a script that no bundle contains.
      from: { pathNot: ['^src/app/', TESTS, '^scripts/docs/glossaryPage[.]ts$'] },
      to: { path: '^src/app/' }
    },
    {
      name: 'no-import-of-entry-points',
      severity: 'error',
      comment: 'Workers and the server are entry points, so other code must not import them.',
      from: { path: '^(src|e2e|bench)/', pathNot: SERVER_HEADERS_IN_TESTS },
      to: { path: '^(workers|server)/', dependencyTypesNot: ['type-only'] }
    },
    {
      name: 'no-server-code-in-browser',
      severity: 'error',
      comment: 'Code that runs in a browser tab must not import code that needs Node.js.',
      from: { path: '^(workers|src/tab|src/app|src/shared|src/platform/browser)/' },
      to: { path: [SERVER_ADAPTERS, '^server/'] }
    },
    {
      name: 'no-source-import-in-e2e',
      severity: 'error',
      comment: 'End-to-end tests use the product as a user does, so they must not import its source.',
      // These two run in the browser, as unit tests on real storage.
      from: {
        path: '^e2e/',
        pathNot: ['^e2e/browsers/storage/(setup|quota[.]browser)[.]ts$', SERVER_HEADERS_IN_TESTS]
      },
      to: { path: '^(src|workers|server|bench)/' }
    },
    {
      name: 'no-cycles',
      severity: 'error',
      comment: 'These files import each other. Merge them, or extract what they share.',
      from: {},
      to: { circular: true }
    },
    {
      name: 'no-orphans',
      severity: 'error',
      comment: 'This file has no imports and no importers. Delete it, or list it as an entry point in this rule.',
      from: {
        orphan: true,
        pathNot: [
          TESTS,
          '[.]d[.]ts$',
          '^[^/]+$',
          '/testing/cheats/',
          '/realIndexedDb[.]ts$',
          '/webkitWindow[.]js$',
          '/synchronousLintRule[.]ts$'
        ]
      },
      to: {}
    },
    {
      name: 'no-import-of-tests',
      severity: 'error',
      comment: 'Test files must not be imported. Move the shared code into a helper file.',
      from: {},
      to: { path: '[.](test|spec)[.]ts$' }
    },
    {
      name: 'resolvable',
      severity: 'error',
      comment: 'This import cannot be resolved.',
      from: {},
      to: { couldNotResolve: true }
    },
    {
      name: 'declared',
      severity: 'error',
      comment: 'Add this package to package.json. A transitive dependency can disappear with any update.',
      from: {},
      to: { dependencyTypes: ['unknown', 'undetermined', 'npm-no-pkg', 'npm-unknown'] }
    }
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    // GJS, which runs the tests' WebKit window, has `gi://` and `system` built in.
    exclude: { path: '^((dist|program|[.]cache|data)/|gi://|system$)' },
    tsPreCompilationDeps: true,
    detectJSDocImports: false,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'browser', 'default', 'types'],
      mainFields: ['module', 'main', 'types']
    }
  }
} satisfies IConfiguration
