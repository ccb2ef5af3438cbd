/** The text of the workbench exercises. Backticks mark code. */
import type { ExerciseId } from '#shared/workbench/exercises'
import type { SourceId } from './sources.ts'

interface ExerciseText {
  /** The situation, and then what the student has to do. */
  task: readonly [situation: string, goal: string]
  /** Each gives away more than the one before it. */
  hints: readonly string[]
  /** What the student has built, and the weakness that the next exercise attacks. */
  closing: string
  /** For teachers: a change to the solution that looks harmless, and why it is not. */
  mistake: string
  discussion: readonly [question: string, answer: string]
  sources: readonly SourceId[]
}

export const exerciseTexts: Record<ExerciseId, ExerciseText> = {
  leader: {
    task: [
      'Three nodes each have a value from a client, and must all decide the same one. In the starter code, each decides its own. Press Attack to see them disagree.',
      'Make them agree. No node fails, and every message arrives, though it may take seconds.'
    ],
    hints: [
      'Every node runs the same code, but `node.id` tells them apart. Let one of them choose for all.',
      "In `start`, let node 0 call `node.broadcast({ type: 'propose', value: node.nextValue() })`. A broadcast also reaches its sender, so every node can decide in `receive`."
    ],
    closing:
      'Agreement is easy while nothing fails. But a protocol that waits for one particular node stops when that node crashes.',
    mistake: 'Deciding a constant. The nodes agree, but no client asked for that value, which violates validity.',
    discussion: [
      'Agreement, validity and termination: which protocols satisfy only two of them?',
      'Deciding your own value breaks only agreement, deciding a constant only validity, and doing nothing only termination.'
    ],
    sources: ['liveness']
  },
  backup: {
    task: [
      'One node may now crash and never return. If node 0 crashes before it proposes, the others never decide.',
      'Let another node take over, so that the others decide within 10 s. In this exercise the network is reliable: a broadcast reaches every running node within 45 ms.'
    ],
    hints: [
      "A crashed node sends nothing, so only a timer can detect it. After `node.setTimer('round', 300)`, `timeout` runs in 300 ms, unless you call `node.clearTimer('round')` first.",
      'Divide time into rounds of 300 ms, and let node `round % node.n` lead each. All clocks agree, so the round is `Math.floor(node.now / 300)`. A leader proposes only if it has not yet decided.'
    ],
    closing: 'Here silence can serve as proof of a crash, which holds only while no message is ever late.',
    mistake: 'Leaving the timer running after a decision, so that the next leader proposes a second value.',
    discussion: [
      'The search crashes a node only between two handlers. What if a leader could crash halfway through a broadcast?',
      'One node could decide a value that the other never sees. Nodes would have to pass a value on before they decide it.'
    ],
    sources: ['partialSynchrony']
  },
  majority: {
    task: [
      'Messages may now be late as well. A slow leader looks exactly like a crashed one, so two leaders propose and the nodes disagree. No timeout is long enough for every delay.',
      'Decide a value only when a majority has voted for it in one round, and make sure that no later leader proposes another. This is the largest step of the course, so use the hints.'
    ],
    hints: [
      'Answer a proposal by broadcasting a vote, and decide on votes from two of the three nodes. Put the round in every message, and ignore messages from other rounds. Then attack again: one node can see a majority that the others miss.',
      'Any two majorities share a node. So a leader that asks a majority for their last votes hears from at least one voter of every earlier decision. Keep the rounds going after a decision, because the others may need your vote.',
      'At the start of a round, send the leader a report with your last vote, `{ round, value }` or `null`. On the second report, the leader proposes the value of the vote with the highest round, or `node.nextValue()` if neither node has voted.'
    ],
    closing: 'Paxos solves this with overlapping majorities, and relies on every node remembering its last vote.',
    mistake:
      'Voting for a late proposal from an earlier round. The node has already reported its last vote to a newer leader, and that report becomes untrue.',
    discussion: [
      'Why does the leader take the latest reported vote, although that value may never have been decided?',
      'It cannot tell whether it was. Proposing an undecided value again does no harm, but replacing a decided one does.'
    ],
    sources: ['paxos', 'flp']
  },
  restart: {
    task: [
      'Any node may now restart, and messages may be lost. New rounds already make up for lost messages. But a restart empties `node.state` and runs `start` again, so a node that has voted reports that it has not.',
      'Keep what a node must not forget in `node.disk`, which survives a restart.'
    ],
    hints: [
      'Which of a node’s messages do the others rely on in later rounds? Store what is needed to keep those true.',
      'Move the last vote to `node.disk`. Take care that `start` does not overwrite it: `node.disk.lastVote ??= null`.',
      'A leader that restarts quickly is still the leader of the same round. Store the round in which it last proposed, so that it cannot propose a second value.'
    ],
    closing:
      'Your protocol survived crashes, restarts and lost messages. So far, no node has told two peers different things.',
    mistake: 'Initialising the disk in `start`, which erases it at every restart.',
    discussion: [
      'Paxos also stores the highest round that a node has joined. Why does this solution not need to?',
      'It takes the round from a clock that never goes back. A real clock can go back, so real systems store the round.'
    ],
    sources: ['paxos', 'raft']
  },
  equivocation: {
    task: [
      'One node is now Byzantine. It runs as twins: two copies of your code with one identity, which can propose two values in one round and vote for both. That is equivocation. Nodes no longer restart, so you start from the majority protocol again.',
      'Make the five honest nodes agree, still with one vote per round. You have six nodes so that you can afford large quorums, but the Byzantine node may also fall silent.'
    ],
    hints: [
      'A round can now have two proposals. Vote only for the first, and count the votes for each value separately.',
      'The latest reported vote no longer identifies a decided value, because two votes of one round can differ. Count the reports instead, and use the largest quorum that a silent node cannot block: `node.n - node.f`.',
      'If five nodes voted for a value, at least four of them are honest, and any five reports include three of those. So propose a value that at least three of the five reports name, or a new one if there is none.'
    ],
    closing: 'This exercise had six nodes to tolerate one fault, but four can be enough.',
    mistake:
      'Keeping the rule that the latest reported vote wins. An honest node may have voted for the twin’s other proposal in the same round.',
    discussion: [
      'Would the same rule work with five nodes and quorums of four?',
      'No. Four reports can split two against two, and the leader cannot tell which value was decided. The rule needs n ≥ 5f + 1.'
    ],
    sources: ['generals', 'goodCase']
  },
  'second-phase': {
    task: [
      'The same protocol now has four nodes, and quorums of three. Of three reports, only one may name the decided value, so counting them no longer finds it.',
      'Add a second voting phase, so that a single report is enough to tell the next leader what may have been decided.'
    ],
    hints: [
      'Two quorums of three share an honest node, and it votes once per round. So at most one value per round gets a quorum of votes. Report that you saw a quorum, instead of reporting your own vote.',
      'On a quorum of votes, store `{ round, value }` as your lock and broadcast a `commit` message. Decide on a quorum of commits. By then at least two honest nodes hold the lock, so any three reports include it.',
      'Report the lock, and let the leader propose the value of the lock with the highest round. You still need to remember whether you have voted in this round.'
    ],
    closing:
      'PBFT solves this with its prepare and commit phases. So far, no node has forged a report, and no leader has ignored one.',
    mistake:
      'Locking on a quorum of votes and deciding at once. That node may be the only one to see the quorum, and the next leader need not hear from it.',
    discussion: [
      'What does a quorum of commits tell a node that a quorum of votes does not?',
      'The votes show that no other value can win this round. The commits show that enough nodes know this for every later leader to find out.'
    ],
    sources: ['pbft']
  },
  lock: {
    task: [
      'Twins only send what your code can send. Now the Byzantine node also alters its messages and skips checks in your code, even after the network is stable. It can report a lock that never existed, or lead a round and ignore the locks.',
      'Make every node enforce its own lock, and believe another lock only with proof. `node.sign(data)` returns `{ signer, data, signature }`, which any node can check with `node.verify(signed)` and nobody can forge.'
    ],
    hints: [
      'A locked node must refuse a proposal for another value. But two nodes can be locked on different values from different rounds, and then neither may ever get a quorum. A proved lock from a later round must release an earlier one.',
      'Sign the round and the value of each vote, and keep the quorum of signed votes in the lock. To check a lock, count the different signers whose vote verifies and is for exactly that round and value. Check single votes in the same way before you count them.',
      'The leader waits 100 ms for reports, so that it hears every honest node on a stable network, and attaches the latest proved lock to its proposal. Vote only if that lock is proved, is for the proposed value, and is no older than your own. A proposal without a lock suits only a node without one.'
    ],
    closing:
      'Tendermint and HotStuff protect a decision with locks, but they decide a whole sequence of values, and this exercise asked for one.',
    mistake:
      'Checking the attached lock, but not that the proposal is for its value. A valid proof of something else proves nothing.',
    discussion: [
      'Why does the leader wait for a time, instead of proposing after three reports?',
      'Those three may omit the honest node with the latest lock, which then refuses to vote. The Byzantine node can cause this round after round, even on a stable network, by reporting early and then not voting.'
    ],
    sources: ['tendermint', 'hotstuff']
  },
  log: {
    task: [
      'A replicated service needs a log: one value in slot 0, another in slot 1, and so on. The starter code decides slot 0 again in every round, and never anything new.',
      'Keep deciding new values with `node.decide(slot, value)`, against the same attacks. All honest nodes must agree on every slot and leave none out, even a node that has missed some rounds.'
    ],
    hints: [
      'You could run one copy of the protocol per slot, but a node that falls behind would then need a way to catch up. It is shorter to vote on the whole log, as an array.',
      'The leader proposes the log of the latest lock with one new value at its end. On a quorum of commits, decide every entry of that log. Compare arrays with `JSON.stringify`.',
      'A voter used to check that the proposal equals the attached lock’s value. It must now check that the proposal extends it, or a Byzantine leader can rewrite earlier slots.'
    ],
    closing:
      'Agreeing on a log despite lying nodes is Byzantine fault-tolerant state machine replication. Blockchains vote on the hash of the latest block instead of the whole log. A log is of use only once clients can rely on it, which the last two exercises are about.',
    mistake: 'Dropping the comparison with the lock’s value, because a new log never equals the old one.',
    discussion: [
      'What would this protocol need before it could run a real service?',
      'Hashes and a way to fetch missing entries, votes and locks on disk, rounds that do not need a shared clock, checks on the shape of every message, and client signatures, so that a leader cannot invent a value.'
    ],
    sources: ['stateMachines', 'hotstuff']
  },
  once: {
    task: [
      'One server keeps a key-value store for three clients. Each client has one request at a time, numbers its requests from 1, and repeats a request until it gets a reply. Messages may be late, lost or duplicated, and the server may restart.',
      'Make the store linearizable: each operation must seem to take effect exactly once, at some moment between its request and its reply.'
    ],
    hints: [
      'Keep the data in `node.disk`, and attack again. A client cannot tell a lost request from a lost reply, so the server must recognise a write that it has already applied, and still reply to it.',
      'Every client has a request 1, so remember the latest `id` for each `client`. A late copy can be older than that, so compare with `>`. A read changes nothing, and is safe to repeat.',
      'A restart can come between a write and its repetition. Keep the ids in `node.disk` too, and take care that `start` does not overwrite them.'
    ],
    closing: 'Each write took effect once, but a single server can answer only while it is up.',
    mistake: 'Keeping the data on disk but the ids in memory, so that a write is applied again after a restart.',
    discussion: [
      'A put gives the same result however often it is applied. Why must its copies be detected too?',
      'Another client’s write can come between two copies. The second copy then undoes a write that has been acknowledged.'
    ],
    sources: ['raftDissertation']
  },
  replicate: {
    task: [
      'Three nodes now keep the store, and one of them may crash permanently. The starter code includes a correct Raft: `propose(node, request)` tries to add a request to the log, and every node calls `apply` for each committed entry, after which the leader replies.',
      'Make the store linearizable again. You need to change only `onRequest` and `apply`, which have one mistake each.'
    ],
    hints: [
      'A follower may learn of a write later than the client does, so its data can be stale. Try letting only the leader answer reads, and attack again.',
      'A leader that is cut off does not know that it has been replaced. Only a majority can confirm that it still leads, and the simplest way to ask one is to send the read through the log.',
      'A request can be repeated before its first copy is committed, so both copies reach the log. Detect the second in `apply`, where every node sees the same entries in the same order.'
    ],
    closing:
      'In these runs, your store behaved like a single server and outlived any one node. Next, read the published protocols under “Write a protocol” in the lab, and break them.',
    mistake: 'Letting the leader answer reads from its own data. A deposed leader believes that it still leads.',
    discussion: [
      'How can a leader answer reads without adding them to the log?',
      'Once it has committed an entry of its own term, it can answer a read after a majority has acknowledged a later heartbeat. A lease saves even that round trip, but is safe only if clocks drift by a known amount at most.'
    ],
    sources: ['raft', 'raftDissertation']
  }
}
