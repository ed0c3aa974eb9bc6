package org.calx.bridge.internal.swap;

import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Transactor;
import org.web3j.crypto.ContractUtils;
import org.web3j.utils.Numeric;

/**
 * A lock contract at its CREATE2 address (EIP-1014), which proves its constructor as well as its code. Equal code alone proves too little:
 * another constructor could have approved its deployer for all tokens, or stored a lock that holds nothing.
 */
public enum LockContract {
    TOKENS("HashedTimeLock"),
    LEASES("LeaseTimeLock");

    /** The deterministic deployment proxy, which anvil and the large chains have. It takes a salt and the creation code. */
    public static final String PROXY = "0x4e59b44847b379578588920ca78fbf26c0b4956c";

    private static final int SALT_BYTES = 32;

    private final String contractName;

    LockContract(String contractName) {
        this.contractName = contractName;
    }

    /** Returns the contract for an asset on a chain. */
    public static LockContract of(Asset asset) {
        return asset.kind() == Asset.Kind.LEASE ? LEASES : TOKENS;
    }

    /** Returns the only address that swaps accept. It is the same on every chain. */
    public String address() {
        return ContractUtils.generateCreate2ContractAddress(
                PROXY, new byte[SALT_BYTES], Numeric.hexStringToByteArray(creationCode()));
    }

    /** Deploys the contract unless it exists, and returns its address. On a chain without the proxy, that is not {@link #address}. */
    public String deploy(Transactor deployer) {
        if (!hasCode(deployer.node(), PROXY, ChainLock.LATEST)) {
            return deployer.deploy(contractName);
        }
        if (!hasCode(deployer.node(), address(), ChainLock.LATEST)) {
            deployer.transact(PROXY, Numeric.toHexString(new byte[SALT_BYTES]) + creationCode());
        }
        return address();
    }

    static boolean hasCode(Node node, String address, String block) {
        return !"0x".equals(node.call("eth_getCode", address, block).asString(""));
    }

    private String creationCode() {
        return Numeric.cleanHexPrefix(Transactor.resource(contractName + ".bin").strip());
    }
}
