// @ts-check
/**
 * `npm run with-node -- 22 npm test` runs a command with that version of Node, and its npm, first on
 * the PATH. The output and the exit code are the command's own.
 */
import { spawn } from 'node:child_process'
import { delimiter, join } from 'node:path'
import { installFromConda, MICROMAMBA_REMEDY } from './conda.mjs'
import { exitCodeFor, STOP_SIGNALS } from '../../server/cli/process/stopSignals.mjs'

const USAGE = 'Usage: npm run with-node -- VERSION COMMAND…, for example: npm run with-node -- 22 npm test'
const VERSION_PATTERN = /^\d+(\.\d+){0,2}$/
const IS_WINDOWS = process.platform === 'win32'

/**
 * @param {string} message
 * @param {number} code
 * @returns {never}
 */
function exitWith(message, code) {
  console.error(message)
  process.exit(code)
}

/** @param {string} version @returns {string} the folder that holds `node` and `npm` */
function programFolder(version) {
  try {
    const folder = installFromConda('nodejs', version)
    if (folder === null)
      exitWith(`Node ${version} is installed with micromamba, which is missing. ${MICROMAMBA_REMEDY}`, 1)
    return IS_WINDOWS ? folder : join(folder, 'bin')
  } catch (error) {
    return exitWith(/** @type {Error} */ (error).message, 1)
  }
}

/** @param {string[]} command */
function start(command) {
  const [file = '', ...args] = command
  if (!IS_WINDOWS) return spawn(file, args, { stdio: 'inherit' })
  // Only a shell can start npm.cmd, and it takes the command as one line.
  const words = command.map(word => (/[\s&|<>^]/.test(word) ? `"${word}"` : word))
  return spawn(words.join(' '), { stdio: 'inherit', shell: true })
}

const [version = '', ...command] = process.argv.slice(2)
if (!VERSION_PATTERN.test(version) || command.length === 0) exitWith(USAGE, 2)

process.env.PATH = [programFolder(version), process.env.PATH].join(delimiter)
// These name the Node and the npm that started this script, and other scripts would prefer them.
delete process.env.NODE
delete process.env.npm_node_execpath
delete process.env.npm_execpath

const child = start(command)
for (const signal of STOP_SIGNALS)
  process.on(signal, () => {
    // A Windows console tells the command itself, and `kill` would give it no time to clean up.
    if (!IS_WINDOWS) child.kill(signal)
  })
child.once('error', error => exitWith(`"${command[0]}" could not be started (${error.message}).`, 1))
child.once('exit', (code, signal) => process.exit(signal === null ? (code ?? 1) : exitCodeFor(signal)))
