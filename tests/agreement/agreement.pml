/* Agreement by certificates and locks, with one voter that lies. README.md has the rules, by these numbers, and the abstractions.
 *
 * The parameters are macros: see check.py.
 */

/* ---- Entries. 0 is the common start; term t has 2t - 1 and 2t. Certified ones of a term lie on one chain, so the numbers order them. */

#define LAST (2 * TERMS + 1) /* the no-op of an honest leader, after all terms */
#define TermOf(e) (((e) + 1) / 2)
#define Bit(e) (1 << (e))
#define Has(set, e) (((set) >> (e)) & 1)
#define Within(a, b) Has(chain[b], a)

byte term = 1;
byte chain[LAST + 2];  /* an entry and all before it; 0: it is not made */
byte made, branches = 1;
byte certified;        /* q voters have signed ACK */
byte proved;           /* q voters have signed LOCK */
byte committed = 1;
byte heads = 1;        /* an honest voter may have signed its head */

/* ---- Members. A configuration is a set of these two changes. */

#define JOINED 1
#define LEFT 2
#define Size(c) (VOTERS + ((c) & JOINED) - ((c) & LEFT) / LEFT)
#define Quorum(c) ((Size(c) + 1) / 2 + 1)
#define MAJORITY (VOTERS / 2 + 1)

byte newest[LAST + 2]; /* the configuration at an entry */
byte former[LAST + 2]; /* the one before that */
byte change[LAST + 2]; /* the entry between the two */

/* ---- The switch from f = 0 */

bool lies = !SWITCH;
byte locking = (SWITCH -> 0 : 1); /* the entries that commit only by rule 5 */
byte led;                         /* the end of the leader's log, until somebody lies */

/* ---- Voters. The liar needs no state, unless it is honest for a while. */

#define STAYS 0
#define LEAVES 1
#define JOINS 2
#define WILL_LIE 3
#define NODES (VOTERS - 1 + CHANGES + SWITCH)

typedef Voter {
  byte kind;
  byte end;   /* of its log */
  byte lock;
  byte acks;  /* what it has signed in this term */
  byte locks;
  bool lost
}
Voter voter[NODES];
bool has_lost;

#define IsHonest(v) (!lies || voter[v].kind != WILL_LIE)
#define IsMember(v, c) ((voter[v].kind != LEAVES || !((c) & LEFT)) && (voter[v].kind != JOINS || ((c) & JOINED)))
#define Holds(v, e) Within(e, voter[v].end)
#define HoldsLock(v) Holds(v, voter[v].lock)

/* Rule 2 */
#define CutsThisTerm(v, e) (TermOf(voter[v].end) == term && !Holds(v, e) && !Within(voter[v].end, e))
/* Rules 2 and 6 */
#define MayAppend(v, e) (!Holds(v, e) && !CutsThisTerm(v, e) && (Within(voter[v].lock, e) || !HoldsLock(v)))
/* Rule 10 */
#define IsWhole(v) (FORGETS_ITS_ACK || (voter[v].acks & ~chain[voter[v].end]) == 0)
/* Rule 3 */
#define MayAck(v, e) (IsWhole(v) && Holds(v, e) && HoldsLock(v))
/* Rules 4 and 6 */
#define MayLock(v, e) (Has(certified, e) && (e) > voter[v].lock && !CutsThisTerm(v, e))
#define MaySignLock(v, e) (IsWhole(v) && Has(certified, e) && Holds(v, e) && voter[v].lock >= (e))
/* Rule 6 */
#define MayTakeProof(v, e) (Has(proved, e) && (e) > voter[v].lock)
/* Rule 8 */
#define VotesFor(v, c) (voter[c].lock > voter[v].lock || (voter[c].lock == voter[v].lock && \
                        (!SWITCH || voter[c].lock > 0 || voter[c].end >= voter[v].end)))
/* Rule 9 */
#define MayChange(parent, c) (CHANGES && Has(committed, change[parent]) && !(newest[parent] & (c)) && Size(newest[parent] | (c)) >= 4)
#define NewestCounts(e) (COUNTS_APPENDED_MEMBERS || Has(committed, change[e]))

hidden byte i, j, k, e, n, leader, counted, key, is_silent, one_history, goes_on;
hidden int was, saved[5];
hidden Voter spare, before[NODES];

inline Copy(from, to) {
  to.kind = from.kind; to.end = from.end; to.lock = from.lock; to.acks = from.acks; to.locks = from.locks; to.lost = from.lost
}

inline Make(entry, parent, c) {
  chain[entry] = chain[parent] | Bit(entry);
  newest[entry] = newest[parent] | c;
  former[entry] = (c -> newest[parent] : former[parent]);
  change[entry] = (c -> entry : change[parent]);
  locking = locking & ~Bit(entry) | Has(locking, parent) << entry
}

inline Lock(v, entry) {
  voter[v].lock = entry;
  voter[v].end = (Holds(v, entry) || LOCKS_WITHOUT_ENTRIES -> voter[v].end : entry)
}

#define ACK 0
#define LOCK 1

