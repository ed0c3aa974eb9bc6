package org.calx.fix.message;

import java.util.Arrays;
import java.util.Optional;
import quickfix.DataDictionary;

/** The versions that the acceptor speaks. A version's dictionaries are loaded on first use, by any thread. */
public enum FixVersion {
    FIX44("FIX.4.4", "FIX44.xml", "FIX44.xml"),
    FIX50SP2("FIXT.1.1", "FIXT11.xml", "FIX50SP2.xml");

    /** The ApplVerID of FIX 5.0 SP2. */
    public static final String APPL_VER_ID = "9";

    private final String beginString;
    private final String transportFile;
    private final String applicationFile;
    private volatile DataDictionary transport;
    private volatile DataDictionary application;

    FixVersion(String beginString, String transportFile, String applicationFile) {
        this.beginString = beginString;
        this.transportFile = transportFile;
        this.applicationFile = applicationFile;
    }

    /** The version with this BeginString. */
    public static Optional<FixVersion> of(String beginString) {
        return Arrays.stream(values())
                .filter(version -> version.beginString.equals(beginString))
                .findFirst();
    }

    public String beginString() {
        return beginString;
    }

    /** The dictionary of the header and the session messages. */
    public DataDictionary transport() {
        if (transport == null) {
            load();
        }
        return transport;
    }

    /** The dictionary of the application messages. */
    public DataDictionary application() {
        if (application == null) {
            load();
        }
        return application;
    }

    private synchronized void load() {
        if (transport == null) {
            application = Dictionaries.load(applicationFile);
            transport = transportFile.equals(applicationFile) ? application : Dictionaries.load(transportFile);
        }
    }
}
