package io.fencegate.assembly.registry;

import io.aeron.ChannelUri;
import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.Wait;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import io.fencegate.transport.idle.WakeIdleStrategy;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.agrona.CloseHelper;

/**
 * Reaches the registry with a gateway's configuration. It has a media driver of its own, so that it adds no work to the
 * gateway's, and stays connected between calls.
 *
 * <p>One thread at a time.
 */
public final class SequencerRegistry implements Registry, AutoCloseable {
    /** The pause between two calls of {@link #keepAlive}. */
    public static final long KEEP_ALIVE_MS = 250;

    /** Each attempt resolves the hosts again, which may not have existed at the previous one. */
    private static final long ATTEMPT_MS = 10_000;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The media driver and the sequencer drop a client after 10 s without a poll. */
    private static final long UNPOLLED_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    private static final String ORIGIN = "init";

    private final Configuration configuration;
    private final Optional<SealKeyFile> keys;
    private final Function<Configuration, MediaDriver> drivers;
    private final AssemblyListener listener;
    private final String endpoints;
    private final RefusalAdvice advice;
    private MediaDriver driver;
    private Optional<LocalDriver> local = Optional.empty();
    private FencegateClient client;
    private ClientRegistry connected;
    private long polledNs;
    private boolean isInBackground;
    private boolean usesFreePort;
    private boolean holdsFixedPort;

    /** Creates the registry of a command. */
    public SequencerRegistry(
            final Configuration configuration,
            final Optional<SealKeyFile> keys,
            final Sealing sealing,
            final AssemblyListener listener) {
        this(configuration, keys, settings -> Drivers.launchEmbedded(settings, sealing), listener);
    }

    /** Creates the registry with which a site is prepared. */
    public SequencerRegistry(final Site site, final AssemblyListener listener) {
        this(
                site.configuration(),
                SealKeyFile.configured(site.configuration()),
                RoleSealing.ofRegistry(site.configuration(), site.directory(), endpointsOf(site.configuration())),
                listener);
    }

    /** Creates the registry of a server, whose media driver comes from {@code drivers}. */
    public SequencerRegistry(
            final Configuration configuration,
            final Optional<SealKeyFile> keys,
            final Function<Configuration, MediaDriver> drivers,
            final AssemblyListener listener) {
        this.drivers = drivers;
        this.configuration = configuration;
        this.keys = keys;
        this.listener = listener;
        endpoints = endpointsOf(configuration);
        advice = RefusalAdvice.of(configuration);
    }

