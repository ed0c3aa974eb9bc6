package org.calx.venue.internal.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.calx.index.input.ObservationCsv;
import org.calx.index.methodology.Methodology;
import org.calx.index.run.IndexRun;
import org.junit.jupiter.api.Test;

/** The prices are invented. */
class TokenPricesTest extends CollectorCase {
    private static final String KEYS = "source = modelsdev, url = \"@/api.json\", model = OSSMTOK, ids = [oss]";

    @Test
    void aSellerCountsWithItsCheapestPaidOffer() throws IOException {
        server.serve("/api.json", """
                {"a": {"models": {"lab/OSS": {"cost": {"input": 0.15, "output": 0.6}}, "tee/oss": {"cost": {"input": 2, "output": 2}},
                                  "tuned-oss": {"cost": {"input": 0.01, "output": 0.01}}}},
                 "b": {"models": {"oss": {"cost": {"input": 0.049999999999999996, "output": 0.25}}}},
                 "free": {"models": {"oss": {"cost": {"input": 0, "output": 0}}}},
                 "plan": {"models": {"oss": {}}},
                 "odd": {"models": {"oss": {"cost": {"input": "ask", "output": 1}}}},
                 "old": {"models": {"oss": {"status": "deprecated", "cost": {"input": 1, "output": 1}}}},
                 "router": {"models": {"oss": {"cost": {"input": 1, "output": 1}}}}}
                """);

        Batch batch = collect(KEYS + ", exclude-providers = [router]");

        assertThat(offers(batch)).containsExactly("a  OSSMTOK 1 on-demand 0.2625", "b  OSSMTOK 1 on-demand 0.1");
        assertThat(batch.dropped().count()).isEqualTo(5);
    }

    @Test
    void wrongKeysAndAnswersAreRejected() {
        assertThatThrownBy(() -> settings(KEYS + ", model = H100")).hasMessageContaining("end in MTOK");
        assertThatThrownBy(() -> settings(KEYS + ", ids = [\"lab/oss\"]")).hasMessageContaining("last slash");
        for (String answer : List.of("[]", "null", "{\"a\": 1}", "{\"a\": {\"models\": {\"oss\": null}}}")) {
            server.serve("/api.json", answer);
            assertThatThrownBy(() -> collect(KEYS)).isInstanceOf(SourceException.class);
        }
    }

    @Test
    void tokensAndGpusNeverStandInForEachOther() throws IOException {
        List<String> rows = new ArrayList<>(List.of(ObservationCsv.HEADER));
        for (String offer : List.of(
                "1 H100 gpu-hour 2",
                "1 B200 gpu-hour 4",
                "1 OSSMTOK million-tokens 0.2",
                "2 H100 gpu-hour 2.2",
                "2 B200 gpu-hour 4.4",
                "2 OSSMTOK gpu-hour 0.3",
                "3 H100 million-tokens 2",
                "3 OSSMTOK million-tokens 0.15")) {
            for (int seller = 0; seller < 5; seller++) {
                rows.add(("2026-06-0%s,list,s" + seller + ",,,%s,1,,USD,%s,%s,,direct,0")
                        .formatted((Object[]) offer.split(" ")));
            }
        }
        Path out = temp.resolve("out");

        IndexRun.compute(List.of(Files.write(temp.resolve("all.csv"), rows)), Methodology.CALX_4, out);

        assertThat(out.resolve("fixings.csv"))
                .content()
                .contains("06-02,H100,2.200000,5,", "06-02,OSSMTOK,0.200000,0,", "06-03,OSSMTOK,0.150000,5,")
                .doesNotContain("06-03,H100");
    }

    @Test
    void eurosAreNotCountedAsDollars() throws IOException {
        server.serve(
                "/api.json", """
                {"scaleway": %1$s, "other": %1$s, "plain": %1$s}""".formatted("{\"models\": {\"oss\": {\"cost\": {\"input\": 0.15, \"output\": 0.6}}}}"));

        assertThat(collect(KEYS + ", currencies = [\"other CNY\"]").observations())
                .extracting(row -> row.provider() + " " + row.currency())
                .containsExactly("scaleway EUR", "other CNY", "plain USD");
        assertThatThrownBy(() -> settings(KEYS + ", currencies = [other]")).hasMessageContaining("their currencies");
    }
}
