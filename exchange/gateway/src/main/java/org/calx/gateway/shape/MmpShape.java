package org.calx.gateway.shape;

import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.gateway.json.Json;
import org.calx.view.AccountView;
import org.calx.view.Listings;
import org.calx.view.QuoteGroupView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ObjectNode;

/** Market-maker protection groups. */
public final class MmpShape {
    private MmpShape() {}

    /** A group's index, or {@code all} and its name. */
    public static ObjectNode named(QuoteGroupView group, Listings listings) {
        boolean isOfIndex = listings.products().stream()
                .anyMatch(product -> product.spec.code().equals(group.name()));
        ObjectNode json = Json.object().put("index_name", isOfIndex ? group.name() : "all");
        return isOfIndex ? json : json.put("mmp_group", group.name());
    }

    /** Those of an account's groups that are wanted and frozen now; {@code frozen_until} is 0 for until they are reset. */
    public static Stream<ObjectNode> frozen(AccountView account, Predicate<QuoteGroupView> wanted, VenueMirror mirror) {
        long nowNs = mirror.estimatedLogNs();
        return account.quoteGroups().values().stream()
                .filter(group -> wanted.test(group) && group.isFrozen(nowNs))
                .map(group -> named(group, mirror.listings())
                        .put(
                                "frozen_until",
                                group.frozenUntilNs() == QuoteGroupView.UNTIL_RESET
                                        ? 0
                                        : Prices.ms(group.frozenUntilNs())));
    }
}
