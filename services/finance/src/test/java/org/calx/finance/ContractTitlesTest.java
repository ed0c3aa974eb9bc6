package org.calx.finance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.finance.Venue.BORROWER;
import static org.calx.finance.Venue.CUSTOMER;
import static org.calx.finance.Venue.INVESTOR;
import static org.calx.finance.Venue.LENDER;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.calx.finance.api.Lending.LoanState;
import org.calx.grid.cli.PledgeCommands;
import org.calx.grid.cli.Terminal;
import org.calx.grid.protocol.Health.NodeState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The borrower provides one of its two nodes for 24 months at 2.50, and deposits 30 % of 350,880. It offers the titles to both
 * as security for 120,000. The term has 140,352 GPU-hours.
 */
class ContractTitlesTest extends VenueTestBase {
    private static final double DEPOSIT = 105_264;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @BeforeEach
    void sign() {
        venue.enrol(2);
        venue.allowGrid(BORROWER);
        String terms = "{'model': 'H100', 'gpus': 8, 'months': 24, 'start_s': " + (venue.nowS + 1_800) + "}";
        venue.grid(CUSTOMER, "post_tender", "{'request_id': 'a', 'terms': " + terms + "}");
        venue.grid(BORROWER, "answer_tender", "{'tender_id': 1, 'price': 2.50}");
        venue.grid(CUSTOMER, "accept_answer", "{'tender_id': 1, 'answer_id': 1}");
        venue.work();
    }

    private PledgeCommands commands(int account) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new PledgeCommands(
                (method, params) -> method.startsWith("private/grid.")
                        ? venue.grid(account, method.substring(method.indexOf('.') + 1), params.toString())
                        : venue.call(account, method.substring(method.indexOf('.') + 1), params),
                new Terminal(out, out, InputStream.nullInputStream(), false, true));
    }

    private void offer() {
        commands(BORROWER).offer(1, "H100", 16, BigDecimal.valueOf(120_000));
    }

    private JsonNode contract() {
        venue.minute();
        venue.minute();
        return venue.grid(CUSTOMER, "get_contract", "{'contract_id': 1}");
    }

    /** Both nodes fail, since one would replace the other. Ten days bring the default, and settle its last hours. */
    private void stopDelivering() {
        venue.cluster.set("n1", NodeState.FAILED);
        venue.cluster.set("n2", NodeState.FAILED);
        for (int halfDay = 0; halfDay < 20; halfDay++) {
            venue.cluster.tick();
            venue.pass(Duration.ofHours(12));
        }
    }

    @Test
    void acceptedTitlesReplaceTheCashOfACallButNotTheDeposit() {
        offer();
        venue.mark(350);
        assertThat(contract().at("/provider_security/titles").decimalValue()).isZero();
        assertThatThrownBy(() -> commands(LENDER).accept(1)).hasMessageContaining("no pledge 1");
        assertThatThrownBy(() -> commands(BORROWER).accept(1)).hasMessageContaining("you have no");
        assertThatThrownBy(() -> venue.act(CUSTOMER, "fund_loan", "'id': 1")).hasMessageContaining("accept_titles");
        commands(CUSTOMER).accept(1);

        assertThat(printed.toString(StandardCharsets.UTF_8)).containsPattern("1 +1 +active +16 +H100 \\(simulated\\)");
        assertThat(contract().at("/provider_security/held").asDouble())
                .isCloseTo(DEPOSIT + 140_352 - 120_000, within(10.0));
        assertThatThrownBy(() -> commands(BORROWER).cancel(1)).hasMessageContaining("secure contract 1");
        assertThatThrownBy(() -> venue.act(BORROWER, "prepay", "'id': 1")).hasMessageContaining("secure contract 1");
        venue.cluster.set("n2", NodeState.FAILED);
        venue.cluster.tick();
        contract();
        assertThat(contract().at("/provider_security/titles").decimalValue()).isEqualByComparingTo("60000");
        venue.mark(250);
        assertThat(contract().at("/provider_security/held").asDouble()).isCloseTo(DEPOSIT, within(0.01));
    }

    @Test
    void anOfferRegistersTitlesToNewNodes() {
        venue.cluster.replace("n3", List.of("new-0", "new-1"));
        venue.cluster.tick();
        commands(BORROWER).offer(1, "H100", 18, BigDecimal.valueOf(120_000));

        assertThat(venue.loan(1).gpus()).isEqualTo(18);
    }

    @Test
    void aDefaultersTitlesAreAuctionedForWhatItsCashDoesNotPay() {
        offer();
        commands(CUSTOMER).accept(1);
        contract();
        venue.mark(350);
        contract();
        venue.drain(BORROWER, 0);
        stopDelivering();
        assertThat(contract().get("claimed").decimalValue()).isZero();
        assertThat(venue.loan(1).state()).isEqualTo(LoanState.DEFAULTED);
        venue.finance.restart();
        venue.minute();
        venue.act(INVESTOR, "bid", "'id': 1, 'amount': 125000");
        venue.pass(Duration.ofDays(8));
        contract();

        assertThat(venue.loan(1).state()).isEqualTo(LoanState.FORECLOSED);
        assertThat(venue.gain(CUSTOMER).doubleValue()).isCloseTo(140_352, within(0.01));
        assertThat(venue.cash(BORROWER).doubleValue())
                .as("its held cash and the bid, less the damages")
                .isCloseTo(DEPOSIT + 140_352 - 120_000 + 125_000 - 140_352, within(10.0));
    }

    @Test
    void titlesThatOweNothingAreFreeAgain() {
        offer();
        commands(BORROWER).cancel(1);
        offer();
        commands(CUSTOMER).accept(2);
        stopDelivering();

        assertThat(contract().get("defaulter").asString()).isEqualTo("provider");
        assertThat(venue.loan(2).state()).isEqualTo(LoanState.CANCELLED);
        assertThatThrownBy(this::offer).hasMessageContaining("active contract");
    }
}
