package io.fencegate.transport.datagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** The specification's example, which was computed with Node's {@code crypto} module. */
class SpecifiedBytesTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void anInitiatorSendsTheBytesOfTheExample() throws IOException {
        final SecretKey key = new SecretKeySpec(HEX.parseHex(example("cluster key")), "HmacSHA256");
        final byte[] confirm = HEX.parseHex(example("CONFIRM"));
        final SealingBuffers buffers = new SealingBuffers();
        final int length = buffers.opened.putStringWithoutLengthAscii(0, "hello");

        new Session(key, Handshake.body(confirm), true).seal(Header.DATA, buffers.opened, 0, length, buffers.sealed, 0);

        final byte[] data = new byte[length + Session.OVERHEAD];
        buffers.sealed.getBytes(0, data);
        assertEquals(example("DATA"), HEX.formatHex(data));
        assertEquals(example("CONFIRM"), HEX.formatHex(Handshake.confirm(Arrays.copyOf(confirm, 56), key)));
    }

    private static String example(final String name) throws IOException {
        return Files.readAllLines(Path.of("../../docs/spec/sealing.md")).stream()
                .filter(line -> line.startsWith(name + "  "))
                .map(line -> line.substring(name.length()).strip())
                .findFirst()
                .orElseThrow();
    }
}
