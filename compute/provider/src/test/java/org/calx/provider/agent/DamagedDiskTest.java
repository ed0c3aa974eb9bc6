package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.calx.grid.api.Running.JobView;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.JobState;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.junit.jupiter.api.Test;

/** An agent that has a damaged disk, and cannot list its instances' disks. */
class DamagedDiskTest extends AgentTestBase {
    private boolean isListingBroken;

    @Override
    Engine engine(Tools tools) {
        Machine machine = new Machine(Machine.detect(1).cores(), List.of(), 128, 100);
        Engine real = new LocalEngine(tools, folder.resolve("leases"), machine, 64 << 20);
        return (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (_, method, arguments) -> {
                    if (isListingBroken && "disks".equals(method.getName())) {
                        throw new ToolException("input/output error");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void itStillTakesOtherJobsAndReleasesLeases() {
        assumeTrue(engine.features().contains(Syncing.DISKS), "disks need root and loop devices");
        Path home =
                Disk.folder(Disk.folder(folder.resolve("disks"), "rwx------").resolve("7"), "rwx------");
        Disk.write(home.resolve("disk.img"), "");
        Disk.write(home.resolve("label.json"), "{");
        assertThat(engine.disks()).isEmpty();
        isListingBroken = true;

        JobView job = submit("echo done", Optional.empty());
        await(() -> view(job).state() == JobState.SUCCEEDED);
        assertThat(log(job)).asString().isEqualTo("done\n");
    }
}
