/** Spells paths as URLs, imports and documents do, on every system. */
import { relative, sep } from 'node:path'

/** Like `relative`, but with forward slashes on Windows too. */
export const portableRelative = (from: string, to: string) => relative(from, to).replaceAll(sep, '/')
