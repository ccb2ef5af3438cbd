/** The query that keeps a learner on the path of the first hour, in the address of a lesson or of the testnet. */
export const FIRST_HOUR_QUERY = 'path=hour'
