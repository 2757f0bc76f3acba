package io.fencegate.proxy.engine.call;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.core.login.LoginRefusal;

/** One principal's polling client, as every call of that principal sees it. */
public final class Session {
    /** The limit on commands that await a response, with {@link SequencerCommands}' share above it. */
    static final int ACQUIRES_IN_FLIGHT_MAX = 128;

    public final BackendContext context;
    public final FencegateClient client;
    public final SequencerLink sequencer;
    public final ClientThread thread;
    public final Login login;
    public final SequencerCommands commands;

    /** The scope of the calls that no connection awaits. */
    public final Scope background = new Scope(this);

    /** The calls in progress. */
    public int calls;

    public Session(final BackendContext context, final FencegateClient client, final Login login) {
        this.context = context;
        this.client = client;
        this.login = login;
        sequencer = client.leaseCalls().link();
        sequencer.engine().window(ACQUIRES_IN_FLIGHT_MAX);
        thread = client.gatewayLinks().get(0).thread();
        commands = new SequencerCommands(sequencer.engine());
    }

    /** See {@link SequencerLink#tryDetach}. */
    public boolean tryDetach(final long clientId) {
        final boolean isOutermost = thread.enter();
        try {
            return sequencer.tryDetach(clientId);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** Whether it has no session with the sequencer, which has refused its last login. */
    public boolean isRefused() {
        final LoginRefusedException refused = sequencer.loginRefusal();
        return refused != null && refused.refusal() == LoginRefusal.WRONG_CREDENTIALS;
    }
}
