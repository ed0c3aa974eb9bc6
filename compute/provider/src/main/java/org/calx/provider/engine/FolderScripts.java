package org.calx.provider.engine;

/** Shell functions for the working folder, which {@link Scripts} includes. Those of a job must run with BusyBox too. */
final class FolderScripts {
    /**
     * A volume's state is a folder in {@code $states}. It has the {@code list} of its entries, the names that were {@code held} back, and
     * a file from when the listing {@code began}. {@code begin_state} waits for the file system's clock to pass that time.
     */
    private static final String STATES = """
            begin_state() (
              rm -rf "$states/new" && mkdir -p "$states/new" && cd "$states/new" && : >held && echo >began || exit
              tries=300
              until echo >tick && [ -n "$(find tick -newer began)" ]; do
                [ $((tries -= 1)) -gt 0 ] && sleep 0.01 || exit
              done
            ) 2>/dev/null
            """;

    /**
     * {@code restore_volumes} and {@code unpack_folder} replace files that an earlier job of the lease has left. What has changed since it
     * arrived or was saved exists nowhere else, and is moved aside.
     */
    static final String RESTORE = STATES + """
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
            # Only root can replace the files of a read-only folder, such as those of Go's module cache.
            unlock() { find "./$1" -type d ! -perm -200 -exec chmod u+w {} + 2>/dev/null || :; }
            restore_checkpoint() {
              [ -f "$job/checkpoint.tar" ] || return 0
              [ ! -f "$job/outputs" ] || while IFS= read -r path; do unlock "$path"; done <"$job/outputs"
              tar -xof "$job/checkpoint.tar"
            }
            # A job that dies with its host leaves no mark, so its files are compared with those that arrived.
            changed_files() {
              if [ -f "$marks/.saved" ]; then
                find "./$path" ! -type d -newer "$marks/.saved"
              elif [ -s "$marks/.arrived" ] && command -v stat >/dev/null; then
                find "./$path" ! -type d | describe | LC_ALL=C sort - "$marks/.arrived" "$marks/.arrived" | LC_ALL=C uniq -u | cut -d' ' -f3-
              else
                find "./$path" ! -type d
              fi
            }
            restore_volumes() {
              [ -f "$job/volumes" ] || return 0
              while read -r name path; do
                marks=.calx-volumes/$path
                if [ -f "$job/volume-$name.tar" ] && [ -e "./$path" ]; then
                  unlock "$path"
                  changed_files | keep && rm -rf "./$path" || return
                fi
                mkdir -p "./$path" "$marks" || return
                [ -f "$job/volume-$name.tar" ] || continue
                tar -xof "$job/volume-$name.tar" -C "./$path" || return
                find "./$path" ! -type d | describe >"$marks/.arrived"
                rm -f "$marks/.saved"
                note_state
              done <"$job/volumes"
            }
            note_state() (
              states=$marks/.states
              rm -rf "$states"
              begin_state && (cd "./$path" && find . -exec stat -c '%i %s %Y %n' {} +) | LC_ALL=C sort | tr '\\n' '\\0' >"$states/new/list" &&
                mv "$states/new" "$states/$(cat "$job/attempt")"
            ) 2>/dev/null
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
     * {@code survey} compares the volume in the current folder with its state {@code $since}. If that works, it sets {@code $base}, and lists
     * in {@code todo} what has changed, or has moved with its folder. {@code .calx-present} then begins the archive, and names all entries.
     */
    private static final String CHANGES = STATES + """
            enter_volume() {
              states=$PWD/.calx-volumes/$1/.states since=${2#--since=}
              [ -n "$2" ] || states=
              [ "$since" != arrived ] || since=$(cat "$3/attempt")
              cd "./$1"
            }
            survey() {
              listed=$1/list old=$states/$since
              set --
              [ ! -f "$old/list" ] || set -- '(' -cnewer "$old/began" -o -newercc "$old/began" ')' -fprint0 "$tmp/newer" ,
              { find . -ignore_readdir_race "$@" -printf '%i %s %Ts %p\\0' || touch "$tmp/failed"; } | sort -z -S 64M >"$listed" &&
                [ ! -e "$tmp/failed" ] || return
              [ $# != 0 ] && comm -z -13 --check-order "$old/list" "$listed" >"$tmp/moved" || return 0
              { cut -z -d' ' -f4- "$tmp/moved" && cat "$tmp/newer"; } >"$tmp/todo" || return 0
              xargs -0 -r sh -c 'find "$@" -maxdepth 0 -print0 || :' sh <"$old/held" >>"$tmp/todo" &&
                sort -zu -o "$tmp/todo" "$tmp/todo" && gzip -1n <"$listed" >"$tmp/.calx-present" && base=$old
              return 0
            } 2>/dev/null
            keep_state() {
              [ "$fingerprint" != "$since" ] && cp "$tmp/held" "$states/new" &&
                find "$states" -mindepth 1 -maxdepth 1 ! -name new ! -name "$since" -exec rm -rf {} + && mv -T "$states/new" "$states/$fingerprint"
            } 2>/dev/null
            pack_volume() {
              export LC_ALL=C
              base=
              [ -n "$since" ] && tmp=$(mktemp -d) || exec tar -cf - .
              trap 'rm -rf "$tmp"' EXIT
              survey "$tmp"
              if [ -n "$base" ]; then
                tar -cf - -C "$tmp" .calx-present -C "$PWD" --no-recursion --null -T "$tmp/todo"
              else
                tar -cf - .
              fi
            }
            """;

    /**
     * {@code checkpoint} writes its arguments as a tar archive while the job runs, and their fingerprint to standard error. It writes
     * nothing if they have the fingerprint in {@code $known}, and exits with 75 if they cannot be listed. A file other than
     * a log is held back if it is being written, or changes while it is packed. The names of such files follow the archive. Small files go
     * first and are checked by themselves, since a counter may change while weights are read.
     *
     * <p>The kernel refuses a read lease on a file that is open for writing. Without Perl, under gVisor, and on a network's file system, a file must
     * instead have rested for 30 seconds.
     */
    static final String CHECKPOINT = CHANGES + """
            LOGS='.*\\.(log|out|err|jsonl|csv|tsv|wandb)|.*tfevents[^/]*'
            SMALL='-size -2049'
            list() {
              tests=$1; shift
              if [ -n "$base" ]; then
                xargs -0 -r sh -fc 'find "$@" -maxdepth 0 -regextype posix-extended $0 -printf "%s %T@ %p\\0"' "$tests" <"$tmp/todo" 2>/dev/null
              else
                find "$@" -ignore_readdir_race -regextype posix-extended $tests -printf '%s %T@ %p\\0'
              fi | sort -zu
            }
            names() { cut -z -d' ' -f3-; }
            busy() { echo "a folder cannot be read, or is changing" >&2; exit 75; }
            at_rest() {
              size=$1; shift
              if [ -z "$CALX_FILES_STAY_OPEN" ] && command -v perl >/dev/null && stat -f -c %T . | grep -qxE 'ext2/ext3|xfs|btrfs|tmpfs|zfs|overlayfs|f2fs'; then
                list "$DATA $size ( $SMALL -o ! -mmin -0.05 )" "$@" | perl -0 -ne '
                  BEGIN { $SIG{IO} = "IGNORE" } /^\\S+ \\S+ (.*)\\0/s and open(F, "<", $1) or next;
                  print if fcntl(F, 1024, 0) || $! != 11; close F'
              else
                list "$DATA $size -readable ! -mmin -0.5" "$@"
              fi
            }
            pack() {
              cat "$@" | names | sort -zu | tar -b1 -cf - --hard-dereference --no-recursion --null -T - 2>/dev/null
              echo $? >"$tmp/status"
            }
            verify() {
              packed=$1; shift
              list "$DATA" "$@" | comm -z -23 "$packed" - | names >"$tmp/changed"
              cat "$tmp/changed" >>"$tmp/held"
              # tar exits with 1 if a file has changed, and with 2 if one has vanished.
              case $(cat "$tmp/status") in 0 | 1) ;; 2) [ -s "$tmp/changed" ] || busy ;; *) busy ;; esac
            }
            checkpoint() {
              set -f
              export LC_ALL=C
              tmp=$(mktemp -d) || exit 74
              trap 'rm -rf "$tmp"' EXIT
              DATA="-type f ! -regex $LOGS"
              find "$@" -ignore_readdir_race >/dev/null 2>&1 || busy
              base=
              [ -n "$states" ] && begin_state && survey "$states/new" || { [ -z "$since" ] || survey "$tmp"; states=; }
              [ -z "$base" ] || [ -s "$tmp/todo" ] || ! cmp -s "$base/list" "$listed" || exit 0
              list "$DATA" "$@" | names >"$tmp/all" && list "! ( $DATA )" "$@" >"$tmp/others" &&
                at_rest "! $SMALL" "$@" >"$tmp/large" && at_rest "$SMALL" "$@" >"$tmp/small" &&
                cat "$tmp/small" "$tmp/large" | names | sort -z >"$tmp/resting" &&
                sort -z "$tmp/all" | comm -z -23 - "$tmp/resting" >"$tmp/held" || exit 74
              fingerprint=$(cat "$tmp/others" "$tmp/small" "$tmp/large" "$tmp/held" ${base:+"$tmp/.calx-present"} | sha256sum | cut -c1-32)
              [ "$fingerprint" != "$known" ] || exit 0
              [ -z "$base" ] || tar -b1 -cf - -C "$tmp" .calx-present | head -c -1024
              pack "$tmp/small" | head -c -1024
              verify "$tmp/small" "$@"
              pack "$tmp/large" "$tmp/others"
              verify "$tmp/large" "$@"
              sed -z 's,^/tmp/home/,,' "$tmp/held"
              [ -z "$states" ] || keep_state
              [ ! -s "$tmp/held" ] || fingerprint="$fingerprint held"
              echo "$fingerprint" >&2
              exit 0
            }
            """;

    /**
     * For ranks that share no folder. {@code roll_back} moves aside what this job's last attempt wrote and did not save, since other ranks
     * lack it. {@code list_changes} prints what has happened to its arguments since the attempt began, for {@link RankFiles}.
     */
    static final String RANKS = """
            has_peers() { [ -f "$job/cluster.sh" ] && [ -f "$job/outputs" ] && [ "$CALX_NUM_NODES" != 1 ]; }
            note_arrivals() {
              { cat "$job/outputs"; sed 's,^[^ ]* ,,; s,$,/,' "$job/volumes"; } |
                while IFS= read -r path; do find "./$path" -print0 || :; done >.calx-restored-files
            } 2>/dev/null
            roll_back() {
              [ "$(cut -d- -f3 .calx-restored 2>/dev/null)" = "$CALX_JOB_ID" ] || return 0
              { cat "$job/outputs"
                [ ! -f "$job/volumes" ] || while read -r name path; do [ -f "$job/volume-$name.tar" ] || echo "$path"; done <"$job/volumes"
              } | while IFS= read -r path; do
                unlock "$path"
                { find "./$path" ! -type d -newer .calx-restored ! -path '*/.calx-*'; tar -tf "$job/checkpoint.tar" | sed p; } 2>/dev/null |
                  LC_ALL=C sort | LC_ALL=C uniq -u | keep || exit
                find "./$path" -depth -type d -newer .calx-restored -exec rmdir {} + 2>/dev/null || :
              done
            }
            list_changes() {
              export LC_ALL=C
              perl -0 -ne 'chomp; print "DELETED DATA - $_\\0" if !lstat && $! == 2' <.calx-restored-files || exit 74
              for path; do
                case $path in /tmp/home/*) top=${path#/tmp/home/} ;; *) top=$path ;; esac
                top=$(printf %s "$top" | sed 's/[%\\\\]/&&/g')
                find "$path" -ignore_readdir_race -regextype posix-extended \\
                  \\( ! -cnewer .calx-restored -printf NONE -o -newer .calx-restored -printf WRITTEN -o -printf MOVED \\) \\
                  \\( -type d -printf ' FOLDER' -o -type f ! -regex "$LOGS" -printf ' DATA' -o -printf ' OTHER' \\) \\
                  -printf " %s,%T@ $top/%P\\\\0" 2>/dev/null || failure=2
              done
              exit ${failure:-0}
            }
            """;

    private FolderScripts() {}
}
