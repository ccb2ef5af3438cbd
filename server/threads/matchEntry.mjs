// @ts-check
/**
 * Entry point of a thread that plays seeds of a match. A worker thread does not inherit the TypeScript loader,
 * so this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
// No top-level await, because Node 20 can abort if a thread is terminated as such a module starts.
void import(new URL('./matchService.ts', import.meta.url).href)
