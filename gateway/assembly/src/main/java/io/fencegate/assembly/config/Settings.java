package io.fencegate.assembly.config;

import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.journal.JournalConfig;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.storage.Threading;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.tuning.Profile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Every setting of Fencegate. Each is documented by its help text. */
public final class Settings {
    /** The most partitions that one process runs. */
    public static final int PARTITIONS_MAX = 16;

    static final String REPLICATED = "replicated";

    private static final long MIB = 1L << 20;
    private static final long DAY_MS = 24 * 60 * 60 * 1_000L;

    /** 100 years, which still fits a {@code long} in nanoseconds. */
    public static final long JOURNAL_AGE_MAX_MS = 36_500 * DAY_MS;

    /** More sessions do not fit into the heap of any profile. */
    private static final int GATEWAY_SESSIONS_MAX = 4096;

    public static final Setting<ThreadsMode> THREADS_MODE = new Setting<>(
            "threads.mode",
            "shared",
            Readers.choice(ThreadsMode.class),
            "Thread placement. shared: no thread has its own core. pinned:"
                    + " the event loop has its own core and all other threads stay off it (needs 2 cores)."
                    + " dedicated: threads.cores places each thread (needs 4 cores).");

    public static final Setting<ThreadsIdle> THREADS_IDLE = new Setting<>(
            "threads.idle",
            "backoff",
            Readers.choice(ThreadsIdle.class),
            "Idle strategy of the gateway's event loop. wake: sleep until woken. backoff:"
                    + " poll, sleeping up to 1 ms. yield: poll, yielding the core. spin: busy-spin."
                    + " yield and spin need threads.mode=pinned or dedicated.");

    public static final Setting<List<Integer>> THREADS_CORES = new Setting<>(
            "threads.cores",
            "",
            Readers.list(Readers.integer(0, 1023)),
            "Cores for the gateway's threads. With threads.mode=dedicated, a list such as" + " 2,3,3 in the order "
                    + String.join(", ", Threading.NAMES)
                    + "; the first is the event loop, and unlisted threads are not pinned."
                    + " With pinned, only the event loop's core, or empty for the one that plan proposes;"
                    + " for several partitions or gateway members on one host, a core for each."
                    + " With shared, it must be empty.");

    public static final Setting<List<Integer>> DRIVER_CORES = new Setting<>(
            "driver.cores",
            "",
            Readers.list(Readers.integer(0, 1023)),
            "Cores for the media driver's threads, such as 4,5,6."
                    + " The order depends on aeron.threading.mode. DEDICATED:"
                    + " conductor, sender, receiver, executor. SHARED_NETWORK: conductor, network, executor."
                    + " SHARED: driver, executor. Unlisted threads are not pinned and must not spin.");

    public static final Setting<Optional<Path>> JOURNAL_DIRECTORY = new Setting<>(
            "journal.directory",
            "",
            Readers.optional(Readers.path()),
            "Directory of the gateway's journal. Empty: journal/ under --dir.");

    /** A member syncs to disk, so {@code replicated} is read as DISK; see {@link #isReplicated}. */
    public static final Setting<Durability> JOURNAL_DURABILITY = new Setting<>(
            "journal.durability",
            "disk",
            Settings::readDurability,
            "Failure that an accepted write survives. disk:"
                    + " a crash or power loss, because the write is synced before it is acknowledged. replicated:"
                    + " also the loss of a minority of 3 or 5 gateway members, with their disks. process:"
                    + " only a gateway crash (kill -9), for the lowest latency.");

    public static final Setting<Integer> JOURNAL_CEILING_HEADROOM = new Setting<>(
            "journal.ceiling.headroom",
            "1024",
            Readers.integer(0, JournalConfig.CEILING_HEADROOM_MAX),
            "How many tokens ahead the gateway syncs a token ceiling, 0 to 1048576. An open at or below the ceiling"
                    + " does not wait for a sync. After power loss those tokens are refused, and their holders must"
                    + " acquire again. With 0, every open waits for a sync. Applies only at durability process, with a"
                    + " seal key and the sequencer's tokens.");

