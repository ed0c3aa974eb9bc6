package org.calx.lab.run;

/** The Home page of the demo. It has no mail server and allows no webhooks, so notifications stay on the page. */
public final class DemoHome implements DemoService {
    @Override
    public String name() {
        return "home";
    }

    @Override
    public int senderId() {
        return 79;
    }
}
