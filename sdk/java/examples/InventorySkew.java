import org.calx.maker.strategy.Answer;
import org.calx.maker.strategy.Instrument;
import org.calx.maker.strategy.Market;
import org.calx.maker.strategy.QuotingStrategy;

/** Quotes the nearest futures, and moves both prices against its position. */
public class InventorySkew implements QuotingStrategy {
    public double halfSpread = 0.005;
    public double skewPerLot = 0.001;
    public long maxLots = 20;

    @Override
    public boolean quotesFutures() {
        return true;
    }

    @Override
    public void quote(Market market, Answer answer) {
        for (Instrument future : market.futures().stream().limit(3).toList()) {
            double skew = skewPerLot * future.position();
            answer.quote(future).value(future.mark() - skew).halfSpread(halfSpread).size(2);
            if (Math.abs(future.position()) > maxLots) {
                answer.hedge(future, Math.floorDiv(-future.position(), 2));
            }
        }
    }
}
