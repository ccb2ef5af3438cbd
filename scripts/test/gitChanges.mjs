// @ts-check
/** Asks git what has changed. */
import { spawnSync } from 'node:child_process'
import { root } from '../build/runCommand.mjs'

/** Commits that are at most this far apart count as one piece of work, which is pushed together. */
const WORK_SECONDS = 6 * 60 * 60

export class GitError extends Error {}

/** @param {string[]} args @throws GitError */
function git(...args) {
  const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  if (status === 0) return stdout
  throw new GitError(error?.message ?? stderr.split('\n', 1)[0])
}

/**
 * @param {string} since a commit or branch
 * @returns {string[]} the files that differ from where the branch left it, committed or not
 * @throws GitError
 */
export function changedSince(since) {
  const edited = git('diff', '--name-only', '--no-renames', '--relative', '-z', '--merge-base', since, '--')
  const added = git('ls-files', '--others', '--exclude-standard', '-z')
  return `${edited}${added}`.split('\0').filter(Boolean)
}

/**
 * Finds the commit before the latest piece of work, for a clone that does not know what was pushed.
 * @throws GitError if the history is too short, as in a shallow clone
 */
export function commitBeforeLatestWork() {
  const latest = Number(git('log', '-1', '--format=%ct'))
  const commit = git('rev-list', '-1', `--before=@${latest - WORK_SECONDS}`, 'HEAD').trim()
  if (commit === '') throw new GitError('the history has no earlier commit')
  return commit
}

/** Returns a number that differs from commit to commit, or 0 outside a repository. */
export function commitNumber() {
  try {
    return parseInt(git('rev-parse', 'HEAD').slice(0, 7), 16)
  } catch {
    return 0
  }
}
