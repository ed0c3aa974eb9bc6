package org.calx.maker.fix;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.connect.fix.FixProtocol;
import org.junit.jupiter.api.Test;

class FixProtocolTest {
    @Test
    void nothingTellsOfThePasswordEvenIfTheVenueRepeatsIt() {
        String message = "8=FIX.4.4|9=61|35=5|58=open sesame is wrong|554=open sesame|925=new|1554=stays|10=123|";

        assertThat(new FixProtocol("open sesame").withoutSecrets(message.replace('|', '\u0001')))
                .isEqualTo("8=FIX.4.4|35=5|58=*** is wrong|554=***|925=***|1554=stays|".replace('|', '\u0001'));
    }
}
