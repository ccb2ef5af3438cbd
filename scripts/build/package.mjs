/**
 * Builds the contents of the npm package: the page in `dist/` and the programs in `program/`.
 *
 * npm runs this as the `prepare` script when it packs the project or installs it from its
 * repository. A plain `npm install` in a checkout also runs `prepare`, and the build is skipped in
 * that case. The file is JavaScript, so that a Node that is too old can load it and is told so.
 */
import './checkNode.cjs'

/** npm sets this variable only when it packs. */
const isPacking = process.env.npm_package_resolved !== undefined
if (isPacking || process.env.npm_lifecycle_event !== 'prepare') {
  const { ensureInstalled } = await import('./setup.ts')
  ensureInstalled()
  const { ensurePackageBuilt } = await import('./buildPackage.ts')
  await ensurePackageBuilt()
}
