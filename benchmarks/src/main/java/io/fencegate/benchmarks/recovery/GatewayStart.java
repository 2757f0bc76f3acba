package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Grant;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import java.util.concurrent.Callable;

/**
 * Starts a gateway on a journal, opens the last resource with the grant that wrote it, and stops again. The open must
 * report the last written sequence, and recovery every resource. One thread.
 */
final class GatewayStart implements Callable<Double> {
    private static final long LEASE_MS = 60_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final String aeronDirectory;
    private final FilledJournal journal;
    private volatile String failure;

    GatewayStart(final String aeronDirectory, final FilledJournal journal) {
        this.aeronDirectory = aeronDirectory;
        this.journal = journal;
    }

    /** Returns the milliseconds from the start to the open's response. */
    @Override
    public Double call() {
        final GatewayConfig config = GatewayConfig.of(aeronDirectory, JournalConfig.of(journal.directory()))
                .withFences(fenceLimits());
        final ClientConfig client =
                ClientConfig.of(aeronDirectory).withGateway("aeron:ipc").withClientId(FilledJournal.CLIENT_ID);
        final String resource = FilledJournal.nameOf(journal.resources() - 1);
        final Grant grant = new Grant(resource, FilledJournal.TOKEN, FilledJournal.CLIENT_ID, LEASE_MS, 0);
        final long startNs = System.nanoTime();
        try (Gateway gateway = Gateway.launch(config, Floor.NOTHING_LOST, this::onFailure);
                FencegateClient caller = FencegateClient.connect(client);
                FencedWriter writer = caller.open(grant)) {
            final long elapsedNs = System.nanoTime() - startNs;
            check(gateway, writer.opened());
            return elapsedNs / NANOS_PER_MILLI;
        }
    }

    private FenceLimits fenceLimits() {
        final FenceLimits usual = FenceLimits.DEFAULT;
        return new FenceLimits(
                Math.max(usual.resourcesMax(), journal.resources()),
                Math.max(usual.nameBytesMax(), (long) journal.resources() * FilledJournal.NAME_LENGTH_MAX),
                usual.payloadLengthMax());
    }

    /** Called by the thread of an agent that died. */
    private void onFailure(final String agent, final Throwable cause) {
        failure = "agent=" + agent + " cause=" + cause;
    }

    private void check(final Gateway gateway, final Opened opened) {
        if (failure != null) {
            throw new WrongResponseException("gateway died: " + failure);
        }
        if (opened.sequenceLast() != journal.writesPerResource()
                || opened.lastToken() != FilledJournal.TOKEN
                || gateway.report().resources() != journal.resources()) {
            throw new WrongResponseException("restart sequenceLast=" + opened.sequenceLast() + " written="
                    + journal.writesPerResource() + " lastToken=" + opened.lastToken() + " resources="
                    + gateway.report().resources() + " of " + journal.resources());
        }
    }
}
