package io.fencegate.app.init;

import io.aeron.driver.MediaDriver;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Progress;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.Drivers;
import io.fencegate.app.request.ClientSettings;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.login.Login;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.RegistryPage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reaches the registry with a gateway's configuration, through a media driver of its own.
 *
 * <p>Runs on the main thread.
 */
final class SequencerRegistry implements Registry {
    /** Each attempt resolves the hosts again, which may not have existed at the previous one. */
    private static final long ATTEMPT_MS = 10_000;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final String ORIGIN = "init";

    private final Configuration configuration;
    private final Terminal terminal;
    private final String endpoints;

    SequencerRegistry(final Configuration configuration, final Terminal terminal) {
        this.configuration = configuration;
        this.terminal = terminal;
        endpoints = endpointsOf(configuration);
    }

    /** Returns the sequencer's nodes as a client lists them; empty if there are none, or tokens are external. */
    static String endpointsOf(final Configuration configuration) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            return "";
        }
        return ClientSettings.withMembersAsEndpoints(configuration).get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
    }

    @Override
    public RegistryPage change(final JournalChange change, final Duration wait) {
        final Login login = ClientSettings.login(configuration);
        try (Progress progress = Progress.start(terminal, "waiting for the sequencer: endpoints=" + endpoints);
                MediaDriver driver = Drivers.launchEmbedded(configuration)) {
            final long deadlineNs = System.nanoTime() + wait.toNanos();
            boolean isTooOld = false;
            do {
                try (FencegateClient client = FencegateClient.connect(config(driver, login, deadlineNs))) {
                    return client.journals().change(change);
                } catch (final LeaseRefusedException refused) {
                    requireTooOld(refused);
                    if (!isTooOld) {
                        progress.beginPhase("waiting for the sequencer to reach feature level 4");
                    }
                    isTooOld = true;
                } catch (final LoginRefusedException refused) {
                    requireBusy(refused);
                } catch (final NotReachableException silent) {
                    progress.update("still waiting for the sequencer: endpoints=" + endpoints);
                }
                LockSupport.parkNanos(PAUSE_NS);
            } while (deadlineNs - System.nanoTime() > PAUSE_NS);
            throw timedOut(wait, isTooOld);
        }
    }

    private ClientConfig config(final MediaDriver driver, final Login login, final long deadlineNs) {
        final long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        final Configuration client = configuration.with(
                Map.of(
                        Settings.CLIENT_SEQUENCER_ENDPOINTS,
                        endpoints,
                        Settings.CLIENT_TIMEOUT,
                        Math.max(100, Math.min(leftMs, ATTEMPT_MS)) + "ms"),
                ORIGIN);
        return ClientSettings.of(client, driver.aeronDirectoryName())
                .withLogin(login)
                .withGateway(null);
    }

    private static void requireTooOld(final LeaseRefusedException refused) {
        if (refused.verdict() != LeaseVerdict.MALFORMED) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    refused.verdict() + ": the sequencer does not let this principal register a journal; set"
                            + " client.credentials.file to a login with the right operate");
        }
    }

    private static void requireBusy(final LoginRefusedException refused) {
        if (refused.refusal() != LoginRefusal.SESSION_LIMIT) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    refused.refusal() + ": the sequencer refused the login; check client.credentials.file");
        }
    }

    private CommandException timedOut(final Duration wait, final boolean isTooOld) {
        return new CommandException(
                ExitCode.NOT_REACHABLE,
                isTooOld
                        ? "the sequencer has no registry of journals: endpoints=" + endpoints
                                + "; it has one from feature level 4, once all its nodes have run this release together"
                        : "no response from the sequencer: endpoints=" + endpoints + " waitMs=" + wait.toMillis()
                                + "; check that a majority of its nodes run and can reach this host");
    }
}
