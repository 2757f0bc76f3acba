package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.FirewalledNetwork.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Records every packet of a private network namespace. */
final class PacketCapture {
    /** Java has no packet sockets. The end of the standard input ends the capture. */
    private static final String PROGRAM = """
            import select, socket, struct, sys
            ETH_P_ALL, SO_RCVBUFFORCE, SOL_PACKET, PACKET_STATISTICS = 3, 33, 263, 6
            packets = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL))
            packets.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 128 << 20)
            print('capturing', flush=True)
            with open(sys.argv[1], 'wb') as file:
                while packets in select.select([packets, sys.stdin], [], [])[0]:
                    packet, address = packets.recvfrom(1 << 17)
                    if address[2] != socket.PACKET_OUTGOING:
                        file.write(packet)
            print('dropped=%d' % struct.unpack('II', packets.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))[1])
            """;

    private final Path file;
    private final Command recorder;

    PacketCapture(final FirewalledNetwork network, final Path file) throws IOException {
        this.file = file;
        recorder = network.startProgram(List.of("python3", "-c", PROGRAM, file.toString()));
        recorder.await("capturing");
    }

    /** Ends the capture, and returns its bytes as characters. Fails if it has missed a packet. */
    String finish() throws IOException, InterruptedException {
        recorder.process().getOutputStream().close();
        recorder.assertExit(0);
        assertTrue(recorder.output().contains("dropped=0\n"), recorder::output);
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
