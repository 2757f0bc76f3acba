package io.fencegate.assembly.start;

import io.fencegate.core.checkin.Objection;
import io.fencegate.journal.Floor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What is known when one gateway starts: a single one, one member, or under {@code up} all members. A
 * {@link LongSupplier} stands for a stored value that is slow to read or may be damaged, and is called only if it matters.
 *
 * @param request what the operator has asked for
 * @param directories one for each server that starts here. Decisions refer to them by index.
 * @param responses what the sequencer has said so far
 */
public record StartFacts(Request request, List<Directory> directories, Responses responses) {
    /**
     * The command line.
     *
     * @param floor the value of {@code --floor}
     * @param replaces whether to continue with a new floor from what is left, instead of refusing
     * @param isUp whether the command is {@code up}, which also does the work of {@code init}
     * @param isReplicated whether the directories are those of members
     */
    public record Request(Floor floor, boolean replaces, boolean isUp, boolean isReplicated) {}

    /**
     * One server's directory.
     *
     * @param hasJournal whether it has a journal's files, in whatever state
     * @param isIdentified whether it says which journal it has. A member's last check-in says that too.
     * @param journal empty if it is missing or damaged, or belongs to another partition or kind of gateway
     * @param fenceHighest the highest fence in the journal's files, or 0
     * @param member {@link Member#NONE} for a single gateway
     */
    public record Directory(
            boolean hasJournal,
            boolean isIdentified,
            Optional<Journal> journal,
            LongSupplier fenceHighest,
            Member member) {}

    /**
     * A journal that can be read.
     *
     * @param storedFloor the token floor that it enforces
     * @param position that of its last record
     * @param isCopy whether a single gateway's files were copied since it last ran
     * @param isCeilingDamaged whether a single gateway's token ceiling cannot be read
     */
    public record Journal(long storedFloor, LongSupplier position, boolean isCopy, boolean isCeilingDamaged) {}

    /**
     * What only a member has.
     *
     * @param hasServed whether it has belonged to a cluster, which an imported journal has not
     * @param hasLog whether it has a Raft log
     * @param isMarked whether an earlier check found that it was rolled back
     * @param isFounding whether making its journal the first one of a new cluster was interrupted
     * @param floorPending a floor that it was given before it had a journal, or 0
     */
    public record Member(
            boolean hasServed, boolean hasLog, boolean isMarked, boolean isFounding, LongSupplier floorPending) {
        public static final Member NONE = new Member(false, false, false, false, () -> 0);
    }

    /**
     * The partition in the sequencer's registry.
     *
     * @param fenceHighest the highest reported fence; 0 if there is none, or no response
     * @param floor that of the registered journal; -1 if there is none, or no response
     */
    public record Registered(long fenceHighest, long floor) {
        public static final Registered UNKNOWN = new Registered(0, -1);
    }

    /**
     * The result of each {@link StartDecision.Ask}, or empty if it has not been asked.
     *
     * @param objections by the directory's index. Without a response, these are the ones that the directories have stored.
     */
    public record Responses(
            Optional<Map<Integer, Objection>> objections, Optional<Registered> registered, Optional<Floor> newFloor) {
        public static final Responses NONE = new Responses(Optional.empty(), Optional.empty(), Optional.empty());

        public Responses with(final Map<Integer, Objection> found) {
            return new Responses(Optional.of(found), registered, newFloor);
        }

        public Responses with(final Registered found) {
            return new Responses(objections, Optional.of(found), newFloor);
        }

        public Responses with(final Floor issued) {
            return new Responses(objections, registered, Optional.of(issued));
        }
    }
}
