package org.calx.sdk.api.identity;

import java.util.List;

/** Generated; the API reference describes its fields. */
public record Customer(
        long accountId, String name, String status, String depositReference, List<BankAccount> bankAccounts) {}
