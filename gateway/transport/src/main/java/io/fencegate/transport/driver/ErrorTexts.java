package io.fencegate.transport.driver;

import io.aeron.cluster.ConsensusModule;
import java.util.Collection;

/**
 * Recognises the errors that Aeron and Agrona give no type or code of their own, by their text. No upstream issue is
 * known for any of them.
 */
public final class ErrorTexts {
    /** What precedes the endpoint in the error of Aeron's {@code UdpChannel}. */
    private static final String UNRESOLVED = "unresolved - endpoint=";

    private ErrorTexts() {}

    /** Returns whether an error only says that an endpoint's name does not resolve. */
    public static boolean isUnresolved(final Throwable error) {
        return String.valueOf(error.getMessage()).contains(UNRESOLVED);
    }

    /** Returns whether an error only says that one of these hosts does not resolve. */
    public static boolean isUnresolved(final Throwable error, final Collection<String> hosts) {
        final String message = String.valueOf(error.getMessage());
        return hosts.stream().anyMatch(host -> message.contains(UNRESOLVED + host + ":"));
    }

    /** Returns whether {@code SessionManager.onSessionConnect} has refused a client because of the session limit. */
    public static boolean isSessionLimit(final Throwable error) {
        return String.valueOf(error.getMessage()).contains(ConsensusModule.Configuration.SESSION_LIMIT_MSG);
    }

    /** Returns whether Agrona's {@code IoUtil} could not create a directory of the media driver. */
    public static boolean isDirectoryFailure(final Throwable error) {
        return error instanceof IllegalArgumentException
                && String.valueOf(error.getMessage()).startsWith("could not create");
    }
}
