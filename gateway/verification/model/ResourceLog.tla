----------------------------- MODULE ResourceLog -----------------------------
(***************************************************************************)
(* One resource as a log, on a gateway that acknowledges before it syncs.   *)
(* A predecessor (token 1) writes, deletes and takes snapshots. A standby   *)
(* follows it, takes over (token 2), and then writes from the state that it *)
(* has built. Retention and power loss may strike between any two steps.    *)
(*                                                                         *)
(* A state is the list of the data records that were applied. Batches and   *)
(* snapshots have two records, and a fetch returns one.                     *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS RecordsMax, CrashesMax, RetentionsMax, Broken

VARIABLES
    journal,     \* the resource's records by position, including those that retention has removed
    synced,      \* the position up to which the journal survives power loss
    generation,
    fence,       \* durable at once, like the fence log
    retention,   \* its step, its checkpoint, what it is about to remove, and whether a mark has stopped it
    removed,     \* the positions that retention has removed
    cursor,      \* the standby as a reader
    holder,      \* the standby as a writer
    promised,    \* history variable: the positions that could be read while the resource was kept
    violation

vars == <<journal, synced, generation, fence, retention, removed, cursor, holder, promised, violation>>

Max(S) == IF S = {} THEN 0 ELSE CHOOSE x \in S : \A y \in S : x >= y
Last(s) == s[Len(s)]
Prefix(j, n) == SubSeq(j, 1, n)

(* The ledger: what a journal says about the resource. *)

Chunks == {"first chunk", "last chunk"}
Data == {"write", "batch start", "batch end"}
None == <<0, 0>>

Deletion(j) == Max({p \in DOMAIN j : j[p].kind = "deletion"})
\* The positions of the current incarnation's records, and the same by offset + 1.
Live(j) == {p \in (Deletion(j) + 1)..Len(j) : j[p].kind # "trim"}
Log(j) == LET live == Live(j) IN SelectSeq([p \in DOMAIN j |-> p], LAMBDA p : p \in live)
Incarnation(j) == IF Live(j) = {} THEN 0 ELSE Log(j)[1]
Trimmed(j) == Max({j[p].before : p \in (Deletion(j) + 1)..Len(j)})
Untrimmed(j) == LET log == Log(j) IN {log[i] : i \in (Trimmed(j) + 1)..Len(log)}
IsKept(j) == \E p \in DOMAIN j : j[p].kind = "trim"
LastRecord(j) == IF Live(j) = {} THEN None ELSE j[Max(Live(j))].id
State(j) == IF Live(j) = {} THEN <<>> ELSE j[Max(Live(j))].truth
NextOffset == Cardinality(Live(journal))
At(offset) == journal[Log(journal)[offset + 1]]

\* `truth` is a history variable: the state after the record. `saved` is what a snapshot holds.
Add(j, kind, before, saved) ==
    LET id == <<generation, Len(j) + 1>>
    IN Append(j, [kind |-> kind, id |-> id, before |-> before, saved |-> saved,
                  truth |-> IF kind \in Data THEN Append(State(j), id) ELSE State(j)])

Room(n) == Len(journal) + n <= RecordsMax

(* What a reader is given. *)

FirstOffset ==
    LET log == Log(journal)
        stored == Max({i \in DOMAIN log : log[i] \in removed})
        trimmed == Trimmed(journal)
    IN IF stored <= trimmed THEN trimmed
       ELSE IF stored < Len(log) /\ At(stored).kind = "batch end" /\ ~(Broken = "a batch's remnant is hidden")
            THEN stored + 1 ELSE stored

\* The offsets of the complete snapshots that can be read. A holder may trim at any of them, at any time: at the previous
\* one by default, and at the newest on request or on a full disk.
Snapshots ==
    {offset \in FirstOffset..(NextOffset - 2) : At(offset).kind = "first chunk" /\ At(offset + 1).kind = "last chunk"}

\* Whether a reader without a state can build one.
IsRecoverable == FirstOffset = 0 \/ FirstOffset \in Snapshots

NoCursor == [next |-> 0, incarnation |-> 0, last |-> None, state |-> <<>>, buffer |-> <<>>, isLoading |-> FALSE]

Init ==
    /\ journal = <<>> /\ synced = 0 /\ generation = 1 /\ fence = 1
    /\ retention = [step |-> "idle", checkpoint |-> 0, doomed |-> {}, runs |-> 0, isProtected |-> FALSE]
    /\ removed = {} /\ cursor = NoCursor
    /\ holder = [step |-> "following", generation |-> 0, last |-> None, hasWritten |-> FALSE, hasLostMark |-> FALSE]
    /\ promised = {} /\ violation = "none"

(* The predecessor. It may stop for good after any step. *)

EndsWith(kind) == journal # <<>> /\ Last(journal).kind = kind

PredecessorAppends ==
    /\ fence = 1 /\ Room(1)
    /\ \/ journal' = Add(journal, "write", 0, <<>>)
       \/ Room(2) /\ journal' = Add(Add(journal, "batch start", 0, <<>>), "batch end", 0, <<>>)
       \/ NextOffset > 0 /\ journal' = Add(journal, "deletion", 0, <<>>)
       \/ ~IsKept(journal) /\ journal' = Add(journal, "trim", 0, <<>>)
       \/ ~EndsWith("first chunk") /\ journal' = Add(journal, "first chunk", 0, <<>>)
       \/ EndsWith("first chunk") /\ journal' = Add(journal, "last chunk", 0, State(journal))
       \/ \E offset \in Snapshots : offset > Trimmed(journal) /\ journal' = Add(journal, "trim", offset, <<>>)
    /\ UNCHANGED <<synced, generation, fence, retention, removed, cursor, holder, violation>>

(* The standby as a reader. *)

\* An id stands for a record's fingerprint. A restored journal may give its generation and position to another record.
IsLast(p) == IF Broken = "a reader compares the record itself" THEN p = cursor.last[2] ELSE journal[p].id = cursor.last

HistoryChanged ==
    \/ cursor.incarnation \notin {0, Incarnation(journal)} /\ ~(Broken = "a cursor names its incarnation")
    \/ /\ cursor.last # None /\ cursor.last[1] < generation /\ ~(Broken = "a cursor names its last record")
       /\ ~\E p \in DOMAIN journal \ (IF Broken = "retention leaves a summary" THEN removed ELSE {}) : IsLast(p)

HasLostNothing == \E p \in Live(journal) : journal[p].id = cursor.last

LacksOnlyChunks == \A offset \in cursor.next..(FirstOffset - 1) : At(offset).kind \in Chunks

\* Takes the record at an offset.
Receive(offset, isLoading) ==
    LET record == At(offset)
        moved == [cursor EXCEPT !.next = offset + 1, !.incarnation = Incarnation(journal), !.last = record.id]
        isHeld == record.kind = "batch start" /\ ~(Broken = "a reader waits for a batch's end")
    IN /\ cursor' = CASE isLoading /\ record.kind = "first chunk" /\ ~cursor.isLoading ->
                             [moved EXCEPT !.isLoading = TRUE, !.state = <<>>, !.buffer = <<>>]
                      [] cursor.isLoading /\ record.kind = "last chunk" ->
                             [moved EXCEPT !.isLoading = FALSE, !.state = record.saved]
                      [] cursor.isLoading /\ record.kind # "last chunk" -> NoCursor
                      [] ~isLoading /\ record.kind \in Chunks -> moved
                      [] ~isLoading /\ isHeld -> [moved EXCEPT !.buffer = <<record.id>>]
                      [] OTHER -> [moved EXCEPT !.state = Append(@ \o cursor.buffer, record.id), !.buffer = <<>>]
       /\ violation' = IF cursor' = NoCursor THEN (IF cursor.isLoading /\ offset = 1 THEN "refused" ELSE violation)
                       ELSE IF cursor'.isLoading \/ isHeld THEN violation
                       ELSE IF record.kind = "batch start" THEN "torn"
                       ELSE IF cursor'.state # record.truth THEN "incomplete" ELSE violation

\* After a typed error, the application starts again without a state.
Fetch ==
    LET first == FirstOffset
        isSnapshot == first < NextOffset /\ At(first).kind = "first chunk"
    IN /\ holder.step \in {"following", "opened", "catching up", "ended"}
       /\ IF HistoryChanged
          THEN cursor' = NoCursor /\ violation' = IF HasLostNothing THEN "refused" ELSE violation
          ELSE IF cursor.next < first /\ cursor.isLoading
          THEN cursor' = NoCursor /\ UNCHANGED violation
          ELSE IF cursor.next < first /\ first < NextOffset /\ LacksOnlyChunks
          THEN Receive(first, FALSE)
          ELSE IF cursor.next < first
          THEN \/ isSnapshot /\ Receive(first, TRUE)
               \/ Broken = "missing history is refused" /\ first < NextOffset /\ Receive(first, FALSE)
          ELSE /\ cursor.next < NextOffset
               /\ Receive(cursor.next, \/ cursor.isLoading
                                       \/ Broken = "offset 0 is never loaded" /\ cursor.next = 0 /\ isSnapshot)
       /\ UNCHANGED <<journal, synced, generation, fence, retention, removed, holder>>

\* A standby without the records before a snapshot may load it: the newest one, or an older one if that is faulty.
Load ==
    /\ holder.step \in {"following", "opened", "catching up", "ended"}
    /\ ~HistoryChanged /\ ~cursor.isLoading /\ (cursor = NoCursor \/ cursor.next < FirstOffset)
    /\ \E offset \in Snapshots \ {0} : Receive(offset, TRUE)
    /\ UNCHANGED <<journal, synced, generation, fence, retention, removed, holder>>

(* The standby as a writer. *)

IsConnected == holder.generation = generation

Open ==
    /\ holder.step = "following"
    /\ fence' = IF Broken = "the fence rises before the catch-up" THEN fence ELSE 2
    /\ holder' = [holder EXCEPT !.step = "opened"]
    /\ UNCHANGED <<journal, cursor>>

Marked(j) == IF IsKept(j) THEN j ELSE Add(j, "trim", 0, <<>>)

Mark ==
    /\ holder.step = "opened" /\ Len(Marked(journal)) <= RecordsMax
    /\ journal' = IF Broken = "a take-over marks the resource" THEN journal ELSE Marked(journal)
    /\ holder' = [holder EXCEPT !.step = "catching up", !.generation = generation, !.last = LastRecord(journal)]
    /\ UNCHANGED <<fence, cursor>>

\* The standby may have read records that retention removed before the mark. Then it saves them at once.
CatchUp ==
    /\ holder.step = "catching up" /\ IsConnected /\ ~cursor.isLoading
    /\ IsKept(journal) => retention.isProtected \/ Broken = "a catch-up waits for the index"
    /\ IF Broken = "a take-over compares records, not offsets"
       THEN cursor.next = NextOffset
       ELSE cursor.last = holder.last
    /\ fence' = 2
    /\ holder' = [holder EXCEPT !.step = IF IsRecoverable \/ Broken = "a take-over saves what is gone"
                                         THEN "leading" ELSE "must save"]
    /\ UNCHANGED <<journal, cursor>>

HolderAppends(kind, before, step) ==
    /\ IsConnected /\ Room(1)
    /\ journal' = Add(journal, kind, before, IF kind = "last chunk" THEN cursor.state ELSE <<>>)
    /\ holder' = [holder EXCEPT !.step = step, !.last = LastRecord(journal'), !.hasWritten = @ \/ kind # "trim"]
    /\ cursor' = IF kind = "write" THEN [cursor EXCEPT !.state = Append(@, Last(journal').id)] ELSE cursor
    /\ UNCHANGED fence

