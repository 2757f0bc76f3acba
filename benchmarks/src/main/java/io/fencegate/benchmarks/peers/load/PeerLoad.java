package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.ClientThreads;
import io.fencegate.benchmarks.driver.WrongResponseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * The process that loads a peer. It does what the lines on its input say, and answers each with one line: {@code ok …},
 * {@code wrong …} if the peer gave a wrong answer, {@code failed …} if it gave none. It ends with its input.
 *
 * <ul>
 *   <li>{@code version}: the server's
 *   <li>{@code prove}: shows on a fresh resource that a stale write is refused
 *   <li>{@code open WRITERS LENGTH}: connects writers, each with a resource of its own
 *   <li>{@code open-shared WRITERS LENGTH}: the same, on one connection if the library lets threads share it
 *   <li>{@code write MILLIS [RATE]}: one block of all writers, then each reads back what it wrote last
 *   <li>{@code write-only MILLIS}: the same without the reads
 *   <li>{@code check-writes}: those reads
 *   <li>{@code read-last MILLIS [RATE]}: one block in which the only writer reads its last payload
 *   <li>{@code fence}: a newer holder opens each resource, the writers must be refused, and are closed
 *   <li>{@code pipeline MILLIS WINDOW}: one block of the only writer, with so many writes pending
 *   <li>{@code fence-pipeline}: as {@code fence}, for a pipelined write of the only writer
 *   <li>{@code contend}: shows that the lock excludes a second client
 *   <li>{@code open-cycles THREADS LENGTH STEPS}: connects threads as {@code open-shared} does, each with a lock of its own
 *   <li>{@code cycle MILLIS [RATE]}: one block in which those threads repeat those {@link Cycle.Steps}
 *   <li>{@code count-cycles MILLIS}: nothing but cycles on the first of those locks; responds with their number
 *   <li>{@code open-new-names LENGTH STEPS}: connects one client
 *   <li>{@code new-names MILLIS RATE}: one block in which it locks, writes and unlocks a new resource each time
 *   <li>{@code check-new-names}: reads those resources, and then does as {@code contend}
 *   <li>{@code open-single-calls NAMES LENGTH}: connects one client
 *   <li>{@code single-calls MILLIS}: one block in which it locks, writes and unlocks those resources in turn
 *   <li>{@code check-single-calls}: reads those resources, and then does as {@code contend}
 *   <li>{@code open-contender FILE}: connects to a lock that other processes, which share the file, want too
 *   <li>{@code hand-over MILLIS}: one block of acquire and release of that lock
 *   <li>{@code first-write LENGTH}: connects, opens a resource and writes, and responds with the nanoseconds
 *   <li>{@code log}: opens an empty log
 *   <li>{@code fill RECORDS}: appends to the log
 *   <li>{@code read RECORDS}: reads the whole log, and responds with the nanoseconds that it took
 *   <li>{@code follow MILLIS RATE}: one block of writes to the log, each timed until a follower has it
 *   <li>{@code disconnect}: closes all clients but the shared connection
 * </ul>
 */
public final class PeerLoad {
    private final Peer peer;
    private final List<Writer> writers = new ArrayList<>();
    private ClientThreads writerThreads;
    private LockCycles cycles;
    private NewNameCycles newNames;
    private SingleCalls singleCalls;
    private Contender contender;
    private LogLoad log;
    private int runs;

    private PeerLoad(final Peer peer) {
        this.peer = peer;
    }

    /** Serves commands on standard input and output. What libraries print goes to standard error. */
    public static void serveProcess(final Peer peer) throws Exception {
        final PrintStream answers = System.out;
        System.setOut(System.err);
        serve(peer, System.in, answers);
    }

