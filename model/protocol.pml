/*
 * A model of voting and of recovery from a lost quorum. Each step is a guard (MAY_...) and an
 * inline with its effect. search.pml takes the steps in every order; conformance.pml replays a
 * recorded trace. Ids such as R6 refer to docs/internals/protocol.md.
 *
 * Validators vote in two phases: they notarise a block and then finalise it. To recover, the
 * authority (node 0) collects abstentions, which are commitments to stop voting. It then signs a
 * checkpoint, which makes a block final and names a new validator set. An abstention is either an
 * answer to the authority's request (a call) or the goodbye of a validator that is leaving. A
 * release from the authority lets a validator vote again after its goodbye.
 *
 * In an anchored room (R23) the authority is the anchor. While it has a seat, no block is final
 * without its vote, and it needs no abstentions for a checkpoint. A checkpoint that omits it is a
 * handover, after which the room follows the rules of a room without an anchor.
 *
 * A message that was sent stays available forever, and no node has to act on it. That covers loss,
 * delay, duplication, partitions and crashes. A node has no round counter: it may act in the round
 * after any block that it can show to be notarised or final. That covers a node that restarts in an
 * earlier round.
 *
 * Variables: v is a node, b and p are blocks, h is a height, and k is the number of a checkpoint.
 * Checkpoint 0 is the root block. Sets of nodes are bit masks. Each BUG_... macro injects one
 * deliberate bug (see configurations.ts).
 */
#define AUTHORITY 0
#define GOODBYE 255
#define BIT(v) (1 << (v))
#define HAS(set, v) (((set) & BIT(v)) != 0)
#define MAX(x, y) ((x) > (y) -> (x) : (y))
#define MIN(x, y) ((x) < (y) -> (x) : (y))

/* ---- Constants, which setup.h fills in ---- */

hidden byte parent[BLOCKS];
hidden byte height[BLOCKS];
hidden byte carried[BLOCKS];  /* The newest checkpoint included in the block or its ancestors. */
hidden byte elected[BLOCKS];  /* The validator set that the block's state names for a later epoch. */
hidden byte ancestors[BLOCKS * HEIGHTS];
hidden byte weight[256];  /* The total voting weight of each set of nodes, by bit mask. */
hidden byte i, j;

#define ANCESTOR(b, h) ancestors[(b) * HEIGHTS + (h)]
#define EXTENDS(b, p) (height[b] >= height[p] && ANCESTOR(b, height[p]) == (p))

inline addBlock(id, parentId, checkpoint, set) {
  parent[id] = parentId;
  height[id] = height[parentId] + 1;
  carried[id] = MAX(checkpoint, carried[parentId]);
  elected[id] = set;
  for (i : 0 .. height[parentId]) { ANCESTOR(id, i) = ANCESTOR(parentId, i) }
  ANCESTOR(id, height[id]) = id
}

inline addNode(id, votingWeight) {
  for (i : 0 .. BIT(id) - 1) { weight[BIT(id) + i] = weight[i] + votingWeight }
  skip
}

/* ---- State ---- */

/*
 * The nodes that have voted for each block. Votes survive crashes, because they are stored before
 * they are signed (R6). A vote does not name a validator set.
 */
byte notarisers[BLOCKS];
byte finalisers[BLOCKS];
/*
 * By height, the nodes that have notarised at least one block, notarised at least two, and voted to
 * finalise one. firstUnsigned is the lowest height from which each node can still abstain without
 * contradicting its votes.
 */
byte notarisedOne[HEIGHTS];
byte notarisedTwo[HEIGHTS];
byte finalisedOne[HEIGHTS];
byte firstUnsigned[NODES];

byte published;                 /* The number of published checkpoints. */
byte target[CHECKPOINTS + 1];
byte members[CHECKPOINTS + 1];
byte known[NODES];              /* The newest checkpoint that each node has learned. */
byte finalTip[CHECKPOINTS + 1]; /* The highest block that is final to a node that knows k. */

/* Each node's stored abstention. abstainsUntil is 0 if it has none. */
byte abstainsFrom[NODES];
byte abstainsUntil[NODES];
/* The messages sent so far. An abstention stays here after it ends, to model stale copies. */
byte answers[HEIGHTS];          /* By round, the nodes whose answer covers that round. */
byte goodbyes[HEIGHTS];         /* By height, the nodes whose goodbye starts there. */
byte releaseNeeds[NODES];       /* 1 + the final height needed to vote again; 0 if unreleased. */

