/* Reports the directory VOLUME_DIRECTORY as a file system of VOLUME_BYTES. Load it with LD_PRELOAD. */
#define _GNU_SOURCE
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

static __thread long long used;

static int add(const char *path, const struct stat *file, int type) {
    used += type == FTW_F ? file->st_size : 0;
    return 0;
}

int statvfs64(const char *path, struct statvfs64 *volume) {
    long long size = atoll(getenv("VOLUME_BYTES"));
    used = 0;
    ftw(getenv("VOLUME_DIRECTORY"), add, 8);
    memset(volume, 0, sizeof *volume);
    volume->f_bsize = volume->f_frsize = 1;
    volume->f_blocks = size;
    volume->f_bfree = volume->f_bavail = used < size ? size - used : 0;
    return 0;
}

/* The two structures are equal on 64-bit systems. */
int statvfs(const char *path, struct statvfs *volume) {
    return statvfs64(path, (struct statvfs64 *) volume);
}
