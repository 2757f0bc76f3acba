package io.fencegate.verification.powercut;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;

/**
 * Shows a {@link CachedDisk} to the kernel as a file, which can back a loop device. Speaks the
 * kernel's FUSE protocol on standard input, which is {@code /dev/fuse}:
 *
 * <pre>
 *   request   length | opcode | unique (8) | node (8) | uid | gid | pid | - | arguments
 *   response  length | -errno | unique (8) | results
 *
 *   /disk     the disk; fsync flushes it; without power every access fails
 *   /power    writing a number cuts the power, with that seed for what is stored; "on" brings it back; after
 *             "worn" the disk has power, and no flush succeeds; after "refuse HEX", a write that contains those
 *             bytes fails
 * </pre>
 *
 * <p>It runs on the main thread, and ends when the file system is unmounted.
 */
final class DiskServer {
    /** Brings the power back. */
    static final String ON = "on";

    /** From here on every flush fails. */
    static final String FAIL_FLUSHES = "worn";

    /** From here on a write fails if it contains the bytes that follow in hexadecimal. */
    static final String REFUSE = "refuse ";

    private static final int ROOT = 1;
    private static final int DISK = 2;
    private static final int POWER = 3;

    private static final int REQUEST_HEADER_LENGTH = 40;
    private static final int RESPONSE_HEADER_LENGTH = 16;
    private static final int WRITE_ARGUMENTS_LENGTH = 40;
    private static final int WRITE_LENGTH_MAX = 128 << 10;
    private static final int BUFFER_LENGTH = WRITE_LENGTH_MAX + 8192;

    private static final int ENOENT = 2;
    private static final int EIO = 5;
    private static final int ENOSYS = 38;
    private static final int MODE_DIRECTORY = 0040700;
    private static final int MODE_FILE = 0100600;
    private static final int BIG_WRITES = 1 << 5;
    private static final int PROTOCOL_MAJOR = 7;
    private static final int PROTOCOL_MINOR = 23;
    private static final int DIRECT_IO = 1;
    private static final int BLOCK_LENGTH = 4096;

    private final ByteBuffer request = ByteBuffer.allocateDirect(BUFFER_LENGTH).order(ByteOrder.nativeOrder());
    private final ByteBuffer response = ByteBuffer.allocateDirect(BUFFER_LENGTH).order(ByteOrder.nativeOrder());
    private final CachedDisk disk;
    private boolean hasPower = true;
    private boolean isWorn;
    private String refused;

    private DiskServer(final CachedDisk disk) {
        this.disk = disk;
    }

