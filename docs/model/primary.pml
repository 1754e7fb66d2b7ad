/*
 * Who may be primary: two nodes, two watchdogs and an operator. This is a model of the rules in
 * ../internals/protocol.md, not the code. That page gives the bounds and what is left out.
 *
 * One process takes any enabled step, so every interleaving is checked. A message is a step in
 * which the receiver reads the sender's state. A lost message is a step that is not taken.
 */

/* The bounds. */
#ifndef FAULTS
#define FAULTS 1    /* crashes, power failures, moved or swapped directories and lost registers */
#endif
#ifndef VIEWS
#define VIEWS 3     /* views after the first one */
#endif
#ifndef BALLOTS
#define BALLOTS 1   /* attempted takeovers */
#endif
#ifndef DECISIONS
#define DECISIONS 1 /* runs of promote and accept, at most 3 */
#endif
#ifndef OPERATIONS
#define OPERATIONS 1
#endif

/* Set one of these to 0 to switch its rule off. The search must then find a violation. */
#ifndef PROMOTE_STARTS_TIMELINE
#define PROMOTE_STARTS_TIMELINE 1
#endif
#ifndef ACCEPT_FORGETS_BOOT
#define ACCEPT_FORGETS_BOOT 1
#endif

#define BIT(i) (1 << (i))
#define OTHER(n) (1 - (n))
#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define BASE(ballot) (8 * (ballot))  /* versions and epochs count from their ballot (W1) */

/* A timeline is the set of the decisions that led to it. The root timeline is the empty set. */
#define INCLUDES(a, b) (((a) & (b)) == (b))
#define RULED(a) ((a) & ruled)
#define COVERS(a, b) INCLUDES(RULED(a), RULED(b))
#define SAME(a, b) (RULED(a) == RULED(b))
#define AFTER(a, b) (SAME(a.timeline, b.timeline) -> a.version > b.version \
                                                  : COVERS(a.timeline, b.timeline))

typedef View {
  byte timeline, version, epoch;
  byte member[2];  /* each member's incarnation, or 0 */
  bit primary;
  bit location;    /* the registered directory of node 0; only that node's directory moves */
  bit accepted     /* an operator has accepted that directory, and no timeline has started since */
}

typedef Directory {
  View stored;     /* W4 */
  byte promised;   /* W2 */
  byte newcomer;   /* the incarnation that this primary has asked to add (W3) */
  byte journal;    /* a set of operations */
  byte lastEpoch, synced;
  bit newcomerLocation
}

typedef Watchdog {
  View view;       /* the register */
  View best;       /* the highest view that a node has reported to this standby */
  byte ballot;     /* the highest ballot seen; its own while it is active or preparing */
  byte promises;   /* the nodes that have promised */
  bit isActive, preparing, hasNewcomer;
  bit promisedAt   /* the directory from which node 0 has promised */
}

Directory dir[2], spare;  /* spare is the other copy of node 0's directory */
Watchdog dog[2];
byte incarnation[2] = 1;
byte bootedAs[2] = 1;     /* the first incarnation since the host has booted */
bit location, hasSpare, hasLostPower;
byte leftAlone;           /* the nodes that have yet to install a view in which they are alone */
byte firstEpoch[8];
byte ruled;               /* the decisions whose timelines the rules take into account */
byte faults, views, ballots, decisions, timelines, operations;
short usedBallots;

/* Only the checks read these. */
byte owed[8];  /* for each timeline, the acknowledged operations that it must keep */
byte inherited[8];  /* those of them that an ancestor has acknowledged */
bit isVouched;              /* the other copy stays stopped until the accepted one has taken over */

hidden byte tmp;
hidden Directory swap, blank;

