package io.fencegate.proxy.engine.call;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.proxy.backend.Result;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * One command to the sequencer, or a few that follow each other.
 *
 * @param <T> what its response means
 */
public final class CommandCall<T> extends Call<T> implements LeaseCommand.Owner {
    private final CommandKind kind;
    private final String name;
    private final LongFunction<LeaseCommand> factory;
    private final Function<LeaseResponse, T> decoder;

    private UnaryOperator<LeaseCommand> followUp = last -> null;

    /** Null while it waits for room. */
    private LeaseCommand command;

    /** {@code factory} takes a request ID. {@code decoder} throws a {@link FencegateException} for a refusal. */
    public CommandCall(
            final Scope scope,
            final CommandKind kind,
            final String name,
            final LongFunction<LeaseCommand> factory,
            final Function<LeaseResponse, T> decoder,
            final Result<T> result) {
        super(scope, result);
        this.kind = kind;
        this.name = name;
        this.factory = factory;
        this.decoder = decoder;
    }

    /** {@code next} takes a command that has its response, and returns the one to send next, or null. */
    public CommandCall<T> followedBy(final UnaryOperator<LeaseCommand> next) {
        followUp = next;
        return this;
    }

    public CommandCall<T> start() {
        command = null;
        session.commands.add(this);
        wakeBy(deadlineNs);
        return this;
    }

    void send() {
        send(factory.apply(session.sequencer.engine().requestIds().next()));
    }

    private void send(final LeaseCommand next) {
        command = next;
        command.owner(this);
        session.sequencer.engine().start(command, System.nanoTime());
    }

    @Override
    protected void work(final long nowNs) {
        if (isEnded()) {
            return;
        }
        if (command != null && command.answer().isFinal()) {
            onResponse(command.answer(), nowNs);
        } else if (nowNs >= deadlineNs || command != null && command.isTimedOut()) {
            fail(session.sequencer.unreachable(kind, name, true));
        }
    }

    private void onResponse(final LeaseResponse response, final long nowNs) {
        if (response.verdict() == LeaseVerdict.REQUEST_TOO_OLD && nowNs < deadlineNs) {
            start();
            return;
        }
        final LeaseCommand next = followUp.apply(command);
        if (next != null) {
            // It takes its predecessor's room in the window.
            send(next);
            wakeBy(deadlineNs);
            return;
        }
        final T value;
        try {
            value = decoder.apply(response);
        } catch (final FencegateException refused) {
            fail(refused);
            return;
        }
        succeed(value);
    }

    /** A release or a cancellation goes on, because its caller has no more use for the lease either way. */
    @Override
    public void abandon() {
        if (kind != CommandKind.RELEASE && kind != CommandKind.CANCEL_WAIT) {
            end();
        }
    }

    @Override
    protected void onEnd() {
        session.commands.remove(this);
        session.sequencer.engine().session().forget(command);
    }
}
