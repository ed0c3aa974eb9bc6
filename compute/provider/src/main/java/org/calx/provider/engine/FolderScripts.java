package org.calx.provider.engine;

/** Shell functions for the working folder, which {@link Scripts} includes. Those of a job must run with BusyBox too. */
final class FolderScripts {
    /**
     * {@code restore_volumes} and {@code unpack_folder} replace files that an earlier job of the lease has left. What has changed since it
     * arrived or was saved exists nowhere else, and is moved aside.
     */
    static final String RESTORE = """
            keep() {
              count=0
              while IFS= read -r file; do
                kept=.calx-kept/$CALX_JOB_ID/${file#./}
                [ -e "$file" ] || [ -L "$file" ] || continue
                mkdir -p "${kept%/*}" && mv -f "$file" "$kept" || return
                [ $((count += 1)) -gt 10 ] || echo "calx: ${file#./} was changed on this lease; that version is now $kept" >&2
              done
              [ $count -le 10 ] || echo "calx: and so for $((count - 10)) more files" >&2
            }
            restore_volumes() {
              [ -f "$job/volumes" ] || return 0
              while read -r name path; do
                if [ -f "$job/volume-$name.tar" ] && [ -e "./$path" ]; then
                  saved=.calx-volumes/$path/.saved
                  if [ -f "$saved" ]; then find "./$path" ! -type d -newer "$saved"; else find "./$path" ! -type d; fi |
                    keep && rm -rf "./$path" || return
                fi
                mkdir -p "./$path" || return
                [ ! -f "$job/volume-$name.tar" ] || tar -xof "$job/volume-$name.tar" -C "./$path" || return
              done <"$job/volumes"
            }
            describe() { tr '\\n' '\\0' | xargs -0 -r stat -c '%s %Y %n' 2>/dev/null | LC_ALL=C sort -u; }
            unpack_folder() {
              [ -f "$job/folder.tar" ] || return 0
              project=$(tar -xOf "$job/folder.tar" ./.calx-project 2>/dev/null | tr -cd 0-9a-f)
              mkdir -p .calx-folders && list=.calx-folders/folder$project && : >>"$list" || return
              { tar -tf "$job/folder.tar" --quoting-style=literal 2>/dev/null || tar -tf "$job/folder.tar"; } |
                grep -v -e '/$' -e '^\\./\\.calx-project$' >.calx-folders/.new
              describe <.calx-folders/.new | LC_ALL=C sort - .calx-folders/folder* .calx-folders/folder* | LC_ALL=C uniq -u | cut -d' ' -f3- | keep || return
              # The project's unchanged files go, since they may have been deleted at home.
              cut -d' ' -f3- "$list" | describe | LC_ALL=C sort - "$list" | LC_ALL=C uniq -d | cut -d' ' -f3- | tr '\\n' '\\0' | xargs -0 -r rm -f --
              tar -xof "$job/folder.tar" && rm -f .calx-project && describe <.calx-folders/.new >"$list"
            }
            """;

    /** {@code mark_volumes} notes when a job has ended, after which its volumes are saved as they are. */
    static final String MARK = """
            mark_volumes() {
              [ -s "$job/volumes" ] && [ "$(cat .calx-restored 2>/dev/null)" = "$(cat "$job/attempt")" ] || return 0
              while read -r _ path; do mkdir -p ".calx-volumes/$path" && echo >".calx-volumes/$path/.saved"; done <"$job/volumes"
            }
            """;

