package io.fencegate.storage.admission;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.exceptions.RegistrationException;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.storage.line.ReadPosition;
import io.fencegate.storage.session.LoginAttempt;

/**
 * One client on its way to the line: its answers' publication is asked for, made, and connected, and where clients must log
 * in, it does; without waiting.
 *
 * <p>The admission agent's thread.
 */
final class Admission {
    /** How far it has come. */
    enum State {
        /** The media driver makes the publication. */
        ADDING,
        /** The client does not listen to it yet. */
        CONNECTING,
        /** It has not shown who it is. */
        LOGGING_IN,
        /** The line may have it. */
        ADMITTED,
        /** The client asked for no answers, did not log in, left, or took too long. */
        FAILED
    }

    private final Aeron aeron;
    private final Entrance entrance;
    private final Image requests;
    private final long answersId;
    private final long deadlineNs;
    private final Logins logins;
    private ExclusivePublication answers;
    private ReadPosition read;
    private LoginAdapter login;
    private State state = State.ADDING;

    Admission(
            final Aeron aeron,
            final Entrance entrance,
            final Image requests,
            final String answersChannel,
            final long deadlineNs,
            final Logins logins) {
        this.aeron = aeron;
        this.entrance = entrance;
        this.requests = requests;
        this.deadlineNs = deadlineNs;
        this.logins = logins;
        answersId = aeron.asyncAddExclusivePublication(answersChannel, entrance.answersStreamId());
    }

    /**
     * Goes on as far as it goes.
     *
     * @param nowNs of the deadline's clock
     * @return where it stands now
     */
    State poll(final long nowNs) {
        if (state == State.ADDING) {
            add();
        }
        if (state == State.CONNECTING && answers.isConnected()) {
            login = logins.areRequired() ? new LoginAdapter(logins, requests, answers) : null;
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
            answers = aeron.getExclusivePublication(answersId);
            if (answers != null) {
                read = new ReadPosition(aeron.countersReader(), answers);
                state = State.CONNECTING;
            }
        } catch (final RegistrationException notAResponseClient) {
            state = State.FAILED;
        }
    }

    private void logIn() {
        final LoginAttempt.State told = login.poll();
        if (told == LoginAttempt.State.LET_IN) {
            state = State.ADMITTED;
        } else if (told == LoginAttempt.State.REFUSED) {
            state = State.FAILED;
        }
    }

    /** Why it failed. */
    String reason() {
        return login == null ? "the client is not receiving responses" : "the client did not log in";
    }

    /** With what the names begin that the client may use, once it is admitted. */
    NamePrefix prefix() {
        return login == null ? NamePrefix.NONE : login.prefix();
    }

    /** Who logged in, once the client is admitted. */
    Principal principal() {
        return login == null ? Principal.ANONYMOUS : login.principal();
    }

    /** Gives up what was asked for. */
    void abandon() {
        if (answers != null) {
            answers.close();
        } else {
            aeron.asyncRemovePublication(answersId);
        }
    }

    Entrance entrance() {
        return entrance;
    }

    Image requests() {
        return requests;
    }

    /** The way for the answers. @return null as long as there is none */
    ExclusivePublication answers() {
        return answers;
    }

    /** How far the client has read its answers. @return null as long as there is no way for them */
    ReadPosition read() {
        return read;
    }
}
