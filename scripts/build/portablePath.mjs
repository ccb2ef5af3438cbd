// @ts-check
/** Spells paths as URLs, imports and documents do, on every system. */
import { relative, sep } from 'node:path'

/**
 * Like `relative`, but with forward slashes on Windows too.
 * @param {string} from
 * @param {string} to
 */
export const portableRelative = (from, to) => relative(from, to).replaceAll(sep, '/')
