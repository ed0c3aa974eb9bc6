package org.calx.core.trading;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.QuoteRequest;
import org.calx.model.RejectReason;

/** What accounts ask the others for: told to everybody, remembered until its time is over, and answered by orders in the book. */
public final class QuoteRequests {
    /** Requests of one account that may stand at a time. */
    static final int MAX_OF_ACCOUNT = 8;

    private static final int MAX_REQUESTS = 1_024;

    private final Instruments instruments;
    private final Accounts accounts;
    private final ExchangeEvents events;
    private final KillSwitches killSwitches;
    private final OrderChecks checks;
    private final OrderRates rates;
    private final LongSupplier logNowNs;
    private final ArrayDeque<Standing> standing = new ArrayDeque<>();
    private long lastId;

    private record Standing(long requestId, int accountId, QuoteRequest request, long untilNs) {
        void tell(ExchangeEvents events) {
            events.quoteRequested(
                    requestId,
                    accountId,
                    request.anonymous(),
                    request.instrumentId(),
                    request.sides(),
                    request.quantityLots(),
                    untilNs);
        }
    }

    QuoteRequests(
            TradingTables tables,
            KillSwitches killSwitches,
            OrderChecks checks,
            OrderRates rates,
            LongSupplier logNowNs) {
        this.killSwitches = killSwitches;
        this.checks = checks;
        this.rates = rates;
        this.logNowNs = logNowNs;
        instruments = tables.instruments();
        accounts = tables.accounts();
        events = tables.events();
    }

    /** The number of the last request. */
    public long lastId() {
        return lastId;
    }

    /** Asks everybody. It counts for the account's rate of orders. */
    public RejectReason ask(int accountId, QuoteRequest request) {
        long nowNs = logNowNs.getAsLong();
        standing.removeIf(other -> other.untilNs() <= nowNs);
        RejectReason reason = check(accountId, request);
        if (reason == RejectReason.NONE) {
            reason = rates.take(accountId, nowNs);
        }
        if (reason == RejectReason.NONE) {
            Standing asked = new Standing(++lastId, accountId, request, nowNs + request.durationNs());
            standing.add(asked);
            asked.tell(events);
        }
        return reason;
    }

    private RejectReason check(int accountId, QuoteRequest request) {
        if (!request.isPossible()) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!instruments.exists(request.instrumentId())) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (killSwitches.isPulled(accountId)) {
            return killSwitches.check(accountId, false);
        }
        RejectReason reason = checks.checkTrading(request.instrumentId());
        long own = standing.stream()
                .filter(other -> other.accountId() == accountId)
                .count();
        boolean isFull = own >= MAX_OF_ACCOUNT || standing.size() >= MAX_REQUESTS;
        return reason == RejectReason.NONE && isFull ? RejectReason.TOO_MANY_REQUESTS : reason;
    }

    /** Tells an account's requests that still stand. @return how many rows */
    public int tellOf(int accountId) {
        if (standing.isEmpty()) {
            return 0;
        }
        int told = 0;
        for (Standing request : standing) {
            if (request.accountId() == accountId && request.untilNs() > logNowNs.getAsLong()) {
                request.tell(events);
                told++;
            }
        }
        return told;
    }

    /** Drops the requests in an instrument that is removed. */
    void removeInstrument(int instrumentId) {
        standing.removeIf(row -> row.request().instrumentId() == instrumentId);
    }

    /** Writes all. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("quoteRequests");
        writer.writeLong(lastId);
        writer.writeInt(standing.size());
        for (Standing row : standing) {
            writer.writeLong(row.requestId());
            writer.writeInt(row.accountId());
            writer.writeInt(row.request().instrumentId());
            writer.writeInt(row.request().sides());
            writer.writeLong(row.request().quantityLots());
            writer.writeLong(row.request().durationNs());
            writer.writeInt(row.request().anonymous() ? 1 : 0);
            writer.writeLong(row.untilNs());
        }
    }

    /** Reads them; there are none yet. */
    public void readFrom(SnapshotReader reader) {
        reader.section("quoteRequests");
        lastId = reader.readLong();
        int count = reader.readInt();
        for (int i = 0; i < count; i++) {
            long requestId = reader.readLong();
            int accountId = reader.readInt();
            QuoteRequest request = new QuoteRequest(
                    reader.readInt(), reader.readInt(), reader.readLong(), reader.readLong(), reader.readInt() != 0);
            standing.add(new Standing(requestId, accountId, request, reader.readLong()));
        }
    }

    /** Gives later requests higher numbers than this one, after a loss of history. */
    public void skipIdsThrough(long id) {
        lastId = Math.max(lastId, id);
    }
}
