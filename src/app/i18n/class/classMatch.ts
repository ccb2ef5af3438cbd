/** Text for a class's match. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

const entries = (count: number): string => plural(count, 'entry', 'entries')

export const classMatchText = {
  round: (round: number, level = 1) => `Match, round ${round}${level === 2 ? ', with slow memes' : ''}`,
  handedIn: (count: number) => `${entries(count)} so far.`,
  playing: 'The entries are closed, and the match is being played.',
  progress: 'Progress of the match',
  loading: 'Loading the results.',
  unreachable: 'The class did not answer. Check your connection, and try again.',
  retry: 'Try again',
  logCut: 'The class keeps no more of this log. Log less, or run the match on the Agent screen.',
  student: {
    invite: 'Hand in an agent. You can replace it until the teacher closes the entries.',
    entry: (label: string) => `You have handed in ${isolate(label)}.`,
    works: 'It ran without an error in a short trial.',
    fails: (problem: string) => `It failed in a short trial, so mend it and hand it in again: ${problem}`,
    draft: 'Hand in my draft',
    draftLabel: 'a draft from the Agent screen',
    noDraft: 'You have no draft yet. Write one on the Agent screen, or hand in a preset.',
    write: 'Write an agent',
    byHand: 'Play by hand',
    file: 'Hand in a file…',
    oneAgent:
      'These files are more than one agent. Choose one .js file, one .toml file, or one of each with the same name.',
    presets: 'Or hand in a preset',
    presetLabel: (title: string) => `the ${title} preset`,
    presetFailed: 'The preset could not be loaded. Check your connection, and try again.',
    refused: (reason: string) => `Nothing was handed in. ${reason}`,
    sending: 'Handing it in.',
    show: (round: number) => `Show my place in round ${round}`,
    hide: 'Hide the replay',
    place: (rank: number, of: number, score: string, round: number) =>
      `You are in place ${rank} of ${of} in round ${round}, with a score of ${score}.`,
    shared: 'You share it, because chance could explain the difference.',
    absent: 'You had no entry in this round.',
    save: 'Save my replay'
  },
  teacher: {
    close: 'Close the entries and play',
    reopen: 'Open the entries again',
    nextRound: 'Open the next round',
    podium: 'Show the podium',
    replay: 'Play the replay',
    hide: 'Take it off the screens',
    hidden: 'The match is off the screens. Its entries and results are kept.',
    show: 'Show the match again',
    open: (count: number) => `Students can hand in. ${entries(count)} so far.`,
    houseFills: (fewerThan: number) => `With fewer than ${fewerThan} entries, the house agents play too.`,
    levelTwoCaveat: 'Level 2 suits practice and not grades, because friends can help each other.',
    keepOpen: 'This page plays the match, so keep it open.',
    ranked: 'The round has been played. The next round keeps these entries.',
    add: 'Add files…',
    addMore: 'A file plays under its name, which everyone sees.',
    adding: (done: number, all: number) => `Adding agent ${done + 1} of ${all}.`,
    tooMany: (count: number, limit: number) =>
      `Nothing was added, because that would make ${count} entries, and the limit is ${limit}. Choose fewer files.`,
    notAdded: (name: string, reason: string) => `${isolate(name)} was not added: ${reason}`,
    entries: 'Entries',
    untried: 'being tried',
    works: 'runs',
    fails: (problem: string) => `Fails: ${problem}`,
    withdraw: 'Withdraw',
    withdrawOf: (name: string) => `Withdraw the entry of ${isolate(name)}`,
    missing: (names: readonly string[]) => `No entry yet: ${names.map(isolate).join(', ')}`,
    ranking: (round: number) => `Ranking of round ${round}`,
    csv: 'Download the ranking (CSV)',
    save: 'Save the match',
    names:
      'These two files have the students’ names on the chain, which the scripts saw. “Download results (CSV)” below has each student’s typed name and place in every round.'
  },
  projector: {
    invite: 'Hand in your agent',
    how: 'Send a script or just a preset from your own screen.',
    drawn: 'The seeds have been drawn',
    covers: (seeds: number) => `This is one seed. The ranking covers ${seeds}.`,
    podium: (round: number) => `The podium of round ${round}`,
    mean: (count: number, seeds: number) =>
      `${entries(count)}, ${plural(seeds, 'seed')}. A score of 1.00 is an equal share of the blocks.`,
    shared: 'Rivals that chance could have swapped share a place.',
    unnamed: (count: number) => `and ${count} more`,
    lesson: 'Popularity moves turns, never votes.'
  }
}
