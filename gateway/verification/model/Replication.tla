---------------------------- MODULE Replication ----------------------------
(***************************************************************************)
(* The replicated gateway on top of Aeron Cluster 1.51. Safety only.       *)
(*                                                                         *)
(* Aeron is modelled as it is, which differs from Raft in four ways:       *)
(*                                                                         *)
(*  - The commit position counts positions that members report for the log *)
(*    of an older term (Aeron pull request 2147).                          *)
(*  - A member may join an old leader after voting in a later term.        *)
(*  - A joining member truncates by position, without comparing entries.   *)
(*  - Truncation does not take back what the service has applied.          *)
(*                                                                         *)
(* Clients may repeat any request at any time, at any member that believes *)
(* it leads. There is one resource: writes carry the old token, and "open" *)
(* raises the fence above it. Each request is one log entry, which is also *)
(* its barrier. A "round" is a read that appends nothing; a "read" has an  *)
(* entry, as in a cluster with a member of 0.5.0. Snapshots, log purge and *)
(* unsynced journal tails are left to the simulator. The cluster's first   *)
(* acknowledged entry has no record, and the model starts after it.        *)
(*                                                                         *)
(* The sequencer shares the rules for confirmations, restarts and seeding. *)
(* Read a record as a command. It has no journal that outlives a restart,  *)
(* and compares fingerprints once per term, not at every entry.            *)
(*                                                                         *)
(* Broken names one rule that is left out; "nothing" is the product.       *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS
    Members,
    Requests,     \* a subset of {"write", "open", "read", "round"}
    TermMax,      \* elections
    EntriesMax,   \* log entries that all leaders together append
    CrashesMax,   \* restarts of a member
    WipesMax,     \* lost disks, of a minority at a time
    Broken

VARIABLES
    log,          \* per member: the Raft log
    logTerm,      \* per member: the last term whose leader it joined
    voteTerm,     \* per member: the highest term in which it voted
    role,         \* per member: "follower", "elected", "serving" or "wiped"
    applied,      \* per member: how many entries its service has applied
    logged,       \* per member: position and fingerprint of their last record
    journal,      \* per member: the records on its disk
    decided,      \* per serving leader: its journal and its uncommitted records
    confirmed,    \* per leader and member: the confirmed length of the log
    round,        \* the read that waits for a round, and the members that have answered
    goal,         \* per wiped member: what its copy of the log has to reach
    acked,        \* the longest history on which a response was based
    ackedTerm,    \* the highest term in which a response was sent
    isStale,      \* whether a response ignored an earlier response
    used          \* counts entries, crashes and wipes

raft == <<log, logTerm, voteTerm>>
service == <<applied, logged, journal>>
observed == <<acked, ackedTerm, isStale>>
vars == <<raft, role, service, decided, confirmed, round, goal, observed, used>>

Symmetry == Permutations(Members)

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b
MaxOf(numbers) == CHOOSE n \in numbers : \A other \in numbers : n >= other
Prefix(s, n) == SubSeq(s, 1, n)
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = Prefix(t, Len(s))
Range(s) == {s[i] : i \in 1..Len(s)}
IsMajority(set) == 2 * Cardinality(set) > Cardinality(Members)

\* A record is its own fingerprint: the term stands for its timestamp.
NoRecord == [request |-> "none", term |-> 0]
Start == [position |-> 0, fingerprint |-> NoRecord]
NoRound == [leaders |-> {}, history |-> <<>>, isStale |-> FALSE, answered |-> {}]
NoGoal == [logTerm |-> 0, length |-> 0, voteTerm |-> 0]
At(records, position) == IF position = 0 THEN NoRecord ELSE records[position]
Has(records, request) == \E record \in Range(records) : record.request = request

\* The last record before an entry, and after it.
Before(entry) == [position |-> entry.previous, fingerprint |-> entry.fingerprint]
After(entry) ==
    IF entry.record = NoRecord THEN Before(entry) ELSE [position |-> entry.previous + 1, fingerprint |-> entry.record]
End(entry) == After(entry).position

Leads(m) == role[m] \in {"elected", "serving"}
Present == {m \in Members : role[m] # "wiped"}
IsAtLeast(m, term, length) == logTerm[m] > term \/ (logTerm[m] = term /\ Len(log[m]) >= length)

\* Where the terms after the given one begin in a member's log.
EndOfTerm(m, term) == MaxOf({0} \cup {i \in 1..Len(log[m]) : log[m][i].term <= term})

Init ==
    /\ log = [m \in Members |-> <<>>]
    /\ logTerm = [m \in Members |-> 0]
    /\ voteTerm = [m \in Members |-> 0]
    /\ role = [m \in Members |-> "follower"]
    /\ applied = [m \in Members |-> 0]
    /\ logged = [m \in Members |-> Start]
    /\ journal = [m \in Members |-> <<>>]
    /\ decided = [m \in Members |-> <<>>]
    /\ confirmed = [l \in Members |-> [m \in Members |-> 0]]
    /\ round = NoRound
    /\ goal = [m \in Members |-> NoGoal]
    /\ acked = <<>>
    /\ ackedTerm = 0
    /\ isStale = FALSE
    /\ used = [entries |-> 0, crashes |-> 0, wipes |-> 0]

Restart(m) ==
    /\ applied' = [applied EXCEPT ![m] = 0]
    /\ logged' = [logged EXCEPT ![m] = Start]

Become(m, newRole) ==
    /\ role' = [role EXCEPT ![m] = newRole]
    /\ decided' = [decided EXCEPT ![m] = <<>>]

-----------------------------------------------------------------------------
(* Aeron                                                                   *)

Elect(l, voters) ==
    LET term == MaxOf({voteTerm[m] : m \in voters}) + 1 IN
    /\ l \in voters /\ IsMajority(voters) /\ term <= TermMax
    /\ \A m \in voters : IsAtLeast(l, logTerm[m], Len(log[m]))
    /\ voteTerm' = [m \in Members |-> IF m \in voters THEN term ELSE voteTerm[m]]
    /\ logTerm' = [logTerm EXCEPT ![l] = term]
    /\ role' = [m \in Members |-> IF m = l THEN "elected" ELSE IF m \in voters THEN "follower" ELSE role[m]]
    /\ decided' = [m \in Members |-> IF m \in voters THEN <<>> ELSE decided[m]]
    /\ UNCHANGED <<log, service, goal, observed, used>>

\* A member joins a leader, whatever it has voted for, or records more of its log.
Follow(m, l) ==
    LET kept == Min(Len(log[m]), EndOfTerm(l, logTerm[m])) IN
    /\ m # l /\ Leads(l) /\ logTerm[m] <= logTerm[l]
    /\ Leads(m) => logTerm[m] < logTerm[l]
    /\ \E length \in Max(kept, EndOfTerm(l, logTerm[l] - 1))..Len(log[l]) :
        log' = [log EXCEPT ![m] = Prefix(@, kept) \o SubSeq(log[l], kept + 1, length)]
    /\ logTerm' = [logTerm EXCEPT ![m] = logTerm[l]]
    /\ voteTerm' = [voteTerm EXCEPT ![m] = Max(@, logTerm[l])]
    /\ Become(m, "follower")
    \* Our rule: a member restarts when applied entries are truncated, and so replays the log.
    /\ IF kept >= applied[m] \/ Broken = "restart after truncation" THEN UNCHANGED <<applied, logged>> ELSE Restart(m)
    /\ UNCHANGED <<journal, goal, observed, used>>

IsCommittedBy(l, index) ==
    /\ Leads(l) /\ index <= Len(log[l])
    /\ \/ index <= applied[l]
       \/ IsMajority({m \in Present : logTerm[m] <= logTerm[l] /\ Len(log[m]) >= index})

IsCommitted(m, index) ==
    index <= Len(log[m]) /\ \E l \in Members : logTerm[l] = logTerm[m] /\ IsCommittedBy(l, index)

-----------------------------------------------------------------------------
(* A member's service: ReplicaState and JournalSeeding                     *)

ChecksDivergence == ~(Broken = "divergence check")

\* A log without any entry says nothing about the journal.
HasLogged(m) == applied[m] > 0 \/ ~(Broken = "first entry without records")

\* The journal may be ahead of the log. Only its last record is compared.
Continues(m, entry) ==
    LET last == Len(journal[m]) IN
    /\ entry.previous <= last
    /\ entry.previous = last => entry.fingerprint = At(journal[m], last)
    /\ entry.record # NoRecord /\ End(entry) = last => entry.record = journal[m][last]

\* The member restarts with any peer's journal, which may have diverged too.
CopyJournal(m) ==
    /\ \E donor \in Present \ {m} : journal' = [journal EXCEPT ![m] = journal[donor]]
    /\ Restart(m)
    /\ Become(m, "follower")

\* The goal is the least that the others can report after they have heard of the loss.
LoseDirectory(m) ==
    LET others == Present \ {m}
        newest == CHOOSE a \in others : \A b \in others : IsAtLeast(a, logTerm[b], Len(log[b])) IN
    /\ IsMajority(others)
    /\ goal' = [goal EXCEPT ![m] = [
            logTerm |-> IF Broken = "log term of the seeding goal" THEN 0 ELSE logTerm[newest],
            length |-> IF Broken = "log term of the seeding goal" THEN MaxOf({Len(log[o]) : o \in others})
                       ELSE Len(log[newest]),
            voteTerm |-> MaxOf({voteTerm[o] : o \in others})]]
    /\ log' = [log EXCEPT ![m] = <<>>]
    /\ logTerm' = [logTerm EXCEPT ![m] = 0]
    /\ voteTerm' = [voteTerm EXCEPT ![m] = 0]
    /\ journal' = [journal EXCEPT ![m] = <<>>]
    /\ Restart(m)
    /\ Become(m, "wiped")

\* A member whose log contradicts itself sets it aside, and is seeded again.
Apply(m) ==
    /\ IsCommitted(m, applied[m] + 1)
    /\ LET entry == log[m][applied[m] + 1] IN
        IF ChecksDivergence /\ HasLogged(m) /\ Before(entry) # logged[m] THEN LoseDirectory(m)
        ELSE IF ChecksDivergence /\ ~Continues(m, entry) THEN CopyJournal(m) /\ UNCHANGED <<raft, goal>>
        ELSE /\ applied' = [applied EXCEPT ![m] = @ + 1]
             /\ logged' = [logged EXCEPT ![m] = After(entry)]
             /\ journal' = [journal EXCEPT ![m] =
                    IF entry.record # NoRecord /\ End(entry) > Len(@) THEN Append(@, entry.record) ELSE @]
             /\ UNCHANGED <<raft, role, decided, goal>>
    /\ UNCHANGED <<observed, used>>

-----------------------------------------------------------------------------
(* The leader: Leadership and QuorumTracker                                *)

Serve(l) ==
    /\ role[l] = "elected" /\ applied[l] = Len(log[l])
    /\ IsMajority({m \in Present : logTerm[m] = logTerm[l]})
    /\ IF ChecksDivergence /\ HasLogged(l) /\ logged[l].position # Len(journal[l])
       THEN CopyJournal(l)
       ELSE /\ role' = [role EXCEPT ![l] = "serving"]
            /\ decided' = [decided EXCEPT ![l] = journal[l]]
            /\ UNCHANGED service
    /\ UNCHANGED <<raft, goal, observed, used>>

\* Reads, repeated requests and fenced writes get a barrier without a record.
Decide(l, request) ==
    LET isNew == request # "read" /\ ~Has(decided[l], "open")
                 /\ ~Has(IF Broken = "uncommitted records count" THEN journal[l] ELSE decided[l], request)
        record == IF isNew THEN [request |-> request, term |-> logTerm[l]] ELSE NoRecord
        entry == [term |-> logTerm[l], record |-> record,
                  previous |-> Len(decided[l]), fingerprint |-> At(decided[l], Len(decided[l])),
                  isStale |-> ~IsPrefix(acked, decided[l])] IN
    /\ role[l] = "serving" /\ used.entries < EntriesMax
    /\ log' = [log EXCEPT ![l] = Append(@, entry)]
    /\ decided' = [decided EXCEPT ![l] = IF isNew THEN Append(@, record) ELSE @]
    /\ used' = [used EXCEPT !.entries = @ + 1]
    /\ UNCHANGED <<logTerm, voteTerm, role, service, goal, observed>>

Respond(l, history, wasStale) ==
    /\ acked' = IF IsPrefix(acked, history) THEN history ELSE acked
    /\ ackedTerm' = Max(ackedTerm, logTerm[l])
    /\ isStale' = (isStale \/ wasStale \/ ~(IsPrefix(acked, history) \/ IsPrefix(history, acked)))
    /\ UNCHANGED <<raft, role, service, decided, goal, used>>

IsConfirmed(l, index) ==
    \/ IsMajority({l} \cup {m \in Members : confirmed[l][m] >= index})
    \/ Broken = "confirmations"

\* The entries of its own term that a leader may acknowledge.
Acknowledgeable(l) == {index \in (EndOfTerm(l, logTerm[l] - 1) + 1)..applied[l] : IsConfirmed(l, index)}

Acknowledge(l) ==
    /\ role[l] = "serving"
    /\ \E index \in Acknowledgeable(l) : Respond(l, Prefix(decided[l], End(log[l][index])), log[l][index].isStale)

\* What a leader has acknowledged is committed, but may not be the latest.
ReadWithoutBarrier(l) ==
    /\ Broken = "barrier for reads"
    /\ role[l] = "serving" /\ IsPrefix(decided[l], acked)
    /\ Respond(l, decided[l], decided[l] # acked)

\* A member confirms as early as it can, and the leader may use that at any later time.
Confirms(m, l) ==
    /\ m # l /\ role[m] # "wiped"
    /\ logTerm[m] = logTerm[l] \/ (logTerm[m] < logTerm[l] /\ Broken = "term of a confirmation")
    /\ voteTerm[m] <= logTerm[l] \/ Broken = "vote term of a confirmation"
    /\ \/ applied[m] \in 1..Len(log[m]) /\ log[m][applied[m]].term = logTerm[m]
       \/ Broken = "first entry applied"

Confirmations ==
    [l \in Members |-> [m \in Members |-> IF Confirms(m, l) THEN Len(log[m]) ELSE 0]]

Confirm ==
    confirmed' = [l \in Members |-> [m \in Members |->
        IF role'[l] = "serving" THEN Max(confirmed[l][m], Confirmations'[l][m]) ELSE 0]]

