package org.calx.venue.internal.collect;

import java.util.List;
import java.util.Locale;

/** The sources that a collector can read, with their addresses and terms. */
public enum Source {
    GPURENTALPRICES(
            Prices.GPU,
            "https://raw.githubusercontent.com/adriannutiu/gpu-rental-prices/main/data/latest.json",
            "GPU rental price data by gpurentalprices.com (https://gpurentalprices.com), licensed under CC BY 4.0."),
    GPUHUNT(
            Prices.GPU,
            "https://dstack-gpu-pricing.s3.eu-west-1.amazonaws.com/v3",
            "Catalogues of dstack's gpuhunt. Its code is under MPL 2.0; each provider's own terms apply to the prices.",
            "providers"),
    SKYPILOT(
            Prices.GPU,
            "https://raw.githubusercontent.com/skypilot-org/skypilot-catalog/master/catalogs/v8",
            "Catalogues of SkyPilot. Each provider's own terms apply to the prices.",
            "providers"),
    AZURE(
            Prices.GPU,
            "https://prices.azure.com/api/retail/prices",
            "Public list prices of Microsoft Azure. Microsoft's terms apply."),
    AWS(
            Prices.GPU,
            "https://b0.p.awsstatic.com/pricing/2.0/meteredUnitMaps/ec2/USD/current/ec2-ondemand-without-sec-sel",
            "Public list prices of Amazon Web Services. The AWS site terms apply.",
            "regions"),
    ORACLE(
            Prices.GPU,
            "https://apexapps.oracle.com/pls/apex/cetools/api/v1/products/?currencyCode=USD",
            "Public list prices of Oracle Cloud. Oracle's terms apply."),
    MODELSDEV(
            Prices.GPU,
            "https://models.dev/api.json",
            "Token prices from models.dev, under the MIT licence. Each seller's own terms apply to the prices.",
            "model",
            "ids",
            "currencies"),
    SMARD(
            Prices.POWER,
            "https://www.smard.de/app/chart_data",
            "Bundesnetzagentur | SMARD.de, licensed under CC BY 4.0."),
    ENTSOE(
            Prices.POWER,
            "https://web-api.tp.entsoe.eu/api",
            "ENTSO-E Transparency Platform. Its terms apply, and the power exchanges may hold rights in the prices.",
            "zone",
            "area",
            "time-zone"),
    CSV(null, null, null, "prices", "file", "fields", "values"),
    JSON(null, null, null, "prices", "file", "fields", "values", "rows", "next-page");

    /** What a collector's rows are. */
    public enum Prices {
        /** Offers, from which the index is computed. */
        GPU,
        /** Day-ahead prices of a bidding zone. */
        POWER,
        /** Another administrator's daily values, on which a product settles. */
        BENCHMARK
    }

    private final Prices prices;
    private final String url;
    private final String licence;
    private final List<String> ownKeys;

    Source(Prices prices, String url, String licence, String... ownKeys) {
        this.prices = prices;
        this.url = url;
        this.licence = licence;
        this.ownKeys = List.of(ownKeys);
    }

    /** Null if the settings decide. */
    public Prices prices() {
        return prices;
    }

    String url() {
        return url;
    }

    String licence() {
        return licence;
    }

    List<String> ownKeys() {
        return ownKeys;
    }

    boolean isMapped() {
        return prices == null;
    }

    /** Its name in {@code venue.conf}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
