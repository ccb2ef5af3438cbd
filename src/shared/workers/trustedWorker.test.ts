import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { checkWorkerUrl } from './trustedWorker.ts'

beforeEach(() => void vi.stubGlobal('location', { origin: 'http://host' }))
afterEach(() => void vi.unstubAllGlobals())

it.each([
  'http://host/assets/node.worker-B3x.js',
  'http://host/class/assets/sim.worker-1.js',
  'http://host/workers/node.worker.ts?worker_file&type=module'
])('allows the worker URL %s', url => expect(checkWorkerUrl(url)).toBe(url))
it.each([
  'http://evil/assets/node.worker.js',
  'http://host/assets/other.js',
  'data:text/javascript,1//node.worker.js',
  'blob:http://host/x.worker.js',
  'not a url'
])('rejects the worker URL "%s"', url => expect(() => checkWorkerUrl(url)).toThrow(TypeError))
