package io.fencegate.proxy.command;

import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.fencegate.proxy.resp.ReplyEncoder;
import io.fencegate.proxy.resp.Request;
import java.net.InetSocketAddress;
import java.util.stream.Collectors;

/** Checks whether a call may run, and starts it. Only the event loop uses it. */
public final class Commands {
    private static final String SERVER = "this is a Fencegate proxy, not Redis; its commands are "
            + Command.SERVED.stream()
                    .filter(Command::isFencegate)
                    .map(Command::word)
                    .sorted()
                    .collect(Collectors.joining(", "));

    private final Backend backend;
    private final boolean isLoginRequired;
    private final ProxyCounters counters;
    private final LoginCommands logins;
    private long sessionCount;

    public Commands(final Backend backend, final boolean isLoginRequired, final ProxyCounters counters) {
        this.backend = backend;
        this.isLoginRequired = isLoginRequired;
        this.counters = counters;
        logins = new LoginCommands(counters);
    }

    public Session newSession(final InetSocketAddress peer) {
        return new Session(++sessionCount, peer, backend.newCaller(), isLoginRequired);
    }

    /** Starts a call, which is done when this returns, or after a later duty cycle of the backend. */
    public void start(final Session session, final Call call) {
        final Request request = call.request();
        if (request.refusal() != null) {
            counters.increment(ProxyCounter.PROTOCOL_ERRORS);
            if (request.isFatal() || session.needsLogin) {
                call.markLast();
            }
            call.fail(request.refusal());
            return;
        }
        try {
            final Arguments arguments = new Arguments(call.command(), request.arguments());
            check(session, call, arguments);
            dispatch(session, call, arguments);
        } catch (final RefusedCommandException refused) {
            call.fail(refused.failure());
        }
    }

    private static void check(final Session session, final Call call, final Arguments arguments) {
        final Command command = call.command();
        if (call.isMultiplexed() && !command.mayBeMultiplexed()) {
            throw new RefusedCommandException("UNSUPPORTED", command.word() + " cannot follow FG.MULTIPLEX");
        }
        if (session.needsLogin && !isAllowedBeforeLogin(command)) {
            throw LoginCommands.loginRequired();
        }
        // Clients send a whole transaction before they read MULTI's error, and then report that all of it failed.
        if (session.isInTransaction && command.isFencegate()) {
            throw noTransactions();
        }
        if (!command.takes(arguments.remaining())) {
            throw arguments.malformed("wrong number of arguments");
        }
    }

    private static boolean isAllowedBeforeLogin(final Command command) {
        return switch (command) {
            case HELLO, AUTH, STATUS, QUIT, HTTP_POST, HTTP_HOST -> true;
            default -> false;
        };
    }

    private void dispatch(final Session session, final Call call, final Arguments arguments) {
        switch (call.command()) {
            case APPEND -> FencegateCommands.append(session, call, arguments);
            case ACQUIRE -> FencegateCommands.acquire(session, call, arguments);
            case CANCEL -> FencegateCommands.cancel(session, call, arguments);
            case RENEW -> FencegateCommands.renew(session, call, arguments);
            case RELEASE -> FencegateCommands.release(session, call, arguments);
            case GET -> FencegateCommands.get(session, call, arguments);
            case READ -> FencegateCommands.read(session, call, arguments);
            case FEED -> FeedCommand.run(session, call, arguments);
            case TRIM -> FencegateCommands.trim(session, call, arguments);
            case DELETE -> FencegateCommands.delete(session, call, arguments);
            case LIST -> FencegateCommands.list(session, call, arguments);
            case HOLDER -> FencegateCommands.holder(session, call, arguments);
            case LEASES -> FencegateCommands.leases(session, call, arguments);
            case CLAIMS -> FencegateCommands.claims(session, call, arguments);
            case WAITERS -> FencegateCommands.waiters(session, call, arguments);
            case FREE -> FencegateCommands.freeSlots(session, call, arguments);
            case LAST_END -> FencegateCommands.lastEnd(session, call, arguments);
            case HOSTS -> hosts(session, call);
            case STATUS -> logins.status(session, call, arguments);
            case MULTIPLEX -> call.reply(ReplyEncoder::ok);
            case RELAY -> relay(call, arguments);
            case HELLO -> logins.hello(session, call, arguments);
            case AUTH -> logins.auth(session, call, arguments);
            case PING, ECHO -> RedisCommands.echo(call, arguments);
            case CLIENT -> RedisCommands.client(session, call, arguments);
            case COMMAND -> RedisCommands.command(call, arguments);
            case INFO -> RedisCommands.info(call, counters.get(ProxyCounter.CONNECTIONS));
            case SELECT -> RedisCommands.select(call, arguments);
            case QUIT -> {
                call.markLast();
                call.reply(ReplyEncoder::ok);
            }
            case MULTI, EXEC, DISCARD -> {
                session.isInTransaction = call.command() == Command.MULTI;
                throw noTransactions();
            }
            case HTTP_POST, HTTP_HOST -> {
                // A web page could otherwise send commands to a loopback port in the body of a request.
                counters.increment(ProxyCounter.PROTOCOL_ERRORS);
                call.markLast();
                throw new RefusedCommandException("MALFORMED", "this port takes the Redis protocol, not HTTP");
            }
            default -> throw new RefusedCommandException("ERR", "unknown command: " + SERVER);
        }
    }

    private void hosts(final Session session, final Call call) {
        final Topology topology = backend.topology();
        if (call.isMultiplexed()) {
            session.topology = topology;
            session.hostsCallNumber = call.number();
        }
        call.reply(out -> encode(topology, out));
    }

    /** Returns whether a multiplexed {@code FG.HOSTS} is due another reply. */
    public boolean hasNewHosts(final Session session) {
        return session.topology != null && session.topology != backend.topology();
    }

    public void encodeHosts(final Session session, final ReplyEncoder out) {
        session.topology = backend.topology();
        encode(session.topology, out.array(2).integer(session.hostsCallNumber));
    }

    private static void encode(final Topology topology, final ReplyEncoder out) {
        if (topology == Topology.UNKNOWN) {
            out.nil();
            return;
        }
        out.array(3).text(topology.cluster()).integer(topology.version());
        out.array(topology.proxies().size());
        topology.proxies().forEach(out::text);
    }

    private static void relay(final Call call, final Arguments arguments) {
        if (!arguments.accept(Integer.toString(RelayProtocol.VERSION))) {
            throw new RefusedCommandException(
                    "UNSUPPORTED", "this proxy relays only version " + RelayProtocol.VERSION + "; upgrade it");
        }
        call.reply(ReplyEncoder::ok);
    }

    private static RefusedCommandException noTransactions() {
        return new RefusedCommandException(
                "UNSUPPORTED",
                "a Fencegate proxy has no transactions, and runs no FG command between MULTI and EXEC or DISCARD;"
                        + " use a plain pipeline, or one FG.APPEND with several payloads");
    }
}
