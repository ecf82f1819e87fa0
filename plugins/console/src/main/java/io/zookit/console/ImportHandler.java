package io.zookit.console;

import io.zookit.spi.metrics.PageRequest;
import java.util.Map;

/** Handles the requests of an import. */
final class ImportHandler {
    private final BulkPermit bulk;

    ImportHandler(BulkPermit bulk) {
        this.bulk = bulk;
    }

    Map<String, Object> answer(WebSession visitor, PageRequest request) {
        Map<String, String> parameters = request.parameters();
        SubtreeImport.Step step = SubtreeImport.Step.named(parameters.getOrDefault("step", "compare"));
        return bulk.run(() -> new SubtreeImport(
                        visitor.znodes(),
                        QueryHandler.path(parameters),
                        !parameters.containsKey("noAcl"),
                        UpdateHandler.text(request, SubtreeImport.PART_BYTES_MAX),
                        QueryHandler.number(parameters, "line", 2))
                .run(step));
    }
}
