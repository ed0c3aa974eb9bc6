package org.calx.provider.engine.local;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.vm.GuestScripts;

/**
 * A job's guest, which {@link GuestLaunch} has started. No method waits for the guest, since its tenant controls it.
 *
 * @param bundle the folder that the guest reads at {@code /machine}
 * @param state the folder of the guest's reports
 * @param network the file of the job's network namespace
 */
record VirtualMachine(String name, Cgroup cgroup, String bundle, String state, String network) implements TenantKernel {
    static final String FILE = "virtual-machine.json";

    /** The job's first process and its script. The guest's count lags by a second. */
    private static final int MIN_PROCESSES = 2;

    private static final int MAX_COUNT_DIGITS = 8;

    static Optional<VirtualMachine> of(LocalRun run) {
        return Disk.load(run.folder().resolve(FILE), VirtualMachine.class);
    }

    /** A command that runs a program as the job's user and with its image's variables. It waits for the boot. */
    List<String> exec(List<String> program) {
        String line = Stream.of(
                        List.of("enter", "/bin/sh"), Gvisor.ON_DESCRIPTOR_3, List.of(ImageAdditions.ENTER), program)
                .flatMap(List::stream)
                .map(ImageAdditions::quote)
                .collect(Collectors.joining(" "));
        List<String> command = cgroup.enter();
        command.addAll(List.of("nsenter", "--net=" + network, "bash", "--norc", "-c", GuestScripts.CALL, line));
        return command;
    }

    /** The script that moves its GPUs between the host and the guest. */
    Path gpuScript() {
        return Path.of(bundle).resolveSibling("gpus.sh");
    }

    @Override
    public int processes() {
        byte[] report = Disk.read(Path.of(state, "processes"), 0, MAX_COUNT_DIGITS);
        String count = new String(report, StandardCharsets.US_ASCII).strip();
        return Math.max(MIN_PROCESSES, count.matches("\\d+") ? Integer.parseInt(count) : 0);
    }

    @Override
    public void terminate() {
        Disk.writePublic(Path.of(bundle, "stop"), "");
    }

    @Override
    public void destroy() {
        cgroup.destroy();
        Tools.system().attempt(List.of("sh", gpuScript().toString(), "restore"), "");
    }
}
