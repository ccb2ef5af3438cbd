// @ts-check
/** Parses the flags of a development script. It needs no package, so it works before installation. */
import { parseArgs } from 'node:util'

/**
 * Like `parseArgs`, but a mistake prints one line and the valid options, and exits with code 2.
 * `--help` prints the options, unless the script declares that flag itself.
 * @template {import('node:util').ParseArgsConfig} T
 * @param {T} config
 * @returns {ReturnType<typeof parseArgs<T>>}
 */
export function parseFlags(config) {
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
    const [problem] = /** @type {Error} */ (error).message.split(/\.\s/)
    console.error(`${problem}. ${usage}`)
    return process.exit(2)
  }
}
