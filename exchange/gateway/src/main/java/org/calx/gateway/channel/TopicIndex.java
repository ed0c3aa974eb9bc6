package org.calx.gateway.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.view.AccountView;
import org.calx.view.Changes;

/** The topics that have subscribers. A command visits only those of the accounts that it changed, however many others are online. */
final class TopicIndex {
    /** In place of an account: the topic may change with any command. */
    static final int ANY_ACCOUNT = -1;

    private static final Comparator<Entry> OLDEST_FIRST = Comparator.comparingLong(Entry::number);

    private final Map<String, Entry> byKey = new LinkedHashMap<>();
    private final Map<String, Entry> shared = new LinkedHashMap<>();
    private final Map<Integer, List<Entry>> byAccount = new HashMap<>();
    private long added;

    record Entry(long number, int accountId, Topic topic) {}

    /** @return null if there is none */
    Topic get(String key) {
        Entry entry = byKey.get(key);
        return entry == null ? null : entry.topic;
    }

    /** @param accountId the account whose changes alone, beside marks, concern the topic */
    void add(String key, int accountId, Topic topic) {
        Entry entry = new Entry(added++, accountId, topic);
        byKey.put(key, entry);
        if (accountId == ANY_ACCOUNT) {
            shared.put(key, entry);
        } else {
            byAccount.computeIfAbsent(accountId, unused -> new ArrayList<>(2)).add(entry);
        }
    }

    void remove(String key) {
        Entry entry = byKey.remove(key);
        shared.remove(key);
        byAccount.computeIfPresent(entry.accountId, (unused, own) -> own.remove(entry) && own.isEmpty() ? null : own);
    }

    /** Those that a command may concern, in the order in which they were added. */
    Collection<Entry> concernedBy(Changes changes) {
        if (changes.marks()) {
            return byKey.values();
        }
        List<Entry> merged = null;
        for (AccountView account : changes.accounts()) {
            List<Entry> own = byAccount.get(account.accountId);
            if (own != null) {
                merged = merged == null ? new ArrayList<>(shared.values()) : merged;
                merged.addAll(own);
            }
        }
        if (merged == null) {
            return shared.values();
        }
        merged.sort(OLDEST_FIRST);
        return merged;
    }
}
