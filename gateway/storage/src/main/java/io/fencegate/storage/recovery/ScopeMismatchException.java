package io.fencegate.storage.recovery;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerBinding;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Thrown at start-up when a journal belongs to another issuer or partition than the gateway's settings
 * name.
 */
public final class ScopeMismatchException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private ScopeMismatchException(final String message) {
        super(message);
    }

    /**
     * Checks recovered fences against the settings.
     *
     * @param scope of the gateway
     * @param fences with their floor set
     * @param directory of the journal, for the message
     * @throws ScopeMismatchException if a fence has another issuer, or its name another partition
     */
    public static void check(final GatewayScope scope, final FenceTable fences, final String directory) {
        final IssuerBinding binding = new IssuerBinding(scope.issuer(), fences);
        if (binding.hasForeignFence()) {
            throw new ScopeMismatchException(
                    "the journal is bound to another issuer than tokens.issuer=" + scope.issuer()
                            + ": directory=" + directory + " tokenHighest=" + binding.tokenHighest()
                            + "; restore the setting, or change the issuer with a --floor above that token");
        }
        final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
        for (int handle = 0; scope.partition().count() > 1 && handle < fences.size(); handle++) {
            final int length = fences.copyName(handle, name, 0);
            if (length > 0 && !scope.partition().contains(name, 0, length)) {
                throw new ScopeMismatchException(
                        "the journal has a resource outside gateway.partition=" + scope.partition()
                                + ": directory=" + directory + " resource=" + name.getStringWithoutLengthUtf8(0, length)
                                + "; restore the setting");
            }
        }
    }

    /**
     * Reports a directory of another partition.
     *
     * @param stored the directory's partition
     * @param configured the gateway's
     * @param directory for the message
     * @return the exception
     */
    public static ScopeMismatchException of(
            final Partition stored, final Partition configured, final String directory) {
        return new ScopeMismatchException("the directory belongs to partition " + stored
                + ", but this gateway is partition " + configured + ": directory=" + directory
                + "; set gateway.partition=" + stored
                + (configured.count() > stored.count() && configured.count() % stored.count() == 0
                        ? ", or split this data, or a backup from before a split, with:"
                                + " fencegate journal split --partitions " + configured.count()
                        : ""));
    }
}
