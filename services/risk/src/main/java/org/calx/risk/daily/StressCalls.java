package org.calx.risk.daily;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.service.ServiceRuntime;
import org.calx.service.account.Notice;
import org.calx.service.account.Notices;
import org.calx.support.Money;
import org.calx.view.AccountView;

/** Calls the holders that no longer cover their stress, after notice, while their shortfalls together exceed the prefunded resources. */
record StressCalls(ServiceRuntime runtime, Changes changes) {
    void review(Run run, Currency currency) {
        if (run.venue().venue().protocolVersion() < ProtocolVersion.KEPT_PROMISES.number()) {
            return;
        }
        boolean isUnderfunded = DefaultWatch.uncoveredMicros(run.venue(), currency)
                > DefaultWatch.prefundedMicros(run.venue(), currency);
        for (AccountView account : run.venue().accounts().all()) {
            Change.Key key = new Change.Key(Change.Kind.STRESS_CALL, currency.name(), account.accountId);
            long missingMicros = isUnderfunded ? DefaultWatch.uncoveredMicros(run.venue(), account, currency) : 0;
            Optional<Change> standing =
                    changes.find(key, Change.State.IN_FORCE).or(() -> changes.find(key, Change.State.ANNOUNCED));
            if (missingMicros == 0) {
                standing.ifPresent(change -> changes.end(run, change));
            } else if (standing.isEmpty()) {
                announce(run, key, currency, missingMicros);
            }
            boolean isCalled = changes.find(key, Change.State.IN_FORCE).isPresent();
            if (isCalled != account.cover().backing().isCalled(currency)) {
                runtime.enqueue(
                        run.sql(),
                        "the stress call of account " + account.accountId,
                        commands -> commands.setStressCall(account.accountId, currency, isCalled));
            }
        }
    }

    private void announce(Run run, Change.Key key, Currency currency, long missingMicros) {
        changes.announce(run, key, 0, missingMicros, "stress test");

        Change call = changes.find(key, Change.State.ANNOUNCED).orElseThrow();
        Notice notice = Notice.of(Notice.Topic.MARGIN_CALL)
                .inState("expected")
                .in(currency)
                .due(new Money(missingMicros), TimeUnit.NANOSECONDS.toSeconds(call.dueNs()));
        Notices.add(runtime, run.sql(), key.accountId(), "margin " + key.accountId() + " " + call.id(), notice);
    }
}