/* Sets n. The liar signs anything. */
inline Count(sort, entry, c) {
  n = lies && !is_silent;
  for (i : 0 .. NODES - 1) { n = n + (IsHonest(i) && IsMember(i, c) && Has((sort == ACK -> voter[i].acks : voter[i].locks), entry)) }
}

/* Rule 9: adds the entry to the set if a quorum of a configuration that may count has signed it. */
inline Tally(sort, entry, set) {
  k = (is_silent -> counted : former[entry]);
  Count(sort, entry, k);
  set = set | (n >= Quorum(k)) << entry;
  if
  :: change[entry] > 0 && NewestCounts(entry) && !is_silent ->
    Count(sort, entry, newest[entry]);
    set = set | (n >= Quorum(newest[entry])) << entry
  :: else
  fi
}

/* Rule 1: only entries of this term are signed. Everybody signs all that it may, which gives the liar the most. */
inline Sign() {
  do
  :: was = certified << 16 | proved << 8 | committed;
    for (e : 2 * term - 1 .. 2 * term) {
      if
      :: chain[e] != 0 ->
        for (i : 0 .. NODES - 1) {
          voter[i].acks = voter[i].acks | MayAck(i, e) << e;
          voter[i].locks = voter[i].locks | MaySignLock(i, e) << e;
          heads = heads | (HEADS_ARE_LOCKS && Has(voter[i].locks, e)) << e
        }
        if
        :: Has(locking, e) ->
          Tally(ACK, e, certified);
          Tally(LOCK, e, proved);
          committed = committed | (Has(proved, e) -> chain[e] : 0) /* rule 5 */
        :: else ->
          Count(ACK, e, 0);
          committed = committed | (!lies && n >= MAJORITY -> chain[e] : 0) /* Raft */
        fi
      :: else
      fi
    }
    if
    :: was == (certified << 16 | proved << 8 | committed) -> break
    :: else
    fi
  od;
  heads = heads | committed
}

inline CheckOneHistory() {
  one_history = false;
  for (e : 0 .. LAST) { one_history = one_history || (heads & ~chain[e]) == 0 }
  assert(one_history)
}

/* Rule 11 */
inline EndSwitch() {
  n = 0;
  for (i : 0 .. NODES - 1) { n = n + (voter[i].lock > 0) }
  lies = lies || n == NODES || (LIES_DURING_SWITCH && proved != 0);
  led = (lies -> 0 : led);
  for (i : 0 .. NODES - 1) {
    if
    :: !IsHonest(i) -> voter[i].end = 0; voter[i].lock = 0; voter[i].acks = 0; voter[i].locks = 0
    :: else
    fi
  }
}

/* Voters of a kind are alike, so one order of them stands for all. */
#define Key(v) (voter[v].kind << 24 | voter[v].lost << 23 | voter[v].end << 20 | voter[v].lock << 16 | voter[v].acks << 8 | voter[v].locks)
inline Sort() {
  for (j : 1 .. NODES - 1) {
    i = j;
    do
    :: i > 0 && Key(i - 1) > Key(i) -> Copy(voter[i], spare); Copy(voter[i - 1], voter[i]); Copy(spare, voter[i - 1]); i--
    :: else -> break
    od
  }
  skip /* a d_step must not end with a loop */
}

inline Settle() {
  Sign();
  CheckOneHistory();
#if SWITCH
  EndSwitch();
#endif
  Sort()
}

/* Sets counted, the configuration that a candidate is sure of, and n, its honest votes there.
 * Rule 8: whoever stores a later change has the commit proof of the candidate's, and shows it. */
inline CountVotes(candidate) {
  e = voter[candidate].end;
  counted = former[e];
  for (i : 0 .. NODES - 1) {
    counted = (!WITHHOLDS_PROOFS_OF_CHANGES && Holds(i, change[e]) && change[voter[i].end] > change[e] -> newest[e] : counted)
  }
  n = 0;
  for (i : 0 .. NODES - 1) { n = n + (IsHonest(i) && IsMember(i, counted) && VotesFor(i, candidate)) }
}

/* An honest leader's term. The liar signs nothing, but shows each voter what it has kept back. */
inline Lead() {
  Make(LAST, voter[leader].end, 0);
  locking = locking | Bit(LAST);
  key = voter[leader].lock;
  for (j : 0 .. NODES - 1) {
    for (k : 1 .. LAST - 1) {
      if
      :: j != leader && MayTakeProof(j, k) -> voter[j].lock = k
      :: else
      fi;
      if
      :: j != leader && (k == key || TAKES_CERTIFICATES_FROM_ANYBODY) && MayLock(j, k) -> Lock(j, k)
      :: else
      fi
    }
    voter[j].end = (MayAppend(j, LAST) -> LAST : voter[j].end)
  }
  Sign();
  for (j : 0 .. NODES - 1) {
    if
    :: MayLock(j, LAST) && Holds(j, LAST) -> Lock(j, LAST)
    :: else
    fi
  }
  Sign()
}

