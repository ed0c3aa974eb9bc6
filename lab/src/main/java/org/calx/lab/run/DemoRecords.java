package org.calx.lab.run;

/** The records service in the demo, without the daily export. */
public final class DemoRecords implements DemoService {

    @Override
    public String name() {
        return "records";
    }

    @Override
    public int senderId() {
        return 70;
    }

    @Override
    public String config() {
        return "export = off\n";
    }
}
