package io.fencegate.storage.admission;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LoginEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginHello;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.storage.eventloop.GatewayCounters;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;

/** What clients send to a gateway that does not know yet who they are: at first, and where a proof is awaited. */
public final class LoginFuzz {
    private static final Principal ALICE = new Principal("alice");
    private static final int COUNTERS_LENGTH = 1 << 16;
    private static final GatewayCounters COUNTERS = counters();
    private static final LoginContext LOGINS = new LoginContext(
            CredentialBook.NONE.with(
                    ALICE,
                    LoginVerifier.of(
                            new byte[] {1}, new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN)),
            COUNTERS);
    private static final Header WHOLE = whole();

    private LoginFuzz() {}

    /** Called by Jazzer. @param bytes any message */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final UnsafeBuffer message = new UnsafeBuffer(bytes);
        final LoginAdapter stranger = new LoginAdapter(LOGINS, null, null, "");
        final long refusals = refusals(stranger, message, bytes.length);
        final boolean isChallenged = stranger.isChallenged();
        if (refusals != (isChallenged ? 0 : 1)) {
            throw new AssertionError("refusals=" + refusals + " isChallenged=" + isChallenged);
        }
        final LoginAdapter challenged = new LoginAdapter(LOGINS, null, null, "");
        final UnsafeBuffer login = new UnsafeBuffer(new byte[64]);
        if (refusals(challenged, login, encodeLogin(login)) != 0) {
            throw new AssertionError("a login that is right is refused");
        }
        if (refusals(challenged, message, bytes.length) != 1) {
            throw new AssertionError("let in without a proof");
        }
    }

    /** How often the gateway says no to a message. */
    private static long refusals(final LoginAdapter adapter, final DirectBuffer message, final int length) {
        final long before = refusals();
        adapter.onFragment(message, 0, length, WHOLE);
        return refusals() - before;
    }

    private static long refusals() {
        return COUNTERS.responses(Verdict.LOGIN_REQUIRED) + COUNTERS.responses(Verdict.WRONG_CREDENTIALS);
    }

    private static int encodeLogin(final UnsafeBuffer message) {
        final byte[] hello = new LoginHello(ALICE, new byte[LoginHello.NONCE_LENGTH]).encode();
        return WireLimits.HEADER_LENGTH
                + new LoginEncoder()
                        .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                        .putHello(hello, 0, hello.length)
                        .encodedLength();
    }

    /** Returns counters that no media driver has. */
    public static GatewayCounters counters() {
        final CountersManager unseen = new CountersManager(
                new UnsafeBuffer(new byte[4 * COUNTERS_LENGTH]), new UnsafeBuffer(new byte[COUNTERS_LENGTH]));
        return new GatewayCounters((typeId, label) -> unseen.newCounter(label, typeId));
    }

    /** The frame of a message in one piece. */
    private static Header whole() {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[FrameDescriptor.FRAME_ALIGNMENT]);
        FrameDescriptor.frameFlags(frame, 0, FrameDescriptor.UNFRAGMENTED);
        return new Header(0, 0).buffer(frame);
    }
}
