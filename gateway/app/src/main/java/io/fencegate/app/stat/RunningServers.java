package io.fencegate.app.stat;

import io.aeron.AeronCounters;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.LastBackup;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.storage.GatewayErrors;
import io.fencegate.storage.eventloop.EventLoopState;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.heartbeat.Heartbeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds a data directory's servers that run on this host, and reads their counters from their media drivers' files.
 *
 * <p>Not thread-safe.
 */
final class RunningServers {
    private static final Set<SystemCounterDescriptor> DRIVER_GAUGES = EnumSet.of(
            SystemCounterDescriptor.CONTROLLABLE_IDLE_STRATEGY,
            SystemCounterDescriptor.CONDUCTOR_MAX_CYCLE_TIME,
            SystemCounterDescriptor.SENDER_MAX_CYCLE_TIME,
            SystemCounterDescriptor.RECEIVER_MAX_CYCLE_TIME,
            SystemCounterDescriptor.NAME_RESOLVER_MAX_TIME,
            SystemCounterDescriptor.AERON_VERSION,
            SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED,
            SystemCounterDescriptor.CONTROL_PROTOCOL_VERSION);

    private final int partition;
    private final Path directory;
    private final Path journal;
    private final Path driver;
    private final List<Path> nodes;
    private final List<Path> members;
    private final Predicate<Path> isRead;
    private final List<RunningServers> partitions = new ArrayList<>();

    private RunningServers(
            final int partition,
            final Path directory,
            final Path journal,
            final Path driver,
            final List<Path> nodes,
            final List<Path> members,
            final Predicate<Path> isRead) {
        this.partition = partition;
        this.directory = directory;
        this.journal = journal;
        this.members = members;
        this.driver = driver;
        this.nodes = nodes;
        this.isRead = isRead;
    }

    /** Locates the driver directories that belong to a data directory, without reading any counters. */
    static RunningServers of(final Configuration configuration, final Path directory) {
        final Path driver = configuration
                .get(Settings.CLIENT_AERON_DIRECTORY)
                .orElseGet(() -> Drivers.directory(configuration, directory));
        return of(configuration, directory, driver, path -> true);
    }

    /** Like {@link #of(Configuration, Path)}, but opens only the counters that {@code isOwn} accepts. */
    static RunningServers ofProcess(
            final Configuration configuration, final Path directory, final Predicate<Path> isOwn) {
        return of(configuration, directory, Drivers.directory(configuration, directory), isOwn);
    }

    private static RunningServers of(
            final Configuration configuration, final Path directory, final Path driver, final Predicate<Path> isRead) {
        final RunningServers stats = new RunningServers(
                configuration.get(Settings.GATEWAY_PARTITION).index(),
                directory,
                DataDirectory.journalOf(configuration, directory),
                driver,
                SharedMemory.of(configuration).nodes(DataDirectory.sequencer(directory)),
                members(configuration, directory),
                isRead);
        final int partitions = PartitionDirectories.countOf(directory);
        for (int index = 0; index < partitions; index++) {
            final Path own = PartitionDirectories.of(directory, index);
            stats.partitions.add(new RunningServers(
                    index,
                    own,
                    own,
                    Drivers.directory(configuration, own),
                    List.of(),
                    members(configuration, own),
                    isRead));
        }
        return stats;
    }

    private static List<Path> members(final Configuration configuration, final Path directory) {
        return IntStream.range(0, GatewayDirectory.MEMBERS_MAX)
                .mapToObj(id -> SharedMemory.of(configuration).gatewayMember(directory, id))
                .toList();
    }

    /**
     * Reads the counters of every running driver, gateway, sequencer node and proxy.
     *
     * @throws CommandException USAGE if a file cannot be read
     */
    List<ServerStats> read() {
        final List<ServerStats> stats = new ArrayList<>();
        readDriver(stats);
        for (int id = 0; id < members.size(); id++) {
            if (stats.isEmpty() || Files.isExecutable(members.get(id))) {
                readMember(id, stats);
            }
        }
        for (int index = 0; index < partitions.size(); index++) {
            for (final ServerStats role : partitions.get(index).read()) {
                stats.add(role.inPartition(index));
            }
        }
        // A group that shares the gateway's driver has no access to the nodes.
        stats.addAll(readEach(
                stats.isEmpty()
                        ? nodes
                        : nodes.stream().filter(Files::isExecutable).toList()));
        stats.addAll(ProxyStats.read(directory, isRead));
        return stats;
    }

    private List<ServerStats> readEach(final List<Path> directories) {
        final List<ServerStats> stats = new ArrayList<>();
        for (final Path node : directories) {
            try (CountersFile counters = open(node)) {
                if (counters != null) {
                    stats.add(withDisk(NodeCounters.read(node, counters), DataDirectory.sequencer(directory)));
                }
            } catch (final IOException unreadable) {
                throw unreadable(node, unreadable);
            }
        }
        return stats;
    }

    /** Adds the space of the file system that holds a server's data, unless this user cannot reach that. */
    private static ServerStats withDisk(final ServerStats server, final Path data) {
        final long length = data.toFile().getTotalSpace();
        if (length > 0) {
            server.put("diskBytes", length);
            server.put("diskFreeBytes", data.toFile().getUsableSpace());
        }
        return server;
    }

    /** Each partition needs its own backups, so the value names it. */
    private ServerStats withBackup(final ServerStats gateway) {
        gateway.put("backupTimeSeconds", Integer.toString(partition), LastBackup.epochSeconds(directory));
        return gateway;
    }

    private CountersFile open(final Path aeronDirectory) throws IOException {
        return isRead.test(aeronDirectory) ? CountersFile.open(aeronDirectory) : null;
    }

