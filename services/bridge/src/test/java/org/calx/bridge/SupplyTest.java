package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.bridge.BridgedVenue.ALICE;
import static org.calx.bridge.BridgedVenue.BOB;
import static org.calx.bridge.BridgedVenue.FUNDS;
import static org.calx.bridge.BridgedVenue.SELLER;
import static org.calx.bridge.BridgedVenue.TREASURY;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.calx.bridge.TwoChains.Side;
import org.calx.bridge.api.Shapes.Health;
import org.calx.bridge.api.Supply;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.tool.Anvil;
import org.calx.report.Seeds;
import org.calx.service.method.ApiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Cash and a title cross two chains at random, through reorganisations, outages and crashes. The chains' own state is the judge. */
@Tag("long")
class SupplyTest {
    private static final int STEPS = 200;
    private static final String FINAL = "finalized";
    private static final String LATEST = "latest";

    private TwoChains chains;
    private BridgedVenue world;
    private Random random;
    private long title;

    @Test
    void supplyEqualsCustodyUntilAFinalBlockChanges(@TempDir Path folder) throws IOException {
        long seed = Seeds.get();
        random = new Random(seed);
        try (TwoChains opened = new TwoChains(folder)) {
            chains = opened;
            world = opened.world;
            title = chains.registerTitle();
            chains.configure("titles = true");
            for (int step = 0; step < STEPS; step++) {
                world.crashes.enabled = random.nextInt(4) == 0;
                chains.isSecondDown = random.nextInt(8) == 0;
                act(chains.sides().get(random.nextInt(2)));
                world.work();
                assertNothingIsDoubled("step " + step);
            }
            world.crashes.enabled = false;
            chains.isSecondDown = false;
            chains.pass(Duration.ofHours(25));
            chains.settle();
            chains.settle();
            assertNothingIsLost();
            changeAFinalBlock();
            world.audit();
        }
    }

    private void act(Side side) {
        int account = random.nextBoolean() ? ALICE : BOB;
        switch (random.nextInt(12)) {
            case 0, 1 -> side.deposit(person(account), account, 1 + random.nextInt(900));
            case 2, 3 -> {
                try {
                    chains.withdraw(account, side, person(account), 10 + random.nextInt(300));
                } catch (ApiException e) {
                    assertThat(e.error()).isIn(BridgeErrors.NOT_ALLOWED, BridgeErrors.WRONG_STATE);
                }
            }
            case 4, 5, 6 -> moveTitle(side);
            case 7 -> side.reorganise(1 + random.nextInt(Anvil.FINALITY_BLOCKS));
            case 8 -> chains.pass(Duration.ofMinutes(random.nextInt(8) == 0 ? 1_500 : 2));
            default -> side.anvil().mine(1 + random.nextInt(Anvil.FINALITY_BLOCKS));
        }
    }

    private void moveTitle(Side side) {
        if (holdsTitle(SELLER)) {
            chains.transferTitle(
                    SELLER,
                    title,
                    TREASURY,
                    side.id() + ":" + world.bob.wallet().address());
        } else if (side.titles(world.bob, LATEST) == 1) {
            long token = world.lastTransfer(SELLER).path("transfer_id").asLong();
            side.as(world.bob).send(side.portal().address(), "redeemTitle(uint64,uint32)", token, SELLER);
        }
    }

    private Transactor person(int account) {
        return account == ALICE ? world.alice : world.bob;
    }

    private boolean holdsTitle(int account) {
        return world.call(account, "finance.get_titles")
                .valueStream()
                .anyMatch(each -> each.path("title_id").asLong() == title);
    }

    private long tokens(String block) {
        return chains.sides().stream()
                .mapToLong(side -> side.titles(world.bob, block))
                .sum();
    }

    /** How a customer's free cash at the venue and final dollars on both chains have changed together. */
    private double wealth(int account) {
        String address = person(account).wallet().address();
        return world.gain(account)
                + chains.sides().stream()
                        .mapToLong(side -> side.dollars(address, FINAL) - FUNDS)
                        .sum();
    }

    private static long vault(Side side) {
        return side.dollars(side.portal().address(), FINAL);
    }

    private void assertNothingIsDoubled(String when) {
        assertThat(List.of(wealth(ALICE), wealth(BOB))).as(when).allMatch(gain -> gain <= 0);
        assertThat(List.of(tokens(FINAL), tokens(LATEST)))
                .as(when)
                .allMatch(count -> count <= (holdsTitle(TREASURY) ? 1 : 0));
        for (Supply.Chain chain : chains.supply().chains()) {
            assertThat(chain.health()).as(when).isNotEqualTo(Health.HALTED);
            chain.vault().ifPresent(vault -> assertThat(vault)
                    .as(when)
                    .isEqualByComparingTo(chain.settled().add(chain.inTransit())));
        }
    }

    private void assertNothingIsLost() {
        assertThat(List.of(wealth(ALICE), wealth(BOB))).containsOnly(0.0);
        assertThat((double) vault(chains.first) + vault(chains.second))
                .isPositive()
                .isEqualTo(-world.gain(TREASURY));
        assertThat(tokens(FINAL)).isEqualTo(holdsTitle(SELLER) ? 0 : 1);
        Supply supply = chains.supply();
        assertThat(supply.balanced()).isTrue();
        assertThat(supply.chains())
                .extracting(chain -> List.of(chain.settled().longValueExact(), (long) chain.titles()))
                .isEqualTo(chains.sides().stream()
                        .map(side -> List.of(vault(side), side.titles(world.bob, FINAL)))
                        .toList());
        for (int account : List.of(ALICE, SELLER)) {
            JsonNode transfers = world.call(account, "bridge.get_transfers");
            assertThat(transfers.findValuesAsString("state"))
                    .as("the history of account " + account)
                    .contains("done");
        }
    }

    private void changeAFinalBlock() {
        chains.second.deposit(world.alice, ALICE, 50);
        chains.settle();
        double credited = world.gain(ALICE);
        chains.second.reorganise(Anvil.FINALITY_BLOCKS + 1);
        chains.first.deposit(world.alice, ALICE, 7);
        chains.settle();
        assertThat(chains.supply().chains())
                .extracting(Supply.Chain::health)
                .containsExactly(Health.RUNNING, Health.HALTED);
        assertThat(chains.supply().balanced()).isFalse();
        assertThat(world.gain(ALICE)).isEqualTo(credited + 7);
    }
}
