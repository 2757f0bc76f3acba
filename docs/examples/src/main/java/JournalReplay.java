import io.fencegate.journal.AcceptedWrite;
import io.fencegate.journal.AcceptedWrites;
import java.nio.file.Path;

/** Prints each accepted write that a journal stores, with its sender. */
public class JournalReplay {
    /** Takes a data directory such as ~/.local/state/fencegate, a journal, or a directory of backups. */
    public void main(String... args) {
        long positionFirst = AcceptedWrites.readStored(Path.of(args[0]), JournalReplay::print);
        if (positionFirst > 1) {
            System.err.println("incomplete: retention has removed records before position " + positionFirst);
            System.exit(1);
        }
    }

    private static void print(AcceptedWrite write) {
        System.out.printf(
                "%s token=%d sequence=%d length=%d principal=%s%n",
                write.resource(),
                write.token(),
                write.sequence(),
                write.payload().length,
                write.isSenderKnown() ? write.principal() : "(unknown)");
    }
}
