package io.fencegate.benchmarks.peers.server;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.replica.MemberConfig;
import io.fencegate.tuning.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The baseline of a replicated gateway: three {@link EchoMember}s, with this JVM's flags and the members' Aeron settings. */
public final class EchoCluster {
    private static final Path MEMORY = Path.of("/dev/shm");

    private EchoCluster() {}

    /** Starts the members, and waits until they are ready. The caller closes the scratch after them. */
    public static ServerGroup start(final Scratch scratch) throws IOException {
        final Path buffers =
                Files.createTempDirectory(Files.isWritable(MEMORY) ? MEMORY : scratch.directory(), "fencegate-echo-");
        scratch.include(buffers);
        return ServerGroup.start(
                scratch.directory(),
                MemberConfig.PORTS,
                (member, directory, ports) -> command(member, directory, ports, buffers.resolve("aeron" + member)),
                ServerProcess::hasPrintedReady);
    }

    private static List<String> command(
            final int member, final Path directory, final List<Integer> ports, final Path buffers) {
        final List<String> command = Programs.java(
                System.getProperty("java.class.path"),
                EchoMember.class.getName(),
                Integer.toString(member),
                directory.resolve("data").toString(),
                ServerGroup.join(ports),
                buffers.toAbsolutePath().toString());
        command.addAll(1, Programs.aeronFlags(Profile.named(FencegateCluster.PROFILE)));
        command.addAll(1, ChildProcess.flags());
        return command;
    }
}
