package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked tar.gz on hosts with IPv6, noexec mounts, mounted secrets and oddly named directories. */
@Tag("system")
@Timeout(300)
class HostConditionsIT {
    private static final String PRELUDE = """
        set -eu
        cd "$1"; tar xzf "$2" --strip-components=1
        export PATH="$PWD/bin:$PATH" HOME="$PWD/home" XDG_STATE_HOME="$PWD/state" FENCEGATE_CACHE=
        pids=
        trap 'code=$?; for pid in $pids; do kill $pid && wait $pid || true; done; [ $code = 0 ] || cat "$1/log"' EXIT
        exec 2>log
        serve() {
            fencegate "$@" >"$1.out" &
            pids="$! $pids"
            until grep -qs READY "$1.out"; do kill -0 $!; sleep 0.1; done
        }
        """;

    @TempDir
    private Path directory;

    @Test
    void theVersionIsPrinted() throws Exception {
        assertEquals(
                "fencegate " + System.getProperty("distribution.version") + "\n",
                run("fencegate --version 2>/dev/null"));
    }

    @Test
    void theCommitIsPrintedToStandardError() throws Exception {
        final Path git = Path.of(System.getProperty("root.directory"), ".git");
        final String head = run("git --git-dir='" + git + "' rev-parse HEAD 2>/dev/null || echo unknown");
        assertEquals(
                "commit " + head, run("fencegate --version 2>&1 >/dev/null").replace("-dirty", ""));
    }

    @Test
    void noProfileDisablesIpv6() throws Exception {
        assertEquals("absent\n", run("grep -r preferIPv4Stack tuning || echo absent"));
    }

    @Test
    @Tag("full")
    void aWorldReadableSecretNeedsTheOverride() throws Exception {
        assertEquals("2\nalice\n", run("""
            fencegate credentials users add alice >&2
            chmod 644 users
            fencegate credentials users || echo $?
            FENCEGATE_ALLOW_WORLD_READABLE_SECRETS=true fencegate credentials users
            """));
    }

    @Test
    @Tag("full")
    void aTildeIsTheHomeDirectoryUnlessTheLiteralPathExists() throws Exception {
        assertEquals("alice\n", run("""
            mkdir home
            fencegate credentials '~/users' add alice >&2
            test -f home/users
            mv home './~'
            fencegate credentials '~/users'
            """));
    }

    @Test
    @Tag("full")
    void itServesWithANoexecTemporaryDirectory() throws Exception {
        assumeNamespace("-m");
        assertEquals("one\n", run("""
            mkdir home
            mount -t tmpfs -o noexec none home
            cd home
            export FENCEGATE_JVM_ARGS="-Djava.io.tmpdir=$HOME -Duser.home=$HOME"
            serve up --nodes 1
            printf 'one\\r\\n' | fencegate lock orders -- fencegate write orders >&2
            fencegate read orders --all
            cd ..
            ! grep -i native log
            """, "unshare", "-m"));
    }

    @Test
    @Tag("full")
    void itServesOverIpv6() throws Exception {
        assumeNamespace("-n");
        assumeTrue(Tool.exists("ip") && Files.exists(Path.of("/proc/net/if_inet6")), "SKIPPED: needs ip and IPv6");
        assertEquals("one\n", run("""
            ip link set lo up
            fencegate keygen seal.key >/dev/null
            export FENCEGATE_SEAL_KEY_FILE="$PWD/seal.key"
            fencegate server create >/dev/null
            serve sequencer --node 0 --set 'sequencer.members=[::1]:9000'
            serve driver
            serve gateway --floor 0 --set 'gateway.udp.requests=[::1]:9100' --set 'gateway.udp.answers=[::1]:9101'
            cat >client <<END
            client.sequencer.endpoints=0=[::1]:9000
            client.sequencer.egress=aeron:udp?endpoint=[::1]:0
            client.gateway.channel=aeron:udp?endpoint=[::1]:9100|control=[::1]:9101
            END
            export XDG_STATE_HOME="$PWD/elsewhere"
            echo one | fencegate lock orders --config client -- fencegate write orders --config client >&2
            fencegate read orders --all --config client
            """, "unshare", "-n"));
    }

    @Test
    @Tag("full")
    void aServerThatRunsOutOfHeapFreesItsSharedMemory() throws Exception {
        assertEquals("3\n", run("""
            mkdir memory
            touch -d @0 memory
            # Enough to start the media drivers, but not to serve, which takes about 10 MB.
            FENCEGATE_JVM_ARGS='-Xms7m -Xmx7m -XX:+UseSerialGC' fencegate up --set "memory.directory=$PWD/memory" >&2 || echo $?
            [ "$(stat -c %Y memory)" != 0 ] || echo 'the heap ran out before any shared memory was created'
            ls memory
            """));
    }

    @Test
    @Tag("full")
    void aReadOnlyDirectoryIsReportedWithTheRemedy() throws Exception {
        assumeNamespace("-m");
        assertEquals("2\n", run("""
            mkdir volume
            mount -t tmpfs -o ro none volume
            INVOCATION_ID=1 fencegate up --nodes 1 --set "journal.directory=$PWD/volume/journal" || echo $?
            grep -q 'volume/journal.*ReadWritePaths=' log
            """, "unshare", "-m"));
    }

    private void assumeNamespace(final String kind) throws Exception {
        assumeTrue(
                Tool.exists("unshare")
                        && Tool.run(directory.resolve("probe"), "unshare", kind, "true")
                                        .exitCode()
                                == 0,
                "SKIPPED: a namespace needs root");
    }

    private String run(final String script, final String... prefix) throws Exception {
        final List<String> command = new ArrayList<>(List.of(prefix));
        command.addAll(List.of(
                "sh",
                "-c",
                PRELUDE + script,
                "sh",
                directory.toString(),
                Packages.tarball().toString()));
        final Tool shell = Tool.run(directory.resolve("printed"), command.toArray(String[]::new));
        assertEquals(0, shell.exitCode(), shell.printed());
        return shell.printed();
    }
}
