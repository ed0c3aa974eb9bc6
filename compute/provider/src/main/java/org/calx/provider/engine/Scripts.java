package org.calx.provider.engine;

/** The scripts that run as the tenant. The first argument of each is the folder of the job's files. */
final class Scripts {
    /**
     * Further arguments are the parts to run in the working folder: {@code folder}, {@code setup} and {@code command}. Nodes that share the
     * folder {@code await} the one that says {@code ready}.
     */
    static final String RUN = """
            job=$1; shift; parts=$*
            export HOME="${CALX_HOME:-$PWD}" CALX_NODE_RANK="${SLURM_NODEID:-${CALX_NODE_RANK:-0}}"
            [ -n "$CALX_HOME" ] || PATH=$HOME/.local/bin:$PATH
            set -- ${CALX_NODE_IPS:-127.0.0.1}
            CALX_NODE_IPS=$(printf '%s\\n' "$@")
            USER=$(id -un 2>/dev/null) || USER=calx
            if [ -n "$SLURM_JOB_ID" ]; then
              CALX_GPUS_PER_NODE=$(IFS=,; set -- $SLURM_STEP_GPUS; [ $# != 0 ] || set -- $SLURM_JOB_GPUS; echo $#)
            fi
            export USER LOGNAME="$USER" CALX_NODE_IPS CALX_NUM_NODES=$# CALX_GPUS_PER_NODE="${CALX_GPUS_PER_NODE:-0}"
            export MASTER_ADDR="$1" MASTER_PORT=$((29500 + ${SLURM_JOB_ID:-${CALX_FIRST_UNIT:-0}} % 1000)) NODE_RANK="$CALX_NODE_RANK"
            export SKYPILOT_NODE_RANK="$NODE_RANK" SKYPILOT_NODE_IPS="$CALX_NODE_IPS" SKYPILOT_NUM_NODES=$#
            export SKYPILOT_NUM_GPUS_PER_NODE="$CALX_GPUS_PER_NODE" SKYPILOT_SETUP_NUM_GPUS_PER_NODE="$CALX_GPUS_PER_NODE"
            export SKYPILOT_SETUP_NODE_RANK="$NODE_RANK" SKYPILOT_SETUP_NODE_IPS="$CALX_NODE_IPS"
            # It is the same in every attempt, so it can name a checkpoint.
            IFS=- read -r _ _ CALX_JOB_ID _ <"$job/attempt"
            export CALX_JOB_ID SKYPILOT_TASK_ID="calx-$CALX_JOB_ID" SKYPILOT_MANAGED_JOB_ID="$CALX_JOB_ID"
            # torchrun takes its options' defaults from these.
            export PET_MASTER_PORT="$MASTER_PORT"
            [ $# = 1 ] || export PET_NNODES=$# PET_NODE_RANK="$NODE_RANK" PET_MASTER_ADDR="$1"
            # Python would hold its output back until it exits, and lose it when it is stopped.
            export PYTHONUNBUFFERED="${PYTHONUNBUFFERED-1}"
            shell=$(command -v bash || command -v sh)
            set --
            for file in "$job"/env.*; do
              [ -f "$file" ] || continue
              value=$(cat "$file"; echo .)
              set -- "$@" "${file##*/env.}=${value%.}"
            done
            unpack() {
              [ ! -d "$job/folder" ] || cp -RL "$job/folder/." . || return
              if [ -f "$job/folder.tar" ]; then
                # Files that an earlier job's folder brought may have been deleted at home since.
                [ ! -f .calx-folder ] || grep -v '/$' .calx-folder | tr '\\n' '\\0' | xargs -0 rm -f --
                tar -xof "$job/folder.tar" && tar -tf "$job/folder.tar" >.calx-folder || return
              fi
              [ ! -f "$job/volumes" ] || while read -r name path; do
                [ ! -f "$job/volume-$name.tar" ] || rm -rf "./$path" || return
                mkdir -p "./$path" || return
                [ ! -f "$job/volume-$name.tar" ] || tar -xof "$job/volume-$name.tar" -C "./$path" || return
              done <"$job/volumes" || return
              [ ! -f "$job/inputs" ] || while read -r name path; do
                [ -L "./$path" ] || [ ! -e "./$path" ] || { echo "the input $path is in the working folder already" >&2; return 1; }
                mkdir -p "$(dirname "./$path")" && ln -sfn "$job/s3/$name" "./$path" || return
              done <"$job/inputs" || return
              [ ! -f "$job/checkpoint.tar" ] || tar -xof "$job/checkpoint.tar" || return
              [ ! -d "$job/s3/checkpoint" ] || cp -R "$job/s3/checkpoint/." . || return
              [ ! -f "$job/outputs" ] || cat "$job/attempt" >.calx-restored
            }
            for part in $parts; do
              if [ "$part" = folder ]; then
                unpack || exit
                [ ! -f /.calx/link.sh ] || sh /.calx/link.sh
              elif [ "$part" = ready ]; then
                cat "$job/attempt" >.calx-ready || exit
              elif [ "$part" = await ]; then
                until [ "$(cat .calx-ready 2>/dev/null)" = "$(cat "$job/attempt")" ]; do sleep 1; done
              else
                env "$@" "$shell" -e "$job/$part" || exit
              fi
            done
            """;

