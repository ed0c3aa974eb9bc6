package org.calx.provider.agent;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.DriverRoot;
import org.calx.provider.internal.challenge.Prover;
import org.calx.provider.internal.cluster.ClusterEngine;
import org.calx.provider.internal.cluster.ClusterSettings;

/** An agent on its own thread. A lock keeps a second one out of its folder. */
public final class RunningAgent implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RunningAgent.class.getName());
    private static final long PAUSE_MS = 500;
    private static final long SHORT_PAUSE_MS = 100;
    private static final long RENEWAL_NS = TimeUnit.HOURS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_VACATE_CYCLES = 100;

    private final Object engineLock = new Object();
    private final ProofSchedule proofs;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private Optional<ChallengeResponder> responder = Optional.empty();

    RunningAgent(Provider provider, Membership membership, Engine engine, Engine trials, boolean vacate) {
        proofs = new ProofSchedule(new Proofs(provider.tools(), trials, provider.folder()));
        new GpuChoice(provider.tools(), provider.folder()).save(engine);
        FileChannel lock = lock(provider.folder());
        Environment.start(Thread.ofPlatform().name("calx-agent").unstarted(() -> {
            try (lock;
                    HttpRpc rpc = new HttpRpc(membership.url())) {
                run(provider, membership, engine, rpc, vacate);
            } catch (IOException | InterruptedException | RuntimeException e) {
                LOG.log(Level.ERROR, "the agent has stopped", e);
                ended.completeExceptionally(e);
            } finally {
                ended.complete(null);
            }
        }));
    }

    private void run(Provider provider, Membership membership, Engine engine, HttpRpc rpc, boolean vacate)
            throws InterruptedException {
        Path folder = provider.folder();
        Site site = membership.site();
        if (engine instanceof LocalEngine) {
            new DiskQuota(provider.tools(), folder).save();
            Journal.noteBoot(folder, DriverRoot.bootId(provider.tools()));
            new GpuChoice(provider.tools(), folder).rememberDevices(site.cores());
        }
        Link link = new Link(rpc, rpc, membership.secret(), membership.joined().clusterId(), Membership.key(folder));
        Agent agent = new Agent(
                engine,
                engine instanceof ClusterEngine cluster
                        ? new ClusterProbe(cluster)
                        : site.probe(provider.tools(), folder),
                link,
                folder,
                membership.joined().heartbeatS(),
                Environment.clock());
        Optional<Thread> attester = Optional.of(new Attester(rpc, membership.secret(), LocalEngine.NODE, Nvml.SYSTEM))
                .filter(_ -> engine instanceof LocalEngine
                        && engine.nodes().getFirst().gpus() > 0)
                .map(Attester::start);
        Thread heartbeats =
                agent.nodes().heartbeats().start(link, membership.joined().heartbeatS());
        // An agent that vacates, such as the demo's, is a guest on a machine with other work.
        if (!vacate && engine instanceof LocalEngine local) {
            Prover prover = new LocalProver(provider.tools(), folder, site, local);
            responder = Optional.of(new ChallengeResponder(link, Map.of(LocalEngine.NODE, prover)));
        } else if (engine instanceof ClusterEngine cluster) {
            responder = Optional.of(new ChallengeResponder(link, cluster.provers()));
        }
        try (agent;
                proofs;
                RelayLink relay = new RelayLink(membership.url(), link, engine, session -> {
                    agent.stamps().requireCurrent(link, session.leaseId());
                    return sshd(engine, session);
                })) {
            serve(agent, relay, engine, provider, site, link, vacate);
        } finally {
            attester.ifPresent(Thread::interrupt);
            heartbeats.interrupt();
            responder.ifPresent(ChallengeResponder::close);
        }
    }

    /** On a thread of the relay, between two cycles. */
    private ProcessBuilder sshd(Engine engine, Syncing.Session session) {
        synchronized (engineLock) {
            return Sessions.server(engine, session);
        }
    }

    private void serve(
            Agent agent, RelayLink relay, Engine engine, Provider provider, Site site, Link link, boolean vacate)
            throws InterruptedException {
        long renewalNs = Environment.nanoTime();
        long retryNs = renewalNs;
        // Each lease that is held has a trial of its own.
        boolean isProven = !agent.isIdle();
        boolean hadFault = false;
        do {
            boolean hasFault = agent.nodes().hasLocalFault();
            if (hadFault && !hasFault) {
                // What has failed may have failed because of that fault.
                retryNs = Environment.nanoTime();
                proofs.retryNow();
                agent.forgetFeatures();
            }
            hadFault = hasFault;
            boolean areGpusBusy = isBusy(agent);
            agent.setUnproven(hasFault || areGpusBusy ? proofs.lastFailed() : proofs.unproven(agent.isIdle()));
            if (agent.isIdle()
                    && !areGpusBusy
                    && (!isProven || agent.nodes().hasVoided())
                    && Environment.nanoTime() - retryNs >= 0) {
                Optional<String> failure = isProven ? Optional.empty() : SelfTest.trial(engine);
                isProven = failure.isEmpty();
                agent.nodes().setTrialFailure(failure.orElse(null));
                if (agent.nodes().hasVoided()) {
                    measure(agent, () -> provider.regrade(site));
                }
                retryNs = Environment.nanoTime() + (isProven && !agent.nodes().hasVoided() ? 0 : RETRY_NS);
            }
            synchronized (engineLock) {
                if (engine instanceof ClusterEngine cluster && !isBusy(agent)) {
                    followServers(agent, cluster, provider.folder(), link);
                }
                agent.cycle();
                responder.ifPresent(ChallengeResponder::start);
                responder.ifPresent(each -> each.follow(agent.nodes()));
                relay.follow(agent.reachable());
            }
            if (agent.isIdle() && !hasFault && !isBusy(agent) && Environment.nanoTime() - renewalNs >= 0) {
                renewalNs = Environment.nanoTime() + RENEWAL_NS;
                measure(agent, () -> provider.renewGrade(site));
            }
        } while (!Waits.await(stop, agent.isHurried() ? SHORT_PAUSE_MS : PAUSE_MS, TimeUnit.MILLISECONDS));
        relay.close();
        for (int cycles = 0; vacate && !agent.isIdle() && cycles < MAX_VACATE_CYCLES; cycles++) {
            agent.vacate();
            Waits.sleep(SHORT_PAUSE_MS);
        }
    }

    /** Follows a {@code join} that has changed the list of servers. */
    private void followServers(Agent agent, ClusterEngine cluster, Path folder, Link link) {
        if (cluster.follow(ClusterSettings.load(folder).orElseThrow())) {
            agent.forgetFeatures();
            agent.nodes().forgetInventory();
            responder.ifPresent(ChallengeResponder::close);
            responder = Optional.of(new ChallengeResponder(link, cluster.provers()));
        }
    }

    private boolean isBusy(Agent agent) {
        return agent.nodes().care().isBusy()
                || responder.filter(ChallengeResponder::isBusy).isPresent();
    }

    private void measure(Agent agent, Runnable measurement) {
        try {
            agent.setUnproven(proofs.unproven(true));
            measurement.run();
            agent.forgetFeatures();
            agent.nodes().forgetInventory();
        } catch (ToolException e) {
            LOG.log(Level.WARNING, "cannot renew the grade: " + e.getMessage());
        }
    }

    static FileChannel lock(Path folder) {
        try {
            FileChannel channel =
                    FileChannel.open(folder.resolve("agent.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    return channel;
                }
            } catch (OverlappingFileLockException heldHere) {
                LOG.log(Level.DEBUG, "this process holds the lock", heldHere);
            }
            channel.close();
            throw new UserError(ExitCode.CONFLICT, "an agent already runs in " + folder);
        } catch (IOException e) {
            throw new ToolException("lock " + folder, e);
        }
    }

    /** Asks it to stop after its present cycle. */
    public void stop() {
        stop.countDown();
    }

    /** Whether it has stopped or failed. */
    public boolean hasEnded() {
        return ended.isDone();
    }

    /** Waits for its end, and throws what stopped it. */
    public void await() {
        ended.join();
    }

    @Override
    public void close() {
        stop();
        await();
    }
}
