/** Recognises the files that Finder, Explorer and macOS's archiver add to folders without being asked. */

const SYSTEM_FILE = /^(?:\.DS_Store|\._.*|__MACOSX|Thumbs\.db|desktop\.ini)$/is

/** @param name a name within a folder, not a path */
export const isSystemFile = (name: string): boolean => SYSTEM_FILE.test(name)

/** Also covers every name that starts with a dot. */
export const isHiddenFile = (name: string): boolean => name.startsWith('.') || isSystemFile(name)
