package io.fencegate.assembly.role;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The gateway of one partition, or those of its members that run in this process. One thread starts and stops it. */
public sealed interface LocalGateway permits SingleGateway, GatewayMembers {

    /**
     * What the gateways of a process share.
     *
     * @param driver the directory of the media driver that a single gateway shares with its clients
     * @param keys the seal keys
     * @param checks of each gateway's directory
     * @param isFounding whether a resize has just made a member's directory, whose sequencer does not serve yet
     * @param placement gives a member its cores and the addresses that it follows
     */
    record Launch(
            String driver,
            Optional<SealKeyFile> keys,
            ServerChecks checks,
            boolean isFounding,
            UnaryOperator<MemberConfig> placement) {}

    /**
     * Starts what is not running, and waits until the gateway serves.
     *
     * @param floor the operator's token floor
     * @return the gateway channel for clients
     * @throws AssemblyException INVALID if a directory cannot be used or may not start; DAMAGED if it is damaged
     */
    String start(Floor floor, Launch launch);

    /** Stops it ahead of the other components, and keeps its journals. */
    void stop();

    /** Returns whether the gateway, or a majority of its members, runs in this process. */
    boolean isRunning();

    /** Returns the {@code host:port} on which the gateway or each member takes requests over UDP. */
    List<String> udpEndpoints();
}
