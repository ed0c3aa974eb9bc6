package org.calx.app.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.model.GapKind;
import org.calx.model.PaymentReference;
import org.calx.model.VenueLimits;
import org.calx.model.WithdrawalStatus;
import org.calx.report.Seeds;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Accounts 1 and 2; withdrawal 1 of account 1 over 1,250.00 euros waits. */
class ReconciliationTest {
    private static final long EUR = Currency.MICROS;
    private static final Path STATEMENT = Path.of("src", "test", "resources", "bank", "statement.v08.xml");

    @TempDir
    Path folder;

    private final VenueMirror venue = new VenueMirror(Detail.ACCOUNTS);
    private long sequence;

    @BeforeEach
    void open() {
        tell(new ExchangeEvent.VenueOpened(1, new VenueLimits(16, 16, 64, 8, 8, 64, 16)));
        tell(new ExchangeEvent.AccountOpened(1, "quartz"));
        tell(new ExchangeEvent.AccountOpened(2, "basalt"));
        tell(new ExchangeEvent.WithdrawalChanged(
                1, 1, Currency.EUR, 1_250 * EUR, WithdrawalStatus.REQUESTED, 1, "DE75512108001245126199"));
    }

    private void tell(ExchangeEvent event) {
        venue.onEvent(++sequence, 1, true, event);
    }

    private List<String> matches(BankStatement statement) {
        return Reconciliation.of(statement, venue, false).stream()
                .map(match -> match.kind() + " " + match.accountId() + " "
                        + BankStatement.amount(match.entry().amountMicros()))
                .toList();
    }

    @Test
    void entriesFindTheirAccountsAndWithdrawals() {
        BankStatement statement = CamtReader.read(STATEMENT).getFirst();
        assertThat(matches(statement))
                .containsExactly(
                        "DEPOSIT 1 2500.00",
                        "DEPOSIT 2 300.00",
                        "UNMATCHED 0 400.00",
                        "WITHDRAWAL 1 -1250.00",
                        "UNMATCHED 0 -1.50");
        assertThat(statement.entries().getFirst().reference()).isEqualTo("DE02120300000000202051/2026110200017");
    }

    @Test
    void whatIsBookedIsKnownAgain() {
        BankEntry first = CamtReader.read(STATEMENT).getFirst().entries().getFirst();
        tell(new ExchangeEvent.BankEntryBooked(
                1, Currency.EUR, first.amountMicros(), 0, first.bookingDay(), first.reference()));
        assertThat(matches(CamtReader.read(STATEMENT).getFirst())).startsWith("BOOKED 1 2500.00", "DEPOSIT 2 300.00");
    }

    /** 2,500.00 that the bank's XML has shown come again in its table, where they have another reference; the second 2,500.00 are new. */
    @Test
    void aDayThatComesAgainAsAnotherKindOfFileIsNotBookedTwice() throws IOException {
        BankEntry first = CamtReader.read(STATEMENT).getFirst().entries().getFirst();
        tell(new ExchangeEvent.BankEntryBooked(
                1, Currency.EUR, first.amountMicros(), 0, first.bookingDay(), first.reference()));
        String row = "\n2026-11-02,2500.00,EUR,%d.00,RF46CALX00001";
        Path file = write(
                "Date,Amount,Currency,Balance,Text" + row.formatted(3500) + row.formatted(6000),
                StandardCharsets.UTF_8);
        BankStatement table = StatementTable.read(file, "", null, null, null).getFirst();
        assertThat(matches(table)).containsExactly("UNMATCHED 0 2500.00", "DEPOSIT 1 2500.00");
        assertThat(Reconciliation.of(table, venue, false).getFirst().reason())
                .contains("as much is booked for account 1 on this date");
        assertThat(Reconciliation.of(table, venue, true))
                .allSatisfy(match -> assertThat(match.kind()).isEqualTo(Reconciliation.Kind.DEPOSIT));
    }

