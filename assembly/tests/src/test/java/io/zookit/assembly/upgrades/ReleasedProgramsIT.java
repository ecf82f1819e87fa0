package io.zookit.assembly.upgrades;

import io.zookit.assembly.fixture.Release;
import org.junit.jupiter.api.Tag;

/** Runs the programs of the previous release. */
@Tag("premerge")
class ReleasedProgramsIT extends ProgramsOfRelease {
    @Override
    Release release() {
        return Release.previous();
    }
}
