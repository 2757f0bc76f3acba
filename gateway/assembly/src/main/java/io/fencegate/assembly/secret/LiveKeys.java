package io.fencegate.assembly.secret;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.core.grant.SealKey;
import java.util.List;
import javax.crypto.SecretKey;

/** Derives keys from those of a file that are not retired. It keeps the last ones while the file is unusable. Thread-safe. */
final class LiveKeys {
    private final SealKeyFile file;
    private volatile List<SealKey> live;

    /** Reads the file, or throws INVALID. */
    LiveKeys(final SealKeyFile file) {
        this.file = file;
        live = file.live();
    }

    static List<SecretKey> derive(final List<SealKey> keys, final String purpose) {
        return keys.stream().map(key -> key.derive(purpose)).toList();
    }

    List<SecretKey> derive(final String purpose) {
        try {
            live = file.live();
        } catch (final AssemblyException beingReplaced) {
            // A server reports the file where it reloads the keys for the grants.
        }
        return derive(live, purpose);
    }
}
