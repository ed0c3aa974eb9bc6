package org.calx.connect.fix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import org.calx.maker.Notices;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Link;
import org.calx.maker.port.Reconnect;
import org.calx.maker.port.Tap;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.DefaultSessionFactory;
import quickfix.FileStoreFactory;
import quickfix.InvalidMessage;
import quickfix.Log;
import quickfix.Message;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;

/**
 * A session of QuickFIX/J that the polling thread drives, over connections that are opened again whenever they are lost. Messages of ours that the
 * venue has missed are never sent again: gaps are filled, because an old order is nobody's wish any more.
 */
public final class FixSession implements AutoCloseable {
    private static final long TIMERS_NS = 100_000_000;
    /** When a session is played its heartbeats are the recorded ones. */
    private static final long NEVER_SECONDS = 86_400;

    private static final String LOGON = "A";
    private static final String SEQUENCE_RESET = "4";
    private static final Set<String> ANSWERS_TO_LOGON = Set.of("3", "5");

    /** Told on the polling thread. */
    public interface Reader {
        void onLogon();

        /** Messages of ours were skipped, so their answers may never come. */
        void onGapFilled();

        /** @param wasReached whether a venue was there @param why in its words, if it has said so */
        void onLost(boolean wasReached, String why);

        /** A message that is no heartbeat or the like; a refusal of one of ours, too. */
        void onMessage(Fields message);
    }

    private final FixEndpoint endpoint;
    private final Tap tap;
    private final Reader reader;
    private final Reconnect reconnect;
    private final SessionID id;
    private final Session session;
    private Link wire;
    private boolean wasReached;
    private boolean isGone;
    private boolean isLosing;
    private boolean hasFilledGap;
    private String said;
    private String trouble;
    private long timersNs;
    private long heardNs;

    /** Opens the sequence numbers' files, and connects at the first poll. @throws VenueRefusal if they cannot be opened */
    public FixSession(FixEndpoint endpoint, Tap tap, Notices notices, Reader reader) {
        reconnect = new Reconnect(tap, notices);
        this.endpoint = endpoint;
        this.tap = tap;
        this.reader = reader;
        id = new SessionID(endpoint.beginString(), endpoint.sender(), endpoint.target());
        try {
            SessionSettings settings = settings();
            session = new DefaultSessionFactory(
                            new Messages(),
                            new FileStoreFactory(settings),
                            _ -> new Events(),
                            new DefaultMessageFactory())
                    .create(id, settings);
        } catch (ConfigError | RuntimeException e) {
            throw new VenueRefusal(endpoint + ": " + e.getMessage(), e);
        }
    }

