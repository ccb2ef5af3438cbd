/** Text for the Teach page: how to open a class, and the table from syllabus topics to lessons. */

export const teachText = {
  heading: 'How to run a class',
  lead: 'In a class, your students’ phones and laptops form a room and vote on its blocks. They predict what a fault will do, you cause it, and everyone sees the result. Students need no account and install nothing.',
  open: 'Open a class',
  source: 'How you run Quorumble',
  sources: [
    ['checkout', 'From the repository'],
    ['installed', 'Installed package']
  ] as const,
  steps: [
    {
      title: 'Start the server on your laptop.',
      more: 'If it is already running, stop it first with Ctrl-C. This command lets other devices on your network connect:',
      flags: '--host 0.0.0.0'
    },
    {
      title: 'Open the teacher’s address.',
      more: 'It starts and controls the class, so keep it private. To see it, run this in a second terminal:',
      flags: '--host 0.0.0.0 --teacher-url'
    },
    {
      title: 'Press “Projector view”',
      more: 'on the teacher’s screen. Students join your Wi-Fi, scan the QR code or type the address, and enter a name.'
    },
    {
      title: 'Choose an experiment,',
      more: 'such as “Split the room”, once at least three devices vote on blocks. “Ask the class” collects their predictions before you run it.'
    }
  ],
  command: (step: number) => `Command for step ${step}`,
  requirements: {
    checkout:
      'You need Node.js 26.1 or newer, which includes npm, and a copy of Quorumble’s source code (its repository). Open a terminal in that folder. In PowerShell, write npm.cmd for npm.',
    installed:
      'You need Node.js and Quorumble’s npm package. Open a terminal in the folder where you installed the package. In PowerShell, write npx.cmd for npx.'
  },
  tabs: {
    heading: 'Try it in this browser',
    about:
      'This page has no server, so its tabs can form a class of their own. This tab hosts the room, so leave it open. The teacher’s screen and each student get another tab.',
    start: 'Start a room in this tab',
    open: 'Open the teacher’s screen'
  },
  rehearse: {
    heading: 'Rehearse alone',
    text: 'Follow steps 1 and 2, and add three simulated students on the teacher’s screen. They run on your server, vote and take part in the experiments.'
  },
  afterwards: {
    heading: 'After the lesson',
    text: 'The teacher’s screen keeps each class’s answers for download until you delete them. You can also save the last ten minutes as a file.',
    replay: 'Replay a saved class'
  }
}

export const syllabusText = {
  heading: 'From your syllabus to the course',
  intro: (lessons: number, minutes: number) =>
    `Find a topic of your syllabus, and set the lessons beside it. The ${lessons} lessons take an estimated ${minutes} minutes in all for a student who works alone, without discussion.`,
  kinds:
    'Lessons, levels (short puzzles) and programming exercises run in each student’s browser and need no server. The experiments need a class.',
  print: 'Print this table',
  columns: {
    topic: 'Topic',
    lessons: 'Lessons',
    minutes: 'Minutes',
    levels: 'Levels and exercises',
    experiments: 'Class experiments'
  },
  exercise: (label: string, title: string) => `Exercise ${label}: ${title}`,
  topics: {
    consensus: 'Consensus, state machine replication and double spending',
    validity: 'Validity',
    partitions: 'Partitions and the CAP theorem',
    safety: 'Safety and quorum intersection',
    phases: 'Voting phases and locking',
    accountability: 'Equivocation, slashing and accountability',
    liveness: 'Liveness, timeouts and view change',
    complexity: 'Latency and message complexity',
    threshold: 'Crash and Byzantine faults, n ≥ 3f + 1',
    timing: 'Synchrony, partial synchrony and FLP',
    election: 'Leader election, VRFs, grinding and fairness',
    sybil: 'Sybil resistance: work, stake and space',
    longestChain: 'Longest chain, forks and reorganisations',
    attacks: 'Probabilistic finality, the 51 % attack and selfish mining',
    lightClients: 'Merkle proofs and light clients',
    reconfiguration: 'Reconfiguration and forced recovery',
    protocols: 'PBFT, Tendermint, HotStuff, Raft, Bitcoin and Gasper'
  }
}
