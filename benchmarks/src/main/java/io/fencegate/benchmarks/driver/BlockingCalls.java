package io.fencegate.benchmarks.driver;

/** Adapts a blocking call to the load driver, which must then have one message pending at a time. One thread. */
public final class BlockingCalls implements SystemUnderTest {
    private static final long WHOLE_CALL = -1;

    private final Exchange.Timed call;
    private long partNs;

    private BlockingCalls(final Exchange.Timed call) {
        this.call = call;
    }

    /** Returns a driver that times whole calls, at most {@code rate} a second, or back to back for 0. */
    public static LoadDriver driver(final Exchange call, final int rate) {
        final Exchange.Timed whole = () -> {
            call.exchange();
            return WHOLE_CALL;
        };
        return timedDriver(whole, rate);
    }

    /** Like {@link #driver}, for calls that report their own latency. */
    public static LoadDriver timedDriver(final Exchange.Timed call, final int rate) {
        return new LoadDriver(new BlockingCalls(call), Pace.atMost(rate));
    }

    @Override
    public boolean offer(final int writer) throws Exception {
        partNs = call.exchange();
        return true;
    }

    @Override
    public int poll(final Responses responses) {
        responses.onResponse(0);
        return 1;
    }

    @Override
    public long latencyNs(final long roundTripNs) {
        return partNs == WHOLE_CALL ? roundTripNs : partNs;
    }
}
