package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.OpenSsh;
import org.calx.provider.internal.OwnKernel;

/**
 * SSH into a running sandbox or container, with the job's variables. An image needs no server: it gets a copy of {@link OpenSsh}, with the
 * loader and libraries.
 *
 * @param folder what the job has read-only at {@link #FOLDER}. It is not on the lease's disk, so a full disk locks nobody out.
 */
record Login(Tools tools, OpenSsh ssh, Path folder) {
    static final String FOLDER = "/.calx";
    static final String SERVER_FOLDER = FOLDER + "/server";
    static final String SHELL = FOLDER + "/shell";

    /** From OpenSSH 9.8 on, sshd starts further programs. Clients before 9.0 copy files by running scp. */
    private static final List<String> PROGRAMS = List.of("sshd", "sshd-session", "sshd-auth", "scp");

    /**
     * It runs as a part of the job's script, so it has the job's variables, which it passes to the shell in a file since sshd drops them.
     * The server is left to the first process, or ending the connection would end what {@code nohup} has started.
     */
    private static final String SERVE = """
            key=$CALX_LOGIN_KEY server=/usr/sbin/sshd env=/dev/shm/.calx-env
            unset CALX_LOGIN_KEY TERM OLDPWD
            export CALX_PATH="$PATH"
            PATH=$PATH:/usr/bin:/bin
            (umask 077; /bin/sh -c 'PATH=$CALX_PATH; unset PWD OLDPWD SHLVL; export -p' >$env.$$ && mv $env.$$ $env) || true
            set --
            if [ -x %2$s/sshd ]; then
              server=%2$s/sshd
              [ ! -x %2$s/sshd-session ] || set -- -o 'SshdSessionPath %2$s/sshd-session'
              [ ! -x %2$s/sshd-auth ] || set -- "$@" -o 'SshdAuthPath %2$s/sshd-auth'
              [ ! -s %2$s/empty ] || mkdir -p $(cat %2$s/empty) 2>/dev/null || true
            fi
            exec 3<&0 4>&1
            (env -i OPENSSL_CONF=/dev/null $server -i -e -f /dev/null -h %1$s/host-key -o "AuthorizedKeysFile %1$s/$key" "$@" \\
              -o 'StrictModes no' -o 'PasswordAuthentication no' -o 'UsePAM no' -o 'PidFile none' -o 'LogLevel FATAL' \\
              -o 'PrintLastLog no' -o 'Subsystem sftp internal-sftp -d /work' -o 'MaxSessions 100' 2>&1 <&3 >&4 3<&- 4>&- &) | cat >&2
            """.formatted(FOLDER, SERVER_FOLDER);

    private static final String LOGIN_SHELL = """
            #!/bin/sh
            [ ! -r /dev/shm/.calx-env ] || . /dev/shm/.calx-env
            cd /work
            export SHELL="$(command -v bash || echo /bin/sh)"
            case $2 in 'scp '*) command -v scp >/dev/null || PATH=$PATH:%s ;; esac
            [ $# != 0 ] || set -- -l
            exec "$SHELL" "$@"
            """.formatted(SERVER_FOLDER);

    /** Where distributions have sshd confine itself when it runs as root. */
    private static final List<String> EMPTY_FOLDERS =
            Sandbox.words("/usr/share/empty.sshd /var/empty/sshd /var/empty /var/lib/empty");

    /** Creates the folder, before the job starts. */
    Path create() {
        Disk.folder(Disk.folder(folder, "rwxr-xr-x").resolve("server"), "rwxr-xr-x");
        Disk.writePublic(folder.resolve("serve"), SERVE);
        executable(folder.resolve("shell"), LOGIN_SHELL);
        return folder;
    }

    /** Whether the job has the folder; one that an older agent started has not. */
    boolean exists() {
        return Files.exists(folder);
    }

    /** The command, inside the job, of a server for one connection. */
    List<String> command(String publicKey) {
        Path hostKey = folder.resolve("host-key");
        if (!Files.exists(hostKey)) {
            ssh.generateKey(hostKey);
            tools.run("chmod", "644", hostKey.toString());
        }
        String name = Digests.hex(publicKey);
        if (!Files.exists(folder.resolve(name))) {
            Disk.writePublic(folder.resolve(name), publicKey + "\n");
        }
        return List.of("env", "CALX_LOGIN_KEY=" + name, "/bin/sh", "/calx/run.sh", "/calx", ".." + FOLDER + "/serve");
    }

    /**
     * The folder for {@link #SERVER_FOLDER}. It is made again when sshd changes; running jobs keep the earlier one.
     */
    Path server() {
        // Proofs and probes run on threads of their own.
        synchronized (Login.class) {
            return copyServer();
        }
    }

    private Path copyServer() {
        Path parent = ssh.agentFolder().resolve("ssh");
        List<Path> programs = Stream.concat(
                        PROGRAMS.stream().flatMap(name -> ssh.find(name).stream()),
                        tools.find("socat").filter(_ -> new OwnKernel(ssh.agentFolder()).isOn()).stream())
                .toList();
        Path server = parent.resolve(Digests.hex(programs.stream()
                .map(program -> program + " " + program.toFile().lastModified())
                .toList()
                .toString()));
        if (!Files.exists(server)) {
            Path next = Disk.folder(Disk.folder(parent, "rwx------").resolve("next"), "rwxr-xr-x");
            Path lib = Disk.folder(next.resolve("lib"), "rwxr-xr-x");
            programs.forEach(program -> copy(ssh.withLibraries(tools), program, lib));
            Disk.writePublic(
                    next.resolve("empty"),
                    "/run/sshd "
                            + String.join(
                                    " ",
                                    EMPTY_FOLDERS.stream()
                                            .filter(empty -> Files.isDirectory(Path.of(empty)))
                                            .toList()));
            tools.run("chmod", "-R", "go+rX", next.toString());
            tools.run("mv", "-T", next.toString(), server.toString());
        }
        return server;
    }

    private static void copy(Tools tools, Path program, Path lib) {
        Set<Path> files = new LinkedHashSet<>(List.of(program));
        Pattern.compile("/\\S+")
                .matcher(tools.attempt(List.of("ldd", program.toString()), "").text())
                .results()
                .map(MatchResult::group)
                .forEach(library -> files.add(Path.of(library)));
        // The C library loads these as the image's nsswitch.conf says.
        List.copyOf(files).stream()
                .flatMap(file -> Stream.of("files", "compat", "dns")
                        .map(name -> file.resolveSibling("libnss_" + name + ".so.2")))
                .filter(Files::exists)
                .forEach(files::add);
        String inside = SERVER_FOLDER + "/lib";
        String loader = "";
        List<String> copy = new ArrayList<>(List.of("cp", "-L", "-t", lib.toString()));
        Set<Path> names = new LinkedHashSet<>();
        for (Path file : files) {
            if (names.add(file.getFileName())) {
                copy.add(file.toString());
            }
            if (file.getFileName().toString().matches("ld[-6].*")) {
                loader = inside + "/" + file.getFileName() + " --library-path " + inside + " ";
            }
        }
        tools.run(copy, "");
        executable(
                lib.resolveSibling(program.getFileName()),
                "#!/bin/sh\nexec " + loader + inside + "/" + program.getFileName() + " \"$@\"\n");
    }

    static void executable(Path file, String script) {
        Disk.writePublic(file, script);
        if (!file.toFile().setExecutable(true, false)) {
            throw new ToolException("cannot make " + file + " executable");
        }
    }
}