#define OWN(n) dir[n].stored
#define ALIVE(v, n) (v.member[n] == incarnation[n])
#define BACK(v, n) (!v.member[n] || (!ALIVE(v, n) && (n == 1 || v.location == location)))
#define LEADS(n) (OWN(n).primary == n && ALIVE(OWN(n), n))
#define FOLLOWS(n, w) (dir[n].promised <= dog[w].ballot && \
                       COVERS(dog[w].view.timeline, OWN(n).timeline))
#define MAY_GRANT(w) (dog[w].isActive && views < VIEWS)

inline copyView(to, from) {
  to.timeline = from.timeline; to.version = from.version; to.epoch = from.epoch;
  to.member[0] = from.member[0]; to.member[1] = from.member[1];
  to.primary = from.primary; to.location = from.location; to.accepted = from.accepted
}

inline copyDirectory(target, source) {
  copyView(target.stored, source.stored);
  target.promised = source.promised; target.newcomer = source.newcomer; target.newcomerLocation = source.newcomerLocation;
  target.journal = source.journal; target.lastEpoch = source.lastEpoch; target.synced = source.synced
}

/* ---- Nodes ---- */

/* R2: the primary enters a timeline first. The peer follows once numbers order their journals. */
#define MAY_ENTER(n, v) (SAME(v.timeline, OWN(n).timeline) || \
  (v.primary == n && dir[n].lastEpoch < firstEpoch[v.timeline]) || \
  (SAME(v.timeline, OWN(OTHER(n)).timeline) && \
   (dir[n].lastEpoch < firstEpoch[v.timeline] || dir[n].lastEpoch <= dir[OTHER(n)].lastEpoch)))

/* P2, W2. The watchdog need not be active any more: its view may arrive late. */
inline install(n, w) {
  dog[w].view.version > OWN(n).version && dog[w].view.version >= BASE(dir[n].promised) &&
  COVERS(dog[w].view.timeline, OWN(n).timeline) && MAY_ENTER(n, dog[w].view) ->
  copyView(OWN(n), dog[w].view);
  dir[n].promised = OWN(n).version / BASE(1);
  dir[n].newcomer = 0;
  dir[n].newcomerLocation = 0;
  if
  :: LEADS(n) ->
     dir[n].lastEpoch = OWN(n).epoch;
     dir[n].synced = (OWN(n).member[OTHER(n)] -> dir[n].synced : dir[n].journal);
     leftAlone = (OWN(n).member[OTHER(n)] -> leftAlone : leftAlone & ~BIT(n));
     isVouched = isVouched && (OWN(n).accepted || !OWN(n).timeline)
  :: else
  fi
}

/* P6. Checks R1: only a later decision may discard what a timeline owes. */
inline align(n) {
  LEADS(OTHER(n)) && OWN(n).epoch == OWN(OTHER(n)).epoch &&
  (dir[n].lastEpoch != OWN(n).epoch || dir[n].journal != dir[OTHER(n)].journal) ->
  for (tmp : 0 .. BIT(DECISIONS) - 1) {
    assert(!(dir[n].journal & owed[tmp] & ~inherited[tmp] & ~dir[OTHER(n)].journal) ||
           (tmp != OWN(n).timeline && INCLUDES(OWN(n).timeline, tmp)))
  }
  dir[n].journal = dir[OTHER(n)].journal;
  dir[n].synced = dir[n].synced & dir[n].journal;
  dir[n].lastEpoch = OWN(n).epoch
}

#define CAUGHT_UP(n) (OWN(n).epoch == OWN(OTHER(n)).epoch && dir[n].lastEpoch == OWN(n).epoch && \
                      dir[n].journal == dir[OTHER(n)].journal)
#define PEER(n) MAX(OWN(n).member[OTHER(n)], dir[n].newcomer)
#define CAN_COMMIT(n) (LEADS(n) && (!PEER(n) || (PEER(n) == incarnation[OTHER(n)] && CAUGHT_UP(OTHER(n)))))

