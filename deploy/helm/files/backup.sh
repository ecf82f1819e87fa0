#!/bin/sh
# The two steps of the backup job. They run in different images, so this script uses only POSIX sh.
#
#   backup.sh take SERVERS            writes a backup to $TMPDIR, and verifies it; logs in with $ZK_AUTH, or else with $ZOO_SUPER_PASSWORD
#   backup.sh volume DIRECTORY        stores that backup in a directory
#   backup.sh rclone REMOTE:PATH      stores it with rclone
#   backup.sh fetch REMOTE:PATH NAME  copies a stored backup to $TMPDIR, for the restore job
#
# The stored file is named $BACKUP_PREFIX-TIME.zkb. Once it is complete, all but the newest $BACKUP_KEEP files of this form are deleted.
# An ensemble that has lost its data must not displace its own backups. So an empty backup is named $BACKUP_PREFIX-empty.zkb and deletes nothing, and
# the last backup before a loss is copied to $BACKUP_PREFIX-TIME-kept.zkb, which never expires.
set -eu
export LC_ALL=C
staged="${TMPDIR:-/tmp}/backup.zkb"

carriage_return="$(printf '\r')"
byte_order_mark="$(printf '\357\273\277')"

# Removes what editors add to the file of a Secret from an exported variable: a byte order mark and final line breaks. member.sh reads the
# superuser's password by the same rule.
trim_secret() {
  eval "value=\${$1:-}"
  value="${value#"$byte_order_mark"}"
  while :; do
    case "$value" in
      *"$carriage_return" | *"
") value="${value%?}" ;;
      *) break ;;
    esac
  done
  export "$1=$value"
}

trim_remote_settings() {
  variables="$(awk 'BEGIN { for (name in ENVIRON) if (name ~ /^(RCLONE|AWS|AZURE|GOOGLE|OS)_[A-Za-z0-9_]+$/) print name }')"
  for variable in $variables; do
    trim_secret "$variable"
  done
}

take() {
  trim_secret ZOO_SUPER_PASSWORD
  if [ -z "${ZK_AUTH+set}" ] && [ -n "$ZOO_SUPER_PASSWORD" ]; then
    export ZK_AUTH="digest:super:$ZOO_SUPER_PASSWORD"
  fi
  # "kubectl create secret tls" and public CAs provide no ca.crt. The servers present the certificate of this Secret, so trust that one.
  if [ -n "${BACKUP_TLS_DIRECTORY:-}" ] && [ ! -s "$BACKUP_TLS_DIRECTORY/ca.crt" ]; then
    export CLIENT_JVMFLAGS="${CLIENT_JVMFLAGS:-} -Dzookeeper.ssl.trustStore.location=$BACKUP_TLS_DIRECTORY/tls.crt"
  fi
  zkTool.sh backup --server "$1" "$staged"
  summary="$(zkTool.sh verify "$staged")" || { echo "$summary" >&2; exit 1; }
  echo "$summary"
  case "$summary" in
    # These are /, /zookeeper and /zookeeper/quota.
    *": 3 znodes, 0 bytes of data") touch "$staged.empty" ;;
    *) rm -f "$staged.empty" ;;
  esac
}

# Prints the zxid in the header of a backup file, or 0 for any other file.
zxid_of() {
  if [ "$(head -c 8 "$1")" = ZKBACKUP ]; then
    echo "$((0x0$(od -An -v -tx1 -j16 -N8 "$1" | tr -d ' \n')))"
  else
    echo 0
  fi
}

volume_put() {
  rm -f "$target$BACKUP_PREFIX.part"
  cp "$staged" "$target$BACKUP_PREFIX.part"
  sync "$target$BACKUP_PREFIX.part"
  mv "$target$BACKUP_PREFIX.part" "$target$1"
  # Some network volumes cannot sync a single directory.
  sync -f "$target"
}
volume_list() { ls "$target"; }
volume_header() { head -c 24 "$target$1"; }
volume_copy() { cp "$target$1" "$target$2" && sync "$target$2"; }
volume_delete() { rm "$target$1"; }

# rclone makes a file visible only when it is complete. By default it first tries to create the bucket, which most keys may not do. That step is kept
# only for a destination that does not exist (exit code 3). Any other failure of the listing is reported by the commands that follow.
rclone_put() {
  listed=0
  rclone_list > /dev/null 2>&1 || listed=$?
  if [ "$listed" != 3 ]; then
    export RCLONE_S3_NO_CHECK_BUCKET="${RCLONE_S3_NO_CHECK_BUCKET:-true}" RCLONE_GCS_NO_CHECK_BUCKET="${RCLONE_GCS_NO_CHECK_BUCKET:-true}"
    export RCLONE_OOS_NO_CHECK_BUCKET="${RCLONE_OOS_NO_CHECK_BUCKET:-true}" RCLONE_AZUREBLOB_NO_CHECK_CONTAINER="${RCLONE_AZUREBLOB_NO_CHECK_CONTAINER:-true}"
  fi
  rclone copyto "$staged" "$target$1"
}
rclone_list() { rclone lsf --files-only "$target"; }
rclone_header() { rclone cat --head 24 "$target$1"; }
rclone_copy() { rclone copyto "$target$1" "$target$2"; }
rclone_delete() { rclone deletefile "$target$1"; }

# Arguments: the kind of destination, and the previous backup. Zxids fall only if data is lost.
keep_if_lost() {
  "${1}_header" "$2" > "$staged.header" || echo "Cannot read $target$2, so a loss of data would go unnoticed. Allow the job to read it" >&2
  if [ -e "$staged.empty" ] || [ "$(zxid_of "$staged.header")" -gt "$(zxid_of "$staged")" ]; then
    "${1}_copy" "$2" "${2%.zkb}-kept.zkb"
    echo "The ensemble has lost the data of $2. Restore or delete its copy $target${2%.zkb}-kept.zkb" >&2
    # The job's podFailurePolicy names this code, because a retry would succeed and hide the loss.
    exit 65
  fi
}

select_target() {
  case "$1" in
    *[:/]) target="$1" ;;
    *) target="$1/" ;;
  esac
}

store() {
  select_target "$2"
  name="$BACKUP_PREFIX-$(date -u +%Y%m%dT%H%M%SZ).zkb"
  [ ! -e "$staged.empty" ] || name="$BACKUP_PREFIX-empty.zkb"
  "${1}_put" "$name"
  echo "Stored $target$name"
  files="$("${1}_list")"
  # The new backup is kept even if a wrong clock has given others a later time.
  older="$(printf '%s\n' "$files" | grep -Ex "$BACKUP_PREFIX-[0-9]{8}T[0-9]{6}Z\.zkb" | grep -Fvx "$name" | sort -r)"
  [ -z "$older" ] || keep_if_lost "$1" "$(echo "$older" | head -n 1)"
  expired="$(echo "$older" | tail -n "+$BACKUP_KEEP")"
  for file in $expired; do
    "${1}_delete" "$file"
    echo "Deleted $target$file"
  done
}

case "$#:${1:-}" in
  2:take) take "$2" ;;
  2:volume) store "$@" ;;
  2:rclone)
    trim_remote_settings
    store "$@"
    ;;
  3:fetch)
    trim_remote_settings
    select_target "$2"
    rclone copyto "$target$3" "$staged"
    ;;
  *)
    echo "Usage: $0 {take SERVERS|volume DIRECTORY|rclone REMOTE:PATH|fetch REMOTE:PATH NAME}" >&2
    exit 2
    ;;
esac
