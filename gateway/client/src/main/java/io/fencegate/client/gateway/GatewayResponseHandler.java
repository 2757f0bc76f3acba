package io.fencegate.client.gateway;

import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** Receives a gateway's decoded responses, on the client's thread and inside a poll. */
interface GatewayResponseHandler {
    void onWelcome(long correlationId, long journalId, long generation, int payloadLengthMax, int responsesPendingMax);

    void onOpened(
            long correlationId,
            int handle,
            long token,
            long sequenceLast,
            int runningCrc,
            long lastToken,
            long lastSequence,
            long lastGeneration,
            long lastPosition);

    void onOpenRefused(long correlationId, Verdict verdict, long fenceToken, long fenceClientId, long proof);

    void onWriteAccepted(int handle, long token, long sequence, Verdict verdict, long generation, long position);

    void onWriteRefused(
            int handle,
            long token,
            long sequence,
            Verdict verdict,
            long fenceToken,
            long fenceClientId,
            long sequenceExpected);

    void onLastRecord(
            long correlationId,
            long token,
            long sequence,
            long generation,
            long position,
            int payloadCrc,
            DirectBuffer buffer,
            int offset,
            int length);

    void onRequestRefused(long correlationId, int templateId, Verdict verdict);

    /** Receives a description of a message that is not a valid response in this protocol version. */
    void onUnreadable(String details);
}
