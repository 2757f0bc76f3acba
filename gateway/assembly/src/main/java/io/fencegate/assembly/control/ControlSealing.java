package io.fencegate.assembly.control;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.grant.SealKey;
import io.fencegate.transport.link.Sealing;
import java.util.List;
import javax.crypto.SecretKey;

/**
 * The keys of a control port and its callers. A change needs a live seal key and a current secret of the operator. A
 * host also shows its status report to a caller that has only a retired key, so that an old host learns of a restore.
 *
 * <p>Thread-safe. It keeps the last keys while the file is unusable.
 */
public final class ControlSealing implements Sealing {
    private final Sealing host;
    private final SealKeyFile file;
    private volatile List<String> operatorKeys;
    private volatile List<SealKey> allKeys;

    /**
     * Reads the file, or throws INVALID.
     *
     * @param host has the state, and the live keys of the file
     */
    public ControlSealing(final Sealing host, final SealKeyFile file) {
        this.host = host;
        this.file = file;
        reload();
    }

    @Override
    public List<SecretKey> keys(final String purpose) {
        if (purpose.equals(Connection.PURPOSE)) {
            return host.keys(purpose);
        }
        try {
            reload();
        } catch (final AssemblyException beingReplaced) {
            // A server reports the file where it reloads the keys for the grants.
        }
        return purpose.equals(Connection.REPORT_PURPOSE)
                ? allKeys.stream().map(key -> key.derive(purpose)).toList()
                : operatorKeys.stream()
                        .flatMap(operator -> host.keys(purpose + " " + operator).stream())
                        .toList();
    }

    @Override
    public State state() {
        return host.state();
    }

    @Override
    public void seal() {
        host.seal();
    }

    private void reload() {
        operatorKeys = file.operatorKeys();
        allKeys = file.all();
    }
}