-----------------------------------------------------------------------------
(* Reads without a log entry: Rounds. One read at a time is enough here.   *)

\* A read reports at least what its leader has acknowledged, and at most what it has decided.
StartRound(l) ==
    /\ "round" \in Requests /\ round = NoRound /\ role[l] = "serving"
    /\ Acknowledgeable(l) # {} \/ Broken = "entry before the first round"
    /\ \E length \in MaxOf({0} \cup {End(log[l][index]) : index \in Acknowledgeable(l)})..Len(decided[l]) :
        round' = [
            leaders |-> {l},
            history |-> Prefix(decided[l], length),
            isStale |-> ~IsPrefix(acked, Prefix(decided[l], length)),
            answered |-> {l} \cup {m \in Members : Broken = "answers after the request" /\ confirmed[l][m] > 0}]
    /\ UNCHANGED <<raft, role, service, decided, confirmed, goal, observed, used>>

\* An answer depends on nothing that the member has recorded or applied. The leader may get it at any later time.
Answer(m, l) ==
    /\ l \in round.leaders /\ ~IsMajority(round.answered)
    /\ (logTerm[m] = logTerm[l] /\ voteTerm[m] <= logTerm[l]) \/ Broken = "terms of an answer"
    /\ round' = [round EXCEPT !.answered = @ \cup {m}]
    /\ UNCHANGED <<raft, role, service, decided, confirmed, goal, observed, used>>

