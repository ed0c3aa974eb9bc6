package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitSizeTest {
    @Test
    void commitsGrowOnlyWhileTheyTakeUnderASecond() {
        CommitSize size = new CommitSize();
        size.onCommit(20_000, 400_000_000);
        assertThat(size.events()).isEqualTo(50_000);
        size.onCommit(50_000, 1);
        assertThat(size.events()).isEqualTo(240_000);
        size.onCommit(240_000, 30_000_000_000L);
        assertThat(size.events()).isEqualTo(20_000);
        size.onCommit(3, 1);
        assertThat(size.events()).isEqualTo(20_000);
    }
}
