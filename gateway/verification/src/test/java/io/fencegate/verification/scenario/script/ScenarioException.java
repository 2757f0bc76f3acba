package io.fencegate.verification.scenario.script;

/** A scenario that cannot be read, or that is not true on a fixture. The message names file, line, expected and actual. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * A flaw of a scenario's text.
     *
     * @param place file and line
     * @param error what is wrong
     */
    public ScenarioException(final String place, final String error) {
        super(place + ": " + error);
    }

    /**
     * A scenario that is not true.
     *
     * @param place file and line
     * @param fixture on which it was played
     * @param expected as the scenario tells
     * @param actual as it was
     */
    public ScenarioException(final String place, final FixtureKind fixture, final String expected, final String actual) {
        super(place + ": fixture=" + fixture.text() + "\n  expected: " + expected + "\n  actual:   " + actual);
    }
}
