------------------------------- MODULE Replace -------------------------------
(***************************************************************************)
(* `fencegate server replace`: two commands each put a new host into one   *)
(* of three slots, which may be the same. Hosts 1 to 3 begin in the slots  *)
(* of those numbers, and command c brings host 3 + c. For each slot, a     *)
(* list has the host and the version at which that one joined.             *)
(*                                                                         *)
(* Raft is abstract. Two hosts are a majority if each sends to the other,  *)
(* and serve from what their logs have. A host that is down takes no step. *)
(* A command crashes at any step, and is run again. An old host that it    *)
(* does not reach may go on running, or return at any time.                *)
(*                                                                         *)
(* At any moment the faults end, and the operator runs the commands once   *)
(* more, one after the other.                                              *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS FirstSlot, SecondSlot, RunsMax, WipesMax, Broken

Slots == 1..3
Hosts == 1..5
Commands == {1, 2}
Slot == <<FirstSlot, SecondSlot>>
SlotOf(h) == IF h \in Slots THEN h ELSE Slot[h - 3]
Initial == [s \in Slots |-> [host |-> s, joined |-> 0]]
Idle == [step |-> "idle", list |-> Initial, left |-> {}]

VARIABLES
    host,
    command,
    isAcknowledged,
    runs,
    wipes,
    turn    \* 0 while there are faults; then the command that is run once more, and 3 after both

vars == <<host, command, isAcknowledged, runs, wipes, turn>>

\* An empty host has the list of its `--members`.
Empty(h) == [
    \* "empty", "joining", "reseeding", "member" or "removed"
    stage |-> "empty",
    list |-> [Initial EXCEPT ![SlotOf(h)].host = h],
    \* the peers that it has yet to hear from, to join or to reseed
    awaited |-> {},
    hasWrite |-> FALSE]

Init ==
    /\ host = [h \in Hosts |-> IF h \in Slots THEN [Empty(h) EXCEPT !.stage = "member"] ELSE Empty(h)]
    /\ command = [c \in Commands |-> Idle]
    /\ isAcknowledged = FALSE
    /\ runs = 0
    /\ wipes = 0
    /\ turn = 0

Members(list) == {list[s].host : s \in Slots}
Peers(h) == Members(host[h].list) \ {h}
In(stages) == {h \in Hosts : host[h].stage \in stages}
HasData == In({"reseeding", "member"})
Version(list) == CHOOSE v \in {list[s].joined : s \in Slots} : \A s \in Slots : list[s].joined <= v
Follows(list, earlier) == \A s \in Slots : list[s].joined > earlier[s].joined \/ list[s] = earlier[s]

SendsTo(from, to) ==
    \/ to \in Peers(from)
    \/ Broken = "a host sends nothing to the old one" /\ from \in Slots /\ to \in Slots

Quorums == {q \in SUBSET In({"member"}) : Cardinality(q) = 2 /\ \A a \in q : \A b \in q \ {a} : SendsTo(a, b)}

Write ==
    /\ ~isAcknowledged /\ isAcknowledged' = TRUE
    /\ \E q \in Quorums : host' = [h \in Hosts |-> IF h \in q THEN [host[h] EXCEPT !.hasWrite = TRUE] ELSE host[h]]
    /\ UNCHANGED <<command, runs, wipes, turn>>

Remove(h) == host' = [host EXCEPT ![h] = [Empty(h) EXCEPT !.stage = "removed"]]

-----------------------------------------------------------------------------
(* The command *)

IsReady(h) == host[h].stage = "member" \/ (Broken = "every other host has its log" /\ host[h].stage # "removed")

\* It takes the newest list of the hosts that stay. A rerun finds its new host there.
Decisions(c) ==
    LET slot == Slot[c]
        lists == {host[h].list : h \in (Slots \ {slot}) \cap HasData}
        newest == {list \in lists : \A other \in lists : Version(other) <= Version(list)}
        Decide(list) ==
            IF list[slot].host = slot THEN [list EXCEPT ![slot] = [host |-> 3 + c, joined |-> Version(list) + 1]] ELSE list
    IN {list \in {Decide(current) : current \in newest} :
            /\ list[slot].host = 3 + c
            /\ \A h \in Members(list) \ {3 + c} : IsReady(h) /\ Follows(list, host[h].list)}

Begin(c) ==
    /\ command[c] = Idle
    /\ \E list \in Decisions(c) :
        command' = [command EXCEPT ![c] = [step |-> "switch", list |-> list, left |-> Slots \ {Slot[c]}]]

\* In the order of the slots, until the first refusal.
Switch(c) ==
    /\ command[c].step = "switch"
    /\ \E slot \in command[c].left :
        LET h == command[c].list[slot].host
            left == command[c].left \ {slot}
        IN /\ \A other \in left : slot < other
           /\ IF h \in HasData /\ (Follows(command[c].list, host[h].list) \/ Broken = "a switch undoes no other")
              THEN /\ host' = [host EXCEPT ![h].list = command[c].list]
                   /\ command' = [command EXCEPT ![c].left = left, ![c].step = IF left = {} THEN "stop" ELSE @]
              ELSE command' = [command EXCEPT ![c] = Idle] /\ UNCHANGED host

\* The old host may not respond.
Stop(c) ==
    /\ command[c].step = "stop"
    /\ command' = [command EXCEPT ![c] = Idle]
    /\ Remove(Slot[c]) \/ UNCHANGED host

StopEarly(c) ==
    /\ Broken = "the old host is stopped after the switch" /\ command[c].step = "switch" /\ Slot[c] \in HasData
    /\ Remove(Slot[c]) /\ UNCHANGED command

Crash(c) == command[c] # Idle /\ command' = [command EXCEPT ![c] = Idle]

CommandStep ==
    \E c \in Commands : (Switch(c) \/ Stop(c) \/ StopEarly(c)) /\ UNCHANGED <<isAcknowledged, runs, wipes, turn>>

-----------------------------------------------------------------------------
(* The hosts *)

\* An empty host takes a list that names it, and then asks the other hosts one after the other.
BeginJoin(h) ==
    /\ host[h].stage = "empty"
    /\ \E peer \in Peers(h) \cap HasData :
        /\ h \in Members(host[peer].list)
        /\ host' = [host EXCEPT
            ![h].stage = "joining", ![h].list = host[peer].list, ![h].awaited = Members(host[peer].list) \ {h, peer}]

EndJoin(h) ==
    /\ host[h].stage = "joining"
    /\ \A peer \in host[h].awaited :
        \/ peer \in HasData /\ host[peer].list = host[h].list
        \/ peer \in In({"empty", "joining"})
        \/ Broken = "an empty host waits until all have its list"
    /\ host' = [host EXCEPT ![h].stage = "reseeding", ![h].awaited = Peers(h)]

\* The rule for a wiped member: it copies as much as every other member had when that one heard of it.
Reseed(h) ==
    /\ host[h].stage = "reseeding"
    /\ \E peer \in host[h].awaited \cap In({"member"}) :
        /\ SendsTo(peer, h)
        /\ LET left == IF Broken = "a new host hears from every other one" THEN {} ELSE host[h].awaited \ {peer}
           IN host' = [host EXCEPT
                ![h].awaited = left,
                ![h].hasWrite = @ \/ host[peer].hasWrite,
                ![h].stage = IF left = {} THEN "member" ELSE @]

