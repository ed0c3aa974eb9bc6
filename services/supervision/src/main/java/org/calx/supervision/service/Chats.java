package org.calx.supervision.service;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.hash.Hashes;
import org.calx.service.Secrets;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Transaction;
import org.calx.supervision.internal.chat.ChatMessage;

/**
 * The imported messages and their speakers. A message's id is the leaf of its commitment in the audit log, which holds no text and no
 * name. Whatever deletes a message names the entry that allowed it, so that {@link ChatCheck} can tell an erasure from tampering.
 */
record Chats(Journal journal) {
    static final String TABLES = """
        CREATE TABLE chat_import (id BIGINT PRIMARY KEY, leaf BIGINT NOT NULL, time_ns BIGINT NOT NULL, officer TEXT NOT NULL,
            file TEXT NOT NULL, format TEXT NOT NULL, sha256 TEXT NOT NULL, reading TEXT NOT NULL, state TEXT NOT NULL,
            messages INTEGER NOT NULL, added INTEGER NOT NULL, removed_leaf BIGINT NOT NULL);
        CREATE TABLE chat_speaker (id BIGINT PRIMARY KEY, fingerprint TEXT NOT NULL UNIQUE, name TEXT NOT NULL, account INTEGER NOT NULL);
        CREATE TABLE chat_message (id BIGINT PRIMARY KEY /* clustered */, import_id BIGINT NOT NULL, fingerprint TEXT NOT NULL UNIQUE,
            conversation TEXT NOT NULL, speaker BIGINT NOT NULL, time_ms BIGINT NOT NULL, content TEXT NOT NULL, erased_leaf BIGINT NOT NULL);
        CREATE INDEX chat_message_time ON chat_message (conversation, time_ms);
        CREATE INDEX chat_message_import ON chat_message (import_id);
        CREATE INDEX chat_message_speaker ON chat_message (speaker);
        CREATE TABLE chat_hit (message BIGINT PRIMARY KEY, speaker BIGINT NOT NULL, phrases TEXT NOT NULL, investigation BIGINT NOT NULL);
        CREATE INDEX chat_hit_investigation ON chat_hit (investigation);
        CREATE INDEX chat_hit_speaker ON chat_hit (speaker);
        """;

    static final String NAMES_AND_SPANS = """
        ALTER TABLE chat_speaker ADD COLUMN conversation TEXT NOT NULL DEFAULT '';
        CREATE TABLE chat_conversation (fingerprint TEXT PRIMARY KEY, name TEXT NOT NULL);
        CREATE TABLE chat_span (import_id BIGINT NOT NULL, first_id BIGINT NOT NULL, last_id BIGINT NOT NULL);
        CREATE INDEX chat_span_import ON chat_span (import_id, first_id);
        INSERT INTO chat_span SELECT import_id, MIN(id), MAX(id) FROM chat_message GROUP BY import_id;
        """;

    /** How many messages one transaction of a removal deletes at most. */
    static final int REMOVAL_STEP = 500;

    /** MiFID II's period for recorded communications. */
    private static final int MIN_RETENTION_YEARS = 5;

    private static final int SALT_BYTES = 16;
    private static final String OF_IMPORT =
            "EXISTS (SELECT 1 FROM chat_span WHERE import_id = ? AND message BETWEEN first_id AND last_id)";

    /**
     * What a message's commitment covers. Its JSON is stored encrypted, and the commitment is that JSON's SHA-256.
     *
     * @param conversation a keyed digest, since the name may have to be erased while the message stays
     */
    record Content(String salt, String conversation, String speaker, long timeMs, String text) {
        static Content parse(String json) {
            return ApiJson.MAPPER.readValue(json, Content.class);
        }
    }

    record MessageImported(long importId, long speakerId, String commitment) {}

    record MessagesRepeated(long importId, long firstId, long lastId) {}

    record SpeakerErased(long speakerId, String officer) {}

    record ImportRemoved(long importId, String officer) {}

