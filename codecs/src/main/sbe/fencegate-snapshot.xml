<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.fencegate.codecs.snapshot"
                   id="5103"
                   version="2"
                   semanticVersion="0.1"
                   description="What a snapshot of the sequencer keeps"
                   byteOrder="littleEndian">
    <!--
      A snapshot is SnapshotBegin, SnapshotCharter, SnapshotKeys, SnapshotClock, SnapshotTokens, SnapshotEvents, the
      SnapshotLimits (none where they never changed), the SnapshotAccesses of who may do what (the count of changes, then each rule; none where there are no rules), each
      SnapshotClient with its
      SnapshotEndeds and SnapshotAnswers, each SnapshotLease with its SnapshotWaits, the SnapshotWatches, the
      SnapshotRoutes, SnapshotFeatures, the SnapshotClientLabels and SnapshotSessionLabels, SnapshotEnd:
      whole, or worth nothing. A SnapshotAccess before a client or a
      watch names whose it is, where it is somebody's. Each record fits one fragment. Times are milliseconds of log time unless said otherwise.
      A new field goes to the end of its block with sinceVersion; nothing is ever reused or reordered.
    -->
    <types>
        <composite name="messageHeader" description="Template identifier and length of the message root">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="nameEncoding" description="A resource's name: UTF-8, 1 to 128 bytes">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
        </composite>
        <type name="limitValues" primitiveType="int64" length="8" description="Each io.fencegate.core.grant.LeaseLimit at its code less 1"/>
        <type name="leaseVerdictCode" primitiveType="uint8" description="io.fencegate.core.grant.LeaseVerdict by its code"/>
        <type name="leaseEndCode" primitiveType="uint8" description="io.fencegate.core.grant.LeaseEnd by its code"/>
        <type name="commandKindCode" primitiveType="uint8" description="io.fencegate.core.lease.command.CommandKind by its code"/>
    </types>

    <sbe:message name="SnapshotBegin" id="1" description="The first record: of what this is a snapshot">
        <field name="logPosition" id="1" type="int64" description="Position in the cluster's log up to which it tells"/>
        <field name="timerId" id="2" type="int64" description="Last id of the tick timer"/>
        <field name="timerIsRunning" id="3" type="uint8" description="1 if the tick timer is scheduled, else 0"/>
    </sbe:message>

    <sbe:message name="SnapshotClock" id="2" description="The log clock">
        <field name="leadershipTermId" id="1" type="int64" description="Term of the last timestamp, -1 before the first"/>
        <field name="timestampMs" id="2" type="int64" description="Last timestamp, in milliseconds of the leader's clock"/>
        <field name="logTimeMs" id="3" type="int64" description="Log time"/>
    </sbe:message>

    <sbe:message name="SnapshotTokens" id="3" description="The sequence of tokens">
        <field name="termOffset" id="1" type="int64" description="Added to the leadership term"/>
        <field name="leadershipTermId" id="2" type="int64" description="Current term, -1 before the first"/>
        <field name="serial" id="3" type="int64" description="Serial of the last token issued in this term, 0 if none"/>
    </sbe:message>

    <sbe:message name="SnapshotClient" id="4" description="A client that is remembered">
        <field name="clientId" id="1" type="int64" description="Its identity"/>
        <field name="forgottenHighest" id="2" type="int64" description="Requests up to this one are not run again"/>
        <field name="idleSinceMs" id="3" type="int64" description="Since when it neither holds nor waits"/>
        <field name="isBusy" id="4" type="uint8" description="1 if it holds a lease or waits, else 0"/>
    </sbe:message>

    <sbe:message name="SnapshotAnswer" id="5" description="A request of the client before, with its last answer">
        <field name="requestId" id="1" type="int64" description="Of the command"/>
        <field name="token" id="2" type="int64" description="Of the command"/>
        <field name="ttlMs" id="3" type="int64" description="Of the command"/>
        <field name="waitMs" id="4" type="int64" description="Of the command"/>
        <field name="answerToken" id="5" type="int64" description="In the answer; where that tells a floor, the term offset"/>
        <field name="answerTtlMs" id="6" type="int64" description="In the answer"/>
        <field name="deadlineMs" id="7" type="int64" description="Until when what the answer tells of lasts"/>
        <field name="waitRequestId" id="8" type="int64" description="Of the command"/>
        <field name="answerHolder" id="9" type="int64" description="In the answer"/>
        <field name="provenClientId" id="10" type="int64" description="Of the command"/>
        <field name="proof" id="11" type="int64" description="Of the command"/>
        <field name="kind" id="12" type="commandKindCode" description="What was asked"/>
        <field name="verdict" id="13" type="leaseVerdictCode" description="What was answered"/>
        <field name="end" id="14" type="leaseEndCode" description="In the answer"/>
        <data name="resource" id="15" type="nameEncoding" description="Name of the resource; empty where the command has none"/>
    </sbe:message>

    <sbe:message name="SnapshotLease" id="6" description="A live lease">
        <field name="holder" id="1" type="int64" description="clientId of the holder"/>
        <field name="token" id="2" type="int64" description="Of the lease"/>
        <field name="ttlMs" id="3" type="int64" description="Its time to live"/>
        <field name="deadlineMs" id="4" type="int64" description="When it ends"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="SnapshotWait" id="7" description="A wait for the lease before">
        <field name="clientId" id="1" type="int64" description="That waits"/>
        <field name="requestId" id="2" type="int64" description="Of its acquire"/>
        <field name="ttlMs" id="3" type="int64" description="Of its acquire"/>
        <field name="waitMs" id="4" type="int64" description="Of its acquire"/>
        <field name="deadlineMs" id="5" type="int64" description="When the wait ends"/>
        <field name="order" id="6" type="int64" description="Of this wait among all, rising as they came"/>
        <data name="resource" id="7" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="SnapshotRoute" id="8" description="Through which session a client is reached">
        <field name="clientId" id="1" type="int64" description="The client"/>
        <field name="sessionId" id="2" type="int64" description="Its latest cluster session"/>
    </sbe:message>

    <sbe:message name="SnapshotEnd" id="9" description="The last record: without it the snapshot is worth nothing">
        <field name="records" id="1" type="int64" description="Records before this one"/>
        <field name="clients" id="2" type="int64" description="SnapshotClients among them"/>
        <field name="answers" id="3" type="int64" description="SnapshotAnswers among them"/>
        <field name="leases" id="4" type="int64" description="SnapshotLeases among them"/>
        <field name="waits" id="5" type="int64" description="SnapshotWaits among them"/>
        <field name="routes" id="6" type="int64" description="SnapshotRoutes among them"/>
        <field name="ended" id="7" type="int64" description="SnapshotEndeds among them"/>
        <field name="watches" id="8" type="int64" description="SnapshotWatches among them"/>
        <field name="crc" id="9" type="uint32" description="CRC32C over all bytes of the records before"/>
    </sbe:message>

    <sbe:message name="SnapshotEvents" id="10" description="The counts of events">
        <field name="revision" id="1" type="int64" description="Lease events so far"/>
        <field name="watchNumberLast" id="2" type="int64" description="Number of the watch that was asked for last, 0 if there was none"/>
    </sbe:message>

    <sbe:message name="SnapshotEnded" id="11" description="How a lease of the client before ended, the oldest first">
        <field name="token" id="1" type="int64" description="Of the lease"/>
        <field name="end" id="2" type="leaseEndCode" description="How it ended"/>
    </sbe:message>

    <sbe:message name="SnapshotWatch" id="12" description="A watch">
        <field name="number" id="1" type="int64" description="Of this watch among all, rising as they came"/>
        <field name="clientId" id="2" type="int64" description="That watches"/>
        <field name="requestId" id="3" type="int64" description="Of its command"/>
        <field name="sessionId" id="4" type="int64" description="Cluster session to which it is bound"/>
        <data name="prefix" id="5" type="nameEncoding" description="Beginning of the names that it watches; may be empty"/>
    </sbe:message>

    <sbe:message name="SnapshotKeys" id="20" description="The live keys of the seals, by their fingerprints">
        <field name="revision" id="1" type="int64" description="Count of the changes"/>
        <field name="newest" id="2" type="int64" description="Fingerprint of the key that seals; 0 where none is live"/>
        <field name="older" id="3" type="int64" description="Fingerprint of the other one; 0 where less than two are live"/>
        <field name="retirementPosition" id="4" type="int64" description="Of the latest retirement in the cluster's log, 0 if none"/>
        <field name="lastClientId" id="5" type="int64" description="Of the latest change by a command"/>
        <field name="lastRequestId" id="6" type="int64" description="Of the latest change by a command"/>
        <field name="lastFingerprint" id="7" type="int64" description="Of the latest change by a command"/>
        <field name="lastRevision" id="8" type="int64" description="Of the latest change by a command"/>
        <field name="live" id="9" type="uint8" description="Live keys: 0 to 2"/>
        <field name="lastAction" id="10" type="uint8" description="Of the latest change by a command: 1 add, 2 retire, 0 there was none"/>
    </sbe:message>

    <sbe:message name="SnapshotCharter" id="22" description="Whether the log has said by what it decides">
        <field name="digest" id="1" type="int64" description="62 bits that name the first limits, members and rules"/>
        <field name="isFounded" id="2" type="uint8" description="1 if commands are decided, 0 if they are refused still"/>
    </sbe:message>

    <sbe:message name="SnapshotFeatures" id="24" description="Left out at level 1, so that the first release reads the snapshot">
        <field name="level" id="1" type="int32" description="The cluster's feature level"/>
    </sbe:message>

    <sbe:message name="SnapshotClientLabel" id="25" description="The label of a SnapshotClient; from feature level 3">
        <field name="clientId" id="1" type="int64" description="The client"/>
        <data name="label" id="2" type="nameEncoding" description="Its label"/>
    </sbe:message>

    <sbe:message name="SnapshotSessionLabel" id="26" description="The last Identify of a session; from feature level 3">
        <field name="sessionId" id="1" type="int64" description="The cluster session"/>
        <field name="clientId" id="2" type="int64" description="The client that the label names"/>
        <data name="label" id="3" type="nameEncoding" description="May be empty"/>
    </sbe:message>

    <sbe:message name="SnapshotLimits" id="23" description="The limits of the lease table, where they were changed">
        <field name="revision" id="1" type="int64" description="Count of the changes"/>
        <field name="lastClientId" id="2" type="int64" description="Of the latest change"/>
        <field name="lastRequestId" id="3" type="int64" description="Of the latest change"/>
        <field name="values" id="4" type="limitValues" description="All limits, as they are now"/>
    </sbe:message>

    <sbe:message name="SnapshotAccess" id="21" description="Who may do what, or whose the client or watch in the next record is">
        <field name="revision" id="1" type="int64" description="Of the changes (kind 1): how often the rules changed, else 0"/>
        <field name="clientId" id="2" type="int64" description="Of the changes: client of the last one, else 0"/>
        <field name="requestId" id="3" type="int64" description="Of the changes: number of the last one, else 0"/>
        <field name="revisionExpected" id="4" type="int64" description="Of the changes: in the last one, else 0"/>
        <field name="kind" id="5" type="uint8" description="1 the changes, 2 a rule, 3 whose the next record is"/>
        <field name="allowed" id="6" type="uint8" description="Of the changes: 1 if the last one gave rights, else 0"/>
        <field name="rights" id="7" type="uint8" description="Of the last change or the rule: a sum of bits"/>
        <data name="principal" id="8" type="nameEncoding" description="Of the last change, the rule, or the next record"/>
        <data name="prefix" id="9" type="nameEncoding" description="Of the last change or the rule; may be empty"/>
    </sbe:message>
</sbe:messageSchema>
