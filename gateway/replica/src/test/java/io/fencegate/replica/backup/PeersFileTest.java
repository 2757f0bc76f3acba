package io.fencegate.replica.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.SealKey;
import io.fencegate.replica.transfer.Peers;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If power loss took this file, a journal that lacks its last writes would pass for complete. */
class PeersFileTest {
    @Test
    void aBackupGetsOnlyTheCurrentKeysForItsQuery(@TempDir final Path directory) throws IOException {
        final List<SealKey> live = new ArrayList<>(List.of(SealKey.parse("11".repeat(SealKey.LENGTH))));
        final Sealing sealing = Sealing.of(
                purpose -> live.stream().map(key -> key.derive(purpose)).toList(), Sealing.State.SEALED);
        final Peers peers = new Peers(1, 0, List.of(InetSocketAddress.createUnresolved("localhost", 1)), sealing);
        final PeersFile file = new PeersFile(directory.resolve("journal"));
        file.write(peers);

        live.set(0, SealKey.parse("22".repeat(SealKey.LENGTH)));
        file.write(peers);

        final Peers read = file.read().orElseThrow();
        assertEquals(peers.addresses(), read.addresses());
        assertEquals(sealing.keys(Peers.QUERY_PURPOSE), read.sealing().keys(Peers.QUERY_PURPOSE));
        assertEquals(Sealing.State.SEALED, read.sealing().state());

        file.delete();
        live.clear();
        file.write(peers);
        assertEquals(Optional.empty(), file.read(), "the member has stopped");
    }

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
