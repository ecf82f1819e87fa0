# Sourced by the entry points of the images.

# Asks the server's code about the data directories.
folders() {
  bash "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../bin/zkFolders.sh" "$@"
}

# Whether this process is root, while the server has a user of its own.
must_leave_root() {
  [ "$(id -u)" = 0 ] && [ "${ZOO_UID:-1000}" != 0 ]
}

# As root, goes on as the user ZOO_UID with the same command, once the given directories belong to that user: a new volume is root's.
# ZOO_UID=0 stays root. Another user, from docker run --user or runAsUser, stays as it is. The first directory is the configuration, whose
# files may be mounted singly, so only its own owner is checked.
leave_root() {
  local directory user="${ZOO_UID:-1000}" depth=(-maxdepth 0)
  must_leave_root || return 0
  for directory in "$@"; do
    # A configuration may be mounted read-only. What the server has to write, it names itself.
    if [ -d "$directory" ] && [ -w "$directory" ] && [ -n "$(find "$directory" "${depth[@]}" ! -user "$user" -print -quit)" ]; then
      chown -R "$user:$user" "$directory" || echo "$directory could not be fully assigned to the user $user (chown failed)" >&2
    fi
    depth=()
  done
  exec setpriv --reuid="$user" --regid="$user" --clear-groups "${command[@]}"
}

# The configuration directory, as ZOOCFGDIR: a copy of it where it cannot be written to.
writable_configuration() {
  local copy="${TMPDIR:-/tmp}/zookeeper-conf"
  export ZOOCFGDIR="$1"
  if [ ! -w "$ZOOCFGDIR" ]; then
    mkdir -p "$copy"
    if [ -d "$ZOOCFGDIR" ]; then
      cp -R "$ZOOCFGDIR/." "$copy/"
      chmod -R u+w "$copy"
    fi
    ZOOCFGDIR="$copy"
  fi
}

# Gives the private files that root has generated to the server's user, because a wrapper command may switch to that user. The first argument
# is the original configuration directory. If root may not change owners, it cannot switch either.
hand_over_configuration() {
  local files=("$ZOOCFGDIR/zoo.cfg" "${@:2}")
  [ "$ZOOCFGDIR" = "$1" ] || files=("$ZOOCFGDIR")
  ! must_leave_root || chown -fR "${ZOO_UID:-1000}" "${files[@]}" || true
}

# The value of a key in the zoo.cfg that counts.
configured() {
  sed -nE "s/^[[:space:]]*$1([[:space:]]*[=:]|[[:space:]])[[:space:]]*//p" "$ZOOCFGDIR/zoo.cfg" | tail -n 1 | sed 's/[[:space:]]*$//'
}

# Prints a zoo.cfg whose trust store is its key store, for a client beside the server. The server's own trust store is for the certificates of
# clients, and may be missing.
trust_own_certificate() {
  sed '/^ssl\.trustStore\./d; /^ssl\.keyStore\./{p; s/keyStore/trustStore/;}' "$1"
}

# Whether a command runs zkTool.sh on a zoo.cfg. In a container of its own, that file must be generated first.
is_tool_on_configuration() {
  [[ "/${1:-}" == */zkTool.sh && "$*" == *zoo.cfg* ]]
}

# Writes zoo.cfg, which can contain passwords, with the caller's write_configuration and the plugins of the distribution. A restarted
# container would use an incomplete file, so the file gets its name last.
generate_configuration() {
  (umask 077; write_configuration > "$ZOOCFGDIR/zoo.cfg.new")
  bash "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../bin/zkPluginConfig.sh" "$ZOOCFGDIR/zoo.cfg.new" >&2 || exit 2
  mv "$ZOOCFGDIR/zoo.cfg.new" "$ZOOCFGDIR/zoo.cfg"
}

# The server takes a missing directory of its log for an unmounted volume, and exits. A container's volumes are mounted before it starts, so
# that log is lost. With the empty directory, a member repairs itself, and a standalone server reports the loss.
restore_log_directory() {
  # The server reports any error again, with its own exit code.
  [ -z "$(configured dataLogDir)" ] || folders restore-log "$ZOOCFGDIR/zoo.cfg" || true
}

# Applies the export file in ZOO_INITIAL_ZNODES in the background, if the ensemble is new; see InitializeCommand. Until that is decided, a file in the
# data directory holds the time of the first startup. Arguments: that directory, then a command that runs zkCli.sh against this server.
apply_initial_znodes() {
  local file="${ZOO_INITIAL_ZNODES:-}" state="$1/initial-znodes" server="$$" delay=1 result code reported="" log
  [ -n "$file" ] || return 0
  log="$(configured dataLogDir)"
  # That file outlives data that was deleted, or kept only in memory.
  if [ -e "$state" ] && [ "$(folders has-data "$1" "${log:-$1}")" = false ]; then rm "$state"; fi
  if grep -qsx "done" "$state"; then
    return 0
  elif [ ! -f "$file" ] || [ ! -r "$file" ]; then
    echo "ZOO_INITIAL_ZNODES=$file is not a readable file" >&2
    exit 2
  fi
  [ -s "$state" ] || echo $(($(date +%s%N) / 1000000)) > "$state"
  (
    # These hold the server's options, which may take its ports.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS JVMFLAGS ZK_SERVER
    while sleep "$delay" && kill -0 "$server" 2> /dev/null; do
      code=0
      result="$("${@:2}" -waitforconnection initialize "file:$file" / "$(< "$state")" 2>&1 > /dev/null)" || code=$?
      # With 4, the result names the znodes that differ from the file, and another attempt would not change them.
      if [ "$code" = 0 ] || [ "$code" = 4 ]; then
        echo "done" > "$state"
        if [ "$code" = 0 ]; then echo "$result"; else echo "$result" >&2; fi
        break
      fi
      [ "$result" = "$reported" ] || echo "The initial znodes are not applied yet; retrying. $result" >&2
      reported="$result" delay=$((delay < 60 ? 2 * delay : delay))
    done
  ) &
}
