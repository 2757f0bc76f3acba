<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.fencegate.codecs.wire"
                   id="5101"
                   version="1"
                   semanticVersion="0.1"
                   description="What clients, gateways and the sequencer say to one another"
                   byteOrder="littleEndian">
    <!--
      Rules of this schema:
      - 8-byte fields come first, then 4-byte, then smaller ones, so that every field is aligned on its own size
        when a message starts on an 8-byte boundary (the header is 8 bytes).
      - A write's fixed part (header, block, length of the payload) is 36 bytes: with Aeron's 32-byte frame header it
        ends 4 bytes into the second cache line, and by itself it fits one.
      - A new field goes to the end of its block with sinceVersion; nothing is ever reused or reordered.
      - Template ids: 1-19 client to gateway, 20-39 gateway to client, 40-59 client to sequencer, 60-99 sequencer to client,
        100-119 between a client and either server.
    -->
    <types>
        <composite name="messageHeader" description="Template identifier and length of the message root">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="groupSizeEncoding" description="Repeating group dimensions">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <composite name="nameEncoding" description="A resource's name: UTF-8, 1 to 128 bytes">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
        </composite>
        <composite name="payloadEncoding" description="A record's payload: opaque bytes">
            <type name="length" primitiveType="uint32" maxValue="1073741824"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <composite name="loginEncoding" description="A part of a login, as io.fencegate.core.login encodes it">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <type name="verdictCode" primitiveType="uint8" description="io.fencegate.core.grant.Verdict by its code"/>
        <type name="leaseVerdictCode" primitiveType="uint8" description="io.fencegate.core.grant.LeaseVerdict by its code"/>
        <type name="leaseEndCode" primitiveType="uint8" description="0 unknown, 1 expired, 2 released, 3 revoked"/>
        <type name="keyActionCode" primitiveType="uint8" description="1 add, 2 retire"/>
        <type name="eventKindCode" primitiveType="uint8" description="1 granted, 2 renewed, 3 released, 4 expired, 5 revoked"/>
        <type name="rightsBits" primitiveType="uint8" description="Sum of io.fencegate.core.access.Right by their bits: 1 acquire, 2 revoke, 4 watch, 8 operate"/>
        <type name="limitValues" primitiveType="int64" length="8" description="Each io.fencegate.core.grant.LeaseLimit at its code less 1: leases, waitersPerResource, waiters, clients, watches, answersPerClient, answersKeptMs, watchesPerSession"/>
    </types>

    <!-- client to gateway -->

    <sbe:message name="Hello" id="1" description="The first message of a session: who calls">
        <field name="correlationId" id="1" type="int64" description="Returned in the Welcome"/>
        <field name="clientId" id="2" type="int64" description="64 random bits of this client process"/>
        <field name="protocolVersion" id="3" type="int32" description="Version of this schema that the client speaks"/>
    </sbe:message>

    <sbe:message name="Open" id="2" description="Raises the fence of a resource to a grant's token, before the first write">
        <field name="correlationId" id="1" type="int64" description="Returned in the answer"/>
        <field name="token" id="2" type="int64" description="Token of the grant, positive"/>
        <field name="clientId" id="3" type="int64" description="Client to which the grant was given"/>
        <field name="seal" id="4" type="int64" description="Seal of the grant; 0 where the sequencer has no key"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Write" id="3" description="A fenced write of one record">
        <field name="token" id="1" type="int64" description="Token under which the resource was opened"/>
        <field name="sequence" id="2" type="int64" description="The holder's count of writes under this token, from 1"/>
        <field name="handle" id="3" type="int32" description="The gateway's number of the resource"/>
        <field name="payloadCrc" id="4" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="5" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="Read" id="4" description="Asks for the last accepted record of a resource">
        <field name="correlationId" id="1" type="int64" description="Returned in the answer"/>
        <data name="resource" id="2" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="KeepAlive" id="5" description="Sent by a client that has nothing else to say, so that its session lives">
        <field name="clientId" id="1" type="int64" description="The client that lives"/>
    </sbe:message>

    <sbe:message name="Goodbye" id="6" description="Ends a session in good order">
        <field name="clientId" id="1" type="int64" description="The client that leaves"/>
    </sbe:message>

    <sbe:message name="Replay" id="7" description="Asks for the accepted records of a resource, in their order; the only request of a connection of its own">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="position" id="2" type="int64" description="Records from this position on; 0: from the oldest one that is kept; the highest int64, with following 2: from the record that a Read would return"/>
        <field name="token" id="3" type="int64" description="Records of this token and later ones; 0: of any"/>
        <field name="sequence" id="4" type="int64" description="Of that token, records from this sequence on"/>
        <field name="following" id="5" type="uint8" description="0: ends with the last record accepted by now; 1: goes on with what is accepted later; 2: the same, with ReplayProgress messages"/>
        <data name="resource" id="6" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Login" id="8" description="Begins a login; only where clients must log in, before anything else or behind a LOGIN_REQUIRED">
        <data name="hello" id="1" type="loginEncoding" description="LoginHello: who it is, and a nonce"/>
    </sbe:message>

    <sbe:message name="LoginProof" id="9" description="Answers a LoginChallenge">
        <data name="proof" id="1" type="loginEncoding" description="What shows that the client knows its secret"/>
    </sbe:message>

    <sbe:message name="ReadByHandle" id="10" description="Asks for the last accepted record of a resource whose handle an Opened told">
        <field name="correlationId" id="1" type="int64" description="Returned in the answer"/>
        <field name="handle" id="2" type="int32" description="The gateway's number of the resource"/>
    </sbe:message>

    <sbe:message name="Close" id="11" description="The session no longer uses a resource, whose fence may then be reclaimed; has no response">
        <field name="token" id="1" type="int64" description="With which the session opened it"/>
        <field name="handle" id="2" type="int32" description="The gateway's number of the resource"/>
    </sbe:message>

    <sbe:message name="PendingWrite" id="12" description="Describes the write that waits for the Open that follows, for the journal's record of a refusal; has no response">
        <field name="token" id="1" type="int64" description="Of that Open"/>
        <field name="sequence" id="2" type="int64" description="Of the write"/>
        <field name="payloadLength" id="3" type="int32" description="In bytes"/>
        <field name="payloadCrc" id="4" type="uint32" description="CRC32C of the payload"/>
    </sbe:message>

    <sbe:message name="Pin" id="13" description="Keeps the fence with this token from being reclaimed until the session ends, without opening it; has no response">
        <field name="token" id="1" type="int64" description="Of the fence; only a session's first Pin counts"/>
    </sbe:message>

    <!-- gateway to client -->

    <sbe:message name="Welcome" id="20" description="Answers a Hello that was accepted">
        <field name="correlationId" id="1" type="int64" description="Of the Hello"/>
        <field name="session" id="2" type="int64" description="Number of this session, never reused by this journal's generation"/>
        <field name="journalId" id="3" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="4" type="int64" description="Run of the gateway as the journal's writer"/>
        <field name="payloadLengthMax" id="5" type="int32" description="Longest payload accepted, in bytes"/>
        <field name="answersPendingMax" id="6" type="int32" description="Requests that this session may have unanswered"/>
        <field name="protocolVersion" id="7" type="int32" description="Version of this schema that the gateway speaks"/>
    </sbe:message>

    <sbe:message name="Opened" id="21" description="The fence stands and is on disk: the state that nobody else can change any more">
        <field name="correlationId" id="1" type="int64" description="Of the Open"/>
        <field name="token" id="2" type="int64" description="The token that is now the fence"/>
        <field name="sequenceLast" id="3" type="int64" description="Last accepted sequence under this token, 0 if none"/>
        <field name="lastToken" id="4" type="int64" description="Token of the last accepted record, 0 if there is none"/>
        <field name="lastSequence" id="5" type="int64" description="Sequence of the last accepted record"/>
        <field name="lastGeneration" id="6" type="int64" description="Generation of the last accepted record"/>
        <field name="lastPosition" id="7" type="int64" description="Position of the last accepted record"/>
        <field name="handle" id="8" type="int32" description="The gateway's number of the resource"/>
        <field name="runningCrc" id="9" type="uint32" description="CRC32C over the payload CRCs of this token's records"/>
    </sbe:message>

    <sbe:message name="OpenRefused" id="22" description="The open was refused; says which grant fences the caller where one does">
        <field name="correlationId" id="1" type="int64" description="Of the Open"/>
        <field name="token" id="2" type="int64" description="The refused token"/>
        <field name="fenceToken" id="3" type="int64" description="Token that fences the caller, else 0"/>
        <field name="fenceClientId" id="4" type="int64" description="Client of the grant that fences the caller"/>
        <field name="proof" id="5" type="int64" description="The gateway's MAC that this grant was opened; opens nothing; 0 without a key"/>
        <field name="verdict" id="6" type="verdictCode" description="The rule that refused"/>
    </sbe:message>

    <sbe:message name="WriteAccepted" id="23" description="The record is durable at the gateway's level">
        <field name="token" id="1" type="int64" description="Of the Write"/>
        <field name="sequence" id="2" type="int64" description="Of the Write"/>
        <field name="generation" id="3" type="int64" description="Generation of the record; 0 in a DUPLICATE that is not the last record"/>
        <field name="position" id="4" type="int64" description="Position of the record; 0 in a DUPLICATE that is not the last record"/>
        <field name="handle" id="5" type="int32" description="Of the Write"/>
        <field name="verdict" id="6" type="verdictCode" description="ACCEPTED, or DUPLICATE: accepted before"/>
    </sbe:message>

    <sbe:message name="WriteRefused" id="24" description="Nothing was written, and no sequence was consumed">
        <field name="token" id="1" type="int64" description="Of the Write"/>
        <field name="sequence" id="2" type="int64" description="Of the Write"/>
        <field name="fenceToken" id="3" type="int64" description="The fence, where the caller's token is not it, else 0"/>
        <field name="fenceClientId" id="4" type="int64" description="Client of the grant that fences the caller, else 0"/>
        <field name="sequenceExpected" id="5" type="int64" description="The sequence that the gateway waits for, else 0"/>
        <field name="handle" id="6" type="int32" description="Of the Write"/>
        <field name="verdict" id="7" type="verdictCode" description="The rule that refused"/>
    </sbe:message>

    <sbe:message name="LastRecord" id="25" description="Answers a Read or a ReadByHandle: the last accepted record of the resource">
        <field name="correlationId" id="1" type="int64" description="Of the request"/>
        <field name="token" id="2" type="int64" description="Token of the record"/>
        <field name="sequence" id="3" type="int64" description="Sequence of the record"/>
        <field name="generation" id="4" type="int64" description="Generation of the record"/>
        <field name="position" id="5" type="int64" description="Position of the record"/>
        <field name="handle" id="6" type="int32" description="The gateway's number of the resource"/>
        <field name="payloadCrc" id="7" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="8" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="RequestRefused" id="26" description="Refuses what has no refusal of its own: a hello, a read, bytes that are no request">
        <field name="correlationId" id="1" type="int64" description="Of the request; 0 where it could not be read, and before a login"/>
        <field name="templateId" id="2" type="int32" description="Template of the refused message, 0 where it could not be read"/>
        <field name="verdict" id="3" type="verdictCode" description="The rule that refused"/>
    </sbe:message>

    <sbe:message name="ReplayBegun" id="27" description="Records follow">
        <field name="journalId" id="1" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="2" type="int64" description="Run of the gateway as the journal's writer"/>
    </sbe:message>

    <sbe:message name="ReplayedRecord" id="28" description="One accepted record, durable at the gateway's level">
        <field name="token" id="1" type="int64" description="Token of the record"/>
        <field name="sequence" id="2" type="int64" description="Sequence of the record"/>
        <field name="generation" id="3" type="int64" description="Generation of the record"/>
        <field name="position" id="4" type="int64" description="Position of the record"/>
        <field name="timestampNs" id="5" type="int64" description="Time of the append by the gateway's clock, in nanoseconds since 1970-01-01T00:00Z"/>
        <field name="payloadCrc" id="6" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="7" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="ReplayEnded" id="29" description="The last message of a replay, or the only one where it was refused">
        <field name="positionFirst" id="1" type="int64" description="Where the journal's history begins now, in TRIMMED, else 0"/>
        <field name="verdict" id="2" type="verdictCode" description="FOUND: everything that was asked for was sent; else the rule that refused, or ended it"/>
    </sbe:message>

    <sbe:message name="LoginChallenge" id="30" description="Answers a Login">
        <data name="challenge" id="1" type="loginEncoding" description="LoginChallenge: nonce, salt and iterations"/>
    </sbe:message>

    <sbe:message name="LoginAccepted" id="31" description="The client is let in: what was refused with LOGIN_REQUIRED may be sent again"/>

    <sbe:message name="ReplayProgress" id="32" description="How far the gateway has read its journal for a follower that asked for these messages">
        <field name="position" id="1" type="int64" description="Every requested record up to here has been sent"/>
        <field name="positionEnd" id="2" type="int64" description="Of the journal's last durable record"/>
        <field name="generationTrimmed" id="3" type="int64" description="Of the last record that retention has removed, 0 if there is none"/>
    </sbe:message>

    <!-- client to sequencer -->

    <sbe:message name="Acquire" id="40" description="Asks for the lease of a resource">
        <field name="clientId" id="1" type="int64" description="The client that shall hold it"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="ttlMs" id="3" type="int64" description="How long the lease shall run, in milliseconds of log time"/>
        <field name="waitMs" id="4" type="int64" description="How long to wait in the queue, in milliseconds of log time; 0: do not wait"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Renew" id="41" description="Prolongs a lease">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <field name="ttlMs" id="4" type="int64" description="How long the lease shall run from now, in milliseconds of log time"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Release" id="42" description="Ends a lease">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="ListLeases" id="43" description="Asks for a page of the live leases, in the order of their names">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <data name="prefix" id="3" type="nameEncoding" description="Only names that begin so; may be empty"/>
        <data name="after" id="4" type="nameEncoding" description="Only names behind this one; may be empty"/>
    </sbe:message>

    <sbe:message name="CancelWait" id="44" description="Ends a wait in the queue of a resource">
        <field name="clientId" id="1" type="int64" description="The client that waits"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="waitRequestId" id="3" type="int64" description="Of the Acquire that waits"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Revoke" id="45" description="Ends a lease whoever holds it; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client, which gets a fresh token"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease that shall end"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Describe" id="46" description="Asks who holds a resource">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <data name="resource" id="3" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Watch" id="47" description="Asks to be told what happens to leases; the same request again is the same watch, moved to this session">
        <field name="clientId" id="1" type="int64" description="The client that watches"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client; the watch's name from then on"/>
        <data name="prefix" id="3" type="nameEncoding" description="Only names that begin so; may be empty"/>
    </sbe:message>

    <sbe:message name="Unwatch" id="48" description="Ends a watch">
        <field name="clientId" id="1" type="int64" description="The client that watches"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="watchRequestId" id="3" type="int64" description="Of the Watch"/>
    </sbe:message>

    <sbe:message name="RaiseFloor" id="49" description="Asks that every token from now on be above one that another life of the sequencer issued">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="proof" id="3" type="int64" description="The gateway's MAC that the proven grant was opened; 0 in an operator's word"/>
        <field name="token" id="4" type="int64" description="Token of the proven grant, positive"/>
        <field name="provenClientId" id="5" type="int64" description="Client of the proven grant; 0 in an operator's word"/>
        <data name="resource" id="6" type="nameEncoding" description="Resource of the proven grant; empty: an operator's word, which needs no proof"/>
    </sbe:message>

    <sbe:message name="ChangeKey" id="50" description="Makes a key of the seals live, or no longer; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="fingerprint" id="3" type="int64" description="Of the key"/>
        <field name="revision" id="4" type="int64" description="Of the live keys that the change is meant for"/>
        <field name="mac" id="5" type="int64" description="MAC over fingerprint, revision and action by the newest live key"/>
        <field name="action" id="6" type="keyActionCode" description="What to do with the key"/>
    </sbe:message>

    <sbe:message name="DescribeKeys" id="51" description="Asks which keys of the seals are live">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
    </sbe:message>

    <sbe:message name="ChangeAccess" id="52" description="Gives rights to a principal, or takes them; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="revision" id="3" type="int64" description="How often the rules changed, as the operator knows it"/>
        <field name="allowed" id="4" type="uint8" description="1: the rights are given; 0: they are taken"/>
        <field name="rights" id="5" type="rightsBits" description="Which rights"/>
        <data name="principal" id="6" type="nameEncoding" description="Whose; * for everybody"/>
        <data name="prefix" id="7" type="nameEncoding" description="For names that begin so; may be empty"/>
    </sbe:message>

    <sbe:message name="DescribeAccess" id="53" description="Asks for a page of the rules of who may do what; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="from" id="3" type="int32" description="Place of the first rule of the page, from 0"/>
    </sbe:message>

    <sbe:message name="ChangeLimits" id="54" description="Sets the limits of the lease table; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="revision" id="3" type="int64" description="How often the limits changed, as the operator knows it"/>
        <field name="values" id="4" type="limitValues" description="All limits, those that shall stay included"/>
    </sbe:message>

    <sbe:message name="DescribeLimits" id="55" description="Asks for the limits of the lease table">
        <field name="clientId" id="1" type="int64" description="The client that asks"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
    </sbe:message>

    <!-- sequencer to client -->

    <sbe:message name="Granted" id="60" description="The lease is yours">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The holder"/>
        <field name="token" id="3" type="int64" description="Token of the grant"/>
        <field name="seal" id="4" type="int64" description="MAC over token, clientId and resource; 0 without a key"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="What is left of it, in milliseconds of log time"/>
        <data name="resource" id="7" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Queued" id="61" description="Somebody else holds the lease; a Granted or a wait timed out follows">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The client that waits"/>
        <field name="place" id="3" type="int32" description="Place in the queue, from 1"/>
    </sbe:message>

    <sbe:message name="Denied" id="62" description="Somebody else holds the lease, and the caller does not wait">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="token" id="3" type="int64" description="Token of the holder"/>
        <field name="remainingMs" id="4" type="int64" description="What is left of the holder's lease, in milliseconds of log time"/>
        <field name="holder" id="5" type="int64" description="clientId of the holder"/>
    </sbe:message>

    <sbe:message name="Renewed" id="63" description="The lease was prolonged">
        <field name="requestId" id="1" type="int64" description="Of the Renew"/>
        <field name="clientId" id="2" type="int64" description="The holder"/>
        <field name="token" id="3" type="int64" description="Token of the grant"/>
        <field name="seal" id="4" type="int64" description="The grant sealed with the newest key; 0 without a key"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="What is left of it, in milliseconds of log time"/>
    </sbe:message>

    <sbe:message name="LeaseRefused" id="64" description="Any refusal of a sequencer's command, and the end of a wait">
        <field name="requestId" id="1" type="int64" description="Of the command, 0 where it could not be read"/>
        <field name="clientId" id="2" type="int64" description="The client that asked, 0 where it could not be read"/>
        <field name="currentToken" id="3" type="int64" description="Token of the current holder of the resource, 0 if none"/>
        <field name="currentHolder" id="4" type="int64" description="clientId of the current holder of the resource, 0 if none"/>
        <field name="verdict" id="5" type="leaseVerdictCode" description="The rule that refused"/>
        <field name="reason" id="6" type="leaseEndCode" description="How the caller's lease ended, where a lease was lost, else 0"/>
    </sbe:message>

    <sbe:message name="Released" id="65" description="The lease was ended by its holder">
        <field name="requestId" id="1" type="int64" description="Of the Release"/>
        <field name="clientId" id="2" type="int64" description="The holder that was"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
    </sbe:message>

    <sbe:message name="Leases" id="66" description="A page of live leases; ask again behind its last name while there may be more">
        <field name="requestId" id="1" type="int64" description="Of the ListLeases"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="more" id="3" type="uint8" description="1 if there may be leases behind this page, else 0"/>
        <group name="lease" id="4" dimensionType="groupSizeEncoding" description="The leases of this page">
            <field name="holder" id="5" type="int64" description="clientId of the holder"/>
            <field name="token" id="6" type="int64" description="Token of the lease"/>
            <field name="remainingMs" id="7" type="int64" description="What is left of it, in milliseconds of log time"/>
            <field name="waiters" id="8" type="int32" description="How many wait for it"/>
            <data name="resource" id="9" type="nameEncoding" description="Name of the resource"/>
        </group>
        <data name="last" id="10" type="nameEncoding" description="Behind which the next page begins, whether it is on this one or not; empty on the last page"/>
    </sbe:message>

    <sbe:message name="WaitCancelled" id="67" description="The wait was ended; its Acquire is answered so from now on">
        <field name="requestId" id="1" type="int64" description="Of the CancelWait"/>
        <field name="clientId" id="2" type="int64" description="The client that waited"/>
        <field name="waitRequestId" id="3" type="int64" description="Of the Acquire that waited"/>
    </sbe:message>

    <sbe:message name="Revoked" id="68" description="The lease was ended; the fresh token opens the resource at its gateway, and has no lease">
        <field name="requestId" id="1" type="int64" description="Of the Revoke"/>
        <field name="clientId" id="2" type="int64" description="The operator's client"/>
        <field name="token" id="3" type="int64" description="The fresh token"/>
        <field name="seal" id="4" type="int64" description="MAC over token, clientId and resource; 0 without a key"/>
        <field name="revokedToken" id="5" type="int64" description="Token of the lease that was ended"/>
        <field name="revokedHolder" id="6" type="int64" description="clientId of its holder"/>
        <data name="resource" id="7" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Described" id="69" description="Who holds a resource">
        <field name="requestId" id="1" type="int64" description="Of the Describe"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="holder" id="3" type="int64" description="clientId of the holder, 0 if none"/>
        <field name="token" id="4" type="int64" description="Token of the lease, 0: nobody holds it"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="What is left of it, in milliseconds of log time"/>
        <field name="waiters" id="7" type="int32" description="How many wait for it"/>
        <data name="resource" id="8" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Watching" id="70" description="Events behind this revision will be told">
        <field name="requestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Lease events so far"/>
    </sbe:message>

    <sbe:message name="LeaseEvent" id="71" description="What happened to a lease">
        <field name="watchRequestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Number of this event among all lease events; those of other names are not told"/>
        <field name="holder" id="4" type="int64" description="clientId of the holder, or of the one that was"/>
        <field name="token" id="5" type="int64" description="Token of the lease"/>
        <field name="remainingMs" id="6" type="int64" description="What is left of the lease, in milliseconds of log time; 0 where it ended"/>
        <field name="kind" id="7" type="eventKindCode" description="What happened"/>
        <data name="resource" id="8" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="WatchDropped" id="72" description="The watcher did not keep up: nothing more is told until it watches again">
        <field name="watchRequestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Of the last event that was told, or of the Watching; 0 where this node does not know"/>
    </sbe:message>

    <sbe:message name="Unwatched" id="73" description="The watch is no more">
        <field name="requestId" id="1" type="int64" description="Of the Unwatch"/>
        <field name="clientId" id="2" type="int64" description="The client that watched"/>
        <field name="watchRequestId" id="3" type="int64" description="Of the Watch"/>
    </sbe:message>

    <sbe:message name="FloorRaised" id="74" description="The term offset was raised: every token from now on is above the one told">
        <field name="requestId" id="1" type="int64" description="Of the RaiseFloor"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="termOffset" id="3" type="int64" description="What is added to the leadership term from now on"/>
    </sbe:message>

    <sbe:message name="FloorKept" id="75" description="The next token was above the one told already: nothing was changed">
        <field name="requestId" id="1" type="int64" description="Of the RaiseFloor"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="termOffset" id="3" type="int64" description="What is added to the leadership term"/>
    </sbe:message>

    <sbe:message name="Keys" id="80" description="The live keys of the seals, by their fingerprints">
        <field name="requestId" id="1" type="int64" description="Of the DescribeKeys or the ChangeKey"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="revision" id="3" type="int64" description="Count of the changes; 0: there never was a key"/>
        <field name="newest" id="4" type="int64" description="Fingerprint of the key that seals; without meaning where none is live"/>
        <field name="older" id="5" type="int64" description="Fingerprint of the other one; without meaning where less than two are live"/>
        <field name="retirementPosition" id="6" type="int64" description="Of the latest retirement in the cluster's log, 0 if none: snapshots behind it ask for no retired key"/>
        <field name="live" id="7" type="uint8" description="Live keys: 0 to 2"/>
    </sbe:message>

    <sbe:message name="Access" id="81" description="Rules of who may do what: a page of them, or the one that was changed">
        <field name="requestId" id="1" type="int64" description="Of the ChangeAccess or DescribeAccess"/>
        <field name="clientId" id="2" type="int64" description="The operator's client"/>
        <field name="revision" id="3" type="int64" description="How often the rules changed; pages of one revision belong together"/>
        <field name="rules" id="4" type="int32" description="How many rules there are; 0: everybody may do everything"/>
        <field name="from" id="5" type="int32" description="Place of the first rule of the page, from 0"/>
        <field name="more" id="6" type="uint8" description="1 if there are rules behind this page, else 0"/>
        <group name="rule" id="7" dimensionType="groupSizeEncoding" description="The rules of this page, in their order">
            <field name="rights" id="8" type="rightsBits" description="Which rights; 0: the rule is no more"/>
            <data name="principal" id="9" type="nameEncoding" description="Whose; * for everybody"/>
            <data name="prefix" id="10" type="nameEncoding" description="For names that begin so; may be empty"/>
        </group>
    </sbe:message>

    <sbe:message name="Limits" id="82" description="The limits of the lease table">
        <field name="requestId" id="1" type="int64" description="Of the DescribeLimits or the ChangeLimits"/>
        <field name="clientId" id="2" type="int64" description="The client that asked"/>
        <field name="revision" id="3" type="int64" description="How often they changed; 0: they are those that the cluster began with"/>
        <field name="values" id="4" type="limitValues" description="All limits, as they are now"/>
    </sbe:message>

    <!-- between a client and either server -->

    <sbe:message name="Identify" id="100" description="Names the client, and asks for HolderIdentity messages in this session; has no response">
        <field name="requestId" id="1" type="int64" description="Returned by a sequencer that refuses the message; 0 at a gateway"/>
        <field name="clientId" id="2" type="int64" description="The client that the label names"/>
        <data name="label" id="3" type="nameEncoding" description="UTF-8, 0 to 128 bytes, without control characters"/>
    </sbe:message>

    <sbe:message name="HolderIdentity" id="101" description="Precedes a response that names this holder; only after Identify">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <data name="label" id="2" type="nameEncoding" description="As the holder sent it; empty if it sent none"/>
        <data name="principal" id="3" type="nameEncoding" description="Under which it logged in; empty without a login"/>
    </sbe:message>
</sbe:messageSchema>
