package io.fencegate.proxy.sequencer;

import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.WatchDecoder;
import org.agrona.DirectBuffer;

/** A client's command, from its arrival until its last response. Its repeats belong to the same request. */
final class Request {
    final Key key;
    final DirectBuffer command;

    /** The {@code Identify} that preceded it in its stream. */
    final DirectBuffer identify;

    /** The newest stream that has sent it, which gets its responses. */
    ClientStream owner;

    /** The stream in whose window it counts, or null if it is not in flight. */
    ClientStream sender;

    /** When it was sent, or when it stopped being in flight. */
    long sinceNs;

    boolean wasSent;

    /** Whether it has had {@code Queued} or {@code Watching}. */
    boolean isConfirmed;

    /** Comparable, so that IDs with equal hashes cannot make a hash map slow. */
    record Key(long clientId, long requestId) implements Comparable<Key> {
        @Override
        public int compareTo(final Key other) {
            final int order = Long.compare(clientId, other.clientId);
            return order != 0 ? order : Long.compare(requestId, other.requestId);
        }
    }

    Request(final Key key, final DirectBuffer command, final ClientStream owner) {
        this.key = key;
        this.command = command;
        this.owner = owner;
        identify = owner.identify;
    }

    boolean isAcquire() {
        return Messages.templateId(command) == AcquireDecoder.TEMPLATE_ID;
    }

    boolean isRenewal() {
        return Messages.templateId(command) == RenewDecoder.TEMPLATE_ID;
    }

    boolean isWatch() {
        return Messages.templateId(command) == WatchDecoder.TEMPLATE_ID;
    }

    /** Whether it is a watch or an acquire that may wait, for which the sequencer can send a message at any time. */
    boolean isSubscription() {
        return isWatch() || isAcquire() && Messages.field(command, AcquireDecoder.waitMsEncodingOffset()) > 0;
    }
}
