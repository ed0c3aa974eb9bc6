package org.calx.gateway.rpc;

import org.calx.gateway.shape.Prices;
import org.calx.model.Decimals;
import org.calx.view.InstrumentView;

/** Prices and amounts of orders: decimal text to ticks and lots, exactly. */
final class OrderNumbers {
    private static final int PRICE_SCALE = 6;

    private OrderNumbers() {}

    /**
     * Lots from {@code amount} or {@code contracts}, which are the same here; the exchange checks their range. Who gives two
     * different numbers has counted in something else than lots, and is refused.
     */
    static long lots(Params params) {
        if (!params.has("contracts")) {
            return lots(params, "amount");
        }
        long contracts = lots(params, "contracts");
        if (params.has("amount") && lots(params, "amount") != contracts) {
            throw RpcException.invalid("contracts", "must be the same number as amount: both count lots");
        }
        return contracts;
    }

    /** Lots from a parameter that is an amount. */
    static long lots(Params params, String name) {
        String text = params.text(name);
        try {
            return Decimals.parse(text, 0);
        } catch (NumberFormatException e) {
            throw RpcException.ofParam(ErrorCode.INVALID_AMOUNT, name, "not a decimal");
        } catch (ArithmeticException e) {
            throw RpcException.ofParam(ErrorCode.AMOUNT_NOT_WHOLE, name, "must be a whole number of lots");
        }
    }

    /** Ticks from {@code price}. */
    static long ticks(Params params, InstrumentView instrument) {
        return ticks(params, "price", instrument);
    }

    /** Ticks from a parameter that is a price. */
    static long ticks(Params params, String name, InstrumentView instrument) {
        String text = params.text(name);
        long tickMicros = instrument.product.spec.tickMicros();
        long micros;
        try {
            micros = Decimals.parse(text, PRICE_SCALE);
        } catch (NumberFormatException e) {
            throw RpcException.ofParam(ErrorCode.INVALID_PRICE, name, "not a decimal");
        } catch (ArithmeticException e) {
            throw wrongTick(name, instrument);
        }
        if (micros % tickMicros != 0) {
            throw wrongTick(name, instrument);
        }
        return micros / tickMicros;
    }

    private static RpcException wrongTick(String name, InstrumentView instrument) {
        String tick = Prices.price(instrument, 1).toPlainString();
        return RpcException.ofParam(ErrorCode.WRONG_TICK, name, "must be a multiple of the tick " + tick);
    }
}