    /** As version 2 writes it, with a prefix, and as files are saved. */
    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16", "ISO-8859-1"})
    void otherVersionsAndEncodingsSayTheSame(String encoding) throws IOException {
        String text = Files.readString(STATEMENT)
                .replace("camt.053.001.08", "camt.053.001.02")
                .replaceAll("<Sts><Cd>(\\w+)</Cd></Sts>", "<Sts>$1</Sts>")
                .replace("encoding=\"UTF-8\"", "encoding=\"" + encoding + "\"")
                .replaceAll("<(/?)(\\w)", "<$1ns:$2")
                .replace("xmlns=", "xmlns:ns=")
                .replace("Quarzwerk", "Quärzwerk");
        BankStatement statement =
                CamtReader.read(write(text, Charset.forName(encoding))).getFirst();
        assertThat(matches(statement))
                .isEqualTo(matches(CamtReader.read(STATEMENT).getFirst()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2948.50 | 2948.51 | does not add up: opening balance 1000.00 and entries of 1948.50 come to 2948.50,"
                        + " but its closing balance is 2948.51",
                "BkToCstmrStmt> | BkToCstmrDbtCdtNtfctn> | line 4: begins with BkToCstmrDbtCdtNtfctn; a bank statement"
                        + " is camt.053",
                "<Document | <!DOCTYPE D SYSTEM \"file:///etc/hostname\"><Document | line 3: has a document type",
                "1.50</Amt> | 1,50</Amt> | line 31: '1,50' is no amount",
                "</Document> | ' ' | is no whole XML",
                "\"EUR\">1.50 | \"CHF\">1.50 | line 31: the amount is in CHF, the statement in EUR",
            })
    void whatIsWrongIsToldWithItsPlace(String right, String wrong, String message) throws IOException {
        Path file = write(Files.readString(STATEMENT).replace(right, wrong), StandardCharsets.UTF_8);
        assertThatThrownBy(() -> CamtReader.read(file))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith(file.toString())
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Date,Amount,Currency,Balance,Text;2026-11-02,2500.00,EUR,3500.00,RF46CALX00001;2026-11-02,-1250.00,EUR,2250.00,to"
                        + " DE75 5121 0800 1245 1261 99",
                "Buchungstag\tBetrag\tWährung\tSaldo\tVerwendungszweck;02.11.2026\t-1.250,00\tEUR\t2.250,00\tan"
                        + " DE75512108001245126199;02.11.2026\t2.500,00\tEUR\t3.500,00\tRF46 CALX 00001",
                "记账日期,货币,交易金额,联机余额,摘要,备注;2026-11-02,欧元,2500.00,3500.00,RF46CALX00001;"
                        + "2026-11-02,欧元,-1250.00,2250.00,RF12CALXW000000001;合计,,1250.00",
                "Date,Description,Billing amount,Billing currency,Balance;2026-11-02,RF46CALX00001,2500.00,EUR,3500.00;"
                        + "2026-11-02,RF12CALXW000000001,-1250.00,EUR,2250.00",
                "交易日期,收入,支出,币种,余额,摘要;2026-11-02,2500.00,,EUR,3500.00,RF46CALX00001;2026-11-02,,1250.00,EUR,2250.00,RF12CALXW000000001",
            })
    void tablesOfBanksSayTheSame(String text) throws IOException {
        Path file = write(text.replace(';', '\n'), StandardCharsets.UTF_8);
        BankStatement statement =
                StatementTable.read(file, "", null, null, null).getFirst();
        assertThat(matches(statement)).containsExactly("DEPOSIT 1 2500.00", "WITHDRAWAL 1 -1250.00");
        assertThat(statement.openingMicros()).isEqualTo(1_000 * EUR);
    }

    @Test
    void aTableThatDoesNotAddUpIsRefusedWithItsLine() throws IOException {
        Path file = write(
                "Date,Amount,Currency,Balance\n2026-11-02,10,EUR,110\n2026-11-02,5,EUR,116\n2026-11-03,5,EUR,121\n",
                StandardCharsets.UTF_8);
        assertThatThrownBy(() -> StatementTable.read(file, "", null, null, null))
                .hasMessageContaining("line")
                .hasMessageContaining("does not add up");
    }

    /** Damaged files are refused or read, and nothing else. */
    @Test
    void noDamageBreaksTheReader() throws IOException {
        long seed = Seeds.get();
        Random random = new Random(seed);
        byte[] whole = Files.readAllBytes(STATEMENT);
        for (int i = 0; i < 300; i++) {
            byte[] damaged = whole.clone();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            Path file = Files.write(folder.resolve("damaged.xml"), damaged);
            assertThatCode(() -> {
                        try {
                            CamtReader.read(file);
                        } catch (UserError e) {
                            assertThat(e).hasMessageStartingWith(file.toString());
                        }
                    })
                    .as("seed %d, file %d", seed, i)
                    .doesNotThrowAnyException();
        }
    }

    private Path write(String text, Charset encoding) throws IOException {
        return Files.writeString(folder.resolve("statement"), text, encoding);
    }

    @Test
    void aReferenceFromAnotherRestoreDoesNotReachTheAccountWithItsNumber() throws IOException {
        // 1,000 seconds after the start of 2020.
        tell(new ExchangeEvent.GapRecorded(1, GapKind.RESTORE, 0, 1, 1_577_837_800_000_000_000L, 9, 7));
        tell(new ExchangeEvent.AccountOpened(10, "new"));
        String own = venue.venue().depositReference(10);
        Path file = Files.writeString(
                folder.resolve("restored.xml"), Files.readString(STATEMENT).replace("rf46 calx 0000 1", own));

        assertThat(own).hasSize(25).endsWith("CALXG0000010000000010");
        assertThat(venue.venue().depositReference(1)).isEqualTo("RF46CALX00001");
        assertThat(matches(CamtReader.read(file).getFirst())).startsWith("DEPOSIT 10 2500.00");
        Files.writeString(file, Files.readString(file).replace(own, PaymentReference.ofDeposit(10, 999)));
        assertThat(matches(CamtReader.read(file).getFirst())).startsWith("UNMATCHED 0 2500.00");
    }
}
