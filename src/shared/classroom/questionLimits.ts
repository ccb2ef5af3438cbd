/** The limits on what the teacher's screen reads. */

/** The longest text of questions that is read, in characters. It holds a course's question bank. */
export const MAX_QUESTIONS_TEXT_LENGTH = 500_000
/** The most questions of a bank that the preview lists. */
export const MAX_LISTED_QUESTIONS = 1000
/** The largest file of questions that is opened, in bytes. It holds the longest text in any encoding. */
export const MAX_QUESTIONS_FILE_BYTES = 2_000_000
/** The most bytes that are unpacked from a workbook of questions. Hidden sheets, charts and pictures stay packed. */
export const MAX_WORKBOOK_XML_BYTES = 50_000_000