    public static final Setting<Long> JOURNAL_SEGMENT_LENGTH = new Setting<>(
            "journal.segment.length",
            "64m",
            Readers.size(MIB, 1024 * MIB),
            "Size of each journal segment file, 1m to 1g. The next segment is allocated in advance.");

    public static final Setting<Long> JOURNAL_FREE_FLOOR = new Setting<>(
            "journal.free.floor",
            "256m",
            Readers.size(0, 1L << 40),
            "Disk reserve: free space that the journal leaves unused, 0 to 1t."
                    + " Writes are refused with STORAGE_FULL rather than use it."
                    + " Snapshots, trims, deletions and retention use it to free a full disk, and need four times"
                    + " journal.segment.length.");

    public static final Setting<Optional<Long>> JOURNAL_RETAIN_LENGTH = new Setting<>(
            "journal.retain.length",
            "",
            Readers.optional(Readers.size(MIB, 1L << 50)),
            "Amount of journal history to keep, such as 100g; at least 1m."
                    + " It includes the index and the preallocated segments, for up to a quarter."
                    + " Each resource's last record, and the untrimmed records of kept resources, are stored on top of it."
                    + " Empty: no size limit.");

    public static final Setting<Optional<Long>> JOURNAL_RETAIN_AGE = new Setting<>(
            "journal.retain.age",
            "",
            Readers.optional(Readers.retentionMs(60_000, JOURNAL_AGE_MAX_MS)),
            "Age of journal history to keep, such as 30d; at least 60s."
                    + " Each resource's last record, and the untrimmed records of kept resources, stay whatever their age."
                    + " Empty: no age limit.");

    public static final Setting<Integer> PAYLOAD_LENGTH_MAX = new Setting<>(
            "payload.length.max",
            Integer.toString(WireLimits.PAYLOAD_LENGTH_MAX),
            Readers.integer(1, WireLimits.PAYLOAD_LENGTH_MAX),
            "Largest payload that the gateway accepts, 1 to " + WireLimits.PAYLOAD_LENGTH_MAX + " bytes.");

    public static final Setting<Optional<String>> GATEWAY_UDP_REQUESTS = new Setting<>(
            "gateway.udp.requests",
            "",
            Readers.optional(Readers.endpoint()),
            "UDP host:port on which the gateway receives requests."
                    + " Set it together with gateway.udp.answers. Empty: local IPC clients only.");

    public static final Setting<Optional<String>> GATEWAY_UDP_RESPONSES = new Setting<>(
            "gateway.udp.answers",
            "",
            Readers.optional(Readers.endpoint()),
            "UDP host:port of the gateway's control endpoint, from which clients receive responses."
                    + " Set it together with gateway.udp.requests.");

    public static final Setting<Optional<ClusterSize>> GATEWAY_NODES = new Setting<>(
            "gateway.nodes",
            "",
            Readers.optional(ClusterSize::read),
            "Number of gateways that fencegate up runs: 1, or 3 or 5 members of a replicated gateway."
                    + " Empty: 1, or with journal.durability=replicated those in gateway.members, or else 3.");

    public static final Setting<List<String>> GATEWAY_MEMBERS = new Setting<>(
            "gateway.members",
            "",
            Readers.list(Readers.endpoint()),
            "Addresses of the 3 or 5 members of a replicated gateway in node order, as host:port,host:port,host:port."
                    + " Each member uses six consecutive UDP ports, starting at its port, and the last one for TCP too."
                    + " Required with --node. Empty: free ports on localhost.");

    public static final Setting<Long> GATEWAY_SNAPSHOT_LENGTH = new Setting<>(
            "gateway.snapshot.length",
            "64m",
            Readers.size(MaintenanceConfig.SNAPSHOT_LENGTH_MIN, MaintenanceConfig.SNAPSHOT_LENGTH_MAX),
            "Growth of a replicated gateway's Raft log, 64k to 1t, after which the leader takes the next snapshot."
                    + " A member keeps about three times this much log.");

