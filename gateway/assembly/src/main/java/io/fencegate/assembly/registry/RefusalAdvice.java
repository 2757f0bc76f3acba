package io.fencegate.assembly.registry;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;

/**
 * Says what to change when the sequencer refuses a server's login or seal key.
 *
 * @param secretFile the cluster's secret file if the login comes from it, and otherwise empty
 */
record RefusalAdvice(String secretFile) {
    static final RefusalAdvice OF_SETTINGS = new RefusalAdvice("");

    static RefusalAdvice of(final Configuration configuration) {
        return ClusterSettings.isLoginDerived(configuration)
                ? new RefusalAdvice(configuration.text(Settings.CLUSTER_SECRET_FILE))
                : OF_SETTINGS;
    }

    /** Returns the advice about the secret file, or {@code aboutSettings} if there is no such file. */
    String or(final String aboutSettings) {
        return secretFile.isEmpty()
                ? aboutSettings
                : "check that the cluster's secret file is the current one, and the same on every host: file="
                        + secretFile;
    }
}
