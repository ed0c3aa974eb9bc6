package org.calx.grid.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.api.Renting.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobSpecTest {
    private static JobSpec read(String text) {
        return JobSpec.read(text, Map.of("SIZE", "7b"), Set.of("HF_TOKEN"), Optional.empty());
    }

    @Test
    void aSkyPilotTaskIsReadAsItIs() {
        JobSpec spec = read("""
                name: finetune
                num_nodes: 2
                workdir: .
                resources:
                  accelerators: {H100: 8}
                  use_spot: True
                  image_id: docker:nvcr.io/nvidia/pytorch:24.08-py3
                envs:
                  SIZE:
                  MODEL: llama-${SIZE}
                  PRICE: $${SIZE}
                secrets:
                  HF_TOKEN: null
                run: torchrun train.py
                """);
        assertThat(spec.resources().orElseThrow())
                .returns("H100", Demand::model)
                .returns(16, Demand::gpus)
                .returns(Tier.SPOT, Demand::tier);
        assertThat(spec.image()).contains("nvcr.io/nvidia/pytorch:24.08-py3");
        assertThat(spec.env()).isEqualTo(Map.of("SIZE", "7b", "MODEL", "llama-7b", "PRICE", "${SIZE}"));
        assertThat(spec.isBesideFile()).isFalse();
        assertThat(spec.needs()).containsExactly("image", "ranks");
    }

    @Test
    void aNoBreakSpaceIsNamed() {
        assertThatThrownBy(() -> read("name:\u00a0copied\nrun: ls")).hasMessageContaining("no-break spaces");
    }

    @Test
    void nullMeansThatAKeyIsLeftOut() {
        JobSpec spec = read("""
                ---
                name: null
                workdir: ~
                setup: null
                resources: {cloud: null, infra: , image_id: null, accelerators: H100, use_spot: yes}
                run: ls
                ---
                """);
        assertThat(List.of(spec.folder(), spec.setup(), spec.image())).allMatch(Optional::isEmpty);
        assertThat(spec.name()).isEqualTo("job");
        assertThat(spec.resources().orElseThrow().tier()).isEqualTo(Tier.SPOT);
    }

    @Test
    void aSkyPilotTaskThatDownloadsGoesWhereThereIsANetwork() {
        assertThat(read("setup: uv pip install torch\nrun: ls").needs()).contains("network");
        assertThat(read("run: cd a && git clone https://example.com/b").needs()).contains("network");
        assertThat(read("run: pip install ./a.whl\nnetwork: false").needs()).isEmpty();
        assertThat(read("run: |\n  # pip install torch\n  curl localhost:8000").needs())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources: {disk_tier: ultra}            | disk_tier must be best
            resources: {memory: 4x}                  | memory must be an amount
            resources: {labels: {a: b}, infra: aws, zone: a} | Also not supported: infra, zone
            resources: {any_of: [{infra: aws}]}      | SkyPilot's key infra is not supported
            resources: {job_recovery: {recover_on_exit_codes: 1}} | recover_on_exit_codes is not supported
            event_callback: echo                     | SkyPilot's key event_callback is not supported
            workdir: {url: 'https://example.com/a'}  | workdir must be a single value
            '--- {run: pwd}'                         | several tasks in one file
            resources: {accelerators: '80GB+'}       | must name models with their numbers
            resources: {cores: 2, cpus: 4}           | gives cores in both
            resources: {accelerators: H100, gpus: 2} | gives gpus in both
            resources: {cpus: 1, image_id: ami-1}          | virtual machines are not supported
            command: ls                              | run is the same as command
            image: --privileged                      | image must be a reference
            outputs: [a/../../b]                     | inside the working folder
            outputs: '*.pt'                          | without wildcards
            secrets: {KEY: abc}                      | does not belong in the file
            secrets: [KEY]                           | the secret KEY is missing
            env: {KEY: null}                         | env.KEY has no value
            env: {KEY: '${HF_TOKEN}'}                | no plain variable
            nodes: 0                                 | from 1 to 9999
            inputs: {../up: 's3://bucket'} | the path ../up is not supported
            file_mounts: {data: 'gs://bucket'} | an address such as s3://bucket/folder
            file_mounts: {data: {mode: MOUNT}} | a storage mount needs a name
            file_mounts: {data: {source: 's3://bucket'}} | a bucket cannot be mounted for writing
            file_mounts: {data: {name: a, store: gcs}} | key store is not supported
            file_mounts: {/proc/a: b} | the path /proc/a is not supported
            volumes: {/a: one, /a/b: two} | must not lie in each other
            array: 1001 | from 1 to 1000 jobs
            array: {SIZE: [1, 2]} | set by both the array and --env
            array: {A: &a [0,1,2,3,4,5,6,7,8,9], B: *a, C: *a, D: *a, E: *a} | with D it has 10000
            checkpoint_every: 5m | needs outputs or a volume
            volumes: {a: one, a/b: two} | must not lie in each other
            outputs_to: 's3://bucket' | outputs_to needs outputs
            """)
    void whatCannotBeHonouredIsNamed(String line, String message) {
        assertThatThrownBy(() -> read("run: ls\n" + line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void referencesAndAliasesStopAtTheLimit() {
        String head = "resources: {cores: 1}\nenv:\n  A: &a " + "x".repeat(4_000) + "\n";
        assertThat(read(head + "  B: ${A}${A}\nrun: ls").env().get("B")).hasSize(8_000);
        assertThatThrownBy(() -> read(head + "  B: " + "${A}".repeat(3_000) + "\nrun: ls"))
                .hasMessageContaining("env.B must have at most 16000");
        assertThatThrownBy(() -> read(head + "  B: &b ${A}${A}\n  C: *b\nrun: ls"))
                .hasMessageContaining("env must have at most 16000");
        assertThatThrownBy(() -> read(head + "run: ls\noutputs: [a]\noutputs_to: s3://" + "${A}".repeat(3_000)))
                .hasMessageContaining("outputs_to must have at most 16000");
        assertThatThrownBy(() -> read(head + "run: [" + "*a ,".repeat(3_000) + "ls]"))
                .hasMessageContaining("aliases expanded");
        assertThatThrownBy(() -> read(head + "run: ls\nname: " + "${A}".repeat(3_000)))
                .hasMessageContaining("name must have at most 60");
        assertThatThrownBy(() -> read(head + "run: ls\nfile_mounts: {a: " + "$A".repeat(3_000) + "}"))
                .hasMessageContaining("at most 16000");
        assertThatThrownBy(() -> read(head + "  B: ${A}${A}\nrun: ls\narray: 1000"))
                .hasMessageContaining("the jobs of an array have at most 4000000 characters");
    }
}
