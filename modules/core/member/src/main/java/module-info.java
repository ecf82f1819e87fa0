/** Makes a pipeline the member of an ensemble. */
module io.zookit.member {
    requires transitive io.zookit.pipeline;
    requires org.slf4j;
    requires static org.jspecify;

    // Internal, for the modules that observe or extend a member.
    exports io.zookit.member;
    exports io.zookit.member.digest;
    exports io.zookit.member.forward;
    exports io.zookit.member.largewrite;
    exports io.zookit.member.peer;
    exports io.zookit.member.role;
    exports io.zookit.member.secret;
    exports io.zookit.member.session;
    exports io.zookit.member.state;
    exports io.zookit.member.write;
}
