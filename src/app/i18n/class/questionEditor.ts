/** Text for the editor of the teacher's own questions, which loads only when a teacher needs it. */
import {
  MAX_CODE_LENGTH,
  MAX_CODE_LINES,
  MAX_OPTION_LENGTH,
  MAX_OPTIONS,
  MAX_PREPARED_QUESTIONS,
  MAX_QUESTION_LENGTH
} from '#shared/classroom/classQuestions'
import { partsOf } from '#shared/classroom/questionParts'
import { isolate } from '#core/text/direction'
import { abbreviate } from '#core/text/graphemes'
import { markOf } from '#shared/classroom/questionProblems'
import type { QuestionProblem } from '#shared/classroom/questionProblems'
import {
  MAX_LISTED_QUESTIONS,
  MAX_QUESTIONS_FILE_BYTES,
  MAX_QUESTIONS_TEXT_LENGTH,
  MAX_WORKBOOK_XML_BYTES
} from '#shared/classroom/questionLimits'
import { plural } from '../en.ts'
import { questionText } from './questions.ts'

/** The length of the start of a line by which a message identifies it. */
const QUOTED_LENGTH = 40
const quote = (text: string): string => `“${isolate(abbreviate(partsOf(text).heading, QUOTED_LENGTH))}”`

const HEADINGS = 'Question, A, B, C and Correct'

const problems: Readonly<Record<QuestionProblem['code'], (problem: QuestionProblem) => string>> = {
  'text-too-long': () =>
    `This text has more than ${MAX_QUESTIONS_TEXT_LENGTH.toLocaleString('en-GB')} characters. Use a part of it, such as one category of a bank.`,
  'line-too-long': ({ count }) =>
    `The line has ${count} characters. Put the question and each answer on a line of its own.`,
  'too-many-questions': ({ count }) =>
    `This text has ${count} questions, and only the first ${MAX_LISTED_QUESTIONS} are listed. Remove those to see the others.`,
  'no-question': () => 'The question has no text. Type it above its answers.',
  'question-too-long': ({ count, text }) =>
    `The question ${quote(text)} has ${count} characters. Shorten it to ${MAX_QUESTION_LENGTH}.`,
  'code-too-long': ({ text }) =>
    `The code of ${quote(text)} does not fit on the projector. Shorten it to ${MAX_CODE_LINES} lines and ${MAX_CODE_LENGTH} characters.`,
  'code-in-answer': () =>
    'Lines of code can stand only in a question, above its answers. Write each answer on one line.',
  'too-few-answers': ({ count, text }) =>
    `${quote(text)} has ${count === 0 ? 'no answers' : 'only one answer'}. A question needs at least two, each on a line or in a cell of its own.`,
  'too-many-answers': ({ count, text }) =>
    `${quote(text)} has ${count} answers, and the limit is ${MAX_OPTIONS}. Remove some, or leave a blank line before another question.`,
  'answer-too-long': ({ count, text }) =>
    `The answer ${quote(text)} has ${count} characters. Shorten it to ${MAX_OPTION_LENGTH}.`,
  'several-correct': ({ text }) =>
    `${quote(text)} has more than one correct answer. Students choose one, so mark only one.`,
  'separate-key': () =>
    'A separate list of correct answers cannot be used. Mark each in its question, with * or “Answer: B”.',
  'needs-header': ({ text }) =>
    `It is not clear what the cell ${quote(text)} is. Add a first row with headings, such as ${HEADINGS}.`,
  'unknown-column': ({ text }) =>
    `${quote(text)} is in a column without a known heading. Use ${HEADINGS}, or leave the column out.`,
  'mixed-formats': () =>
    'This is a row of a spreadsheet among other text. Add the rows and the other questions separately.',
  'gift-syntax': ({ text }) =>
    `${quote(text)} is not valid GIFT. Write the answers as {=right ~wrong}, with a blank line between questions, and put \\ before any other ~ = { or }.`,
  'gift-type': ({ text }) =>
    `${quote(text)} is neither multiple choice nor true or false. Remove it, or add wrong answers with ~.`,
  'gift-markup': ({ text }) =>
    `${quote(text)} has a picture, a formula or other formatting that the class would not see. Write it as plain text.`,
  'unclear-star': ({ text }) =>
    `The * in ${quote(text)} may be code, or may mark the correct answer. If it is code, letter the answers and add a line such as “Answer: B”, or a column “Correct”. If it is a mark, put it first, with a space after it.`,
  'unknown-key': ({ text }) => `It is not clear which answer ${quote(text)} means. Write its letter, such as B.`,
  'cell-hidden': ({ text }) =>
    `${quote(text)} is in a hidden row or column. To use the question, show or delete what is hidden, and open the file again.`,
  'cell-formula': ({ text }) =>
    `The file has no result for the formula ${quote(text)}. Recalculate and save it in a spreadsheet, or type the result in place of ${markOf('formula')} and the formula.`,
  'cell-error': ({ text }) =>
    `${quote(text)} is a spreadsheet’s error. Type the right value in its place. If it is meant as text, put only that text in the cell, in double quotes.`,
  'cell-format': ({ text }) =>
    `The file does not say how to show the number ${quote(text)}, which may be a price, a date or a time. Type it as the class should see it, and remove ${markOf('format')}.`,
  'cell-font': ({ text }) =>
    `${quote(text)} is partly in a font of pictures, such as Wingdings. Type the signs that you mean, and remove ${markOf('font')}.`,
  'cell-struck': ({ text }) =>
    `The cell ${quote(text)} had struck-out text. Check what is left of it, and remove ${markOf('struck')}.`
}

