package io.fencegate.app.process;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;

/**
 * A child process that executes requests, such as a demo client or storage.
 *
 * @param process the process
 * @param ready the message with which it reported that it is ready
 */
public record Actor(ChildProcess process, Facts ready) {
    private static final long ANSWER_TIMEOUT_MS = 45_000;

    /** Sends a request without waiting. A paused process executes it when it resumes. */
    public void tell(final Facts order) {
        process.send(order.toString());
    }

    /** Waits for the response to the oldest outstanding request. */
    public Facts await() {
        return Facts.parse(process.await(ANSWER_TIMEOUT_MS));
    }

    /**
     * Sends a request and waits for its response.
     *
     * @param word the expected type of the response
     * @throws CommandException VIOLATION if the response has another type
     */
    public Facts demand(final Facts order, final String word) {
        tell(order);
        final Facts answer = await();
        if (!answer.word().equals(word)) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    "the scenario failed: " + process.name() + " responded to " + order.word() + " with "
                            + answer.describe() + "; expected " + word);
        }
        return answer;
    }
}
