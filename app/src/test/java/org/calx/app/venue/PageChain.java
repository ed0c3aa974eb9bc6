package org.calx.app.venue;

import java.nio.file.Path;
import java.util.List;
import org.calx.bridge.chain.Portal;
import org.calx.bridge.chain.Rules;
import org.calx.bridge.chain.Transactor;
import org.calx.bridge.chain.Wallet;
import org.calx.bridge.tool.Anvil;
import org.calx.model.Currency;
import org.calx.testkit.process.ToolCache;

/** A local chain for the page's bridge forms. */
final class PageChain implements AutoCloseable {
    private static final long VAULT_MICROS = 1_000 * Currency.MICROS;
    private static final int DECIMALS = 6;

    private final Anvil anvil = new Anvil(ToolCache.folder("anvil"), "--block-time", "1", "--mixed-mining");

    /** Deploys a portal, fills its vault for the bridge's account, and returns the bridge's section of {@code venue.conf}. */
    String deploy(Path keys, int accountId) {
        Path relayer = keys.resolve("relayer.key");
        Path signer = keys.resolve("signer.key");
        anvil.fund(Wallet.open(relayer));
        Transactor owner = anvil.fund(Wallet.open(keys.resolve("owner.key")));
        String dollar = owner.deploy("TestDollar", DECIMALS);
        List<String> signers =
                List.of(Wallet.open(signer).address(), owner.wallet().address());
        Portal portal = owner.deployPortal(dollar, new Rules(signers, 1, 2, 2, VAULT_MICROS));
        owner.send(dollar, "mint(address,uint256)", owner.wallet().address(), VAULT_MICROS);
        owner.send(dollar, "approve(address,uint256)", portal.address(), VAULT_MICROS);
        owner.send(portal.address(), "deposit(uint32,uint256)", accountId, VAULT_MICROS);
        return """
            services.bridge {
              rpc = ["%s"], chain-id = %d, portal = "%s", account = %d
              relayer-key = "%s", signer-keys = ["%s"], poll = 1s, destination-wait = 0s
            }
            """.formatted(anvil.url(), portal.chainId(), portal.address(), accountId, relayer, signer);
    }

    @Override
    public void close() {
        anvil.close();
    }
}
