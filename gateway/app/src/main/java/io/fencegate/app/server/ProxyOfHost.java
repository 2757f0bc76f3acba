package io.fencegate.app.server;

import io.fencegate.app.proxy.ProxyServer;
import io.fencegate.app.proxy.ProxyTarget;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.host.HostProxy;
import io.fencegate.assembly.host.HostSetup;
import io.fencegate.assembly.process.Components;
import io.fencegate.client.connection.address.HostPort;

/** The proxy that {@code fencegate server} runs beside its servers, with a media driver of its own. */
record ProxyOfHost(ProxyServer server, HostSetup setup, Components components) implements HostProxy {
    @Override
    public void check() {
        final String own = setup.configuration().get(Settings.SEQUENCER_MEMBERS).get(setup.node());
        server.check(HostPort.parse("member", own, 0).host());
    }

    @Override
    public String launch(final ServerEndpoints servers) {
        return server.launch(
                ProxyTarget.withOwnDriver(servers, setup.configuration(), setup.directory(), components),
                setup.directory(),
                components);
    }

    @Override
    public ProxyState state() {
        return server.state();
    }
}
