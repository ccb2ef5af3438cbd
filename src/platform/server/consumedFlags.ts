/**
 * Detects a command such as `npm start check --runs=10`, in which npm takes the flag for itself and
 * the command would silently run without it. npm exports each such flag as a variable.
 */

type Environment = Readonly<Record<string, string | undefined>>

/** The scripts of this package that pass their arguments to a command. */
const OWN_SCRIPTS = ['start', 'sim']

export interface ConsumedFlag {
  message: string
  /** False in another project's script, which may use a flag of that name for its own purpose. */
  isCertain: boolean
}

/**
 * @param flags the command's flags without their dashes, with `no-` before those that turn a default off
 * @param args the arguments that the command has received
 * @returns null if npm has consumed none of the flags
 */
export function findConsumedFlag(
  flags: readonly string[],
  args: readonly string[],
  env: Environment
): ConsumedFlag | null {
  const event = env.npm_lifecycle_event ?? ''
  const isCertain = OWN_SCRIPTS.includes(event) && (env.npm_package_name ?? 'quorumble') === 'quorumble'
  if (!isCertain && !env.npm_lifecycle_script?.includes('quorumble')) return null
  const received = args.map(argument => argument.split('=')[0])
  const consumed = flags.find(flag => {
    // npm exports `--no-flag` as an empty variable.
    const value = env[`npm_config_${flag.replace(/^no-/, '').replaceAll('-', '_')}`]
    return value !== undefined && (value === '') === flag.startsWith('no-') && !received.includes(`--${flag}`)
  })
  if (consumed === undefined) return null
  // PowerShell strips `--` from the arguments of a script, and `npm` is a script there.
  const npm = env.PSModulePath === undefined ? 'npm' : 'npm.cmd'
  const command = event === 'start' ? 'start --' : event === 'npx' ? 'exec -- quorumble' : `run ${event} --`
  return {
    message: `npm consumed --${consumed} instead of passing it on. Put two dashes before the arguments: ${npm} ${command} ${args.length > 0 ? '… ' : ''}--${consumed}`,
    isCertain
  }
}
