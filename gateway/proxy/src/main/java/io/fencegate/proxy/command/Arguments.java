package io.fencegate.proxy.command;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a command's arguments in order, and throws {@link RefusedCommandException} at one that is invalid. */
final class Arguments {
    private final Command command;
    private final List<byte[]> values;
    private int index = 1;

    /** The first value is the command's name. */
    Arguments(final Command command, final List<byte[]> values) {
        this.command = command;
        this.values = values;
    }

    int remaining() {
        return values.size() - index;
    }

    /** Consumes the next argument if it is this upper-case word, in any case. */
    boolean accept(final String word) {
        final boolean isNext = remaining() > 0 && Command.isWord(values.get(index), word);
        if (isNext) {
            index++;
        }
        return isNext;
    }

    /** Returns whether the next argument is a whole number, without consuming it. */
    boolean isNumber() {
        return remaining() > 0 && decimal(values.get(index)) >= 0;
    }

    byte[] bytes() {
        if (remaining() == 0) {
            throw malformed("an argument is missing");
        }
        return values.get(index++);
    }

    List<byte[]> rest() {
        final List<byte[]> rest = values.subList(index, values.size());
        index = values.size();
        return rest;
    }

    void end() {
        if (remaining() > 0) {
            throw malformed("argument " + index + " is not expected");
        }
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** Reads a resource name or a prefix. The backend checks the remaining rules. */
    String name() {
        final byte[] bytes = bytes();
        if (bytes.length > ResourceName.LENGTH_MAX
                || !ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), StandardCharsets.UTF_8)) {
            throw new RefusedCommandException("BAD_NAME", ResourceName.RULE);
        }
        final String name = new String(bytes, StandardCharsets.UTF_8);
        if (isTicket(name)) {
            // As a name, it would appear in errors, listings and the audit.
            throw new RefusedCommandException("BAD_NAME", "a ticket was given for a name; usage: " + command.usage());
        }
        return name;
    }

    long number(final String what) {
        return number(what, 0, Long.MAX_VALUE);
    }

    long number(final String what, final long min, final long max) {
        final long value = decimal(bytes());
        if (value < min || value > max) {
            throw malformed(what + " must be a whole number from " + min + (max == Long.MAX_VALUE ? "" : " to " + max));
        }
        return value;
    }

    RefusedCommandException malformed(final String reason) {
        return new RefusedCommandException("MALFORMED", reason + "; usage: " + command.usage());
    }

    /** Returns -1 unless the bytes are the digits of a non-negative {@code long}. */
    private static long decimal(final byte[] bytes) {
        long value = 0;
        for (final byte next : bytes) {
            final int digit = next - '0';
            if (digit < 0 || digit > 9 || value > (Long.MAX_VALUE - digit) / 10) {
                return -1;
            }
            value = value * 10 + digit;
        }
        return bytes.length == 0 ? -1 : value;
    }

    private static boolean isTicket(final String text) {
        try {
            return text.contains("fg1.") && Ticket.parse(text) != null;
        } catch (final TicketException notTicket) {
            return false;
        }
    }
}
