package org.calx.lab.scenario;

import java.util.concurrent.TimeUnit;
import org.calx.core.engine.AccountDesk;
import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.model.CollateralOrder.BookLostPayout;
import org.calx.model.CollateralOrder.RaiseAllowance;
import org.calx.model.GapKind;
import org.calx.model.OperatorCommand;
import org.calx.model.ProtocolVersion;

/** The words for outages, lost history and its recovery. */
record GapWords(ScenarioDictionary names) {
    /** Sends the verb's command, and returns false if the verb is not one of these. */
    boolean say(String verb, Words words, Exchange exchange, CommandHeader header) {
        AccountDesk desk = exchange.accountDesk();
        Runnable command =
                switch (verb) {
                    case "presence" -> {
                        long servedNs = TimeUnit.SECONDS.toNanos(words.nextLong("the served seconds"));
                        yield () -> desk.reportPresence(header, servedNs);
                    }
                    case "loss" -> {
                        GapKind kind = words.nextConstant(GapKind.class, "a kind of loss");
                        long lostNs = TimeUnit.SECONDS.toNanos(words.nextLong("the lost seconds"));
                        yield () -> desk.recordLoss(header, kind, header.timestampNs - lostNs);
                    }
                    case "log-note" -> {
                        String note = words.next("a word");
                        yield () -> desk.logNote(header, note);
                    }
                    case "raise-allowance", "lost-payout" -> {
                        OperatorCommand order = order(verb, words);
                        yield () -> exchange.operate(header, order);
                    }
                    default -> null;
                };
        if (command == null) {
            return false;
        }
        words.expectEnd();
        if (exchange.protocolVersion().compareTo(ProtocolVersion.KEPT_PROMISES) < 0) {
            exchange.refuseLater(header);
        } else {
            command.run();
        }
        return true;
    }

    private OperatorCommand order(String verb, Words words) {
        int accountId = names.accounts.id(words.next("an account"));
        long micros = words.nextMicros("an amount");
        var currency = new SpecWords(names).currency(words);
        return "lost-payout".equals(verb)
                ? new BookLostPayout(
                        accountId, currency, micros, words.take("withdrawal") ? words.nextLong("its number") : 0)
                : new RaiseAllowance(accountId, names.senders.id(words.next("a service")), currency, micros);
    }
}
