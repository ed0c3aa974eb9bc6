package org.calx.service.account;

import org.calx.service.method.Field;

/** A person who manages an account, and gets its notifications without asking. */
public record Contact(
        @Field("The person.") int personId,
        @Field("Their e-mail address.") String email) {}