    public static final Setting<List<String>> CLUSTER_MEMBERS = new Setting<>(
            "cluster.members",
            "",
            ClusterSettings::parseMembers,
            "The 1, 3 or 5 hosts of fencegate server, as host[:port],host[:port],host[:port], in the same order"
                    + " everywhere. The port is 13110 by default. It gives the defaults of sequencer.members,"
                    + " gateway.members, journal.durability, sequencer.sessions.max (512) and the clients' addresses.");

    public static final Setting<Optional<Path>> CLUSTER_SECRET_FILE = new Setting<>(
            "cluster.secret.file",
            "",
            Readers.optional(Readers.path()),
            "File from fencegate server secret. It is the default of seal.key.file and the three credentials files,"
                    + " and makes admin the operator. A proxy never uses its login.");

    public static final Setting<Long> CLUSTER_LEADER_TIMEOUT = new Setting<>(
            "cluster.leader.timeout",
            "1s",
            Readers.durationMs(500, 5000),
            "Silence after which gateway members, and sequencer nodes started with --node, replace their leader;"
                    + " 500ms to 5s, and 600ms by default with cluster.members. Raise it on every host if a slow"
                    + " network or long pauses cause elections.");

    public static final Setting<Long> GATEWAY_LOG_BUDGET = new Setting<>(
            "gateway.log.budget",
            "1g",
            Readers.size(MIB, 1L << 50),
            "Raft log that a gateway member keeps for one that is down or lagging; at least 1m. A member that falls"
                    + " further behind copies the journal instead. The log since the second-newest snapshot is always kept.");

    public static final Setting<List<Integer>> GATEWAY_CORES = new Setting<>(
            "gateway.cores",
            "",
            Readers.list(Readers.integer(0, 1023)),
            "Cores for a gateway member's threads, in the order of sequencer.cores. The service thread runs the"
                    + " event loop. Unlisted threads are not pinned. A single gateway, and a member with"
                    + " threads.mode=pinned, use threads.cores instead.");

    public static final Setting<IdlePolicy> GATEWAY_IDLE = new Setting<>(
            "gateway.idle",
            "wake",
            Readers.choice(IdlePolicy.class),
            "Idle strategy of a gateway member's threads, with the values of sequencer.idle. spin needs four cores in"
                    + " gateway.cores and one member per process. A single gateway uses threads.idle instead,"
                    + " as does a member's event loop with threads.mode=pinned.");

    public static final Setting<Optional<Path>> GATEWAY_CREDENTIALS_FILE = new Setting<>(
            "gateway.credentials.file",
            "",
            Readers.optional(Readers.path()),
            "Credentials file with the principals that may log in to the gateway (see fencegate"
                    + " credentials). It may be the sequencer's file. Empty: no authentication.");

    public static final Setting<Integer> GATEWAY_SESSIONS = new Setting<>(
            "gateway.sessions",
            Integer.toString(SessionLimits.DEFAULT.sessionsMax()),
            Readers.integer(1, GATEWAY_SESSIONS_MAX),
            "Maximum number of open client sessions at the gateway, 1 to " + GATEWAY_SESSIONS_MAX
                    + ". Each uses up to 6 MiB of the media driver's memory and 128 KiB of the gateway's heap,"
                    + " or 256 KiB of a member's.");

    public static final Setting<Integer> GATEWAY_WARM_UP = new Setting<>(
            "gateway.warmup",
            "0",
            Readers.integer(0, 10_000_000),
            "Number of warm-up writes at start-up, 0 to 10000000."
                    + " They get the write path compiled, and do not go to the"
                    + " gateway's journal. Unless it is 0, a gateway and a sequencer also warm up with lock cycles."
                    + " Only a new gateway waits for its warm-up.");

    public static final Setting<IssuerRule> TOKENS_ISSUER = new Setting<>(
            "tokens.issuer",
            "sequencer",
            IssuerRule::parse,
            "Source of the tokens that the gateway enforces: sequencer, zookeeper, etcd or counter. The journal is bound"
                    + " to the first issuer of that kind that opens a resource; KIND:NAME allows only that one.");