/* Some honest voter can be elected, and commits. Nothing is promised if a voter that has lost entries is needed for that. */
inline CheckNoDeadEnd() {
  saved[0] = term; saved[1] = certified; saved[2] = proved; saved[3] = committed; saved[4] = heads;
  for (j : 0 .. NODES - 1) { Copy(voter[j], before[j]) }
  term = TERMS + 1;
  is_silent = true;
  goes_on = has_lost && !NEEDS_THE_LOST && VOTERS - CHANGES - 2 < Quorum(CHANGES * LEFT);
  for (leader : 0 .. NODES - 1) {
#if LOCKS_WITHOUT_ENTRIES
    /* Give the shortcut its best chance: the candidate learns the highest lock. */
    for (j : 0 .. NODES - 1) { voter[leader].lock = (voter[j].lock > voter[leader].lock -> voter[j].lock : voter[leader].lock) }
#endif
    CountVotes(leader);
    if
    :: !goes_on && IsHonest(leader) && HoldsLock(leader) && n >= Quorum(counted) &&
       (IsMember(leader, former[voter[leader].end]) || IsMember(leader, newest[voter[leader].end])) ->
      Lead();
      goes_on = Has(committed, LAST)
    :: else
    fi;
    certified = saved[1]; proved = saved[2]; committed = saved[3]; heads = saved[4];
    for (j : 0 .. NODES - 1) { Copy(before[j], voter[j]) }
  }
  assert(goes_on);
  chain[LAST] = 0; newest[LAST] = 0; former[LAST] = 0; change[LAST] = 0;
  locking = locking & ~Bit(LAST);
  is_silent = false;
  term = saved[0]
}

/* Sets n. */
inline CountChildren(parent) {
  n = 0;
  for (e : 1 .. LAST - 1) { n = n + (e != parent && Within(parent, e)) }
}

#define NEXT (chain[2 * term - 1] == 0 -> 2 * term - 1 : 2 * term)
/* The leader makes an entry, and a first voter stores it. */
inline Propose(v, parent, c, begins_locking) {
  CountChildren(parent);
  branches = branches + (n > 0);
  k = NEXT;
  Make(k, parent, c);
  locking = locking | begins_locking << k;
  made++;
  led = (lies -> 0 : k);
  voter[v].end = (MayAppend(v, k) -> k : voter[v].end);
  Settle()
}

active proctype network() {
  byte v, b;
  bool may;
  d_step {
    chain[0] = 1;
    voter[0].kind = (CHANGES -> LEAVES : (SWITCH -> WILL_LIE : STAYS));
    voter[1].kind = (CHANGES -> JOINS : STAYS);
    Sort()
  }
end:
  do
  :: atomic {
      select (v : 0 .. NODES - 1);
      select (b : 0 .. 2 * term);
      if
      :: chain[b] != 0 && IsHonest(v) && (v == 0 || Key(v) != Key(v - 1)) && (lies || Within(b, led)) && term <= TERMS ->
        d_step { CountChildren(b); may = made < ENTRIES && chain[2 * term] == 0 && (lies || b == led) && branches + (n > 0) <= 2 &&
                 (TermOf(voter[v].end) < term || Within(voter[v].end, b)) && (Within(voter[v].lock, b) || !HoldsLock(v)) }
        if
        :: may ->
          if
          :: d_step { Propose(v, b, 0, false) }
          :: d_step { MayChange(b, JOINED) -> Propose(v, b, JOINED, false) }
          :: d_step { MayChange(b, LEFT) -> Propose(v, b, LEFT, false) }
          :: d_step { !Has(locking, b) -> Propose(v, b, 0, true) }
          fi
        :: d_step { MayAppend(v, b) -> voter[v].end = b; Settle() }
        :: d_step { MayLock(v, b) -> Lock(v, b); Settle() }
        :: d_step { MayTakeProof(v, b) -> voter[v].lock = b; Settle() }
        :: d_step { LOSS && !has_lost && Holds(v, b) && b != voter[v].end -> has_lost = true; voter[v].lost = true; voter[v].end = b; Settle() }
        /* With f = 0, a follower believes its leader. */
        :: d_step { lies && voter[v].lock == 0 && voter[v].end == b && !Has(locking, b) -> heads = heads | chain[b]; Settle() }
        :: skip
        fi
      :: else
      fi;
      v = 0; b = 0; may = false
    }
  :: atomic {
      d_step {
        for (j : 0 .. NODES - 1) { voter[j].acks = 0; voter[j].locks = 0 }
        Sort();
        CheckNoDeadEnd()
      }
      if
      :: term == TERMS -> break
      :: else
      fi;
      /* Any leader can do at most what the liar can. So elections matter only while nobody lies. */
      if
      :: lies -> term++
      :: else ->
        select (v : 0 .. NODES - 1);
        skip; /* no loop may lead into a d_step */
        d_step { CountVotes(v); may = HoldsLock(v) && n >= (Has(locking, voter[v].end) -> Quorum(0) : MAJORITY) }
        if
        :: may -> led = voter[v].end; term++; v = 0; may = false
        :: else -> v = 0; break
        fi
      fi
    }
  od
}
