/** Text for the teachers' table from syllabus topics to lessons. */

export const syllabusText = {
  heading: 'From your syllabus to the course',
  intro: (lessons: number, minutes: number) =>
    `Find a topic of your syllabus, and set the lessons beside it. The ${lessons} lessons take an estimated ${minutes} minutes in all for a student who works alone, without discussion.`,
  kinds:
    'Lessons, levels (short puzzles) and programming exercises run in each student’s browser and need no server. Class experiments run on the students’ own devices, and you start them from the teacher’s screen.',
  print: 'Print this table',
  columns: {
    topic: 'Topic',
    lessons: 'Lessons',
    minutes: 'Minutes',
    levels: 'Levels and exercises',
    experiments: 'Class experiments'
  },
  level: (number: number, title: string) => `Level ${number}: ${title}`,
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
