package io.fencegate.benchmarks.steps.write;

import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.gateway.RequestStream;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.journal.Journal;
import io.fencegate.journal.RecordReader;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayFacts;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.agrona.DirectBuffer;

/**
 * Calls into package-private steps of the product, so that its own classes are measured and not copies. A constant
 * method handle costs as much as a call. Thread-safe.
 */
final class Internals {
    private static final MethodHandles.Lookup LINE;
    private static final MethodHandles.Lookup CLIENT;
    private static final MethodHandle ON_MESSAGE;
    private static final MethodHandle WRITE;

    static {
        try {
            LINE = MethodHandles.privateLookupIn(EventLoopAgent.class, MethodHandles.lookup());
            CLIENT = MethodHandles.privateLookupIn(GatewaySession.class, MethodHandles.lookup());
            final MethodType onMessage = MethodType.methodType(
                    void.class, Session.class, DirectBuffer.class, int.class, int.class, int.class);
            ON_MESSAGE = LINE.findVirtual(line("RequestDecoder"), "onMessage", onMessage.changeReturnType(Action.class))
                    .asType(onMessage.insertParameterTypes(0, Object.class));
            final MethodType write = MethodType.methodType(
                    long.class, int.class, long.class, long.class, int.class, DirectBuffer.class, int.class, int.class);
            WRITE = CLIENT.findVirtual(requestPublisher(), "write", write)
                    .asType(write.insertParameterTypes(0, Object.class));
        } catch (final ReflectiveOperationException moved) {
            throw new ExceptionInInitializerError(moved);
        }
    }

    private Internals() {}

    private static Class<?> line(final String name) throws ReflectiveOperationException {
        return LINE.findClass(EventLoopAgent.class.getPackageName() + "." + name);
    }

    private static Class<?> requestPublisher() throws ReflectiveOperationException {
        return CLIENT.findClass(GatewaySession.class.getPackageName() + ".RequestPublisher");
    }

    /** What decodes requests. */
    static Object requestAdapter(final RequestHandler handler) throws Throwable {
        return LINE.findConstructor(line("RequestDecoder"), MethodType.methodType(void.class, RequestHandler.class))
                .invoke(handler);
    }

    /** Decodes one message, and hands it on. */
    static void onMessage(
            final Object requestAdapter,
            final Session session,
            final DirectBuffer buffer,
            final int offset,
            final int length)
            throws Throwable {
        ON_MESSAGE.invokeExact(requestAdapter, session, buffer, offset, length, length);
    }

    /** The journal as the fencing rules appends to it; also its progress. */
    static Recorder journalRecorder(final Journal journal) throws Throwable {
        final MethodType type =
                MethodType.methodType(void.class, Journal.class, AppendedPosition.class, TokenCeiling.class);
        return (Recorder) LINE.findConstructor(line("JournalRecorder"), type)
                .invoke(journal, new AppendedPosition(), TokenCeiling.none());
    }

    /** What encodes responses, for one client. */
    static ResponseSink answerPublisher(
            final ExclusivePublication publication,
            final GatewayFacts facts,
            final RecordReader reader,
            final FenceTable fences)
            throws Throwable {
        final Class<?> wayType = line("ResponseTarget");
        final Object way =
                LINE.findConstructor(wayType, MethodType.methodType(void.class)).invoke();
        LINE.findVirtual(wayType, "select", MethodType.methodType(void.class, ExclusivePublication.class))
                .invoke(way, publication);
        final MethodType type = MethodType.methodType(
                void.class, wayType, GatewayFacts.class, RecordReader.class, OlderRecords.class, FenceTable.class);
        return (ResponseSink) LINE.findConstructor(line("ResponsePublisher"), type)
                .invoke(way, facts, reader, new OlderRecords(), fences);
    }

    /** What encodes a client's requests. */
    static Requests requests(final ExclusivePublication publication) throws Throwable {
        final MethodType type = MethodType.methodType(void.class, RequestStream.class);
        final RequestStream stream = new RequestStream.Published(publication);
        return new Requests(CLIENT.findConstructor(requestPublisher(), type).invoke(stream));
    }

    /** The client's {@code RequestPublisher}. One thread. */
    record Requests(Object publisher) {
        /** Encodes and offers a write, and returns the publication's result. */
        long write(
                final int handle,
                final long token,
                final long sequence,
                final int payloadCrc,
                final DirectBuffer payload,
                final int offset,
                final int length)
                throws Throwable {
            return (long) WRITE.invokeExact(publisher, handle, token, sequence, payloadCrc, payload, offset, length);
        }
    }
}
