package io.zookit.console;

import io.zookit.spi.metrics.PageRequest;
import java.util.Map;

/**
 * Handles the requests of an import. The browser starts it, uploads the file in parts, repeats {@code preview} until that is done, does the
 * same with {@code create} or {@code replace}, and ends it.
 */
final class ImportHandler {
    static final int PART_BYTES_MAX = 512 << 10;

    private final SessionCache cache;
    private final BulkPermit bulk;

    ImportHandler(SessionCache cache, BulkPermit bulk) {
        this.cache = cache;
        this.bulk = bulk;
    }

    Map<String, Object> answer(WebSession visitor, PageRequest request) {
        Map<String, String> parameters = request.parameters();
        String step = parameters.getOrDefault("step", "");
        if (step.equals("start")) {
            return bulk.run(() -> start(visitor, parameters));
        }
        int id = QueryHandler.number(parameters, "id", 0);
        SubtreeImport running = (SubtreeImport) cache.imports().get(visitor, id);
        return switch (step) {
            case "upload" -> {
                running.file()
                        .append(QueryHandler.number(parameters, "at", -1), UpdateHandler.body(request, PART_BYTES_MAX));
                yield Map.of();
            }
            case "preview" -> advance(visitor, id, running, SubtreeImport.Phase.PREVIEW);
            case "create" -> advance(visitor, id, running, SubtreeImport.Phase.CREATE);
            case "replace" -> advance(visitor, id, running, SubtreeImport.Phase.REPLACE);
            case "end" -> {
                cache.imports().forget(visitor);
                yield Map.of();
            }
            default -> throw new RefusedException(RefusedException.BAD_REQUEST, "unknown import step: " + step);
        };
    }

    private Map<String, Object> start(WebSession visitor, Map<String, String> parameters) {
        cache.imports().forget(visitor);
        ImportFile file = new ImportFile(
                QueryHandler.path(parameters),
                !parameters.containsKey("noAcl"),
                QueryHandler.number(parameters, "size", 0),
                cache::admits);
        return cache.imports().begin(visitor, new SubtreeImport(visitor.znodes(), file));
    }

    private Map<String, Object> advance(WebSession visitor, int id, SubtreeImport running, SubtreeImport.Phase phase) {
        return bulk.run(() -> {
            running.enter(phase);
            return cache.imports().resume(visitor, id);
        });
    }
}
