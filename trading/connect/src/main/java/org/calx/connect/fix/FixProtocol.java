package org.calx.connect.fix;

import java.util.regex.Pattern;
import org.calx.maker.port.Protocol;

/** FIX in a recording. BodyLength and CheckSum are left out with the secrets, of which they would tell the length and the sum. */
public final class FixProtocol implements Protocol {
    private static final Pattern FRAME = field("9|10|90|95|1401|1403");
    /** SecureData, RawData, Password, NewPassword, EncryptedPassword, EncryptedNewPassword. */
    private static final Pattern SECRETS = field("91|96|554|925|1402|1404");
    /** Times and dates, and what only a real logon has: HeartBtInt and who logs on. */
    private static final Pattern PASSING = field("52|60|122|715|108|553|554");

    private final String password;

    public FixProtocol(String password) {
        this.password = password;
    }

    private static Pattern field(String tags) {
        return Pattern.compile("\\x01(" + tags + ")=[^\\x01]*");
    }

    @Override
    public String withoutSecrets(String message) {
        String bare = FRAME.matcher(message).replaceAll("");
        return Protocol.without(password, SECRETS.matcher(bare).replaceAll("\u0001$1=" + HIDDEN));
    }

    @Override
    public String gist(String message) {
        return PASSING.matcher(message).replaceAll("");
    }
}
