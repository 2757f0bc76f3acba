package io.fencegate.assembly.registry;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reaches the registry through a connected client, whose timeout applies instead of {@code wait}. Other failures than a
 * refused check-in are thrown as the client's exceptions.
 *
 * <p>Not thread-safe.
 */
final class ClientRegistry implements Registry {
    private static final int LEVEL_TRIES_MAX = 8;
    private static final long LEVEL_PAUSE_MS = 250;

    private final FencegateClient client;
    private final String endpoints;
    private final Optional<SealKeyFile> keys;
    private final RefusalAdvice advice;
    private Sealer sealer = Sealer.none();

    ClientRegistry(
            final FencegateClient client,
            final String endpoints,
            final Optional<SealKeyFile> keys,
            final RefusalAdvice advice) {
        this.client = client;
        this.endpoints = endpoints;
        this.keys = keys;
        this.advice = advice;
    }

    @Override
    public RegistryPage change(final JournalChange change, final Duration wait) {
        return client.journals().change(change);
    }

    /** The log of an earlier release gets check-ins with its feature level, which the first command raises. */
    @Override
    public Standing checkIn(final CheckIn request, final Duration wait) {
        for (int tries = 1; ; tries++) {
            try {
                return request.needsAuthentication() ? sendSigned(request) : send(request);
            } catch (final LeaseRefusedException refused) {
                if (refused.verdict() != LeaseVerdict.MALFORMED) {
                    throw new AssemblyException(
                            FailureKind.REFUSED,
                            refused.verdict() + ": the sequencer does not accept this server's reports; "
                                    + advice.or(
                                            refused.verdict() == LeaseVerdict.BAD_SEAL
                                                    ? "set seal.key.file to the sequencer's key"
                                                    : "set a seal key, or set client.credentials.file to a login with the right operate"));
                }
                if (tries == LEVEL_TRIES_MAX) {
                    throw refused;
                }
            }
            NewFloor.pause(LEVEL_PAUSE_MS);
        }
    }

    @Override
    public boolean isSealed(final Duration wait) {
        return keys.isPresent() || !client.keys().live().fingerprints().isEmpty();
    }

    @Override
    public void requireBoundSeals() {
        new BoundSealCheck().require(endpoints);
    }

    /** During a rotation the sequencer may lack some keys of the file, so this looks for one that it accepts. */
    private Standing sendSigned(final CheckIn request) {
        LeaseRefusedException refusal = null;
        if (sealer.hasKey() || keys.isEmpty()) {
            try {
                return send(request);
            } catch (final LeaseRefusedException refused) {
                refusal = requireBadSeal(refused);
            }
        }
        for (final SealKey key : keys.map(SealKeyFile::live).orElse(List.of())) {
            sealer = Sealer.of(key);
            try {
                return send(request);
            } catch (final LeaseRefusedException refused) {
                refusal = requireBadSeal(refused);
            }
        }
        throw refusal;
    }

    private Standing send(final CheckIn request) {
        return client.journals().checkIn(request, CheckInMac.of(sealer, request));
    }

    private static LeaseRefusedException requireBadSeal(final LeaseRefusedException refused) {
        if (refused.verdict() != LeaseVerdict.BAD_SEAL) {
            throw refused;
        }
        return refused;
    }
}
