package io.fencegate.verification.floods;

import io.aeron.Aeron;
import io.fencegate.app.process.LineMessage;
import io.fencegate.verification.harness.client.GrantIssuer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.SynchronousQueue;

/**
 * A hostile client in a process of its own. It is always as busy as its thread can be: between floods it makes up bytes and
 * sends none, so that whatever a neighbour feels is the gateway's doing and not the want of a core.
 *
 * <p>One thread pours; another one reads the orders.
 */
final class FloodWorker {
    /** Order: pour {@code flood}; the answer comes once something was sent. */
    static final String POUR = "pour";

    /** Order: hold; the answer tells what was {@code sent} since. */
    static final String HOLD = "hold";

    /** Name of the thread that pours. */
    static final String THREAD = "flood";

    private static final int STEPS_PER_LOOK = 64;

    private final SynchronousQueue<LineMessage> orders = new SynchronousQueue<>();
    private final byte[] idleness = new byte[4096];
    private final Random random = new Random(2);
    private final Aeron aeron;
    private final GrantIssuer issuer;
    private FloodGenerator generator;

    private FloodWorker(final Aeron aeron, final GrantIssuer issuer) {
        this.aeron = aeron;
        this.issuer = issuer;
    }

    /**
     * Takes orders until standard input ends.
     *
     * @param args folder of the media driver, and file with the key of the seals
     * @throws IOException if standard input cannot be read
     * @throws InterruptedException never
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(args[0]));
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            final FloodWorker actor = new FloodWorker(aeron, new GrantIssuer(Path.of(args[1])));
            final Thread pouring = new Thread(actor::run, THREAD);
            pouring.setDaemon(true);
            pouring.start();
            System.out.println(LineMessage.of("ready"));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                actor.orders.put(LineMessage.parse(line));
            }
        }
    }

    private void run() {
        while (true) {
            final LineMessage order = orders.poll();
            if (order != null) {
                obey(order);
            }
            for (int i = 0; i < STEPS_PER_LOOK; i++) {
                if (generator == null) {
                    random.nextBytes(idleness);
                } else {
                    generator.pour();
                }
            }
        }
    }

    private void obey(final LineMessage order) {
        if (order.type().equals(POUR)) {
            generator = new FloodGenerator(Flood.valueOf(order.text("flood")), aeron, issuer, order.number("serial"));
            while (generator.sent() == 0) {
                generator.pour();
            }
            System.out.println(LineMessage.of(POUR));
        } else {
            System.out.println(
                    LineMessage.of(HOLD).with("sent", generator.sent()).with("serial", generator.serial()));
            generator.close();
            generator = null;
        }
    }
}