FinishRound(l) ==
    /\ l \in round.leaders /\ IsMajority(round.answered)
    /\ \/ round.history = <<>>
       \/ \E index \in Acknowledgeable(l) : End(log[l][index]) >= Len(round.history)
       \/ Broken = "records of a read are acknowledged"
    /\ Respond(l, round.history, round.isStale)
    /\ round' = NoRound
    /\ UNCHANGED confirmed

RoundStep == \E l \in Present : StartRound(l) \/ FinishRound(l) \/ \E m \in Present : Answer(m, l)

\* A leader that steps down drops its responses.
KeepRound == round' = IF \E l \in round.leaders : role'[l] = "serving" THEN round ELSE NoRound

-----------------------------------------------------------------------------
(* Faults, and seeding                                                     *)

Crash(m) ==
    /\ used.crashes < CrashesMax
    /\ used' = [used EXCEPT !.crashes = @ + 1]
    /\ Restart(m)
    /\ Become(m, "follower")
    /\ UNCHANGED <<raft, journal, goal, observed>>

Wipe(m) ==
    /\ used.wipes < WipesMax
    /\ used' = [used EXCEPT !.wipes = @ + 1]
    /\ LoseDirectory(m)
    /\ UNCHANGED observed

\* A wiped member copies committed entries from a member that believes it leads.
Seed(m, l) ==
    /\ role[m] = "wiped" /\ role[l] = "serving"
    /\ \E length \in EndOfTerm(l, logTerm[l] - 1)..applied[l] :
        /\ logTerm[l] >= goal[m].logTerm
        /\ length >= goal[m].length \/ Broken = "length of the seeding goal"
        /\ log' = [log EXCEPT ![m] = Prefix(log[l], length)]
    /\ logTerm' = [logTerm EXCEPT ![m] = logTerm[l]]
    /\ voteTerm' = [voteTerm EXCEPT ![m] = Max(logTerm[l], goal[m].voteTerm)]
    /\ goal' = [goal EXCEPT ![m] = NoGoal]
    /\ CopyJournal(m)
    /\ UNCHANGED <<observed, used>>