    private void readMember(final int id, final List<ServerStats> stats) {
        final Path aeronDirectory = members.get(id);
        try (CountersFile counters = open(aeronDirectory)) {
            if (counters == null) {
                return;
            }
            final ServerStats member = new ServerStats("gateway", "node" + id);
            member.journal(DataDirectory.journal(GatewayDirectory.member(directory, id)));
            member.put("pid", counters.pid());
            RaftCounters.read(counters, member);
            putGatewayCounters(member, counters);
            GatewayErrors.read(
                    aeronDirectory,
                    (count, first, last, error) -> member.add("errorLog", CountersFile.firstLine(error), count));
            member.markMonotonic("errorLog");
            stats.add(withDisk(withBackup(member), GatewayDirectory.member(directory, id)));
        } catch (final IOException unreadable) {
            throw unreadable(aeronDirectory, unreadable);
        }
    }

    private void readDriver(final List<ServerStats> stats) {
        try (CountersFile counters = open(driver)) {
            if (counters == null) {
                return;
            }
            final ServerStats gateway = new ServerStats("gateway", "");
            // A partition's own `journal` is its directory, which exists also while it has only members.
            gateway.journal(journal.equals(directory) ? DataDirectory.journal(directory) : journal);
            final ServerStats system = new ServerStats("driver", "");
            system.put("pid", counters.pid());
            system.put("aeronDirectory", driver.toString());
            putGatewayCounters(gateway, counters);
            counters.forEach((typeId, key, label, value) -> {
                if (typeId == AeronCounters.DRIVER_SYSTEM_COUNTER_TYPE_ID) {
                    put(system, key.getInt(0), value);
                } else if (typeId == DriverSealing.DROPPED_TYPE_ID) {
                    gateway.put("datagramsDropped", value);
                    gateway.markMonotonic("datagramsDropped");
                }
            });
            counters.forEachError((count, error) -> system.add("errorLog", error, count));
            system.markMonotonic("errorLog");
            GatewayErrors.read(
                    driver,
                    (count, first, last, error) -> gateway.add("errorLog", CountersFile.firstLine(error), count));
            gateway.markMonotonic("errorLog");
            // A killed gateway's counters stay until its driver times it out. An older gateway has no heartbeat.
            final long pid = gateway.number("pid", 0);
            if (pid != 0 && !Heartbeat.isAlive(pid, counters.counter(GatewayCounter.HEARTBEAT.typeId()))) {
                gateway.put("state", ServerHealth.GONE);
            }
            if (gateway.text("state").equals("-") && !gateway.text("errorLog").equals("-")) {
                gateway.put("state", ServerHealth.GONE);
            }
            if (!gateway.text("state").equals("-")) {
                stats.add(withDisk(withBackup(gateway), journal));
            }
            stats.add(system);
        } catch (final IOException unreadable) {
            throw unreadable(driver, unreadable);
        }
    }

    /** The value of one of a gateway's counters. */
    private record Reading(GatewayCounter counter, String label, long value) {
        int verdictIndex() {
            final List<String> verdicts =
                    counter.verdicts().stream().map(Enum::name).toList();
            return verdicts.isEmpty() ? 0 : verdicts.indexOf(counter.member(label));
        }
    }

    /** The driver reuses the ids of closed counters, so the order in its file varies between starts. */
    private static void putGatewayCounters(final ServerStats gateway, final CountersFile counters) {
        final List<Reading> readings = new ArrayList<>();
        counters.forEach((typeId, key, label, value) -> {
            final GatewayCounter counter = GatewayCounter.ofTypeId(typeId);
            if (counter != null) {
                readings.add(new Reading(counter, label, value));
            }
        });
        readings.sort(Comparator.comparing(Reading::counter).thenComparingInt(Reading::verdictIndex));
        readings.forEach(reading -> put(gateway, reading.counter, reading.label, reading.value));
        HistogramCounters.read(counters, gateway);
    }

    private static void put(
            final ServerStats gateway, final GatewayCounter counter, final String label, final long value) {
        if (counter == GatewayCounter.HEARTBEAT) {
            return;
        }
        if (counter.isRising()) {
            gateway.markMonotonic(counter.title());
        }
        if (counter == GatewayCounter.STATE) {
            gateway.put(counter.title(), stateName(value));
        } else if (counter.verdicts().isEmpty()) {
            gateway.put(counter.title(), value);
        } else {
            gateway.put(counter.title(), counter.member(label), value);
        }
    }

    private static void put(final ServerStats driver, final int code, final long value) {
        final SystemCounterDescriptor counter = SystemCounterDescriptor.get(code);
        if (counter == null) {
            // A newer driver may have counters that this build does not know.
            driver.put("code" + code, value);
            return;
        }
        final String title = camelCase(counter.name());
        driver.put(title, value);
        if (!DRIVER_GAUGES.contains(counter)) {
            driver.markMonotonic(title);
        }
    }

    private static String stateName(final long code) {
        for (final EventLoopState state : EventLoopState.values()) {
            if (state.code() == code) {
                return state.name();
            }
        }
        return Long.toString(code);
    }

    static String camelCase(final String label) {
        final StringBuilder name = new StringBuilder();
        for (final String word : label.split("_")) {
            final String lower = word.toLowerCase(Locale.ROOT);
            name.append(name.length() == 0 ? lower : Character.toUpperCase(lower.charAt(0)) + lower.substring(1));
        }
        return name.toString();
    }

    private static CommandException unreadable(final Path aeronDirectory, final IOException reason) {
        return new CommandException(
                ExitCode.USAGE,
                "cannot read the counters: aeronDirectory=" + aeronDirectory + " reason="
                        + reason.getClass().getSimpleName() + ": " + reason.getMessage()
                        + "; run this as the user that runs the server, and with the same version of Fencegate");
    }
}
