package org.calx.acceptance.simulator.venue.market.finance;

import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.share;
import static org.calx.acceptance.simulator.venue.market.finance.Arithmetic.total;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.calx.view.AccountView;
import org.calx.view.PositionView;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives each investor the result of the futures for its own orders, by "Who pays for trading" in {@code docs/finance/funds.md}. A stake
 * has a value, which the fund will owe, and the {@code open} sizes that are still to be traded for it.
 */
record FundStakes(Commit commit, Doc fund) {
    static final String VALUE = "value_micros";

    List<Long> accountIds() {
        return fund.keys("deals").stream().map(Long::valueOf).sorted().toList();
    }

    Doc of(long accountId) {
        return fund.part("deals/" + accountId);
    }

    private List<Doc> all() {
        return fund.list("deals");
    }

    long valueMicros() {
        return all().stream().mapToLong(stake -> stake.get(VALUE)).sum();
    }

    /** Returns the account's equity at the index values of the last NAV, less its fixed debts. */
    long assetsMicros() {
        AccountView account = commit.log.account(fund.owner());
        long micros = account.balanceMicros(commit.log.currency())
                - total(fund.byAccount("owed"))
                - fund.get("fee_owed_micros");
        for (PositionView position : account.positions()) {
            micros += position.units() * lastPrice(position.instrument().spec.symbol()) - position.openValueMicros();
        }
        // After a loss of data, the ledger may be ahead of the journal, and a payment for units may be rejected.
        long aheadMicros = commit.sql()
                .number(
                        "SELECT SUM(micros * ((to_account = ?) - (account = ?))) FROM calx_deal_balance WHERE deal = ? AND tag = ''",
                        fund.owner(),
                        fund.owner(),
                        fund.id().toString());
        long rejectedMicros = commit.sql()
                .number(
                        "SELECT SUM(micros) FROM calx_payment WHERE to_account = ? AND purpose = 'CREATION' AND retry_s > 0",
                        fund.owner());
        return micros - aheadMicros + rejectedMicros;
    }

    private long lastPrice(String symbol) {
        return fund.at("seen").has(symbol)
                ? fund.at("seen").at(symbol).get("price_micros")
                : commit.log.settledValueMicros(symbol);
    }

    /** An expired month can be delisted before the next NAV. Its result is then in the account's cash. */
    private long moveMicros(String symbol, ToLongFunction<String> valueMicros) {
        return commit.log.isListed(symbol) ? valueMicros.applyAsLong(symbol) - lastPrice(symbol) : 0;
    }

    private long size(String symbol) {
        if (!commit.log.isListed(symbol)) {
            return 0;
        }
        return commit.log
                .account(fund.owner())
                .position(commit.log.instrument(symbol))
                .units();
    }

    long openSize(String symbol) {
        return all().stream().mapToLong(stake -> stake.at("open").get(symbol)).sum();
    }

    /** Returns the position that belongs to the units. */
    long sizeOfUnits(String symbol) {
        return size(symbol) + openSize(symbol);
    }

    long targetSize(String symbol) {
        if (!commit.log.isListed(symbol)) {
            return 0;
        }
        return fund.at("legs").at(symbol).get("target_lots")
                * commit.log.instrument(symbol).spec.unitsPerLot();
    }

    /** The index's move goes by each stake's own fills, spreads and fees by its share of the volume, and all else by its value. */
    void bookFills() {
        if (all().isEmpty()) {
            return;
        }
        long lastMicros = fund.get("seen_assets_micros");
        long restMicros = assetsMicros() - lastMicros;
        fund.add("seen_assets_micros", restMicros);
        long volume = 0;
        Map<Long, Long> ownVolumes = new HashMap<>();
        for (String symbol : fund.keys("seen")) {
            Doc seen = fund.at("seen").at(symbol);
            long filled = size(symbol) - seen.get("size");
            long wanted = Math.max(Math.abs(targetSize(symbol) - seen.get("size")), Math.abs(openSize(symbol)));
            for (long accountId : accountIds()) {
                long open = of(accountId).at("open").get(symbol);
                long own = open * filled > 0 ? share(open, Math.min(Math.abs(filled), wanted), wanted) : 0;
                fill(of(accountId), symbol, own);
                ownVolumes.merge(accountId, Math.abs(own), Long::sum);
            }
            restMicros += filled * moveMicros(symbol, commit.log::indexValueMicros);
            volume += Math.abs(filled);
            seen.add("size", filled);
        }
        for (long accountId : accountIds()) {
            long value = Math.max(0, of(accountId).get(VALUE));
            of(accountId)
                    .add(
                            VALUE,
                            volume > 0
                                    ? share(restMicros, ownVolumes.get(accountId), volume)
                                    : share(restMicros, value, Math.max(value, lastMicros)));
        }
    }