    public static final Setting<Partition> GATEWAY_PARTITION = new Setting<>(
            "gateway.partition",
            "0/1",
            Partition::parse,
            "This gateway's share of the resource names, as INDEX/COUNT with the index from 0. It is stored with the data"
                    + " at the first start, and changes only with fencegate journal split.");

    public static final Setting<Integer> GATEWAY_PARTITIONS = new Setting<>(
            "gateway.partitions",
            "1",
            Readers.integer(1, PARTITIONS_MAX),
            "Number of partitions that fencegate up runs, and that plan and doctor allow for, 1 to " + PARTITIONS_MAX
                    + ".");

    public static final Setting<Optional<Integer>> FENCES_CAPACITY = new Setting<>(
            "fences.capacity",
            "",
            Readers.optional(Readers.integer(1, 1 << 26)),
            "Maximum number of resources at the gateway, 1 to 67108864. When it is reached, the fences of idle"
                    + " resources without a record are reclaimed. A replicated gateway has the lowest value of its"
                    + " members. Empty: 1048576, or one for each 2 KiB of memory if that is less, but at least 65536;"
                    + " idle fences are then reclaimed once there are 65536.");

    public static final Setting<Optional<Long>> FENCES_NAMES_LENGTH = new Setting<>(
            "fences.names.length",
            "",
            Readers.optional(Readers.size(128, 2047 * MIB)),
            "Total space for resource names at the gateway, 128 bytes to 2047m. Empty: enough for fences.capacity"
                    + " names of any length.");

    public static final Setting<Optional<Path>> SEAL_KEY_FILE = new Setting<>(
            "seal.key.file",
            "",
            Readers.optional(Readers.path()),
            "Seal key file, shared by the sequencer, its gateways and its proxies (see fencegate keygen). It seals"
                    + " grants, and the traffic among them. Empty:"
                    + " fencegate up uses seal.key under --dir, creating it if needed;"
                    + " see seal.required for the other roles.");

    public static final Setting<Boolean> SEAL_REQUIRED = new Setting<>(
            "seal.required",
            "true",
            Readers.bool(),
            "If false, fencegate sequencer, gateway and proxy start without a seal key. Their traffic is then neither"
                    + " authenticated nor encrypted. Any token raises a fence, even a mistyped one or one of another"
                    + " deployment, and locks the holders out.");

    public static final Setting<Boolean> SERVER_INSECURE = new Setting<>(
            "server.insecure",
            "false",
            Readers.bool(),
            "If true, a sequencer node or a gateway may listen beyond loopback without logins.");

    public static final Setting<Optional<Path>> MEMORY_DIRECTORY = new Setting<>(
            "memory.directory",
            "",
            Readers.optional(Readers.path()),
            "Shared-memory directory for media driver buffers. Empty:"
                    + " /dev/shm if it is writable, otherwise the temporary directory.");

    public static final Setting<ClusterSize> SEQUENCER_NODES = new Setting<>(
            "sequencer.nodes",
            "3",
            ClusterSize::read,
            "Number of sequencer nodes: 1, 3 or 5. Leases are granted while a majority is running."
                    + " Not needed with sequencer.members."
                    + " If it is not set, a data directory keeps its number, and a new one of up gets 1.");

    public static final Setting<List<String>> SEQUENCER_MEMBERS = new Setting<>(
            "sequencer.members",
            "",
            Readers.list(Readers.endpoint()),
            "Addresses of the 1, 3 or 5 sequencer nodes in node order, as host:port,host:port,host:port."
                    + " Each node uses five consecutive UDP ports, starting at its port. Required with --node."
                    + " Empty: free ports on localhost.");

    public static final Setting<Integer> SEQUENCER_SESSIONS_MAX = new Setting<>(
            "sequencer.sessions.max",
            Integer.toString(LoginConfig.SESSIONS_MAX_DEFAULT),
            Readers.integer(1, LoginConfig.SESSIONS_MAX_LIMIT),
            "Maximum number of open client sessions at the sequencer, 1 to " + LoginConfig.SESSIONS_MAX_LIMIT + ".");

