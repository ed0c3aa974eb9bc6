package org.calx.lab.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.index.ReferencePrices;
import org.calx.lab.demo.DemoConfig;
import org.junit.jupiter.api.Test;

class DemoBannerTest {
    private static final String URL = "http://127.0.0.1:8080";
    private static final String LINK = URL + "/#key=trader-1:3d0c…";
    private static final String MAKER_LINK = "http://127.0.0.1:40123/#token=5e1f…";
    private static final Map<String, String> SECRETS =
            Map.of("trader-1", "3d0c…", "trader-2", "91ab…", "trader-3", "77fe…");

    @Test
    void programsReadTheAddressAndTheKeysFirst() {
        assertThat(lines(Optional.of(Path.of("dist"))))
                .startsWith(
                        "listening " + URL,
                        "key trader-1 trader-1 3d0c…",
                        "key trader-2 trader-2 91ab…",
                        "key trader-3 trader-3 77fe…",
                        "");
    }

    @Test
    void peopleReadFirstWhichLinkSignsThemIn() {
        List<String> forPeople = forPeople(lines(Optional.of(Path.of("dist"))));
        assertThat(forPeople.getFirst()).contains("Open this link").contains("signs you in");
        assertThat(forPeople.subList(1, 4)).containsExactly("", "    " + LINK, "");
        assertThat(forPeople).contains("    " + Path.of("data", "service.pem").toAbsolutePath(), "    " + MAKER_LINK);
    }

    @Test
    void withoutTheWebPageNoLinkIsOffered() {
        List<String> forPeople = forPeople(lines(Optional.empty()));
        assertThat(forPeople.getFirst()).contains("not built");
        assertThat(forPeople).noneMatch(line -> line.contains("#key="));
    }

    @Test
    void theFirstPagesThatPeopleReadNameTheSameLink() throws IOException {
        String invitation =
                String.join("\n", forPeople(lines(Optional.of(Path.of("dist")))).subList(0, 3));
        assertThat(Files.readString(Path.of("../docs/start.md"))).contains(invitation);
        for (String page : List.of("README.md", "README.zh.md")) {
            assertThat(Files.readString(Path.of("..", page))).as(page).contains("`#key=`");
        }
    }

    private static List<String> lines(Optional<Path> webPage) {
        DemoSettings settings =
                new DemoSettings(Path.of("data"), 8080, webPage, ReferencePrices::builtIn, DemoConfig.DEFAULT);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        new DemoBanner(
                        URL,
                        SECRETS,
                        settings,
                        Path.of("data", "service.pem"),
                        Optional.empty(),
                        webPage.map(_ -> MAKER_LINK))
                .print(new PrintStream(printed, true, StandardCharsets.UTF_8));
        return printed.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static List<String> forPeople(List<String> lines) {
        return lines.subList(lines.indexOf("") + 1, lines.size());
    }
}
