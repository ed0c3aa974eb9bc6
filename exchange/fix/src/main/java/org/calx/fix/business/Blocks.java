package org.calx.fix.business;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.view.InstrumentView;

/** TradeCaptureReport from a client: one side submits a block trade, and the other accepts it with the same terms. */
final class Blocks implements Handler {
    private final Desk desk;
    private final TradeReports reports;

    Blocks(Desk desk, TradeReports reports) {
        this.desk = desk;
        this.reports = reports;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Fields body = request.body();
        int accountId = request.accountId();
        if (body.whole(Tag.TRADE_REPORT_TRANS_TYPE, 0) != 0 && body.whole(Tag.TRADE_REPORT_TYPE, 0) != 6) {
            throw new Rejection(
                    "NOT_IMPLEMENTED",
                    "TradeReportTransType (487) must be 0; TradeReportType (856) 6 withdraws a report");
        }
        reports.addRecipient(request.session());
        if (body.whole(Tag.TRADE_REPORT_TYPE, 0) == 6) {
            long blockId = body.whole(Tag.SECONDARY_TRADE_REPORT_ID);
            return commands -> commands.withdrawBlock(accountId, blockId);
        }
        BlockTerms terms = terms(request);
        String secret = body.text(Tag.TRADE_LINK_ID);
        if (!ShortText.fits(secret)) {
            throw Rejection.invalid(
                    Tag.TRADE_LINK_ID, "must be at most " + ShortText.MAX_LENGTH + " printable ASCII characters");
        }
        return switch (body.text(Tag.TRADE_REPORT_TYPE, "0")) {
            case "0" ->
                commands -> commands.proposeBlock(accountId, terms, ShortText.high(secret), ShortText.low(secret));
            case "2" -> {
                long blockId = body.whole(Tag.SECONDARY_TRADE_REPORT_ID);
                yield commands ->
                        commands.confirmBlock(accountId, blockId, terms, ShortText.high(secret), ShortText.low(secret));
            }
            default -> throw new Rejection("NOT_IMPLEMENTED", "TradeReportType (856) must be 0, 2 or 6");
        };
    }

    private BlockTerms terms(Request request) {
        Fields body = request.body();
        List<Fields> sides = body.group(Tag.NO_SIDES);
        if (sides.size() != 1) {
            throw Rejection.invalid(Tag.NO_SIDES, "must be 1: each party reports its own side");
        }
        Desk.checkAccount(request, sides.getFirst());
        InstrumentView instrument = desk.instrument(body);
        BlockKind kind = Arrays.stream(BlockKind.values())
                .filter(each -> TradeReports.trdType(each) == body.whole(Tag.TRD_TYPE, 1))
                .findFirst()
                .orElseThrow(() -> Rejection.invalid(Tag.TRD_TYPE, "must be 1 (block), 2 (EFP) or 12 (swap)"));
        int months = Math.clamp(body.whole(Tag.SWAP_MONTHS, 1), 0, BlockTerms.MAX_MONTHS + 1);
        BlockTerms terms = new BlockTerms(
                instrument.spec.instrumentId(),
                kind,
                sides.getFirst().side(Tag.SIDE),
                body.ticks(Tag.LAST_PX, instrument),
                body.whole(Tag.LAST_QTY),
                months);
        if (!terms.hasPossibleMonths()) {
            throw Rejection.invalid(
                    Tag.SWAP_MONTHS, "must be from 1 to " + BlockTerms.MAX_MONTHS + ", and needs TrdType 12");
        }
        return terms;
    }

    @Override
    public void complete(Request request, Execution execution) {
        Reply ack = ack(request).set(Tag.TRD_RPT_STATUS, 0);
        long reference = execution.result().reference();
        switch (request.body().text(Tag.TRADE_REPORT_TYPE, "0")) {
            case "0" -> ack.set(Tag.EXEC_TYPE, '0').set(Tag.SECONDARY_TRADE_REPORT_ID, reference);
            case "2" -> ack.set(Tag.EXEC_TYPE, 'F').set(Tag.TRD_MATCH_ID, reference);
            default -> ack.set(Tag.EXEC_TYPE, '4');
        }
        request.send(ack);
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        request.send(ack(request)
                .set(Tag.EXEC_TYPE, '8')
                .set(Tag.TRD_RPT_STATUS, 1)
                .set(Tag.TRADE_REPORT_REJECT_REASON, rejection.is(RejectReason.UNKNOWN_INSTRUMENT) ? 2 : Codes.OTHER)
                .set(Tag.TEXT, rejection.getMessage()));
    }

    private static Reply ack(Request request) {
        return request.reply("AR")
                .echo(
                        request.body(),
                        Tag.TRADE_REPORT_ID,
                        Tag.TRADE_REPORT_TYPE,
                        Tag.SECONDARY_TRADE_REPORT_ID,
                        Tag.SYMBOL);
    }
}
