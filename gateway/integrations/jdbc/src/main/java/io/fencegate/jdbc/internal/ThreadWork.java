package io.fencegate.jdbc.internal;

/** The kind of fenced work that a thread is running. A transaction that such work begins would commit on its own. */
public enum ThreadWork {
    NONE,
    JDBC,
    SPRING;

    private static final ThreadLocal<ThreadWork> CURRENT = new ThreadLocal<>();

    public static ThreadWork current() {
        final ThreadWork current = CURRENT.get();
        return current == null ? NONE : current;
    }

    /** Makes this the current thread's kind, and returns the previous one. */
    public ThreadWork enter() {
        final ThreadWork previous = current();
        if (this == NONE) {
            CURRENT.remove();
        } else {
            CURRENT.set(this);
        }
        return previous;
    }

    public static IllegalStateException nestedCall() {
        return new IllegalStateException("This call is inside the work of another fenced transaction, and would commit"
                + " even if that one fails. To fence one transaction with several locks, pass the result of lockAll.");
    }
}
