package org.calx.fix.business;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.Currency;
import org.calx.model.Side;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.SettlementView;
import org.calx.view.SideView;
import org.calx.view.margin.Withdrawable;

/** RequestForPositions and CollateralInquiry. Both give snapshots. */
final class AccountQueries {
    private final Desk desk;

    AccountQueries(Desk desk) {
        this.desk = desk;
    }

    private static void requireSnapshot(Fields body) {
        if (!"0".equals(body.text(Tag.SUBSCRIPTION_REQUEST_TYPE, "0"))) {
            throw new Rejection("NOT_IMPLEMENTED", "SubscriptionRequestType (263) must be 0");
        }
    }

    void positions(Request request) {
        Fields body = request.body();
        requireSnapshot(body);
        if (body.whole(Tag.POS_REQ_TYPE) != 0) {
            throw new Rejection("NOT_IMPLEMENTED", "PosReqType (724) must be 0");
        }
        InstrumentView wanted = body.has(Tag.SYMBOL) ? desk.instrument(body) : null;
        AccountView account = desk.account(request);
        List<PositionView> held = account.positions().stream()
                .filter(position -> position.lots() != 0 || SideView.areHeld(account, position.instrument()))
                .filter(position -> wanted == null || position.instrument() == wanted)
                .toList();
        request.send(header(request, "AO", request.reportId(), held.size()).set(Tag.POS_REQ_STATUS, 0));
        for (int i = 0; i < held.size(); i++) {
            Reply report = header(request, "AP", request.reportId() + "-" + (i + 1), held.size());
            request.send(position(report, account, held.get(i)));
        }
    }

    private static Reply header(Request request, String type, String reportId, int total) {
        return request.reply(type)
                .set(Tag.ACCOUNT_TYPE, 1)
                .echo(request.body(), Tag.POS_REQ_ID, Tag.POS_REQ_TYPE, Tag.ACCOUNT_TYPE)
                .set(Tag.POS_MAINT_RPT_ID, reportId)
                .set(Tag.ACCOUNT, request.accountId())
                .set(Tag.TOTAL_NUM_POS_REPORTS, total)
                .set(Tag.POS_REQ_RESULT, total == 0 ? 2 : 0);
    }

    private static Reply position(Reply report, AccountView account, PositionView position) {
        InstrumentView instrument = position.instrument();
        Iterator<SettlementView> settlements = instrument.settlementsNewestFirst();
        long priorMicros = instrument.spec.referencePriceMicros();
        for (int age = 0; age < 2 && settlements.hasNext(); age++) {
            long priceMicros = settlements.next().priceMicros();
            priorMicros = age == 1 ? priceMicros : priorMicros;
        }
        report.set(Tag.SYMBOL, instrument.spec.symbol())
                .set(Tag.CURRENCY, instrument.product.spec.currency().name())
                .date(Tag.CLEARING_BUSINESS_DATE, instrument.product.market.businessDay())
                .micros(Tag.SETTL_PRICE, instrument.lastSettlementMicros())
                .set(Tag.SETTL_PRICE_TYPE, instrument.isSettled() ? 1 : 2)
                .micros(Tag.PRIOR_SETTL_PRICE, priorMicros);
        report.add(Tag.NO_POSITIONS)
                .set(Tag.POS_TYPE, "FIN")
                .set(Tag.LONG_QTY, lots(account, position, Side.BUY))
                .set(Tag.SHORT_QTY, lots(account, position, Side.SELL));
        report.add(Tag.NO_POS_AMT).set(Tag.POS_AMT_TYPE, "IMTM").micros(Tag.POS_AMT, position.floatingMicros());
        return report;
    }

    private static long lots(AccountView account, PositionView position, Side side) {
        return SideView.areKeptBy(account)
                ? SideView.of(account, position.instrument(), side).lots()
                : Math.max(0, side.sign() * position.lots());
    }

    void collateral(Request request) {
        Fields body = request.body();
        requireSnapshot(body);
        AccountView account = desk.account(request);
        List<Currency> currencies = Arrays.stream(Currency.values())
                .filter(currency -> account.has(currency)
                        && body.text(Tag.CURRENCY, currency.name()).equals(currency.name()))
                .toList();
        if (currencies.isEmpty()) {
            request.send(request.reply("BG")
                    .set(Tag.COLL_INQUIRY_ID, body.text(Tag.COLL_INQUIRY_ID, request.reportId()))
                    .set(Tag.COLL_INQUIRY_STATUS, 2)
                    .set(Tag.TOT_NUM_REPORTS, 0));
        }
        for (Currency currency : currencies) {
            request.send(request.reply("BA")
                    .echo(body, Tag.COLL_INQUIRY_ID)
                    .set(Tag.COLL_RPT_ID, request.reportId() + "-" + currency)
                    .set(Tag.COLL_STATUS, 3)
                    .set(Tag.TOT_NUM_REPORTS, currencies.size())
                    .set(Tag.LAST_RPT_REQUESTED, currency == currencies.getLast())
                    .set(Tag.ACCOUNT, account.accountId)
                    .set(Tag.CURRENCY, currency.name())
                    .micros(Tag.CASH_OUTSTANDING, account.balanceMicros(currency))
                    .micros(Tag.TOTAL_NET_VALUE, account.coverMicros(currency))
                    .micros(Tag.MARGIN_EXCESS, excessMicros(account, currency)));
        }
    }

    /** As {@code available_funds}: the cover beyond the initial margin. */
    private static long excessMicros(AccountView account, Currency currency) {
        return account.coverMicros(currency) - Withdrawable.requiredMicros(account, currency);
    }
}
