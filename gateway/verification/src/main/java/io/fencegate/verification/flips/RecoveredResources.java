package io.fencegate.verification.flips;

import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.util.ArrayList;
import java.util.List;

/** Collects the state of each resource that recovery reports. Used by the thread that opens the journal. */
final class RecoveredResources implements RecoveryHandler {
    private final List<Resource> resources = new ArrayList<>();

    /** One resource: its fence, and its last accepted record. */
    private record Resource(String name, long token, long clientId, long seal, Last last) {}

    /** A resource's last accepted record. */
    private record Last(long token, long sequence, int payloadCrc, int runningCrc, long generation, long position) {}

    @Override
    public void onRecovering() {
        resources.clear();
    }

    @Override
    public void onResource(final FenceState resource) {
        resources.add(new Resource(
                resource.nameText(),
                resource.token(),
                resource.clientId(),
                resource.seal(),
                new Last(
                        resource.lastToken(),
                        resource.lastSequence(),
                        resource.lastPayloadCrc(),
                        resource.runningCrc(),
                        resource.lastGeneration(),
                        resource.lastPosition())));
    }

    /** Returns whether every fence, and every last record up to a position, equals that of the intact journal. */
    boolean isWhatIsLeftOf(final RecoveredResources whole, final long position) {
        if (resources.size() != whole.resources.size()) {
            return false;
        }
        for (int handle = 0; handle < resources.size(); handle++) {
            final Resource is = resources.get(handle);
            final Resource was = whole.resources.get(handle);
            final boolean isSameFence = is.name.equals(was.name)
                    && is.token == was.token
                    && is.clientId == was.clientId
                    && is.seal == was.seal;
            if (!isSameFence || was.last.position <= position && !is.last.equals(was.last)) {
                return false;
            }
        }
        return true;
    }
}
