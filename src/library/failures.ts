import type { Failure } from '../bridge/api'

export const STOPPED: Failure = { ok: false, code: 'stopped', message: 'The node has stopped.' }

/** Converts a failure for a call that cannot return one, such as a stream. */
export const errorOf = ({ code, message }: Failure): Error & { code: string } =>
  Object.assign(new Error(message), { code })
