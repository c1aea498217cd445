// SPDX-License-Identifier: GPL-3.0-or-later
// Creates a znode with ZooKeeper's C client, and reads it back. While zab serve is running:
//   cc -DTHREADED example.c -lzookeeper_mt -o example && ./example 127.0.0.1:2181
#include <stdio.h>
#include <zookeeper/zookeeper.h>

int main(int argc, char** argv) {
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zhandle_t* zk = zookeeper_init(argc > 1 ? argv[1] : "127.0.0.1:2181", NULL, 10000, NULL, NULL, 0);
    if (!zk) return perror("zookeeper_init"), 1;
    char data[64];
    int length = sizeof data;
    struct Stat stat;
    int code = zoo_create(zk, "/greeting", "hello", 5, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0);
    if (code == ZOK) code = zoo_get(zk, "/greeting", 0, data, &length, &stat);
    if (code == ZOK) printf("/greeting holds %.*s, version %d\n", length, data, stat.version);
    else fprintf(stderr, "%s\n", zerror(code));
    zookeeper_close(zk);
    return code != ZOK;
}
