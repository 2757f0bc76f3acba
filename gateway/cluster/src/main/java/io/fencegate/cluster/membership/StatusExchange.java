package io.fencegate.cluster.membership;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.cluster.config.Topology;
import io.fencegate.transport.driver.ErrorTexts;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends this member's status to the others and receives theirs, on a dedicated stream at each consensus endpoint. A
 * lost message is superseded by the next.
 *
 * <p>The feature level that a member supports travels in the lower half of the frame's reserved value. The upper half
 * has the member's bootstrap value, which is not negative, and its top bit says that the member announces its progress.
 *
 * <p>Not thread-safe.
 */
public final class StatusExchange implements AutoCloseable {
    /** The ID of the status stream. */
    static final int STREAM_ID = 5201;

    /** The feature level of a member that reports none. */
    public static final int FEATURE_LEVEL_INITIAL = 1;

    private static final String CHANNEL = "aeron:udp?term-length=64k|endpoint=";
    private static final int FRAGMENT_LIMIT = 20;
    private static final long ANNOUNCES_PROGRESS = Long.MIN_VALUE;

    private final Aeron aeron;
    private final int memberId;
    private final int streamId;
    private final List<String> endpoints;
    private final ErrorHandler errorHandler;
    private final Subscription subscription;
    private final ExclusivePublication[] publications;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MemberStatusDescriptor.LENGTH]);
    private final FragmentHandler onFragment;
    private final int[] featureLevels;
    private final int[] bootstrapValues;
    private final boolean[] announcesProgress;
    private final boolean[] isHeard;
    private boolean isBootstrapped;
    private long refused;

    /**
     * Subscribes to the status stream.
     *
     * @param aeron a client owned by the caller's thread
     * @param featureLevel the highest feature level that this member supports
     * @param endpoints each member's consensus endpoint as {@code host:port}, ordered by member ID
     * @param topology selects the stream
     * @param listener receives each status from another member
     * @param errorHandler receives the errors of endpoints that cannot be reached
     */
    public StatusExchange(
            final Aeron aeron,
            final int memberId,
            final int featureLevel,
            final List<String> endpoints,
            final Topology topology,
            final Consumer<MemberStatus> listener,
            final ErrorHandler errorHandler) {
        streamId = topology.streamId(STREAM_ID);
        this.aeron = aeron;
        this.memberId = memberId;
        this.endpoints = List.copyOf(endpoints);
        this.errorHandler = errorHandler;
        publications = new ExclusivePublication[endpoints.size()];
        featureLevels = new int[endpoints.size()];
        featureLevels[memberId] = featureLevel;
        bootstrapValues = new int[endpoints.size()];
        announcesProgress = new boolean[endpoints.size()];
        isHeard = new boolean[endpoints.size()];
        onFragment = (message, offset, length, header) -> {
            final MemberStatus status = MemberStatusDescriptor.decode(message, offset, length, publications.length);
            if (status == null || status.memberId() == memberId) {
                refused++;
            } else {
                final long reserved = header.reservedValue();
                featureLevels[status.memberId()] = (int) reserved;
                bootstrapValues[status.memberId()] = (int) ((reserved & ~ANNOUNCES_PROGRESS) >>> Integer.SIZE);
                announcesProgress[status.memberId()] = (reserved & ANNOUNCES_PROGRESS) != 0;
                isHeard[status.memberId()] = true;
                listener.accept(status);
            }
        };
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + endpoints.get(memberId), streamId);
    }

    /** Receives pending messages, and returns their number. */
    public int poll() {
        return subscription.poll(onFragment, FRAGMENT_LIMIT);
    }

    /** Offers this member's status to every other member, and returns the number of offers that succeeded. */
    public int send(final MemberStatus status) {
        MemberStatusDescriptor.encode(status, buffer);
        final long reserved =
                ANNOUNCES_PROGRESS | (long) bootstrapValueToSend(status) << Integer.SIZE | featureLevels[memberId];
        int sent = 0;
        for (int i = 0; i < publications.length; i++) {
            if (i != memberId && tryAddPublication(i)) {
                final long result = publications[i].offer(
                        buffer, 0, MemberStatusDescriptor.LENGTH, (term, offset, length) -> reserved);
                sent += result > 0 ? 1 : 0;
                if (result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED) {
                    CloseHelper.close(publications[i]);
                    publications[i] = null;
                }
            }
        }
        return sent;
    }

    /** Returns the number of messages that were not a valid status from another member. */
    public long refused() {
        return refused;
    }

    /** Returns whether a member's latest status lacks the flag that 0.5.0 sets, or has too low a feature level. */
    public boolean isOfEarlierRelease(final int member, final int featureLevelMin) {
        return !announcesProgress[member] || featureLevels[member] < featureLevelMin;
    }

    /** Returns the highest feature level that all members support according to their latest statuses, at least 1. */
    public int featureLevelOfAll() {
        return Math.max(
                FEATURE_LEVEL_INITIAL, Arrays.stream(featureLevels).min().orElseThrow());
    }

    /** Like {@link #featureLevelOfAll()}, but leaves out the members that have sent no status. */
    public int featureLevelOfHeard() {
        int lowest = featureLevels[memberId];
        for (int member = 0; member < featureLevels.length; member++) {
            if (isHeard[member]) {
                lowest = Math.min(lowest, featureLevels[member]);
            }
        }
        return Math.max(FEATURE_LEVEL_INITIAL, lowest);
    }

    /**
     * Sets this member's bootstrap value, and returns the highest of all members according to their latest statuses.
     *
     * @param isClusterBootstrapped whether the value is no longer needed, so that it must not reach a later cluster
     */
    public int exchangeBootstrapValue(final int own, final boolean isClusterBootstrapped) {
        bootstrapValues[memberId] = own;
        isBootstrapped = isClusterBootstrapped;
        return bootstrapValueOfAll();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(publications);
        CloseHelper.close(subscription);
    }

    /**
     * A member may join the bootstrap on the word of one that has heard all, so that one passes on the highest value. An
     * empty member does not, or a mistyped value would outlast the restart that corrects it.
     */
    private int bootstrapValueToSend(final MemberStatus status) {
        if (isBootstrapped) {
            return 0;
        }
        return status.state() == DirectoryState.MEMBER ? bootstrapValueOfAll() : bootstrapValues[memberId];
    }

    private int bootstrapValueOfAll() {
        return Arrays.stream(bootstrapValues).max().orElseThrow();
    }

    /** Adds a member's publication if it is missing. A host name that does not resolve now may resolve later. */
    private boolean tryAddPublication(final int member) {
        if (publications[member] == null) {
            try {
                publications[member] = aeron.addExclusivePublication(CHANNEL + endpoints.get(member), streamId);
            } catch (final RegistrationException unreachable) {
                // The node's resolver reports such a name.
                if (!ErrorTexts.isUnresolved(unreachable)) {
                    errorHandler.onError(unreachable);
                }
            }
        }
        return publications[member] != null;
    }
}
