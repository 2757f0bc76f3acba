------------------------------- MODULE Resize -------------------------------
(***************************************************************************)
(* `fencegate server resize`: two commands with a plan each try to move a  *)
(* cluster from the hosts Old to the hosts First or Second.                *)
(*                                                                         *)
(* Raft is abstract. The old cluster serves while a majority of its hosts  *)
(* has its Raft directories. In the new one, any majority of voters serves *)
(* from what its logs have. A host that is down takes no step.             *)
(*                                                                         *)
(* Commands have no state of their own. A request that one of them could   *)
(* ever have sent stays enabled, which covers crashes, reruns and delays.  *)
(* `Rerun` has the steps that need only what the hosts report now.         *)
(*                                                                         *)
(* Hosts lose power, and one is wiped if every list survives that. The     *)
(* copies before the retirement only save time, and are left out.          *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Old, First,
    Second,     \* empty if both commands work on the first plan
    Absent,     \* old hosts that do not respond to `prepare`, and return later
    WipesMax, Broken

Hosts == Old \cup First \cup Second
Plans == IF Second = {} THEN {1} ELSE {1, 2}
List == <<First, Second>>
NoFinal == [plan |-> 0, acknowledged |-> {}]

VARIABLES
    host,
    acknowledged,   \* a "grant" and a "write" of the old cluster, and a "later" one of the new
    prepared,       \* for each plan, the hosts that have responded to `prepare`
    sequencer,      \* the old one's Retire entry: its plan or 0, and whether a majority has confirmed it
    gateway,        \* the old one's Retire entry: "none", "logged" or "confirmed"
    finals,         \* the final states that commands have received
    handedOver,     \* for each plan, the hosts that have responded to `handover`
    isNewRetired,
    wipes

old == <<sequencer, gateway>>
commands == <<prepared, finals, handedOver>>
vars == <<host, acknowledged, old, commands, isNewRetired, wipes>>

Empty == [
    \* "old", "empty", "switching", "mixed", "founder", "reseeding", "voter" or "removed"
    stage |-> "empty",
    plans |-> {},
    final |-> NoFinal,
    \* "short" lacks the final position or its fingerprint; "cached" and "synced" have both
    journal |-> "short",
    \* the plan whose list it has stored
    runs |-> 0,
    log |-> {}]

Init ==
    /\ host = [h \in Hosts |-> IF h \in Old THEN [Empty EXCEPT !.stage = "old"] ELSE Empty]
    /\ acknowledged = {}
    /\ prepared = [p \in Plans |-> {}]
    /\ sequencer = [plan |-> 0, isConfirmed |-> FALSE]
    /\ gateway = "none"
    /\ finals = {}
    /\ handedOver = [p \in Plans |-> {}]
    /\ isNewRetired = FALSE
    /\ wipes = 0

IsMajority(some, all) == 2 * Cardinality(some \cap all) > Cardinality(all)
In(stages) == {h \in Hosts : host[h].stage \in stages}
Started(p) == {h \in Hosts : host[h].runs = p}
Voters(p) == Started(p) \cap In({"voter"})
Quorums(p) == {q \in SUBSET Voters(p) : IsMajority(q, List[p])}
LogsOf(hosts) == UNION {host[h].log : h \in hosts}
OldHasMajority == IsMajority(In({"old"}), Old)
JournalExists == OldHasMajority \/ \E h \in Hosts \ In({"removed"}) : host[h].journal # "short"

-----------------------------------------------------------------------------
(* Clients *)

OldServes(entry) == OldHasMajority /\ IF entry = "grant" THEN sequencer.plan = 0 ELSE gateway = "none"

ServeOld(entry) ==
    /\ OldServes(entry)
    /\ acknowledged' = acknowledged \cup {entry}
    /\ UNCHANGED <<host, old, commands, isNewRetired, wipes>>

ServeNew(p) ==
    /\ "later" \notin acknowledged /\ ~isNewRetired
    /\ \E q \in Quorums(p) : host' = [h \in Hosts |-> IF h \in q THEN [host[h] EXCEPT !.log = @ \cup {"later"}] ELSE host[h]]
    /\ acknowledged' = acknowledged \cup {"later"}
    /\ UNCHANGED <<old, commands, isNewRetired, wipes>>

-----------------------------------------------------------------------------
(* prepare and retire *)

Unprepared(p) == (List[p] \cup (Old \ Absent)) \ prepared[p]

StorePlan(p, h) ==
    /\ host[h].stage \in {"old", "empty"}
    /\ host' = [host EXCEPT ![h].plans = IF Broken = "a host keeps every plan" THEN {p} ELSE @ \cup {p}]

Prepare(p) ==
    /\ Unprepared(p) # {}
    /\ LET h == CHOOSE first \in Unprepared(p) : \A other \in Unprepared(p) : first <= other
       IN StorePlan(p, h) /\ prepared' = [prepared EXCEPT ![p] = @ \cup {h}]
    /\ UNCHANGED <<acknowledged, old, finals, handedOver, isNewRetired, wipes>>

PrepareAgain(h) ==
    /\ Broken = "a plan is prepared only before it is proposed" /\ sequencer.isConfirmed
    /\ StorePlan(sequencer.plan, h)
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

Propose(p) ==
    /\ OldHasMajority
    /\ Unprepared(p) = {} \/ (Broken = "every new host stores the plan first" /\ prepared[p] # {})
    /\ sequencer.plan = 0 \/ (Broken = "the first Retire entry decides" /\ sequencer.plan # p)
    /\ sequencer' = [plan |-> p, isConfirmed |-> FALSE]
    /\ UNCHANGED <<host, acknowledged, gateway, commands, isNewRetired, wipes>>

Confirm ==
    /\ OldHasMajority
    /\ \/ sequencer.plan # 0 /\ ~sequencer.isConfirmed /\ sequencer' = [sequencer EXCEPT !.isConfirmed = TRUE] /\ UNCHANGED gateway
       \/ gateway = "logged" /\ gateway' = "confirmed" /\ UNCHANGED sequencer
    /\ UNCHANGED <<host, acknowledged, commands, isNewRetired, wipes>>

LoseUnconfirmed ==
    /\ \/ ~sequencer.isConfirmed /\ sequencer' = [sequencer EXCEPT !.plan = 0] /\ UNCHANGED gateway
       \/ gateway = "logged" /\ gateway' = "none" /\ UNCHANGED sequencer
    /\ UNCHANGED <<host, acknowledged, commands, isNewRetired, wipes>>

SequencerIsFinal ==
    sequencer.isConfirmed \/ (Broken = "the sequencer's entry is confirmed first" /\ sequencer.plan # 0)

GatewayIsFinal ==
    gateway = "confirmed" \/ (Broken = "the gateway's entry is confirmed first" /\ gateway = "logged")

RetireGateway ==
    /\ OldHasMajority /\ SequencerIsFinal /\ gateway = "none"
    /\ gateway' = "logged"
    /\ UNCHANGED <<host, acknowledged, sequencer, commands, isNewRetired, wipes>>

\* A command that has slept through the change.
RetireLate ==
    /\ Broken = "a retirement names its epoch" /\ \E p \in Plans : Quorums(p) # {}
    /\ isNewRetired' = TRUE
    /\ UNCHANGED <<host, acknowledged, old, commands, wipes>>

\* The entry has only the plan's ID, so an old host must know its list.
FinalsOfLeaders ==
    IF OldHasMajority /\ SequencerIsFinal /\ GatewayIsFinal /\ \E h \in Old : sequencer.plan \in host[h].plans
    THEN {[plan |-> sequencer.plan, acknowledged |-> acknowledged \ {"later"}]}
    ELSE {}

ReceiveFinal ==
    /\ FinalsOfLeaders \ finals # {}
    /\ finals' = finals \cup FinalsOfLeaders
    /\ UNCHANGED <<host, acknowledged, old, prepared, handedOver, isNewRetired, wipes>>

FinalsNow == (FinalsOfLeaders \cap finals) \cup ({host[h].final : h \in Hosts} \ {NoFinal})

-----------------------------------------------------------------------------
(* handover, start and remove *)

Copied == IF Broken = "a handover syncs the journal" THEN "cached" ELSE "synced"

HandOver(f, h) ==
    /\ h \in List[f.plan] \cap In({"old", "empty"}) /\ f.plan \in host[h].plans
    /\ host[h].final # f \/ host[h].journal = "short"
    /\ JournalExists
    /\ host' = [host EXCEPT ![h].final = f, ![h].journal = Copied]
    /\ handedOver' = [handedOver EXCEPT ![f.plan] = @ \cup {h}]
    /\ UNCHANGED <<acknowledged, old, prepared, finals, isNewRetired, wipes>>

IsEnough(hosts, p) ==
    \/ IsMajority(hosts, List[p])
    \/ Broken = "a majority hands over before any host starts" /\ hosts # {}

MayStart(p) == IsEnough(handedOver[p], p)
MayStartNow(p) == Started(p) # {} \/ IsEnough({h \in Hosts : host[h].final.plan = p}, p)

\* On the command's request, or because a peer has started. It replaces the Raft directories.
BeginStart(f, h) ==
    /\ h \in List[f.plan]
    /\ host[h].stage \in {"old", "empty"} \/ (Broken = "a host starts only once" /\ host[h].stage = "voter")
    /\ host' = [host EXCEPT ![h].stage = "switching", ![h].final = f, ![h].log = {}]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

\* It stores the list.
EndStart(h) ==
    /\ host[h].stage = "switching"
    /\ LET f == host[h].final
           isFounder == f.plan \in host[h].plans \/ Broken = "only a host with the plan is a founder"
       IN host' = [host EXCEPT
            ![h].stage = IF isFounder THEN "founder" ELSE "reseeding",
            ![h].runs = f.plan,
            ![h].log = IF isFounder THEN f.acknowledged ELSE {},
            ![h].final = IF Broken = "a started host keeps the final states" THEN NoFinal ELSE f]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

\* The rule by which a replacement joins, which must not apply here.
JoinAsEmpty(p, h) ==
    /\ Broken = "a host with the plan never joins as an empty one"
    /\ h \in List[p] \cap In({"empty"}) /\ Started(p) # {} /\ List[p] \subseteq Started(p) \cup In({"empty"})
    /\ host' = [host EXCEPT ![h].stage = "reseeding", ![h].runs = p]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

Vote(h) ==
    /\ host[h].stage = "founder"
    /\ IF host[h].journal # "short" \/ Broken = "a founder votes only with the whole journal"
       THEN host' = [host EXCEPT ![h].stage = "voter"]
       ELSE JournalExists /\ host' = [host EXCEPT ![h].stage = "voter", ![h].journal = Copied]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

\* The rule for a wiped member: every other member reports, and a majority has a log.
Reseed(h) ==
    /\ host[h].stage = "reseeding"
    /\ LET p == host[h].runs
       IN /\ List[p] \subseteq Started(p) /\ Quorums(p) # {}
          /\ host' = [host EXCEPT ![h].stage = "voter", ![h].log = LogsOf(Voters(p)), ![h].journal = "synced"]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

ReseedOld(h) ==
    /\ h \in Old \cap In({"empty"}) /\ OldHasMajority /\ Old \subseteq In({"old", "empty"})
    /\ host' = [host EXCEPT ![h].stage = "old"]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

Remove(p, h) ==
    /\ h \in (Old \ List[p]) \cap In({"old"})
    /\ Started(p) # {} \/ (Broken = "a host is removed only after a start" /\ \E f \in finals : f.plan = p)
    /\ host' = [host EXCEPT ![h] = [Empty EXCEPT !.stage = "removed"]]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

-----------------------------------------------------------------------------
(* Faults *)

\* With new Raft directories under the old list, a host refuses to start.
LosePower(h) ==
    /\ \/ /\ host[h].journal = "cached"
          /\ host' = [host EXCEPT ![h].journal = "short", ![h].stage = IF @ = "voter" THEN "founder" ELSE @]
       \/ /\ host[h].stage = "switching" /\ Broken = "a restart finishes an interrupted start"
          /\ host' = [host EXCEPT ![h].stage = "mixed"]
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired, wipes>>

Wipe(h) ==
    /\ wipes < WipesMax /\ host[h] # Empty /\ {h} \notin {Old, First, Second}
    /\ host' = [host EXCEPT ![h] = Empty]
    /\ wipes' = wipes + 1
    /\ UNCHANGED <<acknowledged, old, commands, isNewRetired>>

-----------------------------------------------------------------------------

\* Each of these steps can be taken only a finite number of times.
Rerun ==
    \/ Confirm \/ RetireGateway \/ ReceiveFinal
    \/ \E h \in Hosts :
        \/ EndStart(h) \/ Vote(h) \/ Reseed(h) \/ ReseedOld(h)
        \/ \E p \in Plans : Remove(p, h)
        \/ \E f \in FinalsNow : HandOver(f, h) \/ (MayStartNow(f.plan) /\ BeginStart(f, h))

Next ==
    \/ Rerun \/ LoseUnconfirmed \/ RetireLate \/ ServeOld("grant") \/ ServeOld("write")
    \/ \E p \in Plans : Prepare(p) \/ Propose(p) \/ ServeNew(p)
    \/ \E h \in Hosts :
        \/ LosePower(h) \/ Wipe(h) \/ PrepareAgain(h)
        \/ \E p \in Plans : JoinAsEmpty(p, h)
        \/ \E f \in finals : HandOver(f, h) \/ (MayStart(f.plan) /\ BeginStart(f, h))

Spec == Init /\ [][Next]_vars

OneConfigurationServes ==
    \A p \in Plans : Quorums(p) # {} => ~OldServes("grant") /\ ~OldServes("write") /\ Quorums(3 - p) = {}

\* The new logs begin equal, so any voter can be the first leader.
NothingIsLost ==
    \A p \in Plans : \A q \in Quorums(p) :
        /\ "later" \in acknowledged => "later" \in LogsOf(q)
        /\ \A h \in q : acknowledged \ {"later"} \subseteq host[h].log /\ host[h].journal # "short"

IsUnchanged == OldServes("grant") /\ OldServes("write")
IsResized == \E p \in Plans : Voters(p) = List[p] /\ In({"old"}) = {} /\ ~isNewRetired

\* Where the old cluster is unchanged, a rerun makes a new plan.
ARerunFinishes == IsUnchanged \/ IsResized \/ ENABLED Rerun
=============================================================================
