------------------------------- MODULE Restore -------------------------------
(***************************************************************************)
(* One backup of each partition is restored again and again, while their   *)
(* common sequencer may be lost at any time. A journal stands for a single *)
(* gateway or for all members, which have the same floor. CheckIn.tla has  *)
(* the copies, rollbacks and lost messages that are left out here.         *)
(*                                                                         *)
(* Tokens count term steps: a grant has an even number, and a floor the    *)
(* odd one between two steps. The backups have only token 0. A floor's     *)
(* random part is `salt`, which is 0 if seals are not bound to it.         *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Partitions, RestoresMax, LossesMax, Broken

VARIABLES next,       \* the step of the sequencer's tokens
          registry,   \* each partition's registered floor
          journal,    \* each partition's floor
          record,     \* the floor beside each backup
          isRecorded, \* whether no restore has used a read-only copy
          tickets,    \* all that were granted
          ended,      \* those granted before a restore that the sequencer had no entry for
          restores, losses

vars == <<next, registry, journal, record, isRecorded, tickets, ended, restores, losses>>

Max(set) == CHOOSE x \in set : \A y \in set : x >= y
Unknown == [floor |-> -3, salt |-> 0]
First == [floor |-> -1, salt |-> 0]
FloorAbove(token) == token + 1 + (token % 2)

Init == /\ next = 0
        /\ registry = [p \in Partitions |-> First]
        /\ journal = registry
        /\ record = [p \in Partitions |-> -1]
        /\ isRecorded = TRUE
        /\ tickets = {} /\ ended = {}
        /\ restores = 0 /\ losses = 0

Ticket(p) == [partition |-> p, token |-> next, salt |-> registry[p].salt]
Opens(t) == /\ t.token > journal[t.partition].floor
            /\ \/ t.salt = journal[t.partition].salt
               \/ t.salt = 0 /\ Broken = "a bound journal refuses unbound seals"

Grant == /\ tickets' = tickets \cup {Ticket(p) : p \in Partitions}
         /\ UNCHANGED <<next, registry, journal, record, isRecorded, ended, restores, losses>>

LoseSequencer == /\ losses < LossesMax
                 /\ losses' = losses + 1
                 /\ next' = 0
                 /\ registry' = [p \in Partitions |-> Unknown]
                 /\ UNCHANGED <<journal, record, isRecorded, tickets, ended, restores>>

Report(p) == /\ registry' = [registry EXCEPT ![p] = journal[p]]
             /\ next' = Max({next, journal[p].floor + 1})
             /\ UNCHANGED <<journal, record, isRecorded, tickets, ended, restores, losses>>

\* FloorPlan.of, with a margin of one step.
Restore(p, isWritable) ==
    LET later == IF isWritable /\ ~(Broken = "a floor is above the recorded one") THEN record[p] ELSE -1
        hasLostTokens == (registry[p] = Unknown /\ next = 0) \/ next <= later
        isEstimate == hasLostTokens \/ (registry[p] = Unknown /\ ~(Broken = "an unknown partition is an estimate"))
        isBound == isEstimate \/ (registry[p].salt # 0 /\ ~(Broken = "a bound journal's successor is bound"))
        floor == FloorAbove(Max({next, registry[p].floor, later}))
        salt == IF ~isBound THEN 0 ELSE IF ~(Broken = "each bound floor is random") THEN restores + 1 ELSE 1
    IN /\ restores < RestoresMax
       /\ restores' = restores + 1
       /\ journal' = [journal EXCEPT ![p] = [floor |-> floor, salt |-> salt]]
       /\ next' = IF hasLostTokens \/ ~isBound THEN floor + 1 ELSE next
       /\ record' = IF isWritable THEN [record EXCEPT ![p] = Max({@, floor})] ELSE record
       /\ isRecorded' = (isRecorded /\ isWritable)
       /\ ended' = IF registry[p] = Unknown THEN ended \cup {t \in tickets : t.partition = p} ELSE ended
       /\ UNCHANGED <<registry, tickets, losses>>

Next == \/ Grant
        \/ LoseSequencer
        \/ \E p \in Partitions : Report(p) \/ \E isWritable \in BOOLEAN : Restore(p, isWritable)

Spec == Init /\ [][Next]_vars

NoEarlierTicketOpens == \A t \in ended : ~Opens(t)

NewTicketsOpen == \A p \in Partitions : registry[p] = journal[p] => Opens(Ticket(p))

\* Only for one partition: the steps that others take must fit into the margin.
TokensRise == isRecorded => \A t \in ended : t.token < journal[t.partition].floor
=============================================================================
