package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTableTest {
    private static final List<String> SERVERS = List.of("zookit", "apache", "null");

    @Test
    void aRowHasMediansAndRatiosForEachFigure() {
        SummaryRow row = row("get-100");
        SummaryTable table = new SummaryTable(SERVERS, List.of(row));
        for (double factor : new double[] {1, 50, 2}) {
            table.add(row, "zookit", result(4_000 * factor, 2, 0.1));
            table.add(row, "apache", result(1_000 * factor, 25, 0.1));
            table.add(row, "null", result(8_000 * factor, 1, 0.9));
        }
        assertEquals("""
                | workload | figure | zookit | apache | null | ratio to apache | ratio to null |
                |---|---|---:|---:|---:|---:|---:|
                | get 100 B | op/s | 8,000 | 2,000 | 16,000* | 4.00 | 0.500 |
                |  | CPU us/op | 2.00 | 25.0 | 1.00 | 0.080 | 2.00 |
                """, table.print());
    }

    @Test
    void theRangeComparesTheServersWithinEachRound() {
        SummaryTable table = new SummaryTable(SERVERS, List.of());
        for (double[] round : new double[][] {{30, 10}, {20, 40}, {100, 20}}) {
            table.add("restart", "ms", "zookit", round[0]);
            table.add("restart", "ms", "apache", round[1]);
        }
        assertEquals(
                "| restart | ms | 30.0 | 20.0 | - | 1.50 (0.500 to 5.00) | - |",
                table.print().lines().toList().get(2));
    }

    @Test
    void aNameSelectsTheServersAndTheirState() {
        SummaryRow row = row("cold-set-100@3");
        assertEquals("set 100 B, three servers, after startup", row.title());
        assertEquals(3, row.members());
        assertEquals(SummaryRow.Kind.COLD, row.kind());
        assertEquals(1, row("children-100").members());
    }

    private static SummaryRow row(String name) {
        return SummaryRow.parseAll(name).get(0);
    }

    private static LoadResult result(double throughput, double cpu, double driver) {
        return new LoadResult(100, throughput, cpu, 3.5, 10, 20, 30, 40, driver);
    }
}
