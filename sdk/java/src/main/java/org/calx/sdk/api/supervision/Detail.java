package org.calx.sdk.api.supervision;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Detail(Case summary, List<Long> accounts, List<Raised> alerts, List<Note> notes) {}
