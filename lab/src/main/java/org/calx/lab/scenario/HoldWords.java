package org.calx.lab.scenario;

import java.util.function.IntSupplier;
import org.calx.core.engine.AccountDesk;
import org.calx.core.engine.CommandHeader;
import org.calx.core.engine.Exchange;
import org.calx.model.AccessOrder.SetAccountStatus;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;

/** The words for allowances, holds and account status. */
final class HoldWords {
    private final ScenarioDictionary names;

    HoldWords(ScenarioDictionary names) {
        this.names = names;
    }

    /** Sends the verb's command. @return false if the verb is not one of these */
    boolean say(String verb, IntSupplier speaker, Words words, Exchange exchange, CommandHeader header) {
        AccountDesk desk = exchange.accountDesk();
        Runnable command =
                switch (verb) {
                    case "allow" -> {
                        int serviceId = names.senders.id(words.next("a service"));
                        long micros = words.nextMicros("an amount");
                        Currency currency = new SpecWords(names).currency(words);
                        yield () -> desk.setAllowance(header, speaker.getAsInt(), serviceId, micros, currency);
                    }
                    case "give-guarantee" -> {
                        int holderId = names.accounts.id(words.next("an account"));
                        long micros = words.nextMicros("a limit");
                        Currency currency = new SpecWords(names).currency(words);
                        yield () -> desk.giveGuarantee(header, speaker.getAsInt(), holderId, currency, micros);
                    }
                    case "assign-delivery" -> {
                        long deliveryId = words.nextLong("the number of a delivery");
                        int buyerId = names.accounts.id(words.next("an account"));
                        long micros = words.nextMicros("an amount");
                        yield () -> desk.assignDelivery(header, deliveryId, buyerId, micros);
                    }
                    case "hold", "release", "pay" -> ofService(verb, words, desk, header);
                    case "restrict" -> status(AccountStatus.RESTRICTED, words, exchange, header);
                    case "freeze" -> status(AccountStatus.FROZEN, words, exchange, header);
                    case "reactivate" -> status(AccountStatus.ACTIVE, words, exchange, header);
                    case "close" -> status(AccountStatus.CLOSED, words, exchange, header);
                    default -> null;
                };
        if (command == null) {
            return false;
        }
        words.expectEnd();
        if (exchange.protocolVersion().compareTo(ProtocolVersion.OPEN_VENUE) < 0) {
            exchange.refuseLater(header);
        } else {
            command.run();
        }
        return true;
    }

    private Runnable ofService(String verb, Words words, AccountDesk desk, CommandHeader header) {
        int accountId = account(words);
        long micros = words.nextMicros("an amount");
        Currency currency = new SpecWords(names).currency(words);
        if ("pay".equals(verb)) {
            words.expect("to");
        }
        int payeeId = "pay".equals(verb) ? account(words) : accountId;
        long reference = words.take("reference") ? words.nextLong("a reference") : 0;
        return switch (verb) {
            case "hold" -> () -> desk.holdFunds(header, accountId, micros, currency, reference);
            case "release" -> () -> desk.releaseFunds(header, accountId, micros, currency, reference);
            default -> () -> desk.payFunds(header, accountId, payeeId, micros, currency, reference);
        };
    }

    private Runnable status(AccountStatus status, Words words, Exchange exchange, CommandHeader header) {
        SetAccountStatus command = new SetAccountStatus(account(words), status);
        return () -> exchange.operate(header, command);
    }

    private int account(Words words) {
        return names.accounts.id(words.next("an account"));
    }
}
