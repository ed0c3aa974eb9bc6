package org.calx.consortium.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.calx.consortium.Member;
import org.calx.consortium.internal.chain.Genesis;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script stands for CometBFT 0.38, which keeps running after a consensus failure. */
class NodeTest {
    private static final String ENGINE = """
            #!/bin/sh
            echo 'E[2027-01-31|09:00:00.000] CONSENSUS FAILURE!!! err="wrong Block.Header.AppHash" stack="goroutine 1"'
            echo 'a later line'
            exec cat
            """;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private NodeFolder folder;
    private Engine engine;

    @BeforeEach
    void found(@TempDir Path home) throws IOException {
        folder = NodeFolder.init(home.resolve("node"), "a", Member.Role.VENUE, "127.0.0.1:1", "127.0.0.1:2");
        folder.join(new Genesis("test", "2999-01-01T00:00:00Z", List.of(folder.card())), List.of());
        engine = new Engine(Files.writeString(home.resolve("engine"), ENGINE));
        Files.setPosixFilePermissions(engine.program(), PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aConsensusFailureEndsTheEngineAndThenTheNode() throws Exception {
        try (Node node = new Node(folder, engine, log::add)) {
            assertThat(node.end().get(1, TimeUnit.MINUTES).orElseThrow())
                    .contains("keeps failing", "wrong Block.Header.AppHash", "from its peers")
                    .doesNotContain("goroutine");
        }
        assertThat(log.getFirst()).contains("waits until the genesis time 2999");
    }

    @Test
    void aDamagedStateIsNamedWithItsRemedy() throws IOException {
        Files.writeString(folder.path().resolve("data/ledger.db"), "x".repeat(4_096));
        assertThatIOException()
                .isThrownBy(() -> new Node(folder, engine, log::add))
                .withMessageContainingAll("not a database", "from its peers");
    }
}
