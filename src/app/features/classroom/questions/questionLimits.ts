/** The limits on what the teacher's screen reads. */

/** The longest text of questions that is read, in characters. It holds a course's question bank. */
export const MAX_QUESTIONS_TEXT_LENGTH = 500_000
/** The most questions of a bank that the preview lists. */
export const MAX_LISTED_QUESTIONS = 1000
/** The largest file of questions that is opened, in bytes. It holds the longest text in any encoding. */
export const MAX_QUESTIONS_FILE_BYTES = 2_000_000
/** The most bytes to which a workbook of questions may expand. */
export const MAX_WORKBOOK_XML_BYTES = 10_000_000
/** The last row of a workbook of questions that may have a cell. */
export const MAX_WORKBOOK_ROWS = 5000
