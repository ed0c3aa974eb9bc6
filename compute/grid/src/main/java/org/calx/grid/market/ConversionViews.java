package org.calx.grid.market;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Hedging.ConversionSum;
import org.calx.grid.api.Hedging.ConversionView;
import org.calx.grid.api.Trading.OrderSide;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.Grid;
import org.calx.service.internal.tax.TaxRate;
import org.calx.view.InstrumentView;

/** The sums that the sides of a conversion see. */
public record ConversionViews(Grid grid) {
    /** What one side sees. */
    public ConversionView view(Conversion conversion, int accountId) {
        return new ConversionView(
                conversion.id,
                conversion.state,
                conversion.leaseId,
                Optional.ofNullable(conversion.reason),
                sum(conversion, accountId));
    }

    ConversionSum sum(Conversion conversion, int accountId) {
        boolean buys = accountId == conversion.buyer;
        Cluster cluster = grid.cluster(conversion.clusterId);
        BigDecimal gpuHours =
                BigDecimal.valueOf(conversion.lots * (conversion.endS - conversion.startS) / Amounts.HOUR_S);
        BigDecimal lotHours =
                conversion.lotHours == 0 ? gpuHours : BigDecimal.valueOf(conversion.lots * conversion.lotHours);
        BigDecimal index = Amounts.decimal(conversion.indexMicros);
        BigDecimal basis = Amounts.decimal(conversion.basisMicros);
        BigDecimal rent = Amounts.decimal(priceMicros(conversion));
        long taxMicros = priceMicros(conversion) - conversion.indexMicros - conversion.basisMicros;
        Optional<BigDecimal> hedge = Optional.ofNullable(
                        buys ? conversion.buyerHedgeMicros : conversion.sellerHedgeMicros)
                .map(Amounts::decimal);
        return new ConversionSum(
                conversion.quoteId,
                conversion.symbol,
                buys ? OrderSide.BUY : OrderSide.SELL,
                conversion.lots,
                cluster.name,
                cluster.region,
                conversion.grade,
                cluster.simulated,
                conversion.startS,
                conversion.endS,
                index,
                basis,
                rent,
                rent.multiply(gpuHours),
                hedge,
                hedge.map(price -> (buys ? index.subtract(price) : price.subtract(index)).multiply(lotHours)),
                Optional.ofNullable(buys ? conversion.buyerHedgeMicros : conversion.sellerHedgeMicros)
                        .map(micros -> Amounts.decimal(allInMicros(conversion, micros) + taxMicros)),
                hedge.map(price ->
                        rent.multiply(gpuHours).add(price.subtract(index).multiply(lotHours))));
    }

    /** The price of an hour with the futures' result spread over the lease, for a side that has hedged at this price. */
    static long allInMicros(Conversion conversion, long hedgeMicros) {
        long hours = (conversion.endS - conversion.startS) / Amounts.HOUR_S;
        long lotHours = conversion.lotHours == 0 ? hours : conversion.lotHours;
        return conversion.indexMicros
                + conversion.basisMicros
                + (hedgeMicros - conversion.indexMicros) * lotHours / hours;
    }

    /** The last fixing of a future's product, rounded to its tick. */
    static long indexMicros(InstrumentView future) {
        long tickMicros = future.product.spec.tickMicros();
        return future.product
                .fixings
                .last()
                .map(published -> (published.fixing().priceMicros() + tickMicros / 2) / tickMicros * tickMicros)
                .orElseThrow(() -> GridErrors.WRONG_STATE.because(future.product.spec.code() + " has no fixing yet"));
    }

    /** The price of the lease: the index plus the basis, with VAT. */
    static long priceMicros(Conversion conversion) {
        return TaxRate.ofDeal(conversion.taxBps).grossMicros(conversion.indexMicros + conversion.basisMicros);
    }
}
