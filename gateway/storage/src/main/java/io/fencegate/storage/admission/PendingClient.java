package io.fencegate.storage.admission;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.exceptions.RegistrationException;
import io.fencegate.storage.eventloop.ReadPosition;
import io.fencegate.storage.session.LoginAttempt;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.trunk.Trunk;

/**
 * A client that is being admitted: its response publication is added and connected, and the client logs in if that is
 * required. No step blocks.
 *
 * <p>The admission agent's thread.
 */
final class PendingClient {
    /** The steps of an admission. */
    enum State {
        /** The media driver is adding the response publication. */
        ADDING,
        /** The publication is not connected yet. */
        CONNECTING,
        /** The client has not completed its login. */
        LOGGING_IN,
        /** The client can be handed to the agent that serves it. */
        ADMITTED,
        /** The client has no response channel, failed to log in, disconnected or timed out. */
        FAILED
    }

    private final Aeron aeron;
    private final ClientGroup group;
    private final Image requests;
    private final long responsesRegistrationId;
    private final long deadlineNs;
    private final LoginContext logins;
    private ExclusivePublication responses;
    private ReadPosition readPosition;
    private LoginAdapter login;
    private State state = State.ADDING;

    /** Null while a client that has logged in waits for the access rules. */
    private Permit permit = Permit.ANONYMOUS;

    PendingClient(
            final Aeron aeron,
            final ClientGroup group,
            final Image requests,
            final String responsesChannel,
            final long deadlineNs,
            final LoginContext logins) {
        this.aeron = aeron;
        this.group = group;
        this.requests = requests;
        this.deadlineNs = deadlineNs;
        this.logins = logins;
        responsesRegistrationId = aeron.asyncAddExclusivePublication(responsesChannel, group.responsesStreamId());
    }

    /** Advances as far as possible, and returns the new state. */
    State poll(final long nowNs) {
        if (state == State.ADDING) {
            add();
        }
        if (state == State.CONNECTING && responses.isConnected()) {
            login = logins.isRequired() && !Trunk.isTrunk(requests)
                    ? new LoginAdapter(logins, requests, responses, requests.sourceIdentity())
                    : null;
            state = login == null ? State.ADMITTED : State.LOGGING_IN;
        }
        if (state == State.LOGGING_IN) {
            logIn();
        }
        if (state != State.ADMITTED && (requests.isClosed() || nowNs - deadlineNs > 0)) {
            state = State.FAILED;
        }
        return state;
    }

    private void add() {
        try {
            responses = aeron.getExclusivePublication(responsesRegistrationId);
            if (responses != null) {
                readPosition = new ReadPosition(aeron.countersReader(), responses);
                state = State.CONNECTING;
            }
        } catch (final RegistrationException notAResponseClient) {
            state = State.FAILED;
        }
    }

    private void logIn() {
        final LoginAttempt.State loginState = login.poll();
        if (loginState == LoginAttempt.State.AUTHENTICATED) {
            permit = login.permit();
            state = permit == null ? State.LOGGING_IN : State.ADMITTED;
        } else if (loginState == LoginAttempt.State.REFUSED) {
            state = State.FAILED;
        }
    }

    boolean isAdding() {
        return state == State.ADDING;
    }

    /** Returns why the admission failed. */
    String reason() {
        if (login == null) {
            return "the client is not receiving responses";
        }
        return permit == null
                ? "the gateway has not received the sequencer's access rules yet"
                : "the client did not log in";
    }

    /** Returns what the admitted client may do. */
    Permit permit() {
        return permit;
    }

    /** Closes the response publication, or cancels its registration. */
    void abandon() {
        if (responses != null) {
            responses.close();
        } else {
            aeron.asyncRemovePublication(responsesRegistrationId);
        }
    }

    LoginContext logins() {
        return logins;
    }

    ClientGroup group() {
        return group;
    }

    Image requests() {
        return requests;
    }

    /** Returns the response publication, or null until it is added. */
    ExclusivePublication responses() {
        return responses;
    }

    /** Returns the client's position in its responses, or null until the publication is added. */
    ReadPosition readPosition() {
        return readPosition;
    }
}
