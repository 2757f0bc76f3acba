package io.fencegate.client.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which errors a connection outlives. */
class OutOfMemoryTest {
    @Test
    void theErrorIsFoundBehindSeveralOthers() {
        assertTrue(OutOfMemory.isCauseOf(new BootstrapMethodError(new InternalError(new OutOfMemoryError()))));
    }

    @Test
    void aMissingMethodIsNotCausedByIt() {
        assertFalse(OutOfMemory.isCauseOf(new BootstrapMethodError(new NoSuchMethodError())));
    }

    @Test
    void aClassThatItHasLeftUnusableIsNotWaitedFor() {
        final Error unusableClass = new NoClassDefFoundError("Could not initialize class Example");
        unusableClass.initCause(new OutOfMemoryError());
        assertFalse(OutOfMemory.isCauseOf(unusableClass));
        assertFalse(OutOfMemory.isCauseOf(new BootstrapMethodError(unusableClass)));
        assertTrue(Libraries.explain(unusableClass).getMessage().endsWith("Restart the JVM."));
    }

    @Test
    void codeThatItHasLeftUnusableIsNotBlamedOnTheLibraries() {
        final Error unusableClass = new NoClassDefFoundError("Could not initialize class Example");
        unusableClass.initCause(new ExceptionInInitializerError("Exception java.lang.OutOfMemoryError"));
        for (final Error error : List.of(unusableClass, new BootstrapMethodError("repeated"))) {
            final String message = Libraries.explain(error).getMessage();
            assertTrue(message.contains("ran out of memory") && message.endsWith("Restart the JVM."), message);
        }
    }

    @Test
    void aCycleOfCausesEnds() {
        final Error first = new Error();
        first.initCause(new Error(first));
        assertFalse(OutOfMemory.isCauseOf(first));
    }
}
