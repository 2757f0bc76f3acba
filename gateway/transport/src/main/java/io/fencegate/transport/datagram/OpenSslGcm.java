package io.fencegate.transport.datagram;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.List;
import org.agrona.LangUtil;

/** The AES-GCM of the system's {@code libcrypto}, on 64-bit Linux. It does not allocate, and needs no warm-up. */
final class OpenSslGcm implements Gcm {
    private static final List<String> NAMES = List.of("libcrypto.so.3", "libcrypto.so.4", "libcrypto.so.1.1");

    /** Null if the system has none. */
    private static final SymbolLookup LIBRARY = load();

    private static final int GET_TAG = 0x10;
    private static final int SET_TAG = 0x11;
    private static final int DECRYPT = 0;
    private static final int ENCRYPT = 1;
    private static final long NULL = 0;

    /** Receives the output lengths, which GCM makes equal to those of the input. */
    private final MemorySegment written = Arena.ofAuto().allocate(JAVA_INT);

    private final long context;

    /** Linked at the first use. Pointers are passed as numbers, so that no call allocates a segment. */
    private static final class Evp {
        static final MethodHandle AES_128_GCM = function("EVP_aes_128_gcm", FunctionDescriptor.of(JAVA_LONG));
        static final MethodHandle NEW = function("EVP_CIPHER_CTX_new", FunctionDescriptor.of(JAVA_LONG));
        static final MethodHandle FREE = function("EVP_CIPHER_CTX_free", FunctionDescriptor.ofVoid(JAVA_LONG));
        static final MethodHandle INIT = function(
                "EVP_CipherInit_ex",
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT));
        static final MethodHandle UPDATE = function(
                "EVP_CipherUpdate",
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT));
        static final MethodHandle FINAL =
                function("EVP_CipherFinal_ex", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));
        static final MethodHandle CONTROL = function(
                "EVP_CIPHER_CTX_ctrl", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_LONG));

        static final Cleaner CLEANER = Cleaner.create();

        @SuppressWarnings("restricted")
        private static MethodHandle function(final String name, final FunctionDescriptor signature) {
            return Linker.nativeLinker().downcallHandle(LIBRARY.findOrThrow(name), signature);
        }
    }

    OpenSslGcm(final byte[] key) {
        try (Arena arena = Arena.ofConfined()) {
            final long created = (long) Evp.NEW.invokeExact();
            check(created == NULL ? 0 : 1);
            Evp.CLEANER.register(this, () -> free(created));
            context = created;
            final long cipher = (long) Evp.AES_128_GCM.invokeExact();
            final long keyAddress = arena.allocateFrom(JAVA_BYTE, key).address();
            check((int) Evp.INIT.invokeExact(context, cipher, NULL, keyAddress, NULL, ENCRYPT));
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    static boolean isAvailable() {
        return LIBRARY != null;
    }

    @Override
    public void encrypt(final long nonce, final long from, final int length, final long to) {
        try {
            check((int) Evp.INIT.invokeExact(context, NULL, NULL, NULL, nonce, ENCRYPT));
            check((int) Evp.UPDATE.invokeExact(context, to, written.address(), from, length));
            check((int) Evp.FINAL.invokeExact(context, to + length, written.address()));
            check((int) Evp.CONTROL.invokeExact(context, GET_TAG, TAG_LENGTH, to + length));
        } catch (final Throwable failure) {
            throw unchecked(failure);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public boolean tryDecrypt(final long nonce, final long from, final int length, final long to) {
        try {
            check((int) Evp.INIT.invokeExact(context, NULL, NULL, NULL, nonce, DECRYPT));
            check((int) Evp.UPDATE.invokeExact(context, to, written.address(), from, length));
            check((int) Evp.CONTROL.invokeExact(context, SET_TAG, TAG_LENGTH, from + length));
            return (int) Evp.FINAL.invokeExact(context, to + length, written.address()) == 1;
        } catch (final Throwable failure) {
            throw unchecked(failure);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private static void free(final long context) {
        try {
            Evp.FREE.invokeExact(context);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    private static void check(final int result) {
        if (result != 1) {
            throw new IllegalStateException(
                    "the system's libcrypto refuses AES-128-GCM; check OpenSSL's configuration");
        }
    }

    /** A downcall throws no checked exception. */
    private static AssertionError unchecked(final Throwable failure) {
        LangUtil.rethrowUnchecked(failure);
        return new AssertionError(failure);
    }

    @SuppressWarnings("restricted")
    private static SymbolLookup load() {
        for (final String name : ValueLayout.ADDRESS.byteSize() == Long.BYTES ? NAMES : List.<String>of()) {
            try {
                return SymbolLookup.libraryLookup(name, Arena.global());
            } catch (final IllegalArgumentException | IllegalCallerException ignored) {
                // It is not installed, or the JVM denies native access.
            }
        }
        return null;
    }
}
