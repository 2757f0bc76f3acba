package io.fencegate.assembly.init;

import io.aeron.driver.MediaDriver;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.role.ServerChecks;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.checkin.CheckInRules;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Refusal;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.transport.link.Sealing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Checks the gateways and members of one process before they start, and has their progress reported until it is closed.
 * Close it after them, and before a sequencer in the same process.
 *
 * <p>Runs on the main thread.
 */
public final class StartChecks implements ServerChecks, AutoCloseable {
    /** For a response of the registry that is not essential. */
    public static final Duration WAIT_DEFAULT = Duration.ofSeconds(5);

    private static final Duration WAIT_OF_UP = Duration.ofSeconds(10);

    private final Plan plan;
    private final SequencerRegistry registry;
    private final CheckInAgent agent;
    private final AssemblyListener listener;
    private final Duration wait;
    private final Site.Starter starter;
    private final String endpoints;

    private Floor floorStarted = Floor.NOT_GIVEN;
    private boolean isCreating;
    private boolean hasFailed;

    /**
     * Starts nothing. The checks of a whole deployment also do the work of {@code init}.
     *
     * @param ownSequencer the endpoints of a whole deployment's sequencer; empty for no check-ins
     */
    public StartChecks(
            final Plan plan,
            final String ownSequencer,
            final Optional<SealKeyFile> keys,
            final AssemblyListener listener) {
        this.plan = plan;
        this.listener = listener;
        final boolean isUp = plan.preset().isWholeDeployment();
        final Configuration given = plan.configuration();
        final boolean lacksLogin =
                given.get(Settings.SEQUENCER_CREDENTIALS_FILE).isPresent()
                        && given.get(Settings.CLIENT_CREDENTIALS_FILE).isEmpty();
        final Configuration configuration = isUp ? withSequencer(given, lacksLogin ? "" : ownSequencer) : given;
        endpoints = SequencerRegistry.endpointsOf(configuration);
        final Sealing sealing = isUp ? Sealing.NONE : RoleSealing.ofCheckIns(plan, endpoints);
        final Function<Configuration, MediaDriver> drivers = isUp
                ? settings -> Drivers.launchForCheckInsOfUp(settings, plan.directory())
                : settings -> Drivers.launchForCheckIns(settings, sealing);
        starter = isUp ? Site.Starter.UP : Site.Starter.GATEWAY;
        wait = plan.checkWait().orElse(isUp ? WAIT_OF_UP : WAIT_DEFAULT);
        registry = new SequencerRegistry(configuration, keys, drivers, listener);
        agent = new CheckInAgent(registry, listener);
    }

    @Override
    public Configuration withSequencer(final Configuration configuration) {
        return starter == Site.Starter.UP ? withSequencer(configuration, endpoints) : configuration;
    }

    /**
     * Waits without limit for the sequencer, if the directory {@link #needsResponse}. Only the sequencer knows whether
     * it has been rolled back or replaced since.
     *
     * @param whileWaiting may throw to end the wait
     */
    public void awaitSequencer(final Runnable whileWaiting) {
        final Site site = siteOf(plan.configuration(), plan.directory(), plan.node());
        if (!Preparation.explained(site, () -> needsResponse(site))) {
            return;
        }
        while (!respondsTo(CheckIn.look(site.entryOf(new JournalIdentity(0, 0))))) {
            whileWaiting.run();
        }
    }

    /**
     * A directory that has never checked in may be an earlier state of one that has, so any journal that could serve
     * needs a response. A stored refusal is one, and neither a drill nor an independent gateway is registered.
     */
    static boolean needsResponse(final Site site) {
        final CheckInState stored = site.checkIns().read();
        if (!site.hasSequencer() || stored.refusal() != null) {
            return false;
        }
        if (!stored.confirmed().isNone()) {
            return true;
        }
        if (stored.intent() == Intent.INDEPENDENT) {
            return false;
        }
        return site.isReadable()
                ? !site.stored().isDrill()
                : site.stored().exists() || site.isMember() && Files.exists(new MemberFiles(site).prepared());
    }

