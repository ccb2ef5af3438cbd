// @ts-check
/**
 * Entry point of the workbench thread. A worker thread does not inherit the TypeScript loader, so
 * this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
await import(new URL('./workbenchService.ts', import.meta.url).href)
