import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.LockLostException;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FencegateExtension.class)
class LostLockTest {
    @Test
    void aLateWriteIsRefused(EmbeddedFencegate fencegate, FencegateConnection gate) throws Exception {
        try (var held = gate.lock("orders").acquire()) {
            fencegate.expireLease("orders");
            assertThrows(LockLostException.class, () -> held.write("late".getBytes()));
        }
    }
}
