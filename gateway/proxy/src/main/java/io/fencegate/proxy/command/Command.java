package io.fencegate.proxy.command;

import io.fencegate.client.relay.ProxyStatus;
import io.fencegate.client.relay.RelayProtocol;
import java.util.Arrays;
import java.util.List;

/** The commands that the proxy recognises, with the numbers of arguments that they take after their name. */
enum Command {
    APPEND("FG.APPEND", 3, Integer.MAX_VALUE, "ticket offset|* payload [payload ...]"),
    ACQUIRE("FG.ACQUIRE", 2, 10, "name ttl-ms [WAIT ms] [ID id [SERIAL n] [BLOCK ms]]"),
    RENEW("FG.RENEW", 1, 3, "ticket [TTL ms]"),
    RELEASE("FG.RELEASE", 1, 3, "ticket [AFTER ms|SETTLED]"),
    GET("FG.GET", 1, 1, "name"),
    READ("FG.READ", 2, 7, "name offset|first|next|BOOKMARK bookmark [COUNT n] [BLOCK ms]"),
    FEED("FG.FEED", 2, 6, "prefix bookmark|start|first|next [COUNT n] [BLOCK ms]"),
    TRIM("FG.TRIM", 2, 3, "ticket before [FORCE]"),
    DELETE("FG.DELETE", 1, 2, "ticket [ONCE]"),
    LIST("FG.LIST", 0, 5, "[prefix] [AFTER name] [COUNT n]"),
    HOLDER("FG.HOLDER", 1, 1, "name"),
    LEASES("FG.LEASES", 0, 5, "[prefix] [AFTER name] [COUNT n]"),
    WAITERS("FG.WAITERS", 1, 3, "name [AFTER cursor]"),
    FREE("FG.FREE", 2, 4, "name permits [BLOCK ms]"),
    CLAIMS("FG.CLAIMS", 1, 1, "name"),
    CANCEL("FG.CANCEL", 3, 5, "name ID id [SERIAL n]"),
    LAST_END("FG.LASTEND", 1, 1, "ticket"),
    HOSTS("FG.HOSTS", 0, 0, ""),
    STATUS(ProxyStatus.COMMAND, 0, 3, "[AUTH principal secret]"),
    MULTIPLEX("FG.MULTIPLEX", 0, 0, ""),
    RELAY(RelayProtocol.COMMAND, 1, 1, "version"),
    HELLO("HELLO", 0, 6, "[2|3 [AUTH principal secret] [SETNAME name]]"),
    AUTH("AUTH", 2, 2, "principal secret"),
    PING("PING", 0, 1, "[message]"),
    ECHO("ECHO", 1, 1, "message"),
    CLIENT("CLIENT", 1, Integer.MAX_VALUE, "ID|GETNAME|SETNAME name|SETINFO attribute value"),
    COMMAND("COMMAND", 0, Integer.MAX_VALUE, "[COUNT|LIST|INFO name ...|DOCS]"),
    INFO("INFO", 0, Integer.MAX_VALUE, "[section ...]"),
    SELECT("SELECT", 1, 1, "0"),
    QUIT("QUIT", 0, 0, ""),
    MULTI("MULTI"),
    EXEC("EXEC"),
    DISCARD("DISCARD"),
    HTTP_POST("POST"),
    HTTP_HOST("HOST:"),
    UNKNOWN("");

    private static final Command[] ALL = values();

    /** The commands that can succeed. */
    static final List<Command> SERVED =
            Arrays.stream(ALL).filter(command -> command.syntax != null).toList();

    private final String word;
    private final int argumentsMin;
    private final int argumentsMax;
    private final String syntax;

    Command(final String word, final int argumentsMin, final int argumentsMax, final String syntax) {
        this.word = word;
        this.argumentsMin = argumentsMin;
        this.argumentsMax = argumentsMax;
        this.syntax = syntax;
    }

    /** A command that is recognised only to be refused. */
    Command(final String word) {
        this(word, 0, Integer.MAX_VALUE, null);
    }

    static Command named(final byte[] name) {
        for (final Command command : ALL) {
            if (isWord(name, command.word)) {
                return command;
            }
        }
        return UNKNOWN;
    }

    /** Returns whether bytes spell an upper-case ASCII word, in any case. */
    static boolean isWord(final byte[] bytes, final String word) {
        if (bytes.length != word.length()) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            final int upper = bytes[i] >= 'a' && bytes[i] <= 'z' ? bytes[i] - ('a' - 'A') : bytes[i];
            if (upper != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    String word() {
        return word;
    }

    String usage() {
        return (word + " " + syntax).strip();
    }

    boolean isFencegate() {
        return word.startsWith("FG.");
    }

    /** Returns whether it may run beside other commands, because it does not change its connection. */
    boolean mayBeMultiplexed() {
        return switch (this) {
            case RELAY, MULTIPLEX, STATUS -> false;
            case PING, ECHO, UNKNOWN -> true;
            default -> isFencegate();
        };
    }

    boolean takes(final int arguments) {
        return arguments >= argumentsMin && arguments <= argumentsMax;
    }

    /** Returns Redis's arity, which counts the name, and is negative for a minimum. */
    int arity() {
        return argumentsMin == argumentsMax ? argumentsMin + 1 : -(argumentsMin + 1);
    }
}