    private SessionSettings settings() {
        SessionSettings settings = new SessionSettings();
        settings.setString(id, "ConnectionType", "initiator");
        settings.setLong(id, Session.SETTING_HEARTBTINT, tap.isPlayed() ? NEVER_SECONDS : endpoint.heartbeatSeconds());
        settings.setBool(id, Session.SETTING_CHECK_LATENCY, !tap.isPlayed());
        settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, "FIX.5.0SP2");
        settings.setBool(id, Session.SETTING_USE_DATA_DICTIONARY, false);
        settings.setBool(id, Session.SETTING_PERSIST_MESSAGES, false);
        settings.setBool(id, Session.SETTING_RESET_ON_LOGON, endpoint.resetsAtLogon());
        settings.setString(id, "ReconnectInterval", "0");
        settings.setString(
                id,
                FileStoreFactory.SETTING_FILE_STORE_PATH,
                tap.folder(endpoint.folder()).toString());
        settings.setLong(id, FileStoreFactory.SETTING_FILE_STORE_MAX_CACHED_MSGS, 0);
        endpoint.dayStart()
                .ifPresentOrElse(
                        start -> {
                            String time = "%02d:%02d:00".formatted(start.getHour(), start.getMinute());
                            settings.setString(id, Session.SETTING_START_TIME, time);
                            settings.setString(id, Session.SETTING_END_TIME, time);
                        },
                        () -> settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true));
        return settings;
    }

    /** Gives out what has come, and connects if there is no connection. @return messages */
    public int poll(long nowNs) {
        if (wire == null && reconnect.tryAttempt(nowNs)) {
            said = null;
            trouble = null;
            wasReached = false;
            isGone = false;
            wire = tap.connect(new FixProtocol(endpoint.password()), () -> Wire.open(endpoint));
        }
        int messages = 0;
        for (Link.Told told = next(); told != null; told = next()) {
            messages++;
            take(told, nowNs);
        }
        if (wasReached && !isGone && nowNs - timersNs >= 0) {
            timersNs = nowNs + TIMERS_NS;
            drive();
        }
        if (!tap.due().isEmpty() && !isGone) {
            repeat(Fields.of(tap.due()));
        }
        if (isGone) {
            isGone = false;
            wire.close();
            wire = null;
            String why = Objects.requireNonNullElse(said == null ? trouble : said, "the connection is lost");
            reconnect.onLost(nowNs, why);
            reader.onLost(wasReached, why);
        }
        return messages;
    }

    private Link.Told next() {
        return wire == null || isGone ? null : wire.poll();
    }

    private void take(Link.Told told, long nowNs) {
        if (told.news() == Link.News.HEARD) {
            heardNs = nowNs;
            hasFilledGap = false;
            read(told.text());
            if (hasFilledGap && isLoggedOn()) {
                reader.onGapFilled();
            }
        } else if (told.news() == Link.News.OPENED) {
            wasReached = true;
            keepNumbers();
            session.setResponder(new Sender());
            drive();
        } else {
            trouble = trouble == null ? told.text() : trouble;
            lose();
        }
    }

    /** A session that is played counts on from where the real one was. */
    private void keepNumbers() {
        long sent = tap.keep("next-sent", session.getExpectedSenderNum());
        long heard = tap.keep("next-heard", session.getExpectedTargetNum());
        try {
            if (tap.isPlayed()) {
                session.setNextSenderMsgSeqNum(Math.toIntExact(sent));
                session.setNextTargetMsgSeqNum(Math.toIntExact(heard));
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Sends what the timers of the real session have sent. */
    private void repeat(Fields message) {
        switch (message.text(Tag.MSG_TYPE)) {
            case "0" -> session.generateHeartbeat();
            case "1" -> session.generateTestRequest(message.text(Tag.TEST_REQ_ID));
            case "5" -> session.generateLogout();
            default -> {
                // Not of a timer.
            }
        }
    }

    private void read(String text) {
        try {
            Received message = new Received(Fields.of(text));
            // Without a dictionary only the header is whole, which is all that a session asks for.
            message.fromString(text, null, false);
            session.next(message);
        } catch (InvalidMessage e) {
            trouble = e.getMessage();
            lose();
        } catch (Exception e) {
            throw failed(e);
        }
    }

    /** Lets the session do what is due: log on, show that somebody is here, miss who is not. */
    private void drive() {
        try {
            session.next();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private IllegalStateException failed(Exception e) {
        return new IllegalStateException(endpoint + ": " + e.getMessage(), e);
    }

    /** Gives the connection up for a reason of the caller's own. */
    public void lose(String why) {
        said = why;
        lose();
    }

    /** Gives the connection up. */
    public void lose() {
        isGone = true;
        if (!isLosing) {
            isLosing = true;
            try {
                session.disconnect("the connection is lost", false);
            } catch (IOException e) {
                throw failed(e);
            } finally {
                isLosing = false;
            }
        }
    }

    public boolean isLoggedOn() {
        return !isGone && session.isLoggedOn();
    }

    /** Sends a message, once. @return its number, which a refusal names; 0 if nobody is there */
    public long send(Outgoing message) {
        return isLoggedOn() && session.send(message) ? message.sequenceNumber() : 0;
    }

    /** Asks whether somebody is there. */
    public void ask() {
        if (isLoggedOn()) {
            session.generateTestRequest("maker");
        }
    }

    /** When something was last heard, by the clock of {@link #poll}. */
    public long heardNs() {
        return heardNs;
    }

    /** Logs out. The connection ends by itself when that is written. */
    @Override
    public void close() {
        if (isLoggedOn()) {
            session.generateLogout();
        }
        lose();
        if (wire != null) {
            wire.close();
        }
        try {
            session.close();
        } catch (IOException e) {
            throw new UncheckedIOException(endpoint.toString(), e);
        }
    }

    /** The session may keep a message until those before it have come. */
    private static final class Received extends Message {
        private static final long serialVersionUID = 1;

        private final transient Fields fields;

        private Received(Fields fields) {
            this.fields = fields;
        }
    }

    private final class Sender implements Responder {
        @Override
        public boolean send(String data) {
            wire.send(data);
            return true;
        }

        @Override
        public void disconnect() {
            isGone = true;
        }

        @Override
        public String getRemoteAddress() {
            return endpoint.host() + ":" + endpoint.port();
        }
    }

    private final class Messages extends ApplicationAdapter {
        @Override
        public void onLogon(SessionID sessionId) {
            reader.onLogon();
        }

        @Override
        public void toAdmin(Message message, SessionID sessionId) {
            hasFilledGap |= SEQUENCE_RESET.equals(Outgoing.typeOf(message));
            if (LOGON.equals(Outgoing.typeOf(message))) {
                Outgoing.setIfAny(message, Tag.USERNAME, endpoint.user());
                Outgoing.setIfAny(message, Tag.PASSWORD, endpoint.password());
            }
        }

        @Override
        public void fromAdmin(Message message, SessionID sessionId) {
            Fields fields = ((Received) message).fields;
            String type = fields.text(Tag.MSG_TYPE);
            if (ANSWERS_TO_LOGON.contains(type) && fields.has(Tag.TEXT)) {
                said = "it says: " + fields.text(Tag.TEXT);
            }
            if ("3".equals(type)) {
                reader.onMessage(fields);
            }
        }

        @Override
        public void fromApp(Message message, SessionID sessionId) {
            reader.onMessage(((Received) message).fields);
        }
    }

    /** Remembers why a connection ended. */
    private final class Events implements Log {
        @Override
        public void clear() {
            // Nothing is kept.
        }

        @Override
        public void onIncoming(String message) {
            // Nothing is kept.
        }

        @Override
        public void onOutgoing(String message) {
            // Nothing is kept.
        }

        @Override
        public void onEvent(String text) {
            // Nothing is kept.
        }

        @Override
        public void onErrorEvent(String text) {
            // Without the names of classes.
            trouble = text.replaceFirst("^.*Exception: ", "");
        }
    }
}
