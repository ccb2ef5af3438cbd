/** Text for the bar under every code editor. */
export const codeEditorText = {
  keys: 'Tab indents. To leave, press Escape and then Tab.',
  find: 'Find',
  findHint: 'Find and replace (Ctrl+F or ⌘F)',
  search: 'Search in the code',
  previous: 'Previous match',
  next: 'Next match',
  matchCase: 'Match case',
  matchCaseSign: 'Aa',
  matches: (position: number, count: number, hasMore: boolean) =>
    count === 0 ? 'No match' : `${position === 0 ? '' : `${position} of `}${count}${hasMore ? '+' : ''}`,
  replacement: 'Replace with',
  replace: 'Replace',
  all: 'All',
  replaceAll: 'Replace all',
  close: 'Close the search'
}
