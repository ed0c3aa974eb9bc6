package org.calx.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import org.calx.operations.calendar.ProductMonths;
import org.calx.view.Listings;
import org.calx.view.ProductView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each template reaches a real core. The figures of CME and ICE are those of their notices. */
class ContractTemplateTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 6, 28);

    @TempDir
    Path temp;

    private FolderVenue venue;

    private Listings open(ContractTemplate contracts) throws IOException {
        venue = new FolderVenue(
                temp.resolve("venue"), FolderVenue.choices(NewVenue.Hours.always(ZoneOffset.UTC)), contracts);
        return apply();
    }

    private Listings apply() {
        venue.update().apply();
        assertThat(venue.update().differences()).isEmpty();
        return venue.connect(VenueSender.OPERATOR).venue().listings();
    }

    private ProductMonths months(String code) {
        return VenueFile.read(venue.folder).calendar().products().get(code);
    }

    @ParameterizedTest
    @CsvSource({
        "CME, H100, 10000, 36, 5, 7500",
        "CME, B200, 10000, 36, 5, 5500",
        "ICE, H100, 1000, 24, 0, 0",
        "ICE, B200, 1000, 24, 0, 0"
    })
    void publishedTerms(
            ContractTemplate contracts, String code, long tickMicros, int months, long blockLots, long spotLots)
            throws IOException {
        Listings listings = open(contracts);
        ProductView product = listings.productByCode(code).orElseThrow();

        assertThat(product.spec.tickMicros()).isEqualTo(tickMicros);
        assertThat(months(code).on(TODAY)).hasSize(months);
        assertThat(product.blockRules().minimumLots()).isEqualTo(blockLots);
        assertThat(
                        product.riskRules().spotMonthDays() == 0
                                ? 0
                                : product.riskRules().spotMonthLimitLots())
                .isEqualTo(spotLots);
        assertThat(listings.productByCode("H200")).isEmpty();
        ProductMonths.NewMonth july =
                new ProductMonths.NewMonth(1, product.spec, YearMonth.of(2026, 7), TODAY, 2_500_000);
        assertThat(months(code).contract(july).unitsPerLot())
                .isEqualTo(contracts == ContractTemplate.ICE ? 31 * 24 : 730);
    }

    @Test
    void settingsInTicksCountBaseTicks() throws IOException {
        venue = new FolderVenue(temp.resolve("venue"));
        venue.append("products.H100 { tick = 0.001, base-tick = 0.01 }");
        venue.edit("# options-maker {", "options-maker {");
        venue.append("products.H100.quoting.1001.options { months = 1, strikes = 1, spread-ticks = 4 }");
        ProductView product = apply().productByCode("H100").orElseThrow();
        long tickMicros = product.spec.tickMicros();

        assertThat(tickMicros).isEqualTo(1_000);
        assertThat(product.parameters().settlementSpreadTicks() * tickMicros).isEqualTo(200_000);
        assertThat(venue.connect(VenueSender.OPERATOR).venue().duties().all())
                .extracting(duty -> duty.spreadTicks() * tickMicros)
                .containsExactly(40_000L);
    }

    @Test
    void theOtherTermsOfCme() throws IOException {
        ProductView product = open(ContractTemplate.CME).productByCode("B200").orElseThrow();

        assertThat(product.parameters().takerFeeMicrosPerLot()).isEqualTo(5_500_000);
        assertThat(product.parameters().settlementFeeMicrosPerLot()).isEqualTo(1_350_000);
        assertThat(product.feeTiers().get(1).makerFeeMicrosPerLot()).isEqualTo(3_650_000);
        assertThat(Duration.ofNanos(product.blockRules().confirmNs())).hasMinutes(15);
        assertThat(months("B200").spreads().against()).containsExactly("H100");
        assertThat(VenueFile.read(venue.folder).products().getFirst().noBustRangeMicros())
                .isEqualTo(200_000);
    }

    @Test
    void theLongTemplateCoversThreeYearsFromNextMonthWithCreditsBetweenAllModels() throws IOException {
        Listings listings = open(ContractTemplate.LONG);

        assertThat(months("B200").on(TODAY)).contains(YearMonth.of(2026, 7), YearMonth.of(2029, 6));
        assertThat(months("B200").spreads().against()).containsExactly("H100");
        assertThat(listings.commoditySpreads().list())
                .as("pairs of four models")
                .hasSize(6);

        venue.edit("margin.credits { H100 = 0.50, H200 = 0.50 }", "margin.credits { H200 = 0.8 }");
        venue.edit("limits.spot-month { lots = 2500, days = 31 }", "limits.spot-month {}");
        listings = apply();
        assertThat(listings.commoditySpreads().list()).hasSize(5);
        assertThat(listings.commoditySpreads().list().getFirst().legs()).allMatch(leg -> leg.creditRate() == 8_000);
        assertThat(listings.productByCode("H100").orElseThrow().riskRules().spotMonthDays())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "margin.credits.H300 = 0.5 | another product",
                "margin.credits.DEBASE = 0.5 | one currency",
                "margin.credits.H200 = 0.5 | already set",
                "limits.spot-month.lots = 7501 | spot-month.lots",
                "limits.spot-month.weeks = 2 | weeks"
            })
    void aWrongKeyIsNamed(String line, String message) throws IOException {
        open(ContractTemplate.LONG);
        venue.append("products.H100." + line);

        assertThatThrownBy(() -> VenueFile.read(venue.folder)).hasMessageContaining(message);
    }
}
