import io.fencegate.app.Fencegate;
import io.fencegate.assembly.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs each line of its input as a fencegate command, in one JVM, and stops at the first failure. In a line,
 * {@code <A,B} gives lines of input, {@code >FILE} takes the output, {@code @FILE} is a file's text, and {@code ''} is empty.
 */
final class Commands {
    public static void main(final String[] options) throws IOException {
        for (final String line : new String(System.in.readAllBytes()).split("\n")) {
            final List<String> args = new ArrayList<>();
            String input = "";
            PrintStream out = System.out;
            for (final String word : line.split(" ")) {
                switch (word.charAt(0)) {
                    case '<' -> input = word.substring(1).replace(',', '\n');
                    case '>' -> out = new PrintStream(new FileOutputStream(word.substring(1)));
                    case '@' -> args.add(Files.readString(Path.of(word.substring(1))).strip());
                    default -> args.add(word.equals("''") ? "" : word);
                }
            }
            args.addAll(List.of(options));
            final Terminal terminal = new Terminal(new ByteArrayInputStream(input.getBytes()), out, System.err, Map.of());
            if (Fencegate.run(terminal, args.toArray(String[]::new)) != 0) {
                throw new IllegalStateException("failed: " + line);
            }
        }
    }
}
