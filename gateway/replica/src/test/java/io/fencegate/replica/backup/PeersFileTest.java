package io.fencegate.replica.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.replica.transfer.Peers;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If power loss took this file, a journal that lacks its last writes would pass for complete. */
class PeersFileTest {
    @Test
    void itIsSyncedWithItsDirectory(@TempDir final Path directory) throws IOException {
        final Path events = directory.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            new PeersFile(directory.resolve("journal"))
                    .write(new Peers(1, 0, List.of(InetSocketAddress.createUnresolved("localhost", 1)), Sealing.NONE));
            recording.stop();
            recording.dump(events);
        }

        final List<Path> synced = RecordingFile.readAllEvents(events).stream()
                .map(event -> Path.of(event.getString("path")))
                .filter(path -> path.startsWith(directory))
                .toList();
        assertEquals(List.of(directory.resolve("peers.new"), directory), synced);
    }
}