/* P5. A sole member fsyncs, as with forced-when-alone. The default durability does not. */
inline commit(n) {
  operations < OPERATIONS && CAN_COMMIT(n) ->
  dir[n].journal = dir[n].journal | BIT(operations);
  if
  :: PEER(n) -> dir[OTHER(n)].journal = dir[n].journal
  :: else
  fi;
  dir[n].synced = (OWN(n).member[OTHER(n)] -> dir[n].synced : dir[n].journal);
  owed[OWN(n).timeline] = owed[OWN(n).timeline] | BIT(operations);
  operations++
}

/* P8 b. */
inline askToAdmit(n) {
  views < VIEWS && LEADS(n) && !PEER(n) && CAUGHT_UP(OTHER(n)) &&
  OWN(OTHER(n)).version >= OWN(n).version && OWN(n).version >= BASE(dir[n].promised) ->
  dir[n].newcomer = incarnation[OTHER(n)];
  dir[n].newcomerLocation = location
}

/* ---- The active watchdog ---- */

inline nextEpoch(w) {
  dog[w].view.epoch = MAX(dog[w].view.epoch, BASE(dog[w].ballot)) + 1
}

inline startTimeline(w, ancestors, kept, isRuled) {
  tmp = kept;
  dog[w].view.timeline = ancestors | BIT(timelines);
  dog[w].view.accepted = 0;
  firstEpoch[dog[w].view.timeline] = dog[w].view.epoch;
  owed[dog[w].view.timeline] = tmp;
  inherited[dog[w].view.timeline] = tmp;
  ruled = ruled | (isRuled -> BIT(timelines) : 0);
  timelines++
}

#define MAY_SETTLE(v) (!v.accepted || timelines < DECISIONS)

/* R2: the first view that does without the accepted directory's old process starts a timeline. */
inline settle(w) {
  if
  :: dog[w].view.accepted ->
     nextEpoch(w);
     startTimeline(w, dog[w].view.timeline, owed[dog[w].view.timeline], true)
  :: else
  fi
}

inline leaveAlone(n, w) {
  if
  :: dog[w].view.primary != n || !ALIVE(dog[w].view, n) -> nextEpoch(w)
  :: else
  fi;
  dog[w].view.version++;
  dog[w].view.primary = n;
  dog[w].view.member[n] = incarnation[n];
  dog[w].view.member[OTHER(n)] = 0;
  dog[w].view.location = (n == 0 && location);
  leftAlone = leftAlone | BIT(n);
  views++
}

/* P7. The suspicion may be false. */
inline failOver(n, w) {
  MAY_GRANT(w) && MAY_SETTLE(dog[w].view) && ALIVE(dog[w].view, n) && dog[w].view.member[OTHER(n)] ->
  leaveAlone(n, w);
  settle(w)
}

/* P8 c. */
inline admit(n, w) {
  MAY_GRANT(w) && dir[n].newcomer && OWN(n).version == dog[w].view.version ->
  dog[w].view.member[OTHER(n)] = dir[n].newcomer;
  dog[w].view.location = dir[n].newcomerLocation;
  dog[w].view.version++;
  views++
}

#define REPORTS(n, w) (FOLLOWS(n, w) && MAY_ENTER(n, dog[w].view) && \
                       dir[n].lastEpoch <= dog[w].view.epoch)
#define SAME_BOOT(v, n) (n == 0 && v.accepted -> !ACCEPT_FORGETS_BOOT : v.member[n] >= bootedAs[n])
#define END(n) (256 * dir[n].lastEpoch + dir[n].journal)

/* P9, I7. */
inline coldStart(n, w) {
  MAY_GRANT(w) && MAY_SETTLE(dog[w].view) &&
  dog[w].view.member[n] && BACK(dog[w].view, n) && REPORTS(n, w) &&
  (!dog[w].view.member[OTHER(n)] || (dog[w].view.primary == n && SAME_BOOT(dog[w].view, n)) ||
   (BACK(dog[w].view, OTHER(n)) && REPORTS(OTHER(n), w) && END(n) >= END(OTHER(n)))) ->
  leaveAlone(n, w);
  settle(w)
}

