/*
 * Follows a trace of the real node and stops at the first event that protocol.pml does not allow.
 * check.ts generates parameters.h, setup.h and events.h from a recording.
 */
#include "parameters.h"
#include "protocol.pml"

mtype = { NOTARISE, FINALISE, FINAL, ABSTAIN, RELEASE, RESUME, CHECKPOINT, LEARN, RESTART, END };
/* The kind of event, its node, and two arguments. */
chan events = [0] of { mtype, byte, byte, byte };

mtype kind;
byte node, first, second;
short position;

inline reject() {
  printf("REJECTED: event %d, %e(%d, %d, %d)\n", position, kind, node, first, second);
  assert(false)
}
#define REQUIRE(condition) if :: condition :: else -> reject() fi

/*
 * A trace does not record which round a node was in. FIND_PARENT therefore accepts an event if the
 * model allows it in the round after any block, and leaves that block in `witness`.
 */
byte witness;
#define FIND_PARENT(prepare, condition) \
  for (witness : 0 .. BLOCKS - 1) { prepare; if :: condition -> break :: else fi }; \
  REQUIRE(witness < BLOCKS)

proctype Follower() {
  do
  :: events ? kind, node, first, second ->
    position++;
    if
    :: kind == NOTARISE -> REQUIRE(MAY_NOTARISE(node, first)); notarise(node, first)
    :: kind == FINALISE -> REQUIRE(MAY_FINALISE(node, first)); finalise(node, first)
    :: kind == FINAL -> REQUIRE(EXTENDS(finalTip[known[node]], first))
    :: kind == ABSTAIN ->
      FIND_PARENT(skip, MAY_ABSTAIN(node, witness, second) && NEXT_FROM(node, witness) == first &&
        NEXT_UNTIL(node, witness, second) == second);
      abstain(node, witness, second)
    :: kind == RELEASE -> REQUIRE(MAY_RELEASE(node)); release(node)
    /* A checkpoint may have ended the abstention already. */
    :: kind == RESUME -> REQUIRE(abstainsUntil[node] == 0 || MAY_RESUME(node)); resume(node)
    :: kind == CHECKPOINT ->
      FIND_PARENT(collectAbstainers(height[witness] + 1),
        MAY_CHECKPOINT_ALONE(first) || (MAY_RECOVER(witness, first) && HAS_PROOF(witness)));
      signCheckpoint(first, second);
      storeCheckpoint()
    :: kind == LEARN -> REQUIRE(MAY_LEARN(node, first)); learn(node, first)
    :: kind == RESTART -> restartAuthority()
    :: kind == END -> printf("ACCEPTED\n"); break
    fi
  od
}

init {
#include "setup.h"
  run Follower();
#include "events.h"
  events ! END, 0, 0, 0
}
