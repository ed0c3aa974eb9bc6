package org.calx.gateway.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.calx.gateway.auth.Identity;
import org.calx.gateway.internal.io.Feed;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;
import org.calx.gateway.shape.OperatorNotes;
import org.calx.gateway.units.UnitAmounts;
import org.calx.view.ChangeListener;
import org.calx.view.Changes;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;

/** All channels and who listens to them. Used on the exchange loop's thread alone. */
public final class ChannelHub implements ChangeListener {
    private static final String USER_PREFIX = "user.";
    private static final Topic.Stage[] STAGES = Topic.Stage.values();
    /** A market maker follows every option that it quotes, so a key that may trade gets more channels. */
    private static final int TRADER_CHANNELS = 5_000;

    /** An operator's limit below the default applies to every connection. */
    private static final int DEFAULT_CHANNELS = 500;

    private final VenueMirror mirror;
    private final LongSupplier nanoTime;
    private final int maxSubscriptions;
    private final MarketTopics marketTopics;
    private final UserTopics userTopics;
    private final VenueTopics venueTopics;
    private final DeribitTopics deribitTopics;
    private final ServiceTopics serviceTopics = new ServiceTopics();
    private final TopicIndex topics = new TopicIndex();
    private final Map<Subscriber, Map<String, Subscription>> subscriptions = new HashMap<>();
    private final Map<Interval, Set<Topic>> due = new HashMap<>();
    private final Map<Interval, Long> flushedNs = new HashMap<>();
    private final Map<Topic, CompletableFuture<List<byte[]>>> wantedSnapshots = new LinkedHashMap<>();

    public ChannelHub(VenueMirror mirror, OperatorNotes notes, LongSupplier nanoTime, int maxSubscriptions) {
        this.mirror = mirror;
        this.nanoTime = nanoTime;
        this.maxSubscriptions = maxSubscriptions;
        marketTopics = new MarketTopics(mirror);
        userTopics = new UserTopics(marketTopics, mirror);
        venueTopics = new VenueTopics(mirror, notes);
        deribitTopics = new DeribitTopics(mirror);
        for (Interval interval : Interval.values()) {
            due.put(interval, new LinkedHashSet<>());
            flushedNs.put(interval, nanoTime.getAsLong());
        }
    }

    /**
     * Subscribes to those of the channels that exist; {@link #begin} starts them, so that the answer can go out before their
     * first messages. If there is none of them, if one needs a key or if they are too many, nothing is subscribed.
     *
     * @param identity who may listen to the account's channels, null for the public ones only
     * @return the channels that exist
     */
    public List<String> subscribe(Subscriber subscriber, Identity identity, List<String> asked) {
        return subscribe(subscriber, identity, identity, asked);
    }

    /**
     * The same for a connection that is signed in, even if it asks for public channels only.
     *
     * @param signedIn decides the unit of amounts and the number of channels; null for nobody
     */
    public List<String> subscribe(Subscriber subscriber, Identity identity, Identity signedIn, List<String> asked) {
        List<String> channels = asked.stream()
                .filter(channel -> find(channel, identity).isPresent())
                .toList();
        if (channels.isEmpty() && !asked.isEmpty()) {
            throw RpcException.invalid("channels", "there is no channel " + asked.getFirst());
        }
        Map<String, Subscription> mine = subscriptions.computeIfAbsent(subscriber, unused -> new LinkedHashMap<>());
        Set<String> all = new LinkedHashSet<>(mine.keySet());
        all.addAll(channels);
        boolean isTrader = signedIn != null && signedIn.mayTrade() && maxSubscriptions >= DEFAULT_CHANNELS;
        int limit = isTrader ? Math.max(TRADER_CHANNELS, maxSubscriptions) : maxSubscriptions;
        if (all.size() > limit) {
            throw new RpcException(ErrorCode.TOO_MANY_SUBSCRIPTIONS, "at most " + limit + " channels a connection");
        }
        boolean inUnits = signedIn != null && signedIn.inUnits();
        for (String channel : channels) {
            Optional<UnaryOperator<JsonNode>> conversion = inUnits && !ServiceTopics.STATUS_CHANNEL.equals(channel)
                    ? UnitAmounts.messages(channel, mirror.listings())
                    : Optional.empty();
            String key = key(channel, identity) + (conversion.isPresent() ? Identity.UNITS_SUFFIX : "");
            if (mine.containsKey(channel)
                    && !key(channel, mine.get(channel).identity).equals(key(channel, identity))) {
                // The connection has signed in to another account, and a channel's messages do not name theirs.
                leave(subscriber, mine.remove(channel));
            }
            mine.putIfAbsent(channel, new Subscription(key, identity, conversion.orElse(null)));
        }
        return channels;
    }

