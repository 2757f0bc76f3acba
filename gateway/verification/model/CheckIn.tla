------------------------------- MODULE CheckIn -------------------------------
(***************************************************************************)
(* A single gateway's check-ins with the sequencer's registry, for one     *)
(* partition. A directory can be copied over another one, so a rollback,   *)
(* a copy and a resurrected disk are the same step. Servers can run on     *)
(* some directories; the others are snapshots. All have one journal ID.    *)
(*                                                                         *)
(* A server may stop or lose power after any step. A request may be lost,  *)
(* or arrive late and repeatedly, without a response. The sequencer may be *)
(* down for any time, be rolled back, or be rebuilt.                       *)
(*                                                                         *)
(* Each fence is on a resource of its own, and is durable. A directory     *)
(* *covers* a fence if it has it, or a floor that is as high. A fence is   *)
(* *reported* once the registry has accepted a stamp that was stored after *)
(* it. A server that does not cover an acknowledged fence breaks S3. That  *)
(* happens only in these cases:                                            *)
(*                                                                         *)
(*  1. The server has had no response since its start, or none since       *)
(*     another one took its place. A start without a response needs        *)
(*     --check-wait.                                    (IsCurrent)        *)
(*  2. The fence was not reported, or the sequencer has lost the report.   *)
(*     A floor that was issued after the fence still covers it, unless the *)
(*     sequencer has lost the token too.                (MayBeAboveFloor)  *)
(*  3. The replaced journal acknowledged it above the new floor, and       *)
(*     reported it after the replacement was decided.   (Applied, Waived)  *)
(*  4. An operator passed --floor 0, and the directory has a higher fence. *)
(*                                                      (Waived)           *)
(*  5. The sequencer lost the directory's stamp, and another copy reported *)
(*     the fence afterwards.                            (Waived)           *)
(*                                                                         *)
(* A sequencer stops at a report that proves its rollback (IsProof). Here  *)
(* it goes on, as it does with durability process. LostSequencer.tla has   *)
(* the stop.                                                               *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(* `\E x \in {e}` stands for LET where TLC would evaluate e again.         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Servers, Snapshots, Faults, FaultsMax, StampsMax, FencesMax, Broken

\* A long counterexample is found sooner if servers never stop, never start unchecked, and never run init.
IsCalm == "calm" \in Faults

\* Whether servers are started with --check-wait. Its behaviours include those of the default.
HasCheckWait == "default wait" \notin Faults

Directories == Servers \cup Snapshots
Step == 10
Max(set) == IF set = {} THEN 0 ELSE CHOOSE x \in set : \A y \in set : x >= y

\* `fences` is not sent: it records what the directory had when it stored the stamp.
NoStamp == [count |-> 0, nonce |-> 0, fences |-> {}]
NoState == [floor |-> -1, confirmed |-> NoStamp, pending |-> NoStamp, tokenKnown |-> 0,
            intent |-> "NONE", objection |-> "", floorRequired |-> 0]
NoDisk == [floor |-> -1, fences |-> {}, state |-> NoState]
Off == [phase |-> "off", state |-> NoState, expected |-> NoStamp, replaces |-> FALSE,
        isStamped |-> FALSE, hasReported |-> FALSE]
NoRequest == [kind |-> "none", floor |-> 0, expected |-> NoStamp, next |-> NoStamp, tokenHighest |-> 0]

\* A floor of -1 means no entry. `reported` is history, which is lost with the rest.
Rebuilt == [floor |-> -1, stamp |-> NoStamp, tokenHighest |-> 0, next |-> 1, reported |-> {}]

VARIABLES
    sequencer,
    saved,          \* a snapshot of the sequencer, or Rebuilt
    disk,           \* of each directory
    process,        \* the memory of each server
    late,           \* a request that may arrive at any time
    stamps,         \* the number of nonces drawn
    faults,         \* how many of each kind have happened
    acknowledged,   \* all fences
    violated        \* the properties that a step has broken

vars == <<sequencer, saved, disk, process, late, stamps, faults, acknowledged, violated>>

Init ==
    /\ sequencer = [Rebuilt EXCEPT !.floor = 0] /\ saved = Rebuilt
    /\ disk = [d \in Directories |-> IF d = "a" THEN [NoDisk EXCEPT !.floor = 0] ELSE NoDisk]
    /\ process = [d \in Directories |-> Off]
    /\ late = NoRequest /\ stamps = 0 /\ faults = [directory |-> 0, sequencer |-> 0]
    /\ acknowledged = {} /\ violated = {}

Lacked(k, fences) == {t \in fences : t \notin k.fences /\ t > k.floor}
Filled == {d \in Directories : disk[d].floor >= 0}
IsStopped(d) == process[d].phase = "off" /\ disk[d].floor >= 0
Unless(condition, property) == IF condition THEN {} ELSE {property}

-----------------------------------------------------------------------------
\* JournalRegistry

Raised(s, token) ==
    IF s.next > token THEN s ELSE [s EXCEPT !.next = @ + Step * ((token - s.next) \div Step + 1)]

IsAccepted(s, r) ==
    IF r.kind = "ADOPT" THEN r.floor >= s.floor
    ELSE IF s.floor >= 0 /\ r.floor > s.floor THEN r.kind = "REPLACE"
    ELSE /\ r.floor >= s.floor
         /\ s.stamp \in {r.expected, r.next} \/ Broken = "a report names the stamp that it follows"

Applied(before, r) ==
    LET s == IF Broken = "a report raises the sequencer's tokens" THEN before ELSE Raised(before, r.tokenHighest)
        isReplacement == s.floor >= 0 /\ r.floor > s.floor
        inherited == IF isReplacement /\ Broken = "a replacement inherits the highest fence" THEN 0 ELSE s.tokenHighest
    IN  IF ~IsAccepted(s, r) THEN s
        ELSE IF r.kind = "ADOPT"
        THEN [s EXCEPT !.floor = r.floor, !.stamp = IF isReplacement THEN NoStamp ELSE @, !.tokenHighest = inherited]
        ELSE [s EXCEPT !.floor = r.floor, !.stamp = r.next, !.tokenHighest = Max({inherited, r.tokenHighest}),
                       !.reported = IF isReplacement THEN r.next.fences \cup {t \in @ : t <= r.floor} \* Case 3.
                                    ELSE IF r.next = s.stamp THEN @ ELSE @ \cup r.next.fences]

\* RollbackDetector.onCheckIn. A registry without a stamp may be a rebuilt one.
\* A replaced journal's stamps are not comparable.
IsProof(s, r) ==
    /\ r.kind = "REPORT"
    /\ r.floor = s.floor \/ Broken = "only the registered journal proves a rollback"
    /\ s.stamp # NoStamp
    /\ r.next.count > s.stamp.count + (IF Broken = "the next stamp proves nothing" THEN 0 ELSE 1)

-----------------------------------------------------------------------------
\* CheckInRules, for a directory k and the sequencer's state s

Earlier(k) == IF k.floor < k.state.floorRequired THEN k.state.objection ELSE ""
Confirmed(k) == IF k.state.floor = k.floor THEN k.state.confirmed ELSE NoStamp
Pending(k) == IF k.state.floor = k.floor THEN k.state.pending ELSE NoStamp
IsAwaitedInit(k) == Earlier(k) = "UNREGISTERED" /\ k.state.intent = "REPLACE"
IsBehind(k, s) == s.floor = k.floor /\ s.stamp.count < Confirmed(k).count
CoversHighest(k, s) == Max(k.fences \cup {k.floor}) >= s.tokenHighest

Accept(k, from, replaces, needsSilence) ==
    [objection |-> "", replaces |-> replaces, needsSilence |-> needsSilence,
     state |-> [floor |-> k.floor, confirmed |-> from,
                pending |-> IF from = Confirmed(k) /\ ~(Broken = "a pending stamp is kept") THEN Pending(k) ELSE NoStamp,
                tokenKnown |-> k.state.tokenKnown, intent |-> IF replaces THEN "REPLACE" ELSE "NONE",
                objection |-> "", floorRequired |-> 0]]

RefuseUpTo(k, s, objection, floorRequired) ==
    [objection |-> objection, replaces |-> FALSE, needsSilence |-> FALSE,
     state |-> [k.state EXCEPT !.objection = objection, !.floorRequired = floorRequired,
                               !.intent = IF @ = "INTACT" THEN "NONE" ELSE @,
                               !.tokenKnown = IF Broken = "a refusal stores how high tokens have been" THEN @
                                              ELSE Max({@, s.next, floorRequired})]]

Refuse(k, s, objection) == RefuseUpTo(k, s, objection, Max({k.floor + 1, s.floor + 1, s.tokenHighest}))
RefuseAgain(k, s) == RefuseUpTo(k, s, k.state.objection, k.state.floorRequired)

MayLift(k, s) ==
    \/ Earlier(k) \in {"IN_USE", "UNREGISTERED"}
    \/ Earlier(k) = "ROLLED_BACK" /\ k.state.intent = "INTACT" /\ s.stamp # NoStamp
    \/ Broken = "a matching stamp lifts no refusal"

AsRegistered(k, s) ==
    IF Earlier(k) # "" /\ (IsBehind(k, s) \/ ~MayLift(k, s)) THEN RefuseAgain(k, s)
    ELSE IF IsBehind(k, s) /\ ~(Broken = "a directory may be ahead of the sequencer")
    THEN Accept(k, Confirmed(k), FALSE, TRUE)
    ELSE IF \/ s.stamp = Confirmed(k)
            \/ s.stamp = Pending(k) /\ s.stamp # NoStamp /\ ~(Broken = "the registry may have the pending stamp")
    THEN IF s.stamp = NoStamp /\ ~CoversHighest(k, s) /\ ~(Broken = "a first report checks the floor")
         THEN Refuse(k, s, "FLOOR_TOO_LOW")
         ELSE Accept(k, s.stamp, FALSE, ~(Broken = "a copy waits for silence"))
    ELSE IF \/ k.state.intent = "INTACT" /\ (CoversHighest(k, s) \/ Broken = "--floor 0 needs the highest fence")
            \/ Broken = "another stamp is refused"
    THEN Accept(k, s.stamp, FALSE, TRUE)
    ELSE Refuse(k, s, "ROLLED_BACK")

AsSuccessor(k, s, isSameLocation) ==
    LET wasCurrent == /\ k.state.floor = s.floor
                      /\ s.stamp = k.state.confirmed \/ (s.stamp = k.state.pending /\ s.stamp # NoStamp)
        isExempt == \/ Broken = "a successor's floor covers the reported fences"
                    \/ Confirmed(k) # NoStamp /\ Broken = "so does that of a journal which the sequencer has lost"
    IN  IF Earlier(k) \notin {"", "IN_USE"} /\ ~IsAwaitedInit(k) THEN RefuseAgain(k, s)
        ELSE IF ~wasCurrent /\ k.floor < s.tokenHighest /\ ~isExempt THEN Refuse(k, s, "FLOOR_TOO_LOW")
        ELSE IF Confirmed(k) # NoStamp \/ k.state.intent = "REPLACE" THEN Accept(k, Confirmed(k), TRUE, FALSE)
        ELSE IF isSameLocation THEN Accept(k, NoStamp, TRUE, ~(Broken = "a successor waits for silence"))
        ELSE Refuse(k, s, "UNREGISTERED")

Decide(k, s, isSameLocation) ==
    IF s.floor < 0
    THEN IF Earlier(k) # "" /\ ~IsAwaitedInit(k) /\ ~(Broken = "an empty registry lifts no refusal")
         THEN RefuseAgain(k, s)
         ELSE Accept(k, Confirmed(k), FALSE, FALSE)
    ELSE IF k.floor > s.floor THEN AsSuccessor(k, s, isSameLocation)
    ELSE IF k.floor = s.floor THEN AsRegistered(k, s)
    ELSE Refuse(k, s, "TAKEN")

\* The reported fences that an accepted directory may lack: cases 4, 3 and 5.
Waived(k, s) ==
    {t \in Lacked(k, s.reported) :
        \/ k.state.intent = "INTACT" /\ t < Max(k.fences)
        \/ s.floor = k.floor /\ s.stamp = NoStamp /\ t < Max(k.fences)
        \/ IsBehind(k, s)}

\* What accepting a directory breaks.
Breaches(k, s) ==
    Unless(Lacked(k, s.reported) \subseteq Waived(k, s), "lacks a fence")
    \cup Unless(Earlier(k) \notin {"ROLLED_BACK", "TAKEN", "FLOOR_TOO_LOW"} \/ k.state.intent = "INTACT", "was refused")

-----------------------------------------------------------------------------
\* CheckInSession

Request(d) ==
    LET p == process[d] IN
    [kind |-> IF p.replaces THEN "REPLACE" ELSE "REPORT", floor |-> disk[d].floor, expected |-> p.expected,
     next |-> IF p.state.pending = NoStamp THEN p.expected ELSE p.state.pending,
     tokenHighest |-> Max(disk[d].fences \cup {disk[d].floor - 1})]

\* The server has reported, and its next report will be accepted too.
IsCurrent(d) == process[d].phase = "reporting" /\ IsAccepted(sequencer, Request(d))

\* The server continues from a decision. A server that is cut off from the sequencer looks silent.
Continue(d, k, s) ==
    \E isOtherSeen \in {FALSE, \E other \in Servers \ {d} : IsCurrent(other)} :
    \E first \in {Decide(k, s, isSameLocation) : isSameLocation \in {TRUE, k.floor <= s.floor}} :
    \E decision \in {IF first.needsSilence /\ isOtherSeen /\ ~process[d].hasReported THEN Refuse(k, s, "IN_USE") ELSE first} :
    LET mayDisplace == \/ process[d].hasReported
                       \/ decision.replaces /\ (k.state.intent = "REPLACE" \/ Confirmed(k) # NoStamp)
    IN  IF decision.objection # ""
        THEN /\ disk' = [disk EXCEPT ![d].state = decision.state]
             /\ process' = [process EXCEPT ![d] = Off]
             /\ sequencer' = s /\ UNCHANGED violated
        ELSE /\ disk' = IF k.state.objection # "" THEN [disk EXCEPT ![d].state = decision.state] ELSE disk
             /\ process' = [process EXCEPT ![d] =
                   [phase |-> "accepted", state |-> decision.state, replaces |-> decision.replaces,
                    expected |-> IF decision.replaces THEN NoStamp ELSE s.stamp,
                    isStamped |-> FALSE, hasReported |-> @.hasReported]]
             /\ sequencer' = [s EXCEPT !.reported = @ \ Waived(k, s)]
             /\ violated' = violated \cup Breaches(k, s) \cup Unless(~isOtherSeen \/ mayDisplace, "displaces")

\* Before the start, or while a server runs that has had no response.
Look(d) ==
    /\ IsStopped(d) \/ process[d].phase = "looking"
    /\ \E k \in {disk[d]} : Continue(d, k, sequencer)
    /\ UNCHANGED <<saved, late, stamps, faults, acknowledged>>

StartWithoutResponse(d) ==
    /\ ~IsCalm /\ IsStopped(d) /\ (Earlier(disk[d]) = "" \/ Broken = "a stored refusal holds without a response")
    /\ HasCheckWait \/ Broken = "a server waits for a response"
    /\ process' = [process EXCEPT ![d].phase = "looking"]
    /\ violated' = violated \cup Unless(Earlier(disk[d]) = "", "was refused")
    /\ UNCHANGED <<sequencer, saved, disk, late, stamps, faults, acknowledged>>

NeedsStamp(d) ==
    LET p == process[d] IN p.state.pending = NoStamp /\ (~p.isStamped \/ p.state.confirmed.fences # disk[d].fences)

Stamp(d) ==
    LET p == process[d]
        stamp == [count |-> Max({p.state.confirmed.count, p.expected.count}) + 1,
                  nonce |-> IF Broken = "a stamp has a nonce" THEN 0 ELSE stamps + 1, fences |-> disk[d].fences]
        state == [p.state EXCEPT !.pending = stamp]
    IN  /\ p.phase \in {"accepted", "reporting"} /\ NeedsStamp(d) /\ stamps < StampsMax /\ stamps' = stamps + 1
        /\ process' = [process EXCEPT ![d].state = state, ![d].isStamped = TRUE]
        /\ disk' = IF Broken = "a stamp is stored before it is sent" THEN disk ELSE [disk EXCEPT ![d].state = state]
        /\ UNCHANGED <<sequencer, saved, late, faults, acknowledged, violated>>

MayReport(d) == process[d].phase \in {"accepted", "reporting"} /\ ~NeedsStamp(d)

Report(d) == MayReport(d) /\ \E r \in {Request(d)} : \E s \in {Applied(sequencer, r)} :
    LET p == process[d]
        state == [p.state EXCEPT !.intent = "NONE", !.tokenKnown = Max({@, s.next}), !.confirmed = r.next, !.pending = NoStamp]
        isOwn == p.isStamped \/ Broken = "each run stores a stamp of its own"
    IN  /\ IF IsAccepted(sequencer, r)
           THEN /\ process' = [process EXCEPT ![d] =
                      [phase |-> IF isOwn THEN "reporting" ELSE "accepted", state |-> state, expected |-> r.next,
                       replaces |-> FALSE, isStamped |-> isOwn, hasReported |-> TRUE]]
                /\ disk' = IF p.hasReported THEN disk ELSE [disk EXCEPT ![d].state = state]
                /\ sequencer' = s /\ UNCHANGED violated
           ELSE \E k \in {[disk[d] EXCEPT !.state = p.state]} : Continue(d, k, s)
        /\ UNCHANGED <<saved, late, stamps, faults, acknowledged>>

Send(d) ==
    /\ "late request" \in Faults /\ MayReport(d) /\ process[d].state.pending # NoStamp /\ late' = Request(d)
    /\ UNCHANGED <<sequencer, saved, disk, process, stamps, faults, acknowledged, violated>>

Arrive ==
    /\ late.kind # "none" /\ sequencer' = Applied(sequencer, late)
    /\ UNCHANGED <<saved, disk, process, late, stamps, faults, acknowledged, violated>>

\* A kill, power loss, or a clean stop.
Stop(d) ==
    /\ ~IsCalm /\ process[d].phase # "off" /\ process' = [process EXCEPT ![d] = Off]
    /\ \/ UNCHANGED disk
       \/ process[d].phase = "reporting" /\ disk' = [disk EXCEPT ![d].state = process[d].state]
    /\ UNCHANGED <<sequencer, saved, late, stamps, faults, acknowledged, violated>>

\* A client gets a token and opens a resource with it.
Open(d) ==
    /\ process[d].phase # "off" /\ Cardinality(acknowledged) < FencesMax
    /\ sequencer.next >= disk[d].floor /\ sequencer.next \notin acknowledged
    /\ disk' = [disk EXCEPT ![d].fences = @ \cup {sequencer.next}]
    /\ acknowledged' = acknowledged \cup {sequencer.next} /\ sequencer' = [sequencer EXCEPT !.next = @ + 1]
    /\ UNCHANGED <<saved, process, late, stamps, faults, violated>>

-----------------------------------------------------------------------------
\* TokenFloors and the commands

Surviving(k) == Max(k.fences \cup {k.state.tokenKnown - 1})
Highest(k, s) == Max({Surviving(k), k.floor, s.floor, s.tokenHighest})
LooksIntact(k, s) == (s.floor >= 0 \/ s.next > Step) /\ s.next > Surviving(k)

\* A right clock is ahead of every token. Restore.tla has wrong ones.
Clock == Max(acknowledged)

\* The sequencer before it issues a floor for a directory; the floor is its next token.
BeforeFloor(k, s) ==
    IF Broken = "a floor is above what survives" THEN s
    ELSE IF ~LooksIntact(k, s) /\ ~(Broken = "a floor is at the clock after unknown losses")
    THEN Raised(s, Max({Highest(k, s), Clock}))
    ELSE Raised(s, Highest(k, s))

\* Case 2: the sequencer has lost the token, and nothing shows that.
MayBeAboveFloor(k, s) == faults.sequencer > 0 /\ LooksIntact(k, s)

WithFloor(k, s) == [k EXCEPT !.floor = BeforeFloor(k, s).next]
AfterFloor(k, s) == [BeforeFloor(k, s) EXCEPT !.next = @ + 1]
Adopt(k) == [NoRequest EXCEPT !.kind = "ADOPT", !.floor = k.floor]
ToReplace(k) == [k EXCEPT !.state.intent = "REPLACE"]

FloorBreaches(k) ==
    Unless(Lacked(WithFloor(k, sequencer), acknowledged) = {} \/ MayBeAboveFloor(k, sequencer), "floor too low")

\* The request is lost, or applied now, or arrives late.
Register(k, s) ==
    \/ sequencer' \in {s, Applied(s, Adopt(k))} /\ UNCHANGED late
    \/ "late request" \in Faults /\ sequencer' = s /\ late' = Adopt(k)

Fault(kind, part) ==
    /\ kind \in Faults /\ faults.directory + faults.sequencer < FaultsMax
    /\ faults' = [faults EXCEPT ![part] = @ + 1]

InitCommand(d) ==
    /\ ~IsCalm /\ IsStopped(d) /\ disk[d].floor > 0 /\ Confirmed(disk[d]) = NoStamp
    /\ \E k \in {ToReplace(disk[d])} : \E decision \in {Decide(k, sequencer, FALSE)} :
        /\ disk' = [disk EXCEPT ![d].state = decision.state]
        /\ IF decision.objection = ""
           THEN /\ Register(k, [sequencer EXCEPT !.reported = @ \ Waived(k, sequencer)])
                /\ violated' = violated \cup Breaches(k, sequencer)
           ELSE UNCHANGED <<sequencer, late, violated>>
    /\ UNCHANGED <<saved, process, stamps, faults, acknowledged>>

InitReplace(d) ==
    /\ Fault("replace", "directory") /\ IsStopped(d) /\ Earlier(disk[d]) # ""
    /\ \E k \in {ToReplace(WithFloor(disk[d], sequencer))}, s \in {AfterFloor(disk[d], sequencer)} :
        disk' = [disk EXCEPT ![d] = k] /\ Register(k, s)
    /\ violated' = violated \cup FloorBreaches(disk[d])
    /\ UNCHANGED <<saved, process, stamps, acknowledged>>

\* A backup has no check-in state. It is older than all fences, or of any directory.
Restore(d) ==
    /\ Fault("restore", "directory") /\ process[d].phase = "off"
    /\ \E backup \in {[NoDisk EXCEPT !.floor = 0]} \cup {[disk[from] EXCEPT !.state = NoState] : from \in Filled} :
        /\ disk' = [disk EXCEPT ![d] = WithFloor(backup, sequencer)] /\ sequencer' = AfterFloor(backup, sequencer)
        /\ violated' = violated \cup FloorBreaches(backup)
    /\ UNCHANGED <<saved, process, late, stamps, acknowledged>>

DeclareIntact(d) ==
    /\ "--floor 0" \in Faults /\ IsStopped(d) /\ faults.directory > 0
    /\ disk' = [disk EXCEPT ![d].state.intent = "INTACT"]
    /\ UNCHANGED <<sequencer, saved, process, late, stamps, faults, acknowledged, violated>>

Copy(from, to) ==
    /\ Fault("copy", "directory") /\ from # to /\ process[to].phase = "off"
    /\ disk' = [disk EXCEPT ![to] = disk[from]]
    /\ UNCHANGED <<sequencer, saved, process, late, stamps, acknowledged, violated>>

SaveSequencer ==
    /\ "roll back" \in Faults /\ saved = Rebuilt /\ faults.sequencer = 0 /\ saved' = sequencer
    /\ UNCHANGED <<sequencer, disk, process, late, stamps, faults, acknowledged, violated>>

LoseSequencer ==
    /\ Fault(IF saved = Rebuilt THEN "rebuild" ELSE "roll back", "sequencer")
    /\ sequencer' = saved /\ saved' = Rebuilt
    /\ UNCHANGED <<disk, process, late, stamps, acknowledged, violated>>

Next ==
    \/ \E d \in Servers : Look(d) \/ StartWithoutResponse(d) \/ Stamp(d) \/ Report(d) \/ Send(d) \/ Stop(d) \/ Open(d)
    \/ \E d \in Servers : InitCommand(d) \/ InitReplace(d) \/ Restore(d) \/ DeclareIntact(d)
    \/ \E from \in Filled, to \in Directories : Copy(from, to)
    \/ Arrive \/ SaveSequencer \/ LoseSequencer

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* The only journal is never refused, whatever happens to its server, the requests and the sequencer.
NoFalseAlarm == faults.directory = 0 => disk["a"].state.objection = ""

\* S3 outside the cases above: when a directory is accepted, and for as long as its server is current.
ReportedFencesAreCovered ==
    /\ "lacks a fence" \notin violated
    /\ \A d \in Servers : IsCurrent(d) => Lacked(disk[d], sequencer.reported) = {}

FloorsCoverAllFences == "floor too low" \notin violated

OneCopyReports == Cardinality({d \in Servers : IsCurrent(d)}) <= 1

\* Only a new floor, or --floor 0, ends a refusal that says that fences may be missing.
RefusedStaysRefused == "was refused" \notin violated

\* A start displaces a server that checks in only after init, or as a successor that the sequencer has forgotten.
NoStartDisplacesAServer == "displaces" \notin violated

\* After `init --replace`, a refused directory is accepted, and needs no other server to be silent.
AdviceWorks == \A d \in Servers : Earlier(disk[d]) # "" =>
    \E k \in {ToReplace(WithFloor(disk[d], sequencer))}, issued \in {AfterFloor(disk[d], sequencer)} :
    \E s \in {Applied(issued, Adopt(k))} : Earlier(k) = "" /\ Decide(k, s, FALSE).objection = "" /\ s.stamp = NoStamp

\* The sequencer's tokens are not refused by a server that has reported to it.
TokensAreAboveReportedFences == sequencer.next > sequencer.tokenHighest

\* No request proves a rollback to a sequencer that has lost nothing, whatever happens to the directories.
\* Nor does one after a rebuild, if the only journal checks in.
NoFalseProof ==
    faults.sequencer = 0 \/ (faults.directory = 0 /\ "roll back" \notin Faults /\ late.kind = "none") =>
        \A r \in {late} \cup {Request(d) : d \in {d \in Servers : MayReport(d)}} : ~IsProof(sequencer, r)

\* A sequencer that has lost a confirmed stamp finds proof in the server's next one, if it still has an earlier stamp.
LostStampsAreProof == \A d \in Servers :
    LET state == process[d].state IN
    (/\ MayReport(d) /\ state.pending # NoStamp /\ ~process[d].replaces
     /\ sequencer.floor = disk[d].floor /\ sequencer.stamp # NoStamp
     /\ sequencer.stamp.count < state.confirmed.count) => IsProof(sequencer, Request(d))

\* By default, a directory serves only with the sequencer's verdict, even one that has never checked in.
ServersWait == HasCheckWait \/ \A d \in Servers : process[d].phase # "looking"
=============================================================================
