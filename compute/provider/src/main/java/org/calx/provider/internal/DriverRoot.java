package org.calx.provider.internal;

import java.nio.file.Path;
import org.calx.provider.Disk;
import org.calx.provider.Tools;

/** The folder that has the GPU driver's {@code dev}, {@code proc} and configuration files. */
public final class DriverRoot {
    private static final String BOOT_ID = "proc/sys/kernel/random/boot_id";

    private DriverRoot() {}

    /** The file system's root, unless {@code CALX_DRIVER_ROOT} names another folder. */
    public static Path of(Tools tools) {
        return Path.of(tools.environment().getOrDefault("CALX_DRIVER_ROOT", "/"));
    }

    /** A text that changes whenever the machine restarts. */
    public static String bootId(Tools tools) {
        return Disk.text(of(tools).resolve(BOOT_ID)).orElse("");
    }
}
