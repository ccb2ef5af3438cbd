/*
 * Takes the steps of protocol.pml in every order. check.ts generates parameters.h and setup.h from
 * an entry of configurations.ts. There is one process for each combination of a step's arguments.
 */
#include "parameters.h"
#include "protocol.pml"

#define NODE (id % HONEST_NODES)
#define BLOCK (id / HONEST_NODES)
#define IS_RUNNING (NODE != AUTHORITY || !isUnstored)

/*
 * Skips abstentions that cannot lead to a fork, to keep the search small: one that changes nothing,
 * and a node's first one if it starts too late for any checkpoint to rely on it. A goodbye that
 * has been released changes something when it is said again.
 */
#define IS_USEFUL(until) \
  ((abstainsUntil[NODE] != 0 || NEXT_FROM(NODE, BLOCK) <= LAST_RECOVERY_ROUND) && \
    (NEXT_FROM(NODE, BLOCK) != abstainsFrom[NODE] || releaseNeeds[NODE] != 0 || \
      NEXT_UNTIL(NODE, BLOCK, until) != abstainsUntil[NODE]))
#define ABSTAIN(until) \
  d_step { \
    published < CHECKPOINTS && (until != GOODBYE || HAS(LEAVERS, NODE)) && \
    MAY_ABSTAIN(NODE, BLOCK, until) && IS_USEFUL(until) -> \
    abstain(NODE, BLOCK, until) \
  }

/* Nothing reads these variables after the last checkpoint, and clearing them merges states. */
inline clearLedger() {
  if
  :: published == CHECKPOINTS ->
    for (i : 0 .. HEIGHTS - 1) { answers[i] = 0; goodbyes[i] = 0 }
    for (i : 0 .. NODES - 1) { released[i] = 0; renewed[i] = 0 }
    storedUpTo = 0;
    distrustsUpTo = 0
  :: else
  fi
}

proctype NodeAndBlock(byte id) {
  do
  :: d_step { IS_RUNNING && MAY_NOTARISE(NODE, BLOCK) -> notarise(NODE, BLOCK) }
  :: d_step { IS_RUNNING && MAY_FINALISE(NODE, BLOCK) -> finalise(NODE, BLOCK) }
#if LAST_RECOVERY_ROUND > 0
  :: ABSTAIN(1)
#endif
#if LAST_RECOVERY_ROUND > 1
  :: ABSTAIN(2)
#endif
#if LEAVERS
  :: ABSTAIN(GOODBYE)
#endif
  od
}

proctype Node(byte id) {
  do
  :: d_step { MAY_LEARN(id, 1) -> learn(id, 1) }
#if CHECKPOINTS > 1
  :: d_step { MAY_LEARN(id, 2) -> learn(id, 2) }
#endif
#if LEAVERS
  :: d_step { MAY_RELEASE(id) -> release(id); clearLedger() }
  :: d_step { MAY_RESUME(id) -> resume(id) }
#endif
  od
}

/*
 * Unless the authority can restart, signing and storing a checkpoint are one step, because nothing
 * can observe the state in between.
 */
inline issueCheckpoint(b, set) {
  signCheckpoint(b, set);
#if !RESTARTS
  storeCheckpoint();
  clearLedger()
#endif
}

/* Signs a checkpoint if enough validators abstain. */
inline recover(p, b, set) {
  collectAbstainers(height[p] + 1);
  if
  :: HAS_PROOF(p) -> issueCheckpoint(b, set)
  :: else
  fi
}

proctype Recovery(byte p, b, set) {
  do
  :: d_step { MAY_RECOVER(p, b) -> recover(p, b, set) }
#if ANCHORED
  :: d_step { p == 0 && MAY_CHECKPOINT_ALONE(b) -> issueCheckpoint(b, set) }
#endif
  od
}

proctype AuthorityDisk() {
  do
  :: d_step { isUnstored -> storeCheckpoint(); clearLedger() }
  :: d_step { restartAuthority() }
#if DATA_LOSSES
  :: d_step { restoreAuthority() }
  :: d_step { known[AUTHORITY] > 0 -> discardChain() }
  :: d_step { !isUnstored && MAY_LEARN(AUTHORITY, known[AUTHORITY] + 1) -> known[AUTHORITY]++ }
#endif
  od
}

inline allowCheckpoints(set) {
  for (m : 0 .. BLOCKS - 1) {
    for (n : 1 .. BLOCKS - 1) {
      if
      :: (m == 0 || height[m] < LAST_RECOVERY_ROUND) && n != m && EXTENDS(n, m) -> run Recovery(m, n, set)
      :: else
      fi
    }
  }
}

init {
  byte m, n;
  atomic {
#include "setup.h"
    for (n : 0 .. HONEST_NODES * BLOCKS - 1) { run NodeAndBlock(n) }
    for (n : 1 .. HONEST_NODES - 1) { run Node(n) }
#if RESTARTS
    run AuthorityDisk()
#endif
  }
}
