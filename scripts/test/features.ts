/**
 * Says which browser specs test which source. A spec runs the built page, so its imports do not tell.
 * Every spec must be listed. Source that many features share, such as `src/shared`, is left out: it
 * belongs to the features that import it.
 */

export type Feature = {
  /** How its files' paths start. A file belongs to the feature with the longest match. */
  sources: string[]
  /** Names in e2e/, the broadest first, because a limited run takes them in this order. */
  specs: string[]
  /** How the paths of its slow unit tests start, besides those next to a changed file. */
  slowTests?: string[]
}

export const FEATURES: Record<string, Feature> = {
  consensus: {
    sources: ['src/core/consensus/', 'src/core/chain/', 'src/node/voting/', 'src/node/production/', 'src/node/chain/'],
    specs: ['node', 'committee', 'timeout'],
    slowTests: ['src/sim/scenarios/']
  },
  'full node': {
    sources: ['src/node/full/', 'src/node/base/', 'src/node/runtime/driver/', 'src/node/runtime/nodeRuntime.'],
    specs: ['node', 'serverRestart', 'stateSync', 'transactions', 'committee'],
    slowTests: ['src/sim/scenarios/', 'server/testnet/']
  },
  state: {
    sources: ['src/core/state/'],
    specs: ['transactions', 'light', 'stateSync', 'released'],
    slowTests: ['src/core/transactions/', 'src/sim/scenarios/', 'server/released']
  },
  families: {
    sources: ['src/core/families/', 'src/app/room/live/', 'src/app/room/why/'],
    specs: ['familyPictures', 'turns', 'families', 'firstWin']
  },
  recovery: {
    sources: ['src/node/recovery/', 'src/node/views/anchorState.'],
    specs: ['anchor', 'paused', 'leaving', 'studentsLeave'],
    slowTests: ['src/sim/scenarios/']
  },
  sync: { sources: ['src/core/sync/', 'src/node/sync/'], specs: ['stateSync', 'longChain'] },
  transactions: {
    sources: [
      'src/core/transactions/',
      'src/node/transactions/',
      'src/app/room/transactions/',
      'src/app/room/account/'
    ],
    specs: ['outcomes', 'transactions', 'receiving']
  },
  network: {
    sources: ['src/platform/libp2p/', 'src/platform/browser/rtc', 'src/node/network/', 'src/tab/network/'],
    specs: ['network', 'iceServers', 'debugLog', 'backgroundTab', 'slowLink']
  },
  connection: {
    sources: ['src/app/room/connection/'],
    specs: ['connectionCheck', 'returning', 'newerRoom', 'slowLink']
  },
  storage: {
    sources: ['src/node/storage/', 'src/node/runtime/storage/', 'src/platform/browser/', 'src/tab/storage/'],
    specs: ['storage', 'released', 'severalTabs', 'storageAtStart']
  },
  keys: { sources: ['src/app/room/node/', 'src/tab/identity'], specs: ['keyLock', 'whoYouAre', 'disclosures'] },
  'light nodes': {
    sources: ['src/core/light/', 'src/node/light/', 'src/node/lightServer/', 'src/node/runtime/light/'],
    specs: ['light', 'longChain', 'phoneGallery']
  },
  proofs: {
    sources: ['src/core/proofs/', 'src/app/room/proofs/', 'src/app/room/chain/'],
    specs: ['light', 'outcomes']
  },
  library: {
    sources: ['src/library/', 'src/tab/library/', 'server/library/', 'workers/library.'],
    specs: ['browserLibrary', 'pendingWork', 'installedBrowserLibrary'],
    slowTests: ['server/library/']
  },
  applications: {
    sources: ['src/library/app/', 'src/core/channels/', 'src/node/channels/', 'public/examples/'],
    specs: ['applications', 'pixelWallRestart'],
    slowTests: ['server/testnet/apps.', 'server/testnet/forgedMessages.', 'src/sim/scenarios/channels.']
  },
  'applications in the room': {
    sources: ['src/app/apps/', 'src/app/class/apps/', 'src/library/frame/', 'src/library/host/', 'server/apps/'],
    specs: ['classApps', 'classOwnApps', 'classAppKeepsRunning', 'appTrial', 'appFromVite', 'appsInRoom']
  },
  class: {
    sources: ['src/app/class/', 'src/classHost/', 'src/tab/classroom/', 'server/classroom/'],
    specs: [
      'classLesson',
      'classSlips',
      'classTerm',
      'classScreens',
      'classLocks',
      'classHalves',
      'classProjector',
      'classPlan',
      'classAnchor',
      'classVanishes',
      'classSplitApp',
      'teaching',
      'classPhones',
      'classNames',
      'classPrivacy',
      'classEntry',
      'classGuards',
      'classHall',
      'classCampaign',
      'classOfTabs',
      'classDownload',
      'studentsReturn'
    ]
  },
  questions: { sources: ['src/app/class/questions/'], specs: ['classQuestions', 'questionCode', 'classWifi'] },
  server: {
    sources: [
      'server/http/',
      'server/node/',
      'server/notices/',
      'server/address/',
      'server/server.',
      'src/platform/server/'
    ],
    specs: ['serverRestart', 'serverStorage', 'reverseProxy', 'classAddress', 'emptyRoom']
  },
  package: { sources: ['scripts/build/', 'server/cli/'], specs: ['installed', 'installedTestnet'] },
  grading: {
    sources: ['server/cli/check/', 'server/cli/submissions/', 'deploy/gradescope/'],
    specs: ['installed'],
    slowTests: ['server/cli/check/gradescope.']
  },
  testnet: {
    sources: ['src/app/testnet/', 'server/testnet/', 'src/node/testnet/'],
    specs: ['testnet', 'testnetCommand', 'installedTestnet']
  },
  'closing tabs': {
    sources: ['src/app/session/node/standIns', 'src/app/session/node/storedNodes', 'src/tab/awaitedPlaces'],
    specs: ['closingTabs', 'room', 'emptyRoom']
  },
  rooms: {
    sources: ['src/app/room/joining/', 'src/app/room/goals/'],
    specs: ['room', 'emptyRoom', 'conflictRule', 'firstWin']
  },
  'memes and alliances': {
    sources: [
      'src/app/room/memes/',
      'src/app/room/alliances/',
      'src/app/room/backing/',
      'src/core/memeFormat/',
      'src/core/opinions/',
      'src/node/social/'
    ],
    specs: ['memes', 'alone', 'conflicts', 'backing', 'smallPhone', 'studioOnPhone', 'whoIsHere']
  },
  agents: {
    sources: ['src/app/room/agent/', 'src/agent/', 'src/node/runtime/agent/', 'public/agents/', 'workers/agent.'],
    specs: ['agent', 'bots', 'tryAgent', 'editor', 'match']
  },
  match: {
    sources: ['src/app/room/match/', 'src/shared/match/', 'src/sim/match/', 'workers/match.'],
    specs: ['match']
  },
  plots: {
    sources: [
      'src/app/room/mining/',
      'src/core/plots/',
      'src/node/plots/',
      'src/node/runtime/plots/',
      'src/tab/plots/'
    ],
    specs: ['plots']
  },
  simulator: { sources: ['src/sim/', 'workers/sim.'], specs: ['lab'], slowTests: ['src/sim/scenarios/'] },
  lab: { sources: ['src/app/lab/', 'src/sim/lab/'], specs: ['lab', 'labAddress'] },
  navigation: { sources: ['src/app/session/navigation/'], specs: ['currentWork', 'addresses', 'app', 'secondPass'] },
  levels: { sources: ['src/app/lab/levels/'], specs: ['labLevels'] },
  lessons: { sources: ['src/app/course/lessons/', 'src/app/i18n/course/'], specs: ['labLessons', 'lessonPlace'] },
  'longest chain': {
    sources: ['src/app/lab/longestChain/', 'src/app/lab/attacks/', 'src/sim/longestChain/'],
    specs: ['labLongestChain', 'labAttacks']
  },
  embedding: { sources: ['src/app/lab/embedding/', 'src/app/embed/', 'embed.html'], specs: ['embedding'] },
  workbench: {
    sources: [
      'src/app/workbench/',
      'src/app/course/exercises/',
      'src/workbench/',
      'public/protocols/',
      'public/assignments/'
    ],
    specs: ['workbench', 'workbenchViewer']
  },
  learn: { sources: ['src/app/course/learn/', 'src/app/room/why/'], specs: ['learn'] },
  shell: {
    sources: ['src/app/shell/', 'src/app/session/', 'index.html'],
    specs: [
      'app',
      'newcomer',
      'addresses',
      'viewing',
      'longLivedTab',
      'deadWorker',
      'errorNotice',
      'pageErrors',
      'largeRoom',
      'browserFeatures',
      'console',
      'mainJob'
    ]
  },
  drafts: { sources: ['src/app/session/drafts/'], specs: ['drafts'] },
  offline: { sources: ['src/app/offline/', 'src/platform/offline/', 'workers/offline.'], specs: ['offline'] }
}

/**
 * @param path from the root
 * @returns the name of its feature
 */
export function featureOf(path: string): string | undefined {
  const matches = Object.entries(FEATURES).flatMap(([name, { sources }]) =>
    sources.filter(start => path.startsWith(start)).map(start => ({ name, length: start.length }))
  )
  return matches.sort((a, b) => b.length - a.length)[0]?.name
}

export const specFile = (name: string) => `e2e/${name}.spec.ts`

/**
 * What runs after a change that could affect anything. These specs have most often had to change with the
 * source, and between them they cover the page, both kinds of node and a class. Keep the list short, because it
 * shares CI's time with the tests of the changed features.
 */
export const BROAD_TESTS = ['app', 'node', 'light', 'classHalves'].map(specFile)
