package org.calx.lab.run;

/** The Analytics page of the demo. */
public final class DemoAnalytics implements DemoService {
    private volatile String config = "";

    @Override
    public String name() {
        return "analytics";
    }

    @Override
    public int senderId() {
        return 77;
    }

    @Override
    public String config() {
        return config;
    }

    @Override
    public AutoCloseable prepare(Context context) {
        config = "gateway = \"" + context.url() + "\"\n";
        return () -> {};
    }
}
