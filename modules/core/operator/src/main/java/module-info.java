/**
 * The commands, queries, jobs and reloads of operators. The state thread does only short steps, so that clients are not delayed. A restore
 * uses ordinary transactions, so a crash cannot leave members with different data.
 */
module io.zookit.operator {
    requires transitive io.zookit.member;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.operator;
}
