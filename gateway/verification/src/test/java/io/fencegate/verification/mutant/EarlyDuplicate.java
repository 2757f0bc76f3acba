package io.fencegate.verification.mutant;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.ResponseQueue;
import io.fencegate.storage.session.ResponseSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A write that was accepted before is sent again, while its record is not durable yet. */
public final class EarlyDuplicate implements Function<String, List<String>> {
    private static final long POSITION = 5;

    /** Made by name, in a loader of its own. */
    public EarlyDuplicate() {}

    @Override
    public List<String> apply(final String ignored) {
        final List<String> complaints = new ArrayList<>();
        final ResponseQueue answers = new ResponseQueue(1);
        answers.reserve().writeAccepted(Verdict.DUPLICATE, 0, Token.of(1, 1), 1, POSITION);
        answers.add();
        if (release(answers, POSITION - 1) != 0) {
            complaints.add("DUPLICATE left before its record was durable");
        } else if (release(answers, POSITION) != 1) {
            complaints.add("DUPLICATE did not leave though its record is durable");
        }
        return complaints;
    }

    private static int release(final ResponseQueue answers, final long durablePosition) {
        return answers.release(null, durablePosition, 0, (session, answer, durable) -> ResponseSink.Result.SENT);
    }
}
