package io.fencegate.client.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A process that opens a file with token 2 and publishes to it. At one step it reports, and waits for a line. */
final class SteppedHolder {
    private SteppedHolder() {}

    public static void main(final String[] args) throws IOException {
        final Step pause = Step.valueOf(args[1]);
        try (FencedFile file = FencedFile.open(new ResourceDirectory(Path.of(args[0]), "report"), 2, step -> {
            if (step == pause) {
                awaitLine();
            }
        })) {
            file.put("second".getBytes(StandardCharsets.UTF_8));
            System.out.println("published");
        } catch (final StaleFileTokenException stale) {
            System.out.println("stale");
        }
    }

    private static void awaitLine() {
        System.out.println("waiting");
        try {
            if (System.in.read() < 0) {
                throw new IOException("the test has ended");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
