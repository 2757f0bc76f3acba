---------------------------- MODULE LostSequencer ----------------------------
(***************************************************************************)
(* A sequencer whose directories are all lost, copied or rolled back       *)
(* together, so that no peer knows better. Rollback.tla has the case in    *)
(* which one does, and CheckIn.tla the proof that check-ins give.          *)
(*                                                                         *)
(* An empty directory and a copy do not start. A disk snapshot does, and   *)
(* serves until a client presents a ticket that it has never issued. Any   *)
(* ticket may be presented at any time, also a forged one. The process     *)
(* stores the proof and stops in later steps, and may grant until then.    *)
(* After a crash in between, its replay finds the proof again.             *)
(*                                                                         *)
(* A token is a term and a serial. In the clock range, a term stands for   *)
(* the rounds that an election skips. A restore's floor is above all       *)
(* tokens, which Restore.tla shows for a right clock. A rebuild with a     *)
(* grant delay is a restore whose floor comes from a check-in.             *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.          *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS TermMax, SerialMax, FaultsMax, Broken

VARIABLES
    disk,       \* the directory
    saved,      \* an earlier state of it, or Empty
    running,
    gaps,       \* in memory: the tokens that elections have skipped
    hasProof,   \* in memory
    tickets,    \* the tokens of all grants
    faults,
    violated    \* the properties that a step has broken

vars == <<disk, saved, running, gaps, hasProof, tickets, faults, violated>>

Token(term, serial) == term * (SerialMax + 1) + serial
Tokens == Token(0, 1)..Token(TermMax, SerialMax)
Unless(condition, property) == IF condition THEN {} ELSE {property}

\* `kind` is "original", "restoring", "copy" or "empty". `isLost` is the file state.lost.
\* `logsProof` says that a proof is in the log, after its snapshot and after ProofMark.
\* The rest is history: the tokens that the log has issued, and what has happened to the directory.
Empty == [kind |-> "empty", term |-> -1, serial |-> 0, isLost |-> FALSE, logsProof |-> FALSE,
          issued |-> {}, wasRolledBack |-> FALSE, wasProven |-> FALSE, hasStopped |-> FALSE]

Peek == Token(disk.term, disk.serial + 1)
IsRestoring == disk.kind = "restoring"

Init == /\ disk = [Empty EXCEPT !.kind = "original"] /\ saved = Empty
        /\ running = FALSE /\ gaps = {} /\ hasProof = FALSE
        /\ tickets = {} /\ faults = 0 /\ violated = {}

-----------------------------------------------------------------------------
\* NodeGuard, Creation and the service

MayStart == /\ disk.kind # "empty" \/ Broken = "an empty directory does not start"
            /\ disk.kind # "copy" \/ Broken = "a copy does not start"
            /\ ~disk.isLost

\* A start is an election too. A node that starts from its own snapshot has no earlier gaps.
Elect == /\ running \/ MayStart
         /\ disk.term < TermMax
         /\ disk' = [disk EXCEPT !.term = @ + 1, !.serial = 0]
         /\ running' = TRUE
         /\ gaps' = IF \/ disk.term < 0
                       \/ IsRestoring /\ ~(Broken = "an election during a restore leaves no gap")
                       \/ Broken = "an election leaves a gap"
                    THEN gaps
                    ELSE gaps \cup {t \in Tokens : /\ t < Token(disk.term + 1, 1)
                                                   /\ t >= Peek \/ Broken = "a gap starts at the next token"}
         /\ hasProof' = (hasProof \/ (disk.logsProof /\ ~(Broken = "a replay finds the proof")))
         /\ UNCHANGED <<saved, tickets, faults, violated>>

Grant == /\ running /\ ~IsRestoring /\ disk.serial < SerialMax
         /\ disk' = [disk EXCEPT !.serial = @ + 1, !.issued = @ \cup {Peek}]
         /\ tickets' = tickets \cup {Peek}
         /\ violated' = violated \cup Unless(disk.wasRolledBack \/ \A t \in tickets : t < Peek, "goes back")
                                 \cup Unless(~disk.hasStopped, "grants again")
         /\ UNCHANGED <<saved, running, gaps, hasProof, faults>>

\* RollbackDetector.wasNeverIssued.
IsProof(t) == /\ t \in tickets \/ Broken = "a proof is sealed"
              /\ ~IsRestoring \/ Broken = "tickets prove nothing during a restore"
              /\ t \in gaps \/ (t >= Peek /\ ~(Broken = "a future token is proof"))

Present == /\ running /\ \E t \in Tokens : IsProof(t)
           /\ hasProof' = TRUE
           /\ disk' = [disk EXCEPT !.logsProof = TRUE, !.wasProven = TRUE]
           /\ UNCHANGED <<saved, running, gaps, tickets, faults, violated>>

\* The service thread stores the proof, so no snapshot precedes that.
Snapshot == /\ running
            /\ ~hasProof \/ disk.isLost \/ Broken = "the proof is stored before a snapshot"
            /\ disk' = [disk EXCEPT !.logsProof = FALSE]
            /\ UNCHANGED <<saved, running, gaps, hasProof, tickets, faults, violated>>

Store == /\ hasProof /\ disk' = [disk EXCEPT !.isLost = TRUE, !.logsProof = FALSE]
         /\ UNCHANGED <<saved, running, gaps, hasProof, tickets, faults, violated>>

Kill == running' = FALSE /\ gaps' = {} /\ hasProof' = FALSE

Stop == /\ hasProof /\ Kill
        /\ disk.isLost \/ Broken = "the proof is stored"
        /\ disk' = [disk EXCEPT !.hasStopped = TRUE]
        /\ UNCHANGED <<saved, tickets, faults, violated>>

Crash == running /\ Kill /\ UNCHANGED <<disk, saved, tickets, faults, violated>>

-----------------------------------------------------------------------------
\* Faults and the operator

Save == /\ saved = Empty /\ disk.kind = "original" /\ faults = 0 /\ saved' = disk
        /\ UNCHANGED <<disk, running, gaps, hasProof, tickets, faults, violated>>

Replace(directory) == /\ faults < FaultsMax /\ faults' = faults + 1
                      /\ disk' = directory /\ Kill
                      /\ UNCHANGED <<saved, tickets, violated>>

Lose == Replace(Empty)
PutBackCopy == saved # Empty /\ Replace([saved EXCEPT !.kind = "copy"])
RollBack == saved # Empty /\ Replace([saved EXCEPT !.wasRolledBack = TRUE])

Restore == /\ ~running /\ ~MayStart /\ disk' = [Empty EXCEPT !.kind = "restoring"]
           /\ UNCHANGED <<saved, running, gaps, hasProof, tickets, faults, violated>>

CompleteRestore ==
    /\ running /\ IsRestoring
    /\ \E term \in disk.term..TermMax :
        /\ \A t \in tickets : t < Token(term, 1)
        /\ disk' = [disk EXCEPT !.kind = "original", !.term = term]
    /\ UNCHANGED <<saved, running, gaps, hasProof, tickets, faults, violated>>

Next == \/ Elect \/ Grant \/ Present \/ Snapshot \/ Store \/ Stop \/ Crash
        \/ Save \/ Lose \/ PutBackCopy \/ RollBack \/ Restore \/ CompleteRestore

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* Only a log that was rolled back finds proof, and never in a ticket of its own.
NoFalseAlarm == running => \A t \in Tokens : IsProof(t) => disk.wasRolledBack /\ t \notin disk.issued

\* S1 and S2 hold across the loss of a directory, and across a copy. Only a disk snapshot breaks them.
TokensRise == "goes back" \notin violated

NoGrantAfterAStop == "grants again" \notin violated

\* No crash makes a sequencer forget a proof.
ProofIsKept == running /\ disk.wasProven => hasProof

\* In its first term after the first rollback, every lost ticket is proof until its token is issued again.
LostTicketsAreProof ==
    running /\ faults = 1 /\ disk.wasRolledBack /\ disk.term = saved.term + 1 =>
        \A t \in tickets \ disk.issued : IsProof(t)
=============================================================================
