/*
 * Replaces fsync and fdatasync with a delay; see SlowDisk.java. The file that SYNC_MILLIS_FILE names holds the delay in
 * milliseconds. It is read again while a call waits, so a stall ends as soon as the file changes.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define STEP_MILLIS 20

static long now_millis(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

/* Returns a negative number if the delay cannot be read. */
static long delay_millis(void) {
    const char *name = getenv("SYNC_MILLIS_FILE");
    FILE *file = name == NULL ? NULL : fopen(name, "re");
    if (file == NULL) {
        return -1;
    }
    long millis;
    int found = fscanf(file, "%ld", &millis);
    fclose(file);
    return found == 1 ? millis : -1;
}

int fsync(int descriptor) {
    (void) descriptor;
    long start = now_millis();
    for (long delay = delay_millis(); delay >= 0; delay = delay_millis()) {
        long left = start + delay - now_millis();
        if (left <= 0) {
            return 0;
        }
        struct timespec step = {0, (left < STEP_MILLIS ? left : STEP_MILLIS) * 1000000};
        nanosleep(&step, NULL);
    }
    errno = EIO;
    return -1;
}

int fdatasync(int descriptor) {
    return fsync(descriptor);
}
