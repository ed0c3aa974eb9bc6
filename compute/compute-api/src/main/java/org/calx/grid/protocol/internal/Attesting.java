package org.calx.grid.protocol.internal;

import org.calx.service.method.Field;

/** The messages with which a GPU proves its identity to the venue. */
public final class Attesting {
    /** The length of a nonce, which SPDM fixes. */
    public static final int NONCE_BYTES = 32;

    private Attesting() {}

    /** Names a registered node. */
    public record GetNonce(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The node's name.", max = 100) String node) {}

    /** What the node's GPUs must sign within five minutes. */
    public record Nonce(@Field("32 random bytes, in hex.") String nonce) {}

    /** One GPU's answer to the node's nonce, as NVIDIA's management library returns it. */
    public record GpuEvidence(
            @Field(value = "The cluster's secret.", max = 100)
            String secret,

            @Field(value = "The node's name.", max = 100) String node,
            @Field(value = "The GPU's UUID.", max = 100) String uuid,

            @Field(value = "Its attestation certificates in PEM, the leaf first.", max = 8_192)
            String certificates,

            @Field(value = "Its signed SPDM measurement report, in base64.", max = 12_000)
            String report) {}

    /** A GPU that has proved its identity. */
    public record AttestedGpu(
            @Field("Its UUID, in small letters.") String uuid,

            @Field("The SHA-256 of the device's public key, in hex.")
            String device,

            @Field("The chip that its certificate names, such as `GH100`.")
            String chip) {}

    /** Names a GPU. */
    public record GpuUuid(
            @Field(value = "Its UUID.", min = 1, max = 100) String uuid) {}
}
