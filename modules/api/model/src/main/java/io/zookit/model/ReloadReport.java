package io.zookit.model;

import java.util.List;

/**
 * The result of reloading the configuration of one server. Each list holds lines of text for an operator, in which
 * secrets are masked.
 *
 * @param errors the reasons why nothing was changed; empty if the configuration is valid
 * @param warnings the findings that do not prevent the reload, such as duplicate keys
 * @param applied the changed settings that took effect, or that would take effect after a dry run
 * @param needRestart the changed settings that take effect only after a restart
 */
public record ReloadReport(List<String> errors, List<String> warnings, List<String> applied, List<String> needRestart) {
    /** Copies the lists. */
    public ReloadReport {
        errors = List.copyOf(errors);
        warnings = List.copyOf(warnings);
        applied = List.copyOf(applied);
        needRestart = List.copyOf(needRestart);
    }

    /** Returns the report of a reload that changed nothing because of an error. */
    public static ReloadReport failed(String error) {
        return new ReloadReport(List.of(error), List.of(), List.of(), List.of());
    }
}
