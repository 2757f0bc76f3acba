package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.replica.transfer.Peers;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The members of {@code up} have no key file if tokens are external, and still keep other local users out. */
@Tag("system")
@Timeout(300)
class LocalMembersTest {
    @RegisterExtension
    private final SpawnedServers servers = new SpawnedServers();

    @TempDir
    private Path directory;

    @Test
    void aJournalPortServesOnlyThoseWhoCanReadTheDirectory() throws IOException {
        final Path data = directory.resolve("data");
        final Spawned up = servers.start(
                directory,
                ("up --gateways 3 --set tokens.issuer=etcd --set gateway.warmup=0 --dir " + data).split(" "));
        assertNotNull(up.line(), up.err());
        final InProcess written = InProcess.run(
                Map.of(),
                "record\n",
                ("write orders --token 1 --issuer etcd:test --timeout 1m --dir " + data).split(" "));
        assertEquals(0, written.exitCode(), written::toString);

        final Path member = GatewayDirectory.member(data, 0);
        Await.slowlyUntil(() -> Files.exists(member.resolve("peers")), () -> "the addresses of the members");
        final List<String[]> lines = Files.readAllLines(member.resolve("peers")).stream()
                .map(line -> line.split(" "))
                .toList();
        final List<InetSocketAddress> ports = lines.subList(1, 4).stream()
                .map(words -> InetSocketAddress.createUnresolved(words[0], Integer.parseInt(words[1])))
                .toList();
        final Peers stranger = new Peers(Long.parseLong(lines.getFirst()[0]), 0, ports, Sealing.NONE);
        assertEquals(0, stranger.countRunning());
        assertEquals(Optional.empty(), stranger.confirmEnd());

        final InProcess backup = InProcess.run(
                "backup", data.toString(), directory.resolve("backups").toString());
        assertEquals(0, backup.exitCode(), backup::toString);
    }
}
