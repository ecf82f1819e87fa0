/*
 * Usage: delayed-network FILE COMMAND...
 *
 * Runs a command in a new network namespace in which every packet to 127.0.0.1 is delayed. The host's network is not changed.
 * The packets are routed through a TUN device, because many kernels lack netem. One process holds them, and sleeps between them.
 *
 * FILE is created with the fields of struct control; see InjectedDelays.java. Needs user namespaces, /dev/net/tun and ip.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define SECOND_NANOS 1000000000
#define SLICE_NANOS 100000
#define PACKET_BYTES_MAX 65536
#define HELD_PACKETS_MAX 4096

/* A packet is delivered locally only after it has left the device. */
static const char ROUTES[] = "ip link set lo up"
                             " && ip link set delay mtu 65000 txqueuelen 10000 up"
                             " && ip route add 127.0.0.1/32 dev delay src 127.0.0.1"
                             " && ip rule add priority 1 iif delay lookup local"
                             " && ip rule delete priority 0";

struct control {
    volatile int64_t delay_nanos;
    volatile int64_t delivered_packets;
    volatile int64_t total_held_nanos;
};

struct packet {
    int64_t received_nanos;
    ssize_t length;
    char *bytes;
};

static int64_t now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t) now.tv_sec * SECOND_NANOS + now.tv_nsec;
}

static void write_setting(const char *path, const char *format, unsigned value) {
    FILE *file = fopen(path, "we");
    if (file == NULL || fprintf(file, format, value) < 0 || fclose(file) != 0) {
        err(1, "cannot write %s", path);
    }
}

static struct control *create_control(const char *path) {
    int file = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (file < 0 || ftruncate(file, sizeof(struct control)) != 0) {
        err(1, "cannot create %s", path);
    }
    struct control *control = mmap(NULL, sizeof(struct control), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (control == MAP_FAILED) {
        err(1, "cannot map %s", path);
    }
    return control;
}

static void enter_namespace(void) {
    uid_t user = getuid();
    gid_t group = getgid();
    if (unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) {
        err(1, "cannot create a network namespace");
    }
    write_setting("/proc/self/setgroups", "deny", 0);
    write_setting("/proc/self/uid_map", "0 %u 1", user);
    write_setting("/proc/self/gid_map", "0 %u 1", group);
}

static int create_device(void) {
    struct ifreq request = {.ifr_name = "delay", .ifr_flags = IFF_TUN | IFF_NO_PI};
    int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (device < 0 || ioctl(device, TUNSETIFF, &request) != 0) {
        err(1, "cannot create a TUN device");
    }
    write_setting("/proc/sys/net/ipv4/conf/delay/route_localnet", "%u", 1);
    write_setting("/proc/sys/net/ipv4/conf/delay/accept_local", "%u", 1);
    write_setting("/proc/sys/net/ipv4/conf/delay/rp_filter", "%u", 0);
    write_setting("/proc/sys/net/ipv4/conf/all/rp_filter", "%u", 0);
    if (system(ROUTES) != 0) {
        errx(1, "cannot route packets through the TUN device");
    }
    return device;
}

/* Removes the timer slack. Since Linux 6.12, a short time slice also shortens the wait for a busy core, at the same priority. */
static void request_precise_wakeups(void) {
    struct {
        uint32_t size, policy;
        uint64_t flags;
        int32_t nice;
        uint32_t priority;
        uint64_t runtime, deadline, period;
    } attributes = {.size = sizeof attributes, .nice = getpriority(PRIO_PROCESS, 0), .runtime = SLICE_NANOS};
    if (prctl(PR_SET_TIMERSLACK, 1) != 0 || syscall(SYS_sched_setattr, 0, &attributes, 0) != 0) {
        warn("delays may be imprecise");
    }
}

/* Returns whether a packet was available. */
static int receive(int device, struct packet *packet) {
    static char buffer[PACKET_BYTES_MAX];
    packet->length = read(device, buffer, sizeof buffer);
    if (packet->length < 0 && errno == EAGAIN) {
        return 0;
    }
    if (packet->length < 0 || (packet->bytes = malloc(packet->length)) == NULL) {
        err(1, "cannot receive a packet");
    }
    memcpy(packet->bytes, buffer, packet->length);
    packet->received_nanos = now_nanos();
    return 1;
}

static void deliver(int device, struct packet *packet) {
    if (write(device, packet->bytes, packet->length) != packet->length) {
        err(1, "cannot deliver a packet");
    }
    free(packet->bytes);
}

static _Noreturn void relay(int device, struct control *control) {
    static struct packet held[HELD_PACKETS_MAX];
    for (int64_t first = 0, end = 0;;) {
        while (end - first < HELD_PACKETS_MAX && receive(device, &held[end % HELD_PACKETS_MAX])) {
            end++;
        }
        struct packet *oldest = &held[first % HELD_PACKETS_MAX];
        int64_t held_nanos = now_nanos() - oldest->received_nanos;
        int64_t left_nanos = control->delay_nanos - held_nanos;
        if (first < end && left_nanos <= 0) {
            control->total_held_nanos += held_nanos;
            control->delivered_packets = ++first;
            deliver(device, oldest);
        } else {
            struct pollfd input = {.fd = device, .events = end - first < HELD_PACKETS_MAX ? POLLIN : 0};
            struct timespec left = {left_nanos / SECOND_NANOS, left_nanos % SECOND_NANOS};
            ppoll(&input, 1, first < end ? &left : NULL, NULL);
        }
    }
}

int main(int count, char **arguments) {
    if (count < 3) {
        errx(2, "usage: delayed-network FILE COMMAND...");
    }
    struct control *control = create_control(arguments[1]);
    enter_namespace();
    int device = create_device();
    pid_t command = getpid();
    pid_t child = fork();
    if (child < 0) {
        err(1, "cannot start the relay");
    }
    if (child == 0) {
        /* The relay ends with the command, even if that has already ended. */
        if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != command) {
            return 1;
        }
        request_precise_wakeups();
        relay(device, control);
    }
    execvp(arguments[2], arguments + 2);
    err(1, "cannot run %s", arguments[2]);
}
