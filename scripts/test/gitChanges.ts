/** Asks git what has changed. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/runCommand.ts'

/** The output of `git log` has a line for each file of each commit. */
const MAX_OUTPUT_BYTES = 256 * 2 ** 20

export class GitError extends Error {}

/** @throws GitError */
function git(folder: string, ...args: string[]) {
  const options = { cwd: folder, encoding: 'utf8' as const, maxBuffer: MAX_OUTPUT_BYTES }
  const { status, stdout, stderr, error } = spawnSync('git', args, options)
  if (status === 0) return stdout
  throw new GitError(error?.message ?? stderr.split('\n', 1)[0])
}

const FILE_NAMES = ['--name-only', '--no-renames', '--relative', '-z']

const pathsIn = (output: string) => output.trimStart().split('\0').filter(Boolean)

/**
 * @param since a commit or branch
 * @returns the files that differ from where the branch left it, committed or not
 * @throws GitError
 */
export function changedSince(since: string, folder = root): string[] {
  // Outside a repository, `diff` would complain of its options instead.
  git(folder, 'rev-parse', '--git-dir')
  const edited = git(folder, 'diff', ...FILE_NAMES, '--merge-base', since, '--')
  return pathsIn(edited + git(folder, 'ls-files', '--others', '--exclude-standard', '-z'))
}

/**
 * @returns the files of each commit, newest first
 * @throws GitError
 */
export function filesOfCommits(folder: string, range: string[]): string[][] {
  // No path begins with a slash, so one marks each commit.
  const log = git(folder, 'log', '--topo-order', '--no-merges', '--format=%x00/', ...FILE_NAMES, ...range, '--')
  return log.split('\0/\0').slice(1).map(pathsIn)
}

const UNPUSHED = ['HEAD', '--not', '--remotes']

/**
 * Finds the commits that may not have been tested. A fresh clone cannot tell which of its commits
 * were pushed last, but every shard has passed on a release.
 * @throws GitError
 */
function untestedCommits(folder: string): { range: string[]; name: string } {
  const isClone = git(folder, 'rev-list', '-1', '--remotes') !== ''
  if (isClone && git(folder, 'rev-list', '-1', ...UNPUSHED, '--') !== '')
    return { range: UNPUSHED, name: 'the last push' }
  const changelog = readFileSync(join(folder, 'CHANGELOG.md'), 'utf8')
  const [, version, commit] = /^## ([\d.]+) \((\w{7,}),/m.exec(changelog) ?? []
  if (commit === undefined) throw new GitError('the changelog names the commit of no release')
  return { range: [`${commit}..HEAD`], name: `release ${version}` }
}

/**
 * Lists the commits that have not been pushed, or else those since the last release, whatever their dates.
 * @returns the uncommitted files, and then those of each commit, newest first
 * @throws GitError if the history is too short, as in a shallow clone
 */
export function latestChanges(folder: string): { base: string; changes: string[][] } {
  const { range, name } = untestedCommits(folder)
  return { base: name, changes: [changedSince('HEAD', folder), ...filesOfCommits(folder, range)] }
}
