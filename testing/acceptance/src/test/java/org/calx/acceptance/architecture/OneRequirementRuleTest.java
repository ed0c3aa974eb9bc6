package org.calx.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only the core and the view combine margin and stress margin, so that no screen or program shows another requirement. */
class OneRequirementRuleTest {
    private static final Pattern OWN_RULE = Pattern.compile(
            "new StressLoss\\(|Math\\.max\\(\\s*\\w+\\.requirementMicros\\(\\w+\\),\\s*\\w+\\.stressMicros\\(");

    @Test
    void othersAskForTheWholeRequirement() throws IOException {
        List<Path> found = new ArrayList<>();
        for (String folder :
                List.of("services", "trading", "compute/grid", "exchange/gateway", "exchange/fix", "app")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", folder))) {
                for (Path file : files.filter(each -> each.toString().matches(".*/src/main/.*\\.java"))
                        .toList()) {
                    if (OWN_RULE.matcher(Files.readString(file)).find()) {
                        found.add(file);
                    }
                }
            }
        }
        assertThat(found)
                .as("use AccountMargin.requiredMicros, or NetPosition without a view")
                .isEmpty();
    }
}
