package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.golden.Played.play;

import java.util.List;
import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closing needs every obligation ended, and a stopped account gives nothing away. */
class AccountStatusTest {
    private static final String ACCOUNTS = """
            operator: account firm
            operator: account eve
            operator: sender firm participant for firm
            operator: sender eve participant for eve
            operator: sender ida participant for ida
            operator: sender rental service
            """;
    private static final String OPTION = """
            operator: option-into-future american CALL product B200 fixings 2027-03-01 2027-03-31 last-trading 2027-02-01 units 10 reference 0.50 call 2.50 on MAR
            operator: array CALL version 1 scan 0.30
            joe: sell 2 CALL at 0.50
            ida: buy 2 CALL at 0.50
            """;

    private static List<String> reasons(String scenario) {
        return play(ACCOUNTS + scenario).reasons();
    }

    @ParameterizedTest
    @ValueSource(strings = {"house", "individual", "gross-omnibus"})
    void aMemberIsClosedAfterItsAccounts(String segregation) {
        assertThat(reasons("operator: assign eve firm " + segregation + " 0\n" + """
                ---
                operator: close firm
                operator: close eve
                operator: close firm
                operator: assign ida firm individual 0
                """))
                .containsExactly("ACCOUNT_NOT_EMPTY", "NONE", "NONE", "ACCOUNT_FROZEN");
    }

    @Test
    void banksMoveWholeCentsAndClosingBooksTheRestInEachCurrency() {
        String story = ACCOUNTS + """
                operator: deposit eve 0.016314 USD
                operator: deposit eve 0.009999 EUR
                ---
                operator: close eve
                operator: withdraw eve 0.01 USD
                operator: close eve
                ida: request-withdrawal 1.005 USD to bank
                ida: request-withdrawal 0.005 USD to bank
                """;
        Played played = play(story);

        assertThat(played.reasons()).containsExactly("ACCOUNT_NOT_EMPTY", "NONE", "NONE", "NONE", "INVALID_PARAMETER");
        assertThat(played.fields("posted", "kind")).containsExactly("WITHDRAWAL", "ROUNDING", "ROUNDING", "WITHDRAWAL");
        assertThat(played.fields("posted", "amount")).last().isEqualTo("1.00");
        assertThat(play(ProtocolVersion.THIN_VENUE, story).reasons())
                .containsExactly("ACCOUNT_NOT_EMPTY", "NONE", "ACCOUNT_NOT_EMPTY", "NONE", "NONE");
    }

    @Test
    void orAfterTheyArePorted() {
        assertThat(reasons("""
                operator: assign eve firm individual 0
                operator: assign eve kim individual 0
                ---
                operator: close firm
                """)).containsExactly("NONE");
    }

    @Test
    void aClientRepaysItsAdvanceFirst() {
        assertThat(reasons("""
                operator: assign eve ida individual 0
                ida: transfer ida eve 70 USD margin
                operator: withdraw eve 70 USD
                ---
                operator: close eve
                ida: transfer ida eve 70 USD other
                ida: transfer eve ida 70 USD settlement
                operator: close eve
                """)).containsExactly("ACCOUNT_NOT_EMPTY", "NONE", "NONE", "NONE");
    }

    @Test
    void anUnsettledGainKeepsAnAccountOpen() {
        assertThat(reasons("""
                operator: deposit eve 100 USD
                joe: sell 1 MAR at 3.00
                eve: buy 1 MAR at 3.00
                joe: buy 1 MAR at 3.10
                eve: sell 1 MAR at 3.10
                ---
                operator: withdraw eve 100 USD
                operator: close eve
                """)).containsExactly("NONE", "ACCOUNT_NOT_EMPTY");
    }

    @Test
    void aClosedAccountGetsNoPositionAndNoPayment() {
        assertThat(reasons("""
                operator: deposit eve 100 USD
                joe: sell 1 MAR at 3.00
                eve: buy 1 MAR at 3.00
                joe: buy 1 MAR at 3.00
                eve: sell 1 MAR at 3.00
                operator: withdraw eve 100 USD
                ida: allow rental 10 USD
                rental: hold ida 10 USD
                ---
                operator: close eve
                operator: bust 1 1 MAR at 3.00 from joe fee 0 to eve fee 0 on 2027-02-01 time 2026-11-02T09:00:00Z
                rental: pay ida 10 USD to eve
                eve: backstop B200 5 discount 100
                """)).containsExactly("NONE", "ACCOUNT_FROZEN", "ACCOUNT_FROZEN", "ACCOUNT_FROZEN");
    }

    @Test
    void aMemberThatVersion11ClosedCanPayItsGuarantee() {
        Played played = play(ProtocolVersion.OPEN_VENUE, ACCOUNTS + """
                operator: assign eve firm individual 0
                operator: close firm
                operator: deposit eve 400 USD
                joe: sell 100 MAR at 3.00
                eve: buy 100 MAR at 3.00
                operator: mark MAR 2.00
                operator: tear-up eve MAR
                operator: close-default eve USD
                ---
                operator: deposit firm 600 USD
                operator: protocol 12
                operator: deposit firm 600 USD
                operator: deposit firm 1 USD
                """);

        assertThat(played.reasons()).containsExactly("ACCOUNT_FROZEN", "NONE", "NONE", "ACCOUNT_FROZEN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ida: give-up CALL 1 kim",
                "ida: exercise CALL 1",
                "ida: instruct-exercise CALL 0",
                "ida: bid-for-portfolio 1 100",
                "operator: withdrawal ida 1 paid",
                "eve: request-withdrawal 1 USD to bank",
                "operator: assign eve kim house 0"
            })
    void aStoppedAccountIsRejectedForItsStatus(String attempt) {
        assertThat(reasons(OPTION + """
                operator: assign eve ida house 0
                operator: deposit eve 10 USD
                ida: request-withdrawal 10 USD to bank
                ---
                operator: freeze ida
                ATTEMPT
                operator: restrict ida
                ATTEMPT
                """.replace("ATTEMPT", attempt)))
                .containsExactly("NONE", "ACCOUNT_FROZEN", "NONE", "ACCOUNT_FROZEN");
    }

    @Test
    void aFrozenAccountDoesNotAbandonAnOptionInTheMoney() {
        Played played = play(ACCOUNTS + OPTION + """
                ida: instruct-exercise CALL 0
                operator: freeze ida
                operator: phase GPUS 2027-02-01 closed
                operator: settle MAR 2027-02-01
                ---
                operator: expire CALL 2027-02-01
                """);

        assertThat(played.fields("positionMoved", "account", "instrument", "change"))
                .contains("ida MAR 2");
    }

    @Test
    void bankEntriesFollowTheVenuesClock() {
        assertThat(reasons("""
                operator: clock venue 2028-01-31T10:00:00Z log 2026-11-02T09:00:00Z rate 1 per 1
                ---
                operator: book-deposit eve 5 USD entry A on 2028-02-01
                operator: book-deposit eve 5 USD entry B on 2028-02-02
                """)).containsExactly("NONE", "ENTRY_IN_FUTURE");
    }
}
