/* The model of paxos.rs for Spin, with the same encoding. Define PROPOSERS on the command line. */

#define VALUES 4
#define IDLE 0
#define PREPARING 1
#define ACCEPTING 2

/* Two of three processes are a quorum. */
#define IS_QUORUM(set) ((set) & ((set) - 1))
/* The slot of the messages between the proposer p and the acceptor a. */
#define LINK(p, a) (3 * (p) + (a))
/* The index of the voters for a value in the ballot of p. */
#define VOTE(value, p) (3 * ((value) - 1) + (p))

/* The processes. */
byte promised[3], vote[3], decided[3], phase[3], heard[3], best[3];
/* The messages in transit. An empty slot is 0. */
byte prepares[9], promises[9], accepts[9], accepteds[9], chosens[9];
/* The history variable. */
byte voters[9], chosen;
/* A scratch variable, which every step resets. A search on several cores allows no hidden one. */
byte v;

inline decide(q) {
  assert(chosen == 1 << v);
  decided[q] = v;
  phase[q] = IDLE;
  heard[q] = 0;
  best[q] = 0
}

inline record_vote(p, a) {
  voters[VOTE(v, p)] = voters[VOTE(v, p)] | 1 << a;
  if
  :: IS_QUORUM(voters[VOTE(v, p)]) ->
     assert(chosen == 0);
     chosen = 1 << v;
     voters[VOTE(v, 0)] = 0;
     voters[VOTE(v, 1)] = 0;
     voters[VOTE(v, 2)] = 0
  :: else
  fi
}

inline on_prepare(p, a) {
  prepares[LINK(p, a)] = 0;
  promised[a] = p + 1;
  promises[LINK(p, a)] = vote[a] + 1
}

inline on_promise(p, a) {
  v = promises[LINK(p, a)] - 1;
  promises[LINK(p, a)] = 0;
  heard[p] = heard[p] | 1 << a;
  best[p] = (v > best[p] -> v : best[p]);
  if
  :: IS_QUORUM(heard[p]) ->
     v = (best[p] == 0 -> p + 1 : best[p] % VALUES);
     phase[p] = ACCEPTING;
     heard[p] = 0;
     best[p] = v;
     accepts[LINK(p, 0)] = v;
     accepts[LINK(p, 1)] = v;
     accepts[LINK(p, 2)] = v
  :: else
  fi
}

inline on_accept(p, a) {
  v = accepts[LINK(p, a)];
  accepts[LINK(p, a)] = 0;
  promised[a] = p + 1;
  vote[a] = VALUES * (p + 1) + v;
  accepteds[LINK(p, a)] = v;
  if
  :: !(chosen >> v & 1) -> record_vote(p, a)
  :: else
  fi
}

inline on_accepted(p, a) {
  v = accepteds[LINK(p, a)];
  accepteds[LINK(p, a)] = 0;
  heard[p] = heard[p] | 1 << a;
  if
  :: IS_QUORUM(heard[p]) ->
     chosens[LINK(p, (p + 1) % 3)] = VALUES * heard[p] + v;
     chosens[LINK(p, (p + 2) % 3)] = VALUES * heard[p] + v;
     decide(p)
  :: else
  fi
}

inline on_chosen(p, a) {
  v = chosens[LINK(p, a)] % VALUES;
  chosens[LINK(p, a)] = 0;
  decide(a)
}

#define DELIVERIES(p, a) \
  :: d_step { prepares[LINK(p, a)] && promised[a] < p + 1 -> on_prepare(p, a); v = 0 } \
  :: d_step { promises[LINK(p, a)] && phase[p] == PREPARING -> on_promise(p, a); v = 0 } \
  :: d_step { accepts[LINK(p, a)] && promised[a] <= p + 1 -> on_accept(p, a); v = 0 } \
  :: d_step { accepteds[LINK(p, a)] && phase[p] == ACCEPTING -> on_accepted(p, a); v = 0 } \
  :: d_step { chosens[LINK(p, a)] && !decided[a] -> on_chosen(p, a); v = 0 }

active proctype world() {
  d_step {
    for (v : 0 .. 3 * PROPOSERS - 1) {
      prepares[v] = 1;
      phase[v / 3] = PREPARING
    };
    v = 0
  }
end:
  do
  DELIVERIES(0, 0) DELIVERIES(0, 1) DELIVERIES(0, 2)
  DELIVERIES(1, 0) DELIVERIES(1, 1) DELIVERIES(1, 2)
  DELIVERIES(2, 0) DELIVERIES(2, 1) DELIVERIES(2, 2)
  od
}
