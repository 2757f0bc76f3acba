------------------------------ MODULE Rollback ------------------------------
(***************************************************************************)
(* How a node learns from its peers that its directory was put back to a   *)
(* snapshot. The node adds a stamp to its history as its log grows, and    *)
(* announces that history. Each peer remembers the last stamp. A stamp is  *)
(* an index into the history, and the nonce of the run that added it.      *)
(*                                                                         *)
(* The node is killed, loses power, is wiped, and is rolled back once.     *)
(* Announcements arrive late, twice, out of order or never. Storing a      *)
(* peer's memory later is the same as receiving later. The rules are       *)
(* symmetric, so one node is watched. Replication.tla has the logs and     *)
(* votes, and what a node does once it has given up its directory.         *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Peers, RunsMax, StampsMax, Broken

NoMemory == [id |-> 0, count |-> 0, nonce |-> 0, replaced |-> {}]
NoSnapshot == [id |-> 0, history |-> <<>>]

VARIABLES
    disk,       \* the directory as synced: its ID and its history of nonces
    cache,      \* the directory as a process reads it
    state,      \* "down", "starting", "voting" or "marked"
    run,        \* the number of starts, which is the nonce
    compared,   \* the peers whose memory this run has compared
    network,    \* the announced directories
    memory,     \* of each peer
    wasWiped,
    snapshot,
    isRolledBack,
    witnesses   \* the peers that remembered something newer than the snapshot when it was put back

faults == <<wasWiped, snapshot, isRolledBack, witnesses>>
vars == <<disk, cache, state, run, compared, network, memory, faults>>

Init ==
    /\ disk = [id |-> 1, history |-> <<>>]
    /\ cache = disk
    /\ state = "down"
    /\ run = 0
    /\ compared = {}
    /\ network = {}
    /\ memory = [p \in Peers |-> NoMemory]
    /\ wasWiped = FALSE
    /\ snapshot = NoSnapshot
    /\ isRolledBack = FALSE
    /\ witnesses = {}

Lacks(directory, m) ==
    \/ directory.id \in m.replaced /\ ~(Broken = "a peer remembers replaced directories")
    \/ /\ directory.id = m.id
       /\ IF m.count > Len(directory.history)
          THEN TRUE
          ELSE directory.history[m.count] # m.nonce /\ ~(Broken = "each run has its own nonce")

IsUp == state \in {"starting", "voting"}

Start ==
    /\ state = "down" /\ run < RunsMax
    /\ state' = "starting"
    /\ run' = run + 1
    /\ disk' = IF Broken = "a start syncs what it reads" THEN disk ELSE cache
    /\ network' = network \cup {cache}
    /\ UNCHANGED <<cache, compared, memory, faults>>

\* One peer makes a majority of three.
Vote ==
    /\ state = "starting"
    /\ compared # {} \/ Broken = "a start waits for a majority's memory"
    /\ state' = "voting"
    /\ UNCHANGED <<disk, cache, run, compared, network, memory, faults>>

Compare(p) ==
    /\ IsUp
    /\ IF Lacks(cache, memory[p])
            /\ ~(Broken = "a node that votes still compares" /\ state = "voting")
       THEN state' = "marked" /\ compared' = {}
       ELSE compared' = compared \cup {p} /\ UNCHANGED state
    /\ UNCHANGED <<disk, cache, run, network, memory, faults>>

Write ==
    /\ state = "voting" /\ cache = disk /\ Len(cache.history) < StampsMax
    /\ cache' = [cache EXCEPT !.history = Append(@, run)]
    /\ network' = IF Broken = "a stamp is synced before it is announced" THEN network \cup {cache'} ELSE network
    /\ UNCHANGED <<disk, state, run, compared, memory, faults>>

SyncAndAnnounce ==
    /\ state = "voting" /\ cache # disk
    /\ disk' = cache
    /\ network' = network \cup {cache}
    /\ UNCHANGED <<cache, state, run, compared, memory, faults>>

Receive(p, announced) ==
    /\ announced.history # <<>>
    /\ ~Lacks(announced, memory[p]) \/ Broken = "a peer keeps a stamp that the node lacks"
    /\ memory' = [memory EXCEPT ![p] = [
            id |-> announced.id,
            count |-> Len(announced.history),
            nonce |-> announced.history[Len(announced.history)],
            replaced |-> (@.replaced \cup {@.id}) \ {0, announced.id}]]
    /\ UNCHANGED <<disk, cache, state, run, compared, network, faults>>

Kill ==
    /\ IsUp
    /\ state' = "down"
    /\ compared' = {}
    /\ UNCHANGED <<disk, cache, run, network, memory, faults>>

LosePower ==
    /\ state = "down" /\ cache # disk
    /\ cache' = disk
    /\ UNCHANGED <<disk, state, run, compared, network, memory, faults>>

\* Reseeding needs a response from every peer, so no announcement of the old directory is still on its way.
Reseed ==
    /\ state \in {"down", "marked"} /\ ~wasWiped
    /\ disk' = [id |-> 2, history |-> <<>>]
    /\ cache' = disk'
    /\ state' = "down"
    /\ network' = {}
    /\ wasWiped' = TRUE
    /\ isRolledBack' = FALSE
    /\ witnesses' = {}
    /\ UNCHANGED <<run, compared, memory, snapshot>>

TakeSnapshot ==
    /\ snapshot = NoSnapshot /\ ~isRolledBack
    /\ snapshot' = disk
    /\ UNCHANGED <<disk, cache, state, run, compared, network, memory, wasWiped, isRolledBack, witnesses>>

\* A peer that has never heard of the snapshot's directory cannot tell whether it is the older one.
SawMore(p) ==
    IF memory[p].id = snapshot.id
    THEN memory[p].count > Len(snapshot.history)
    ELSE snapshot.id \in memory[p].replaced

RollBack ==
    /\ state = "down" /\ snapshot # NoSnapshot /\ ~isRolledBack /\ snapshot # cache
    /\ disk' = snapshot
    /\ cache' = snapshot
    /\ network' = {announced \in network : announced.id = snapshot.id}
    /\ isRolledBack' = TRUE
    /\ witnesses' = {p \in Peers : SawMore(p)}
    /\ UNCHANGED <<state, run, compared, memory, wasWiped, snapshot>>

Next ==
    \/ Start \/ Vote \/ Write \/ SyncAndAnnounce \/ Kill \/ LosePower \/ Reseed \/ TakeSnapshot \/ RollBack
    \/ \E p \in Peers : Compare(p) \/ \E announced \in network : Receive(p, announced)

Spec == Init /\ [][Next]_vars

\* Neither a kill, nor power loss, nor a wipe looks like a rollback.
NoFalseAlarm == state = "marked" => isRolledBack

\* A rolled-back node votes only on the word of peers that saw nothing newer, however far its own history has got since.
NoVoteAgainstAWitness == state = "voting" => compared # {} /\ compared \cap witnesses = {}
=============================================================================
