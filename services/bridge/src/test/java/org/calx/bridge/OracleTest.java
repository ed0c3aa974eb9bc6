package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.tool.Cosigner;
import org.calx.grid.client.Rpc;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.service.method.ApiJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.Hash;

class OracleTest extends BridgeTestBase {
    private static final LocalDate DAY = LocalDate.of(2027, 1, 14);

    private void fix(LocalDate day, long micros, FixingStatus status) {
        world.done(world.operator.publishFixing(new Fixing(1, (int) day.toEpochDay(), micros, 5, status)));
        world.work();
    }

    private Rpc source(String price) {
        return (_, _) -> ApiJson.MAPPER.valueToTree(List.of(Map.of(
                "date",
                DAY.toString(),
                "timestamp",
                world.nowS * 1_000,
                "price",
                new BigDecimal(price),
                "status",
                "final")));
    }

    @Test
    void aFinalFixingIsPublishedOnceAnOutsideSignerHasCheckedIt() throws IOException {
        world.configure("feeds = [H100]");
        fix(DAY, 2_700_000, FixingStatus.PRELIMINARY);
        assertThat(Cosigner.unsigned(world.as(0))).isEmpty();
        fix(DAY, 2_810_000, FixingStatus.FINAL);
        assertThat(world.cosigner(2).attest(source("2.80")).refused()).hasSize(1);
        world.settle();
        assertThat(world.info().at("/contracts/feeds")).isEmpty();

        assertThat(world.cosigner(2).attest(source("2.81")).signed()).hasSize(1);
        world.settle();
        String feed = contract("feeds/H100");
        assertThat(Abi.view(world.chain, feed, Abi.call("latestRoundData()"), "latest", 5))
                .map(BigInteger::longValue)
                .containsExactly(DAY.toEpochDay(), 281_000_000L, world.nowS, world.nowS, DAY.toEpochDay());
        assertThatThrownBy(() -> world.view(feed, "getRoundData(uint80)", DAY.toEpochDay() - 1))
                .isInstanceOf(ChainException.class);
    }

    @Test
    @Tag("long")
    void checkpointsAreAnchoredAtTheInterval() throws IOException {
        world.configure("anchor-interval = 1h");
        assertThat(world.info().path("health").asString())
                .as("while supervision is down")
                .isEqualTo("running");
        for (int size : List.of(7, 8, 9)) {
            String root = Base64.getEncoder().encodeToString(Hash.sha256(new byte[size]));
            world.otherServices = (_, _) -> ApiJson.MAPPER.valueToTree(
                    Map.of("checkpoint", "calx/audit\n" + size + "\n" + root + "\n\n— calx/audit AAAA\n"));
            world.pass(Duration.ofMinutes(40));
            world.settle();
        }
        assertThat(List.of(7, 8, 9))
                .map(size -> world.view(world.portal.address(), "anchors(uint64)", size))
                .containsExactly(
                        new BigInteger(1, Hash.sha256(new byte[7])),
                        BigInteger.ZERO,
                        new BigInteger(1, Hash.sha256(new byte[9])));
    }
}