Lead ==
    \/ holder.step = "leading" /\ HolderAppends("write", 0, "leading")
    \/ holder.step \in {"leading", "must save"} /\ HolderAppends("first chunk", 0, "saving")
    \/ holder.step = "saving" /\ HolderAppends("last chunk", 0, IF IsRecoverable THEN "leading" ELSE "saved")
    \/ /\ holder.step = "leading"
       /\ \E offset \in Snapshots : offset > Trimmed(journal) /\ HolderAppends("trim", offset, "leading")
    \/ holder.step = "saved" /\ HolderAppends("trim", NextOffset - 2, "leading")
    \/ /\ holder.step = "saving" /\ Broken = "the trim follows the last chunk"
       /\ HolderAppends("trim", NextOffset - 1, "leading")

\* After power loss. Sequences show the loss of the holder's own writes, but not of its mark or of earlier records.
Reopen ==
    /\ holder.step \notin {"following", "opened", "ended"} /\ ~IsConnected
    /\ IF LastRecord(journal) # holder.last /\ (holder.hasWritten \/ ~(Broken = "a reopen compares the last record"))
       THEN /\ holder' = [holder EXCEPT !.step = "ended"]
            /\ cursor' = NoCursor /\ UNCHANGED journal
       ELSE /\ Len(Marked(journal)) <= RecordsMax
            /\ journal' = IF Broken = "a reopen marks again" THEN journal ELSE Marked(journal)
            /\ holder' = [holder EXCEPT !.generation = generation, !.hasLostMark = @ \/ ~IsKept(journal)]
            /\ UNCHANGED cursor
    /\ UNCHANGED fence