    /**
     * The first process of a container, whose end kills the rest. After SIGTERM it waits for them, since a script ends at once and the
     * program that it started may be saving a checkpoint.
     */
    static final String INIT = """
            trap 'stopped=1' TERM
            job=$1; shift
            sh "$job/run.sh" "$job" ${*:-folder setup command}
            status=$?
            tenths=300
            while { [ -n "$stopped" ] || [ $status = 143 ]; } && [ $((tenths -= 1)) -gt 0 ] && kill -0 -1 2>/dev/null; do
              sleep 0.1
            done
            [ ! -f /.calx/gather.sh ] || sh /.calx/gather.sh
            exit $status
            """;

    /** Writes the outputs, or the volume at the path that follows, as a tar archive, and what is missing to standard error. Half a checkpoint must not replace a whole one. */
    static final String PACK = """
            if [ -n "$2" ]; then
              [ "$(cat .calx-restored 2>/dev/null)" != "$(cat "$1/attempt")" ] || exec tar -cf - -C "./$2" .
              exit
            fi
            if { [ -f "$1/checkpoint.tar" ] || [ -d "$1/s3/checkpoint" ]; } &&
              [ "$(cat .calx-restored 2>/dev/null)" != "$(cat "$1/attempt")" ]; then
              echo "the last attempt ended before it had restored these outputs of an earlier one" >&2
              exit
            fi
            job=$1; set --
            while IFS= read -r path; do
              if [ -e "$path" ] || [ -L "$path" ]; then set -- "$@" "./$path"; else echo "the job left no $path." >&2; fi
            done <"$job/outputs"
            # A link is worthless without its target, so targets in the working folder travel too.
            work=$(pwd -P)
            links=$([ $# = 0 ] || { find "$@" -prune -type l; find "$@" -mindepth 1 -type l -xtype f; } 2>/dev/null)
            while IFS= read -r link; do
              [ -n "$link" ] || continue
              target=$(readlink -e "$link")
              case $target in
                "$work"/*) target=.${target#"$work"} ;;
                *) ! grep -qxF -- "${link#./}" "$job/outputs" || echo "$link links to nothing in the working folder." >&2; continue ;;
              esac
              for path; do
                path=${path%/}; path=${path%/.}
                case $target/ in "$path"/*) continue 2 ;; esac
              done
              set -- "$@" "$target"
            done <<EOF
            $links
            EOF
            [ $# = 0 ] || exec tar -cf - --hard-dereference "$@"
            """;

    private Scripts() {}
}
