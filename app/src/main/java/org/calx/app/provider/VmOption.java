package org.calx.app.provider;

import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.internal.vm.Hypervisor.Mode;
import picocli.CommandLine.Option;

/** Whether a machine's tenants get virtual machines. */
final class VmOption {
    @Option(
            names = "--vm",
            negatable = true,
            description = "Run each job and login in a virtual machine, with QEMU and KVM. The choice is kept.")
    private Boolean vm;

    @Option(
            names = "--allow-emulation",
            description = "With --vm, for tests only: emulate the machines if this host has no KVM.")
    private boolean allowEmulation;

    /** Returns the new choice; empty to keep the last. */
    Optional<Mode> mode() {
        if (allowEmulation && !Boolean.TRUE.equals(vm)) {
            throw new UserError(ExitCode.USAGE, "--allow-emulation needs --vm");
        }
        Mode mode = allowEmulation ? Mode.KVM_OR_EMULATION : Mode.KVM;
        return Optional.ofNullable(vm).map(isOn -> isOn ? mode : Mode.OFF);
    }
}
