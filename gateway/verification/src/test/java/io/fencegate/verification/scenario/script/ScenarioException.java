package io.fencegate.verification.scenario.script;

/** A scenario is invalid, or has failed on a fixture. The message names the file and the line. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Reports invalid text at a file and line. */
    public ScenarioException(final String place, final String error) {
        super(place + ": " + error);
    }

    /** Reports a step whose result differs from the expected one. */
    public ScenarioException(
            final String place, final FixtureKind fixture, final String expected, final String actual) {
        super(place + ": fixture=" + fixture.text() + "\n  expected: " + expected + "\n  actual:   " + actual);
    }
}
