package org.calx.provider.engine.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.provider.Tools;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver's version against the list of a scripted runsc. */
class GvisorDriverTest {
    @TempDir
    private Path folder;

    private void script(String name, String output) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\necho '" + output + "'\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void onlyAKnownMismatchIsRejected() throws IOException {
        Tools tools = Tools.system().with("PATH", folder + ":/usr/bin:/bin");
        script("runsc", "535.104.12\n550.90.07");
        script("nvidia-smi", "550.90.07\n550.90.07");
        Gvisor.requireSupportedDriver(tools);

        script("nvidia-smi", "550.90.12");
        assertThatThrownBy(() -> Gvisor.requireSupportedDriver(tools))
                .hasMessageContainingAll("550.90.12", "current release");

        script("runsc", "Usage: runsc");
        Gvisor.requireSupportedDriver(tools);
    }
}
