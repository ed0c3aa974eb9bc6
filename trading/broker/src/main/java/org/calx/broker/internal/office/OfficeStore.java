package org.calx.broker.internal.office;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.calx.broker.client.BrokerException;
import org.calx.broker.internal.Directory;
import org.calx.identity.Role;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.EventFields;
import org.calx.supervision.audit.LogCheck;
import org.calx.supervision.audit.MerkleTree;
import org.calx.supervision.audit.NoteKey;

/** The staff's roles and proposals, and what they did, in the same signed audit log as a venue's. Thread-safe. */
public final class OfficeStore implements AutoCloseable {
    /** The roles of a venue's staff, which are also the broker's. */
    public static final List<Role> ROLES = List.of(Role.OPERATOR, Role.COMPLIANCE, Role.REGULATOR);

    private static final long PROPOSAL_LIFETIME_NS = TimeUnit.HOURS.toNanos(1);
    private static final int PAGE_ENTRIES = 1_000;

    /** The venue's audit commands look for the log's public key in the table {@code setting}. */
    private static final String TABLES = """
            CREATE TABLE setting (name TEXT PRIMARY KEY, value TEXT NOT NULL);
            CREATE TABLE staff (name TEXT PRIMARY KEY, role TEXT NOT NULL);
            CREATE TABLE proposal (id BIGINT PRIMARY KEY, proposer TEXT NOT NULL, request TEXT NOT NULL,
                fields TEXT NOT NULL, expires_ns BIGINT NOT NULL);
            """;

    private final Store store;
    private final NoteKey key;
    private final OfficeRules rules;
    private final Supplier<Directory> directory;
    private final LongSupplier clockNs;
    private AuditLog log;

    /** What became of a request. One that was requested or approved has a second entry, unless the broker failed. */
    public enum Step {
        DENIED,
        PROPOSED,
        WITHDRAWN,
        APPROVED,
        REQUESTED,
        DONE,
        REJECTED
    }

    /**
     * An event of the audit log.
     *
     * @param request the verb and path of the API's method
     * @param detail the request's fields, or its outcome
     */
    public record StaffAct(String person, Step step, String request, String detail) {}

    /** An event with its place in the log. */
    public record Logged(long entry, long timeNs, StaffAct act) {}

    /**
     * A request that waits for a second person.
     *
     * @param proposalId its entry in the audit log
     * @param fields as JSON
     */
    public record Proposal(long proposalId, String proposer, String request, String fields, long expiresNs) {}