Step ==
    \/ \E m \in Present :
        \/ \E voters \in SUBSET Present : Elect(m, voters)
        \/ \E l \in Present : Follow(m, l)
        \/ \E request \in Requests \ {"round"} : Decide(m, request)
        \/ Apply(m) \/ Serve(m) \/ Acknowledge(m) \/ ReadWithoutBarrier(m) \/ Crash(m) \/ Wipe(m)
    \/ \E m, l \in Members : Seed(m, l)

Next == (Step /\ Confirm /\ KeepRound) \/ RoundStep
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants                                                              *)

Current == {l \in Members : role[l] = "serving" /\ logTerm[l] >= ackedTerm}

\* S3, S5: a leader that can still respond has every acknowledged open and write.
NothingLost == \A l \in Current : IsPrefix(acked, decided[l])

\* S5: they also survive the loss of any minority of the disks.
OnMajority ==
    \A record \in Range(acked) :
        IsMajority({m \in Members :
            role[m] = "wiped" \/ record \in Range(journal[m]) \/ \E e \in Range(log[m]) : e.record = record})

\* S3, S4: no request is stored twice, and no write follows the open that fenced it.
OnceAndFenced ==
    \A i, j \in 1..Len(acked) : i < j => acked[i].request \notin {acked[j].request, "open"}

\* Every response reflects all responses sent before its request.
Linearizable == ~isStale

\* A member that has applied its leader's log up to the end of its own journal has a prefix of that leader's.
JournalsAgree ==
    \A l \in Current : \A m \in Present :
        logTerm[m] = logTerm[l] /\ applied[m] \in 1..Len(log[m]) /\ log[m][applied[m]].term = logTerm[l]
            /\ logged[m].position >= Len(journal[m]) => IsPrefix(journal[m], decided[l])

=============================================================================