    public static final Setting<Optional<Path>> SEQUENCER_CREDENTIALS_FILE = new Setting<>(
            "sequencer.credentials.file",
            "",
            Readers.optional(Readers.path()),
            "Credentials file with the principals that may log in to the sequencer (see fencegate"
                    + " credentials). Must be the same on every node. Empty: no authentication.");

    public static final Setting<Optional<String>> SEQUENCER_OPERATOR = new Setting<>(
            "sequencer.operator",
            "",
            Readers.optional(Readers.principal()),
            "Principal that gets all rights if there are no access rules yet (see fencegate sequencer"
                    + " access). Must be in sequencer.credentials.file and the same on every node. Empty:"
                    + " every client has all rights until the first rule is added.");

    public static final Setting<Long> SEQUENCER_SNAPSHOT_LENGTH = new Setting<>(
            "sequencer.snapshot.length",
            "64m",
            Readers.size(MaintenanceConfig.SNAPSHOT_LENGTH_MIN, MaintenanceConfig.SNAPSHOT_LENGTH_MAX),
            "Growth of the Raft log, 64k to 1t, after which the leader takes the next snapshot."
                    + " A node keeps about three times this much log.");

    public static final Setting<Long> SEQUENCER_LOG_BUDGET = new Setting<>(
            "sequencer.log.budget",
            "1g",
            Readers.size(MIB, 1L << 50),
            "Raft log that a sequencer node keeps for one that is down or lagging; at least 1m. A node that falls"
                    + " further behind copies a snapshot instead. The log since the second-newest snapshot is always kept.");

    public static final Setting<Long> SEQUENCER_GRANT_DELAY = new Setting<>(
            "sequencer.grant.delay",
            "0s",
            Readers.durationMs(0, LeaseSettings.GRANT_DELAY_MAX_MS),
            "How long a sequencer that starts without a log withholds grants; up to 48h. For a rebuild, set it above the"
                    + " longest TTL in use. The longest delay of any node applies, and an existing cluster ignores it."
                    + " fencegate sequencer grant-delay changes a delay that is running.");

    public static final Setting<Optional<Integer>> SEQUENCER_FEATURE_LEVEL = new Setting<>(
            "sequencer.feature.level",
            "",
            Readers.optional(Readers.integer(FeatureLevel.HELD_MIN, FeatureLevel.SUPPORTED)),
            "Highest feature level to which this node lets the cluster rise, " + FeatureLevel.HELD_MIN + " to "
                    + FeatureLevel.SUPPORTED + ". During an upgrade, set it to the earlier release's level, so that"
                    + " you can go back. It never lowers the level. Empty: the newest.");

    public static final Setting<List<Integer>> SEQUENCER_CORES = new Setting<>(
            "sequencer.cores",
            "",
            Readers.list(Readers.integer(0, 1023)),
            "Cores for a sequencer node's threads, such as 7,7,8,8, in the order "
                    + String.join(", ", ClusterThread.LABELS)
                    + ". Unlisted threads are not pinned. Nodes in one process share these cores.");

    public static final Setting<IdlePolicy> SEQUENCER_IDLE = new Setting<>(
            "sequencer.idle",
            "wake",
            Readers.choice(IdlePolicy.class),
            "Idle strategy of the sequencer's threads. wake: sleep until woken. backoff:"
                    + " poll, sleeping up to 1 ms. sleep: poll every 1 ms. yield: poll, yielding the core. spin:"
                    + " busy-spin; needs four cores in sequencer.cores and one node per process.");

    public static final Setting<Durability> SEQUENCER_DURABILITY = new Setting<>(
            "sequencer.durability",
            "disk",
            Readers.choice(Durability.class),
            "Failure that a grant survives when all nodes run in one process. disk:"
                    + " a crash or power loss. process: only a crash (kill -9), for the lowest latency."
                    + " A node started with --node always syncs to disk.");