/*
 * The authority's state. isUnstored is true between signing a checkpoint and storing it. released
 * holds the first height of each node's newest released goodbye, and is lost in a restart. Only
 * storedUpTo, the last height that any released goodbye covers, is in the database. A restart
 * copies it to distrustsUpTo, and goodbyes that expire by that height are then ignored.
 */
bool isUnstored;
byte released[NODES];
/* The first height of a goodbye that counts because its serial number is above the released one's. */
byte renewed[NODES];
byte distrustsUpTo;
byte storedUpTo;
/* The highest block whose finalisation the anchor has signed. It is in the database. */
byte locked;
/*
 * signedUpTo is the authority's watermark file, which survives the loss of its database. After such
 * a loss, the authority neither votes nor recovers up to closedUpTo, and may have forgotten
 * checkpoints up to forgottenUpTo. The real file counts every vote and proposal, and the model only
 * an anchor's finalisations. That closes fewer heights, and so only allows more steps.
 */
byte signedUpTo;
byte closedUpTo;
byte forgottenUpTo;
#if DATA_LOSSES
#define RAISE_WATERMARK(h) signedUpTo = MAX(signedUpTo, h)
#else
#define RAISE_WATERMARK(h) skip
#endif

/* ---- Validator sets (R9): validatorSet.ts, decidedSets.ts, pendingCheckpoint.ts ---- */

#define EPOCH_OF(h) (((h) - 1) / EPOCH_LENGTH)
#define LAST_VOTE_HEIGHT(h) ((EPOCH_OF(h) + LOOKAHEAD + 1) * EPOCH_LENGTH)
#define DECIDER(b, h) ANCESTOR(b, MAX(0, (EPOCH_OF(h) - LOOKAHEAD) * EPOCH_LENGTH))

/* Whether the anchor has a seat after checkpoint k. No election changes that (R23). */
#define IS_SEATED(k) (ANCHORED && HAS(((k) == 0 -> INITIAL_SET(1) : members[k]), AUTHORITY))
#if ANCHORED && !defined(BUG_ELECTION_DROPS_ANCHOR)
#define ELECTED(b) (IS_SEATED(carried[b]) -> elected[b] | BIT(AUTHORITY) : elected[b] & ~BIT(AUTHORITY))
#else
#define ELECTED(b) elected[b]
#endif

/* The validator set of height h on the branch of b, for a node that knows checkpoint k. */
#define SET_AT(k, b, h) \
  (carried[DECIDER(b, h)] < (k) -> members[k] : \
    (DECIDER(b, h) == 0 -> INITIAL_SET(h) : ELECTED(DECIDER(b, h))))
#define SET_OF(k, b) SET_AT(k, b, height[b])
#define IS_DECIDED(k, b) EXTENDS(finalTip[k], DECIDER(b, height[b]))

/* ---- Certificates: knownRounds.ts ---- */

/* A node cannot execute a block without learning the checkpoints in it and in its ancestors. */
#ifdef BUG_COUNTS_BEFORE_LEARNING
#define MAY_EXECUTE(k, b) (carried[b] <= published && EXTENDS(b, target[carried[b]]))
#else
#define MAY_EXECUTE(k, b) (carried[b] <= (k))
#endif
#define IS_OPEN(k, b) ((b) != target[k] && EXTENDS(b, target[k]) && MAY_EXECUTE(k, b))

/* The model assumes that a Byzantine validator has signed every possible vote and abstention. */
#define IS_QUORUM(voters, set) (3 * weight[((voters) | BYZANTINE) & (set)] > 2 * weight[set])

/*
 * Votes do not name their set, and the members of a set that the anchor names need not have
 * abstained. Their earlier votes must not count as that set's, so in an anchored room a certificate
 * counts only on a branch that carries the newest checkpoint.
 */
#if ANCHORED && !defined(BUG_COUNTS_EARLIER_VOTES)
#define IS_COUNTED(k, b) (carried[b] >= (k))
#else
#define IS_COUNTED(k, b) true
#endif
#define IS_CERTIFIED(k, b, voters) \
  (IS_COUNTED(k, b) && IS_OPEN(k, b) && IS_DECIDED(k, b) && IS_QUORUM(voters, SET_OF(k, b)))

