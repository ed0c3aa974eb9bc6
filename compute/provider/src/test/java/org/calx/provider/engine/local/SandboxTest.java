package org.calx.provider.engine.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxTest {
    /** Ubuntu's AppArmor lets no child of bubblewrap change its user. */
    @Test
    void rootPacksASharedFolderAsItsTenantWhereBubblewrapIsRestricted(@TempDir Path folder) throws IOException {
        Tools system = Tools.system();
        assumeTrue(
                Machine.isRoot()
                        && Unshare.isInstalled(system)
                        && LocalChecks.sandbox(system).status() == Check.Status.PASS,
                "this machine cannot isolate tenants: it needs root, namespaces and iproute2");
        Path programs = Disk.folder(folder.resolve("bin"), "rwxr-xr-x");
        Login.executable(programs.resolve("bwrap"), "#!/bin/sh\necho 'setresuid failed' >&2; exit 1\n");
        Path files = Disk.folder(folder.resolve("files"), "rwxr-xr-x");
        Disk.writePublic(files.resolve("pack.sh"), "id -u; cat output; cat link || echo hidden");
        Path work = Disk.folder(folder.resolve("work"), "rwxr-xr-x");
        Disk.writePublic(work.resolve("output"), "weights\n");
        Files.createSymbolicLink(work.resolve("link"), Path.of("/etc/passwd"));

        String packed = system.only("PATH")
                .with("PATH", programs + ":/usr/bin:/bin")
                .run(Sandbox.packer(files, work, 200_007), "");

        assertThat(packed).isEqualTo("200007\nweights\nhidden\n");
    }
}
