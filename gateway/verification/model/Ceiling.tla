------------------------------ MODULE Ceiling ------------------------------
(***************************************************************************)
(* Opens that are acknowledged from the page cache. The gateway syncs a    *)
(* token ceiling ahead of need. A start that cannot show that it recovered *)
(* every acknowledged fence refuses all tokens up to that ceiling.         *)
(*                                                                         *)
(* One resource, whose fence log entries have rising tokens, so that a     *)
(* token also stands for an offset in the log. Any token may arrive at any *)
(* time. The witness is in shared memory. It and the page cache can each   *)
(* be lost alone: a container restarts, or a disk is mounted again.        *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS TokensMax, StopsMax, Broken

Tokens == 1..TokensMax
Missing == -1

VARIABLES
    phase,      \* "serving", "retiring", "down", "recovered" or "checkpointed"
    cached,     \* the fence, in the page cache
    synced,     \* the fence, on disk
    floor,      \* in memory: lower tokens are refused
    floorDisk,  \* the floor in the checkpoint
    ceiling,    \* in memory: opens up to this token do not wait
    written,    \* the ceiling, in the page cache
    stored,     \* the ceiling, on disk
    witness,    \* in shared memory: the last fence acknowledged without a sync, or Missing
    told,       \* the highest token whose open was acknowledged
    isHarmed,   \* whether the page cache or the witness was ever lost while a ceiling was stored
    stops

vars == <<phase, cached, synced, floor, floorDisk, ceiling, written, stored, witness, told, isHarmed, stops>>

Max(a, b) == IF a > b THEN a ELSE b
IsUp == phase \in {"serving", "retiring"}

Init ==
    /\ phase = "serving" /\ cached = 0 /\ synced = 0 /\ floor = 0 /\ floorDisk = 0
    /\ ceiling = 0 /\ written = 0 /\ stored = 0 /\ witness = 0 /\ told = 0 /\ isHarmed = FALSE /\ stops = 0

Raise(t) ==
    /\ IsUp /\ t > cached /\ t >= floor
    /\ cached' = t
    /\ UNCHANGED <<phase, synced, floor, floorDisk, ceiling, written, stored, witness, told, isHarmed, stops>>

Acknowledge ==
    /\ IsUp /\ cached >= floor /\ cached > told
    /\ synced = cached \/ cached <= ceiling \/ Broken = "opens above the ceiling wait"
    /\ told' = cached
    /\ witness' = IF synced = cached \/ witness = Missing \/ Broken = "the witness precedes the response"
                  THEN witness ELSE cached
    /\ UNCHANGED <<phase, cached, synced, floor, floorDisk, ceiling, written, stored, isHarmed, stops>>

\* A sync, or the kernel's write-back.
SyncFence ==
    /\ synced' \in synced + 1..cached
    /\ UNCHANGED <<phase, cached, floor, floorDisk, ceiling, written, stored, witness, told, isHarmed, stops>>

WriteCeiling(t) ==
    /\ phase = "serving" /\ written = stored /\ ceiling = stored
    /\ t > ceiling \/ Broken = "a ceiling in use only rises"
    /\ written' = t
    /\ UNCHANGED <<phase, cached, synced, floor, floorDisk, ceiling, stored, witness, told, isHarmed, stops>>

SyncCeiling ==
    /\ stored' = written
    /\ UNCHANGED <<phase, cached, synced, floor, floorDisk, ceiling, written, witness, told, isHarmed, stops>>

UseCeiling ==
    /\ phase = "serving"
    /\ stored = written \/ Broken = "a ceiling is synced before it is used"
    /\ ceiling' = written
    /\ UNCHANGED <<phase, cached, synced, floor, floorDisk, written, stored, witness, told, isHarmed, stops>>

\* An idle or stopping gateway gives up its ceiling.
BeginRetiring ==
    /\ phase = "serving" /\ ceiling > 0 /\ written = stored /\ ceiling = stored
    /\ phase' = "retiring"
    /\ ceiling' = IF Broken = "a ceiling is out of use before it is cleared" THEN ceiling ELSE 0
    /\ UNCHANGED <<cached, synced, floor, floorDisk, written, stored, witness, told, isHarmed, stops>>

ClearCeiling ==
    /\ phase = "retiring"
    /\ synced >= told \/ Broken = "fences are synced before the ceiling is cleared"
    /\ phase' = "serving" /\ written' = 0
    /\ UNCHANGED <<cached, synced, floor, floorDisk, ceiling, stored, witness, told, isHarmed, stops>>

\* The process ends. kill -9 keeps both the page cache and the witness, and a reboot neither.
Stop(keepsCache, keepsWitness) ==
    /\ stops < StopsMax /\ stops' = stops + 1
    /\ phase' = "down" /\ ceiling' = 0
    /\ cached' = IF keepsCache THEN cached ELSE synced
    /\ written' = IF keepsCache THEN written ELSE stored
    /\ witness' = IF keepsWitness THEN witness ELSE Missing
    /\ isHarmed' = (isHarmed \/ ((written' > 0 \/ stored > 0) /\ ~(keepsCache /\ keepsWitness)))
    /\ UNCHANGED <<synced, floor, floorDisk, stored, told>>

IsComplete ==
    /\ witness # Missing \/ Broken = "a missing witness shows nothing"
    /\ cached >= witness \/ Broken = "the fence log must reach the witness"
    /\ ~(Broken = "a complete fence log needs no floor")

Recover ==
    /\ phase = "down" /\ phase' = "recovered"
    /\ floor' = IF written = 0 \/ IsComplete THEN floorDisk
                ELSE Max(floorDisk, IF Broken = "the floor is above the ceiling" THEN written ELSE written + 1)
    /\ UNCHANGED <<cached, synced, floorDisk, ceiling, written, stored, witness, told, isHarmed, stops>>

WriteCheckpoint ==
    /\ phase = "recovered" /\ phase' = "checkpointed"
    /\ synced' = cached /\ floorDisk' = floor
    /\ UNCHANGED <<cached, floor, ceiling, written, stored, witness, told, isHarmed, stops>>

\* Replaces the ceiling file and the witness.
Serve ==
    /\ phase = "checkpointed" \/ (phase = "recovered" /\ Broken = "the checkpoint precedes the new ceiling file")
    /\ phase' = "serving" /\ written' = 0 /\ stored' = 0 /\ witness' = 0
    /\ UNCHANGED <<cached, synced, floor, floorDisk, ceiling, told, isHarmed, stops>>

Next ==
    \/ \E t \in Tokens : Raise(t) \/ WriteCeiling(t)
    \/ Acknowledge \/ SyncFence \/ SyncCeiling \/ UseCeiling \/ BeginRetiring \/ ClearCeiling
    \/ \E keepsCache, keepsWitness \in BOOLEAN : Stop(keepsCache, keepsWitness)
    \/ Recover \/ WriteCheckpoint \/ Serve

Spec == Init /\ [][Next]_vars

\* S3: every token below an acknowledged one is refused.
NoStaleToken == IsUp => Max(cached, floor) >= told

\* S4: an acknowledged token whose fence was lost cannot start its sequence again.
NoSecondOpen == IsUp /\ cached < told => floor > told

\* Neither kill -9, nor power loss without a ceiling, refuses a holder.
HoldersUndisturbed == ~isHarmed => floor = 0
=============================================================================
