package org.calx.acceptance.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A venue calls only hosts that its operator has configured, so the program and its page have no other addresses to call. */
class OutsideHostsTest {
    private static final Pattern PROGRAM =
            Pattern.compile("(.*/src/main/|ui/src/|ui/index).*\\.(java|conf|html|css|js|ts|tsx)");
    private static final Pattern HOST = Pattern.compile("(?:https?|wss?)://([a-z0-9.-]+\\.[a-z]{2,})");

    /** The names that RFC 2606 reserves for examples. */
    private static final Pattern EXAMPLE = Pattern.compile("(.*\\.)?(example(\\.com|\\.org|\\.net)?|test|invalid)");

    @Test
    void onlyTheCollectorsAndLinksNameAnOutsideHost() {
        SourceTree tree = SourceTree.find();
        Set<String> naming = new TreeSet<>();
        for (Path file : tree.files(name -> PROGRAM.matcher(name).matches() && !name.contains(".test."))) {
            if (HOST.matcher(String.join("\n", SourceTree.lines(file)))
                    .results()
                    .anyMatch(host -> !EXAMPLE.matcher(host.group(1)).matches())) {
                naming.add(file.getFileName().toString());
            }
        }

        assertThat(naming)
                .as(
                        "the price collectors' sources, a citation, the link that the chart library's licence asks for, the key of a login in Docker's file, the names of a DID document's contexts and of SVG's namespace, and Stripe, Microsoft 365 and Slack, each once it is configured")
                .containsExactlyInAnyOrder(
                        "Source.java",
                        "DutyProfiles.java",
                        "Footer.tsx",
                        "Docker.java",
                        "DidWeb.java",
                        "LatencyChart.java",
                        "CardSettings.java",
                        "AccessTokens.java",
                        "Webhooks.java");
    }
}