Hold ==
    /\ Open \/ Mark \/ CatchUp \/ Lead \/ Reopen
    /\ UNCHANGED <<synced, generation, retention, removed, violation>>

(* Retention removes what a checkpoint, however old, says is dead. *)

Dead(checkpoint, isKept) ==
    LET j == Prefix(journal, checkpoint)
        trims == IF Broken = "only synced trims and deletions count" THEN journal ELSE j
        survivors == {Max(Live(j))} \cup IF isKept THEN Untrimmed(trims) ELSE {}
    IN {p \in 1..checkpoint : j[p].kind \in Data \cup Chunks} \ survivors

Idle == [retention EXCEPT !.step = "idle", !.checkpoint = 0, !.doomed = {}]

Prepare(checkpoint) ==
    /\ retention.step = "idle" /\ retention.runs < RetentionsMax
    /\ journal[checkpoint].kind # "batch start"
    /\ LET doomed == Dead(checkpoint, IsKept(Prefix(journal, checkpoint))) \ removed
       IN /\ doomed # {}
          /\ retention' = [retention EXCEPT !.step = "prepared", !.checkpoint = checkpoint, !.doomed = doomed,
                                            !.runs = @ + 1]
    /\ synced' = Max({synced, checkpoint})
    /\ UNCHANGED removed

