// @ts-check
/**
 * Entry point of the thread of simulated students. A worker thread does not inherit the TypeScript
 * loader, so this file registers it.
 */
import { register } from 'tsx/esm/api'

register()
await import(new URL('./studentService.ts', import.meta.url).href)
