package org.calx.grid.market;

import java.util.List;
import org.calx.grid.state.Grid;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Field;

/** Vouches to other services for the graded GPUs that an account runs. */
public record TitleStatements(Grid grid) {

    /** A statement that {@code private/finance.register_titles} takes as it is. */
    public record Signed(
            @Field("The account's working, graded GPU nodes, as JSON.")
            String statement,

            @Field("The service's signature.") String signature) {}

    private record Statement(int account, long issuedS, List<Entry> nodes) {}

    private record Entry(String model, String grade, long gradeExpiresS, List<String> uuids, boolean simulated) {}

    /** The nodes that work now and have a valid grade. */
    public Signed of(int accountId) {
        List<Entry> nodes = grid.nodes.open().stream()
                .filter(node -> node.cluster.accountId == accountId
                        && !node.isDown()
                        && !node.spec.uuids().isEmpty()
                        && node.spec.grade().expiresS() > grid.nowS())
                .map(node -> new Entry(
                        node.spec.model(),
                        node.spec.grade().gradeClass().name(),
                        node.spec.grade().expiresS(),
                        node.spec.uuids(),
                        node.cluster.simulated))
                .toList();
        String text = ApiJson.MAPPER.writeValueAsString(new Statement(accountId, grid.nowS(), nodes));
        return new Signed(text, grid.runtime.attest("grid.titles", text));
    }
}
