package org.calx.maker.fix;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.maker.Notices;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Tap;

/** A session in which one asks and waits for the whole answer. Only requests that do no harm twice: what a gap fill has skipped is sent again. */
final class Questions implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A request, and the messages that have named its id so far. */
    final class Question {
        private final String name;
        private final Outgoing request;
        private final Tag idTag;
        private final Predicate<List<Fields>> isWhole;
        private final List<Fields> answers = new ArrayList<>();
        private String id;
        private long number;
        private String refusal;
        private Predicate<List<Fields>> mayEndInSilence = _ -> false;
        private long heardNs;

        private Question(String name, Outgoing request, Tag idTag, Predicate<List<Fields>> isWhole) {
            this.name = name;
            this.request = request;
            this.idTag = idTag;
            this.isWhole = isWhole;
        }

        private void send() {
            id = ids.get();
            answers.clear();
            number = session.send(request.set(idTag, id));
        }

        /** @return whether it is settled */
        private boolean hear(Fields message) {
            boolean isReject = message.is(Tag.MSG_TYPE, "3") || message.is(Tag.MSG_TYPE, "j");
            if (isReject && message.is(Tag.REF_SEQ_NUM, Long.toString(number))) {
                refusal = name + " was rejected" + (message.has(Tag.TEXT) ? ": " + message.text(Tag.TEXT) : "");
                return true;
            }
            heardNs = message.is(idTag, id) ? System.nanoTime() : heardNs;
            return message.is(idTag, id) && answers.add(message) && isWhole.test(answers);
        }

        /** Lets silence end the answer where {@code condition} holds of what has come: FIX requires no count or end of reports. */
        Question endingInSilence(Predicate<List<Fields>> condition) {
            mayEndInSilence = condition;
            return this;
        }

        private boolean isSettled() {
            if (System.nanoTime() - heardNs >= Inquiry.QUIET_NS && mayEndInSilence.test(answers)) {
                open.remove(this);
            }
            return !open.contains(this);
        }

        /** Waits until that is known. */
        boolean isAnswered() {
            heardNs = System.nanoTime();
            if (!await(answers::size, this::isSettled)) {
                open.remove(this);
                refusal = silence(name);
            }
            return refusal == null;
        }

        /** Waits for them. @throws VenueRefusal if the request is rejected, or they do not come */
        List<Fields> answers() {
            if (!isAnswered()) {
                throw new VenueRefusal(refusal, null);
            }
            return answers;
        }
    }

    private final FixSession session;
    private final Supplier<String> ids;
    private final Consumer<Fields> listener;
    private final List<Question> open = new ArrayList<>();
    private String lost;

    /** @param ids for requests, each another @param listener is told every message, asked for or not */
    Questions(FixDoor door, Supplier<String> ids, Consumer<Fields> listener) {
        this.ids = ids;
        this.listener = listener;
        session = new FixSession(door.endpoint(), Tap.NONE, new Notices(), new Messages());
    }

    /** @throws VenueRefusal if the venue is not there or does not let it in */
    void logOn() {
        if (!await(() -> 0, session::isLoggedOn)) {
            throw new VenueRefusal(silence("the logon"), null);
        }
    }

    private String silence(String what) {
        return lost == null ? what + " has no answer" : lost;
    }

    /** Sends a request. @param idTag by which its answers name it @param isWhole whether those that have come, at least one, are all */
    Question ask(String name, Outgoing request, Tag idTag, Predicate<List<Fields>> isWhole) {
        Question question = new Question(name, request, idTag, isWhole);
        open.add(question);
        question.send();
        return question;
    }

    /** A long answer may take its time, as long as it goes on. @return whether it is done */
    private boolean await(IntSupplier progress, BooleanSupplier isDone) {
        long movedNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (lost != null || System.nanoTime() - movedNs > PATIENCE_NS) {
                return false;
            }
            int before = progress.getAsInt();
            if (session.poll(System.nanoTime()) == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
            movedNs = progress.getAsInt() == before ? movedNs : System.nanoTime();
        }
        return true;
    }

    @Override
    public void close() {
        session.close();
    }

    private final class Messages implements FixSession.Reader {
        @Override
        public void onLogon() {
            // It is waited for.
        }

        @Override
        public void onGapFilled() {
            open.forEach(Question::send);
        }

        @Override
        public void onLost(boolean wasReached, String why) {
            lost = why;
        }

        @Override
        public void onMessage(Fields message) {
            listener.accept(message);
            open.removeIf(question -> question.hear(message));
        }
    }
}
