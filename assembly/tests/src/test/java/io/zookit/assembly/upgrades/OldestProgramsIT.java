package io.zookit.assembly.upgrades;

import io.zookit.assembly.fixture.Release;

/** Runs the programs of the oldest supported release. */
class OldestProgramsIT extends ProgramsOfRelease {
    @Override
    Release release() {
        return Release.oldestSupported();
    }
}
