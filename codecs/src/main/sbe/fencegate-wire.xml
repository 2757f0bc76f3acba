<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.fencegate.codecs.wire"
                   id="5101"
                   version="1"
                   semanticVersion="0.1"
                   description="The messages between clients, gateways and the sequencer"
                   byteOrder="littleEndian">
    <!--
      docs/spec/protocol.md describes the exchanges and the packed lists, and docs/spec/protocol-encodings.md the checksums,
      seals and logins.

      Rules of this schema:
      - 8-byte fields come first, then 4-byte, then smaller ones, so that every field is aligned on its own size
        when a message starts on an 8-byte boundary (the header is 8 bytes).
      - A write's fixed part (header, block, length of the payload) is 36 bytes: with Aeron's 32-byte frame header it
        ends 4 bytes into the second cache line, and by itself it fits one.
      - A new field goes to the end of its block with sinceVersion; nothing is ever reused or reordered.
      - Template ids: 1-19 client to gateway, 20-39 gateway to client, 40-59 client to sequencer, 60-99 sequencer to client,
        100-119 between a client and either server, 120-139 client to sequencer, 140-159 client to gateway,
        160-179 gateway to client.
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
        <composite name="loginEncoding" description="A part of a login; docs/spec/protocol-encodings.md has its bytes">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <type name="verdictCode" primitiveType="uint8" description="A value of Verdict"/>
        <type name="leaseVerdictCode" primitiveType="uint8" description="A value of LeaseVerdict"/>
        <type name="leaseEndCode" primitiveType="uint8" description="A value of LeaseEnd"/>
        <type name="keyActionCode" primitiveType="uint8" description="A value of KeyAction"/>
        <type name="eventKindCode" primitiveType="uint8" description="A value of LeaseEventKind"/>
        <type name="rightsBits" primitiveType="uint8" description="A sum of values of Right"/>
        <type name="memberValues" primitiveType="int64" length="5" description="One value for each member of a gateway; a single gateway is member 0"/>
        <type name="limitValues" primitiveType="int64" length="8" description="One value for each LeaseLimit, at the index code - 1"/>

        <!--
          No field has one of these enums as its type, so that a decoder can read a code of a later release.
          The SBE tool therefore generates no code for them.
        -->
        <enum name="Verdict" encodingType="uint8" description="The result of a gateway request; codes below 10 are successes">
            <validValue name="ACCEPTED">1</validValue>
            <validValue name="DUPLICATE">2</validValue>
            <validValue name="OPENED">3</validValue>
            <validValue name="FOUND">4</validValue>
            <validValue name="MALFORMED">10</validValue>
            <validValue name="RECOVERING">11</validValue>
            <validValue name="OVERLOADED">12</validValue>
            <validValue name="SESSION_LIMIT">13</validValue>
            <validValue name="BAD_SEAL">20</validValue>
            <validValue name="STALE_TOKEN">21</validValue>
            <validValue name="NOT_OWNER">22</validValue>
            <validValue name="TABLE_FULL">23</validValue>
            <validValue name="STORAGE_FULL">24</validValue>
            <validValue name="UNKNOWN_RESOURCE">25</validValue>
            <validValue name="NOT_OPEN">26</validValue>
            <validValue name="PAYLOAD_MISMATCH">27</validValue>
            <validValue name="SEQUENCE_GAP">28</validValue>
            <validValue name="TOO_LARGE">29</validValue>
            <validValue name="CORRUPT_PAYLOAD">30</validValue>
            <validValue name="NO_RECORD">31</validValue>
            <validValue name="TRIMMED">32</validValue>
            <validValue name="LOGIN_REQUIRED">33</validValue>
            <validValue name="WRONG_CREDENTIALS">34</validValue>
            <validValue name="NOT_ALLOWED">35</validValue>
            <validValue name="WRONG_ISSUER">36</validValue>
            <validValue name="WRONG_PARTITION">37</validValue>
            <validValue name="OFFSET_MISMATCH">38</validValue>
            <validValue name="HISTORY_CHANGED">39</validValue>
            <validValue name="UNSUPPORTED">40</validValue>
        </enum>
        <enum name="LeaseVerdict" encodingType="uint8" description="The result of a sequencer command; codes up to 10 have their own messages">
            <validValue name="GRANTED">1</validValue>
            <validValue name="QUEUED">2</validValue>
            <validValue name="RENEWED">3</validValue>
            <validValue name="RELEASED">4</validValue>
            <validValue name="REVOKED">5</validValue>
            <validValue name="CANCELLED">6</validValue>
            <validValue name="FLOOR_RAISED">7</validValue>
            <validValue name="FLOOR_KEPT">8</validValue>
            <validValue name="DENIED">10</validValue>
            <validValue name="WAIT_TIMED_OUT">11</validValue>
            <validValue name="LEASE_LOST">12</validValue>
            <validValue name="WAIT_CANCELLED">13</validValue>
            <validValue name="NOT_WAITING">14</validValue>
            <validValue name="MALFORMED">20</validValue>
            <validValue name="BAD_NAME">21</validValue>
            <validValue name="TTL_OUT_OF_RANGE">22</validValue>
            <validValue name="WAIT_OUT_OF_RANGE">23</validValue>
            <validValue name="REQUEST_MISMATCH">24</validValue>
            <validValue name="TOKENS_EXHAUSTED">25</validValue>
            <validValue name="TOO_MANY_LEASES">26</validValue>
            <validValue name="TOO_MANY_WAITERS_FOR_RESOURCE">27</validValue>
            <validValue name="TOO_MANY_WAITERS">28</validValue>
            <validValue name="TOO_MANY_CLIENTS">29</validValue>
            <validValue name="REQUEST_TOO_OLD">30</validValue>
            <validValue name="TOO_MANY_WATCHES">31</validValue>
            <validValue name="BAD_SEAL">32</validValue>
            <validValue name="BAD_KEY_SEAL">40</validValue>
            <validValue name="KEYS_CHANGED">41</validValue>
            <validValue name="KEY_LIVE">42</validValue>
            <validValue name="KEY_NOT_LIVE">43</validValue>
            <validValue name="TOO_MANY_KEYS">44</validValue>
            <validValue name="LAST_KEY">45</validValue>
            <validValue name="NOT_FOUNDED">46</validValue>
            <validValue name="NOT_ALLOWED">50</validValue>
            <validValue name="ACCESS_CHANGED">51</validValue>
            <validValue name="TOO_MANY_RULES">52</validValue>
            <validValue name="BAD_RULE">53</validValue>
            <validValue name="LAST_OPERATOR">54</validValue>
            <validValue name="LIMITS_CHANGED">55</validValue>
            <validValue name="LIMIT_OUT_OF_RANGE">56</validValue>
        </enum>
        <enum name="LeaseEnd" encodingType="uint8" description="How a lease ended">
            <validValue name="UNKNOWN">0</validValue>
            <validValue name="EXPIRED">1</validValue>
            <validValue name="RELEASED">2</validValue>
            <validValue name="REVOKED">3</validValue>
        </enum>
        <enum name="LeaseEventKind" encodingType="uint8" description="What happened to a watched lease">
            <validValue name="GRANTED">1</validValue>
            <validValue name="RENEWED">2</validValue>
            <validValue name="RELEASED">3</validValue>
            <validValue name="EXPIRED">4</validValue>
            <validValue name="REVOKED">5</validValue>
        </enum>
        <enum name="KeyAction" encodingType="uint8" description="A change to the live seal keys">
            <validValue name="ADD">1</validValue>
            <validValue name="RETIRE">2</validValue>
        </enum>
        <enum name="RegistryAction" encodingType="uint8" description="A request to the registry of journals">
            <validValue name="CREATE">1</validValue>
            <validValue name="DECLARE">2</validValue>
            <validValue name="ADOPT">3</validValue>
            <validValue name="FORGET">4</validValue>
        </enum>
        <enum name="RegistryOutcome" encodingType="uint8" description="The result of a request to the registry of journals">
            <validValue name="UNCHANGED">1</validValue>
            <validValue name="CHANGED">2</validValue>
            <validValue name="TAKEN">10</validValue>
            <validValue name="OVERLAP">11</validValue>
            <validValue name="UNPROVEN">12</validValue>
            <validValue name="OUTDATED">13</validValue>
        </enum>
        <enum name="CheckInKind" encodingType="uint8" description="What a server's check-in asks for">
            <validValue name="LOOK">1</validValue>
            <validValue name="FLOOR">2</validValue>
            <validValue name="REPORT">3</validValue>
            <validValue name="REPLACE">4</validValue>
        </enum>
        <enum name="Right" encodingType="uint8" description="A right on a name prefix, as its bit in a mask">
            <validValue name="ACQUIRE">1</validValue>
            <validValue name="REVOKE">2</validValue>
            <validValue name="WATCH">4</validValue>
            <validValue name="OPERATE">8</validValue>
            <validValue name="READ">16</validValue>
            <validValue name="WRITE">32</validValue>
        </enum>
        <enum name="LeaseLimit" encodingType="uint8" description="A limit of the lease table">
            <validValue name="LEASES">1</validValue>
            <validValue name="WAITERS_PER_RESOURCE">2</validValue>
            <validValue name="WAITERS">3</validValue>
            <validValue name="CLIENTS">4</validValue>
            <validValue name="WATCHES">5</validValue>
            <validValue name="ANSWERS_PER_CLIENT">6</validValue>
            <validValue name="ANSWERS_KEPT_MS">7</validValue>
            <validValue name="WATCHES_PER_SESSION">8</validValue>
        </enum>
        <enum name="LoginRefusal" encodingType="uint8" description="Why the sequencer refuses a login">
            <validValue name="WRONG_CREDENTIALS">1</validValue>
            <validValue name="LOGIN_REQUIRED">2</validValue>
            <validValue name="SESSION_LIMIT">3</validValue>
        </enum>
    </types>

    <!-- client to gateway -->

    <sbe:message name="Hello" id="1" description="Starts a session, and identifies the client">
        <field name="correlationId" id="1" type="int64" description="Returned in the Welcome"/>
        <field name="clientId" id="2" type="int64" description="64 random bits of this client process"/>
        <field name="protocolVersion" id="3" type="int32" description="The client's newest version of this schema"/>
    </sbe:message>

    <sbe:message name="Open" id="2" description="Raises the fence of a resource to a grant's token, before the first write">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="token" id="2" type="int64" description="Token of the grant, positive"/>
        <field name="clientId" id="3" type="int64" description="Client to which the grant was given"/>
        <field name="seal" id="4" type="int64" description="Seal of the grant; 0 if the sequencer has no key"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Write" id="3" description="A fenced write of one record">
        <field name="token" id="1" type="int64" description="Token under which the resource was opened"/>
        <field name="sequence" id="2" type="int64" description="The write's number under this token, from 1"/>
        <field name="handle" id="3" type="int32" description="The resource's handle"/>
        <field name="payloadCrc" id="4" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="5" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="Read" id="4" description="Requests the last accepted record of a resource">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <data name="resource" id="2" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="KeepAlive" id="5" description="Keeps an idle session open; has no response">
        <field name="clientId" id="1" type="int64" description="The sender"/>
    </sbe:message>

    <sbe:message name="Goodbye" id="6" description="Ends a session cleanly; has no response">
        <field name="clientId" id="1" type="int64" description="The sender"/>
    </sbe:message>

    <sbe:message name="Replay" id="7" description="Requests the accepted records of a resource in order; the only request on a separate connection">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="position" id="2" type="int64" description="Records from this position on; 0: from the oldest retained one; the highest int64, with following 2: from the record that a Read would return"/>
        <field name="token" id="3" type="int64" description="Records of this token and later ones; 0: of any"/>
        <field name="sequence" id="4" type="int64" description="Of that token, records from this sequence on"/>
        <field name="following" id="5" type="uint8" description="0: ends with the last record accepted before the request; 1: continues with later records; 2: the same, with ReplayProgress messages; plus 4: with ReplayOffset messages"/>
        <data name="resource" id="6" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Login" id="8" description="Starts a login at a gateway that requires one; sent first, or after LOGIN_REQUIRED">
        <data name="hello" id="1" type="loginEncoding" description="A nonce and the principal's name"/>
    </sbe:message>

    <sbe:message name="LoginProof" id="9" description="The response to a LoginChallenge">
        <data name="proof" id="1" type="loginEncoding" description="The proof that the client knows its secret; empty in response to the server's signature"/>
    </sbe:message>

    <sbe:message name="ReadByHandle" id="10" description="Requests the last accepted record of a resource by the handle from an Opened">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="handle" id="2" type="int32" description="The resource's handle"/>
    </sbe:message>

    <sbe:message name="Close" id="11" description="The session no longer uses a resource, whose fence may then be reclaimed; has no response">
        <field name="token" id="1" type="int64" description="With which the session opened it"/>
        <field name="handle" id="2" type="int32" description="The resource's handle"/>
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

    <sbe:message name="UseOffsets" id="14" description="Requests OpenedWithOffsets and LastRecordWithOffset in this session; has no response"/>

    <sbe:message name="Append" id="15" description="One part of an atomic, optionally conditional batch of records; the last part gets a WriteAccepted or a WriteRefused">
        <field name="token" id="1" type="int64" description="Token under which the resource was opened"/>
        <field name="sequence" id="2" type="int64" description="Of the batch's first record"/>
        <field name="offsetExpected" id="3" type="int64" description="The offset that the batch's first record must get; -1: any"/>
        <field name="handle" id="4" type="int32" description="The resource's handle"/>
        <field name="length" id="5" type="int32" description="Payload bytes of the whole batch"/>
        <field name="count" id="6" type="uint16" description="Records of the whole batch"/>
        <field name="index" id="7" type="uint16" description="Of this part's first record in the batch, from 0"/>
        <field name="flags" id="8" type="uint8" description="Of every record of the batch: 0, or 1 for a snapshot chunk, plus 2 for the first chunk and 4 for the last"/>
        <data name="records" id="9" type="payloadEncoding" description="One or more whole records, as a packed list"/>
    </sbe:message>

    <sbe:message name="Trim" id="16" description="Marks a resource as kept, and gives up its records before an offset">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="token" id="2" type="int64" description="Token under which the resource was opened"/>
        <field name="sequence" id="3" type="int64" description="The last accepted sequence under this token, 0 if none"/>
        <field name="offsetBefore" id="4" type="int64" description="The lowest offset that stays readable"/>
        <field name="handle" id="5" type="int32" description="The resource's handle"/>
    </sbe:message>

    <sbe:message name="Fetch" id="17" description="Requests records of a resource from an offset on, and may wait for them; on the replay streams">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="recordOffset" id="2" type="int64" description="Offset of the first record requested; -1: the next offset; -2: the first offset"/>
        <field name="incarnation" id="3" type="int64" description="From an earlier Fetched; 0: any"/>
        <field name="generationLast" id="4" type="int64" description="Of the record before that one if the reader has seen it, else 0"/>
        <field name="positionLast" id="5" type="int64" description="Of that record, else 0"/>
        <field name="lengthMax" id="6" type="int32" description="Most bytes of packed records; the first record is sent even if it is longer"/>
        <field name="countMax" id="7" type="int32" description="Most records; 0 requests only the bounds"/>
        <field name="waitMs" id="8" type="int32" description="How long to wait if there is no record to send, in milliseconds"/>
        <field name="flags" id="9" type="uint8" description="Bit mask: 1 linearizable, 2 without the payloads of snapshot chunks"/>
        <data name="resource" id="10" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="ListResources" id="18" description="Requests a page of the resources, in name order; on the replay streams">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="countMax" id="2" type="int32" description="Most entries"/>
        <field name="partitionIndex" id="3" type="uint16" description="The partition that the client takes this gateway for, from 0"/>
        <field name="partitionCount" id="4" type="uint16" description="The partitions that the client lists, 1 to 1,024"/>
        <data name="prefix" id="5" type="nameEncoding" description="Selects the names with this prefix; may be empty"/>
        <data name="after" id="6" type="nameEncoding" description="Selects the names that sort after this one; may be empty"/>
    </sbe:message>

    <sbe:message name="FetchFeed" id="150" description="Requests the records of all names with a prefix after a journal position, and may wait for them; on the replay streams">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="position" id="2" type="int64" description="From an earlier FeedFetched; 0: the start; -1: the end; -2: the start of retained history"/>
        <field name="fingerprint" id="3" type="int64" description="From the same FeedFetched, else 0"/>
        <field name="countMax" id="4" type="int32" description="Most records, apart from the rest of a batch; 0 requests only the position"/>
        <field name="waitMs" id="5" type="int32" description="How long to wait if there is no record to send, in milliseconds"/>
        <field name="partitionIndex" id="6" type="uint16" description="The partition that the client takes this gateway for, from 0"/>
        <field name="partitionCount" id="7" type="uint16" description="The partitions that the client reads, 1 to 1,024"/>
        <field name="flags" id="8" type="uint8" description="Bit mask: 1 linearizable, 2 continues a partial response, 4 allows several responses"/>
        <data name="prefix" id="9" type="nameEncoding" description="Selects the names with this prefix; may be empty"/>
    </sbe:message>

    <sbe:message name="OpenAndWrite" id="19" description="An Open with the token's first batch; gets OpenedAndWritten, or the response to an Open if the batch was not stored">
        <field name="correlationId" id="1" type="int64" description="Returned in the response"/>
        <field name="token" id="2" type="int64" description="Token of the grant, positive"/>
        <field name="clientId" id="3" type="int64" description="Client to which the grant was given"/>
        <field name="seal" id="4" type="int64" description="Seal of the grant; 0 if the sequencer has no key"/>
        <field name="offsetExpected" id="5" type="int64" description="The offset that the first record must get; -1: any"/>
        <data name="resource" id="6" type="nameEncoding" description="Name of the resource"/>
        <data name="records" id="7" type="payloadEncoding" description="The whole batch, packed as in an Append"/>
    </sbe:message>

    <sbe:message name="UseWriteRuns" id="140" description="Allows WriteRunAccepted in this session; has no response"/>

    <sbe:message name="WriteRun" id="141" description="Several writes with consecutive sequences; each is decided, and gets its response, as if it were a Write">
        <field name="token" id="1" type="int64" description="Token under which the resource was opened"/>
        <field name="sequence" id="2" type="int64" description="Of the first write"/>
        <field name="handle" id="3" type="int32" description="The resource's handle"/>
        <data name="records" id="4" type="payloadEncoding" description="1 to 64 records, packed as in an Append"/>
    </sbe:message>

    <!-- gateway to client -->

    <sbe:message name="Welcome" id="20" description="The response to an accepted Hello">
        <field name="correlationId" id="1" type="int64" description="Of the Hello"/>
        <field name="session" id="2" type="int64" description="Number of this session, unique within the generation"/>
        <field name="journalId" id="3" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="4" type="int64" description="The gateway's generation"/>
        <field name="payloadLengthMax" id="5" type="int32" description="Longest payload accepted, in bytes"/>
        <field name="answersPendingMax" id="6" type="int32" description="Most requests that this session may have pending"/>
        <field name="protocolVersion" id="7" type="int32" description="The highest version of this schema that both sides know"/>
    </sbe:message>

    <sbe:message name="Opened" id="21" description="The fence is on disk and the session owns the resource; reports its state, which earlier holders can no longer change">
        <field name="correlationId" id="1" type="int64" description="Of the Open"/>
        <field name="token" id="2" type="int64" description="The token that is now the fence"/>
        <field name="sequenceLast" id="3" type="int64" description="Last accepted sequence under this token, 0 if none"/>
        <field name="lastToken" id="4" type="int64" description="Token of the last accepted record, 0 if there is none"/>
        <field name="lastSequence" id="5" type="int64" description="Sequence of the last accepted record"/>
        <field name="lastGeneration" id="6" type="int64" description="Generation of the last accepted record"/>
        <field name="lastPosition" id="7" type="int64" description="Position of the last accepted record"/>
        <field name="handle" id="8" type="int32" description="The resource's handle"/>
        <field name="runningCrc" id="9" type="uint32" description="CRC32C over the payload CRCs of this token's records, each as four little-endian bytes"/>
    </sbe:message>

    <sbe:message name="OpenRefused" id="22" description="The open was refused; reports the grant that fences the client, if there is one">
        <field name="correlationId" id="1" type="int64" description="Of the Open"/>
        <field name="token" id="2" type="int64" description="The refused token"/>
        <field name="fenceToken" id="3" type="int64" description="Token that fences the client, else 0"/>
        <field name="fenceClientId" id="4" type="int64" description="clientId of the fencing grant"/>
        <field name="proof" id="5" type="int64" description="The gateway's MAC that this grant was opened; opens nothing; 0 without a key"/>
        <field name="verdict" id="6" type="verdictCode" description="The reason for the refusal"/>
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
        <field name="fenceToken" id="3" type="int64" description="The fence if it differs from the write's token, else 0"/>
        <field name="fenceClientId" id="4" type="int64" description="clientId of the fencing grant, else 0"/>
        <field name="sequenceExpected" id="5" type="int64" description="The sequence that the gateway expects next, else 0; for OFFSET_MISMATCH, the next offset"/>
        <field name="handle" id="6" type="int32" description="Of the Write"/>
        <field name="verdict" id="7" type="verdictCode" description="The reason for the refusal"/>
    </sbe:message>

    <sbe:message name="LastRecord" id="25" description="The response to a Read or a ReadByHandle: the last accepted record of the resource">
        <field name="correlationId" id="1" type="int64" description="Of the request"/>
        <field name="token" id="2" type="int64" description="Token of the record"/>
        <field name="sequence" id="3" type="int64" description="Sequence of the record"/>
        <field name="generation" id="4" type="int64" description="Generation of the record"/>
        <field name="position" id="5" type="int64" description="Position of the record"/>
        <field name="handle" id="6" type="int32" description="The resource's handle"/>
        <field name="payloadCrc" id="7" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="8" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="RequestRefused" id="26" description="Refuses a request that has no refusal message of its own: a Hello, a read, or an undecodable message">
        <field name="correlationId" id="1" type="int64" description="Of the request; 0 if it could not be decoded, and before a login"/>
        <field name="templateId" id="2" type="int32" description="Template of the refused message, 0 if it could not be decoded"/>
        <field name="verdict" id="3" type="verdictCode" description="The reason for the refusal"/>
    </sbe:message>

    <sbe:message name="ReplayBegun" id="27" description="The Replay was accepted, and records follow">
        <field name="journalId" id="1" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="2" type="int64" description="The gateway's generation"/>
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

    <sbe:message name="ReplayEnded" id="29" description="The last message of a replay, or the only one if it was refused">
        <field name="positionFirst" id="1" type="int64" description="For TRIMMED, the first retained position; else 0"/>
        <field name="verdict" id="2" type="verdictCode" description="FOUND if all requested records were sent; else why the replay was refused or ended"/>
    </sbe:message>

    <sbe:message name="LoginChallenge" id="30" description="The response to a Login, or the server's signature after a LoginProof">
        <data name="challenge" id="1" type="loginEncoding" description="Nonce, salt and iterations; or the server's signature"/>
    </sbe:message>

    <sbe:message name="LoginAccepted" id="31" description="The login succeeded; a request that was refused with LOGIN_REQUIRED may be sent again"/>

    <sbe:message name="ReplayProgress" id="32" description="How far the gateway has read its journal, for a Replay with following 2">
        <field name="position" id="1" type="int64" description="Every requested record up to here has been sent"/>
        <field name="positionEnd" id="2" type="int64" description="Of the journal's last durable record"/>
        <field name="generationTrimmed" id="3" type="int64" description="Of the last record that retention has removed, 0 if there is none"/>
    </sbe:message>

    <sbe:message name="OpenedWithOffsets" id="33" description="Replaces Opened after UseOffsets, once the journal has offsets">
        <field name="correlationId" id="1" type="int64" description="Of the Open"/>
        <field name="token" id="2" type="int64" description="The token that is now the fence"/>
        <field name="sequenceLast" id="3" type="int64" description="Last accepted sequence under this token, 0 if none"/>
        <field name="lastToken" id="4" type="int64" description="Token of the last accepted record, 0 if there is none"/>
        <field name="lastSequence" id="5" type="int64" description="Sequence of the last accepted record"/>
        <field name="lastGeneration" id="6" type="int64" description="Generation of the last accepted record"/>
        <field name="lastPosition" id="7" type="int64" description="Position of the last accepted record"/>
        <field name="offsetBase" id="8" type="int64" description="The next offset minus sequenceLast; negative after a deletion under this token"/>
        <field name="handle" id="9" type="int32" description="The resource's handle"/>
        <field name="runningCrc" id="10" type="uint32" description="CRC32C over the payload CRCs of this token's records, each as four little-endian bytes"/>
    </sbe:message>

    <sbe:message name="LastRecordWithOffset" id="34" description="Replaces LastRecord after UseOffsets, once the journal has offsets">
        <field name="correlationId" id="1" type="int64" description="Of the request"/>
        <field name="token" id="2" type="int64" description="Token of the record"/>
        <field name="sequence" id="3" type="int64" description="Sequence of the record"/>
        <field name="generation" id="4" type="int64" description="Generation of the record"/>
        <field name="position" id="5" type="int64" description="Position of the record"/>
        <field name="recordOffset" id="6" type="int64" description="Offset of the record"/>
        <field name="handle" id="7" type="int32" description="The resource's handle"/>
        <field name="payloadCrc" id="8" type="uint32" description="CRC32C of the payload"/>
        <data name="payload" id="9" type="payloadEncoding" description="The record's bytes"/>
    </sbe:message>

    <sbe:message name="Trimmed" id="35" description="The response to a Trim">
        <field name="correlationId" id="1" type="int64" description="Of the Trim"/>
        <field name="fenceToken" id="2" type="int64" description="The fence if it differs from the Trim's token, else 0"/>
        <field name="fenceClientId" id="3" type="int64" description="clientId of the fencing grant, else 0"/>
        <field name="offsetNext" id="4" type="int64" description="For ACCEPTED and OFFSET_MISMATCH, the resource's next offset; else 0"/>
        <field name="verdict" id="5" type="verdictCode" description="ACCEPTED once the trim is durable, or the reason for the refusal"/>
    </sbe:message>

    <sbe:message name="Fetched" id="36" description="The response to a Fetch">
        <field name="correlationId" id="1" type="int64" description="Of the Fetch"/>
        <field name="journalId" id="2" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="3" type="int64" description="The gateway's generation"/>
        <field name="incarnation" id="4" type="int64" description="Differs from that of an earlier, deleted resource of this name; 0 while there is no record"/>
        <field name="offsetFirst" id="5" type="int64" description="The lowest offset that can be read"/>
        <field name="offsetNext" id="6" type="int64" description="The offset after the last durable record"/>
        <field name="recordOffset" id="7" type="int64" description="Offset of the first record in this message"/>
        <field name="count" id="8" type="int32" description="Records in this message"/>
        <field name="verdict" id="9" type="verdictCode" description="FOUND, or the reason for the refusal"/>
        <data name="records" id="10" type="payloadEncoding" description="At consecutive offsets, as a packed list"/>
    </sbe:message>

    <sbe:message name="FeedFetched" id="170" description="The response to a FetchFeed">
        <field name="correlationId" id="1" type="int64" description="Of the FetchFeed"/>
        <field name="position" id="2" type="int64" description="Every requested record up to here has been sent; with TRIMMED, the last position that retention has removed"/>
        <field name="fingerprint" id="3" type="int64" description="Identifies the journal's record at that position"/>
        <field name="positionEnd" id="4" type="int64" description="The last position that can be read"/>
        <field name="verdict" id="5" type="verdictCode" description="FOUND, or the reason for the refusal"/>
        <field name="flags" id="6" type="uint8" description="Bit mask: 1 the next response continues the last entry's batch, 2 the request gets another response"/>
        <data name="records" id="7" type="payloadEncoding" description="In journal order, as a packed list"/>
    </sbe:message>

    <sbe:message name="Resources" id="37" description="The response to a ListResources">
        <field name="correlationId" id="1" type="int64" description="Of the ListResources"/>
        <field name="verdict" id="2" type="verdictCode" description="FOUND, or the reason for the refusal"/>
        <field name="hasMore" id="3" type="uint8" description="1 if there may be resources after this page, else 0"/>
        <data name="entries" id="4" type="payloadEncoding" description="In byte order of the names, as a packed list"/>
    </sbe:message>

    <sbe:message name="ReplayOffset" id="38" description="The offset of the next ReplayedRecord, for a Replay that asked for offsets">
        <field name="recordOffset" id="1" type="int64" description="Later records count up from it, until a deletion or the next ReplayOffset; -1: not known"/>
        <field name="isHistoryMissing" id="2" type="uint8" description="1 if the replay starts at the oldest retained record, and retention has removed earlier ones"/>
    </sbe:message>

    <sbe:message name="OpenedAndWritten" id="39" description="The fence of an OpenAndWrite is raised and its batch is stored; the session owns the resource, except at a gateway of 0.5.0">
        <field name="correlationId" id="1" type="int64" description="Of the request"/>
        <field name="token" id="2" type="int64" description="Of the request"/>
        <field name="sequenceLast" id="3" type="int64" description="Of the batch's last record"/>
        <field name="generation" id="4" type="int64" description="Of the batch's last record"/>
        <field name="position" id="5" type="int64" description="Of the batch's last record"/>
        <field name="offsetBase" id="6" type="int64" description="The offset of the batch's first record"/>
        <field name="handle" id="7" type="int32" description="The resource's handle"/>
        <field name="runningCrc" id="8" type="uint32" description="As in Opened, after the batch"/>
    </sbe:message>

    <sbe:message name="WriteRunAccepted" id="160" description="Replaces several WriteAccepted with the verdict ACCEPTED, whose sequences and positions are consecutive">
        <field name="token" id="1" type="int64" description="Of the writes"/>
        <field name="sequence" id="2" type="int64" description="Of the first write"/>
        <field name="generation" id="3" type="int64" description="Generation of the records"/>
        <field name="position" id="4" type="int64" description="Position of the first record"/>
        <field name="handle" id="5" type="int32" description="Of the writes"/>
        <field name="count" id="6" type="int32" description="The number of writes, at least 2"/>
    </sbe:message>

    <!-- client to sequencer -->

    <sbe:message name="Acquire" id="40" description="Requests the lease on a resource">
        <field name="clientId" id="1" type="int64" description="The client that is to hold it"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="ttlMs" id="3" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="waitMs" id="4" type="int64" description="How long to wait in the queue, in milliseconds of log time; 0: do not wait"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Renew" id="41" description="Extends a lease">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <field name="ttlMs" id="4" type="int64" description="The lease's time to live from now, in milliseconds of log time"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Release" id="42" description="Ends a lease">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="ListLeases" id="43" description="Requests a page of the live leases, in name order">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <data name="prefix" id="3" type="nameEncoding" description="Selects the names with this prefix; may be empty"/>
        <data name="after" id="4" type="nameEncoding" description="Selects the names that sort after this one; may be empty"/>
    </sbe:message>

    <sbe:message name="CancelWait" id="44" description="Ends a wait in the queue of a resource">
        <field name="clientId" id="1" type="int64" description="The client that waits"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="waitRequestId" id="3" type="int64" description="Of the Acquire that waits"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Revoke" id="45" description="Ends any client's lease; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client, which gets a fresh token"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease to end"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Describe" id="46" description="Requests the state of a resource's lease">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <data name="resource" id="3" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Watch" id="47" description="Subscribes to lease events; a repeated request moves the same watch to this session">
        <field name="clientId" id="1" type="int64" description="The client that watches"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client; identifies the watch from then on"/>
        <data name="prefix" id="3" type="nameEncoding" description="Selects the names with this prefix; may be empty"/>
    </sbe:message>

    <sbe:message name="Unwatch" id="48" description="Ends a watch">
        <field name="clientId" id="1" type="int64" description="The client that watches"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="watchRequestId" id="3" type="int64" description="Of the Watch"/>
    </sbe:message>

    <sbe:message name="RaiseFloor" id="49" description="Raises the token floor above a token that an earlier incarnation of the sequencer issued">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="proof" id="3" type="int64" description="The gateway's MAC that the proven grant was opened; 0 in an operator's command"/>
        <field name="token" id="4" type="int64" description="Token of the proven grant, positive"/>
        <field name="provenClientId" id="5" type="int64" description="Client of the proven grant; 0 in an operator's command"/>
        <data name="resource" id="6" type="nameEncoding" description="Resource of the proven grant; empty in an operator's command, which needs no proof"/>
    </sbe:message>

    <sbe:message name="ChangeKey" id="50" description="Adds or retires a seal key; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="fingerprint" id="3" type="int64" description="Of the key"/>
        <field name="revision" id="4" type="int64" description="The expected revision of the live keys"/>
        <field name="mac" id="5" type="int64" description="MAC over fingerprint, revision and action by the newest live key"/>
        <field name="action" id="6" type="keyActionCode" description="What to do with the key"/>
    </sbe:message>

    <sbe:message name="DescribeKeys" id="51" description="Requests the live seal keys">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
    </sbe:message>

    <sbe:message name="ChangeAccess" id="52" description="Adds or removes a principal's rights; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="revision" id="3" type="int64" description="The expected revision of the access rules"/>
        <field name="allowed" id="4" type="uint8" description="1 adds the rights, 0 removes them"/>
        <field name="rights" id="5" type="rightsBits" description="The rights to add or remove"/>
        <data name="principal" id="6" type="nameEncoding" description="The principal's name; * for everybody"/>
        <data name="prefix" id="7" type="nameEncoding" description="The prefix of the resource names that the rule covers; may be empty"/>
    </sbe:message>

    <sbe:message name="DescribeAccess" id="53" description="Requests a page of the access rules; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="from" id="3" type="int32" description="Index of the first rule of the page, from 0"/>
    </sbe:message>

    <sbe:message name="ChangeLimits" id="54" description="Sets the limits of the lease table; an operator's command">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="revision" id="3" type="int64" description="The expected revision of the limits"/>
        <field name="values" id="4" type="limitValues" description="A value for every limit, including those that do not change"/>
    </sbe:message>

    <sbe:message name="DescribeLimits" id="55" description="Requests the limits of the lease table">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
    </sbe:message>

    <sbe:message name="ChangeJournals" id="56" description="Registers or forgets the journal of a partition; from feature level 4, with version 2 in its header">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="journalId" id="3" type="int64" description="The ID that is stored in the journal"/>
        <field name="floor" id="4" type="int64" description="The highest token floor that an operator has given it; else 0"/>
        <field name="members" id="5" type="int64" description="A digest of the member addresses; 0 for a single gateway"/>
        <field name="partitionIndex" id="6" type="uint16" description="From 0"/>
        <field name="partitionCount" id="7" type="uint16" description="1 to 1,024"/>
        <field name="action" id="8" type="uint8" description="A value of RegistryAction"/>
        <data name="location" id="9" type="nameEncoding" description="Where the gateway runs, for display; may be empty"/>
    </sbe:message>

    <sbe:message name="DescribeJournals" id="57" description="Requests a page of the registered journals; from feature level 4, with version 2 in its header">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="from" id="3" type="int32" description="Index of the first entry, from 0"/>
    </sbe:message>

    <sbe:message name="ReleaseLater" id="58" description="Gives up a lease now, and keeps the resource taken for a time; from feature level 5, with version 3 in its header">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <field name="delayMs" id="4" type="int64" description="When the lease ends, in milliseconds of log time from now; 0 to 24 h"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="DescribeLastEnd" id="59" description="Asks when the last lease of a resource ended; from feature level 5, with version 3 in its header">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <data name="resource" id="3" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="CheckIn" id="120" description="Compares a server's journal with the registry, and may store its progress; from feature level 6, with version 4 in its header">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="mac" id="3" type="int64" description="MAC over all following fields by a live key; 0 without a key"/>
        <field name="journalId" id="4" type="int64" description="The ID that is stored in the journal"/>
        <field name="floor" id="5" type="int64" description="The highest token floor that an operator has given it; else 0"/>
        <field name="members" id="6" type="int64" description="A digest of the member addresses; 0 for a single gateway"/>
        <field name="expectedCount" id="7" type="int64" description="Of the stamp that the registry must have for this member"/>
        <field name="expectedNonce" id="8" type="int64" description="Of that stamp"/>
        <field name="nextCount" id="9" type="int64" description="Of the stamp to store"/>
        <field name="nextNonce" id="10" type="int64" description="Of that stamp"/>
        <field name="place" id="11" type="int64" description="A digest of the host's boot and the server's directory"/>
        <field name="position" id="12" type="int64" description="Of the journal's last record"/>
        <field name="tokenHighest" id="13" type="int64" description="The highest token that the journal has fenced with; else 0"/>
        <field name="tokenRaise" id="14" type="int64" description="A token that all future ones must be above; else 0"/>
        <field name="partitionIndex" id="15" type="uint16" description="From 0"/>
        <field name="partitionCount" id="16" type="uint16" description="1 to 1,024"/>
        <field name="kind" id="17" type="uint8" description="A value of CheckInKind"/>
        <field name="member" id="18" type="uint8" description="The server's index, 0 to 4; 0 for a single gateway"/>
        <field name="stopping" id="19" type="uint8" description="1 if the server has stopped serving, else 0"/>
        <data name="location" id="20" type="nameEncoding" description="Where the gateway runs, for display; may be empty"/>
    </sbe:message>

    <sbe:message name="Detach" id="121" description="Removes a client's route and watches from this session; from feature level 7, with version 5 in its header">
        <field name="clientId" id="1" type="int64" description="The client that has left; 0 only tests the feature level"/>
        <field name="requestId" id="2" type="int64" description="Returned in the response; any but 0 marks the session as shared"/>
    </sbe:message>

    <!-- sequencer to client -->

    <sbe:message name="InspectLeases" id="122" description="Like ListLeases, with TTLs and ages; from feature level 7, with version 5 in its header">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="countMax" id="3" type="int32" description="The most leases to return, from 1"/>
        <data name="prefix" id="4" type="nameEncoding" description="Selects the names with this prefix; may be empty"/>
        <data name="after" id="5" type="nameEncoding" description="Selects the names that sort after this one; may be empty"/>
    </sbe:message>

    <sbe:message name="ListWaiters" id="123" description="Requests a page of a resource's waiters, in queue order; from feature level 7, with version 5 in its header">
        <field name="clientId" id="1" type="int64" description="The requesting client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="after" id="3" type="int64" description="The cursor of the previous page, or 0"/>
        <data name="resource" id="4" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="SetGrantDelay" id="125" description="Sets what remains of a running grant delay; an operator's command, from feature level 8, with version 6 in its header">
        <field name="clientId" id="1" type="int64" description="The operator's client"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="remainingMs" id="3" type="int64" description="For how much longer grants are withheld, from 0 to 48 hours"/>
    </sbe:message>

    <sbe:message name="ReleaseSettled" id="126" description="Ends a lease under which nothing more can be written; from feature level 8, with version 6 in its header">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <field name="requestId" id="2" type="int64" description="Unique for this client"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
        <field name="mark" id="4" type="int64" description="Names the gateway's run, and is passed on to the resource's next grant"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="InspectedLeases" id="85" description="A page of live leases; while more is 1, request the next page after the name in last">
        <field name="requestId" id="1" type="int64" description="Of the InspectLeases"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="more" id="3" type="uint8" description="1 if there may be leases after this page, else 0"/>
        <group name="lease" id="4" dimensionType="groupSizeEncoding" description="The leases of this page">
            <field name="holder" id="5" type="int64" description="clientId of the holder"/>
            <field name="token" id="6" type="int64" description="Token of the lease"/>
            <field name="ttlMs" id="7" type="int64" description="The lease's time to live, in milliseconds of log time"/>
            <field name="remainingMs" id="8" type="int64" description="Time left on the lease, in milliseconds of log time"/>
            <field name="ageMs" id="9" type="int64" description="Log time since the grant, or -1 if that preceded feature level 7"/>
            <field name="waiters" id="10" type="int32" description="Number of waiters"/>
            <data name="resource" id="11" type="nameEncoding" description="Name of the resource"/>
        </group>
        <data name="last" id="12" type="nameEncoding" description="The name after which the next page starts, which need not be on this page; empty on the last page"/>
    </sbe:message>

    <sbe:message name="Waiters" id="86" description="A page of a resource's waiters">
        <field name="requestId" id="1" type="int64" description="Of the ListWaiters"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="cursor" id="3" type="int64" description="Where the next page starts, or 0 on the last page"/>
        <group name="waiter" id="4" dimensionType="groupSizeEncoding" description="The waiters of this page">
            <field name="waiterId" id="5" type="int64" description="clientId of the waiter"/>
            <field name="waitedMs" id="6" type="int64" description="Log time since it joined the queue"/>
            <field name="connected" id="7" type="uint8" description="0 if a hand-over would prefer a later waiter, else 1"/>
        </group>
    </sbe:message>

    <sbe:message name="Granted" id="60" description="The lease was granted; from feature level 8 the block is 8 bytes longer, and ends with the int64 mark of a settled release, or 0">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The holder"/>
        <field name="token" id="3" type="int64" description="Token of the grant"/>
        <field name="seal" id="4" type="int64" description="MAC over token, clientId and resource; 0 without a key"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="Time left on the lease, in milliseconds of log time"/>
        <data name="resource" id="7" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Queued" id="61" description="Another client holds the lease; a Granted or a LeaseRefused follows when the wait ends">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The client that waits"/>
        <field name="place" id="3" type="int32" description="Position in the queue, from 1"/>
    </sbe:message>

    <sbe:message name="Denied" id="62" description="Another client holds the lease, and the Acquire does not wait; with token and holder 0, grants are withheld for remainingMs">
        <field name="requestId" id="1" type="int64" description="Of the Acquire"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="token" id="3" type="int64" description="Token of the holder"/>
        <field name="remainingMs" id="4" type="int64" description="Time left on the holder's lease, in milliseconds of log time"/>
        <field name="holder" id="5" type="int64" description="clientId of the holder"/>
    </sbe:message>

    <sbe:message name="Renewed" id="63" description="The lease was extended">
        <field name="requestId" id="1" type="int64" description="Of the Renew"/>
        <field name="clientId" id="2" type="int64" description="The holder"/>
        <field name="token" id="3" type="int64" description="Token of the grant"/>
        <field name="seal" id="4" type="int64" description="The grant sealed with the newest key; 0 without a key"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="Time left on the lease, in milliseconds of log time"/>
    </sbe:message>

    <sbe:message name="LeaseRefused" id="64" description="A command was refused, or a wait ended without a grant">
        <field name="requestId" id="1" type="int64" description="Of the command, 0 if it could not be decoded"/>
        <field name="clientId" id="2" type="int64" description="The requesting client, 0 if that could not be decoded"/>
        <field name="currentToken" id="3" type="int64" description="Token of the current holder of the resource, 0 if none"/>
        <field name="currentHolder" id="4" type="int64" description="clientId of the current holder of the resource, 0 if none"/>
        <field name="verdict" id="5" type="leaseVerdictCode" description="The reason for the refusal"/>
        <field name="reason" id="6" type="leaseEndCode" description="For LEASE_LOST, how the client's lease ended; else 0"/>
    </sbe:message>

    <sbe:message name="Released" id="65" description="The lease was ended by its holder">
        <field name="requestId" id="1" type="int64" description="Of the Release"/>
        <field name="clientId" id="2" type="int64" description="The former holder"/>
        <field name="token" id="3" type="int64" description="Token of the lease"/>
    </sbe:message>

    <sbe:message name="Leases" id="66" description="A page of live leases; while more is 1, request the next page after the name in last">
        <field name="requestId" id="1" type="int64" description="Of the ListLeases"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="more" id="3" type="uint8" description="1 if there may be leases after this page, else 0"/>
        <group name="lease" id="4" dimensionType="groupSizeEncoding" description="The leases of this page">
            <field name="holder" id="5" type="int64" description="clientId of the holder"/>
            <field name="token" id="6" type="int64" description="Token of the lease"/>
            <field name="remainingMs" id="7" type="int64" description="Time left on the lease, in milliseconds of log time"/>
            <field name="waiters" id="8" type="int32" description="Number of waiters"/>
            <data name="resource" id="9" type="nameEncoding" description="Name of the resource"/>
        </group>
        <data name="last" id="10" type="nameEncoding" description="The name after which the next page starts, which need not be on this page; empty on the last page"/>
    </sbe:message>

    <sbe:message name="WaitCancelled" id="67" description="The wait was cancelled; its Acquire gets WAIT_CANCELLED from now on">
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

    <sbe:message name="Described" id="69" description="The state of a resource's lease; with token 0, remainingMs is the time for which grants are withheld">
        <field name="requestId" id="1" type="int64" description="Of the Describe"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="holder" id="3" type="int64" description="clientId of the holder, 0 if none"/>
        <field name="token" id="4" type="int64" description="Token of the lease, 0 if there is none"/>
        <field name="ttlMs" id="5" type="int64" description="The lease's time to live, in milliseconds of log time"/>
        <field name="remainingMs" id="6" type="int64" description="Time left on the lease, in milliseconds of log time"/>
        <field name="waiters" id="7" type="int32" description="Number of waiters"/>
        <data name="resource" id="8" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="Watching" id="70" description="The watch has started, and receives the events after this revision">
        <field name="requestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Lease events so far"/>
    </sbe:message>

    <sbe:message name="LeaseEvent" id="71" description="A change to a watched lease">
        <field name="watchRequestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Number of this event among all lease events, including those that the watch does not match"/>
        <field name="holder" id="4" type="int64" description="clientId of the current or former holder"/>
        <field name="token" id="5" type="int64" description="Token of the lease"/>
        <field name="remainingMs" id="6" type="int64" description="Time left on the lease, in milliseconds of log time; 0 if it has ended"/>
        <field name="kind" id="7" type="eventKindCode" description="What happened"/>
        <data name="resource" id="8" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="WatchDropped" id="72" description="The watcher did not keep up, and gets no more events until it watches again">
        <field name="watchRequestId" id="1" type="int64" description="Of the Watch"/>
        <field name="clientId" id="2" type="int64" description="The client that watches"/>
        <field name="revision" id="3" type="int64" description="Of the last event sent, or of the Watching; 0 if this node does not know it"/>
    </sbe:message>

    <sbe:message name="Unwatched" id="73" description="The watch has ended">
        <field name="requestId" id="1" type="int64" description="Of the Unwatch"/>
        <field name="clientId" id="2" type="int64" description="The client that watched"/>
        <field name="watchRequestId" id="3" type="int64" description="Of the Watch"/>
    </sbe:message>

    <sbe:message name="FloorRaised" id="74" description="The term offset was raised: every future token is above the one in the command">
        <field name="requestId" id="1" type="int64" description="Of the RaiseFloor"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="termOffset" id="3" type="int64" description="What is added to the leadership term from now on"/>
    </sbe:message>

    <sbe:message name="FloorKept" id="75" description="The next token was already above the one in the command: nothing was changed">
        <field name="requestId" id="1" type="int64" description="Of the RaiseFloor"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="termOffset" id="3" type="int64" description="What is added to the leadership term"/>
    </sbe:message>

    <sbe:message name="LastEnd" id="76" description="The response to a DescribeLastEnd">
        <field name="requestId" id="1" type="int64" description="Of the DescribeLastEnd"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="agoMs" id="3" type="int64" description="No lease of the resource has ended more recently than this, in milliseconds of the leader's wall clock"/>
        <field name="exact" id="4" type="uint8" description="1 if a lease ran to its deadline or was revoked at that time, else 0"/>
    </sbe:message>

    <sbe:message name="Detached" id="77" description="The client has neither a route nor a watch in this session">
        <field name="requestId" id="1" type="int64" description="Of the Detach"/>
        <field name="clientId" id="2" type="int64" description="Of the Detach"/>
    </sbe:message>

    <sbe:message name="RepeatWaits" id="78" description="This session may miss the end of a wait unless it repeats the Acquire; from feature level 7">
        <field name="requestId" id="1" type="int64" description="Always 0"/>
        <field name="clientId" id="2" type="int64" description="The client that waits; 0 for all clients of the session"/>
    </sbe:message>

    <sbe:message name="Keys" id="80" description="The live seal keys, by their fingerprints">
        <field name="requestId" id="1" type="int64" description="Of the DescribeKeys or the ChangeKey"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="revision" id="3" type="int64" description="Number of changes; 0 if there has never been a key"/>
        <field name="newest" id="4" type="int64" description="Fingerprint of the key that seals; meaningless if none is live"/>
        <field name="older" id="5" type="int64" description="Fingerprint of the other key; meaningless if fewer than two are live"/>
        <field name="retirementPosition" id="6" type="int64" description="Of the latest retirement in the cluster's log, 0 if none; later snapshots need no retired key"/>
        <field name="live" id="7" type="uint8" description="Live keys: 0 to 2"/>
    </sbe:message>

    <sbe:message name="Access" id="81" description="A page of the access rules, or the one rule that was changed">
        <field name="requestId" id="1" type="int64" description="Of the ChangeAccess or DescribeAccess"/>
        <field name="clientId" id="2" type="int64" description="The operator's client"/>
        <field name="revision" id="3" type="int64" description="Number of changes; pages are consistent only if they have the same revision"/>
        <field name="rules" id="4" type="int32" description="Total number of rules; with 0, everything is allowed"/>
        <field name="from" id="5" type="int32" description="Index of the first rule of the page, from 0"/>
        <field name="more" id="6" type="uint8" description="1 if there are rules after this page, else 0"/>
        <group name="rule" id="7" dimensionType="groupSizeEncoding" description="The rules of this page, in their order">
            <field name="rights" id="8" type="rightsBits" description="The rule's rights; 0 if it was removed"/>
            <data name="principal" id="9" type="nameEncoding" description="The principal's name; * for everybody"/>
            <data name="prefix" id="10" type="nameEncoding" description="The prefix of the resource names that the rule covers; may be empty"/>
        </group>
    </sbe:message>

    <sbe:message name="Limits" id="82" description="The limits of the lease table">
        <field name="requestId" id="1" type="int64" description="Of the DescribeLimits or the ChangeLimits"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="revision" id="3" type="int64" description="Number of changes; 0 for the initial limits"/>
        <field name="values" id="4" type="limitValues" description="The current value of every limit"/>
    </sbe:message>

    <sbe:message name="Journals" id="83" description="A page of the registered journals, or the outcome of a change with the entry that decided it">
        <field name="requestId" id="1" type="int64" description="Of the ChangeJournals or DescribeJournals"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="revision" id="3" type="int64" description="Number of changes; pages are consistent only if they have the same revision"/>
        <field name="outcome" id="4" type="uint8" description="A value of RegistryOutcome"/>
        <field name="complete" id="5" type="uint8" description="0 if a partition without an entry may have had a journal, else 1"/>
        <field name="more" id="6" type="uint8" description="1 if there are entries after this page, else 0"/>
        <group name="journal" id="7" dimensionType="groupSizeEncoding" description="The entries, by partition count and index">
            <field name="journalId" id="8" type="int64" description="The ID that is stored in the journal"/>
            <field name="floor" id="9" type="int64" description="The highest token floor that an operator has given it; else 0"/>
            <field name="members" id="10" type="int64" description="A digest of the member addresses; 0 for a single gateway"/>
            <field name="partitionIndex" id="11" type="uint16" description="From 0"/>
            <field name="partitionCount" id="12" type="uint16" description="1 to 1,024"/>
            <data name="location" id="13" type="nameEncoding" description="Where the gateway runs, for display; may be empty"/>
        </group>
    </sbe:message>

    <sbe:message name="Standing" id="84" description="The response to a CheckIn: the entry that shares names with its partition, and that entry's progress">
        <field name="requestId" id="1" type="int64" description="Of the CheckIn"/>
        <field name="clientId" id="2" type="int64" description="The requesting client"/>
        <field name="token" id="3" type="int64" description="The next token, or for FLOOR one that was issued; 0 if none is left"/>
        <field name="nowMs" id="4" type="int64" description="The leader's wall-clock time, in milliseconds since 1970-01-01T00:00Z"/>
        <field name="journalId" id="5" type="int64" description="The ID that is stored in the journal"/>
        <field name="floor" id="6" type="int64" description="The highest token floor that an operator has given it; else 0"/>
        <field name="members" id="7" type="int64" description="A digest of the member addresses; 0 for a single gateway"/>
        <field name="tokenHighest" id="8" type="int64" description="The highest token that the journal, or one that it has replaced, has fenced with"/>
        <field name="counts" id="9" type="memberValues" description="Of each member's last stamp; 0 if it has not reported"/>
        <field name="nonces" id="10" type="memberValues" description="Of each member's last stamp"/>
        <field name="places" id="11" type="memberValues" description="Of each member's last report"/>
        <field name="positions" id="12" type="memberValues" description="Of each member's last report"/>
        <field name="seenMs" id="13" type="memberValues" description="The leader's wall-clock time at each member's last report, in milliseconds since 1970-01-01T00:00Z; 0 if it has stopped"/>
        <field name="partitionIndex" id="14" type="uint16" description="From 0"/>
        <field name="partitionCount" id="15" type="uint16" description="1 to 1,024; 0 if there is no entry, whose other fields are then 0 too"/>
        <field name="outcome" id="16" type="uint8" description="A value of RegistryOutcome"/>
        <field name="forgotten" id="17" type="uint8" description="1 if an entry was removed at feature level 6 or later, else 0"/>
        <data name="location" id="18" type="nameEncoding" description="Where the gateway runs, for display; may be empty"/>
    </sbe:message>

    <!-- between a client and either server -->

    <sbe:message name="Identify" id="100" description="Sets the client's label, and requests HolderIdentity messages in this session; has no response">
        <field name="requestId" id="1" type="int64" description="Returned by a sequencer that refuses the message; 0 at a gateway"/>
        <field name="clientId" id="2" type="int64" description="The client that the label names"/>
        <data name="label" id="3" type="nameEncoding" description="UTF-8, 0 to 128 bytes, without control characters"/>
    </sbe:message>

    <sbe:message name="HolderIdentity" id="101" description="Precedes a response that names this holder; only after Identify">
        <field name="clientId" id="1" type="int64" description="The holder"/>
        <data name="label" id="2" type="nameEncoding" description="As the holder sent it; empty if it sent none"/>
        <data name="principal" id="3" type="nameEncoding" description="The name under which it logged in; empty without a login"/>
    </sbe:message>
</sbe:messageSchema>
