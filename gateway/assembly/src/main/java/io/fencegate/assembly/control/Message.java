package io.fencegate.assembly.control;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * A request or a response of the control port. It is sent in the encoding of {@link java.io.DataOutput}: the number of
 * fields, each name and value, the payload's length and bytes, and the CRC-32C of all that. Readers ignore the fields
 * that they do not know.
 *
 * @param fields by name
 * @param payload not to be changed
 */
public record Message(Map<String, String> fields, byte[] payload) {
    /** The message without content. */
    public static final Message EMPTY = new Message(Map.of(), new byte[0]);

    private static final String LIST = "list";

    /** Returns a copy with another field. */
    public Message with(final String name, final Object value) {
        final Map<String, String> more = new HashMap<>(fields);
        more.put(name, value.toString());
        return new Message(more, payload);
    }

    /** Returns a copy with a host list. */
    public Message with(final HostList list) {
        return with(LIST, list);
    }

    /** Returns a copy with a payload. */
    public Message with(final byte[] bytes) {
        return new Message(fields, bytes);
    }

    /** Returns a field, or an empty string. */
    public String text(final String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns a field that must be a number. */
    public long number(final String name) {
        return Long.parseLong(text(name));
    }

    /** Returns the host list, which must be there. */
    public HostList list() {
        return HostList.parse(text(LIST));
    }

    void write(final DataOutputStream socket) throws IOException {
        final CRC32C crc = new CRC32C();
        final DataOutputStream out = new DataOutputStream(new CheckedOutputStream(socket, crc));
        out.writeShort(fields.size());
        for (final Map.Entry<String, String> field : fields.entrySet()) {
            out.writeUTF(field.getKey());
            out.writeUTF(field.getValue());
        }
        out.writeInt(payload.length);
        out.write(payload);
        socket.writeInt((int) crc.getValue());
        socket.flush();
    }

    static Message read(final DataInputStream socket) throws IOException {
        final CRC32C crc = new CRC32C();
        final DataInputStream in = new DataInputStream(new CheckedInputStream(socket, crc));
        final Map<String, String> fields = new HashMap<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            fields.put(in.readUTF(), in.readUTF());
        }
        final byte[] payload = in.readNBytes(Math.max(0, in.readInt()));
        if (socket.readInt() != (int) crc.getValue()) {
            throw new IOException("a message was damaged on its way");
        }
        return new Message(fields, payload);
    }
}
