package org.calx.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.calx.api.client.SigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecureSumTest {
    private static double[] coefficients(Transcript transcript) {
        return PriceModel.fit(transcript.sums(), 1).coefficients();
    }

    @Test
    void theModelIsThePooledFitOfThoseWhoSentTheirInput() {
        Group group = new Group(7, Optional.empty());
        Transcript early = group.run(Map.of(1, Step.KEYS, 4, Step.SHARES));
        assertThat(coefficients(early)).containsExactly(group.pooled(IntStream.of(0, 2, 3, 5, 6)), within(1e-6));

        Transcript late = group.run(Map.of(2, Step.INPUT, 5, Step.CONFIRM));
        assertThat(late.contributors()).containsExactly("p0", "p1", "p3", "p4", "p5", "p6");
        assertThat(coefficients(late)).containsExactly(group.pooled(IntStream.of(0, 1, 3, 4, 5, 6)), within(1e-6));
    }

    @Test
    void aRoundWithTooFewInputsEndsBeforeAnythingIsUnmasked() {
        assertThatThrownBy(() -> new Group(5, Optional.empty()).run(Map.of(3, Step.INPUT)))
                .hasMessage("only 4 providers completed step INPUT, and it needs 5");
    }

    /** Removes every mask that the transcript allows to remove from the one provider of a rare model. */
    @Test
    void theTranscriptShowsNoSingleContribution() {
        Group group = new Group(6, Optional.empty());
        Transcript seen = group.run(Map.of(5, Step.INPUT));
        assertThat(seen.released()).containsExactly(0, 1, 2, 3);
        assertThat(seen.sums().offers(2 * Group.RARE)).isZero();

        long[] plain = PriceSums.of(Group.MODELS, group.offers.getFirst()).vector();
        long[] left = new long[plain.length];
        ByteBuffer.wrap(seen.payload(Step.INPUT, 0)).asLongBuffer().get(left);
        byte[] counts = combined(seen, Step.COUNTS);
        byte[] sums = combined(seen, Step.SUMS);
        assertThat(sums).hasSize(5 * 4 * Crypto.KEY_BYTES);
        Crypto.mask(left, 0, group.plan.products(), Transcript.key(counts, 0), -1);
        seen.released().forEach(product -> seen.maskProduct(left, product, Transcript.key(sums, product), -1));
        seen.addPairMasks(left, 5, Transcript.key(counts, 5), List.of(0));
        int bits = 0;
        for (int at = 0; at < plain.length; at++) {
            assertThat(left[at]).isNotEqualTo(plain[at]);
            bits += Long.bitCount(left[at] ^ plain[at]);
        }
        // Half of the 2,304 bits differ, within eight standard deviations.
        assertThat(bits).isCloseTo(32 * plain.length, within(192));
    }

    @Test
    void aProviderCountsAsTwoSellersOnlyWhileSellersAreHidden() {
        int rare = 2 * Group.RARE;
        for (boolean namesSellers : List.of(false, true)) {
            Group group = new Group(6, Optional.empty(), namesSellers);
            group.tampering = message -> {
                if (message.step() == Step.INPUT && message.provider().equals("p3")) {
                    ByteBuffer input = ByteBuffer.wrap(message.payload());
                    input.putLong(rare * Long.BYTES, input.getLong(rare * Long.BYTES) + 2);
                }
            };
            Transcript seen = group.run(Map.of(5, Step.INPUT));
            assertThat(seen.released().contains(rare)).isEqualTo(!namesSellers);
            if (namesSellers) {
                assertThat(coefficients(seen)).containsExactly(group.pooled(IntStream.range(0, 5)), within(1e-6));
            }
        }
    }

    private static byte[] combined(Transcript seen, Step step) {
        Map<Integer, byte[]> shares = new HashMap<>();
        seen.senders(step).forEach(provider -> shares.put(provider, seen.payload(step, provider)));
        return Shamir.combine(shares);
    }

    @Test
    void aProviderRejectsForgedKeysAndAViewThatDiffersFromTheOthers() {
        Group group = new Group(6, Optional.empty());
        List<Party> parties = group.parties();
        List<Message> keys = parties.stream().map(Party::send).toList();
        byte[] payload = keys.get(2).payload();
        List<Message> forged = new ArrayList<>(keys);
        byte[] signed = new Transcript(group.plan).signed("p1", payload);
        forged.set(
                1, new Message(Step.KEYS, "p1", payload, SigningKey.generate().sign(signed)));
        assertThatThrownBy(() -> parties.getFirst().receive(forged)).hasMessageContaining("signature of p1");
        assertThatThrownBy(() -> group.party(0).receive(keys)).hasMessageContaining("without p0");

        parties.getFirst().receive(keys.subList(0, 5));
        parties.stream().skip(1).forEach(party -> party.receive(keys));
        List<Message> shares = parties.stream().limit(5).map(Party::send).toList();
        assertThatThrownBy(() -> parties.getFirst().receive(shares)).hasMessageContaining("signature of p1");
    }

    @Test
    void sharesUseTheFieldOfAesAndNeedTheirThreshold() {
        // FIPS 197, section 4.2.
        assertThat(Shamir.times(0x57, 0x83)).isEqualTo(0xC1);
        byte[] secret = Crypto.hash();
        byte[][] shares = Shamir.split(secret, 5, 3);
        assertThat(Shamir.combine(Map.of(4, shares[4], 0, shares[0], 2, shares[2])))
                .isEqualTo(secret);
        assertThat(Shamir.combine(Map.of(4, shares[4], 0, shares[0]))).isNotEqualTo(secret);
    }

    @Test
    void theNoiseIsThatOfTheAnalyticGaussianMechanism() {
        Privacy privacy = new Privacy(1, 1e-5);
        // get_sigma_gaussian(1, 1e-5) of dp-accounting 0.6.0.
        assertThat(privacy.deviation()).isCloseTo(3.7306, within(1e-4));
        double[] noise = privacy.protect(PriceSums.of(1_000, List.of()), 4).all();
        double deviation =
                Math.sqrt(Arrays.stream(noise).map(each -> each * each).sum() / noise.length);
        assertThat(deviation).isCloseTo(3.7306 / 2, within(0.1));

        Transcript seen = new Group(5, Optional.of(privacy)).run(Map.of());
        assertThat(seen.released()).as("who sells what stays hidden").hasSize(2 * Group.MODELS);
        assertThat(Arrays.stream(coefficients(seen))).allMatch(Double::isFinite);
    }

    @Test
    void aDayIsContributedOnce(@TempDir Path folder) throws IOException {
        Plan march = new Group(5, Optional.empty()).plan;
        Contributions contributions = Contributions.of(folder.resolve("key.pem"));
        contributions.add(march);
        contributions.requireNew(from(march, march.until().plusDays(1)));
        assertThatThrownBy(() -> contributions.requireNew(from(march, march.until())))
                .hasMessageContaining("already in a sum");
    }

    @Test
    void anEditedListOfPeriodsStillProtects(@TempDir Path folder) throws IOException {
        Plan march = new Group(5, Optional.empty()).plan;
        Plan april = from(march, march.until().plusDays(1));
        Contributions contributions =
                new Contributions(Files.writeString(folder.resolve("periods"), "\uFEFF2026-03-01\t2026-03-31"));
        contributions.add(april);
        for (Plan plan : List.of(march, april)) {
            assertThatThrownBy(() -> contributions.requireNew(plan)).hasMessageContaining("already in a sum");
        }
        Files.writeString(contributions.file(), "2026-03-01 to 2026-03-31\n");
        assertThatThrownBy(() -> contributions.requireNew(march)).hasMessageContaining("two dates");
    }

    @Test
    void aProvidersRowsCountHoweverItsNameIsWritten(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("prices.csv"), """
            date,provider,model,price
            2026-03-02,North,H100,2
            2026-03-03,north,H100,3
            2026-03-03,south,H100,4
            """);
        assertThat(new OfferFile(file).of("north", new Group(5, Optional.empty()).plan))
                .extracting(PriceSums.Offer::pricePerGpuHour)
                .containsExactly(2.0, 3.0);
    }

    private static Plan from(Plan plan, LocalDate day) {
        return new Plan(plan.group(), plan.models(), day, day.plusDays(9), 5, 3, false, 1, Optional.empty());
    }
}
