package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.Sealing.State;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Chooses the sealing of the media drivers that belong to no Raft node. Stateless. */
public final class RoleSealing {
    /** The host of each endpoint in a list of sequencer nodes, or in a gateway's channel. */
    private static final Pattern HOST = Pattern.compile("=(\\[[^]]+]|[^=,;|:]+):\\d");

    private RoleSealing() {}

    /**
     * Returns the sealing of a proxy. A separate one is upgraded after its servers, so it sends them nothing in clear unless the
     * operator holds the feature level.
     *
     * @param plan whose client settings name the servers
     * @throws ConfigurationException if it would pass on in clear what its clients send over TLS
     */
    public static Sealing ofProxy(final Plan plan) {
        return switch (plan.preset()) {
            case SERVER -> ofHost(plan);
            case PROXY -> ofSeparateProxy(plan.configuration());
            default -> Sealing.NONE;
        };
    }

    /**
     * Checks a proxy that uses the media driver of another process, in which it is a direct client.
     *
     * @param plan whose client settings name the servers
     * @throws ConfigurationException if it would pass on in clear what its clients send over TLS
     */
    public static void checkSharedDriver(final Plan plan) {
        if (plan.preset() == Preset.PROXY && mustSeal(plan.configuration())) {
            throw new ConfigurationException(
                    "the proxy shares a media driver, so it would send a server on another host"
                            + " in clear what its clients send over TLS; give client.gateway.channel the gateway's UDP ports and"
                            + " remove client.aeron.directory, or accept the risk with seal.required=false");
        }
    }

    /** Returns the sealing of a gateway's check-ins and polls of the access rules. Feature level 8 seals it for good. */
    public static Sealing ofCheckIns(final Plan plan, final String sequencer) {
        if (plan.preset() == Preset.SERVER) {
            return ofHost(plan);
        }
        final Optional<SealKeyFile> keys = existingKeys(plan.configuration());
        return keys.isEmpty() || isLocal(sequencer)
                ? Sealing.NONE
                : StoredSealing.open(plan.configuration(), keys, plan.directory(), StoredSealing.Role.CHECK_INS);
    }

    /**
     * Returns the sealing of the registry calls of {@code init} or of a host's start. Call it before a journal is
     * created, so that a new directory stays sealed.
     */
    public static Sealing ofRegistry(final Configuration configuration, final Path directory, final String sequencer) {
        final Optional<SealKeyFile> keys = existingKeys(configuration);
        return keys.isEmpty() || isLocal(sequencer)
                ? Sealing.NONE
                : StoredSealing.open(configuration, keys, directory, StoredSealing.callerIn(directory));
    }

    /** Like {@link #ofRegistry}, for a command that restores or moves journals. It changes nothing in the directory. */
    public static Sealing ofCommand(final Configuration configuration, final Path directory, final String sequencer) {
        return isLocal(sequencer)
                ? Sealing.NONE
                : of(
                        existingKeys(configuration),
                        StoredSealing.stateOf(configuration, directory, StoredSealing.callerIn(directory)));
    }

    /** Returns the sealing of a single gateway's driver, which serves both proxies and direct clients. */
    public static Sealing ofDriver(final Configuration configuration) {
        return configuration.get(Settings.GATEWAY_UDP_REQUESTS).isEmpty()
                ? Sealing.NONE
                : of(existingKeys(configuration), State.PENDING);
    }

    private static Sealing ofSeparateProxy(final Configuration configuration) {
        if (isLocal(configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS))
                && isLocal(configuration.get(Settings.CLIENT_GATEWAY_CHANNEL))) {
            return Sealing.NONE;
        }
        final Optional<SealKeyFile> keys = existingKeys(configuration);
        if (keys.isEmpty() && mustSeal(configuration)) {
            throw new ConfigurationException("the proxy has no seal key, so it would send its servers in clear what"
                    + " its clients send over TLS; set seal.key.file to a copy of the servers' file, or accept the"
                    + " risk with seal.required=false");
        }
        return of(keys, Settings.heldFeatureLevel(configuration).isPresent() ? State.HELD : State.ASSUMED);
    }

    private static boolean mustSeal(final Configuration proxy) {
        final String servers =
                proxy.get(Settings.CLIENT_SEQUENCER_ENDPOINTS) + "," + proxy.get(Settings.CLIENT_GATEWAY_CHANNEL);
        return proxy.get(Settings.PROXY_TLS_CERTIFICATE).isPresent()
                && proxy.get(Settings.SEAL_REQUIRED)
                && !HOST.matcher(servers).results().allMatch(host -> Listening.isThisHost(host.group(1)));
    }

    private static Sealing ofHost(final Plan plan) {
        return StoredSealing.open(plan.configuration(), plan.directory(), StoredSealing.Role.SEQUENCER);
    }

    private static Sealing of(final Optional<SealKeyFile> keys, final State state) {
        return keys.map(file -> Sealing.of(new LiveKeys(file)::derive, state)).orElse(Sealing.NONE);
    }

    /** A host may lack the file that a shared configuration names. */
    private static Optional<SealKeyFile> existingKeys(final Configuration configuration) {
        return SealKeyFile.configured(configuration).filter(SealKeyFile::exists);
    }

    private static boolean isLocal(final String endpoints) {
        return HOST.matcher(endpoints).results().allMatch(host -> Listening.isLoopback(host.group(1)));
    }
}
