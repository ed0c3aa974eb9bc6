package org.calx.provider.engine.slurm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnrootTest {
    /** The form is that of Enroot's manual: {@code docker://[USER@][REGISTRY#]IMAGE[:TAG]}. */
    @ParameterizedTest
    @CsvSource({
        "nvcr.io/nvidia/pytorch:25.06-py3, nvcr.io#nvidia/pytorch:25.06-py3",
        "ubuntu, registry-1.docker.io#library/ubuntu",
        "docker.io/python:3.12, registry-1.docker.io#library/python:3.12",
        "pytorch/pytorch:2.7.1@sha256:abc, registry-1.docker.io#pytorch/pytorch:sha256:abc",
        "localhost:5000/train@sha256:abc, localhost:5000#train:sha256:abc"
    })
    void anImageIsNamedInEnrootsForm(String image, String expected) {
        assertThat(Enroot.address(image)).isEqualTo("docker://" + expected);
    }
}
