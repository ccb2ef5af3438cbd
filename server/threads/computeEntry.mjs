// @ts-check
/**
 * Entry point of the compute thread. A worker thread does not inherit the TypeScript loader, so
 * this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
await import(new URL('./computeService.ts', import.meta.url).href)