#if ANCHORED && !defined(BUG_NO_ANCHOR_VOTE)
#define LACKS_ANCHOR(k, b) (!HAS(finalisers[b], AUTHORITY) && HAS(SET_OF(k, b), AUTHORITY))
#else
#define LACKS_ANCHOR(k, b) false
#endif
#define IS_FINALISED(k, b) \
  ((finalisers[b] | BYZANTINE) != 0 && IS_CERTIFIED(k, b, finalisers[b]) && !LACKS_ANCHOR(k, b))
#define IS_PARENT(k, p) \
  ((p) == target[k] || (p) == finalTip[k] || IS_CERTIFIED(k, p, notarisers[p]))

/* ---- The property: no two conflicting blocks are ever final ---- */

inline makeFinal(k, b) {
  for (j : 0 .. published) {
    if
    :: EXTENDS(b, finalTip[j]) || EXTENDS(finalTip[j], b)
    :: else -> printf("FORK: blocks %d and %d are both final\n", finalTip[j], b); assert(false)
    fi
  }
  finalTip[k] = (height[b] > height[finalTip[k]] -> b : finalTip[k])
}

/* A block is final as soon as any observer, however far behind, could count a quorum for it. */
hidden byte view, candidate;
inline countFinalisations() {
  for (view : 0 .. published) {
    for (candidate : 1 .. BLOCKS - 1) {
      if
      :: IS_FINALISED(view, candidate) -> makeFinal(view, candidate)
      :: else
      fi
    }
  }
  skip
}

/* ---- The anchor's lock (R23) ---- */

/*
 * A restored anchor has forgotten its lock and its checkpoints. It signs again once a block at its
 * watermark is final for it, and then only on that block's chain.
 */
#define ANCHOR_TIP finalTip[known[AUTHORITY]]
#ifdef BUG_RESTORED_ANCHOR_SIGNS
#define HAS_CAUGHT_UP(b) (height[b] > closedUpTo)
#else
#define HAS_CAUGHT_UP(b) (height[ANCHOR_TIP] >= closedUpTo && EXTENDS(b, ANCESTOR(ANCHOR_TIP, closedUpTo)))
#endif

#ifdef BUG_NO_LOCK
#define ANCHOR_MAY_FINALISE(b) HAS_CAUGHT_UP(b)
#else
#define ANCHOR_MAY_FINALISE(b) (HAS_CAUGHT_UP(b) && (EXTENDS(b, locked) || EXTENDS(locked, b)))
#endif

#if defined(BUG_CHECKPOINT_BELOW_LOCK)
#define ANCHOR_MAY_CHECKPOINT(b) ANCHOR_MAY_FINALISE(b)
#elif defined(BUG_CHECKPOINT_IGNORES_LOCK)
#define ANCHOR_MAY_CHECKPOINT(b) HAS_CAUGHT_UP(b)
#else
#define ANCHOR_MAY_CHECKPOINT(b) (HAS_CAUGHT_UP(b) && EXTENDS(b, locked))
#endif

#define IS_ANCHOR(v) (ANCHORED && (v) == AUTHORITY)

inline lock(b) {
  locked = (height[b] > height[locked] -> b : locked);
  RAISE_WATERMARK(height[b])
}

/* ---- Votes (R3, R5, R15): rankedRounds.ts ---- */

#define IS_SILENT(v, h) (abstainsUntil[v] != 0 && (h) <= LAST_VOTE_HEIGHT(abstainsFrom[v]))
#define MAY_VOTE(v, b) \
  (!HAS(finalisedOne[height[b]], v) && !IS_SILENT(v, height[b]) && IS_OPEN(known[v], b) && \
    IS_DECIDED(known[v], b) && HAS(SET_OF(known[v], b), v) && \
    ((v) != AUTHORITY || height[b] > closedUpTo))

#if defined(BUG_NO_R15)
#define R15_NOTARISE(v, b) true
#define R15_FINALISE(v, b) true
#elif defined(BUG_R15_FINALISE_ONLY)
#define R15_NOTARISE(v, b) true
#define R15_FINALISE(v, b) (carried[b] >= known[v])
#else
#define R15_NOTARISE(v, b) (carried[b] >= known[v])
#define R15_FINALISE(v, b) (carried[b] >= known[v])
#endif

