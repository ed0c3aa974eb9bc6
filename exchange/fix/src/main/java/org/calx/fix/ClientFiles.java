package org.calx.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.fix.message.Dictionaries;

/** A QuickFIX initiator's settings for an acceptor on this machine, with the dictionaries that they name. */
public final class ClientFiles {
    private ClientFiles() {}

    /** Writes {@code client.cfg} and the dictionaries into a folder. @return the settings */
    public static String write(Path folder, int port, String keyId, String secret) throws IOException {
        Path home = FixAcceptor.createPrivateFolder(folder).toAbsolutePath().normalize();
        for (String file : Dictionaries.FILES) {
            Files.write(home.resolve(file), Dictionaries.published(file));
        }
        String settings = """
                [DEFAULT]
                ConnectionType=initiator
                SocketConnectHost=127.0.0.1
                SocketConnectPort=%2$s
                HeartBtInt=30
                ReconnectInterval=2
                StartTime=00:00:00
                EndTime=00:00:00
                NonStopSession=Y
                FileStorePath=%1$s/store
                # Send these in the Logon as Username (553) and Password (554). QuickFIX/J does so through LogonTag.
                Username=%4$s
                Password=%5$s
                LogonTag=553=%4$s
                LogonTag1=554=%5$s

                [SESSION]
                BeginString=FIX.4.4
                SenderCompID=CLIENT
                TargetCompID=%3$s
                DataDictionary=%1$s/FIX44.xml

                [SESSION]
                BeginString=FIXT.1.1
                DefaultApplVerID=FIX.5.0SP2
                SenderCompID=CLIENT5
                TargetCompID=%3$s
                TransportDataDictionary=%1$s/FIXT11.xml
                AppDataDictionary=%1$s/FIX50SP2.xml
                """.formatted(home, Integer.toString(port), FixSettings.DEFAULT_COMP_ID, keyId, secret);
        Files.writeString(home.resolve("client.cfg"), settings);
        return settings;
    }
}
