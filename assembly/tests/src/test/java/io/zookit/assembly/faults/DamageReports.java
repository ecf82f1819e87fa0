package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks that a member reports damage, or sets its data aside, only during a fault that has changed its own files. */
public final class DamageReports {
    private static final Pattern REPORT = Pattern.compile("Corrupt data:|Ignoring a corrupt value|Rewrote the corrupt"
            + "|A file that a restart needs is corrupt|The data of this server has diverged|even after a repair"
            + "|Moved the old data");

    /** Damage that costs no state stays on the disk, so a member may report it at any later time. */
    private static final Pattern HISTORY_REPORT = Pattern.compile("An old part of the log is corrupt");

    private static final Pattern COUNTER = Pattern.compile("zk_data_(damage|repair)_count\t[^0]");

    /** The number of reports that faults explain, for each member whose files were changed. */
    private final Map<Member, Integer> explained = new HashMap<>();

    /** Returns the lines of the member's log that no fault explains yet. */
    List<String> unexplained(Member member) {
        return find(REPORT, member.text()).stream()
                .skip(explained.getOrDefault(member, 0))
                .toList();
    }

    /** Attributes the member's reports so far to a fault, and returns the number of new ones. */
    public int explain(Member member) {
        int count = unexplained(member).size();
        explained.merge(member, count, Integer::sum);
        return count;
    }

    public void assertNoneUnexplained(Member member) {
        String message = "Server " + member.id() + " has reported damage that no fault explains";
        assertEquals(List.of(), unexplained(member), message);
        if (!explained.containsKey(member)) {
            assertEquals(List.of(), find(HISTORY_REPORT, member.text()), message);
            assertEquals(List.of(), find(COUNTER, member.word("mntr")), message);
            assertEquals(List.of(), member.setAside(), message);
        }
    }

    private static List<String> find(Pattern pattern, String text) {
        return text.lines().filter(pattern.asPredicate()).toList();
    }
}
