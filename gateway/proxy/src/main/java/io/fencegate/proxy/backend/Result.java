package io.fencegate.proxy.backend;

/**
 * Receives the outcome of one call, exactly once, on the event loop: either inside the call or in a later
 * {@link Backend#doWork}. It must not throw or call the backend.
 *
 * @param <T> the value of a success
 */
public interface Result<T> {
    void onSuccess(T value);

    void onFailure(Failure failure);
}
