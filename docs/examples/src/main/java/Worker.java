import io.fencegate.client.connection.FencegateConnection;

public class Worker {
    public static void main(String... args) throws Exception {
        try (var gate = args.length == 0 ? FencegateConnection.connect() : FencegateConnection.connect(args[0])) {
            gate.election("report", java.time.Duration.ofSeconds(2)).runAsLeader(held -> {
                Thread.sleep(10_000); // five times the TTL; interrupted if the lease is lost
                held.write("done".getBytes());
            });
        }
    }
}
