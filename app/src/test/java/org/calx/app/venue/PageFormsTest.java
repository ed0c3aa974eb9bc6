package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.testkit.process.ForeignProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page's forms in Chromium, on a venue of {@code calx up}. The stories are in {@code ui/e2e/forms}. */
class PageFormsTest {
    @TempDir
    Path folder;

    @BeforeEach
    void needsThePage() throws InterruptedException {
        assumeTrue(Files.isRegularFile(PageStage.UI.resolve("dist/index.html")), "the page is not built");
        assumeTrue(
                Files.isDirectory(PageStage.UI.resolve("node_modules/playwright-core")),
                "the page's tools are not installed");
        assumeTrue(ForeignProgram.present("chromium"), "chromium is not installed");
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aNewcomerSignsUpAndRentsABrokersClientTradesAndACustomerIsNotified() throws IOException, InterruptedException {
        play("newcomer", "broker", "notifications");
    }

    /** Each screen is also checked by axe, in both languages and themes and at three widths. */
    @Test
    @Tag("long")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void everyStoryOnEveryScreen() throws IOException, InterruptedException {
        play("--matrix");
    }

    private void play(String... arguments) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        try (PageStage stage = new PageStage(folder)) {
            List<String> command = new ArrayList<>(List.of("node", "e2e/forms.mjs", stage.url()));
            command.addAll(List.of(arguments));
            Process script = new ProcessBuilder(command)
                    .directory(PageStage.UI.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(script.waitFor()).as(Files.readString(output)).isZero();
            } finally {
                script.descendants().forEach(ProcessHandle::destroyForcibly);
                script.destroyForcibly();
            }
        }
    }
}
