/**
 * Entry point of the server, which `npm start` runs after installing and building. It serves the
 * page, relay, bootstrap data, archive node and HTTP API on one port.
 */
import { run } from './run.ts'

// Load libp2p and the node only after the port is bound, so that a wrong PORT is reported
// immediately.
await run(async (...args) => (await import('../room/openNode.ts')).openNode(...args))