LookForMarks ==
    /\ retention.step = "prepared"
    /\ LET seen == CASE Broken = "retention looks for marks" -> Prefix(journal, retention.checkpoint)
                     [] Broken = "unsynced marks count" -> Prefix(journal, synced)
                     [] OTHER -> journal
       IN retention' = [retention EXCEPT !.step = "looked", !.doomed = @ \cap Dead(retention.checkpoint, IsKept(seen))]
    /\ UNCHANGED <<synced, removed>>

Commit ==
    /\ retention.step = "looked"
    /\ removed' = removed \cup retention.doomed
    /\ retention' = Idle
    /\ UNCHANGED synced

\* The index meets the mark, and makes a commit that is under way fail. Linearizable fetches wait for this.
Protect ==
    /\ IsKept(journal) /\ ~retention.isProtected
    /\ retention' = [retention EXCEPT !.isProtected = TRUE,
                                      !.step = IF @ = "looked" /\ ~(Broken = "a mark stops a commit")
                                               THEN "prepared" ELSE @]
    /\ UNCHANGED <<synced, removed>>

Retain ==
    /\ (\E checkpoint \in DOMAIN journal : Prepare(checkpoint)) \/ LookForMarks \/ Commit \/ Protect
    /\ UNCHANGED <<journal, generation, fence, cursor, holder, violation>>

\* Any part of the unsynced tail survives. Recovery syncs it.
PowerLoss ==
    /\ generation <= CrashesMax /\ generation' = generation + 1
    /\ \E n \in synced..Len(journal) :
           /\ (n > 0 /\ journal[n].kind = "batch start") => Broken = "recovery removes a torn batch"
           /\ journal' = Prefix(journal, n) /\ synced' = n
    /\ retention' = [Idle EXCEPT !.isProtected = FALSE]
    /\ UNCHANGED <<fence, removed, cursor, holder, violation>>

\* What a linearizable fetch shows of a kept resource.
Readable ==
    LET log == Log(journal) IN IF retention.isProtected THEN {log[i] : i \in (FirstOffset + 1)..Len(log)} ELSE {}

Next ==
    /\ PredecessorAppends \/ Fetch \/ Load \/ Hold \/ Retain \/ PowerLoss
    /\ promised' = IF IsKept(journal') THEN (promised \cap DOMAIN journal') \cup Readable' ELSE {}

Spec == Init /\ [][Next]_vars

IsLeading == holder.step = "leading" /\ IsConnected

\* S7: a reader's state has every record of one history, and a whole history is not refused.
CompleteOrRefused == violation \notin {"incomplete", "refused"}

\* S8: the new holder's state has every record, and only those.
TakeOverIsComplete == IsLeading => cursor.state = State(journal)

\* S9: no reader applies a part of a batch, the journal holds none, and history does not start inside one.
BatchesAreAtomic ==
    /\ violation # "torn"
    /\ \A p \in DOMAIN journal : journal[p].kind = "batch start" =>
           p < Len(journal) /\ journal[p + 1].kind = "batch end"
    /\ LET first == FirstOffset IN first < NextOffset => At(first).kind # "batch end"

\* A kept resource never loses an untrimmed record that could be read.
KeptRecordsStay == promised \cap removed \cap Untrimmed(journal) = {}

\* Whoever takes over next can rebuild the holder's state. Until a lost mark is repeated, retention may remove
\* records from before the take-over.
SuccessorCanRecover == IsLeading => IsKept(journal) /\ (IsRecoverable \/ holder.hasLostMark)
=============================================================================
