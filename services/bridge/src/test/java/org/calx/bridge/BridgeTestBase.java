package org.calx.bridge;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.calx.bridge.chain.Transactor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.DynamicBytes;
import tools.jackson.databind.JsonNode;

/** Gives each test its own venue and chain. */
abstract class BridgeTestBase {
    @TempDir
    Path folder;

    BridgedVenue world;

    @BeforeEach
    void open() throws IOException {
        world = new BridgedVenue(folder, 6, "");
    }

    @AfterEach
    void close() {
        try {
            world.audit();
        } finally {
            world.close();
        }
    }

    String health() {
        return world.info().path("health").asString();
    }

    String lastState(int account) {
        return world.lastTransfer(account).path("state").asString();
    }

    String contract(String name) {
        return world.info().at("/contracts/" + name).asString();
    }

    /** Rents eight GPUs for ten hours from tomorrow, and hands the lease to the bridge. @return the token's id */
    long tokeniseLease(String reference) {
        long lease = world.call(
                        BridgedVenue.ALICE,
                        "grid.rent",
                        "request_id",
                        UUID.randomUUID().toString(),
                        "model",
                        "H100",
                        "gpus",
                        8,
                        "hours",
                        10,
                        "start_s",
                        world.nowS + 86_400)
                .path("lease_id")
                .asLong();
        world.work();
        world.call(
                BridgedVenue.ALICE,
                "grid.transfer_lease",
                "request_id",
                "t",
                "lease_id",
                lease,
                "to_account",
                BridgedVenue.TREASURY,
                "reference",
                reference);
        world.work();
        return world.lastTransfer(BridgedVenue.ALICE).path("transfer_id").asLong();
    }

    long hours(Transactor holder, long token) {
        return world.view(
                        contract("leases"),
                        "balanceOf(address,uint256)",
                        holder.wallet().address(),
                        token)
                .longValue();
    }

    void sell(long token, long hours) {
        world.alice.send(
                contract("leases"),
                "safeTransferFrom(address,address,uint256,uint256,bytes)",
                world.alice.wallet().address(),
                world.bob.wallet().address(),
                token,
                hours,
                DynamicBytes.DEFAULT);
    }

    JsonNode received(int account) {
        return world.call(account, "grid.get_received_leases");
    }
}
