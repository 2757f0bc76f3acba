----------------------------- MODULE Divergence -----------------------------
(***************************************************************************)
(* How sequencer nodes decide which of them has diverged. A minority       *)
(* starts in another state than the rest, and any node can be elected.     *)
(* Followers compare the fingerprint of their state with the leader's, and *)
(* report the result. A report may arrive late, or never.                  *)
(*                                                                         *)
(* A state is its own fingerprint, so there are no collisions. Logs and    *)
(* votes are left to Replication.tla.                                      *)
(*                                                                         *)
(* A follower that restarts from a snapshot of the current term has no     *)
(* fingerprint. It confirms once a majority has. Otherwise it asks for an  *)
(* election, which can happen here at any time.                            *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Nodes, TermsMax, Broken

Healthy == 0
NoReport == [term |-> 0, differs |-> FALSE]
IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Nodes)

VARIABLES
    state,          \* of each node: Healthy, or one of two diverged states
    stopped,        \* the nodes that have given up their logs, and not yet reseeded
    restarted,      \* the followers that have no fingerprint of this term
    term,
    leader,
    report,         \* each node's latest report
    agreeing,       \* on the leader: the followers that have confirmed
    differing,      \* on the leader: the followers that have reported a difference
    confirmedTerm,  \* the latest term whose leader has announced that a majority confirmed
    acknowledged    \* the states from which a leader has responded to a client

tracker == <<agreeing, differing>>
vars == <<state, stopped, restarted, term, leader, report, tracker, confirmedTerm, acknowledged>>

Init ==
    /\ state \in {s \in [Nodes -> 0..2] : IsMajority({n \in Nodes : s[n] = Healthy})}
    /\ stopped = {}
    /\ restarted = {}
    /\ term = 1
    /\ leader = CHOOSE n \in Nodes : TRUE
    /\ report = [n \in Nodes |-> NoReport]
    /\ agreeing = {}
    /\ differing = {}
    /\ confirmedTerm = 0
    /\ acknowledged = {}

Leads == leader \notin stopped
Follows(n) == Leads /\ n # leader /\ n \notin stopped
IsConfirmed == IsMajority(agreeing \cup {leader})

Elect(n) ==
    /\ term < TermsMax /\ n \notin stopped
    /\ term' = term + 1
    /\ leader' = n
    /\ restarted' = {}
    /\ IF Broken = "a new term forgets the reports"
       THEN UNCHANGED tracker
       ELSE agreeing' = {} /\ differing' = {}
    /\ UNCHANGED <<state, stopped, report, confirmedTerm, acknowledged>>

Report(n, differs) ==
    /\ Follows(n)
    /\ report' = [report EXCEPT ![n] = [term |-> term, differs |-> differs]]
    /\ UNCHANGED <<state, stopped, restarted, term, leader, tracker, confirmedTerm, acknowledged>>

Compare(n) ==
    /\ n \notin restarted
    /\ Report(n, state[n] # state[leader] /\ ~(Broken = "a follower confirms only its own fingerprint"))

RestartFromSnapshot(n) ==
    /\ Follows(n)
    /\ restarted' = restarted \cup {n}
    /\ UNCHANGED <<state, stopped, term, leader, report, tracker, confirmedTerm, acknowledged>>

ConfirmWithoutComparing(n) ==
    /\ n \in restarted
    /\ confirmedTerm = term \/ Broken = "a restarted follower waits for the announcement"
    /\ Report(n, FALSE)

Receive(n) ==
    /\ Follows(n) /\ report[n] # NoReport
    /\ report[n].term = term \/ Broken = "a report counts only in its term"
    /\ IF report[n].differs
       THEN differing' = differing \cup {n} /\ UNCHANGED agreeing
       ELSE agreeing' = agreeing \cup {n} /\ UNCHANGED differing
    /\ UNCHANGED <<state, stopped, restarted, term, leader, report, confirmedTerm, acknowledged>>

Announce ==
    /\ Leads
    /\ IsConfirmed \/ Broken = "a leader announces only what a majority has confirmed"
    /\ confirmedTerm' = term
    /\ UNCHANGED <<state, stopped, restarted, term, leader, report, tracker, acknowledged>>

Acknowledge ==
    /\ Leads
    /\ IsConfirmed \/ Broken = "a response waits for a majority"
    /\ acknowledged' = acknowledged \cup {state[leader]}
    /\ UNCHANGED <<state, stopped, restarted, term, leader, report, tracker, confirmedTerm>>

Stop(n) ==
    /\ stopped' = stopped \cup {n}
    /\ UNCHANGED <<state, restarted, term, leader, report, tracker, confirmedTerm, acknowledged>>

StopFollower(n) ==
    /\ Follows(n) /\ n \notin restarted /\ state[n] # state[leader]
    /\ \/ confirmedTerm = term
       \/ Broken = "a follower waits for the announcement"
       \/ Broken = "an announcement counts only in its term" /\ confirmedTerm > 0
    /\ Stop(n)

StopLeader ==
    /\ Leads
    /\ \/ IsMajority(differing) /\ ~(Broken = "a majority stops the leader")
       \/ Broken = "a minority does not stop the leader" /\ differing # {}
    /\ Stop(leader)

\* The source may be another diverged node that leads. A former leader waits for a later term.
Reseed(n) ==
    /\ Leads /\ n \in stopped
    /\ state' = [state EXCEPT ![n] = state[leader]]
    /\ stopped' = stopped \ {n}
    /\ UNCHANGED <<restarted, term, leader, report, tracker, confirmedTerm, acknowledged>>

Next ==
    \/ Announce \/ Acknowledge \/ StopLeader
    \/ \E n \in Nodes :
        \/ Elect(n) \/ Compare(n) \/ Receive(n) \/ StopFollower(n) \/ Reseed(n)
        \/ RestartFromSnapshot(n) \/ ConfirmWithoutComparing(n)

Spec == Init /\ [][Next]_vars

HealthyNodesKeepTheirLogs == \A n \in stopped : state[n] # Healthy

NothingDivergedIsAcknowledged == acknowledged \subseteq {Healthy}

\* Once every follower's report has arrived, a diverged leader does not block the cluster.
ADivergedLeaderCanStop ==
    Leads /\ state[leader] # Healthy /\ agreeing \cup differing = Nodes \ {leader} => ENABLED StopLeader
=============================================================================