    /** Starts what a connection has subscribed to. */
    public void begin(Subscriber subscriber) {
        publishDue(Interval.RAW);
        if (!subscriber.isOpen()) {
            unsubscribeAll(subscriber);
            return;
        }
        subscriptions.getOrDefault(subscriber, Map.of()).forEach((channel, subscription) -> {
            if (!subscription.begun) {
                subscription.begun = true;
                topic(channel, subscription).add(subscriber);
            }
        });
    }

    /** Subscribes a relay to a public channel, as {@link Feed#open} says. Not part of the API. */
    public Feed.Tap tap(String channel, Consumer<byte[]> updates) {
        Optional<Topic> found = channel.startsWith(USER_PREFIX) ? Optional.empty() : find(channel, null);
        if (found.isEmpty()) {
            return new Feed.Tap(CompletableFuture.completedFuture(Feed.Content.NONE), CompletableFuture::new, () -> {});
        }
        // A direct subscriber that joins ends the topic's interval early, which must not cost a message for every
        // client of every relay.
        String key = found.get().interval() == Interval.RAW ? channel : "relays#" + channel;
        Topic topic = topic(channel, new Subscription(key, null, null));
        topic.relays.add(updates);
        boolean hasEvents = topic instanceof RowsTopic
                || topic instanceof ServiceTopics.Relayed && topic.first().isEmpty();
        return new Feed.Tap(
                CompletableFuture.completedFuture(hasEvents ? Feed.Content.EVENTS : Feed.Content.STATE),
                () -> wantedSnapshots.computeIfAbsent(topic, _ -> new CompletableFuture<>()),
                () -> {
                    topic.relays.remove(updates);
                    if (topic.isUnused()) {
                        drop(key, topic);
                    }
                });
    }

    /** A snapshot waits for the end of its topic's interval, so that new subscribers cause no further update. */
    private void sendSnapshots() {
        for (Topic topic : List.copyOf(wantedSnapshots.keySet())) {
            if (!due.get(topic.interval()).contains(topic)) {
                wantedSnapshots.remove(topic).complete(topic.snapshot());
            }
        }
    }

    private void drop(String key, Topic topic) {
        topics.remove(key);
        due.get(topic.interval()).remove(topic);
        wantedSnapshots.remove(topic);
    }

    private Topic topic(String channel, Subscription subscription) {
        Topic topic = topics.get(subscription.key);
        if (topic == null) {
            topic = find(channel, subscription.identity).orElseThrow().converting(subscription.conversion);
            topics.add(subscription.key, topic);
        }
        return topic;
    }

    private static String key(String channel, Identity identity) {
        return channel.startsWith(USER_PREFIX) && identity != null ? channel + "#" + identity.accountId() : channel;
    }

    /** A new topic for a channel; empty if there is no such channel. */
    private Optional<Topic> find(String channel, Identity identity) {
        if (channel.startsWith(USER_PREFIX)) {
            if (identity == null) {
                throw RpcException.ofParam(
                        ErrorCode.AUTHORIZATION_REQUIRED, "channels", channel + " needs private/subscribe");
            }
            return mirror.accounts()
                    .find(identity.accountId())
                    .flatMap(account -> userTopics.make(channel, account).or(() -> relayed(channel)));
        }
        return marketTopics
                .make(channel)
                .or(() -> venueTopics.make(channel))
                .or(() -> deribitTopics.make(channel))
                .or(() -> relayed(channel));
    }

