package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.Grant;
import java.nio.charset.StandardCharsets;
import org.agrona.CloseHelper;

/**
 * Writes through a gateway, which checks the token of every write.
 *
 * <p>Not thread-safe.
 */
final class FencedStorage implements DemoStorage {
    private final FencegateClient client;
    private FencedWriter writer;

    FencedStorage(final FencegateClient client) {
        this.client = client;
    }

    @Override
    public LineMessage open(final Grant grant) {
        CloseHelper.close(writer);
        try {
            writer = client.open(grant);
            return LineMessage.of("opened")
                    .with("lastToken", writer.opened().lastToken())
                    .with("lastSequence", writer.opened().lastSequence())
                    .with("sequence", writer.opened().sequenceLast());
        } catch (final RefusedException refused) {
            return refusal(refused);
        }
    }

    @Override
    public LineMessage write(final String text) {
        try {
            final Receipt receipt = writer.write(text.getBytes(StandardCharsets.UTF_8));
            return LineMessage.of("accepted")
                    .with("verdict", receipt.verdict())
                    .with("sequence", receipt.sequence())
                    .with("generation", receipt.generation())
                    .with("position", receipt.position());
        } catch (final RefusedException refused) {
            return refusal(refused);
        }
    }

    @Override
    public void close() {
        CloseHelper.close(writer);
    }

    static LineMessage refusal(final RefusedException refused) {
        return LineMessage.of("refused")
                .with("verdict", refused.verdict())
                .with("token", refused.token())
                .with("fenceToken", refused instanceof StaleTokenException stale ? stale.fenceToken() : 0);
    }
}
