package org.calx.gateway.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.calx.gateway.contract.InstrumentTypes.ByCurrencyAndKind;
import org.calx.gateway.contract.InstrumentTypes.ByInstrument;
import org.calx.service.method.Field;

/** Block trades and requests for quotes. */
final class BlockTypes {
    private BlockTypes() {}

    record BlockLeg(
            @JsonUnwrapped ByInstrument byInstrument,

            @Field(
                    value = "The maker's side, in both parties' requests.",
                    values = {"buy", "sell"})
            String direction,

            @Field(value = "Price.", unit = Units.PRICE) BigDecimal price,
            @Field(value = "Size.", unit = Units.LOTS) long amount) {}

    record BlockProposal(
            @Field(value = "The trade.", min = 1, max = 1) List<BlockLeg> trades,

            @Field(
                    value = "The caller's role. It does not affect fees.",
                    values = {"maker", "taker"})
            String role,

            @Field(value = "A code that both parties have agreed on.", min = 1, max = 16)
            String nonce,

            @Field(value = "Whether it is an exchange for physical.", byDefault = "false")
            boolean exchangeForPhysical,

            @Field(value = "Makes a swap over this many months, starting with the instrument's.", min = 1)
            Optional<Integer> swapMonths) {}

    record BlockConfirmation(
            @JsonUnwrapped BlockProposal blockProposal,

            @Field(
                    "From the other party's `private/verify_block_trade`, or `house` to trade a capped hedge with the house maker.")
            String counterpartySignature) {}

    record BlockSignature(
            @Field("Identifies a proposed block trade.") String signature) {}

    record BlockSide(
            @Field("Instrument.") String instrumentName,

            @Field(
                    value = "The account's side.",
                    values = {"buy", "sell"})
            String direction,

            @Field(value = "Price.", unit = Units.PRICE) BigDecimal price,
            @Field(value = "Size.", unit = Units.LOTS) long amount,

            @Field("Whether it is an exchange for physical.")
            boolean exchangeForPhysical,

            @Field("Months of a swap.") Optional<Integer> swapMonths) {}

    record PendingBlock(
            @JsonUnwrapped BlockSignature blockSignature,

            @Field(value = "When the proposal lapses.", unit = Units.TIMESTAMP)
            long expiresTimestamp,

            @Field("The proposed trade.") List<BlockSide> trades) {}

    record BlockFill(
            @JsonUnwrapped BlockSide blockSide,
            @Field("The trade's id.") String tradeId,
            @Field("The block's id.") String blockTradeId,

            @Field(value = "The account's fee.", unit = Units.MONEY)
            BigDecimal fee,

            @Field(value = "When it was cleared.", unit = Units.TIMESTAMP)
            long timestamp) {}

    record BlockTrade(
            @Field("The block's id.") String id,
            @JsonUnwrapped BlockSignature blockSignature,

            @Field(value = "When it was cleared.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field("Its trade; for a swap, one for each month.")
            List<BlockFill> trades) {}

    record PublicBlockLeg(
            @Field("Instrument.") String instrumentName,
            @Field(value = "Price.", unit = Units.PRICE) BigDecimal price,
            @Field(value = "Size.", unit = Units.LOTS) long amount) {}

    record PublicBlockTrade(
            @Field("The block's id.") String id,

            @Field(value = "When it was cleared.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field("`block`, `exchange_for_physical` or `swap`.")
            String kind,

            @Field("Its trades.") List<PublicBlockLeg> trades) {}

    record ByBlock(@Field("The block's id.") String id) {}

    record BlockQuery(
            @JsonUnwrapped ByCurrencyAndKind byCurrencyAndKind,

            @Field(value = "Maximum number of blocks.", byDefault = "20", min = 1, max = 100)
            int count) {}

    record NewQuoteRequest(
            @JsonUnwrapped ByInstrument byInstrument,

            @Field(value = "Size of interest.", unit = Units.LOTS)
            Optional<Long> amount,

            @Field(
                    value = "Side of interest; leave it out for both.",
                    values = {"buy", "sell"})
            Optional<String> side,

            @Field(
                    value = "How long the request stays open.",
                    unit = Units.MILLISECONDS,
                    byDefault = "60000",
                    min = 1_000,
                    max = 3_600_000)
            long timeout,

            @Field(value = "Hide the account's name.", byDefault = "true")
            boolean anonymous) {}

    record QuoteRequestReceipt(
            @Field("The request's id.") String requestId,

            @Field(value = "When it lapses.", unit = Units.TIMESTAMP)
            long expiresTimestamp) {}

    record QuoteRequestQuery(
            @Field("Only this instrument; `currency` and `kind` are then ignored.")
            Optional<String> instrumentName,

            @JsonUnwrapped ByCurrencyAndKind byCurrencyAndKind) {}

    record QuoteRequest(
            @JsonUnwrapped QuoteRequestReceipt quoteRequestReceipt,
            @Field("Instrument.") String instrumentName,

            @Field(value = "When it was made.", unit = Units.TIMESTAMP)
            long timestamp,

            @Field(value = "Size of interest.", unit = Units.LOTS)
            Optional<Long> amount,

            @Field(
                    value = "Side of interest.",
                    values = {"buy", "sell"})
            Optional<String> side,

            @Field("The account's name, unless anonymous.") Optional<String> requester) {}
}
