package org.calx.fix.session;

import org.calx.fix.message.FixVersion;
import org.calx.fix.message.Tag;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DefaultDataDictionaryProvider;
import quickfix.DefaultSessionFactory;
import quickfix.Group;
import quickfix.Log;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageStore;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.ApplVerID;

/** Creates QuickFIX/J sessions that have no threads, sockets or schedule of their own. */
final class Engine {
    /** The factory insists on loading dictionaries by name; it gets the smallest, which is replaced afterwards. */
    private static final String PLACEHOLDER = "FIXT11.xml";

    private Engine() {}

    /** @param qualifier tells sessions with the same CompIDs apart */
    static Session create(
            SessionName name, String venueCompId, String qualifier, Application application, MessageStore store) {
        FixVersion version = name.version();
        String sender =
                name.role() == SessionName.Role.DROP_COPY ? venueCompId + SessionName.DROP_COPY_SUFFIX : venueCompId;
        SessionID id = new SessionID(version.beginString(), sender, name.compId(), qualifier);
        SessionSettings settings = new SessionSettings();
        settings.setString(id, "ConnectionType", "acceptor");
        settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, "FIX.5.0SP2");
        settings.setString(id, Session.SETTING_DATA_DICTIONARY, PLACEHOLDER);
        settings.setString(id, Session.SETTING_TRANSPORT_DATA_DICTIONARY, PLACEHOLDER);
        settings.setBool(id, Session.SETTING_VALIDATE_CHECKSUM, false);
        try {
            Session session = new DefaultSessionFactory(
                            application, _ -> store, _ -> new Silence(), new PlainMessages())
                    .create(id, settings);
            DefaultDataDictionaryProvider dictionaries =
                    (DefaultDataDictionaryProvider) session.getDataDictionaryProvider();
            dictionaries.addTransportDictionary(version.beginString(), version.transport());
            dictionaries.addApplicationDictionary(
                    new ApplVerID(version == FixVersion.FIX44 ? ApplVerID.FIX44 : ApplVerID.FIX50SP2),
                    version.application());
            return session;
        } catch (ConfigError e) {
            throw new IllegalStateException("cannot create the session " + id, e);
        }
    }

    /** Messages without generated classes. */
    private static final class PlainMessages implements MessageFactory {
        @Override
        public Message create(String beginString, String type) {
            Message message = new Message();
            message.getHeader().setString(Tag.MSG_TYPE, type);
            return message;
        }

        @Override
        public Group create(String beginString, String type, int countTag) {
            return null;
        }
    }

    /** The engine's log lines quote whole messages, passwords included, and a client could fill the disk with them. */
    private static final class Silence implements Log {
        @Override
        public void clear() {}

        @Override
        public void onIncoming(String message) {}

        @Override
        public void onOutgoing(String message) {}

        @Override
        public void onEvent(String text) {}

        @Override
        public void onErrorEvent(String text) {}
    }
}
