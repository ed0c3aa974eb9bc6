package org.calx.supervision.credit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.model.Rating;
import org.calx.supervision.SharedData;
import org.junit.jupiter.api.Test;

class ScorecardTest {
    @Test
    void unseenCompaniesAreRankedBetterThanTheGoal() throws IOException {
        Map<Boolean, List<Companies.Company>> heldOut =
                Companies.read(SharedData.path("credit_polish_bankruptcy/5year.arff.gz")).stream()
                        // By content, so that repeated rows fall on one side.
                        .collect(Collectors.partitioningBy(
                                company -> Math.floorMod(Arrays.hashCode(company.ratios()), 3) == 0));
        double auc = Scorecard.fit("test", heldOut.get(false)).auc(heldOut.get(true));
        System.out.println("AUC on " + heldOut.get(true).size() + " unseen rows: " + auc);
        assertThat(auc).isGreaterThan(0.85);
    }

    private static double[] company(double profit, double debt) {
        double[] values = {
            1000,
            500,
            100,
            200,
            debt,
            debt * 0.7,
            1000 - debt,
            100,
            2 * profit,
            1500,
            1500 - profit,
            profit,
            profit,
            profit,
            profit,
            3 * profit,
            profit * 0.8,
            40
        };
        return new Statement(IntStream.range(0, values.length)
                        .boxed()
                        .collect(Collectors.toMap(Statement.ITEMS::get, i -> values[i])))
                .ratios();
    }

    @Test
    void lossesDebtBadConductAndSilenceLowerTheRating() {
        Scorecard card = Scorecard.builtIn();
        Scorecard.Assessment sound = card.assess(company(150, 300), Scorecard.Conduct.CLEAN);
        assertThat(sound.rating()).isIn(Rating.A, Rating.B);
        assertThat(card.assess(company(-250, 1100), Scorecard.Conduct.CLEAN).rating())
                .isEqualTo(Rating.D);
        Scorecard.Assessment liquidated = card.assess(company(150, 300), new Scorecard.Conduct(3, 2, 0));
        assertThat(liquidated.rating()).isGreaterThan(sound.rating());
        assertThat(liquidated.reasons().getFirst()).startsWith("2 liquidations");
        assertThat(card.assess(new Statement(Map.of()).ratios(), Scorecard.Conduct.CLEAN)
                        .rating())
                .isGreaterThanOrEqualTo(Rating.C);
    }
}
