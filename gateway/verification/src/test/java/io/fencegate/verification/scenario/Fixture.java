package io.fencegate.verification.scenario;

import io.fencegate.verification.history.History;
import io.fencegate.verification.scenario.script.Action;
import io.fencegate.verification.scenario.script.Call;
import java.util.List;
import java.util.function.Supplier;

/**
 * A sequencer, a gateway and clients on which a scenario runs. A client is created by its first step. The fixture
 * returns the responses, and {@link ScenarioRunner} checks them. One thread.
 */
public interface Fixture extends AutoCloseable {
    /**
     * An actor asks, and waits for the answer.
     *
     * @param call what it asks
     * @return the response; {@link Response#UNANSWERED} if the server cannot be reached
     */
    Response call(Call call);

    /**
     * An actor asks, but what it asks is held back on its way.
     *
     * @param call what it asks, of the gateway
     */
    void holdBack(Call call);

    /**
     * What was held back arrives.
     *
     * @param call that was held back
     * @return the answer
     */
    Response deliver(Call call);

    /**
     * An actor asks, it is done, and the answer is lost on its way.
     *
     * @param call what it asks, of the gateway
     */
    void loseAnswer(Call call);

    /**
     * An actor opens, and waits until the gateway has read that, but not for the answer.
     *
     * @param call an open
     * @return what waits for the answer, once
     */
    Supplier<Response> sendOpen(Call call);

    /**
     * Something happens.
     *
     * @param action what happens, and to whom
     */
    void happen(Action action);

    /**
     * The number of an actor as a holder.
     *
     * @param actor who may not have acted yet
     * @return its clientId
     */
    long clientId(String actor);

    /**
     * What is observed: who plays the scenario writes down here what actors ask and are told, the fixture what can be seen of
     * its inside.
     *
     * @return the history, always the same one
     */
    History history();

    /** What time it is in this fixture. @return nanoseconds that never fall */
    long nowNs();

    /**
     * Ends the fixture and reads the gateway's journal: nothing is asked after that.
     *
     * @return fences and writes in the order of their positions
     */
    List<JournalRecord> journal();

    /** Gives back what the fixture is made of. */
    @Override
    void close();
}