    /**
     * {@code finish} runs after a job's command, where its links still lead somewhere. An absolute link into the working folder becomes
     * relative, and one that leads out of it is replaced by its target, unless that is an input or the system's.
     */
    static final String FINISH = MARK + """
            settle_link() {
              target=$(readlink -f "$1") && [ -e "$target" ] || return 0
              case $target in
                "$work"/*)
                  case $(readlink "$1") in /*) ;; *) return 0 ;; esac
                  up=$(cd "${1%/*}" && pwd -P)
                  ln -sfn "$(printf %s "${up#"$work"}" | sed 's,/[^/]*,../,g')${target#"$work"/}" "$1" ;;
                "$work" | "$job"/* | / | /usr/* | /bin/* | /lib* | /etc/* | /proc/* | /sys/* | /dev/*) ;;
                *)
                  [ -f "$target" ] || [ "$1" = "./$path" ] || return 0
                  if cp -Rp "$target" "$1.calx"; then rm "$1" && mv "$1.calx" "$1"; else rm -rf "$1.calx"; fi ;;
              esac
            }
            finish() {
              work=$(pwd -P)
              [ ! -f "$job/outputs" ] || while IFS= read -r path; do
                path=${path%/}
                find "./$path" -type l 2>/dev/null | while IFS= read -r link; do settle_link "$link"; done
              done <"$job/outputs"
              mark_volumes
            }
            """;

    /**
     * {@code checkpoint} writes its arguments as a tar archive while the job runs, and their fingerprint to standard error. It writes
     * nothing if they have the fingerprint in {@code $known}, and exits with 75 if any file but a log is being written: shards of two
     * steps make no checkpoint. Small files go first and are checked by themselves, since a counter may change while weights are read.
     *
     * <p>The kernel refuses a read lease on a file that is open for writing. Without Perl, under gVisor, and on a network's file system, a file must
     * instead have rested for 30 seconds.
     */
    static final String CHECKPOINT = """
            LOGS='.*\\.(log|out|err|jsonl|csv|tsv|wandb)|.*tfevents[^/]*'
            SMALL='-size -2049'
            matching() { tests=$1; shift; find "$@" -regextype posix-extended -type f ! -regex "$LOGS" $tests; }
            state() { size=$1; shift; matching "$size -printf %p:%s:%T@\\\\n" "$@" 2>/dev/null | sort | cksum; }
            busy() { file=${1#/tmp/home/}; echo "${file#./} is being written" >&2; exit 75; }
            checkpoint() {
              fingerprint=$(find "$@" -printf '%p %s %T@\\n' 2>/dev/null | sort | sha256sum | cut -c1-32)
              [ "$fingerprint" != "$known" ] || exit 0
              large=$(state "! $SMALL" "$@") small=$(state "$SMALL" "$@")
              if [ -z "$CALX_FILES_STAY_OPEN" ] && command -v perl >/dev/null && stat -f -c %T . | grep -qxE 'ext2/ext3|xfs|btrfs|tmpfs|zfs|overlayfs|f2fs'; then
                file=$(matching "! $SMALL -mmin -0.05" "$@" | head -n 1)
                [ -n "$file" ] || file=$(matching -print0 "$@" | perl -0 -ne '
                  BEGIN { $SIG{IO} = "IGNORE" } chomp; open(F, "<", $_) or next;
                  if (!fcntl(F, 1024, 0) && $! == 11) { print; exit } close F')
              else
                file=$(matching '-mmin -0.5' "$@" | head -n 1)
              fi
              [ -z "$file" ] || busy "$file"
              find "$@" >/dev/null 2>&1 || busy "a folder cannot be listed, or a file"
              exec 3>&1
              failed=$({ { find "$@" -regextype posix-extended \\( ! -type f -o $SMALL ! -regex "$LOGS" \\) -print0 |
                tar -b1 -cf - --hard-dereference --no-recursion --null -T - || [ $? = 1 ] || echo yes >&4; } | head -c -1024 >&3; } 4>&1)
              [ -z "$failed" ] && [ "$small" = "$(state "$SMALL" "$@")" ] || busy "a file"
              find "$@" -regextype posix-extended -type f \\( ! $SMALL -o -regex "$LOGS" \\) -print0 |
                tar -cf - --hard-dereference --warning=no-file-changed --null -T - || [ $? = 1 ] || busy "a file"
              [ "$large" = "$(state "! $SMALL" "$@")" ] || busy "a file"
              echo "$fingerprint" >&2
              exit 0
            }
            """;

    private FolderScripts() {}
}
