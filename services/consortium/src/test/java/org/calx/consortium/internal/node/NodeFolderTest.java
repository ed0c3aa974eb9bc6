package org.calx.consortium.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.calx.consortium.Member;
import org.calx.consortium.internal.chain.Card;
import org.calx.consortium.internal.chain.Genesis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFolderTest {
    @TempDir
    Path home;

    @Test
    void onlyAMembersOwnCardChangesWhereItIsDialled() throws IOException {
        NodeFolder north = init("north");
        Card south = init("south").card();
        Card impostor = new Card(init("bank").card().member(), south.nodeId() + "@127.0.0.1:3");
        List<Card> founders = List.of(north.card(), south);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Genesis.now("gpus", List.of(south, impostor)))
                .withMessage("south and bank have the same node id");
        Genesis genesis = Genesis.now("gpus", founders);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> north.join(genesis, List.of(impostor)))
                .withMessage("south and bank have the same node id");

        Card moved = new Card(south.member(), south.nodeId() + "@127.0.0.1:4");
        north.join(genesis, List.of(moved));
        north.configure("unix:///socket");
        assertThat(north.path().resolve("config/config.toml"))
                .content()
                .contains("persistent_peers = \"" + moved.peer() + "\"");
    }

    private NodeFolder init(String name) throws IOException {
        return NodeFolder.init(home.resolve(name), name, Member.Role.VENUE, "127.0.0.1:1", "127.0.0.1:2");
    }
}
