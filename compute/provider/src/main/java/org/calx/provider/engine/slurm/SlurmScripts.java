package org.calx.provider.engine.slurm;

/** What Slurm runs as the tenant. The first argument of each is the folder of the job's files. */
final class SlurmScripts {
    /** The working folder is shared, so it is unpacked and set up once. */
    static final String BATCH = """
            #!/bin/sh
            export PATH=/usr/local/bin:/usr/bin:/bin:$PATH:/usr/local/cuda/bin
            [ "$SLURM_JOB_NUM_NODES" -gt 1 ] || exec bash "$1/task.sh" "$1" folder setup command
            trap 'exit 143' TERM
            CALX_NODE_IPS=$(for node in $(scontrol show hostnames); do
              scontrol -o show node "$node" 2>/dev/null | sed -n 's/.* NodeAddr=\\([^ ]*\\).*/\\1/p' | grep . || echo "$node"
            done)
            export CALX_NODE_IPS
            bash "$1/task.sh" "$1" folder setup || exit
            exec srun --ntasks="$SLURM_JOB_NUM_NODES" --ntasks-per-node=1 --whole --kill-on-bad-exit bash "$1/task.sh" "$1" command
            """;

    /**
     * Runs the parts that follow on one node. Output goes through a pipe, since opening a file again as {@code /dev/stderr} truncates it.
     * Slurm kills what is left when this ends, so after SIGTERM it waits for the programs that still hold the pipe.
     */
    static final String TASK = """
            trap 'stopped=1' TERM URG
            # A full disk holds the job up until there is room, and does not end its log.
            exec > >(trap '' TERM; until cat; do sleep 1; done) 2>&1
            relay=$!
            if [ -f "$1/image.sif" ]; then sh "$1/enter.sh" "$1" /calx/init.sh /calx "${@:2}"
            elif [ -d "$1/enroot" ]; then sh "$1/enroot.sh" "$1" /calx/run.sh /calx "${@:2}"
            else sh "$1/run.sh" "$@"; fi
            status=$?
            exec >&- 2>&-
            for ((tenths = 20; tenths > 0 || stopped; tenths--)); do
              kill -0 $relay || break
              sleep 0.1
            done
            # srun would answer a failure by killing the nodes that are still saving a checkpoint.
            [ -z "$stopped" ] || [ -z "$SLURM_STEP_ID" ] || exit 0
            exit $status
            """;

    /**
     * Runs the script that follows in the job's image. It has the node's network and devices, InfiniBand among them. Where the tenant has no
     * FUSE, Apptainer unpacks the image first.
     */
    static final String ENTER = """
        job=$1; shift
        set -- "$job/image.sif" sh "$@"
        [ -w /dev/fuse ] || set -- --unsquash "$@"
        [ ! -e /dev/nvidiactl ] || set -- --nv "$@"
        [ ! -e /dev/kfd ] || set -- --rocm "$@"
        for path in /usr/local/Ascend/driver /etc/ascend_install.info; do [ ! -e $path ] || set -- --bind $path "$@"; done
        exec apptainer --silent exec --pid --no-init --no-eval --no-mount home,cwd,hostfs --pwd /work --env CALX_LEASE_FOLDER=/lease \\
          --bind "$job:/calx:ro,$PWD:/work,$CALX_LEASE_FOLDER:/lease,$job/passwd:/etc/passwd:ro,$job/group:/etc/group:ro" "$@"
        """;

    /**
     * The same with Enroot, which passes no variable by itself. A job is root of a user namespace; the SSH server, which would then want other
     * users, is not. Slurm's cgroup decides which GPUs {@code all} are.
     */
    static final String ENROOT = "job=$1 own=$1/enroot; shift\n" + Enroot.FOLDERS + """
        export ENROOT_MOUNT_HOME=n ENROOT_LOGIN_SHELL=n ENROOT_REMAP_ROOT=n CALX_NODE_IPS="$(echo $CALX_NODE_IPS)"
        case $1 in
          /calx/ssh/*) set -- --mount "$job/passwd:/etc/passwd:x-create=file,bind,ro" --mount "$job/group:/etc/group:x-create=file,bind,ro" job "$@" ;;
          *) set -- --root job "$@" ;;
        esac
        for name in $(env | sed -n 's/^\\(SLURMD\\{0,1\\}_[A-Z_]*\\|CALX_NODE_IPS\\|[A-Z]*_VISIBLE_DEVICES\\)=.*/\\1/p'); do set -- --env "$name" "$@"; done
        if [ -e /dev/nvidiactl ]; then gpus=all; else gpus=void; fi
        exec enroot start --rw --rc "$job/rc.sh" --env CALX_LEASE_FOLDER=/lease --env NVIDIA_VISIBLE_DEVICES=$gpus \\
          --env NVIDIA_DRIVER_CAPABILITIES=compute,utility,video --mount "$job:/calx:x-create=dir,bind,ro" \\
          --mount "$PWD:/work:x-create=dir,bind" --mount "$CALX_LEASE_FOLDER:/lease:x-create=dir,bind" "$@"
        """;

    /** Takes the place of an image's entry point under Enroot. */
    static final String RC = "cd /work && exec /bin/sh \"$@\"\n";

    /** Serves SSH with the key that follows. Buyers log in as {@code calx}, so the server gets users of its own. */
    static final String LOGIN = """
        [ ! -f "$1/image.sif" ] || exec sh "$1/enter.sh" "$1" /calx/ssh/serve.sh "$2"
        [ ! -d "$1/enroot" ] || exec sh "$1/enroot.sh" "$1" /calx/ssh/serve.sh "$2"
        exec unshare --map-current-user --keep-caps --mount sh -c '
          mount --bind "$1/passwd" /etc/passwd && mount --bind "$1/group" /etc/group &&
          exec setpriv --ambient-caps -all --inh-caps -all sh "$1/ssh/serve.sh" "$2"' sh "$@"
        """;

    private SlurmScripts() {}
}
