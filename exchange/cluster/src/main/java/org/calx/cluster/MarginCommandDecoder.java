package org.calx.cluster;

import org.calx.api.codec.SetCommoditySpreadsDecoder;
import org.calx.api.codec.SetMarginChargesDecoder;
import org.calx.api.codec.SetMarginPolicyDecoder;
import org.calx.api.codec.StageParametersDecoder;
import org.calx.api.wire.MarginTermsCodec;
import org.calx.api.wire.OptionCodec;
import org.calx.api.wire.WireCodes;
import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.model.OperatorCommand;
import org.calx.model.ParameterPart;

/** The part of {@link CommandMessages} for commands that carry margin parameters. */
final class MarginCommandDecoder {
    private static final int VERSION = StageParametersDecoder.SCHEMA_VERSION;

    private final SetMarginChargesDecoder setMarginCharges = new SetMarginChargesDecoder();
    private final SetCommoditySpreadsDecoder setCommoditySpreads = new SetCommoditySpreadsDecoder();
    private final StageParametersDecoder stageParameters = new StageParametersDecoder();
    private final SetMarginPolicyDecoder setMarginPolicy = new SetMarginPolicyDecoder();
    private final MarginTermsCodec terms = new MarginTermsCodec();
    private final Exchange exchange;
    private final CommandHeader command;

    MarginCommandDecoder(Exchange exchange, CommandHeader command) {
        this.exchange = exchange;
        this.command = command;
    }

    boolean setMarginCharges(CommandFrame frame) {
        if (!frame.fitsTerms(SetMarginChargesDecoder.BLOCK_LENGTH)) {
            return false;
        }
        setMarginCharges.wrap(frame.buffer(), frame.bodyOffset(), SetMarginChargesDecoder.BLOCK_LENGTH, VERSION);
        setMarginCharges.wrapTerms(terms.carried());
        MarginTermsCodec.Terms told = terms.read();
        if (!told.arrays().isEmpty() || told.spreads().isPresent()) {
            return false;
        }
        frame.envelope(setMarginCharges.envelope(), command);
        exchange.operate(command, new OperatorCommand.SetMarginCharges(told.chargesOrNone()));
        return true;
    }

    boolean setCommoditySpreads(CommandFrame frame) {
        if (!frame.fitsTerms(SetCommoditySpreadsDecoder.BLOCK_LENGTH)) {
            return false;
        }
        setCommoditySpreads.wrap(frame.buffer(), frame.bodyOffset(), SetCommoditySpreadsDecoder.BLOCK_LENGTH, VERSION);
        setCommoditySpreads.wrapTerms(terms.carried());
        MarginTermsCodec.Terms told = terms.read();
        if (!told.arrays().isEmpty()
                || told.charges().isPresent()
                || told.spreads().isEmpty()) {
            return false;
        }
        frame.envelope(setCommoditySpreads.envelope(), command);
        exchange.operate(command, new OperatorCommand.SetCommoditySpreads(told.spreadsOrNone()));
        return true;
    }

    boolean stageParameters(CommandFrame frame) {
        if (!frame.fitsTerms(StageParametersDecoder.BLOCK_LENGTH)) {
            return false;
        }
        stageParameters.wrap(frame.buffer(), frame.bodyOffset(), StageParametersDecoder.BLOCK_LENGTH, VERSION);
        frame.envelope(stageParameters.envelope(), command);
        stageParameters.wrapTerms(terms.carried());
        ParameterPart part = terms.read()
                .part(stageParameters.version(), stageParameters.marketId(), stageParameters.effectiveDay());
        exchange.operate(command, new OperatorCommand.StageParameters(part));
        return true;
    }

    boolean setMarginPolicy(CommandFrame frame) {
        if (!frame.fitsGroups(
                SetMarginPolicyDecoder.BLOCK_LENGTH, SetMarginPolicyDecoder.ContractsDecoder.sbeBlockLength())) {
            return false;
        }
        setMarginPolicy.wrap(frame.buffer(), frame.bodyOffset(), SetMarginPolicyDecoder.BLOCK_LENGTH, VERSION);
        if (WireCodes.shortOptionMethod(setMarginPolicy.policy().shortOptionMethodRaw()) == null
                || WireCodes.policyKind(setMarginPolicy.policy().kindRaw()) == null
                || !WireCodes.isTruth(setMarginPolicy.policy().largerSideRaw())) {
            return false;
        }
        frame.envelope(setMarginPolicy.envelope(), command);
        exchange.operate(command, new OperatorCommand.SetMarginPolicy(OptionCodec.read(setMarginPolicy)));
        return true;
    }
}