    /**
     * Stores the first messages of a list, and counts those to the import that the store has already or has erased.
     *
     * @param endNs when to stop, by {@link System#nanoTime}
     * @return how many it has handled; at least one
     */
    int addSlice(Transaction transaction, long importId, List<ChatMessage> messages, long endNs) {
        List<Long> added = new ArrayList<>();
        List<Long> repeated = new ArrayList<>();
        Set<String> erasedPeople = new HashSet<>();
        Map<ChatMessage.Named, String> conversations = new HashMap<>();
        int handled = 0;
        do {
            ChatMessage message = messages.get(handled++);
            String fingerprint = PersonalColumns.MESSAGE_FINGERPRINT.digest(
                    transaction,
                    message.conversation().key() + "\n" + message.speaker().key() + "\n" + message.identity());
            List<ChatCheck.Stored> known = ChatCheck.rows(transaction, "fingerprint = ?", fingerprint);
            if (known.isEmpty()) {
                String conversation = conversations.computeIfAbsent(message.conversation(), named -> {
                    String digest = PersonalColumns.CONVERSATION.digest(transaction, named.key());
                    ChatNames.add(transaction, digest, named.name());
                    return digest;
                });
                added.add(add(transaction, importId, message, fingerprint, conversation));
            } else {
                repeated.add(known.getFirst().id());
                if (known.getFirst().erasedLeaf() != 0) {
                    erasedPeople.add(message.speaker().name());
                }
            }
        } while (handled < messages.size() && Environment.nanoTime() - endNs < 0);
        ChatSpan.of(added).forEach(span -> span.addTo(transaction, importId));
        for (ChatSpan span : ChatSpan.of(repeated)) {
            span.addTo(transaction, importId);
            journal.record(transaction, new MessagesRepeated(importId, span.firstId(), span.lastId()));
        }
        erasedPeople.forEach(person -> ChatNames.eraseFile(transaction, importId, person));
        transaction.update("UPDATE chat_import SET added = added + ? WHERE id = ?", added.size(), importId);
        return handled;
    }

    private long add(
            Transaction transaction, long importId, ChatMessage message, String fingerprint, String conversation) {
        long speakerId = speakerOf(transaction, message.speaker(), conversation);
        String content = ApiJson.MAPPER.writeValueAsString(new Content(
                Secrets.randomHex(SALT_BYTES),
                conversation,
                message.speaker().name(),
                message.timeMs(),
                message.text()));
        long id = journal.record(transaction, new MessageImported(importId, speakerId, commitment(content)));
        transaction.update(
                "INSERT INTO chat_message VALUES (?, ?, ?, ?, ?, ?, ?, 0)",
                id,
                importId,
                fingerprint,
                conversation,
                speakerId,
                message.timeMs(),
                PersonalColumns.MESSAGE.seal(transaction, content, id));
        return id;
    }

    private static long speakerOf(Transaction transaction, ChatMessage.Named speaker, String conversation) {
        String fingerprint = PersonalColumns.SPEAKER_FINGERPRINT.digest(transaction, speaker.key());
        long id = transaction.number("SELECT id FROM chat_speaker WHERE fingerprint = ? AND name <> ''", fingerprint);
        if (id == 0) {
            id = transaction.number(
                    "SELECT COALESCE((SELECT id FROM chat_speaker WHERE fingerprint = ?), (SELECT MAX(id) + 1 FROM chat_speaker), 1)",
                    fingerprint);
            transaction.update(
                    "INSERT INTO chat_speaker VALUES (?, ?, ?, 0, ?)"
                            + " ON CONFLICT (id) DO UPDATE SET name = excluded.name, conversation = excluded.conversation",
                    id,
                    fingerprint,
                    PersonalColumns.SPEAKER.seal(transaction, speaker.name(), id),
                    conversation);
        }
        return id;
    }

    static String commitment(String content) {
        return Hashes.sha256Hex(content);
    }

