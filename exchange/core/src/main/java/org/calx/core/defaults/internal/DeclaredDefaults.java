package org.calx.core.defaults.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.calx.core.clearing.ClearingTables;
import org.calx.core.defaults.DefaultShares;
import org.calx.core.defaults.Waterfall;
import org.calx.core.ledger.HouseAccount;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.margin.WideMath;
import org.calx.model.Currency;
import org.calx.model.DefaultOrder;
import org.calx.model.JournalKind;
import org.calx.model.RejectReason;

/** The defaults that operators have declared, and who has paid for each. What a defaulter gets later repays them, the last payers first. */
public final class DeclaredDefaults {
    private final ClearingTables tables;
    private final Map<Integer, Declared> open = new TreeMap<>();

    /** One layer of a default waterfall, with what is not repaid by ledger account. */
    private record Layer(JournalKind kind, Currency currency, Map<Integer, Long> paidMicros) {
        long totalMicros() {
            return paidMicros.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private record Declared(boolean finish, List<Layer> layers) {}

    public DeclaredDefaults(ClearingTables tables) {
        this.tables = tables;
    }

    /** Declares a default, or changes whether it waits for assets. */
    public RejectReason declare(DefaultOrder.DeclareDefault order) {
        int accountId = order.accountId();
        if (!tables.accounts().exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        store(accountId, new Declared(order.finish(), has(accountId) ? open.get(accountId).layers : new ArrayList<>()));
        writeImage(accountId);
        return RejectReason.NONE;
    }

    private void store(int accountId, Declared declared) {
        open.put(accountId, declared);
        tables.standing().setDeclared(accountId, true);
    }

    /** Whether the account's default is declared. */
    public boolean has(int accountId) {
        return !open.isEmpty() && open.containsKey(accountId);
    }

    /** Records that one party has paid for a default. It does nothing unless that is declared. */
    public void record(int accountId, Currency currency, JournalKind kind, int payerId, long micros) {
        if (has(accountId) && micros > 0) {
            open.get(accountId).layers.add(new Layer(kind, currency, new TreeMap<>(Map.of(payerId, micros))));
        }
    }

    /** The same for all who have paid in the default waterfall. */
    public void record(int accountId, Currency currency, DefaultShares shares) {
        if (has(accountId)) {
            Waterfall waterfall = shares.waterfall();
            record(accountId, currency, JournalKind.DEFAULT_LOSS, HouseAccount.CAPITAL, waterfall.house());
            List<Layer> layers = open.get(accountId).layers;
            layers.add(layer(JournalKind.DEFAULT_LOSS, currency, waterfall.survivorsFund()));
            layers.add(layer(JournalKind.ASSESSMENT, currency, waterfall.assessments()));
            layers.add(layer(JournalKind.GAINS_HAIRCUT, currency, shares.haircutsMicros()));
            writeImage(accountId);
        }
    }

    private static Layer layer(JournalKind kind, Currency currency, long[] micros) {
        Layer layer = new Layer(kind, currency, new TreeMap<>());
        for (int id = 1; id <= micros.length; id++) {
            if (micros[id - 1] > 0) {
                layer.paidMicros.put(id, micros[id - 1]);
            }
        }
        return layer;
    }

    /** What others have paid for a declared default, and not got back. */
    public long unrecoveredMicros(int accountId, Currency currency) {
        return open.get(accountId).layers.stream()
                .filter(layer -> layer.currency == currency)
                .mapToLong(Layer::totalMicros)
                .sum();
    }

    /**
     * Repays from a declared defaulter's withdrawable cash.
     *
     * @param isClosed whether an account can receive nothing, so that the house's capital gets its share
     */
    public void repay(int accountId, IntPredicate isClosed) {
        for (Layer layer : open.get(accountId).layers.reversed()) {
            long totalMicros = layer.totalMicros();
            long cashMicros =
                    Math.clamp(tables.transfers().withdrawableMicros(accountId, layer.currency), 0, totalMicros);
            for (Map.Entry<Integer, Long> payer : layer.paidMicros.entrySet()) {
                long micros = WideMath.multiplyDivideDown(cashMicros, payer.getValue(), totalMicros);
                cashMicros -= micros;
                totalMicros -= payer.getValue();
                payer.setValue(payer.getValue() - micros);
                boolean isHouse = payer.getKey() < 0 || isClosed.test(payer.getKey());
                tables.transfers()
                        .pay(
                                isHouse ? JournalKind.DEFAULT_LOSS : layer.kind,
                                accountId,
                                isHouse ? HouseAccount.CAPITAL : payer.getKey(),
                                layer.currency,
                                micros);
            }
            layer.paidMicros.values().removeIf(micros -> micros == 0);
        }
    }

    /** Ends a declared default. What is not repaid is lost. */
    public void end(int accountId) {
        emit(accountId, false);
        open.remove(accountId);
        tables.standing().setDeclared(accountId, false);
    }

    /** Emits an account's default if it is declared, and returns the number of events. */
    public int writeImage(int accountId) {
        return has(accountId) ? emit(accountId, true) : 0;
    }

    private int emit(int accountId, boolean isOpen) {
        for (Currency currency : Currency.values()) {
            tables.events()
                    .defaultDeclared(
                            accountId,
                            currency,
                            unrecoveredMicros(accountId, currency),
                            open.get(accountId).finish,
                            isOpen);
        }
        return Currency.count();
    }

    /** Writes them to a snapshot. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("declaredDefaults");
        writer.writeInt(open.size());
        open.forEach((accountId, declared) -> {
            writer.writeInt(accountId);
            writer.writeInt(declared.finish ? 1 : 0);
            writer.writeInt(declared.layers.size());
            for (Layer layer : declared.layers) {
                writer.writeInt(layer.kind.ordinal());
                writer.writeInt(layer.currency.ordinal());
                writer.writeInt(layer.paidMicros.size());
                layer.paidMicros.forEach((payerId, micros) -> {
                    writer.writeInt(payerId);
                    writer.writeLong(micros);
                });
            }
        });
    }

    /** Reads them into this empty table. */
    public void readFrom(SnapshotReader reader) {
        reader.section("declaredDefaults");
        for (int left = reader.readInt(); left > 0; left--) {
            List<Layer> layers = new ArrayList<>();
            store(reader.readInt(), new Declared(reader.readInt() != 0, layers));
            for (int layersLeft = reader.readInt(); layersLeft > 0; layersLeft--) {
                layers.add(new Layer(JournalKind.of(reader.readInt()), Currency.of(reader.readInt()), new TreeMap<>()));
                for (int payersLeft = reader.readInt(); payersLeft > 0; payersLeft--) {
                    layers.getLast().paidMicros.put(reader.readInt(), reader.readLong());
                }
            }
        }
    }
}
