package io.fencegate.client.sequencer;

import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import org.agrona.collections.Long2ObjectHashMap;

/** Keeps the valid {@code HolderIdentity} messages that precede a response. Used on the client's thread. */
final class IdentityAdapter {
    /** More than the leases on a page. Only identities whose responses were dropped can add up to this. */
    private static final int IDENTITIES_MAX = 256;

    private final HolderIdentityDecoder decoder = new HolderIdentityDecoder();
    private final Long2ObjectHashMap<HolderIdentity> byHolder = new Long2ObjectHashMap<>();

    void onIdentity(final EgressMessage message) {
        if (message.blockLength() < HolderIdentityDecoder.BLOCK_LENGTH || !message.hasWholeNames(2)) {
            return;
        }
        decoder.wrap(message.body(), 0, message.blockLength(), message.version());

        final String label = decoder.label();
        final String principal = decoder.principal();
        final boolean isValid = HolderIdentity.isLabel(label) && (principal.isEmpty() || Principal.isName(principal));
        if (isValid && byHolder.size() < IDENTITIES_MAX) {
            byHolder.put(decoder.clientId(), new HolderIdentity(label, new Principal(principal)));
        }
    }

    HolderIdentity of(final long holder) {
        return byHolder.getOrDefault(holder, HolderIdentity.UNKNOWN);
    }

    /** Called after each response. */
    void clear() {
        byHolder.clear();
    }
}
