------------------------------- MODULE Restore -------------------------------
(***************************************************************************)
(* One backup of each partition is restored again and again, while their   *)
(* common sequencer may be lost at any time. A journal stands for a single *)
(* gateway or for all members, which have the same floor. CheckIn.tla has  *)
(* the copies, rollbacks and lost messages that are left out here.         *)
(*                                                                         *)
(* Tokens count ticks of the clock: a grant has an even number, and a      *)
(* floor the odd one between two ticks. The clock is ahead of every token, *)
(* which TokenSequence provides. The backups have only token 0, and are    *)
(* read-only. `salt` is 0 if seals are not bound to a floor.               *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Partitions, RestoresMax, LossesMax, Broken

VARIABLES next,       \* the step of the sequencer's tokens
          registry,   \* each partition's registered floor
          journal,    \* each partition's floor
          clock,      \* the right time, in ticks
          wasRight,   \* whether every restore has read the right time
          tickets,    \* all that were granted
          ended,      \* those granted before a restore that the sequencer had no entry for
          restores, losses

vars == <<next, registry, journal, clock, wasRight, tickets, ended, restores, losses>>

Max(set) == CHOOSE x \in set : \A y \in set : x >= y
Unknown == [floor |-> -3, salt |-> 0]
First == [floor |-> -1, salt |-> 0]
FloorAbove(token) == token + 1 + (token % 2)

Init == /\ next = 0
        /\ registry = [p \in Partitions |-> First]
        /\ journal = registry
        /\ clock = 0
        /\ wasRight = TRUE
        /\ tickets = {} /\ ended = {}
        /\ restores = 0 /\ losses = 0

Ticket(p) == [partition |-> p, token |-> next, salt |-> registry[p].salt]
Opens(t) == /\ t.token > journal[t.partition].floor
            /\ \/ t.salt = journal[t.partition].salt
               \/ t.salt = 0 /\ Broken = "a bound journal refuses unbound seals"

Grant == /\ tickets' = tickets \cup {Ticket(p) : p \in Partitions}
         /\ UNCHANGED <<next, registry, journal, clock, wasRight, ended, restores, losses>>

LoseSequencer == /\ losses < LossesMax
                 /\ losses' = losses + 1
                 /\ next' = 0
                 /\ registry' = [p \in Partitions |-> Unknown]
                 /\ UNCHANGED <<journal, clock, wasRight, tickets, ended, restores>>

Report(p) == /\ registry' = [registry EXCEPT ![p] = journal[p]]
             /\ next' = Max({next, journal[p].floor + 1})
             /\ UNCHANGED <<journal, clock, wasRight, tickets, ended, restores, losses>>

\* FloorPlan.of.
Restore(p, isRight) ==
    LET hasLostTokens == registry[p] = Unknown /\ next = 0
        isEstimate == hasLostTokens \/ (registry[p] = Unknown /\ ~(Broken = "an unknown partition is an estimate"))
        isBound == isEstimate \/ (registry[p].salt # 0 /\ ~(Broken = "a bound journal's successor is bound"))
        present == IF isBound /\ isRight /\ ~(Broken = "a bound floor is at the clock") THEN clock ELSE 0
        floor == FloorAbove(Max({next, registry[p].floor, present}))
        salt == IF ~isBound THEN 0 ELSE IF ~(Broken = "each bound floor is new") THEN restores + 1 ELSE 1
    IN /\ restores < RestoresMax
       /\ restores' = restores + 1
       /\ journal' = [journal EXCEPT ![p] = [floor |-> floor, salt |-> salt]]
       /\ next' = floor + 1
       /\ clock' = Max({clock, floor + 1})
       /\ wasRight' = (wasRight /\ isRight)
       /\ ended' = IF registry[p] = Unknown THEN ended \cup {t \in tickets : t.partition = p} ELSE ended
       /\ UNCHANGED <<registry, tickets, losses>>

Next == \/ Grant
        \/ LoseSequencer
        \/ \E p \in Partitions : Report(p) \/ \E isRight \in BOOLEAN : Restore(p, isRight)

Spec == Init /\ [][Next]_vars

NoEarlierTicketOpens == \A t \in ended : ~Opens(t)

NewTicketsOpen == \A p \in Partitions : registry[p] = journal[p] => Opens(Ticket(p))

TokensRise == wasRight => \A t \in ended : t.token < journal[t.partition].floor
=============================================================================
