package org.calx.provider.engine;

/** The scripts that run as the tenant. The first argument of each is the folder of the job's files. */
final class Scripts {
    /**
     * Further arguments are the parts to run in the working folder: {@code folder}, {@code setup} and {@code command}. Nodes that share the
     * folder {@code await} the one that says {@code ready}.
     */
    static final String RUN = FolderScripts.RESTORE + FolderScripts.FINISH + FolderScripts.RANKS + """
            job=$1; shift; parts=$*
            # On a cluster of servers, this sets the ranks and waits until all nodes are ready.
            [ ! -f "$job/cluster.sh" ] || . "$job/cluster.sh"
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
            export SKYPILOT_JOB_RANK=0 SKYPILOT_NUM_JOBS=1 SKYPILOT_USER="$USER" SKYPILOT_CLUSTER_NAME="calx-$CALX_JOB_ID"
            export SKYPILOT_CLUSTER_INFO='{"cluster_name": "'"$SKYPILOT_CLUSTER_NAME"'", "cloud": "Calx", "region": null, "zone": null}'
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
              ! has_peers || roll_back || return
              [ ! -d "$job/folder" ] || cp -RL "$job/folder/." . || return
              restore_volumes && unpack_folder || return
              [ ! -f "$job/inputs" ] || while read -r name path; do
                [ -L "./$path" ] || [ ! -e "./$path" ] || { echo "the input $path is in the working folder already" >&2; return 1; }
                mkdir -p "$(dirname "./$path")" && ln -sfn "$job/s3/$name" "./$path" || return
              done <"$job/inputs" || return
              restore_checkpoint || return
              [ ! -d "$job/s3/checkpoint" ] || cp -R "$job/s3/checkpoint/." . || return
              ! has_peers || note_arrivals || return
              [ ! -f "$job/outputs" ] || cat "$job/attempt" >.calx-restored || return
              # What the job writes must be newer than that file, also where times are whole seconds.
              ! has_peers || sleep 1
            }
            case "$NODE_RANK $parts" in 0*command) trap finish EXIT ;; esac
            ! has_peers || trap finish EXIT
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
    static final String INIT = FolderScripts.MARK + """
            trap 'stopped=1' TERM
            job=$1 watcher=; shift
            # Slurm's SIGTERM would also end the FUSE process that serves the image, so it sends SIGURG.
            if [ -f "$job/image.sif" ]; then
              (trap 'kill -TERM 1 -1; exit' URG; while :; do sleep 1; done) &
              watcher=$!
            fi
            sh "$job/run.sh" "$job" ${*:-folder setup command}
            status=$?
            [ -z "$watcher" ] || kill "$watcher" 2>/dev/null
            tenths=300
            while { [ -n "$stopped" ] || [ $status = 143 ]; } && [ $((tenths -= 1)) -gt 0 ] && kill -0 -1 2>/dev/null; do
              sleep 0.1
            done
            [ ! -f /.calx/gather.sh ] || sh /.calx/gather.sh
            mark_volumes
            exit $status
            """;

    /** Writes the outputs, or the volume at the path that follows, as a tar archive, and what is missing to standard error. Half a checkpoint must not replace a whole one. While the job runs, {@code --running=FINGERPRINT} comes before that path. With {@code --since=STATE} after it, only changes are packed if it can. With {@code --folder=MAX_BYTES} it writes the whole working folder. With {@code --list} before the path it lists a rank's changes. */
    static final String PACK = FolderScripts.CHECKPOINT + FolderScripts.RANKS + """
            states= since=
            case $2 in --folder=*)
                [ -n "$(find . ! -type d ! -path './.calx-re*' ! -path './.calx-folders/*' ! -path './.calx-volumes/*' 2>&1 | head -n 1)" ] || exit 0
                [ "$(du -sxB1 . 2>/dev/null | cut -f1)" -le "${2#*=}" ] || { echo "it is too large" >&2; exit 3; }
                exec tar -cf - --sparse .
            ;; --list)
              [ "$(cat .calx-restored 2>/dev/null)" = "$(cat "$1/attempt")" ] || exit 0
              [ -z "$3" ] || list_changes "./$3/"
              listing=yes
              set -- "$1"
            ;; --running=*)
              [ "$(cat .calx-restored 2>/dev/null)" = "$(cat "$1/attempt")" ] || exit 0
              running=yes known=${2#*=}
              [ -z "$3" ] || { enter_volume "$3" "$4" "$1" && checkpoint .; exit 74; }
              set -- "$1" ;;
            esac
            if [ -n "$2" ]; then
              # Another rank's file may replace the target of a hard link.
              [ ! -f .calx-restored-files ] || export TAR_OPTIONS=--hard-dereference
              [ "$(cat .calx-restored 2>/dev/null)" != "$(cat "$1/attempt")" ] || { enter_volume "$2" "$3" "$1" || exit 2; pack_volume; }
              exit
            fi
            if { [ -f "$1/checkpoint.tar" ] || [ -d "$1/s3/checkpoint" ]; } &&
              [ "$(cat .calx-restored 2>/dev/null)" != "$(cat "$1/attempt")" ]; then
              echo "the last attempt ended before it had restored these outputs of an earlier one" >&2
              exit
            fi
            job=$1; set --
            # What an image's job writes below ~ moves to the working folder only when it ends, and not if it is killed.
            [ ! -f /.calx/home ] || ln -s "/.image/$(cat /.calx/home)" /tmp/home
            while IFS= read -r path; do
              if [ -e "$path" ] || [ -L "$path" ]; then
                set -- "$@" "./$path"
              elif [ -f /.calx/home ] && [ -e "/tmp/home/$path" ] && [ ! -L "/tmp/home/${path%/}" ]; then
                set -- "$@" "/tmp/home/$path"
                export TAR_OPTIONS='-P --transform=s,^/tmp/home/,./,S'
              elif [ -z "$running" ]; then
                echo "the job left no $path." >&2
              fi
            done <"$job/outputs"
            # A link is worthless without its target, so targets in the working folder travel too.
            work=$(pwd -P)
            unresolved=0
            links=$([ $# = 0 ] || find "$@" -type l 2>/dev/null)
            while IFS= read -r link; do
              case $link in '' | /tmp/home/*) continue ;; esac
              target=$(readlink -e "$link")
              for path; do
                path=${path%/}; path=${path%/.}
                case .${target#"$work"}/ in "$path"/*) case $target in "$work" | "$work"/*) continue 2 ;; esac ;; esac
              done
              case $target in
                "$work"/*) [ -f "$target" ] || grep -qxF -e "${link#./}" -e "${link#./}/" "$job/outputs" || target= ;;
                *) target= ;;
              esac
              if [ -z "$target" ]; then
                [ $((unresolved += 1)) -gt 3 ] || if [ -d "$link" ]; then
                  echo "$link links to a folder that outputs does not name." >&2
                else
                  echo "$link links to nothing in the working folder." >&2
                fi
                continue
              fi
              # The links on the way to the target are needed too.
              while [ -L "$link" ] && hop=$(readlink "$link") && [ "${hop#/}" = "$hop" ]; do
                link=$(realpath -s --relative-base=. "${link%/*}/$hop") && [ "${link#/}" = "$link" ] || break
                link=./$link
                [ ! -L "$link" ] || set -- "$@" "$link"
              done
              set -- "$@" ".${target#"$work"}"
            done <<EOF
            $links
            EOF
            [ $unresolved -le 3 ] || echo "So do $((unresolved - 3)) more links." >&2
            [ -z "$listing" ] || list_changes "$@"
            if [ $# != 0 ] && [ -n "$running" ]; then
              [ -z "$(find "$@" ! -type d -print -quit 2>&1)" ] || checkpoint "$@"
              exit 0
            fi
            [ $# = 0 ] || exec tar -cf - --hard-dereference "$@"
            """;

    private Scripts() {}
}
