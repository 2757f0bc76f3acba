package io.fencegate.proxy.command;

/** The options {@code [COUNT n] [BLOCK ms]} of the commands that read a page of records. */
record ReadOptions(int count, long blockMs) {
    private static final int COUNT_MAX = 10_000;

    /** Consumes the remaining arguments, and marks a call that blocks. */
    static ReadOptions parse(final Call call, final Arguments arguments) {
        int count = FencegateCommands.COUNT_DEFAULT;
        long blockMs = 0;
        while (arguments.remaining() > 0) {
            if (arguments.accept("COUNT")) {
                count = (int) arguments.number("COUNT", 1, COUNT_MAX);
            } else if (arguments.accept("BLOCK")) {
                blockMs = arguments.number("BLOCK");
            } else {
                arguments.end();
            }
        }
        call.markBlocking(blockMs);
        return new ReadOptions(count, blockMs);
    }
}
