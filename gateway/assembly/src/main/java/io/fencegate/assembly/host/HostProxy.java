package io.fencegate.assembly.host;

import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.directory.ServerEndpoints;

/** The proxy of a host. Runs on the main thread, except for {@link #state}. */
public interface HostProxy {
    /** Finds out whether {@link #launch} would succeed now. Only a host of a cluster asks. */
    void check();

    /** Starts the proxy in front of the servers of this host, or of the settings if it has none, and returns its address. */
    String launch(ServerEndpoints servers);

    /** Returns what the last check has found, or the last attempt to start. */
    ProxyState state();
}
