package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.run.Idling;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** One blocking 64-byte write of the polling client to a gateway in the same JVM, as a JMH benchmark. */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class JmhRoundTrip {
    @Param
    private Transport transport;

    /** The parent of the journal's directory. */
    @Param("target")
    private String directory;

    private final IdleStrategy idle = Idling.fitting().strategy();
    private final SystemUnderTest.Responses onResponse = _ -> this.responses++;
    private Scratch scratch;
    private InProcessDriver driver;
    private InProcessGateway gateway;
    private long responses;

    @Setup
    public void start() throws IOException {
        scratch = new Scratch(Path.of(directory));
        driver = InProcessDriver.launch(transport);
        gateway = InProcessGateway.withOwnSessions(
                SystemConfig.of(driver, scratch.directory(), RoundTripBenchmark.MESSAGE_LENGTH, Idling.fitting()));
        driver.take();
        gateway.resume();
    }

    /** The writer checks the response, and its timeout ends the wait if there is none. */
    @Benchmark
    public void write() {
        final long awaited = responses + 1;
        while (!gateway.offer(0)) {
            idle.idle(gateway.poll(onResponse));
        }
        while (responses < awaited) {
            idle.idle(gateway.poll(onResponse));
        }
    }

    @TearDown
    public void stop() {
        CloseHelper.closeAll(gateway, driver, scratch);
    }
}
