package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.NameResolver;
import io.aeron.driver.media.UdpChannel;
import io.fencegate.testsupport.Bytecode;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aeron and Agrona still report these errors with the texts that Fencegate recognises. */
class ErrorTextsTest {
    @Test
    void anUnresolvedEndpointIsRecognisedWithItsHost() {
        final NameResolver noNames = new DefaultNameResolver() {
            @Override
            public InetAddress resolve(final String name, final String parameter, final boolean isReResolution) {
                return null;
            }
        };
        final Exception error =
                assertThrows(Exception.class, () -> UdpChannel.parse("aeron:udp?endpoint=peer:9000", noNames));

        assertTrue(ErrorTexts.isUnresolved(error), error::toString);
        assertTrue(ErrorTexts.isUnresolved(error, List.of("other", "peer")), error::toString);
        assertFalse(ErrorTexts.isUnresolved(error, List.of("other", "pe")));
        assertFalse(ErrorTexts.isUnresolved(assertThrows(Exception.class, () -> UdpChannel.parse("aeron:udp"))));
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsRecognised(@TempDir final Path parent) throws IOException {
        final File belowAFile =
                Files.createFile(parent.resolve("file")).resolve("driver").toFile();
        final Exception error = assertThrows(Exception.class, () -> IoUtil.ensureDirectoryExists(belowAFile, "aeron"));

        assertTrue(ErrorTexts.isDirectoryFailure(error), error::toString);
        assertFalse(ErrorTexts.isDirectoryFailure(new IllegalArgumentException()));
    }

    @Test
    void theSessionLimitIsRecognised() {
        final String refusal = Bytecode.of("io.aeron.cluster.SessionManager", "onSessionConnect");

        assertTrue(ErrorTexts.isSessionLimit(new IllegalStateException(refusal)), refusal);
        assertFalse(ErrorTexts.isSessionLimit(new IllegalStateException()));
    }
}
