package org.calx.maker.vnpy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.connect.internal.vnpy.Message.Contract;

/** The contracts, numbered from 1 as they arrive. An option may arrive before its future. */
final class Listings {
    private final List<Listed> all = new ArrayList<>();
    private final Map<String, Listed> bySymbol = new HashMap<>();

    void add(Contract contract) {
        if (bySymbol.containsKey(contract.symbol())) {
            return;
        }
        Listed listed = new Listed(all.size() + 1, contract);
        all.add(listed);
        bySymbol.put(contract.symbol(), listed);
        if (!listed.isOption()) {
            all.stream()
                    .filter(each -> each.underlying().equals(contract.symbol()))
                    .forEach(listed::fitTo);
        } else if (bySymbol.containsKey(contract.underlying())) {
            bySymbol.get(contract.underlying()).fitTo(listed);
        }
    }

    /** Null for none. */
    Listed of(String symbol) {
        return bySymbol.get(symbol);
    }

    /** Null for none. */
    Listed byId(int id) {
        return id >= 1 && id <= all.size() ? all.get(id - 1) : null;
    }

    List<Listed> all() {
        return all;
    }
}
