/** Checks which commits `--latest` finds, in small repositories on disk. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { GitError, latestChanges } from './gitChanges.ts'

function git(folder: string, args: string[], date = '2027-01-01T00:00:00Z') {
  const env = { ...process.env, GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date }
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap(s => ['-c', s])
  return execFileSync('git', [...settings, ...args], { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' }).trim()
}

function commit(folder: string, files: Record<string, string>, date?: string): string {
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder, path), text)
  git(folder, ['add', '.'])
  git(folder, ['commit', '--allow-empty', '-m', 'Change'], date)
  return git(folder, ['rev-parse', '--short=8', 'HEAD'])
}

/** Clones a repository with a release and three later commits, which are days apart. */
function freshClone(...options: string[]): string {
  const parent = mkdtempSync(join(tmpdir(), 'quorumble-git-'))
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }))
  const origin = join(parent, 'origin')
  git(parent, ['init', '--initial-branch=main', origin])
  const release = commit(origin, { 'released.ts': '' })
  commit(origin, {
    'CHANGELOG.md': `## Unreleased\n\n## 0.2.0 (${release}, 2027-01-01)\n\n## 0.1.0 (0000000, 2026-01-01)`
  })
  commit(origin, { 'old.ts': '', 'é é.ts': '' }, '2027-01-02T00:00:00Z')
  commit(origin, { 'new.ts': '' }, '2027-01-09T00:00:00Z')
  git(parent, ['clone', ...options, pathToFileURL(origin).href, 'clone'])
  return join(parent, 'clone')
}

it('finds every commit since the last release in a fresh clone, however far apart they are', () => {
  expect(latestChanges(freshClone())).toEqual({
    base: 'release 0.2.0',
    changes: [[], ['new.ts'], ['old.ts', 'é é.ts'], ['CHANGELOG.md']]
  })
})

it('finds only the work that has not been pushed, if there is any', () => {
  const folder = freshClone()
  git(folder, ['switch', '--create', 'branch-without-upstream'])
  commit(folder, { 'old.ts': 'edited' })
  commit(folder, {})
  writeFileSync(join(folder, 'draft.ts'), '')
  expect(latestChanges(folder)).toEqual({ base: 'the last push', changes: [['draft.ts'], [], ['old.ts']] })
})

it('reports that a shallow clone lacks the release', () => {
  expect(() => latestChanges(freshClone('--depth=1'))).toThrow(GitError)
})
