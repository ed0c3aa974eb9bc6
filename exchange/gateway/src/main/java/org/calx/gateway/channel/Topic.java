package org.calx.gateway.channel;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.calx.gateway.internal.json.Fields;
import org.calx.gateway.internal.json.TextFields;
import org.calx.gateway.json.Json;
import org.calx.view.Changes;
import tools.jackson.databind.JsonNode;

/** One channel with its subscribers. */
abstract class Topic {
    private static final ThreadLocal<TextFields> BUFFER = ThreadLocal.withInitial(TextFields::new);

    /** The relays that follow it. */
    final List<Consumer<byte[]>> relays = new ArrayList<>(0);

    private final String channel;
    private final Interval interval;
    private final Set<Subscriber> subscribers = new LinkedHashSet<>();
    private UnaryOperator<JsonNode> conversion;
    private List<Object> subjects = List.of(TopicIndex.ANY_COMMAND);
    private Predicate<Changes> precondition = _ -> true;

    private Stage stage = Stage.BEFORE_ANSWER;

    /** When a command's messages go out. A client must know an order before its fills, and those before its end. */
    enum Stage {
        BEFORE_ANSWER,
        FILLS,
        UPDATES
    }

    Topic(String channel, Interval interval) {
        this.channel = channel;
        this.interval = interval;
    }

    /** Passes every message through a conversion, unless that is null. */
    final Topic converting(UnaryOperator<JsonNode> each) {
        conversion = each;
        return this;
    }

    /** Limits it to the commands that change one of these subjects of the {@link TopicIndex}. */
    final Topic about(Object... newSubjects) {
        subjects = List.of(newSubjects);
        return this;
    }

    /** Limits it to the commands that pass a test, which must be cheap and allocate nothing. */
    final Topic onlyIf(Predicate<Changes> test) {
        precondition = test;
        return this;
    }

    /** Moves its messages behind the command's answer. It must have taken them in {@link #accept}. */
    final Topic at(Stage newStage) {
        stage = newStage;
        return this;
    }

    final Stage stage() {
        return stage;
    }

    final List<Object> subjects() {
        return subjects;
    }

    /** False if {@link #accept} can be skipped. */
    boolean mayAccept(Changes changes) {
        return precondition.test(changes);
    }

    final Interval interval() {
        return interval;
    }

    /** Takes in what a command has changed. @return whether there is something to tell */
    abstract boolean accept(Changes changes);

    /** What there is to tell, which is then told: one message each. */
    abstract List<? extends JsonNode> drain();

    /** What a new subscriber is told first. */
    List<? extends JsonNode> first() {
        return List.of();
    }

    /** Tells all subscribers what there is to tell. */
    final void publish() {
        for (JsonNode data : drain()) {
            send(data);
        }
    }

    /** Sends one message to all subscribers. */
    final void send(JsonNode data) {
        Frame message = message(data);
        for (Subscriber subscriber : subscribers) {
            subscriber.send(message);
        }
        for (int i = 0; i < relays.size(); i++) {
            relays.get(i).accept(message.bytes());
        }
    }

    /** A new subscriber's first messages, encoded. Nothing may be pending. */
    final List<byte[]> snapshot() {
        return first().stream().map(data -> message(data).bytes()).toList();
    }

    /** Adds a subscriber: what is pending is told to the others first, so that its first message fits what follows. */
    final void add(Subscriber subscriber) {
        publish();
        if (subscribers.add(subscriber)) {
            first().forEach(data -> subscriber.send(message(data)));
        }
    }

    /** Removes a subscriber. @return whether none is left */
    final boolean remove(Subscriber subscriber) {
        subscribers.remove(subscriber);
        return isUnused();
    }

    final boolean isUnused() {
        return subscribers.isEmpty() && relays.isEmpty();
    }

    /** A row as it is now, as text. */
    static <T> JsonNode row(T value, BiConsumer<T, Fields> shape) {
        TextFields json = BUFFER.get().reset();
        shape.accept(value, json);
        return json.finishAsNode();
    }

    private Frame message(JsonNode data) {
        TextFields json = BUFFER.get()
                .reset()
                .put("jsonrpc", "2.0")
                .put("method", "subscription")
                .putObject("params", converted(data), (content, params) -> params.put("channel", channel)
                        .set("data", content));
        return Frame.notification(json.finishInPlace(), channel.startsWith("user."));
    }

    private JsonNode converted(JsonNode data) {
        if (conversion == null) {
            return data;
        }
        boolean hasTextRows = data.isPojo() || data.path(0).isPojo();
        return conversion.apply(hasTextRows ? Json.parse(Json.write(data)) : data);
    }
}
