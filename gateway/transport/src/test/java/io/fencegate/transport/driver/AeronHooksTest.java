package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.fencegate.testsupport.Bytecode;
import java.util.concurrent.ThreadFactory;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Aeron still calls the methods that Fencegate overrides or configures. Most would otherwise be skipped in silence. */
class AeronHooksTest {
    @ParameterizedTest
    @CsvSource({
        "driver.media.ControlTransportPoller, SendChannelEndpoint.receive:",
        "driver.media.ControlTransportPoller, SendChannelEndpoint.onStatusMessage:",
        "driver.media.DataTransportPoller, ReceiveChannelEndpoint.onDataPacket:",
        "driver.media.DataTransportPoller, ReceiveChannelEndpoint.onSetupMessage:",
        "driver.media.ControlTransportPoller, SendChannelEndpoint.checkForReResolution:",
        "driver.media.SendChannelEndpoint, openDatagramChannel:",
        "driver.media.SendChannelEndpoint, updateEndpoint:",
        "driver.NetworkPublication, SendChannelEndpoint.resendHook:",
        "driver.Sender, doSend:(J)I",
        "driver.MediaDriver, Context.asyncExecutorThreadFactory:",
        "driver.MediaDriver, Context.asyncExecutorIdleStrategy:",
        "ClientConductor, LogBuffers.lingerDeadlineNs:()J",
        "driver.DriverConductor, CachedEpochClock.update:",
        "cluster.service.ClusteredServiceContainer, Context.idleStrategy:",
        "cluster.service.ClusteredServiceAgent, Context.idleStrategy:",
        "cluster.service.ClusteredServiceAgent, IdleStrategy.idle:"
    })
    void aeronCalls(final String caller, final String method) {
        assertTrue(Bytecode.of("io.aeron." + caller).contains(method));
    }

    @Test
    void aServiceAndItsRunnerGetAnIdleStrategyEach() {
        final ClusteredServiceContainer.Context context =
                new ClusteredServiceContainer.Context().idleStrategySupplier(BackoffIdleStrategy::new);

        assertNotSame(context.idleStrategy(), context.idleStrategy());
    }

    @Test
    void theClassPathCheckNamesASetterOfTheDriversContext() throws NoSuchMethodException {
        assertNotNull(MediaDriver.Context.class.getMethod(DriverExecutor.THREAD_FACTORY_SETTER, ThreadFactory.class));
    }
}
