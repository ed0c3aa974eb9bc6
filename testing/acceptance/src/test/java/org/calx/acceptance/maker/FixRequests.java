package org.calx.acceptance.maker;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.calx.acceptance.maker.FixMarketData.Listing;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;

/** The requests for quotes of a {@link FixExchange}. */
final class FixRequests {
    private final Map<String, CompletableFuture<Message>> answers = new HashMap<>();

    /** Sends a QuoteRequest. @return its Quote, or a failure when its life is over */
    CompletableFuture<Message> ask(Listing listing, Duration life, Consumer<Message> sender) {
        String id = "r" + (answers.size() + 1);
        CompletableFuture<Message> answer = new CompletableFuture<>();
        answers.put(id, answer);
        Message request = FixMarketData.message("R");
        request.setString(131, id);
        Group entry = new Group(146, 55, new int[] {55, 126, 0});
        entry.setString(55, listing.symbol());
        entry.setUtcTimeStamp(126, LocalDateTime.now(ZoneOffset.UTC).plus(life), true);
        request.addGroup(entry);
        sender.accept(request);
        return answer.orTimeout(life.toMillis(), TimeUnit.MILLISECONDS);
    }

    void answer(Message quote) throws FieldNotFound {
        answers.get(quote.getString(131)).complete(quote);
    }
}
