package org.calx.finance.state;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.util.Optional;

/** An entity that is stored as JSON of its public fields, under the simple name of its class. Neither may be renamed. */
@JsonAutoDetect(getterVisibility = JsonAutoDetect.Visibility.NONE, isGetterVisibility = JsonAutoDetect.Visibility.NONE)
public abstract class Document {
    public long id;

    /** The account that owns it. */
    public int accountId;

    /** A second account that may list it; 0 for none. */
    public int counterparty;

    /** Whether anything can still happen to it. */
    public boolean isOpen() {
        return true;
    }

    /** The counterparty, if it has one. */
    public Optional<Integer> otherSide() {
        return Optional.of(counterparty).filter(account -> account != 0);
    }
}
