package org.calx.cluster;

import org.calx.api.codec.CommoditySpreadsSetEncoder;
import org.calx.api.codec.MarginChargesSetEncoder;
import org.calx.api.codec.MarginPolicySetEncoder;
import org.calx.api.codec.ParametersStagedEncoder;
import org.calx.api.wire.CommandEncoder;
import org.calx.api.wire.MarginTermsCodec;
import org.calx.api.wire.OptionCodec;
import org.calx.model.CommoditySpreads;
import org.calx.model.MarginCharges;
import org.calx.model.MarginPolicy;
import org.calx.model.ParameterPart;

/** The part of {@link EventEncoder} for events that carry margin parameters. */
abstract class MarginEventEncoder extends ProposalEventEncoder {
    /** Most bytes of an event with a list: as long as the longest command, which carries the same. */
    static final int MAX_LIST_LENGTH = CommandEncoder.MAX_LENGTH;

    private final MarginTermsCodec terms = new MarginTermsCodec();
    private final MarginChargesSetEncoder marginChargesSet = new MarginChargesSetEncoder();
    private final CommoditySpreadsSetEncoder commoditySpreadsSet = new CommoditySpreadsSetEncoder();
    private final ParametersStagedEncoder parametersStaged = new ParametersStagedEncoder();
    private final MarginPolicySetEncoder marginPolicySet = new MarginPolicySetEncoder();

    MarginEventEncoder(EventSink sink, int maxBatchBytes) {
        super(sink, maxBatchBytes);
    }

    @Override
    public void marginChargesSet(MarginCharges charges) {
        envelope(marginChargesSet
                .wrapAndApplyHeader(reserve(MAX_LIST_LENGTH), position(), header)
                .envelope());
        marginChargesSet.putTerms(terms.written(), 0, terms.write(MarginTermsCodec.Terms.of(charges)));
        end(marginChargesSet.limit());
    }

    @Override
    public void commoditySpreadsSet(CommoditySpreads spreads) {
        envelope(commoditySpreadsSet
                .wrapAndApplyHeader(reserve(MAX_LIST_LENGTH), position(), header)
                .envelope());
        commoditySpreadsSet.putTerms(terms.written(), 0, terms.write(MarginTermsCodec.Terms.of(spreads)));
        end(commoditySpreadsSet.limit());
    }

    @Override
    public void parametersStaged(ParameterPart part) {
        envelope(parametersStaged
                .wrapAndApplyHeader(reserve(MAX_LIST_LENGTH), position(), header)
                .envelope());
        parametersStaged
                .version(part.version())
                .marketId(part.marketId())
                .effectiveDay(part.effectiveDay())
                .putTerms(terms.written(), 0, terms.write(MarginTermsCodec.Terms.of(part)));
        end(parametersStaged.limit());
    }

    @Override
    public void marginPolicySet(MarginPolicy policy) {
        envelope(marginPolicySet
                .wrapAndApplyHeader(reserve(MAX_LIST_LENGTH), position(), header)
                .envelope());
        OptionCodec.write(marginPolicySet, policy);
        end(marginPolicySet.limit());
    }
}
