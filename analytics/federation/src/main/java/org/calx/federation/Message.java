package org.calx.federation;

/**
 * What one provider sends in one step.
 *
 * @param provider its name in the plan
 * @param signature Ed25519, over these fields, the plan and every message of the earlier steps
 */
public record Message(Step step, String provider, byte[] payload, byte[] signature) {}
