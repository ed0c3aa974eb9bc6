package org.calx.app.internal.threshold;

import java.util.concurrent.TimeUnit;
import org.calx.testkit.process.ForeignProgram;
import org.calx.testkit.process.Launcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A shared key on the venue that {@code calx init} makes, with a process for each holder. */
@Tag("long")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class ThresholdKeyStoryTest {
    @Test
    void twoOfThreeHaltAMarketAndReleaseAWithdrawalAndOneIsReplaced() {
        Launcher.assumePackaged();
        ForeignProgram.assumeOnPath("jq");
        FrostBuild.run(
                "PATH=\"$1:$PATH\" exec \"$2\"",
                FrostBuild.program().getParent().toString(),
                Launcher.root().resolve("testing/compute/shared-key.sh").toString());
    }

    @Test
    void theProgramPassesTheVectorsOfRfc9591() {
        FrostBuild.cargo("test");
    }
}