    /** Responds to each command with one line until the input ends, and then closes the peer. */
    public static void serve(final Peer peer, final InputStream input, final PrintStream answers) throws Exception {
        final PeerLoad load = new PeerLoad(peer);
        try {
            final BufferedReader lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.println(load.answer(line));
                answers.flush();
            }
        } finally {
            load.disconnect();
            peer.close();
        }
    }

    private String answer(final String line) {
        try {
            return ("ok " + reply(line.split(" "))).strip();
        } catch (final WrongResponseException wrong) {
            return "wrong " + oneLine(wrong.getMessage());
        } catch (final Exception ex) {
            return "failed " + oneLine(ex.toString());
        }
    }

    private String reply(final String[] words) throws Exception {
        return switch (words[0]) {
            case "version" -> peer.version();
            case "write" -> write(millis(words[1]), rate(words)).toWords();
            case "read-last" -> onlyWriter().read(millis(words[1]), rate(words)).toWords();
            case "write-only" -> writerThreads.block(millis(words[1]), 0).toWords();
            case "pipeline" ->
                onlyWriter()
                        .pipeline(millis(words[1]), Integer.parseInt(words[2]))
                        .toWords();

            case "cycle" -> cycles.run(millis(words[1]), rate(words)).toWords();
            case "count-cycles" -> Long.toString(cycles.count(millis(words[1])));
            case "new-names" -> newNames.run(millis(words[1]), rate(words)).toWords();
            case "single-calls" -> singleCalls.run(millis(words[1])).toWords();
            case "hand-over" -> contender.run(millis(words[1])).toWords();
            case "first-write" -> Long.toString(firstWrite(Integer.parseInt(words[1])));
            case "read" -> Long.toString(log.read(Long.parseLong(words[1])));
            case "follow" ->
                log.follow(millis(words[1]), Integer.parseInt(words[2])).toWords();
            default -> {
                execute(words);
                yield "";
            }
        };
    }

    /** Runs a command that has no result. */
    private void execute(final String[] words) throws Exception {
        switch (words[0]) {
            case "prove" -> FenceProof.show(peer, "proof-" + runs++);
            case "open" -> open(Integer.parseInt(words[1]), Integer.parseInt(words[2]), peer::connect);
            case "open-shared" -> open(Integer.parseInt(words[1]), Integer.parseInt(words[2]), peer::connectShared);
            case "check-writes" -> checkWrites();
            case "fence" -> fence();
            case "fence-pipeline" -> {
                onlyWriter().fencePipeline(peer);
                closeWriters();
            }
            case "disconnect" -> disconnect();
            case "contend" -> contend();
            case "open-new-names" -> {
                close(newNames);
                newNames = new NewNameCycles(
                        peer.connect(), Integer.parseInt(words[1]), Cycle.Steps.valueOf(words[2]), newName("new"));
            }
            case "check-new-names" -> {
                newNames.checkStored();
                contend();
            }
            case "open-single-calls" -> {
                close(singleCalls);
                singleCalls = new SingleCalls(
                        peer.connect(), Integer.parseInt(words[1]), Integer.parseInt(words[2]), newName("single"));
            }
            case "check-single-calls" -> {
                singleCalls.checkStored();
                contend();
            }
            case "open-cycles" -> {
                close(cycles);
                cycles = new LockCycles(
                        peer,
                        Integer.parseInt(words[1]),
                        Integer.parseInt(words[2]),
                        Cycle.Steps.valueOf(words[3]),
                        newName("cycle"));
            }
            case "open-contender" -> {
                close(contender);
                contender = new Contender(peer.connect(), Path.of(words[1]));
            }
            case "log" -> {
                close(log);
                log = new LogLoad(peer.log("log-" + runs++));
            }
            case "fill" -> log.fill(Long.parseLong(words[1]));
            default -> throw new IOException("no such command: " + words[0]);
        }
    }

    private void disconnect() throws Exception {
        closeWriters();
        for (final AutoCloseable load : Arrays.asList(cycles, newNames, singleCalls, contender, log)) {
            close(load);
        }

        cycles = null;
        newNames = null;
        singleCalls = null;
        contender = null;
        log = null;
    }

    private void contend() throws Exception {
        LockProof.show(peer, newName("lock"));
    }

    /** Returns a name that no other load of the same server uses. */
    private String newName(final String kind) {
        return kind + "-" + ProcessHandle.current().pid() + "-" + runs++;
    }

    private void open(final int count, final int length, final Callable<PeerClient> clients) throws Exception {
        closeWriters();
        final String run = newName("writer");
        for (int i = 0; i < count; i++) {
            writers.add(new Writer(clients.call(), i, length, run));
        }
        writerThreads = new ClientThreads(writers);
    }

    private void fence() throws Exception {
        try (PeerClient newer = peer.connect()) {
            for (final Writer writer : writers) {
                writer.fence(newer);
            }
        }
        closeWriters();
    }

    private long firstWrite(final int length) throws Exception {
        final String run = newName("first");
        final long startNs = System.nanoTime();
        try (Writer writer = new Writer(peer.connect(), 0, length, run)) {
            writer.exchange();
            final long elapsedNs = System.nanoTime() - startNs;
            writer.check();
            return elapsedNs;
        }
    }

    private Block write(final long durationNs, final int rate) throws Exception {
        if (writerThreads == null) {
            throw new IOException("no writers are open");
        }
        final Block block = writerThreads.block(durationNs, rate);
        checkWrites();
        return block;
    }

    private void checkWrites() throws Exception {
        for (final Writer writer : writers) {
            writer.check();
        }
    }

    private Writer onlyWriter() throws IOException {
        if (writers.size() != 1) {
            throw new IOException("this command needs exactly one open writer: writers=" + writers.size());
        }
        return writers.get(0);
    }

    private static void close(final AutoCloseable load) throws Exception {
        if (load != null) {
            load.close();
        }
    }

    private void closeWriters() {
        if (writerThreads != null) {
            writerThreads.close();
            writerThreads = null;
        }
        for (final Writer writer : writers) {
            writer.close();
        }
        writers.clear();
    }

    private static long millis(final String word) {
        return TimeUnit.MILLISECONDS.toNanos(Long.parseLong(word));
    }

    private static int rate(final String[] words) {
        return words.length > 2 ? Integer.parseInt(words[2]) : 0;
    }

    private static String oneLine(final String text) {
        return text == null ? "" : text.replaceAll("\\s+", " ");
    }
}
