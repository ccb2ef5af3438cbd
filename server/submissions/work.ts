import type { Entry } from './entries.ts'
import type { WorkNoun } from './submittedFiles.ts'

/** What students hand in: a protocol for `quorumble check`, or an agent for `quorumble try`. */
export interface Work {
  noun: WorkNoun
  /** Completes the sentence "The folder has no …". */
  fileTypes: string
  /** Whether a file with this name may hold the work or support it. */
  isSource: (path: string) => boolean
  /** Whether the name rules out that a student meant the file as the work. */
  isSupport: (path: string) => boolean
  /**
   * Whether a folder without students' subfolders is one student's project, and not a class with a file each.
   * @param mayBeOneUpload whether the folder is an archive or the only entry of another, and not named like an export
   */
  isOneProject: (folder: Entry, entries: Entry[], mayBeOneUpload: boolean) => boolean | Promise<boolean>
}
