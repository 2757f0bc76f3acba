import io.fencegate.client.connection.FencegateConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

public class Dispatcher {
    public static void main(String... args) {
        try (var gate = args.length == 0 ? FencegateConnection.connect() : FencegateConnection.connect(args[0])) {
            CompletableFuture.allOf(increment(gate), increment(gate)).join();
            System.out.println(new String(gate.read("account").orElseThrow().payload()));
        }
    }

    static CompletableFuture<Void> increment(FencegateConnection gate) {
        return gate.mutex("account").tryAcquireAsync(Duration.ofSeconds(30)).thenAccept(granted -> {
            try (var held = granted.orElseThrow()) {
                int count = held.read().map(last -> Integer.parseInt(new String(last.payload()))).orElse(0);
                held.write(Integer.toString(count + 1).getBytes());
            }
        });
    }
}
