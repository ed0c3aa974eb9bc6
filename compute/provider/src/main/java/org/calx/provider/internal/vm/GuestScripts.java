package org.calx.provider.internal.vm;

import java.util.Map;

/**
 * The scripts that start a guest, and those that run in it.
 *
 * <p>QEMU's sandbox has the kernel in {@code /boot}, the console's file in {@code /state}, and the guest's root in {@code /guest}. That
 * root has the host's programs, the job's image in {@code /image}, and its runc bundle in {@code /machine}. The guest reports through the
 * files {@code /processes} and {@code /status}, whose content the tenant can forge.
 */
public final class GuestScripts {
    private static final int MAX_BOOT_S = 300;

    /** For bash in the job's network namespace. It runs {@code $0} in the guest once that has booted, with this input and output. */
    public static final String CALL =
            """
            exec 3<&0
            exec socat -b131072 - TCP4:%s:%d,nodelay,keepalive,connect-timeout=1,retry=%d < <(echo "$0"; exec cat <&3 2>&-)
            """.formatted(GuestNetwork.GUEST_ADDRESS, GuestNetwork.COMMAND_PORT, MAX_BOOT_S / 2);

    /**
     * For bash in the job's network namespace. It runs a guest to its end, and exits with the job's status. Arguments: the folder of the
     * guest's reports, the file that gets the process number after the boot, the script of {@link Vfio#claim}, and the guest's command.
     */
    public static final String RUN = """
            state=$1 pid_file=$2 gpus=$3; shift 3
            # The job's log gets none of the shell's own notices.
            exec 2>/dev/null
            trap 'kill -9 $(jobs -pr); wait; sh "$gpus" restore 2>&1' EXIT
            fail() {
              echo "calx: the virtual machine $2"
              tail -c 1500 "$state/console"
              exit $1
            }
            sh "$gpus" detach 2>&1 || fail 125 'cannot get its GPUs'
            ulimit -n hard
            ulimit -l unlimited
            "$@" 2>&1 &
            machine=$!
            until [ -s "$state/processes" ]; do
              kill -0 $machine || fail 125 'failed to boot'
              [ $SECONDS -lt %3$d ] || fail 125 'has not booted after %3$d s'
              sleep 0.2
            done
            echo $machine >"$pid_file"
            socat -,ignoreeof TCP4:%1$s:%2$d,keepalive,retry=300,interval=0.2 <<<run_job &
            wait -n
            read -r -n 3 status < <(head -c 3 "$state/status")
            [[ $status =~ ^[0-9]+$ ]] || fail 137 'has stopped'
            exit $status
            """.formatted(GuestNetwork.GUEST_ADDRESS, GuestNetwork.COMMAND_PORT, MAX_BOOT_S);

    /** Starts the file server {@code $0}, and then QEMU's command without any capability. */
    static final String HYPERVISOR = """
            # With auto, each open reads a file again. Only QEMU's own server can keep it and still notice the host's changes.
            # The newer server, written in Rust, rejects timeout and log_level.
            case $0 in */qemu/*) options=cache=always,timeout=1,log_level=err ;; *) options=cache=auto ;; esac
            "$0" --socket-path=/tmp/files --rlimit-nofile=0 \\
              -o source=/guest,sandbox=chroot,xattr,announce_submounts,$options >>/state/console 2>&1 &
            until [ -S /tmp/files ]; do
              kill -0 $! || exit
              sleep 0.05
            done
            exec setpriv --inh-caps -all --bounding-set -all --no-new-privs "$@"
            """;