    public static final Setting<Optional<String>> BIND_ADDRESS = new Setting<>(
            "bind.address",
            "",
            Readers.optional(Readers.host()),
            "Local address, such as 0.0.0.0, on which a sequencer node or a gateway binds its ports, if others reach"
                    + " it on another one. Empty: its address in sequencer.members, gateway.members or gateway.udp.*.");

    public static final Setting<Optional<String>> METRICS_LISTEN = new Setting<>(
            "metrics.listen",
            "",
            Readers.optional(Readers.listenEndpoint()),
            "TCP host:port on which a server serves its own health and metrics over HTTP; port 0 picks a free port."
                    + " There is no login. Empty: no HTTP.");

    public static final Setting<LogFormat> LOG_FORMAT = new Setting<>(
            "log.format",
            "text",
            Readers.choice(LogFormat.class),
            "Format of a server's log on standard error: text, or json with one object for each line.");

    public static final Setting<Optional<Path>> CLIENT_AERON_DIRECTORY = new Setting<>(
            "client.aeron.directory",
            "",
            Readers.optional(Readers.path()),
            "Directory of the media driver that a client uses. Empty:" + " the client starts an embedded driver.");

    public static final Setting<String> CLIENT_SEQUENCER_ENDPOINTS = new Setting<>(
            "client.sequencer.endpoints",
            "",
            Readers.numberedEndpoints(),
            "Sequencer nodes that a client connects to, as 0=host:port,1=host:port,2=host:port. Empty:"
                    + " no sequencer.");

    public static final Setting<String> CLIENT_SEQUENCER_EGRESS = new Setting<>(
            "client.sequencer.egress",
            "aeron:udp?endpoint=localhost:0",
            Readers.channel(),
            "Aeron channel on which a client receives the sequencer's responses."
                    + " It must be an address of the client's host that the nodes can reach;"
                    + " port 0 picks a free port. Unless it is set, the client uses the local address that routes to"
                    + " the sequencer, and this default only if that is the loopback address or there is no route.");

    public static final Setting<String> CLIENT_GATEWAY_CHANNEL = new Setting<>(
            "client.gateway.channel",
            "",
            Readers.gatewayChannel(),
            "Aeron channel to the gateway: aeron:ipc, or aeron:udp?endpoint=host:port|control=host:port,"
                    + " where endpoint is gateway.udp.requests and control is gateway.udp.answers."
                    + " For a replicated gateway, the UDP channels of all members, separated by commas."
                    + " For partitions, the gateways of all of them in order, separated by semicolons. Empty: no gateway.");

    public static final Setting<Optional<Path>> CLIENT_CREDENTIALS_FILE = new Setting<>(
            "client.credentials.file",
            "",
            Readers.optional(Readers.path()),
            "File with the name and secret that a client uses to log in to the sequencer and the"
                    + " gateway. A proxy uses it for connections that send no AUTH. Empty: no login.");

    public static final Setting<String> CLIENT_LABEL = new Setting<>(
            "client.label",
            "",
            Readers.label(),
            "Name of the holder in leases, watch, denials and audit, at most 128 bytes. Empty: host:pid.");

    public static final Setting<Long> CLIENT_TIMEOUT = new Setting<>(
            "client.timeout",
            "10s",
            Readers.durationMs(100, DAY_MS),
            "How long a command waits for a response, 100ms to 24h. acquire and lock add their --wait.");

    public static final Setting<ClientIdle> CLIENT_IDLE = new Setting<>(
            "client.idle",
            "backoff",
            Readers.choice(ClientIdle.class),
            "Idle strategy of a command that waits for a response. backoff: spin briefly, then sleep."
                    + " sleep: poll every 1 ms. yield: poll, yielding the core. spin: busy-spin.");

    public static final Setting<Optional<String>> DRIVER_GROUP = new Setting<>(
            "driver.group",
            "",
            Readers.optional(Readers.text()),
            "Unix group, by name or number, whose members may use the media driver. Empty:"
                    + " the umask decides group access.");