    /** A refused login is a response, which the check itself reports. */
    private boolean respondsTo(final CheckIn request) {
        try {
            registry.checkIn(request, wait);
            return true;
        } catch (final AssemblyException failed) {
            return failed.kind() != FailureKind.UNREACHABLE;
        }
    }

    @Override
    public Floor beforeStart(
            final Configuration configuration, final Path directory, final List<Integer> members, final Floor floor) {
        final List<Site> sites = members.isEmpty()
                ? List.of(siteOf(configuration, directory, OptionalInt.empty()))
                : members.stream()
                        .map(id -> siteOf(configuration, directory, OptionalInt.of(id)))
                        .toList();
        isCreating = !sites.get(0).isMember() && !sites.get(0).stored().exists();
        final GatewayStart start = new GatewayStart(sites, registry, wait, listener::onNotice);
        try {
            floorStarted = Preparation.explained(sites.get(0), () -> start.check(floor, plan.replaces()));
        } catch (final AssemblyException refused) {
            throw atStart(refused);
        }
        hasFailed |= start.hasFailed();
        return floorStarted;
    }

    @Override
    public void onStarted(
            final Configuration configuration,
            final Path directory,
            final OptionalInt member,
            final LongSupplier position,
            final LongSupplier fenceHighest) {
        final Site site = siteOf(configuration, directory, member);
        if (site.isMember()) {
            Preparation.explained(site, () -> {
                new MemberFiles(site).requireFloor(floorStarted);
                return site;
            });
        }
        final Optional<Server> server = site.server(floorStarted);
        if (server.isEmpty() || site.isReadable() && site.stored().isDrill()) {
            return;
        }
        if (isCreating) {
            new RegistryCheck(site, registry, wait, listener::onNotice).rememberCreated();
        }
        final CheckInState stored = Preparation.explained(site, site.checkIns()::read);
        final Refusal refusal = stored.refusalAt(
                CheckInRules.entryOf(server.get(), stored, null).floor());
        if (refusal != null && !site.isMember()) {
            // The journal could not be checked before the start, which has rebuilt its checkpoint.
            throw atStart(RefusalText.of(site, new RegistryCheck.Finding(server.get(), refusal, null)));
        }
        if (endpoints.isEmpty()) {
            if (BoundFloor.is(CheckInRules.entryOf(server.get(), stored, null).floor())) {
                listener.onNotice("warning: this journal's token floor is an estimate, and a gateway that does not"
                        + " check in may accept earlier tickets above it; let it check in, or use a new seal key");
            }
            return;
        }
        final boolean actsAsInit = starter == Site.Starter.UP && stored.intent() == Intent.NONE;
        agent.add(site, server.get(), actsAsInit ? stored.with(Intent.REPLACE) : stored, position, fenceHighest);
    }

    /** Ends the reports without a last one, because the sequencer is retired. */
    public void abandon() {
        agent.abandon();
    }

    /** Starts the reports of the servers that have started, and waits for the first ones if the sequencer responds. */
    public void startReports() {
        if (endpoints.isEmpty()
                && !plan.configuration().get(Settings.TOKENS_ISSUER).isExternal()) {
            listener.onNotice(RefusalText.unchecked(
                    starter == Site.Starter.UP
                            ? "the sequencer requires a login; set client.credentials.file"
                            : "no sequencer is configured; set client.sequencer.endpoints"));
        }
        agent.start(hasFailed ? Duration.ZERO : wait);
    }

    @Override
    public void close() {
        agent.stop();
    }

    /** A server that was refused at its start would be refused again, so the operator must change something. */
    public static AssemblyException atStart(final AssemblyException failure) {
        return failure.kind() == FailureKind.REFUSED
                ? new AssemblyException(
                        FailureKind.INVALID,
                        failure.getMessage(),
                        failure.refusal().orElse(null))
                : failure;
    }

    private Site siteOf(final Configuration configuration, final Path directory, final OptionalInt member) {
        return new Site(withSequencer(configuration), directory, member, starter);
    }

    private static Configuration withSequencer(final Configuration configuration, final String endpoints) {
        return configuration.with(
                Map.of(Settings.CLIENT_SEQUENCER_ENDPOINTS, endpoints, Settings.SEQUENCER_MEMBERS, ""), "up");
    }
}
