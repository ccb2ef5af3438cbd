/** Finds a Wine that can run Windows' Node. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { which } from '../test/systemPackages.ts'

/** Wine 8 lacks TCP keep-alive, which `fetch` needs, and a DLL that Vite loads. Wine 9 is untried. */
const MIN_VERSION = 10
/** Debian's package `wine64` puts nothing on the PATH. */
const DEBIAN_WINE = '/usr/lib/wine/wine64'

const REMEDY = `Install Wine ${MIN_VERSION} or newer (Debian 13: apt-get install wine64; elsewhere: https://www.winehq.org), or set WINE to its program.`

/** @returns null if the program is not a working Wine */
function majorVersion(program: string): number | null {
  const { status, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' })
  if (status !== 0) return null
  const major = /^wine-(\d+)/m.exec(stdout)?.[1]
  return major === undefined ? null : Number(major)
}

/** @returns why the tests cannot use it */
function problemWith(program: string): string | null {
  const version = majorVersion(program)
  if (version === null) return `${program} does not report a version of Wine.`
  if (version < MIN_VERSION) return `${program} is Wine ${version}, which is too old for Node.`
  return null
}

/**
 * Chooses the program that WINE names, or else the first usable one that is installed.
 * @returns a problem includes its remedy
 * @throws Error if WINE is unusable, because its user expects the tests to run
 */
export function findWine(): { program: string } | { problem: string } {
  const configured = process.env.WINE
  if (configured) {
    const problem = problemWith(configured)
    if (problem !== null) throw new Error(`WINE cannot be used: ${problem} ${REMEDY}`)
    return { program: configured }
  }

  const candidates = [which(['wine']), which(['wine64']), DEBIAN_WINE]
  const problems = []
  for (const program of candidates) {
    if (program === undefined || !existsSync(program)) continue
    const problem = problemWith(program)
    if (problem === null) return { program }
    problems.push(problem)
  }
  return { problem: `${problems[0] ?? 'Wine is not installed.'} ${REMEDY}` }
}