/*
 * Proposer ranks and timers are not modelled. They only restrict which block a validator chooses,
 * so allowing any block covers them.
 */
#define MAY_NOTARISE(v, b) \
  (!HAS(notarisers[b], v) && R15_NOTARISE(v, b) && MAY_VOTE(v, b) && IS_PARENT(known[v], parent[b]))

inline notarise(v, b) {
  printf("node %d notarises block %d\n", v, b);
  notarisers[b] = notarisers[b] | BIT(v);
  notarisedTwo[height[b]] = notarisedTwo[height[b]] | (notarisedOne[height[b]] & BIT(v));
  notarisedOne[height[b]] = notarisedOne[height[b]] | BIT(v);
  firstUnsigned[v] = MAX(firstUnsigned[v], height[b])
}

#ifdef BUG_FINALISES_ANY
#define NOTARISED_ANOTHER(v, b) false
#else
#define NOTARISED_ANOTHER(v, b) \
  HAS(notarisedTwo[height[b]] | (notarisedOne[height[b]] & ~notarisers[b]), v)
#endif
#define MAY_FINALISE(v, b) \
  ((notarisers[b] | BYZANTINE) != 0 && !NOTARISED_ANOTHER(v, b) && R15_FINALISE(v, b) && \
    MAY_VOTE(v, b) && IS_QUORUM(notarisers[b], SET_OF(known[v], b)) && \
    (!IS_ANCHOR(v) || ANCHOR_MAY_FINALISE(b)))

inline finalise(v, b) {
  printf("node %d finalises block %d\n", v, b);
  finalisers[b] = finalisers[b] | BIT(v);
  finalisedOne[height[b]] = finalisedOne[height[b]] | BIT(v);
  firstUnsigned[v] = MAX(firstUnsigned[v], height[b] + 1);
  if
  :: IS_ANCHOR(v) -> lock(b)
  :: else
  fi;
  countFinalisations()
}

/* ---- Abstentions (R13): ownAbstention.ts, and beginAbstention in rankedRounds.ts ---- */

/*
 * The start and end of the abstention that node v signs in the round after block p. If v is already
 * abstaining, the start stays the same and the end never moves earlier.
 */
#define NEXT_FROM(v, p) \
  (IS_SILENT(v, height[p] + 2) -> abstainsFrom[v] : MAX(height[p] + 1, firstUnsigned[v]))
#define NEXT_UNTIL(v, p, until) (IS_SILENT(v, height[p] + 1) -> MAX(until, abstainsUntil[v]) : until)

/*
 * A node may answer a call for any round, which covers delayed and replayed calls. While an
 * abstention is in force, it cannot change from an answer to a goodbye or the reverse.
 */
#define MAY_ABSTAIN(v, p, until) \
  ((v) != AUTHORITY && (until) > height[target[known[v]]] && \
    (!IS_SILENT(v, height[p] + 1) || ((until) == GOODBYE) == (abstainsUntil[v] == GOODBYE)) && \
    IS_PARENT(known[v], p))

#define COVERS(from, until, round) \
  ((from) <= (round) && (round) <= (until) && (round) + 1 <= LAST_VOTE_HEIGHT(from))

inline abstain(v, p, until) {
  j = NEXT_FROM(v, p);
  abstainsUntil[v] = NEXT_UNTIL(v, p, until);
  abstainsFrom[v] = j;
#ifndef BUG_KEEPS_RELEASE
  releaseNeeds[v] = 0;
#endif
  if
  :: until == GOODBYE ->
    printf("node %d says goodbye from height %d\n", v, j);
    goodbyes[j] = goodbyes[j] | BIT(v);
    renewed[v] = (j == released[v] -> j : 0)
  :: else ->
    printf("node %d abstains from height %d until a checkpoint at %d\n", v, j, abstainsUntil[v]);
    for (i : 1 .. HEIGHTS - 1) {
      answers[i] = answers[i] | (COVERS(j, abstainsUntil[v], i) -> BIT(v) : 0)
    }
  fi;
  skip
}