    /** A service's channel, which no command concerns. */
    private Optional<Topic> relayed(String channel) {
        return serviceTopics.make(channel).map(Topic::about);
    }

    /** The channels that services have declared. */
    public ServiceTopics services() {
        return serviceTopics;
    }

    /**
     * Sends a service's message to the channel's subscribers.
     *
     * @param accountId whose subscribers, if the channel is private
     * @return whether there are any
     */
    public boolean publish(String channel, int accountId, JsonNode data) {
        Topic topic = topics.get(channel.startsWith(USER_PREFIX) ? channel + "#" + accountId : channel);
        // Whatever a service is called, it cannot publish on the gateway's own channels.
        if (topic instanceof ServiceTopics.Relayed) {
            topic.send(data);
            return true;
        }
        return false;
    }

    /** Publishes which services are available. */
    public void announce(JsonNode status) {
        serviceTopics.setStatus(status);
        publish(ServiceTopics.STATUS_CHANNEL, 0, status);
    }

    /** Ends subscriptions. @return the channels that were subscribed */
    public List<String> unsubscribe(Subscriber subscriber, List<String> channels) {
        Map<String, Subscription> mine = subscriptions.getOrDefault(subscriber, new HashMap<>());
        List<String> ended = new ArrayList<>();
        for (String channel : channels) {
            Subscription subscription = mine.remove(channel);
            if (subscription != null) {
                ended.add(channel);
                leave(subscriber, subscription);
            }
        }
        return ended;
    }

    /** Ends all subscriptions of a connection. */
    public void unsubscribeAll(Subscriber subscriber) {
        Map<String, Subscription> mine = subscriptions.remove(subscriber);
        if (mine != null) {
            mine.values().forEach(subscription -> leave(subscriber, subscription));
        }
    }

    private void leave(Subscriber subscriber, Subscription subscription) {
        publishDue(Interval.RAW);
        Topic topic = topics.get(subscription.key);
        if (subscription.begun && topic.remove(subscriber)) {
            drop(subscription.key, topic);
        }
    }

    @Override
    public void onChanges(Changes changes) {
        publishDue(Interval.RAW);
        List<TopicIndex.Entry> concerned = topics.concernedBy(changes);
        for (int i = 0; i < concerned.size(); i++) {
            Topic topic = concerned.get(i).topic;
            if (!topic.accept(changes)) {
                continue;
            }
            if (topic.interval() == Interval.RAW && topic.stage() == Topic.Stage.BEFORE_ANSWER) {
                topic.publish();
            } else {
                due.get(topic.interval()).add(topic);
            }
        }
    }

    /** Emits what has waited for the last command's answer, and what the channels whose interval is over have gathered. */
    public void tick() {
        publishDue(Interval.RAW);
        flush(Interval.MS_100);
        flush(Interval.AGGREGATED);
    }

    private void flush(Interval interval) {
        long now = nanoTime.getAsLong();
        if (now - flushedNs.get(interval) < interval.ms * 1_000_000) {
            return;
        }
        flushedNs.put(interval, now);
        publishDue(interval);
        sendSnapshots();
    }

    private void publishDue(Interval interval) {
        Set<Topic> topicsDue = due.get(interval);
        if (topicsDue.isEmpty()) {
            return;
        }
        for (Topic.Stage stage : STAGES) {
            for (Topic topic : topicsDue) {
                if (topic.stage() == stage) {
                    topic.publish();
                }
            }
        }
        topicsDue.clear();
    }

    private static final class Subscription {
        private final String key;
        private final Identity identity;
        private final UnaryOperator<JsonNode> conversion;
        private boolean begun;

        Subscription(String key, Identity identity, UnaryOperator<JsonNode> conversion) {
            this.conversion = conversion;
            this.key = key;
            this.identity = identity;
        }
    }
}
