package io.fencegate.proxy.command;

import io.fencegate.client.relay.ProxyStatus;
import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.Principal;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.resp.ReplyEncoder;
import io.netty.util.NetUtil;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * The commands that can carry a login: {@code AUTH}, {@code HELLO} and {@code FG.STATUS}. One that fails changes neither
 * the principal nor the protocol.
 */
final class LoginCommands {
    private static final int FAILURES_MAX = 3;

    /** A shorter principal may occur in a message by chance, and hiding it would garble the message. */
    private static final int HIDDEN_LENGTH_MIN = 8;

    private final AuditLog audit = new AuditLog(LoggerFactory.getLogger(LoginCommands.class)::info);
    private final ProxyCounters counters;

    LoginCommands(final ProxyCounters counters) {
        this.counters = counters;
    }

    /** Has Redis's word for it, because Jedis sends its credentials only after that. */
    static RefusedCommandException loginRequired() {
        return new RefusedCommandException(
                "NOAUTH", "this Fencegate proxy requires a login; send AUTH principal secret first");
    }

    void auth(final Session session, final Call call, final Arguments arguments) {
        login(session, call, arguments.text(), arguments.text(), () -> call.reply(ReplyEncoder::ok));
    }

    void hello(final Session session, final Call call, final Arguments arguments) {
        final boolean isResp3 = arguments.remaining() == 0 ? session.isResp3 : isResp3(arguments);
        String principal = null;
        String secret = null;
        byte[] name = session.clientName();
        while (arguments.remaining() > 0) {
            if (arguments.accept("AUTH")) {
                principal = arguments.text();
                secret = arguments.text();
            } else if (arguments.accept("SETNAME")) {
                name = RedisCommands.clientName(arguments);
            } else {
                arguments.end();
            }
        }
        final byte[] clientName = name;
        final Runnable greet = () -> {
            session.isResp3 = isResp3;
            session.clientName(clientName);
            call.reply(out -> greeting(out, session));
        };
        if (principal != null) {
            login(session, call, principal, secret, greet);
        } else if (session.needsLogin) {
            throw loginRequired();
        } else {
            greet.run();
        }
    }

    /** Its login is valid for this command only. */
    void status(final Session session, final Call call, final Arguments arguments) {
        final Result<ProxyStatus> reply = call.result(LoginCommands::encode);
        if (!arguments.accept("AUTH")) {
            arguments.end();
            if (session.needsLogin) {
                throw loginRequired();
            }
            session.caller().status(reply);
            return;
        }
        final String principal = arguments.text();
        final String secret = arguments.text();
        session.caller().status(principal, secret, counted(session, call, principal, reply::onSuccess));
    }

    private void login(
            final Session session, final Call call, final String principal, final String secret, final Runnable then) {
        session.caller().login(principal, secret, counted(session, call, principal, none -> {
            session.needsLogin = false;
            session.hasLoggedIn = true;
            then.run();
        }));
    }

    /** Returns a receiver that counts a failure as one of a login. */
    private <T> Result<T> counted(
            final Session session, final Call call, final String principal, final Consumer<T> onSuccess) {
        return new Result<>() {
            @Override
            public void onSuccess(final T value) {
                onSuccess.accept(value);
            }

            @Override
            public void onFailure(final Failure failure) {
                counters.increment(ProxyCounter.LOGIN_FAILURES);
                if (failure.verdict().equals("WRONG_CREDENTIALS")) {
                    logRefusal(session, failure);
                }
                if (++session.loginFailures >= FAILURES_MAX) {
                    call.markLast();
                }
                call.fail(withoutPrincipal(failure, principal));
            }
        };
    }

    /** Leaves out the name, because the proxy does not know whether that is a principal or a secret. */
    private void logRefusal(final Session session, final Failure failure) {
        final String address = session.peer == null ? "" : NetUtil.toSocketAddressString(session.peer);
        audit.onLoginRefused(System.currentTimeMillis(), failure.verdict(), Principal.ANONYMOUS, address, "proxy");
    }

    /** A client that swaps the two arguments sends its secret as the principal. */
    private static Failure withoutPrincipal(final Failure failure, final String principal) {
        if (failure.verdict().equals("WRONG_CREDENTIALS")) {
            return new Failure(failure.verdict(), "the login failed; check the principal and the secret");
        }
        final boolean mayBeSecret =
                principal.length() >= HIDDEN_LENGTH_MIN && failure.message().contains(principal);
        return mayBeSecret ? new Failure(failure.verdict(), failure.message().replace(principal, "***")) : failure;
    }

    private static boolean isResp3(final Arguments arguments) {
        if (arguments.accept("3")) {
            return true;
        }
        if (arguments.accept("2")) {
            return false;
        }
        throw new RefusedCommandException("NOPROTO", "unsupported protocol version; use 2 or 3");
    }

    private static void encode(final ReplyEncoder out, final ProxyStatus status) {
        out.array(3)
                .text(status.sequencer())
                .text(status.gateway())
                .array(status.ports().size());
        for (final ProxyStatus.Port port : status.ports()) {
            out.array(4)
                    .text(port.address())
                    .text(port.host())
                    .text(port.report())
                    .text(port.problem());
        }
    }

    private static void greeting(final ReplyEncoder out, final Session session) {
        out.map(7);
        out.text("server").text(RedisCommands.SERVER_NAME);
        out.text("version").text(RedisCommands.REDIS_VERSION);
        out.text("proto").integer(session.isResp3 ? 3 : 2);
        out.text("id").integer(session.id);
        out.text("mode").text("standalone");
        out.text("role").text("master");
        out.text("modules").array(0);
    }
}