inline endAbstention(v) {
  abstainsFrom[v] = 0;
  abstainsUntil[v] = 0;
  releaseNeeds[v] = 0
}

/* ---- Releases: receive in coordinator.ts and in ownAbstention.ts ---- */

/*
 * A validator accepts a release only for its current goodbye, so the model omits requests to be
 * released from earlier ones. A request carries the validator's newest serial number, so its release
 * covers a renewed goodbye too.
 */
#ifdef BUG_RELEASES_UNSTORED
#define MAY_RELEASE(v) (abstainsUntil[v] == GOODBYE && releaseNeeds[v] == 0)
#else
#define MAY_RELEASE(v) (abstainsUntil[v] == GOODBYE && releaseNeeds[v] == 0 && !isUnstored)
#endif

inline release(v) {
  printf("the authority releases node %d\n", v);
  released[v] = MAX(released[v], abstainsFrom[v]);
  renewed[v] = 0;
#ifndef BUG_FORGETS_RELEASE
  storedUpTo = MAX(storedUpTo, LAST_VOTE_HEIGHT(abstainsFrom[v]));
#endif
  RAISE_WATERMARK(LAST_VOTE_HEIGHT(abstainsFrom[v]));
#if defined(BUG_RESUMES_EARLY)
  releaseNeeds[v] = 1
#elif defined(BUG_RELEASES_AFTER_RESTORE)
  releaseNeeds[v] = 1 + height[target[known[AUTHORITY]]]
#else
  releaseNeeds[v] = 1 + MAX(height[target[known[AUTHORITY]]], forgottenUpTo)
#endif
}

#define MAY_RESUME(v) (releaseNeeds[v] != 0 && 1 + height[finalTip[known[v]]] >= releaseNeeds[v])

inline resume(v) {
  printf("node %d ends its abstention\n", v);
  endAbstention(v)
}

/* ---- Checkpoints (R14): coordinator.ts, abstentionLedger.ts, recoveryMode.ts, composeCheckpoint.ts, classifyCheckpoint.ts ---- */

/* Sets `abstainers` to every node that the authority could count as abstaining in this round. */
hidden byte abstainers;
inline collectAbstainers(round) {
  abstainers = BIT(AUTHORITY) | BYZANTINE | answers[round];
  for (i : 1 .. round) {
    for (j : 1 .. NODES - 1) {
      if
      :: HAS(goodbyes[i], j) && COVERS(i, GOODBYE, round) &&
          (i > released[j] || i == renewed[j]) && LAST_VOTE_HEIGHT(i) > distrustsUpTo ->
        abstainers = abstainers | BIT(j)
      :: else
      fi
    }
  }
  skip
}

#if defined(BUG_FORCED_RESTART) || defined(BUG_RETURNS_WITHOUT_PROOF)
#define IS_BLOCKED(set) true
#elif defined(BUG_ONE_THIRD)
#define IS_BLOCKED(set) (3 * weight[abstainers & (set)] >= weight[set])
#else
#define IS_BLOCKED(set) (3 * (weight[abstainers & (set)] - (weight[set] - 1) / 3) >= weight[set])
#endif

#ifdef BUG_CURRENT_SET_ONLY
#define HAS_PROOF(p) IS_BLOCKED(SET_AT(known[AUTHORITY], p, height[p] + 1))
#else
#define HAS_PROOF(p) \
  (IS_BLOCKED(SET_AT(known[AUTHORITY], p, height[p] + 1)) && \
    IS_BLOCKED(SET_AT(known[AUTHORITY], p, height[p] + 2)))
#endif

/*
 * The authority's own abstention is not modelled, because it can end that at will. It counts as
 * abstaining in a round if none of its votes would contradict an abstention from that round, and
 * its store has not closed the round.
 */
#if defined(BUG_OWN_ABSTENTION)
#define AUTHORITY_ABSTAINS(round) true
#elif defined(BUG_RECOVERS_AFTER_RESTORE)
#define AUTHORITY_ABSTAINS(round) (firstUnsigned[AUTHORITY] <= (round))
#else
#define AUTHORITY_ABSTAINS(round) (firstUnsigned[AUTHORITY] <= (round) && closedUpTo < (round))
#endif

