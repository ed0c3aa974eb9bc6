package org.calx.grid.api.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Instancing;
import org.calx.grid.api.internal.autostop.Idling;
import org.calx.grid.protocol.internal.GpuHealth.CudaCheck;
import org.calx.service.method.Field;

/** What machines have and what workloads need of them. The records that extend released ones keep their names, which the SDKs use. */
public final class Needing {
    /** Max needs in one list. */
    public static final int MAX_NEEDS = 12;

    static final String NEEDS =
            "What the machines must have, such as `network`, `own-kernel`, `vm`, `proved`, `cuda>=12.8`, `gpu=hopper` or `processor=arm64`.";

    private Needing() {}

    /** What decides whether software runs on a node. What is not known is absent. */
    public record Platform(
            @Field("Whether workloads can reach the internet.")
            Optional<Boolean> hasNetwork,

            @Field("Whether each tenant has a kernel of its own.")
            Optional<Boolean> hasOwnKernel,

            @Field("The GPU's maker, such as `nvidia`, `amd` or `huawei`; `none` for cores.")
            Optional<String> gpuVendor,

            @Field("The GPU's architecture, such as `hopper`.")
            Optional<String> gpuArchitecture,

            @Field("The version of the GPU's driver.") Optional<String> driver,

            @Field("The newest CUDA version of that driver.")
            Optional<String> cuda,

            @Field("`amd64` or `arm64`.") Optional<String> processor,

            @Field("For NVIDIA's GPUs, whether the provider's agent has seen CUDA start in a container.")
            Optional<CudaCheck> cudaCheck) {

        /** For the reference pages. */
        public static final Platform EXAMPLE = new Platform(
                Optional.of(true),
                Optional.of(false),
                Optional.of("nvidia"),
                Optional.of("hopper"),
                Optional.of("570.86.15"),
                Optional.of("12.8"),
                Optional.of("amd64"),
                Optional.of(CudaCheck.PASSED));
    }

    /** A template's image for some machines. */
    public record TemplateImage(
            @Field(value = "The OCI image.", min = 1, max = 300)
            String image,

            @Field(value = NEEDS, max = MAX_NEEDS) List<String> needs) {}

    /** What an operator offers as a starting point. */
    public record Template(
            @JsonUnwrapped Instancing.Template template,
            @Field(value = NEEDS, max = MAX_NEEDS) Optional<List<String>> needs,

            @Field(value = "The first of these that suits the node takes the place of `image`.", max = 20)
            Optional<List<TemplateImage>> images) {

        /** All its images, in the order in which they are tried. */
        public List<TemplateImage> choices() {
            return Stream.concat(
                            images.orElse(List.of()).stream(),
                            Stream.of(new TemplateImage(template.image(), List.of())))
                    .toList();
        }
    }

    /** Why an instance that runs is not known to work. */
    public enum Startup {
        /** Its command has just begun, or has yet to open a port. */
        PENDING,
        /** Its command has not opened a port in time. */
        OVERDUE
    }

    /** An instance as its buyer sees it. */
    public record InstanceView(
            @JsonUnwrapped Instancing.InstanceView view,

            @Field("Present while it runs, but its command has just begun or has opened none of its ports.")
            Optional<Startup> startup,

            @Field(Idling.WAIT_FOR_WORK) Optional<Boolean> waitForWork) {}
}