\* A host asks its peers while it is not ready, which can happen to any.
Adopt(h) ==
    /\ h \in HasData \cup In({"joining"})
    /\ \E peer \in Peers(h) \cap HasData :
        LET list == host[peer].list
        IN /\ list # host[h].list /\ Follows(list, host[h].list) /\ h \in Members(list)
           /\ host' = IF h \in HasData THEN [host EXCEPT ![h].list = list] ELSE [host EXCEPT ![h] = Empty(h)]

\* One peer's list may be that of a command which was refused. The successor has joined only if all have switched.
Leave(h) ==
    /\ h \in HasData
    /\ \E peer \in Peers(h) \cap HasData :
        LET successor == host[peer].list[SlotOf(h)]
        IN /\ successor.joined > host[h].list[SlotOf(h)].joined
           /\ successor.host \in HasData \/ Broken = "a host leaves by itself only once its successor has joined"
    /\ Remove(h)

HostStep ==
    /\ \E h \in Hosts : BeginJoin(h) \/ EndJoin(h) \/ Reseed(h) \/ Adopt(h) \/ Leave(h)
    /\ UNCHANGED <<command, isAcknowledged, runs, wipes, turn>>

Wipe(h) ==
    /\ wipes < WipesMax /\ h \in HasData
    /\ host' = [host EXCEPT ![h] = Empty(h)]
    /\ wipes' = wipes + 1
    /\ UNCHANGED <<command, isAcknowledged, runs, turn>>

-----------------------------------------------------------------------------

IsQuiet == (\A c \in Commands : command[c] = Idle) /\ ~ENABLED HostStep

\* A wipe during a replacement can be the loss of a majority.
NextTurn ==
    /\ turn < 3 /\ wipes = 0 /\ IsQuiet
    /\ turn' = turn + 1
    /\ IF turn' \in Commands /\ Decisions(turn') # {} THEN Begin(turn') ELSE UNCHANGED command
    /\ UNCHANGED <<host, isAcknowledged, runs, wipes>>

BeforeTheEnd ==
    /\ turn = 0
    /\ \/ Write \/ \E h \in Hosts : Wipe(h)
       \/ \E c \in Commands :
            /\ (runs < RunsMax /\ Begin(c) /\ runs' = runs + 1) \/ (Crash(c) /\ UNCHANGED runs)
            /\ UNCHANGED <<host, isAcknowledged, wipes, turn>>

Next == CommandStep \/ HostStep \/ BeforeTheEnd \/ NextTurn

Spec == Init /\ [][Next]_vars

OneConfigurationServes == \A a, b \in Quorums : a \cap b # {}

NothingIsLost == isAcknowledged => \A q \in Quorums : \E h \in q : host[h].hasWrite

\* A new host is a member, the others have its list, and no further host runs.
ARerunFinishes ==
    turn = 3 /\ IsQuiet =>
        \E new \in Hosts \ Slots :
            /\ In({"member"}) = Members(host[new].list)
            /\ \A h \in In({"member"}) : host[h].list = host[new].list
=============================================================================
