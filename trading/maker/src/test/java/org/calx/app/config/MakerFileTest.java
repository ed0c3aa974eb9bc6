package org.calx.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.app.UserError;
import org.calx.connect.internal.rpc.Gateway;
import org.calx.maker.Limit;
import org.calx.maker.MakerSettings;
import org.calx.maker.Pace;
import org.calx.maker.Rule;
import org.calx.maker.Tactics;
import org.calx.maker.deribit.DeribitVenue;
import org.calx.maker.fix.FixDoor;
import org.calx.maker.port.OrderPolicy;
import org.calx.maker.port.RateLimit;
import org.calx.maker.port.WireRecorder;
import org.calx.model.MakerDuty;
import org.calx.model.QuoteGroupLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MakerFileTest {
    private static final String REQUIRED = "members = [\"10.0.0.1:9000\"]\nhost = 10.0.0.9\nops = \"127.0.0.1:9300\"\n"
            + "sender = 300\naccount = 300\nrecordings = seen\n";

    @TempDir
    Path folder;

    private MakerFile read(String more) throws IOException {
        return MakerFile.read(Files.writeString(folder.resolve("maker.conf"), REQUIRED + more));
    }

    @Test
    void theTokenOfThePageIsNeverPrinted(@TempDir Path place) throws IOException {
        MakerFile file = MakerFile.read(Files.writeString(place.resolve("maker.conf"), """
                members = ["127.0.0.1:9000"], host = 127.0.0.1, ops = "127.0.0.1:0", sender = 3, account = 3
                recordings = seen, products = [H100], page { address = "127.0.0.1:0", token = a-token-of-this-test }
                buckets { on = true, deltas = [0.5] }
                """));
        assertThat(file.toString()).doesNotContain("a-token-of-this-test");
        assertThat(file.settings().tactics().buckets().deltas()).containsExactly(0.5);
    }

    @Test
    void whatIsNotGivenIsUsual() throws IOException {
        MakerFile file = read("products = [H100, B200]\n");

        assertThat(file.settings()).isEqualTo(MakerSettings.usual(List.of("H100", "B200")));
        assertThat(file.pace()).isEqualTo(new Pace(100_000_000, 0));
        assertThat(file.protection()).isEqualTo(new QuoteGroupLimits(1_000_000_000, 1_000_000_000, 100, 0, 0, 0));
        assertThat(file.standsBy()).isFalse();
        assertThat(file.recordings()).isEqualTo(folder.toAbsolutePath().resolve("seen"));
        assertThat(file.emergency()).isEmpty();
    }

    @Test
    void oneLimitMayDifferFromTheUsual() throws IOException {
        MakerSettings settings = read("products = [H100]\nlevel-shift = 0.015\nlimits { vega { most = 500.5, action ="
                        + " flatten } }\n")
                .settings();

        assertThat(settings.levelShift()).isEqualTo(0.015);
        assertThat(settings.limits())
                .hasSize(5)
                .contains(
                        new Limit(Limit.Kind.VEGA, 500.5, Limit.Action.FLATTEN),
                        new Limit(Limit.Kind.POSITION, 200, Limit.Action.STOP));
    }

    @Test
    void aMistakeIsToldWithItsLineAndWhatIsAllowed() {
        refuses("products = []\n", "maker.conf:7: products must be a list of products' codes, such as [H100]");
        refuses("products = [H100]\nlots = 0\n", "lots must be a whole number from 1 to 1000000, not 0");
        refuses("products = [H100]\nlimits { gama { most = 1 } }\n", "maker.conf:8: limits.gama is not a limit");
        refuses(
                "products = [H100]\nlimits { vega { most = -1 } }\n",
                "maker.conf:8: limits.vega.most must be a number");
        refuses(
                "products = [H100]\nlimits { vega { action = sell } }\n",
                "must be one of warn, stop-side, stop-bids, stop-offers, stop, cancel, flatten, not sell");
    }

    @Test
    void listsAndNamedSectionsAreParameters() throws IOException {
        Tactics tactics = read("products = [H100]\nladder { deltas = [0.2, 0.5], lots = [30, 20] }\n"
                        + "shifts.wing { months = H100-2027-03, strike = 2.75, by = 0.02 }")
                .settings()
                .tactics();
        assertThat(tactics.ladder()).isEqualTo(new Tactics.Ladder(List.of(0.2, 0.5), List.of(30L, 20L)));
        assertThat(tactics.shifts()).containsExactly(new Tactics.StrikeShift("wing", "H100-2027-03", 2_750_000, 0.02));
        refuses("products = [H100]\npage { address = \"127.0.0.1:0\", token = short }", "page.token must be 16 to 256");
    }

    @Test
    void thePageNamesWhoMayShowIt() throws IOException {
        String file = "products = [H100]\npage { address = \"m:0\", token = a-token-of-this-test, origins = [\"%s\"] }";
        assertThat(read(file.formatted("https://calx.example"))
                        .page()
                        .orElseThrow()
                        .origins())
                .containsExactly("https://calx.example");
        refuses(file.formatted("*"), "page.origins must be origins");
    }

    @Test
    void rulesHaveAFileOfTheirOwnAndAMistakeInThemIsToldWithItsLine() throws IOException {
        Path rules = folder.resolve("rules.conf");
        Files.writeString(rules, "rules {\n  short { when = \"vega < -5.0\", action = stop }\n}\n");
        assertThat(read("products = [H100]\nrules = rules.conf\n").rules())
                .containsExactly(new Rule("short", "vega < -5.0", Limit.Action.STOP));

        Files.writeString(rules, "rules {\n  short { when = \"vegas < -5.0\", action = stop }\n}\n");
        refuses("products = [H100]\nrules = rules.conf\n", "rules.conf:2: rules.short is wrong: ");
    }

    @Test
    void aVenueElsewhereHasAnAddressAndAKeyInsteadOfMembers() throws IOException {
        String common = "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\n";
        String venue = "venue { type = deribit, url = \"ws://127.0.0.1:8080/ws/api/v2\", key = a, secret = b }\n";
        Path path = Files.writeString(folder.resolve("elsewhere.conf"), common + venue);
        MakerFile file = MakerFile.read(path);
        assertThat(file.elsewhere())
                .contains(new DeribitVenue.Access(URI.create("ws://127.0.0.1:8080/ws/api/v2"), "a", "b"));
        assertThat(file.toString()).doesNotContain("secret");

        refuses("products = [H100]\n" + venue, "maker.conf:1: members is for this exchange alone");
        String selfTrades = "limits.self-trades { most = 1, action = stop }\n";
        Files.writeString(path, common + venue + selfTrades + "flow.mode = shadow, record-flow = true");
        assertThat(MakerFile.read(path).recordsFlow()).isTrue();
        Files.writeString(
                path,
                common + selfTrades
                        + "venue { type = fix, version = \"4.4\", address = \"127.0.0.1:1\", sender = A, target = B }");
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.read(path))
                .withMessageContaining("limits.self-trades is not reported by this kind of venue");
        Files.writeString(path, common + venue.replace("ws:", "http:"));
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.read(path))
                .withMessageContaining("elsewhere.conf:4: venue.url must be a WebSocket's address");
    }

    @Test
    void eachGatewayOfAVenueNeedsItsBinaryPort() throws IOException {
        String text = """
                ops = "127.0.0.1:9300", recordings = seen, products = [H100]
                venue { type = deribit, url = ["ws://127.0.0.1:1", "ws://127.0.0.1:2"], key = a, secret = b, binary = %s }
                """;
        Path path = Files.writeString(folder.resolve("two.conf"), text.formatted("[\"127.0.0.1:3\", \"127.0.0.1:4\"]"));
        URI gateways = Gateway.pack(
                List.of(URI.create("ws://127.0.0.1:1"), URI.create("ws://127.0.0.1:2")),
                List.of("127.0.0.1:3", "127.0.0.1:4"));
        assertThat(MakerFile.read(path).elsewhere()).contains(new DeribitVenue.Access(gateways, "a", "b"));

        Files.writeString(path, text.formatted("\"127.0.0.1:3\""));
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.read(path))
                .withMessageContaining("venue.binary must have one address for each url");
    }

    @Test
    void aFixVenueIsEncryptedAndRemembersBesideTheFileUnlessSaidOtherwise() throws IOException {
        String common = "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\n";
        String venue = "venue { type = fix, version = 4.4, address = \"fix.example:9876\", sender = ME, target = IT,"
                + " password = hidden }\n";
        Path path = Files.writeString(folder.resolve("fix.conf"), common + venue);
        MakerFile file = MakerFile.read(path);
        assertThat(file.elsewhere())
                .contains(new FixDoor(
                        FixDoor.Version.FIX44,
                        "fix.example",
                        9876,
                        Optional.of(new FixDoor.Tls(Optional.empty())),
                        new FixDoor.Key("ME", "IT", "", "hidden", ""),
                        10,
                        true,
                        new FixDoor.Sequence(folder.toAbsolutePath().resolve("fix-ME-IT"), false, Optional.empty())));
        assertThat(file.toString()).doesNotContain("hidden");

        Files.writeString(path, common + venue.replace("4.4", "4.2"));
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.read(path))
                .withMessageContaining("fix.conf:4: venue.version must be 4.4 or 5.0SP2, not 4.2");
        Files.writeString(path, common + venue.replace("sender", "reset = noon, sender"));
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.read(path))
                .withMessageContaining("venue.reset must be never, logon, or a time of the day in UTC");
    }

    private static final String FIX = "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\n"
            + "venue { type = fix, version = 4.4, address = \"127.0.0.1:9876\", sender = ME, target = IT }\n";

    @Test
    void aVenuesPolicyAndDialectAreRead() throws IOException {
        String text = FIX
                + "venue { cancel = all, rate-limit.per-second = 50, ticks { H100 = 0.005, \"H100.EU\" = 1 }, position-types = [SOD, TOT] }";
        FixDoor door = (FixDoor) MakerFile.read(Files.writeString(folder.resolve("fix.conf"), text))
                .elsewhere()
                .orElseThrow();
        assertThat(door.policy()).isEqualTo(new OrderPolicy(true, Optional.of(new RateLimit(50, 50))));
        assertThat(door.dialect())
                .isEqualTo(new FixDoor.Dialect(
                        Map.of("H100", new BigDecimal("0.005"), "H100.EU", BigDecimal.ONE), List.of("SOD", "TOT")));
    }

    @Test
    void aWrongPolicyOrDialectNamesItsKey() {
        Map.of(
                        "venue.cancel = some", "venue.cancel must be own",
                        "venue.rate-limit.burst = 5", "venue.rate-limit.per-second is missing",
                        "venue.ticks.H100 = 0", "must be a price above 0",
                        "venue.position-types = [SOD, SOD]", "venue.position-types must be different values",
                        "futures.on = true, venue.duties.H100 { lots = 1 }", "venue.duties applies to options only")
                .forEach((wrong, message) -> assertThatExceptionOfType(UserError.class)
                        .isThrownBy(() -> MakerFile.read(Files.writeString(folder.resolve("fix.conf"), FIX + wrong)))
                        .withMessageContaining(message));
    }

    @Test
    void severalVenuesHaveNamesAndRecordingsOfTheirOwn() throws IOException {
        String common = "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\n";
        String deribit = "{ type = deribit, url = \"ws://127.0.0.1:8080/ws/api/v2\", key = a, secret = b }";
        String fix = "{ type = fix, version = 5.0SP2, address = \"127.0.0.1:9876\", sender = ME, target = IT }";
        Path path = Files.writeString(
                folder.resolve("two.conf"), common + "venues {\n one " + deribit + "\n two " + fix + "\n}\n");
        Map<String, MakerFile> all = MakerFile.readAll(path);
        assertThat(all).containsOnlyKeys("one", "two");
        assertThat(all.get("one").elsewhere()).containsInstanceOf(DeribitVenue.Access.class);
        assertThat(all.get("two").elsewhere()).containsInstanceOf(FixDoor.class);
        assertThat(all.get("two").recordings())
                .isEqualTo(folder.toAbsolutePath().resolve("seen/two"));

        Files.writeString(path, common + "venues { one " + deribit + " }\nvenue " + fix + "\n");
        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> MakerFile.readAll(path))
                .withMessageContaining("two.conf:5: venue and venues are one too many");
    }

    @Test
    void anEmergencySessionSharesTheVenueButNeitherPasswordNorFolder() throws IOException {
        String text =
                "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\nvenue { type = fix, version = 4.4,"
                        + " address = \"127.0.0.1:9876\", sender = ME, target = IT, password = mine, account = 7, folder = own\n"
                        + "emergency { sender = HELP, address = \"127.0.0.1:9877\" } }";
        Path path = Files.writeString(folder.resolve("fix.conf"), text);
        FixDoor door = (FixDoor) MakerFile.read(path).panicDoor().orElseThrow();
        assertThat(door.key()).isEqualTo(new FixDoor.Key("HELP", "IT", "", "", "7"));
        assertThat(door.port()).isEqualTo(9877);
        assertThat(door.sequence().folder()).hasFileName("fix-HELP-IT");

        Map.of(
                        "sender = ME", "fix.conf:5: venue.emergency.sender must be another than the maker's",
                        "user = HELP", "venue.emergency.sender is missing",
                        "key = HELP", "venue.emergency.key is not a key")
                .forEach((wrong, told) -> assertThatExceptionOfType(UserError.class)
                        .isThrownBy(() -> MakerFile.read(Files.writeString(path, text.replace("sender = HELP", wrong))))
                        .withMessageContaining(told));
    }

    private static final String ELSEWHERE = "ops = \"127.0.0.1:9300\"\nrecordings = seen\nproducts = [H100]\n"
            + "venue { type = deribit, url = \"ws://127.0.0.1:8080/ws/api/v2\", key = a, secret = b }\n";

    private MakerFile elsewhere(String more) throws IOException {
        return MakerFile.read(Files.writeString(folder.resolve("maker.conf"), ELSEWHERE + more));
    }

    @Test
    void aVenueElsewhereMayHaveItsWireRecordedDutiesAndASecondProcess() throws IOException {
        MakerFile file = elsewhere("""
                standby = true, lock = turn, venue.wire.size = 2m
                venue.duties.H100 { months = 2, strikes = 3, lots = 5, spread-ticks = 4, spread-share = 0.1
                  time-share = 0.8, answer-share = 0.7, answer = 2s, shown = 3s, fill-grace = 4s, last-days-free = 6 }
                """);
        long secondNs = 1_000_000_000;

        assertThat(file.lock()).contains(folder.toAbsolutePath().resolve("turn"));
        assertThat(file.port().orElseThrow().wire())
                .contains(new WireRecorder.Shelf(folder.toAbsolutePath().resolve("seen/wire"), 2 << 20));
        assertThat(file.port().orElseThrow().duties())
                .isEqualTo(Map.of(
                        "H100",
                        new MakerDuty(
                                0,
                                0,
                                true,
                                2,
                                3,
                                0,
                                5,
                                4,
                                1_000,
                                8_000,
                                7_000,
                                2 * secondNs,
                                3 * secondNs,
                                4 * secondNs,
                                6,
                                0,
                                0)));

        refuses("products = [H100]\nlock = turn", "lock applies only to external venues");
        Map.of(
                        "standby = true", "maker.conf:5: standby at a venue elsewhere needs lock",
                        "venue.wire.size = 10k", "venue.wire.size must be 1m at least",
                        "venue.duties.B200 { lots = 1 }", "venue.duties.B200 is not a key",
                        "venue.duties.H100 { lots = 1, time-share = 0.8 }", "must have spread-ticks or spread-share",
                        "venue.duties.H100 { lots = 1, spread-ticks = 4 }", "must have time-share or answer-share",
                        "venue.duties.H100 { spread-ticks = 4, time-share = 80 }", "time-share must be a number from 0")
                .forEach((wrong, told) -> assertThatExceptionOfType(UserError.class)
                        .isThrownBy(() -> elsewhere(wrong))
                        .withMessageContaining(told));
    }

    private void refuses(String more, String told) {
        assertThatExceptionOfType(UserError.class).isThrownBy(() -> read(more)).withMessageContaining(told);
    }
}
