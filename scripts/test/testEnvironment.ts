import { devNull } from 'node:os'

/**
 * The variables of every test, which the servers that it starts inherit. No folder can be made under the null device,
 * so those servers neither read nor fill the user's state folder.
 */
export const TEST_ENVIRONMENT = { XDG_STATE_HOME: devNull }
