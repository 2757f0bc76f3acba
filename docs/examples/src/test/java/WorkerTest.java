import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FencegateExtension.class)
class WorkerTest {
    @Test
    void keepsItsLeaseThroughTheJob(EmbeddedFencegate fencegate) throws Exception {
        Worker.main(fencegate.url());
        assertEquals("done", new String(fencegate.connect().read("report").orElseThrow().payload()));
    }
}
