package org.calx.acceptance.clearing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.EventFeed;
import org.calx.api.event.ExchangeEvent;
import org.calx.cluster.InProcessExchange;
import org.calx.model.Currency;
import org.calx.model.GapKind;
import org.calx.model.SenderRole;
import org.calx.model.internal.GapRules;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** Each venue here has the same history, as if it had been restored from one backup. */
class LostHistoryTest {
    private static final Instant BACKUP = Instant.parse("2027-01-15T12:00:00Z");
    private static final long BACKUP_NS = TimeUnit.SECONDS.toNanos(BACKUP.getEpochSecond());

    private record Numbers(int account, long journal, long gap) {}

    private static Numbers restoreAfter(Duration lost) {
        ClockedVenue venue = new ClockedVenue(BACKUP, LocalDate.of(2027, 1, 15));
        venue.done(venue.operator.openAccount(1, "kept"));
        venue.pass(lost);
        venue.done(venue.operator.recordLoss(GapKind.RESTORE, BACKUP_NS));
        venue.pass(Duration.ofSeconds(5));
        venue.done(venue.operator.recordLoss(GapKind.RESTORE, BACKUP_NS - 1));

        VenueMirror mirror = new VenueMirror(Detail.ACCOUNTS);
        EventFeed fromImage = venue.exchange.feed(venue.exchange.lastEventSequence());
        venue.done(venue.operator.requestImage());
        fromImage.poll(mirror, Integer.MAX_VALUE);
        assertThat(mirror.venue().gaps()).as("two reports of one loss").hasSize(1);
        int account = mirror.venue().lastSkippedAccountId() + 1;
        assertThat(mirror.venue().limits().maxAccounts() - account + 1)
                .as("free accounts")
                .isEqualTo(1_023);

        List<Long> journalIds = new ArrayList<>();
        venue.operator.addReader((_, _, _, event) -> {
            if (event instanceof ExchangeEvent.Posted posted) {
                journalIds.add(posted.journalId());
            }
        });
        venue.done(venue.operator.openAccount(account, "new"));
        venue.done(venue.operator.deposit(account, Currency.USD, 1));
        venue.exchange.audit();
        return new Numbers(
                account, journalIds.getFirst(), mirror.venue().gaps().getFirst().gapId());
    }

    @Test
    void twoRestoresOfOneBackupGiveOutDifferentNumbers() {
        Numbers first = restoreAfter(Duration.ofHours(6));
        Numbers second = restoreAfter(Duration.ofHours(6).plusMinutes(1));

        assertThat(first.account).isEqualTo(1_024 + 10_800 + 1);
        assertThat(second.account - first.account).isEqualTo(30);
        assertThat(second.journal - first.journal).isEqualTo(60_000_000);
        assertThat(second.gap).isGreaterThan(first.gap);
    }

    @Test
    void aDrillsCopyDoesNotWaitForTheVenuesGateways() {
        ClockedVenue venue = new ClockedVenue(BACKUP, LocalDate.of(2027, 1, 15));
        venue.done(venue.operator.registerSender(50, SenderRole.GATEWAY, 0));
        var gateway = venue.exchange.client(50, 1);
        gateway.reportPresence(0);
        gateway.poll();
        venue.exchange.poll();

        InProcessExchange copy = new InProcessExchange(() -> BACKUP_NS);
        var operator = copy.client(copy.copy(venue.exchange::writeTo).operatorId(), 1);
        var answer = operator.reportPresence(0);
        operator.poll();
        copy.poll();
        operator.poll();

        assertThat(answer).isCompletedWithValueMatching(outcome -> outcome.accepted() && outcome.reference() == 0);
    }

    @Test
    void numbersFitTheirFieldsIn2050() {
        long nowNs =
                TimeUnit.SECONDS.toNanos(Instant.parse("2050-12-31T00:00:00Z").getEpochSecond());
        assertThat(GapRules.lastRareNumber(nowNs))
                .as("a withdrawal's reference")
                .isLessThan(1_000_000_000);
        assertThat(GapRules.lastDealNumber(nowNs)).as("a stamped job").isLessThan(1L << 40);
        assertThat(GapRules.lastTradeNumber(nowNs)).as("JavaScript").isLessThan(1L << 53);
    }
}
