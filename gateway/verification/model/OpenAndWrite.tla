---------------------------- MODULE OpenAndWrite ----------------------------
(***************************************************************************)
(* Fencing, with the request that raises a fence and appends the first     *)
(* record in one step, before the fence log is synced. A token ceiling     *)
(* needs no new action: below it, the request is RaiseFence, AnswerOpen    *)
(* and Write in a row.                                                     *)
(***************************************************************************)
EXTENDS CheckFencing

(* The session owns the resource afterwards, and no open is left to decide. *)
OpenAndWrite(f) ==
    /\ \/ f.token > fence.token
       \/ f = fence /\ Broken = "only the open that raises the fence writes"
    /\ Durability = "disk" \/ Broken = "no record is visible before its fence is durable"
    /\ fence' = f
    /\ journal' = journal \o <<FenceRaised(f),
        [kind |-> "Accepted", token |-> f.token, client |-> f.client, sequence |-> 1, after |-> toldFence]>>
    /\ owner' = f.client
    /\ opening' = FALSE
    /\ proofs' = proofs \union {f}
    /\ UNCHANGED <<sequencerVars, crashes, fenceLog, synced, told, toldFence>>

(* Whoever sees a record, its writer or a reader, may rely on its fence.   *)
ShowRecord(i) ==
    /\ IsWrite(journal[i])
    /\ journal[i].token > toldFence
    /\ toldFence' = journal[i].token
    /\ Told(Durable)
    /\ UNCHANGED <<sequencerVars, fence, owner, opening, crashes, diskVars, proofs>>

ExtendedNext ==
    \/ Next
    \/ \E i \in 1..Len(grants) : OpenAndWrite(Fence(grants[i].token, grants[i].client))
    \/ \E i \in 1..Durable : ShowRecord(i)

ExtendedSpec == Init /\ [][ExtendedNext]_vars

=============================================================================
