------------------------------ MODULE Registry ------------------------------
(***************************************************************************)
(* `fencegate init` and the sequencer's registry of journals, for one      *)
(* partition. Two sites are configured for it. Each is a gateway whose     *)
(* member 0 may create a journal, which the others copy. With one member,  *)
(* it is a single gateway.                                                 *)
(*                                                                         *)
(* init may crash after any step, and its request may arrive at any later  *)
(* time. Disks and the sequencer's state may be lost. The first site may   *)
(* have served before the sequencer had a registry.                        *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Members, IdsMax, LossesMax, Broken

Sites == {"a", "b"}
None == [id |-> 0, floor |-> 0]
NoJournals == [m \in Members |-> None]

VARIABLES
    entry,      \* in the sequencer: the partition's journal
    hasGaps,    \* in the sequencer: whether a journal may be missing from the registry
    requests,   \* sent to the sequencer, and never withdrawn
    allowed,    \* in init's memory: the journal that the sequencer has accepted
    reserved,   \* on member 0's disk: the ID of the journal to create
    prepared,   \* on member 0's disk: a registered journal that does not serve yet
    journal,    \* on each member's disk
    ids,        \* the IDs in use; also the newest token
    losses,
    hasServed,  \* whether any journal has served
    isAmnesic,  \* whether the sequencer has lost its state, and has registered nothing since
    blind,      \* the IDs that it accepted in that state
    passedForNew,
    wasRefused, \* whether a request was refused
    wentBack    \* whether a journal took the entry from one with a higher floor

sequencer == <<entry, hasGaps>>
disks == <<reserved, prepared, journal>>
history == <<hasServed, isAmnesic, blind, passedForNew, wasRefused, wentBack>>
vars == <<sequencer, requests, allowed, disks, ids, losses, history>>

Init == \E isUpgraded \in BOOLEAN :
    /\ entry = None /\ requests = {}
    /\ hasGaps = (isUpgraded /\ ~(Broken = "tokens from before the registry are a gap"))
    /\ allowed = [s \in Sites |-> None] /\ reserved = [s \in Sites |-> 0] /\ prepared = [s \in Sites |-> None]
    /\ journal = [s \in Sites |-> IF isUpgraded /\ s = "a" THEN [m \in Members |-> [id |-> 1, floor |-> 0]]
                                  ELSE NoJournals]
    /\ ids = (IF isUpgraded THEN 1 ELSE 0) /\ losses = 0
    /\ hasServed = isUpgraded /\ isAmnesic = FALSE /\ blind = {}
    /\ passedForNew = FALSE /\ wasRefused = FALSE /\ wentBack = FALSE

IsEmpty(s) == journal[s][0] = None /\ prepared[s] = None

Reserve(s) ==
    /\ IsEmpty(s) /\ ids < IdsMax
    /\ reserved[s] = 0 \/ Broken = "a repeat uses the reserved ID"
    /\ ids' = ids + 1 /\ reserved' = [reserved EXCEPT ![s] = ids + 1]
    /\ UNCHANGED <<sequencer, requests, allowed, prepared, journal, losses, history>>

\* An operator passes a floor, which is a newly issued token, only after the journal was lost.
Ask(s) ==
    /\ IsEmpty(s) /\ reserved[s] # 0
    /\ \E floor \in {0} \cup (IF hasServed /\ \A t \in Sites : journal[t] = NoJournals THEN {reserved[s]} ELSE {}) :
        requests' = requests \cup {[site |-> s, journal |-> [id |-> reserved[s], floor |-> floor]]}
    /\ UNCHANGED <<sequencer, allowed, disks, ids, losses, history>>

MayTake(j) ==
    \/ j.id = entry.id /\ (j.floor >= entry.floor \/ Broken = "a repeat keeps its floor")
    \/ j.floor > entry.floor
    \/ j.floor > 0 /\ Broken = "a replacement has a higher floor"
    \/ Broken = "an entry refuses another journal"

Register(j) ==
    /\ entry' = j /\ isAmnesic' = FALSE
    /\ wentBack' = (wentBack \/ j.floor < entry.floor)

\* The response may be lost, or come after a crash.
Decide(r) ==
    /\ IF (IF entry = None THEN ~hasGaps \/ r.journal.floor > 0 ELSE MayTake(r.journal))
       THEN /\ Register(r.journal)
            /\ blind' = IF isAmnesic THEN blind \cup {r.journal.id} ELSE blind
            /\ \/ reserved[r.site] = r.journal.id /\ allowed' = [allowed EXCEPT ![r.site] = r.journal]
               \/ UNCHANGED allowed
            /\ UNCHANGED wasRefused
       ELSE wasRefused' = TRUE /\ UNCHANGED <<entry, isAmnesic, wentBack, blind, allowed>>
    /\ UNCHANGED <<hasGaps, requests, disks, ids, losses, hasServed, passedForNew>>

Create(s) ==
    /\ IsEmpty(s) /\ reserved[s] # 0
    /\ allowed[s].id = reserved[s] \/ Broken = "a journal is registered before it is created"
    /\ prepared' = [prepared EXCEPT ![s] = [id |-> reserved[s], floor |-> allowed[s].floor]]
    /\ reserved' = IF Broken = "the reservation goes before the journal serves" THEN reserved
                   ELSE [reserved EXCEPT ![s] = 0]
    /\ allowed' = [allowed EXCEPT ![s] = None]
    /\ UNCHANGED <<sequencer, requests, journal, ids, losses, history>>

Crash(s) ==
    /\ allowed' = [allowed EXCEPT ![s] = None]
    /\ UNCHANGED <<sequencer, requests, disks, ids, losses, history>>

\* Member 0 starts, and the prepared journal serves.
Install(s) ==
    /\ prepared[s] # None /\ journal[s][0] = None
    /\ journal[s] = NoJournals \/ Broken = "a prepared journal waits until no member has one"
    /\ journal' = [journal EXCEPT ![s][0] = prepared[s]]
    /\ prepared' = [prepared EXCEPT ![s] = None]
    /\ hasServed' = TRUE
    /\ passedForNew' = (passedForNew \/ (hasServed /\ prepared[s].floor = 0 /\ blind = {}))
    /\ UNCHANGED <<sequencer, requests, allowed, reserved, ids, losses, isAmnesic, blind, wasRefused, wentBack>>

Copy(s, m) == \E peer \in Members :
    /\ journal[s][m] = None /\ journal[s][peer] # None
    /\ journal' = [journal EXCEPT ![s][m] = journal[s][peer]]
    /\ prepared' = IF m = 0 THEN [prepared EXCEPT ![s] = None] ELSE prepared
    /\ UNCHANGED <<sequencer, requests, allowed, reserved, ids, losses, history>>

\* init on an existing journal.
Adopt(s, m) ==
    /\ journal[s][m] # None /\ (entry = None \/ MayTake(journal[s][m]))
    /\ Register(journal[s][m])
    /\ hasGaps' = (hasGaps \/ entry = None)
    /\ UNCHANGED <<requests, allowed, disks, ids, losses, hasServed, blind, passedForNew, wasRefused>>

\* Only the journal is lost, which is worse than the whole disk: what init wrote beside it stays.
LoseJournal(s, m) ==
    /\ losses < LossesMax /\ losses' = losses + 1 /\ journal[s][m] # None
    /\ journal' = [journal EXCEPT ![s][m] = None]
    /\ UNCHANGED <<sequencer, requests, allowed, reserved, prepared, ids, history>>

LoseSequencer ==
    /\ losses < LossesMax /\ losses' = losses + 1
    /\ entry' = None /\ hasGaps' = FALSE /\ isAmnesic' = TRUE /\ requests' = {}
    /\ UNCHANGED <<allowed, disks, ids, hasServed, blind, passedForNew, wasRefused, wentBack>>

Next ==
    \/ \E s \in Sites : Reserve(s) \/ Ask(s) \/ Create(s) \/ Crash(s) \/ Install(s)
    \/ \E s \in Sites, m \in Members : Copy(s, m) \/ Adopt(s, m) \/ LoseJournal(s, m)
    \/ \E r \in requests : Decide(r)
    \/ LoseSequencer

Spec == Init /\ [][Next]_vars

\* Without a floor, an empty journal serves only as the partition's first. A sequencer that lost its state cannot
\* know, until a journal is adopted.
NoEmptyJournalPassesForNew == ~passedForNew

\* Even then, the members of one gateway never have different journals.
MembersAgree == \A s \in Sites : Cardinality({journal[s][m].id : m \in Members} \ {0}) <= 1

ReplacedStaysReplaced == ~wentBack

\* The only site of a new deployment is never refused, however often init crashes.
CrashesAreRepeatable == wasRefused => losses > 0 \/ hasGaps \/ Cardinality({r.site : r \in requests}) > 1
=============================================================================
