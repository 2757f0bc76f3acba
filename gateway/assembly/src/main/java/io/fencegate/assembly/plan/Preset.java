package io.fencegate.assembly.plan;

import java.util.Locale;
import java.util.Set;

/** The set of roles that a command runs. */
public enum Preset {
    /** A whole deployment in one process. It creates its seal key, its sequencer and its journals. */
    UP(Role.DRIVER, Role.SEQUENCER, Role.GATEWAY, Role.PROXY),
    /** One host of a cluster. Its node and member start again when the cluster is resized. */
    SERVER(Role.SEQUENCER, Role.GATEWAY, Role.PROXY),
    DRIVER(Role.DRIVER),
    SEQUENCER(Role.SEQUENCER),
    GATEWAY(Role.GATEWAY),
    PROXY(Role.PROXY),
    /** Like {@link #UP}, inside another program's JVM. It keeps all files in its directory, and has no check-ins. */
    EMBEDDED(Role.DRIVER, Role.SEQUENCER, Role.GATEWAY);

    private final Set<Role> roles;

    Preset(final Role... roles) {
        this.roles = Set.of(roles);
    }

    /** Returns whether the preset has a role. The settings may still turn it off; see {@link Plan#runs}. */
    public boolean has(final Role role) {
        return roles.contains(role);
    }

    /** Returns whether all servers of the deployment run in this process. */
    public boolean isWholeDeployment() {
        return this == UP || this == EMBEDDED;
    }

    /** Returns the command's name, which is also the role in its READY line. */
    public String command() {
        return name().toLowerCase(Locale.ROOT);
    }
}
