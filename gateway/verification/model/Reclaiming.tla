----------------------------- MODULE Reclaiming -----------------------------
(***************************************************************************)
(* A fence table that is smaller than the set of names. The gateway forgets *)
(* fences without a record, and keeps one number for all of them: the       *)
(* highest token that it has reclaimed. Any token may arrive for any name   *)
(* at any time, which covers every pause and every replayed ticket.         *)
(* A name that is marked as kept stays, until it is deleted.                *)
(*                                                                         *)
(* `Broken` names a rule to leave out, to show that it is needed.           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Names, TokensMax, Capacity, CrashesMax, Broken

Tokens == 1..TokensMax
Absent == 0

VARIABLES
    fence,      \* by name: its token, or Absent
    reclaimed,  \* the highest reclaimed token
    logged,     \* the fence log's entries that are not synced
    disk,       \* fence and reclaimed, as far as they are synced
    value,      \* by name: "none", "record", or "deleting" while a deletion is not durable
    writer,     \* by name: the token that may write, or 0
    told,       \* by name: the highest token whose open was acknowledged
    written,    \* the names and tokens whose first sequence was accepted
    marked,     \* the names that the table knows as marked since their last deletion
    promised,   \* the names whose holder has marked them, and not deleted them since
    crashes,
    violation

marks == <<marked, promised>>
vars == <<fence, reclaimed, logged, disk, value, writer, told, written, marks, crashes, violation>>

Max(a, b) == IF a > b THEN a ELSE b
Everywhere(x) == [n \in Names |-> x]

Apply(state, entry) ==
    IF entry.isReclaim
    THEN [fence |-> [state.fence EXCEPT ![entry.name] = Absent],
          reclaimed |-> IF Broken = "durable minimum" THEN state.reclaimed ELSE Max(state.reclaimed, entry.token)]
    ELSE [state EXCEPT !.fence[entry.name] = entry.token]

Init ==
    /\ fence = Everywhere(Absent) /\ reclaimed = 0
    /\ logged = <<>> /\ disk = [fence |-> Everywhere(Absent), reclaimed |-> 0]
    /\ value = Everywhere("none") /\ writer = Everywhere(0) /\ told = Everywhere(0)
    /\ written = {} /\ marked = {} /\ promised = {} /\ crashes = 0 /\ violation = "none"

Raise(n, t) ==
    /\ IF fence[n] # Absent THEN t > fence[n]
       ELSE /\ Cardinality({m \in Names : fence[m] # Absent}) < Capacity
            /\ \/ t > reclaimed
               \/ Broken = "minimum for absent names"
               \/ Broken = "minimum is exclusive" /\ t = reclaimed
    /\ Len(logged) < 2
    /\ fence' = [fence EXCEPT ![n] = t]
    /\ writer' = [writer EXCEPT ![n] = 0]
    /\ logged' = Append(logged, [isReclaim |-> FALSE, name |-> n, token |-> t])
    /\ UNCHANGED <<reclaimed, disk, value, told, written, marks, crashes, violation>>

\* Acknowledges an open, or a reopen with the same token, once the fence log is synced.
Acknowledge(n) ==
    /\ fence[n] # Absent /\ writer[n] = 0 /\ logged = <<>>
    /\ violation' = IF fence[n] < told[n] THEN "stale" ELSE violation
    /\ told' = [told EXCEPT ![n] = Max(@, fence[n])]
    /\ writer' = [writer EXCEPT ![n] = fence[n]]
    /\ UNCHANGED <<fence, reclaimed, logged, disk, value, written, marks, crashes>>

\* A token writes one record. The table knows its sequence for as long as it has the record or its deletion.
Write(n) ==
    /\ writer[n] # 0 /\ <<n, writer[n], "known">> \notin written
    /\ violation' = IF <<n, writer[n], "accepted">> \in written THEN "repeated" ELSE violation
    /\ written' = written \cup {<<n, writer[n], "accepted">>, <<n, writer[n], "known">>}
    /\ value' = [value EXCEPT ![n] = "record"]
    /\ UNCHANGED <<fence, reclaimed, logged, disk, writer, told, marks, crashes>>

\* A trim, which needs no record. Like a write, it is durable when it is acknowledged.
Mark(n) ==
    /\ writer[n] # 0 /\ value[n] # "deleting"
    /\ marked' = marked \cup {n} /\ promised' = promised \cup {n}
    /\ UNCHANGED <<fence, reclaimed, logged, disk, value, writer, told, written, crashes, violation>>

Delete(n) ==
    /\ writer[n] # 0 /\ (value[n] = "record" \/ n \in promised)
    /\ value' = [value EXCEPT ![n] = "deleting"]
    /\ marked' = IF Broken = "a deletion frees a marked name" THEN marked ELSE marked \ {n}
    /\ promised' = promised \ {n}
    /\ UNCHANGED <<fence, reclaimed, logged, disk, writer, told, written, crashes, violation>>

SyncDeletion(n) ==
    /\ value[n] = "deleting"
    /\ value' = [value EXCEPT ![n] = "none"]
    /\ UNCHANGED <<fence, reclaimed, logged, disk, writer, told, written, marks, crashes, violation>>

Close(n) ==
    /\ writer[n] # 0
    /\ writer' = [writer EXCEPT ![n] = 0]
    /\ UNCHANGED <<fence, reclaimed, logged, disk, value, told, written, marks, crashes, violation>>

Reclaim(n) ==
    /\ fence[n] # Absent /\ Len(logged) < 2
    /\ writer[n] = 0 \/ Broken = "unused fences only"
    /\ n \notin marked \/ Broken = "unmarked fences only"
    /\ \/ value[n] = "none"
       \/ Broken = "fences without a record only"
       \/ Broken = "durable deletions only" /\ value[n] = "deleting"
    /\ fence' = [fence EXCEPT ![n] = Absent]
    /\ reclaimed' = IF Broken = "minimum never falls" THEN fence[n] ELSE Max(reclaimed, fence[n])
    /\ logged' = Append(logged, [isReclaim |-> TRUE, name |-> n, token |-> fence[n]])
    /\ written' = {w \in written : w[1] # n \/ w[3] = "accepted"}
    /\ marked' = marked \ {n}
    /\ UNCHANGED <<disk, value, writer, told, promised, crashes, violation>>

SyncEntry ==
    /\ logged # <<>>
    /\ disk' = Apply(disk, Head(logged))
    /\ logged' = Tail(logged)
    /\ UNCHANGED <<fence, reclaimed, value, writer, told, written, marks, crashes, violation>>

\* Power loss. A fence that comes back has its sequence again, because the journal has its records.
Crash ==
    /\ crashes < CrashesMax /\ crashes' = crashes + 1
    /\ fence' = disk.fence /\ reclaimed' = disk.reclaimed /\ logged' = <<>>
    /\ value' = [n \in Names |-> IF value[n] = "deleting" THEN "record" ELSE value[n]]
    /\ writer' = Everywhere(0)
    /\ written' = written \cup {<<w[1], w[2], "known">> : w \in {x \in written : disk.fence[x[1]] = x[2]}}
    /\ marked' = IF Broken = "recovery restores marks" THEN {} ELSE marked
    /\ UNCHANGED <<disk, told, promised, violation>>

Next ==
    \/ \E n \in Names : \/ \E t \in Tokens : Raise(n, t)
                        \/ Acknowledge(n) \/ Write(n) \/ Mark(n) \/ Delete(n) \/ SyncDeletion(n)
                        \/ Close(n) \/ Reclaim(n)
    \/ SyncEntry
    \/ Crash

Spec == Init /\ [][Next]_vars

\* S3: no token opens a name after a higher one has.
NoStaleToken == violation # "stale"

\* S4: no sequence is accepted twice.
NoRepeat == violation # "repeated"

\* S5: a record is found until its deletion is durable.
RecordsKept == \A n \in Names : value[n] # "none" => fence[n] # Absent

\* The mark is stored with the fence, so a marked name stays in the table.
MarksKept == \A n \in promised : fence[n] # Absent

\* A mark holds a place in the table only until the name is deleted.
DeletedNamesAreFree == marked \subseteq promised

\* An open writer keeps its fence.
HoldersUndisturbed == \A n \in Names : writer[n] # 0 => fence[n] = writer[n]
=============================================================================
