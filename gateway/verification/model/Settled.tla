------------------------------- MODULE Settled -------------------------------
(***************************************************************************)
(* A lock that is delivered without an open, because the previous tenure   *)
(* of its resource was released as settled. It covers expiry, revocation,  *)
(* writes in doubt, tickets, a log that loses its tail, and a gateway that *)
(* restarts, is restored or is rolled back.                                *)
(*                                                                         *)
(* A request that was sent may arrive at any later time, and more than     *)
(* once. A holder that has not settled may write for ever.                 *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
    TokensMax,
    RunsMax,      \* runs of the gateway
    JumpsMax,     \* new terms and raised floors
    Broken        \* the rule that is left out, or "nothing"

Tokens == 1..TokensMax
None == 0
NoEntry == [token |-> None, run |-> None]

VARIABLES
    log,          \* the sequencer: its last token, the lease, the entry of a settled release, and the first token since a jump
    saved,        \* an earlier state of the log, to which it may fall back
    jumps,
    tenures,
    fence,
    floor,
    run,          \* the gateway's journal and generation
    seen,         \* the run with which the clients believe that they have a session
    delivered,    \* the highest token of a lock that was delivered
    isViolated

sequencerVars == <<log, saved, jumps>>
gatewayVars == <<fence, floor, run, seen>>
checkVars == <<delivered, isViolated>>
vars == <<sequencerVars, tenures, gatewayVars, checkVars>>

(* "fenced" is the run in which the tenure's fence is known to be in force. *)
Unissued == [state |-> "unissued", mark |-> None, fenced |-> None, isPending |-> FALSE, isTicket |-> FALSE]

Init ==
    /\ log = [last |-> 0, lease |-> None, entry |-> NoEntry, from |-> 1]
    /\ saved = log
    /\ jumps = 0
    /\ tenures = [t \in Tokens |-> Unissued]
    /\ fence = 0
    /\ floor = 0
    /\ run = 1
    /\ seen = 1
    /\ delivered = 0
    /\ isViolated = FALSE

Max(a, b) == IF a > b THEN a ELSE b

-----------------------------------------------------------------------------
(* The sequencer *)

Grant ==
    LET t == log.last + 1
        mark == IF log.entry.token >= log.from THEN log.entry.run ELSE None
    IN  /\ log.lease = None
        /\ t \in Tokens
        /\ tenures[t] = Unissued
        /\ log' = [log EXCEPT !.last = t, !.lease = t,
            !.entry = IF Broken = "a grant removes the entry" THEN @ ELSE NoEntry]
        /\ tenures' = [tenures EXCEPT ![t].state = "granted", ![t].mark = mark]
        /\ UNCHANGED <<saved, jumps, gatewayVars, checkVars>>

(* An expiry, or a release that is not settled. *)
End ==
    /\ log.lease # None
    /\ log' = [log EXCEPT !.lease = None]
    /\ UNCHANGED <<saved, jumps, tenures, gatewayVars, checkVars>>

(* The operator gets a ticket without a lease. *)
Revoke ==
    LET t == log.last + 1
    IN  /\ log.lease # None
        /\ t \in Tokens
        /\ tenures[t] = Unissued
        /\ log' = [log EXCEPT !.last = t, !.lease = None]
        /\ tenures' = [tenures EXCEPT ![t].state = "granted", ![t].isTicket = TRUE]
        /\ UNCHANGED <<saved, jumps, gatewayVars, checkVars>>

(* A holder that acquires again gets its own lease. The log may have lost that lease's release. *)
GrantAgain(t) ==
    /\ log.lease = t
    /\ tenures[t].state = "settled"
    /\ Broken = "a client never uses a settled token again"
    /\ tenures' = [tenures EXCEPT ![t].state = "granted"]
    /\ UNCHANGED <<sequencerVars, gatewayVars, checkVars>>

(* The command may arrive late, and again. *)
ReleaseSettled(t) ==
    /\ tenures[t].state = "settled"
    /\ \/ log.lease = t
       \/ log.lease = None /\ Broken = "only the release of the current lease counts"
    /\ log' = [log EXCEPT !.lease = None, !.entry = [token |-> t, run |-> tenures[t].fenced]]
    /\ UNCHANGED <<saved, jumps, tenures, gatewayVars, checkVars>>

Save ==
    /\ jumps < JumpsMax
    /\ saved' = log
    /\ UNCHANGED <<log, jumps, tenures, gatewayVars, checkVars>>

Jump(state, endsMarks) ==
    /\ jumps < JumpsMax
    /\ jumps' = jumps + 1
    /\ \E last \in state.last..(TokensMax - 1) :
        log' = [state EXCEPT !.last = last, !.from = IF endsMarks THEN last + 1 ELSE @]
    /\ saved' = log'
    /\ UNCHANGED <<tenures, gatewayVars, checkVars>>

(* The new leader may lack the log's tail. If that had a raise, it issues tokens below the lost ones. *)
NewTerm == \E state \in {log, saved} : Jump(state, ~(Broken = "a new term ends the marks"))

RaiseFloor ==
    /\ jumps < JumpsMax
    /\ \E last \in (log.last + 1)..(TokensMax - 1) :
        log' = [log EXCEPT !.last = last, !.from = IF Broken = "a raised floor ends the marks" THEN @ ELSE last + 1]
    /\ jumps' = jumps + 1
    /\ UNCHANGED <<saved, tenures, gatewayVars, checkVars>>

-----------------------------------------------------------------------------
(* The holders *)

IsAccepted(t) == t >= fence /\ t >= floor

Deliver(t) == delivered' = Max(delivered, t) /\ UNCHANGED isViolated

Record(t) ==
    /\ IsAccepted(t)
    /\ fence' = t
    /\ isViolated' = (isViolated \/ t < delivered)
    /\ UNCHANGED <<sequencerVars, floor, run, seen, delivered>>

Open(t) ==
    /\ tenures[t].state = "granted"
    /\ IsAccepted(t)
    /\ fence' = t
    /\ tenures' = [tenures EXCEPT ![t].state = "held", ![t].fenced = run]
    /\ Deliver(t)
    /\ UNCHANGED <<sequencerVars, floor, run, seen>>

SkipOpen(t) ==
    /\ tenures[t].state = "granted"
    /\ tenures[t].mark # None
    /\ tenures[t].mark = seen \/ Broken = "a mark names the gateway's run"
    /\ tenures' = [tenures EXCEPT ![t].state = "held", ![t].fenced = tenures[t].mark]
    /\ Deliver(t)
    /\ UNCHANGED <<sequencerVars, gatewayVars>>

(* The write carries the open if it has to, and is acknowledged. *)
Write(t) ==
    /\ tenures[t].state = "held"
    /\ Record(t)
    /\ tenures' = [tenures EXCEPT ![t].fenced = run]

(* A write is on its way, and gets no response. *)
LoseWrite(t) ==
    /\ tenures[t].state = "held"
    /\ tenures' = [tenures EXCEPT ![t].isPending = TRUE]
    /\ UNCHANGED <<sequencerVars, gatewayVars, checkVars>>

ShareTicket(t) ==
    /\ tenures[t].state = "held"
    /\ tenures' = [tenures EXCEPT ![t].isTicket = TRUE]
    /\ UNCHANGED <<sequencerVars, gatewayVars, checkVars>>

LateWrite(t) ==
    /\ tenures[t].isPending \/ tenures[t].isTicket
    /\ Record(t)
    /\ UNCHANGED tenures

(* An open writes nothing, so a settled tenure may have left one on its way. *)
LateOpen(t) ==
    /\ tenures[t] # Unissued
    /\ IsAccepted(t)
    /\ fence' = t
    /\ UNCHANGED <<sequencerVars, tenures, floor, run, seen, checkVars>>

(* The library closes the writer for good, and sends ReleaseSettled. *)
Settle(t) ==
    /\ \/ tenures[t].state = "held"
       \/ tenures[t].state = "granted" /\ Broken = "a settled tenure had its fence in force"
    /\ ~tenures[t].isPending \/ Broken = "a settled tenure has no write in doubt"
    /\ ~tenures[t].isTicket \/ Broken = "a ticket is never settled"
    /\ tenures' = [tenures EXCEPT ![t].state = "settled", ![t].mark = None, ![t].fenced = IF @ = None THEN run ELSE @]
    /\ UNCHANGED <<sequencerVars, gatewayVars, checkVars>>

-----------------------------------------------------------------------------
(* The gateway. A new leader of members has every fence, and so needs no action. *)

Restart ==
    /\ run < RunsMax
    /\ run' = run + 1
    /\ UNCHANGED <<sequencerVars, tenures, fence, floor, seen, checkVars>>

(* Also a start after power loss under a token ceiling. The clients may notice it late. *)
Restore ==
    /\ run < RunsMax
    /\ run' = run + 1
    /\ fence' = 0
    /\ floor' = CHOOSE above \in 1..(TokensMax + 1) :
        /\ \A t \in above..TokensMax : tenures[t] = Unissued
        /\ above = 1 \/ tenures[above - 1] # Unissued
    /\ UNCHANGED <<sequencerVars, tenures, seen, checkVars>>

(* A rollback that nothing detects, or another journal. It fences only for the locks that are delivered later. *)
RollBack ==
    /\ run < RunsMax
    /\ run' = run + 1
    /\ seen' = run'
    /\ fence' = 0
    /\ delivered' = 0
    /\ UNCHANGED <<sequencerVars, tenures, floor, isViolated>>

Reconnect ==
    /\ seen' = run
    /\ UNCHANGED <<sequencerVars, tenures, fence, floor, run, checkVars>>

-----------------------------------------------------------------------------

Next ==
    \/ Grant \/ End \/ Revoke \/ Save \/ NewTerm \/ RaiseFloor
    \/ Restart \/ Restore \/ RollBack \/ Reconnect
    \/ \E t \in Tokens :
        \/ Open(t) \/ SkipOpen(t) \/ Write(t) \/ LoseWrite(t) \/ ShareTicket(t) \/ LateWrite(t) \/ LateOpen(t)
        \/ Settle(t) \/ ReleaseSettled(t) \/ GrantAgain(t)

Spec == Init /\ [][Next]_vars

(* Once a lock is delivered, no lower token gains a record. *)
EarlierHoldersCannotWrite == ~isViolated

=============================================================================
