/**
 * `node scripts/smoke/smoke.ts FOLDER [--only server]` tests the package that `npm install` has put
 * in FOLDER. It needs no browser, shell or other package, so it runs wherever Node does. The last
 * line is "N passed, N failed".
 */
import { existsSync } from 'node:fs'
import { release } from 'node:os'
import { join, resolve } from 'node:path'
import { parseFlags } from '../build/parseFlags.ts'
import { Installation } from './installation.ts'
import { SCENARIOS } from './scenarios.ts'

/** How much of each program's output is shown after a failure. */
const SHOWN_CHARACTERS = 2000

function refuse(message: string): never {
  console.error(message)
  return process.exit(2)
}

const { values, positionals } = parseFlags({ options: { only: { type: 'string' } }, allowPositionals: true })
const project = resolve(positionals[0] ?? '.')
const folder = join(project, 'node_modules', 'quorumble')
if (!existsSync(folder))
  refuse(
    `Quorumble is not installed in ${project}. Install the file from "npm pack" in a folder, and name that folder.`
  )
const chosen = Object.entries(SCENARIOS).filter(([name]) => name === (values.only ?? name))
if (chosen.length === 0)
  refuse(`Unknown scenario "${values.only}". Choose one of: ${Object.keys(SCENARIOS).join(', ')}.`)

console.log(`Node ${process.version} on ${process.platform} ${release()} ${process.arch}`)
let [passed, failed] = [0, 0]
for (const [name, scenario] of chosen) {
  const installation = new Installation(folder)
  let current = name
  try {
    for (const [step, run] of Object.entries(await scenario(installation))) {
      current = `${name}: ${step}`
      await run()
      console.log(`ok    ${current}`)
      passed++
    }
  } catch (error) {
    failed++
    console.log(`FAIL  ${current} (the later steps of this scenario were not run)\n`, error)
    for (const [index, { output }] of installation.programs.entries())
      console.log(`Output of program ${index + 1}:\n${output.slice(-SHOWN_CHARACTERS)}`)
    console.log(`To replay: node scripts/smoke/smoke.ts "${project}" --only ${name}`)
  } finally {
    await installation.remove()
  }
}
console.log(`\n${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