/* ---- Takeover ---- */

inline forgetPromises(w) {
  copyView(dog[w].best, blank.stored);
  dog[w].promises = 0; dog[w].hasNewcomer = 0; dog[w].promisedAt = 0; dog[w].preparing = 0
}

/* W1: unique, and above what node n reports. Of two unrelated ballots, either can be higher. */
inline draw(n, w) {
  forgetPromises(w);
  tmp = MAX(dog[w].ballot, dir[n].promised) / 2 * 2 + 2 + w;
  do
  :: usedBallots & BIT(tmp) -> tmp = tmp + 2
  :: else -> break
  od;
  usedBallots = usedBallots | BIT(tmp);
  dog[w].ballot = tmp
}

#define KNOWN(w) (dog[w].view.timeline | dog[w].best.timeline)
#define RELATED(n, w) (COVERS(KNOWN(w), OWN(n).timeline) || COVERS(OWN(n).timeline, KNOWN(w)))

/* W2. The poll has told the watchdog the node's timeline, so it never asks as an ancestor. */
inline promise(n, w) {
  dir[n].promised = dog[w].ballot;
  dog[w].promises = dog[w].promises | BIT(n);
  dog[w].promisedAt = (n == 0 -> location : dog[w].promisedAt);
  if
  :: AFTER(OWN(n), dog[w].best) -> copyView(dog[w].best, OWN(n)); dog[w].hasNewcomer = 0
  :: else
  fi;
  if
  :: dir[n].newcomer && OWN(n).version == dog[w].best.version ->
     dog[w].hasNewcomer = 1;
     dog[w].best.location = dir[n].newcomerLocation
  :: else
  fi
}

/* W6 is timing, so any watchdog may bid at any time. */
inline bid(n, w) {
  ballots < BALLOTS && views < VIEWS && RELATED(n, w) ->
  draw(n, w);
  dog[w].isActive = 0;
  dog[w].preparing = 1;
  ballots++;
  promise(n, w)
}

inline collect(n, w) {
  dog[w].preparing && !(dog[w].promises & BIT(n)) && dir[n].promised < dog[w].ballot &&
  RELATED(n, w) -> promise(n, w)
}

#define PROMISED(w, v, n) ((dog[w].promises & BIT(n)) && (n == 1 || dog[w].promisedAt == v.location))
#define QUORUM(w, v, both) ((!(v.member[0] || both) || PROMISED(w, v, 0)) && \
                            (!(v.member[1] || both) || PROMISED(w, v, 1)))

/* W3, W5. A register leaves its timeline only if its members have never entered it (R2). */
inline takeOver(w) {
  dog[w].preparing && views < VIEWS && MAY_SETTLE(dog[w].best) &&
  QUORUM(w, dog[w].best, dog[w].hasNewcomer) &&
  (COVERS(dog[w].best.timeline, dog[w].view.timeline) || QUORUM(w, dog[w].view, 0)) ->
  copyView(dog[w].view, dog[w].best);
  forgetPromises(w);
  dog[w].view.version = BASE(dog[w].ballot) + 1;
  dog[w].isActive = 1;
  views++;
  if
  :: RULED(dog[w].view.timeline) && MAX(dir[0].lastEpoch, dir[1].lastEpoch) > dog[w].view.epoch ->
     nextEpoch(w)
  :: else
  fi;
  if
  :: !dog[w].view.member[0] -> settle(w)
  :: else
  fi
}

/* ---- The operator ---- */

/* The plan announces the loss of what node n lacks. The abandoned side may even keep running. */
inline promote(n, w) {
  decisions < DECISIONS && timelines < DECISIONS && views < VIEWS ->
  draw(n, w);
  dog[w].view.version = BASE(dog[w].ballot);
  leaveAlone(n, w);
  dog[w].view.epoch = BASE(dog[w].ballot) + 1;
  dog[w].isActive = 1;
  startTimeline(w, dog[w].view.timeline | OWN(n).timeline,
                owed[OWN(n).timeline] & dir[n].journal, PROMOTE_STARTS_TIMELINE);
  decisions++
}

