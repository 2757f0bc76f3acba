package io.fencegate.client.gateway;

import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** Receives a gateway's decoded responses, on the client's thread and inside a poll. */
interface GatewayResponseHandler {
    void onWelcome(long correlationId, long journalId, long generation, int payloadLengthMax, int responsesPendingMax);

    /** {@code offsetBase} is {@code WriterSession.NO_OFFSETS} if the gateway reported none. */
    void onOpened(long correlationId, Opened opened, long offsetBase);

    /** The arguments describe the resource after the write. */
    void onOpenedAndWritten(long correlationId, Opened opened, long offsetBase);

    void onOpenRefused(long correlationId, Verdict verdict, long fenceToken, long fenceClientId, long proof);

    void onWriteAccepted(int handle, long token, long sequence, Verdict verdict, long generation, long position);

    /** The sequence and the position are those of the first write. Both rise by one for each further write. */
    void onWriteRunAccepted(int handle, long token, long sequence, int count, long generation, long position);

    void onWriteRefused(
            int handle,
            long token,
            long sequence,
            Verdict verdict,
            long fenceToken,
            long fenceClientId,
            long sequenceExpected);

    void onTrimmed(long correlationId, Verdict verdict, long fenceToken, long fenceClientId, long offsetNext);

    /** {@code recordOffset} is -1 if the gateway reported none. The last three arguments locate the payload. */
    void onLastRecord(
            long correlationId,
            GatewayReply.RecordPlace record,
            long recordOffset,
            int payloadCrc,
            DirectBuffer buffer,
            int offset,
            int length);

    void onRequestRefused(long correlationId, int templateId, Verdict verdict);

    /** Receives a description of a message that is not a valid response in this protocol version. */
    void onUnreadable(String details);
}
