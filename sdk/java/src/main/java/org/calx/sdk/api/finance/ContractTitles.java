package org.calx.sdk.api.finance;

/** Generated; the API reference describes its fields. */
public record ContractTitles(long contractId, long attestedGpus, LoanView loan) {}
