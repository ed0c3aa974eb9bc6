package org.calx.finance.credit;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.finance.state.Books;
import org.calx.finance.state.Document;
import org.calx.service.method.ApiException;
import org.calx.service.method.ApiJson;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.DecideItem;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.store.Transaction;
import tools.jackson.core.JacksonException;

/** Notes titles and loans in the log, and rebuilds those that the store has lost. */
record LostCredit(Books books) {
    /** The kind of note with a part of a document: kind, number, part, parts and Base64. */
    static final String DOCUMENT = "document";

    /** The kind of note with a title and its owner, and of the open item about it. */
    static final String TITLE = "title";

    static final int UNKNOWN_OWNER = -1;

    private static final int PART_CHARS = 200;

    static void declare(Recovery recovery, BiConsumer<Transaction, Consumer<Books>> within) {
        Map<String, Map<Integer, String>> parts = new HashMap<>();
        recovery.onLostNote(DOCUMENT, (sql, note) -> {
            String deal = note.word(1) + " " + note.word(2);
            parts.computeIfAbsent(deal, _ -> new TreeMap<>()).put(note.id(3), note.word(5));
            if (parts.get(deal).size() == note.id(4)) {
                within.accept(sql, books -> new LostCredit(books)
                        .restore(deal, String.join("", parts.remove(deal).values())));
            }
        });
        recovery.onLostNote(
                TITLE,
                (sql, note) -> within.accept(sql, books -> books.find(Title.class, note.number(1))
                        .ifPresent(title -> new LostCredit(books).reportOwner(title, "the log", note.id(2)))));
        recovery.onDecision(TITLE, (sql, item, decision) -> {
            int ownerId = item.difference.dataAs(Integer.class);
            decision.accountId()
                    .filter(_ -> ownerId != UNKNOWN_OWNER)
                    .ifPresent(successorId -> recovery.nameSuccessor(sql, ownerId, successorId));
            StringBuilder outcome = new StringBuilder();
            within.accept(sql, books -> outcome.append(new LostCredit(books).decideOwner(item, decision)));
            return Optional.of(outcome.toString());
        });
    }

    void note(Document document) {
        String text = Base64.getEncoder().encodeToString(ApiJson.MAPPER.writeValueAsBytes(document));
        int parts = Math.ceilDiv(text.length(), PART_CHARS);
        for (int part = 0; part < parts; part++) {
            books.runtime
                    .recovery()
                    .note(
                            books.sql,
                            DOCUMENT,
                            Books.dealOf(document),
                            part,
                            parts,
                            text.substring(part * PART_CHARS, Math.min(text.length(), (part + 1) * PART_CHARS)));
        }
    }

    void noteOwner(Title title) {
        books.runtime.recovery().note(books.sql, TITLE, title.id, title.accountId);
    }

    /** Stores a title as it was registered, or a loan as it was requested, unless the store has it. */
    private void restore(String deal, String base64) {
        try {
            byte[] json = Base64.getDecoder().decode(base64);
            if (TITLE.equals(DealHooks.kind(deal))) {
                restore(ApiJson.MAPPER.readValue(json, Title.class));
            } else {
                restore(ApiJson.MAPPER.readValue(json, Facility.class));
            }
        } catch (JacksonException | IllegalArgumentException e) {
            System.getLogger("org.calx.finance")
                    .log(System.Logger.Level.WARNING, "the log's parts of " + deal + " do not fit together", e);
        }
    }

    private void restore(Title title) {
        boolean isFree = title.uuids.stream()
                .allMatch(uuid -> books.sql.number("SELECT COUNT(*) FROM gpu WHERE uuid = ?", uuid) == 0);
        if (isFree && books.find(Title.class, title.id).isEmpty()) {
            books.add(title, title.accountId);
            title.uuids.forEach(uuid -> books.sql.update("INSERT INTO gpu VALUES (?, ?)", uuid, title.id));
            note(title);
            reportOwner(title, "the log", title.accountId);
        }
    }

    /** Without its titles it stays lost, and its payments can only be reversed. */
    private void restore(Facility loan) {
        List<Title> free = books.owned(Title.class, loan.accountId).stream()
                .filter(title -> loan.titleIds.contains(title.id) && title.loanId == 0)
                .toList();
        if (free.size() == loan.titleIds.size()
                && books.find(Facility.class, loan.id).isEmpty()) {
            books.add(loan, loan.accountId);
            free.forEach(title -> title.loanId = loan.id);
            note(loan);
        }
    }

    /**
     * Freezes a title until an operator has decided whose it is.
     *
     * @param ownerId the owner whom the witness remembers; 0 if it was retired
     */
    void reportOwner(Title title, String witness, int ownerId) {
        boolean isKnown = ownerId == 0 || books.venue.accounts().find(ownerId).isPresent();
        String owner = ownerId == 0
                ? "nobody"
                : ownerId == UNKNOWN_OWNER
                        ? "an owner whom the venue has lost"
                        : (isKnown ? "account " : "the lost account ") + ownerId;
        boolean agrees = ownerId == title.accountId;
        Difference difference = Difference.of(
                        TITLE,
                        Books.dealOf(title),
                        "by %s, its %d %s belong to %s; the store %s"
                                .formatted(
                                        witness,
                                        title.gpus(),
                                        title.model,
                                        owner,
                                        agrees ? "had lost that" : "has account " + title.accountId),
                        Stream.of(title.accountId, ownerId)
                                .filter(id -> id > 0)
                                .distinct()
                                .toArray(Integer[]::new))
                .withRemedies(
                        ownerId == 0 ? "it is retired" : "it belongs to that owner",
                        agrees ? null : "it belongs to account " + title.accountId)
                .withData(ownerId);
        new OpenItems(books.sql).report(isKnown ? difference : difference.withUnknownOwner());
    }

    /** Gives a lost account's titles to its successor. They stay pledged, and their items no longer ask for that owner. */
    void passTitles(int lostId, int successorId) {
        for (Title title : books.owned(Title.class, lostId)) {
            long loanId = title.loanId;
            new Liens(books).releaseBond(title);
            title.transfer(successorId, "recovered");
            title.loanId = loanId;
            new OpenItems(books.sql)
                    .find(TITLE, Books.dealOf(title))
                    .filter(item -> item.difference.dataAs(Integer.class) == lostId)
                    .ifPresent(_ -> reportOwner(title, "the log", successorId));
        }
    }

    /** Carries out the decision on such an item, and returns its outcome. */
    String decideOwner(OpenItem item, DecideItem decision) {
        Title title = books.get(Title.class, DealHooks.number(item.difference.key()));
        int ownerId = decision.decision() == ItemDecision.BOOK
                ? decision.accountId().orElse(item.difference.dataAs(Integer.class))
                : title.accountId;
        if (ownerId != title.accountId) {
            if (title.loanId != 0) {
                throw ApiException.invalid(
                        "decision",
                        "must wait: the title is pledged to loan " + title.loanId + ", which must end first");
            }
            if (ownerId == 0) {
                new Titles(books).end(title);
                return "it is retired";
            }
            if (!books.venue.accounts().isOpen(ownerId)) {
                throw ApiException.invalid("account_id", "is no open account");
            }
            new Liens(books).releaseBond(title);
            title.transfer(ownerId, "recovered");
        }
        title.overrulesLedger = true;
        noteOwner(title);
        return "it belongs to account " + ownerId;
    }
}
