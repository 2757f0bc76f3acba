package io.fencegate.replica.service;

import io.aeron.Aeron;
import io.fencegate.cluster.quorum.QuorumState;
import io.fencegate.cluster.quorum.RoundSender;
import io.fencegate.storage.FailStop;
import io.fencegate.storage.GatewayConfig;
import java.util.function.Function;

/**
 * The objects that the service shares with the rest of its member.
 *
 * @param config the gateway's settings
 * @param quorum the state of the confirmations
 * @param newRoundSender creates the sender of rounds, on the service's Aeron client
 * @param authenticator the credentials for the log
 * @param disk watches the free space
 * @param limits the limits that all members have
 * @param wakeService ends the service thread's sleep
 * @param wakeConsensus ends the sleep of the thread that runs the consensus module and the media driver
 * @param flush gets the published responses sent
 * @param failStop called when a background agent fails
 */
public record MemberContext(
        GatewayConfig config,
        QuorumState quorum,
        Function<Aeron, RoundSender> newRoundSender,
        LogAuthenticator authenticator,
        DiskWatch disk,
        LimitsFile limits,
        Runnable wakeService,
        Runnable wakeConsensus,
        Runnable flush,
        FailStop failStop) {}