    public static final Setting<Boolean> CLIENT_SIGNATURE_REQUIRED = new Setting<>(
            "client.signature.required",
            "true",
            Readers.bool(),
            "If true, a client that has a login refuses a sequencer or gateway that does not sign it."
                    + " For a command that reaches its gateway over IPC, the default is false.");

    public static final Setting<Optional<String>> PROXY_LISTEN = new Setting<>(
            "proxy.listen",
            "",
            Readers.optional(Readers.listenEndpoint()),
            "TCP host:port on which the proxy serves Redis clients; port 0 picks a free port. Any but a loopback"
                    + " address needs TLS and logins, or proxy.insecure. Empty: fencegate up runs no proxy.");

    public static final Setting<Optional<Path>> PROXY_TLS_CERTIFICATE = new Setting<>(
            "proxy.tls.certificate",
            "",
            Readers.optional(Readers.path()),
            "PEM file with the proxy's certificate chain. Set it together with proxy.tls.key."
                    + " The TLS files are reloaded when they change. Empty: no TLS.");

    public static final Setting<Optional<Path>> PROXY_TLS_KEY = new Setting<>(
            "proxy.tls.key",
            "",
            Readers.optional(Readers.path()),
            "PEM file with the private key of proxy.tls.certificate, without a passphrase.");

    public static final Setting<Optional<Path>> PROXY_TLS_CLIENT_CA = new Setting<>(
            "proxy.tls.client.ca",
            "",
            Readers.optional(Readers.path()),
            "PEM file with the certificate authorities of the proxy's clients. Each client must present a"
                    + " certificate that one of them signed. Empty: no client certificates.");

    public static final Setting<Boolean> PROXY_LOGIN_REQUIRED = new Setting<>(
            "proxy.login.required",
            "false",
            Readers.bool(),
            "If true, a connection to the proxy must log in with AUTH before anything else."
                    + " The sequencer and the gateways need credentials files.");

    public static final Setting<Boolean> PROXY_INSECURE = new Setting<>(
            "proxy.insecure",
            "false",
            Readers.bool(),
            "If true, the proxy may listen beyond loopback without TLS or without logins.");

    public static final Setting<Integer> PROXY_CONNECTIONS = new Setting<>(
            "proxy.connections",
            "10000",
            Readers.integer(1, 1_000_000),
            "Maximum number of open connections at the proxy, 1 to 1000000. Each needs a file descriptor.");

    public static final Setting<Integer> PROXY_JAVA_CLIENTS = new Setting<>(
            "proxy.java.clients",
            "7500",
            Readers.integer(0, 1_000_000),
            "Maximum number of Java and CLI clients that connect through the proxy, 0 to 1000000."
                    + " Each needs a file descriptor.");

    public static final Setting<Long> PROXY_IDLE_TIMEOUT = new Setting<>(
            "proxy.idle.timeout",
            "10m",
            Readers.durationMs(0, 365 * DAY_MS),
            "Time without a request after which the proxy closes a connection, up to 365d; 0s for never."
                    + " Waiting for a lock or a record does not count.");

    private Settings() {}

    /** Returns {@code sequencer.feature.level} if it is below the newest level. */
    public static Optional<Integer> heldFeatureLevel(final Configuration configuration) {
        return configuration.get(SEQUENCER_FEATURE_LEVEL).filter(level -> level < FeatureLevel.SUPPORTED);
    }

    /** Returns whether {@code journal.durability} is {@code replicated}, or {@code gateway.nodes} is above 1. */
    public static boolean isReplicated(final Configuration configuration) {
        return REPLICATED.equalsIgnoreCase(configuration.text(JOURNAL_DURABILITY))
                || configuration.get(GATEWAY_NODES).orElse(ClusterSize.ONE) != ClusterSize.ONE;
    }

    private static Durability readDurability(final String text) {
        try {
            return REPLICATED.equalsIgnoreCase(text)
                    ? Durability.DISK
                    : Readers.choice(Durability.class).read(text);
        } catch (final IllegalArgumentException unknown) {
            throw new IllegalArgumentException(unknown.getMessage() + ", " + REPLICATED, unknown);
        }
    }

