// @ts-check
/**
 * Entry point of the agent script thread. A worker thread does not inherit the TypeScript loader,
 * so this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
// No top-level await, because Node can abort if a thread is terminated as such a module starts.
void import(new URL('./agentService.ts', import.meta.url).href)
