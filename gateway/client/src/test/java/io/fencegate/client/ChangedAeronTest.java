package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.ChangedLibrary;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application whose Aeron lacks a private member that the embedded driver uses. */
class ChangedAeronTest {
    /** Starts and stops a driver. */
    public static final class Launch implements Runnable {
        @Override
        public void run() {
            EmbeddedDriver.launch().close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.aeron.driver.Sender.doSend", "io.aeron.driver.NetworkPublication.mtuLength"})
    void everyLaunchFailsWithAnExceptionThatNamesTheMember(final String member) throws ReflectiveOperationException {
        final Runnable launch = new ChangedLibrary(member).create(Launch.class, Runnable.class);

        for (int attempt = 0; attempt < 2; attempt++) {
            final String message =
                    assertThrows(IllegalStateException.class, launch::run).getMessage();

            assertTrue(message.contains(member) && message.contains("Import fencegate-bom"), message);
        }
    }
}
