package io.fencegate.app.process;

/** Says that it is ready, and then says every order again, until its standard input ends. */
public final class EchoProgram {
    private EchoProgram() {}

    /** Runs until standard input ends. */
    public static void main(final String[] args) throws InterruptedException {
        System.out.println(LineMessage.of("ready").with("first", args[0]));
        final LineReader orders = new LineReader(System.in, "input");
        while (!orders.hasEnded()) {
            final LineMessage order = orders.take(100).map(LineMessage::parse).orElse(null);
            if (order != null) {
                System.out.println(order.with("again", true));
            }
        }
    }
}
