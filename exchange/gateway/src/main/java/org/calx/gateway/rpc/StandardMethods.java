package org.calx.gateway.rpc;

/** The methods that every venue has. */
final class StandardMethods {
    private StandardMethods() {}

    static MethodRegistry of(RpcContext context) {
        MethodRegistry methods = new MethodRegistry().in(context);
        new SessionMethods(context, methods.connections).register(methods);
        new KeyMethods(context).register(methods);
        new ReferenceMethods(context).register(methods);
        new ExpirationMethods(context).register(methods);
        new ComboMethods(context).register(methods);
        new MarketDataMethods(context).register(methods);
        new VenueMethods(context).register(methods);
        new OperatorMethods(context).register(methods);
        new OverviewMethods(context).register(methods);
        new ProcessMethods(context).register(methods);
        new TradingMethods(context).register(methods);
        new CancelMethods(context).register(methods);
        new KillSwitchMethods(context).register(methods);
        new PositionModeMethods(context).register(methods);
        new BlockMethods(context).register(methods);
        new QuoteRequestMethods(context).register(methods);
        new QuoteGroupMethods(context).register(methods);
        new MassQuoteMethod(context).register(methods);
        new LivenessMethods(context).register(methods);
        new OrderQueryMethods(context).register(methods);
        new AccountMethods(context).register(methods);
        new FundingMethods(context).register(methods);
        new PaymentMethods(context).register(methods);
        new PortfolioAuctionMethods(context).register(methods);
        new ObligationMethods(context).register(methods);
        new RecordMethods(context).register(methods);
        new ResumeMethods(context).register(methods);
        new MarginMethods(context).register(methods);
        return methods;
    }
}