    /**
     * Opens the store in a broker's data folder, or creates it.
     *
     * @param directory gives the logins in force
     * @throws IOException if only the store or only its key is left
     */
    public OfficeStore(Path folder, OfficeRules rules, Supplier<Directory> directory, LongSupplier clockNs)
            throws IOException {
        this.rules = rules;
        this.directory = directory;
        this.clockNs = clockNs;
        Path file = folder.resolve("office.db");
        Path keyFile = folder.resolve("audit.key");
        if (Files.exists(keyFile) && Store.isMissingFile(file.toString())) {
            throw new IOException(
                    file + " is missing; restore it, or move away audit.key and set the staff's roles again");
        }
        store = Store.sqlite(file);
        try {
            store.migrate("office", List.of(AuditLog.TABLES, TABLES));
            if (Files.notExists(keyFile) && store.transact(AuditLog::latest).isPresent()) {
                throw new IOException(
                        keyFile + " is missing; restore it, or move away office.db and set the staff's roles again");
            }
            key = NoteKey.inFile(keyFile, "calx-broker", NoteKey.LOG);
            store.transact(sql -> sql.update("REPLACE INTO setting VALUES ('verifier', ?)", key.toString()));
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the configured rules. */
    public OfficeRules rules() {
        return rules;
    }

    /** Whether two people are needed. Ended logins count, so that removing a colleague does not lift the rule. */
    public boolean needsTwo() {
        return rules.twoApprovals()
                && directory.get().logins().values().stream().anyMatch(Directory.Login::isStaff);
    }

    /** Returns the role of a member of staff, which is that of an operator unless one was set. */
    public synchronized Role role(String person) {
        return store.transact(
                        sql -> sql.first("SELECT role FROM staff WHERE name = ?", row -> row.getString(1), person))
                .map(Role::valueOf)
                .orElse(Role.OPERATOR);
    }

    /** Sets a person's role. Their proposals end, since they were made with access that has now changed. */
    public synchronized void setAccess(String person, Role role) {
        store.transact(sql -> {
            sql.update("DELETE FROM proposal WHERE proposer = ?", person);
            return sql.update("REPLACE INTO staff VALUES (?, ?)", person, role.name());
        });
    }

    /** Returns the proposals that wait, oldest first. */
    public synchronized List<Proposal> proposals() {
        return store.transact(sql -> sql.query(
                "SELECT * FROM proposal WHERE expires_ns > ? ORDER BY id",
                row -> new Proposal(
                        row.getLong("id"),
                        row.getString("proposer"),
                        row.getString("request"),
                        row.getString("fields"),
                        row.getLong("expires_ns")),
                clockNs.getAsLong()));
    }

    /** Stores and logs a proposal. */
    public synchronized Proposal propose(String person, String request, String fields) {
        long nowNs = clockNs.getAsLong();
        long expiresNs = nowNs + PROPOSAL_LIFETIME_NS;
        return store.transact(sql -> {
            long id = append(sql, new StaffAct(person, Step.PROPOSED, request, fields));
            sql.update("DELETE FROM proposal WHERE expires_ns <= ?", nowNs);
            sql.update("INSERT INTO proposal VALUES (?, ?, ?, ?, ?)", id, person, request, fields, expiresNs);
            return new Proposal(id, person, request, fields, expiresNs);
        });
    }

    /**
     * Ends a proposal, and logs who approved or withdrew it.
     *
     * @return the log's entry; empty if the proposal has ended already
     */
    public synchronized Optional<Long> decide(Proposal proposal, String person, Step step) {
        String detail = "proposal " + proposal.proposalId() + " of " + proposal.proposer();
        return store.transact(sql -> sql.update("DELETE FROM proposal WHERE id = ?", proposal.proposalId()) == 0
                ? Optional.empty()
                : Optional.of(append(sql, new StaffAct(person, step, proposal.request(), detail))));
    }

    /** Logs an event durably, and returns its entry's number. */
    public synchronized long record(String person, Step step, String request, String detail) {
        return store.transact(sql -> append(sql, new StaffAct(person, step, request, detail)));
    }

    private long append(Transaction sql, StaffAct act) {
        if (log == null || !log.isCurrent(sql)) {
            // New signatures would hide the damage.
            if (!AuditLog.latest(sql).map(last -> isHead(sql, last)).orElse(AuditLog.size(sql) == 0)) {
                throw new BrokerException(
                        BrokerException.Reason.UNAVAILABLE, "the audit log is damaged; restore office.db");
            }
            log = new AuditLog(sql);
        }
        long entry = log.append(sql, 0, clockNs.getAsLong(), act);
        log.checkpoint(sql, key);
        AuditLog.thinCheckpoints(sql, entry, log.size());
        return entry;
    }

    private boolean isHead(Transaction sql, Checkpoint last) {
        return last.isSignedBy(key)
                && last.size() == AuditLog.size(sql)
                && Arrays.equals(last.root(), new MerkleTree(AuditLog.hashes(sql), last.size()).root());
    }

    /** Returns a page of the log from this entry on, which is empty at the log's end. */
    public synchronized List<Logged> entries(long from) {
        return store.transact(sql -> {
            List<Logged> page = new ArrayList<>();
            long size = AuditLog.size(sql);
            long first = Math.clamp(from, 0, size);
            AuditLog.read(sql, first, Math.min(size, first + PAGE_ENTRIES), logged -> {
                Map<String, String> fields = logged.entry().fields();
                long timeNs = Long.parseLong(fields.get("timeNs"));
                page.add(new Logged(logged.leaf(), timeNs, EventFields.read(StaffAct.class, fields)));
            });
            return page;
        });
    }

    /** Recomputes the log against its signatures, and returns the first damage. */
    public synchronized Optional<LogCheck.Damage> check() {
        return LogCheck.run(store, key, List.of());
    }

    @Override
    public synchronized void close() {
        store.close();
    }
}
