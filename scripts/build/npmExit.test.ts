import { spawn } from 'node:child_process'
import { expect, it } from 'vitest'

const helper = new URL('./npmExit.mjs', import.meta.url).href
/** Prints its parent's process id, then runs until it detects that npm has exited. */
const PROGRAM = `const { onNpmExit } = await import('${helper}')
onNpmExit(() => { console.log('ended'); process.exit() })
setInterval(() => {}, 1000)
console.log(process.ppid)`

it.skipIf(process.platform === 'win32')(
  'onNpmExit calls its callback when the shell that npm started is terminated',
  async () => {
    const env = { ...process.env, PROGRAM, npm_lifecycle_event: 'start' }
    // The second command stops the shell from replacing itself with the first through exec.
    const shell = spawn('sh', ['-c', `"${process.execPath}" --input-type=module -e "$PROGRAM"; true`], {
      env,
      stdio: ['ignore', 'pipe', 'inherit']
    })
    let output = ''
    const closed = new Promise(resolve => shell.stdout.once('close', resolve))
    await new Promise<void>(resolve => {
      shell.stdout.on('data', (chunk: Buffer) => {
        output += chunk.toString()
        resolve()
      })
    })
    expect(output.trim()).toBe(String(shell.pid))
    shell.kill('SIGTERM')
    await closed
    expect(output).toMatch(/ended\n$/)
  }
)
