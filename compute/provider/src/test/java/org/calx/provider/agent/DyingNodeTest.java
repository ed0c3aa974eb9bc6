package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.Work.JobState;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Trial;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;

/** A job that dies with its node waits for a repair, wherever in the agent's cycle that happens. */
class DyingNodeTest extends AgentTestBase {
    private Engine sandbox;
    private Runnable beforeAccounting = () -> {};

    @Override
    Engine engine(Tools tools) {
        sandbox = super.engine(tools);
        return (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (_, method, arguments) -> {
                    if ("runs".equals(method.getName())) {
                        beforeAccounting.run();
                    }
                    try {
                        return method.invoke(sandbox, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void betweenTwoHeartbeats() {
        JobView job = crashUnseen();
        breakNode();

        cycle();

        assertThat(view(job)).returns(JobState.QUEUED, JobView::state).returns(1, JobView::attempt);
    }

    @Test
    void whileTheAgentAsksForTheAccounting() {
        JobView job = crashUnseen();
        beforeAccounting = this::breakNode;

        pass(HEARTBEAT_S);

        assertThat(view(job)).returns(JobState.QUEUED, JobView::state).returns(1, JobView::attempt);
    }

    @Test
    void aCrashOnAHealthyNodeIsTheJobsOwn() {
        JobView job = crashUnseen();

        cycle();

        assertThat(view(job).state()).isEqualTo(JobState.FAILED);
    }

    private JobView crashUnseen() {
        JobView job = submit("exit 1", Optional.empty());
        await(() -> sandbox.runs().stream().anyMatch(run -> !Trial.isTrial(run.job())));
        Poll.until("the job has crashed", () -> sandbox.runs().stream().allMatch(Run::hasEnded));
        return job;
    }

    private void breakNode() {
        Disk.write(folder.resolve("local/kernel.log"), "[2.0] NVRM: Xid (PCI:0000:3b:00): 79, GPU has fallen off\n");
    }
}
