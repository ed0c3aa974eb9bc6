package org.calx.app.service.sample;

import java.util.List;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.model.Privilege;
import org.calx.service.Service;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.method.ServiceApi;

/** Registers the sample service of the guide {@code docs/internals/add-a-service.md}. */
public final class SampleProvider implements ServiceProvider {
    @Override
    public String name() {
        return "sample";
    }

    @Override
    public String summary() {
        return "stop an account once it has traded a number of lots";
    }

    @Override
    public Set<Privilege> privileges() {
        return Set.of(Privilege.PULL_KILL_SWITCH, Privilege.LIFT_KILL_SWITCH);
    }

    @Override
    public Set<String> configKeys() {
        return Set.of("max-lots");
    }

    @Override
    public List<String> migrations() {
        return List.of("CREATE TABLE budget (account INTEGER PRIMARY KEY, lots_left BIGINT NOT NULL)");
    }

    @Override
    public Service create(ServiceRuntime runtime, ServiceApi api, ConfigFile config) {
        return new LotBudgets(runtime, api, config.whole("max-lots", 1, Integer.MAX_VALUE, 1_000));
    }
}
