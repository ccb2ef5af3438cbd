/** Parses the flags of a development script. It needs no package, so it works before installation. */
import { parseArgs } from 'node:util'
import type { ParseArgsConfig } from 'node:util'

/**
 * Like `parseArgs`, but a mistake prints one line and the valid options, and exits with code 2.
 * `--help` prints the options, unless the script declares that flag itself.
 */
export function parseFlags<T extends ParseArgsConfig>(config: T): ReturnType<typeof parseArgs<T>> {
  try {
    return parseArgs(config)
  } catch (error) {
    const flags = Object.entries(config.options ?? {}).map(
      ([name, { type }]) => `--${name}${type === 'string' ? ' VALUE' : ''}`
    )
    const usage = `Options: ${flags.join(', ')}`
    if (process.argv.some(argument => argument === '--help' || argument === '-h')) {
      console.log(usage)
      process.exit(0)
    }
    const [problem] = (error as Error).message.split(/\.\s/)
    console.error(`${problem}. ${usage}`)
    return process.exit(2)
  }
}
