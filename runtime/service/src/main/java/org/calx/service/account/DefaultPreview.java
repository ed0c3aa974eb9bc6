package org.calx.service.account;

import java.util.List;
import org.calx.annotation.Internal;
import org.calx.service.method.Access;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.jspecify.annotations.NullMarked;

/** What declaring an account's default now would do to its deals in one service. */
@Internal
@NullMarked
public record DefaultPreview(
        @Field("Whether this service would close its deals out.")
        boolean closesOut,

        @Field(
                "The compute market: a close-out's damages, less the deposits that it frees. Finance: the debts that cash would pay.")
        long costMicros,

        @Field(
                "What it would end or sell. The compute market lists all that a close-out ends, since another service can cause one.")
        List<String> steps) {

    /** The name of the operators' method in each service. */
    public static final String METHOD = "calx_preview_default";

    /** The method of one service. */
    public static MethodSpec<Query, DefaultPreview> spec(String service) {
        return MethodSpec.query(
                        "private/" + service + "." + METHOD,
                        Access.OPERATOR,
                        "Returns what declaring an account's default would end and sell here.")
                .params(Query.class)
                .returns(DefaultPreview.class)
                .example(new Query(1, 0), new DefaultPreview(false, 0, List.of()));
    }

    /** The method's parameters. */
    public record Query(
            @Field("The account.") int accountId,

            @Field("The cost that the other service has answered.")
            long costMicros) {}
}
