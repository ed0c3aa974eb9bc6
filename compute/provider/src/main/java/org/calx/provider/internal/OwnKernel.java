package org.calx.provider.internal;

import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.provider.Disk;

/**
 * The provider's choice to run every job and login under gVisor.
 *
 * @param agentFolder where the choice is kept
 */
public record OwnKernel(Path agentFolder) {
    /** Whether tenants get kernels of their own. */
    public boolean isOn() {
        return Files.exists(file());
    }

    /** Saves the choice. No lease may be held. */
    public void set(boolean isOn) {
        if (isOn) {
            Disk.save(file(), true);
        } else {
            Disk.delete(file());
        }
    }

    private Path file() {
        return agentFolder.resolve("own-kernel");
    }
}