/* The plan announces a loss only for a copy: the operations after the copy was made. */
#define MAY_ACCEPT(v) (decisions < DECISIONS && v.location != location)
inline acceptDirectory(known) {
  known.location = location;
  known.accepted = 1;
  isVouched = hasSpare;
  owed[known.timeline] = (hasSpare -> owed[known.timeline] & dir[0].journal : owed[known.timeline]);
  decisions++
}

/* ---- Faults ---- */

inline restart(n) {
  incarnation[n]++;
  dir[n].synced = dir[n].journal;
  faults++
}

/* P9 allows a loss after two power failures, and in the moment in which a node is left alone. */
inline losePower(n) {
  faults < FAULTS && !hasLostPower && !(leftAlone & BIT(n)) ->
  hasLostPower = 1;
  dir[n].journal = dir[n].synced;
  restart(n);
  bootedAs[n] = incarnation[n]
}

inline swapDirectories() {
  faults < FAULTS && hasSpare && !isVouched ->
  copyDirectory(swap, spare);
  copyDirectory(spare, dir[0]);
  copyDirectory(dir[0], swap);
  location = 1 - location;
  restart(0)
}

inline loseRegister(w) {
  faults < FAULTS && dog[w].view.version ->
  forgetPromises(w);
  copyView(dog[w].view, blank.stored);
  dog[w].ballot = 0;
  dog[w].isActive = 0;
  faults++
}

/* ---- The checks ---- */

#define LACKS(n) (CAN_COMMIT(n) && !INCLUDES(dir[n].journal, owed[OWN(n).timeline]))
#define SPLIT_BRAIN (CAN_COMMIT(0) && CAN_COMMIT(1) && OWN(0).timeline == OWN(1).timeline)

#define STEP(action) :: d_step { action; assert(!LACKS(0) && !LACKS(1)); assert(!SPLIT_BRAIN) }
#define NODE(n) STEP(align(n)) STEP(commit(n)) STEP(askToAdmit(n)) STEP(losePower(n)) \
  STEP(faults < FAULTS -> restart(n))
#define LINK(n, w) STEP(install(n, w)) STEP(failOver(n, w)) STEP(admit(n, w)) \
  STEP(coldStart(n, w)) STEP(bid(n, w)) STEP(collect(n, w)) STEP(promote(n, w))
#define WATCHDOG(w) LINK(0, w) LINK(1, w) STEP(takeOver(w)) STEP(loseRegister(w)) \
  STEP(MAY_ACCEPT(dog[w].view) && dog[w].isActive && dog[w].view.member[0] && FOLLOWS(0, w) -> \
       acceptDirectory(dog[w].view)) \
  STEP(MAY_ACCEPT(dog[w].best) && (dog[w].best.member[0] || dog[w].hasNewcomer) -> \
       acceptDirectory(dog[w].best))

active proctype cluster() {
  d_step {
    dog[0].isActive = 1;
    dog[0].view.version = 1; dog[0].view.epoch = 1;
    dog[0].view.member[0] = 1; dog[0].view.member[1] = 1;
    copyView(OWN(0), dog[0].view); copyView(OWN(1), dog[0].view);
    dir[0].lastEpoch = 1; dir[1].lastEpoch = 1
  }
end:
  do
  NODE(0) NODE(1) WATCHDOG(0) WATCHDOG(1)
  STEP(!hasSpare && !location && faults < FAULTS -> copyDirectory(spare, dir[0]); hasSpare = 1)
  STEP(!hasSpare && !location && faults < FAULTS -> location = 1; restart(0))
  STEP(swapDirectories())
  od
}
