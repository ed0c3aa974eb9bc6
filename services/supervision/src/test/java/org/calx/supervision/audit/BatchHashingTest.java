package org.calx.supervision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.calx.report.Seeds;
import org.calx.supervision.audit.internal.Sha256Batch;
import org.junit.jupiter.api.Test;

class BatchHashingTest {
    private final Random random = new Random(Seeds.get());
    private final Sha256Batch batch = new Sha256Batch(Sha256.digest());

    private record Nodes(Map<List<Long>, ByteBuffer> byPlace) implements MerkleTree.Hashes {
        @Override
        public byte[] get(int level, long index) {
            return byPlace.get(List.of((long) level, index)).array();
        }

        @Override
        public void put(int level, long index, byte[] hash) {
            assertThat(byPlace.put(List.of((long) level, index), ByteBuffer.wrap(hash)))
                    .isNull();
        }
    }

    /** The largest batch has every length up to five blocks, and some messages that outlast all others. */
    @Test
    void batchesOfAnySizeHaveTheHashesOfTheJdk() {
        for (int count : List.of(0, 1, 1_000, 23, 24, 255, 256, 257)) {
            ByteBuffer expected = ByteBuffer.allocate(count * Sha256.BYTES);
            for (int i = 0; i < count; i++) {
                byte[] message = randomBytes(i % 250 == 9 ? 9_000 : i * 37 % 321);
                int at = batch.add(message.length, expected.position());
                System.arraycopy(message, 0, batch.bytes(), at, message.length);
                expected.put(Sha256.of(message));
            }
            byte[] hashes = new byte[expected.capacity()];
            batch.hashInto(hashes);

            assertThat(hashes).as("%d messages", count).isEqualTo(expected.array());
        }
    }

    @Test
    void aTreeGrowsByManyLeavesAsItDoesOneByOne() {
        Nodes singleNodes = new Nodes(new HashMap<>());
        Nodes batchedNodes = new Nodes(new HashMap<>());
        MerkleTree single = new MerkleTree(singleNodes, 0);
        MerkleTree batched = new MerkleTree(batchedNodes, 0);
        while (single.size() < 5_000) {
            int count = random.nextInt(random.nextBoolean() ? 4 : 300);
            byte[] leaves = randomBytes(count * Sha256.BYTES);
            for (int at = 0; at < leaves.length; at += Sha256.BYTES) {
                single.append(singleNodes, Arrays.copyOfRange(leaves, at, at + Sha256.BYTES));
            }
            batched.appendAll(batchedNodes, leaves, count, batch);

            assertThat(batched.root()).isEqualTo(single.root());
        }
        assertThat(batchedNodes).isEqualTo(singleNodes);
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
