package io.fencegate.verification.harness.deployment;

import io.aeron.CncFileDescriptor;
import io.aeron.DriverProxy;
import io.aeron.status.HeartbeatTimestamp;
import io.fencegate.app.cli.CommandException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.host.Installation;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Runs one single gateway after another without a sequencer, on a media driver that outlives them. It needs no
 * namespaces, keeps its files in a temporary directory, and no server outlives this process. Not thread-safe.
 */
public final class GatewayHost implements AutoCloseable {
    private final Set<Long> otherClients = new HashSet<>();
    private final Set<Path> served = new HashSet<>();
    private final JournalDirectories directory = JournalDirectories.open(null, "fencegate-gateway-");
    private final PackagedDeployment deployment;
    private final SupervisedServer driver;
    private final String aeronDirectory;
    private final MappedByteBuffer driverFile;
    private final Map<String, String> settings;
    private SupervisedServer gateway;
    private Path journal;
    private Set<Long> gatewayClients;

    /** Starts the media driver. The gateways get the settings, by name. */
    public GatewayHost(final Installation.Kind kind, final Map<String, String> settings) {
        this.settings = new TreeMap<>(settings);
        deployment = PackagedDeployment.install(directory.next(), kind);
        driver = deployment.server("driver", "driver", "--attached", "--dir", deployment.root());
        driver.start();
        aeronDirectory = driver.awaitEndpoint(Settings.CLIENT_AERON_DIRECTORY);
        driverFile = IoUtil.mapExistingFile(new File(aeronDirectory, CncFileDescriptor.CNC_FILE), "cnc");
    }

    /** Returns a host whose gateways start quickly, and whose journals roll over every few thousand writes. */
    public static GatewayHost forCrashes(final Map<String, String> settings) {
        final Map<String, String> all = new TreeMap<>(settings);
        all.put(Settings.JOURNAL_SEGMENT_LENGTH.name(), "1m");
        all.put(Settings.GATEWAY_WARM_UP.name(), "0");
        return new GatewayHost(Installation.Kind.QUICK_LINKED, all);
    }

    /** Returns the launcher, with the directory for all files and the seal key. */
    public PackagedDeployment deployment() {
        return deployment;
    }

    /** Returns the media driver's directory. */
    public String aeronDirectory() {
        return aeronDirectory;
    }

    /** Returns the current or last gateway. */
    public SupervisedServer gateway() {
        return gateway;
    }

    /** Starts the next gateway, without waiting until it is ready. It creates the journal unless one has served it. */
    public void begin(final Path next) {
        begin(next, served.contains(next) ? List.of() : List.of("--floor", "0"));
    }

    /** Like {@link #begin(Path)}, with these options in place of a floor of 0. */
    public void begin(final Path next, final List<String> floor) {
        journal = next;
        settings.put(Settings.JOURNAL_DIRECTORY.name(), next.toString());
        otherClients.addAll(connected());
        gatewayClients = null;
        gateway = deployment.server(
                "gateway", "gateway", "--attached", "--dir", deployment.root(), floor, deployment.options(settings));
        gateway.start();
    }

    /**
     * Returns whether the gateway serves.
     *
     * @throws CommandException VIOLATION if it has exited by itself
     */
    public boolean isReady() {
        try {
            // Once ready, the process is still polled so that an exit is noticed.
            final boolean isReady = gateway.pollReady();
            if (isReady) {
                gateway.process().poll();
                served.add(journal);
                gatewayClients = gatewayClients == null ? newClients() : gatewayClients;
            }
            return isReady;
        } catch (final CommandException ended) {
            throw Checks.violation("a gateway does not serve: " + ended.getMessage());
        }
    }

    /** Sends SIGKILL. */
    public void kill() {
        gateway.kill();
        closeDriverClient();
    }

    /** Sends SIGTERM, and waits for the exit. */
    public void end() {
        gateway.stop();
        closeDriverClient();
    }

    /**
     * Closes the dead gateway's client at the media driver. The driver would notice only after ten seconds, and until then
     * the next gateway could accept no connection.
     */
    private void closeDriverClient() {
        final ManyToOneRingBuffer commands =
                new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(driverFile, metaData()));
        for (final long client : gatewayClients == null ? newClients() : gatewayClients) {
            new DriverProxy(commands, client).clientClose();
        }
    }

    /** Until a gateway is ready, nobody else connects to the driver. */
    private Set<Long> newClients() {
        final Set<Long> clients = connected();
        clients.removeAll(otherClients);
        return clients;
    }

    /** Returns the counters of the media driver, which include the gateway's. */
    public CountersReader counters() {
        return new CountersReader(
                CncFileDescriptor.createCountersMetaDataBuffer(driverFile, metaData()),
                CncFileDescriptor.createCountersValuesBuffer(driverFile, metaData()));
    }

    private UnsafeBuffer metaData() {
        return CncFileDescriptor.createMetaDataBuffer(driverFile);
    }

    private Set<Long> connected() {
        final Set<Long> clients = new HashSet<>();
        counters().forEach((counterId, typeId, keyBuffer, label) -> {
            if (typeId == HeartbeatTimestamp.HEARTBEAT_TYPE_ID) {
                clients.add(keyBuffer.getLong(HeartbeatTimestamp.REGISTRATION_ID_OFFSET));
            }
        });
        return clients;
    }

    @Override
    public void close() {
        if (gateway != null) {
            gateway.process().close();
        }
        IoUtil.unmap(driverFile);
        driver.process().close();
        directory.close();
    }
}
