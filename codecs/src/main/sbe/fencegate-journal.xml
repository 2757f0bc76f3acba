<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.fencegate.codecs.journal"
                   id="5102"
                   version="4"
                   semanticVersion="0.1"
                   description="The records of the journal, and the entries of the fence log and of checkpoints"
                   byteOrder="littleEndian">
    <!--
      Rules of this schema:
      - The header of every message starts with its CRC32C and its length. The CRC covers everything after itself
        (length, rest of the header, block, data). The length lets a reader skip a message that it does not know.
      - 8-byte fields come first, then 4-byte, then smaller ones; every head is a multiple of 8, so that each field is
        aligned on its own size from the start of the header.
      - All records of the journal start with a recordHead, and all entries of the fence log with an entryHead, so that
        position, previous CRC and synced position can be read without knowing the message.
      - The fixed part of an accepted write up to its sequence is 64 bytes: header 16, head 32, token 8, sequence 8.
      - A new field goes to the end of its block with sinceVersion; nothing is ever reused or reordered.
      - A record whose layout is that of version 3 is written with version 3, so that a member of that release can
        apply it. The exception is GenerationStarted, whose version 4 makes the journal's offsets final.
      - Template ids: 1-19 the journal's segments, 20-39 the fence log.
    -->
    <types>
        <composite name="messageHeader" description="The message's checksum and length, followed by the standard SBE header">
            <type name="crc" primitiveType="uint32" description="CRC32C of the rest of the message: the length - 4 bytes after this field"/>
            <type name="length" primitiveType="uint32" description="Bytes of the message from the start of this header"/>
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="recordHead" description="The first field of every journal record">
            <type name="position" primitiveType="int64" description="The record's number in the journal, from 1, across all generations"/>
            <type name="syncedPosition" primitiveType="int64" description="Highest position known to be on disk when this record was appended"/>
            <type name="timestampNs" primitiveType="int64" description="Nanoseconds since 1970-01-01T00:00Z; informational, and never used in a decision"/>
            <type name="previousCrc" primitiveType="uint32" description="CRC of the previous record, even if that is of an earlier generation; 0 for position 1"/>
            <type name="handle" primitiveType="int32" description="The resource's handle; -1 if there is none"/>
        </composite>
        <composite name="entryHead" description="The first field of every fence log entry">
            <type name="fileOffset" primitiveType="int64" description="This entry's offset in the file, in bytes"/>
            <type name="syncedOffset" primitiveType="int64" description="Highest offset of the file known to be on disk when this entry was appended"/>
        </composite>
        <composite name="nameEncoding" description="A resource's name: UTF-8, 1 to 128 bytes; empty if the handle identifies the resource">
            <type name="length" primitiveType="uint16" maxValue="128"/>
            <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
        </composite>
        <composite name="payloadEncoding" description="A record's payload: opaque bytes">
            <type name="length" primitiveType="uint32" maxValue="1073741824"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <type name="magicText" primitiveType="char" length="8" characterEncoding="US-ASCII"/>
        <type name="flag" primitiveType="uint8"/>
        <type name="verdictCode" primitiveType="uint8" description="A value of the wire schema's Verdict"/>
    </types>

    <!-- records of the journal -->

    <sbe:message name="GenerationStarted" id="1" description="The first record of a generation; earlier generations end before its position">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="generation" id="2" type="int64" description="The gateway's generation"/>
        <field name="journalId" id="3" type="int64" description="Random identity of the journal"/>
        <field name="floor" id="4" type="int64" description="The token floor that an operator has set; 0 for none"/>
    </sbe:message>

    <sbe:message name="FenceRaised" id="2" description="A holder opened a resource with a higher token; lower ones are refused from this record on">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="The new fence"/>
        <field name="clientId" id="3" type="int64" description="Client of the grant"/>
        <field name="seal" id="4" type="int64" description="Seal of the grant; 0 without a key"/>
        <data name="resource" id="5" type="nameEncoding" description="Name of the resource"/>
        <data name="label" id="6" type="nameEncoding" sinceVersion="2" description="The session's label, 0 to 128 bytes; empty if it sent none"/>
        <data name="principal" id="7" type="nameEncoding" sinceVersion="2" description="The session's login, 0 to 64 bytes; empty without one"/>
    </sbe:message>

    <sbe:message name="WriteAccepted" id="3" description="A fenced write: the resource's new content">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="Token of the write: the fence"/>
        <field name="sequence" id="3" type="int64" description="The write's number under this token, from 1"/>
        <field name="payloadCrc" id="4" type="uint32" description="CRC32C of the payload as the client computed it; 0xFFFFFFFF with an empty payload is a deletion"/>
        <data name="payload" id="5" type="payloadEncoding" description="The bytes that were sent"/>
    </sbe:message>

    <sbe:message name="RequestRefused" id="4" description="A refusal that is journaled for audit">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="Token of the refused request"/>
        <field name="sequence" id="3" type="int64" description="Sequence of the refused write; 0 for an open"/>
        <field name="clientId" id="4" type="int64" description="Client of the refused request"/>
        <field name="fenceToken" id="5" type="int64" description="The fence at that moment; 0 if the resource has none"/>
        <field name="omitted" id="6" type="int32" description="Refusals that were not journaled since the last one, because of the limit"/>
        <field name="verdict" id="7" type="verdictCode" description="Why it was refused"/>
        <field name="payloadLength" id="11" type="int32" sinceVersion="3" description="Of the refused write; -1 for an open"/>
        <field name="payloadCrc" id="12" type="uint32" sinceVersion="3" description="The client's checksum of the refused write; 0 for an open"/>
        <data name="resource" id="8" type="nameEncoding" description="Name of the resource if it has no handle"/>
        <data name="label" id="9" type="nameEncoding" sinceVersion="2" description="The session's label, 0 to 128 bytes; empty if it sent none"/>
        <data name="principal" id="10" type="nameEncoding" sinceVersion="2" description="The session's login, 0 to 64 bytes; empty without one"/>
    </sbe:message>

    <sbe:message name="SegmentHeader" id="5" description="Starts every segment, and is on disk before its first record; it is not a record, and has no position">
        <field name="journalId" id="1" type="int64" description="Random identity of the journal"/>
        <field name="generation" id="2" type="int64" description="The gateway's generation"/>
        <field name="segment" id="3" type="int32" description="Number of the segment within its generation, from 1"/>
        <field name="salt" id="4" type="uint32" description="Random; XORed into the CRC of every record of the segment, so that a payload cannot be mistaken for a record"/>
    </sbe:message>

    <sbe:message name="FenceReclaimed" id="6" sinceVersion="3" description="A fence without a record was removed, and its handle is vacant">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="The removed fence; names without a fence need a higher token from this record on"/>
    </sbe:message>

    <sbe:message name="RecordAppended" id="7" sinceVersion="4" description="A fenced write that is part of an atomic batch, or has flags">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="Token of the write: the fence"/>
        <field name="sequence" id="3" type="int64" description="The write's number under this token, from 1"/>
        <field name="payloadCrc" id="4" type="uint32" description="CRC32C of the payload as the client computed it"/>
        <field name="batchIndex" id="5" type="uint16" description="The record's number in its batch, from 0"/>
        <field name="batchCount" id="6" type="uint16" description="Records in the batch, 1 to 1,000; their positions are consecutive"/>
        <field name="flags" id="7" type="uint8" description="1: chunk of a snapshot; 2: its first chunk; 4: its last chunk"/>
        <data name="payload" id="8" type="payloadEncoding" description="The bytes that were sent"/>
    </sbe:message>

    <sbe:message name="ResourceTrimmed" id="8" sinceVersion="4" description="The holder gave up a resource's records below an offset; retention keeps the others">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="Token of the trim: the fence"/>
        <field name="offsetBefore" id="3" type="int64" description="The lowest offset that may still be read; at most the next offset"/>
    </sbe:message>

    <sbe:message name="OffsetsAssigned" id="9" sinceVersion="4" description="A leader's offsets for a resource of an upgraded journal; with the handle -1, all offsets are final">
        <field name="head" id="1" type="recordHead" description="Position, synced position, timestamp, previous CRC and handle"/>
        <field name="token" id="2" type="int64" description="The resource's fence"/>
        <field name="offsetTrimmed" id="3" type="int64" description="The lowest offset that may be read"/>
        <field name="offsetNext" id="4" type="int64" description="The offset of the next accepted write"/>
        <field name="incarnation" id="5" type="int64" description="Identifies this count of offsets; 0 if there is no record"/>
    </sbe:message>

    <!-- the fence log -->

    <sbe:message name="FenceLogHeader" id="20" description="Starts the fence log, and identifies its journal">
        <field name="journalId" id="1" type="int64" description="Random identity of the journal"/>
        <field name="format" id="2" type="int32" description="Version of the directory's format"/>
        <field name="magic" id="3" type="magicText" description="FENCELOG"/>
    </sbe:message>

    <sbe:message name="FenceEntry" id="21" description="A raised fence">
        <field name="head" id="1" type="entryHead" description="Offset and synced offset"/>
        <field name="token" id="2" type="int64" description="The fence"/>
        <field name="clientId" id="3" type="int64" description="Client of the grant"/>
        <field name="seal" id="4" type="int64" description="Seal of the grant; 0 without a key"/>
        <field name="handle" id="5" type="int32" description="The resource's handle"/>
        <data name="resource" id="6" type="nameEncoding" description="Name of the resource"/>
    </sbe:message>

    <sbe:message name="SyncedPosition" id="23" description="How far the journal and the fence log are synced; stored in two slots that are written alternately">
        <field name="count" id="1" type="int64" description="Counts the writes of both slots: the higher one is newer"/>
        <field name="position" id="2" type="int64" description="Highest position of the journal known to be on disk"/>
        <field name="fileOffset" id="3" type="int64" description="Highest offset of this file known to be on disk"/>
    </sbe:message>

    <sbe:message name="Checkpoint" id="24" description="Starts a checkpoint, and states how much of the journal it covers; its ResourceEntry messages follow in handle order">
        <field name="journalId" id="1" type="int64" description="Random identity of the journal"/>
        <field name="generationLast" id="2" type="int64" description="Highest generation that has ever started; its number is never reused"/>
        <field name="generation" id="3" type="int64" description="Generation of the last record that this checkpoint covers; 0 for none"/>
        <field name="position" id="4" type="int64" description="Position of that record, which was on disk before this checkpoint"/>
        <field name="locator" id="5" type="int64" description="Locator of that record"/>
        <field name="syncedPosition" id="6" type="int64" description="Highest position of the journal known to be on disk"/>
        <field name="entryOffset" id="7" type="int64" description="Offset of the first fence log entry that recovery reads after this checkpoint"/>
        <field name="floor" id="8" type="int64" description="The token floor that an operator has set; 0 for none"/>
        <field name="crc" id="9" type="uint32" description="CRC of the record at the position"/>
        <field name="resources" id="10" type="int32" description="Number of ResourceEntry messages that follow"/>
        <field name="format" id="11" type="int32" description="Version of the directory's format"/>
        <field name="magic" id="12" type="magicText" description="FENCECPT"/>
        <field name="numbered" id="13" type="flag" sinceVersion="4" description="1 if the offsets are final; 0 while the members of an upgraded cluster may differ in them"/>
    </sbe:message>

    <sbe:message name="ResourceEntry" id="25" description="One resource's state in a checkpoint">
        <field name="token" id="1" type="int64" description="The fence"/>
        <field name="clientId" id="2" type="int64" description="Client of the fence's grant"/>
        <field name="seal" id="3" type="int64" description="Seal of the fence's grant; 0 without a key"/>
        <field name="lastToken" id="4" type="int64" description="Token of the last accepted record; 0 if there is none"/>
        <field name="lastSequence" id="5" type="int64" description="Sequence of the last accepted record"/>
        <field name="lastGeneration" id="6" type="int64" description="Generation of the last accepted record"/>
        <field name="lastPosition" id="7" type="int64" description="Position of the last accepted record"/>
        <field name="lastLocator" id="8" type="int64" description="Locator of the last accepted record"/>
        <field name="lastPayloadCrc" id="9" type="uint32" description="CRC32C of the last accepted record's payload"/>
        <field name="runningCrc" id="10" type="uint32" description="CRC32C over the payload CRCs of the writes under the fence's token"/>
        <field name="handle" id="11" type="int32" description="The resource's handle"/>
        <field name="journaled" id="12" type="flag" description="1 if the journal holds this fence at or below the checkpoint's position; 0 if only the fence log does"/>
        <field name="reclaimJournaled" id="14" type="flag" sinceVersion="3" description="1 if the journal holds the handle's last reclaim, or there was none"/>
        <field name="reclaimedToken" id="15" type="int64" sinceVersion="3" description="The last fence that was reclaimed from this handle, or 0"/>
        <field name="kept" id="16" type="flag" sinceVersion="4" description="Not 0 if retention must keep the records from offsetTrimmed on; 2 if the last record is a deletion that a trim has followed"/>
        <field name="offsetTrimmed" id="17" type="int64" sinceVersion="4" description="The lowest offset that may be read"/>
        <field name="offsetNext" id="18" type="int64" sinceVersion="4" description="The offset of the next accepted write"/>
        <field name="incarnation" id="19" type="int64" sinceVersion="4" description="Position of the record with which the offsets began; 0 if there is no record"/>
        <data name="resource" id="13" type="nameEncoding" description="Name of the resource; empty if the handle is vacant"/>
    </sbe:message>

    <sbe:message name="ReclaimEntry" id="26" sinceVersion="3" description="A reclaimed fence, logged before its handle is used again">
        <field name="head" id="1" type="entryHead" description="Offset and synced offset"/>
        <field name="token" id="2" type="int64" description="The reclaimed fence"/>
        <field name="handle" id="3" type="int32" description="Its handle"/>
    </sbe:message>
</sbe:messageSchema>