    private void fill(Doc stake, String symbol, long size) {
        stake.add(VALUE, -size * moveMicros(symbol, commit.log::indexValueMicros))
                .part("open")
                .add(symbol, -size);
    }

    /** What the fund need not trade of a future changes hands at its index value. */
    void crossWithReset(String symbol) {
        long net = openSize(symbol);
        long left = Math.clamp(Long.signum(net) * (targetSize(symbol) - size(symbol)), 0, Math.abs(net));
        for (Doc stake : all()) {
            long open = stake.at("open").get(symbol);
            fill(stake, symbol, open - share(open, left, Math.abs(net)));
        }
    }

    /** Those who enter take over the futures of those who leave. */
    void net(String symbol) {
        long net = openSize(symbol);
        long sameSide = all().stream()
                .mapToLong(
                        stake -> Math.max(0, Long.signum(net) * stake.at("open").get(symbol)))
                .sum();
        for (Doc stake : all()) {
            long open = stake.at("open").get(symbol);
            stake.part("open").set(symbol, open * net > 0 ? share(open, Math.abs(net), sameSide) : 0);
        }
    }

    /** Returns what some sizes gain from the last NAV to the new settlement. */
    long gainMicros(ToLongFunction<String> sizes) {
        return fund.keys("seen").stream()
                .mapToLong(symbol -> sizes.applyAsLong(symbol) * moveMicros(symbol, commit.log::settledValueMicros))
                .sum();
    }

    /** Moves to a new settlement of the listed months. What is still untraded has been at its investor's risk. */
    void reprice(List<String> months) {
        for (Doc stake : all()) {
            stake.add(VALUE, -gainMicros(stake.at("open")::get));
            stake.keys("open").stream()
                    .filter(symbol -> !months.contains(symbol))
                    .forEach(symbol -> stake.at("open").set(symbol, 0));
        }
        fund.clear("seen");
        months.forEach(symbol -> fund.part("seen/" + symbol)
                .set("size", size(symbol))
                .set("price_micros", commit.log.settledValueMicros(symbol)));
    }

    /** Takes a loss beyond the equity off the unpaid fee, and then off the unpaid redemptions. */
    void writeDown(long lossMicros) {
        long ofFee = Math.min(lossMicros, fund.get("fee_owed_micros"));
        fund.add("fee_owed_micros", -ofFee);
        List<Doc> creditors =
                all().stream().filter(stake -> stake.get(VALUE) > 0).toList();
        long claimed = total(fund.byAccount("owed"))
                + creditors.stream().mapToLong(stake -> stake.get(VALUE)).sum();
        long left = Math.max(0, claimed - lossMicros + ofFee);
        fund.byAccount("owed")
                .forEach((accountId, micros) -> fund.at("owed").set(accountId, share(micros, left, claimed)));
        creditors.forEach(stake -> stake.set(VALUE, share(stake.get(VALUE), left, claimed)));
    }

    /** Ends each stake whose futures are traded, and returns the account, final value and unused dealing fee of each. */
    List<List<Long>> closeTraded() {
        return accountIds().stream()
                .filter(accountId -> of(accountId).list("open").stream()
                        .allMatch(size -> size.json().asLong() == 0))
                .map(this::close)
                .toList();
    }

    /** Ends a stake: the manager gets the dealing fee that its trades have not used, and the investor any value above zero. */
    List<Long> close(long accountId) {
        Doc stake = of(accountId);
        long feeMicros = Math.clamp(stake.get(VALUE) - stake.get("agreed_micros"), 0, stake.get("fee_micros"));
        long micros = stake.get(VALUE) - feeMicros;
        fund.add("fee_owed_micros", feeMicros).add("seen_assets_micros", -feeMicros - Math.max(0, micros));
        fund.at("owed").add(accountId, Math.max(0, micros));
        ((ObjectNode) fund.at("deals").json()).remove(Long.toString(accountId));
        if (micros < 0) {
            of(accountId).set(VALUE, micros);
        }
        return List.of(accountId, micros, feeMicros);
    }
}