    /** A stored message's JSON; empty if it is erased or its ciphertext was altered. */
    static Optional<String> open(Transaction transaction, long id, String stored) {
        try {
            return Optional.of(PersonalColumns.MESSAGE.open(transaction, stored, id))
                    .filter(json -> !json.isEmpty());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Erases what an account's speakers have said. @return whether it has any */
    boolean eraseAccount(Transaction transaction, int accountId, String officer) {
        List<Long> speakers = transaction.query(
                "SELECT id FROM chat_speaker WHERE account = ? AND name <> ''", row -> row.getLong(1), accountId);
        speakers.forEach(speakerId -> eraseSpeaker(transaction, speakerId, officer));
        return !speakers.isEmpty();
    }

    /** The fingerprints stay, so that importing the file again does not bring the texts back. */
    void eraseSpeaker(Transaction transaction, long speakerId, String officer) {
        long leaf = journal.record(transaction, new SpeakerErased(speakerId, officer));
        transaction
                .first(
                        "SELECT name FROM chat_speaker WHERE id = ?",
                        row -> PersonalColumns.SPEAKER.open(transaction, row.getString(1), speakerId),
                        speakerId)
                .ifPresent(person -> ChatNames.erase(transaction, speakerId, person));
        transaction.update("UPDATE chat_message SET content = '', erased_leaf = ? WHERE speaker = ?", leaf, speakerId);
        transaction.update("UPDATE chat_speaker SET name = '' WHERE id = ?", speakerId);
        transaction.update("DELETE FROM chat_hit WHERE speaker = ?", speakerId);
    }

    /** A case that rests on hits that meet this condition and has not been dismissed; 0 if there is none. */
    static long caseOn(Transaction transaction, String condition, long id) {
        return transaction.number(
                "SELECT MIN(i.id) FROM chat_hit JOIN investigation i ON i.id = investigation WHERE " + condition
                        + " AND (i.state <> 'DECIDED' OR i.action <> 'DISMISS')",
                id);
    }

    static long caseOnImport(Transaction transaction, long importId) {
        return caseOn(transaction, OF_IMPORT, importId);
    }

    /** Marks an import as removed. It keeps the spans that {@link #removeStep} has yet to delete, so a restart goes on with them. */
    void remove(Transaction transaction, long importId, String officer) {
        long leaf = journal.record(transaction, new ImportRemoved(importId, officer));
        ChatImports.markRemoved(transaction, importId, leaf);
    }

    /**
     * Deletes some of a removed import's messages that no other import has. The fingerprints of erased ones stay.
     *
     * @return false if none were left
     */
    boolean removeStep(Transaction transaction) {
        long importId = transaction.number("SELECT MIN(id) FROM chat_import WHERE state = 'REMOVED'"
                + " AND EXISTS (SELECT 1 FROM chat_span WHERE import_id = chat_import.id)");
        if (importId == 0) {
            return false;
        }
        for (ChatSpan span : ChatSpan.release(transaction, importId, REMOVAL_STEP)) {
            transaction.update("DELETE FROM chat_hit WHERE message BETWEEN ? AND ?", span.firstId(), span.lastId());
            transaction.update(
                    "DELETE FROM chat_message WHERE id BETWEEN ? AND ? AND erased_leaf = 0",
                    span.firstId(),
                    span.lastId());
        }
        if (transaction.number("SELECT MIN(first_id) FROM chat_span WHERE import_id = ?", importId) == 0) {
            deleteUnusedNames(transaction);
        }
        return true;
    }

    private static void deleteUnusedNames(Transaction transaction) {
        transaction.update("UPDATE chat_speaker SET name = '' WHERE name <> '' AND NOT EXISTS"
                + " (SELECT 1 FROM chat_message WHERE speaker = chat_speaker.id AND erased_leaf = 0)");
        transaction.update(
                "DELETE FROM chat_conversation WHERE name <> '' AND NOT EXISTS"
                        + " (SELECT 1 FROM chat_message WHERE conversation = chat_conversation.fingerprint AND erased_leaf = 0)");
    }

    /** The oldest import that has been kept long enough and on which no case rests. */
    Optional<Long> expired(Transaction transaction, int retentionYears) {
        long beforeS = Instant.ofEpochSecond(0, journal.nowNs())
                .atOffset(ZoneOffset.UTC)
                .minusYears(Math.max(MIN_RETENTION_YEARS, retentionYears))
                .toEpochSecond();
        return transaction
                .query(
                        "SELECT id FROM chat_import WHERE state <> 'REMOVED' AND time_ns / 1000000000 < ? ORDER BY id",
                        row -> row.getLong(1),
                        beforeS)
                .stream()
                .filter(importId -> caseOnImport(transaction, importId) == 0)
                .findFirst();
    }
}
