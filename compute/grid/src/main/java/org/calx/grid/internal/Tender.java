package org.calx.grid.internal;

import java.util.ArrayList;
import java.util.List;
import org.calx.grid.internal.ContractApi.TenderTerms;
import org.calx.grid.state.Document;

/** A buyer's request for a firm contract, with providers' answers. Nothing is held or set aside for it. */
public final class Tender extends Document {
    public TenderTerms terms;
    public long expiresS;
    public boolean isClosed;
    public List<Answer> answers = new ArrayList<>();
    public long lastAnswerId;

    /** The answer that was accepted last; 0 for none. */
    public long acceptedAnswerId;

    /** The contract of that answer. */
    public long contractId;

    /**
     * A provider's price.
     *
     * @param priceMicros of a GPU-hour, or the basis
     */
    public record Answer(long id, int providerId, long clusterId, long priceMicros) {}

    @Override
    public boolean isOpen() {
        return !isClosed;
    }
}
