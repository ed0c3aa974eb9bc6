package org.calx.records.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import org.calx.api.client.ExchangeClient;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;
import org.calx.model.SenderRole;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Home shows as withdrawable what the exchange accepts, and not a cent more. */
class WithdrawableTest {
    private static final int CUSTOMER = 1;
    private static final int MEMBER = 2;
    private static final int SENDER = 20;
    private static final int GATEWAY = 21;
    private static final int CYCLES = 20;
    private static final Instant NOW = Instant.parse("2027-01-18T12:00:00Z");

    private final ClockedVenue venue = new ClockedVenue(NOW, LocalDate.of(2027, 1, 18));

    enum Standing {
        ACTIVE,
        RESTRICTED,
        KILL_SWITCH,
        IN_DEFAULT,
        OWNER_FROZEN
    }

    @ParameterizedTest
    @EnumSource
    void theExchangeAgrees(Standing standing, @TempDir Path folder) throws IOException {
        ExchangeClient operator = venue.operator;
        venue.done(operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        venue.done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        venue.done(operator.openAccount(CUSTOMER, "ada"));
        venue.done(operator.openAccount(MEMBER, "member"));
        venue.done(operator.assignAccount(CUSTOMER, MEMBER, Segregation.HOUSE, 0));
        venue.done(operator.deposit(CUSTOMER, Currency.USD, 1_000 * Currency.MICROS));
        venue.done(
                switch (standing) {
                    case ACTIVE -> operator.deposit(MEMBER, Currency.USD, Currency.MICROS);
                    case RESTRICTED -> operator.setAccountStatus(CUSTOMER, AccountStatus.RESTRICTED);
                    case KILL_SWITCH -> operator.setKillSwitch(CUSTOMER, true);
                    case IN_DEFAULT -> operator.declareDefault(MEMBER, false);
                    case OWNER_FROZEN -> operator.setAccountStatus(MEMBER, AccountStatus.FROZEN);
                });

        long shownMicros = shownMicros(folder);

        assertThat(shownMicros).isEqualTo(standing == Standing.ACTIVE ? 1_000 * Currency.MICROS : 0);
        ExchangeClient gateway = venue.exchange.client(GATEWAY, 1);
        var tooMuch =
                gateway.requestWithdrawal(CUSTOMER, Currency.USD, shownMicros + Currency.USD.minorUnitMicros(), "bank");
        gateway.poll();
        assertThat(tooMuch.getNow(null).reason()).isNotEqualTo(RejectReason.NONE);
        if (shownMicros > 0) {
            var all = gateway.requestWithdrawal(CUSTOMER, Currency.USD, shownMicros, "bank");
            gateway.poll();
            assertThat(all.getNow(null).reason()).isEqualTo(RejectReason.NONE);
        }
    }

    private long shownMicros(Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("home.conf"), "");
        try (HostedService home =
                new HostedService(venue.exchange, new HomeProvider(() -> NOW, Map.of()), SENDER, config)) {
            home.restart();
            for (int cycle = 0; cycle < CYCLES; cycle++) {
                home.cycle(Duration.ofSeconds(1));
            }
            return home.call(
                            "private/home.get_money",
                            Caller.account(CUSTOMER, "key"),
                            ApiJson.MAPPER.createObjectNode())
                    .at("/balances/0/withdrawable")
                    .decimalValue()
                    .movePointRight(6)
                    .longValueExact();
        }
    }
}
