/** Builds the page and the test programs once, before any spec runs. */
import { ensureBuilt } from '#scripts/build/testPrograms'

export default ensureBuilt
