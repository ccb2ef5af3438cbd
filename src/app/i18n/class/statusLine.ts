/** Text for the line above a running application, or above a student's work. A phone has room for about 32 characters. */

export const statusLineText = {
  node: 'Your node',
  buttons: {
    class: { label: 'Class', name: 'Class details' },
    node: { label: 'Details', name: 'Details of your node' },
    hide: { label: 'Hide', name: 'Hide the class details' },
    handIn: { label: 'Hand in', name: 'Hand in an agent' },
    ranking: { label: 'Result', name: 'Result of the round' },
    answer: { label: 'Answer', name: 'Answer the question', isUrgent: true },
    rejoin: { label: 'Rejoin', name: 'Rejoin to play', isUrgent: true }
  },
  /** An application may be a poll, so these say which vote is meant. */
  vote: {
    votes: 'You vote on blocks',
    /** It promises no time, because a room of fewer than four members waits for more. */
    soon: 'You do not vote on blocks yet',
    waits: 'You wait for a committee seat',
    watches: 'You check blocks',
    not: 'You do not vote on blocks'
  },
  keepScreenOn: 'You vote: keep the screen on',
  turnIsNear: 'Your turn to vote is near',
  excluded: 'Your node is excluded',
  removed: 'You were removed from the class',
  refused: 'You are not in the class',
  lost: 'The server is not responding',
  awaitsServer: 'Finality waits for the server',
  question: 'The teacher asks a question',
  answered: (letter: string) => `You answered ${letter}`,
  result: 'The experiment has ended',
  over: 'The class has ended',
  experiment: {
    half: (half: string, hasQuorum: boolean) => `${half}: ${hasQuorum ? 'has a quorum' : 'no quorum'}`,
    neitherHalf: 'Split: you are in neither half',
    out: 'You are disconnected',
    slow: 'Your node is slow',
    liar: 'Your node will sign two blocks',
    pause: 'All nodes are paused',
    stepped: 'You have left the experiment',
    other: (name: string) => `Experiment: ${name}`
  },
  match: {
    open: (round: number) => `Round ${round} takes entries`,
    handedIn: (round: number) => `You have an entry in round ${round}`,
    fails: 'Your entry failed its trial',
    playing: (round: number) => `Round ${round} is being played`,
    ranked: (round: number) => `Round ${round} has been played`
  },
  paused: 'The room is paused',
  /** The problems without a line do not stop an application. */
  problems: {
    'state-mismatch': 'This tab’s state is wrong',
    offline: 'This device is offline',
    connecting: 'Connecting to the server',
    'no-server-link': 'No connection to the server',
    asleep: 'Catching up',
    syncing: 'Catching up',
    fetching: 'Catching up',
    paused: 'The room is paused',
    'no-quorum': 'The room has no quorum',
    called: 'The room is recovering',
    standstill: 'No new block is final',
    cut: 'You have cut yourself off',
    alone: 'No other node is connected'
  } as Partial<Record<string, string>>
}