const SAVE_AS_TEXT = 'Copy its text and paste it here, or save it as plain text (.txt).'
const fileProblems = {
  document: `is a Word or other office document. ${SAVE_AS_TEXT} Of spreadsheets, only .xlsx and CSV open here.`,
  pdf: 'is a PDF. Copy its text and paste it here.',
  'rich-text': `is formatted text (RTF). ${SAVE_AS_TEXT}`,
  'not-text': 'is not a text file. Choose a plain text file (.txt) in UTF-8, or paste the questions here.',
  'not-unicode':
    'is saved in an old encoding (“ANSI”). Save it as UTF-8, which Excel calls “CSV UTF-8”, or paste the questions here.',
  'too-large': `is larger than ${MAX_QUESTIONS_FILE_BYTES / 1e6} MB. Export a part of it, or copy the questions and paste them here.`,
  'workbook-too-large': `expands to more than ${MAX_WORKBOOK_XML_BYTES / 1e6} MB, or has a sheet that is too large to search for questions. Copy the rows of the questions and paste them here.`,
  'bad-workbook':
    'is damaged, or is not an Excel workbook. Download or save it again, or copy its questions and paste them here.',
  'no-reader': 'needs a part of this page that did not load. Check the connection and reload, or paste the rows here.',
  empty: 'is empty. Save it in your editor and open it again.',
  unreadable: 'cannot be read. Copy it to this device and open it again.'
}

