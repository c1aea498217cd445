// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps so many calls of ZooKeeper's C client on their way, and prints calls a second, p50 and p99 in microseconds.
//   load HOST:PORT create|set|get OUTSTANDING SECONDS
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

enum { kMostCalls = 20000000 };
static zhandle_t* zk;
static const char* operation;
static char parent[64], child[80], data[100];
static double *times, end;  // of each call when it was made, then how long it took
static atomic_int made;
static sem_t finished;

static double now(void) {
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static void demand(int code) {
    if (code != ZOK) fprintf(stderr, "load: %s\n", zerror(code)), _exit(1);
}

static void call(void);

static void answered(int code, const void* slot) {
    demand(code);
    *(double*)slot = now() - *(const double*)slot;
    call();
}
static void created(int code, const char* path, const void* slot) { answered(code, slot); }
static void written(int code, const struct Stat* stat, const void* slot) { answered(code, slot); }
static void wasRead(int code, const char* value, int length, const struct Stat* stat, const void* slot) { answered(code, slot); }

static void call(void) {
    if (now() > end || made > kMostCalls - 2) return (void)sem_post(&finished);
    double* slot = &times[made++];
    *slot = now();
    if (*operation == 'c') demand(zoo_acreate(zk, child, data, sizeof data, &ZOO_OPEN_ACL_UNSAFE, ZOO_SEQUENCE, created, slot));
    else if (*operation == 's') demand(zoo_aset(zk, parent, data, sizeof data, -1, written, slot));
    else demand(zoo_aget(zk, parent, 0, wasRead, slot));
}

static int ascending(const void* a, const void* b) { return (*(const double*)a > *(const double*)b) - (*(const double*)a < *(const double*)b); }

int main(int argc, char** argv) {
    if (argc != 5) return fputs("load HOST:PORT create|set|get OUTSTANDING SECONDS\n", stderr), 2;
    operation = argv[2];
    times = malloc(kMostCalls * sizeof *times);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zk = zookeeper_init(argv[1], NULL, 30000, NULL, NULL, 0);
    if (!zk || !times) return perror("load"), 1;
    demand(zoo_set_servers_resolution_delay(zk, -1));  // or it looks the address up for every call, and that is what is measured
    demand(zoo_create(zk, "/load-", data, sizeof data, &ZOO_OPEN_ACL_UNSAFE, ZOO_SEQUENCE, parent, sizeof parent));
    snprintf(child, sizeof child, "%s/n-", parent);
    sem_init(&finished, 0, 0);
    const double begin = now();
    end = begin + atof(argv[4]);
    for (int i = atoi(argv[3]); i > 0; --i) call();
    for (int i = atoi(argv[3]); i > 0; --i) sem_wait(&finished);
    const double seconds = now() - begin;
    qsort(times, (size_t)made, sizeof *times, ascending);
    printf("%.0f %.0f %.0f\n", made / seconds, times[made / 2] * 1e6, times[made / 100 * 99] * 1e6);
    return zookeeper_close(zk) != ZOK;
}
