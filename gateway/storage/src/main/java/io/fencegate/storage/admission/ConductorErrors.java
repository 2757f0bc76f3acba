package io.fencegate.storage.admission;

import java.nio.file.NoSuchFileException;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;

/**
 * Makes every error of the gateway's Aeron conductor fatal, except one: a missing log file. That means that a client
 * connected and left before this process noticed it, so there is nothing to admit.
 *
 * <p>Any thread.
 */
public final class ConductorErrors implements ErrorHandler {
    @Override
    public void onError(final Throwable error) {
        if (!isClientGone(error)) {
            LangUtil.rethrowUnchecked(error);
        }
    }

    static boolean isClientGone(final Throwable error) {
        return error.getCause() instanceof NoSuchFileException;
    }
}
