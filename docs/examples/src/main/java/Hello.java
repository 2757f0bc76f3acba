import io.fencegate.client.connection.FencegateConnection;

public class Hello {
    public static void main(String... args) throws Exception {
        try (var gate = FencegateConnection.connect(); // FENCEGATE_URL, or the local `fencegate up`
                var held = gate.lock("orders").acquire()) { // renewed in the background, released on close
            held.write("hello".getBytes()); // throws once fenced
        }
    }
}
