package io.fencegate.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.peers.jobs.JobsSize;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code bench}, in its shortest form. */
class BenchTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nothing",
                "ipc --blocks 0",
                "logs --disk-seconds 0",
                "peers",
                "peers --window 8",
                "peers --jobs nothing",
                "peers --jobs cycle echo",
                "peers --jobs cycle --replicated",
                "peers --jobs cycle --window 2",
                "peers --jobs cycle --profiles server",
                "peers --jobs cycle --transports tcp",
                "peers --jobs cycle --warmup -1",
                "peers --jobs cycle --starts 0",
                "peers --jobs cycle --checkout nowhere",
                "peers --jobs cycle --transports tls",
                "peers --jobs cycle --sync-delays 5",
                "peers --jobs cycle --logs logs",
                "peers --jobs replicated --sync-delays 101",
                "peers --fleet nothing",
                "peers --fleet kill",
                "peers --fleet connect=0",
                "peers --fleet connect=many",
                "peers --fleet connect etcd",
                "peers --fleet connect --replicated",
                "peers --logs logs",
                "peers --checkout .",
                "peers --profiles laptop",
                "peers --replicated redis",
                "peers --replicated --window 0",
                "peers --replicated --window 1025",
            })
    void wrongUsageIsOneSentenceAndExitCodeTwo(final String words) {
        assertEquals(2, bench(words.split(" ")));
        assertEquals(1, err().lines().count(), this::err);
        assertTrue(err().contains("--help"), this::err);
    }

    @Test
    void theHelpOfPeersNamesEveryJob() {
        assertEquals(0, bench("peers", "--help"));
        final List<String> words = List.of(out.toString(StandardCharsets.UTF_8).split("[\\s,.]+"));
        assertEquals(
                List.of(),
                JobsSize.allJobs().stream().filter(job -> !words.contains(job)).toList());
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private int bench(final String... words) {
        final String[] args = new String[words.length + 1];
        args[0] = "bench";
        System.arraycopy(words, 0, args, 1, words.length);
        return Bench.run(
                new Terminal(
                        InputStream.nullInputStream(),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        Map.of()),
                args);
    }
}