    /** The guest's first process. The agent's link has a namespace of its own, apart from the job's ports and firewall. */
    private static final String INIT = """
            #!/bin/sh -e
            export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
            echo /machine/modprobe >/proc/sys/kernel/modprobe
            echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
            echo -1000 >/proc/self/oom_score_adj
            ulimit -l unlimited
            ulimit -n 1048576
            busybox ln -s /proc/self/fd /dev/fd
            for link in 0:stdin 1:stdout 2:stderr; do
              busybox ln -s fd/${link%%:*} /dev/${link#*:}
            done
            ip link set lo up
            unshare --net sh -ec '
              nsenter --net=/proc/1/ns/net ip link set eth0 netns $$
              ip address add %1$s/30 dev eth0
              ip link set eth0 up
              socat TCP4-LISTEN:%2$d,fork,nodelay,backlog=128 "EXEC:nsenter -t 1 -n /machine/serve,nofork" &'
            . /machine/network
            if [ -e /machine/has-gpus ]; then
              /machine/modprobe -a nvidia nvidia-uvm
              nvidia-smi -pm 1
              mknod -m 666 /dev/nvidia-uvm c $(sed -n 's/ nvidia-uvm$//p' /proc/devices) 0 || :
            fi
            set +e
            read -r max_files </machine/max-files
            kept=0
            while :; do
              # The host's file server holds a descriptor for each file that this kernel remembers.
              inodes=$(busybox cut -f1 /proc/sys/fs/inode-nr)
              [ $inodes -ge $kept ] || kept=$inodes
              if [ $((inodes - kept)) -gt $((max_files / 4)) ]; then
                busybox sync
                echo 3 >/proc/sys/vm/drop_caches
                kept=$(busybox cut -f1 /proc/sys/fs/inode-nr)
              fi
              [ ! -e /run/job.pid ] || read -r pid </run/job.pid
              set -- /proc/$pid/root/proc/[0-9]*
              printf %%-8s $# 1<>/processes
              if [ $# -gt 1 ] && [ -z "$stopped" ] && [ -e /machine/stop ]; then
                runc kill --all job TERM && stopped=yes
                # The host kills a guest whose job does not end in time.
                busybox sync
              fi
              busybox sleep 1
            done
            """.formatted(GuestNetwork.GUEST_ADDRESS, GuestNetwork.COMMAND_PORT);

    /** Serves one connection of the agent. Container engines cannot keep layers on virtiofs, so they get ext4 in a sparse file. */
    private static final String SERVE = """
            #!/bin/sh
            mount_store() {
              file=/image/.calx-containers bytes=$(($(stat -f -c '%b * %S' /image/.)))
              /machine/modprobe loop
              if [ ! -e $file ]; then
                truncate -s $bytes $file.new && mkfs.ext4 -q -b 4096 -m 0 -O ^resize_inode -E lazy_journal_init $file.new &&
                  mv $file.new $file || return
              fi
              before=$(stat -c %s $file)
              truncate -s ">$bytes" $file && device=$(losetup --find --show $file) &&
                mkdir /run/store && busybox mount -t ext4 -o discard,noinit_itable $device /run/store || return
              [ $before -ge $bytes ] || resize2fs $device || :
            }
            run_job() {
              if [ -e /machine/has-store ]; then
                mount_store >&2 || echo "calx: /.calx-containers cannot be mounted, so Docker's files are kept in memory"
                mkdir -p /run/store/docker /run/store/containerd /run/store/containers
              fi
              runc --log /dev/console run --bundle /machine --pid-file /run/job.pid job </dev/null 2>&1
              status=$?
              busybox sync
              echo $status >/status
            }
            enter() {
              until [ -e /run/job.pid ]; do sleep 0.2; done
              exec runc exec job "$@"
            }
            connect() {
              for address in TCP4:127.0.0.1 'TCP6:[::1]'; do
                socat "$address:$1,nodelay" EXEC:/machine/relay,nofork 9<&0 2>/dev/null && return
              done
            }
            read -r command
            eval "$command"
            """;

    /** Confirms a connection to a port with one byte, and then copies both ways. */
    private static final String RELAY = """
            #!/bin/sh
            echo >&9
            socat -b131072 -t 3600 FD:0,shut-down FD:9,shut-down || :
            """;

    private static final String MODPROBE = """
            #!/bin/sh
            exec modprobe -d /kernel "$@"
            """;

    /** The programs of the guest's folder {@code /machine}, by name. */
    public static final Map<String, String> PROGRAMS =
            Map.of("init", INIT, "serve", SERVE, "relay", RELAY, "modprobe", MODPROBE);

    private GuestScripts() {}
}
