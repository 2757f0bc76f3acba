package io.fencegate.client.broken;

import io.aeron.Image;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.exceptions.AeronException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;

/** Breaks each rule about Aeron's internals on purpose. It is never run. */
public final class UsesAeronInternals extends SendChannelEndpoint {
    UsesAeronInternals() {
        super(null, null, null);
    }

    static Field privateField() throws NoSuchFieldException {
        return Image.class.getDeclaredField("logBuffers");
    }

    static MethodHandles.Lookup privateLookup() throws IllegalAccessException {
        return MethodHandles.privateLookupIn(Image.class, MethodHandles.lookup());
    }

    static long stackDepth() {
        return StackWalker.getInstance().walk(frames -> frames.count());
    }

    static String thrower(final AeronException error) {
        return error.getStackTrace()[0].getMethodName();
    }

    static RequestVoteEncoder fabricatedMessage() {
        return new RequestVoteEncoder();
    }

    static void configureExecutor(final MediaDriver.Context context) {
        context.asyncExecutorThreadFactory(Thread::new);
    }

    static boolean isTimeout(final AeronException error) {
        return error.getMessage().contains("timeout");
    }
}
