package org.calx.venue.internal.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.calx.index.methodology.Methodology;
import org.calx.index.run.IndexRun;
import org.calx.index.venue.IndexValues;
import org.junit.jupiter.api.Test;

/** What GPU offers mean, and what is reported about them. All answers are invented. */
class GpuSourcesTest extends CollectorCase {
    private static final String FEED = "source = gpurentalprices, url = \"@/feed\"";
    private static final String STORED = "collected-test-2026-08.csv";

    private static String offer(String provider, String gpu, String price, String kind, String more) {
        return "{'provider': '%s', 'gpu': '%s', 'usd_hr': %s, 'kind': '%s', 'fetched_at': 'DAYT06:00Z'%s}"
                .formatted(provider, gpu, price, kind, more);
    }

    private static Fetcher feed(int day, String... offers) {
        return answer(
                ("{'date': 'DAY', 'offers': [" + String.join(",", offers) + "]}").replace("DAY", "2026-08-" + day));
    }

    private static Fetcher answer(String json) {
        return _ -> new Fetcher.Answer(Fetcher.OK, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private Collector run(String keys, int day, Fetcher feed) throws IOException {
        Collector collector = new Collector(
                settings(keys), ZoneOffset.UTC, temp.resolve("prices"), temp.resolve("archive"), _ -> true, _ -> {});
        collector.collect(feed, Instant.parse("2026-08-" + day + "T12:00:00Z"));
        return collector;
    }

    @Test
    void kindsTermsSizesRegionsAndBoardsAreRead() throws IOException {
        Fetcher feed = feed(
                10,
                offer("a", "h100", "2", "on-demand", ""),
                offer("a", "h100-sxm", "3", "on-demand", ", 'min_gpus': 8, 'region': 'us-east-1'"),
                offer("b", "h100", "4", "marketplace", ", 'region': 'Cluj, Romania'"),
                offer("b", "a100", "1", "reserved", ", 'vram_gb': 40, 'commitment': {'months': 12}"));
        assertThat(offers(Batch.collect(settings(FEED), feed, MONDAY)))
                .containsExactly(
                        "a  H100PCIE 1 on-demand 2",
                        "a US-EAST-1 H100 8 on-demand 3",
                        "b CLUJ, ROMANIA, RO H100 1 on-demand 4",
                        "b  A100SXM40 1 1y 1");
    }

    @Test
    void everyDroppedRowIsReported() throws IOException {
        Collector collector = run(
                FEED,
                10,
                feed(
                        10,
                        offer("a", "h100", "2", "on-demand", ""),
                        offer("b", "h100", "2", "barter", ""),
                        offer("c", "h100", "null", "spot", ""),
                        offer("d", "h100", "2", "reserved", ", 'commitment': {'months': 6}"),
                        offer("e", "h100", "2", "serverless", ""),
                        offer("runpod", "h100", "2", "secure", "")));
        assertThat(collector.summary()).contains("collector test dropped 5 of 6 rows, 2 of them unreadable");
        assertThat(collector.unreadable().orElseThrow())
                .contains("b h100: 'barter'", "c h100", "d h100", "e h100", "runpod");
    }

    @Test
    void aCorrectionIsNoMoveButAPriceCutIs() throws IOException {
        run(FEED, 10, panel(10, "4.8", "old"));
        run(FEED, 11, panel(11, "4.0", "new"));
        run(FEED + ", breaks = [\"f 2026-08-12\"]", 12, panel(12, "3.5", "new"));
        run(FEED + ", breaks = [\"f 2026-08-12\"]", 13, panel(13, "3.0", "new"));
        IndexRun.compute(List.of(temp.resolve("prices").resolve(STORED)), Methodology.CALX_1, temp.resolve("out"));
        double[] values = IndexValues.ofFixings(temp.resolve("out")).stream()
                .filter(value -> value.index().equals("H100"))
                .mapToDouble(value -> value.priceMicros())
                .toArray();

        // The pull towards the level is at most 0.1 % a day. One of six providers, clamped at 12 %, makes 2 %.
        assertThat(values[1] / values[0]).isBetween(0.999, 1.0);
        assertThat(values[2] / values[1]).isBetween(0.999, 1.0);
        assertThat(values[3] / values[2]).isBetween(0.975, 0.985);
        assertThatThrownBy(() -> settings(FEED + ", breaks = [aws]")).hasMessageContaining("a provider and a day");
    }

    private static Fetcher panel(int day, String price, String page) {
        return feed(
                day,
                Stream.concat(
                                Stream.of("a", "b", "c", "d", "e")
                                        .map(name -> offer(name, "h100", "3", "on-demand", "")),
                                Stream.of(offer(
                                        "f",
                                        "h100",
                                        price,
                                        "on-demand",
                                        ", 'source_url': 'https://" + page + ".test'")))
                        .toArray(String[]::new));
    }

    @Test
    void anOlderArchiveKeepsItsRowsThroughAnUpgrade() throws IOException {
        String[] offers = {
            offer("a", "h100", "2", "on-demand", ", 'min_gpus': 8"),
            offer("a", "h100-sxm", "3", "on-demand", ", 'region': 'EU'")
        };
        run(FEED, 10, feed(10, offers));
        Path receipts = temp.resolve("archive/test/receipts.jsonl");
        Files.writeString(receipts, Files.readString(receipts).replaceFirst(",\"reader\".*", "}"));
        List<String> old = List.of(
                Batch.header(Source.Prices.GPU),
                "2026-08-10,list,a,a,,H100,1,on-demand,USD,gpu-hour,2.000000,,,false",
                "2026-08-10,list,a,a,,H100,1,on-demand,USD,gpu-hour,3.000000,,,false");
        Path stored = Files.write(temp.resolve("prices").resolve(STORED), old);

        run(FEED, 10, feed(10, offers));
        assertThat(Files.readAllLines(stored)).isEqualTo(old);
        run(FEED, 11, feed(11, offers));
        run(FEED + ", reader = 2", 11, feed(11, offers));
        assertThat(stored).content().contains("2026-08-11").doesNotContain("PCIE");
        run(FEED, 12, feed(12, offers));
        assertThat(stored).content().contains("2026-08-12,list,a,a,,H100PCIE,8");

        AnswerArchive.rebuild(temp.resolve("archive"), temp.resolve("again"), _ -> {});
        assertThat(temp.resolve("again").resolve(STORED)).hasSameBinaryContentAs(stored);
    }

    @Test
    void sourcesThatDisagreeAreNamedThoughADearRegionOverlaps() throws IOException {
        Path file = Files.writeString(temp.resolve("two.csv"), Batch.header(Source.Prices.GPU) + """

        2026-08-10,list,aws,,,H100,8,,USD,,12,,,
        2026-08-10,list,aws,,us-east-1,H100,8,,USD,,7,,two,
        2026-08-10,list,aws,,sa-east-1,H100,8,,USD,,11.5,,two,
        2026-08-10,list,aws,,,H200,8,,USD,,8.2,,one,
        2026-08-10,list,aws,,us-east-1,H200,8,,USD,,8,,two,
        """);
        List<String> warnings = new ArrayList<>();
        IndexRun.compute(List.of(file), Methodology.CALX_1, temp.resolve("out"), warnings::add);
        assertThat(warnings)
                .singleElement()
                .asString()
                .endsWith("H100 of aws: a file without a source has at least 12, two at most 7");
        assertThat(temp.resolve("out/rejected.csv"))
                .as("published files are verified byte by byte")
                .content()
                .contains("duplicated source: the day has it from \"");
    }

    @Test
    void ambiguousCardsAndSitesOfCataloguesAreResolved() throws IOException {
        String header = "InstanceType,AcceleratorName,AcceleratorCount,Price,SpotPrice,Region,GpuInfo\n";
        server.serve("/lambda/vms.csv", header + "x,RTX6000,1,0.5,,us-east-1,\ncpu,,,0.1,,us-east-1,\n");
        server.serve("/nebius/vms.csv", header + "x,RTX6000,1,2,,us-central1,\n");
        server.serve("/verda/vms.csv", header + "x,RTX6000,2,2,,FIN-02,{'TotalGpuMemoryInMiB': 98304}\n");
        Batch batch = collect("source = skypilot, url = \"@\", providers = [lambda, nebius, verda]");
        assertThat(offers(batch))
                .containsExactly(
                        "lambda US-EAST-1 QUADRORTX6000 1 on-demand 0.5",
                        "nebius US-CENTRAL1 RTXPRO6000 1 on-demand 2",
                        "verda FIN-02, FI RTX6000ADA 2 on-demand 1");
        assertThat(batch.dropped().unreadable()).isZero();
    }

    @Test
    void oraclesNamesMayLackSpaces() throws IOException {
        Fetcher list = answer("""
        {'items': [{'displayName': 'OCI- Compute - GPU -MI355X', 'metricName': 'GPU Per Hour', 'currencyCodeLocalizations':
          [{'currencyCode': 'USD', 'prices': [{'model': 'PAY_AS_YOU_GO', 'value': 9}]}]}]}""");
        assertThat(offers(Batch.collect(settings("source = oracle, url = \"@\""), list, MONDAY)))
                .containsExactly("oracle  MI355X 1 on-demand 9");
    }

    @Test
    void anOfferWithAnyValuesIsStoredOrReported() throws IOException {
        long seed = 20_260_810;
        Random random = new Random(seed);
        List<String> fields = List.of(
                "provider",
                "gpu",
                "usd_hr",
                "kind",
                "fetched_at",
                "min_gpus",
                "region",
                "commitment",
                "instance",
                "source_url");
        List<String> values = List.of("null", "[]", "{'months': []}", "-1", "1e999", "''", "'a,\\n#'", "true", "0.5");
        String[] offers = Stream.generate(() -> offer(
                        "a",
                        "h100",
                        "2",
                        "spot",
                        ", '" + fields.get(random.nextInt(fields.size())) + "': "
                                + values.get(random.nextInt(values.size()))))
                .limit(500)
                .toArray(String[]::new);
        Batch batch = Batch.collect(settings(FEED), feed(10, offers), MONDAY);
        assertThat(batch.lines().size() + batch.dropped().count())
                .as("seed %d", seed)
                .isEqualTo(offers.length);
    }

    @Test
    void aTableIsReadAsASpreadsheetSavedIt() throws IOException {
        String table =
                "date;provider;region;model;currency;unit;price\r\n2026-08-10;cafe\u0301;United\u00a0States;H100;USD;gpu-hour;2,5\r\n";
        server.serve("/list", 200, table.getBytes(StandardCharsets.UTF_16));
        assertThat(offers(collect("source = csv, licence = invented, url = \"@/list\"")))
                .singleElement()
                .asString()
                .startsWith("café UNITED")
                .endsWith(" H100 1 on-demand 2.5");
    }

    @Test
    void oraclesNamesOfSeveralWordsCountFromReaderThree() throws IOException {
        Fetcher list = answer("""
        {'items': [{'displayName': 'OCI - Compute - GPU - RTX PRO 6000', 'metricName': 'GPU Per Hour', 'currencyCodeLocalizations':
          [{'currencyCode': 'USD', 'prices': [{'model': 'PAY_AS_YOU_GO', 'value': 4}]}]}]}""");
        CollectorSettings oracle = settings("source = oracle, url = \"@\"");
        assertThat(offers(Batch.collect(oracle, list, MONDAY))).containsExactly("oracle  RTXPRO6000 1 on-demand 4");
        assertThatThrownBy(() -> Batch.collect(oracle, list, MONDAY, 2)).isInstanceOf(SourceException.class);
    }
}
