# Sourced by the scripts in bin/, as the zookeeper-env.sh of the image's configuration directories. Where this directory is read-only or
# not the one that counts, the entry point has put zoo.cfg elsewhere; zkServer.sh status, which probes call, finds it there.
if [ -z "${ZOOCFG:-}" ] && [ ! -e "$ZOOCFGDIR/zoo.cfg" ]; then
  for file in /conf/zoo.cfg /opt/bitnami/zookeeper/conf/zoo.cfg "${TMPDIR:-/tmp}/zookeeper-conf/zoo.cfg"; do
    if [ -e "$file" ]; then
      ZOOCFG="$file"
    fi
  done
fi
case "${ZOOCFG:-}" in
  /*) config_file="$ZOOCFG" ;;
  *) config_file="$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}" ;;
esac

# In the official variant, probes of the admin port arrive from outside the container.
if [ -n "${ZOO_CONF_DIR:-}" ] && ! grep -qs '^[[:space:]]*admin\.serverAddress' "$config_file"; then
  export SERVER_JVMFLAGS="-Dzookeeper.admin.remoteProbes=true ${SERVER_JVMFLAGS:-}"
fi

# In the Bitnami variant, zkCli.sh and zkTool.sh log in as ZOO_CLIENT_USER.
if [ -n "${ZOO_CLIENT_USER:-}${ZOO_CLIENT_USER_FILE:-}" ] && grep -qsw Client "${config_file%/*}/zoo_jaas.conf"; then
  CLIENT_JVMFLAGS="-Djava.security.auth.login.config=${config_file%/*}/zoo_jaas.conf ${CLIENT_JVMFLAGS:-}"
fi
