package io.fencegate.proxy.command;

/** The arguments of {@code FG.LIST} and {@code FG.LEASES}. The prefix and the name to continue after may be empty. */
record ListOptions(String prefix, String after, int count) {
    private static final int COUNT_MAX = 1_000;

    static ListOptions parse(final Arguments arguments) {
        // Options come in pairs, so a prefix may also be the word COUNT or AFTER.
        final String prefix = arguments.remaining() % 2 == 1 ? arguments.name() : "";
        String after = "";
        int count = FencegateCommands.COUNT_DEFAULT;
        while (arguments.remaining() > 0) {
            if (arguments.accept("AFTER")) {
                after = arguments.name();
            } else if (arguments.accept("COUNT")) {
                count = (int) arguments.number("COUNT", 1, COUNT_MAX);
            } else {
                arguments.end();
            }
        }
        return new ListOptions(prefix, after, count);
    }
}
