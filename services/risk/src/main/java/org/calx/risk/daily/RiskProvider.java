package org.calx.risk.daily;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.model.Privilege;
import org.calx.service.Service;
import org.calx.service.ServiceProvider;
import org.calx.service.ServiceRuntime;
import org.calx.service.VenueFact;
import org.calx.service.account.AccountFact;
import org.calx.service.method.ServiceApi;
import org.calx.view.Detail;

/** Registers the service {@code risk}. */
public final class RiskProvider implements ServiceProvider {
    /** Its name in {@code venue.conf} and in its methods. */
    public static final String NAME = "risk";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String summary() {
        return "review margin, the default fund and ratings after each settlement, and watch operators";
    }

    @Override
    public Set<Privilege> privileges() {
        return Set.of(
                Privilege.SET_MARGIN_POLICY,
                Privilege.SET_RISK_RULES,
                Privilege.SET_MARKET_GUARDS,
                Privilege.SET_ACCOUNT_RISK,
                Privilege.SET_FUND_CONTRIBUTION,
                Privilege.STAGE_PAYOFF_CODE,
                Privilege.LIST_PAYOFF,
                Privilege.CALL_MARGIN);
    }

    @Override
    public Detail detail() {
        return Detail.ORDERS;
    }

    @Override
    public Set<String> configKeys() {
        return Settings.KEYS;
    }

    @Override
    public Map<String, VenueFact> factKeys() {
        return Map.of(
                "floors",
                VenueFact.SCAN_RANGES,
                "service-accounts",
                VenueFact.SERVICE_ACCOUNTS,
                HedgeMethods.HOUSE_KEY,
                VenueFact.HOUSE_MAKER);
    }

    @Override
    public boolean runsInCopy() {
        return true;
    }

    @Override
    public Set<AccountFact> accountFacts() {
        return Set.of(AccountFact.NOTICES);
    }

    @Override
    public List<String> migrations() {
        return List.of("""
            CREATE TABLE market_run (market_id INTEGER PRIMARY KEY, day INTEGER NOT NULL, calling BOOLEAN NOT NULL);
            CREATE TABLE result (kind TEXT NOT NULL, subject TEXT NOT NULL, body TEXT NOT NULL, PRIMARY KEY (kind, subject));
            CREATE TABLE risk_change (id BIGINT PRIMARY KEY, state TEXT NOT NULL, changed_ns BIGINT NOT NULL, body TEXT NOT NULL);
            CREATE INDEX risk_change_state ON risk_change (state, changed_ns);
            CREATE TABLE product_day (
                product_id INTEGER NOT NULL,
                day INTEGER NOT NULL,
                index_day INTEGER NOT NULL,
                index_micros BIGINT NOT NULL,
                futures_move BIGINT,
                scan_bps BIGINT NOT NULL,
                volume_lots BIGINT NOT NULL,
                open_interest_lots BIGINT NOT NULL,
                depth_lots BIGINT,
                PRIMARY KEY (product_id, day));
            CREATE TABLE volume (product_id INTEGER PRIMARY KEY, lots BIGINT NOT NULL);
            CREATE TABLE settlement (
                product_id INTEGER NOT NULL, symbol TEXT NOT NULL, price_micros BIGINT NOT NULL, PRIMARY KEY (product_id, symbol));
            CREATE TABLE swap_position (
                symbol TEXT NOT NULL, account INTEGER NOT NULL, lots BIGINT NOT NULL, PRIMARY KEY (symbol, account));
            CREATE TABLE own_rate (product_id INTEGER NOT NULL, bps INTEGER NOT NULL, PRIMARY KEY (product_id, bps));
            CREATE TABLE armed_auction (product_id INTEGER PRIMARY KEY);
            CREATE TABLE stress_day (currency TEXT NOT NULL, day INTEGER NOT NULL, cents BIGINT NOT NULL, PRIMARY KEY (currency, day));
            CREATE TABLE conduct (account INTEGER NOT NULL, kind TEXT NOT NULL, day INTEGER NOT NULL, PRIMARY KEY (account, kind, day));
            CREATE TABLE statement (account INTEGER PRIMARY KEY, body TEXT NOT NULL);
            CREATE TABLE rating (account INTEGER PRIMARY KEY, grade INTEGER NOT NULL);
            CREATE TABLE operator_count (
                who TEXT NOT NULL, kind TEXT NOT NULL, day INTEGER NOT NULL, total BIGINT NOT NULL, PRIMARY KEY (who, kind, day));
            CREATE TABLE operator_alert (id BIGINT PRIMARY KEY, reviewed BOOLEAN NOT NULL, day INTEGER NOT NULL, body TEXT NOT NULL)""");
    }

    @Override
    public Service create(ServiceRuntime runtime, ServiceApi api, ConfigFile config) {
        return new RiskService(runtime, api, config);
    }

    @Override
    public void check(ConfigFile config) {
        Settings.read(config);
    }
}
