package org.calx.fix.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.fix.message.FixVersion;
import org.calx.fix.message.Inbound;
import org.calx.fix.message.Rejection;
import org.calx.fix.store.Journal;
import org.calx.fix.store.MessageLog;
import org.calx.fix.store.Row;
import org.calx.model.RejectReason;

/** All sessions of an acceptor, and the commit that makes their state durable. Used on the gateway's loop. */
public final class Sessions {
    /** Sessions that an account may have; beyond that, a new one replaces the oldest that is unused. */
    static final int MAX_PER_ACCOUNT = 32;

    private static final String PREFIX = "session ";
    private static final String LAST_ID = "last-session";

    private final Journal journal;
    private final Path folder;
    private final String compId;
    private final Map<Long, FixSession> byId = new LinkedHashMap<>();
    private final Map<Integer, List<FixSession>> byAccount = new HashMap<>();
    private final Set<FixSession> connected = new LinkedHashSet<>();
    private final Set<FixSession> changed = new LinkedHashSet<>();
    private final List<FixSession> removed = new ArrayList<>();
    private final List<Runnable> afterCommit = new ArrayList<>();
    private SessionListener listener;
    private Predicate<FixSession> isInUse;
    private IntPredicate isUnfunded = _ -> false;
    private long lastId;

    /** Restores the sessions of a journal. @param folder where their messages are @param compId the venue's */
    public Sessions(Journal journal, Path folder, String compId) throws IOException {
        this.journal = journal;
        this.folder = Files.createDirectories(folder);
        this.compId = compId;
        lastId = Long.parseLong(Objects.requireNonNullElse(journal.get(LAST_ID), "0"));
        Map<String, String> stored = new LinkedHashMap<>();
        journal.forEach(PREFIX, stored::put);
        for (Map.Entry<String, String> entry : stored.entrySet()) {
            Row row = new Row(entry.getValue());
            SessionName name = new SessionName(
                    row.integer(), FixVersion.valueOf(row.text()), SessionName.Role.valueOf(row.text()), row.text());
            add(Long.parseLong(entry.getKey()), name).store().restore(row);
        }
        deleteOrphans();
    }

    /** A crash can leave the messages of a reset or a session that was not committed, and their folder's name will be used again. */
    private void deleteOrphans() throws IOException {
        Set<Path> used = byId.values().stream()
                .map(session -> session.store().log().folder())
                .collect(Collectors.toSet());
        try (Stream<Path> folders = Files.list(folder)) {
            for (Path orphan : folders.filter(each -> Files.isDirectory(each) && !used.contains(each))
                    .toList()) {
                MessageLog log = new MessageLog(orphan);
                log.recover(0);
                log.delete();
            }
        }
    }

    /** @param isInUse whether a session that is not connected still has orders or requests */
    public void listen(SessionListener newListener, Predicate<FixSession> isInUse) {
        listener = newListener;
        this.isInUse = isInUse;
    }

    /** From now on keeps only reports on orders and trades for the accounts that pass this test. */
    public void limitUnfunded(IntPredicate test) {
        isUnfunded = test;
    }

    boolean isUnfunded(int accountId) {
        return isUnfunded.test(accountId);
    }

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** The session with this id, or null. */
    public FixSession byId(long id) {
        return byId.get(id);
    }

    /** The sessions of an account, oldest first. */
    public List<FixSession> of(int accountId) {
        return byAccount.getOrDefault(accountId, List.of());
    }

    /** Connects a session, which is created if need be. @return null if it has a connection already */
    FixSession connect(SessionName name, Connection connection, Inbound logon, int heartbeatSeconds) {
        FixSession session = of(name.accountId()).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseGet(() -> create(name));
        if (session.isConnected()) {
            return null;
        }
        connected.add(session);
        session.connect(connection, logon, heartbeatSeconds);
        return session;
    }

    private FixSession create(SessionName name) {
        if (of(name.accountId()).size() >= MAX_PER_ACCOUNT) {
            remove(of(name.accountId()).stream()
                    .filter(each -> !each.isConnected() && !isInUse.test(each))
                    .filter(each -> name.role() == SessionName.Role.TRADING
                            || each.name().role() != SessionName.Role.TRADING)
                    .findFirst()
                    .orElseThrow(() -> new Rejection(
                            RejectReason.TOO_MANY_SESSIONS,
                            "an account can have " + MAX_PER_ACCOUNT + " FIX sessions")));
        }
        FixSession session = add(++lastId, name);
        journal.put(LAST_ID, Long.toString(lastId));
        changed(session);
        listener.onCreated(session);
        return session;
    }

    private FixSession add(long id, SessionName name) {
        FixSession session = new FixSession(id, name, this);
        byId.put(id, session);
        byAccount.computeIfAbsent(name.accountId(), _ -> new ArrayList<>()).add(session);
        return session;
    }

    private void remove(FixSession session) {
        byId.remove(session.id());
        byAccount.get(session.accountId()).remove(session);
        changed.remove(session);
        journal.remove(PREFIX + session.id());
        removed.add(session);
    }

    /** Forgets all sessions; none may be connected. */
    public void clear() {
        List.copyOf(byId.values()).forEach(this::remove);
    }

    /** Runs the timers of the connected sessions. */
    public void runTimers() {
        List.copyOf(connected).forEach(FixSession::runTimers);
    }

    /** Whether a client waits for a commit. */
    public boolean needsCommit() {
        return !changed.isEmpty() || !afterCommit.isEmpty();
    }

    /** Stores the new messages, commits the journal with the sequence numbers, and only then lets the messages out. */
    public void commit() {
        try {
            for (FixSession session : changed) {
                SessionName name = session.name();
                session.store().log().flush();
                journal.put(
                        PREFIX + session.id(),
                        Row.of(name.accountId(), name.version(), name.role(), name.compId())
                                + session.store().state());
            }
            journal.commit();
            afterCommit.forEach(Runnable::run);
            afterCommit.clear();
            cleanUp();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write in " + folder, e);
        }
    }

    private void cleanUp() throws IOException {
        for (FixSession session : changed) {
            session.store().deleteObsolete();
            if (!session.isConnected()) {
                session.store().log().release();
            }
        }
        changed.clear();
        for (FixSession session : removed) {
            session.close();
            session.store().log().delete();
        }
        removed.clear();
    }

    /** Releases files and engines, without a commit. */
    public void close() throws IOException {
        for (FixSession session : byId.values()) {
            session.close();
        }
    }

    Path folder() {
        return folder;
    }

    public String compId() {
        return compId;
    }

    SessionListener listener() {
        return listener;
    }

    void changed(FixSession session) {
        changed.add(session);
    }

    void afterCommit(Runnable task) {
        afterCommit.add(task);
    }

    void disconnected(FixSession session) {
        connected.remove(session);
        changed(session);
        listener.onDisconnected(session);
    }
}
