package org.calx.fix.session;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.calx.fix.message.Frames;
import org.calx.fix.message.Tag;
import org.calx.fix.store.MessageLog;
import org.calx.fix.store.Row;
import quickfix.MessageStore;

/** The engine's store for one session. Changes are held in memory until {@link Sessions#commit} writes them with everything else. */
final class SessionStore implements MessageStore {
    /** Session messages and market data, which are gap-filled instead of resent. */
    private static final Set<String> NOT_RESENT = Set.of("0", "1", "2", "4", "5", "A", "W", "X", "f", "y", "R");

    /** The ExecTypes of a rejection and of an answer to a query. */
    private static final Set<String> WITHOUT_EFFECT = Set.of("8", "I");

    private final BooleanSupplier isUnfunded;
    private final IntFunction<Path> folders;
    private final Runnable onChange;
    private final List<MessageLog> obsolete = new ArrayList<>();
    private final Date created = new Date();
    private MessageLog log;
    /** Counts the resets. Each has its own folder, so a reset takes effect with the journal's commit. */
    private int generation;

    private int nextSender = 1;
    private int nextTarget = 1;

    /** @param folders the folder of each generation's messages */
    SessionStore(IntFunction<Path> folders, Runnable onChange, BooleanSupplier isUnfunded) {
        this.isUnfunded = isUnfunded;
        this.folders = folders;
        this.onChange = onChange;
        log = new MessageLog(folders.apply(generation));
    }

    /** What {@link #restore} reads. */
    String state() {
        return Row.of(generation, nextSender, nextTarget);
    }

    void restore(Row state) throws IOException {
        generation = state.integer();
        nextSender = state.integer();
        nextTarget = state.integer();
        log = new MessageLog(folders.apply(generation));
        log.recover(nextSender);
    }

    MessageLog log() {
        return log;
    }

    /** Deletes the messages from before a reset, once that is committed. */
    void deleteObsolete() throws IOException {
        while (!obsolete.isEmpty()) {
            obsolete.removeLast().delete();
        }
    }

    @Override
    public boolean set(int sequence, String message) {
        if (!NOT_RESENT.contains(Frames.value(message, Tag.MSG_TYPE))
                && (hasEffect(message) || !isUnfunded.getAsBoolean())) {
            log.append(sequence, message);
        }
        return true;
    }

    /** Whether it reports a change of an order or a trade. Other messages cost no money, so free accounts could fill the disk with them. */
    private static boolean hasEffect(String message) {
        String execType = Frames.value(message, Tag.EXEC_TYPE);
        return !execType.isEmpty() && !WITHOUT_EFFECT.contains(execType);
    }

    /** Gives the engine nothing, so that it answers with one gap fill, which becomes a {@link Resend}. */
    @Override
    public void get(int start, int end, Collection<String> messages) {}

    @Override
    public int getNextSenderMsgSeqNum() {
        return nextSender;
    }

    @Override
    public int getNextTargetMsgSeqNum() {
        return nextTarget;
    }

    @Override
    public void setNextSenderMsgSeqNum(int next) {
        nextSender = next;
        onChange.run();
    }

    @Override
    public void setNextTargetMsgSeqNum(int next) {
        nextTarget = next;
        onChange.run();
    }

    @Override
    public void incrNextSenderMsgSeqNum() {
        setNextSenderMsgSeqNum(nextSender + 1);
    }

    @Override
    public void incrNextTargetMsgSeqNum() {
        setNextTargetMsgSeqNum(nextTarget + 1);
    }

    @Override
    public Date getCreationTime() {
        return created;
    }

    @Override
    public void reset() {
        obsolete.add(log);
        log = new MessageLog(folders.apply(++generation));
        nextSender = 1;
        setNextTargetMsgSeqNum(1);
    }

    @Override
    public void refresh() {}
}
