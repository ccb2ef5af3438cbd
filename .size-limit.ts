/**
 * Size budgets for the gzipped files that a visitor downloads. They exist to catch accidental
 * growth. Raise a budget, with a reason, rather than contort the code to fit it.
 */
import { readBundle } from './scripts/build/bundleFiles.ts'
import { ensurePageBuilt } from './scripts/build/buildPage.ts'

ensurePageBuilt('npm run check')
const { firstScreen, firstPeer, screens, sandbox, workbench } = readBundle('dist')
/**
 * The code editor includes language grammars and loads after its screen, so it has a larger budget.
 */
const EDITOR = /CodeMirror\.svelte$/
/** Each of the lab's views is measured together with the lab, which loads before it. */
const LAB_VIEW = /app\/lab\/\w+\//
/** The workbench adds its own viewer and the text of the reference protocols or exercises. */
const WORKBENCH = /app\/(workbench|course\/exercises)\//
/** A lesson adds the player of its scene. */
const LESSON = /LessonScreen\.svelte$/
/** The editor of questions is measured together with the class's page, and holds the table of HTML's entities. */
const QUESTION_EDITOR = /PreparedQuestions\.svelte$/
/** The projector's application is measured together with the class's page, which loads before it. */
const CLASS_APP = /app\/class\/apps\//
/** The projector's match is measured together with the class's page, and holds the map and its pictures. */
const CLASS_MATCH = /ProjectedMatch\.svelte$/
/** The class's page holds the projector view and the teacher's screen. No student downloads it. */
const CLASS_PAGE = /ClassPage\.svelte$/
/** The draft's match and contest are measured together with the Agent screen, which loads before them. */
const DRAFT_MATCH = /(DraftMatchCard|ContestCard)\.svelte$/
/** The Agent screen runs the draft's match, with its levels, fields and comparisons. */
const AGENT = /AgentScreen\.svelte$/
/** The Memes screen holds both the studio and the gallery. */
const MEMES = /MemesScreen\.svelte$/
/** The room's notices hold a student's class panel, with the forms for the code. */
const NOTICES = /Notices\.svelte$/

function budgetOf(name: string) {
  if (EDITOR.test(name)) return '170 kB'
  if (WORKBENCH.test(name)) return '143 kB'
  if (CLASS_MATCH.test(name)) return '141 kB'
  if (QUESTION_EDITOR.test(name)) return '135 kB'
  if (LESSON.test(name)) return '120 kB'
  if (LAB_VIEW.test(name)) return '110 kB'
  if (DRAFT_MATCH.test(name)) return '111 kB'
  if (CLASS_APP.test(name)) return '108 kB'
  if (NOTICES.test(name)) return '86 kB'
  if (MEMES.test(name) || AGENT.test(name)) return '85 kB'
  return CLASS_PAGE.test(name) ? '95 kB' : '80 kB'
}

/** Size Limit reads each path as a glob, which needs forward slashes on Windows too. */
const inDist = (files: string[]) => files.map(file => `dist/${file}`)

/**
 * The size budget for everything that a visitor downloads before reaching the first peer. It
 * includes the whole node worker (full and light node, feeds, transaction journal, agent, meme captions,
 * classroom and libp2p).
 * The worker is one file, so that a running node never needs the server again.
 */
const FIRST_PEER_BUDGET = '712 kB'

export default [
  { name: 'JavaScript for the first screen', path: inDist(firstScreen), limit: '104 kB', gzip: true },
  {
    name: 'everything needed to reach the first remote peer, including wasm',
    path: inDist(firstPeer),
    limit: FIRST_PEER_BUDGET,
    gzip: true
  },
  ...screens.map(({ name, files }) => ({
    name: `lazy screen ${name}`,
    path: inDist(files),
    limit: budgetOf(name),
    gzip: true
  })),
  // Besides the light node, it holds the outbox and the undo log of applications.
  { name: 'browser library, including its worker', path: inDist(['quorumble.js']), limit: '301 kB', gzip: true },
  // Both hold the interpreter's meter.
  { name: 'script sandbox, including wasm and the parser', path: inDist(sandbox), limit: '300 kB', gzip: true },
  { name: 'workbench worker, including wasm and the parser', path: inDist(workbench), limit: '336 kB', gzip: true }
]
