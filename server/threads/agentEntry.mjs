// @ts-check
/**
 * Entry point of the agent script thread. A worker thread does not inherit the TypeScript loader,
 * so this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
await import(new URL('./agentService.ts', import.meta.url).href)
