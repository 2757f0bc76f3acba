package io.fencegate.storage.replay;

import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.Session;
import org.agrona.DirectBuffer;

/** A fetch or a list that has not had its response. The replay agent's thread. */
abstract class PendingRead extends Waiters.Waiter {
    /** What an attempt to respond has come to. */
    enum Outcome {
        /** The response is in the shared buffer. */
        ENCODED,
        /** It is to be tried again in the next duty cycle. */
        DELAYED,
        /** It waits for a record. */
        PARKED
    }

    final ReadPoint readPoint;
    long correlationId;

    /** Null unless the request is to be refused. */
    Verdict refusal;

    /** Of the encoded response, without its header. */
    int responseLength;

    /** The bytes of payload that were read for the response, which measures its cost. */
    int lengthRead;

    /** When a wait for records ends. */
    long deadlineNs;

    /** Where this is among its session's parked fetches. */
    int parkedIndex;

    PendingRead(final ReadPoint readPoint) {
        this.readPoint = readPoint;
    }

    /** Returns the name or prefix that is to be read, which fills its buffer. */
    abstract DirectBuffer name();

    /** Returns why a session may not have this request served here, or null. */
    abstract Verdict refusalFor(Session reader);

    /** Tries to encode the response from the index, which has reached the read point. Throws what the index throws. */
    abstract Outcome respond(long nowNs);

    /** Encodes the refusal, and returns its length without the header. */
    abstract int encodeRefusal();

    /** Called once a response is sent. Returns true if the request is to get another. */
    boolean advance() {
        return false;
    }

    /** The last response is sent, or the connection has ended. */
    abstract void release();
}
