package org.calx.grid.job;

import java.util.regex.Pattern;

/** What the scripts of a SkyPilot task take for granted. */
final class SkyPilotScripts {
    private static final Pattern DOWNLOAD = Pattern.compile(
            "(?m)^[^#\\n]*\\b((pip3?|conda|mamba|apt|apt-get|npm) +(-\\S+ +)*(install|create|update)|uv +(sync|add)|git +clone"
                    + "|(hf|huggingface-cli) +download|(curl|wget) [^\\n]*https://)");
    private static final Pattern STOCK_TOOL =
            Pattern.compile("(?m)^([^#\\n]*[\\s;&|(])?(conda|mamba|sudo|apt|apt-get|uv) ");

    /** SkyPilot's shell is interactive, so it reads all of this file, to which a setup often adds. */
    private static final String BASHRC =
            "[ ! -f ~/.bashrc ] || { PS1='$'; eval \"$(sed '/^case $- in/,/^esac/d' ~/.bashrc)\" >/dev/null 2>&1; }; ";

    /** {@code conda activate} needs conda as a function of the shell. */
    private static final String CONDA =
            "[ \"$(command -v conda)\" = conda ] || for c in \"$(command -v conda)\" ~/miniconda3/bin/conda"
                    + " /opt/conda/bin/conda; do [ -x \"$c\" ] && eval \"$(\"$c\" shell.posix hook)\" && break; done; ";

    private static final String SUDO = "command -v sudo >/dev/null || [ \"$(id -u)\" != 0 ] ||"
            + " sudo() { while [ \"${1#-}\" != \"$1\" ]; do shift; done; env \"$@\"; }; ";

    private static final Pattern DOCKER = Pattern.compile(
            "(?:^|[;&|(]|\\b(?:then|do|else|sudo(?: -\\w)?|exec|time|nohup) ) *+(?:\\w++=\\S*+ ){0,5}(?:nvidia-)?docker"
                    + "(?: ++(?:container |image )?(?:run|buildx?|pull|compose|exec|start|create|load)|-compose)\\b");

    private static final Pattern TEXT = Pattern.compile("\"[^\"]*+\"|'[^']*+'|(?<!\\S)#.*");

    private SkyPilotScripts() {}

    /** Whether they use a Docker daemon, and name none elsewhere. */
    static boolean runDocker(String scripts) {
        return !scripts.contains("DOCKER_HOST")
                && scripts.lines().filter(line -> line.contains("docker")).anyMatch(line -> DOCKER.matcher(
                                TEXT.matcher(line.strip()).replaceAll(""))
                        .find());
    }

    /** What runs before each, on one line: SkyPilot goes on after a command that fails, and calls the working folder {@code ~/sky_workdir}. */
    static String preamble(String scripts) {
        return "set +e; "
                + (scripts.contains("sky_workdir")
                        ? "ln -sfn \"$([ ~ -ef . ] && echo . || pwd)\" ~/sky_workdir 2>/dev/null; "
                        : "")
                + BASHRC + (scripts.contains("conda") ? CONDA : "") + (scripts.contains("sudo") ? SUDO : "");
    }

    /** Whether they plainly need the internet, which SkyPilot's machines always have. */
    static boolean download(String scripts) {
        return DOWNLOAD.matcher(scripts).find();
    }

    /** Whether they call a program that SkyPilot's default image has, and that a provider's sandbox lacks. */
    static boolean useStockTools(String scripts) {
        return STOCK_TOOL.matcher(scripts).find();
    }
}