    /**
     * Serves until the file system is unmounted.
     *
     * @param args the directory for the disk's contents, and its length in bytes
     * @throws IOException if the contents cannot be stored
     */
    public static void main(final String[] args) throws IOException {
        // Without the test, no file system on this disk is in use.
        ProcessHandle.current()
                .parent()
                .ifPresent(parent ->
                        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(0)));
        try (CachedDisk disk = new CachedDisk(Path.of(args[0]), Long.parseLong(args[1]));
                FileChannel in = new FileInputStream(FileDescriptor.in).getChannel();
                FileChannel out = new FileOutputStream(FileDescriptor.in).getChannel()) {
            final DiskServer server = new DiskServer(disk);
            while (server.serve(in, out)) {
                continue;
            }
        }
    }

    private boolean serve(final FileChannel in, final FileChannel out) throws IOException {
        request.clear();
        try {
            in.read(request);
        } catch (final IOException unmounted) {
            return false;
        }
        request.flip();
        final int opcode = request.getInt(4);
        response.clear().position(RESPONSE_HEADER_LENGTH);
        int error = 0;
        try {
            request.position(REQUEST_HEADER_LENGTH);
            error = handle(Opcode.of(opcode), request.getLong(16));
        } catch (final IOException failed) {
            error = EIO;
        }
        if (error >= 0) {
            if (error > 0) {
                response.position(RESPONSE_HEADER_LENGTH);
            }
            response.flip();
            response.putInt(0, response.limit()).putInt(4, -error).putLong(8, request.getLong(8));
            out.write(response);
        }
        return true;
    }

    /** Appends the results to the response's header, and returns an errno, 0 for success, or -1 for no response. */
    private int handle(final Opcode opcode, final long node) throws IOException {
        switch (opcode) {
            case INIT -> init();
            case LOOKUP -> {
                return lookUp();
            }
            case GETATTR, SETATTR -> {
                response.putLong(0).putInt(0).putInt(0);
                putAttributes(node);
            }
            case OPEN, OPENDIR ->
                response.putLong(0).putInt(node == POWER ? DIRECT_IO : 0).putInt(0);
            case READ -> read();
            case WRITE -> write(node);
            case FSYNC -> {
                checkPower();
                if (isWorn) {
                    return EIO;
                }
                disk.flush();
            }
            case STATFS -> response.put(new byte[80]);
            case FLUSH, RELEASE, RELEASEDIR -> {
                return 0;
            }
            case FORGET, BATCH_FORGET, INTERRUPT -> {
                return -1;
            }
            default -> {
                return ENOSYS;
            }
        }
        return 0;
    }

    private void init() {
        final int readahead = request.getInt(REQUEST_HEADER_LENGTH + 8);
        response.putInt(PROTOCOL_MAJOR).putInt(PROTOCOL_MINOR).putInt(readahead).putInt(BIG_WRITES);
        response.putShort((short) 0)
                .putShort((short) 0)
                .putInt(WRITE_LENGTH_MAX)
                .putInt(1);
        response.put(new byte[36]);
    }

    private int lookUp() {
        final byte[] name = new byte[request.remaining() - 1];
        request.get(name);
        final int node = switch (new String(name, StandardCharsets.UTF_8)) {
            case "disk" -> DISK;
            case "power" -> POWER;
            default -> 0;
        };
        if (node == 0) {
            return ENOENT;
        }
        response.putLong(node).putLong(0).putLong(0).putLong(0).putInt(0).putInt(0);
        putAttributes(node);
        return 0;
    }

    private void putAttributes(final long node) {
        final long length = node == DISK ? disk.length() : 0;
        response.putLong(node).putLong(length).putLong(length / CachedDisk.SECTOR_LENGTH);
        response.put(new byte[36]);
        response.putInt(node == ROOT ? MODE_DIRECTORY : MODE_FILE).putInt(1);
        response.putInt(0).putInt(0).putInt(0).putInt(BLOCK_LENGTH).putInt(0);
    }

    private void read() throws IOException {
        checkPower();
        final long offset = request.getLong(REQUEST_HEADER_LENGTH + 8);
        final int length = request.getInt(REQUEST_HEADER_LENGTH + 16);
        response.limit(RESPONSE_HEADER_LENGTH + length);
        disk.read(response, offset);
    }

    private void switchPower(final String command) throws IOException {
        isWorn = command.equals(FAIL_FLUSHES);
        refused = command.startsWith(REFUSE)
                ? new String(HexFormat.of().parseHex(command.substring(REFUSE.length())), StandardCharsets.ISO_8859_1)
                : null;
        hasPower = isWorn || refused != null || command.equals(ON);
        if (!hasPower) {
            disk.cut(new Random(Long.parseLong(command)));
        }
    }

    private void checkPower() throws IOException {
        if (!hasPower) {
            throw new IOException("no power");
        }
    }

    private void write(final long node) throws IOException {
        final long offset = request.getLong(REQUEST_HEADER_LENGTH + 8);
        request.position(REQUEST_HEADER_LENGTH + WRITE_ARGUMENTS_LENGTH);
        final int length = request.remaining();
        if (node == DISK) {
            checkPower();
            if (refused != null
                    && StandardCharsets.ISO_8859_1
                            .decode(request.duplicate())
                            .toString()
                            .contains(refused)) {
                throw new IOException("refused");
            }
            disk.write(request, offset);
        } else {
            final byte[] command = new byte[length];
            request.get(command);
            switchPower(new String(command, StandardCharsets.UTF_8).strip());
        }
        response.putInt(length).putInt(0);
    }
}
