/**
 * The error with which the node's worker tells its page that it has lost its stored identity. This is an expected
 * event: a stand-in loses its identity whenever the owner returns.
 */
export const LOST_AGENT_MESSAGE =
  'This tab no longer holds its agent: another tab took it over, or this site’s data was cleared. Try again to rejoin.'