#define MAY_CHECKPOINT(b) \
  (!isUnstored && published < CHECKPOINTS && IS_OPEN(known[AUTHORITY], b) && \
    (!ANCHORED || ANCHOR_MAY_CHECKPOINT(b)))

/* A seated anchor needs no proof, and its block need not extend a notarised one. */
#define MAY_CHECKPOINT_ALONE(b) (IS_SEATED(known[AUTHORITY]) && MAY_CHECKPOINT(b))

/*
 * With a proof for the round after p, the authority may checkpoint any descendant b of p, notarised
 * or not. An anchor needs this only when it is in no set, so its own abstention does not matter.
 */
#define MAY_RECOVER(p, b) \
  (!IS_SEATED(known[AUTHORITY]) && MAY_CHECKPOINT(b) && (b) != (p) && EXTENDS(b, p) && \
    (ANCHORED || AUTHORITY_ABSTAINS(height[p] + 1)) && IS_PARENT(known[AUTHORITY], p))

/*
 * The watermark after a checkpoint at height h. An anchor relies only on its being above h: a final
 * block at that height carries the checkpoint, so a restored anchor learns of its own handover.
 */
#if defined(BUG_WATERMARK_AT_CHECKPOINT)
#define WATERMARK_AFTER(h) (h)
#elif ANCHORED
#define WATERMARK_AFTER(h) ((h) + 1)
#else
#define WATERMARK_AFTER(h) LAST_VOTE_HEIGHT((h) + 1)
#endif

inline publish() {
  published++;
  RAISE_WATERMARK(WATERMARK_AFTER(height[target[published]]));
  printf("the authority publishes checkpoint %d\n", published);
  makeFinal(published, target[published]);
  countFinalisations()
}

inline signCheckpoint(b, set) {
  printf("the authority signs a checkpoint for block %d and set %d\n", b, set);
  target[published + 1] = b;
  members[published + 1] = set;
  isUnstored = true;
#ifdef BUG_PUBLISHES_UNSTORED
  publish()
#endif
}

/*
 * The checkpoint takes effect only once it is stored, because the authority's later votes are
 * queued behind that write.
 */
inline storeCheckpoint() {
  isUnstored = false;
#ifndef BUG_PUBLISHES_UNSTORED
  publish();
#endif
  known[AUTHORITY] = published
}

inline restartAuthority() {
  printf("the authority restarts\n");
  if
  :: isUnstored && published < CHECKPOINTS -> target[published + 1] = 0; members[published + 1] = 0
  :: else
  fi;
  isUnstored = false;
  for (i : 0 .. NODES - 1) { released[i] = 0; renewed[i] = 0 }
#ifdef BUG_FORGETS_LOCK
  locked = 0;
#endif
  distrustsUpTo = storedUpTo
}

/* ---- Data loss: voteRecords.ts, and forgottenUpTo in coordinator.ts ---- */

#define HIGHEST_START_UP_TO(h) MAX(0, ((h) / EPOCH_LENGTH - LOOKAHEAD) * EPOCH_LENGTH)

/* The authority can learn its checkpoints again, so forgetting all of them covers every backup. */
inline forgetCheckpoints(closed) {
  closedUpTo = MAX(closedUpTo, closed);
  forgottenUpTo = MIN(closedUpTo, HIGHEST_START_UP_TO(signedUpTo));
  known[AUTHORITY] = 0;
  restartAuthority()
}

inline restoreAuthority() {
  printf("the authority's database is restored or emptied\n");
  storedUpTo = 0;
  locked = 0;
  forgetCheckpoints(signedUpTo)
}

/* The vote records survive, and so does the closing of the heights that were final. */
inline discardChain() {
  printf("the authority discards its chain\n");
#ifdef BUG_DISCARDS_CHECKPOINT
  forgetCheckpoints(height[target[known[AUTHORITY]]])
#else
  forgetCheckpoints(height[target[known[AUTHORITY]]] + 1)
#endif
}

#define MAY_LEARN(v, k) (((v) != AUTHORITY || closedUpTo > 0) && known[v] < (k) && (k) <= published)

inline learn(v, k) {
  printf("node %d learns checkpoint %d\n", v, k);
  known[v] = k;
  if
  :: height[target[k]] >= abstainsUntil[v] -> endAbstention(v)
  :: else
  fi
}