    /** Returns the sequencer's nodes as a client lists them; empty if there are none, or tokens are external. */
    public static String endpointsOf(final Configuration configuration) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            return "";
        }
        return ClientSettings.withMembersAsEndpoints(configuration).get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
    }

    /**
     * Makes later calls report no progress. A fixed port in {@code client.sequencer.egress} may be meant for this
     * host's commands or proxy, so they take it only while a free port gets no response, and only for the call.
     */
    public void moveToBackground() {
        isInBackground = true;
        usesFreePort = true;
        if (holdsFixedPort) {
            disconnect();
        }
    }

    @Override
    public RegistryPage change(final JournalChange change, final Duration wait) {
        return call(registry -> registry.change(change, wait), wait);
    }

    @Override
    public Standing checkIn(final CheckIn request, final Duration wait) {
        return call(registry -> registry.checkIn(request, wait), wait);
    }

    @Override
    public boolean isSealed(final Duration wait) {
        return call(registry -> registry.isSealed(wait), wait);
    }

    @Override
    public void requireBoundSeals() {
        new BoundSealCheck().require(endpoints);
    }

    /** Like {@link #requireBoundSeals()}, for the nodes of a cluster's hosts. */
    public void requireBoundSeals(final HostReports reports) {
        new BoundSealCheck(reports::ask).require(endpoints);
    }

    /** Runs an action with the sequencer's client, and again if that gets no response. It throws as other calls do. */
    public <T> T withClient(final Function<FencegateClient, T> action, final Duration wait) {
        return call(registry -> action.apply(client), wait);
    }

    /** Keeps the session alive. Call it every {@link #KEEP_ALIVE_MS} between requests. */
    public void keepAlive() {
        if (holdsFixedPort || System.nanoTime() - polledNs > UNPOLLED_NS_MAX) {
            disconnect();
        }
        try {
            if (client != null) {
                // These polls run the driver, so its own thread need not wake up for each heartbeat.
                local.ifPresent(polled -> polled.expectPollsEvery(KEEP_ALIVE_MS));
                client.poll();
                polledNs = System.nanoTime();
            }
        } catch (final RuntimeException failed) {
            // The next call connects again, and reports it if that fails too.
            disconnect();
        }
    }

    @Override
    public void close() {
        disconnect();
        CloseHelper.quietClose(driver);
        driver = null;
    }

    private <T> T call(final Function<ClientRegistry, T> request, final Duration wait) {
        try (Wait progress =
                isInBackground ? null : listener.onWait("waiting for the sequencer: endpoints=" + endpoints)) {
            launchDriver();
            final long deadlineNs = System.nanoTime() + wait.toNanos();
            boolean isTooOld = false;
            do {
                try {
                    return request.apply(connect(deadlineNs));
                } catch (final LeaseRefusedException refused) {
                    requireTooOld(refused);
                    if (!isTooOld && progress != null) {
                        progress.beginPhase("waiting for the sequencer to raise its feature level");
                    }
                    isTooOld = true;
                } catch (final LoginRefusedException refused) {
                    disconnect();
                    requireBusy(refused);
                } catch (final NotReachableException silent) {
                    onSilence(progress);
                } catch (final FencegateException failed) {
                    disconnect();
                    throw new AssemblyException(FailureKind.REFUSED, failed.getMessage());
                }
                LockSupport.parkNanos(PAUSE_NS);
            } while (deadlineNs - System.nanoTime() > PAUSE_NS
                    && !Thread.currentThread().isInterrupted());
            throw timedOut(wait, isTooOld);
        }
    }

    private void onSilence(final Wait progress) {
        usesFreePort = isInBackground && (client != null ? usesFreePort : !usesFreePort);
        disconnect();
        if (progress != null) {
            progress.update("still waiting for the sequencer: endpoints=" + endpoints);
        }
    }

    /** A driver whose shared memory was deleted accepts no new client. */
    private void launchDriver() {
        if (driver != null && Files.notExists(Path.of(driver.aeronDirectoryName(), CncFileDescriptor.CNC_FILE))) {
            close();
        }
        if (driver == null) {
            driver = drivers.apply(configuration);
            local = LocalDriver.find(driver.aeronDirectoryName());
        }
    }

    private ClientRegistry connect(final long deadlineNs) {
        if (System.nanoTime() - polledNs > UNPOLLED_NS_MAX) {
            disconnect();
        }
        if (client == null) {
            client = FencegateClient.connect(config(deadlineNs));
            connected = new ClientRegistry(client, endpoints, keys, advice);
        }
        polledNs = System.nanoTime();
        return connected;
    }

    private void disconnect() {
        local.ifPresent(polled -> polled.expectPollsEvery(WakeIdleStrategy.SLEEP_MAX_MS));
        CloseHelper.quietClose(client);
        client = null;
        holdsFixedPort = false;
    }

    private ClientConfig config(final long deadlineNs) {
        final long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        final Configuration settings = configuration.with(
                Map.of(
                        Settings.CLIENT_SEQUENCER_ENDPOINTS,
                        endpoints,
                        Settings.CLIENT_IDLE,
                        "sleep",
                        Settings.CLIENT_TIMEOUT,
                        Math.max(100, Math.min(leftMs, ATTEMPT_MS)) + "ms"),
                ORIGIN);
        final ClientConfig config = ClientSettings.of(settings, driver.aeronDirectoryName())
                .withLogin(ClientSettings.login(configuration))
                .withGateway(null);
        final ChannelUri egress = ChannelUri.parse(config.egressChannel());
        final String address = egress.get(CommonContext.ENDPOINT_PARAM_NAME, ":0");
        holdsFixedPort = !address.endsWith(":0") && !usesFreePort;
        if (holdsFixedPort || address.endsWith(":0")) {
            return config;
        }
        egress.put(CommonContext.ENDPOINT_PARAM_NAME, address.replaceFirst(":\\d+$", ":0"));
        return config.withSequencer(endpoints, egress.toString());
    }

    private void requireTooOld(final LeaseRefusedException refused) {
        if (refused.verdict() != LeaseVerdict.MALFORMED) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    refused.verdict() + ": the sequencer does not let this principal register a journal; "
                            + advice.or("set client.credentials.file to a login with the right operate"));
        }
    }

    private void requireBusy(final LoginRefusedException refused) {
        if (refused.isUnsigned()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    refused.refusal()
                            + ": the sequencer did not sign the login, so it has no credentials file, or is an"
                            + " impostor; to accept that, set client.signature.required=false");
        }
        if (refused.refusal() != LoginRefusal.SESSION_LIMIT) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    refused.refusal() + ": the sequencer refused the login; "
                            + advice.or("check client.credentials.file"));
        }
    }

    private AssemblyException timedOut(final Duration wait, final boolean isTooOld) {
        return new AssemblyException(
                FailureKind.UNREACHABLE,
                isTooOld
                        ? "the sequencer has the feature level of a release before 0.5.0: endpoints=" + endpoints
                                + "; that rises once all its nodes have run this release together"
                        : "no response from the sequencer: endpoints=" + endpoints + " waitMs=" + wait.toMillis()
                                + "; check that a majority of its nodes run and can reach this host");
    }
}
