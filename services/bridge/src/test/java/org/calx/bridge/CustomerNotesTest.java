package org.calx.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.calx.bridge.chain.ChainException;
import org.calx.bridge.chain.HttpNode;
import org.calx.bridge.chain.Node;
import org.calx.bridge.chain.Wallet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomerNotesTest {
    @Test
    void onlyOperatorsLearnWhereAKeyAndItsLibraryAre(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("signer.key"),
                "pkcs11:object=a?module-path=/missing.so&pin-source=env:PIN\n04" + "11".repeat(64));
        ChainException failure = catchThrowableOfType(
                ChainException.class, () -> Wallet.read(file).sign("0x" + "22".repeat(32)));
        assertThat(failure.getMessage()).contains(file.toString(), "/missing.so");
        assertThat(failure.customerMessage()).isEqualTo("a key cannot sign");
    }

    @Test
    void onlyOperatorsLearnWhereTheNodesAre() {
        Node first = new HttpNode("https://one.example", Duration.ZERO);
        Node second = new HttpNode("https://one.example:8545", Duration.ZERO);
        assertThat(Link.withoutAddresses(second + " lags " + first, List.of(first, second)))
                .isEqualTo("a node lags a node");
    }
}
