package org.calx.grid.internal.facts;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Node;
import org.calx.service.internal.facts.GradedNodes;

/** Gives supervision the grades behind machines' credentials. */
public record GradeFacts(Grid grid) {
    public GradedNodes answer(GradedNodes.Query query) {
        Stream<Node> named = grid.clusters.open().stream()
                .filter(cluster -> cluster.id == query.clusterId())
                .map(cluster -> cluster.nodes.get(query.name()));
        return new GradedNodes(Stream.concat(named, query.gpus().stream().map(grid.gpus::get))
                .filter(Objects::nonNull)
                .filter(node -> !node.spec.uuids().isEmpty())
                .distinct()
                .map(this::graded)
                .toList());
    }

    private GradedNodes.Node graded(Node node) {
        Grade grade = node.spec.grade();
        long voidedS = node.voidedGradeS == 0 ? 0 : node.voidedGradeS + node.gradeShiftS;
        return new GradedNodes.Node(
                node.accountId,
                node.clusterId,
                grid.providers.isAdmitted(node.cluster),
                node.cluster.simulated,
                node.spec.model(),
                node.spec.uuids().stream()
                        .map(uuid -> uuid.toLowerCase(Locale.ROOT))
                        .sorted()
                        .toList(),
                grade.gradeClass().name(),
                grade.tflops().map(BigDecimal::toPlainString),
                grade.memoryGbps().map(BigDecimal::toPlainString),
                grade.measuredS() + node.gradeShiftS,
                node.gradeExpiresS(),
                voidedS);
    }
}