export const editorText = {
  problem: (problem: QuestionProblem) => problems[problem.code](problem),
  columns: {
    heading: 'This is a table. What does each column hold?',
    column: (number: number, first: string) => `Column ${number}: ${abbreviate(first, QUOTED_LENGTH)}`,
    roles: {
      ignored: 'Leave out',
      question: 'Question',
      answer: 'An answer',
      right: 'The right answer',
      key: 'Which is correct'
    },
    hasHeadings: 'The first row holds headings',
    use: 'Use these columns',
    incomplete: 'Choose the question, at least two answers, and at most one column that names the correct one.'
  },
  keys: {
    heading: 'What do the numbers of the correct answers mean?',
    more: 'Choose the reading that marks the right answer. In each question that it fits, the number becomes a letter.',
    meanings: {
      'from-0': '0 is the first answer',
      'from-1': '1 is the first answer',
      text: 'The number is the answer’s text'
    }
  },
  prepared: {
    ...questionText.prepared,
    title: 'Your own questions',
    progress: (asked: number, all: number) => `${asked} of ${all} asked`,
    detached: (numbers: readonly number[]) =>
      `You have reworded or deleted what this class has already answered: question ${numbers.join(', ')}. The results keep the earlier wording and correct answer, as “Extra”. To correct them, first save a change of the correct answer alone.`,
    label: 'New questions',
    editLabel: 'Saved questions',
    hint: `Write a question, 2 to ${MAX_OPTIONS} answers on the lines below it, and a blank line. To score it, put * before the correct answer. Put code between two lines of \`\`\`. You can also paste or open a spreadsheet, or Moodle’s Aiken or GIFT.`,
    example: 'How many of 7 votes are a quorum?\nFour\n* Five\nSix\n\nHave you used a blockchain before?\nYes\nNo',
    open: 'Open a text file or spreadsheet',
    askNow: 'Ask it now',
    save: (n: number) => (n === 1 ? 'Save the question' : 'Save the questions'),
    saveSome: (ticked: number, all: number) =>
      ticked === 0 ? 'Save the ticked questions' : `Save ${ticked} of ${all} questions`,
    clear: 'Clear the text',
    finalStars:
      'A * at the end of an answer is read as the mark of the correct one. To keep it, add a line “Answer: B”.',
    saving: 'Saving…',
    partlySaved: (n: number) =>
      `${plural(n, 'question')} saved. The whole text is still above, so you can mend or tick others.`,
    tickAll: 'Tick all',
    tickNone: 'Tick none',
    list: 'The questions in the text',
    noneTicked: 'No question is ticked. Tick those that you want to save.',
    choose: (places: number) => `The list has room for ${places}, so tick those that you want.`,
    unusable: (n: number) => `${n} cannot be used, for the ${n === 1 ? 'reason' : 'reasons'} below.`,
    sheet: (name: string) =>
      `These are the rows of the sheet ${quote(name)}. To use another sheet, paste its rows here.`,
    kept: 'Saved questions stay for later classes. You ask each with one tap.',
    noRoom: (places: number, added: number) =>
      `The list holds ${MAX_PREPARED_QUESTIONS} questions and has room for ${places}, but ${added} are ticked. Untick some, or remove saved ones.`,
    preview: 'What the class will see',
    previewMore: 'The correct answer stays hidden until you show the results.',
    sameAnswers: 'Two answers read the same. To keep a sign such as *, letter the answers and add a line “Answer: B”.',
    unscored: 'No answer is marked as correct, so it is not scored.',
    removeAll: 'Remove all questions',
    edit: 'Edit the questions',
    cancel: 'Cancel',
    found: (all: number, scored: number) => `${plural(all, 'question')}, ${scored} with a correct answer.`,
    skipped: (lines: readonly number[]) =>
      lines.length === 1
        ? `Line ${lines[0]} is left out as a heading or remark.`
        : `Lines ${lines.join(', ')} are left out as headings or remarks.`,
    line: (line: number) => `Line ${line}`,
    fileProblem: (name: string, problem: keyof typeof fileProblems) => `${isolate(name)} ${fileProblems[problem]}`,
    notSaved:
      'The class did not respond, so the questions may not be saved. Save them again when it is back. An unchanged one is not added twice.',
    changed: (added: number) =>
      `Another screen has changed the saved questions, or an earlier save has arrived after all, so this edit is not saved yet. ${
        added === 0
          ? 'Saving again replaces its list with yours.'
          : `Its ${added === 1 ? 'new question is' : `${added} new questions are`} now at the end of your text. Check the text, and save again.`
      }`,
    ask: 'Ask',
    askAgain: 'Ask again',
    askNumberAgain: (n: number) => `Ask again: question ${n}`,
    asked: 'asked',
    correct: 'correct'
  }
}
