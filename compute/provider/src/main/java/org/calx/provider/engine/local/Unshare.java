package org.calx.provider.engine.local;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.calx.provider.Tools;

/** Builds a {@link Sandbox} with util-linux, for root. It takes bubblewrap's options. */
final class Unshare {
    /** The name of the first process, once the host's files are out of its reach. */
    private static final String INIT = "calx-init";

    /** The new root is assembled over a folder from which nothing is bound. The first process stays to reap orphans. */
    private static final String SCRIPT = """
            PATH=/usr/sbin:/usr/bin:/sbin:/bin root=/sys/fs mode=0755 folder=/
            mask=$(umask); umask 022
            mount -n -t tmpfs -o nosuid,nodev,mode=755 calx $root
            new() { mkdir -p "$root$2"; mount -n -t "$1" -o "nosuid,$3" "$1" "$root$2"; }
            bind() {
              if [ -d "$1" ]; then mkdir -p "$root$2"; else mkdir -p "$root${2%%/*}"; : >"$root$2"; fi
              mount -n --rbind "$1" "$root$2"
              # Flags do not pass to the mounts below by themselves.
              sed -n "s|^[^ ]* [^ ]* [^ ]* [^ ]* \\($root$2\\(/[^ ]*\\)*\\) .*|\\1|p" /proc/self/mountinfo | while read -r point; do
                point=$(printf %%b "$point")
                # A mount that a later one covers is listed too, but out of reach.
                error=$(mount -n -o "remount,bind,nosuid$3" "$point" 2>&1) || [ ! -e "$point" ] || { echo "$error" >&2; exit 1; }
              done
            }
            while [ "$1" != -- ]; do
              case $1 in *-bind-try) [ -e "$2" ] || { shift 3; continue; } ;; esac
              case $1 in
                --loopback) ip link set lo up ;;
                --hostname) echo "$2" >/proc/sys/kernel/hostname; shift ;;
                --proc) new proc "$2" nodev,noexec; shift ;;
                --dev)
                  new tmpfs "$2" mode=755
                  cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty /dev/fd /dev/stdin /dev/stdout /dev/stderr "$root$2"
                  new devpts "$2/pts" noexec,newinstance,ptmxmode=0666,mode=620
                  ln -s pts/ptmx "$root$2/ptmx"; shift ;;
                --perms) mode=$2; shift ;;
                --tmpfs) new tmpfs "$2" "nodev,mode=$mode"; shift ;;
                --dir) mkdir -p -m "$mode" "$root$2"; shift ;;
                --chdir) folder=$2; shift ;;
                --setenv) if [ "$2" = PATH ]; then path=$3; else export "$2=$3"; fi; shift 2 ;;
                --ro-bind | --ro-bind-try) bind "$2" "$3" ,nodev,ro; shift 2 ;;
                --bind) bind "$2" "$3" ,nodev; shift 2 ;;
                --dev-bind | --dev-bind-try) bind "$2" "$3" ''; shift 2 ;;
                *) echo "the sandbox has no option $1" >&2; exit 1 ;;
              esac
              shift
            done
            shift
            mkdir $root/.host; pivot_root $root $root/.host; cd "$folder"; umount -n -l /.host; rmdir /.host
            umask "$mask"; unset OLDPWD; export PATH="$path"
            exec setsid /bin/sh -c 'exec 8>&2 2>/dev/null; (exec "$@" 2>&8 8>&-); exit' %s "$@"
            """.formatted(INIT);

    private Unshare() {}

    /** Whether the machine has its programs, as every server's installation does. */
    static boolean isInstalled(Tools tools) {
        Tools system = tools.with("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        return Stream.of("setpriv", "unshare", "pivot_root", "ip")
                .allMatch(program -> system.find(program).isPresent());
    }

    /** The start of the command, which mounts and variables follow. */
    static List<String> command(boolean hasOwnNetwork) {
        List<String> command = new ArrayList<>(Sandbox.words("setpriv --pdeathsig KILL unshare --mount --ipc --uts"
                + (hasOwnNetwork ? " --net" : "") + " --cgroup --pid --fork --kill-child sh -ec"));
        command.addAll(List.of(SCRIPT, "calx-sandbox"));
        if (hasOwnNetwork) {
            command.add("--loopback");
        }
        return command;
    }

    /** Whether a process is the first of a sandbox that is complete. */
    static boolean isFirst(ProcessHandle process) {
        return LocalRun.commandLine(process).contains("\0" + INIT + "\0")
                && process.parent()
                        .flatMap(parent -> parent.info().command())
                        .orElse("")
                        .endsWith("/unshare");
    }
}
