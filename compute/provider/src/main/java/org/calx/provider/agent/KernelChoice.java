package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.OwnKernel;
import org.calx.provider.internal.vm.Hypervisor;
import org.calx.provider.internal.vm.Vfio;

/**
 * Switches a machine between the host's kernel and one for each tenant.
 *
 * @param folder the agent's
 */
record KernelChoice(Tools tools, Path folder) {
    void set(boolean isOwn, boolean hasOutbound) {
        Site site = Membership.load(folder).site();
        OwnKernel choice = new OwnKernel(folder);
        if (choice.isOn() == isOwn) {
            return;
        }
        requireIdleMachine(site, "--own-kernel");
        choice.set(isOwn);
        if (isOwn) {
            Engine trials = site.trialEngine(tools, folder);
            if (hasOutbound) {
                trials.allowOutbound(List.of());
            }
            new Proofs(tools, trials, folder).run();
            String failure = Proofs.failures(folder).get(Syncing.OWN_KERNEL);
            if (failure != null) {
                choice.set(false);
                throw new UserError(ExitCode.UNAVAILABLE, "tenants cannot get their own kernel here: " + failure);
            }
        }
    }

    void set(Site site, Hypervisor.Mode mode) {
        Hypervisor hypervisor = new Hypervisor(tools, folder);
        Hypervisor.Mode before = hypervisor.mode();
        if (before == mode) {
            return;
        }
        requireIdleMachine(site, "--vm");
        hypervisor.choose(mode);
        try {
            if (hypervisor.isOn()) {
                new Proofs(tools, site.trialEngine(tools, folder), folder).bootGuest();
            }
        } catch (ToolException e) {
            hypervisor.choose(before);
            throw new UserError(ExitCode.UNAVAILABLE, "tenants cannot get virtual machines here: " + e.getMessage());
        } finally {
            new Vfio(tools).forgetDriver();
        }
    }

    private void requireIdleMachine(Site site, String option) {
        if ("servers".equals(site.engineName(folder))) {
            throw new UserError(
                    ExitCode.USAGE, "a head takes no " + option + "; pass --vm to calx provider serve on each server");
        }
        if (!"local".equals(site.engineName(folder)) || !Machine.isRoot()) {
            throw new UserError(ExitCode.USAGE, option + " needs --engine local and root");
        }
        if (!site.engine(tools, folder).held().isEmpty()) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "tenants keep the kind of kernel that they rented; change it when the machine holds no lease");
        }
    }
}
