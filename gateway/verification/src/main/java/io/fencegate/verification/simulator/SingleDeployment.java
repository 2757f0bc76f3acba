package io.fencegate.verification.simulator;

import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.disk.JournalContents;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.Request;
import io.fencegate.verification.simulator.gateway.SimulatedGateway;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import java.util.List;

/** Injects faults into a single gateway. One thread. */
record SingleDeployment(
        SimulatedGateway gateway, Scheduler scheduler, SeededRandom random, FaultCounters counters, History history)
        implements Deployment {
    @Override
    public List<? extends Actor> processes() {
        return List.of(gateway);
    }

    @Override
    public Actor target(final Stimulus stimulus) {
        return gateway;
    }

    @Override
    public void inject(final Stimulus stimulus) {
        switch (stimulus.kind()) {
            case KILL_GATEWAY, POWER_LOSS -> kill(stimulus.kind() == StimulusKind.POWER_LOSS, stimulus.amount());
            case BACK_UP -> gateway.backUp();
            case LOSE_DIRECTORY -> loseDirectory(stimulus.amount());
            case KILL_GATEWAY_MIDWAY -> gateway.dieAfter((int) stimulus.amount());
            default -> throw new IllegalStateException("kind=" + stimulus.kind());
        }
    }

    @Override
    public List<Request> overheard() {
        return gateway.overheard();
    }

    @Override
    public void lookForKeys() {
        gateway.lookForKeys();
    }

    @Override
    public void heal() {
        gateway.dieAfter(Integer.MAX_VALUE);
        gateway.start();
        gateway.resume();
    }

    @Override
    public String unsettled() {
        return null;
    }

    @Override
    public String failure() {
        return gateway.failure();
    }

    @Override
    public void readJournal(final RecordHandler handler) {
        JournalContents.read(gateway.disk(), handler);
    }

    private void kill(final boolean isPowerLost, final long downNs) {
        if (!gateway.isUp()) {
            return;
        }
        counters.count(isPowerLost ? FaultKind.GATEWAY_POWER_LOST : FaultKind.GATEWAY_KILLED);
        history.add(Event.at(scheduler.nowNs(), gateway.name(), EventKind.FAULT)
                .word(isPowerLost ? Fault.POWER_LOST : Fault.KILLED));
        gateway.kill();
        if (isPowerLost) {
            gateway.disk().losePower(random);
        }
        scheduler.after(downNs, gateway::start);
    }

    private void loseDirectory(final long downNs) {
        history.add(Event.at(scheduler.nowNs(), gateway.name(), EventKind.FAULT).word(Fault.DIRECTORY_LOST));
        gateway.kill();
        counters.count(gateway.loseDirectory() ? FaultKind.DIRECTORY_RESTORED : FaultKind.DIRECTORY_LOST);
        scheduler.after(downNs, gateway::start);
    }
}
