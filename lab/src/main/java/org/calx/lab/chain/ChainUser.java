package org.calx.lab.chain;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Cosigner;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.lab.run.DemoService.Context;
import tools.jackson.databind.JsonNode;

/** The demo's simulated people: the bridge's treasurer, the third signer of the index, and a user with a wallet. */
record ChainUser(Context context, Portal portal, Node node) implements Runnable {
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final int STEPS_PER_PAYMENT = 10;
    private static final long DEPOSIT_MICROS = 2_500_000_000L;
    private static final long ALLOWANCE = 100_000_000;

    @Override
    public void run() {
        Transactor wallet = new Transactor(node, Wallet.read(context.folder().resolve("user.key")));
        try (HttpRpc user = signIn(ChainDemo.USER);
                HttpRpc treasurer = signIn(ChainDemo.TREASURY)) {
            Cosigner signer =
                    new Cosigner(user, portal, Wallet.read(context.folder().resolve("signer-3.key")));
            for (int step = 0; ; step += act(step, user, treasurer, wallet, signer) ? 1 : 0) {
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return false to try the step again, as long as a service is starting */
    private boolean act(int step, Rpc user, Rpc treasurer, Transactor wallet, Cosigner signer) {
        String address = wallet.wallet().address();
        try {
            signer.attest(user);
            if (step == 0) {
                allow(treasurer, ChainDemo.SENDER);
                allow(user, ChainDemo.SENDER);
                allow(
                        user,
                        call(user, "public/grid.get_info", Map.of())
                                .path("agent_id")
                                .asInt());
                call(user, "private/bridge.add_destination", Map.of("destination", address));
            } else if (step == 2) {
                call(
                        user,
                        "private/grid.transfer_lease",
                        Map.of(
                                "request_id",
                                "chain",
                                "lease_id",
                                rent(user),
                                "to_account",
                                ChainDemo.TREASURY_ACCOUNT,
                                "reference",
                                address));
            } else if (step % STEPS_PER_PAYMENT == 1) {
                rent(user);
                wallet.send(portal.address(), "deposit(uint32,uint256)", ChainDemo.USER_ACCOUNT, DEPOSIT_MICROS);
            } else if (step % STEPS_PER_PAYMENT == 4) {
                call(
                        user,
                        "private/bridge.withdraw",
                        Map.of("request_id", UUID.randomUUID().toString(), "address", address, "amount", 100));
            }
            return true;
        } catch (RpcException | ChainException e) {
            return step > 2;
        }
    }

    /** The request's id makes it the same lease each time. */
    private static long rent(Rpc user) {
        return call(
                        user,
                        "private/grid.rent",
                        Map.of(
                                "request_id",
                                "chain",
                                "model",
                                "H100",
                                "gpus",
                                8,
                                "hours",
                                24,
                                "start_s",
                                Instant.now().plus(Duration.ofDays(7)).getEpochSecond()))
                .path("lease_id")
                .asLong();
    }

    private static void allow(Rpc account, int agentId) {
        call(
                account,
                "private/calx.set_allowance",
                Map.of("agent_id", agentId, "currency", "USD", "amount", ALLOWANCE));
    }

    private static JsonNode call(Rpc rpc, String method, Map<String, Object> params) {
        return rpc.call(method, params, JsonNode.class);
    }

    private HttpRpc signIn(String name) {
        return new HttpRpc(context.url(), name + "-wallet", context.secrets().get(name + "-wallet"));
    }
}
