package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.Syncing;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.OwnKernel;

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
        if (!"local".equals(site.engineName()) || !Machine.isRoot()) {
            throw new UserError(ExitCode.USAGE, "--own-kernel needs --engine local and root");
        }
        if (!site.engine(tools, folder).held().isEmpty()) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "tenants keep the kind of kernel that they rented; change it when the machine holds no lease");
        }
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
}
