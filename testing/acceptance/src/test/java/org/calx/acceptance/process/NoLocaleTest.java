package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cron and plain containers set no locale; files are found by names in any script all the same. */
class NoLocaleTest {
    @Test
    void namesInAnyScriptAreFound(@TempDir Path folder) throws IOException {
        Launcher.assumePackaged();
        String text = "forward,strike,expiryYears,volatility,rate,type,note\n2.5,2.75,0.25,0.6,0.04,call,für Köln\n";
        // The shell writes the name by its bytes: a Java that runs without a locale could not.
        Path plain = Files.writeString(folder.resolve("plain.csv"), text);
        String script =
                "name=$2/$(printf 'Preise f\\303\\274r \\345\\214\\227\\344\\272\\254.csv') && cp \"$1\" \"$name\" "
                        + "&& unset LANG LC_CTYPE && exec \"$3\" price --model black76 --input \"$name\"";
        Path calx = Launcher.root().resolve("calx");
        try (Running price =
                Launcher.shell(Map.of("LC_ALL", "C"), script, plain.toString(), folder.toString(), calx.toString())) {
            assertThat(price.exitCode()).as("%s", price.errors()).isZero();
            assertThat(price.output().getLast()).startsWith("2.5,2.75,0.25,0.6,0.04,call,für Köln,0.2015");
        }
    }
}
