/** The commands, queries, jobs and reloads of operators. */
module io.zookit.operator {
    requires transitive io.zookit.member;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.operator;
}
