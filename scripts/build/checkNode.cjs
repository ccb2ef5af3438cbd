/**
 * Ends the process if Node is too old. The scripts in package.json load this first. It is CommonJS without
 * types, because such a Node can run nothing else of the project.
 */

/** Matches `engines` in package.json. */
const MIN_NODE = { major: 26, minor: 1 }

const version = process.versions.node
const [major = 0, minor = 0] = version.split('.').map(Number)
if (major < MIN_NODE.major || (major === MIN_NODE.major && minor < MIN_NODE.minor)) {
  console.error(
    `Quorumble needs Node ${MIN_NODE.major}.${MIN_NODE.minor} or newer, but this is Node ${version}. Install the current version from nodejs.org and run the command again.`
  )
  process.exit(1)
}