    /** Returns every setting, including Aeron's, in the order of {@code --print-config}. */
    public static List<Setting<?>> all() {
        final List<Setting<?>> settings = new ArrayList<>(own());
        settings.addAll(AeronSettings.all());
        return settings;
    }

    /** Returns Fencegate's own settings, in the order of {@code --print-config}. */
    public static List<Setting<?>> own() {
        return Stream.concat(ofServers().stream(), ofClientsAndProxy().stream()).toList();
    }

    private static List<Setting<?>> ofServers() {
        return List.of(
                THREADS_MODE,
                THREADS_IDLE,
                THREADS_CORES,
                DRIVER_CORES,
                DRIVER_GROUP,
                JOURNAL_DIRECTORY,
                JOURNAL_DURABILITY,
                JOURNAL_CEILING_HEADROOM,
                JOURNAL_SEGMENT_LENGTH,
                JOURNAL_FREE_FLOOR,
                JOURNAL_RETAIN_LENGTH,
                JOURNAL_RETAIN_AGE,
                PAYLOAD_LENGTH_MAX,
                GATEWAY_UDP_REQUESTS,
                GATEWAY_UDP_RESPONSES,
                GATEWAY_NODES,
                GATEWAY_MEMBERS,
                GATEWAY_SNAPSHOT_LENGTH,
                GATEWAY_LOG_BUDGET,
                CLUSTER_MEMBERS,
                CLUSTER_SECRET_FILE,
                CLUSTER_LEADER_TIMEOUT,
                GATEWAY_CORES,
                GATEWAY_IDLE,
                GATEWAY_CREDENTIALS_FILE,
                GATEWAY_SESSIONS,
                GATEWAY_WARM_UP,
                TOKENS_ISSUER,
                GATEWAY_PARTITION,
                GATEWAY_PARTITIONS,
                FENCES_CAPACITY,
                FENCES_NAMES_LENGTH,
                SEAL_KEY_FILE,
                SEAL_REQUIRED,
                SERVER_INSECURE,
                MEMORY_DIRECTORY,
                SEQUENCER_NODES,
                SEQUENCER_MEMBERS,
                SEQUENCER_SESSIONS_MAX,
                SEQUENCER_CREDENTIALS_FILE,
                SEQUENCER_OPERATOR,
                SEQUENCER_SNAPSHOT_LENGTH,
                SEQUENCER_LOG_BUDGET,
                SEQUENCER_GRANT_DELAY,
                SEQUENCER_FEATURE_LEVEL,
                SEQUENCER_CORES,
                SEQUENCER_IDLE,
                SEQUENCER_DURABILITY,
                BIND_ADDRESS,
                METRICS_LISTEN,
                LOG_FORMAT);
    }

    private static List<Setting<?>> ofClientsAndProxy() {
        return List.of(
                CLIENT_AERON_DIRECTORY,
                CLIENT_SEQUENCER_ENDPOINTS,
                CLIENT_SEQUENCER_EGRESS,
                CLIENT_GATEWAY_CHANNEL,
                CLIENT_CREDENTIALS_FILE,
                CLIENT_SIGNATURE_REQUIRED,
                CLIENT_LABEL,
                CLIENT_TIMEOUT,
                CLIENT_IDLE,
                PROXY_LISTEN,
                PROXY_TLS_CERTIFICATE,
                PROXY_TLS_KEY,
                PROXY_TLS_CLIENT_CA,
                PROXY_LOGIN_REQUIRED,
                PROXY_INSECURE,
                PROXY_CONNECTIONS,
                PROXY_JAVA_CLIENTS,
                PROXY_IDLE_TIMEOUT);
    }

    /**
     * Returns the settings of a tuning profile.
     *
     * @throws ConfigurationException if there is no such profile
     */
    public static Source profile(final String name) {
        try {
            return new Source("profile " + name, Profile.named(name).values());
        } catch (final IllegalArgumentException unknown) {
            throw new ConfigurationException(
                    "no such profile: profile=" + name + "; choose one of " + String.join(", ", Profile.names()));
        }
    }
}
