/**
 * Pins the strings that are signed, hashed or used to find stored data. Renaming one passes every test
 * that reads what it has just written, but invalidates existing rooms or hides a user's data.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { LEVELS } from '#app/lab/levels/levels'
import { EXERCISE_PART, LESSONS } from '#app/session/progress/outline'
import { OBJECT_STORES } from '#platform/browser/idbSchema'
import { keysOf } from '#platform/server/levelRows'
import { projectFiles } from '../projectFiles.ts'

const REPOSITORY = fileURLToPath(new URL('../../..', import.meta.url))
const SOURCE = projectFiles(REPOSITORY)
  .filter(path => /^(src|server)\/.*\.(ts|svelte)$/.test(path) && !/\.test\.ts$|\/testing\//.test(path))
  .map(path => readFileSync(join(REPOSITORY, path), 'utf8'))
  .join('\n')

const words = (text: string): string[] => text.trim().split(/\s+/)

const SIGNING_TAGS = words(`
  claim config fallback-prepare fallback-status opinion presence proposal rest transaction vote`)
const HASH_TAGS = words(`
  agent alliance block challenge channel channel-batch class config-tag conflict drama genesis jitter leader
  lending-turn lent-ticket light-node meme mining mining-epoch-v1 personality plot-column plot-name rank reroll
  rotation sample seat seed testnet-account testnet-validator txid vote vrf`)
const BROWSER_KEYS = words(`
  agentDraft agents appStores awaitedTransactions chaosRoom class class.blocksAtEnd class.claim class.code
  class.halves class.name class.named class.offer
  displayName extraNodes goals guide heldBack hidden-memes keepsNoLink labDrafts
  lessonPlaces lessons levels match meme-draft practice protocolDraft. receipts rooms settings testnet work.`)
const BROWSER_KEY_PREFIXES = words('quorumble.class. quorumble.questions. quorumble.rooms. quorumble/library/')
const DATABASES = ["DATABASE = 'quorumble'", "'quorumble-channels'", '`quorumble/${networkId.', '`quorumble-outbox/${']
const OTHER_OBJECT_STORES = words('settings networks leases runs channels entries heads')
const FILE_NAMES = words(
  'apps.json class.json class-match.json results.json room.json maker-links.json listening.json testnet.json grading-seeds.csv'
)
const PLAIN_FILE_NAMES = [
  "NAME = 'address'",
  ", 'teacher', ",
  ", 'operator', ",
  "FILE = 'lengths'",
  "FILE = 'origin'",
  "FILE = 'key-encrypted'"
]
const BACKUP_NAMES = ["'backup.json'", "'main.node'", "'links.encrypted'", "'quorumble-links-1", "NAME_ENTRY = 'name'"]
const FOLDERS = words('node promises chain offers required rooms')
const FILE_PATTERNS = words('`mark-${ `outbox-${ `plots-${ `node-${ }.plot` }-until-`')

it.each([
  ['signing tags', SIGNING_TAGS.map(tag => `utf8('quorumble/${tag}/1')`)],
  ['tags of hashes', HASH_TAGS.map(tag => `taggedHash('${tag}'`)],
  ['keys in browser storage', BROWSER_KEYS.map(key => `= 'quorumble.${key}'`)],
  ['prefixes of keys in browser storage', BROWSER_KEY_PREFIXES.map(prefix => `\`${prefix}\${`)],
  ['names of databases', DATABASES],
  ['object stores outside a node’s database', OTHER_OBJECT_STORES.map(name => `createObjectStore('${name}'`)],
  ['files in a data folder', [...FILE_NAMES.map(name => `'${name}'`), ...PLAIN_FILE_NAMES, ...FILE_PATTERNS]],
  ['names in a backup', BACKUP_NAMES],
  ['folders in a data folder', FOLDERS.map(name => `FOLDER = '${name}'`)]
])('the source has the same %s', (_, snippets) => {
  expect(snippets.filter(snippet => !SOURCE.includes(snippet))).toEqual([])
})

it('a node’s IndexedDB database has the same object stores', () => {
  expect(OBJECT_STORES).toEqual(words('meta blocks subjects certificates votes snapshots chunks ahead stateHeaders'))
})

it('a node’s LevelDB database has the same keys', () => {
  const row = { name: 'final', height: 255, epoch: 1, hash: 'H', parent: 'P', root: 'R', kind: 'K', subjects: ['S'] }
  const tables = words('meta blocks certificates votes snapshots stateHeaders chunks ahead')
  expect(tables.flatMap(table => keysOf({ table, row }))).toEqual(
    words(`
      m/final b/H h/000000000000ff/H u/H t/S/000000000000ff/H c/000000000000ff/K/H v/000000000000ff/K/H/P
      n/000000000000ff e/000000000000ff f/00000000000001/000000000000ff k/R a/R`)
  )
})

it('progress through the course is stored under the same names', () => {
  const levels = words(`
    biggerRoom costlyLoss fewBack fewMessages fewestOut fourthVote freeLoss inTime lastToKnow liar noWaiting oneHalf
    oneMove repair sentTwice slowLink slowWins stolenTurn twoFinals twoTruths`)
  const lessons = words(`
    accountability backup cheats confirmations double-spending forced-recovery forks grinding influence leader
    light-clients longest-chain-partition moods ofWhom ownBlock quorum-overlap real-protocols sameWinner
    selfish-mining slow-or-dead space speed sybil tear two-phases`)
  const exercises = words('backup equivocation leader lock log majority once replicate restart second-phase')
  expect(LEVELS.map(({ name }) => name)).toEqual(expect.arrayContaining(levels))
  expect([...LESSONS, ...EXERCISE_PART.exercises].map(({ storedName }) => storedName)).toEqual(
    expect.arrayContaining([...lessons, ...exercises.map(id => `exercise-${id}`)])
  )
})
