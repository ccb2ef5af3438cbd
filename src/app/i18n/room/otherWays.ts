/** Text for the front page's links to the rest of the page. */
export const otherWaysText = {
  label: 'More to do',
  learn: 'New to consensus?',
  teach: { title: 'Teach a class', about: 'Your students’ phones vote, and you try to stop them.' },
  write: { title: 'Write a protocol', about: 'Code Raft or your own, and watch it being attacked.' },
  test: { title: 'Run a testnet', about: 'A private network in this browser, with your rules.' },
  split: { title: 'Split a network', about: 'Crash nodes or cut links in a simulation, then rewind.' }
}
