<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN">
<context>
    <name>Branch</name>
    <message>
        <source>Same fault, %1 later</source>
        <translation>故障晚 %1 发生</translation>
    </message>
    <message>
        <source>Without %1</source>
        <translation>关闭 %1</translation>
    </message>
    <message>
        <source>With every rule and fix</source>
        <translation>启用全部规则和修复</translation>
    </message>
    <message>
        <source>Voting servers: %1</source>
        <translation>%1 台投票服务器</translation>
    </message>
    <message>
        <source>Seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message>
        <source>Just let time pass</source>
        <translation>只让时间流逝</translation>
    </message>
    <message>
        <source>The same run with one change</source>
        <translation>同一次运行，只改一处</translation>
    </message>
    <message>
        <source>What if · after caption %1</source>
        <translation>假如 · 第 %1 段讲解之后</translation>
    </message>
    <message>
        <source>What if · from %1</source>
        <translation>假如 · 从 %1 起</translation>
    </message>
    <message>
        <source>The lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Custom ensemble</source>
        <translation>自定义集群</translation>
    </message>
    <message>
        <source>With the bugs in %1</source>
        <translation>带有 %1 的缺陷</translation>
    </message>
    <message>
        <source>A branch from the file</source>
        <translation>文件中的分支</translation>
    </message>
    <message>
        <source>Another lesson</source>
        <translation>另一节课</translation>
    </message>
</context>
<context>
    <name>Cap</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>anywhere</source>
        <translation>不限位置</translation>
    </message>
    <message>
        <source>self-preservation</source>
        <translation>自我保护</translation>
    </message>
    <message>
        <source>on, %1</source>
        <translation>开，%1</translation>
    </message>
    <message>
        <source>off, %1</source>
        <translation>关，%1</translation>
    </message>
    <message>
        <source>down</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Renewals in the last minute, and the threshold they must exceed</source>
        <translation>上一分钟的续约次数，以及需要多于多少次</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>ZooKeeper: %1. Eureka: %2.</source>
        <translation>ZooKeeper：%1。Eureka：%2。</translation>
    </message>
    <message>
        <source>znode exists</source>
        <translation>有它的 znode</translation>
    </message>
    <message>
        <source>no znode</source>
        <translation>没有 znode</translation>
    </message>
    <message>
        <source>has a lease (time left: %1)</source>
        <translation>有租约，剩余：%1</translation>
    </message>
    <message>
        <source>no lease</source>
        <translation>没有租约</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>位于</translation>
    </message>
    <message>
        <source>Provides</source>
        <translation>提供</translation>
    </message>
    <message>
        <source>Lookup interval</source>
        <translation>查找间隔</translation>
    </message>
    <message>
        <source>Cached</source>
        <translation>缓存中</translation>
    </message>
    <message>
        <source>Cache age</source>
        <translation>缓存年龄</translation>
    </message>
    <message>
        <source>Eureka server</source>
        <translation>询问的 Eureka</translation>
    </message>
    <message>
        <source>lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>%1 (needs &gt;%2)</source>
        <translation>%1，需 &gt;%2</translation>
    </message>
    <message>
        <source>Whether the instance has a znode on this server, and how long its Eureka lease will last without a renewal</source>
        <translation>这台服务器上有什么：它的 ZooKeeper 树里是否有该实例的 znode，以及它的 Eureka 在没有续约时租约还能保留多久</translation>
    </message>
</context>
<context>
    <name>Caption</name>
    <message>
        <source>One epoch had two leaders at the same time.</source>
        <translation>两台服务器曾同时领导同一个 epoch。</translation>
    </message>
    <message>
        <source>One epoch had two leaders.</source>
        <translation>一个 epoch 有过两个 leader。</translation>
    </message>
    <message>
        <source>Two servers&apos; histories diverged.</source>
        <translation>两台服务器的历史出现了分歧。</translation>
    </message>
    <message>
        <source>A server applied a write that no leader proposed.</source>
        <translation>一台服务器上出现了谁也没发起过的写入。</translation>
    </message>
    <message>
        <source>Two servers each applied a write that the other lacked.</source>
        <translation>两台服务器各应用了一次对方没有的写入。</translation>
    </message>
    <message>
        <source>Two servers disagreed about what came before a write.</source>
        <translation>同一次写入之前的历史，两台服务器不一致。</translation>
    </message>
    <message>
        <source>A server skipped a write or applied two out of order.</source>
        <translation>一台服务器漏掉了写入，或颠倒了顺序。</translation>
    </message>
    <message>
        <source>An old leader&apos;s write came after a new leader&apos;s.</source>
        <translation>旧 leader 的写入排到了新 leader 的写入后面。</translation>
    </message>
    <message>
        <source>A leader began serving while missing earlier writes.</source>
        <translation>一个 leader 还缺旧的写入，就开始工作了。</translation>
    </message>
    <message>
        <source>A follower&apos;s history differed from its leader&apos;s.</source>
        <translation>一个 follower 的历史与它的 leader 出现了分歧。</translation>
    </message>
    <message>
        <source>A new leader did not pick up where the old one left off.</source>
        <translation>新 leader 没有接上旧 leader 的写入。</translation>
    </message>
    <message>
        <source>A leader was missing a committed write.</source>
        <translation>一个 leader 缺了一次已经完成的写入。</translation>
    </message>
    <message>
        <source>A server had to discard a committed write.</source>
        <translation>一台服务器被迫丢弃了已经完成的写入。</translation>
    </message>
    <message>
        <source>Two clients held the same lock at once.</source>
        <translation>两个客户端曾同时持有同一把锁。</translation>
    </message>
    <message>
        <source>A later lock holder got a smaller fencing token.</source>
        <translation>后来的锁持有者拿到了更小的令牌。</translation>
    </message>
    <message>
        <source>A write from a former lock holder was accepted.</source>
        <translation>旧的锁持有者仍然写入成功了。</translation>
    </message>
    <message>
        <source>A write took effect before its request or after its reply.</source>
        <translation>一次写入没有在调用与应答之间生效。</translation>
    </message>
    <message>
        <source>A client got its replies in the wrong order.</source>
        <translation>一个客户端收到应答的顺序错了。</translation>
    </message>
    <message>
        <source>A client saw older data after newer data.</source>
        <translation>一个客户端看到的数据倒退了。</translation>
    </message>
    <message>
        <source>A client saw a change before being notified of it.</source>
        <translation>一个客户端没收到通知，就先看到了变化。</translation>
    </message>
    <message>
        <source>A one-shot watch fired twice.</source>
        <translation>一次性监听通知了两次。</translation>
    </message>
    <message>
        <source>A session ended without the leader closing it.</source>
        <translation>一个会话没有经过 leader 就结束了。</translation>
    </message>
    <message>
        <source>The same writes left two servers with different data.</source>
        <translation>写入相同，两台服务器的数据却不同。</translation>
    </message>
    <message>
        <source>A quorum was healthy, but no leader was elected.</source>
        <translation>过半服务器正常，却没有选出 leader。</translation>
    </message>
    <message>
        <source>A quorum was healthy, but a write was not committed.</source>
        <translation>过半服务器正常，写入却没有完成。</translation>
    </message>
    <message>
        <source>A quorum was healthy, but its data never converged.</source>
        <translation>过半服务器正常，数据却仍不相同。</translation>
    </message>
    <message>
        <source>%1 is the leader, but %2 of %3 is not a majority.</source>
        <translation>%1 只凭 %3中的 %2 台就当了 leader，其实没有过半。</translation>
    </message>
    <message>
        <source>%1 is voting for %2, even though %2 has older data.</source>
        <translation>%1 的数据比 %2 的新，却投给了 %2。</translation>
    </message>
    <message>
        <source>%1 counted a vote from an earlier round.</source>
        <translation>%1 把较旧轮次的选票也算进去了。</translation>
    </message>
    <message>
        <source>%1 forgot which epoch it promised.</source>
        <translation>%1 忘了自己承诺过哪个 epoch。</translation>
    </message>
    <message>
        <source>%1 is serving clients without synchronizing first.</source>
        <translation>%1 还没同步数据，就开始应答了。</translation>
    </message>
    <message>
        <source>%1 kept a write that its leader does not have.</source>
        <translation>%1 留着 leader 没有的写入。</translation>
    </message>
    <message>
        <source>A write was committed before an earlier one.</source>
        <translation>后面的写入完成了，前面的还在等。</translation>
    </message>
    <message>
        <source>A later packet overtook an earlier one.</source>
        <translation>后发的数据包反而先到了。</translation>
    </message>
    <message>
        <source>%1 was never told about a write.</source>
        <translation>有一次写入没有发给 %1。</translation>
    </message>
    <message>
        <source>%1 is serving clients before a quorum has synchronized.</source>
        <translation>还没有过半服务器确认同步，%1 就开始应答了。</translation>
    </message>
    <message>
        <source>%1 has lost its quorum but is not stepping down.</source>
        <translation>%1 没有过半支持，却不退位。</translation>
    </message>
    <message>
        <source>%1 is reading from %2 but has already seen newer data.</source>
        <translation>%1 见过的数据比 %2 的新，却在 %2 上读取。</translation>
    </message>
    <message>
        <source>%1 ended a session that is still alive on the leader.</source>
        <translation>%1 结束了一个会话，它在 leader 上仍有效。</translation>
    </message>
    <message>
        <source>%1 is exposing a write that is not committed yet.</source>
        <translation>在 %1 上能读到一次还没完成的写入。</translation>
    </message>
    <message>
        <source>%1 and %2 disagree about which servers are voters.</source>
        <translation>哪些服务器有投票权，%1 和 %2 的配置不一致。</translation>
    </message>
    <message>
        <source>Two servers claim to be the leader. Only %1 has a quorum.</source>
        <translation>两台服务器都以为自己是 leader，但只有 %1 得到过半支持。</translation>
    </message>
    <message>
        <source>%2 servers claim to be the leader. Only %1 has a quorum.</source>
        <translation>%2 台服务器都以为自己是 leader，但只有 %1 得到过半支持。</translation>
    </message>
    <message>
        <source>%1 is frozen and does not know that %2 is the leader.</source>
        <translation>%1 被冻结了，不知道 leader 已换成 %2。</translation>
    </message>
    <message>
        <source>Two servers claim to be the leader. Neither has a quorum.</source>
        <translation>两台服务器都以为自己是 leader，但都没有过半支持。</translation>
    </message>
    <message>
        <source>%1 servers claim to be the leader. None has a quorum.</source>
        <translation>%1 台服务器都以为自己是 leader，但都没有过半支持。</translation>
    </message>
    <message>
        <source>%1 thinks it is the leader but cannot commit its write.</source>
        <translation>%1 以为自己是 leader，但这次写入没有过半确认。</translation>
    </message>
    <message>
        <source>%1 thinks it is the leader, but it has no quorum.</source>
        <translation>%1 以为自己是 leader，其实没有过半支持。</translation>
    </message>
    <message>
        <source>%1 is frozen. %2 are still following it.</source>
        <translation>%1 被冻结了，%2 还在跟随它。</translation>
    </message>
    <message>
        <source>%1 is frozen. %2 is still following it.</source>
        <translation>%1 被冻结了，%2 还在跟随它。</translation>
    </message>
    <message>
        <source>%1 is down. %2 have not noticed yet.</source>
        <translation>%1 已经停机，%2 还没有察觉。</translation>
    </message>
    <message>
        <source>%1 is down. %2 has not noticed yet.</source>
        <translation>%1 已经停机，%2 还没有察觉。</translation>
    </message>
    <message>
        <source>%1 is no longer the leader. %2 have not noticed.</source>
        <translation>%1 已不再是 leader，%2 还没有察觉。</translation>
    </message>
    <message>
        <source>%1 is no longer the leader. %2 has not noticed yet.</source>
        <translation>%1 已不再是 leader，%2 还没有察觉。</translation>
    </message>
    <message>
        <source>%1 crashed. Without a leader, its session cannot expire.</source>
        <translation>%1 已崩溃，但没有 leader，它的会话无法结束。</translation>
    </message>
    <message>
        <source>No server is available. Clients are getting no replies.</source>
        <translation>没有服务器在工作，客户端得不到应答。</translation>
    </message>
    <message>
        <source>Only %1 of %2 are available. A quorum needs %3.</source>
        <translation>%2中只有 %1 台在工作，不到 %3 台就选不出 leader。</translation>
    </message>
    <message>
        <source>Only %1 of %2 is available. A quorum needs %3.</source>
        <translation>%2中只有 %1 台在工作，不到 %3 台就选不出 leader。</translation>
    </message>
    <message>
        <source>Too few servers are available to form a quorum.</source>
        <translation>在工作的服务器未过半，选不出 leader。</translation>
    </message>
    <message>
        <source>No side of the partition has the required %1 of %2.</source>
        <translation>网络分区：%2中，哪一边都凑不齐 %1 台。</translation>
    </message>
    <message>
        <source>The network is partitioned: no side has a quorum.</source>
        <translation>网络分区：哪一边都未过半。</translation>
    </message>
    <message>
        <source>%2 want to follow %1, but %1 is down.</source>
        <translation>%2 想跟随 %1，但 %1 已停机。</translation>
    </message>
    <message>
        <source>%2 wants to follow %1, but %1 is down.</source>
        <translation>%2 想跟随 %1，但 %1 已停机。</translation>
    </message>
    <message>
        <source>%2 want to follow %1, but %1 is frozen.</source>
        <translation>%2 想跟随 %1，但 %1 被冻结了。</translation>
    </message>
    <message>
        <source>%2 wants to follow %1, but %1 is frozen.</source>
        <translation>%2 想跟随 %1，但 %1 被冻结了。</translation>
    </message>
    <message>
        <source>%2 want to follow %1 but cannot reach it.</source>
        <translation>%2 想跟随 %1，却连不上它。</translation>
    </message>
    <message>
        <source>%2 wants to follow %1 but cannot reach it.</source>
        <translation>%2 想跟随 %1，却连不上它。</translation>
    </message>
    <message>
        <source>%1 was elected but does not have enough followers.</source>
        <translation>%1 当选了，但跟随它的服务器不够多。</translation>
    </message>
    <message>
        <source>%1 is waiting for a quorum to accept its new epoch.</source>
        <translation>%1 正在等待过半服务器接受它的新 epoch。</translation>
    </message>
    <message>
        <source>%1 was elected and is bringing its followers up to date.</source>
        <translation>%1 当选了，它先要把数据同步给其他服务器。</translation>
    </message>
    <message>
        <source>A quorum voted for %1 and is waiting for any better votes.</source>
        <translation>过半服务器投给 %1，再等一下，看有没有更好的选票。</translation>
    </message>
    <message>
        <source>%1 is ahead, with votes from %2 of %3.</source>
        <translation>%1 在选举中领先：%3中有 %2 台投给它。</translation>
    </message>
    <message>
        <source>No votes are in flight. The servers are waiting to retry.</source>
        <translation>目前没有选票在途中，服务器稍后会重发。</translation>
    </message>
    <message>
        <source>%1 are looking for a leader.</source>
        <translation>%1 正在寻找 leader。</translation>
    </message>
    <message>
        <source>%1 is looking for a leader.</source>
        <translation>%1 正在寻找 leader。</translation>
    </message>
    <message>
        <source>%1 and %2 both think they hold the lock. Only %2 does.</source>
        <translation>%1 和 %2 都以为自己持有锁，其实只有 %2 持有。</translation>
    </message>
    <message>
        <source>%1 and %2 both think they won the election. Only %2 did.</source>
        <translation>%1 和 %2 都以为自己当选了，其实只有 %2 当选。</translation>
    </message>
    <message>
        <source>%1 crashed but still holds the lock.</source>
        <translation>%1 已崩溃，锁却还在它手里。</translation>
    </message>
    <message>
        <source>%1 crashed but is still the elected client.</source>
        <translation>%1 已崩溃，却仍是当选的客户端。</translation>
    </message>
    <message>
        <source>%1 is frozen while holding the lock. %2 has to wait.</source>
        <translation>%1 持有锁却被冻结了，%2 只好等。</translation>
    </message>
    <message>
        <source>%1, the elected client, is frozen. %2 has to wait.</source>
        <translation>%1 是当选的客户端，却被冻结了，%2 只能等待。</translation>
    </message>
    <message>
        <source>%1 does not know whether it still holds the lock.</source>
        <translation>%1 不知道锁还是不是自己的。</translation>
    </message>
    <message>
        <source>%1 does not know whether it is still the elected client.</source>
        <translation>%1 不知道自己是否仍是当选的客户端。</translation>
    </message>
    <message>
        <source>%1 cannot write: its disk is full.</source>
        <translation>%1 的磁盘满了，写不进去。</translation>
    </message>
    <message>
        <source>A write is waiting for %1&apos;s slow disk.</source>
        <translation>有一次写入在等 %1 的慢磁盘。</translation>
    </message>
    <message>
        <source>A write is waiting because %1 have slow disks.</source>
        <translation>%1 的磁盘都很慢，有一次写入只好等。</translation>
    </message>
    <message>
        <source>A write is waiting for an ACK from %1.</source>
        <translation>有一次写入在等 %1 的 ACK。</translation>
    </message>
    <message>
        <source>A write is waiting for ACKs: %1 so far, %2 needed.</source>
        <translation>有一次写入在等 ACK：已有 %1 个，需要 %2 个。</translation>
    </message>
    <message>
        <source>%1 got no reply, but its write went through.</source>
        <translation>%1 没有收到应答，但它的写入已经执行。</translation>
    </message>
    <message>
        <source>%1 does not know whether its write went through.</source>
        <translation>%1 不知道自己的写入有没有执行。</translation>
    </message>
    <message>
        <source>%1 has a write that the leader, %2, does not have.</source>
        <translation>%1 上有一次写入，leader %2 却没有。</translation>
    </message>
    <message>
        <source>%2 is rejecting %1 because %1 has seen newer data.</source>
        <translation>%1 见过的数据比 %2 的新，%2 拒绝它的连接。</translation>
    </message>
    <message>
        <source>%1 is getting replies from Eureka but not from ZooKeeper.</source>
        <translation>Eureka 应答了 %1，ZooKeeper 没有。</translation>
    </message>
    <message>
        <source>Eureka still lists %1, which is gone.</source>
        <translation>%1 已经不在了，Eureka 还列着它。</translation>
    </message>
    <message>
        <source>%2 changed, but %1&apos;s watch notification has not arrived.</source>
        <translation>%2 已经变了，%1 在监听它，却还没有收到通知。</translation>
    </message>
    <message>
        <source>%1 is still serving clients, but its data is stale.</source>
        <translation>%1 还在应答客户端，但它的数据是旧的。</translation>
    </message>
    <message>
        <source>%1 cannot start: one of its log entries is corrupt.</source>
        <translation>%1 无法启动：磁盘上有一条记录损坏。</translation>
    </message>
    <message>
        <source>%1 cannot start: some of its data is missing.</source>
        <translation>%1 无法启动：磁盘上的数据不完整。</translation>
    </message>
    <message>
        <source>%1 cannot start: the data on its disk is inconsistent.</source>
        <translation>%1 无法启动：磁盘上的数据自相矛盾。</translation>
    </message>
    <message>
        <source>%1 cannot start: its zoo.cfg is invalid.</source>
        <translation>%1 无法启动：它的 zoo.cfg 有误。</translation>
    </message>
    <message>
        <source>%1 shut down because its disk is full.</source>
        <translation>%1 的磁盘满了，它已自行退出。</translation>
    </message>
    <message>
        <source>%1 shut down after an error.</source>
        <translation>%1 出错后自行退出了。</translation>
    </message>
    <message>
        <source>%1 is receiving a full snapshot from %2.</source>
        <translation>%1 正在从 %2 全量同步数据。</translation>
    </message>
    <message>
        <source>%1 has to discard a write that %2 does not have.</source>
        <translation>%1 必须丢弃 %2 没有的写入。</translation>
    </message>
    <message>
        <source>%1 is catching up on the writes it missed.</source>
        <translation>%1 正在补上错过的写入。</translation>
    </message>
    <message>
        <source>%1 cannot join: its link to the leader, %2, is cut.</source>
        <translation>%1 无法加入：它到 leader %2 的链路断了。</translation>
    </message>
    <message>
        <source>%1 cannot join: it cannot reach enough servers.</source>
        <translation>%1 没有加入：它能连上的服务器太少。</translation>
    </message>
    <message>
        <source>%1 are cut off from %2 and have not noticed.</source>
        <translation>%1 与 leader %2 断开了，自己还没察觉。</translation>
    </message>
    <message>
        <source>%1 is cut off from the leader, %2, and has not noticed.</source>
        <translation>%1 与 leader %2 断开了，自己还没察觉。</translation>
    </message>
    <message>
        <source>%1 cannot find a server that responds.</source>
        <translation>%1 找不到能应答的服务器。</translation>
    </message>
    <message>
        <source>%1 are cut off. The rest keep running.</source>
        <translation>%1 被隔开了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 is cut off. The rest keep running.</source>
        <translation>%1 被隔开了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 are cut off. A quorum remains.</source>
        <translation>%1 被隔开了，仍有过半服务器在工作。</translation>
    </message>
    <message>
        <source>%1 is cut off. A quorum remains.</source>
        <translation>%1 被隔开了，仍有过半服务器在工作。</translation>
    </message>
    <message>
        <source>%1 are not serving yet. %2 is the leader.</source>
        <translation>%2 是 leader，%1 还没有随它开始服务。</translation>
    </message>
    <message>
        <source>%1 is not serving clients yet. %2 is the leader.</source>
        <translation>%2 是 leader，%1 还没有随它开始服务。</translation>
    </message>
    <message>
        <source>%1 does not know yet that its session has ended.</source>
        <translation>%1 的会话已经结束，它自己还不知道。</translation>
    </message>
    <message>
        <source>%1 crashed, but its znode %2 is still there.</source>
        <translation>%1 已崩溃，但它的 znode %2 还在。</translation>
    </message>
    <message>
        <source>%1 crashed, but its session is still alive.</source>
        <translation>%1 已崩溃，但它的会话还在。</translation>
    </message>
    <message>
        <source>%1 is frozen, but its session is still alive.</source>
        <translation>%1 被冻结了，但它的会话还在。</translation>
    </message>
    <message>
        <source>%1 is cut off, but its session is still alive.</source>
        <translation>%1 的网络断了，但它的会话还在。</translation>
    </message>
    <message>
        <source>%1 is cut off from its server, %2, and has not noticed.</source>
        <translation>%1 与它的服务器 %2 断开了，自己还没察觉。</translation>
    </message>
    <message>
        <source>%1 is busy in a callback. %2 more events are waiting.</source>
        <translation>%1 的回调还没执行完，还有 %2 个事件在等。</translation>
    </message>
    <message>
        <source>%1 is busy in a callback. %2 more event is waiting.</source>
        <translation>%1 的回调还没执行完，还有 %2 个事件在等。</translation>
    </message>
    <message>
        <source>The write is committed but is not on %1&apos;s disk yet.</source>
        <translation>%1 还在写盘，但这次写入已经完成。</translation>
    </message>
    <message>
        <source>%1&apos;s disk confirmed a write that it did not store.</source>
        <translation>%1 的磁盘谎称已经写入，其实没有落盘。</translation>
    </message>
    <message>
        <source>%1 of %2 are up. One more failure means no quorum.</source>
        <translation>%2中有 %1 台在工作，再少一台就选不出 leader。</translation>
    </message>
    <message>
        <source>%1 of %2 is up. One more failure means no quorum.</source>
        <translation>%2中有 %1 台在工作，再少一台就选不出 leader。</translation>
    </message>
    <message>
        <source>%1 are down. The rest keep running.</source>
        <translation>%1 停机了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 is down. The rest keep running.</source>
        <translation>%1 停机了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 are frozen. The rest keep running.</source>
        <translation>%1 被冻结了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 is frozen. The rest keep running.</source>
        <translation>%1 被冻结了，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>%1 are unavailable. The rest keep running.</source>
        <translation>%1 已停止工作，其他服务器照常工作。</translation>
    </message>
    <message>
        <source>Link %1-%2 is cut, but both ends can reach the leader, %3.</source>
        <translation>%1 和 %2 之间的链路断了，但都连得上 leader %3。</translation>
    </message>
    <message>
        <source>%1&apos;s disk is full, but no write is waiting for it.</source>
        <translation>%1 的磁盘满了，不过眼下没有写入在等它。</translation>
    </message>
    <message>
        <source>%1 have slow disks, but no write is waiting.</source>
        <translation>%1 的磁盘很慢，不过眼下没有写入在等。</translation>
    </message>
    <message>
        <source>%1 has a slow disk, but no write is waiting.</source>
        <translation>%1 的磁盘很慢，不过眼下没有写入在等。</translation>
    </message>
    <message>
        <source>Link %1-%2 is slow, but no write is waiting.</source>
        <translation>链路 %1-%2 很慢，不过眼下没有写入在等。</translation>
    </message>
    <message>
        <source>Link %1-%2 is dropping packets, but no write is waiting.</source>
        <translation>链路 %1-%2 会丢包，不过眼下没有写入在等。</translation>
    </message>
    <message>
        <source>All %1 servers have the same data. %2 is the leader.</source>
        <translation>%1 台服务器的数据完全相同，%2 是 leader。</translation>
    </message>
    <message>
        <source>%1 is the only server, so it is a single point of failure.</source>
        <translation>只有 %1 一台服务器，它一停机，客户端就得不到应答。</translation>
    </message>
    <message>
        <source>%1 acknowledged a write that is not on its disk.</source>
        <translation>写入还没落盘，%1 就确认了。</translation>
    </message>
</context>
<context>
    <name>CaptionName</name>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>%1 voters</source>
        <translation>%1 台投票服务器</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>%1, %2, or %3</source>
        <translation>%1、%2 或 %3</translation>
    </message>
    <message>
        <source>%1, %2, and %3</source>
        <translation>%1、%2 和 %3</translation>
    </message>
    <message>
        <source>one of %1 servers</source>
        <translation>%1 台服务器之一</translation>
    </message>
    <message>
        <source>%1 Rule disabled: %2</source>
        <translation>%1已关闭规则：%2</translation>
    </message>
</context>
<context>
    <name>Command</name>
    <message>
        <source>, </source>
        <comment>between the names of servers</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 asks to create %2 (ephemeral).</source>
        <translation>%1 请求创建临时节点 %2。</translation>
    </message>
    <message>
        <source>%1 asks to create %2.</source>
        <translation>%1 请求创建 %2。</translation>
    </message>
    <message>
        <source>%1 asks to set %2 to “%3”.</source>
        <translation>%1 请求把 %2 改为“%3”。</translation>
    </message>
    <message>
        <source>%1 asks to delete %2.</source>
        <translation>%1 请求删除 %2。</translation>
    </message>
    <message>
        <source>%1 reads %2 and sets a watch.</source>
        <translation>%1 读取 %2 并注册监听。</translation>
    </message>
    <message>
        <source>%1 reads %2.</source>
        <translation>%1 读取 %2。</translation>
    </message>
    <message>
        <source>%1 sends a sync request.</source>
        <translation>%1 发送 sync。</translation>
    </message>
    <message>
        <source>%1 started</source>
        <translation>%1 启动</translation>
    </message>
    <message>
        <source>%1 crashed</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>%1 frozen</source>
        <translation>%1 冻结</translation>
    </message>
    <message>
        <source>%1 thawed</source>
        <translation>%1 解冻</translation>
    </message>
    <message>
        <source>%1 cut off</source>
        <translation>%1 断开</translation>
    </message>
    <message>
        <source>%1 healed</source>
        <translation>%1 恢复</translation>
    </message>
    <message>
        <source>all links healed</source>
        <translation>全部链路恢复</translation>
    </message>
    <message>
        <source>network partitioned</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>every server</source>
        <translation>每台服务器</translation>
    </message>
    <message>
        <source>%1 joins the election for %2.</source>
        <translation>%1 参加选举 %2。</translation>
    </message>
    <message>
        <source>%1 requests the lock on %2.</source>
        <translation>%1 申请锁 %2。</translation>
    </message>
    <message>
        <source>%1 releases the lock on %2.</source>
        <translation>%1 释放锁 %2。</translation>
    </message>
    <message>
        <source>%1 tries to use the resource protected by the lock on %2.</source>
        <translation>%1 要使用锁 %2 保护的资源。</translation>
    </message>
    <message>
        <source>%1 looks up %2.</source>
        <translation>%1 查找 %2。</translation>
    </message>
    <message>
        <source>From now on, each of %1&apos;s callbacks takes %2.</source>
        <translation>从现在起，%1 的每次回调耗时 %2。</translation>
    </message>
    <message>
        <source>%1 checks whether %2 exists and sets a watch.</source>
        <translation>%1 查询 %2 是否存在，并注册监听。</translation>
    </message>
    <message>
        <source>%1 checks whether %2 exists.</source>
        <translation>%1 查询 %2 是否存在。</translation>
    </message>
    <message>
        <source>%1 connects</source>
        <translation>%1 连接</translation>
    </message>
    <message>
        <source>%1 writes</source>
        <translation>%1 写入</translation>
    </message>
    <message>
        <source>%1 reads</source>
        <translation>%1 读取</translation>
    </message>
    <message>
        <source>%1 registers as a provider of %2.</source>
        <translation>%1 注册为 %2 的提供者。</translation>
    </message>
    <message>
        <source>%1&apos;s disk: %2</source>
        <translation>%1 的磁盘：%2</translation>
    </message>
    <message>
        <source>rule %1 disabled</source>
        <translation>关闭规则 %1</translation>
    </message>
    <message>
        <source>We start %1.</source>
        <translation>我们启动 %1。</translation>
    </message>
    <message>
        <source>We crash %1, but its unsynced writes survive.</source>
        <translation>我们让 %1 崩溃。已写入但未落盘的数据得以保留。</translation>
    </message>
    <message>
        <source>We crash %1.</source>
        <translation>我们让 %1 崩溃。</translation>
    </message>
    <message>
        <source>We freeze %1.</source>
        <translation>我们冻结 %1。</translation>
    </message>
    <message>
        <source>We thaw %1.</source>
        <translation>我们解冻 %1。</translation>
    </message>
    <message>
        <source>We force %1 to time out.</source>
        <translation>我们强制 %1 超时。</translation>
    </message>
    <message>
        <source>We change the disk speed on %1: writing an epoch file or a snapshot now takes %2.</source>
        <translation>我们调整 %1 的磁盘：现在写一个 epoch 文件或快照要 %2。</translation>
    </message>
    <message>
        <source>We change the disk speed on %1: a log fsync now takes %2.</source>
        <translation>我们调整 %1 的磁盘：现在日志的一次 fsync 要 %2。</translation>
    </message>
    <message>
        <source>We delete all of %1&apos;s files.</source>
        <translation>我们删除 %1 的全部文件。</translation>
    </message>
    <message>
        <source>We delete %1&apos;s %2.</source>
        <comment>%2 is dataDir or dataLogDir</comment>
        <translation>我们删除 %1 的 %2。</translation>
    </message>
    <message>
        <source>We back up %1&apos;s files.</source>
        <translation>我们备份 %1 的文件。</translation>
    </message>
    <message>
        <source>We restore %1&apos;s files from its backup.</source>
        <translation>我们从备份恢复 %1 的文件。</translation>
    </message>
    <message>
        <source>We restore %1 from %2&apos;s backup.</source>
        <translation>我们用 %2 的备份恢复 %1。</translation>
    </message>
    <message>
        <source>We fill up %1&apos;s disk.</source>
        <translation>我们写满 %1 的磁盘。</translation>
    </message>
    <message>
        <source>We free up space on %1&apos;s disk.</source>
        <translation>我们在 %1 的磁盘上腾出空间。</translation>
    </message>
    <message>
        <source>We fill up %1&apos;s %2.</source>
        <comment>%2 is dataDir or dataLogDir</comment>
        <translation>我们写满 %1 的 %2。</translation>
    </message>
    <message>
        <source>We free up space in %1&apos;s %2.</source>
        <comment>%2 is dataDir or dataLogDir</comment>
        <translation>我们在 %1 的 %2 中腾出空间。</translation>
    </message>
    <message>
        <source>We change zoo.cfg on %1.</source>
        <translation>我们修改 %1 的 zoo.cfg。</translation>
    </message>
    <message>
        <source>We cut all links to and from %1.</source>
        <translation>我们切断 %1 的全部链路。</translation>
    </message>
    <message>
        <source>We cut the link from %1 to %2 (one direction only).</source>
        <translation>我们切断从 %1 到 %2 的链路，反方向仍然畅通。</translation>
    </message>
    <message>
        <source>We cut the link between %1 and %2.</source>
        <translation>我们切断 %1 与 %2 之间的链路。</translation>
    </message>
    <message>
        <source>We heal the link between %1 and %2.</source>
        <translation>我们恢复 %1 与 %2 之间的链路。</translation>
    </message>
    <message>
        <source>We heal all links to and from %1.</source>
        <translation>我们恢复 %1 的所有链路。</translation>
    </message>
    <message>
        <source>We heal all links.</source>
        <translation>我们恢复所有链路。</translation>
    </message>
    <message>
        <source>We partition the network: %1.</source>
        <translation>我们制造网络分区：%1。</translation>
    </message>
    <message>
        <source>We set the latency between %1 and %2 to %3.</source>
        <translation>我们调整 %1 与 %2 之间的链路：延迟为 %3。</translation>
    </message>
    <message>
        <source>We drop a packet.</source>
        <translation>我们丢弃一个数据包。</translation>
    </message>
    <message>
        <source>We duplicate a packet.</source>
        <translation>我们复制一个数据包。</translation>
    </message>
    <message>
        <source>We delay a packet by %1.</source>
        <translation>我们让一个数据包推迟 %1。</translation>
    </message>
    <message>
        <source>We deliver one packet ahead of the others.</source>
        <translation>我们让一个数据包抢先送达。</translation>
    </message>
    <message>
        <source>We connect %1 to %2.</source>
        <translation>我们让 %1 连接 %2。</translation>
    </message>
    <message>
        <source>We connect %1.</source>
        <translation>我们让 %1 连接集群。</translation>
    </message>
    <message>
        <source>We close the session for %1.</source>
        <translation>我们关闭 %1 的会话。</translation>
    </message>
    <message>
        <source>We place %1 next to %2.</source>
        <translation>我们把 %1 放在 %2 旁边。</translation>
    </message>
    <message>
        <source>%1 asks to add %2 to the ensemble.</source>
        <translation>%1 请求把 %2 加入集群。</translation>
    </message>
    <message>
        <source>%1 asks to remove %2 from the ensemble.</source>
        <translation>%1 请求把 %2 移出集群。</translation>
    </message>
    <message>
        <source>%1 sends its credentials.</source>
        <translation>%1 表明身份。</translation>
    </message>
    <message>
        <source>We make %1&apos;s disk honest again.</source>
        <translation>我们让 %1 的磁盘恢复如实写入。</translation>
    </message>
    <message>
        <source>%1 asks to set %2 to “%3” if its version is %4.</source>
        <translation>%1 请求把 %2 设为“%3”，条件是其版本为 %4。</translation>
    </message>
    <message>
        <source>%1 asks to delete %2 if its version is %4.</source>
        <translation>%1 请求删除 %2，条件是其版本为 %4。</translation>
    </message>
    <message>
        <source>%1 lists the children of %2 and sets a watch.</source>
        <translation>%1 列出 %2 的子节点并设置监听。</translation>
    </message>
    <message>
        <source>%1 lists the children of %2.</source>
        <translation>%1 列出 %2 的子节点。</translation>
    </message>
    <message>
        <source>%1 sends an all-or-nothing multi request: %2.</source>
        <translation>%1 请求原子执行（multi）：%2。</translation>
    </message>
    <message>
        <source>%1 calls %5.</source>
        <translation>%1 调用 %5。</translation>
    </message>
    <message>
        <source>%1 calls %5 on %2.</source>
        <translation>%1 对 %2 调用 %5。</translation>
    </message>
    <message>
        <source>%1 asks to create %2 (ephemeral, sequential).</source>
        <translation>%1 请求创建临时顺序节点 %2。</translation>
    </message>
    <message>
        <source>%1 asks to create %2 (sequential).</source>
        <translation>%1 请求创建顺序节点 %2。</translation>
    </message>
    <message>
        <source>We make %1&apos;s disk lie: it reports each fsync as done but writes nothing.</source>
        <translation>我们让 %1 的磁盘说谎：每次 fsync 都报告完成，却什么也不写。</translation>
    </message>
    <message>
        <source>From now on, whenever %1 is the leader, it takes %2 to check each write.</source>
        <translation>从现在起，%1 作为 leader 检查一次写入需要 %2。</translation>
    </message>
    <message>
        <source>From now on, %1 takes %2 to apply each write.</source>
        <translation>从现在起，%1 应用一次写入需要 %2。</translation>
    </message>
    <message>
        <source>%1&apos;s clock now runs at %2% of normal speed.</source>
        <translation>我们让 %1 的时钟按正常速度的 %2% 走。</translation>
    </message>
    <message>
        <source>%1 stops writing.</source>
        <translation>%1 结束它的负载。</translation>
    </message>
    <message>
        <source>%1 starts sending writes: %2 at a time, %3 in total.</source>
        <translation>%1 开始持续写入：同时 %2 个，共 %3 个。</translation>
    </message>
    <message>
        <source>%1 starts sending writes continuously, %2 at a time.</source>
        <translation>%1 开始持续写入：同时 %2 个，不限总数。</translation>
    </message>
    <message>
        <source>%1 sets a persistent watch on %2.</source>
        <translation>%1 在 %2 上设置持久监听。</translation>
    </message>
    <message>
        <source>%1 sends a multiRead request: %2.</source>
        <translation>%1 在同一时刻读取：%2。</translation>
    </message>
    <message>
        <source>%1 sends %2</source>
        <translation>%1 发送 %2</translation>
    </message>
    <message>
        <source>%1 disconnects</source>
        <translation>%1 断开连接</translation>
    </message>
    <message>
        <source>%1 sets a persistent watch on %2 and everything below it.</source>
        <translation>%1 在 %2 及其下所有节点上设置持久监听。</translation>
    </message>
    <message>
        <source>We set the latency on all of %1&apos;s links to %2.</source>
        <translation>我们调整 %1 的全部链路：延迟为 %2。</translation>
    </message>
    <message>
        <source>Jitter: %1.</source>
        <translation>抖动：%1。</translation>
    </message>
    <message>
        <source>Loss: %1%.</source>
        <translation>丢包率：%1%。</translation>
    </message>
    <message>
        <source>Duplicated votes: %1%.</source>
        <translation>重复送达的选票：%1%。</translation>
    </message>
    <message>
        <source>We change zoo.cfg on %1. Voters: %2.</source>
        <translation>我们修改 %1 的 zoo.cfg。其中的投票者：%2。</translation>
    </message>
</context>
<context>
    <name>Contest</name>
    <message>
        <source>Enter a path, such as %1.</source>
        <translation>缺少路径，例如 %1。</translation>
    </message>
    <message>
        <source>%1 is not a valid ZooKeeper path. A path must start with a slash and must not end with one, and no part of it can be empty, &apos;.&apos;, or &apos;..&apos;.</source>
        <translation>%1 不是 ZooKeeper 的路径：必须以斜杠开头、不以斜杠结尾，其中的名字不能为空，也不能是 . 或 ..</translation>
    </message>
    <message>
        <source>A recipe cannot use the root znode. Enter a path such as %1.</source>
        <translation>根节点不能用来放典型应用：请换一个路径，例如 %1。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 is frozen. Thaw it first, or choose other clients.</source>
        <translation>%1 已冻结：请先解冻，或选用别的客户端。</translation>
    </message>
    <message>
        <source>Another recipe (%2) is already using %1. Choose a different path.</source>
        <translation>%1 处正在运行另一个典型应用（%2）：请换一个路径。</translation>
    </message>
    <message>
        <source>%1 is already taking part in the recipe at %2. Choose other clients.</source>
        <translation>%1 已经参加了 %2：请选用别的客户端。</translation>
    </message>
    <message>
        <source>No server is running, so the clients will wait until you start the servers.</source>
        <translation>没有服务器在运行：它们会一直等到服务器启动。</translation>
    </message>
    <message>
        <source>There is no leader, so the clients will wait until one is elected.</source>
        <translation>现在没有 leader：它们会一直等到选出 leader。</translation>
    </message>
    <message>
        <source>Curator and kazoo ignore each other&apos;s znodes, so these clients will not wait for the ones already in line.</source>
        <translation>Curator 和 kazoo 互不理会对方的 znode：这些客户端不会等待已在排队的客户端。</translation>
    </message>
</context>
<context>
    <name>Course</name>
    <message>
        <source>A quorum elects the leader, and a server that starts later just follows it.</source>
        <translation>leader 由过半服务器选出，后启动的服务器直接跟随它。</translation>
    </message>
    <message>
        <source>An election compares epochs first, then zxids, then server ids.</source>
        <translation>选举先比较 epoch，再比较 zxid，最后比较 myid。</translation>
    </message>
    <message>
        <source>A zxid consists of the leader&apos;s epoch and a counter.</source>
        <translation>zxid 由 leader 的 epoch 和一个计数器组成。</translation>
    </message>
    <message>
        <source>A write commits once a quorum has it on disk, and the leader&apos;s disk counts too.</source>
        <translation>写入在过半服务器落盘后才提交，leader 自己的磁盘也算一块。</translation>
    </message>
    <message>
        <source>The leader keeps one queue per follower, so they all apply writes in order.</source>
        <translation>leader 为每个 follower 维护一个队列，所以各台服务器按同一顺序应用写入。</translation>
    </message>
    <message>
        <source>Any two quorums share a server, so a committed write survives its leader.</source>
        <translation>任意两个多数派必有交集，所以 leader 崩溃后，已提交的写入不会丢。</translation>
    </message>
    <message>
        <source>An uncommitted write survives only if it is in the next leader&apos;s log.</source>
        <translation>未提交的写入能否保留，取决于下一任 leader 的日志里有没有它。</translation>
    </message>
    <message>
        <source>Reads are local and can be stale, and a sync helps only the client that sends it.</source>
        <translation>读请求在本地处理，可能读到旧值；sync 只对发出它的客户端起作用。</translation>
    </message>
    <message>
        <source>Only the leader can end a session, and it does so with a write.</source>
        <translation>只有 leader 能结束会话，而且要通过一次写入来完成。</translation>
    </message>
    <message>
        <source>A client has one thread for network I/O and one that runs all callbacks.</source>
        <translation>客户端用一个线程负责网络通信，用另一个线程依次执行所有回调。</translation>
    </message>
    <message>
        <source>Each client waiting for a lock watches the znode ahead of it, then checks again.</source>
        <translation>等锁的客户端只监听排在自己前面的节点，被唤醒后再检查一次。</translation>
    </message>
    <message>
        <source>In a partition, a cut-off server must either stop replying or risk being wrong.</source>
        <translation>网络分区时，被隔开的服务器要么停止应答，要么可能答错。</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Recovery</source>
        <translation>崩溃恢复</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Sessions and watches</source>
        <translation>会话与监听</translation>
    </message>
    <message>
        <source>Locks and CAP</source>
        <translation>锁与 CAP</translation>
    </message>
    <message>
        <source>5-minute intro: what is ZooKeeper for?</source>
        <translation>开场 5 分钟：ZooKeeper 是做什么的？</translation>
    </message>
    <message>
        <source>5-minute wrap-up: everyone writes down the answer that surprised them most</source>
        <translation>收尾 5 分钟：每人写下最出乎意料的那个答案</translation>
    </message>
    <message>
        <source>5-minute break before moving from servers to clients</source>
        <translation>课间 5 分钟：从服务器转到客户端</translation>
    </message>
    <message>
        <source>45 minutes: five lessons</source>
        <translation>45 分钟：共五课</translation>
    </message>
    <message>
        <source>90 minutes: nine lessons</source>
        <translation>90 分钟：共九课</translation>
    </message>
    <message>
        <source>One week of self-study: all lessons</source>
        <translation>自学一周：全部课程</translation>
    </message>
    <message>
        <source>Day 1</source>
        <translation>第 1 天</translation>
    </message>
    <message>
        <source>Modify lesson 2: give S3 the same log as S1. Who becomes the leader now?</source>
        <translation>改一改第 2 课：把 S1 的日志给 S3。现在谁当选？</translation>
    </message>
    <message>
        <source>Day 2</source>
        <translation>第 2 天</translation>
    </message>
    <message>
        <source>Modify lesson 5: make S2&apos;s disk slow as well. When does C1 get its reply?</source>
        <translation>改一改第 5 课：让 S2 的磁盘也变慢。C1 何时收到应答？</translation>
    </message>
    <message>
        <source>Day 3</source>
        <translation>第 3 天</translation>
    </message>
    <message>
        <source>Modify lesson 8: cut S1-S3 instead of S2-S3. Who becomes the leader now?</source>
        <translation>改一改第 8 课：切断 S1-S3 而不是 S2-S3。现在谁当选？</translation>
    </message>
    <message>
        <source>Day 4</source>
        <translation>第 4 天</translation>
    </message>
    <message>
        <source>Modify lesson 13: close C1 instead of crashing it. How long does /here last?</source>
        <translation>改一改第 13 课：让 C1 关闭会话而不是崩溃。/here 还能留多久？</translation>
    </message>
    <message>
        <source>Day 5</source>
        <translation>第 5 天</translation>
    </message>
    <message>
        <source>Modify lesson 14: have C2 read with a watch before the delete. Is it notified?</source>
        <translation>改一改第 14 课：删除之前让 C2 带监听再读一次。它会收到通知吗？</translation>
    </message>
    <message>
        <source>A round groups the votes of one election, while an epoch marks a leader&apos;s term.</source>
        <translation>轮次标明哪些选票属于同一次选举，epoch 标明是哪一任 leader。</translation>
    </message>
    <message>
        <source>A quorum is more than half of all voters, so four servers are no safer than three.</source>
        <translation>过半按全部投票服务器计算，所以四台并不比三台更能容错。</translation>
    </message>
    <message>
        <source>A leader cannot commit anything without a quorum.</source>
        <translation>leader 得不到过半确认，就什么也提交不了。</translation>
    </message>
    <message>
        <source>A client may lag behind others, but within a session it never goes back in time.</source>
        <translation>客户端可能落后于别人，但在同一个会话中，它看到的数据不会倒退。</translation>
    </message>
    <message>
        <source>A standard watch fires once and does not carry the new value.</source>
        <translation>普通的监听只触发一次，而且通知里不带新值。</translation>
    </message>
    <message>
        <source>A frozen client may think it still holds the lock, but a fencing token stops it.</source>
        <translation>被冻结的客户端可能以为自己仍持有锁，防护令牌能拦住它。</translation>
    </message>
    <message>
        <source>10 minutes for a question from the class: what if S2 had crashed instead?</source>
        <translation>10 分钟留给同学提问：如果崩溃的是 S2 呢？</translation>
    </message>
    <message>
        <source>New servers must get the data before the membership changes.</source>
        <translation>新服务器必须先同步数据，然后才能变更集群成员。</translation>
    </message>
    <message>
        <source>Servers with different configurations can elect two leaders.</source>
        <translation>各台服务器的集群配置不一致时，可能选出两个 leader。</translation>
    </message>
    <message>
        <source>Adding servers</source>
        <translation>扩容</translation>
    </message>
    <message>
        <source>Days 6 and 7: these lessons, the questions you got wrong, and a lesson of your own</source>
        <translation>第 6、7 天：这几课、答错的题，再自己做一节课</translation>
    </message>
</context>
<context>
    <name>Defect</name>
    <message>
        <source>A rejoining server keeps transactions that the new leader does not have.</source>
        <translation>归来的服务器保留了新 leader 没有的事务。</translation>
    </message>
    <message>
        <source>A follower acknowledges NEWLEADER before writing the transactions that came with it.</source>
        <translation>follower 还没写完随 NEWLEADER 而来的事务，就确认了 NEWLEADER。</translation>
    </message>
    <message>
        <source>A follower writes the new epoch before the transactions.</source>
        <translation>follower 先写新 epoch，后写事务。</translation>
    </message>
    <message>
        <source>A follower acknowledges NEWLEADER while the transactions are still being written.</source>
        <translation>事务还在写盘时，follower 就确认了 NEWLEADER。</translation>
    </message>
    <message>
        <source>A follower acknowledges a transaction before it acknowledges NEWLEADER.</source>
        <translation>follower 在确认 NEWLEADER 之前先确认了事务。</translation>
    </message>
    <message>
        <source>A follower starts serving before it has applied the DIFF to its tree.</source>
        <translation>follower 的树里还没有随 DIFF 而来的事务，就开始服务。</translation>
    </message>
    <message>
        <source>A follower adopts the new epoch and acknowledges NEWLEADER before the transactions are on disk.</source>
        <translation>事务还没有写盘，follower 就采用了新 epoch，并确认了 NEWLEADER。</translation>
    </message>
    <message>
        <source>A recursive watcher gets child events for a znode that also has a child watch.</source>
        <translation>如果 znode 上还有子节点监听，递归 Watcher 也会因子节点列表变化而被调用。</translation>
    </message>
    <message>
        <source>TRUNC only truncates the log, so a snapshot brings the removed data back.</source>
        <translation>TRUNC 只截断日志：被截掉的内容又从快照里回来。</translation>
    </message>
    <message>
        <source>A leader sends log entries that SNAP replaced and omits the data that SNAP delivered.</source>
        <translation>leader 从日志里发出已被 SNAP 换掉的内容，却漏掉 SNAP 带来的内容。</translation>
    </message>
    <message>
        <source>A follower looks for a new leader while a thread from its previous role is still writing to the log.</source>
        <translation>follower 已在寻找新 leader，上一个角色却还在写日志。</translation>
    </message>
    <message>
        <source>A proposal that TRUNC removed still counts as acknowledged.</source>
        <translation>已被 TRUNC 截掉的提议仍然算作已确认。</translation>
    </message>
    <message>
        <source>If a follower&apos;s role ends before UPTODATE, its next vote ignores its latest log entries.</source>
        <translation>角色在 UPTODATE 之前结束的 follower，投票时不算它刚写入的内容。</translation>
    </message>
    <message>
        <source>A full disk leaves an empty log file, and the server refuses to start.</source>
        <translation>磁盘写满后留下一个空的日志文件，服务器拒绝启动。</translation>
    </message>
    <message>
        <source>A one-shot watch replaces a persistent one on the same path.</source>
        <translation>一次性监听取代了同一路径上的持久监听。</translation>
    </message>
    <message>
        <source>After a disk error, some transactions are in the in-memory tree but not in the log.</source>
        <translation>磁盘出错之后，日志里缺少只存在于内存树中的事务。</translation>
    </message>
    <message>
        <source>Transactions received during synchronization are missing from the committedLog.</source>
        <translation>随同步到来的事务不在 committedLog 里。</translation>
    </message>
    <message>
        <source>The zxid counter overflows into the epoch.</source>
        <translation>zxid 的计数器溢出到 epoch 里。</translation>
    </message>
    <message>
        <source>A follower claims to have transactions that it has not received yet.</source>
        <translation>follower 以为自己已有那些只是预告给它的事务。</translation>
    </message>
    <message>
        <source>A server votes with its tree&apos;s zxid, although its log is further ahead.</source>
        <translation>服务器按 znode 树的 zxid 投票，而它的日志里有更多事务。</translation>
    </message>
    <message>
        <source>A snapshot is newer than the packets that follow it.</source>
        <translation>正在传送的快照里，已经有后面的数据包还不知道的事务。</translation>
    </message>
    <message>
        <source>A COMMIT between NEWLEADER and UPTODATE makes synchronization fail.</source>
        <translation>NEWLEADER 与 UPTODATE 之间的 COMMIT 会中断同步。</translation>
    </message>
    <message>
        <source>Transactions received after TRUNC are only in memory but are treated as if they were on disk.</source>
        <translation>TRUNC 之后到来的内容只在内存里，却被当成已经落盘。</translation>
    </message>
    <message>
        <source>Transactions received after TRUNC are missing from the committedLog.</source>
        <translation>TRUNC 之后到来的事务不在 committedLog 里。</translation>
    </message>
    <message>
        <source>exists returns the Stat of a znode that the client is not allowed to read.</source>
        <translation>exists 会返回客户端无权读取的 znode 的 Stat。</translation>
    </message>
</context>
<context>
    <name>Difference</name>
    <message>
        <source>%1 (details differ)</source>
        <translation>%1（细节不同）</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message>
        <source>%1 differs: %2 in A, %3 in B</source>
        <translation>%1 有差异：A %2，B %3</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>被违反</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>leader</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>write %1</source>
        <translation>写入 %1</translation>
    </message>
    <message>
        <source>Eureka cache</source>
        <translation>Eureka 缓存</translation>
    </message>
    <message>
        <source>timing</source>
        <translation>时序</translation>
    </message>
    <message>
        <source>not in this view</source>
        <translation>视图中未显示</translation>
    </message>
    <message>
        <source>link %1–%2</source>
        <translation>链路 %1–%2</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>not in any log</source>
        <translation>不在任何日志中</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>refuses to start</source>
        <translation>拒绝启动</translation>
    </message>
    <message>
        <source>has exited</source>
        <translation>已退出</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>in the log</source>
        <translation>在日志中</translation>
    </message>
    <message>
        <source>not in the log</source>
        <translation>不在日志中</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>not on disk yet</source>
        <translation>尚未落盘</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>phase</source>
        <translation>阶段</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>being served</source>
        <translation>可获得服务</translation>
    </message>
    <message>
        <source>not being served</source>
        <translation>得不到服务</translation>
    </message>
    <message>
        <source>last commit</source>
        <translation>最新提交</translation>
    </message>
    <message>
        <source>last zxid on disk</source>
        <translation>最新落盘 zxid</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>round</source>
        <translation>轮次</translation>
    </message>
    <message>
        <source>tally</source>
        <translation>计票</translation>
    </message>
    <message>
        <source>learners</source>
        <translation>learner</translation>
    </message>
    <message>
        <source>%1 reported, %2 promised, %3 synced</source>
        <translation>已报告 %1，已承诺 %2，已同步 %3</translation>
    </message>
    <message>
        <source>ACKs</source>
        <translation>ACK</translation>
    </message>
    <message>
        <source>watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>full</source>
        <translation>已满</translation>
    </message>
    <message>
        <source>znodes</source>
        <translation>znode 数</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>cut links</source>
        <translation>被切断链路</translation>
    </message>
    <message>
        <source>requests</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>%1 done, %2 pending</source>
        <translation>已完成 %1，未完成 %2</translation>
    </message>
    <message>
        <source>callbacks</source>
        <translation>回调</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>已连接 %1</translation>
    </message>
    <message>
        <source>no connection</source>
        <translation>没有连接</translation>
    </message>
    <message>
        <source>resource protected by %1</source>
        <translation>%1 保护的资源</translation>
    </message>
    <message>
        <source>%1 accepted, %2 rejected</source>
        <translation>接受 %1 次，拒绝 %2 次</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>number %1</source>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>holder of %1</source>
        <translation>%1 的持有者</translation>
    </message>
    <message>
        <source>self-preservation</source>
        <translation>自我保护</translation>
    </message>
    <message>
        <source>%1, loss %2%</source>
        <translation>%1，丢包 %2%</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>被切断</translation>
    </message>
    <message>
        <source>not cut</source>
        <translation>未切断</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>去往 %1 的方向被切断</translation>
    </message>
    <message>
        <source>%1&apos;s next event is at %2</source>
        <translation>%1 在 %2 继续</translation>
    </message>
    <message>
        <source>hidden details</source>
        <translation>未画出的细节</translation>
    </message>
    <message>
        <source>differ from %1</source>
        <translation>与 %1 不同</translation>
    </message>
    <message>
        <source>committed earlier; servers that have it now: %1</source>
        <translation>曾已提交，现存于 %1 台服务器</translation>
    </message>
    <message>
        <source>ACKs: %1 so far, %2 needed</source>
        <translation>ACK：已有 %1 个，需要 %2 个</translation>
    </message>
    <message>
        <source>servers that have it: %1</source>
        <translation>%1 台服务器已收到</translation>
    </message>
    <message>
        <source>votes: %1 so far, %2 needed</source>
        <translation>已有 %1 票，需要 %2 票</translation>
    </message>
    <message>
        <source>packets that differ</source>
        <translation>不同的数据包</translation>
    </message>
    <message>
        <source>connected clients</source>
        <translation>连接的客户端</translation>
    </message>
</context>
<context>
    <name>Engine</name>
    <message>
        <source>There is no server to start.</source>
        <translation>没有要启动的服务器。</translation>
    </message>
    <message>
        <source>%1 is already running.</source>
        <translation>%1 已经在运行。</translation>
    </message>
    <message>
        <source>%1 is already frozen.</source>
        <translation>%1 已经处于冻结状态。</translation>
    </message>
    <message>
        <source>%1 is not frozen.</source>
        <translation>%1 没有被冻结。</translation>
    </message>
    <message>
        <source>%1 is frozen.</source>
        <translation>%1 处于冻结状态。</translation>
    </message>
    <message>
        <source>%1 is not running.</source>
        <translation>%1 没有在运行。</translation>
    </message>
    <message>
        <source>%1 cannot be on two sides of the partition.</source>
        <translation>%1 不能同时在分区的两侧。</translation>
    </message>
    <message>
        <source>There is no server %1; the ensemble consists of S1 to S%2.</source>
        <translation>没有服务器 %1；集群由 S1 至 S%2 组成。</translation>
    </message>
    <message>
        <source>%1 has no link to itself.</source>
        <translation>%1 与自身之间没有链路。</translation>
    </message>
    <message>
        <source>Packet #%1 must wait for earlier packets on its connection, starting with #%2.</source>
        <translation>数据包 #%1 要等同一连接的其他数据包；第一个是 #%2。</translation>
    </message>
    <message>
        <source>Packet #%1 is not in flight.</source>
        <translation>没有正在传输的数据包 #%1。</translation>
    </message>
    <message>
        <source>Clients are numbered from C1 to C200.</source>
        <translation>客户端的编号是 C1 至 C200。</translation>
    </message>
    <message>
        <source>There is no client %1; connect it first.</source>
        <translation>没有客户端 %1；请先让它连接。</translation>
    </message>
    <message>
        <source>%1 no longer has a session; reconnect it first.</source>
        <translation>%1 已经没有会话；请先让它重新连接。</translation>
    </message>
    <message>
        <source>expected %1, found %2</source>
        <translation>此处应为%1，实际是%2</translation>
    </message>
    <message>
        <source>%1 must be at least %2</source>
        <translation>%1至少为 %2</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 在这里出现了两次</translation>
    </message>
    <message>
        <source>a link needs two different servers</source>
        <translation>链路需要两台不同的服务器</translation>
    </message>
    <message>
        <source>%1 is on more than one side</source>
        <translation>%1 出现在两侧</translation>
    </message>
    <message>
        <source>setup lines must come before the first command</source>
        <translation>设置行必须写在第一条命令之前</translation>
    </message>
    <message>
        <source>setup lines work only in a file, before the first command</source>
        <translation>设置行只能写在文件里，在第一条命令之前</translation>
    </message>
    <message>
        <source>&apos;at&apos; works only in a file</source>
        <translation>&apos;at&apos; 只能写在文件里</translation>
    </message>
    <message>
        <source>a script can have at most 1000000 commands</source>
        <translation>一个脚本最多有 1000000 条命令</translation>
    </message>
    <message>
        <source>this string has no closing quote</source>
        <translation>这个字符串缺少右引号</translation>
    </message>
    <message>
        <source>expected \&quot;, \\, \n, \t or \xHH in a string</source>
        <translation>字符串中只能使用转义 \&quot;、\\、\n、\t 或 \xHH</translation>
    </message>
    <message>
        <source>this is not UTF-8 text</source>
        <translation>这不是 UTF-8 文本；请用 UTF-8 编码另存此文件</translation>
    </message>
    <message>
        <source>control characters are not allowed here</source>
        <translation>此处不允许使用控制字符</translation>
    </message>
    <message>
        <source>expected a &apos;servers&apos; line (the number of servers) before the first command</source>
        <translation>第一条命令之前应有 &apos;servers&apos; 行（说明有几台服务器）</translation>
    </message>
    <message>
        <source>at least one server must be a voter</source>
        <translation>至少要有一台服务器参与投票</translation>
    </message>
    <message>
        <source>%1 is already in a group</source>
        <translation>%1 已经属于一个组</translation>
    </message>
    <message>
        <source>weights apply only within groups, and there is no &apos;group&apos; line for %1</source>
        <translation>权重只在分组时有效，而 %1 没有 &apos;group&apos; 行</translation>
    </message>
    <message>
        <source>%1 is not in a group: when groups are used, every voter must be in one</source>
        <translation>%1 不在任何组中：有分组时，每个投票者都必须在一个组里</translation>
    </message>
    <message>
        <source>at least one voter must have a weight above 0</source>
        <translation>至少要有一个投票者的权重大于 0</translation>
    </message>
    <message>
        <source>%1 must not be greater than %2</source>
        <translation>%1 不得大于 %2</translation>
    </message>
    <message>
        <source>a torn last entry requires a log</source>
        <translation>有日志才能有写了一半的末尾记录</translation>
    </message>
    <message>
        <source>&apos;new&apos; means an empty disk, so nothing else can be on it</source>
        <translation>&apos;new&apos; 表示空的磁盘：上面不能再有别的内容</translation>
    </message>
    <message>
        <source>there is already a &apos;disk&apos; line for %1</source>
        <translation>%1 已经有 &apos;disk&apos; 行</translation>
    </message>
    <message>
        <source>a transaction&apos;s counter cannot be 0</source>
        <translation>计数器为 0 的 zxid 不对应任何事务</translation>
    </message>
    <message>
        <source>a range must be ascending and stay within one epoch</source>
        <translation>范围必须从小到大，并在同一个 epoch 之内</translation>
    </message>
    <message>
        <source>transactions in a log must be in ascending order, so %1 cannot come after %2</source>
        <translation>日志中的事务必须从小到大，所以 %1 不能排在 %2 之后</translation>
    </message>
    <message>
        <source>a disk can hold at most %1 transactions</source>
        <translation>一块磁盘最多容纳 %1 个事务</translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation>行尾</translation>
    </message>
    <message>
        <source>this command takes only one name: put %1 on its own line</source>
        <translation>这条命令一次只能写一个：%1 需要另起一行</translation>
    </message>
    <message>
        <source>the string %1</source>
        <translation>字符串 %1</translation>
    </message>
    <message>
        <source>a command</source>
        <translation>一条命令</translation>
    </message>
    <message>
        <source>a command (such as start, crash, cut, run, expect, or say) or a client (such as C1)</source>
        <translation>一条命令（例如 start、crash、cut、run、expect 或 say）或一个客户端（例如 C1）</translation>
    </message>
    <message>
        <source>a server (%1)</source>
        <translation>服务器（%1）</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>requires a &apos;servers&apos; line first</source>
        <translation>须先有 &apos;servers&apos; 行</translation>
    </message>
    <message>
        <source>a client (C1 to C%1)</source>
        <translation>客户端（C1 至 C%1）</translation>
    </message>
    <message>
        <source>a rule name</source>
        <translation>规则的名称</translation>
    </message>
    <message>
        <source>a rule name such as %1</source>
        <translation>规则的名称，例如 %1</translation>
    </message>
    <message>
        <source>a setting name such as snapCount</source>
        <translation>设置项的名称，例如 snapCount</translation>
    </message>
    <message>
        <source>a safety property such as Agreement</source>
        <translation>安全性质，例如 Agreement</translation>
    </message>
    <message>
        <source>a percentage from 0% to 100%</source>
        <translation>0% 至 100% 的百分比</translation>
    </message>
    <message>
        <source>a zxid such as 2.8 (epoch and counter)</source>
        <translation>zxid，例如 2.8（epoch 和计数器）</translation>
    </message>
    <message>
        <source>a factor such as 0.33</source>
        <translation>系数，例如 0.33</translation>
    </message>
    <message>
        <source>a seed (a number below 2^64)</source>
        <translation>种子（小于 2 的 64 次方的数）</translation>
    </message>
    <message>
        <source>a path such as /a/b</source>
        <translation>路径，例如 /a/b</translation>
    </message>
    <message>
        <source>&apos;yes&apos; or &apos;no&apos;</source>
        <translation>&apos;yes&apos; 或 &apos;no&apos;</translation>
    </message>
    <message>
        <source>&apos;|&apos; and the other side of the partition</source>
        <translation>&apos;|&apos; 和另一侧</translation>
    </message>
    <message>
        <source>OK or an error such as NONODE</source>
        <translation>OK 或错误名，例如 NONODE</translation>
    </message>
    <message>
        <source>transactions such as 1.1-1.5 or 1.7</source>
        <translation>事务，例如 1.1-1.5 或 1.7</translation>
    </message>
    <message>
        <source>the disk&apos;s contents: accepted, current, log, snapshot, ... or &apos;new&apos;</source>
        <translation>磁盘上的内容：accepted、current、log、snapshot 等，或 &apos;new&apos;</translation>
    </message>
    <message>
        <source>a number with a unit (such as 2s, 5ms, or 100 events), &apos;to&apos;, or &apos;until&apos;</source>
        <translation>带单位的数（例如 2s、5ms 或 100 events）、&apos;to&apos; 或 &apos;until&apos;</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>%1 (a number from %2 to %3)</source>
        <translation>%1（%2 至 %3 的数）</translation>
    </message>
    <message>
        <source>%1 (a time such as 2s, 5ms, or 500us, up to 1000000s)</source>
        <translation>%1（时间，例如 2s、5ms 或 500us，最大 1000000s）</translation>
    </message>
    <message>
        <source>%1 in quotes</source>
        <translation>带引号的%1</translation>
    </message>
    <message>
        <source>text in quotes or the end of the line</source>
        <translation>带引号的文本或行尾</translation>
    </message>
    <message>
        <source>an epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>a time since the start of the run</source>
        <translation>从开始算起的时刻</translation>
    </message>
    <message>
        <source>the number of preceding inputs</source>
        <translation>此前的输入个数</translation>
    </message>
    <message>
        <source>the number of servers</source>
        <translation>服务器台数</translation>
    </message>
    <message>
        <source>a group</source>
        <translation>组号</translation>
    </message>
    <message>
        <source>the interval</source>
        <translation>间隔</translation>
    </message>
    <message>
        <source>the wait time</source>
        <translation>等待时间</translation>
    </message>
    <message>
        <source>the timeout</source>
        <translation>超时时间</translation>
    </message>
    <message>
        <source>the capacity of the committed log</source>
        <translation>已提交日志的容量</translation>
    </message>
    <message>
        <source>the number of transactions between snapshots</source>
        <translation>两次快照之间的事务数</translation>
    </message>
    <message>
        <source>the log file size in bytes</source>
        <translation>日志文件的字节数</translation>
    </message>
    <message>
        <source>the log file size in kilobytes</source>
        <translation>日志文件的千字节数</translation>
    </message>
    <message>
        <source>the counter&apos;s maximum value</source>
        <translation>计数器的最大值</translation>
    </message>
    <message>
        <source>the latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>the jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>the time per packet</source>
        <translation>单个数据包的耗时</translation>
    </message>
    <message>
        <source>the delay</source>
        <translation>延迟时间</translation>
    </message>
    <message>
        <source>the tick time</source>
        <translation>tick 时长</translation>
    </message>
    <message>
        <source>the number of ticks</source>
        <translation>tick 数</translation>
    </message>
    <message>
        <source>a title</source>
        <translation>标题</translation>
    </message>
    <message>
        <source>a packet number</source>
        <translation>数据包编号</translation>
    </message>
    <message>
        <source>the fsync time</source>
        <translation>fsync 的耗时</translation>
    </message>
    <message>
        <source>a delay</source>
        <translation>延迟时间</translation>
    </message>
    <message>
        <source>a version</source>
        <translation>版本号</translation>
    </message>
    <message>
        <source>the data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>the number of requests in flight</source>
        <translation>在途请求数</translation>
    </message>
    <message>
        <source>the data size in bytes</source>
        <translation>数据的字节数</translation>
    </message>
    <message>
        <source>the number of requests</source>
        <translation>请求数</translation>
    </message>
    <message>
        <source>a session timeout</source>
        <translation>会话超时时间</translation>
    </message>
    <message>
        <source>the number of steps</source>
        <translation>步数</translation>
    </message>
    <message>
        <source>a caption</source>
        <translation>讲解</translation>
    </message>
    <message>
        <source>the number of events</source>
        <translation>事件数</translation>
    </message>
    <message>
        <source>a limit</source>
        <translation>时限</translation>
    </message>
    <message>
        <source>no matching event was found (steps taken: %2 of %1)</source>
        <translation>应走 %1 步，但走了 %2 步之后没有出现这样的步骤</translation>
    </message>
    <message>
        <source>the time %1 has already passed: it is now %2</source>
        <translation>时刻 %1 已经过去，现在是 %2</translation>
    </message>
    <message>
        <source>expected %1 within %2, but at %3, %4</source>
        <translation>预期在 %2 之内达到“%1”，但在 %3 时%4</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 是 leader</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 的状态是 %2</translation>
    </message>
    <message>
        <source>down</source>
        <translation>停机</translation>
    </message>
    <message>
        <source>frozen, %1</source>
        <translation>冻结、%1</translation>
    </message>
    <message>
        <source>down (it refused to start: %1)</source>
        <translation>停机（拒绝启动：%1）</translation>
    </message>
    <message>
        <source>down (its process exited on its own)</source>
        <translation>停机（进程自行结束）</translation>
    </message>
    <message>
        <source>no server is running</source>
        <translation>没有服务器在运行</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>没有 leader</translation>
    </message>
    <message>
        <source>the current epoch is %1</source>
        <translation>当前 epoch 是 %1</translation>
    </message>
    <message>
        <source>%1&apos;s currentEpoch has not been written</source>
        <translation>%1 的 currentEpoch 尚未写入</translation>
    </message>
    <message>
        <source>%1&apos;s currentEpoch is %2</source>
        <translation>%1 的 currentEpoch 是 %2</translation>
    </message>
    <message>
        <source>%1&apos;s last zxid is %2</source>
        <translation>%1 的最后一个 zxid 是 %2</translation>
    </message>
    <message>
        <source>%1 does not have %2</source>
        <translation>%1 上没有 %2</translation>
    </message>
    <message>
        <source>%1 has %2</source>
        <translation>%1 上有 %2</translation>
    </message>
    <message>
        <source>%1 contains %2 on %3</source>
        <translation>%3 上 %1 的数据是 %2</translation>
    </message>
    <message>
        <source>%1 has not received a reply</source>
        <translation>%1 还没有收到应答</translation>
    </message>
    <message>
        <source>the last reply is %1</source>
        <translation>最后一个应答是 %1</translation>
    </message>
    <message>
        <source>the reply contains %1</source>
        <translation>应答的内容是 %1</translation>
    </message>
    <message>
        <source>%1 received no such event</source>
        <translation>%1 没有收到这样的事件</translation>
    </message>
    <message>
        <source>%1 received no such event (the last one was %2 %3)</source>
        <translation>%1 没有收到这样的事件，最后一个是 %2 %3</translation>
    </message>
    <message>
        <source>the rule was applied on %1 at %2</source>
        <translation>它在 %1 上于 %2 生效过</translation>
    </message>
    <message>
        <source>the rule has not been applied</source>
        <translation>它还没有生效过</translation>
    </message>
    <message>
        <source>the rule has not been applied there</source>
        <translation>它在那里还没有生效过</translation>
    </message>
    <message>
        <source>the last synchronization was %1</source>
        <translation>最后一次同步是 %1</translation>
    </message>
    <message>
        <source>%1 has not been synchronized</source>
        <translation>%1 还没有同步过</translation>
    </message>
    <message>
        <source>the trees on %1 (%2) and %3 (%4) differ</source>
        <translation>%1（%2）与 %3（%4）的树不同</translation>
    </message>
    <message>
        <source>no property is violated</source>
        <translation>没有违反任何性质</translation>
    </message>
    <message>
        <source>violated: %1</source>
        <translation>被违反：%1</translation>
    </message>
    <message>
        <source>%1 knows about %2&apos;s session</source>
        <translation>%1 上有 %2 的会话</translation>
    </message>
    <message>
        <source>%1 has no session for %2</source>
        <translation>%1 上没有 %2 的会话</translation>
    </message>
    <message>
        <source>a load can have at most %1 bytes in flight at once</source>
        <translation>一个负载在途中的数据最多 %1 字节</translation>
    </message>
    <message>
        <source>no matching event occurred within %3 (steps taken: %2 of %1)</source>
        <translation>预期 %1 步，但 %2 步之后在 %3 内没有再出现这类事件</translation>
    </message>
    <message>
        <source>there is already a %1 line</source>
        <translation>已经有一行 %1</translation>
    </message>
    <message>
        <source>%1 is an observer, so it cannot have a group or a weight</source>
        <translation>%1 是 observer：它不能有组，也不能有权重</translation>
    </message>
    <message>
        <source>%1 cannot be marked as damaged: it is not in the log</source>
        <translation>%1 不可能损坏：它不在日志里</translation>
    </message>
    <message>
        <source>&apos;no-snapshot&apos; cannot be combined with a snapshot</source>
        <translation>&apos;no-snapshot&apos; 不能与快照同时出现</translation>
    </message>
    <message>
        <source>the epoch must be at most %1, to leave room for later epochs</source>
        <translation>这里的 epoch 最大为 %1，以便为之后的 epoch 留出空间</translation>
    </message>
    <message>
        <source>A partition needs at least two sides, each with at least one server.</source>
        <translation>分区至少要有两侧，每侧至少一台服务器。</translation>
    </message>
    <message>
        <source>the callback duration</source>
        <translation>一个回调需要多久</translation>
    </message>
    <message>
        <source>%1 is not frozen</source>
        <translation>%1 没有冻结</translation>
    </message>
    <message>
        <source>%1 is already participating in %2.</source>
        <translation>%1 已经参与了 %2。</translation>
    </message>
    <message>
        <source>%1 is not participating in %2.</source>
        <translation>%1 没有参与 %2。</translation>
    </message>
    <message>
        <source>%1 is participating in %2; use &apos;%3&apos; to stop.</source>
        <translation>%1 参与了 %2；要结束，请用 &apos;%3&apos;。</translation>
    </message>
    <message>
        <source>%1 has crashed.</source>
        <translation>%1 的进程已经崩溃了。</translation>
    </message>
    <message>
        <source>only &apos;connect&apos;, &apos;close&apos;, &apos;crash&apos;, and recipes work on several clients at once</source>
        <translation>只有 connect、close、crash 和典型应用（recipe）的命令可以同时用于多个客户端</translation>
    </message>
    <message>
        <source>the naive lock is always exclusive, so &apos;naive&apos; cannot be combined with %1</source>
        <translation>朴素锁是独占锁：naive 和 %1 不能一起用</translation>
    </message>
    <message>
        <source>&apos;times&apos; requires &apos;hold&apos;, the length of each turn</source>
        <translation>times 需要 hold：每一轮持有多久</translation>
    </message>
    <message>
        <source>a range of clients such as C1-C100 (ascending, up to C%1)</source>
        <translation>一组客户端，例如 C1-C100（C1 到 C%1，前一个小于后一个）</translation>
    </message>
    <message>
        <source>%1 or a recipe such as lock</source>
        <translation>%1，或一个典型应用，例如 lock</translation>
    </message>
    <message>
        <source>%1, a recipe state (such as holding), %2, or %3</source>
        <translation>%1、典型应用中的一个状态（例如 holding）、%2 或 %3</translation>
    </message>
    <message>
        <source>the hold time</source>
        <translation>持有多久</translation>
    </message>
    <message>
        <source>the number of turns</source>
        <translation>多少轮</translation>
    </message>
    <message>
        <source>a count</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>the value the client should know</source>
        <translation>它所知道的内容</translation>
    </message>
    <message>
        <source>%1&apos;s state in %3 is %2</source>
        <translation>%1 在 %3 处是 %2</translation>
    </message>
    <message>
        <source>%1 is not participating in %2</source>
        <translation>%1 没有参与 %2</translation>
    </message>
    <message>
        <source>nobody holds %1</source>
        <translation>没有人持有 %1</translation>
    </message>
    <message>
        <source>%1 is held by %2</source>
        <translation>%1 由 %2 持有</translation>
    </message>
    <message>
        <source>the count was %2 when %1 was last released</source>
        <translation>上一次释放 %1 引起了 %2 个</translation>
    </message>
    <message>
        <source>%1 knows about %2</source>
        <translation>%1 知道的是 %2</translation>
    </message>
    <message>
        <source>the resource guarded by %1 has %2 %3 of the writes sent to it</source>
        <translation>%1 保护的资源：%2 为 %3</translation>
    </message>
    <message>
        <source>%1 has %2 children on %3</source>
        <translation>%1 有 %2 个子节点（在 %3 上）</translation>
    </message>
    <message>
        <source>a scheme such as digest</source>
        <translation>digest 之类的认证方式</translation>
    </message>
    <message>
        <source>%1 or an operation such as getData</source>
        <translation>%1 或 getData 之类的操作</translation>
    </message>
    <message>
        <source>the credentials for the scheme</source>
        <translation>该认证方式所需的凭据</translation>
    </message>
    <message>
        <source>%1 is not connected</source>
        <translation>%1 没有连接</translation>
    </message>
    <message>
        <source>%1 is connected to %2</source>
        <translation>%1 连接在 %2 上</translation>
    </message>
    <message>
        <source>the latest zxid %1 has seen is %2</source>
        <translation>%1 见过的最新 zxid 是 %2</translation>
    </message>
    <message>
        <source>the number of participants</source>
        <translation>参与者的数量</translation>
    </message>
    <message>
        <source>the number of elements</source>
        <translation>多少个元素</translation>
    </message>
    <message>
        <source>the element</source>
        <translation>元素</translation>
    </message>
    <message>
        <source>%1 is not running; connect it first.</source>
        <translation>%1 没有在运行；请先让它连接。</translation>
    </message>
    <message>
        <source>a service needs a valid path without spaces, such as /services/orders</source>
        <translation>服务需要一个有效且不含空格的路径，例如 /services/orders</translation>
    </message>
    <message>
        <source>an address must be 1 to 100 bytes long with no spaces, such as &quot;orders1:8080&quot;</source>
        <translation>地址必须为 1 到 100 字节且不含空格，例如 &quot;orders1:8080&quot;</translation>
    </message>
    <message>
        <source>lookups must be at least 10ms apart (0s stops them)</source>
        <translation>两次查找至少要间隔 10ms（0s 结束查找）</translation>
    </message>
    <message>
        <source>Eureka settings require a &apos;eureka&apos; line</source>
        <translation>有 Eureka 的设置，却没有 &apos;eureka&apos; 行</translation>
    </message>
    <message>
        <source>the lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>the renewal threshold percentage</source>
        <translation>续约的百分比</translation>
    </message>
    <message>
        <source>the number of clients</source>
        <translation>客户端的数量</translation>
    </message>
    <message>
        <source>the number of attempts</source>
        <translation>尝试的次数</translation>
    </message>
    <message>
        <source>the instance&apos;s address</source>
        <translation>实例的地址</translation>
    </message>
    <message>
        <source>%1 has not queried that registry</source>
        <translation>%1 没有在那里查找过</translation>
    </message>
    <message>
        <source>the last lookup was rejected</source>
        <translation>最近一次查找被拒绝了</translation>
    </message>
    <message>
        <source>the last lookup was %1, and one instance replied (failed calls: %2)</source>
        <translation>最近一次查找是 %1，%2 个实例调用失败，最后有一个应答了</translation>
    </message>
    <message>
        <source>the last lookup was %1, and no instance replied (failed calls: %2)</source>
        <translation>最近一次查找是 %1，%2 个实例调用失败，没有一个应答</translation>
    </message>
    <message>
        <source>this run has no Eureka servers</source>
        <translation>这次运行里没有 Eureka</translation>
    </message>
    <message>
        <source>Eureka is down on %1</source>
        <translation>%1 上的 Eureka 没有运行</translation>
    </message>
    <message>
        <source>%1 does not know about %2</source>
        <translation>%1 不知道 %2</translation>
    </message>
    <message>
        <source>%1 is letting leases expire (renewals in the last minute: %2, threshold: %3)</source>
        <translation>%1 允许租约过期：上一分钟有 %2 次续约，需要多于 %3 次</translation>
    </message>
    <message>
        <source>%1 is in self-preservation mode (renewals in the last minute: %2, threshold: %3)</source>
        <translation>%1 处于自我保护：上一分钟有 %2 次续约，需要多于 %3 次</translation>
    </message>
    <message>
        <source>a member name must be a valid znode name, with no slashes</source>
        <translation>成员的名字必须能作 znode 的名字，不含斜杠</translation>
    </message>
    <message>
        <source>the client library rejects this path: it must start with &apos;/&apos; and must not end with &apos;/&apos;, and no part of it can be empty, &apos;.&apos;, or &apos;..&apos;</source>
        <translation>客户端库拒绝这个路径：路径以“/”开头，不以“/”结尾，并且任何一段都不能为空、“.”或“..”</translation>
    </message>
    <message>
        <source>an address needs a host and a port from 1 to 65535, such as &quot;orders1:8080&quot;</source>
        <translation>地址需要主机和 1 到 65535 的端口，例如 &quot;orders1:8080&quot;</translation>
    </message>
    <message>
        <source>the number of containers per minute</source>
        <translation>每分钟的容器数</translation>
    </message>
    <message>
        <source>commit, quiet, phase, or %1</source>
        <translation>commit、quiet、phase 或%1</translation>
    </message>
    <message>
        <source>cannot wait for something not to happen: continue the run, then check with &apos;expect %1&apos;</source>
        <translation>没有发生的事无法等待：先继续运行，再写“expect %1”</translation>
    </message>
    <message>
        <source>%1 is already disabled</source>
        <translation>%1 已经关掉了</translation>
    </message>
    <message>
        <source>ZabLab does not simulate any bugs in %1</source>
        <translation>ZabLab 没有模拟 %1 的任何缺陷</translation>
    </message>
    <message>
        <source>%1 is not affected by %2</source>
        <translation>%1 没有 %2</translation>
    </message>
    <message>
        <source>a rule that can be disabled, such as fsync-before-ack</source>
        <translation>一条可以关掉的规则，如 fsync-before-ack</translation>
    </message>
    <message>
        <source>a ZooKeeper release such as 3.4.11</source>
        <translation>一个 ZooKeeper 版本，如 3.4.11</translation>
    </message>
    <message>
        <source>a simulated bug such as ZOOKEEPER-2845</source>
        <translation>一个可以演示的缺陷，如 ZOOKEEPER-2845</translation>
    </message>
    <message>
        <source>&apos;demand&apos; needs at least one server.</source>
        <translation>没有指定要求恢复的服务器。</translation>
    </message>
    <message>
        <source>the clock speed must be between 1% and 100%</source>
        <translation>时钟的速度必须在 1% 到 100% 之间</translation>
    </message>
    <message>
        <source>the number of log entries</source>
        <translation>多少条记录</translation>
    </message>
    <message>
        <source>the time allowed</source>
        <translation>允许它们用多长时间</translation>
    </message>
    <message>
        <source>This input is not possible at this point: %1.</source>
        <translation>现在没有这样的输入可以到来：%1。</translation>
    </message>
    <message>
        <source>The model checker does not support Eureka; remove the &apos;eureka&apos; line.</source>
        <translation>模型检查不支持 Eureka；请去掉“eureka”行。</translation>
    </message>
    <message>
        <source>Line %1: the model checker does not support recipes, services, loads, frozen processes, or changes to links and disks.</source>
        <translation>第 %1 行：模型检查不支持典型应用、服务、持续负载、冻结的进程，也不支持更改链路和磁盘。</translation>
    </message>
    <message>
        <source>Writes require a client, but the script does not connect one.</source>
        <translation>写操作需要一个客户端，而脚本没有连接任何客户端。</translation>
    </message>
    <message>
        <source>There is nothing to heal: no cuts are allowed, and the script does not cut any links.</source>
        <translation>没有可恢复的链路：不允许切断，脚本也没有切断任何链路。</translation>
    </message>
    <message>
        <source>a packet such as PROPOSAL 1.1 S1-S2</source>
        <translation>一个数据包，例如 PROPOSAL 1.1 S1-S2</translation>
    </message>
    <message>
        <source>an input such as PROPOSAL 1.1 S1-S2 or S2 fsync</source>
        <translation>一个输入，例如 PROPOSAL 1.1 S1-S2 或 S2 fsync</translation>
    </message>
    <message>
        <source>a sender and receiver such as S1-S2</source>
        <translation>发送方和接收方，例如 S1-S2</translation>
    </message>
    <message>
        <source>a timer such as finalizeWait</source>
        <translation>一个定时器，例如 finalizeWait</translation>
    </message>
    <message>
        <source>the position in the list of matches</source>
        <translation>其中的第几个</translation>
    </message>
    <message>
        <source>Packet #%1 is waiting on a cut link; heal the link first.</source>
        <translation>数据包 #%1 等在切断的链路上；请先恢复链路。</translation>
    </message>
    <message>
        <source>Path length must be &gt; 0</source>
        <translation>路径长度必须大于 0</translation>
    </message>
    <message>
        <source>Path must start with / character</source>
        <translation>路径必须以 / 字符开头</translation>
    </message>
    <message>
        <source>Path must not end with / character</source>
        <translation>路径不能以 / 字符结尾</translation>
    </message>
    <message>
        <source>Invalid path string &quot;%1&quot; caused by %2 @%3</source>
        <translation>路径 &quot;%1&quot; 无效：%2（位置 %3）</translation>
    </message>
    <message>
        <source>null character not allowed</source>
        <translation>不允许空字符</translation>
    </message>
    <message>
        <source>empty node name specified</source>
        <translation>节点名为空</translation>
    </message>
    <message>
        <source>relative paths not allowed</source>
        <translation>不允许相对路径</translation>
    </message>
    <message>
        <source>invalid character</source>
        <translation>无效字符</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>the phase is %1</source>
        <translation>阶段为 %1</translation>
    </message>
    <message>
        <source>%1 is in flight from %2 to %3</source>
        <translation>%1 正在从 %2 到 %3 的途中</translation>
    </message>
    <message>
        <source>%1&apos;s disk is busy</source>
        <translation>%1 的磁盘正在工作</translation>
    </message>
    <message>
        <source>%1 is waiting for a reply</source>
        <translation>%1 在等应答</translation>
    </message>
    <message>
        <source>%1 is %2 and is not serving clients yet</source>
        <translation>%1 为 %2，还没有开始服务</translation>
    </message>
    <message>
        <source>%1 has lost its quorum</source>
        <translation>%1 已失去过半支持</translation>
    </message>
    <message>
        <source>the latest commit is %1</source>
        <translation>最新的提交是 %1</translation>
    </message>
    <message>
        <source>nothing is committed</source>
        <translation>还没有任何提交</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 received no such callback</source>
        <translation>%1 没有过这样的回调</translation>
    </message>
    <message>
        <source>%1 received no such callback (the last one was %2 %3)</source>
        <translation>%1 没有过这样的回调，最后一次是 %2 %3</translation>
    </message>
    <message>
        <source>%1 received a callback at %2</source>
        <translation>%1 在 %2 被回调</translation>
    </message>
    <message>
        <source>&apos;%1&apos; does not hold: %2.</source>
        <translation>“%1”不成立：%2。</translation>
    </message>
    <message>
        <source>No property is violated from here to the end of the script.</source>
        <translation>从这里到脚本结束，没有性质被违反。</translation>
    </message>
    <message>
        <source>the number of outstanding requests</source>
        <translation>处理中的请求数</translation>
    </message>
    <message>
        <source>this file is not UTF-8 text: save it as plain text with UTF-8 encoding</source>
        <translation>这不是 UTF-8 文本：请把文件另存为纯文本，编码选 UTF-8</translation>
    </message>
    <message>
        <source>this string starts with %1 and ends with %2: the quotes must match</source>
        <translation>这个字符串以 %1 开头，却以 %2 结尾：两个引号必须是同一种</translation>
    </message>
    <message>
        <source>numbers cannot contain commas: write 10000ms or 2.5s</source>
        <translation>数字中不用逗号：10000ms、2.5s</translation>
    </message>
    <message>
        <source>only one command is allowed per line: move the text after &apos;;&apos; to a new line</source>
        <translation>一行只能写一条命令：请把 &apos;;&apos; 后面的内容另起一行</translation>
    </message>
    <message>
        <source>only one line is allowed here</source>
        <translation>这里只能读取一行</translation>
    </message>
    <message>
        <source>this file was saved by a newer version of ZabLab: it uses format version %1, but this release supports only up to version %2</source>
        <translation>此文件由更新的 ZabLab 保存：它的格式版本是 %1，而当前程序最高支持 %2</translation>
    </message>
    <message>
        <source>a checksum such as 5f0c1a2b</source>
        <translation>形如 5f0c1a2b 的校验值</translation>
    </message>
    <message>
        <source>this run diverges from the saved one at %1; the remaining commands run at their saved times</source>
        <translation>从 %1 起，这次运行与保存时不同：其中的命令现在按保存的时刻执行</translation>
    </message>
    <message>
        <source>%1 was skipped at %2: %3</source>
        <translation>%1 在 %2 被略去：%3</translation>
    </message>
    <message>
        <source>%1 is running and its files are in use; crash it first.</source>
        <translation>%1 正在运行并使用它的文件；请先让它崩溃。</translation>
    </message>
    <message>
        <source>There is no backup of %1&apos;s disk; make one first.</source>
        <translation>没有 %1 的文件备份；请先备份。</translation>
    </message>
    <message>
        <source>There is no server whose zoo.cfg can be changed.</source>
        <translation>没有可以修改 zoo.cfg 的服务器。</translation>
    </message>
    <message>
        <source>%1 cannot be both a voter and an observer.</source>
        <translation>%1 不能既是投票者又是 observer。</translation>
    </message>
    <message>
        <source>%1 is not in a group. When groups are used, every voter must be in one.</source>
        <translation>%1 不在任何组中：有分组时，每个投票者都必须在一个组里。</translation>
    </message>
    <message>
        <source>At least one server must be a voter.</source>
        <translation>至少要有一台服务器参与投票。</translation>
    </message>
    <message>
        <source>the previous count</source>
        <translation>之前已有多少个</translation>
    </message>
    <message>
        <source>line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>%1, line %2, column %3: %4</source>
        <translation>%1 第 %2 行第 %3 列：%4</translation>
    </message>
    <message>
        <source>use a hyphen to specify a link: %1</source>
        <translation>链路用短横线书写：%1</translation>
    </message>
    <message>
        <source>unknown setting %1: comment out this line with # to run without it</source>
        <translation>本程序没有设置项 %1：在此行前加 # 即可略过</translation>
    </message>
    <message>
        <source>nothing more can happen (events so far: %1)</source>
        <translation>不会再有任何事件发生。目前的事件数：%1</translation>
    </message>
    <message>
        <source>a search allows at most %1 events per run, so this run ends here</source>
        <translation>用于搜索的运行最多 %1 个事件：到此结束</translation>
    </message>
    <message>
        <source>ZabLab limits a server&apos;s log to %1 MB, so the run ends here</source>
        <translation>本程序中一台服务器的日志最多 %1 MB：运行到此结束</translation>
    </message>
    <message>
        <source>ZooKeeper rejects this line: specify a server as host:port:port, optionally followed by :observer or :participant</source>
        <translation>ZooKeeper 不接受这种写法：服务器应写成 host:port:port，后面可加 :observer 或 :participant</translation>
    </message>
    <message>
        <source>nobody has released %1 yet</source>
        <translation>还没有人释放过 %1</translation>
    </message>
    <message>
        <source>Nothing more can happen: no servers are running and no packets are in flight.</source>
        <translation>没有待发生的事：没有服务器在运行，也没有数据包在途。</translation>
    </message>
    <message>
        <source>this run was saved by an early version of ZabLab and may play differently now</source>
        <translation>这次运行由早期版本保存，现在的过程可能不同</translation>
    </message>
    <message>
        <source>Nothing else will change on its own. Crash or start a server, or have a client write something.</source>
        <translation>不会再有新的变化。试试让服务器崩溃或启动，或让客户端写入。</translation>
    </message>
    <message>
        <source>There are no new differences after this point.</source>
        <translation>往后看不到新的差异。</translation>
    </message>
    <message>
        <source>a branch name</source>
        <translation>分支的名称</translation>
    </message>
    <message>
        <source>a file can have at most %1 branches</source>
        <translation>一个文件最多有 %1 个分支</translation>
    </message>
    <message>
        <source>another branch already has this name</source>
        <translation>已有另一个分支使用这个名称</translation>
    </message>
    <message>
        <source>no other branch in this file has that name</source>
        <translation>此文件中没有叫这个名称的其他分支</translation>
    </message>
    <message>
        <source>&apos;branch&apos; works only in a file</source>
        <translation>“branch”只能在文件中使用</translation>
    </message>
    <message>
        <source>%1 applies to the whole file: put it before the first branch</source>
        <translation>%1 作用于整个文件：请把它放在第一个分支之前</translation>
    </message>
    <message>
        <source>branches are compared after they end: this line must follow a branch&apos;s last command in a file</source>
        <translation>分支在结束时才对比：请把这一行放在文件中某个分支的最后一条命令之后</translation>
    </message>
    <message>
        <source>%1 (branch %2)</source>
        <translation>%1（分支 %2）</translation>
    </message>
    <message>
        <source>%1 (this branch) vs. %2 (the other branch)</source>
        <translation>本分支：%1，另一分支：%2</translation>
    </message>
    <message>
        <source>the trees are the same</source>
        <translation>两棵树相同</translation>
    </message>
    <message>
        <source>the trees differ at %1</source>
        <translation>两棵树在 %1 处不同</translation>
    </message>
    <message>
        <source>This run has no fault to delay. Crash a server or cut a link first.</source>
        <translation>这次运行中没有可推迟的故障。请先让一台服务器崩溃或切断一条链路。</translation>
    </message>
    <message>
        <source>That would not change anything in this run.</source>
        <translation>这不会带来任何变化：这次运行已经是这样了。</translation>
    </message>
    <message>
        <source>An ensemble must have at least one voter and at most %1 servers.</source>
        <translation>集群至少要有一台参与投票的服务器，总数最多 %1 台。</translation>
    </message>
    <message>
        <source>This run lists its voters in groups or in a modified zoo.cfg, so you cannot change the number of voters.</source>
        <translation>这次运行在分组或修改过的 zoo.cfg 中指定了参与投票的服务器，因此无法改变其数量。</translation>
    </message>
    <message>
        <source>This script has too much left to play. Play more of it, then try again.</source>
        <translation>这个脚本尚未播放的部分太长。请先多播放一些。</translation>
    </message>
    <message>
        <source>In the new branch, %1 takes over %2&apos;s role.</source>
        <translation>在新分支中，%1 承担 %2 的角色。</translation>
    </message>
    <message>
        <source>%1 is skipped in the new branch, which has fewer servers.</source>
        <translation>新分支的服务器更少，因此略过了 %1。</translation>
    </message>
    <message>
        <source>The new branch never reaches %1, so it continues without waiting.</source>
        <translation>新分支不会达到 %1，将不再等待而继续运行。</translation>
    </message>
    <message>
        <source>The two branches have no matching event after this point. Use “Step on a shared clock” instead.</source>
        <translation>两个分支往后没有同类的事件。请改为按同一时钟步进。</translation>
    </message>
    <message>
        <source>something to check: leader, epoch, ACKs, znode, rule, session, sync, refused, down, same trees, violation, no, holder, notifications, reads, packets, accepted, rejected, children, eureka, self-preservation, a server, or a client</source>
        <translation>要期望的内容：leader、epoch、ACKs、znode、rule、session、sync、refused、down、same trees、violation、no、holder、notifications、reads、packets、accepted、rejected、children、eureka、self-preservation、一台服务器或一个客户端</translation>
    </message>
    <message>
        <source>%1 has not logged %2</source>
        <translation>%1 的日志里没有 %2</translation>
    </message>
    <message>
        <source>%1 has logged %2, but it is not on disk yet</source>
        <translation>%1 已把 %2 写入日志，但还没有落盘</translation>
    </message>
    <message>
        <source>%1 has %2 on disk</source>
        <translation>%1 已把 %2 落盘</translation>
    </message>
    <message>
        <source>ACKs for %1: %2 so far</source>
        <translation>%1 的 ACK：目前 %2 个</translation>
    </message>
    <message>
        <source>the last reply took %1</source>
        <translation>最后一次应答用了 %1</translation>
    </message>
    <message>
        <source>%1 is not waiting for a reply</source>
        <translation>%1 没有在等待应答</translation>
    </message>
    <message>
        <source>matching callbacks for %1: %2 so far</source>
        <translation>%1 的这种回调：目前 %2 次</translation>
    </message>
    <message>
        <source>a line can have at most %1 conditions</source>
        <translation>一行最多只能有 %1 个条件</translation>
    </message>
    <message>
        <source>the answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>&apos;try&apos; must be followed by a setup line, a command, or &apos;run&apos;</source>
        <translation>“try”后面应是配置行、命令或“run”</translation>
    </message>
    <message>
        <source>&apos;%1&apos; must come right after the &apos;%2&apos; line</source>
        <translation>“%1”应紧跟在“%2”行之后</translation>
    </message>
    <message>
        <source>this question has options but no &apos;reveal&apos; line</source>
        <translation>这个问题有选项，但没有“reveal”行揭晓答案</translation>
    </message>
    <message>
        <source>this answer has no matching &apos;ask&apos; line</source>
        <translation>没有等待这个答案的“ask”行</translation>
    </message>
    <message>
        <source>a question must have either no options or %1 to %2 options</source>
        <translation>一个问题要么有 %1 到 %2 个选项，要么没有选项</translation>
    </message>
    <message>
        <source>another option has the same text or the same condition</source>
        <translation>另一个选项的文字或条件与此相同</translation>
    </message>
    <message>
        <source>%1 works only in a file</source>
        <translation>%1 只能用在文件中</translation>
    </message>
    <message>
        <source>no option is correct when the answer is revealed: %1</source>
        <translation>揭晓时没有选项成立：%1</translation>
    </message>
    <message>
        <source>options %1 and %2 are both correct when the answer is revealed</source>
        <translation>揭晓时选项 %1 和 %2 同时成立</translation>
    </message>
    <message>
        <source>option %1 is correct, but the file lists a misconception for it</source>
        <translation>选项 %1 成立，但文件却为它写了一条误区</translation>
    </message>
    <message>
        <source>option %1 is correct, not option %2</source>
        <translation>成立的是选项 %1，而不是 %2</translation>
    </message>
    <message>
        <source>the answer depends on chance: if the run continues with seed %1, %2</source>
        <translation>答案有随机性：后续改用种子 %1 时，%2</translation>
    </message>
    <message>
        <source>the &apos;reveal&apos; line is more than %1 steps after the question</source>
        <translation>提问之后超过 %1 步才揭晓</translation>
    </message>
    <message>
        <source>This question is shown without its options because %1</source>
        <translation>这个问题将不带选项显示，因为%1</translation>
    </message>
    <message>
        <source>option %1 is still wrong with these changes: %2</source>
        <translation>做了这些改动后，选项 %1 仍不成立：%2</translation>
    </message>
    <message>
        <source>there is no line %1 before the &apos;reveal&apos; line</source>
        <translation>揭晓之前没有 %1 这一行</translation>
    </message>
    <message>
        <source>ZabLab has no variation of this run in which this answer is correct.</source>
        <translation>没有找到能让这个答案成立的改动。</translation>
    </message>
    <message>
        <source>%1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>Here is the same run with a change: %1.</source>
        <translation>再来一次，不同的是：%1。</translation>
    </message>
    <message>
        <source>Now “%1” is correct. What changed: %2.</source>
        <translation>这次正确的是“%1”，因为改了条件（%2）。</translation>
    </message>
    <message>
        <source>without “%1”</source>
        <translation>去掉“%1”</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>When “%1” is correct</source>
        <translation>让“%1”成立</translation>
    </message>
    <message>
        <source>The caption says “%1”, but %2.</source>
        <translation>讲解说“%1”，实际情况：%2。</translation>
    </message>
    <message>
        <source>%1 never appears in the run</source>
        <translation>这次运行中没有 %1</translation>
    </message>
    <message>
        <source>%1 has not appeared in the run yet</source>
        <translation>到此为止运行中还没有 %1</translation>
    </message>
    <message>
        <source>that does not happen to %1 at this point in the run</source>
        <translation>在运行的这个位置，%1 没有发生这件事</translation>
    </message>
    <message>
        <source>%1 is following %2</source>
        <translation>%1 跟随 %2</translation>
    </message>
    <message>
        <source>%1 is voting for %2</source>
        <translation>%1 投票给 %2</translation>
    </message>
    <message>
        <source>%1 has a larger id</source>
        <translation>%1 的 id 更大</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at %2</source>
        <translation>%1 的日志止于 %2</translation>
    </message>
    <message>
        <source>none of %1&apos;s links are cut</source>
        <translation>%1 没有链路被切断</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is not cut</source>
        <translation>%1 与 %2 之间的链路没有被切断</translation>
    </message>
    <message>
        <source>%1 is not serving clients</source>
        <translation>%1 没有为客户端提供服务</translation>
    </message>
    <message>
        <source>%1 has not crashed</source>
        <translation>%1 没有崩溃</translation>
    </message>
    <message>
        <source>%1 has read “%2”</source>
        <translation>%1 读到的是“%2”</translation>
    </message>
    <message>
        <source>%1 is not participating in any lock or election</source>
        <translation>%1 没有参与任何锁或选举</translation>
    </message>
    <message>
        <source>%1 has no Chinese translation. Add a &apos;translate&apos; line, or use --one-language.</source>
        <translation>%1 没有中文。请加一行 &apos;translate&apos;，或用 --one-language 检查。</translation>
    </message>
    <message>
        <source>%1 has no English version. Write the English here and the Chinese in a &apos;translate&apos; line, or use --one-language.</source>
        <translation>%1 没有英文。请在这里写英文，把中文写在 &apos;translate&apos; 行中，或用 --one-language 检查。</translation>
    </message>
    <message>
        <source>The English text mentions %1, but the Chinese does not: %2</source>
        <translation>英文提到了 %1，中文却没有：%2</translation>
    </message>
    <message>
        <source>The Chinese text mentions %1, but the English does not: %2</source>
        <translation>中文提到了 %1，英文却没有：%2</translation>
    </message>
    <message>
        <source>This line translates %1, but that text does not appear in the file.</source>
        <translation>这里翻译了 %1，但文件中没有这段文字。</translation>
    </message>
    <message>
        <source>The run no longer reaches this caption. Move the caption to the current point in the run, or delete it.</source>
        <translation>运行已不再经过这个时间点。请把这段讲解移到当前时间点，或删除它。</translation>
    </message>
    <message>
        <source>This caption is still empty.</source>
        <translation>这段讲解还是空的。</translation>
    </message>
    <message>
        <source>This question has no answer yet. Continue the run until the outcome is clear, then add the answer there.</source>
        <translation>还没有答案。请前进到能回答这个问题的时间点，在那里添加答案。</translation>
    </message>
    <message>
        <source>This answer has no question, so the class will see it as a regular caption.</source>
        <translation>没有问题在等这个答案：学生看到的将是一句讲解。</translation>
    </message>
    <message>
        <source>Nothing happens between the question and this answer. Continue the run, then move the answer to the new point.</source>
        <translation>问题和这个答案之间什么也没有发生。请让运行前进，再把答案移到那里。</translation>
    </message>
    <message>
        <source>Option %1 has no text.</source>
        <translation>选项 %1 没有文字。</translation>
    </message>
    <message>
        <source>A question must have either no options or %1 to %2 options.</source>
        <translation>一个问题有 %1 到 %2 个选项，或者没有选项。</translation>
    </message>
    <message>
        <source>“%1” cannot be checked against the run because it has no condition.</source>
        <translation>运行无法判定“%1”：它没有条件。</translation>
    </message>
    <message>
        <source>The condition for “%1” is invalid: %2</source>
        <translation>无法读懂“%1”的条件：%2</translation>
    </message>
    <message>
        <source>Options %1 and %2 have the same text or the same condition.</source>
        <translation>选项 %1 和 %2 的文字或条件相同。</translation>
    </message>
    <message>
        <source>Both %1 and %2 are correct when the answer is revealed. Change or remove one of them.</source>
        <translation>揭晓答案时 %1 和 %2 都正确。请修改或删除其中一个。</translation>
    </message>
    <message>
        <source>No option is correct when the answer is revealed. Move the answer, or change what the question asks about. In this run: %1</source>
        <translation>揭晓答案时没有正确的选项。请移动答案，或重新选择问什么。运行中的情况：%1</translation>
    </message>
    <message>
        <source>The answer depends on chance: with slightly different delays, the run ends differently. Move the answer to a point where things have settled, or ask something else.</source>
        <translation>答案有随机性：延迟稍有不同，结果就不同。请把答案移到一切稳定之后，或换一个问题。</translation>
    </message>
    <message>
        <source>%1 is correct in this run, but you entered a misconception for it. Delete the misconception.</source>
        <translation>运行表明 %1 正确，但你为它写了一条误区。请删除这条误区。</translation>
    </message>
    <message>
        <source>This run is too long for a lesson.</source>
        <translation>这次运行太长，无法做成课程。</translation>
    </message>
    <message>
        <source>The run does not reach the points these captions were written for:</source>
        <translation>以下讲解写于这次运行不经过的时间点：</translation>
    </message>
    <message>
        <source>Who will be the leader?</source>
        <translation>谁会成为 leader？</translation>
    </message>
    <message>
        <source>Nobody</source>
        <translation>没有 leader</translation>
    </message>
    <message>
        <source>What will happen to %1?</source>
        <translation>%1 会怎样？</translation>
    </message>
    <message>
        <source>It exists on every running server</source>
        <translation>每台运行中的服务器都有它</translation>
    </message>
    <message>
        <source>It contains “%1”</source>
        <translation>它的值是“%1”</translation>
    </message>
    <message>
        <source>It does not exist on any running server</source>
        <translation>运行中的服务器都没有它</translation>
    </message>
    <message>
        <source>The servers disagree</source>
        <translation>各服务器不一致</translation>
    </message>
    <message>
        <source>What reply will %1 get?</source>
        <translation>%1 会得到什么应答？</translation>
    </message>
    <message>
        <source>Success (OK)</source>
        <translation>成功（OK）</translation>
    </message>
    <message>
        <source>The value “%1”</source>
        <translation>值“%1”</translation>
    </message>
    <message>
        <source>The error %1</source>
        <translation>错误 %1</translation>
    </message>
    <message>
        <source>None: it is still waiting</source>
        <translation>没有应答：它还在等待</translation>
    </message>
    <message>
        <source>Which client will think it holds the lock on %1?</source>
        <translation>谁会认为自己持有锁 %1？</translation>
    </message>
    <message>
        <source>Which client will think it has won the election for %1?</source>
        <translation>谁会认为自己赢得了选举 %1？</translation>
    </message>
    <message>
        <source>Several clients at once</source>
        <translation>多个客户端同时</translation>
    </message>
    <message>
        <source>Will %1&apos;s session still be alive?</source>
        <translation>%1 的会话还会有效吗？</translation>
    </message>
    <message>
        <source>Yes, it will be alive</source>
        <translation>会，仍然有效</translation>
    </message>
    <message>
        <source>No, it will have ended</source>
        <translation>不会，已经结束</translation>
    </message>
    <message>
        <source>Will %1&apos;s watcher be called for %2?</source>
        <translation>%1 的 Watcher 会因 %2 被调用吗？</translation>
    </message>
    <message>
        <source>Yes, with %1</source>
        <translation>会，事件是 %1</translation>
    </message>
    <message>
        <source>No, it will not be called</source>
        <translation>不会被调用</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>%1, %2, and %3</source>
        <translation>%1、%2 和 %3</translation>
    </message>
    <message>
        <source>%1, %2, %3</source>
        <translation>%1、%2、%3</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>No</source>
        <translation>否</translation>
    </message>
    <message>
        <source>%1 connects to %2. %3</source>
        <translation>%1 连接到 %2。%3</translation>
    </message>
    <message>
        <source>There is no clear question to ask here. Start or thaw servers, heal links, or step forward, then try again.</source>
        <translation>此刻没有答案明确的问题。请启动或解冻服务器、恢复链路，或者再走几步，然后再问。</translation>
    </message>
    <message>
        <source>There is no clear question to ask here. Stop the load, heal any cut links, or step forward, then try again.</source>
        <translation>此刻没有答案明确的问题。请停止负载、恢复被切断的链路，或者再走几步，然后再问。</translation>
    </message>
    <message>
        <source>An election is in progress. Which server will be elected?</source>
        <translation>选举正在进行。哪台服务器会成为 leader？</translation>
    </message>
    <message>
        <source>We start %1. Which server will be elected?</source>
        <translation>现在启动 %1。哪台服务器会成为 leader？</translation>
    </message>
    <message>
        <source>Which voters can reach each other? Are there enough of them? Compare their epochs and last zxids.</source>
        <translation>哪些投票者彼此连得上？数量够吗？再比较它们的 epoch 和最后的 zxid。</translation>
    </message>
    <message>
        <source>None of them</source>
        <translation>一个都没有</translation>
    </message>
    <message>
        <source>The largest id always wins.</source>
        <translation>myid 最大的总是当选。</translation>
    </message>
    <message>
        <source>The longest log wins.</source>
        <translation>日志最长的当选。</translation>
    </message>
    <message>
        <source>The server in the latest election round wins.</source>
        <translation>选举轮次最新的当选。</translation>
    </message>
    <message>
        <source>The server with the most votes now will win.</source>
        <translation>现在得票最多的服务器会一直领先。</translation>
    </message>
    <message>
        <source>The first server in the list becomes the leader.</source>
        <translation>列表里的第一台服务器当 leader。</translation>
    </message>
    <message>
        <source>An observer or a server with weight 0 can be the leader.</source>
        <translation>observer 或权重为 0 的服务器也能当 leader。</translation>
    </message>
    <message>
        <source>The newest history wins, even with that rule disabled.</source>
        <translation>即使关闭了这条规则，也是历史最新的当选。</translation>
    </message>
    <message>
        <source>A majority of the remaining servers is enough.</source>
        <translation>只要在剩下的服务器里过半就够了。</translation>
    </message>
    <message>
        <source>An ensemble needs all its servers.</source>
        <translation>集群必须所有服务器都在才能工作。</translation>
    </message>
    <message>
        <source>The others wait until their leader comes back.</source>
        <translation>其余服务器会一直等 leader 回来。</translation>
    </message>
    <message>
        <source>Any partition stops the whole ensemble.</source>
        <translation>只要发生网络分区，整个集群就会停止工作。</translation>
    </message>
    <message>
        <source>Each server votes for itself, so nobody gets a majority.</source>
        <translation>每台服务器都投自己，所以谁也过不了半。</translation>
    </message>
    <message>
        <source>%1 outranks %2: epoch %3 is higher than epoch %4, and epochs are compared first.</source>
        <translation>%1 胜过 %2：它的 epoch %3 高于 %4，而最先比较的就是 epoch。</translation>
    </message>
    <message>
        <source>%1 outranks %2: the epochs are equal, and zxid %3 is newer than zxid %4.</source>
        <translation>%1 胜过 %2：epoch 相同，而它的 zxid %3 比 %4 新。</translation>
    </message>
    <message>
        <source>%1 outranks %2 on id alone: the rule that compares histories is disabled.</source>
        <translation>%1 只凭 id 就胜过 %2：比较历史的规则已关闭。</translation>
    </message>
    <message>
        <source>%2 cannot reach %1. %3</source>
        <translation>%2 连不上 %1。%3</translation>
    </message>
    <message>
        <source>%1 has a quorum. Its side has %2 of %3 voters and needs %4.</source>
        <translation>%1 这一侧有 %2 个投票者（共 %3 个），需要 %4 个：已够。</translation>
    </message>
    <message>
        <source>The voters on %1&apos;s side have enough weight in enough groups to form a quorum.</source>
        <translation>%1 这边的投票者在足够多的组里有足够的权重：已够。</translation>
    </message>
    <message>
        <source>No server can gather enough weight in enough groups. Voters that are down or unreachable still count.</source>
        <translation>没有服务器能在足够多的组里凑够权重。停机或连不上的投票者也计入总数。</translation>
    </message>
    <message>
        <source>We crash %1. Will there be a leader %2 s later?</source>
        <translation>现在让 %1 崩溃。%2 秒后是否有 leader？</translation>
    </message>
    <message>
        <source>A partition cuts %1 off from the others. Who will be the leader %2 s later?</source>
        <translation>网络分区把 %1 与其余服务器隔开。%2 秒后谁是 leader？</translation>
    </message>
    <message>
        <source>%1, as before</source>
        <translation>仍然是 %1</translation>
    </message>
    <message>
        <source>A server on the other side</source>
        <translation>另一侧的某台服务器</translation>
    </message>
    <message>
        <source>One server on each side</source>
        <translation>两侧各有一个 leader</translation>
    </message>
    <message>
        <source>A leader stays the leader until it crashes.</source>
        <translation>leader 只要不崩溃就一直是 leader。</translation>
    </message>
    <message>
        <source>Servers that lose their leader elect a new one, and the old one steps down.</source>
        <translation>失去 leader 的服务器总能选出新 leader，旧 leader 会让位。</translation>
    </message>
    <message>
        <source>Each side needs only a majority of its own servers.</source>
        <translation>每一侧只要在自己这一侧过半就够了。</translation>
    </message>
    <message>
        <source>%1 steps down. %2</source>
        <translation>%1 退位。%2</translation>
    </message>
    <message>
        <source>The other side elects %1, but %2 also remains a leader: the rule that makes it step down is disabled.</source>
        <translation>另一侧选出了 %1，而 %2 仍是 leader：让它退位的规则已关闭。</translation>
    </message>
    <message>
        <source>%1 and %2 are both leaders: with the majority rule disabled, half of the voters form a quorum.</source>
        <translation>%1 和 %2 都是 leader：过半规则已关闭，一半投票者就够了。</translation>
    </message>
    <message>
        <source>%1 starts. It has a larger id than the leader, %2. What happens?</source>
        <translation>%1 启动，它的 myid 比 leader %2 的大。会发生什么？</translation>
    </message>
    <message>
        <source>How do the others reply when they receive the newcomer&apos;s vote?</source>
        <translation>新来者的选票到达时，其他服务器会怎样应答？</translation>
    </message>
    <message>
        <source>%1 takes over from %2</source>
        <translation>%1 取代 %2 成为 leader</translation>
    </message>
    <message>
        <source>%1 simply follows %2</source>
        <translation>%1 直接跟随 %2</translation>
    </message>
    <message>
        <source>Everyone votes again, and %1 is reelected</source>
        <translation>全体重新投票，%1 再次当选</translation>
    </message>
    <message>
        <source>Starting a server always triggers a new election.</source>
        <translation>每有一台服务器启动，就要重新选举。</translation>
    </message>
    <message>
        <source>%1 learns that a quorum is already following %2, so it joins them. Ids matter only during an election.</source>
        <translation>%1 得知已有足够的服务器跟随 %2，于是加入。只有在选 leader 时才比较 id。</translation>
    </message>
    <message>
        <source>The leader %2 crashes now, before %1 is committed. What happens to %1?</source>
        <translation>%1 还没有提交，leader %2 此刻崩溃。%1 会怎样？</translation>
    </message>
    <message>
        <source>Which servers have the proposal, or are about to get it? Will one of them win the election?</source>
        <translation>哪些服务器已有或即将收到这个提议？其中会有一台当选吗？</translation>
    </message>
    <message>
        <source>The next leader commits it</source>
        <translation>下一任 leader 会提交它</translation>
    </message>
    <message>
        <source>It is permanently discarded</source>
        <translation>它会被永久丢弃</translation>
    </message>
    <message>
        <source>Anything a leader proposes is always kept.</source>
        <translation>leader 提议过的内容总会保留。</translation>
    </message>
    <message>
        <source>A write not committed before a crash is always lost.</source>
        <translation>崩溃前没有提交的内容总会丢失。</translation>
    </message>
    <message>
        <source>The new leader %1 has %2 in its log, and a new leader commits its whole log.</source>
        <translation>新 leader %1 的日志里有 %2，而新 leader 会提交自己的全部日志。</translation>
    </message>
    <message>
        <source>The new leader %1 does not have %2, and the leader&apos;s log defines the history.</source>
        <translation>新 leader %1 没有 %2，而历史以它的日志为准。</translation>
    </message>
    <message>
        <source>The leader %1 crashes after %2. Later, %3 opens a session (a write). What is the next zxid?</source>
        <translation>leader %1 在 %2 之后崩溃。随后 %3 建立会话，这也是一次写入。下一个分配的 zxid 是多少？</translation>
    </message>
    <message>
        <source>A zxid has two parts. What happens to each when the leader changes?</source>
        <translation>zxid 由两部分组成。更换 leader 对每一部分有什么影响？</translation>
    </message>
    <message>
        <source>The epoch changes, but the counter keeps going.</source>
        <translation>epoch 会变，但计数器接着数。</translation>
    </message>
    <message>
        <source>The first write of an epoch has counter 0.</source>
        <translation>一个 epoch 里第一次写入的计数器是 0。</translation>
    </message>
    <message>
        <source>The epoch always increases by exactly one.</source>
        <translation>epoch 每次正好加一。</translation>
    </message>
    <message>
        <source>The new leader %1 starts a new epoch, %2, and the first write of an epoch has counter 1.</source>
        <translation>新 leader %1 使用新的 epoch %2，而每个 epoch 里第一次写入的计数器是 1。</translation>
    </message>
    <message>
        <source>%1, connected to %2, now creates %3. Will it get an OK within 1 s?</source>
        <translation>连在 %2 上的 %1 此刻创建 %3。它是否会在 1 秒内得到 OK？</translation>
    </message>
    <message>
        <source>An fsync now takes 2 s on %1. %2 creates %3. Will it get an OK within 1 s?</source>
        <translation>%1 的 fsync 现在要 2 秒。%2 创建 %3，是否会在 1 秒内得到 OK？</translation>
    </message>
    <message>
        <source>Which voters can get the write to disk and tell the leader in time? Are there enough of them?</source>
        <translation>哪些投票者能及时把写入落盘并告诉 leader？数量够吗？</translation>
    </message>
    <message>
        <source>Every voter must acknowledge a write.</source>
        <translation>每个投票者都必须确认一次写入。</translation>
    </message>
    <message>
        <source>A write always waits for the leader&apos;s disk.</source>
        <translation>写入总要等 leader 自己的磁盘。</translation>
    </message>
    <message>
        <source>A write is done as soon as the leader has it.</source>
        <translation>leader 一收到，写入就算完成。</translation>
    </message>
    <message>
        <source>A client&apos;s server can complete a write on its own.</source>
        <translation>客户端所连的服务器自己就能完成写入。</translation>
    </message>
    <message>
        <source>%1 is committed with ACKs from %2 of %3 voters. That is a quorum, so the leader does not wait for the rest.</source>
        <translation>%1 得到 %2 个 ACK（投票者共 %3 个）就提交了：已够，leader 不等其余的。</translation>
    </message>
    <message>
        <source>ACKs for %1: %2 so far, %3 needed. Without a quorum, the write is not committed, and the client gets no OK.</source>
        <translation>%1 目前有 %2 个 ACK，需要 %3 个。不够就不能提交，也就没有 OK。</translation>
    </message>
    <message>
        <source>ACKs for %1: %2 so far, %3 needed. A server acknowledges a write only after its fsync finishes.</source>
        <translation>%1 目前有 %2 个 ACK，需要 %3 个。服务器要等 fsync 完成才确认写入。</translation>
    </message>
    <message>
        <source>%1 must forward every write to the leader %2, but the link between them is cut.</source>
        <translation>%1 必须把每次写入转给 leader %2，而这条链路被切断了。</translation>
    </message>
    <message>
        <source>%1 creates %2. At the moment the leader commits it, which servers have it in their tree?</source>
        <translation>%1 创建 %2。leader 提交的那一刻，哪些服务器的树里有它？</translation>
    </message>
    <message>
        <source>How does a follower learn that a proposal is committed?</source>
        <translation>follower 是怎样得知一个提议已提交的？</translation>
    </message>
    <message>
        <source>Only the leader</source>
        <translation>只有 leader</translation>
    </message>
    <message>
        <source>A quorum of servers</source>
        <translation>过半服务器</translation>
    </message>
    <message>
        <source>All running servers</source>
        <translation>所有运行中的服务器</translation>
    </message>
    <message>
        <source>A server that has sent its ACK has applied the write.</source>
        <translation>发出 ACK 的服务器已经应用了这次写入。</translation>
    </message>
    <message>
        <source>A committed write has been applied on all servers.</source>
        <translation>已提交就是所有服务器都已应用。</translation>
    </message>
    <message>
        <source>%1 starts. How does the leader %2 bring %1 up to date?</source>
        <translation>%1 启动。leader %2 用什么方式让它同步？</translation>
    </message>
    <message>
        <source>%1&apos;s links are healed. How does the leader %2 bring %1 up to date?</source>
        <translation>%1 的链路恢复。leader %2 用什么方式让它同步？</translation>
    </message>
    <message>
        <source>Where does that server&apos;s log end? Is its last entry in the leader&apos;s log?</source>
        <translation>它的日志到哪里结束？leader 的日志里有这一条吗？</translation>
    </message>
    <message>
        <source>DIFF: it gets only what it missed</source>
        <translation>DIFF：只补发它缺少的部分</translation>
    </message>
    <message>
        <source>TRUNC: its log is truncated first</source>
        <translation>TRUNC：先截断它的日志</translation>
    </message>
    <message>
        <source>SNAP: it gets the whole tree</source>
        <translation>SNAP：发送整棵树</translation>
    </message>
    <message>
        <source>The leader can always pick up where a server left off.</source>
        <translation>leader 总能从服务器停下的地方接着发。</translation>
    </message>
    <message>
        <source>A returning server always has its log truncated.</source>
        <translation>任何回来的服务器，都靠截断日志来对齐。</translation>
    </message>
    <message>
        <source>A returning server always gets the whole tree.</source>
        <translation>离开过的服务器总会收到整棵树。</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at %2, and it has not missed any commits, so an empty DIFF is enough.</source>
        <translation>%1 到 %2 为止，没有错过任何提交：一个空的 DIFF 就够了。</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at %2, and the leader can continue from there, so a DIFF sends the rest, up to %3.</source>
        <translation>%1 到 %2 为止，leader 能从那里接上：DIFF 补发其后直到 %3 的部分。</translation>
    </message>
    <message>
        <source>%1 has %2, which the leader has not committed, so TRUNC cuts %1&apos;s log back to %3.</source>
        <translation>%1 有 %2，而 leader 没有提交过它：TRUNC 把日志截断到 %3。</translation>
    </message>
    <message>
        <source>%1&apos;s log ends at %2, and the leader cannot fill the gap from its own log, so SNAP sends the whole tree.</source>
        <translation>%1 到 %2 为止，leader 无法用日志从那里接上：SNAP 发送整棵树。</translation>
    </message>
    <message>
        <source>%1, connected to %2, now reads %3. What does %1 get?</source>
        <translation>连在 %2 上的 %1 此刻读取 %3。它会得到什么？</translation>
    </message>
    <message>
        <source>We cut off %1. %2 creates %3, then %4 reads it from %1. What does %4 get?</source>
        <translation>切断 %1 的链路。%2 创建 %3，然后连在 %1 上的 %4 读取它。会得到什么？</translation>
    </message>
    <message>
        <source>We cut off %1. %2 creates %3, then %4 calls sync and reads it from %1. What does %4 get?</source>
        <translation>切断 %1 的链路。%2 创建 %3，然后连在 %1 上的 %4 先 sync 再读取。会得到什么？</translation>
    </message>
    <message>
        <source>Which of these requests can a server handle on its own, and which need the leader?</source>
        <translation>哪些请求服务器自己就能应答，哪些需要 leader？</translation>
    </message>
    <message>
        <source>The value %1</source>
        <translation>数据 %1</translation>
    </message>
    <message>
        <source>The znode, with empty data</source>
        <translation>这个 znode，数据为空</translation>
    </message>
    <message>
        <source>NONODE: there is no such znode</source>
        <translation>NONODE：没有这个 znode</translation>
    </message>
    <message>
        <source>No reply within 1 s</source>
        <translation>1 秒内没有应答</translation>
    </message>
    <message>
        <source>Reads are always fresh.</source>
        <translation>读到的总是最新的。</translation>
    </message>
    <message>
        <source>A server asks the leader before it answers a read.</source>
        <translation>服务器应答读请求前会先问 leader。</translation>
    </message>
    <message>
        <source>A server handles sync on its own, like a read.</source>
        <translation>sync 和读请求一样，由服务器自己应答。</translation>
    </message>
    <message>
        <source>%1 serves reads from its own tree and has not applied %2 yet.</source>
        <translation>%1 用自己的树应答读请求，而它还没有应用 %2。</translation>
    </message>
    <message>
        <source>The sync request must go to the leader, which %1 cannot reach. The read is queued behind the sync.</source>
        <translation>sync 必须经过 leader，而 %1 连不上 leader。读请求排在它后面等待。</translation>
    </message>
    <message>
        <source>%1 owns the ephemeral znode %2</source>
        <translation>%1 拥有临时节点 %2</translation>
    </message>
    <message>
        <source>%1 owns an ephemeral znode</source>
        <translation>%1 拥有一个临时节点</translation>
    </message>
    <message>
        <source>the znode</source>
        <translation>这个 znode</translation>
    </message>
    <message>
        <source>%1 creates ephemeral znode %2</source>
        <translation>%1 创建临时节点 %2</translation>
    </message>
    <message>
        <source>%1 and crashes (session timeout %2 s). Is %3 there %4 s later?</source>
        <translation>%1，随后崩溃（会话超时 %2 秒）。%4 秒后，%3 是否还在？</translation>
    </message>
    <message>
        <source>%1 and calls close (session timeout %2 s). Is %3 there %4 s later?</source>
        <translation>%1，随后调用 close（会话超时 %2 秒）。%4 秒后，%3 是否还在？</translation>
    </message>
    <message>
        <source>An ephemeral znode belongs to a session. Who ends a session, and when?</source>
        <translation>临时节点属于会话。会话由谁结束，什么时候结束？</translation>
    </message>
    <message>
        <source>An ephemeral znode vanishes as soon as its client is gone.</source>
        <translation>客户端一消失，临时节点就立刻消失。</translation>
    </message>
    <message>
        <source>An ephemeral znode always stays until the session times out.</source>
        <translation>临时节点总要等到会话超时才消失。</translation>
    </message>
    <message>
        <source>A znode stays until a client deletes it.</source>
        <translation>znode 会一直保留，直到有客户端删除它。</translation>
    </message>
    <message>
        <source>A crash ends %1&apos;s connection, not its session. The leader waits for the %2 s session timeout.</source>
        <translation>崩溃结束的是连接，不是 %1 的会话。leader 要等满 %2 秒的超时。</translation>
    </message>
    <message>
        <source>Calling close ends %1&apos;s session immediately. The same write deletes its ephemeral znodes.</source>
        <translation>close 通过一次写入立即结束 %1 的会话，同时删除它的临时节点。</translation>
    </message>
    <message>
        <source>%1 has set a watch on %2. %3 updates %2 twice. How many times is the watcher called?</source>
        <translation>%1 读取 %2 时设置了监听。%3 两次修改 %2。Watcher 会被回调几次？</translation>
    </message>
    <message>
        <source>%1 has a persistent watch on %2. %3 updates %2 twice. How many times does the watch fire?</source>
        <translation>%1 在 %2 上有持久监听。%3 两次修改 %2。Watcher 会被回调几次？</translation>
    </message>
    <message>
        <source>%1 creates %2, watches it, and updates it twice. How many times is the watcher called?</source>
        <translation>%1 创建 %2，读取并设置监听，再修改它两次。Watcher 会被回调几次？</translation>
    </message>
    <message>
        <source>%1 creates %2, adds a persistent watch, and sets it twice. How often does the watch fire?</source>
        <translation>%1 创建 %2，添加持久监听，再修改它两次。Watcher 会被回调几次？</translation>
    </message>
    <message>
        <source>What happens to this kind of watch after it fires?</source>
        <translation>这种监听触发之后会怎样？</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>一次也不会</translation>
    </message>
    <message>
        <source>Once</source>
        <translation>一次</translation>
    </message>
    <message>
        <source>Twice</source>
        <translation>两次</translation>
    </message>
    <message>
        <source>A client is not notified of its own changes.</source>
        <translation>客户端不会收到自己所做修改的通知。</translation>
    </message>
    <message>
        <source>Every kind of watch fires only once.</source>
        <translation>任何监听都只触发一次。</translation>
    </message>
    <message>
        <source>A watch delivers every change.</source>
        <translation>监听会通知每一次变化。</translation>
    </message>
    <message>
        <source>The first change uses up the watch. %1 has not set a new one, so it is not notified of the second change.</source>
        <translation>第一次修改就用掉了监听。%1 没有重新设置，所以收不到第二次修改的通知。</translation>
    </message>
    <message>
        <source>A persistent watch stays in place after it fires, so %1 is notified of both changes.</source>
        <translation>持久监听触发后仍然保留，所以两次修改 %1 都会收到通知。</translation>
    </message>
    <message>
        <source>%1 releases the lock on %2. Which client gets it?</source>
        <translation>%1 释放锁 %2。哪个客户端会得到它？</translation>
    </message>
    <message>
        <source>%1 crashes while holding the lock on %2 (session timeout %3 s). Who holds it 2 s later?</source>
        <translation>%1 持有锁 %2 时崩溃（会话超时 %3 秒）。2 秒后哪个客户端持有锁？</translation>
    </message>
    <message>
        <source>Look at the znodes under the lock. Which has the lowest sequence number, and when is it deleted?</source>
        <translation>看看锁下面的 znode。哪个编号最小？它什么时候被删除？</translation>
    </message>
    <message>
        <source>None of the waiting clients</source>
        <translation>等待者都得不到</translation>
    </message>
    <message>
        <source>A lock is free as soon as its holder crashes.</source>
        <translation>持有者一崩溃，锁就立刻释放。</translation>
    </message>
    <message>
        <source>Clients race, and one connected to the leader wins.</source>
        <translation>大家一起抢锁，连在 leader 上的客户端最快。</translation>
    </message>
    <message>
        <source>The client that asked last is served first.</source>
        <translation>最后申请的客户端最先得到。</translation>
    </message>
    <message>
        <source>The client with the lowest id goes first.</source>
        <translation>id 最小的客户端优先。</translation>
    </message>
    <message>
        <source>A waiting client must ask again to get the lock.</source>
        <translation>等待的客户端必须重新申请才能得到锁。</translation>
    </message>
    <message>
        <source>%1&apos;s znode now has the lowest sequence number, %2. The lock is granted in order, not to the fastest client.</source>
        <translation>剩下的 znode 中 %1 的编号最小，是 %2。锁按编号交接，不比谁快。</translation>
    </message>
    <message>
        <source>%1&apos;s znode is still first in line: it stays until the session expires.</source>
        <translation>%1 的 znode 仍排在最前面：它要到会话过期才消失。</translation>
    </message>
    <message>
        <source>%1 releases the lock on %2 while %3 clients are waiting. How many of them wake up?</source>
        <translation>%1 释放锁 %2，有 %3 个客户端在等。其中几个会被唤醒？</translation>
    </message>
    <message>
        <source>Which znode does each waiting client watch?</source>
        <translation>每个等待的客户端监听的是哪个 znode？</translation>
    </message>
    <message>
        <source>None</source>
        <translation>一个也没有</translation>
    </message>
    <message>
        <source>One</source>
        <translation>一个</translation>
    </message>
    <message>
        <source>All of them</source>
        <translation>三个都会</translation>
    </message>
    <message>
        <source>Waiting clients are not notified, so they keep polling.</source>
        <translation>没有人通知等待的客户端：它们自己反复查询。</translation>
    </message>
    <message>
        <source>ZooKeeper knows who is next and wakes only that client.</source>
        <translation>ZooKeeper 知道下一个是谁，只唤醒那个客户端。</translation>
    </message>
    <message>
        <source>Releasing a lock wakes every waiting client.</source>
        <translation>锁一释放，所有等待者都会被唤醒。</translation>
    </message>
    <message>
        <source>Only %1 watches %2&apos;s znode. Each client watches only the one ahead of it.</source>
        <translation>只有 %1 监听 %2 的 znode。每个客户端只监听排在自己前面的那一个。</translation>
    </message>
    <message>
        <source>With this naive lock, every waiting client watches %1&apos;s znode. They all wake up, but only one gets the lock.</source>
        <translation>在这种朴素的锁里，每个等待者都监听 %1 的 znode。它们全被唤醒，却只有一个能得到锁。</translation>
    </message>
    <message>
        <source>ZabLab stopped computing this lesson&apos;s answers. Press the Home key to try again.</source>
        <translation>ZabLab 已停止计算这一课的答案。按 Home 键会重新计算。</translation>
    </message>
    <message>
        <source>At most %1 of %2 voters can reach each other, but a quorum is %3. Unavailable voters still count.</source>
        <translation>能连在一起的投票者最多 %1 个（共 %2 个），需要 %3 个。停机或连不上的也计入总数。</translation>
    </message>
    <message>
        <source>Count the voters that can still reach each other. A quorum is more than half of which total?</source>
        <translation>数一数还连在一起的投票者。“过半”是相对于多少台而言？</translation>
    </message>
    <message>
        <source>A new leader continues the old leader&apos;s numbering.</source>
        <translation>新 leader 接着旧 leader 的编号往下数。</translation>
    </message>
    <message>
        <source>Here, %1 applies %2 immediately (a real leader may take a moment). The others wait until they learn of the commit.</source>
        <translation>这里 %1 立即应用 %2；真实的 leader 可能稍晚。其他服务器要等得知提交后才应用。</translation>
    </message>
    <message>
        <source>%1 has %2, but the leader lacks it and has entries from a later epoch, so SNAP sends the whole tree.</source>
        <translation>%1 有 leader 没有的 %2，而 leader 的日志接下来已是更晚的 epoch：SNAP 发送整棵树。</translation>
    </message>
    <message>
        <source>The leader has not heard from %1 for %2 s, so it commits a write that ends the session and deletes the znode.</source>
        <translation>leader 已有 %2 秒没有 %1 的消息，于是用一次写入结束会话，该节点随之删除。</translation>
    </message>
    <message>
        <source>&apos;version %1&apos; works only as the first line of a document</source>
        <translation>“version %1”只能写在文档的第一行</translation>
    </message>
    <message>
        <source>a branch number</source>
        <translation>分支的编号</translation>
    </message>
    <message>
        <source>a &apos;future&apos; line</source>
        <translation>一行“future”</translation>
    </message>
    <message>
        <source>a variation</source>
        <translation>改变的内容</translation>
    </message>
    <message>
        <source>the file is truncated: the final &apos;end&apos; line is missing</source>
        <translation>文件在这里中断了：缺少最后一行“end”</translation>
    </message>
    <message>
        <source>This share code is incomplete. Copy all of it, from &apos;zab1:&apos; to the last character.</source>
        <translation>这个分享码不完整。请从“zab1:”一直复制到最后一个字符。</translation>
    </message>
    <message>
        <source>This share code is for a lesson that is not in this version of ZabLab.</source>
        <translation>这个分享码所属的课程，在这个版本的 ZabLab 里没有。</translation>
    </message>
    <message>
        <source>This share code is from another version of ZabLab. The run plays differently in this version, so you may not see the same thing.</source>
        <translation>这个分享码来自另一个版本的 ZabLab：运行在这里走向不同，画面可能有差别。</translation>
    </message>
    <message>
        <source>Branch %1 now plays differently than it did when it was saved, so its bookmarks may have shifted.</source>
        <translation>分支 %1 的走向与保存时不同，它的书签可能落在别的时间点。</translation>
    </message>
    <message>
        <source>a branch header line, such as &apos;cursor&apos; or &apos;bookmark&apos;</source>
        <translation>分支头部的一行，例如“cursor”或“bookmark”</translation>
    </message>
    <message>
        <source>nothing can follow the &apos;end&apos; line</source>
        <translation>“end”这一行之后不能再有内容</translation>
    </message>
    <message>
        <source>Next, the leader %1 crashes. Which server will be elected?</source>
        <translation>接下来 leader %1 崩溃，谁会当选？</translation>
    </message>
    <message>
        <source>%1 outranks %2 because its id is larger. They are tied on epoch %3 and zxid %4.</source>
        <translation>%1 凭更大的 myid 胜过 %2，但这只是因为两者都是 epoch %3、zxid %4。</translation>
    </message>
    <message>
        <source>%1 is not a real client with an open connection</source>
        <translation>%1 不是已连接的真实客户端</translation>
    </message>
    <message>
        <source>%1 is a real client: only its own program can do that</source>
        <translation>%1 是真实客户端：只有它自己的程序才能这样做</translation>
    </message>
    <message>
        <source>a real client needs an address and a number from C%1 to C%2</source>
        <translation>真实客户端要有地址，编号从 C%1 到 C%2</translation>
    </message>
    <message>
        <source>a hexadecimal number such as 0x1f</source>
        <translation>十六进制数，如 0x1f</translation>
    </message>
    <message>
        <source>an ACL in quotes, such as &quot;world:anyone:r,ip:10.0.0.1:cdrwa&quot;</source>
        <translation>带引号的 ACL，如 &quot;world:anyone:r,ip:10.0.0.1:cdrwa&quot;</translation>
    </message>
    <message>
        <source>the time to live</source>
        <translation>存活时间</translation>
    </message>
    <message>
        <source>the request&apos;s xid</source>
        <translation>请求的 xid</translation>
    </message>
    <message>
        <source>an opcode</source>
        <translation>操作码</translation>
    </message>
    <message>
        <source>the client&apos;s address</source>
        <translation>客户端的地址</translation>
    </message>
    <message>
        <source>the maximum request size in bytes</source>
        <translation>最长请求的字节数</translation>
    </message>
    <message>
        <source>the number of snapshots to keep</source>
        <translation>保留的快照个数</translation>
    </message>
    <message>
        <source>a port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>milliseconds since 1970</source>
        <translation>自 1970 年起的毫秒数</translation>
    </message>
    <message>
        <source>a digest id such as &quot;super:D/InIHSb7yEEbrWz8b9l71RjZJU=&quot;</source>
        <translation>digest 身份，如 &quot;super:D/InIHSb7yEEbrWz8b9l71RjZJU=&quot;</translation>
    </message>
    <message>
        <source>cannot listen on %1: %2</source>
        <translation>无法在 %1 上监听：%2</translation>
    </message>
    <message>
        <source>cannot use the file &apos;%1&apos;: %2</source>
        <translation>无法使用文件“%1”：%2</translation>
    </message>
    <message>
        <source>the log &apos;%1&apos; is damaged at byte %2</source>
        <translation>日志“%1”在第 %2 字节处已损坏</translation>
    </message>
    <message>
        <source>the file &apos;%1&apos; does not contain an epoch</source>
        <translation>文件“%1”中没有 epoch</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is compressed; decompress it first</source>
        <translation>“%1”是压缩文件；请先解压</translation>
    </message>
    <message>
        <source>the folder &apos;%1&apos; has no complete snapshot to start from</source>
        <translation>文件夹“%1”中没有可作为起点的完整快照</translation>
    </message>
    <message>
        <source>another zab serve process is using the folder &apos;%1&apos;</source>
        <translation>另一个 zab serve 正在使用文件夹“%1”</translation>
    </message>
    <message>
        <source>internal engine error: %1</source>
        <translation>引擎内部错误：%1</translation>
    </message>
    <message>
        <source>a spare server requires &apos;set reconfigEnabled yes&apos;</source>
        <translation>备用服务器需要 &apos;set reconfigEnabled yes&apos;</translation>
    </message>
    <message>
        <source>port %1 is in use by another program; retrying</source>
        <translation>端口 %1 已被别的程序占用；将再次尝试</translation>
    </message>
    <message>
        <source>%1 does not contain a valid configuration for these servers</source>
        <translation>%1 里不是这些服务器的集群配置</translation>
    </message>
    <message>
        <source>membership changes require &apos;set reconfigEnabled yes&apos;, &apos;set superDigest&apos;, and a client that has sent &apos;auth&apos; in the script</source>
        <translation>要探索集群成员变更，脚本需要 &apos;set reconfigEnabled yes&apos;、&apos;set superDigest&apos;，以及一个已发送 &apos;auth&apos; 的客户端</translation>
    </message>
    <message>
        <source>the processing time per write</source>
        <translation>处理一次写入所需的时间</translation>
    </message>
    <message>
        <source>%1 still has queued requests</source>
        <translation>%1 的队列中还有请求</translation>
    </message>
    <message>
        <source>&apos;%1&apos; already exists and is not a zab serve recording, so it will not be overwritten. Choose another name.</source>
        <translation>“%1”已存在，且不是 zab serve 的记录，因此不会被覆盖。请换一个名字。</translation>
    </message>
    <message>
        <source>%1 would be ignored; to start from it, move it to %2</source>
        <translation>%1 不会被读取；若要从它启动，请把它移到 %2</translation>
    </message>
    <message>
        <source>--record requires an empty --data-dir, but &apos;%1&apos; contains files; choose another folder or omit --record</source>
        <translation>--record 需要空的 --data-dir，但“%1”里已有文件；请换一个文件夹，或去掉 --record</translation>
    </message>
    <message>
        <source>another zab serve process is recording to &apos;%1&apos;</source>
        <translation>另一个 zab serve 正在向“%1”写记录</translation>
    </message>
    <message>
        <source>digest mismatch in &apos;%1&apos; at zxid %2: this server, or the leader that proposed that zxid, is missing writes. Compare the servers before you delete any files</source>
        <translation>“%1”在 zxid %2 处摘要不一致：这台服务器或提议该 zxid 的 leader 缺少写入。删除任何文件之前，请先比较各台服务器</translation>
    </message>
    <message>
        <source>%1 was created for voters %2, not %3, and changing the voters could lose writes; start with the original voters (see --servers), then use reconfig</source>
        <translation>%1 是为投票者 %2 建立的，不是 %3：后者过半时可能丢失其中的写入；请按当初的方式启动（见 --servers），再用 reconfig 修改集群成员</translation>
    </message>
    <message>
        <source>the last line is incomplete, so the run ends before it</source>
        <translation>最后一行不完整，运行到它之前结束</translation>
    </message>
    <message>
        <source>cannot use the folder &apos;%1&apos;: %2</source>
        <translation>无法使用文件夹“%1”：%2</translation>
    </message>
    <message>
        <source>the folder &apos;%1&apos; has logs but no snapshot; if it comes from ZooKeeper 3.4, add --set snapshot.trust.empty=true</source>
        <translation>文件夹“%1”里有日志但没有快照；如果它来自 ZooKeeper 3.4，请加上 --set snapshot.trust.empty=true</translation>
    </message>
    <message>
        <source>skipping the snapshot &apos;%1&apos;, which is incomplete or damaged</source>
        <translation>快照“%1”不完整或已损坏，已跳过</translation>
    </message>
    <message>
        <source>the log &apos;%1&apos; has an incomplete record at byte %2; the rest of the file is ignored</source>
        <translation>日志“%1”在第 %2 字节处有一条不完整的记录；文件的其余部分已忽略</translation>
    </message>
    <message>
        <source>the logs in &apos;%1&apos; are missing the transactions between zxid %2 and zxid %3</source>
        <translation>“%1”里的日志缺少 zxid %2 与 zxid %3 之间的事务</translation>
    </message>
    <message>
        <source>%1 refuses to start: %2</source>
        <translation>%1 拒绝启动：%2</translation>
    </message>
    <message>
        <source>%1 will not start, because if it became the leader, the other servers would lose writes. Move its folder elsewhere so that it gets the data from the leader</source>
        <translation>%1 不会启动，因为它当上 leader 后会丢失其他服务器已有的写入。把它的目录移走，它就会从 leader 获取数据</translation>
    </message>
    <message>
        <source>%1 refuses to start from &apos;%2&apos;: %3</source>
        <translation>%1 拒绝从“%2”启动：%3</translation>
    </message>
    <message>
        <source>currentEpoch is %1, but the last zxid has epoch %2</source>
        <translation>currentEpoch 是 %1，但最后一个 zxid 的 epoch 是 %2</translation>
    </message>
    <message>
        <source>acceptedEpoch is %1, which is less than currentEpoch %2</source>
        <translation>acceptedEpoch 是 %1，小于 currentEpoch %2</translation>
    </message>
    <message>
        <source>the recording stops here because it is full: ZabLab can open recordings of up to 1 GB and 2,000,000 commands. The servers keep running</source>
        <translation>记录已满，到此结束：ZabLab 最多能打开 1 GB、2,000,000 条命令的记录。服务器继续运行</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>ZabLab does not simulate %1, so the default value is used</source>
        <translation>ZabLab 不模拟 %1，按默认值运行</translation>
    </message>
    <message>
        <source>ZabLab does not recognize the setting %1, so it is ignored</source>
        <translation>ZabLab 不认识配置项 %1，已忽略</translation>
    </message>
    <message>
        <source>ZooKeeper ignores %1 in a zoo.cfg: use %2 instead</source>
        <translation>ZooKeeper 会忽略 zoo.cfg 中的 %1：请写成 %2</translation>
    </message>
    <message>
        <source>%1 has no effect in a zoo.cfg: pass it to zab serve with --set, and to ZooKeeper with -D</source>
        <translation>%1 写在 zoo.cfg 中不起作用：对 zab serve 请用 --set，对 ZooKeeper 请用 -D</translation>
    </message>
    <message>
        <source>%1 takes effect in this .lab file, but not in a real zoo.cfg</source>
        <translation>%1 在这个 .lab 文件中生效，但在真实的 zoo.cfg 中不生效</translation>
    </message>
    <message>
        <source>only zab serve uses %1: a simulated run ignores it</source>
        <translation>只有 zab serve 使用 %1：模拟运行会忽略它</translation>
    </message>
    <message>
        <source>%1 is set again on line %2, and the last value wins</source>
        <translation>%1 在第 %2 行再次设置，以最后的值为准</translation>
    </message>
    <message>
        <source>ZooKeeper cannot parse the value %1, so it uses %2=%3</source>
        <translation>ZooKeeper 读不懂值 %1，会使用 %2=%3</translation>
    </message>
    <message>
        <source>ZooKeeper treats quotes and comments as part of the value of %1</source>
        <translation>ZooKeeper 会把引号和注释当作 %1 的值的一部分</translation>
    </message>
    <message>
        <source>ZabLab does not simulate this value and uses the default instead: %1</source>
        <translation>ZabLab 不模拟这个值，按默认值运行：%1</translation>
    </message>
    <message>
        <source>this line ends with a backslash, so ZooKeeper would join the next line to it</source>
        <translation>这一行以反斜杠结尾，ZooKeeper 会把下一行接到它后面</translation>
    </message>
    <message>
        <source>ZooKeeper would reject this file: %1</source>
        <translation>ZooKeeper 会拒绝这个文件：%1</translation>
    </message>
    <message>
        <source>a comment after a value becomes part of the value, so put the comment on its own line</source>
        <translation>值后面的注释会被当作值的一部分，注释要单独占一行</translation>
    </message>
    <message>
        <source>the space at the end of this line is part of the value</source>
        <translation>行尾的空格会被当作值的一部分</translation>
    </message>
    <message>
        <source>%1 is not a valid value for %2</source>
        <translation>%1 不是 %2 的有效值</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>\u needs four hexadecimal digits; write a backslash as \\</source>
        <translation>\u 后面需要四位十六进制数字；反斜杠要写成 \\</translation>
    </message>
    <message>
        <source>observers require at least two voters, or standaloneEnabled=false</source>
        <translation>有 observer 时需要两个投票者，或者设置 standaloneEnabled=false</translation>
    </message>
    <message>
        <source>ZooKeeper accepts multiple addresses only with the Java option -Dzookeeper.multiAddress.enabled=true</source>
        <translation>只有加上 Java 选项 -Dzookeeper.multiAddress.enabled=true，ZooKeeper 才接受多个地址</translation>
    </message>
    <message>
        <source>the file lists servers and also names a dynamicConfigFile, so ZabLab ignores the dynamicConfigFile</source>
        <translation>文件既列出了服务器，又指定了 dynamicConfigFile；ZabLab 忽略后者</translation>
    </message>
    <message>
        <source>%1 does not belong in a dynamicConfigFile</source>
        <translation>%1 不能写在 dynamicConfigFile 中</translation>
    </message>
    <message>
        <source>extendedTypesEnabled requires server ids of 254 or less</source>
        <translation>extendedTypesEnabled 要求 myid 不超过 254</translation>
    </message>
    <message>
        <source>cannot read the dynamicConfigFile %1: copy it to the same folder as this file</source>
        <translation>无法读取 dynamicConfigFile %1：请把它复制到本文件所在的文件夹</translation>
    </message>
    <message>
        <source>on line %1 of the dynamicConfigFile: %2</source>
        <translation>dynamicConfigFile 第 %1 行：%2</translation>
    </message>
    <message>
        <source>a server id (an integer other than -1)</source>
        <translation>myid（除 -1 以外的整数）</translation>
    </message>
    <message>
        <source>ZabLab simulates at most %1 servers</source>
        <translation>ZabLab 最多模拟 %1 台服务器</translation>
    </message>
    <message>
        <source>there is no server.%1 line</source>
        <translation>没有 server.%1 这一行</translation>
    </message>
    <message>
        <source>the &apos;servers&apos; line and the server.N lines name different servers</source>
        <translation>&apos;servers&apos; 行和 server.N 行列出的服务器不一致</translation>
    </message>
    <message>
        <source>%1 does not refer to a voter, so it has no effect</source>
        <translation>%1 指的不是投票者，不起作用</translation>
    </message>
    <message>
        <source>this .lab file lists no servers, so the command-line options apply: add &apos;servers 1&apos; for a standalone server</source>
        <translation>这个 .lab 文件没有列出服务器，因此由选项决定：要单机运行，请加上 &apos;servers 1&apos;</translation>
    </message>
    <message>
        <source>the dynamicConfigFile has no server.N line</source>
        <translation>dynamicConfigFile 中没有 server.N 行</translation>
    </message>
    <message>
        <source>a server (%1) and its weight (0 to %2), such as S1=2</source>
        <translation>服务器（%1）及其权重（0 到 %2），例如 S1=2</translation>
    </message>
    <message>
        <source>a supported release (%1)</source>
        <translation>以下版本之一：%1</translation>
    </message>
    <message>
        <source>an interval</source>
        <translation>间隔时间</translation>
    </message>
</context>
<context>
    <name>Eureka</name>
    <message>
        <source>%1&apos;s Eureka client</source>
        <translation>%1 的 Eureka 客户端</translation>
    </message>
    <message>
        <source>Eureka on %1</source>
        <translation>%1 处的 Eureka</translation>
    </message>
    <message>
        <source>1 lease</source>
        <translation>1 个租约</translation>
    </message>
    <message>
        <source>%1 leases</source>
        <translation>%1 个租约</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>self-preservation is on; renewals in the last minute: %1 (more than %2 needed)</source>
        <translation>自我保护已开启：最近一分钟续约 %1 次，需要多于 %2 次</translation>
    </message>
    <message>
        <source>self-preservation is off; renewals in the last minute: %1 (more than %2 needed)</source>
        <translation>自我保护已关闭：最近一分钟续约 %1 次，需要多于 %2 次</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>%1: lease expired</source>
        <translation>%1：租约已到期</translation>
    </message>
    <message>
        <source>%1: lease expires in %2 s</source>
        <translation>%1：租约还剩 %2 秒</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>EventKind</name>
    <message>
        <source>command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>caption</source>
        <translation>讲解</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违反性质</translation>
    </message>
    <message>
        <source>server started</source>
        <translation>服务器启动</translation>
    </message>
    <message>
        <source>start refused</source>
        <translation>拒绝启动</translation>
    </message>
    <message>
        <source>server crashed</source>
        <translation>服务器崩溃</translation>
    </message>
    <message>
        <source>exited</source>
        <translation>进程退出</translation>
    </message>
    <message>
        <source>server frozen</source>
        <translation>服务器冻结</translation>
    </message>
    <message>
        <source>server thawed</source>
        <translation>服务器解冻</translation>
    </message>
    <message>
        <source>packet sent</source>
        <translation>数据包发出</translation>
    </message>
    <message>
        <source>packet delivered</source>
        <translation>数据包送达</translation>
    </message>
    <message>
        <source>packet lost</source>
        <translation>数据包丢失</translation>
    </message>
    <message>
        <source>packet resent</source>
        <translation>数据包重传</translation>
    </message>
    <message>
        <source>connection opened</source>
        <translation>连接建立</translation>
    </message>
    <message>
        <source>connection refused</source>
        <translation>连接被拒</translation>
    </message>
    <message>
        <source>connection closed</source>
        <translation>连接关闭</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>link healed</source>
        <translation>链路恢复</translation>
    </message>
    <message>
        <source>timer</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>logged</source>
        <translation>写入事务日志</translation>
    </message>
    <message>
        <source>fsync started</source>
        <translation>fsync 开始</translation>
    </message>
    <message>
        <source>fsync done</source>
        <translation>fsync 完成</translation>
    </message>
    <message>
        <source>snapshot started</source>
        <translation>快照开始</translation>
    </message>
    <message>
        <source>snapshot taken</source>
        <translation>快照写完</translation>
    </message>
    <message>
        <source>snapshot loaded</source>
        <translation>快照载入</translation>
    </message>
    <message>
        <source>log truncated</source>
        <translation>事务日志截断</translation>
    </message>
    <message>
        <source>acceptedEpoch written</source>
        <translation>acceptedEpoch 写盘</translation>
    </message>
    <message>
        <source>currentEpoch written</source>
        <translation>currentEpoch 写盘</translation>
    </message>
    <message>
        <source>transaction replayed</source>
        <translation>事务重放</translation>
    </message>
    <message>
        <source>state changed</source>
        <translation>状态改变</translation>
    </message>
    <message>
        <source>election round started</source>
        <translation>新一轮选举开始</translation>
    </message>
    <message>
        <source>jumped to a newer round</source>
        <translation>跳到更新的轮次</translation>
    </message>
    <message>
        <source>vote changed</source>
        <translation>改投</translation>
    </message>
    <message>
        <source>vote recorded</source>
        <translation>记下选票</translation>
    </message>
    <message>
        <source>votes counted</source>
        <translation>统计票数</translation>
    </message>
    <message>
        <source>leader elected</source>
        <translation>选出 leader</translation>
    </message>
    <message>
        <source>phase changed</source>
        <translation>阶段改变</translation>
    </message>
    <message>
        <source>epoch decided</source>
        <translation>确定 epoch</translation>
    </message>
    <message>
        <source>epoch acknowledged</source>
        <translation>epoch 已确认</translation>
    </message>
    <message>
        <source>synchronization planned</source>
        <translation>确定同步方式</translation>
    </message>
    <message>
        <source>NEWLEADER accepted</source>
        <translation>接受 NEWLEADER</translation>
    </message>
    <message>
        <source>leader established</source>
        <translation>leader 正式就任</translation>
    </message>
    <message>
        <source>serving clients</source>
        <translation>对外服务</translation>
    </message>
    <message>
        <source>proposal made</source>
        <translation>发起提议</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>transaction applied</source>
        <translation>应用事务</translation>
    </message>
    <message>
        <source>quorum lost</source>
        <translation>不再过半</translation>
    </message>
    <message>
        <source>session opened</source>
        <translation>会话建立</translation>
    </message>
    <message>
        <source>session closed</source>
        <translation>会话关闭</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话过期</translation>
    </message>
    <message>
        <source>request received</source>
        <translation>收到请求</translation>
    </message>
    <message>
        <source>request forwarded</source>
        <translation>转发请求</translation>
    </message>
    <message>
        <source>reply sent</source>
        <translation>发出应答</translation>
    </message>
    <message>
        <source>watch fired</source>
        <translation>监听触发</translation>
    </message>
    <message>
        <source>watch set</source>
        <translation>设置监听</translation>
    </message>
    <message>
        <source>client connecting</source>
        <translation>客户端正在连接</translation>
    </message>
    <message>
        <source>client connected</source>
        <translation>客户端已连接</translation>
    </message>
    <message>
        <source>client refused</source>
        <translation>客户端被拒</translation>
    </message>
    <message>
        <source>client disconnected</source>
        <translation>客户端断开</translation>
    </message>
    <message>
        <source>client request</source>
        <translation>客户端请求</translation>
    </message>
    <message>
        <source>reply received</source>
        <translation>客户端收到应答</translation>
    </message>
    <message>
        <source>client notified</source>
        <translation>客户端收到通知</translation>
    </message>
    <message>
        <source>decision</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>ignored</source>
        <translation>忽略</translation>
    </message>
    <message>
        <source>event queued</source>
        <translation>事件入队</translation>
    </message>
    <message>
        <source>callback begins</source>
        <translation>回调开始</translation>
    </message>
    <message>
        <source>callback ends</source>
        <translation>回调结束</translation>
    </message>
    <message>
        <source>client frozen</source>
        <translation>客户端冻结</translation>
    </message>
    <message>
        <source>recipe begins</source>
        <translation>典型应用：开始参与</translation>
    </message>
    <message>
        <source>recipe znode created</source>
        <translation>典型应用：创建 znode</translation>
    </message>
    <message>
        <source>recipe succeeds</source>
        <translation>排到了</translation>
    </message>
    <message>
        <source>recipe ends</source>
        <translation>典型应用：结束参与</translation>
    </message>
    <message>
        <source>recipe updated</source>
        <translation>典型应用：得知变化</translation>
    </message>
    <message>
        <source>resource request</source>
        <translation>请求资源</translation>
    </message>
    <message>
        <source>resource decision</source>
        <translation>资源作出判断</translation>
    </message>
    <message>
        <source>asynchronous reply queued</source>
        <translation>异步应答入队</translation>
    </message>
    <message>
        <source>reply callback begins</source>
        <translation>应答回调开始</translation>
    </message>
    <message>
        <source>reply callback ends</source>
        <translation>应答回调结束</translation>
    </message>
    <message>
        <source>instance provided</source>
        <translation>实例上线</translation>
    </message>
    <message>
        <source>instance gone</source>
        <translation>实例消失</translation>
    </message>
    <message>
        <source>lookup</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>lookup answered</source>
        <translation>查找得到应答</translation>
    </message>
    <message>
        <source>result checked</source>
        <translation>答案评判</translation>
    </message>
    <message>
        <source>instance called</source>
        <translation>调用实例</translation>
    </message>
    <message>
        <source>lookup done</source>
        <translation>查找结束</translation>
    </message>
    <message>
        <source>recovery required</source>
        <translation>要求恢复</translation>
    </message>
    <message>
        <source>disk wiped</source>
        <translation>磁盘被清空</translation>
    </message>
    <message>
        <source>disk backed up</source>
        <translation>磁盘已备份</translation>
    </message>
    <message>
        <source>disk restored</source>
        <translation>磁盘已恢复</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>disk space freed</source>
        <translation>磁盘又有空间</translation>
    </message>
    <message>
        <source>zoo.cfg changed</source>
        <translation>zoo.cfg 已修改</translation>
    </message>
    <message>
        <source>client cut off</source>
        <translation>客户端网络分区</translation>
    </message>
    <message>
        <source>question</source>
        <translation>提问</translation>
    </message>
    <message>
        <source>ACK counted</source>
        <translation>统计确认</translation>
    </message>
    <message>
        <source>client thawed</source>
        <translation>客户端已解冻</translation>
    </message>
    <message>
        <source>client placed</source>
        <translation>客户端的位置</translation>
    </message>
    <message>
        <source>client session expired</source>
        <translation>客户端会话过期</translation>
    </message>
    <message>
        <source>waiting in line</source>
        <translation>排队等待</translation>
    </message>
    <message>
        <source>ownership uncertain</source>
        <translation>不确定是否仍持有</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>ownership lost</source>
        <translation>不再持有</translation>
    </message>
    <message>
        <source>lookup failed</source>
        <translation>查找失败</translation>
    </message>
    <message>
        <source>client network restored</source>
        <translation>客户端网络恢复</translation>
    </message>
</context>
<context>
    <name>Explanation</name>
    <message>
        <source>Its disk will finish writing in %1.</source>
        <translation>它的磁盘将在 %1 后写完。</translation>
    </message>
    <message>
        <source>It will accept the election result in %1, unless a better vote arrives.</source>
        <translation>如果没有更好的选票到达，它将在 %1 后接受选举结果。</translation>
    </message>
    <message>
        <source>%1 from %2 will arrive in %3.</source>
        <translation>来自 %2 的 %1 将在 %3 后到达。</translation>
    </message>
    <message>
        <source>Why is %1 frozen?</source>
        <translation>%1 为什么被冻结？</translation>
    </message>
    <message>
        <source>Why is %1 down?</source>
        <translation>%1 为什么没有运行？</translation>
    </message>
    <message>
        <source>It does nothing until it is thawed.</source>
        <translation>解冻之前它什么也不做。</translation>
    </message>
    <message>
        <source>It stays down until it is started.</source>
        <translation>启动之前它一直不运行。</translation>
    </message>
    <message>
        <source>Why is %1 not committed yet?</source>
        <translation>%1 为什么还没有提交？</translation>
    </message>
    <message>
        <source>Why is %1 %2?</source>
        <translation>%1 为什么处于 %2？</translation>
    </message>
    <message>
        <source>Why did this happen?</source>
        <translation>为什么会这样？</translation>
    </message>
    <message>
        <source>What does this mean?</source>
        <translation>这是什么意思？</translation>
    </message>
    <message>
        <source>Why is that the answer?</source>
        <translation>为什么是这个答案？</translation>
    </message>
</context>
<context>
    <name>Export</name>
    <message>
        <source>A storyboard can have at most %1 frames, but this one would have %2.</source>
        <translation>分镜图最多 %1 个画面，而这一张有 %2 个。</translation>
    </message>
    <message>
        <source>This PNG would have more than 120 million pixels. Choose SVG or PDF, or use fewer frames.</source>
        <translation>这张 PNG 会超过 1.2 亿像素。请选 SVG 或 PDF，或减少画面。</translation>
    </message>
    <message>
        <source>Could not create the GIF.</source>
        <translation>无法生成 GIF。</translation>
    </message>
    <message>
        <source>WebM export requires ffmpeg, which is not installed. GIF export works without it.</source>
        <translation>生成 WebM 视频需要 ffmpeg，但它没有安装。GIF 不需要其他程序。</translation>
    </message>
    <message>
        <source>There is not enough space in the temporary folder for the video frames.</source>
        <translation>临时文件夹里放不下视频的画面。</translation>
    </message>
    <message>
        <source>ffmpeg could not create the video: %1</source>
        <translation>ffmpeg 无法生成视频：%1</translation>
    </message>
    <message>
        <source>Misconception: %1</source>
        <translation>误区：%1</translation>
    </message>
    <message>
        <source>Votes: %1</source>
        <translation>%1 票</translation>
    </message>
    <message>
        <source>Previous caption (Page Up)</source>
        <translation>上一段讲解（Page Up）</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Back (left arrow)</source>
        <translation>后退（左方向键）</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Next (right arrow)</source>
        <translation>继续（右方向键）</translation>
    </message>
    <message>
        <source>Next caption (Page Down)</source>
        <translation>下一段讲解（Page Down）</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>This is correct.</source>
        <translation>这是正确答案。</translation>
    </message>
    <message>
        <source>This is incorrect.</source>
        <translation>这个答案不对。</translation>
    </message>
    <message>
        <source>your choice</source>
        <translation>你的选择</translation>
    </message>
    <message>
        <source>Class votes: %1 of %2</source>
        <translation>课堂上：%1/%2 票</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>The question was: %1</source>
        <translation>刚才的问题：%1</translation>
    </message>
    <message>
        <source>Image description</source>
        <translation>画面的文字说明</translation>
    </message>
    <message>
        <source>See it in a run</source>
        <translation>在运行中查看</translation>
    </message>
    <message>
        <source>Each lesson asks you to predict what a ZooKeeper ensemble will do, and then shows you step by step.</source>
        <translation>每一课先问你 ZooKeeper 集群会怎么做，再一步步演示。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>FAQ</source>
        <translation>常见问题</translation>
    </message>
    <message>
        <source>ZooKeeper in slow motion</source>
        <translation>慢镜头看 ZooKeeper</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a point in the run. Use start, end, here, text3, mark2, step839, 4.2s, or a share code.</source>
        <translation>“%1”不是一个时间点。请写 start、end、here、text3、mark2、step839、4.2s，或分享码。</translation>
    </message>
    <message>
        <source>This run has no &apos;%1&apos;. Captions: %2. Bookmarks: %3. Steps: %4. The run ends at %5.</source>
        <translation>这次运行里没有“%1”。讲解：%2 段。书签：%3 个。步数：%4。运行在 %5 结束。</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>全部课程</translation>
    </message>
    <message>
        <source>Light or dark theme</source>
        <translation>浅色或深色</translation>
    </message>
    <message>
        <source>A lecture with %1 lessons</source>
        <translation>本次授课：共 %1 课</translation>
    </message>
    <message>
        <source>Earlier class: %1</source>
        <translation>之前的班级：%1</translation>
    </message>
    <message>
        <source>Correct: you chose “%1”.</source>
        <translation>答对了：你选的是“%1”。</translation>
    </message>
    <message>
        <source>Incorrect: you chose “%1”.</source>
        <translation>答错了：你选的是“%1”。</translation>
    </message>
    <message>
        <source>Test yourself</source>
        <translation>自测一下</translation>
    </message>
    <message>
        <source>… Key moments omitted here: %1.</source>
        <translation>…… 此处省略了 %1 个关键时刻。</translation>
    </message>
    <message>
        <source>… Key moments omitted here: %1. Errors among them: %2.</source>
        <translation>…… 此处省略了 %1 个关键时刻，其中有 %2 个错误。</translation>
    </message>
    <message>
        <source>%1 read %2 from %3: “%4”.</source>
        <translation>%1 在 %3 上读到 %2：“%4”。</translation>
    </message>
    <message>
        <source>%1 asked %3 for the children of %2 and got an empty list.</source>
        <translation>%1 在 %3 上列出了 %2：没有子节点。</translation>
    </message>
    <message>
        <source>%1 asked %3 for the children of %2 and got this list: %4.</source>
        <translation>%1 在 %3 上列出了 %2：%4。</translation>
    </message>
    <message>
        <source>%1 (%2 times)</source>
        <translation>%1（%2 次）</translation>
    </message>
    <message>
        <source>“%1” has more than %2 captions and bookmarks. The rest are omitted.</source>
        <translation>“%1”的讲解和书签超过 %2 个：其余的已省略。</translation>
    </message>
    <message>
        <source>Events before this image (%1)</source>
        <translation>这幅图之前（%1）</translation>
    </message>
    <message>
        <source>%1 got the reply to %5: [%4].</source>
        <translation>%1 收到 %5 的应答：[%4]。</translation>
    </message>
    <message>
        <source>%1 got the reply to %5: %4.</source>
        <translation>%1 收到 %5 的应答：%4。</translation>
    </message>
    <message>
        <source>… This run is very long, so only commands and server events are listed up to this point.</source>
        <translation>…… 这次运行很长：到此为止只讲述命令和各服务器的状况。</translation>
    </message>
    <message>
        <source>%3 told %1 that %2 exists.</source>
        <translation>%1 在 %3 上查到 %2 存在。</translation>
    </message>
    <message>
        <source>session opened or closed</source>
        <translation>一个会话开始或结束</translation>
    </message>
    <message>
        <source>%1 stopped waiting for the lock on %2.</source>
        <translation>%1 不再等待锁 %2。</translation>
    </message>
    <message>
        <source>%1 committed write %2: %3.</source>
        <translation>%1 提交了写入 %2：%3。</translation>
    </message>
    <message>
        <source>%1 proposed write %2: %3.</source>
        <translation>%1 发出了提议 %2：%3。</translation>
    </message>
    <message>
        <source>%1 saw a change at %2: “%4”.</source>
        <translation>%1 从 %2 得知：“%4”。</translation>
    </message>
    <message>
        <source>right answer</source>
        <translation>正确答案</translation>
    </message>
</context>
<context>
    <name>Faq</name>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Writes and zxids</source>
        <translation>写入与 zxid</translation>
    </message>
    <message>
        <source>Crashes and recovery</source>
        <translation>崩溃与恢复</translation>
    </message>
    <message>
        <source>Reads and consistency</source>
        <translation>读取与一致性</translation>
    </message>
    <message>
        <source>Sessions and ephemeral znodes</source>
        <translation>会话与临时节点</translation>
    </message>
    <message>
        <source>Watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Locks and recipes</source>
        <translation>锁与典型应用</translation>
    </message>
    <message>
        <source>Running an ensemble</source>
        <translation>部署与运维</translation>
    </message>
    <message>
        <source>CAP and service discovery</source>
        <translation>CAP 与服务发现</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>half true</source>
        <translation>只对一半</translation>
    </message>
    <message>
        <source>often missed</source>
        <translation>有时答错</translation>
    </message>
    <message>
        <source>The usual answer is wrong</source>
        <translation>常见的回答是错的</translation>
    </message>
    <message>
        <source>The usual answer is half true</source>
        <translation>常见的回答只对一半</translation>
    </message>
    <message>
        <source>Some people get this wrong</source>
        <translation>有些人会答错</translation>
    </message>
    <message>
        <source>Which server becomes the leader?</source>
        <translation>选举时，哪台服务器会当选 leader？</translation>
    </message>
    <message>
        <source>Of the servers that take part, the one with the highest epoch wins. Ties go to the newest zxid, then to the largest id. The election ends as soon as a quorum agrees.</source>
        <translation>在参加投票的服务器中，先比 epoch，再比 zxid，最后比 myid，最大的那台得到过半同意后当选。</translation>
    </message>
    <message>
        <source>“The largest zxid wins, then the largest id.” That leaves out the epoch, which is compared first.</source>
        <translation>“zxid 最大的获胜，相同再比 id。”这漏掉了最先比较的 epoch。</translation>
    </message>
    <message>
        <source>How long is ZooKeeper unavailable when its leader fails?</source>
        <translation>leader 出故障后，ZooKeeper 要多久才能恢复服务？</translation>
    </message>
    <message>
        <source>The election takes a fraction of a second. But if the leader is frozen or cut off, its followers first wait for the syncLimit timeout (10 seconds here). A large tree also takes time to synchronize.</source>
        <translation>选举本身不到 1 秒。如果 leader 被冻结或被隔开，follower 要先等 syncLimit 个 tick，这里是 10 秒。数据树很大时，同步还要再花些时间。</translation>
    </message>
    <message>
        <source>Can ZooKeeper end up in split brain, with two leaders at once?</source>
        <translation>ZooKeeper 会不会脑裂，同时出现两个 leader？</translation>
    </message>
    <message>
        <source>For a short time, two servers may both think they are the leader. Only the one with a quorum can commit, so the committed history never splits.</source>
        <translation>短时间内可能有两台服务器都以为自己是 leader。但只有得到过半支持的那台能提交，所以已提交的数据不会分裂。</translation>
    </message>
    <message>
        <source>“The majority rule allows only one leader.” It allows only one leader that can commit. The old one may still serve reads.</source>
        <translation>“过半机制保证只有一个 leader。”它保证的是只有一个能提交。旧 leader 仍可能应答读请求。</translation>
    </message>
    <message>
        <source>If five servers start one after another, which one becomes the leader?</source>
        <translation>五台服务器依次启动，谁当 leader？</translation>
    </message>
    <message>
        <source>The third one, if all disks are empty and the servers start in id order. It completes the quorum and has the largest id so far. The last two find an existing leader and follow it.</source>
        <translation>如果磁盘都是空的，并按 id 顺序启动，那就是第三台：它凑够了过半，而且此时 id 最大。后两台发现已有 leader，就直接跟随。</translation>
    </message>
    <message>
        <source>Is the epoch in a vote the same as the logical clock?</source>
        <translation>选票里的 epoch 就是逻辑时钟吗？</translation>
    </message>
    <message>
        <source>No, a vote contains both. The logical clock counts voting rounds and is lost when the process exits. The epoch increases with each new leader and is stored on disk.</source>
        <translation>不是，选票里两个都有。逻辑时钟记的是投票的轮次，进程结束就忘了。epoch 记的是第几任 leader，保存在磁盘上。</translation>
    </message>
    <message>
        <source>If the old leader comes back, does it become the leader again?</source>
        <translation>旧 leader 恢复后，会重新当 leader 吗？</translation>
    </message>
    <message>
        <source>How many servers must have a write before it succeeds?</source>
        <translation>一次写入要写到多少台服务器上才算成功？</translation>
    </message>
    <message>
        <source>More than half of all voters must have it on disk. The leader is a voter too, so with five servers, the leader and two followers are enough.</source>
        <translation>超过全部投票服务器的一半，而且要写到磁盘上。leader 也是其中一台，所以五台里有 leader 和两台 follower 就够了。</translation>
    </message>
    <message>
        <source>“More than half of the followers.” The leader counts too, just like any other voter.</source>
        <translation>“超过一半的 follower。”leader 自己的磁盘同样算数。</translation>
    </message>
    <message>
        <source>Can a client write to a follower, or does it have to find the leader?</source>
        <translation>写请求可以发给 follower 吗，还是必须找到 leader？</translation>
    </message>
    <message>
        <source>A client can write to any server. A follower forwards the write to the leader and replies after applying the committed write.</source>
        <translation>可以发给任何一台服务器。follower 把写请求转发给 leader，等自己应用了这次提交再应答。</translation>
    </message>
    <message>
        <source>What happens to the zxid when a new leader takes over?</source>
        <translation>换了新 leader，zxid 会怎么变？</translation>
    </message>
    <message>
        <source>The epoch increases and the counter starts over, so 1.5 is followed by 2.1.</source>
        <translation>epoch 变大，计数器从头开始，所以 1.5 之后是 2.1。</translation>
    </message>
    <message>
        <source>“The epoch goes up by one, and the counter resets to 0.” An epoch may be skipped, and no write ever has a counter of 0.</source>
        <translation>“epoch 加一，计数器归零。”epoch 可能跳号，而且没有任何写入的计数器是 0。</translation>
    </message>
    <message>
        <source>If two clients update the same znode at once, whose change wins?</source>
        <translation>两个客户端同时修改同一个 znode，最后算谁的？</translation>
    </message>
    <message>
        <source>How does ZooKeeper keep all writes in order?</source>
        <translation>ZooKeeper 怎么保证写入的顺序？</translation>
    </message>
    <message>
        <source>The leader numbers them with zxids, and every server applies them in that order, each at its own pace.</source>
        <translation>leader 用 zxid 给它们编号，每台服务器都按这个顺序应用，只是各有快慢。</translation>
    </message>
    <message>
        <source>“All clients see the same data at all times.” They see the same writes in the same order, but not at the same time.</source>
        <translation>“任何时刻所有客户端看到的都一样。”顺序一样，时刻却不一定相同。</translation>
    </message>
    <message>
        <source>Is ZAB a two-phase commit?</source>
        <translation>ZAB 就是两阶段提交吗？</translation>
    </message>
    <message>
        <source>It has two phases, PROPOSAL and COMMIT, but it waits only for a quorum. No follower can vote against a write, and there is no abort.</source>
        <translation>它也有 PROPOSAL 和 COMMIT 两个阶段，但只等过半服务器。follower 不能投反对票，也没有回滚。</translation>
    </message>
    <message>
        <source>Are sequential znodes numbered without gaps?</source>
        <translation>顺序节点的编号是连续的吗？</translation>
    </message>
    <message>
        <source>Don&apos;t count on it. The counter goes up for every child created under that parent, sequential or not, and a deleted child leaves a gap.</source>
        <translation>不能指望。编号记的是这个父节点下创建过的所有子节点，不管是不是顺序节点；删掉一个就留下一个空缺。</translation>
    </message>
    <message>
        <source>No. A quorum has the write on disk, and an election also needs a quorum. So at least one server in the election has the write, and a server that lacks it can&apos;t win.</source>
        <translation>不会。过半服务器已把它写入磁盘，而选举也需要过半。所以至少有一台投票的服务器有这次写入，没有它的服务器不可能当选。</translation>
    </message>
    <message>
        <source>If the leader crashes in the middle of a write, is the write lost?</source>
        <translation>写到一半 leader 崩溃了，这次写入还算数吗？</translation>
    </message>
    <message>
        <source>It depends on the next leader&apos;s log. If the write is there, it gets committed after all. Otherwise, it is discarded.</source>
        <translation>这取决于下一任 leader 的日志：日志里有这次写入，它最终就会被提交；没有，就被丢弃。</translation>
    </message>
    <message>
        <source>“Anything uncommitted is discarded.” A new leader commits its entire log, including writes that the old leader had only proposed.</source>
        <translation>“没提交的都会被丢弃。”新 leader 会提交自己的全部日志，包括旧 leader 只是提议过的写入。</translation>
    </message>
    <message>
        <source>How does a server catch up after it has been down?</source>
        <translation>服务器停机后重新加入，怎么补上缺的数据？</translation>
    </message>
    <message>
        <source>Does a read always return the latest data?</source>
        <translation>读到的一定是最新的数据吗？</translation>
    </message>
    <message>
        <source>“Yes, all servers show the same data.” A write can succeed before every server has applied it.</source>
        <translation>“是的，所有服务器的数据都一样。”写入成功时，并非所有服务器都已应用它。</translation>
    </message>
    <message>
        <source>Do I always get the latest value if I call sync before reading?</source>
        <translation>先 sync 再读，就一定能读到最新值吗？</translation>
    </message>
    <message>
        <source>Almost always. But sync doesn&apos;t consult a quorum, so a leader that has been replaced and doesn&apos;t know it yet returns stale data.</source>
        <translation>几乎总是。但 sync 不询问过半服务器：已被取代却还不知情的 leader 会用旧数据应答。</translation>
    </message>
    <message>
        <source>“sync makes a read strongly consistent.” Only as long as your server&apos;s leader is still the real leader.</source>
        <translation>“sync 能让读变成强一致。”前提是你所连服务器的 leader 仍是真正的 leader。</translation>
    </message>
    <message>
        <source>Can a client see older data after switching to another server?</source>
        <translation>客户端换到另一台服务器，会不会读到更旧的数据？</translation>
    </message>
    <message>
        <source>Not within the same session. If a server hasn&apos;t caught up to what the client has seen, it refuses the connection, and the client tries the next server.</source>
        <translation>在同一个会话里不会。服务器已应用的比客户端见过的少，就会拒绝它，客户端再去试下一台。</translation>
    </message>
    <message>
        <source>Does an ephemeral znode vanish as soon as its client is gone?</source>
        <translation>客户端一下线，它的临时节点会马上消失吗？</translation>
    </message>
    <message>
        <source>Only if the client closes its session. Otherwise, the znode stays for the full session timeout, plus up to one tick.</source>
        <translation>只有客户端主动关闭会话才会。否则它要留到会话超时，最多还要再晚一个 tick。</translation>
    </message>
    <message>
        <source>“Yes, it is deleted when the connection closes.” It is deleted when the session ends, and a session outlives its connection.</source>
        <translation>“会，连接一断就消失。”它是随会话消失的，而连接断了会话还在。</translation>
    </message>
    <message>
        <source>Does a client lose its session when its server crashes?</source>
        <translation>客户端所连的服务器崩溃了，会话会丢吗？</translation>
    </message>
    <message>
        <source>No, every server knows about the session. If the client reaches another server in time, it keeps its session and its ephemeral znodes.</source>
        <translation>不会，所有服务器都知道这个会话。只要客户端及时连上另一台，会话和临时节点都还在。</translation>
    </message>
    <message>
        <source>When does a client learn that its session has expired?</source>
        <translation>会话过期了，客户端什么时候才知道？</translation>
    </message>
    <message>
        <source>With the ZooKeeper 3.8 client, not until it reaches a server again. Until then, all it knows is that it is disconnected. Curator uses its own timer to give up on a session.</source>
        <translation>用 ZooKeeper 3.8 的客户端，要等重新连上服务器才知道。在此之前，它最多知道自己断线了。Curator 会按自己的时钟放弃会话。</translation>
    </message>
    <message>
        <source>“It is notified when the session expires.” At that point, no server can reach the client. That is why the session expired in the first place.</source>
        <translation>“会话一过期，它就会收到通知。”那一刻没有服务器联系得上它，会话正是因此才过期的。</translation>
    </message>
    <message>
        <source>I got a ConnectionLoss. Did my write go through?</source>
        <translation>遇到 ConnectionLoss，刚才的写入到底执行了没有？</translation>
    </message>
    <message>
        <source>Maybe. The error only means that no reply arrived. Sync and read before you write again.</source>
        <translation>可能执行了。这个错误只说明没有收到应答。再写之前，先 sync 再读一下。</translation>
    </message>
    <message>
        <source>“It failed, so just retry.” The retry may apply the change twice or fail with NODEEXISTS.</source>
        <translation>“失败了，重试就行。”重试可能把同一件事做两遍，或者得到 NODEEXISTS。</translation>
    </message>
    <message>
        <source>My service restarted quickly. Why did its znode vanish a little later?</source>
        <translation>服务很快重启了，临时节点为什么过一会儿还是没了？</translation>
    </message>
    <message>
        <source>It still belonged to the old session and was deleted when that session expired. After a restart, delete the old znode and create your own.</source>
        <translation>它仍然属于旧会话，随旧会话一起消失了。重启之后，应当删除旧的 znode，再创建自己的。</translation>
    </message>
    <message>
        <source>I set the session timeout to one second, so why does my znode last longer?</source>
        <translation>会话超时设成 1 秒，临时节点为什么没那么快消失？</translation>
    </message>
    <message>
        <source>By default, a server grants a timeout of between 2 and 20 ticks, or 4 to 40 seconds with a 2-second tick. The session may then take up to one more tick to expire.</source>
        <translation>默认情况下服务器只给 2 到 20 个 tick：tick 为 2 秒时就是 4 到 40 秒。会话真正结束，最多还要再过一个 tick。</translation>
    </message>
    <message>
        <source>“The client sets the timeout.” The client only proposes a value. The server decides.</source>
        <translation>“以客户端设置的值为准。”客户端只是提出要求，决定权在服务器。</translation>
    </message>
    <message>
        <source>Is a watch permanent, or do I have to set it again each time?</source>
        <translation>监听是永久的吗，还是每次都要重新注册？</translation>
    </message>
    <message>
        <source>A watch set by a read fires once. Since ZooKeeper 3.6, addWatch can set persistent watches.</source>
        <translation>随读操作注册的监听只触发一次。从 ZooKeeper 3.6 起，addWatch 可以注册一直有效的监听。</translation>
    </message>
    <message>
        <source>“Every watch fires only once.” That was true through version 3.5.</source>
        <translation>“所有监听都只触发一次。”到 3.5 为止是这样。</translation>
    </message>
    <message>
        <source>Can I miss a change before I set my watch again?</source>
        <translation>重新注册监听之前发生的变化，会不会漏掉？</translation>
    </message>
    <message>
        <source>“A watch reports every change.” It reports only the first change and is then removed.</source>
        <translation>“监听会报告每一次变化。”它只报告第一次，然后就用掉了。</translation>
    </message>
    <message>
        <source>Do my watches survive a lost connection?</source>
        <translation>断线重连之后，原来的监听还有效吗？</translation>
    </message>
    <message>
        <source>“All missed events are delivered later.” Servers don&apos;t store events. The new server only checks the current state of its tree.</source>
        <translation>“错过的事件之后都会补发。”没有服务器保存事件。新的服务器只查看此刻的数据树。</translation>
    </message>
    <message>
        <source>Does a watch event contain the new data?</source>
        <translation>监听事件里带有新数据吗？</translation>
    </message>
    <message>
        <source>No. It contains a type, a path, and the connection state. The client has to read again, and by then the value may be even newer.</source>
        <translation>没有。事件里只有类型、路径和连接状态。客户端必须再读一次，那时值可能已经又变了。</translation>
    </message>
    <message>
        <source>Why is my watcher called so late?</source>
        <translation>我的 Watcher 为什么这么晚才被回调？</translation>
    </message>
    <message>
        <source>Another callback may still be running. A client has one EventThread, which runs all watchers and callbacks one at a time. Hand off slow work to another thread.</source>
        <translation>可能是另一个回调还没结束。客户端只有一个 EventThread，所有 Watcher 和回调都由它依次调用。耗时的工作要交给别的线程。</translation>
    </message>
    <message>
        <source>Only the next one, as long as each client watches the znode just before its own. If they all watch the holder, they all wake up: that is the herd effect.</source>
        <translation>如果每个客户端只监听排在自己前面的那个 znode，就只唤醒下一个。如果都监听持有者，就会全部被唤醒，这就是羊群效应。</translation>
    </message>
    <message>
        <source>If a lock holder crashes, is the lock released right away?</source>
        <translation>持有锁的客户端崩溃了，锁会马上释放吗？</translation>
    </message>
    <message>
        <source>No. The holder&apos;s znode stays until its session times out, and the other clients have to wait until then.</source>
        <translation>不会。它的 znode 要留到会话超时，其他客户端就得等这么久。</translation>
    </message>
    <message>
        <source>Can two clients hold the same lock at the same time?</source>
        <translation>会不会有两个客户端同时持有同一把锁？</translation>
    </message>
    <message>
        <source>Both can think they do: a holder that was frozen for longer than its timeout doesn&apos;t know it has lost the lock. A resource that checks fencing tokens can reject the old holder&apos;s writes.</source>
        <translation>两个都可能这样认为：持有者冻结太久，会话已超时，却不知道自己已经失去了锁。检查 fencing token 的资源可以拦住它。</translation>
    </message>
    <message>
        <source>“No, never.” On the servers, there is only one holder. But two clients can both believe they hold the lock and act on it.</source>
        <translation>“绝不可能。”对 znode 来说是这样，但客户端怎么想、怎么做是另一回事。</translation>
    </message>
    <message>
        <source>If a client is elected master and then loses its connection, is it still the master?</source>
        <translation>选出来的 master 和 ZooKeeper 断开了，它还算 master 吗？</translation>
    </message>
    <message>
        <source>It can&apos;t know, so it must stop acting as the master immediately. If its session is still alive when it reconnects, it can continue.</source>
        <translation>它无法知道，所以必须立刻停下。重新连上时如果会话还在，就可以继续。</translation>
    </message>
    <message>
        <source>How many server failures can an ensemble tolerate?</source>
        <translation>集群最多可以坏几台服务器？</translation>
    </message>
    <message>
        <source>Fewer than half of all voters: one of three, one of four, or two of five. If more fail, the remaining servers won&apos;t even serve reads, unless read-only mode is on.</source>
        <translation>少于投票服务器的一半：三台坏一台，四台坏一台，五台坏两台。再多，剩下的就不再提供服务，连读也不行，除非开启了只读模式。</translation>
    </message>
    <message>
        <source>Why should the number of servers be odd?</source>
        <translation>为什么服务器最好是奇数台？</translation>
    </message>
    <message>
        <source>Four servers tolerate one failure, the same as three, and every write waits for one more disk. The fourth server is wasted, but it doesn&apos;t put data at risk.</source>
        <translation>四台和三台一样只能坏一台，而每次写入还要多等一块磁盘。第四台是浪费，但不会危及数据。</translation>
    </message>
    <message>
        <source>“An even number leads to a tie or a split brain.” Half is not a quorum, so in an even split, neither side commits.</source>
        <translation>“偶数台会导致平票或脑裂。”一半不算过半：对半分开时，哪一边都不能提交。</translation>
    </message>
    <message>
        <source>How should I spread servers across two data centers?</source>
        <translation>只有两个机房，ZooKeeper 应该怎么部署？</translation>
    </message>
    <message>
        <source>However you split them, one data center has at least half of the votes, and losing it stops everything. Add a third site so that each has fewer than half.</source>
        <translation>不管怎么放，总有一个机房占了至少一半的票，它一出故障，整个集群就停了。要用上第三个地点，让每一处都少于一半。</translation>
    </message>
    <message>
        <source>“Put a majority in each one.” Two majorities always share a server, and that server can&apos;t be in two places.</source>
        <translation>“每个机房都放过半的服务器。”两批过半必有一台重合，而它只能在一个地方。</translation>
    </message>
    <message>
        <source>Do more servers make ZooKeeper faster?</source>
        <translation>多加几台服务器，ZooKeeper 会更快吗？</translation>
    </message>
    <message>
        <source>The ensemble can serve more reads, because each server handles its own clients. Writes don&apos;t get faster: the leader sends more packets and waits for more disks.</source>
        <translation>能承担更多的读，因为每台服务器各自应答自己的客户端。写不会更快：leader 要发得更多，还要等更多的磁盘。</translation>
    </message>
    <message>
        <source>Can an observer stand in for a server that has failed?</source>
        <translation>有服务器坏了，observer 能顶上吗？</translation>
    </message>
    <message>
        <source>No, an observer never votes. Its purpose is to serve clients without slowing down writes.</source>
        <translation>不能，它从不投票。它能应答客户端，而写入不用等它，这才是它的用处。</translation>
    </message>
    <message>
        <source>“Observers make the ensemble more fault tolerant.” Only voters count toward a quorum.</source>
        <translation>“observer 能提高集群的容错能力。”算过半时只数投票服务器。</translation>
    </message>
    <message>
        <source>Does one slow disk slow down all writes?</source>
        <translation>一块慢磁盘会拖慢所有写入吗？</translation>
    </message>
    <message>
        <source>Not if the servers with fast disks can form a quorum. Writes slow down only when the quorum has to include a slow disk.</source>
        <translation>只要过半的磁盘是快的，就不会。只有凑够过半非得用上慢磁盘时，每次写入才都要等。</translation>
    </message>
    <message>
        <source>“Yes, so raise the timeouts.” The leader commits with the fastest quorum and doesn&apos;t wait for the rest.</source>
        <translation>“会，所以要调大超时。”leader 等到最快的过半服务器就提交，不等其余的。</translation>
    </message>
    <message>
        <source>Is ZooKeeper CP or AP?</source>
        <translation>ZooKeeper 是 CP 还是 AP？</translation>
    </message>
    <message>
        <source>CP: without a quorum, it stops serving clients. But only writes are strongly consistent. A read may be stale.</source>
        <translation>CP：未过半时它拒绝服务。但只有写是强一致的，读到的可能是旧数据。</translation>
    </message>
    <message>
        <source>“CP, so everyone always reads the same data.” A read goes to just one server, which may be behind.</source>
        <translation>“是 CP，所以大家读到的总是一样。”读只问一台服务器，而它可能落后。</translation>
    </message>
    <message>
        <source>Why do many people prefer Eureka to ZooKeeper for service discovery?</source>
        <translation>做服务发现，为什么很多人选 Eureka 而不选 ZooKeeper？</translation>
    </message>
    <message>
        <source>A Eureka server replies even when it is cut off. If an address on its list is stale, the caller just tries the next one. Without a quorum, ZooKeeper returns no addresses at all.</source>
        <translation>Eureka 即使被隔开也照样应答。列表旧了，调用方就试下一个地址。而 ZooKeeper 未过半时，一个地址也给不出。</translation>
    </message>
    <message>
        <source>“Because each election stops ZooKeeper for minutes.” Elections are short. Long outages happen on the minority side of a partition.</source>
        <translation>“因为每次选举都让 ZooKeeper 停几分钟。”选举很短。真正持久的是网络分区，受影响的是少数的一方。</translation>
    </message>
    <message>
        <source>If ZooKeeper is completely down, can services still call each other?</source>
        <translation>ZooKeeper 全部停机了，服务之间还能互相调用吗？</translation>
    </message>
    <message>
        <source>Yes, if the callers have cached the last list. But they can&apos;t discover new services, and crashed services stay on the list.</source>
        <translation>能，只要调用方缓存了最后一份列表。但新的服务发现不了，已崩溃的服务也还留在列表里。</translation>
    </message>
    <message>
        <source>“An election takes 30 to 120 seconds.” It usually takes under a second. An election lasts 30 seconds or more only when servers have to retry, such as after a long partition.</source>
        <translation>“一次选举需要 30 到 120 秒。”通常不到 1 秒。只有反复重试时（如长时间分区之后）才会这么久。</translation>
    </message>
    <message>
        <source>Not automatically. If there is already a leader, the old one becomes a follower. Until it catches up, it loses any election to a server that has followed a newer leader.</source>
        <translation>不会因为当过 leader 就再当。如果已有 leader，它就跟随。在追上之前，它在选举中会输给任何跟随过更新 leader 的服务器。</translation>
    </message>
    <message>
        <source>If they don&apos;t specify a version, the last write wins. If both send the version they read, the first write wins, and the second fails with BADVERSION.</source>
        <translation>不带版本时，算后到的。如果都带上各自读到的版本，就算先到的，另一个得到 BADVERSION。</translation>
    </message>
    <message>
        <source>If the leader crashes, can a successful write be lost?</source>
        <translation>leader 崩溃了，已经写成功的数据会丢吗？</translation>
    </message>
    <message>
        <source>The leader sends the missing writes (DIFF), or the whole tree if there are too many (SNAP). Any writes that the leader doesn&apos;t have are removed, either by truncating the log (TRUNC) or by replacing the tree.</source>
        <translation>leader 把缺的部分发给它（DIFF），缺得太多就发送整棵数据树（SNAP）。leader 没有的内容会被截掉（TRUNC），或随整棵数据树一起被替换。</translation>
    </message>
    <message>
        <source>No. Each server replies from its own tree, which may be behind. You are only guaranteed to see what you have already written or read in the same session.</source>
        <translation>不一定。每台服务器都用自己的数据树应答，而它可能落后。能确定的只有自己在同一个会话里写入或看到过的内容。</translation>
    </message>
    <message>
        <source>Yes, a change in that gap triggers no notification. So read again when you set the new watch: you may miss intermediate changes, but never the latest state.</source>
        <translation>会，这样的变化不会产生通知。所以要带着新的监听再读一次：中间的步骤可能漏掉，最终的状态不会。</translation>
    </message>
    <message>
        <source>Yes, within the same session. The Java client sets them again, and a one-time watch fires if its znode has changed. But an exists watch misses a znode that was created and deleted while the client was disconnected.</source>
        <translation>在同一个会话里仍然有效：Java 客户端会重新注册，读操作设置的监听在 znode 变化过时会被触发。但断线期间创建又删除的 znode，exists 监听不会察觉。</translation>
    </message>
    <message>
        <source>When a lock is released, do all waiting clients wake up?</source>
        <translation>锁释放时，所有等待的客户端都会被唤醒吗？</translation>
    </message>
    <message>
        <source>“Yes, that is its advantage over a Redis lock.” Both wait for a timeout. The difference is that the ZooKeeper client keeps the session alive for you.</source>
        <translation>“会，这正是它比 Redis 锁好的地方。”两者都要等超时。区别在于 ZooKeeper 客户端会自动为会话续期。</translation>
    </message>
    <message>
        <source>“Adding servers improves performance.” That is true only for reads, and observers give you the same benefit without a larger quorum.</source>
        <translation>“加服务器就能提高性能。”只对读成立，而加 observer 同样能做到，还不用等更多的确认。</translation>
    </message>
    <message>
        <source>Basics</source>
        <translation>基础知识</translation>
    </message>
    <message>
        <source>What is ZooKeeper, and what is it used for?</source>
        <translation>ZooKeeper 是什么，有哪些应用场景？</translation>
    </message>
    <message>
        <source>It is a coordination service: a small, replicated tree of data that clients can watch. Applications use it for configuration, service discovery, locks, and leader election. This run shows the first two.</source>
        <translation>它是一个分布式协调服务：在多台服务器上保存同一棵小型数据树，客户端可以监听其中的变化。常用于配置管理、服务发现、分布式锁和选主。运行演示的是前两种。</translation>
    </message>
    <message>
        <source>What is ZooKeeper&apos;s data model?</source>
        <translation>ZooKeeper 的数据模型是什么样的？</translation>
    </message>
    <message>
        <source>The data is a tree of znodes, named by paths as in a file system. A znode can have both data and children. It also has an ACL and a Stat structure, which holds its versions, zxids, and timestamps.</source>
        <translation>一棵由 znode 组成的树，像文件系统一样用路径命名。znode 可以同时有数据和子节点，另外还带有 ACL，以及记录版本号、zxid 和时间戳的 Stat。</translation>
    </message>
    <message>
        <source>What types of znodes are there?</source>
        <translation>znode 有哪几种类型？</translation>
    </message>
    <message>
        <source>A persistent znode stays until it is deleted; an ephemeral one is deleted when its session ends. Either can be sequential, which adds a number to its name. Version 3.5 added container and TTL znodes, which are cleaned up automatically.</source>
        <translation>持久节点一直保留到被删除为止，临时节点随会话结束而删除。两者都可以是顺序节点，即名字后面带编号。3.5 版又增加了容器节点和 TTL 节点，由 ZooKeeper 自动清理。</translation>
    </message>
    <message>
        <source>Can an ephemeral znode have children?</source>
        <translation>临时节点可以有子节点吗？</translation>
    </message>
    <message>
        <source>No, the request fails with NOCHILDRENFOREPHEMERALS. Use a persistent or container znode as the parent instead.</source>
        <translation>不可以，创建会失败并返回 NOCHILDRENFOREPHEMERALS。应该把临时节点放在持久节点或容器节点下面。</translation>
    </message>
    <message>
        <source>How much data can a znode hold?</source>
        <translation>一个 znode 最多能存多少数据？</translation>
    </message>
    <message>
        <source>Just under 1 MB by default (jute.maxbuffer). Keep your data much smaller than that: every server holds the whole tree in memory, and a large write delays the ones behind it.</source>
        <translation>默认略小于 1 MB（jute.maxbuffer）。实际使用时应远小于这个值：每台服务器都把整棵树放在内存里，大的写入还会拖慢排在后面的写入。</translation>
    </message>
    <message>
        <source>What roles and states can a server have?</source>
        <translation>服务器有哪些角色和状态？</translation>
    </message>
    <message>
        <source>The leader orders all writes, followers vote on them, and observers only learn the result. All three serve reads. The matching states are LEADING, FOLLOWING, and OBSERVING. A server that has no leader is LOOKING.</source>
        <translation>leader 为所有写入排序，follower 参与投票，observer 只接收结果。三者都处理读请求。对应的状态是 LEADING、FOLLOWING 和 OBSERVING；还没有 leader 时是 LOOKING。</translation>
    </message>
    <message>
        <source>What is ZAB, and how does it work?</source>
        <translation>什么是 ZAB 协议，它是怎么工作的？</translation>
    </message>
    <message>
        <source>ZAB (ZooKeeper Atomic Broadcast) keeps all servers in sync. During recovery, they elect a leader, agree on a new epoch, and adopt the leader&apos;s history. During broadcast, the leader proposes each write and commits it once a quorum has it.</source>
        <translation>ZAB 是 ZooKeeper 的原子广播协议，用来让各服务器的数据保持一致。崩溃恢复时，先选出 leader，再确定新的 epoch 并同步 leader 的历史。消息广播时，leader 为每次写入发出提议，过半确认后提交。</translation>
    </message>
    <message>
        <source>How does ZAB differ from Raft?</source>
        <translation>ZAB 和 Raft 有什么区别？</translation>
    </message>
    <message>
        <source>Both use one leader, an ordered log, and majorities. A Raft server votes once per term; a ZooKeeper server switches to any better vote. A new ZAB leader first synchronizes a quorum; a Raft leader repairs logs while serving requests. This run shows only ZAB.</source>
        <translation>两者都依靠单个 leader、有序日志和过半机制。Raft 每个任期只投一票，ZooKeeper 收到更好的选票就改票。ZAB 的新 leader 先与过半服务器同步再对外服务，Raft 的 leader 则边服务边修复日志。运行只演示 ZAB。</translation>
    </message>
    <message>
        <source>How does ZAB differ from Paxos?</source>
        <translation>ZAB 和 Paxos 有什么区别？</translation>
    </message>
    <message>
        <source>Paxos agrees on one value. Multi-Paxos does so for each log slot, and a new leader may keep a later proposal but lose an earlier one. ZAB keeps each leader&apos;s proposals in order, because each may depend on the one before. This run shows only ZAB.</source>
        <translation>Paxos 就一个值达成共识。Multi-Paxos 对日志的每个位置分别这样做，换 leader 后可能留下后面的提议而丢掉前面的。ZAB 保证每任 leader 的提议按顺序生效，因为后一个可能依赖前一个。运行只演示 ZAB。</translation>
    </message>
    <message>
        <source>How does access control work?</source>
        <translation>ZooKeeper 的 ACL 权限控制是怎样的？</translation>
    </message>
    <message>
        <source>Each znode has its own ACL, which its children do not inherit. An entry names a scheme (such as world, digest, ip, or sasl), an id, and any of five permissions: create, read, write, delete, and admin.</source>
        <translation>每个 znode 都有自己的 ACL，子节点不会继承。每条 ACL 包含认证方式（如 world、digest、ip、sasl）、身份和权限。权限有五种：创建、读、写、删除和管理。</translation>
    </message>
    <message>
        <source>How does leader election work?</source>
        <translation>leader 选举的过程是怎样的？</translation>
    </message>
    <message>
        <source>Servers hold an election at startup and whenever they lose their leader. Each votes for itself, then switches to any better vote, comparing epoch, then zxid, then id. Once a quorum agrees, the winner synchronizes its followers and takes over.</source>
        <translation>服务器在启动时和失去 leader 时发起选举。每台先投自己，收到更好的选票就改票：依次比较 epoch、zxid 和 myid。过半服务器意见一致后，当选者与 follower 完成同步，成为 leader。</translation>
    </message>
    <message>
        <source>What are the steps of a write?</source>
        <translation>一次写请求的处理流程是怎样的？</translation>
    </message>
    <message>
        <source>The leader gives the write a zxid and sends a PROPOSAL. Each voter logs it to disk and sends an ACK. Once a quorum has acknowledged it, the leader sends a COMMIT. The client&apos;s server applies the write and replies.</source>
        <translation>leader 为写入分配 zxid 并发出 PROPOSAL。每台有投票权的服务器把它写入磁盘日志后返回 ACK。ACK 过半后，leader 发出 COMMIT。客户端所连的服务器应用这次写入，然后应答。</translation>
    </message>
    <message>
        <source>What is a zxid?</source>
        <translation>zxid 是什么？</translation>
    </message>
    <message>
        <source>It is the 64-bit id that the leader gives each transaction. The high 32 bits are the leader&apos;s epoch, and the low 32 bits count its transactions. Comparing two zxids tells you which write came first.</source>
        <translation>它是 leader 分配给每个事务的 64 位编号。高 32 位是这任 leader 的 epoch，低 32 位是事务计数器。比较两个 zxid，就知道哪次写入在前。</translation>
    </message>
    <message>
        <source>Can I change several znodes in one transaction?</source>
        <translation>可以在一个事务里修改多个 znode 吗？</translation>
    </message>
    <message>
        <source>Yes, with multi. Its operations share one zxid, and either all of them take effect or none does.</source>
        <translation>可以，用 multi。其中的所有操作共用一个 zxid，要么全部生效，要么全部不生效。</translation>
    </message>
    <message>
        <source>Does ZooKeeper keep its data in memory or on disk?</source>
        <translation>ZooKeeper 的数据存在内存里还是磁盘上？</translation>
    </message>
    <message>
        <source>Both. Each server serves reads from a tree in memory, logs every write to disk, and takes a snapshot from time to time. After a restart, it loads the latest snapshot and replays the log.</source>
        <translation>两者都有。每台服务器用内存中的树应答读请求，把每次写入记入磁盘上的事务日志，并不时生成快照。重启后先加载最新的快照，再重放日志。</translation>
    </message>
    <message>
        <source>What consistency guarantees does ZooKeeper provide?</source>
        <translation>ZooKeeper 如何保证数据一致性，能保证到什么程度？</translation>
    </message>
    <message>
        <source>Writes are atomic, durable, and linearizable: one leader orders them, and a quorum logs them. A client&apos;s requests run in the order sent, and within a session, its view never goes back in time. A read may still be stale.</source>
        <translation>写入是原子的、持久的、线性一致的：由唯一的 leader 排序，并写入过半服务器的日志。同一会话的请求按发送顺序执行，读到的数据不会倒退。但读到的仍可能是旧数据。</translation>
    </message>
    <message>
        <source>What is a session, and what keeps it alive?</source>
        <translation>什么是会话，它是怎么保持的？</translation>
    </message>
    <message>
        <source>A session identifies a client across the whole ensemble, and it owns the client&apos;s ephemeral znodes. Requests and pings keep it alive. The leader expires it if the client is silent for the full timeout.</source>
        <translation>会话是客户端在整个集群中的身份，客户端的临时节点都属于它。请求和心跳让会话保持有效。如果整个超时时间内都没有消息，leader 就让它过期。</translation>
    </message>
    <message>
        <source>How do watches work?</source>
        <translation>监听（Watcher）机制是怎么工作的？</translation>
    </message>
    <message>
        <source>A client sets a watch with getData, exists, or getChildren, and its server remembers the watch. When the znode or its list of children changes, the server sends one notification, and the client calls its watcher.</source>
        <translation>客户端通过 getData、exists 或 getChildren 注册监听，由它所连的服务器记录下来。节点或其子节点列表变化时，服务器发送一次通知，客户端随即回调 Watcher。</translation>
    </message>
    <message>
        <source>How do I build a distributed lock with ZooKeeper?</source>
        <translation>如何用 ZooKeeper 实现分布式锁？</translation>
    </message>
    <message>
        <source>Each client creates an ephemeral sequential znode under one parent. The client with the lowest sequence number holds the lock, and every other client watches the znode just before its own. To release the lock, a client deletes its znode.</source>
        <translation>每个客户端在同一个父节点下创建临时顺序节点。编号最小的持有锁，其余客户端各自监听排在自己前面的那个节点。删除自己的节点就释放了锁。</translation>
    </message>
    <message>
        <source>How does a ZooKeeper lock differ from a Redis lock?</source>
        <translation>ZooKeeper 分布式锁和 Redis 分布式锁有什么区别？</translation>
    </message>
    <message>
        <source>A ZooKeeper lock lasts as long as its session, survives a failover, and queues waiting clients. A basic Redis lock is faster, but it expires unless renewed and can be lost in a failover. Both need fencing in case a holder pauses. This run shows only ZooKeeper.</source>
        <translation>ZooKeeper 锁随会话存续，故障转移后不会丢，等待者按顺序排队。普通的 Redis 锁更快，但不续期就会过期，故障转移时还可能丢锁。两者都要靠 fencing token 防范停顿过的持有者。运行只演示 ZooKeeper。</translation>
    </message>
    <message>
        <source>What is an observer, and when should I use one?</source>
        <translation>observer 是什么，什么时候该用它？</translation>
    </message>
    <message>
        <source>An observer has all the data and serves clients like a follower, but it doesn&apos;t vote in elections or on writes. Use observers to handle more reads or to serve a distant data center without enlarging the quorum.</source>
        <translation>observer 和 follower 一样拥有全部数据并服务客户端，但既不参与选举，也不为写入投票。想在不增加过半所需票数的前提下承担更多读请求，或服务异地机房，就可以用它。</translation>
    </message>
    <message>
        <source>Can I add or remove servers without stopping the ensemble?</source>
        <translation>集群可以不停机地动态增减服务器吗？</translation>
    </message>
    <message>
        <source>Yes. Since 3.5, reconfig changes the membership at runtime if reconfigEnabled is set. Start the new servers first, so that they have the data. Without reconfig, change one server at a time with rolling restarts.</source>
        <translation>可以。从 3.5 起，打开 reconfigEnabled 就能用 reconfig 在运行时变更集群成员。要先启动新服务器，让它们同步好数据。不用 reconfig 时，每次只增减一台，并滚动重启。</translation>
    </message>
    <message>
        <source>Can ZooKeeper run on a single server?</source>
        <translation>ZooKeeper 可以单机运行吗，有哪几种部署模式？</translation>
    </message>
    <message>
        <source>Yes, in standalone mode, which has no election and no fault tolerance. Production needs an ensemble of at least three machines. Several servers on one machine are useful only for testing.</source>
        <translation>可以。单机模式没有选举，也不能容错。生产环境要用至少三台机器的集群模式。在一台机器上运行多台服务器（伪集群）只适合测试。</translation>
    </message>
    <message>
        <source>How does service discovery work with ZooKeeper?</source>
        <translation>ZooKeeper 是怎么实现服务注册与发现的？</translation>
    </message>
    <message>
        <source>Each instance creates an ephemeral znode with its address under the service&apos;s path. Callers read the children and watch them. When an instance&apos;s session ends, its znode is deleted and the callers are notified.</source>
        <translation>每个实例在服务的路径下创建一个临时节点，写入自己的地址。调用方读取并监听子节点列表。实例的会话结束时，节点被删除，调用方随即收到通知。</translation>
    </message>
</context>
<context>
    <name>File</name>
    <message>
        <source>It is not a regular file</source>
        <translation>它不是普通文件</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>This folder already contains %1. Do you want to replace it?</source>
        <translation>要替换这个文件夹中已有的 %1 吗？</translation>
    </message>
</context>
<context>
    <name>Fonts</name>
    <message>
        <source>No fonts were found, so text cannot be shown. Install the fonts Inter, JetBrains Mono, and DejaVu Sans.</source>
        <translation>未找到任何字体，无法显示文字。请安装 Inter、JetBrains Mono 和 DejaVu Sans 字体。</translation>
    </message>
    <message>
        <source>Some symbols appear as boxes, because no installed font has them. Install the font DejaVu Sans, then start ZabLab again.</source>
        <translation>已安装的字体缺少部分符号，这些符号会显示为方框。请安装 DejaVu Sans 字体，然后重新启动 ZabLab。</translation>
    </message>
</context>
<context>
    <name>Headless</name>
    <message>
        <source>
Screenshots: %1, saved in %2</source>
        <translation>
窗口图片共 %1 张，位于 %2</translation>
    </message>
    <message>
        <source>Cannot write to &apos;%1&apos;: %2.</source>
        <translation>无法写入“%1”：%2。</translation>
    </message>
    <message>
        <source>Cannot create the folder &apos;%1&apos;: %2.</source>
        <translation>无法创建文件夹“%1”：%2。</translation>
    </message>
</context>
<context>
    <name>Hunt</name>
    <message>
        <source>%1 distinct states, %2 per second; %3 visits, depth %4, %5 queued, %6 MB</source>
        <translation>%1 个不同状态，每秒 %2 个；到达 %3 次，深度 %4，待展开 %5 个，%6 MB</translation>
    </message>
    <message>
        <source>With all rules enabled: %1</source>
        <translation>规则全部开启：%1</translation>
    </message>
    <message>
        <source>With %1 disabled: %2</source>
        <translation>关闭 %1：%2</translation>
    </message>
    <message>
        <source>canceled after %1 s. No violation was found.</source>
        <translation>%1 秒后取消：到此为止没有找到。</translation>
    </message>
    <message>
        <source>no violation found in %1 s. Every property held in these runs.</source>
        <translation>%1 秒后，这些运行中没有找到：每条性质都成立。</translation>
    </message>
    <message>
        <source>With %1: %2</source>
        <translation>带有 %1：%2</translation>
    </message>
    <message>
        <source>Violation found. Shortening the run (attempts: %1)… Double-click to open it as is.</source>
        <translation>已找到；正在缩短这次运行：尝试 %1 次…双击即可按现状打开。</translation>
    </message>
    <message>
        <source>no violation found in %1 s, but the search ran out of memory before it finished. Try fewer writes and faults.</source>
        <translation>%1 秒内没有找到，但并未看遍：存放状态的内存已满。可减少写入和故障。</translation>
    </message>
    <message>
        <source>no violation found in %1 s, but the search stopped at its limit of %2 states. Allow fewer writes and faults, or raise the limit.</source>
        <translation>%1 秒内没有找到，但并未看遍：搜索在 %2 个状态后到达上限。可减少写入和故障，或加大上限。</translation>
    </message>
    <message>
        <source>no violation found. The search finished in %1 s, and every property holds in all %2 states that these writes and faults can lead to.</source>
        <translation>%1 秒内看遍全部，没有找到：这些次数的写入和故障共有 %2 个状态，每条性质在其中都成立。</translation>
    </message>
    <message>
        <source>The effect of %1 appears only after a leader change. Model checking takes too long to reach one during a class, but chaos testing takes only seconds.</source>
        <translation>%1 的作用要到 leader 更替时才看得出来，模型检查耗时太长，课堂上等不起。混沌测试几秒钟就能找到。</translation>
    </message>
    <message>
        <source>%1 of %2 runs, %3 per second; virtual time: %4 s, client operations: %5, crashes: %6, leaders elected: %7</source>
        <translation>%1/%2 次运行，每秒 %3 次；虚拟时间 %4 秒，客户端操作 %5 次，崩溃 %6 次，选出 leader %7 次</translation>
    </message>
    <message>
        <source>violation found in %1 s. The attempt to shorten the run was canceled after %2 s.</source>
        <translation>%1 秒内找到；缩短了 %2 秒后取消。</translation>
    </message>
    <message>
        <source>violation found in %1 s. Shortening the run took %2 s.</source>
        <translation>%1 秒内找到，又用 %2 秒缩短。</translation>
    </message>
    <message>
        <source>violation found in %1 s, before the search was canceled.</source>
        <translation>%1 秒内找到，随后取消。</translation>
    </message>
    <message>
        <source>violation found in %1 s.</source>
        <translation>%1 秒内找到。</translation>
    </message>
    <message>
        <source>%1 Double-click to open the run at the violation.</source>
        <translation>%1双击即在性质被违反处打开这次运行。</translation>
    </message>
    <message>
        <source>With %1 disabled and %2 enabled: %3</source>
        <translation>关闭 %1、带有 %2：%3</translation>
    </message>
    <message>
        <source>Chaos test, run</source>
        <translation>混沌测试，运行</translation>
    </message>
    <message>
        <source>%1 servers cannot be split exactly in half. Use 4 servers when you disable quorum-majority.</source>
        <translation>%1 台服务器没有恰好一半的数目：关闭 quorum-majority 时请取 4 台。</translation>
    </message>
    <message>
        <source>Only chaos testing checks whether the ensemble recovers, so use chaos testing to see why %1 is needed.</source>
        <translation>最终能否恢复正常，只有混沌测试才能判断：要看 %1 有什么用，请用混沌测试。</translation>
    </message>
    <message>
        <source>%1 of %2 protocol rules were used. See which ones were not.</source>
        <translation>协议的 %2 条规则中 %1 条起过作用：哪些没有？</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>Your first election, write, and crash</source>
        <translation>第一次选举、一次写入、一次崩溃</translation>
    </message>
    <message>
        <source>Slow disks: which ones does a write wait for?</source>
        <translation>磁盘慢了：写入必须等哪几块？</translation>
    </message>
    <message>
        <source>S1 is cut off. It hasn&apos;t noticed yet and is still replying to clients.</source>
        <translation>S1 被隔开了。它自己还不知道，仍在应答客户端。</translation>
    </message>
    <message>
        <source>C1 has seen the new transaction and now tries to connect to S1, which doesn&apos;t have it. S1 closes the connection without replying.</source>
        <translation>C1 见过新事务，转而连接没有这个事务的 S1。S1 不作应答，直接关闭连接。</translation>
    </message>
    <message>
        <source>After the network heals, S1 catches up and accepts the client.</source>
        <translation>网络恢复后 S1 补齐了事务，也接受了这个客户端。</translation>
    </message>
    <message>
        <source>Counter rollover: a new epoch begins</source>
        <translation>计数器用完：新的 epoch 开始</translation>
    </message>
    <message>
        <source>S1 lost power while writing 1.5, so it skips that partial log entry. S2 finds a bad checksum in the middle of its log and refuses to start. So does S4, whose current epoch is higher than its accepted epoch.</source>
        <translation>断电时 S1 正在写 1.5，所以跳过这条不完整的日志条目。S2 的日志中间有一处校验和不符，拒绝启动。S4 的 currentEpoch 大于 acceptedEpoch，也拒绝启动。</translation>
    </message>
    <message>
        <source>Three of the five servers are still running, and they all have the same data.</source>
        <translation>五台中还有三台在运行，它们的数据完全一致。</translation>
    </message>
    <message>
        <source>With four servers, a quorum is three. After an even split, neither side has three, so there can be no leader.</source>
        <translation>四台服务器要三台才过半。从中间分开，哪边都没有三台：两边都选不出 leader。</translation>
    </message>
    <message>
        <source>Three servers would have survived a 2 | 1 split. The fourth server made things worse.</source>
        <translation>如果是三台，分成 2 | 1 还能继续工作。第四台反而更糟。</translation>
    </message>
    <message>
        <source>While S1 is down, 800 writes are committed. The leader keeps the last 500 in memory.</source>
        <translation>S1 停机期间提交了 800 次写入。leader 的内存只记得最近 500 次。</translation>
    </message>
    <message>
        <source>S3 freezes, as a process does during a long pause. Its followers wait until syncLimit expires and then look for a new leader.</source>
        <translation>S3 冻结，就像进程长时间停顿。它的 follower 等满 syncLimit，然后寻找新的 leader。</translation>
    </message>
    <message>
        <source>Here, a quorum requires a majority of the groups, and a majority of the servers in each of those groups.</source>
        <translation>过半的意思是：在过半的组里，每组都过半。</translation>
    </message>
    <message>
        <source>All of group 3 goes down, along with one server in each of the other groups. Only four of the nine servers are left, but two of the three groups still have a majority.</source>
        <translation>第 3 组整组离开，另外两组各离开一台。九台还剩四台：三组中有两组，每组三台中有两台。</translation>
    </message>
    <message>
        <source>Group 1 loses another server, so only one group still has a majority. Four servers were enough for a quorum, but these three are not.</source>
        <translation>第 1 组再少一台，就只剩一组过半：刚才四台够了，现在这三台不够。</translation>
    </message>
    <message>
        <source>The higher epoch wins over the newer zxid</source>
        <translation>epoch 高的胜过 zxid 新的</translation>
    </message>
    <message>
        <source>S2 has the longest log, which ends at 1.9, but S1 and S3 took part in epoch 2. S2&apos;s extra transactions were never committed.</source>
        <translation>S2 的事务日志最长，到 1.9，但 S1 和 S3 参加过 epoch 2。S2 多出来的从未提交。</translation>
    </message>
    <message>
        <source>S5 starts. It is only in round 1, so the others ignore its vote and reply with their own. S5 jumps to their round and discards the votes it has collected.</source>
        <translation>S5 启动，它的首轮是第 1 轮（逻辑时钟为 1）：别的服务器不计它的票，而是把自己的选票告诉它。S5 跳到它们的轮次，忘掉已收到的选票。</translation>
    </message>
    <message>
        <source>S1 and S2 took part in epoch 1, but S5 has never been part of any epoch. The higher epoch wins, so S5 becomes a follower.</source>
        <translation>S1 和 S2 参加过 epoch 1，S5 没有参加过任何 epoch：epoch 高的胜出，S5 成为 follower。</translation>
    </message>
    <message>
        <source>A lossy network: packets arrive late, but in order</source>
        <translation>糟糕的网络：慢，但次序不乱</translation>
    </message>
    <message>
        <source>One in twenty packets is lost, and delays vary. TCP retransmits the lost packets, so they arrive late but in order.</source>
        <translation>每二十个数据包丢一个，快慢不一。连接（TCP）会重传丢失的数据包：来得晚，但顺序不变。</translation>
    </message>
    <message>
        <source>The newer zxid wins over the larger id</source>
        <translation>zxid 新的胜出，不是 id 最大的</translation>
    </message>
    <message>
        <source>S3 has the largest id, but its log ends at 1.3. The logs on S1 and S2 go up to 1.5.</source>
        <translation>S3 的 id 最大，但它的事务日志到 1.3 为止。S1 和 S2 有 1.5。</translation>
    </message>
    <message>
        <source>S3 becomes a follower of S2 and receives the missing transactions in a DIFF.</source>
        <translation>S3 跟随 S2，用 DIFF 收到自己缺少的事务。</translation>
    </message>
    <message>
        <source>An observer learns what the voters decide</source>
        <translation>observer 得知投票者的决定</translation>
    </message>
    <message>
        <source>S4 has the largest id, but as an observer it can&apos;t vote or be elected. A quorum is two of the three voters.</source>
        <translation>S4 的 id 最大，但它不投票，也不能当选。过半是三台中的两台。</translation>
    </message>
    <message>
        <source>A client of the observer sends a write. The observer forwards it to the leader and is informed when it commits.</source>
        <translation>observer 的客户端发起写入：observer 把请求转发给 leader，并得知提交结果。</translation>
    </message>
    <message>
        <source>With S1 and S2 down, there is no quorum, because the observer doesn&apos;t count.</source>
        <translation>S1 和 S2 都不在了，就不过半，不管 observer 说什么。</translation>
    </message>
    <message>
        <source>TRUNC does not cross epochs: the old leader gets a SNAP</source>
        <translation>TRUNC 不跨 epoch：旧 leader 收到 SNAP</translation>
    </message>
    <message>
        <source>This time, the new leader commits writes before S3 returns.</source>
        <translation>这一次，S3 回来之前新的 leader 已有写入。</translation>
    </message>
    <message>
        <source>S3 loses power before its latest proposal reaches any other server.</source>
        <translation>S3 的下一个提议只有它自己有，这时它断电了。</translation>
    </message>
    <message>
        <source>Nothing from S1 reaches the other servers anymore, not even TCP acknowledgments. Traffic in the other direction soon stalls too, and both sides close the connection.</source>
        <translation>S1 发出的一切都到不了别处，连“数据包已收到”的确认也到不了。于是对方的数据包片刻之后也停了，两边都放弃连接。</translation>
    </message>
    <message>
        <source>A 2 | 3 partition that heals</source>
        <translation>网络分区 2 | 3，然后恢复</translation>
    </message>
    <message>
        <source>S4 and S5 are cut off from the other three. S5 doesn&apos;t notice right away.</source>
        <translation>S4 和 S5 与另外三台隔开。S5 不会马上察觉。</translation>
    </message>
    <message>
        <source>When syncLimit expires, S5 sees that it no longer has a quorum and steps down. The three servers on the other side elect a new leader.</source>
        <translation>syncLimit 过后 S5 不再过半，于是退位。另外三台选出新的 leader。</translation>
    </message>
    <message>
        <source>Writes continue on the majority side.</source>
        <translation>较大的一边继续写入。</translation>
    </message>
    <message>
        <source>The network heals. The two servers that were cut off rejoin as followers and catch up.</source>
        <translation>网络恢复：那两台作为 follower 回来，补齐事务。</translation>
    </message>
    <message>
        <source>S4 and S5 are cut off from the other three. S5 still believes that it is the leader and accepts a write, but only two of the five servers log it.</source>
        <translation>S4 和 S5 与另外三台隔开。S5 还以为自己是 leader，接受了一次写入：它到了五块磁盘中的两块。</translation>
    </message>
    <message>
        <source>Both of those servers lose power. The other three form a majority and elect S3. They have every write that was committed.</source>
        <translation>两台都断电。另外三台已过半，选出 S3；凡是提交过的，它们都有。</translation>
    </message>
    <message>
        <source>S5 is cut off from S1, S2, and S3, so its next proposal reaches only S4. Two servers out of five aren&apos;t enough to commit it.</source>
        <translation>S5 与 S1、S2、S3 隔开。它的下一个提议只到了 S4：五台中的两台，没有提交。</translation>
    </message>
    <message>
        <source>Sequence numbers count every child ever created</source>
        <translation>顺序节点的编号：按创建过的所有子节点计数</translation>
    </message>
    <message>
        <source>The sequence number counts every child ever created under the parent, not just the sequential ones.</source>
        <translation>这个编号不是顺序节点的个数：父节点下每创建一个子节点，它都加一。</translation>
    </message>
    <message>
        <source>The leader closes the session only after it has heard nothing for the full timeout. Closing a session is a transaction, like any other write.</source>
        <translation>leader 要等满整个超时时间都没有消息，才关闭会话，而且像别的修改一样用一个事务来关闭。</translation>
    </message>
    <message>
        <source>While S1 is down, the other two servers commit three writes.</source>
        <translation>S1 停机期间，另外两台提交了三次写入。</translation>
    </message>
    <message>
        <source>From now on, each fsync on S1 takes two seconds.</source>
        <translation>从现在起，S1 的一次 fsync 要两秒。</translation>
    </message>
    <message>
        <source>The leader&apos;s disk is slow: ACKs from two followers are enough</source>
        <translation>leader 的磁盘很慢：两个 follower 的 ACK 就够了</translation>
    </message>
    <message>
        <source>Nine servers split 3 | 3 | 3: a quorum needs five</source>
        <translation>九台服务器分成 3 | 3 | 3：需要五台</translation>
    </message>
    <message>
        <source>The network splits into three groups of three servers. A quorum needs five of the nine, so the whole ensemble stops serving clients.</source>
        <translation>三边各三台：哪边都不到九台的多数，即五台。一切工作停止。</translation>
    </message>
    <message>
        <source>Two of the groups reconnect. Six servers out of nine are enough for a quorum.</source>
        <translation>其中两边又连通了：九台中有六台，足够了。</translation>
    </message>
    <message>
        <source>Reads may be stale; sync gets newer data</source>
        <translation>读到的可能是旧数据；sync 会补上</translation>
    </message>
    <message>
        <source>The link to S1 now has a 300 ms delay.</source>
        <translation>通往 S1 的路变慢了：300 毫秒。</translation>
    </message>
    <message>
        <source>The write is committed, and C1 has its reply. C2 reads from S1, which hasn&apos;t seen the commit yet. C2 gets stale data, which ZooKeeper allows.</source>
        <translation>C1 得到了应答：写入已提交。C2 去问 S1，而 S1 还没听说这次提交：应答是旧的，但也是正确的。</translation>
    </message>
    <message>
        <source>Starting all servers at once: the largest id wins</source>
        <translation>同时启动：id 最大的胜出</translation>
    </message>
    <message>
        <source>Starting servers one by one: the third completes the quorum</source>
        <translation>逐台启动：第三台凑成过半</translation>
    </message>
    <message>
        <source>S1 starts first. It votes for itself, but one vote out of five is not a majority, so it keeps looking for a leader.</source>
        <translation>S1 独自启动。它投给自己，但五台中只有一票，不过半：它继续寻找。</translation>
    </message>
    <message>
        <source>Both logs are empty and S2 has the larger id, so S1 changes its vote to S2. Two votes out of five are still not a majority.</source>
        <translation>S2 的 id 较大，历史同样是空的，于是 S1 改投 S2。五台中有两票：仍不过半。</translation>
    </message>
    <message>
        <source>With S3, three of the five servers are running, which is enough for a quorum. They elect the one with the largest id.</source>
        <translation>S3 是五台中的第三台：现在能过半了，大家一致投给在场 id 最大的那台。</translation>
    </message>
    <message>
        <source>S4 and S5 have larger ids, but they find a leader that already has a quorum, so they become its followers. The largest id doesn&apos;t always win.</source>
        <translation>S4 和 S5 的 id 更大，但它们看到已有过半服务器跟随的 leader，就加入它。id 最大的不一定胜出。</translation>
    </message>
    <message>
        <source>A watch fires once: it says that something changed, but not what</source>
        <translation>监听只通知一次：只说有变化，不说变成了什么</translation>
    </message>
    <message>
        <source>C2 reads /a and sets a watch, which is stored on its server, S2.</source>
        <translation>C2 读取 /a，并在它的服务器 S2 上留下一个监听。</translation>
    </message>
    <message>
        <source>The watch has fired and is gone. C2 won&apos;t be notified of further changes until it reads the znode and sets a new watch.</source>
        <translation>监听已经用完。之后的变化悄无声息，直到 C2 再次读取。</translation>
    </message>
    <message>
        <source>Watches survive a reconnect because the client resends them</source>
        <translation>重连之后监听仍然有效，因为客户端会重新注册</translation>
    </message>
    <message>
        <source>C1 sets watches on /a and /b. They are stored on its server, S1, so they are lost when S1 crashes.</source>
        <translation>C1 在它的服务器 S1 上留下两个监听：/a 和 /b。随后 S1 崩溃，监听也随之消失。</translation>
    </message>
    <message>
        <source>C1 has connected to another server and resent both watches, along with the last zxid it saw. Because /a has changed since then, that watch fires right away. The watch on /b is simply set again.</source>
        <translation>C1 找到了另一台服务器，把两个监听连同自己见过的最后一个 zxid 一起发了过去。/a 此后已变化：这个监听立即触发。/b 上的那个则重新设置。</translation>
    </message>
    <message>
        <source>When a session moves to another server, its watches move with it. The old server drops them when the connection closes.</source>
        <translation>会话迁移时会带走它的监听。在旧服务器上，它们随连接一起结束。</translation>
    </message>
    <message>
        <source>A slow callback holds up every event behind it</source>
        <translation>一个迟迟不结束的回调会挡住它后面的所有事件</translation>
    </message>
    <message>
        <source>C2 will also change /b while the callback for /a is still running. When will C1&apos;s watcher find out?</source>
        <translation>C2 也将修改 /b，而 /a 的回调还在执行。C1 的 Watcher 什么时候得知？</translation>
    </message>
    <message>
        <source>Not yet. The notification has arrived, but the EventThread is still busy. The SendThread isn&apos;t blocked, so if C1 reads now, it will see the new data.</source>
        <translation>还没有：通知已经到达，但事件要等 EventThread。SendThread 照常工作：C1 去读取，已经会看到新数据。</translation>
    </message>
    <message>
        <source>With fast callbacks, the queue empties immediately.</source>
        <translation>回调不耗时间时，队列立刻清空。</translation>
    </message>
    <message>
        <source>A paused client wakes up and believes that nothing has happened</source>
        <translation>停顿的客户端醒来，以为什么都没发生</translation>
    </message>
    <message>
        <source>The leader closes the session no later than one and a half ticks after the timeout. The ephemeral znode is deleted, and C2 is notified right away.</source>
        <translation>超时之后最多再过一个半 tick，leader 关闭会话。临时节点消失，C2 立刻得到通知。</translation>
    </message>
    <message>
        <source>C1 wakes up, and the application picks up where it left off. It writes as if it still owned the znode, and nothing in the client can stop it.</source>
        <translation>C1 的应用程序恢复后，先做它原本要做的事：照样写入，仿佛会话还在。C1 内部没有任何东西能阻止它。</translation>
    </message>
    <message>
        <source>Then the SendThread reads from its socket and finds that the server closed the connection long ago. C1 can&apos;t tell whether the write succeeded.</source>
        <translation>然后 SendThread 读取套接字：服务器早已关闭了连接。C1 不知道那次写入结果如何。</translation>
    </message>
    <message>
        <source>Only a server can tell C1 that its session has expired. C1 finds out when it connects to the next server on its list.</source>
        <translation>只有服务器能告诉 C1 会话已经没有了。它去问下一台，在那里得知。</translation>
    </message>
    <message>
        <source>C1 has the lowest sequence number, so it is elected. Before announcing this, C1 checked that the znode belongs to its current session.</source>
        <translation>C1 的编号最小，当选 leader。宣布之前，它先确认那个 znode 属于自己当前的会话。</translation>
    </message>
    <message>
        <source>C1 reconnects with the same session and reads the children and its own znode. It still has the lowest sequence number, so it is elected again.</source>
        <translation>C1 在同一个会话里重新连上，读取子节点和自己的 znode：编号仍然最小，于是再次当选。</translation>
    </message>
    <message>
        <source>C1 resigns, and the next client in line takes over.</source>
        <translation>C1 主动退出，队列中的下一个当选。</translation>
    </message>
    <message>
        <source>A hundred clients take turns holding a lock</source>
        <translation>一百个客户端轮流持有</translation>
    </message>
    <message>
        <source>A hundred clients request the same lock and hold it for 100 milliseconds each. Each release wakes up just one client.</source>
        <translation>一百个客户端请求同一把锁，每个持有 100 毫秒。每次释放只唤醒一个客户端。</translation>
    </message>
    <message>
        <source>A paused lock holder wakes up too late, and fencing blocks its write</source>
        <translation>暂停的持有者醒得太晚，被防护令牌（fencing token）拦下</translation>
    </message>
    <message>
        <source>C1 holds the lock and writes to the resource. The write includes a fencing token: the zxid of the transaction that created C1&apos;s znode.</source>
        <translation>C1 持有锁并向资源写入。写入时带上它的防护令牌，即创建它的 znode 的 zxid。</translation>
    </message>
    <message>
        <source>Now C2 holds the lock and writes with a higher token. C1 knows nothing about this and still believes that it holds the lock.</source>
        <translation>现在 C2 持有锁并写入，令牌更大。C1 对此一无所知：它仍然以为自己持有锁。</translation>
    </message>
    <message>
        <source>C1 wakes up and sends its write. The lock can&apos;t prevent that, but the resource rejects the write because the token is too low.</source>
        <translation>C1 醒来，做它本来要做的事。没有锁能拦住这次写入：拦住它的是资源，因为它的令牌太小。</translation>
    </message>
    <message>
        <source>Without the token check, the late write would have gone through.</source>
        <translation>如果不看令牌，迟到的写入就会得逞。</translation>
    </message>
    <message>
        <source>After reconnecting, C1 searches the znode names for its UUID and finds its znode. It gets the lock without creating a second one.</source>
        <translation>在新连接上，C1 按名字里的 uuid 查找，找到自己的 znode，持有锁。没有产生第二个 znode。</translation>
    </message>
    <message>
        <source>C2 didn&apos;t put a UUID in its znode&apos;s name, so it simply retries the create. Now it is stuck waiting behind its own first znode, which no one will ever delete.</source>
        <translation>C2 没有用自己独有的名字。它又创建一次，然后排在自己的第一个 znode 后面等待，而那个 znode 永远没有人会删除。</translation>
    </message>
    <message>
        <source>If the znode is gone, getData returns NONODE and sets no watch, so C2 reads the children again. With exists(), C2 would be left watching a znode that never comes back.</source>
        <translation>getData 不会在已消失的 znode 上留下监听：返回 NONODE，C2 重新读取子节点。若用 exists，它就会空等一个不存在的节点。</translation>
    </message>
    <message>
        <source>C3 is waiting, and its znode&apos;s name has no UUID. Someone deletes that znode by hand. C3 doesn&apos;t notice, because it is watching C2&apos;s znode rather than its own.</source>
        <translation>C3 在等待，名字里没有 uuid。有人手工删除了它的 znode。C3 监听的是 C2 而不是自己：它没有察觉。</translation>
    </message>
    <message>
        <source>When C2 releases the lock, C3 wakes up and finds that it has lost its place. It creates a new znode at the end of the line.</source>
        <translation>C2 释放锁后，C3 被唤醒，发现自己的位置没了，于是在队尾创建一个新的 znode。</translation>
    </message>
    <message>
        <source>A read/write lock: readers wake up together</source>
        <translation>读写锁：读者一起醒来</translation>
    </message>
    <message>
        <source>C1 and C2 are reading. C3 is waiting to write, and C4 and C5 are waiting to read. Each znode&apos;s name shows whether it belongs to a reader or a writer.</source>
        <translation>C1 和 C2 在读，C3 想写，C4 和 C5 想读。名字区分读者和写者。</translation>
    </message>
    <message>
        <source>The writer waits for the reader just ahead of it. C4 and C5 wait for the writer, not for each other.</source>
        <translation>写者等它前面紧挨着的读者；C4 和 C5 等的是写者，而不是彼此。</translation>
    </message>
    <message>
        <source>An asynchronous reply waits behind earlier events</source>
        <translation>异步应答排在事件之后等待</translation>
    </message>
    <message>
        <source>From now on, C1&apos;s callbacks take 5 seconds. C2 will change /a, and the watcher will keep the EventThread busy.</source>
        <translation>从现在起，C1 的每个回调要 5 秒。C2 将修改 /a，Watcher 会让 EventThread 忙上一阵。</translation>
    </message>
    <message>
        <source>C1 sends two requests, one asynchronous and one synchronous. Both replies arrive right away, but the asynchronous one has to wait in the EventThread&apos;s queue.</source>
        <translation>C1 请求两次：一次异步，一次同步。两个应答都马上到达，但第一个要在 EventThread 的队列里等待。</translation>
    </message>
    <message>
        <source>A synchronous reply bypasses that queue. But a synchronous call made inside a callback would block the EventThread, so the queue would stall until the reply arrived.</source>
        <translation>同步调用的应答不经过这个队列。但如果在回调里发出同步调用，就会阻塞 EventThread，应答到达之前整个队列都无法前进。</translation>
    </message>
    <message>
        <source>C1 authenticates. The auth packet uses the reserved xid -4, and the client doesn&apos;t wait for the reply.</source>
        <translation>C1 发送认证信息。这个包的 xid 是 -4：应用的调用不会有这样的编号，也没有谁等待它的应答。</translation>
    </message>
    <message>
        <source>S1 crashes. The next server doesn&apos;t know C1&apos;s identity or its watches, so C1 sends auth first, then setWatches, and then any queued requests.</source>
        <translation>S1 崩溃。下一台服务器既不知道 C1 的身份，也不知道它的监听：先发 auth，再发 setWatches，然后才是更早的调用。</translation>
    </message>
    <message>
        <source>If a client uses an authentication scheme that no server supports, it gets AUTHFAILED and its handle becomes unusable. All later requests fail immediately.</source>
        <translation>没有服务器认识的认证方式：应答是 AUTHFAILED，这个句柄从此作废。之后的请求立刻失败。</translation>
    </message>
    <message>
        <source>The only way to recover is to create a new handle, which has a new session and none of the old credentials.</source>
        <translation>只能换一个新句柄。它有新的会话，不带旧句柄的任何认证信息。</translation>
    </message>
    <message>
        <source>Three watchers, one watch on the server, one notification</source>
        <translation>三个 Watcher，服务器上一个监听，一次通知</translation>
    </message>
    <message>
        <source>C1 reads /a three times, each time with a different watcher: first the default watcher, and then two of the application&apos;s own, w1 and w2.</source>
        <translation>C1 读 /a 三次，每次用不同的 Watcher：它的默认 Watcher，以及应用的两个对象 w1 和 w2。</translation>
    </message>
    <message>
        <source>Each request carries only a boolean watch flag, not the watcher. The server treats the connection itself as the watcher and registers it only once.</source>
        <translation>网络上只传了一个 boolean。对服务器来说连接就是 Watcher，只登记一次。</translation>
    </message>
    <message>
        <source>When the connection state changes, each watcher is called once, no matter how many paths it is watching. All the watches stay set.</source>
        <translation>状态变化会找到每一个 Watcher，不论监听多少路径都只通知一次。它不消耗任何监听。</translation>
    </message>
    <message>
        <source>Persistent watches stay set; recursive ones cover a whole subtree</source>
        <translation>持久监听一直保留，递归监听看到整棵子树</translation>
    </message>
    <message>
        <source>C1 adds a persistent watch on /a and a recursive watch on /tree, which doesn&apos;t even exist yet. The addWatch request specifies a watch mode instead of a boolean flag.</source>
        <translation>C1 给 /a 加持久监听，给还不存在的 /tree 加递归监听。addWatch 携带的是模式，而不是 boolean。</translation>
    </message>
    <message>
        <source>Two changes produce two notifications, because a persistent watch isn&apos;t removed when it fires. It stays registered on both the server and the client.</source>
        <translation>两次修改，两次通知：没有消耗。监听留在服务器上，也留在客户端的表里。</translation>
    </message>
    <message>
        <source>The recursive watch reports every change under /tree. It never sends NodeChildrenChanged, because the event for the child itself makes that unnecessary.</source>
        <translation>递归监听会收到 /tree 之下的一切事件，但从不收到子节点变化：创建事件本身已经足够。</translation>
    </message>
    <message>
        <source>S1 crashes. The client resends its watches to the next server with setWatches2, since setWatches can&apos;t carry persistent ones. Persistent watches don&apos;t report changes made while the client was disconnected.</source>
        <translation>S1 崩溃。客户端把这一切再告诉下一台服务器：用 setWatches2，因为 setWatches 没有持久监听的列表。其间的变化，持久监听看不到。</translation>
    </message>
    <message>
        <source>The &apos;unwatch&apos; command removes watches. The server sends no event for this, so the client generates a PersistentWatchRemoved event itself.</source>
        <translation>unwatch 收回监听。服务器不为此发送事件，客户端自己生成：PersistentWatchRemoved。</translation>
    </message>
    <message>
        <source>A read waits for its own session&apos;s writes, but no one else&apos;s</source>
        <translation>读要等本会话自己的写，不等别人的</translation>
    </message>
    <message>
        <source>The link between S1 and the leader now has a 300 ms delay. C1 and C2 are both clients of S1.</source>
        <translation>现在 S1 与 leader 之间要 300 毫秒。C1 和 C2 都是 S1 的客户端。</translation>
    </message>
    <message>
        <source>The commit reaches S1, which replies to the write and then to the waiting read. C1 always sees its own writes, no matter which server it uses.</source>
        <translation>提交到达 S1，先应答写，再应答它后面的读。不论问哪台服务器，C1 都读得到自己写的内容。</translation>
    </message>
    <message>
        <source>Each reply includes the last zxid that S1 had applied at the time. C2&apos;s last zxid is older than C1&apos;s, even though both use the same server.</source>
        <translation>每个应答都带着 S1 当时已应用到的 zxid。虽然问的是同一台服务器，C2 看到的历史比 C1 少。</translation>
    </message>
    <message>
        <source>Everyone sees the same order, but not at the same time</source>
        <translation>大家看到的顺序相同，时刻不同</translation>
    </message>
    <message>
        <source>S1 is 200 milliseconds away from the leader. C1 writes x and then y. C2 reads from S2, and C3 reads from S1.</source>
        <translation>S1 离 leader 很远：200 毫秒。C1 先写 x，再写 y。C2 问 S2，C3 问 S1。</translation>
    </message>
    <message>
        <source>At the same moment, C2 sees x = 1 but C3 sees x = 0, because the write hasn&apos;t reached S1 yet. Both replies are valid.</source>
        <translation>同一时刻，C2 看到 x = 1，C3 仍看到 x = 0：S1 还没有得知。两个答案都是对的。</translation>
    </message>
    <message>
        <source>No client can ever see y = 1 before x = 1. Every server applies transactions in zxid order, and a session never goes back to older data.</source>
        <translation>绝不会出现的是先看到 y = 1 再看到 x = 1：每台服务器都按 zxid 的顺序应用事务，任何会话都不会倒退。</translation>
    </message>
    <message>
        <source>C2 tries to switch to S1, which has fallen behind again. C2 has seen a zxid that S1 hasn&apos;t applied yet, so S1 closes the connection. C2 tries the other servers on its list.</source>
        <translation>C2 转到又落后了的 S1。它见过的比 S1 已应用的多，于是 S1 关闭连接，C2 沿列表继续尝试。</translation>
    </message>
    <message>
        <source>After trying every server, the client waits a second and starts over. Its connection state hasn&apos;t changed, so no watcher has been notified.</source>
        <translation>全部试过了：它等一秒，再从头来。状态没有变化，所以没有通知任何 Watcher。</translation>
    </message>
    <message>
        <source>From now on, the client waits a random time of up to a second before each attempt. This keeps thousands of clients from all reconnecting at once.</source>
        <translation>从现在起，每次尝试之前它随机休眠不到一秒，免得上千个客户端一拥而上。</translation>
    </message>
    <message>
        <source>A barrier is just a znode. C1 creates it, and C2 and C3 have to wait as long as it exists.</source>
        <translation>屏障就是一个 znode。C1 创建它；只要它存在，C2 和 C3 就等待。</translation>
    </message>
    <message>
        <source>With a double barrier, the computation starts only when three clients have arrived. The first two will wait for the “ready” znode.</source>
        <translation>双重屏障：到齐三个才开始计算。先来两个，它们会等待 znode ready。</translation>
    </message>
    <message>
        <source>The third client creates “ready”, and they all start.</source>
        <translation>第三个创建 ready：大家开始。</translation>
    </message>
    <message>
        <source>C2 and C4 are tracking a configuration znode. It doesn&apos;t exist yet, so they call exists() to watch for its creation.</source>
        <translation>C2 和 C4 跟踪一项配置。它还不存在：exists 留下一个监听，等它被创建。</translation>
    </message>
    <message>
        <source>Both clients are notified of each change. They have to read the znode to see what changed, and that read also sets the next watch.</source>
        <translation>每次变化都唤醒它们；变了什么要自己去读，读取同时留下下一个监听。</translation>
    </message>
    <message>
        <source>Two changes in a row may show up as one. A watch tells you that something changed, but not what changed or how many times.</source>
        <translation>接连两次变化可能合成一次：监听只告诉你发生了变化，不说是什么，也不说几次。</translation>
    </message>
    <message>
        <source>C1 and C3 are instances of a service, and C2 looks them up. Each instance stores its address in an ephemeral znode.</source>
        <translation>C1 和 C3 是一项服务的实例；C2 寻找它们。每个实例是一个带地址的临时节点。</translation>
    </message>
    <message>
        <source>C2 loses the connection to its server. It keeps using the last known list and will read the list again after it reconnects.</source>
        <translation>C2 失去了服务器：它继续使用最后知道的列表，回来后再重新读取。</translation>
    </message>
    <message>
        <source>Group membership: a member is listed as long as its session lasts</source>
        <translation>组成员：名字与会话同在</translation>
    </message>
    <message>
        <source>Three clients join a group. Each one creates an ephemeral znode under the group&apos;s znode and watches the list of members.</source>
        <translation>三个客户端加入一个组。每个在组里有一个临时节点，并监听全体列表。</translation>
    </message>
    <message>
        <source>C2 leaves. The others are notified that the list has changed, and they read it again.</source>
        <translation>C2 离开，其他成员被告知列表有变化。它们重新读取。</translation>
    </message>
    <message>
        <source>A disconnected member can&apos;t tell how much longer it will stay on the list. If it reconnects in time, it remains in the group.</source>
        <translation>没有连接时，成员不知道别人还能看到它多久。及时回来，它还在组里。</translation>
    </message>
    <message>
        <source>C1 adds three elements. They are persistent sequential znodes, numbered in the order they were added.</source>
        <translation>C1 放入三个元素：持久顺序节点，按放入的顺序排列。</translation>
    </message>
    <message>
        <source>C2 and C3 both try to take an element at the same time. They read the same list and try to delete the same znode. One succeeds, and the other gets NONODE and tries the next element.</source>
        <translation>C2 和 C3 同时各取一个。两个读到同一个列表；一个 delete 成功，另一个得到 NONODE，继续看下一个。</translation>
    </message>
    <message>
        <source>C4 wants three elements. It takes the only one left and waits for more, using the watch it set when it read the children.</source>
        <translation>C4 要三个。它取走最后一个，然后等下一个：读取子节点时留下了监听。</translation>
    </message>
    <message>
        <source>Eureka has no leader to elect. C3 notices the crash on its next fetch or heartbeat and switches to another server. No client is refused.</source>
        <translation>Eureka 没有什么可选举的。C3 在下一次拉取或心跳时发现，就去问下一台服务器；没有人被拒绝。</translation>
    </message>
    <message>
        <source>The machine restarts with nothing in memory. Its Eureka server copies the registry from a peer and then starts counting renewals.</source>
        <translation>机器回来了，内存是空的。Eureka 先从对等节点复制注册表，再开始统计续约。</translation>
    </message>
    <message>
        <source>On the minority side, ZooKeeper has no quorum, so clients can&apos;t connect and lookups fail. At least C5 knows that it has no data.</source>
        <translation>在少数派一边，ZooKeeper 未过半：没有连接，没有应答。C5 至少知道自己什么也不知道。</translation>
    </message>
    <message>
        <source>On the majority side, ZooKeeper has expired the sessions of C1, C2, and C3, so its list is accurate again. Eureka is still waiting for its leases to expire. A 30-second lease actually lasts twice that long.</source>
        <translation>在多数派一边，ZooKeeper 已经让 C1、C2、C3 的会话过期：它给出的又是真实的了。Eureka 还在等 30 秒的租约，而租约实际要两倍那么久。</translation>
    </message>
    <message>
        <source>Eight instances each renew their lease six times a minute, for a total of 48 renewals. Eureka assumes one extra instance and expects 54. It needs more than 85% of that, so the threshold is 45.</source>
        <translation>八个实例每分钟各续约六次：48 次。Eureka 还多期望一个它并不认识的，共九个，要多于 54 的 85%：多于 45 次。</translation>
    </message>
    <message>
        <source>ZooKeeper expired their sessions long ago and lists only the four live instances.</source>
        <translation>ZooKeeper 早就让它们的会话过期了，给出的是活着的四个。</translation>
    </message>
    <message>
        <source>Two instances come back at their old addresses and six new ones join, so there are enough renewals again. Eureka resumes evicting expired instances, in random order and at most 15% of the registry at a time.</source>
        <translation>其中两个以旧地址回来了，又来了六个新的：续约又足够了。租约可以过期，但每次最多剔除全部实例的 15%，随机挑选。</translation>
    </message>
    <message>
        <source>One address, two owners: the later timestamp wins</source>
        <translation>一个地址，两个主人：时间戳晚的胜出</translation>
    </message>
    <message>
        <source>S1 and C1 are cut off. On the other side, someone starts a second copy of the same instance, and C2 takes over its address.</source>
        <translation>S1 被断开，C1 在它旁边。有人在另一边又启动了同一个实例：C2 接管了它的地址。</translation>
    </message>
    <message>
        <source>Now one address has two owners. Each Eureka server trusts the owner on its own side. In ZooKeeper, the majority sees the new owner and expires the old owner&apos;s session.</source>
        <translation>一个地址有两个主人。Eureka 的每一边相信自己的那个；ZooKeeper 的多数派知道新的那个，并让旧的会话过期。</translation>
    </message>
    <message>
        <source>After the network heals, a heartbeat for the old registration gets a 409 Conflict reply that contains the newer one. The last write wins, and the old registration is silently overwritten.</source>
        <translation>恢复之后，心跳遇到更新的注册：409 Conflict，应答里带着更新的那个。最后写入者胜出，另一个被直接覆盖。</translation>
    </message>
    <message>
        <source>C1 requests a lock, but /locks doesn&apos;t exist yet. The create fails, so the recipe first creates the parents as container znodes. Kazoo creates persistent parents instead.</source>
        <translation>还没有人创建 /locks。C1 请求锁：它的 create 找不到父节点，于是先创建父节点，类型是容器节点。kazoo 创建的则是持久节点。</translation>
    </message>
    <message>
        <source>/locks survived the first check because it still had a child, /locks/a. A minute later, it was empty and was deleted. /held stays because it has a child, and /empty stays because it has never had one.</source>
        <translation>第一次检查时，/locks 还有子节点 /locks/a，所以保留；一分钟后它已经空了，于是被删除。/held 仍有一个子节点，/empty 从未有过：两者都保留。</translation>
    </message>
    <message>
        <source>C2 now requests the lock, finds that the parents are gone, and re-creates them. Sequence numbers restart at 0, so only the zxid shows which lock znode is newer.</source>
        <translation>现在 C2 想要这把锁，发现父节点已经不在，于是重新创建。编号又从 0 开始：只有 znode 的 zxid 还能说明谁来得更晚。</translation>
    </message>
    <message>
        <source>A new leader runs the check on its own schedule. It doesn&apos;t delete containers that are still in use.</source>
        <translation>新的 leader 按自己的时间检查。正在使用的容器它不会动。</translation>
    </message>
    <message>
        <source>S3, the leader, is cut off, and its client C1 pauses for longer than the session timeout. Unaware that it has lost its quorum, S3 starts closing the session and tells C1 that the session has expired.</source>
        <translation>leader S3 被隔离，连接着它的 C1 停顿的时间超过了会话超时。S3 自认为仍是 leader：它开始关闭这个会话，并告诉 C1 会话已过期。</translation>
    </message>
    <message>
        <source>No follower acknowledges the session close. The other two servers elect a new leader, which still has C1&apos;s old session and znode. C1 opens a new session, sees its UUID in that znode&apos;s name, and reuses the znode.</source>
        <translation>但没有人确认这个关闭。另外两台选出了新的 leader，在它看来 C1 的旧会话还活着：znode 也还在。C1 有了新会话，在一个名字里找到自己的 uuid，便不再追问。</translation>
    </message>
    <message>
        <source>The old session expires, and C1&apos;s znode is deleted. C3 was watching that znode and takes the lock. C1 is never notified, so it still believes it holds the lock. Only the fencing token can tell the two holders apart.</source>
        <translation>旧会话过期。C3 监听着 C1 的 znode，看到它消失，便持有了锁。C1 没有得到任何通知：它也相信自己持有锁。只有防护令牌能把两者区分开。</translation>
    </message>
    <message>
        <source>C1 holds one lock and C2 holds another. All the other clients request both. For the first lock, each client watches the one just ahead of it. For the second, they all watch the holder.</source>
        <translation>C1 持有一把锁，C2 持有另一把。其他客户端两把都要：第一把锁上每个人只监听前一个，第二把锁上所有人都监听持有者。</translation>
    </message>
    <message>
        <source>C4 joins using C1&apos;s name. A znode with that name already exists and belongs to another session, but Curator just overwrites its data with C4&apos;s and continues.</source>
        <translation>C4 用 C1 的名字加入。这个 znode 已经存在，属于另一个会话：Curator 把 C4 的数据写进去，然后继续。</translation>
    </message>
    <message>
        <source>C1 leaves and deletes the znode. C4 was watching that znode and re-creates it, so it now belongs to C4.</source>
        <translation>C1 离开并删除了这个 znode。C4 监听着它，于是重新创建：现在它是 C4 自己的了。</translation>
    </message>
    <message>
        <source>Both registries list all instances, and every consumer is looking up the service. Now choose which servers to cut off.</source>
        <translation>两个注册中心都知道全部实例，每个消费者都在查找这个服务。现在请选择切断哪些服务器。</translation>
    </message>
    <message>
        <source>Why a follower applies a transaction only on COMMIT</source>
        <translation>为什么 follower 只在 COMMIT 到来时才应用事务</translation>
    </message>
    <message>
        <source>Why transactions are committed in zxid order</source>
        <translation>为什么按 zxid 的顺序提交</translation>
    </message>
    <message>
        <source>Why a promised epoch is written to disk</source>
        <translation>为什么承诺过的 epoch 要落盘</translation>
    </message>
    <message>
        <source>In this run, epochs are kept only in memory, as they were before ZooKeeper 3.4.0. After a restart, a server uses the epoch of its last zxid.</source>
        <translation>在这里 epoch 只保存在内存里，和 ZooKeeper 3.4.0 之前一样。服务器重启后，按最后一个 zxid 的 epoch 推算。</translation>
    </message>
    <message>
        <source>Why a proposal is written to disk before it is acknowledged</source>
        <translation>为什么提议先落盘再确认</translation>
    </message>
    <message>
        <source>Why UPTODATE waits until a quorum has acknowledged NEWLEADER</source>
        <translation>为什么 UPTODATE 要等过半服务器确认 NEWLEADER</translation>
    </message>
    <message>
        <source>Only S3 has 1.2 in its log. If S3 is elected, 1.2 will count as committed, but only after a quorum has received it and acknowledged NEWLEADER.</source>
        <translation>只有 S3 的日志里有 1.2。它若成为 leader，1.2 就算已提交；但要等过半服务器都有了它并确认了 NEWLEADER。</translation>
    </message>
    <message>
        <source>Why a quorum must be more than half of the servers</source>
        <translation>为什么要超过半数才行</translation>
    </message>
    <message>
        <source>In this run, two out of four servers count as a quorum. Any two majorities have a server in common, but two halves might not.</source>
        <translation>四台服务器。在这里半数，也就是两台，就算过半。两个多数总有一台共同的服务器；两个半数则未必。</translation>
    </message>
    <message>
        <source>Why a leader synchronizes its followers before any server handles clients</source>
        <translation>为什么 leader 先同步，大家再提供服务</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1154 fixed: the uncommitted write is removed</source>
        <translation>ZOOKEEPER-1154 修复后：未提交的写操作被去掉</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1154 in 3.3.3: a returning server keeps an uncommitted write</source>
        <translation>3.3.3 里的 ZOOKEEPER-1154：回来的服务器保留了未提交的写操作</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1277 fixed: a new epoch starts before the counter overflows</source>
        <translation>ZOOKEEPER-1277 修复后：计数器溢出之前换新 epoch</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1277 in 3.4.3: the zxid counter overflows into the epoch</source>
        <translation>3.4.3 里的 ZOOKEEPER-1277：zxid 的计数器溢出到 epoch</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2355 fixed: every server deletes the ephemeral znode</source>
        <translation>ZOOKEEPER-2355 修复后：每台服务器都删除这个临时节点</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2355 in 3.4.10: an ephemeral znode stays on one server forever</source>
        <translation>3.4.10 里的 ZOOKEEPER-2355：一个临时节点永远留在一台服务器上</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2845 fixed: the uncommitted znode doesn&apos;t come back</source>
        <translation>ZOOKEEPER-2845 修复后：未提交的 znode 不再出现</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2845 in 3.4.11: an uncommitted znode comes back on one server</source>
        <translation>3.4.11 里的 ZOOKEEPER-2845：未提交的 znode 在一台服务器上重现</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3104 fixed: a follower has the newest value after a snapshot</source>
        <translation>ZOOKEEPER-3104 修复后：快照之后，follower 有最新的值</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3104 in 3.5.4: a follower keeps an old value after a snapshot</source>
        <translation>3.5.4 里的 ZOOKEEPER-3104：快照之后，follower 保留旧值</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3911 and 3023 fixed: a follower writes to disk before it acknowledges</source>
        <translation>ZOOKEEPER-3911 与 3023 修复后：先落盘，再确认</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3911 and 3023 in 3.6.2: data that clients have read is lost</source>
        <translation>3.6.2 里的 ZOOKEEPER-3911 与 3023：客户端读到过的数据丢失</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4394 fixed: a server can rejoin while clients are writing</source>
        <translation>ZOOKEEPER-4394 修复后：客户端写入期间，服务器也能重新加入</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4394 in 3.8.6: a server can&apos;t rejoin while clients are writing</source>
        <translation>3.8.6 里的 ZOOKEEPER-4394：客户端写入期间，服务器无法重新加入</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4643 fixed: transactions are written before the epoch</source>
        <translation>ZOOKEEPER-4643 修复后：先写事务，再写 epoch</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4643 in 3.8.4: a committed write is deleted everywhere</source>
        <translation>3.8.4 里的 ZOOKEEPER-4643：已提交的写操作在所有服务器上被删除</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4646 fixed: NEWLEADER is acknowledged after the data is on disk</source>
        <translation>ZOOKEEPER-4646 修复后：数据先落盘，再发 ACK</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4646 in 3.8.4: NEWLEADER is acknowledged before the data is on disk</source>
        <translation>3.8.4 里的 ZOOKEEPER-4646：数据落盘之前就确认了 NEWLEADER</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4685 fixed: the ACK for NEWLEADER is sent first</source>
        <translation>ZOOKEEPER-4685 修复后：先发对 NEWLEADER 的 ACK</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4685 in 3.8.4: a quorum is running, but clients get no service for 20 s</source>
        <translation>3.8.4 里的 ZOOKEEPER-4685：过半服务器在运行，却有 20 秒无人提供服务</translation>
    </message>
    <message>
        <source>Join order 1 of 5 (as in 3.6.2): epoch, ACK, and a delayed log write</source>
        <translation>加入的顺序，五种之一（如 3.6.2）：epoch、ACK，落盘以后再说</translation>
    </message>
    <message>
        <source>Join order 2 of 5 (as in 3.8.4): epoch, then ACK and log write in parallel</source>
        <translation>加入的顺序，五种之二（如 3.8.4）：epoch、ACK，同时落盘</translation>
    </message>
    <message>
        <source>Join order 5 of 5 (since 3.8.5): log write, epoch, NEWLEADER ACK, transaction ACK</source>
        <translation>加入的顺序，五种之五（自 3.8.5 起）：落盘、epoch、NEWLEADER 的 ACK、事务的 ACK</translation>
    </message>
    <message>
        <source>An ensemble with some rules disabled</source>
        <translation>关闭了部分规则的集群</translation>
    </message>
    <message>
        <source>The warning badges above show which rules are disabled. Write data, crash servers, and cut links. Which indicator turns red?</source>
        <translation>上方的警示标记列出了已关闭的规则。写入数据、让服务器崩溃、切断链路：哪个指示灯会变红？</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4785 fixed: the committed write survives</source>
        <translation>ZOOKEEPER-4785 修复后：已提交的写操作保留下来</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4785 in 3.9.1: a committed write is lost after two restarts</source>
        <translation>3.9.1 里的 ZOOKEEPER-4785：两次重启之后，已提交的写操作丢失</translation>
    </message>
    <message>
        <source>Why votes from an older round are ignored</source>
        <translation>为什么忽略较旧轮次的选票</translation>
    </message>
    <message>
        <source>Why only the leader ends a session</source>
        <translation>为什么只有 leader 能结束会话</translation>
    </message>
    <message>
        <source>Why a leader without a quorum steps down</source>
        <translation>为什么失去过半支持的 leader 要退位</translation>
    </message>
    <message>
        <source>Why votes are compared by epoch and zxid before id</source>
        <translation>为什么选票先比较 epoch 和 zxid，再比较 id</translation>
    </message>
    <message>
        <source>The new leader has never heard of 1.1, even though C1 was told that it succeeded. COMMIT means that a majority has the transaction on disk, so anything applied after COMMIT is never lost.</source>
        <translation>新的 leader 从没听说过 1.1，而 C1 已被告知它完成了。COMMIT 表示过半服务器的磁盘上都有它；到那时才应用的，永远不会丢失。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S3 was the leader when the power failed, and 1.2 had reached only its own disk. S1 and S2 have just 1.1. They will restart first.</source>
        <translation>同一段历史，没有这个缺陷：断电时 S3 是 leader，1.2 只写进了它自己的磁盘。S1 和 S2 只有 1.1；它们先回来。</translation>
    </message>
    <message>
        <source>The symptom: a server that missed an election came back with an extra write and kept it. S3 was the leader when the power failed, and 1.2 had reached only its own disk. S1 and S2 have just 1.1. They will restart first.</source>
        <translation>当时发生了什么：选举时不在场的一台服务器带着多出来的一次写回来了，并且把它留了下来。断电时 S3 是 leader，1.2 只写进了它自己的磁盘。S1 和 S2 只有 1.1；它们先回来。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S1 was down when 1.2 was written, and this time S2 is down. S1 and S3 form a quorum and have 3 s to start serving clients.</source>
        <translation>同一段历史，没有这个缺陷：写 1.2 的时候 S1 不在；现在 S2 不在。S1 和 S3 已过半，有 3 秒时间恢复服务。</translation>
    </message>
    <message>
        <source>The symptom: an ensemble with a quorum took two attempts and 20 s to start. S1 was down when 1.2 was written, and this time S2 is down. S1 and S3 form a quorum and have 3 s to start serving clients.</source>
        <translation>当时发生了什么：集群里已有过半服务器在运行，却要选第二次才能恢复服务，第一次还白等了二十秒。写 1.2 的时候 S1 不在；现在 S2 不在。S1 和 S3 已过半，有 3 秒时间恢复服务。</translation>
    </message>
    <message>
        <source>S2 has applied 1.2 but skipped 1.1. Once the leader has prepared the history for a learner, it must send that learner every new proposal.</source>
        <translation>S2 没有应用 1.1 就应用了 1.2。从它的历史汇总好的那一刻起，learner 就必须得到所有提议。</translation>
    </message>
    <message>
        <source>S1 and S3 are serving clients. The leader, S3, has a slow disk. Next, C1 opens a session on S1 (transaction 1.1). When is it safe for S1 to report success to C1?</source>
        <translation>S1 和 S3 在服务。leader S3 的磁盘很慢。C1 连接 S1；创建会话的事务将是 1.1。S1 什么时候才可以告诉 C1 已经完成？</translation>
    </message>
    <message>
        <source>In this run, S1 applied 1.1 and reported success to C1 as soon as its own disk write finished. But 1.1 is on only one of the three disks.</source>
        <translation>1.1 已在 S1 的磁盘上。在这里这就够了：S1 应用了它，并告诉 C1 已经完成。可是三块磁盘中只有一块上有它。</translation>
    </message>
    <message>
        <source>C1 is connected to S1. Now the leader, S3, is cut off, but it won&apos;t notice right away. S1 restarts, S2 starts, and the two form a quorum without S3.</source>
        <translation>C1 连接着 S1。现在 leader S3 被隔开，自己还没有察觉。S1 重新启动，S2 也一起启动：没有 S3 也过半。</translation>
    </message>
    <message>
        <source>S1 is the new leader. Next, C1 reconnects to S1 and creates /a.</source>
        <translation>现在 S1 是 leader。C1 又连到 S1，创建 /a。</translation>
    </message>
    <message>
        <source>C1 has created /a (transaction 2.1). Next, C1 switches to S3 and reads /a. S3 still thinks it is the leader and has nothing newer than 1.1. What should S3 do?</source>
        <translation>C1 被告知 /a 已经创建，这就是 2.1。现在它转向 S3，S3 还以为自己是 leader，却只到 1.1。C1 读 /a。S3 该怎么应答？</translation>
    </message>
    <message>
        <source>In this run, S3 accepted the connection, so C1 can&apos;t see its own write. If S3 had refused, C1 would have moved on to a server that is at least as up to date as the client.</source>
        <translation>在这里 S3 照样接受了它，于是 C1 读到：它自己做过的事从没发生过。如果被拒绝，它就会去找一台至少和它知道得一样多的服务器。</translation>
    </message>
    <message>
        <source>The leader has the slower disk. Next, three clients connect in quick succession. While the leader writes the transaction for C1&apos;s session (1.1), the other two transactions will wait and then be written as a batch.</source>
        <translation>leader 的磁盘比较慢，三个客户端接连连接。磁盘写 C1 的会话 1.1 的时候，另外两个要等待，然后一起写入。</translation>
    </message>
    <message>
        <source>1.1 is committed, and S1 has already acknowledged 1.2 and 1.3. When the leader finishes writing them to its own disk, both will reach a quorum at the same time. Which should be committed first?</source>
        <translation>1.1 已提交，S1 也已经确认了 1.2 和 1.3。leader 自己的磁盘即将同时写完这两个，那时两者都会得到过半确认。应该先提交哪一个？</translation>
    </message>
    <message>
        <source>The leader checked 1.3 first and committed it, skipping 1.2. With the rule enabled, 1.3 waits for 1.2, no matter which one is checked first.</source>
        <translation>leader 先看了 1.3，没有什么拦住它：1.2 被落在后面。有了这条规则，不论先看哪一个，1.3 都要等 1.2。</translation>
    </message>
    <message>
        <source>There is no leader, even though S1 and S2 form a quorum. This is why every vote carries a round number: it lets servers ignore votes from earlier elections.</source>
        <translation>没有 leader，尽管 S1 和 S2 已过半。选票用轮次说明它属于哪一次选举，较旧轮次的选票会被忽略。</translation>
    </message>
    <message>
        <source>Now S1 restarts, and S2 starts. Both have 0.0 as their last zxid, so they know nothing about epoch 1. Which epoch will their leader choose?</source>
        <translation>S1 重新启动，S2 也一起启动。两者最后的 zxid 都是 0.0：它们不知道有过 epoch 1。它们会开始哪个 epoch？</translation>
    </message>
    <message>
        <source>S2 is the leader of epoch 1, but so is S3, which hasn&apos;t noticed anything yet. Both would assign 1.1 to their first write. If S1 had saved its promise to disk, it would remember epoch 1, and the new epoch would be 2.</source>
        <translation>S2 也领导 epoch 1，而 S3 还什么都没有察觉。两者写下的第一个事务都会叫 1.1。如果承诺已经落盘，S1 就知道有过 epoch 1，新的 epoch 就是 2。</translation>
    </message>
    <message>
        <source>The leader has a FIFO queue for each follower. Next, two clients connect. The first two transactions, 1.1 and 1.2, will create their sessions.</source>
        <translation>leader 为每个 follower 准备一个 FIFO 队列。两个客户端连接上来：创建会话将用掉最初的两个事务，即 1.1 和 1.2。</translation>
    </message>
    <message>
        <source>Both proposals are in flight. In this run, packets can arrive out of order, and the second proposal will arrive first. Will S1 notice?</source>
        <translation>两个提议都在路上。在这里，数据包可能互相超越，第二个提议先到。S1 看得出来吗？</translation>
    </message>
    <message>
        <source>No. S1 has both transactions on disk, and both are committed. Next, the packets are reordered again: COMMIT 1.2 arrives before COMMIT 1.1. What will S1 apply?</source>
        <translation>看不出来。两者都已在 S1 的磁盘上，也都已提交。后发的数据包又一次跑得更快：COMMIT 1.2 先于 COMMIT 1.1 到达。S1 会应用什么？</translation>
    </message>
    <message>
        <source>An ACK is a promise: “I will keep this transaction, no matter what.” In this run, servers send the ACK first and write to disk later. Next, C1 opens a session (transaction 1.1).</source>
        <translation>ACK 的意思是：不管我发生什么，这个事务我都保有。在这里，服务器立即这样说，之后才写盘。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S1 and the leader, S3, have both acknowledged 1.1. That is a quorum, so 1.1 is committed, but neither disk write has finished. Now S3 is cut off, and S1 loses power.</source>
        <translation>leader S3 和 S1 确认了 1.1。已过半，所以它被提交了。可是两块磁盘都还在写它。现在 S3 的网络断开，S1 断电。</translation>
    </message>
    <message>
        <source>S1 lost 1.1 in the power failure. S3 is cut off and still writing to disk. Now S1 restarts, S2 starts, and the two form a new quorum. Will their leader have 1.1?</source>
        <translation>S1 断电，1.1 也随之丢失；S3 被隔开，还在写盘。S1 重新启动，S2 也一起启动：这两台也过半。它们的 leader 会有 1.1 吗？</translation>
    </message>
    <message>
        <source>No server in the new quorum has 1.1, even though it was committed. If servers called fsync before sending an ACK, a quorum would have 1.1 on disk, and any new quorum would include at least one of those servers.</source>
        <translation>这两台过半，却都没有 1.1，尽管它已经提交。如果先 fsync 再 ACK，1.1 就在过半服务器的磁盘上，而任意两个过半的集合至少有一台重合。</translation>
    </message>
    <message>
        <source>C1 is healthy and connected to S1. But its next ping is delayed in the network or in a queue, and S1&apos;s clock keeps running. What is S1 allowed to do about the session?</source>
        <translation>C1 连接着 S1，一切正常。但它的下一个 ping 迟到了，还在路上或在队列里；只有 S1 的时钟在走。S1 可以怎样处理这个会话？</translation>
    </message>
    <message>
        <source>In this run, S1 ended the session on its own, but the other servers still consider C1 alive. Only the leader tracks every client. It ends a session with a transaction, which all servers apply in the same order.</source>
        <translation>在这里 S1 自行结束了会话。在 S1 看来会话结束了，在其他服务器看来 C1 还在。leader 能得知每个客户端的情况，它的决定是一个事务：对所有服务器都一样，在历史中位于同一处。</translation>
    </message>
    <message>
        <source>S1 is the leader of epoch 2. S3 has lost its quorum and should step down. In this run, it keeps acting as a leader, although it can&apos;t commit anything. Now the partition heals, and C1 connects to S1.</source>
        <translation>S1 领导 epoch 2。S3 失去了过半 follower 的联系，本该进入崩溃恢复。在这里它却独自继续领导：什么也提交不了，也不去找谁。现在网络恢复，C1 连接 S1。</translation>
    </message>
    <message>
        <source>The partition has healed. C1 will open a session (transaction 2.1), and all three servers have 3 s to apply that transaction. Will S3 make it in time?</source>
        <translation>网络恢复了。创建 C1 会话的事务将是 2.1；三台服务器有 3 秒时间应用它。S3 赶得上吗？</translation>
    </message>
    <message>
        <source>The new leader, S2, is missing data that clients could read on the old leader. If the old leader had waited for a quorum to acknowledge NEWLEADER, S1 would have 1.2 on disk and would have won the election.</source>
        <translation>新的 leader S2 缺少旧 leader 已经提供过的内容。如果过半服务器先确认了 NEWLEADER，1.2 就会在 S1 的磁盘上，S1 会带着它当 leader。</translation>
    </message>
    <message>
        <source>Next, S1 and S2 join the leader, S3, at the same time. S3 will send them its history, which is still empty, followed by NEWLEADER.</source>
        <translation>S1 和 S2 将同时加入 leader S3。S3 先把历史发给它们，现在历史还是空的，然后发 NEWLEADER。</translation>
    </message>
    <message>
        <source>S3 is the leader. S1 has acknowledged NEWLEADER, but S2&apos;s ACK is still in flight. In this run, proposals go only to servers that have finished synchronizing. Next, C1 opens a session (transaction 1.1). Which servers will get 1.1?</source>
        <translation>S1 已确认 NEWLEADER，S3 正式就任。S2 的 ACK 还在路上。现在 C1 连接上来：创建会话的事务将是 1.1。在这里，提议只发给已经同步完的服务器。谁会收到 1.1？</translation>
    </message>
    <message>
        <source>S2 missed 1.1, which was proposed too late to be part of synchronization and too early to be broadcast to S2. Next, C2 opens a session (transaction 1.2), and this time S2 gets the proposal. What will S2 do with it?</source>
        <translation>1.1 与 S2 错过了：对同步来说太晚，对广播来说太早。S2 现在已在服务，会收到下一个事务，即 C2 的会话 1.2。它会怎样处理 1.2？</translation>
    </message>
    <message>
        <source>S2 and S4 have both been elected, and neither side can hear the other. Which epoch will each leader choose?</source>
        <translation>S2 和 S4 都当选了。没有谁能同时收到两边的消息。这两台各会用哪个 epoch？</translation>
    </message>
    <message>
        <source>Both chose epoch 1. This is split brain: two leaders in the same epoch would each assign zxid 1.1 to a different transaction. If a quorum required three of the four servers, neither half could elect a leader.</source>
        <translation>两者都用了 epoch 1。同一个 epoch 有两个 leader：脑裂。现在两者都会分配 zxid 1.1，各给自己的一个事务。如果四台中需要三台，哪一半都选不出 leader。</translation>
    </message>
    <message>
        <source>S2 and S3 have committed 1.1, but S1 missed it. S2 is down. Now S1 and S3 start. A leader normally brings each follower up to date before sending UPTODATE. In this run, the leader skips that step.</source>
        <translation>S2 和 S3 提交了 1.1，S1 错过了它。S2 没有运行，S1 和 S3 启动。leader 先让所有服务器的历史与自己一致，然后才发 UPTODATE。在这里它完全不发送历史。</translation>
    </message>
    <message>
        <source>S1 is serving clients, but it has never seen 1.1. Next, C1 opens a session on S3 (transaction 2.1). What will S1&apos;s history look like afterward?</source>
        <translation>S1 为客户端提供服务，但它从没见过 1.1。现在 C1 连接 S3：创建会话的事务将是 2.1。那时 S1 的历史会是什么样？</translation>
    </message>
    <message>
        <source>S1 has applied 2.1 but skipped 1.1. No other server has that history, and S1&apos;s tree will never be correct again. To prevent this, the leader sends DIFF, TRUNC, or SNAP before UPTODATE.</source>
        <translation>S1 没有应用 1.1 就应用了 2.1：没有别的服务器有这样的历史，S1 的树再也不会正确。DIFF、TRUNC 或 SNAP 在 UPTODATE 之前到来，就是为了防止这种情况。</translation>
    </message>
    <message>
        <source>All servers have committed 1.1. The old leader, S3, proposed 1.2 but crashed before any follower received it. So 1.2 is only on S3&apos;s disk and was never committed. Now S1 and S2 start without S3.</source>
        <translation>所有服务器都提交了 1.1。之后 leader S3 提议了 1.2，还没送达任何服务器就崩溃了：除了它自己的磁盘，哪里都没有 1.2，也没有谁提交过它。S1 和 S2 启动，S3 不在。</translation>
    </message>
    <message>
        <source>S2 has been elected and has never heard of 1.2. Now S3 comes back with 1.2 in its log. What should S2 send to S3?</source>
        <translation>S2 当选了，它从没听说过 1.2。现在 S3 回来，日志里带着 1.2。S2 该怎么应答？</translation>
    </message>
    <message>
        <source>S2 should send TRUNC 1.1. In this run, it sends an empty DIFF instead, so S3 keeps its whole log. NEWLEADER comes next.</source>
        <translation>正确的应答是 TRUNC 1.1。在这里 S2 发的却是空的 DIFF，所以 S3 保留了整个日志。接下来是 NEWLEADER。</translation>
    </message>
    <message>
        <source>S3 has accepted NEWLEADER with 1.2 still in its history. Clients of S3 will see the result of 1.2, but no other client ever will. TRUNC ensures that a follower&apos;s history is a prefix of the leader&apos;s.</source>
        <translation>S3 的历史里带着 1.2，却接受了 NEWLEADER。S3 一开始服务，它的客户端就会看到 1.2 的结果；其他人永远看不到。有了 TRUNC，follower 的历史才是 leader 历史的开头部分。</translation>
    </message>
    <message>
        <source>S1 and S2 have committed 1.2, but S3 missed it. S2 is down. S1 and S3 form a quorum and have 21 s to elect a leader. In this run, votes are compared only by server id.</source>
        <translation>S1 和 S2 提交了 1.2，S3 错过了。S2 没有运行；S1 和 S3 已过半，有 21 秒时间从中选出一台。在这里，投票只比较 id。</translation>
    </message>
    <message>
        <source>S3 has been elected. Before S3 can serve clients, S1 must report its last zxid, which is 1.2. Can S1 follow a leader whose history is older than its own?</source>
        <translation>S3 当选了。在它提供服务之前，S1 要报出自己的历史到哪里：到 1.2。S1 能跟随一个知道得更少的 leader 吗？</translation>
    </message>
    <message>
        <source>No. A leader refuses a follower that is ahead of it. Thanks to this second line of defense, nothing is lost. But S3 now has no followers and must wait for initLimit to expire. Who will win the next election?</source>
        <translation>不能：leader 拒绝比自己知道得更多的 follower。这是第二道防线，所以什么也没丢。但 S3 要独自等到 initLimit 结束。下一次选举谁会胜出？</translation>
    </message>
    <message>
        <source>S3 won again. Both servers are healthy and can reach each other. Will they ever have a working leader?</source>
        <translation>又是 S3。两台服务器都正常，也能互相连通。它们会有一个提供服务的 leader 吗？</translation>
    </message>
    <message>
        <source>S2 is the leader of epoch 2. Next, C1 connects to S2 and opens a session (transaction 2.1).</source>
        <translation>S2 是 epoch 2 的 leader。C1 连到它；创建会话的事务将是 2.1。</translation>
    </message>
    <message>
        <source>S2&apos;s history is 1.1 followed by 2.1. Neither running server has heard of 1.2. Now S3 comes back and reports 1.2 as its last zxid. What should S2 send to S3?</source>
        <translation>S2 的历史是 1.1、2.1：这里没有谁听说过 1.2。现在 S3 回来，报出 1.2。S2 该发什么给它？</translation>
    </message>
    <message>
        <source>S2 doesn&apos;t have 1.2, so S3 had to drop it. TRUNC can&apos;t cross epochs, so S2 sent a snapshot (SNAP). S3&apos;s log still contains 1.2, but replay starts after the snapshot. Versions 3.3.4 and 3.4.0 added this check, and 3.5 added the SNAP.</source>
        <translation>S2 没有 1.2，所以 S3 必须丢掉它：同一 epoch 内用 TRUNC，跨 epoch 则像这里一样用快照（SNAP）。S3 的日志文件里还留着 1.2，但启动时从快照之后开始重放。这项检查始于 3.3.4 和 3.4.0，改用 SNAP 始于 3.5。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. A zxid is an epoch plus a 32-bit counter, but here the counter stops at 3. Next, C1 and C2 open sessions (transactions 1.1 and 1.2).</source>
        <translation>同一段历史，没有这个缺陷。zxid 由 epoch 和 32 位的计数器组成；这里计数器到 3 为止。C1 和 C2 连接上来：创建会话的事务将是 1.1 和 1.2。</translation>
    </message>
    <message>
        <source>Next, C1 sends a write. It would get zxid 1.3, the last one available. What will the leader do?</source>
        <translation>C1 写一次。它的 zxid 本来会是 1.3，最后一个编号。leader 会怎么做？</translation>
    </message>
    <message>
        <source>A leader never uses the last zxid. S3 stepped down instead, and epoch 2 began with the counter reset to 0. C1 got a connection loss error, as in any leader change. Next, C1 and C2 each send a write.</source>
        <translation>leader 从不使用最后一个编号：S3 退位了，大家从 epoch 2 重新开始，计数器归 0。C1 得知连接丢失，和任何一次更换 leader 时一样。现在 C1 在 epoch 2 里再写，C2 也写。</translation>
    </message>
    <message>
        <source>The new leader chose epoch 3, which has never been used. Next, C2 sends a write.</source>
        <translation>epoch 3，谁也没有用过。C2 写一次。</translation>
    </message>
    <message>
        <source>No zxid was used twice. The fix (3.3.5, 3.4.4, 3.5.0) is simple: step down before the counter runs out.</source>
        <translation>没有一个编号用过两次。修复（3.3.5、3.4.4、3.5.0）只有一条：计数器用满之前退位。</translation>
    </message>
    <message>
        <source>The symptom: servers stopped working after four billion writes in one epoch. A zxid is an epoch plus a 32-bit counter, but here the counter stops at 3. Next, C1 and C2 open sessions (transactions 1.1 and 1.2).</source>
        <translation>当时发生了什么：在一个 epoch 里写了四十多亿次之后，服务器不再提供服务。zxid 由 epoch 和 32 位的计数器组成；这里计数器到 3 为止。C1 和 C2 连接上来：创建会话的事务将是 1.1 和 1.2。</translation>
    </message>
    <message>
        <source>Next, C1 sends a write. It will get zxid 1.3, the last one available.</source>
        <translation>C1 写一次。它的 zxid 将是 1.3，最后一个编号。</translation>
    </message>
    <message>
        <source>The new leader chose epoch 2, so its first transaction will be 2.1, a zxid that is already in use. Next, C2 sends a write.</source>
        <translation>epoch 2。所以它的第一个事务将是 2.1，这个编号已经用过了。C2 写一次。</translation>
    </message>
    <message>
        <source>Two different writes now share zxid 2.1, so PrefixConsistency and Agreement are violated, too. The fix (3.3.5, 3.4.4, 3.5.0): the leader steps down before the counter runs out, and an election starts a new epoch.</source>
        <translation>2.1 被第二次用出，分给了另一个写操作：PrefixConsistency 和 Agreement 也被违反。修复（3.3.5、3.4.4、3.5.0）：计数器用满之前 leader 退位，由选举带来新的 epoch。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Next, S2 and S3 start, and C1 creates the ephemeral znode /alive (transaction 1.2). Then S1 joins.</source>
        <translation>同一段历史，没有这个缺陷。S2 和 S3 启动。C1 创建临时节点 /alive，它将是 1.2；然后 S1 加入。</translation>
    </message>
    <message>
        <source>S1 has joined and has /alive, too. Now S1 loses power. While S1 is down, C1 will close its session. That transaction, 1.3, will delete /alive.</source>
        <translation>S1 加入了，也有了 /alive。现在 S1 断电。它不在的时候，C1 关闭会话；关闭将是 1.3，/alive 随之而去。</translation>
    </message>
    <message>
        <source>S1&apos;s last zxid is still 1.2, and S1 will report that when it rejoins. What will the leader send?</source>
        <translation>S1 仍然只有 1.2，再次加入时也会如实说。leader 会发什么？</translation>
    </message>
    <message>
        <source>The leader sent 1.3 again, and /alive is gone. Now S2 is cut off, leaving S1 as the only follower. Next, C2 opens a session (transaction 1.4).</source>
        <translation>又发了一遍 1.3；/alive 没有了。现在 S2 的网络断开，S1 成了 leader 唯一的 follower。C2 连接上来：创建会话的事务将是 1.4。</translation>
    </message>
    <message>
        <source>S1 and S3 have the same history. Now S2 comes back.</source>
        <translation>S1 和 S3 的历史相同。现在 S2 回来。</translation>
    </message>
    <message>
        <source>All three servers agree. The fix (3.4.11, 3.5.4, 3.6.0): a follower updates its last zxid only when a transaction actually arrives, not when it reads the DIFF header.</source>
        <translation>三台一致。修复（3.4.11、3.5.4、3.6.0）：DIFF 的包头不改变任何东西；最后的 zxid 随每个真正到达的事务前移。</translation>
    </message>
    <message>
        <source>The symptom: an ephemeral znode remained on one server long after its session had ended. Next, S2 and S3 start, and C1 creates the ephemeral znode /alive (transaction 1.2). Then S1 joins.</source>
        <translation>当时发生了什么：会话早已结束，它的临时节点却永远留着，而且只留在一台服务器上。S2 和 S3 启动。C1 创建临时节点 /alive，它将是 1.2；然后 S1 加入。</translation>
    </message>
    <message>
        <source>S1 read 1.3 from the DIFF header and recorded it as its last zxid, but the transaction itself never arrived. Now S1 rejoins. What will the leader send?</source>
        <translation>因为 DIFF 这么说，S1 已把 1.3 记作自己最后的 zxid。1.3 本身并没有到它手里。S1 再次加入。leader 会发什么？</translation>
    </message>
    <message>
        <source>No. Nothing repairs the gap, so /alive stays on S1. The fix (3.4.11, 3.5.4, 3.6.0): a follower updates its last zxid only when a transaction actually arrives, not when it reads the DIFF header.</source>
        <translation>不会：没有什么能修好它，/alive 一直留在 S1 上。修复（3.4.11、3.5.4、3.6.0）：DIFF 的包头不改变任何东西；最后的 zxid 随每个真正到达的事务前移。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Next, S2 and S3 start, and C1 opens a session (transaction 1.1).</source>
        <translation>同一段历史，没有这个缺陷。S2 和 S3 启动。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S3&apos;s log ends at 1.2, but it has applied only 1.1 to its tree. Now S2 restarts, S1 starts, and the two form a quorum. Neither has heard of 1.2.</source>
        <translation>S3 的日志到 1.2，树只到 1.1。S2 重新启动，S1 也来了：它们已过半，却从没听说过 1.2。</translation>
    </message>
    <message>
        <source>S2 doesn&apos;t know about 1.2, so it replaced S3&apos;s tree with a snapshot (SNAP) taken at 2.1. But S3&apos;s log file still contains 1.2. Will that write reappear when S3 restarts?</source>
        <translation>S2 不认识 1.2，于是用 2.1 的快照（SNAP）全部换掉。S3 的日志文件里还留着 1.2。S3 重新启动时，它会回来吗？</translation>
    </message>
    <message>
        <source>The symptom: a znode that was never committed reappeared on one of three servers. Next, S2 and S3 start, and C1 opens a session (transaction 1.1).</source>
        <translation>当时发生了什么：一个从未提交过的 znode 又回来了，而且只在三台服务器中的一台上。S2 和 S3 启动。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S2 sent a DIFF with everything after 1.1. All the trees match, but 1.2 was never truncated from S3&apos;s log. Now S3 restarts.</source>
        <translation>S2 发了 DIFF，包含 1.1 以后的内容。各台的树一致，可是 1.2 从未从 S3 的日志里截掉。现在 S3 重新启动。</translation>
    </message>
    <message>
        <source>S3 has replayed its log, including 1.2, which its leader doesn&apos;t have. This violates processConsistency. The fix (3.4.12, 3.5.4, 3.6.0): a server that stops leading or following applies the rest of its log to its tree before it votes.</source>
        <translation>S3 重放了日志，1.2 也跟着重放了。它跟随着 leader，历史里却有 leader 没有的东西：processConsistency 被违反。修复（3.4.12、3.5.4、3.6.0）：角色结束时，服务器先把树推进到日志末尾，再去投票。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Next, S1 and S3 start, and C1 writes /a = 1 (transaction 1.2).</source>
        <translation>同一段历史，没有这个缺陷。S1 和 S3 启动，C1 写 /a = 1，这将是 1.2。</translation>
    </message>
    <message>
        <source>S3 is the leader, S1 is a follower, and /a = 1 is committed. Now S2 starts with an empty disk, so it will need a snapshot.</source>
        <translation>S3 是 leader，S1 跟随它，/a = 1 已提交。现在 S2 从空白启动，需要一份快照。</translation>
    </message>
    <message>
        <source>S2 still has /a = 3. Next, there is one more write, 1.5.</source>
        <translation>S2 仍然是 /a = 3。现在来了下一次写 1.5。</translation>
    </message>
    <message>
        <source>All three servers agree. The fix (3.5.5, 3.6.0) changes the order: the leader takes and sends the snapshot before it queues NEWLEADER.</source>
        <translation>三台一致。修复（3.5.5、3.6.0）就是顺序：先读取并发送快照，NEWLEADER 再入队。</translation>
    </message>
    <message>
        <source>The symptom: a follower that had caught up from a snapshot kept an old value, and nothing ever corrected it. Next, S1 and S3 start, and C1 writes /a = 1 (transaction 1.2).</source>
        <translation>当时发生了什么：一台靠快照回来的 follower 一直用着旧值，没有什么纠正过它。S1 和 S3 启动，C1 写 /a = 1，这将是 1.2。</translation>
    </message>
    <message>
        <source>S3 will queue three things for S2: /a = 2 (1.3), NEWLEADER, and /a = 3 (1.4). Only then will S3 take the snapshot, which it sends ahead of the queue. Which value will S2 end up with?</source>
        <translation>S3 将为 S2 排入队列：/a = 2（1.3）、NEWLEADER、/a = 3（1.4）。到那时它才读取树，并抢在这一切之前发走。S2 会得到哪个值？</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Only S3 has 1.2, the last write of an earlier leader. Each disk write takes 100 ms. Now S1 and S3 start. When is it safe for S3 to serve clients?</source>
        <translation>同一段历史，没有这个缺陷：只有 S3 有 1.2，那是先前一个 leader 最后的一次写。S1 和 S3 启动。磁盘写一次要 100 毫秒。S3 什么时候才可以提供服务？</translation>
    </message>
    <message>
        <source>S3 is cut off, and S1 lost power before 1.2 reached its disk. Now S1 restarts, S2 starts, and the two form a quorum. Neither has 1.2. What will happen to that write?</source>
        <translation>S3 的网络断了，S1 在 1.2 落盘之前断了电。S1 重新启动，S2 也来了：已过半，可两台都没有 1.2。1.2 会怎么样？</translation>
    </message>
    <message>
        <source>S1 and S2 have elected S2, which doesn&apos;t have 1.2. That is safe, because no client ever saw 1.2. Now S3 comes back with 1.2 still in its log.</source>
        <translation>S1 和 S2 选出了没有 1.2 的 S2。什么也没丢：1.2 从没有给谁看过。现在 S3 带着 1.2 回来。</translation>
    </message>
    <message>
        <source>S3 has dropped 1.2, and all three servers agree. The fix (3.5.10, 3.6.3, 3.7.0; completed in 3.8.5 and 3.9.2): write to disk, then acknowledge NEWLEADER. Until 3.9.3, clients could still see an incomplete tree (ZOOKEEPER-3023), but no data was lost.</source>
        <translation>S3 丢掉了 1.2，三台一致。修复（3.5.10、3.6.3、3.7.0，直到 3.8.5 和 3.9.2 才完整）：先写盘，再确认 NEWLEADER。在 3.9.3 之前，follower 仍然在树还不完整时就开始服务（3023）；单凭这一点不会丢失什么。</translation>
    </message>
    <message>
        <source>S1 acknowledged NEWLEADER while 1.2 was only in memory (ZOOKEEPER-3911). So S3 believes that a quorum has 1.2 and lets clients read /t-1-2. S1 is also serving clients, although its tree doesn&apos;t have 1.2 yet (ZOOKEEPER-3023).</source>
        <translation>S1 只在内存里有 1.2 就确认了 NEWLEADER（3911）。于是 S3 以为过半服务器都有 1.2，让客户端读到了 /t-1-2。S1 也在服务，可它的树还缺 1.2（3023）。</translation>
    </message>
    <message>
        <source>S1 is the leader, but it is missing data that clients could read on the old leader. This violates leaderLogCompleteness. Now S3 comes back with 1.2 still in its log.</source>
        <translation>S1 当了 leader，却没有旧 leader 已经提供过的东西：leaderLogCompleteness 被违反。现在 S3 带着 1.2 回来。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Now S1 and S2 start. S3 will join them later.</source>
        <translation>同一段历史，没有这个缺陷。S1 和 S2 启动；S3 随后加入。</translation>
    </message>
    <message>
        <source>From now on, C1 writes nonstop, and each disk write takes a second, so there is always an uncommitted proposal. S3 joins and has 5 s to catch up with the others. Will it make it?</source>
        <translation>现在 C1 不停地写，磁盘每写一次要一秒：总有一次写已经提议、还没有提交。S3 加入，有 5 秒时间赶上别人。它赶得上吗？</translation>
    </message>
    <message>
        <source>All three servers have the same tree. The fix (3.9.3): committed transactions are kept separate from pending ones.</source>
        <translation>三台的树一致。修复（3.9.3）：已提交的和仍在途的分开保存。</translation>
    </message>
    <message>
        <source>The symptom: a server couldn&apos;t rejoin a busy ensemble. As long as clients kept writing, every attempt ended in a NullPointerException. Now S1 and S2 start. S3 will join them later.</source>
        <translation>当时发生了什么：一台服务器回不到忙碌的集群里。它加入，遇到空指针失败，再加入，客户端写多久就反复多久。S1 和 S2 启动；S3 随后加入。</translation>
    </message>
    <message>
        <source>S3 joined only after the client stopped writing. The bug is still in 3.8.6, the latest 3.8 release. The fix (3.9.3): committed and pending transactions are kept separate, and an early COMMIT is set aside.</source>
        <translation>直到客户端写完，S3 才加入成功。3.8 分支最新的 3.8.6 仍有这个缺陷。修复（3.9.3）：已提交的和仍在途的分开保存，UPTODATE 之前的 COMMIT 只先记下。</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Every server has 1.1, and S1 is down. Next, S2 and S3 start, and C1 opens a session (transaction 2.1).</source>
        <translation>同一段历史，没有这个缺陷。S2 和 S3 启动；S1 不运行。三台都有 1.1。C1 连接上来；创建会话的事务将是 2.1。</translation>
    </message>
    <message>
        <source>S1 is still writing 2.1. The new epoch can&apos;t be written yet, so S1&apos;s disk has epoch 1. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 还在写 2.1，它的磁盘上仍是 epoch 1：新 epoch 的编号要等。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>S1 lost 2.1 in the power failure, and S3 is cut off. S1&apos;s disk has epoch 1 and zxid 1.1. S2&apos;s disk has epoch 2 and zxid 2.1. Now S1 and S2 start. Which one will become the leader?</source>
        <translation>S1 断电，2.1 也随之丢失；S3 的网络断了。S1 和 S2 启动：S1 的磁盘上是 epoch 1 和 1.1，S2 的是 epoch 2 和 2.1。谁会当 leader？</translation>
    </message>
    <message>
        <source>S2 won because its epoch is newer. It also has 2.1, which it has sent to S1. Now S3 comes back.</source>
        <translation>是 S2：它的 epoch 更新，也有 2.1。S1 收到了 2.1。现在 S3 回来。</translation>
    </message>
    <message>
        <source>All three servers have 2.1. The fix (3.8.5, 3.9.2): write the leader&apos;s transactions first, then write currentEpoch, and only then acknowledge NEWLEADER.</source>
        <translation>大家都有 2.1。修复（3.8.5、3.9.2）：先写 leader 发来的事务，再写 currentEpoch，然后确认 NEWLEADER。</translation>
    </message>
    <message>
        <source>The symptom: a server that was missing a committed write became the leader and made the others truncate that write. Every server has 1.1, and S1 is down. Next, S2 and S3 start, and C1 opens a session (transaction 2.1).</source>
        <translation>当时发生了什么：一台从未有过某次已提交写入的服务器当上了 leader，让其他服务器截掉了它。三台都有 1.1。S1 不运行。接下来 S2 和 S3 启动，C1 创建会话（事务 2.1）。</translation>
    </message>
    <message>
        <source>S1 lost 2.1 in the power failure, and S3 is cut off. S1&apos;s disk has epoch 3 and zxid 1.1. S2&apos;s disk has epoch 2 and zxid 2.1. Now S1 and S2 start. Which one will become the leader?</source>
        <translation>S1 断电，2.1 也随之丢失；S3 的网络断了。S1 和 S2 启动：S1 的磁盘上是 epoch 3 和 1.1，S2 的是 epoch 2 和 2.1。谁会当 leader？</translation>
    </message>
    <message>
        <source>Epochs are compared first, so S1 is the leader even though it lacks 2.1. S2 had to drop 2.1 after C1 was told that it succeeded. This violates committedLogDurability and leaderLogCompleteness. Now S3 comes back.</source>
        <translation>先比较 epoch：S1 当了 leader，S2 只得截掉 2.1，而 C1 已经得到过应答。committedLogDurability 被违反，leaderLogCompleteness 也被违反：S1 没有已提交的事务，却当了 leader。现在 S3 回来。</translation>
    </message>
    <message>
        <source>S3 has lost 2.1 as well. A server&apos;s currentEpoch implies that it has that epoch&apos;s history. The fix (3.8.5, 3.9.2): write the leader&apos;s transactions first, then write currentEpoch, and only then acknowledge NEWLEADER.</source>
        <translation>S3 也丢掉了 2.1。当前 epoch 是为属于它的历史作担保的。修复（3.8.5、3.9.2）：先写 leader 发来的事务，再写 currentEpoch，然后确认 NEWLEADER。</translation>
    </message>
    <message>
        <source>S3 has dropped 1.2, and all three servers agree. The fix (3.8.5, 3.9.2): NEWLEADER is acknowledged when the fsync completes, not when the write is queued.</source>
        <translation>S3 丢掉了 1.2，三台一致。修复（3.8.5、3.9.2）：fsync 完成时才确认 NEWLEADER，而不是下令写盘时。</translation>
    </message>
    <message>
        <source>The fix for ZOOKEEPER-3911 handed transactions to the logging thread but didn&apos;t wait for them to be written. Only S3 has 1.2, the last write of an earlier leader. Each disk write takes 100 ms. Now S1 and S3 start.</source>
        <translation>当时发生了什么：ZOOKEEPER-3911 的修复把事务交给写日志的线程，却没有等它写完。只有 S3 有 1.2，那是先前一个 leader 最后的一次写。S1 和 S3 启动。磁盘写一次要 100 毫秒。</translation>
    </message>
    <message>
        <source>S1 queued the disk write for 1.2 and acknowledged NEWLEADER right away. So S3 believes that a quorum has 1.2 and lets clients read /t-1-2, the znode that 1.2 created. But S1&apos;s disk write hasn&apos;t finished.</source>
        <translation>S1 下令写 1.2，马上就确认了 NEWLEADER。于是 S3 以为过半服务器都有 1.2，开始服务：客户端在它那里读得到 1.2 创建的 /t-1-2。可 S1 的磁盘还在写。</translation>
    </message>
    <message>
        <source>S1 is following S3. Next, S3 sends 1.2 and NEWLEADER. Which of the two must S1 acknowledge first?</source>
        <translation>S1 跟随 S3，S3 会把 1.2 和 NEWLEADER 发给它。S1 必须先确认哪一个？</translation>
    </message>
    <message>
        <source>S1 wrote 1.2 to disk and acknowledged NEWLEADER first. It sent the ACK for 1.2 only after UPTODATE. S3 is the established leader and is serving C1. Will it stay that way?</source>
        <translation>S1 写下 1.2，确认了 NEWLEADER；1.2 本身在 UPTODATE 之后才确认。S3 正式就任，C1 得到服务。会一直这样吗？</translation>
    </message>
    <message>
        <source>Yes. The fix (3.8.5, 3.9.2): a single thread writes the log and sends the ACKs, starting with the ACK for NEWLEADER.</source>
        <translation>会。修复（3.8.5、3.9.2）：写盘和确认由同一个线程完成，NEWLEADER 的 ACK 在先。</translation>
    </message>
    <message>
        <source>S1 is following S3. Next, S3 sends 1.2 and NEWLEADER. On S1, one thread logs and acknowledges 1.2 while another acknowledges NEWLEADER. In this run, the first thread is faster. Does that matter?</source>
        <translation>S1 跟随 S3，S3 会把 1.2 和 NEWLEADER 发给它。S1 里面有两个线程在工作：一个写日志并确认 1.2，另一个确认 NEWLEADER。这里第一个更快。这要紧吗？</translation>
    </message>
    <message>
        <source>Until initLimit (20 s) expired. On the second attempt, S1 already had 1.2, so it had no other ACK to send. S3 is now serving clients. The fix (3.8.5, 3.9.2): one thread sends all ACKs, starting with the NEWLEADER ACK.</source>
        <translation>直到 initLimit（20 秒）过去。下一轮里 S1 已经有 1.2，不会再有 ACK 抢先，S3 现在开始服务了。修复（3.8.5、3.9.2）：同一个线程，NEWLEADER 的 ACK 在先。</translation>
    </message>
    <message>
        <source>All three servers have 2.1. The fix (3.8.5, 3.9.2): one thread writes the log, writes currentEpoch, acknowledges NEWLEADER, and, after UPTODATE, acknowledges the transactions. The five “Join order” demos reorder these steps.</source>
        <translation>三台都有 2.1。修复（3.8.5、3.9.2）：加入的线程自己写日志，再写 currentEpoch，再确认 NEWLEADER，事务则在 UPTODATE 之后确认。缺陷演示里有这四步的五种顺序。</translation>
    </message>
    <message>
        <source>The symptom: transactions reported to clients as successful were gone after two restarts. Every server has 1.1, and S1 is down. Next, S2 and S3 start, and C1 opens a session (transaction 2.1).</source>
        <translation>当时发生了什么：客户端已经得到应答的事务，两次重启之后没有了。S2 和 S3 启动；S1 不运行。三台都有 1.1。C1 连接上来；创建会话的事务将是 2.1。</translation>
    </message>
    <message>
        <source>S3 is the leader of epoch 3 and is serving clients. S1&apos;s disk has epoch 3, but 2.1 isn&apos;t there yet. Now S1 loses power, and S3 is cut off.</source>
        <translation>S3 在 epoch 3 里正式就任并开始服务。S1 的磁盘上是 epoch 3，2.1 还没有写进去。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>S3 has lost 2.1 as well. The fix (3.8.5, 3.9.2): one thread writes the log, writes currentEpoch, acknowledges NEWLEADER, and, after UPTODATE, acknowledges the transactions. The five “Join order” demos reorder these steps.</source>
        <translation>S3 也丢掉了 2.1。修复（3.8.5、3.9.2）：加入的线程自己写日志，再写 currentEpoch，再确认 NEWLEADER，事务则在 UPTODATE 之后确认。缺陷演示里有这四步的五种顺序。</translation>
    </message>
    <message>
        <source>Joining a leader takes four steps, and each of these five demos runs them in a different order. Every server has 1.1, and S1 is down. Next, S2 and S3 start, and C1 opens a session (transaction 2.1).</source>
        <translation>加入的服务器要走四步。五个演示用同一个场景，各试一种顺序。S2 和 S3 启动；S1 不运行。三台都有 1.1。C1 连接上来；创建会话的事务将是 2.1。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. Here, S1 will write the epoch and acknowledge NEWLEADER but won&apos;t log 2.1 until UPTODATE. What can go wrong?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。顺序 1：S1 会写下 epoch 并确认 NEWLEADER，但要到 UPTODATE 之后才把 2.1 写入日志。会出什么问题？</translation>
    </message>
    <message>
        <source>S1 has sent its ACK, and S3 is the leader and is serving clients. But 2.1 isn&apos;t on S1&apos;s disk yet. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 已经确认，S3 正式就任并开始服务，2.1 还没有写进 S1 的磁盘。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>2.1 is gone from every server (ZOOKEEPER-3911). By writing the epoch and sending the ACK, S1 vouched for a history that wasn&apos;t on its disk.</source>
        <translation>所有服务器上都没有 2.1 了（ZOOKEEPER-3911）。S1 用 epoch 和 ACK 为一段不在自己磁盘上的历史作了担保。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. This time, S1 will write the epoch, queue the disk write for 2.1, and acknowledge NEWLEADER without waiting. What can go wrong?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。顺序 2：S1 会写下 epoch，把 2.1 排入写盘队列，不等写完就确认 NEWLEADER。会出什么问题？</translation>
    </message>
    <message>
        <source>S1 has sent its ACK, and S3 is the leader and is serving clients. But S1 is still writing 2.1 to disk. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 已经确认，S3 正式就任并开始服务，2.1 还在写往 S1 磁盘的路上。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>2.1 is gone from every server (ZOOKEEPER-4785, ZOOKEEPER-4646). Versions 3.5.10, 3.6.3, and 3.7.0 started the disk write before sending the ACK but didn&apos;t wait for it to finish.</source>
        <translation>到处都没有 2.1 了（ZOOKEEPER-4785、ZOOKEEPER-4646）。3.5.10、3.6.3 和 3.7.0 把写盘挪到了确认之前，却没有等它写完。</translation>
    </message>
    <message>
        <source>Join order 3 of 5 (one race in 3.8.4, isolated): epoch, log write, ACK</source>
        <translation>加入的顺序，五种之三（3.8.4 的竞态之一，单独拿出来看）：epoch、落盘、ACK</translation>
    </message>
    <message>
        <source>S1 hasn&apos;t sent its ACK, so there is no established leader, and no server is serving clients. But S1&apos;s disk already has epoch 3, and 2.1 isn&apos;t there yet. Now S1 loses power, and S3 is cut off.</source>
        <translation>没有作过虚假的确认：没有 leader 正式就任，没有谁提供服务。可 S1 的磁盘上已经是 epoch 3，而 2.1 不在上面。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>2.1 is gone from every server (ZOOKEEPER-4643). Writing the epoch too early is enough to lose a write, even if no ACK is sent.</source>
        <translation>所有服务器上都没有 2.1 了（ZOOKEEPER-4643）。即使没有发出任何 ACK，过早写入 epoch 也足以丢掉一次写。</translation>
    </message>
    <message>
        <source>Join order 4 of 5 (another race in 3.8.4, isolated): log write, transaction ACK, NEWLEADER ACK</source>
        <translation>加入的顺序，五种之四（3.8.4 的另一个竞态，单独拿出来看）：落盘、事务的 ACK、NEWLEADER 的 ACK</translation>
    </message>
    <message>
        <source>S2 was elected. S1 sent its ACK for 2.1 first. S2 mistook that ACK for an invalid NEWLEADER ACK and is waiting for a valid one. A quorum is running, but no server is serving clients. How long will this last?</source>
        <translation>S2 当选了。S1 写下 2.1，先于 NEWLEADER 确认了它；S2 把它当成错误的 NEWLEADER 确认，接着等下一个。已经过半，却没有 leader 正式就任，没有谁提供服务。这会持续多久？</translation>
    </message>
    <message>
        <source>It lasted until initLimit (20 s) expired and a new election began. By then, S1 already had 2.1, so S2 is now serving clients. Next, S3 comes back.</source>
        <translation>直到 initLimit（20 秒）过去。随后重新选举；S1 那时已经有 2.1，S2 现在开始服务了。S3 回来。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. This time, S1 will log 2.1, write the epoch, acknowledge NEWLEADER, and acknowledge 2.1 after UPTODATE.</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。顺序 5：S1 会把 2.1 写入日志，再写 epoch，再确认 NEWLEADER，到 UPTODATE 之后才确认 2.1。</translation>
    </message>
    <message>
        <source>Both servers have elected S3, but neither can reach it. A second round begins, and each server votes for itself. The delayed votes from the first round will arrive next. Should they count?</source>
        <translation>两台都选了 S3，却谁也连不上它。于是第二轮开始，各投自己一票。随后第一轮的选票才会到达。它们该不该计入？</translation>
    </message>
    <message>
        <source>S3 was elected twice but never established itself as the leader, so clients get no service. This is why votes are compared by epoch first and zxid second: the winner must be a server that the others can follow.</source>
        <translation>S3 两次都当选，却从没有 leader 正式就任，没有谁提供服务。所以先比较最新的 epoch，再比较最新的 zxid：选出一台别人能够跟随的服务器。</translation>
    </message>
    <message>
        <source>Epochs are compared first, so S1 is the leader even though it lacks 2.1. S2 had to drop 2.1 after C1 was told that it succeeded. This violates committedLogDurability and leaderLogCompleteness. Later, S3 comes back.</source>
        <translation>先比较 epoch：S1 当了 leader，S2 只得截掉 2.1，而 C1 已经得到过应答。committedLogDurability 被违反，leaderLogCompleteness 也被违反：S1 没有已提交的事务，却当了 leader。过一段时间 S3 回来。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. This time, S1 will write the epoch, log 2.1, and acknowledge NEWLEADER only after 2.1 is on disk. Is that enough?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。顺序 3：S1 会先写 epoch，再把 2.1 写入日志，等它落盘才确认 NEWLEADER。这样够吗？</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. This time, S1 will log and acknowledge 2.1, write the epoch, and then acknowledge NEWLEADER. (The real 3.8.4 wrote the epoch first.) Will anything be lost?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。顺序 4：S1 会把 2.1 写入日志并确认，再写 epoch，然后确认 NEWLEADER。（真正的 3.8.4 最先写 epoch。）会丢什么吗？</translation>
    </message>
    <message>
        <source>S2 sent a DIFF because it checked only that 1.2 lies between its oldest and newest zxids. So S3 keeps a write that its leader doesn&apos;t have, violating processConsistency and PrefixConsistency. The fix (3.3.4, 3.4.0): the leader looks for that exact zxid and, if it is missing, makes the learner drop it.</source>
        <translation>S2 发了 DIFF：1.2 在它最旧和最新的 zxid 之间，而 3.3.4 之前只问到这里为止。于是 S3 保留了 leader 没有的 1.2：processConsistency 和 PrefixConsistency 被违反。修复（3.3.4、3.4.0）：leader 要找 1.2 本身；找不到，learner 就得丢掉它。</translation>
    </message>
    <message>
        <source>S3 had to drop 1.2, which clients could read. The fix (3.5.10, 3.6.3, 3.7.0; completed in 3.8.5 and 3.9.2): write to disk, then acknowledge NEWLEADER. Until 3.9.3, clients could still see an incomplete tree (ZOOKEEPER-3023), but no data was lost.</source>
        <translation>S3 只得扔掉 1.2，而客户端先前在它那里读得到。修复（3.5.10、3.6.3、3.7.0，直到 3.8.5 和 3.9.2 才完整）：先写盘，再确认 NEWLEADER。在 3.9.3 之前，follower 仍然在树还不完整时就开始服务（3023）；单凭这一点不会丢失什么。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. S1 will write 2.1 first, then the new epoch.</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。S1 会先写 2.1，再写新的 epoch。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. S1 will write the new epoch first, then 2.1. Does the order matter?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。S1 会先写新的 epoch，再写 2.1。先后顺序要紧吗？</translation>
    </message>
    <message>
        <source>S3 had to drop 1.2, which clients could already read. The fix (3.8.5, 3.9.2): NEWLEADER is acknowledged when the fsync completes, not when the write is queued. ZOOKEEPER-4785 reports another case of data loss in the same code.</source>
        <translation>S3 只得扔掉 1.2，而客户端先前在它那里读得到。修复（3.8.5、3.9.2）：fsync 完成时才确认 NEWLEADER，而不是下令写盘时。ZOOKEEPER-4785 是同一段代码，因另一次丢失被第二次发现。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. S1 will write 2.1 to disk before it writes epoch 3 or sends its ACK.</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。S1 会先把 2.1 写盘，然后才写 epoch 3、发送 ACK。</translation>
    </message>
    <message>
        <source>2.1 is committed, and C1 is connected. Now S2 loses power, and S3 loses its quorum. Then S1 joins and receives 2.1 and NEWLEADER. S1 will write the new epoch and acknowledge NEWLEADER without waiting for 2.1 to reach its disk. What can go wrong?</source>
        <translation>2.1 已提交，C1 也已连上。现在 S2 断电，S3 失去过半支持。随后 S1 加入，收到 2.1 和 NEWLEADER。S1 会写下新的 epoch，不等 2.1 落盘就确认 NEWLEADER。会出什么问题？</translation>
    </message>
    <message>
        <source>S3 is the leader and forms a quorum with S1. Now S3 is cut off. S1 restarts, S2 starts, and the two form a quorum without S3.</source>
        <translation>S3 是 leader，它和 S1 已过半。现在 S3 被隔开。S1 重新启动，S2 也一起启动：没有 S3 也过半。</translation>
    </message>
    <message>
        <source>S3 is the leader, and 1.1 is on both disks. Now S2 crashes. S3 will accept one more write, 1.2, before it notices that it has lost its quorum. Then S3 will be cut off.</source>
        <translation>S3 是 leader，两块磁盘上都有 1.1。现在 S2 出故障。S3 还没发现自己失去过半支持，会再接受一次写：1.2。随后它的网络也断开。</translation>
    </message>
    <message>
        <source>S3 has been elected and has sent 1.2 to S1. Until 1.2 is on S1&apos;s disk, S1 won&apos;t acknowledge NEWLEADER, and S3 won&apos;t serve clients.</source>
        <translation>S3 当选，发送了 1.2。S1 先写盘；写完之前 S1 不确认 NEWLEADER，S3 不为任何人服务。</translation>
    </message>
    <message>
        <source>S1&apos;s disk already has epoch 3, but 2.1 isn&apos;t there yet. S1 hasn&apos;t acknowledged NEWLEADER, and no server is serving clients. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 的磁盘上已经是 epoch 3，2.1 还没有写进去。S1 没有确认 NEWLEADER，没有谁提供服务。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>S1 is still writing 2.1, and its disk still has epoch 1. S1 hasn&apos;t acknowledged NEWLEADER, so S3 isn&apos;t serving clients. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 还在写 2.1。它的磁盘上是 epoch 1，它没有确认 NEWLEADER，S3 不为任何人服务。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>S1 is still writing 2.1 and hasn&apos;t acknowledged NEWLEADER, so there is no established leader. Now S1 loses power, and S3 is cut off.</source>
        <translation>S1 还在写 2.1，没有确认 NEWLEADER。没有 leader 正式就任。现在 S1 断电，S3 的网络断开。</translation>
    </message>
    <message>
        <source>S2 won because its epoch is newer. It sent 2.1 to S1, which wrote the transaction to disk before acknowledging NEWLEADER. Later, S3 comes back.</source>
        <translation>是 S2：它的 epoch 更新，也有 2.1。S1 收到 2.1，写完之后才确认 NEWLEADER。过一段时间 S3 回来。</translation>
    </message>
    <message>
        <source>Why does a client give up on a healthy server?</source>
        <translation>客户端为什么放弃一台正常的服务器？</translation>
    </message>
    <message>
        <source>Two clients are connected to the same server, and all the disks are now slow. C1 sends a write, while C2 is idle. Both keep sending pings.</source>
        <translation>同一台服务器的两个客户端。现在所有磁盘都很慢：C1 写入，C2 没有请求。两者都在发 ping。</translation>
    </message>
    <message>
        <source>Pings are queued per session, like any other request. C1&apos;s ping is stuck behind its write, while C2&apos;s pings get replies. What will C1 conclude about its server?</source>
        <translation>ping 和别的请求一样属于它的会话：C1 的 ping 排在写请求后面等待，C2 的 ping 得到应答。C1 会怎样看待它的服务器？</translation>
    </message>
    <message>
        <source>C1 has heard nothing for two-thirds of its session timeout, so it gives up on a healthy server. Its write ends with CONNECTIONLOSS, which means that the outcome is unknown.</source>
        <translation>C1 在会话超时时间的三分之二内什么也没有听到，于是放弃了一台运行正常的服务器。它的写入结果如何，它不知道：CONNECTIONLOSS。</translation>
    </message>
    <message>
        <source>A single server: what does a read wait for?</source>
        <translation>只有一台服务器：读请求要等什么？</translation>
    </message>
    <message>
        <source>When the configuration lists only one server, that server runs in standalone mode. There is no election, and it starts serving clients as soon as it has loaded its data.</source>
        <translation>配置中只有一台服务器时，它以 standalone 方式运行：没有投票，也没有选举，读完磁盘就开始服务。</translation>
    </message>
    <message>
        <source>In an ensemble, a read waits only for writes from its own session, so C2 would already have its reply.</source>
        <translation>如果是多台服务器的集群，C2 此时早已得到应答：在那里，读取只排在本会话自己的写请求后面。</translation>
    </message>
    <message>
        <source>C1 reconnects to S2 and looks for its UUID among the children. The create isn&apos;t committed yet, so C1 finds nothing and sends the create again. On the leader, this read would have waited for the first create.</source>
        <translation>C1 连到 S2，在子节点中查找自己的 uuid。那次 create 已经提议，但还没有提交：什么也没有。于是 C1 再创建一次。如果连到 leader，这次查找就会排在第一次 create 后面等待。</translation>
    </message>
    <message>
        <source>Within two minutes, the Eureka servers on each side will evict the instances they no longer hear from, and the two lists will differ. Self-preservation is disabled here. By default, both sides would keep every instance.</source>
        <translation>两分钟后，Eureka 的每一侧都会忘掉不向那里续约的实例：两个不一致的注册表，各自作答。这需要像这里一样关闭自我保护；默认情况下两边都会保留一切。</translation>
    </message>
    <message>
        <source>ack-outlives-trunc fixed: a write is committed only after a quorum has it</source>
        <translation>ack-outlives-trunc 修复后：过半服务器有了写操作，才提交</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Next, all servers start, and C1 opens a session (transaction 1.1).</source>
        <translation>同一段历史，没有这个缺陷。所有服务器启动。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S3 is the leader, and 1.1 is on every disk. From now on, a disk write takes 200 ms on S3 and a full second on S1. Next, C1 creates /x (transaction 1.2).</source>
        <translation>S3 是 leader，1.1 在所有磁盘上。从现在起，S3 的磁盘每次写要 200 毫秒，S1 的要 1 秒。C1 创建 /x：1.2。</translation>
    </message>
    <message>
        <source>S2 has acknowledged 1.2, but S1 and S3 are still writing it. Next, S2 disconnects and rejoins with a slow disk. S3 will tell S2 to truncate 1.2 and will then resend the proposal. Will the old ACK still count?</source>
        <translation>S2 已确认 1.2；S1 和 S3 还在写。S2 将断开连接并重新加入，磁盘也变慢。S3 会让它截掉 1.2，再重新发送。旧的 ACK 还算数吗？</translation>
    </message>
    <message>
        <source>No. S3 discarded the old ACK and waited for a second disk before it committed 1.2 and replied to C1. Now all three servers lose power, and then S1 and S2 restart.</source>
        <translation>不算：S3 收回了它。所以 S3 只能等另一块磁盘写完，然后才提交 1.2 并应答 C1。现在全部断电；S1 和 S2 启动。</translation>
    </message>
    <message>
        <source>Both servers have 1.2. Now S3 comes back.</source>
        <translation>它们有 1.2。现在 S3 回来。</translation>
    </message>
    <message>
        <source>All three servers have the write. This fix is ZabLab&apos;s own: ZooKeeper still has the bug as of 3.9.5.</source>
        <translation>三台都有它。ZooKeeper 直到 3.9.5 都没有修复；这个修复是 ZabLab 自己的。</translation>
    </message>
    <message>
        <source>ack-outlives-trunc in 3.8.6: a write that is on only one disk is committed and then lost</source>
        <translation>3.8.6 里的 ack-outlives-trunc：只在一块磁盘上的写操作被提交，然后丢失</translation>
    </message>
    <message>
        <source>The risk: a write that is on only one disk can be committed and then lost. Next, all servers start, and C1 opens a session (transaction 1.1).</source>
        <translation>可能发生什么：一次写只在一台服务器的磁盘上就被提交，然后丢失。所有服务器启动。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>Yes. The old ACK plus S3&apos;s own ACK formed a quorum, so S3 committed 1.2 and replied to C1. But 1.2 is only on S3&apos;s disk, because S2 is still rewriting it. Now all three servers lose power, and then S1 and S2 restart.</source>
        <translation>算：加上 S3 自己的 ACK，1.2 已过半。它被提交，C1 也得到了应答。可是只有 S3 的磁盘上有它：S2 还在重新写。现在全部断电；S1 和 S2 启动。</translation>
    </message>
    <message>
        <source>Neither the new leader nor its follower has 1.2, so /x is lost. This violates leaderLogCompleteness. Now S3 comes back.</source>
        <translation>它们一个当 leader，一个跟随，都没有 1.2：leaderLogCompleteness 被违反，/x 丢了。现在 S3 回来。</translation>
    </message>
    <message>
        <source>S3 had to truncate 1.2, too. ZooKeeper still has this bug as of 3.9.5.</source>
        <translation>S3 也只好截掉 1.2。ZooKeeper 直到 3.9.5 都没有修复。</translation>
    </message>
    <message>
        <source>vote-forgets-log fixed: the committed write survives</source>
        <translation>vote-forgets-log 修复后：已提交的写操作保留下来</translation>
    </message>
    <message>
        <source>The transaction and the epoch are now on S1&apos;s disk. Next, S3 is cut off before UPTODATE arrives, and S2 comes back with epoch 2 and zxid 2.1. Which epoch and zxid will S1 put in its vote?</source>
        <translation>两样都在 S1 的磁盘上了。UPTODATE 还没有到，S3 的网络就断了。S2 回来：epoch 2，还有 2.1。S1 会拿什么去投票？</translation>
    </message>
    <message>
        <source>S1 voted with epoch 3 and zxid 2.1, because it reread its log when it stopped following. Now S3 comes back.</source>
        <translation>拿 epoch 3 和 2.1：角色结束时，S1 重新读取了日志。现在 S3 回来。</translation>
    </message>
    <message>
        <source>All three servers have 2.1. The fix (3.9.3): committed transactions are applied before the epoch is written.</source>
        <translation>大家都有 2.1。修复（3.9.3）：先应用已提交的内容，再写 epoch。</translation>
    </message>
    <message>
        <source>vote-forgets-log in 3.8.6: a committed write is deleted everywhere</source>
        <translation>3.8.6 里的 vote-forgets-log：已提交的写操作在所有服务器上被删除</translation>
    </message>
    <message>
        <source>The risk: a write can be truncated even after it has reached two of three disks and the client has received a reply. Every server has 1.1, and S1 is down. Next, S2 and S3 start, and C1 opens a session (transaction 2.1).</source>
        <translation>可能发生什么：一次写已在三块磁盘中的两块上，客户端也得到了应答，却被截掉了。S2 和 S3 启动；S1 不启动。大家都有 1.1。C1 连接上来；创建会话的事务将是 2.1。</translation>
    </message>
    <message>
        <source>S1 voted with epoch 3 and zxid 1.1: its tree didn&apos;t have 2.1 yet, and it never checked its log. S1 won with its newer epoch and made S2 truncate 2.1. This violates committedLogDurability. Now S3 comes back.</source>
        <translation>拿 epoch 3 和 1.1：树上还没有 2.1，也没有谁去看日志。S1 凭 epoch 当上 leader，S2 只好截掉 2.1：committedLogDurability 被违反。现在 S3 回来。</translation>
    </message>
    <message>
        <source>S3 has lost 2.1 as well. The fix (3.9.3): committed transactions are applied before the epoch is written.</source>
        <translation>S3 也丢了 2.1。修复（3.9.3）：先应用已提交的内容，再写 epoch。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1549 fixed: the uncommitted write doesn&apos;t come back</source>
        <translation>ZOOKEEPER-1549 修复后：未提交的写操作不再出现</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S3 was the leader when the power failed, and 1.2 had reached only its own disk. S1 and S2 have just 1.1. Now S1 and S3 start.</source>
        <translation>同一段历史，没有这个缺陷。断电时 S3 是 leader，1.2 只写进了它自己的磁盘。S1 和 S2 有 1.1。S1 和 S3 启动。</translation>
    </message>
    <message>
        <source>S3 has been elected. A new leader starts by writing a snapshot of its tree, and S3&apos;s snapshot includes 1.2. Next, both servers lose power before S1 hears about 1.2. Then S1 and S2 start.</source>
        <translation>S3 当选。新 leader 先把自己的树写成快照，1.2 就在里面。S1 还没有听说 1.2，两台又都断电了。S1 和 S2 启动。</translation>
    </message>
    <message>
        <source>Yes. S3 deleted the snapshot that contained data newer than 1.1 and loaded an older one. This fix is ZabLab&apos;s own: ZooKeeper still has the bug as of 3.9.5.</source>
        <translation>没有了：S3 删掉了内容超过 1.1 的快照，改读更旧的一份。ZooKeeper 直到 3.9.5 都没有修复；这个修复是 ZabLab 自己的。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1549 in 3.8.6: an uncommitted write comes back on one server</source>
        <translation>3.8.6 里的 ZOOKEEPER-1549：未提交的写操作在一台服务器上重现</translation>
    </message>
    <message>
        <source>The symptom: an uncommitted write reappeared on one server even after it was truncated. S3 was the leader when the power failed, and 1.2 had reached only its own disk. S1 and S2 have just 1.1. Now S1 and S3 start.</source>
        <translation>当时发生了什么：一次从未提交过的写又回来了，只在三台服务器中的一台上，尽管它的 leader 让它截掉了这次写。断电时 S3 是 leader，1.2 只写进了它自己的磁盘。S1 和 S2 有 1.1。S1 和 S3 启动。</translation>
    </message>
    <message>
        <source>No. S3 truncated its log but then loaded its newest snapshot, which still contains 1.2. So S3 has a transaction that its leader doesn&apos;t have, which violates processConsistency. ZooKeeper still has this bug as of 3.9.5.</source>
        <translation>日志里没有了。可是 S3 接着读取最新的快照，1.2 就在里面。S3 跟随着 leader，历史里却有 leader 没有的东西：processConsistency 被违反。ZooKeeper 直到 3.9.5 都没有修复。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2846 fixed: every server has all the committed writes and no others</source>
        <translation>ZOOKEEPER-2846 修复后：每台服务器都有已提交的写操作，也只有这些</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S3&apos;s log ends with 1.2, which no other server has. S2&apos;s log ends with 2.1. Now S2 and S3 start.</source>
        <translation>同一段历史，没有这个缺陷。S3 的日志以 1.2 结尾，别的服务器都没有它；S2 的日志以 2.1 结尾。S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S2 is the leader. It doesn&apos;t know about transaction 1.2 in S3&apos;s log, so it has sent S3 a snapshot containing 1.1 and 2.1. Next, C1 opens a session on S2 (transaction 3.1).</source>
        <translation>S2 是 leader。S3 有 1.2，而 S2 不知道它，所以 S2 发送了快照，里面是 1.1 和 2.1。C1 连接到 S2；创建会话的事务将是 3.1。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2846 in 3.8.6: a server gets an uncommitted write and misses a committed one</source>
        <translation>3.8.6 里的 ZOOKEEPER-2846：一台服务器得到未提交的写操作，却缺少已提交的</translation>
    </message>
    <message>
        <source>The symptom: a server received a write that was never committed and missed one that was. S3&apos;s log ends with 1.2, which no other server has. S2&apos;s log ends with 2.1. Now S2 and S3 start.</source>
        <translation>当时发生了什么：一台服务器收到了从未提交过的一次写，却没有收到提交过的另一次。S3 的日志以 1.2 结尾，别的服务器都没有它；S2 的日志以 2.1 结尾。S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S3 found 1.2 and 3.1 but not 2.1, which came in the snapshot. So S1 applied the uncommitted 1.2 and will never see 2.1, violating PrefixConsistency. The bug is still unfixed in 3.9.5. Setting snapshotSizeFactor=-1 stops a leader from syncing from its log.</source>
        <translation>S3 找到 1.2 和 3.1，却没有随快照来的 2.1。于是 S1 应用了未提交的 1.2，却永远见不到 2.1：PrefixConsistency 被违反。ZooKeeper 直到 3.9.5 都没有修复；设置 snapshotSizeFactor=-1，leader 就不会用日志同步其他服务器。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4712 fixed: all servers have the same znodes</source>
        <translation>ZOOKEEPER-4712 修复后：所有服务器的 znode 都一样</translation>
    </message>
    <message>
        <source>S3 is the leader, and 1.1 is on every disk. From now on, a disk write takes 100 ms on S1. Next, C1 creates /a (1.2). Then the link between S2 and S3 fails, and C1 creates /lost (1.3).</source>
        <translation>S3 是 leader，1.1 在所有磁盘上。从现在起，S1 的磁盘每次写要 100 毫秒。C1 创建 /a：1.2。然后 S2 和 S3 之间的链路断开，C1 创建 /lost：1.3。</translation>
    </message>
    <message>
        <source>1.2 is committed, but S1 is still writing it to disk, with 1.3 next in the queue. S2 has never heard of 1.3. Now S3 loses power, and C1 crashes. Which zxid will S1 put in its vote?</source>
        <translation>1.2 已提交；S1 的磁盘还在写它。在 S1 那里，1.3 排在它后面，S2 则从未听说过 1.3。现在 S3 断电，C1 也没了。S1 会拿什么去投票？</translation>
    </message>
    <message>
        <source>S1 doesn&apos;t vote yet. It waits for 1.2 and 1.3 to reach its disk first.</source>
        <translation>S1 还不投票：1.2 和 1.3 必须先写到它的磁盘上。</translation>
    </message>
    <message>
        <source>There is a new leader, and C2 has opened a session. That transaction, 2.1, is committed and in S1&apos;s log. Now S1 loses power and restarts. S2 loses its quorum, so a new election begins.</source>
        <translation>有了新 leader，C2 的会话 2.1 也提交了。S1 的日志里有它。现在 S1 断电，再重新启动；S2 失去过半支持，也去寻找 leader。</translation>
    </message>
    <message>
        <source>The trees match: S1 voted with zxid 1.3, won the election, and replicated 1.3. The fix (3.9.3): a server finishes all disk writes before it returns to leader election.</source>
        <translation>大家都一样：S1 带着 1.3 投票，当上 leader，把 1.3 传了下去。修复（3.9.3）：磁盘写完，角色才结束。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4712 in 3.8.6: an uncommitted znode comes back on one server</source>
        <translation>3.8.6 里的 ZOOKEEPER-4712：未提交的 znode 在一台服务器上重现</translation>
    </message>
    <message>
        <source>The symptom: a znode that was never committed reappeared on just one server. Next, all servers start, and C1 opens a session (transaction 1.1).</source>
        <translation>当时发生了什么：一个从未提交过的 znode 又回来了，而且只在一台服务器上。所有服务器启动。C1 连接上来；创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S1 votes with zxid 1.2 right away instead of waiting for its disk. The vote leaves out 1.3, but the old logging thread will still write that transaction.</source>
        <translation>S1 立刻拿 1.2 去投票，不等磁盘。选票里没有 1.3，而原来写日志的线程还会把它写下来。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-5094 fixed: the committed write is on every server</source>
        <translation>ZOOKEEPER-5094 修复后：每台服务器都有这个已提交的写操作</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. After an earlier failure, S1 has 1.2 but not 1.3, while S2 and S3 have 1.3 but not 1.2. Now S2 and S3 start, followed by S1.</source>
        <translation>同一段历史，没有这个缺陷。这些磁盘来自更早的一次事故：S1 有 1.2 没有 1.3，S2 和 S3 有 1.3 没有 1.2。S2 和 S3 启动，然后是 S1。</translation>
    </message>
    <message>
        <source>S3 is the leader. It sent S1 a TRUNC to 1.1, then 1.3 with its COMMIT, then NEWLEADER. S1 will apply 1.3 right away but won&apos;t save it to disk until NEWLEADER arrives. The connection will break before then. What state will S1 be in?</source>
        <translation>S3 是 leader。它向 S1 发送了 TRUNC 到 1.1，然后是 1.3 和它的 COMMIT，最后是 NEWLEADER。S1 立刻把 1.3 应用到树上；NEWLEADER 到来时，快照会把它保存下来。可是在那之前连接会断开。那时 S1 有什么？</translation>
    </message>
    <message>
        <source>S1 has discarded its tree and reloaded it from disk, so it will report 1.1 as its last zxid. S3 will send 1.3 again, followed by a new write, 2.1. Then S1 loses power and restarts.</source>
        <translation>S1 丢掉了它的树，重新读取磁盘：1.1，它也会这样报告。S3 再次发送 1.3，下一次写将是 2.1。然后 S1 断电，再重新启动。</translation>
    </message>
    <message>
        <source>S1&apos;s log contains 1.1, 1.3, and 2.1, and all the trees match. This fix is ZabLab&apos;s own: ZooKeeper still has the bug as of 3.9.5.</source>
        <translation>S1 的日志是 1.1、1.3、2.1，所有的树都一样。ZooKeeper 直到 3.9.5 都没有修复；这个修复是 ZabLab 自己的。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-5094 in 3.8.6: a committed write is missing on one server</source>
        <translation>3.8.6 里的 ZOOKEEPER-5094：一台服务器缺少已提交的写操作</translation>
    </message>
    <message>
        <source>The symptom: a server claimed to have a write that was only in memory, then lost it on restart. After an earlier failure, S1 has 1.2 but not 1.3, while S2 and S3 have 1.3 but not 1.2. Now S2 and S3 start, followed by S1.</source>
        <translation>当时发生了什么：一台服务器把只在内存里的内容当成自己已有的，下次启动时就丢了。这些磁盘来自更早的一次事故：S1 有 1.2 没有 1.3，S2 和 S3 有 1.3 没有 1.2。S2 和 S3 启动，然后是 S1。</translation>
    </message>
    <message>
        <source>S1&apos;s log contains 1.1 and 2.1. S3 compares only the last zxid, so it sends nothing. S1 is a follower even though it lacks 1.3, which violates processConsistency. ZooKeeper still has this bug as of 3.9.5.</source>
        <translation>它的日志是 1.1、2.1。S3 只比较最后的 zxid，没有什么要发送：S1 没有 1.3 就跟随了，processConsistency 被违反。ZooKeeper 直到 3.9.5 都没有修复。</translation>
    </message>
    <message>
        <source>A full disk</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>S2&apos;s disk fills up. No one will notice until the next write. S1 and S3 form a majority without S2.</source>
        <translation>S2 的磁盘写满了。下一次写入之前谁也不会察觉。没有 S2，S1 和 S3 也已过半。</translation>
    </message>
    <message>
        <source>The logging thread has exited, but the process is still running. S2 stops being a follower and starts looking for a leader.</source>
        <translation>写事务日志的线程结束了，进程却没有。S2 放弃自己的角色，寻找 leader。</translation>
    </message>
    <message>
        <source>S2 keeps finding the leader but can&apos;t rejoin, because its disk is too full to write the log. The rest of the ensemble keeps working.</source>
        <translation>S2 一次又一次找到 leader，但磁盘已满，写不了日志，无法重新加入。集群的其余部分照常工作。</translation>
    </message>
    <message>
        <source>Someone frees up disk space. Nothing needs to be restarted.</source>
        <translation>有人腾出了空间。什么都不用重启。</translation>
    </message>
    <message>
        <source>All servers are restored from an old backup</source>
        <translation>所有服务器都从旧备份恢复</translation>
    </message>
    <message>
        <source>The nightly backup copies the files of all three servers.</source>
        <translation>和每天夜里一样，三台服务器的文件都备份了一份。</translation>
    </message>
    <message>
        <source>During the day, a new leader starts a new epoch, and C1 writes.</source>
        <translation>白天照常进行：换了 leader，有了新 epoch，C1 写入。</translation>
    </message>
    <message>
        <source>Then all the servers are stopped and restored from last night&apos;s backup. They resume in an older epoch than the one C1 has already seen.</source>
        <translation>后来全部停机，恢复了昨夜的备份。服务器从 C1 早已走过的 epoch 重新开始。</translation>
    </message>
    <message>
        <source>C1 has seen a zxid that no server has. Every server refuses the connection so that C1 never sees older data, and C1 keeps retrying forever.</source>
        <translation>C1 见过一个哪台服务器都没有的 zxid。每台都拒绝它，免得它看到过去；C1 就永远轮流转下去。</translation>
    </message>
    <message>
        <source>Only a new client, which hasn&apos;t seen any zxid yet, can connect. The application has to be restarted.</source>
        <translation>只有什么都没见过的新客户端才会被接受：程序必须重新启动。</translation>
    </message>
    <message>
        <source>ZooKeeper&apos;s guarantees hold only as long as the disks keep what was written to them.</source>
        <translation>ZooKeeper 的承诺，只有在磁盘保住写下的内容时才成立。</translation>
    </message>
    <message>
        <source>A voter comes back with an empty disk</source>
        <translation>一个投票者带着空磁盘回来</translation>
    </message>
    <message>
        <source>S3 goes down. Next, C1 creates /order. S1 and S2 form a majority, so they will be able to commit it.</source>
        <translation>S3 停机，然后 C1 会创建 /order。S1 和 S2 已过半：足以提交它。</translation>
    </message>
    <message>
        <source>Both servers stop. Someone deletes all of ZooKeeper&apos;s files on S1, a commonly suggested fix for a server that won&apos;t start.</source>
        <translation>两台都停了。有人删掉了 S1 上 ZooKeeper 的全部文件：服务器起不来时，常有人这样建议。</translation>
    </message>
    <message>
        <source>S1 and S3 will start and form a majority. S3 never had /order, and S1 has lost it. Neither server knows that anything is missing.</source>
        <translation>S1 和 S3 将启动：又是过半。S3 从来没有 /order，S1 丢了它，而两台都无从知道。</translation>
    </message>
    <message>
        <source>S2 still has /order on disk and will start next. Will /order come back?</source>
        <translation>S2 的磁盘上还有 /order，它将启动。/order 会回来吗？</translation>
    </message>
    <message>
        <source>No. S3 is already the leader, so S2 had to truncate everything that S3 doesn&apos;t have. A committed write has been lost. With db.autocreate=false, S1&apos;s vote would not have counted.</source>
        <translation>不会：现在由 S3 领导，S2 只得截掉 S3 没有的内容。一个已提交的写操作没有了。若设 db.autocreate=false，S1 的选票就不算数。</translation>
    </message>
    <message>
        <source>From three servers to five in one step</source>
        <translation>从三台服务器一步扩到五台</translation>
    </message>
    <message>
        <source>The three original servers know only about each other. S4 and S5 are new, and their zoo.cfg files list all five servers.</source>
        <translation>三台服务器只知道三台。S4 和 S5 是新的，它们的 zoo.cfg 里有全部五台。</translation>
    </message>
    <message>
        <source>The new servers become followers and receive all the data. But they aren&apos;t in the leader&apos;s configuration, so their ACKs don&apos;t count.</source>
        <translation>新的两台跟随并得到一切。对 leader 来说它们是陌生者：它们的确认不计数。</translation>
    </message>
    <message>
        <source>One at a time, the original servers are restarted with the new configuration. S3 goes down first. S1 and S2 will elect a leader, because their configuration needs only two votes out of three.</source>
        <translation>旧的几台依次换上新列表。S3 是第一台，先停机。S1 和 S2 会选出 leader：对它们来说，三台中有两台就够了。</translation>
    </message>
    <message>
        <source>S2 is the leader now. S3 will return with the new configuration, in which S3, S4, and S5 are a majority. Can they elect a leader too?</source>
        <translation>现在由 S2 领导。S3 将带着新列表回来：S3、S4 和 S5 是五台中的三台。它们也能选出 leader 吗？</translation>
    </message>
    <message>
        <source>Yes. S5 and S2 are now both leaders, even though no link was cut. Each will commit writes that the other never sees. Adding one server at a time avoids this, because any two majorities then overlap.</source>
        <translation>能：S5 和 S2 都在领导，而没有切断任何链路。两边将各自提交对方永远不会得知的内容。若每次只增加一台，任意两个过半集合都会有共同的服务器。</translation>
    </message>
    <message>
        <source>An ordinary read adds a one-time watch on the same znode. The persistent watch stays and reports both changes. Before version 3.9, it would have been lost after the first change (ZOOKEEPER-4466).</source>
        <translation>普通读在持久监听旁边留下一个一次性监听，持久的那个不受影响：两次变化它都听到。3.9 之前，它在第一次之后就没了（ZOOKEEPER-4466）。</translation>
    </message>
    <message>
        <source>The symptom: a server whose disk briefly filled up recovered on its own but permanently lost a transaction. Now all servers start.</source>
        <translation>发生了什么：一台服务器的磁盘满了片刻，它自己恢复了，却永远丢了一个事务。所有服务器启动。</translation>
    </message>
    <message>
        <source>S1 couldn&apos;t write 1.1, but its disk now has free space again. C1 is creating /a, which will be transaction 1.2. S2 and S3 have written 1.1, so it is committed anyway. What will S1 do with the COMMIT for 1.1?</source>
        <translation>S1 写不下 1.1，片刻之后又有空间了。C1 创建 /a，它将是 1.2。但 S2 和 S3 已经写下 1.1，所以它已提交。S1 会拿这个 COMMIT 怎么办？</translation>
    </message>
    <message>
        <source>S1&apos;s log contains only 1.2. S1 is a follower even though it lacks 1.1, which violates processConsistency. ZooKeeper still has this bug as of 3.9.5.</source>
        <translation>它的日志里只有 1.2：S1 缺了 1.1 却仍在跟随，processConsistency 被违反。直到 3.9.5 都没有版本修复它。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4882 in 3.8.6: a committed write is missing on one server</source>
        <translation>3.8.6 里的 ZOOKEEPER-4882：一台服务器上缺少已提交的写入</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. Now all servers start.</source>
        <translation>同样的历史，没有这个缺陷。所有服务器启动。</translation>
    </message>
    <message>
        <source>S1 has 1.1 and 1.2, like the other servers. The fix (so far only in ZooKeeper&apos;s main branch): if the tree is ahead of the log, the server reloads the tree from disk.</source>
        <translation>S1 有 1.1 和 1.2，和其他服务器一样。修复（目前只在主分支里）：比日志更新的树要从磁盘重新读入。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4882 fixed: the committed write is on every server</source>
        <translation>ZOOKEEPER-4882 修复后：每台服务器上都有已提交的写入</translation>
    </message>
    <message>
        <source>The symptom: a new leader failed to send a committed transaction to its follower. S3 has 1.1 and 1.2, and the other servers have only 1.1. Now S2 and S3 start.</source>
        <translation>发生了什么：一台服务器有一个已提交的事务，当上 leader，却没有把它传下去。S3 有 1.1 和 1.2，其他的只有 1.1。S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S3 is the leader and has sent 1.2 to S2 in a DIFF. Now S3 loses power, and S1 starts. S2 will become the leader because its log is longer. What will S2 send to S1?</source>
        <translation>S3 是 leader，已用 DIFF 把 1.2 发给 S2。现在 S3 断电，S1 启动。S2 将当 leader：它有的更多。它会给 S1 发什么？</translation>
    </message>
    <message>
        <source>S2 sent nothing. DIFFs are built from the committedLog, and 1.2 is only in S2&apos;s tree and on its disk. S1 is a follower even though it lacks 1.2. Next, C1 opens a session, which adds one more transaction.</source>
        <translation>S2 什么也没发。DIFF 由 committedLog 生成，而 1.2 只在 S2 的树里和磁盘上。S1 缺了 1.2 却成了 follower。接下来 C1 创建会话，这是下一个事务。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4925 in 3.9.3: a server never gets a committed write</source>
        <translation>3.9.3 里的 ZOOKEEPER-4925：一台服务器始终得不到一次已提交的写入</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S3 has 1.1 and 1.2, and the other servers have only 1.1. Now S2 and S3 start.</source>
        <translation>同样的历史，没有这个缺陷。S3 有 1.1 和 1.2，其他的只有 1.1。S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S2 sent 1.2. DIFFs are built from the committedLog, and 1.2 is in it. Next, C1 opens a session, which adds one more transaction.</source>
        <translation>S2 发了 1.2。DIFF 由 committedLog 生成，而 1.2 就在其中。接下来 C1 创建会话，这是下一个事务。</translation>
    </message>
    <message>
        <source>Both servers agree. The fix (3.9.4): transactions received during synchronization are also added to the committedLog.</source>
        <translation>两台都一样。修复（3.9.4）：同步带来的事务也保留在 committedLog 里。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4925 fixed: every server gets the write</source>
        <translation>ZOOKEEPER-4925 修复后：每台服务器都得到这次写入</translation>
    </message>
    <message>
        <source>trunc-leaves-gap in 3.8.6: a server never gets a committed write</source>
        <translation>3.8.6 里的 trunc-leaves-gap：一台服务器始终得不到一次已提交的写入</translation>
    </message>
    <message>
        <source>The symptom: a leader sent a follower every transaction but one. After an earlier failure, S3 has 1.2 but not 1.3, S1 and S2 have 1.3 but not 1.2, and S4 has neither. Now S1, S2, and S3 start.</source>
        <translation>发生了什么：一台服务器把自己有的传了下去，唯独漏掉一个事务。这些磁盘来自一次更早的事故：S3 有 1.2 没有 1.3，S1 和 S2 有 1.3 没有 1.2，S4 两个都没有。S1、S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S2 is the leader. It told S3 to truncate to 1.1 and then sent 1.3. C1 has opened a session (transaction 2.1). Now S2 loses power, and S4 starts with only 1.1. S3 will become the leader. What will it send to S4?</source>
        <translation>S2 是 leader，先给 S3 发了截断到 1.1 的 TRUNC，然后是 1.3。C1 已连接：创建会话的事务是 2.1。现在 S2 断电，只有 1.1 的 S4 启动。S3 将当 leader。它会给 S4 发什么？</translation>
    </message>
    <message>
        <source>trunc-leaves-gap fixed: every server gets the write</source>
        <translation>trunc-leaves-gap 修复后：每台服务器都得到这次写入</translation>
    </message>
    <message>
        <source>This is the same scenario without the bug. S3 has 1.2 but not 1.3. S1 and S2 have 1.3 but not 1.2. S4 has neither. Now S1, S2, and S3 start.</source>
        <translation>同样的历史，没有这个缺陷。S3 有 1.2 没有 1.3，S1 和 S2 有 1.3 没有 1.2，S4 两个都没有。S1、S2 和 S3 启动。</translation>
    </message>
    <message>
        <source>S3 sent both 1.3 and 2.1. The fix (3.9.4): transactions received during synchronization are also added to the committedLog.</source>
        <translation>S3 把 1.3 和 2.1 都发了。修复（3.9.4）：同步期间收到的事务也加入 committedLog。</translation>
    </message>
    <message>
        <source>Five servers with empty disks start together. Which one will become the leader?</source>
        <translation>五台磁盘为空的服务器同时启动，谁会成为 leader？</translation>
    </message>
    <message>
        <source>Each server votes for itself and tells the others. A vote contains a server&apos;s id, zxid, and epoch.</source>
        <translation>每台服务器先投给自己，再通知其他服务器。选票上有 myid、zxid 和 epoch。</translation>
    </message>
    <message>
        <source>S4 receives a vote for S5. Their histories are equal, so the larger id wins: S4 now votes for S5.</source>
        <translation>S4 收到 S5 的选票。两者历史相同，myid 大的胜出：S4 改投 S5。</translation>
    </message>
    <message>
        <source>No better vote arrived. S5 is elected, but it cannot serve clients yet.</source>
        <translation>没有更好的选票。S5 当选，但还不能对外服务。</translation>
    </message>
    <message>
        <source>S5 picks epoch 1, which is higher than any epoch its quorum has accepted.</source>
        <translation>S5 选定 epoch 1：比支持它的过半服务器承诺过的 epoch 都大。</translation>
    </message>
    <message>
        <source>The second write has only one ACK so far. Next, the leader crashes. Will the write be lost?</source>
        <translation>第二次写入目前只有一个 ACK，这时 leader 崩溃。这次写入会丢吗？</translation>
    </message>
    <message>
        <source>Next, S5 restarts. It has the largest id. Who will be the leader?</source>
        <translation>myid 最大的 S5 重新启动后，谁是 leader？</translation>
    </message>
    <message>
        <source>S4 is still the leader. S5 found that a quorum already had a leader, so it became a follower and caught up.</source>
        <translation>leader 仍是 S4。S5 发现已有得到过半支持的 leader，便跟随它并完成同步。</translation>
    </message>
    <message>
        <source>S4 has counted three votes for S5, which is a quorum. It waits 200 ms in case a better vote arrives.</source>
        <translation>S4 统计到 S5 已有三票，过半了。它再等 200 毫秒，看有没有更好的选票。</translation>
    </message>
    <message>
        <source>Custom ensemble</source>
        <translation>自定义集群</translation>
    </message>
    <message>
        <source>All servers are down. Press Space to start them.</source>
        <translation>所有服务器都未运行。按空格键启动。</translation>
    </message>
    <message>
        <source>Your ensemble is ready. Right-click a server to connect a client, write, read, or break something.</source>
        <translation>你的集群已就绪。右键单击服务器，即可连接客户端、写入、读取或制造故障。</translation>
    </message>
    <message>
        <source>Does the largest id always win?</source>
        <translation>myid 最大的一定当选 leader 吗？</translation>
    </message>
    <message>
        <source>Next, S2 starts, and S3 stays down. Which server, if any, will be the leader a second later?</source>
        <translation>接下来 S2 启动，S3 仍不启动。一秒后有 leader 吗？是谁？</translation>
    </message>
    <message>
        <source>Next, S3 starts. It has the largest id, and nothing has been written yet. Who will be the leader a second later?</source>
        <translation>接下来 S3 启动，它的 myid 最大。至今还没有任何写入。一秒后谁是 leader？</translation>
    </message>
    <message>
        <source>The id only breaks a tie, and only during an election.</source>
        <translation>myid 只在选举中起作用，而且只在历史相同时才比较。</translation>
    </message>
    <message>
        <source>Newest log, longest log, or largest id: which one wins?</source>
        <translation>日志最新、日志最长、myid 最大：谁当选？</translation>
    </message>
    <message>
        <source>S2 has the longest log, and S3 has the largest id. Next, all three start together. Who will become the leader?</source>
        <translation>S2 的日志最长，S3 的 myid 最大。三台同时启动，谁会当选？</translation>
    </message>
    <message>
        <source>All three now have S1&apos;s history. The writes that only S2 had were never committed, and now they are gone.</source>
        <translation>现在三台的历史都与 S1 相同。只有 S2 才有的事务已被丢弃：它们从未提交。</translation>
    </message>
    <message>
        <source>Next, S1 crashes, leaving S2 and S3. Who will become the leader?</source>
        <translation>接下来 S1 崩溃，只剩 S2 和 S3。谁会当选？</translation>
    </message>
    <message>
        <source>S3 is the leader. The larger id wins only when the epochs and zxids are equal, as they were here.</source>
        <translation>S3 当选。epoch 和 zxid 都相同，这时才由 myid 决定。</translation>
    </message>
    <message>
        <source>A quorum elects the member with the newest history, so a new leader has every write that was ever committed.</source>
        <translation>过半服务器选出它们当中历史最新的一台。所以凡是提交过的事务，新 leader 都有。</translation>
    </message>
    <message>
        <source>Does the highest round win the election?</source>
        <translation>轮次最大的服务器一定当选吗？</translation>
    </message>
    <message>
        <source>S1 crashed before it could become a follower. S2 timed out waiting for a quorum and is trying again in round 2.</source>
        <translation>S1 还没来得及跟随就崩溃了。S2 等不到 follower，于是重新选举：第 2 轮。</translation>
    </message>
    <message>
        <source>S2 is in round 2, and its log ends at 1.2. Next, S3 starts in round 1, with a log that ends at 1.5. Who will win?</source>
        <translation>接下来 S3 启动：第 1 轮，日志到 1.5。S2 在第 2 轮，日志到 1.2。谁会当选？</translation>
    </message>
    <message>
        <source>S3 is the leader. Its vote from round 1 didn&apos;t count, so it moved up to round 2, voted again, and won with its newer zxid.</source>
        <translation>S3 当选。它第 1 轮的选票不算数，于是它跳到第 2 轮重新投票，凭较大的 zxid 胜出。</translation>
    </message>
    <message>
        <source>The round only shows which votes belong together. A server forgets its round when it shuts down or crashes.</source>
        <translation>轮次只说明哪些选票属于同一次选举。进程一结束，服务器就忘掉轮次。</translation>
    </message>
    <message>
        <source>What number does the next write get?</source>
        <translation>下一次写入的编号是多少？</translation>
    </message>
    <message>
        <source>The leader has crashed, and S2 has taken over. Nothing has been written since.</source>
        <translation>leader 崩溃了，S2 已经接任。此后还没有任何写入。</translation>
    </message>
    <message>
        <source>The last write was 1.5. Next, C1 writes again. Which zxid will this write get?</source>
        <translation>上一次写入是 1.5。接下来 C1 再写一次，这次写入的 zxid 是多少？</translation>
    </message>
    <message>
        <source>S1&apos;s log ends at 2.1, and S3&apos;s at 1.5. Next, S2 crashes, and S3, the old leader, comes back. Who will win?</source>
        <translation>接下来 S2 崩溃，旧 leader S3 回来。S1 的日志到 2.1，S3 的到 1.5。谁会当选？</translation>
    </message>
    <message>
        <source>S3 now has 2.1, too. Leaders come and go, but a single number orders all committed writes: the zxid.</source>
        <translation>现在 S3 也有了 2.1。不管 leader 怎样更换，所有已提交的写入都按 zxid 排序。</translation>
    </message>
    <message>
        <source>S3 is the leader, and C1 is connected to S2. Every write goes to the leader, which broadcasts a PROPOSAL and counts the ACKs.</source>
        <translation>S3 是 leader，C1 连接着 S2。写请求都转给 leader，由它向各台发出 PROPOSAL 并统计 ACK。</translation>
    </message>
    <message>
        <source>S1&apos;s disk now takes 2 seconds per write. Next, C1 creates /a. How long will C1 wait?</source>
        <translation>现在 S1 的磁盘每写一次要 2 秒。接下来 C1 创建 /a，它要等多久？</translation>
    </message>
    <message>
        <source>Just milliseconds. Two of the three disks have the write. That is a quorum, so the write is committed, and C1 has its reply.</source>
        <translation>只要十几毫秒。三块磁盘中有两块写完就过半了：leader 已提交，C1 得到了应答。</translation>
    </message>
    <message>
        <source>S1 now has the write on disk, too. Its late ACK made no difference.</source>
        <translation>现在 S1 也已落盘。它迟到的 ACK 没有改变任何结果。</translation>
    </message>
    <message>
        <source>Now the leader&apos;s disk is slow, too. Next, C1 creates /b. Will the write commit as soon as S2&apos;s ACK arrives?</source>
        <translation>现在 leader 的磁盘也一样慢。接下来 C1 创建 /b。S2 的 ACK 一到，写入就提交了吗？</translation>
    </message>
    <message>
        <source>After 2 seconds, the write reached a second disk, and C1 got its reply. A write is safe once a quorum has it on disk.</source>
        <translation>2 秒后第二块磁盘写完，C1 才得到应答。过半磁盘写完，写入才算安全。</translation>
    </message>
    <message>
        <source>Does committed mean applied everywhere?</source>
        <translation>已提交，就等于每台服务器都已应用吗？</translation>
    </message>
    <message>
        <source>Next, C1 creates /a. At the moment the leader commits, how many of the three trees will contain /a?</source>
        <translation>接下来 C1 创建 /a。leader 提交的那一刻，三棵 znode 树中有几棵有 /a？</translation>
    </message>
    <message>
        <source>The link has healed, and S1 has applied /b, /c, and /d, in that order. S1 lagged behind, but it never had /c without /b.</source>
        <translation>链路已恢复，S1 依次应用了 /b、/c、/d。S1 虽然晚了，却从未出现有 /c 而没有 /b 的情况。</translation>
    </message>
    <message>
        <source>Is a fourth server worth the money?</source>
        <translation>第四台服务器值得买吗？</translation>
    </message>
    <message>
        <source>Someone added a fourth server, hoping for more speed and safety. A quorum is more than half, so it now takes three servers.</source>
        <translation>有人加了第四台服务器，想要更快、更可靠。恰好一半不算过半：现在需要三台。</translation>
    </message>
    <message>
        <source>The write is committed, and all the disks are fast again. The fourth server didn&apos;t speed anything up.</source>
        <translation>写入已提交，磁盘也都恢复了正常。第四台服务器没有让写入变快。</translation>
    </message>
    <message>
        <source>Next, a partition separates S1 and S2 from S3 and S4. Who will be the leader 30 seconds later, if anyone?</source>
        <translation>接下来网络分区把 S1、S2 与 S3、S4 隔开。半分钟后有 leader 吗？是谁？</translation>
    </message>
    <message>
        <source>There is no leader. Each half has 2 votes and needs 3. Neither can tell whether the other has crashed or is just cut off.</source>
        <translation>没有。每边只有 2 票，需要 3 票。哪一边都无法知道对方是崩溃了，还是只是被隔开。</translation>
    </message>
    <message>
        <source>Does a committed write outlive its leader?</source>
        <translation>leader 崩溃了，已提交的写入还在吗？</translation>
    </message>
    <message>
        <source>C1 has made a payment of 100 and received an OK. The write is on S1 and S3. S2 never got it, because its link to S3 is cut.</source>
        <translation>C1 付了 100，并已得到应答。S1 和 S3 有这次写入。S2 毫不知情：它与 S3 的链路被切断了。</translation>
    </message>
    <message>
        <source>The payment is kept. S1 has won the election with its newer zxid and has sent the write to S2.</source>
        <translation>付款还在。S1 凭较大的 zxid 当选，并把这次写入同步给了 S2。</translation>
    </message>
    <message>
        <source>That wasn&apos;t luck. A commit and an election each need two of the three servers, so at least one server takes part in both.</source>
        <translation>这不是运气。提交需要三台中的两台，选举也一样：两者至少有一台重合。</translation>
    </message>
    <message>
        <source>S3 is back and is following S1. The payment is on all three servers.</source>
        <translation>S3 回来了，跟随 S1。三台服务器上都有这笔付款。</translation>
    </message>
    <message>
        <source>No reply: did the write go through?</source>
        <translation>没有应答：写入执行了吗？</translation>
    </message>
    <message>
        <source>C1 has ordered a pizza through the leader, S3. The order is on all three disks. The ACKs from S1 and S2 are still in flight.</source>
        <translation>C1 向 leader S3 订了一份比萨。订单已在三块磁盘上，S1 和 S2 的 ACK 还在途中。</translation>
    </message>
    <message>
        <source>The order isn&apos;t committed, and C1 has no reply yet. Next, S3 crashes. Will the order be kept or lost?</source>
        <translation>订单尚未提交，C1 也没有得到应答。接下来 S3 崩溃，订单会保留还是丢失？</translation>
    </message>
    <message>
        <source>The order is kept. The new leader, S2, had the order in its log, and a new leader commits its entire log.</source>
        <translation>保留。新 leader S2 的事务日志里有这份订单，而新 leader 会提交自己日志里的全部事务。</translation>
    </message>
    <message>
        <source>All C1 got was CONNECTIONLOSS. That error doesn&apos;t say whether the write went through.</source>
        <translation>C1 只收到了 CONNECTIONLOSS。这个错误并不说明写入是否已执行。</translation>
    </message>
    <message>
        <source>C1 is still hungry. Next, it sends the same request again: create /pizza. What will the reply be?</source>
        <translation>C1 饿了，接下来再发一次同样的请求：create /pizza。应答会是什么？</translation>
    </message>
    <message>
        <source>S3 is back. C1 has ordered a cola through the leader, S2. But S2 is cut off, so this order is on only one disk.</source>
        <translation>S3 回来了。C1 向 leader S2 订了一杯可乐，但 S2 已被隔开：这份订单只在一块磁盘上。</translation>
    </message>
    <message>
        <source>Next, S2 crashes, and again C1 gets no reply. Will this order be kept or lost?</source>
        <translation>接下来 S2 崩溃，C1 又没有得到应答。这份订单会保留还是丢失？</translation>
    </message>
    <message>
        <source>The order is lost, because the new leader, S3, never had it. C1 got the same error as before: CONNECTIONLOSS.</source>
        <translation>丢失：新 leader S3 从未收到它。C1 收到的和上次一样，还是 CONNECTIONLOSS。</translation>
    </message>
    <message>
        <source>A partition has put the leader, S3, and client C1 on one side. S1, S2, and client C2 are on the other. Nobody has noticed.</source>
        <translation>网络分区：leader S3 和客户端 C1 在一边，S1、S2 和客户端 C2 在另一边。还没有谁察觉。</translation>
    </message>
    <message>
        <source>S1 and S2 heard nothing from their leader for 10 seconds, so they elected S2. S3 still thinks it is the leader.</source>
        <translation>S1 和 S2 有 10 秒没收到 leader 的消息，于是选出了 S2。S3 仍以为自己是 leader。</translation>
    </message>
    <message>
        <source>The protocol makes two guarantees: a committed write is never lost, and a discarded write never comes back.</source>
        <translation>协议有两条保证：已提交的不会丢失，已丢弃的不会再出现。</translation>
    </message>
    <message>
        <source>Does a read return the latest value?</source>
        <translation>读到的一定是最新的值吗？</translation>
    </message>
    <message>
        <source>C1 has raised the price from 10 to 20 and received an OK. C2 and C3 are connected to S1, which is 400 ms from the leader.</source>
        <translation>C1 把价格从 10 改成 20，并已得到应答。C2 和 C3 连接着 S1，S1 与 leader 之间的延迟是 400 毫秒。</translation>
    </message>
    <message>
        <source>C2 got 10. S1 replied from its own tree without asking anyone. That&apos;s why reads are fast, and why they can be stale.</source>
        <translation>C2 读到了 10。S1 直接用本地数据应答，不询问其他服务器：因此读得快，但也可能读到旧值。</translation>
    </message>
    <message>
        <source>Next, C2 sends a sync and then reads. At the same time, C3 reads without a sync. Who will get 20?</source>
        <translation>接下来 C2 先发 sync 再读取；同一时刻，C3 直接读取。谁会读到 20？</translation>
    </message>
    <message>
        <source>Only C2 got 20. Its read waited for the reply to the sync, which arrived after the COMMIT. C3&apos;s read didn&apos;t wait.</source>
        <translation>只有 C2。它的读请求等着 sync，而 sync 排在 COMMIT 之后返回。C3 的读请求没有等。</translation>
    </message>
    <message>
        <source>Writes go through the leader, but reads don&apos;t. A sync makes one client wait until its server has caught up with the leader.</source>
        <translation>写请求经过 leader，读请求不经过。sync 只让这一个客户端等待，直到它的服务器跟上 leader。</translation>
    </message>
    <message>
        <source>Can a client travel back in time?</source>
        <translation>客户端看到的数据会倒退吗？</translation>
    </message>
    <message>
        <source>C2 has seen 1.5. Next, C2 switches to S1, which is only at 1.4. Will S1 accept the connection?</source>
        <translation>C2 见过 1.5。接下来它转连 S1，而 S1 只到 1.4。S1 会接受 C2 吗？</translation>
    </message>
    <message>
        <source>C3 has seen only 1.4. Next, C3 switches to S2, which is already at 1.5. Will S2 accept the connection?</source>
        <translation>C3 只见过 1.4。接下来它转连 S2，而 S2 已到 1.5。S2 会接受 C3 吗？</translation>
    </message>
    <message>
        <source>What ends a session?</source>
        <translation>会话怎样才会结束？</translation>
    </message>
    <message>
        <source>C1 has a session with a 6-second timeout. It also has an ephemeral znode, /here, which lasts as long as the session.</source>
        <translation>C1 有一个超时时间为 6 秒的会话，还有一个临时节点 /here：会话在，它就在。</translation>
    </message>
    <message>
        <source>Next, C1 itself crashes, and its connection closes. Will /here still be there 3 seconds later?</source>
        <translation>接下来 C1 自己崩溃，连接随之关闭。3 秒后 /here 还在吗？</translation>
    </message>
    <message>
        <source>The session timed out, and the leader, S2, closed it with a write. /here is gone on S2, but not yet on S1.</source>
        <translation>超时时间已过，leader S2 用一次写入关闭了会话。S2 上的 /here 已删除，S1 上的还在。</translation>
    </message>
    <message>
        <source>What does a watch report, and how often?</source>
        <translation>监听会通知什么，通知几次？</translation>
    </message>
    <message>
        <source>Next, C1 sets the price to 20, and C2&apos;s watch fires. Which price will C2 have at that point?</source>
        <translation>接下来 C1 把价格改成 20，C2 的监听被触发。那时 C2 知道的价格是多少？</translation>
    </message>
    <message>
        <source>C2 still has 10. The notification contains a type, a path, and the connection state, but no data. C2 has to read again.</source>
        <translation>仍是 10。通知里只有类型、路径和连接状态，没有数据。C2 必须重新读取。</translation>
    </message>
    <message>
        <source>C2 does nothing for now. Next, C1 deletes /price. Will C2 be notified?</source>
        <translation>C2 暂时什么也不做。接下来 C1 删除 /price，C2 会收到通知吗？</translation>
    </message>
    <message>
        <source>C2 has read the latest price, 30, and set a new watch. It never saw 20, but it will be notified of the next change.</source>
        <translation>C2 读到了 30，并再次注册监听。它从未见过 20，但知道最新的价格，下次变化也会收到通知。</translation>
    </message>
    <message>
        <source>What does a slow callback hold up?</source>
        <translation>一个回调太慢，会耽误什么？</translation>
    </message>
    <message>
        <source>Next, C1&apos;s main thread reads /b. Will it get a reply while the callback is still running?</source>
        <translation>接下来 C1 的主线程读取 /b。回调还没结束，它能得到应答吗？</translation>
    </message>
    <message>
        <source>The first callback has finished, and the one for /b has started, 5 seconds late. Hand off slow work to another thread.</source>
        <translation>第一个回调结束了，/b 的回调这才开始，晚了 5 秒。耗时的工作应当交给别的线程。</translation>
    </message>
    <message>
        <source>A lock is released: who wakes up?</source>
        <translation>分布式锁：释放时会唤醒谁？</translation>
    </message>
    <message>
        <source>C2 holds the lock. C3 is watching C2&apos;s znode, and C4 is watching C3&apos;s.</source>
        <translation>C2 持有锁。C3 监听 C2 的节点，C4 监听 C3 的节点。</translation>
    </message>
    <message>
        <source>Next, C3 crashes. When its session expires, its znode will be deleted, and C4 will wake up. Will C4 get the lock?</source>
        <translation>接下来 C3 崩溃。它的会话过期后节点消失，C4 被唤醒。那时 C4 持有锁吗？</translation>
    </message>
    <message>
        <source>Clients elect a leader among themselves the same way. C1 has the lowest number under /boss and wins. C2 watches C1&apos;s znode.</source>
        <translation>客户端之间选举 leader 也用同样的办法。在 /boss 下，C1 编号最小而当选，C2 监听 C1 的节点。</translation>
    </message>
    <message>
        <source>Can two clients hold the same lock?</source>
        <translation>分布式锁会同时有两个持有者吗？</translation>
    </message>
    <message>
        <source>C1 holds a printer lock, and C2 is waiting. C1 printed a page with its fencing token, a number that goes up with each holder.</source>
        <translation>C1 持有打印机的锁，C2 在等待。C1 打印了一页，并附上防护令牌（fencing token）：每换一个持有者，它就变大。</translation>
    </message>
    <message>
        <source>C1&apos;s session timeout is 6 seconds. Next, C1 freezes for 10 seconds. Which client will then think it holds the lock?</source>
        <translation>接下来 C1 被冻结 10 秒，而它的会话超时时间是 6 秒。那时谁认为自己持有锁？</translation>
    </message>
    <message>
        <source>C1 has reached a server again. Only now does it learn that its session has expired and that it has lost the lock.</source>
        <translation>C1 重新联系上了服务器。直到这时它才知道会话已过期，锁也失去了。</translation>
    </message>
    <message>
        <source>Next, S1&apos;s site is cut off. After 12 seconds, C2, a customer there, looks up a shop. Which registry will reply?</source>
        <translation>接下来 S1 的机房被隔开。12 秒后，那里的顾客 C2 查找商店。哪个注册中心会应答？</translation>
    </message>
    <message>
        <source>Only Eureka, using the list that C2 cached. ZooKeeper is unavailable at this site: one server out of three is not a quorum.</source>
        <translation>只有 Eureka，用的是 C2 先前拉取的列表。ZooKeeper 在这一边不再服务：三台中只有一台，未过半。</translation>
    </message>
    <message>
        <source>Which comes first: the notification or the new data?</source>
        <translation>通知和新数据，哪个先到？</translation>
    </message>
    <message>
        <source>C2 is watching the price. Next, C1 changes the price just as C2 reads it. Can the new price arrive before the notification?</source>
        <translation>C2 监听着价格。接下来 C1 修改价格，C2 恰好同时读取。新价格会比通知先到吗？</translation>
    </message>
    <message>
        <source>No. The server sends the notification as it applies the change, ahead of any reply that shows the new data.</source>
        <translation>不会。服务器在应用修改的同时发出通知，所以通知先于任何带有新数据的应答。</translation>
    </message>
    <message>
        <source>C2 sets another watch. Next, it freezes for 2 seconds while the price changes. Will the notification be lost?</source>
        <translation>C2 再次注册了监听。接下来它被冻结 2 秒，其间价格发生变化。通知会丢失吗？</translation>
    </message>
    <message>
        <source>No, the notification was waiting in the socket buffer. C2 gets everything late but in the same order: first the notification, then the new data.</source>
        <translation>不会，通知一直在套接字里等着。C2 虽然晚了，顺序却不变：先是通知，然后才是新数据。</translation>
    </message>
    <message>
        <source>Why a server refuses a client that has seen newer data</source>
        <translation>为什么服务器拒绝 zxid 比自己大的客户端</translation>
    </message>
    <message>
        <source>Why packets must arrive in the order they were sent</source>
        <translation>为什么数据包必须按发送顺序到达</translation>
    </message>
    <message>
        <source>Why a follower gets proposals while it is still synchronizing</source>
        <translation>为什么提议也发给还在同步的服务器</translation>
    </message>
    <message>
        <source>Why a follower must drop transactions that its leader doesn&apos;t have</source>
        <translation>为什么 leader 要让 follower 截掉它自己没有的事务</translation>
    </message>
    <message>
        <source>Authentication: credentials are resent on every new connection</source>
        <translation>认证：每次重连都要重新发送</translation>
    </message>
    <message>
        <source>Barriers: clients that start and finish together</source>
        <translation>屏障：一起开始，一起结束</translation>
    </message>
    <message>
        <source>ZooKeeper and Eureka during the same partition</source>
        <translation>同一个分区下的 ZooKeeper 与 Eureka</translation>
    </message>
    <message>
        <source>Self-preservation: Eureka keeps instances that have crashed</source>
        <translation>Eureka 自我保护，连已崩溃的实例也保留</translation>
    </message>
    <message>
        <source>A server refuses a client that has seen newer data</source>
        <translation>客户端的 zxid 比服务器的大：拒绝连接</translation>
    </message>
    <message>
        <source>Configuration and service discovery: how stale is a client&apos;s copy?</source>
        <translation>配置与服务发现：客户端手里的数据有多旧？</translation>
    </message>
    <message>
        <source>Damaged disks: which servers still start?</source>
        <translation>磁盘损坏：哪些服务器还能启动？</translation>
    </message>
    <message>
        <source>Far behind: the leader sends a DIFF from its on-disk log</source>
        <translation>落后很多：leader 从磁盘上的日志发送 DIFF</translation>
    </message>
    <message>
        <source>Four servers split 2 | 2: neither half has a quorum</source>
        <translation>四台分成 2 | 2：两边都未过半</translation>
    </message>
    <message>
        <source>Too far behind: the leader sends everything (SNAP)</source>
        <translation>落后太多：leader 发送全部数据（SNAP）</translation>
    </message>
    <message>
        <source>A frozen leader wakes up after the others have elected a new one</source>
        <translation>leader 停顿，恢复时集群已换了 leader</translation>
    </message>
    <message>
        <source>Hierarchical quorums: four of nine servers can be enough</source>
        <translation>按组计算过半：九台中有四台就可能够了</translation>
    </message>
    <message>
        <source>A server joins an election late, one round behind</source>
        <translation>迟到的服务器，轮次已经过时</translation>
    </message>
    <message>
        <source>Leader election among clients: the winner steps down when disconnected</source>
        <translation>客户端选举 leader：当选者一断开连接就退位</translation>
    </message>
    <message>
        <source>The herd effect: who wakes up when a lock is released?</source>
        <translation>羊群效应：释放锁会唤醒谁？</translation>
    </message>
    <message>
        <source>Containers: who deletes a lock&apos;s parent znodes?</source>
        <translation>容器节点：谁来删除锁的父节点？</translation>
    </message>
    <message>
        <source>A client crashes while waiting in line for a lock</source>
        <translation>客户端在排队等锁时崩溃</translation>
    </message>
    <message>
        <source>Two lock holders: kazoo keeps a znode from its old session</source>
        <translation>两个持有者：kazoo 沿用了旧会话的 znode</translation>
    </message>
    <message>
        <source>One lock request, two znodes: the first create was just slow</source>
        <translation>一次加锁，两个 znode：create 只是来晚了</translation>
    </message>
    <message>
        <source>The herd effect with two hundred clients</source>
        <translation>两百个客户端的羊群效应</translation>
    </message>
    <message>
        <source>The reply to a create is lost: was the znode created?</source>
        <translation>create 的应答丢了：znode 创建了吗？</translation>
    </message>
    <message>
        <source>Locks: the znode is gone before the watch is set</source>
        <translation>锁：要监听的 znode 已经不在了</translation>
    </message>
    <message>
        <source>The old leader returns, and TRUNC removes its extra proposal</source>
        <translation>旧 leader 回来，TRUNC 截掉它多出的提议</translation>
    </message>
    <message>
        <source>A proposal that reaches only a minority is lost</source>
        <translation>只在少数派上的提议会消失</translation>
    </message>
    <message>
        <source>A new leader commits an old proposal from its log</source>
        <translation>新 leader 会提交自己日志里的旧提议</translation>
    </message>
    <message>
        <source>How a client finds a server that responds</source>
        <translation>客户端怎样找到能应答的服务器</translation>
    </message>
    <message>
        <source>A client crashes: when is its ephemeral znode deleted?</source>
        <translation>客户端崩溃：它的临时节点何时消失？</translation>
    </message>
    <message>
        <source>After a short outage, the leader sends the missing transactions (DIFF)</source>
        <translation>短暂离开：leader 补发缺少的事务（DIFF）</translation>
    </message>
    <message>
        <source>A follower&apos;s disk is slow: the commit does not wait for it</source>
        <translation>follower 的磁盘慢：不等它就提交</translation>
    </message>
    <message>
        <source>S1 is cut off, and S3 crashed before 1.1 reached its disk. S3 has restarted and will form a quorum with S2. Will the new leader know about 1.1?</source>
        <translation>S1 的网络断了。S3 在 1.1 落盘之前崩溃；它重新启动，与 S2 一起过半。新的 leader 会知道 1.1 吗？</translation>
    </message>
    <message>
        <source>The link between S1 and S2 has a 700 ms delay, so a vote can be out of date by the time it arrives. The two servers form a quorum and have 6 s to elect a leader.</source>
        <translation>S1 和 S2 之间的线路很慢，要 700 毫秒。选票到达时，发送者早已往前走了。这两台已过半，有 6 秒时间从中选出一台。</translation>
    </message>
    <message>
        <source>S1 and S2 have heard from S3, which has the largest id, and have sent each other their votes for S3. These votes are still in flight. Now S3 crashes.</source>
        <translation>S1 和 S2 都收到了 id 最大的 S3 的选票，并互相告诉对方：选 S3。这些选票还在路上。现在 S3 崩溃。</translation>
    </message>
    <message>
        <source>In this run, they do, so S3 wins again even though it is down. The new votes for S3 will be delayed too and won&apos;t arrive until the third round. Can S1 and S2 ever elect a leader that is running?</source>
        <translation>在这里它们照样计入，S3 又胜过所有人，尽管它已经崩溃。而投它的选票又会在第三轮到达。S1 和 S2 还能从自己当中选出一台吗？</translation>
    </message>
    <message>
        <source>S3 is the leader of epoch 1. S1 has accepted that epoch and is a follower. Nothing has been written yet. Now S3 is cut off, and S1 crashes.</source>
        <translation>S3 领导 epoch 1。S1 已承诺这个 epoch 并跟随它。还没有写过任何东西。现在 S3 的网络断开，S1 崩溃。</translation>
    </message>
    <message>
        <source>S1 has applied 1.2 but skipped 1.1. The whole protocol relies on packet order: a COMMIT refers to the oldest pending proposal, and NEWLEADER marks the end of the leader&apos;s history.</source>
        <translation>S1 没有应用 1.1 就应用了 1.2。一切都依赖顺序：COMMIT 指的是等待中最早的提议，NEWLEADER 排在整个历史之后。</translation>
    </message>
    <message>
        <source>S3 has been waiting for followers the whole time. It never learns about 2.1, and any write sent to S3 hangs forever. A leader that loses its quorum must step down and rejoin the election.</source>
        <translation>S3 一直在等 follower。它永远不会得知 2.1，向它写入的人会永远等下去。失去过半支持的 leader，要像其他服务器一样去寻找 leader。</translation>
    </message>
    <message>
        <source>In this run, S3 starts serving clients immediately, so they can read the result of 1.2. But 1.2 hasn&apos;t reached S1 yet. Now S3 is cut off, and S1 crashes.</source>
        <translation>在这里 S3 立即开始服务，客户端能读到 1.2 的结果。1.2 正发往 S1，但还没有到。现在 S3 的网络断开，S1 崩溃。</translation>
    </message>
    <message>
        <source>S1 crashed before anything arrived. It has restarted and will form a quorum with S2. Will their leader have the data that clients could read on S3?</source>
        <translation>S1 在收到任何东西之前就崩溃了。它重新启动，S2 也一起启动：已过半。它们的 leader 会有 S3 已经提供过的内容吗？</translation>
    </message>
    <message>
        <source>The network has split in half, and each side has two votes. Can either side elect a leader?</source>
        <translation>网络分成了两半，每一半有两票。哪一半能选出 leader？</translation>
    </message>
    <message>
        <source>S3 sent only 2.1. A DIFF is built from the committedLog, which lacks the transaction sent with the TRUNC. S4 applied 2.1 right after 1.1, violating PrefixConsistency. The fix (3.9.4) adds such transactions to the committedLog.</source>
        <translation>只有 2.1：DIFF 由 S3 的 committedLog 做成，而 TRUNC 之后到来的不在其中。S4 在 1.1 之后直接交付了 2.1，PrefixConsistency 被违反。修复（3.9.4）：同步带来的事务也保留在那里。</translation>
    </message>
    <message>
        <source>Both writes succeeded, with zxids 2.1 and 2.2. Now the leader crashes, and S2 starts. Which epoch will the next leader choose?</source>
        <translation>两次写都成功了，是 2.1 和 2.2。现在 leader 崩溃，S2 启动。下一任 leader 会取哪个 epoch？</translation>
    </message>
    <message>
        <source>1.3 is committed, and the counter is at its limit. Next, C1 sends another write. Which zxid comes after 1.3?</source>
        <translation>1.3 已提交，计数器满了。C1 再写一次。1.3 后面是哪个 zxid？</translation>
    </message>
    <message>
        <source>The next zxid is 2.0, because the counter overflowed into the epoch. S3 and S1 logged and acknowledged the write, but a counter of 0 means NEWLEADER, which is never committed. C1 will never get a reply. Now C2 sends a write. Will it succeed?</source>
        <translation>是 2.0：计数器溢出到了 epoch 里。S3 和 S1 都把它记入日志并确认了，可计数器为 0 一向表示 NEWLEADER，而它从不提交。C1 等着一个谁也不会给的应答。现在 C2 写一次。它会顺利一些吗？</translation>
    </message>
    <message>
        <source>S2, which has only 1.1, has been elected. Now S3 comes back and reports 1.2 as its last zxid. S2 will send TRUNC, telling S3 to drop everything after 1.1. Will that get rid of 1.2?</source>
        <translation>S2 当选，它只有 1.1。现在 S3 回来，报告 1.2。S2 会发送 TRUNC：把日志截到 1.1。这样 1.2 就没有了吗？</translation>
    </message>
    <message>
        <source>1.3 is committed. S1 is back, and its last zxid is 1.2. The leader has sent a DIFF header that announces 1.3, followed by the transaction itself. But the connection will break after the header. What will S1&apos;s last zxid be?</source>
        <translation>1.3 已提交，S1 带着 1.2 回来了。leader 发了 DIFF，意思是：这次到 1.3 为止。1.3 本身跟在后面，可连接将在两者之间断开。那时 S1 最后的 zxid 是多少？</translation>
    </message>
    <message>
        <source>S1 reported the same last zxid as the leader, 1.3, so the leader sent nothing, and /alive is still on S1. Now S2 is cut off, leaving S1 as the only follower. Next, C2 opens a session (transaction 1.4).</source>
        <translation>S1 说自己有 1.3；leader 也有，于是没有什么可发。/alive 仍在 S1 上。现在 S2 的网络断开，S1 成了 leader 唯一的 follower。C2 连接上来：创建会话的事务将是 1.4。</translation>
    </message>
    <message>
        <source>S2 is the leader of epoch 2 and has committed 2.1. S3 has stepped down and applied the rest of its log to its tree, so it will report 1.2 as its last zxid. Now the partition heals. What will S2 send to S3?</source>
        <translation>S2 是 epoch 2 的 leader，已经提交 2.1。这期间 S3 不再领导。角色结束时，树会补上日志的末尾：S3 报出 1.2。现在它的网络恢复了。S2 会发什么给它？</translation>
    </message>
    <message>
        <source>No. The snapshot is newer than 1.2, and replay starts after the snapshot. The fix (3.4.12, 3.5.4, 3.6.0): a server that stops leading or following applies the rest of its log to its tree before it votes.</source>
        <translation>没有回来：快照比 1.2 新，启动时从快照之后开始重放。修复（3.4.12、3.5.4、3.6.0）就是一步：角色结束时，服务器先把树推进到日志末尾，再去投票。</translation>
    </message>
    <message>
        <source>S2 is the leader of epoch 2 and has committed 2.1. S3 has stepped down. Its vote carries its tree&apos;s last zxid, 1.1, even though its log also contains 1.2. Now the partition heals. What will S2 send to S3?</source>
        <translation>S2 是 epoch 2 的 leader，已经提交 2.1。这期间 S3 不再领导。它保留了自己的树，投票时报出树知道的 1.1；日志里的 1.2 只字未提。现在它的网络恢复了。S2 会发什么给它？</translation>
    </message>
    <message>
        <source>S3 has 1.1, 2.1, and 3.1, just like S2. Now S2 crashes, and S1 joins with only 1.1. S3 will become the leader and search its log for the transactions that S1 is missing. What will S3 find?</source>
        <translation>S3 有 1.1、2.1 和 3.1，与 S2 一样。现在 S2 出故障，S1 来了，只有 1.1。S3 将成为 leader；它到自己的日志里去找 S1 缺少的内容。那里写着什么？</translation>
    </message>
    <message>
        <source>S3 found only 3.1, because it started a new log after the snapshot. That log doesn&apos;t go back to 1.1, so S1 got a snapshot, too. This fix is ZabLab&apos;s own: ZooKeeper still has the bug as of 3.9.5.</source>
        <translation>只有 3.1：快照之后，S3 让日志重新开始。它回不到 1.1，所以 S1 收到的也是快照。ZooKeeper 直到 3.9.5 都没有修复；这个修复是 ZabLab 自己的。</translation>
    </message>
    <message>
        <source>S3 takes the snapshot right away, while /a is still 1, and queues NEWLEADER behind it. Now C1 sets /a to 2 and then to 3. Which value will S2 end up with?</source>
        <translation>S3 立刻读取树，其中 /a = 1，NEWLEADER 排在它后面。现在 C1 写 /a = 2，再写 /a = 3。S2 会得到哪个值？</translation>
    </message>
    <message>
        <source>S2 received the snapshot and then both writes in order, so it has /a = 3. Now S2 loses power and restarts.</source>
        <translation>两次写都按顺序发给了 S2，排在快照后面：/a = 3。现在 S2 断电，再重新启动。</translation>
    </message>
    <message>
        <source>The snapshot included 1.4 (/a = 3), but S2 applied 1.3 on top of it, setting /a back to 2. On receiving NEWLEADER, S2 saved that tree as its snapshot for 1.4. Now, before S2 can reapply 1.4, it loses power and restarts.</source>
        <translation>S2 拿到 1.4 的树，其中 /a = 3，又在上面执行了 1.3：/a 又成了 2。收到 NEWLEADER 时，它把这存成自己 1.4 的快照。1.4 本身它还没有执行。现在它断电，再重新启动。</translation>
    </message>
    <message>
        <source>S2 reported the same last zxid as the leader, 1.4, so the DIFF was empty and S2 is stuck with /a = 2. Next, every server applies one more write, 1.5.</source>
        <translation>S2 报出 1.4，与 leader 一样：DIFF 是空的，/a = 2 从此改不过来。现在来了下一次写 1.5；所有服务器都会执行它。</translation>
    </message>
    <message>
        <source>The servers applied the same transactions but have different trees, violating sameHistorySameTree. The fix (3.5.5, 3.6.0): the leader sends the snapshot before it queues NEWLEADER, so any newer transaction comes after NEWLEADER and is logged.</source>
        <translation>交付了同样事务的服务器，树却不同：sameHistorySameTree 被违反。修复（3.5.5、3.6.0）：先读出并发送快照，NEWLEADER 才入队，于是比快照新的一切都排在 NEWLEADER 后面，进入日志。</translation>
    </message>
    <message>
        <source>The symptom: clients read data that then disappeared in a power failure. Only S3 has 1.2, the last write of an earlier leader. Now S1 and S3 start. The new leader must replicate 1.2 to a quorum before serving clients.</source>
        <translation>当时发生了什么：客户端读得到的东西，下一次断电之后就没有了。只有 S3 有 1.2，那是先前一个 leader 最后的一次写。S1 和 S3 启动。谁带着 1.2 当 leader，谁就得先让过半服务器都有它，再提供服务。</translation>
    </message>
    <message>
        <source>Yes, S3 joined on the first try. On NEWLEADER, it wrote everything to disk. When a COMMIT arrived before UPTODATE, S3 set it aside and applied it after synchronization.</source>
        <translation>收到 NEWLEADER 时 S3 把一切写盘。UPTODATE 之前到来的 COMMIT 只先记下，等 S3 开始服务才执行。所以它第一次就加入成功。</translation>
    </message>
    <message>
        <source>S1 replayed its log: 1.1, 1.2, 1.3, and 2.1. As a result, /lost exists only on S1, which violates processConsistency. The fix (3.9.3): a server finishes all disk writes before it returns to leader election.</source>
        <translation>它的日志是 1.1、1.2、1.3、2.1：/lost 只在 S1 上，processConsistency 被违反。修复（3.9.3）：磁盘写完，角色才结束。</translation>
    </message>
    <message>
        <source>With this order, no data is lost. But a quorum of servers went too long without a leader, which violates leaderElected. The ZOOKEEPER-4685 bug demo shows that violation.</source>
        <translation>这种顺序什么也不会丢。但是已经过半，却没有及时选出 leader：这正是 leaderElected 所禁止的，ZOOKEEPER-4685 的缺陷演示里可以看到它怎样被违反。</translation>
    </message>
    <message>
        <source>This is the correct order: nothing is lost, and nothing hangs. A server that claims to be in an epoch has that epoch&apos;s history on disk. leaderLogCompleteness depends on this.</source>
        <translation>这才是正确的顺序：什么也不丢，什么也不卡。服务器只要声称处于某个 epoch，磁盘上就有那个 epoch 的历史。leaderLogCompleteness 靠的就是这一点。</translation>
    </message>
    <message>
        <source>S1&apos;s disk is now full. Next, C1 opens a session (transaction 1.1).</source>
        <translation>现在 S1 的磁盘满了，C1 连接：创建会话的事务将是 1.1。</translation>
    </message>
    <message>
        <source>S1 applied 1.1 to its tree and then stopped following. Since 1.1 isn&apos;t in its log, S1 reloaded the tree from disk and will report an empty history. S3 will send 1.1 and 1.2. Then S1 restarts.</source>
        <translation>它把 1.1 应用到自己的树上，然后放弃角色。但 1.1 不在它的磁盘上：它从磁盘重新读入树，说自己什么也没有，所以 S3 将发送 1.1 和 1.2。然后 S1 退出并重新启动。</translation>
    </message>
    <message>
        <source>S1 applied 1.1 to its tree and then stopped following. It keeps that tree and reports 1.1 as its last zxid. So S3 will send only 1.2, and S1 will log it. Then S1 restarts.</source>
        <translation>它把 1.1 应用到自己的树上，然后放弃角色。它保留这棵树，说自己有 1.1，所以 S3 将只发送 1.2，并进入它的日志。然后 S1 退出并重新启动。</translation>
    </message>
    <message>
        <source>S1 applied the new transaction right after 1.1, which violates PrefixConsistency. The fix (3.9.4): transactions received during synchronization are also added to the committedLog.</source>
        <translation>S1 在 1.1 之后直接交付了它，PrefixConsistency 被违反。修复（3.9.4）：同步带来的事务也保留在 committedLog 里。</translation>
    </message>
    <message>
        <source>S1&apos;s tree includes 1.3, but only 1.1 is on disk. S1 keeps its tree and will report 1.3 as its last zxid, so S3 will send nothing. The next write, 2.1, will follow 1.1 in S1&apos;s log. Then S1 loses power and restarts.</source>
        <translation>内存里是 1.3，磁盘上是 1.1。S1 保留它的树，会报告 1.3。S3 没有什么要补的，下一次写 2.1 在 S1 的日志里紧跟在 1.1 后面。然后 S1 断电，再重新启动。</translation>
    </message>
    <message>
        <source>The callback for the asynchronous request runs only after the watcher returns. The SendThread has kept sending pings, so the session is still alive.</source>
        <translation>只有等 Watcher 执行完，异步调用的回调才会被调用。其间 SendThread 一直在 ping：会话还活着。</translation>
    </message>
    <message>
        <source>When the connection breaks, any requests still in flight fail. Their results are queued ahead of the Disconnected event.</source>
        <translation>连接断开时还在途中的调用会失败，这些应答在队列里排在 Disconnected 事件之前。</translation>
    </message>
    <message>
        <source>C1 deletes it, and both clients wake up and continue. A client that arrives later doesn&apos;t wait at all.</source>
        <translation>C1 删除它：两个都被唤醒，继续前进。后来的根本不用等。</translation>
    </message>
    <message>
        <source>They also finish together. Each client deletes its znode when it is done, but the one with the lowest-numbered znode goes last, and the others wait for it.</source>
        <translation>结束也要一起。做完的删除自己的 znode，但最小的那个留下等其他的，而大家都等它。</translation>
    </message>
    <message>
        <source>Step 1 of 3: C1 will read /a and /b and ask for a watch on each. As each reply arrives, C1 will add the path to its map of data watches.</source>
        <translation>第 1 步（共 3 步）：C1 将读取 /a 和 /b，并要求监听。每收到一个应答，它就把路径记入自己的数据监听表。</translation>
    </message>
    <message>
        <source>From now on, C1&apos;s callbacks take 5 seconds. Next, C2 changes /a. The server will fire the watch (step 2), and C1&apos;s EventThread will run the callback (step 3).</source>
        <translation>从现在起，C1 的每个回调要 5 秒。接下来 C2 修改 /a：第 2 步，服务器处理；第 3 步，C1 的 EventThread 回调。</translation>
    </message>
    <message>
        <source>The SendThread also keeps sending pings, so the session stays alive. Next, C1&apos;s server crashes. The Disconnected and SyncConnected events will queue up behind the event for /b.</source>
        <translation>SendThread 也照常发 ping，所以会话还在。接下来 C1 的服务器崩溃：Disconnected 和 SyncConnected 事件将排在 /b 的事件后面。</translation>
    </message>
    <message>
        <source>When the first callback returns, the waiting events will be delivered in order. The event for /b will be first, 5 seconds late.</source>
        <translation>第一个回调结束后，其余事件将按到达的先后依次进行：先是 /b，晚了 5 秒。</translation>
    </message>
    <message>
        <source>The leader crashes: what do ZooKeeper and Eureka clients notice?</source>
        <translation>leader 崩溃：ZooKeeper 和 Eureka 的客户端会察觉什么？</translation>
    </message>
    <message>
        <source>The machine running S3, the ZooKeeper leader, also ran C3&apos;s Eureka server. Both servers have crashed and their connections are closed, but C3 is still running.</source>
        <translation>S3 原是 ZooKeeper 的 leader，C3 问的是它旁边的 Eureka。两个进程都崩溃了，连接立即关闭；C3 还活着。</translation>
    </message>
    <message>
        <source>Without a leader, ZooKeeper can&apos;t serve any clients. Even C4, on the majority side, is refused until S1 and S2 elect a new leader.</source>
        <translation>ZooKeeper：没有 leader，就对谁都不服务。C4 虽然在多数派一边，也照样被拒绝，直到 S1 和 S2 选举完毕。</translation>
    </message>
    <message>
        <source>Four instances of a service, two on each side of the network, will register with both ZooKeeper and Eureka. C5 and C6 will look them up every second. Eureka&apos;s timers run three times faster than usual here.</source>
        <translation>一个服务的四个实例，网络两边各两个，都将在 ZooKeeper 和 Eureka 里注册。C5 和 C6 将每秒查找一次。这里 Eureka 的每个间隔都是平时的三分之一。</translation>
    </message>
    <message>
        <source>C5 will also cache the list and keep it up to date with watches, as ServiceCache does. This third kind of lookup returns the last known list.</source>
        <translation>C5 还将像 ServiceCache 那样用监听跟踪这份列表：这是第三种查询方式，用它最后知道的内容应答。</translation>
    </message>
    <message>
        <source>Next, the network splits. S1, S2, and their clients will be on one side, and S3, S4, and S5 on the other. C3, on the larger side, will also crash.</source>
        <translation>接下来是网络分区：S1、S2 和位于它们旁边的客户端在一边，S3、S4、S5 在另一边。随后，那一边的 C3 将崩溃。</translation>
    </message>
    <message>
        <source>Eureka still gives C5 a list from the client-side cache. Some instances on it are unreachable, and one has crashed. The client has to try them one by one until it gets a reply.</source>
        <translation>Eureka 照样应答 C5，答案来自客户端的缓存：有些实例从这里谁也连不上，有一个已经崩溃了。它一个接一个地试，直到有一个应答。</translation>
    </message>
    <message>
        <source>Next, the network heals. Eureka servers forward heartbeats to each other. A server that doesn&apos;t know an instance replies 404 and is sent the full registration, so the two sides will converge on their own.</source>
        <translation>接下来网络恢复。心跳会复制给对等节点；缺少该实例的节点应答 404，于是收到完整的注册信息。这样两边会重新一致，没有谁需要作决定。</translation>
    </message>
    <message>
        <source>The ZooKeeper sessions on the minority side have expired. Those clients have to open new sessions before their recipes can register them again.</source>
        <translation>少数派一边的 ZooKeeper 会话已过期。那里的客户端需要建立新会话，并由各自的典型应用（recipe）重新注册。</translation>
    </message>
    <message>
        <source>Half of the instances crash at once. To Eureka, this looks just like a network failure. It would rather list stale instances than none, so it stops evicting them.</source>
        <translation>其中一半同时崩溃了。Eureka 分不清这是崩溃还是网络故障，宁要旧实例也不要没有实例：什么都不再剔除。</translation>
    </message>
    <message>
        <source>After a while, Eureka recalculates the threshold from the number of registered instances. That number still includes the crashed ones, so they stay on the list.</source>
        <translation>过一会儿重新计算阈值：按已注册的实例计算，而崩溃的实例也还注册着，于是它们留了下来。</translation>
    </message>
    <message>
        <source>C3 crashes. Until C3&apos;s session expires, C2&apos;s list still includes an instance that doesn&apos;t respond.</source>
        <translation>C3 崩溃了。只要它的会话还在，C2 找到的就是一个不会应答的实例。</translation>
    </message>
    <message>
        <source>The next write would need the highest possible counter value, which ZooKeeper never uses. Instead, the leader will step down so that a new epoch can begin.</source>
        <translation>下一次写入将要用到最后一个编号，而它从不使用：leader 将退位，让新的 epoch 开始。</translation>
    </message>
    <message>
        <source>Now the disk fills up on S3, the leader. Before any client writes, S3 will start a new election. Which server will end up as the leader?</source>
        <translation>现在 leader S3 的磁盘满了。在有人写入之前，它将再寻找一次 leader。之后谁是 leader？</translation>
    </message>
    <message>
        <source>S3 was reelected, but a new leader must first write a snapshot. The disk was full, so the process exited. S2 is the leader now. Next, someone frees up space on S3, but this time the server also needs a restart.</source>
        <translation>S3 退位后再次当选。但新的 leader 首先要写快照：没有空间，它的进程就结束了。现在由 S2 领导。接下来有人为 S3 腾出空间；这一次必须重新启动它。</translation>
    </message>
    <message>
        <source>S1&apos;s last zxid is older than any transaction in the leader&apos;s memory. When S1 starts, the leader will read the missing transactions from its log on disk.</source>
        <translation>S1 比 leader 内存中的一切都旧。S1 启动后，leader 将改从磁盘上的事务日志接着读。</translation>
    </message>
    <message>
        <source>Some of the transactions that S1 missed are no longer in the leader&apos;s memory, and syncing from the on-disk log is disabled here. So S1 will receive the whole tree.</source>
        <translation>S1 缺少的事务早于 leader 内存中最旧的事务，而这里关闭了读取磁盘日志。所以 S1 将收到整棵 znode 树。</translation>
    </message>
    <message>
        <source>S3 wakes up and still believes that it is the leader of epoch 1, but it has no followers left. It will soon notice and become a follower itself.</source>
        <translation>S3 醒来，还以为自己领导着 epoch 1。没有谁听它的；它很快就会发现，成为 follower。</translation>
    </message>
    <message>
        <source>C3 crashes. No one notices until its session expires.</source>
        <translation>C3 崩溃了。在它的会话过期之前没有人察觉。</translation>
    </message>
    <message>
        <source>S2 has to discard 1.3 through 1.9. The new leader has sent TRUNC, which tells S2 to truncate its log.</source>
        <translation>S2 必须忘掉 1.3 到 1.9：新的 leader 已发出 TRUNC，截断它的事务日志。</translation>
    </message>
    <message>
        <source>Three of the five servers elect S3. Then S3 crashes. The other two start a second election round, but they can&apos;t form a quorum.</source>
        <translation>五台中的三台选出 S3。随后 S3 崩溃，剩下的两台在第二轮寻找 leader，但不过半。</translation>
    </message>
    <message>
        <source>C1&apos;s server crashes. C1 can&apos;t tell whether its session is still alive, so it steps down immediately. The clients have no leader until C1 reconnects.</source>
        <translation>C1 所连的服务器崩溃了。C1 无法知道自己的会话是否还在：它立刻放弃 leader 身份。这段时间没有 leader。</translation>
    </message>
    <message>
        <source>Eight clients want the lock /locks/chain. Each will create an ephemeral sequential znode, and the client with the lowest sequence number will get the lock.</source>
        <translation>八个客户端想要锁 /locks/chain。每个都将创建一个临时顺序节点，编号最小的持有锁。</translation>
    </message>
    <message>
        <source>Next, C1 releases the lock. Only C2 is watching C1&apos;s znode, so it will take just one notification and one read for C2 to get the lock.</source>
        <translation>接下来 C1 释放锁。只有 C2 监听着那个 znode：一个通知，读一次子节点，就会轮到 C2。</translation>
    </message>
    <message>
        <source>Next, the clients do the same thing with a naive lock. All seven waiting clients will watch the holder&apos;s znode.</source>
        <translation>接下来再用朴素锁来一遍：等待的七个客户端将全都监听持有者。</translation>
    </message>
    <message>
        <source>Next, C1 releases the lock. All seven clients will wake up and read the children, but only one will get the lock. The other six will go back to watching the new holder.</source>
        <translation>接下来 C1 释放锁：七个将同时被唤醒，七个都去读，其中六个白读一场，又在下一个持有者上重新设置监听。</translation>
    </message>
    <message>
        <source>Both clients have released their locks, so the parents are now empty. Once a minute, the leader looks for empty containers and deletes them.</source>
        <translation>两者都释放了锁，它们的父节点已没有子节点。leader 每分钟查找一次空的容器节点，并向自己请求删除它们。</translation>
    </message>
    <message>
        <source>Next, C3 crashes. Its znode will stay until the leader expires the session, and no one in line will notice before then.</source>
        <translation>接下来 C3 崩溃，会话却还在。它的 znode 会一直保留，直到 leader 发现会话已过期；在此之前队列里谁也不会察觉。</translation>
    </message>
    <message>
        <source>When C3&apos;s session expires, its znode will be deleted. C4 is watching that znode, so it will wake up, read the children, and find that C2 is still ahead of it.</source>
        <translation>C3 的会话过期时，它的 znode 将消失，监听它的 C4 被唤醒。C4 会读取子节点，发现前面是 C2。</translation>
    </message>
    <message>
        <source>Next, C1 and C2 release the lock one after the other, and then C4 gets its turn.</source>
        <translation>接下来 C1 和 C2 先后释放锁，就会轮到 C4。</translation>
    </message>
    <message>
        <source>Some clients crash while they are waiting. The line starts moving again as soon as their sessions expire.</source>
        <translation>其中几个在等待时崩溃；它们的会话一过期，其余的就继续轮流。</translation>
    </message>
    <message>
        <source>C2 releases the lock, and C1 gets it. But C1&apos;s znode belongs to the old session, which no one is keeping alive.</source>
        <translation>C2 释放锁，C1 持有锁，凭的却是一个没有人再维持的会话的 znode。</translation>
    </message>
    <message>
        <source>The disks on S1 and S2 are now slow. S3 proposes C1&apos;s create and waits for an ACK from either follower. Before one arrives, S1 crashes.</source>
        <translation>S1 和 S2 的磁盘现在很慢：S3 对 C1 的请求发出提议，等待其中先完成的一个。在此之前 S1 崩溃了。</translation>
    </message>
    <message>
        <source>Then both creates are applied, and C1 finds two znodes with its UUID. It keeps the one named in the reply and deletes the other, which would otherwise block everyone, including C1.</source>
        <translation>随后两次 create 都执行了。C1 发现两个带有自己 uuid 的 znode，保留收到应答的那个，删除另一个。否则它会挡住所有人，包括 C1 自己。</translation>
    </message>
    <message>
        <source>C1 freezes for a long time, just as it is about to write again. The leader stops hearing from the client and expires its session.</source>
        <translation>一次长暂停：C1 被冻结了，它正要再写一次。leader 收不到这个会话的消息，判定它过期。</translation>
    </message>
    <message>
        <source>C2 releases its lock, and 199 clients are notified and read the children. Only one gets the lock. The rest woke up for nothing and have to set a new watch.</source>
        <translation>C2 释放锁，199 个客户端得到通知，各自读取子节点并重新监听：除了一个，其余都白读一场。</translation>
    </message>
    <message>
        <source>C1 requests a lock. The create is applied, but S1 crashes before it can reply, so C1 doesn&apos;t know whether the create succeeded.</source>
        <translation>C1 请求一把锁。它的 create 已经执行，但 S1 在应答之前崩溃了：结果未知。</translation>
    </message>
    <message>
        <source>C2 will also request the lock, read the children, and find C1 ahead of it. But C1 will delete its znode before C2 can set a watch on it.</source>
        <translation>C2 也将请求锁，读取子节点，发现前面是 C1。C2 还没来得及设置监听，C1 就会删除自己的 znode。</translation>
    </message>
    <message>
        <source>Only one notification arrived, so there is one entry in the EventThread&apos;s queue. The three watchers are called one after another, and each takes a second.</source>
        <translation>来了一次通知，EventThread 的队列里是一个条目，它的三个 Watcher 依次被调用，每个一秒。</translation>
    </message>
    <message>
        <source>The leader doesn&apos;t have S3&apos;s last transaction, and the next one in the leader&apos;s log is from a different epoch. TRUNC can&apos;t be used in that case, so S3 will get a full snapshot.</source>
        <translation>leader 不认识 S3 的最后一个事务，而 leader 的下一个事务属于另一个 epoch：事务日志不能截断，S3 将收到全部内容。</translation>
    </message>
    <message>
        <source>Next, S3 comes back. Its log has one entry that the leader doesn&apos;t have, so TRUNC will roll the log back to the last transaction they share.</source>
        <translation>接下来 S3 回来。它的事务日志比 leader 多一个事务：TRUNC 将把它截断到最后一个共同的事务。</translation>
    </message>
    <message>
        <source>A one-way cut: the other direction goes silent, too</source>
        <translation>单向切断：另一个方向也会沉默</translation>
    </message>
    <message>
        <source>C1 is frozen in a long garbage collection pause. The connection is still open and the kernel still receives packets for it, but C1 sends no pings.</source>
        <translation>C1 被冻结了：一次长时间的垃圾回收停顿。连接还在，内核仍替它收包，但没有人发 ping。</translation>
    </message>
    <message>
        <source>The write is applied anyway. The session also survives, because the server received the pings even though it didn&apos;t reply to them.</source>
        <translation>写入仍然执行了，会话也还在：它的 ping 虽然没有得到应答，但服务器已经收到。</translation>
    </message>
    <message>
        <source>Next, S4 and S5 come back with the uncommitted proposal still in their logs. Both logs will be truncated to match the leader&apos;s.</source>
        <translation>接下来 S4 和 S5 回来，事务日志里还有那个提议。日志将被截断到与 leader 一致。</translation>
    </message>
    <message>
        <source>S5 loses power, and the other four servers notice at the same time. S4 has the newest zxid, so it wins the election, and everything in its log is committed.</source>
        <translation>S5 断电，剩下的四台同时察觉。S4 的 zxid 最新，所以它赢得选举，它事务日志里的提议随之提交。</translation>
    </message>
    <message>
        <source>A queue: the client that deletes the first znode gets the element</source>
        <translation>队列：谁删除了最小的元素，谁就取走了它</translation>
    </message>
    <message>
        <source>The connection breaks, and a reply is lost. The client can&apos;t tell from the znode names whether its element was added, so it retries. Now the element is in the queue twice.</source>
        <translation>应答随连接丢失：元素加进去了吗？名字里看不出来。再放一次，它就出现了两次。</translation>
    </message>
    <message>
        <source>The writer releases the lock. Both readers were watching the writer&apos;s znode, so they wake up together and share the lock.</source>
        <translation>写者释放。两个读者被它们共同监听的那个 znode 唤醒，两个都持有。</translation>
    </message>
    <message>
        <source>C2&apos;s read immediately returns the old value from S1&apos;s local tree. C1&apos;s read has to wait, because it is queued behind a write from the same session.</source>
        <translation>C2 的读立刻由 S1 自己的树应答：旧值。C1 的读必须等待：在它会话的队列里，C1 的写排在前面。</translation>
    </message>
    <message>
        <source>No server is running. C1 will try the servers on its list one by one, starting with S2. Until it has connected for the first time, it pauses for only 100 ms between attempts.</source>
        <translation>没有服务器在运行。C1 将依次尝试列表中的服务器，先是 S2。在首次建立连接之前，它在两次尝试之间只休眠 100 毫秒。</translation>
    </message>
    <message>
        <source>Next, S1 and S2 come back and then freeze, so they will accept connections but never reply. C1 will give up on each one after a third of its session timeout.</source>
        <translation>接下来 S1 和 S2 重新启动后就被冻结：它们会接受连接，但不应答。C1 对每一台等到超时的三分之一就放弃。</translation>
    </message>
    <message>
        <source>C1&apos;s process crashes. That closes its connection but not its session, so its ephemeral znode stays.</source>
        <translation>C1 的进程崩溃了。这会关闭它的连接，但不会关闭它的会话：它的临时节点仍在。</translation>
    </message>
    <message>
        <source>Next, S1 comes back. Every transaction that S1 missed is still in the leader&apos;s memory, so the leader will send only those transactions.</source>
        <translation>接下来 S1 回来。S1 缺少的，leader 内存里都还有，将只发送这些。</translation>
    </message>
    <message>
        <source>All requests share a single queue for the logging thread, and the disk is now slow. Next, C1 writes and C2 reads. How long will C2 have to wait?</source>
        <translation>它的所有请求排成一队，由写日志的那个线程处理。现在磁盘很慢。接下来 C1 写入，C2 只读：C2 要等多久？</translation>
    </message>
    <message>
        <source>Pings wait in the same queue. When the disk hangs and C1 writes again, even C2 stops getting replies.</source>
        <translation>ping 也排在同一队里。磁盘卡住，C1 再写一次，C2 也什么都听不到。</translation>
    </message>
    <message>
        <source>S1 has appended the proposal to its log but hasn&apos;t synced it to disk yet, so it hasn&apos;t sent an ACK. The ACK will arrive too late to matter.</source>
        <translation>S1 的事务日志里有这个提议，但还没落盘，所以它没有确认。它迟到的确认不会改变什么。</translation>
    </message>
    <message>
        <source>Each fsync on the leader now takes two seconds. The leader doesn&apos;t have to wait for its own disk, because ACKs from two followers are enough for a quorum.</source>
        <translation>leader 自己的 fsync 现在要两秒。它不等自己：两个 follower 的确认就过半了。</translation>
    </message>
    <message>
        <source>The leader&apos;s own ACK arrives two seconds later, long after the transaction was committed.</source>
        <translation>leader 自己的 ACK 两秒后才来，而那个事务早已提交。</translation>
    </message>
    <message>
        <source>The sync request goes to the leader, and its reply comes back only after all earlier commits have arrived.</source>
        <translation>sync 发到 leader，再排在此前所有提交之后回来。</translation>
    </message>
    <message>
        <source>Each server will vote for itself first. All the logs are empty, so the server id breaks the tie, and every server will end up voting for S5.</source>
        <translation>每台服务器将先投自己。历史都是空的，所以由 id 决定，最后每台都会投给 S5。</translation>
    </message>
    <message>
        <source>The leader has collected the accepted epochs from a quorum and added 1 to the highest one. The result is epoch 1.</source>
        <translation>leader 已向过半服务器询问 acceptedEpoch，取最大的加一：epoch 1。</translation>
    </message>
    <message>
        <source>C1 releases its lock, and only one client is notified. Each client will hold the lock briefly and pass it on, until all two hundred have had a turn.</source>
        <translation>C1 释放锁，只有一个客户端得到通知。它持有得很短，下一个也是：锁将依次经过全部两百个客户端。</translation>
    </message>
    <message>
        <source>ZooKeeper vs. Eureka: choose your own partition</source>
        <translation>ZooKeeper 与 Eureka：自己选择网络分区</translation>
    </message>
    <message>
        <source>The write survived because it had already reached S4, the new leader. All C1 knows is that its connection dropped.</source>
        <translation>写入还在：它已到达新 leader S4。C1 只知道连接断了。</translation>
    </message>
    <message>
        <source>A write that returned OK is safe. A write that got no reply may be kept or lost. To find out, the client must sync and read.</source>
        <translation>得到 OK 应答的写入不会丢。没有应答的写入可能保留，也可能丢失：客户端要先 sync 再读取。</translation>
    </message>
    <message>
        <source>All servers apply the same writes in the same order. A client may lag, but within a session it never goes back in time.</source>
        <translation>顺序一致性：所有服务器按同一顺序应用写入。客户端可能落后，但在同一个会话中不会倒退。</translation>
    </message>
    <message>
        <source>Since ZooKeeper 3.6, addWatch can set a persistent watch, which keeps firing. Its notifications carry no data either.</source>
        <translation>从 ZooKeeper 3.6 起，addWatch 可以注册持久监听，但它的通知同样不带数据。</translation>
    </message>
    <message>
        <source>Yes. C2&apos;s write, 2.1, was applied even though 2.0 from the same leader was not. This violates LocalPrimaryOrder. Now the leader crashes, and S2 starts. The promised epoch is still 1. Which epoch will the next leader choose?</source>
        <translation>顺利：C2 的写是 2.1，它被交付了，而同一个 leader 的 2.0 没有。LocalPrimaryOrder 被违反。现在 leader 崩溃，S2 启动。承诺过的 epoch 仍是 1。下一任 leader 会取哪个 epoch？</translation>
    </message>
    <message>
        <source>S1 has applied 1.4 but skipped 1.3, which violates PrefixConsistency. Now S2 comes back. Will /alive ever be deleted?</source>
        <translation>S1 交付了 1.4，却从未交付过 1.3：PrefixConsistency 被违反。现在 S2 回来。/alive 会消失吗？</translation>
    </message>
    <message>
        <source>On NEWLEADER, S3 logged the pending proposals and cleared its list of them. Then a COMMIT arrived before UPTODATE, and S3 couldn&apos;t find the proposal, so it had to start over. This keeps happening, which violates treesConverge. When will S3 manage to join?</source>
        <translation>S3 收到了在途的写操作，然后是 NEWLEADER。它把它们全部写盘，并清空等待中的提议列表。随后在 UPTODATE 之前，其中一个的 COMMIT 到来：S3 找不到它，失败，从头再来，一次又一次。treesConverge 被违反。S3 什么时候才能加入成功？</translation>
    </message>
    <message>
        <source>Yes. S3 mistook the first ACK for the NEWLEADER ACK and ignored it because its zxid was wrong. A quorum is running, but no leader is established, and C1 can&apos;t connect. This violates leaderElected. How long will it last?</source>
        <translation>S3 把第一个 ACK 当成 NEWLEADER 的 ACK，发现 zxid 不对，不算数。于是过半服务器在运行，却没有 leader 正式就任，C1 也找不到服务器。leaderElected 被违反。这会持续多久？</translation>
    </message>
    <message>
        <source>Next, C1 creates /app. Will the leader wait for all five ACKs before it commits?</source>
        <translation>接下来 C1 创建 /app。leader 会等齐五个 ACK 才提交吗？</translation>
    </message>
    <message>
        <source>Does a fourth server help?</source>
        <translation>第四台服务器有用吗？</translation>
    </message>
    <message>
        <source>Three servers</source>
        <translation>三台服务器</translation>
    </message>
    <message>
        <source>Both ensembles have committed the write. With four servers, the leader sent more packets and waited for one more ACK.</source>
        <translation>两边都已提交。有四台服务器时，leader 发送的数据包更多，还多等了一个 ACK。</translation>
    </message>
    <message>
        <source>S1 has crashed, but both ensembles have committed another write, because 2 of 3 and 3 of 4 are still quorums.</source>
        <translation>S1 已崩溃，两边又都提交了一次写入：3 台中的 2 台、4 台中的 3 台仍然过半。</translation>
    </message>
    <message>
        <source>Four servers</source>
        <translation>四台服务器</translation>
    </message>
    <message>
        <source>Five servers</source>
        <translation>五台服务器</translation>
    </message>
    <message>
        <source>What do observers cost?</source>
        <translation>observer 的代价是什么？</translation>
    </message>
    <message>
        <source>Three voters</source>
        <translation>三台投票</translation>
    </message>
    <message>
        <source>One branch has three voters. The other adds two observers, S4 and S5, which are 50 ms away. In that branch, C2 is connected to S4.</source>
        <translation>一边是三台参与投票的服务器，另一边再加两台 observer。S4 和 S5 远在 50 毫秒之外，C2 连在 S4 上。</translation>
    </message>
    <message>
        <source>Next, C1 writes in both branches. Will the distant observers slow down the write?</source>
        <translation>接下来 C1 在两边各写一次。远处的 observer 会让写入变慢吗？</translation>
    </message>
    <message>
        <source>No. C1 already has its reply in both branches. Observers do cost extra packets, though: an INFORM to each one is still in flight.</source>
        <translation>不会：两边的 C1 都已收到应答。observer 的代价是数据包：发给每台 observer 的 INFORM 还在路上。</translation>
    </message>
    <message>
        <source>Next, S2 crashes as well. Counting the observers, three of the five servers will still be running. Is that a quorum?</source>
        <translation>接下来 S2 也会崩溃。算上 observer，五台服务器中还有三台在运行。这算过半吗？</translation>
    </message>
    <message>
        <source>No, only voters count. Observers let you serve more readers without a larger quorum, but they can&apos;t replace a voter.</source>
        <translation>不算：只计参与投票的服务器。observer 能分担读请求而不提高过半的门槛，但不能代替它们投票。</translation>
    </message>
    <message>
        <source>With two observers</source>
        <translation>加两台 observer</translation>
    </message>
    <message>
        <source>Five voters</source>
        <translation>五台投票</translation>
    </message>
    <message>
        <source>A quorum is more than half of the servers: 2 of 3, 3 of 4, or 3 of 5. Next, C1 writes in both branches.</source>
        <translation>要过半，3 台中需要 2 台，4 台或 5 台中需要 3 台。接下来 C1 在两边各写一次。</translation>
    </message>
    <message>
        <source>Next, S2 crashes as well. That will leave 1 of 3 servers in one ensemble and 2 of 4 in the other. Which one can still commit?</source>
        <translation>接下来 S2 也会崩溃。三台剩一台，四台剩两台。这两种集群哪个还能提交？</translation>
    </message>
    <message>
        <source>Neither 1 of 3 nor 2 of 4 is a majority, so both ensembles stop. Four servers can survive only one crash, the same as three.</source>
        <translation>3 台中的 1 台、4 台中的 2 台都未过半。四台服务器和三台一样，只能容忍一台崩溃。</translation>
    </message>
    <message>
        <source>After another write, C2 gets the new value (2) from a nearby server but the old value (1) from a distant one. A distant follower would be just as stale as an observer.</source>
        <translation>又一次写入之后，C2 从近处的服务器读到新值 2，从远处的却读到旧值 1，无论它是不是 observer。</translation>
    </message>
    <message>
        <source>S1: the log ending at 2.2</source>
        <translation>S1：日志到 2.2</translation>
    </message>
    <message>
        <source>S2: the longest log of all</source>
        <translation>S2：日志条数最多</translation>
    </message>
    <message>
        <source>The longest log wins.</source>
        <translation>日志最长的当选。</translation>
    </message>
    <message>
        <source>S2 has received the most writes from the leader of epoch 2</source>
        <translation>S2 在 epoch 2 里收到的写入最多</translation>
    </message>
    <message>
        <source>S3: the largest server id</source>
        <translation>S3：myid 值最大</translation>
    </message>
    <message>
        <source>The largest id always wins.</source>
        <translation>myid 最大的总是当选。</translation>
    </message>
    <message>
        <source>A zxid has two parts. Which one tells you how recent a log is?</source>
        <translation>zxid 由两部分组成。哪一部分说明日志有多新？</translation>
    </message>
    <message>
        <source>Point to the last entry in each log. Many students pick S2. Ask them what the number before the dot means.</source>
        <translation>指出三份日志的末尾。很多人会选 S2：问问他们点号前面的数是什么意思。</translation>
    </message>
    <message>
        <source>It takes five servers to survive two crashes. Press N to compare “Three servers” with the “Five servers” branch.</source>
        <translation>要经受两次崩溃，得有第五台服务器。按 N 键，把“五台服务器”这个分支放到三台旁边。</translation>
    </message>
    <message>
        <source>S1, the smallest id</source>
        <translation>S1，myid 最小</translation>
    </message>
    <message>
        <source>The first server in the list becomes the leader.</source>
        <translation>配置里排第一的服务器当 leader。</translation>
    </message>
    <message>
        <source>S5, the largest id</source>
        <translation>S5，myid 最大</translation>
    </message>
    <message>
        <source>None of the five</source>
        <translation>五台都选不上</translation>
    </message>
    <message>
        <source>a partition keeps every server from reaching two others</source>
        <translation>网络分区，哪一边都凑不齐三台</translation>
    </message>
    <message>
        <source>All five disks are the same. What else can the servers compare?</source>
        <translation>五块磁盘完全一样。服务器之间还有什么可以比？</translation>
    </message>
    <message>
        <source>The class has no way of knowing this yet. Let them guess, and tell them that even a wrong guess is useful. Then watch how S4&apos;s vote changes.</source>
        <translation>这一题还没人学过：让大家先猜，告诉他们猜错也有收获。然后盯住 S4 的选票。</translation>
    </message>
    <message>
        <source>The id decided this election only because all the histories were equal. Lessons 1 and 2 show cases where it doesn&apos;t.</source>
        <translation>myid 能起作用，只因为大家的历史都相同。它什么时候不起作用，见第 1、2 课。</translation>
    </message>
    <message>
        <source>Every server must have a write before it counts.</source>
        <translation>每台服务器都写完，写入才算数。</translation>
    </message>
    <message>
        <source>The leader&apos;s disk plus one more is always enough.</source>
        <translation>除了 leader，再有一块磁盘写完就够了。</translation>
    </message>
    <message>
        <source>there are only three servers, so two make a quorum</source>
        <translation>只有三台服务器，两台就已过半</translation>
    </message>
    <message>
        <source>Point to the five disks. Students who know two-phase commit will pick all five. Ask them what happens if one server fails.</source>
        <translation>指一指五块磁盘。学过两阶段提交的会选五个：问问他们，那样的话坏一台会怎样。</translation>
    </message>
    <message>
        <source>Yes, it is lost</source>
        <translation>会，这次写入丢失</translation>
    </message>
    <message>
        <source>A write not committed before a crash is always lost.</source>
        <translation>崩溃前没提交的写入一定会丢。</translation>
    </message>
    <message>
        <source>the followers also lose power before the write reaches their disks</source>
        <translation>各 follower 还没落盘，也同时断电重启</translation>
    </message>
    <message>
        <source>No, it survives</source>
        <translation>不会，写入仍保留</translation>
    </message>
    <message>
        <source>The leader has counted one ACK. But how many servers have received the write?</source>
        <translation>leader 只统计到一个 ACK。可是已经有几台服务器收到了这次写入？</translation>
    </message>
    <message>
        <source>Point to the ACK count, then to the followers&apos; logs. Most students say it is lost because it isn&apos;t committed.</source>
        <translation>先指 ACK 的计数，再指各 follower 的日志。多数人会说丢了，理由是还没提交。</translation>
    </message>
    <message>
        <source>S4 remains the leader</source>
        <translation>S4 继续当 leader</translation>
    </message>
    <message>
        <source>S5 takes over as leader</source>
        <translation>S5 重新当 leader</translation>
    </message>
    <message>
        <source>S4 crashes after S5 has caught up, which triggers an election</source>
        <translation>S5 完成同步后 S4 崩溃，于是重新选举</translation>
    </message>
    <message>
        <source>When does a server vote: at any time, or only while it has no leader?</source>
        <translation>服务器什么时候投票：随时都投，还是只在没有 leader 时才投？</translation>
    </message>
    <message>
        <source>Many students pick S5 because its id won the first election. Ask what a leader change would cost the clients.</source>
        <translation>很多人会选 S5，因为第一次它就是靠 myid 赢的。问问他们：换一次 leader，客户端要付出什么代价？</translation>
    </message>
    <message>
        <source>Three servers have empty disks, and only S1 has started. S1 is LOOKING and votes for itself with its id, zxid, and epoch.</source>
        <translation>三台服务器，磁盘都是空的。只有 S1 已启动：它处于 LOOKING，投给自己，选票上有 myid、zxid 和 epoch。</translation>
    </message>
    <message>
        <source>S1, the first to start</source>
        <translation>S1，先启动的</translation>
    </message>
    <message>
        <source>The server that starts first becomes the leader.</source>
        <translation>谁先启动，谁当 leader。</translation>
    </message>
    <message>
        <source>Nobody, while S3 is down</source>
        <translation>缺 S3，选不出来</translation>
    </message>
    <message>
        <source>An election needs every server.</source>
        <translation>所有服务器到齐才能选举。</translation>
    </message>
    <message>
        <source>the link between S1 and S2 is cut, so each has only its own vote</source>
        <translation>S1 与 S2 之间的链路被切断，各自只有自己的一票</translation>
    </message>
    <message>
        <source>S2, the second to start</source>
        <translation>S2，后启动的</translation>
    </message>
    <message>
        <source>How many votes out of three make a majority? And what breaks the tie between two identical disks?</source>
        <translation>三票中得几票才算过半？两台的数据一样新，又靠什么分出高下？</translation>
    </message>
    <message>
        <source>Point to the count next to S1&apos;s vote: one so far, two needed. Some students will want to wait for S3. Ask them what happens if S3 never starts.</source>
        <translation>指出 S1 选票旁的计数：已有一票，需要两票。问问要等 S3 的人：S3 要是永远不来呢？</translation>
    </message>
    <message>
        <source>S2 is the leader, and S1 is a follower. Two of three votes is a majority, or quorum, and the larger id breaks the tie.</source>
        <translation>S2 当选，S1 成为 follower。三票中得两票就已过半；历史相同时，myid 大的胜出。</translation>
    </message>
    <message>
        <source>S3 takes over as leader</source>
        <translation>S3 接任 leader</translation>
    </message>
    <message>
        <source>S2 crashes after S3 has joined, so S3 takes part in an election</source>
        <translation>S3 加入后 S2 崩溃，S3 这才赶上一次选举</translation>
    </message>
    <message>
        <source>S2 remains the leader</source>
        <translation>leader 仍是 S2</translation>
    </message>
    <message>
        <source>Every server that joins triggers a new election.</source>
        <translation>每来一台新服务器，就要重新选举。</translation>
    </message>
    <message>
        <source>S3 will ask the others for their votes. Are they still LOOKING?</source>
        <translation>S3 会向另外两台要选票。它们还处于 LOOKING 吗？</translation>
    </message>
    <message>
        <source>The previous answer tempts the class to pick S3. Point to the states of S1 and S2: neither is LOOKING.</source>
        <translation>上一题的答案会诱使大家选 S3。指出 S1 和 S2 的状态：都不是 LOOKING。</translation>
    </message>
    <message>
        <source>S2 is still the leader. Only LOOKING servers vote. The others just tell a newcomer who the leader is, so S3 is following S2.</source>
        <translation>仍是 S2。不在 LOOKING 状态的服务器不再投票，只告诉新来的谁是 leader。于是 S3 跟随 S2。</translation>
    </message>
    <message>
        <source>S2 crashed, so S1 and S3 went back to LOOKING and held a new election. This time S3 took part, and it won.</source>
        <translation>S2 崩溃后，S1 和 S3 回到 LOOKING，像启动时一样投票。这一次 S3 参加了选举，并且胜出。</translation>
    </message>
    <message>
        <source>S3&apos;s log also ends at 2.2, so the id breaks the tie</source>
        <translation>S3 的日志也到 2.2，于是由 myid 分胜负</translation>
    </message>
    <message>
        <source>S2: it had the longest log</source>
        <translation>S2：原先日志最长</translation>
    </message>
    <message>
        <source>one more write reaches S2, but not S3</source>
        <translation>又有一次写入，到了 S2，没到 S3</translation>
    </message>
    <message>
        <source>Nobody: only two are left</source>
        <translation>都选不上：只剩两台</translation>
    </message>
    <message>
        <source>the link between S2 and S3 is cut, so each has only its own vote</source>
        <translation>S2 与 S3 之间的链路被切断，各自只有自己的一票</translation>
    </message>
    <message>
        <source>S3: it has the larger id</source>
        <translation>S3：myid 较大</translation>
    </message>
    <message>
        <source>Point to S2 and S3: both logs now end at 2.2. After the previous answer, some students think the id never matters.</source>
        <translation>指出 S2 和 S3：现在都到 2.2。做完上一题，有人会以为 myid 从来不起作用。</translation>
    </message>
    <message>
        <source>S2, with the newer round</source>
        <translation>S2，轮次较新</translation>
    </message>
    <message>
        <source>The highest logical clock wins.</source>
        <translation>逻辑时钟最大的当选。</translation>
    </message>
    <message>
        <source>S3&apos;s log ends at 1.1, so S2 also has the newer log</source>
        <translation>S3 的日志只到 1.1，于是 S2 的日志也较新</translation>
    </message>
    <message>
        <source>S3, with the newer log</source>
        <translation>S3，日志较新</translation>
    </message>
    <message>
        <source>Neither one is elected</source>
        <translation>两台都选不上</translation>
    </message>
    <message>
        <source>the link between S2 and S3 is cut, so S3 never learns about round 2</source>
        <translation>S2 与 S3 之间的链路被切断，S3 无从得知第 2 轮</translation>
    </message>
    <message>
        <source>S2 got to round 2 just by timing out. Does that make its data any better?</source>
        <translation>S2 是白等了一场才进入第 2 轮的。它的数据因此就较新吗？</translation>
    </message>
    <message>
        <source>Point to the round next to S2&apos;s vote, then to the end of each log. Students who have read about ZooKeeper tend to pick S2.</source>
        <translation>先指 S2 选票旁的轮次，再指两份日志的末尾。看过资料的人往往会选 S2。</translation>
    </message>
    <message>
        <source>zxid 1.6</source>
        <translation>zxid 1.6</translation>
    </message>
    <message>
        <source>The counter just keeps going, no matter who leads.</source>
        <translation>不管谁当 leader，计数器都一直往下数。</translation>
    </message>
    <message>
        <source>S3 doesn&apos;t crash, so the epoch is still 1</source>
        <translation>S3 没有崩溃，epoch 仍是 1</translation>
    </message>
    <message>
        <source>zxid 2.6</source>
        <translation>zxid 2.6</translation>
    </message>
    <message>
        <source>Only the epoch changes, and the counter keeps going.</source>
        <translation>只有 epoch 会变，计数器接着数。</translation>
    </message>
    <message>
        <source>five other writes come first in epoch 2</source>
        <translation>epoch 2 里先有另外五次写入</translation>
    </message>
    <message>
        <source>zxid 2.1</source>
        <translation>zxid 2.1</translation>
    </message>
    <message>
        <source>S3 may have assigned 1.6 just before it crashed. How can S2 be sure not to reuse a number?</source>
        <translation>S3 崩溃前也许刚发出过 1.6。S2 怎样才能保证编号不重复？</translation>
    </message>
    <message>
        <source>Point to the two logs, which end at 1.5, and to S2&apos;s epoch. Students who noticed the epoch are likely to pick 2.6.</source>
        <translation>指出两份都到 1.5 的日志，再指 S2 的 epoch。注意到 epoch 的人多半会选 2.6。</translation>
    </message>
    <message>
        <source>Study guides say that the epoch goes up by one and the counter resets to 0. In fact, the first write has a counter of 1, and epochs can be skipped: a leader that fails early still uses one up.</source>
        <translation>常见笔记说“epoch 加一，计数器归零”。其实第一次写入的计数是 1；中途失败的 leader 也会用掉一个 epoch，所以日志里的 epoch 可能跳号。</translation>
    </message>
    <message>
        <source>S1, which has never led</source>
        <translation>S1，还没当过 leader</translation>
    </message>
    <message>
        <source>S3, the leader of epoch 1</source>
        <translation>S3，epoch 1 的 leader</translation>
    </message>
    <message>
        <source>A former leader gets its old role back.</source>
        <translation>旧 leader 一回来就重新当 leader。</translation>
    </message>
    <message>
        <source>S3 comes back earlier and copies 2.1 before S2 crashes</source>
        <translation>S3 提前回来，在 S2 崩溃前同步到了 2.1</translation>
    </message>
    <message>
        <source>Nobody, after two crashes</source>
        <translation>崩溃了两次，都选不上</translation>
    </message>
    <message>
        <source>S3 stays down, so two of the three servers are down at once</source>
        <translation>S3 没有回来，三台中有两台同时停机</translation>
    </message>
    <message>
        <source>Point to the ends of S1&apos;s and S3&apos;s logs. S3 has the larger id and the larger counter, but neither helps.</source>
        <translation>指出 S1 和 S3 日志的末尾。S3 的 myid 更大，计数也更大，可都没有用。</translation>
    </message>
    <message>
        <source>A follower writes the PROPOSAL to its disk first. Only then does it send its ACK.</source>
        <translation>follower 先把 PROPOSAL 写入磁盘，然后才发出 ACK。</translation>
    </message>
    <message>
        <source>About two seconds</source>
        <translation>大约两秒</translation>
    </message>
    <message>
        <source>S2&apos;s disk is also slow, so every quorum includes a slow disk</source>
        <translation>S2 的磁盘也一样慢，要过半就少不了一块慢磁盘</translation>
    </message>
    <message>
        <source>If S1 had crashed instead, could C1 still write?</source>
        <translation>假如 S1 不是变慢，而是崩溃了，C1 还能写入吗？</translation>
    </message>
    <message>
        <source>Point to S1&apos;s slow disk. If students say two seconds, ask them whether a slow server should do more harm than a crashed one.</source>
        <translation>指出 S1 的慢磁盘。问问选两秒的人：一台慢的服务器，难道比一台崩溃的危害还大？</translation>
    </message>
    <message>
        <source>Yes, that ACK is enough</source>
        <translation>是，这个 ACK 就够了</translation>
    </message>
    <message>
        <source>The leader counts itself before its disk write finishes.</source>
        <translation>leader 不等自己落盘，就把自己算进去。</translation>
    </message>
    <message>
        <source>a rule is disabled, so servers acknowledge before the write is on disk</source>
        <translation>关掉一条规则，服务器不等落盘就确认</translation>
    </message>
    <message>
        <source>No, it needs one more</source>
        <translation>不，还差一个 ACK</translation>
    </message>
    <message>
        <source>If the power failed at that moment, how many disks would have /b?</source>
        <translation>如果那一刻突然断电，有几块磁盘上会有 /b？</translation>
    </message>
    <message>
        <source>Point to the slow disks on S1 and S3. Most students count the leader because it has the write in memory.</source>
        <translation>指出 S1 和 S3 的慢磁盘。多数人会把 leader 算作一个，因为写入已在它的内存里。</translation>
    </message>
    <message>
        <source>Study guides say “more than half of the ACKs.” What it really takes is ACKs from more than half of all voters, and the leader counts itself only once the write is on its own disk.</source>
        <translation>常见笔记只说“收到过半的 ACK”。准确地说是全体投票服务器的过半，leader 自己的磁盘也只是其中一块。</translation>
    </message>
    <message>
        <source>S3 is the leader and keeps a first-in, first-out queue for each follower. S1 and S2 replicate its writes, so all trees match.</source>
        <translation>S3 是 leader，S1 和 S2 复制它的写入，使各台数据一致。leader 为每个 follower 准备一个队列：先进先出。</translation>
    </message>
    <message>
        <source>All three trees</source>
        <translation>三棵都有</translation>
    </message>
    <message>
        <source>Committed means applied on every server.</source>
        <translation>已提交就是每台服务器都已应用。</translation>
    </message>
    <message>
        <source>a rule is disabled, so followers apply a write without waiting for COMMIT</source>
        <translation>关掉一条规则，follower 不等 COMMIT 就应用</translation>
    </message>
    <message>
        <source>Only two trees</source>
        <translation>两棵有</translation>
    </message>
    <message>
        <source>A write is visible on a follower once it sends its ACK.</source>
        <translation>follower 发出 ACK 后，就能读到这次写入。</translation>
    </message>
    <message>
        <source>followers do not wait for COMMIT, and S1 is far away</source>
        <translation>follower 不等 COMMIT 就应用，而且 S1 离得很远</translation>
    </message>
    <message>
        <source>Only one tree</source>
        <translation>一棵有</translation>
    </message>
    <message>
        <source>The log is not the tree. How does a follower learn that a quorum has the write?</source>
        <translation>日志不等于 znode 树。follower 怎么知道一次写入已经过半？</translation>
    </message>
    <message>
        <source>Point to one server&apos;s log and then to its tree. Most students say two, because two servers make a quorum.</source>
        <translation>指出同一台服务器的日志和 znode 树。多数人会选两棵，因为两台就是过半。</translation>
    </message>
    <message>
        <source>The COMMIT has arrived, and all three trees contain /a. The link between S3 and S1 has just been cut.</source>
        <translation>COMMIT 已到达，三棵树都有了 /a。S3 与 S1 之间的链路刚刚被切断。</translation>
    </message>
    <message>
        <source>Next, C1 creates /b, /c, and /d. Will these writes commit even though S1 receives nothing?</source>
        <translation>接下来 C1 创建 /b、/c 和 /d。S1 什么也收不到，这些写入能提交吗？</translation>
    </message>
    <message>
        <source>Yes, all three commit</source>
        <translation>能，三次都提交</translation>
    </message>
    <message>
        <source>All followers move in lockstep.</source>
        <translation>所有 follower 必须步调一致。</translation>
    </message>
    <message>
        <source>S2&apos;s disk hangs, so the quorum needs S1</source>
        <translation>S2 的磁盘卡住了，要过半就少不了 S1</translation>
    </message>
    <message>
        <source>Why does the leader keep a queue for each follower instead of one shared queue?</source>
        <translation>leader 为什么要两个队列，而不是两个 follower 共用一个？</translation>
    </message>
    <message>
        <source>Point to the cut link. Some students think that preserving order means waiting for everyone. Have them watch the packets addressed to S1.</source>
        <translation>指出被切断的链路。有人以为保证顺序就得等所有人：让他们留意发给 S1 的数据包。</translation>
    </message>
    <message>
        <source>Less than 0.1 seconds</source>
        <translation>不到 0.1 秒</translation>
    </message>
    <message>
        <source>More servers make writes faster.</source>
        <translation>服务器越多，写入越快。</translation>
    </message>
    <message>
        <source>there are only three servers, two of them with fast disks</source>
        <translation>只有三台服务器，其中两台的磁盘很快</translation>
    </message>
    <message>
        <source>More than 0.1 seconds</source>
        <translation>超过 0.1 秒</translation>
    </message>
    <message>
        <source>Rank the four disks from fastest to slowest. Which one completes the quorum?</source>
        <translation>把四块磁盘从快到慢排好。写到第几块才过半？</translation>
    </message>
    <message>
        <source>Point to the two fast disks. Students who remember the slow disk in lesson 5 will expect a fast write here, too.</source>
        <translation>指出两块快磁盘。还记得第 5 课那块慢磁盘的人，会以为这次也很快。</translation>
    </message>
    <message>
        <source>One leader: still S4</source>
        <translation>一个 leader：仍是 S4</translation>
    </message>
    <message>
        <source>An even number of servers is safer: half can keep going.</source>
        <translation>偶数台更可靠：剩下一半也能工作。</translation>
    </message>
    <message>
        <source>only S1 is cut off, so three servers stay connected</source>
        <translation>只有 S1 被隔开，其余三台仍在一起</translation>
    </message>
    <message>
        <source>Two leaders: S2 and S4</source>
        <translation>两个 leader：S2 和 S4</translation>
    </message>
    <message>
        <source>A majority of the reachable servers is enough.</source>
        <translation>在连得上的服务器中过半就够了。</translation>
    </message>
    <message>
        <source>a rule is disabled, so exactly half of the servers count as a quorum</source>
        <translation>关掉一条规则，恰好一半也算够</translation>
    </message>
    <message>
        <source>Both halves see the same thing: two silent servers. What if they both reacted the same way?</source>
        <translation>两边看到的情形一样：有两台没了消息。如果两边都照同样的办法做，会怎样？</translation>
    </message>
    <message>
        <source>Point to the leader, S4, and count the servers on its side aloud. If students pick S4, ask how S1 and S2 would know that it is still running.</source>
        <translation>指出 leader S4，数一数它这边有几台。问问选 S4 的人：S1 和 S2 怎么知道它还在运行？</translation>
    </message>
    <message>
        <source>S2 wins; the payment is lost</source>
        <translation>S2 当选，付款丢失</translation>
    </message>
    <message>
        <source>S1 wins; the payment is kept</source>
        <translation>S1 当选，付款还在</translation>
    </message>
    <message>
        <source>S2 wins; the payment is kept</source>
        <translation>S2 当选，付款还在</translation>
    </message>
    <message>
        <source>A new leader fetches any missing data from the others.</source>
        <translation>新 leader 缺什么，就向别的服务器要。</translation>
    </message>
    <message>
        <source>the link is healed first, so S2 has the payment before the election</source>
        <translation>链路先恢复，S2 在选举之前就有了这笔付款</translation>
    </message>
    <message>
        <source>S2 needs S1&apos;s vote. What does S1 compare before it votes?</source>
        <translation>S2 需要 S1 的那一票。S1 投票之前先比较什么？</translation>
    </message>
    <message>
        <source>The order is kept</source>
        <translation>订单保留</translation>
    </message>
    <message>
        <source>The order is lost</source>
        <translation>订单丢失</translation>
    </message>
    <message>
        <source>S3 is cut off before the order arrives, so no other disk gets it</source>
        <translation>订单到达之前 S3 已被隔开，别的磁盘都没有收到</translation>
    </message>
    <message>
        <source>Looking only at their own disks, can S1 and S2 tell whether S3 committed the order?</source>
        <translation>只看自己的磁盘，S1 和 S2 能知道 S3 有没有提交这份订单吗？</translation>
    </message>
    <message>
        <source>Point to the order in all three logs and to the two ACKs in flight. Most students say it is lost, because a database would roll it back.</source>
        <translation>指出三份日志里的订单，以及途中的两个 ACK。多数人会说丢失：换成数据库就回滚了。</translation>
    </message>
    <message>
        <source>Study guides say that a new leader discards uncommitted writes. It discards only the writes that are missing from its own log, and commits the rest.</source>
        <translation>常见笔记说“新 leader 会清除未提交的消息”。其实它只清除自己日志里没有的，其余的都会提交。</translation>
    </message>
    <message>
        <source>OK, like any new order</source>
        <translation>OK，当作一份新订单</translation>
    </message>
    <message>
        <source>An error means that nothing happened.</source>
        <translation>报错就说明什么都没发生。</translation>
    </message>
    <message>
        <source>the second create is sequential, so C1 gets two pizzas</source>
        <translation>第二次创建的是顺序节点，于是 C1 得到两份比萨</translation>
    </message>
    <message>
        <source>NODEEXISTS, an error</source>
        <translation>NODEEXISTS，报错</translation>
    </message>
    <message>
        <source>Point to C1&apos;s last reply, then to the trees. Some students expect ZooKeeper to recognize a retry, but it doesn&apos;t.</source>
        <translation>先指 C1 上一次收到的应答，再指 znode 树。有人以为 ZooKeeper 能认出重试：它认不出。</translation>
    </message>
    <message>
        <source>A write that the leader has accepted is never lost.</source>
        <translation>leader 接受了的写入一定不会丢。</translation>
    </message>
    <message>
        <source>the links are healed just before the crash, so the order reaches the others</source>
        <translation>崩溃之前链路恢复，订单到达了另外两台</translation>
    </message>
    <message>
        <source>Which servers will vote, and what is in their logs?</source>
        <translation>哪些服务器会参加选举？它们的日志里有什么？</translation>
    </message>
    <message>
        <source>Point to the cut links and to the only log that contains /cola. Because the pizza order survived, many students expect this one to survive too.</source>
        <translation>指出被切断的链路，以及唯一有 /cola 的那份日志。有了比萨的先例，很多人会说保留。</translation>
    </message>
    <message>
        <source>Both writes</source>
        <translation>两次写入都提交</translation>
    </message>
    <message>
        <source>Neither write</source>
        <translation>两次写入都不提交</translation>
    </message>
    <message>
        <source>Two leaders block each other.</source>
        <translation>两个 leader 会互相卡住。</translation>
    </message>
    <message>
        <source>S1 and S2 are also cut off from each other, so neither leader has a quorum</source>
        <translation>S1 和 S2 也被隔开，两个 leader 都未过半</translation>
    </message>
    <message>
        <source>Count the disks that each leader can reach.</source>
        <translation>分别数一数：两个 leader 各能写到几块磁盘？</translation>
    </message>
    <message>
        <source>Point to both leaders and their epochs, 1 and 2. Students who have heard of split brain will say that both writes commit.</source>
        <translation>指出两个 leader 和它们的 epoch：1 和 2。听说过脑裂的人会说两次都提交。</translation>
    </message>
    <message>
        <source>Every server gets it</source>
        <translation>每台服务器都有它</translation>
    </message>
    <message>
        <source>Once a write is on disk, it is never lost.</source>
        <translation>写进磁盘的就不会丢。</translation>
    </message>
    <message>
        <source>Only S3 keeps it</source>
        <translation>只有 S3 还留着它</translation>
    </message>
    <message>
        <source>A returning server only adds the writes it missed.</source>
        <translation>回来的服务器只需补上缺的部分。</translation>
    </message>
    <message>
        <source>No server keeps it</source>
        <translation>哪台都没有它</translation>
    </message>
    <message>
        <source>Did C1 ever get an OK? And whose history wins when S3 rejoins the others?</source>
        <translation>C1 收到过 OK 吗？S3 重新加入时，以谁的历史为准？</translation>
    </message>
    <message>
        <source>Here, a snapshot (SNAP) replaced S3&apos;s tree. If there had been no write in epoch 2, TRUNC would have truncated its log instead.</source>
        <translation>这里是用快照（SNAP）替换了 S3 的数据。如果 epoch 2 里还没有写入，就会改用 TRUNC 截断它的日志。</translation>
    </message>
    <message>
        <source>C1 phones C2 with the news. Next, C2 reads the price from S1. What will C2 get?</source>
        <translation>C1 打电话告诉了 C2，接下来 C2 从 S1 读取价格。C2 会得到什么？</translation>
    </message>
    <message>
        <source>The new price, 20</source>
        <translation>新价格 20</translation>
    </message>
    <message>
        <source>A read always returns the latest value.</source>
        <translation>读到的总是最新的值。</translation>
    </message>
    <message>
        <source>C2 reads half a second later, after the COMMIT has reached S1</source>
        <translation>C2 晚半秒再读，那时 COMMIT 已到达 S1</translation>
    </message>
    <message>
        <source>The old price, 10</source>
        <translation>旧价格 10</translation>
    </message>
    <message>
        <source>No reply for now</source>
        <translation>暂时没有应答</translation>
    </message>
    <message>
        <source>A server knows when it is behind and waits to catch up.</source>
        <translation>服务器知道自己落后了，会先等一等。</translation>
    </message>
    <message>
        <source>C2 sends a sync before it reads</source>
        <translation>C2 在读取之前先发 sync</translation>
    </message>
    <message>
        <source>Does S1 know that it is behind? What would it cost to check on every read?</source>
        <translation>S1 知道自己落后了吗？如果每次读取都去确认，代价是什么？</translation>
    </message>
    <message>
        <source>Point to the price in each tree and to the COMMIT in flight. Students who have learned that ZooKeeper is consistent will say 20.</source>
        <translation>指出每棵树里的价格，以及途中的 COMMIT。背过“ZooKeeper 是强一致的”的人会选 20。</translation>
    </message>
    <message>
        <source>Study guides say that reads are served by the client&apos;s own server. They leave out the consequence: the data may be stale.</source>
        <translation>常见笔记说“读请求直接从当前服务器读取”，却没说后果：读到的可能是旧值。</translation>
    </message>
    <message>
        <source>C2, but not C3</source>
        <translation>C2 读到，C3 读不到</translation>
    </message>
    <message>
        <source>Both C2 and C3</source>
        <translation>C2 和 C3 都读到</translation>
    </message>
    <message>
        <source>One sync makes reads fresh for every client.</source>
        <translation>一次 sync 能让所有客户端都读到新值。</translation>
    </message>
    <message>
        <source>both read half a second later, when S1 has caught up anyway</source>
        <translation>两者都晚半秒再读，那时 S1 本来就已跟上</translation>
    </message>
    <message>
        <source>Neither client</source>
        <translation>两个都读不到</translation>
    </message>
    <message>
        <source>C2 doesn&apos;t send a sync</source>
        <translation>C2 不发 sync</translation>
    </message>
    <message>
        <source>A sync doesn&apos;t make the COMMIT travel faster. So what can it do, and whose requests does it affect?</source>
        <translation>sync 不会让 COMMIT 跑得更快。那它能做什么？又是对谁的请求？</translation>
    </message>
    <message>
        <source>Both clients are connected to S1, so many students expect both to get 20. Have the class watch which reply arrives first.</source>
        <translation>两个客户端都连着 S1，所以很多人会选两个都读到。让大家留意哪个应答先回来。</translation>
    </message>
    <message>
        <source>Yes, S1 accepts it</source>
        <translation>会，S1 接受连接</translation>
    </message>
    <message>
        <source>Any running server accepts any client.</source>
        <translation>服务器只要在运行，就接受任何客户端。</translation>
    </message>
    <message>
        <source>a rule is disabled, so S1 doesn&apos;t check the client&apos;s zxid</source>
        <translation>关掉一条规则，S1 不检查客户端的 zxid</translation>
    </message>
    <message>
        <source>No, S1 refuses it</source>
        <translation>不会，S1 拒绝连接</translation>
    </message>
    <message>
        <source>Think of the price that C2 just read. What price would it read from S1?</source>
        <translation>C2 刚读过一个价格。到了 S1，它接着会读到哪个价格？</translation>
    </message>
    <message>
        <source>Point to the last zxid C2 has seen, then to S1&apos;s zxid. After lesson 11, many students think that any stale value is allowed.</source>
        <translation>指出 C2 见过的 zxid 和 S1 的 zxid。学完第 11 课，很多人以为读到多旧的值都可以。</translation>
    </message>
    <message>
        <source>C3 first writes 1.6, which doesn&apos;t reach S2, so C3 is ahead</source>
        <translation>C3 先写入 1.6，而 S2 没有收到，于是 C3 的 zxid 更大</translation>
    </message>
    <message>
        <source>Point to the two zxids again: this time the server is ahead. Some students conclude that the two must be equal.</source>
        <translation>再指一次两个 zxid：这回大小反过来了。有人会以为两者必须相等。</translation>
    </message>
    <message>
        <source>Some study guides get this backward: they say that a client with a lower zxid cannot connect.</source>
        <translation>有的笔记写反了，说“客户端的 zxid 比服务器的小，则连接失败”。</translation>
    </message>
    <message>
        <source>Next, S3 crashes. It is both the leader and the server that C1 is connected to. Will /here survive?</source>
        <translation>接下来 S3 崩溃：它既是 leader，也是 C1 所连的服务器。之后 /here 还在吗？</translation>
    </message>
    <message>
        <source>Yes, /here stays</source>
        <translation>还在，/here 保留</translation>
    </message>
    <message>
        <source>No, /here is gone</source>
        <translation>不在，/here 被删除</translation>
    </message>
    <message>
        <source>Losing the leader means losing the session.</source>
        <translation>leader 没了，会话也就没了。</translation>
    </message>
    <message>
        <source>C1 can&apos;t reach another server before its session times out</source>
        <translation>直到超时，C1 也没连上别的服务器</translation>
    </message>
    <message>
        <source>An ephemeral znode disappears as soon as its client does.</source>
        <translation>客户端一断开，临时节点立刻消失。</translation>
    </message>
    <message>
        <source>C1 closes its session instead of crashing</source>
        <translation>C1 不是崩溃，而是主动关闭会话</translation>
    </message>
    <message>
        <source>C1&apos;s connection also closed when S3 crashed. Can a server tell the two cases apart?</source>
        <translation>S3 崩溃时，C1 的连接也断过。服务器分得清这两种情况吗？</translation>
    </message>
    <message>
        <source>A watch works in three steps: a client sets it, the server triggers it, and the client calls its watcher.</source>
        <translation>监听分三步：客户端注册，服务器触发，客户端回调 Watcher。</translation>
    </message>
    <message>
        <source>A notification carries the new value.</source>
        <translation>通知里带着新的值。</translation>
    </message>
    <message>
        <source>C2 reads again after the notification</source>
        <translation>C2 收到通知后重新读取</translation>
    </message>
    <message>
        <source>A thousand clients might be watching one large znode. How much data should each notification carry?</source>
        <translation>可能有一千个客户端监听同一个很大的节点。每条通知该带多少内容？</translation>
    </message>
    <message>
        <source>Point to the watch on S2 and to the value that C2 read. Students who know message queues will expect the new value.</source>
        <translation>指出 S2 上的监听，以及 C2 读到的值。用过消息队列的人会以为新值会推送过来。</translation>
    </message>
    <message>
        <source>Yes, C2 gets an event</source>
        <translation>会，C2 将收到通知</translation>
    </message>
    <message>
        <source>A watch reports every change.</source>
        <translation>注册一次监听，每次变化都会通知。</translation>
    </message>
    <message>
        <source>C2 reads again and sets a new watch</source>
        <translation>C2 重新读取，并再次注册了监听</translation>
    </message>
    <message>
        <source>No, C2 gets no event</source>
        <translation>不会，没人通知 C2</translation>
    </message>
    <message>
        <source>Compare S2 before and after the price changed. What does it still have on record for C2?</source>
        <translation>和价格变化之前比一比：S2 上还记着 C2 的什么？</translation>
    </message>
    <message>
        <source>The watch is gone from S2, but don&apos;t point that out yet. Few students notice, because most think of a watch as a subscription.</source>
        <translation>先别指：S2 上的监听已经没了，很少有人注意到。多数人把监听当成了订阅。</translation>
    </message>
    <message>
        <source>C1&apos;s main thread created a ZooKeeper client, which has two threads. SendThread talks to S1, and EventThread calls watchers.</source>
        <translation>C1 的主线程创建了 ZooKeeper 客户端，随之有了两个线程：SendThread 与 S1 通信，EventThread 回调 Watcher。</translation>
    </message>
    <message>
        <source>C2 has changed /a. S1 found the watch in its list and notified C1, which is now running the callback for /a.</source>
        <translation>C2 修改了 /a。S1 的监听列表里有这一项，于是通知了 C1；/a 的回调已经开始。</translation>
    </message>
    <message>
        <source>Next, /b changes, too. Where will the notification for /b be one second later?</source>
        <translation>接下来 /b 也发生变化。一秒后，/b 的通知走到哪一步了？</translation>
    </message>
    <message>
        <source>It has not reached C1 yet</source>
        <translation>通知还没有到达 C1</translation>
    </message>
    <message>
        <source>The server waits until the first callback finishes.</source>
        <translation>服务器要等上一个回调结束才发通知。</translation>
    </message>
    <message>
        <source>Its watcher has been called</source>
        <translation>Watcher 已被回调</translation>
    </message>
    <message>
        <source>Each callback runs on its own thread.</source>
        <translation>每个回调都在各自的线程里运行。</translation>
    </message>
    <message>
        <source>callbacks return immediately, so the EventThread is free</source>
        <translation>回调立即结束，EventThread 是空闲的</translation>
    </message>
    <message>
        <source>It is in a queue inside C1</source>
        <translation>已到 C1，正在排队</translation>
    </message>
    <message>
        <source>Which thread receives a notification, and which calls the watcher? Which one is busy?</source>
        <translation>哪个线程接收通知，哪个线程回调 Watcher？现在忙的是哪一个？</translation>
    </message>
    <message>
        <source>Point to the EventThread, which is running the callback for /a. Students who know thread pools will expect a second callback to run in parallel.</source>
        <translation>指出 EventThread：/a 的回调正在运行。熟悉线程池的人会以为第二个回调能同时运行。</translation>
    </message>
    <message>
        <source>Yes, it gets one right away</source>
        <translation>能，马上得到应答</translation>
    </message>
    <message>
        <source>No, the reply has to wait too</source>
        <translation>不能，应答也得排队</translation>
    </message>
    <message>
        <source>A slow callback blocks the whole client.</source>
        <translation>一个回调慢了，整个客户端都会卡住。</translation>
    </message>
    <message>
        <source>the read is asynchronous, so its reply also needs the EventThread</source>
        <translation>改用异步读取，应答也要经过 EventThread</translation>
    </message>
    <message>
        <source>The main thread blocks until the reply arrives. Does that require a callback?</source>
        <translation>主线程是自己等着应答的。这需要回调吗？</translation>
    </message>
    <message>
        <source>Point to both threads: one is busy, and one is idle. After the previous answer, many students think that everything has to wait.</source>
        <translation>指出两个线程：一个忙，一个闲。做完上一题，很多人会以为什么都得等。</translation>
    </message>
    <message>
        <source>all waiting clients watch the holder, which causes the herd effect</source>
        <translation>等待的客户端都监听持有者，这就是羊群效应</translation>
    </message>
    <message>
        <source>Yes, C4 gets the lock</source>
        <translation>是，C4 持有锁</translation>
    </message>
    <message>
        <source>A client that wakes up is next, with no need to recheck.</source>
        <translation>被唤醒就是轮到自己，不用再读列表。</translation>
    </message>
    <message>
        <source>C2 releases the lock first, so C4 has the lowest sequence number</source>
        <translation>C2 先释放了锁，于是 C4 的编号最小</translation>
    </message>
    <message>
        <source>No, C4 keeps waiting</source>
        <translation>不，C4 还在等</translation>
    </message>
    <message>
        <source>A znode can disappear for two reasons. What can C4 tell from the notification alone?</source>
        <translation>一个节点消失，可能有两种原因。光凭通知，C4 能知道什么？</translation>
    </message>
    <message>
        <source>Point to C3, in the middle of the queue. If students say yes, ask them what C2 is doing at that moment.</source>
        <translation>指出排在中间的 C3。问问选“是”的人：那一刻 C2 在做什么？</translation>
    </message>
    <message>
        <source>Only C1 thinks so</source>
        <translation>只有 C1 这样认为</translation>
    </message>
    <message>
        <source>A holder that is still alive keeps the lock.</source>
        <translation>持有者只要没崩溃，锁就还是它的。</translation>
    </message>
    <message>
        <source>the session timeout is 20 seconds, longer than the pause</source>
        <translation>会话超时时间是 20 秒，比冻结的时间长</translation>
    </message>
    <message>
        <source>Only C2 thinks so</source>
        <translation>只有 C2 这样认为</translation>
    </message>
    <message>
        <source>A client knows immediately when it has lost the lock.</source>
        <translation>锁一丢，客户端马上就知道。</translation>
    </message>
    <message>
        <source>C1 thaws and has time to reach a server</source>
        <translation>C1 解冻，并且来得及联系服务器</translation>
    </message>
    <message>
        <source>Both think so</source>
        <translation>两个都这样认为</translation>
    </message>
    <message>
        <source>What does a frozen client look like to the servers? And what can the frozen client see?</source>
        <translation>在服务器看来，被冻结的客户端是什么样？被冻结的客户端又能看到什么？</translation>
    </message>
    <message>
        <source>Explain that a long garbage collection pause freezes a process just like this. Most students pick C2, so stress the word “think.”</source>
        <translation>告诉大家：一次长时间的垃圾回收就会这样冻结进程。多数人会选 C2：强调题目问的是“认为”。</translation>
    </message>
    <message>
        <source>Next, C1 thaws and immediately moves on to its second page. What will happen to that page?</source>
        <translation>接下来 C1 解冻，立刻接着打印第二页。这一页会怎样？</translation>
    </message>
    <message>
        <source>The printer prints it</source>
        <translation>打印机照常打印</translation>
    </message>
    <message>
        <source>the printer doesn&apos;t check tokens</source>
        <translation>打印机不检查令牌</translation>
    </message>
    <message>
        <source>The printer rejects it</source>
        <translation>打印机拒绝打印</translation>
    </message>
    <message>
        <source>C1 does not even send it</source>
        <translation>C1 根本不会发出</translation>
    </message>
    <message>
        <source>ZooKeeper stops a client that has lost the lock.</source>
        <translation>ZooKeeper 会拦住丢了锁的客户端。</translation>
    </message>
    <message>
        <source>C1 waits to hear from a server first</source>
        <translation>C1 先等到服务器的消息再动手</translation>
    </message>
    <message>
        <source>The page goes straight to the printer, not through ZooKeeper. What is sent along with it?</source>
        <translation>这一页直接发给打印机，不经过 ZooKeeper。随它一起发去的还有什么？</translation>
    </message>
    <message>
        <source>Point to C1&apos;s token and to the latest token the printer has seen. Some students want C1 to check first, but it could freeze right after the check.</source>
        <translation>指出 C1 的令牌，以及打印机见过的最新令牌。有人会说让 C1 先检查一下：可它也可能刚检查完就被冻结。</translation>
    </message>
    <message>
        <source>Both registries</source>
        <translation>两个都应答</translation>
    </message>
    <message>
        <source>C2 asks right away, before S1 notices the partition</source>
        <translation>C2 立刻查找，这时 S1 还没察觉网络分区</translation>
    </message>
    <message>
        <source>Only ZooKeeper</source>
        <translation>只有 ZooKeeper</translation>
    </message>
    <message>
        <source>A consistent system is also more available.</source>
        <translation>保证一致的系统，可用性也更高。</translation>
    </message>
    <message>
        <source>Neither registry</source>
        <translation>两个都不应答</translation>
    </message>
    <message>
        <source>Nothing works at a site that is cut off.</source>
        <translation>被隔开的机房里，什么都用不了。</translation>
    </message>
    <message>
        <source>S1 crashes, and C2 is a new customer with no cached list</source>
        <translation>S1 崩溃，而 C2 是新顾客，还没有缓存列表</translation>
    </message>
    <message>
        <source>Only Eureka</source>
        <translation>只有 Eureka</translation>
    </message>
    <message>
        <source>Does a client get the timeout it asks for?</source>
        <translation>客户端申请多长超时，就能得到多长吗？</translation>
    </message>
    <message>
        <source>C1 asked for a 1-second timeout and owns /short. C2 asked for 5 minutes and owns /long. A tick is 2 seconds.</source>
        <translation>C1 要求 1 秒的超时，拥有 /short。C2 要求 5 分钟，拥有 /long。一个 tick 是 2 秒。</translation>
    </message>
    <message>
        <source>Next, both clients crash. Will /short still be there 3 seconds later?</source>
        <translation>接下来两个客户端都崩溃。3 秒后 /short 还在吗？</translation>
    </message>
    <message>
        <source>A client always gets the timeout it asks for.</source>
        <translation>客户端要求多长的超时，就按多长算。</translation>
    </message>
    <message>
        <source>a tick is only 200 milliseconds</source>
        <translation>一个 tick 是 200 毫秒</translation>
    </message>
    <message>
        <source>The client proposes a timeout. Who decides?</source>
        <translation>超时是客户端提出的。由谁决定？</translation>
    </message>
    <message>
        <source>Now /short is gone. The leader expires sessions only once per tick, so a session can outlast its timeout by up to a tick.</source>
        <translation>现在 /short 消失了。leader 每个 tick 才清理一次会话，所以可能比超时再晚一个 tick。</translation>
    </message>
    <message>
        <source>C2 asked for 5 minutes. Will /long still be there 40 seconds from now?</source>
        <translation>C2 要求的是 5 分钟。再过 40 秒，/long 还在吗？</translation>
    </message>
    <message>
        <source>A session timeout has no upper limit.</source>
        <translation>会话超时没有上限。</translation>
    </message>
    <message>
        <source>the servers allow a 5-minute timeout</source>
        <translation>服务器允许 5 分钟</translation>
    </message>
    <message>
        <source>If a lock holder crashes, is the lock released right away?</source>
        <translation>持有锁的客户端崩溃了，锁会马上释放吗？</translation>
    </message>
    <message>
        <source>C1 holds the lock, and C2 is waiting for it. Both have a 10-second session timeout.</source>
        <translation>C1 持有锁，C2 在等待。两者的会话超时都是 10 秒。</translation>
    </message>
    <message>
        <source>Next, C1 crashes, and its connection closes. Will C2 hold the lock 8 seconds later?</source>
        <translation>接下来 C1 崩溃，连接随之关闭。8 秒后 C2 拿到锁了吗？</translation>
    </message>
    <message>
        <source>An ephemeral znode is deleted when the connection closes.</source>
        <translation>连接一断，临时节点就消失。</translation>
    </message>
    <message>
        <source>C1 releases the lock first</source>
        <translation>C1 先释放锁</translation>
    </message>
    <message>
        <source>No, C2 keeps waiting</source>
        <translation>否，C2 还在等</translation>
    </message>
    <message>
        <source>Can a server tell a client that has crashed from one that is about to come back?</source>
        <translation>服务器分得清客户端是崩溃了，还是马上就会回来吗？</translation>
    </message>
    <message>
        <source>C1&apos;s session has expired, so its znode is gone, and C2 holds the lock. After a crash, the lock is stuck until the timeout.</source>
        <translation>C1 的会话过期了，它的 znode 被删除，C2 拿到了锁。一次崩溃，要让其他客户端等一个会话超时。</translation>
    </message>
    <message>
        <source>Does the largest zxid always win?</source>
        <translation>zxid 最大的一定当选吗？</translation>
    </message>
    <message>
        <source>S2 was the leader in epoch 1, and its log ends at 1.9. S1 and S3 moved on to epoch 2 without S2, but their logs end at 1.2.</source>
        <translation>S2 曾是 epoch 1 的 leader，日志到 1.9。S1 和 S3 在没有它的情况下进入了 epoch 2，但日志只到 1.2。</translation>
    </message>
    <message>
        <source>Next, all three start together. Who will become the leader?</source>
        <translation>接下来三台同时启动。谁会当 leader？</translation>
    </message>
    <message>
        <source>S2</source>
        <translation>S2</translation>
    </message>
    <message>
        <source>The largest zxid always wins.</source>
        <translation>zxid 最大的总是获胜。</translation>
    </message>
    <message>
        <source>S3</source>
        <translation>S3</translation>
    </message>
    <message>
        <source>A vote contains three numbers. Which one is compared first?</source>
        <translation>选票里有三个数。最先比较的是哪一个？</translation>
    </message>
    <message>
        <source>S2 has truncated its log, removing 1.3 through 1.9. These writes never reached a quorum, so none of them were committed.</source>
        <translation>S2 已从日志中截掉 1.3 到 1.9。这些写入从未到达过半服务器，所以都没有提交过。</translation>
    </message>
    <message>
        <source>Does a write have to reach more than half of the followers?</source>
        <translation>一次写入必须到达超过一半的 follower 吗？</translation>
    </message>
    <message>
        <source>S5 is the leader and has four followers. Two of them, S1 and S2, have disks that now take 5 seconds per write.</source>
        <translation>S5 是 leader，有四台 follower。其中 S1 和 S2 的磁盘现在每次写入要 5 秒。</translation>
    </message>
    <message>
        <source>Only half of the followers are fast. Next, C1 creates /a. How long will C1 wait?</source>
        <translation>只有一半的 follower 是快的。接下来 C1 创建 /a。C1 要等多久？</translation>
    </message>
    <message>
        <source>Milliseconds</source>
        <translation>几十毫秒</translation>
    </message>
    <message>
        <source>5 seconds</source>
        <translation>5 秒</translation>
    </message>
    <message>
        <source>More than half of the followers must acknowledge a write.</source>
        <translation>一次写入必须得到超过一半 follower 的确认。</translation>
    </message>
    <message>
        <source>the leader&apos;s disk is slow, too</source>
        <translation>leader 的磁盘也很慢</translation>
    </message>
    <message>
        <source>Count the disks. Does the leader have one?</source>
        <translation>数一数磁盘。leader 自己有没有？</translation>
    </message>
    <message>
        <source>Just milliseconds. S3, S4, and the leader itself have the write on disk, and three out of five voters is a quorum.</source>
        <translation>几十毫秒。S3、S4 和 leader 自己都已写入磁盘：五台投票服务器中的三台，已经过半。</translation>
    </message>
    <message>
        <source>S1 and S2 now have the write on disk, too. Nobody waited for them.</source>
        <translation>现在 S1 和 S2 也写入了磁盘。谁都没有等它们。</translation>
    </message>
    <message>
        <source>If two of three servers are down, does the last one keep serving clients?</source>
        <translation>三台服务器停了两台：最后一台还能服务吗？</translation>
    </message>
    <message>
        <source>Next, S2 crashes, too. Five seconds later, C1 reads /a from S3. What will it get?</source>
        <translation>接下来 S2 也崩溃。5 秒后 C1 从 S3 读 /a。它会得到什么？</translation>
    </message>
    <message>
        <source>S2 does not crash</source>
        <translation>S2 不崩溃</translation>
    </message>
    <message>
        <source>An error</source>
        <translation>报错</translation>
    </message>
    <message>
        <source>Can S3 tell whether the others have crashed or are carrying on without it?</source>
        <translation>S3 能知道另外两台是崩溃了，还是撇开它继续工作吗？</translation>
    </message>
    <message>
        <source>S1 is back, and ZooKeeper is serving clients again. A majority must be up: three servers can lose one, and five can lose two.</source>
        <translation>S1 回来了，两台服务器恢复了服务。必须有过半在运行：三台可以坏一台，五台可以坏两台。</translation>
    </message>
    <message>
        <source>S3 is the leader. A tick is 2 seconds here, and syncLimit is 5 ticks.</source>
        <translation>S3 是 leader。这里一个 tick 是 2 秒，syncLimit 是 5 个 tick。</translation>
    </message>
    <message>
        <source>Next, S3&apos;s process crashes, and its connections close. Will there be a new leader one second later?</source>
        <translation>接下来 S3 的进程崩溃，连接随之关闭。1 秒后会有新的 leader 吗？</translation>
    </message>
    <message>
        <source>No, not for a long time</source>
        <translation>否，还要等很久</translation>
    </message>
    <message>
        <source>An election takes 30 to 120 seconds.</source>
        <translation>一次选举需要 30 到 120 秒。</translation>
    </message>
    <message>
        <source>S2 crashes as well</source>
        <translation>S2 也崩溃</translation>
    </message>
    <message>
        <source>If the connections close immediately, do S1 and S2 have anything to wait for?</source>
        <translation>如果连接立刻关闭，S1 和 S2 还需要等什么？</translation>
    </message>
    <message>
        <source>S3 is back and is following S2.</source>
        <translation>S3 回来了，跟随 S2。</translation>
    </message>
    <message>
        <source>Next, S2 freezes, but its connections stay open. Will there be a new leader 8 seconds later?</source>
        <translation>接下来 S2 被冻结，连接仍然开着。8 秒后会有新的 leader 吗？</translation>
    </message>
    <message>
        <source>Yes, S3 is the new leader</source>
        <translation>会，是 S3</translation>
    </message>
    <message>
        <source>Followers detect every failure immediately.</source>
        <translation>任何故障 follower 都能立刻发现。</translation>
    </message>
    <message>
        <source>we wait 4 more seconds</source>
        <translation>再多等 4 秒</translation>
    </message>
    <message>
        <source>No, both still follow S2</source>
        <translation>不会，两台仍在跟随 S2</translation>
    </message>
    <message>
        <source>How can a follower tell a frozen leader from a slow one?</source>
        <translation>follower 怎么区分 leader 是被冻结了，还是只是慢？</translation>
    </message>
    <message>
        <source>S3 is now the leader. The election was as fast as before. The slow part was noticing that the old leader was gone.</source>
        <translation>现在 S3 当选了。选举和刚才一样快，花时间的是发现 leader 已经不在了。</translation>
    </message>
    <message>
        <source>After a service restarts quickly, who owns its znode?</source>
        <translation>服务很快重启：这个 znode 是谁的？</translation>
    </message>
    <message>
        <source>C1 is a service that has registered itself with an ephemeral znode, /shop. Its session timeout is 10 seconds.</source>
        <translation>服务 C1 用临时节点 /shop 完成了注册。它的会话超时是 10 秒。</translation>
    </message>
    <message>
        <source>C1 has crashed and restarted as C2. Its create request failed with NODEEXISTS, so C2 wrote its data to the existing /shop.</source>
        <translation>C1 崩溃后重新启动，成了 C2。它的 create 得到 NODEEXISTS，于是 C2 把自己的数据写进了 /shop。</translation>
    </message>
    <message>
        <source>C2 keeps running, and its session stays alive. Will /shop still be there 15 seconds later?</source>
        <translation>C2 一直在运行，会话也有效。15 秒后 /shop 还在吗？</translation>
    </message>
    <message>
        <source>An ephemeral znode belongs to the client that wrote it last.</source>
        <translation>临时节点属于最后写它的客户端。</translation>
    </message>
    <message>
        <source>C2 deletes /shop and creates its own</source>
        <translation>C2 删除 /shop，再创建自己的</translation>
    </message>
    <message>
        <source>Which session created /shop?</source>
        <translation>/shop 是哪个会话创建的？</translation>
    </message>
    <message>
        <source>If all of ZooKeeper is down, can services still call each other?</source>
        <translation>ZooKeeper 全部停机：服务之间还能互相调用吗？</translation>
    </message>
    <message>
        <source>C1 runs a shop and has registered it. A customer, C2, watches the list of shops and caches it, as Curator does.</source>
        <translation>C1 运行着一家商店，并已注册。顾客 C2 关注着商店列表，并像 Curator 那样缓存了一份。</translation>
    </message>
    <message>
        <source>Next, all three servers crash. Five seconds later, C2 needs a shop. Will it reach one?</source>
        <translation>接下来三台服务器全部崩溃。5 秒后 C2 需要一家商店。它能调用到吗？</translation>
    </message>
    <message>
        <source>Every call between services needs the registry.</source>
        <translation>服务之间的每次调用都需要注册中心。</translation>
    </message>
    <message>
        <source>the shop crashes as well</source>
        <translation>商店也崩溃</translation>
    </message>
    <message>
        <source>What does C2 need in order to make a call, and where does it get that?</source>
        <translation>C2 发起调用需要什么？它是从哪里得到的？</translation>
    </message>
    <message>
        <source>Now the shop has crashed, and C2&apos;s call to it has failed. Nothing updates the cache until ZooKeeper is back.</source>
        <translation>现在商店崩溃了，C2 白白调用了一次。在 ZooKeeper 恢复之前，这份缓存不会再更新。</translation>
    </message>
    <message>
        <source>Does a read after sync always return the latest value?</source>
        <translation>先 sync 再读：一定是最新值吗？</translation>
    </message>
    <message>
        <source>S3 is cut off but hasn&apos;t noticed yet. S1 and S2 have elected S2 and committed a new price: 20.</source>
        <translation>S3 被隔开了，但还没有察觉。S1 和 S2 已选出 S2，并提交了新价格：20。</translation>
    </message>
    <message>
        <source>C1 is still connected to S3. Next, C1 sends a sync and reads the price. What will it get?</source>
        <translation>C1 仍然连着 S3。接下来它先发 sync，再读价格。它会得到什么？</translation>
    </message>
    <message>
        <source>A read after sync always returns the latest value.</source>
        <translation>sync 之后读到的一定是最新值。</translation>
    </message>
    <message>
        <source>No value at all</source>
        <translation>得不到任何值</translation>
    </message>
    <message>
        <source>A sync needs a quorum, like a write.</source>
        <translation>sync 和写入一样，需要过半服务器。</translation>
    </message>
    <message>
        <source>A sync brings a server up to date with its leader. Which server does S3 think is the leader?</source>
        <translation>sync 是向 leader 看齐。S3 认为谁是 leader？</translation>
    </message>
    <message>
        <source>C1 gets the old price, 10. A sync doesn&apos;t consult a quorum, and S3 thinks it is the leader, so it replied on its own.</source>
        <translation>C1 读到旧价格 10。sync 不询问过半服务器，而 S3 以为自己还是 leader，于是自己就应答了。</translation>
    </message>
    <message>
        <source>S1, S2, and S3 are in one data center. S4 and the leader, S5, are in the other.</source>
        <translation>S1、S2 和 S3 在一个机房。S4 和 leader S5 在另一个机房。</translation>
    </message>
    <message>
        <source>Next, the data center with S1, S2, and S3 loses power. Who will be the leader 30 seconds later?</source>
        <translation>接下来 S1、S2 和 S3 所在的机房停电。半分钟后谁是 leader？</translation>
    </message>
    <message>
        <source>S5</source>
        <translation>S5</translation>
    </message>
    <message>
        <source>A majority of the servers still running is enough.</source>
        <translation>只要在还在运行的服务器中过半就够了。</translation>
    </message>
    <message>
        <source>S3 is at a third site</source>
        <translation>S3 在第三个地点</translation>
    </message>
    <message>
        <source>Nobody</source>
        <translation>没有 leader</translation>
    </message>
    <message>
        <source>A quorum is more than half of the servers. Which servers are counted?</source>
        <translation>过半，是超过哪些服务器的一半？</translation>
    </message>
    <message>
        <source>If two clients update the same znode, whose change wins?</source>
        <translation>两个客户端修改同一个 znode：最后算谁的？</translation>
    </message>
    <message>
        <source>C1 and C2 have both read a stock count of 10, at version 0. C1 sells one item, and C2 sells two.</source>
        <translation>C1 和 C2 都读到库存是 10，版本为 0。C1 卖出一件，C2 卖出两件。</translation>
    </message>
    <message>
        <source>Next, C1 writes 9 and C2 writes 8, both expecting version 0. C1&apos;s write arrives first. What will the count be?</source>
        <translation>接下来 C1 写 9，C2 写 8，都带着版本 0。C1 的写入先到达 leader。最后是多少？</translation>
    </message>
    <message>
        <source>The last write always wins.</source>
        <translation>总是最后一次写入获胜。</translation>
    </message>
    <message>
        <source>C2 writes again without specifying a version</source>
        <translation>C2 不带版本再写一次</translation>
    </message>
    <message>
        <source>When two writes conflict, both are rejected.</source>
        <translation>两次写入冲突时，都会被拒绝。</translation>
    </message>
    <message>
        <source>What version is /stock at when the second write arrives?</source>
        <translation>第二次写入到达时，/stock 的版本是多少？</translation>
    </message>
    <message>
        <source>Now C2 has written 8 without specifying a version. Nothing is checked, so the last write wins, and C1&apos;s sale is lost.</source>
        <translation>现在 C2 不带版本写入了 8。没有任何比较，最后一次写入获胜，C1 卖出的那件就漏记了。</translation>
    </message>
    <message>
        <source>Does a client find out what happened while it was disconnected?</source>
        <translation>客户端断线期间发生的事，它还能知道吗？</translation>
    </message>
    <message>
        <source>C1 has two watches: one on /price, and one on /job, which does not exist yet.</source>
        <translation>C1 有两个监听：一个在 /price 上，一个在还不存在的 /job 上。</translation>
    </message>
    <message>
        <source>S1 is down, and C1 can&apos;t reach any other server. In the meantime, the price changed, and /job was created and deleted.</source>
        <translation>S1 崩溃了，C1 连不上别的服务器。此后价格变了，/job 被创建，又被删除。</translation>
    </message>
    <message>
        <source>The servers save all events for a disconnected client.</source>
        <translation>服务器会为断线的客户端保存所有事件。</translation>
    </message>
    <message>
        <source>/job exists again by the time C1 reconnects</source>
        <translation>C1 回来时 /job 又存在了</translation>
    </message>
    <message>
        <source>The new server knows only the current state of its tree. What can it tell from that?</source>
        <translation>新的服务器只有此刻的数据树。它能从中看出什么？</translation>
    </message>
    <message>
        <source>/job was created again, and this time C1 was notified: the watch survived the disconnect.</source>
        <translation>/job 又被创建了一次，这回 C1 收到了通知：断线之后，监听依然有效。</translation>
    </message>
    <message>
        <source>Can a client write to a follower?</source>
        <translation>客户端可以向 follower 写入吗？</translation>
    </message>
    <message>
        <source>S3 is the leader. C1 is connected to S1, a follower.</source>
        <translation>S3 是 leader。C1 连接的是 follower S1。</translation>
    </message>
    <message>
        <source>Next, C1 creates /a. What will S1 do with the request?</source>
        <translation>接下来 C1 创建 /a。S1 会怎么处理这个请求？</translation>
    </message>
    <message>
        <source>Reject it with an error</source>
        <translation>拒绝它</translation>
    </message>
    <message>
        <source>Redirect C1 to the leader</source>
        <translation>让 C1 改连 leader</translation>
    </message>
    <message>
        <source>A client has to find the leader in order to write.</source>
        <translation>要写入的客户端必须自己找到 leader。</translation>
    </message>
    <message>
        <source>Forward it to the leader</source>
        <translation>把它转发给 leader</translation>
    </message>
    <message>
        <source>Does a client know which server is the leader?</source>
        <translation>客户端知道哪台服务器是 leader 吗？</translation>
    </message>
    <message>
        <source>S1 forwarded the write to the leader, S3. Once the write was committed, S1 applied it and replied to C1.</source>
        <translation>S1 把写请求转发给了 leader S3，等自己应用了这次提交之后，再应答 C1。</translation>
    </message>
    <message>
        <source>All writes go through the leader, but no client needs to know which server that is.</source>
        <translation>所有写入都经过 leader，但客户端不需要知道谁是 leader。</translation>
    </message>
    <message>
        <source>only S1 has a history (epoch 1, with one write)</source>
        <translation>只有 S1 有历史：epoch 1 和一次写入</translation>
    </message>
    <message>
        <source>S1 and S2 both vote for S2, in round 1. The round, or logical clock, counts a server&apos;s attempts to elect a leader.</source>
        <translation>S1 和 S2 在第 1 轮都投给 S2。轮次（逻辑时钟）记录一台服务器尝试了几次选举。</translation>
    </message>
    <message>
        <source>Study guides often call both numbers the epoch. A vote contains both: electionEpoch is the round, and peerEpoch is compared before the zxid.</source>
        <translation>常见笔记把这两个数都叫 epoch。选票上两个都有：electionEpoch 是轮次；peerEpoch 先于 zxid 参与比较。</translation>
    </message>
    <message>
        <source>Each write gets a zxid: a 32-bit epoch and a 32-bit counter. Creating C1&apos;s session was write 1.1, and the last write was 1.5.</source>
        <translation>每次写入都有一个 zxid：高 32 位是 epoch，低 32 位是计数器。C1 建立会话是写入 1.1，最后一次写入是 1.5。</translation>
    </message>
    <message>
        <source>Which is the later write, 2.1 or 1.5? What would be lost if the older log won?</source>
        <translation>2.1 和 1.5，哪次写入在后？如果较旧的日志胜出，会丢掉什么？</translation>
    </message>
    <message>
        <source>Just milliseconds</source>
        <translation>只要十几毫秒</translation>
    </message>
    <message>
        <source>A real leader queues the COMMIT first and applies the write on another thread, so even its own tree may lag briefly.</source>
        <translation>真实的 leader 先把 COMMIT 放入队列，再在另一个线程里应用，所以连它自己的数据树也可能稍晚一点。</translation>
    </message>
    <message>
        <source>No leader at all</source>
        <translation>两边都没有 leader</translation>
    </message>
    <message>
        <source>Study guides say that ZooKeeper stops when more than half of the servers are down. In fact, losing exactly half is enough, because a quorum is a majority of all voters, reachable or not.</source>
        <translation>常见笔记说“一半以上宕机就不可用”。其实恰好一半就不行了：过半按全体投票服务器算，不管连不连得上。</translation>
    </message>
    <message>
        <source>The network is back. S4 has crashed, but the rest carry on. Three or four servers tolerate one crash. Five tolerate two.</source>
        <translation>网络已恢复，S4 崩溃了，其余三台继续工作。四台和三台一样，只能坏一台；五台才能坏两台。</translation>
    </message>
    <message>
        <source>A server that is in both quorums never votes for a history older than its own. So a new leader has every committed write.</source>
        <translation>既参与了提交、又参与了选举的那一台，不会投给比自己旧的历史。所以新 leader 已经有全部已提交的写入。</translation>
    </message>
    <message>
        <source>Write 1.4 set the price to 10. Each client remembers the highest zxid it has seen. S1 is 400 ms away from the leader.</source>
        <translation>价格是 10，由 1.4 写入。每个客户端都记着自己见过的最大 zxid。leader 的消息要 400 毫秒才到 S1。</translation>
    </message>
    <message>
        <source>Write 1.5 set the price to 20. C2 has read the new price, but C3 hasn&apos;t. The write has not reached S1 yet.</source>
        <translation>写入 1.5 把价格改成了 20。C2 读到了新价格，C3 还没有读。这次写入还没有到达 S1。</translation>
    </message>
    <message>
        <source>Why was C2 turned away? Could C3 run into the same problem?</source>
        <translation>刚才拒绝 C2 是为了防止什么？C3 会遇到同样的问题吗？</translation>
    </message>
    <message>
        <source>C2 has read the price, 10, and set a watch. S2 records only which connection to notify. The watcher stays on the client.</source>
        <translation>C2 读到价格 10，并注册了监听。S2 只记下该通知哪条连接；Watcher 对象留在 C2。</translation>
    </message>
    <message>
        <source>C1 is watching /a and /b, using one default watcher for the whole session. From now on, each callback takes 5 seconds.</source>
        <translation>C1 监听着 /a 和 /b，整个会话都用同一个默认 Watcher。从现在起，每个回调要 5 秒。</translation>
    </message>
    <message>
        <source>the link between C1 and S1 is cut, so the notification is stuck in the network</source>
        <translation>C1 与 S1 之间的链路被切断，通知卡在网络上</translation>
    </message>
    <message>
        <source>Four clients have each created an ephemeral sequential znode to get a lock. The lowest number wins, so C1 holds the lock.</source>
        <translation>四个客户端争一把锁，各自创建了一个临时顺序节点。C1 的编号最小，所以持有锁。</translation>
    </message>
    <message>
        <source>The printer has already seen a higher token, so it rejects the page. ZooKeeper can&apos;t stop C1, but a token check can.</source>
        <translation>被拒绝：打印机已经见过更大的令牌。检查令牌的资源拦得住 C1，ZooKeeper 拦不住。</translation>
    </message>
    <message>
        <source>ZooKeeper vs. Eureka: which one replies during a partition?</source>
        <translation>ZooKeeper 与 Eureka：网络分区时谁还应答？</translation>
    </message>
    <message>
        <source>S1 can&apos;t know what has changed at the other sites. Which registry would rather not reply at all?</source>
        <translation>S1 无法知道别的机房有什么变化。这时哪个注册中心宁可不应答？</translation>
    </message>
    <message>
        <source>Yes, it is still there</source>
        <translation>还在</translation>
    </message>
    <message>
        <source>No, it is gone</source>
        <translation>不在了</translation>
    </message>
    <message>
        <source>S1 and S3 never reached epoch 2</source>
        <translation>S1 和 S3 从未进入 epoch 2</translation>
    </message>
    <message>
        <source>S1 has crashed, but C1 was still able to set /a to 2: two out of three servers is a quorum.</source>
        <translation>S1 崩溃了，C1 仍然把 2 写进了 /a：三台中的两台已经过半。</translation>
    </message>
    <message>
        <source>If the leader fails, how long is ZooKeeper unavailable?</source>
        <translation>leader 出了故障：服务会中断多久？</translation>
    </message>
    <message>
        <source>Yes, there will be one</source>
        <translation>会有</translation>
    </message>
    <message>
        <source>Yes, it reaches one</source>
        <translation>能调用到</translation>
    </message>
    <message>
        <source>No, it can&apos;t find one</source>
        <translation>调用不到</translation>
    </message>
    <message>
        <source>With two data centers, can ZooKeeper survive losing either one?</source>
        <translation>两个机房：无论哪个出故障，ZooKeeper 都能继续服务吗？</translation>
    </message>
    <message>
        <source>The stock count is 9. C1&apos;s write raised the version to 1. C2&apos;s write expected version 0, so C2 got BADVERSION.</source>
        <translation>是 9。C1 的写入把版本变成了 1。C2 的写入针对的是版本 0，所以 C2 得到 BADVERSION。</translation>
    </message>
    <message>
        <source>Next, C1 reconnects with the same session. Which notifications will it get?</source>
        <translation>接下来 C1 在同一个会话中重新连上。它会收到哪些通知？</translation>
    </message>
    <message>
        <source>None at all</source>
        <translation>什么也收不到</translation>
    </message>
    <message>
        <source>Only for /price</source>
        <translation>只有 /price 的</translation>
    </message>
    <message>
        <source>For /price and /job</source>
        <translation>/price 和 /job 的都有</translation>
    </message>
    <message>
        <source>S1 has crashed, but both branches still commit as fast as before. With five voters, this write would have to wait for an ACK from a distant server.</source>
        <translation>S1 已崩溃，两边的提交都和之前一样快。若是五个投票者，这次写入就得等远处的 ACK。</translation>
    </message>
    <message>
        <source>Press N to compare “Three voters” with the “Five voters” branch. With five voters, writes were slower, but there is still a leader.</source>
        <translation>按 N 键，把五个投票者放到这三个旁边：它们写得慢一些，但现在仍有 leader。</translation>
    </message>
    <message>
        <source>Yes, C2 holds the lock</source>
        <translation>是，C2 拿到了锁</translation>
    </message>
    <message>
        <source>Compare the last zxids that the two servers have now, not the ones they had before.</source>
        <translation>比较两台服务器现在的最后一个 zxid，而不是以前的。</translation>
    </message>
    <message>
        <source>None of them</source>
        <translation>一个都没有</translation>
    </message>
    <message>
        <source>One of them</source>
        <translation>只有一个</translation>
    </message>
    <message>
        <source>All of them</source>
        <translation>三个都会</translation>
    </message>
    <message>
        <source>Do the servers know what a lock is? And which znode is each client watching?</source>
        <translation>服务器知道什么是锁吗？每个客户端监听的是哪个节点？</translation>
    </message>
    <message>
        <source>The customers, C2 and C4, query ZooKeeper every time, but they cache Eureka&apos;s list.</source>
        <translation>顾客 C2 和 C4 每次都去问 ZooKeeper，但会缓存 Eureka 的列表。</translation>
    </message>
    <message>
        <source>the session timeout is 40 seconds, which is longer than the partition so far</source>
        <translation>会话超时是 40 秒，网络分区还没持续这么久</translation>
    </message>
    <message>
        <source>The znode for shop1 is ephemeral. When did the leader last hear from C1?</source>
        <translation>shop1 的节点是临时节点。leader 上一次收到 C1 的消息是什么时候？</translation>
    </message>
    <message>
        <source>Point to shop1, which is running and has just served C2. The leader can&apos;t tell a client that is cut off from one that has crashed.</source>
        <translation>指向 shop1：它还在运行，刚为 C2 提供过服务。leader 分不清客户端是被隔开了，还是崩溃了。</translation>
    </message>
    <message>
        <source>The partition has healed, and the lists agree again. Stale data is better than none for finding a shop, but not for a lock.</source>
        <translation>网络分区已恢复，两者又一致了。对服务发现来说，旧列表总比没有好；对锁来说则不然。</translation>
    </message>
    <message>
        <source>ZooKeeper itself hands the lock to the next client.</source>
        <translation>ZooKeeper 会把锁直接交给下一个。</translation>
    </message>
    <message>
        <source>the other three have given up, so nobody is watching</source>
        <translation>另外三个都已放弃，所以没人监听</translation>
    </message>
    <message>
        <source>No, both shops are listed</source>
        <translation>没有，两家都还在</translation>
    </message>
    <message>
        <source>Yes, only shop3 is listed</source>
        <translation>是的，只剩 shop3</translation>
    </message>
    <message>
        <source>Every waiting client watches the lock holder.</source>
        <translation>等锁的客户端都监听持有者。</translation>
    </message>
    <message>
        <source>To be fair, a ZooKeeper client can cache the list too, as Curator does. It then always has a list, but one that may be just as stale.</source>
        <translation>公平地说：ZooKeeper 的客户端也可以像 Curator 那样缓存列表。那样它也有答案，也同样可能出错。</translation>
    </message>
    <message>
        <source>Have the class read the four sequence numbers aloud. Students who know notifyAll will expect all three to wake up. Ask what would happen with a thousand clients.</source>
        <translation>让同学们念出四个编号。熟悉 notifyAll 的人会选“全都读”：问问他们，如果有一千个客户端会怎样。</translation>
    </message>
    <message>
        <source>Three servers have the write on disk and have acknowledged it, so the leader commits without waiting for the other two.</source>
        <translation>三块磁盘已确认，写入提交。leader 不等另外两块。</translation>
    </message>
    <message>
        <source>S2 has just crashed, which triggers a new election</source>
        <translation>S2 刚刚崩溃，失去 leader 才会引起重新选举</translation>
    </message>
    <message>
        <source>The write isn&apos;t committed yet. The leader counts itself only once the write is on its own disk. ACKs: 1 so far, 2 needed.</source>
        <translation>还没有提交。leader 要等自己落盘，才把自己算进去。ACK：已有 1 个，需要 2 个。</translation>
    </message>
    <message>
        <source>All three writes were committed without S1, because S2 and S3 form a quorum. The packets for S1 are queued in order.</source>
        <translation>没有 S1，三次写入也都已提交：S2 和 S3 已过半。发给 S1 的数据包按顺序排队等待。</translation>
    </message>
    <message>
        <source>Next, C1 creates /tea through S3, and C2 creates /milk through S1. Which writes will be committed?</source>
        <translation>接下来 C1 通过 S3 创建 /tea，C2 通过 S1 创建 /milk。哪些写入会被提交？</translation>
    </message>
    <message>
        <source>Only /milk</source>
        <translation>只有 /milk</translation>
    </message>
    <message>
        <source>Only /milk. A leader can&apos;t commit without a quorum, and S3 can reach only one disk: its own.</source>
        <translation>只有 /milk。没有过半确认，leader 什么也提交不了，而 S3 只能写自己这一块磁盘。</translation>
    </message>
    <message>
        <source>S3 has the largest id and a write that no other server has. Next, the network heals. What will happen to /tea?</source>
        <translation>接下来网络恢复。S3 的 myid 最大，还有一次独有的写入。/tea 会怎样？</translation>
    </message>
    <message>
        <source>C1 sends /tea again, and it becomes a new write in epoch 2</source>
        <translation>C1 重新发送 /tea，它成为 epoch 2 里的一次新写入</translation>
    </message>
    <message>
        <source>a rule is disabled, so S3 keeps writes that its leader doesn&apos;t have, and /milk is never written</source>
        <translation>关掉一条规则，S3 保留 leader 没有的事务，而且没有写过 /milk</translation>
    </message>
    <message>
        <source>Point to /tea in S3&apos;s log. Many students expect a Git-style merge. Ask where /tea would fit in the order of writes.</source>
        <translation>指出 S3 日志里的 /tea。很多人以为会像 Git 那样合并：问问他们，/tea 该排在写入顺序的哪个位置？</translation>
    </message>
    <message>
        <source>S1 refused the connection. C2 has already seen newer data, and on S1 it would see the price go back to 10.</source>
        <translation>S1 拒绝了 C2。C2 见过的 zxid 比 S1 的大，在 S1 上它会看到价格退回 10。</translation>
    </message>
    <message>
        <source>S2 accepted C3, because seeing newer data isn&apos;t going back in time. A server only turns away clients that are ahead of it.</source>
        <translation>S2 接受了 C3：看到较新的数据不是倒退。服务器拒绝的是 zxid 比自己大的客户端，而不是比自己小的。</translation>
    </message>
    <message>
        <source>/here stays. Creating a session is a write, so the other servers know about it. C1 moved to one of them and kept its session.</source>
        <translation>/here 还在。会话是通过一次写入建立的，其他服务器也知道它。C1 已转连另一台，会话不变。</translation>
    </message>
    <message>
        <source>/here is still there. No server can know whether a silent client will come back, so the leader waits out the full timeout.</source>
        <translation>/here 还在。服务器无法知道失联的客户端会不会回来，所以 leader 要等满整个超时时间。</translation>
    </message>
    <message>
        <source>Now S1 has applied that write, too. /here outlived C1 by about one timeout, and each server deleted it at a different time.</source>
        <translation>现在 S1 也应用了这次写入。C1 崩溃后，/here 一直留到超时；各台服务器删除它的时刻也有先后。</translation>
    </message>
    <message>
        <source>C2 is not notified. The first event used up the watch, on both the server and the client.</source>
        <translation>C2 收不到通知。第一个事件之后监听就失效了，服务器和客户端两边都是如此。</translation>
    </message>
    <message>
        <source>ZooKeeper has dropped shop1: C1&apos;s session expired, and its znode was deleted. Eureka still lists both shops.</source>
        <translation>ZooKeeper 已去掉 shop1：C1 的会话已过期，它的节点随之被删除。Eureka 仍然列出两家商店。</translation>
    </message>
    <message>
        <source>/short is still there. The server grants at least 2 ticks, so C1&apos;s timeout is 4 seconds, not 1.</source>
        <translation>/short 还在。服务器至少给 2 个 tick，所以 C1 的超时是 4 秒，而不是 1 秒。</translation>
    </message>
    <message>
        <source>/long is gone. The server grants at most 20 ticks, or 40 seconds. minSessionTimeout and maxSessionTimeout set the limits.</source>
        <translation>/long 不在了。服务器最多给 20 个 tick，这里是 40 秒。上下限由 minSessionTimeout 和 maxSessionTimeout 设定。</translation>
    </message>
    <message>
        <source>C2 is still waiting. C1&apos;s znode lasts as long as C1&apos;s session, and the leader waits out the full timeout.</source>
        <translation>C2 还在等。只要 C1 的会话还在，它的 znode 就在，而 leader 要等满整个超时。</translation>
    </message>
    <message>
        <source>C1 gets CONNECTIONLOSS. S3 has all the data, but one out of three is not a quorum. By default, it won&apos;t even serve reads.</source>
        <translation>C1 得到 CONNECTIONLOSS。S3 有全部数据，但三台中的一台未过半：默认情况下它不再提供服务，连读也不行。</translation>
    </message>
    <message>
        <source>S2 is the leader. S1 and S2 saw their connections close, and the election took less than a second.</source>
        <translation>S2 已经当选。S1 和 S2 发现连接关闭，选举用了不到 1 秒。</translation>
    </message>
    <message>
        <source>There is no new leader yet. S1 and S3 hear nothing from S2, but they wait 10 seconds (syncLimit) before giving up.</source>
        <translation>还没有新 leader。S1 和 S3 收不到 S2 的消息，但要等满 syncLimit 个 tick，也就是 10 秒，才会放弃。</translation>
    </message>
    <message>
        <source>/shop is gone: it belonged to C1&apos;s session, which has expired. Writing to a znode doesn&apos;t change its owner.</source>
        <translation>/shop 不在了：它属于 C1 的会话，而这个会话已过期。写入数据不会改变 znode 的所有者。</translation>
    </message>
    <message>
        <source>C2 reached a shop. ZooKeeper didn&apos;t reply, but C2 took the address from its cache and called the shop directly.</source>
        <translation>C2 调用到了商店。ZooKeeper 没有应答，但 C2 从缓存里取出地址，直接调用了商店。</translation>
    </message>
    <message>
        <source>C1 is notified only about /price. A Java client resends its watches. The server sees the price change but no trace of /job.</source>
        <translation>C1 只收到 /price 的通知。Java 客户端会重新发送监听。服务器看到价格变了，却看不到 /job 的任何痕迹。</translation>
    </message>
    <message>
        <source>That is what the protocol promises. Real releases have had bugs in exactly this recovery step. To see one, press Ctrl+F and search for ZOOKEEPER-4643.</source>
        <translation>这是协议的保证。实际的版本恰恰在这种恢复过程中出过缺陷：可以按 Ctrl+F 搜索 ZOOKEEPER-4643。</translation>
    </message>
    <message>
        <source>S1 is the leader, because epoch 2 is newer than epoch 1. S3 missed epoch 2, and being a former leader doesn&apos;t help.</source>
        <translation>S1 当选：epoch 2 胜过 epoch 1。S3 错过了 epoch 2，以前当过 leader 也没有用。</translation>
    </message>
    <message>
        <source>The disks on S1 and S2 now take 1 second per write. The other two are fast. How long will a write take?</source>
        <translation>现在 S1 和 S2 每次写盘要 1 秒，另外两台很快。一次写入要多久？</translation>
    </message>
    <message>
        <source>Next, the leader, S3, crashes. That leaves S1 and S2, and S2 has the larger id. What will happen to the payment?</source>
        <translation>接下来 leader S3 崩溃，剩下 S1 和 myid 更大的 S2。这笔付款会怎样？</translation>
    </message>
    <message>
        <source>S1 loses its disk, so once S3 crashes, no running server has the payment</source>
        <translation>S1 的磁盘丢了，所以 S3 崩溃后，运行中的服务器都没有这笔付款</translation>
    </message>
    <message>
        <source>Two leaders at once: what happens to the writes?</source>
        <translation>脑裂：同时有两个 leader，写入会怎样？</translation>
    </message>
    <message>
        <source>S3 has no quorum and has finally stepped down. Its tree contains /tea, replayed from its log, but S3 isn&apos;t serving clients.</source>
        <translation>S3 失去了过半支持，终于退位。它重放了日志，所以树里有 /tea，但它不为任何客户端服务。</translation>
    </message>
    <message>
        <source>C2 wants a newer value. Before it reads, it can send a sync: a request that goes to the leader and back.</source>
        <translation>C2 想要较新的值。它可以在读取之前先发 sync：这个请求先到 leader，再返回。</translation>
    </message>
    <message>
        <source>C2 moved on to a server that has 1.5 and read the price again. It is still 20.</source>
        <translation>C2 在服务器列表里找到了一台已有 1.5 的，读到的仍是 20。</translation>
    </message>
    <message>
        <source>Next, C1 releases the lock. How many of the three waiting clients will wake up and read the list of znodes?</source>
        <translation>接下来 C1 释放锁。等待中的三个客户端，有几个会被唤醒并重新读取子节点列表？</translation>
    </message>
    <message>
        <source>Both think they hold the lock. C1&apos;s session has expired, so C2 is the holder. But C1 is frozen and has no way to find out.</source>
        <translation>两个都这样认为。C1 的会话已过期，锁归了 C2。可是谁也无法通知一个被冻结的进程。</translation>
    </message>
    <message>
        <source>Each of three sites has a ZooKeeper server and a Eureka server. Both registries list two shops: shop1 (C1) and shop3 (C3).</source>
        <translation>三个机房，各有一台 ZooKeeper 和一台 Eureka 服务器。两个注册中心都知道两家商店：C1 是 shop1，C3 是 shop3。</translation>
    </message>
    <message>
        <source>C2 has created its own /shop, and this one stays. If you&apos;re sure the old process is gone, delete its znode and re-create it.</source>
        <translation>C2 创建了自己的 /shop，这一个会一直在。如果确定旧进程已经结束，就删除它的 znode，再创建自己的。</translation>
    </message>
    <message>
        <source>A Java client loses its watches when it disconnects.</source>
        <translation>连接一断，Java 客户端的监听就没了。</translation>
    </message>
    <message>
        <source>In this run, only the leader&apos;s tree has /a. The followers have logged the write and will apply it when the COMMIT arrives.</source>
        <translation>这里只有 leader 的树里有。follower 的日志里有这次写入，等 COMMIT 到达才应用。</translation>
    </message>
    <message>
        <source>Yes, S2 accepts it</source>
        <translation>会，S2 接受连接</translation>
    </message>
    <message>
        <source>Only the leader ends a session. It does so when the client asks, or when the client has been silent for the full timeout.</source>
        <translation>只有 leader 能结束会话：要么客户端请求关闭，要么 leader 在整个超时时间内都没有它的消息。</translation>
    </message>
    <message>
        <source>C2 called exists to set a new watch and was notified when /price was created. getData and getChildren can set watches, too.</source>
        <translation>C2 用 exists 重新设置了监听，并得知 /price 已创建。getData 和 getChildren 也可以设置监听。</translation>
    </message>
    <message>
        <source>Only C2 woke up, because only C2 was watching C1&apos;s znode. It read the list and is now first in line. There is no herd effect.</source>
        <translation>只有一个。只有 C2 监听 C1 的节点：它被唤醒，读了列表，发现自己排第一。所以没有羊群效应。</translation>
    </message>
    <message>
        <source>C4 is still waiting. It read the list again and is now watching C2&apos;s znode. Only the lowest sequence number gets the lock.</source>
        <translation>C4 还要等。它重新读取了子节点，改为监听 C2 的节点。只有编号最小的才持有锁。</translation>
    </message>
    <message>
        <source>No, S2 refuses it too</source>
        <translation>不会，S2 也拒绝连接</translation>
    </message>
    <message>
        <source>No, they all wait for S1</source>
        <translation>不能，都要等 S1</translation>
    </message>
    <message>
        <source>NODEEXISTS: the first order went through. This retry was harmless, but a sequential create would have ordered a second pizza.</source>
        <translation>NODEEXISTS：第一次下单已经成功。这次重试没有害处；如果创建的是顺序节点，就会多出一份比萨。</translation>
    </message>
    <message>
        <source>A client&apos;s read does not wait for its own sync.</source>
        <translation>客户端的读不会等待它自己的 sync。</translation>
    </message>
    <message>
        <source>The SendThread is free, so C1 gets its reply right away. C1 sees the new value of /b even before its watcher is notified.</source>
        <translation>C1 立刻得到应答：SendThread 是空闲的。/b 的 Watcher 还没有被回调，它就已读到 /b 的新值。</translation>
    </message>
    <message>
        <source>That&apos;s CAP. In a partition, ZooKeeper keeps writes consistent by stopping the minority (CP). Eureka stays available (AP).</source>
        <translation>这就是 CAP：网络分区（P）时，ZooKeeper 保证写入一致（C），少数派很快停止服务，属于 CP；Eureka 保持可用（A），属于 AP。</translation>
    </message>
    <message>
        <source>There is no leader. S4 and S5 have 2 votes and need 3. They can&apos;t tell whether the other three are down or just cut off.</source>
        <translation>没有 leader。S4 和 S5 只有 2 票，需要 3 票。它们分不清另外三台是停机了，还是只是被隔开了。</translation>
    </message>
    <message>
        <source>Servers never change their votes, so the tie never ends.</source>
        <translation>服务器从不改票，所以一直是平局。</translation>
    </message>
    <message>
        <source>A quorum has copied S5&apos;s history, so S5 is the leader. All the disks were empty, so the largest id won.</source>
        <translation>过半服务器已有 S5 的历史，S5 正式成为 leader。磁盘都是空的，所以 myid 最大的胜出。</translation>
    </message>
    <message>
        <source>An entry still counts after it is removed from the log.</source>
        <translation>已从日志里删掉的记录仍然算数。</translation>
    </message>
    <message>
        <source>A server in an older round can never join the election.</source>
        <translation>轮次较旧的服务器再也不能参加选举。</translation>
    </message>
    <message>
        <source>Two crashes are too many, even if one server comes back.</source>
        <translation>崩溃了两台，即使回来一台也选不出来。</translation>
    </message>
    <message>
        <source>Point to /paid in S1&apos;s log, and show that S2 doesn&apos;t have it. Many students wrongly think that S2 wins and then fetches the payment. A new leader never fetches data from a follower.</source>
        <translation>指出 S1 日志里的 /paid，以及没有它的 S2。很多人误以为 S2 当选后会把它取过来。新 leader 从不向 follower 取数据。</translation>
    </message>
    <message>
        <source>Look at the trees. What does a create request check before it adds a znode?</source>
        <translation>看看各台的树。create 在创建节点之前会检查什么？</translation>
    </message>
    <message>
        <source>A server rejects a client that is behind it.</source>
        <translation>zxid 比服务器小的客户端会被拒绝。</translation>
    </message>
    <message>
        <source>C2 has printed a page, and the printer has recorded C2&apos;s token. C1 is still frozen in the middle of its job.</source>
        <translation>C2 打印了一页，打印机记下了它的令牌。C1 的工作做到一半，仍被冻结着。</translation>
    </message>
    <message>
        <source>No resource can tell an old holder from a new one.</source>
        <translation>任何资源都分不清新旧持有者。</translation>
    </message>
    <message>
        <source>A running server always replies.</source>
        <translation>只要服务器在运行，就一定会应答。</translation>
    </message>
    <message>
        <source>S3 is the leader. S2 has the largest zxid but lost because its epoch is older. S3&apos;s id broke the tie with S1.</source>
        <translation>S3 当选。S2 的 zxid 最大，但 epoch 较旧，所以落选。S3 凭 myid 胜过 S1。</translation>
    </message>
    <message>
        <source>The data</source>
        <translation>读到数据</translation>
    </message>
    <message>
        <source>A price of 10</source>
        <translation>价格 10</translation>
    </message>
    <message>
        <source>A price of 20</source>
        <translation>价格 20</translation>
    </message>
    <message>
        <source>The count is 9</source>
        <translation>库存是 9</translation>
    </message>
    <message>
        <source>The count is 8</source>
        <translation>库存是 8</translation>
    </message>
    <message>
        <source>The count is 10</source>
        <translation>库存是 10</translation>
    </message>
    <message>
        <source>A follower rejects writes.</source>
        <translation>follower 拒绝写请求。</translation>
    </message>
    <message>
        <source>A leader doesn&apos;t need a quorum.</source>
        <translation>leader 不过半也能提交。</translation>
    </message>
    <message>
        <source>Even if any two servers go down, the service must keep running and must not lose a committed write.</source>
        <translation>任意两台服务器停机时，服务都应当继续，而且已提交的写入不能随它们一起丢失。</translation>
    </message>
    <message>
        <source>/tea is gone: S3 has copied the history of its leader, S2. The write was never committed, so no promise to C1 was broken.</source>
        <translation>/tea 被丢弃了：S3 跟随 S2，采用了 S2 的历史。这次写入从未提交，也就没有向 C1 承诺过什么。</translation>
    </message>
    <message>
        <source>Point to each registry&apos;s last reply to C2. After lesson 11, many students expect both to reply. But S1 serves reads only while it is following a leader.</source>
        <translation>指出两个注册中心上一次给 C2 的应答。学完第 11 课，很多人会选两个都应答：可 S1 只有在跟随 leader 时才处理读请求。</translation>
    </message>
    <message>
        <source>C1 is running but has been cut off for longer than its timeout. Next, C4 asks ZooKeeper. Is shop1 off the list?</source>
        <translation>C1 还在运行，但被隔开的时间已超过它的超时时间。接下来 C4 询问 ZooKeeper。shop1 从列表里消失了吗？</translation>
    </message>
    <message>
        <source>A session never expires while its client is running.</source>
        <translation>只要客户端还在运行，会话就不会过期。</translation>
    </message>
    <message>
        <source>Only writes need a quorum, so one server can serve reads.</source>
        <translation>只有写入才需要过半，所以最后一台仍然可以读。</translation>
    </message>
    <message>
        <source>S3 has stepped down. To be sure it gets the latest value, a client should write something, wait for the OK, and then read.</source>
        <translation>S3 已经退位。要确保读到最新值，客户端应当先自己写一次，等到 OK，然后再读。</translation>
    </message>
    <message>
        <source>S3 is back. With two data centers, losing one can stop ZooKeeper. With three (2 + 2 + 1 servers), any one of them can fail.</source>
        <translation>S3 回来了。只有两个机房时，丢一个就可能让 ZooKeeper 停止服务；分到三个机房（2 + 2 + 1 台），丢哪一个都不怕。</translation>
    </message>
    <message>
        <source>After a power outage, S1&apos;s log ends at 2.2, S2&apos;s at 1.9, and S3&apos;s at 2.1. The number before the dot is the write&apos;s epoch.</source>
        <translation>断电后的三份事务日志：S1 到 2.2，S2 到 1.9，S3 到 2.1。点号前面的数是那次写入的 epoch。</translation>
    </message>
    <message>
        <source>S1 is the leader. Votes are compared by the server&apos;s epoch, then by zxid, then by id. S2 lost on epoch, and S3 on zxid.</source>
        <translation>S1 当选。选票先比服务器的 epoch，再比 zxid，最后比 myid：S2 输在 epoch，S3 输在 zxid。</translation>
    </message>
    <message>
        <source>Nobody: they vote again</source>
        <translation>没有，正在重选</translation>
    </message>
    <message>
        <source>The epoch is a separate counter that is stored on disk and increases with each new leader. Here, both happen to be 2.</source>
        <translation>epoch 是另一个计数器，保存在磁盘上：每个新 leader 都得到更大的一个。这里轮次和 epoch 都是 2，只是巧合。</translation>
    </message>
    <message>
        <source>C2 couldn&apos;t reach shop3, so it called shop1, which replied. A list is still useful as long as one shop on it is reachable.</source>
        <translation>C2 联系不上 shop3，于是调用 shop1，得到了应答。只要列表里有一家商店连得上，列表就有用。</translation>
    </message>
    <message>
        <source>What would it cost other clients if a crashed client could keep its znodes indefinitely?</source>
        <translation>如果崩溃的客户端想把节点留多久就留多久，其他客户端要付出什么代价？</translation>
    </message>
    <message>
        <source>It gets 2.1. A new leader has a higher epoch, and the counter starts over, so no zxid is ever assigned twice.</source>
        <translation>是 2.1：新 leader 的 epoch 更大，计数器重新开始。所以同一个 zxid 不会被分配两次。</translation>
    </message>
    <message>
        <source>It takes a full second. ACKs: 2 so far, 3 needed. If S1 had never been added, the two fast disks would be a quorum.</source>
        <translation>要整整 1 秒。ACK：已有 2 个，需要 3 个。假如当初没有加入 S1，三块磁盘中的两块快的就已过半。</translation>
    </message>
    <message>
        <source>The notification is waiting in a queue. The SendThread received it, but C1&apos;s single EventThread is still busy with /a.</source>
        <translation>通知在队列里等待。SendThread 已经收到它，但 C1 唯一的 EventThread 还在处理 /a。</translation>
    </message>
    <message>
        <source>Growing from three servers to five: which order of steps loses data?</source>
        <translation>从三台服务器到五台：哪种顺序会丢数据？</translation>
    </message>
    <message>
        <source>The members are S1, S2, and S3. S1 is down, so C1&apos;s payment is only on S2 and S3. S4 and S5 are new and empty.</source>
        <translation>集群成员是 S1、S2 和 S3。S1 已停机，所以 C1 的付款只在 S2 和 S3 上。S4 和 S5 是新的，还没有数据。</translation>
    </message>
    <message>
        <source>S4 and S5 aren&apos;t running yet. Next, C1 asks the leader to add them to the configuration. What will the leader do?</source>
        <translation>S4 和 S5 还没有运行。接下来 C1 请 leader 把它们加入集群配置。leader 会怎么做？</translation>
    </message>
    <message>
        <source>A quorum of the old configuration can decide anything.</source>
        <translation>只要旧配置过半，什么都可以决定。</translation>
    </message>
    <message>
        <source>S4 and S5 are started first</source>
        <translation>先启动 S4 和 S5</translation>
    </message>
    <message>
        <source>Which three of the five could elect a leader afterward? Would they have the payment?</source>
        <translation>之后，五台中的哪三台可能选出 leader？它们有这笔付款吗？</translation>
    </message>
    <message>
        <source>Point to S1, S4, and S5: they are a quorum of the five, and none of them has the payment. Data is lost if the configuration changes before the data is copied.</source>
        <translation>指出 S1、S4 和 S5：在五台中已过半，却都没有这笔付款。先改配置、后传数据，这个顺序会丢数据。</translation>
    </message>
    <message>
        <source>Next, S2 and S3 crash, and S1 comes back with its old data. What will happen to the payment?</source>
        <translation>接下来 S2 和 S3 崩溃，S1 带着旧数据回来。这笔付款会怎样？</translation>
    </message>
    <message>
        <source>It is lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>It is kept</source>
        <translation>保留</translation>
    </message>
    <message>
        <source>Which servers acknowledged the new configuration, and what comes before it in their logs?</source>
        <translation>谁确认了新配置？在它们的日志里，排在新配置前面的是什么？</translation>
    </message>
    <message>
        <source>Why is a rolling change to zoo.cfg unsafe?</source>
        <translation>为什么滚动修改 zoo.cfg 不安全？</translation>
    </message>
    <message>
        <source>No links are cut. Next, S3 starts with the five-server configuration. How many leaders will there be?</source>
        <translation>没有链路被切断。接下来 S3 带着五台的配置启动。会有几个 leader？</translation>
    </message>
    <message>
        <source>One</source>
        <translation>一个</translation>
    </message>
    <message>
        <source>It takes a partition to get two leaders.</source>
        <translation>有网络分区才会出现两个 leader。</translation>
    </message>
    <message>
        <source>S3&apos;s new configuration adds only one server</source>
        <translation>S3 的新配置只多一台服务器</translation>
    </message>
    <message>
        <source>Two</source>
        <translation>两个</translation>
    </message>
    <message>
        <source>Point to the two quorums: two out of three (S1 and S2) and three out of five (S3, S4, and S5). They have no server in common.</source>
        <translation>指出两组过半服务器：三台中的 S1 和 S2，五台中的 S3、S4 和 S5。两组没有共同的服务器。</translation>
    </message>
    <message>
        <source>Each leader has committed a write, and both clients got an OK.</source>
        <translation>两个 leader 各提交了一次写入，两个客户端都得到了 OK。</translation>
    </message>
    <message>
        <source>Next, S1 and S2 also restart with the new file and follow S5. Will all five servers have the same data?</source>
        <translation>接下来 S1 和 S2 也换上新文件重启，并跟随 S5。那时五台的数据相同吗？</translation>
    </message>
    <message>
        <source>A follower always ends up with its leader&apos;s data.</source>
        <translation>leader 有的，follower 总能得到。</translation>
    </message>
    <message>
        <source>S1 and S2 lose their disks, so the leader sends them everything</source>
        <translation>S1 和 S2 丢了磁盘，于是 leader 把全部数据发给它们</translation>
    </message>
    <message>
        <source>Compare the last zxids on S1 and S5. Does a leader check anything else?</source>
        <translation>比较 S1 和 S5 最后的 zxid。除此之外，leader 还比较什么？</translation>
    </message>
    <message>
        <source>Who can read a znode?</source>
        <translation>谁可以读一个 znode？</translation>
    </message>
    <message>
        <source>C1 has authenticated and created /secret. Its ACL grants all permissions to C1 and none to anyone else.</source>
        <translation>C1 通过认证并创建了 /secret。它的 ACL 把全部权限授予 C1，其他客户端没有任何权限。</translation>
    </message>
    <message>
        <source>C2 isn&apos;t allowed to read /secret. C2 isn&apos;t notified of changes either, even though it has set a watch.</source>
        <translation>C2 无权读取。它的监听也收不到变更通知。</translation>
    </message>
    <message>
        <source>But C2 can read the child: ACLs are not inherited.</source>
        <translation>但 C2 能读子节点：ACL 不会继承。</translation>
    </message>
    <message>
        <source>multi: all or nothing</source>
        <translation>multi：要么全做，要么全不做</translation>
    </message>
    <message>
        <source>Both znodes are created by a single proposal with a single zxid. No reader can see one without the other.</source>
        <translation>两个 znode，一个提议，一个 zxid。读者不可能只看到其中一个。</translation>
    </message>
    <message>
        <source>The second operation specified the wrong version, so the first one wasn&apos;t applied either. The failed request still uses up a zxid.</source>
        <translation>第二部分给出的版本不对，所以第一部分也没有发生。这次失败也占用一个 zxid。</translation>
    </message>
    <message>
        <source>With the correct version, both znodes changed at once.</source>
        <translation>版本正确时，两个 znode 同时改变。</translation>
    </message>
    <message>
        <source>Read-only mode: stale data is better than none</source>
        <translation>只读模式：旧数据总比没有好</translation>
    </message>
    <message>
        <source>S1 is cut off and has lost its leader. After a while, it starts serving again, but only clients that allow read-only mode can connect.</source>
        <translation>S1 被隔离，失去了 leader。过一会儿它恢复服务，但只服务接受只读服务器的客户端。</translation>
    </message>
    <message>
        <source>C2 allows read-only mode. It reads the old price, and its connection state shows that the data may be stale.</source>
        <translation>C2 接受只读。它读到旧价格，并且从自己的状态知道价格可能是旧的。</translation>
    </message>
    <message>
        <source>The server rejects a write, because writes need a quorum.</source>
        <translation>写入被拒绝：写入需要过半服务器。</translation>
    </message>
    <message>
        <source>A server that acknowledges a configuration also has every earlier write. S1 learns the new configuration from S4&apos;s and S5&apos;s votes.</source>
        <translation>确认了配置的服务器，也拥有它之前的所有写入。S1 从 S4 和 S5 的选票得知新配置。</translation>
    </message>
    <message>
        <source>S4 and S5 have lost their leader. Who else do they need for a quorum in their own configuration?</source>
        <translation>S4 和 S5 失去了 leader。按它们自己的配置，还需要谁才能过半？</translation>
    </message>
    <message>
        <source>It commits the change</source>
        <translation>提交这次变更</translation>
    </message>
    <message>
        <source>It rejects the change</source>
        <translation>拒绝这次变更</translation>
    </message>
    <message>
        <source>The trees have diverged for good. Both leaders assigned the same zxids, so S5 sees nothing to send.</source>
        <translation>znode 树从此不一致。两个 leader 分配了相同的 zxid，所以 S5 认为无需发送任何内容。</translation>
    </message>
    <message>
        <source>Where does a write wait inside a server?</source>
        <translation>一次写入在服务器内部的哪些地方等待？</translation>
    </message>
    <message>
        <source>S3, the leader, takes 100 ms to validate a write, and S1 takes a second to apply one. Three writes are queued at the leader.</source>
        <translation>leader S3 检查一次写入需要 100 毫秒，S1 应用一次写入需要 1 秒。三次写入在 leader 处排队。</translation>
    </message>
    <message>
        <source>A sync waits in the same queue as the commits, so a read sent after the sync gets the newest value.</source>
        <translation>sync 与各次提交在同一个队列中等待。排在它后面的读取得到最新的值。</translation>
    </message>
    <message>
        <source>The leader rejects the change, since only two of the five are up. S1, S4, and S5 could form a quorum that lacks the payment.</source>
        <translation>它拒绝：五台中只有两台已连接。否则 S1、S4 和 S5 就能过半，却都没有这笔付款。</translation>
    </message>
    <message>
        <source>The right approach is to start the new servers first. They receive all the data but can&apos;t vote yet.</source>
        <translation>正确的顺序：先启动新服务器。它们得到全部数据，但还不能投票。</translation>
    </message>
    <message>
        <source>Now the change is committed. That took two quorums: two of three in the old configuration, and three of five in the new one.</source>
        <translation>现在新配置已提交。它的 ACK 必须在两边都过半：旧的三台中有两台，新的五台中有三台。</translation>
    </message>
    <message>
        <source>S4 and S5 are wiped, and S1, S4, and S5 read the new configuration from zoo.cfg</source>
        <translation>S4 和 S5 没有数据，它们和 S1 都从 zoo.cfg 得到五台的配置</translation>
    </message>
    <message>
        <source>The payment is kept. Three of the five servers had it before the change took effect, and any two quorums share a server.</source>
        <translation>付款还在。新配置生效之前，五台中已有过半服务器有这笔付款，而任意两个多数派必有交集。</translation>
    </message>
    <message>
        <source>We want to grow from three servers to five without reconfig. On S4 and S5, zoo.cfg lists all five; on the others, only three.</source>
        <translation>要把三台服务器扩成五台，不用 reconfig。S4 和 S5 的 zoo.cfg 列出五台；其余服务器的只列三台。</translation>
    </message>
    <message>
        <source>The old servers get the new file one by one. S3 goes first and is now down. S1 and S2 are still a quorum and have elected S2.</source>
        <translation>旧服务器逐台换上新文件。S3 是第一台，为此已停机。S1 和 S2 是三台中的两台，选出了 S2。</translation>
    </message>
    <message>
        <source>Two leaders. S1 and S2 form a quorum in the old configuration. S3, S4, and S5 form one in the new. No server is in both.</source>
        <translation>两个。S1 和 S2 在旧配置中过半；S3、S4 和 S5 在新配置中过半。没有一台服务器同在两边。</translation>
    </message>
    <message>
        <source>Point to 2.2 in both logs: one zxid, two different writes. No link or disk failed. All we did was edit files and restart.</source>
        <translation>指出两份日志中的 2.2：同一个 zxid，两次写入。没有链路或磁盘出故障：我们只是改了文件并重启。</translation>
    </message>
    <message>
        <source>Add one server at a time, and restart every server before adding the next. Or use reconfig, which needs old and new quorums.</source>
        <translation>每次只加一台服务器，所有服务器都按新配置重启后再加下一台。或者使用 reconfig：那时新旧两份配置都必须过半同意。</translation>
    </message>
    <message>
        <source>All three writes are committed. They set /a to “one”, “two”, and “new”, in that order. S1 has logged them all but is still applying the first.</source>
        <translation>三次写入都已提交：/a 依次为“one”“two”“new”。S1 已把它们记入日志，还在应用第一个。</translation>
    </message>
    <message>
        <source>Next, C2 reads /a from S1. What does it get?</source>
        <translation>接下来 C2 在 S1 上读取 /a。它会读到什么？</translation>
    </message>
    <message>
        <source>“old”, right away</source>
        <translation>立即读到“old”</translation>
    </message>
    <message>
        <source>“one”, after a delay</source>
        <translation>等一会儿，读到“one”</translation>
    </message>
    <message>
        <source>“new”, after a delay</source>
        <translation>等一会儿，读到“new”</translation>
    </message>
    <message>
        <source>Can a server read its tree while changing it?</source>
        <translation>服务器能一边修改 znode 树，一边读它吗？</translation>
    </message>
    <message>
        <source>Yes, their data matches</source>
        <translation>数据相同</translation>
    </message>
    <message>
        <source>No, their data differs</source>
        <translation>数据不同</translation>
    </message>
    <message>
        <source>It gets “one”. The read waits for the write in progress but not for the later ones, so it is both slow and stale.</source>
        <translation>读到“one”。应用写入期间，读取要等待，但不等所有已提交的写入。它既慢，又仍是旧的。</translation>
    </message>
    <message>
        <source>New servers get only the writes made after they join.</source>
        <translation>新服务器只会得到加入之后的写入。</translation>
    </message>
    <message>
        <source>reconfig commits a change only after a quorum of the new configuration has the data. Committing first could lose data.</source>
        <translation>reconfig 只在新配置中过半服务器已有数据时才提交变更。先改配置、后给数据：这个顺序会丢数据。</translation>
    </message>
    <message>
        <source>Sandbox</source>
        <translation>沙盒</translation>
    </message>
    <message>
        <source>Which servers know about C1&apos;s session? Look at the first entry of each log in the Logs view.</source>
        <translation>哪些服务器知道 C1 的会话？在日志视图中看看每份日志的第一条。</translation>
    </message>
    <message>
        <source>Point to the line from /here to C1, and to the server that C1 is connected to. Many students confuse a session with a TCP connection.</source>
        <translation>指出 /here 到 C1 的连线，以及 C1 所连接的服务器。很多人把会话当成了 TCP 连接。</translation>
    </message>
    <message>
        <source>Point to C1&apos;s session. Expect students to say no, since the server sees the connection close. Ask what this means for a lock.</source>
        <translation>指出 C1 的会话。很多人会说不在，因为服务器看到连接关了。再问：这对分布式锁意味着什么？</translation>
    </message>
    <message>
        <source>C2&apos;s gray replies are left over from the partition, and its session has expired. The bars cover only two lookups so far, so a longer round of lookups comes next.</source>
        <translation>C2 的灰色应答来自网络分区期间，C2 的会话也已过期。条形图只统计了两次查找，所以接下来还有更长的一轮。</translation>
    </message>
    <message>
        <source>Round two: C2 has a new session, and both customers now query both registries every 2 seconds.</source>
        <translation>第二轮。C2 有了新会话，两位顾客现在每 2 秒向两个注册中心各查找一次。</translation>
    </message>
    <message>
        <source>The partition is back. At S1&apos;s site, Eureka wins: its stale list still leads C2 to shop1, while ZooKeeper doesn&apos;t reply.</source>
        <translation>同样的网络分区。在 S1 的机房 Eureka 胜出：过时的列表仍让 C2 找到 shop1。ZooKeeper 没有给 C2 应答。</translation>
    </message>
    <message>
        <source>shop3 has crashed, and shop5 has opened. Here, ZooKeeper wins: it sends C4 to shop5. Eureka lists only shops C4 can&apos;t reach.</source>
        <translation>shop3 崩溃了，shop5 开张了。这边 ZooKeeper 胜出：它让 C4 找到 shop5。按 Eureka 的列表，C4 一个也调不通。</translation>
    </message>
    <message>
        <source>To be fair, C4 will learn about shop5 from Eureka within seconds. With Eureka&apos;s default intervals, that would take up to a minute.</source>
        <translation>公平地说：几秒之内 C4 就会从 Eureka 得到 shop5。按 Eureka 的默认间隔，这最多要一分钟。</translation>
    </message>
    <message>
        <source>All links are back. Eureka always replied, but with stale lists. ZooKeeper was right more often, but left C2 without a reply.</source>
        <translation>网络已恢复。Eureka 每次都应答，但列表过时。ZooKeeper 正确的次数更多，却让 C2 得不到应答。</translation>
    </message>
    <message>
        <source>Point to the bars. ZooKeeper&apos;s lists are also stale until a session expires. Ask whether a stale reply or no reply is worse, first for finding a shop and then for a lock.</source>
        <translation>指着条形图。会话过期之前，ZooKeeper 的列表同样过时。问一问：找商店时哪种更糟？用锁时呢？</translation>
    </message>
    <message>
        <source>Yes, all five including its own</source>
        <translation>会，连自己共五个</translation>
    </message>
    <message>
        <source>No, just two including its own</source>
        <translation>不会，连自己共两个</translation>
    </message>
    <message>
        <source>No, three including its own</source>
        <translation>不会，连自己共三个</translation>
    </message>
    <message>
        <source>A child watch and a data watch on the same znode</source>
        <translation>同一节点上的子节点监听和数据监听</translation>
    </message>
    <message>
        <source>C2 has set a child watch on /app with getChildren. C3 has set a data watch on /app with getData.</source>
        <translation>C2 用 getChildren 在 /app 上设置了子节点监听。C3 用 getData 在 /app 上设置了数据监听。</translation>
    </message>
    <message>
        <source>C1 has updated /app/a. No client is notified, because /app&apos;s data and its list of children haven&apos;t changed.</source>
        <translation>C1 修改了 /app/a。没有客户端收到通知：/app 的数据和子节点列表都没有变。</translation>
    </message>
    <message>
        <source>C1 has sent a request to create /app/b. No server has applied it yet, so both watches are still set.</source>
        <translation>C1 已发出创建 /app/b 的请求。还没有服务器应用它，所以两个监听都还在。</translation>
    </message>
    <message>
        <source>The new child triggered only the child watch. C2 gets NodeChildrenChanged for /app, without the child&apos;s name.</source>
        <translation>新的子节点只触发了子节点监听。C2 收到 /app 的 NodeChildrenChanged，其中没有子节点的名字。</translation>
    </message>
    <message>
        <source>C1 has updated /app itself. That triggered C3&apos;s data watch, so both watches have now fired and are gone.</source>
        <translation>C1 修改了 /app 本身。这触发了 C3 的数据监听，现在两个监听都已用掉。</translation>
    </message>
    <message>
        <source>What can a znode hold?</source>
        <translation>一个 znode 里能放什么？</translation>
    </message>
    <message>
        <source>Znodes form a tree and are named by their paths. /app has data, like a file, and children, like a folder.</source>
        <translation>znode 组成一棵树，用路径来命名。/app 既像文件一样存有数据，又像目录一样带有子节点。</translation>
    </message>
    <message>
        <source>/app/worker is ephemeral. Next, C1 tries to create a child under it. Will that work?</source>
        <translation>/app/worker 是临时节点。接下来 C1 尝试在它下面创建子节点，能成功吗？</translation>
    </message>
    <message>
        <source>Yes, the child is created</source>
        <translation>能，子节点创建成功</translation>
    </message>
    <message>
        <source>Any znode can have children.</source>
        <translation>任何 znode 都可以有子节点。</translation>
    </message>
    <message>
        <source>No, C1 gets an error</source>
        <translation>不能，C1 收到错误</translation>
    </message>
    <message>
        <source>What would happen to the child when the session ends?</source>
        <translation>会话结束时，这个子节点该怎么办？</translation>
    </message>
    <message>
        <source>C1 gets NOCHILDRENFOREPHEMERALS. An ephemeral znode is deleted with its session, so it cannot have children.</source>
        <translation>C1 收到 NOCHILDRENFOREPHEMERALS。临时节点会随会话一起被删除，所以不能有子节点。</translation>
    </message>
    <message>
        <source>By default, jute.maxbuffer limits a request to just under 1 MB. This run lowers the limit to 120 bytes.</source>
        <translation>默认情况下，jute.maxbuffer 把单个请求限制在略小于 1 MB。本次运行把上限调低到 120 字节。</translation>
    </message>
    <message>
        <source>Next, C1 tries to write 150 bytes to /app. What will happen?</source>
        <translation>接下来 C1 尝试向 /app 写入 150 字节，会怎样？</translation>
    </message>
    <message>
        <source>The write succeeds</source>
        <translation>写入成功</translation>
    </message>
    <message>
        <source>ZooKeeper can store data of any size.</source>
        <translation>ZooKeeper 可以存放任意大小的数据。</translation>
    </message>
    <message>
        <source>C1 loses its connection</source>
        <translation>C1 的连接被断开</translation>
    </message>
    <message>
        <source>A request starts with its length. Does the server have to read the rest?</source>
        <translation>请求的开头就是它的长度。服务器还需要读后面的内容吗？</translation>
    </message>
    <message>
        <source>The server closes the connection without a reply, and /app is unchanged. Znodes are meant for small amounts of data.</source>
        <translation>服务器不作应答，直接关闭连接，/app 没有变化。znode 只适合存放少量数据。</translation>
    </message>
    <message>
        <source>How does a ZooKeeper lock differ from a Redis lock?</source>
        <translation>ZooKeeper 分布式锁和 Redis 分布式锁有什么区别？</translation>
    </message>
    <message>
        <source>This run shows only ZooKeeper; ZabLab does not simulate Redis. C1 holds the lock, and C2 is waiting for it.</source>
        <translation>本次运行只演示 ZooKeeper，ZabLab 不模拟 Redis。C1 持有锁，C2 在等待。</translation>
    </message>
    <message>
        <source>The session timeout is 10 seconds. Next, C1 works for 30 seconds. Will it still hold the lock afterward?</source>
        <translation>会话超时是 10 秒，而 C1 要工作 30 秒。到那时 C1 还持有锁吗？</translation>
    </message>
    <message>
        <source>Yes, C1 still holds it</source>
        <translation>是，C1 仍然持有</translation>
    </message>
    <message>
        <source>No, the lock has expired</source>
        <translation>不，锁已经过期</translation>
    </message>
    <message>
        <source>A lock expires after a fixed time.</source>
        <translation>锁过了固定的时间就会过期。</translation>
    </message>
    <message>
        <source>C1 crashes</source>
        <translation>C1 崩溃</translation>
    </message>
    <message>
        <source>What does a client send when it has no requests to make?</source>
        <translation>没有请求要发的时候，客户端会发送什么？</translation>
    </message>
    <message>
        <source>C1 keeps the lock, because its pings keep the session alive. A Redis lock expires unless its holder renews it.</source>
        <translation>C1 仍然持有锁，因为心跳让会话一直有效。Redis 锁则需要持有者续期，否则就会过期。</translation>
    </message>
    <message>
        <source>Next, the leader, S3, crashes. Who will hold the lock after the election?</source>
        <translation>接下来 leader S3 崩溃。选举结束后，谁持有锁？</translation>
    </message>
    <message>
        <source>C2 takes it over</source>
        <translation>C2 接手了锁</translation>
    </message>
    <message>
        <source>A lock is lost when the leader crashes.</source>
        <translation>leader 崩溃，锁就丢了。</translation>
    </message>
    <message>
        <source>C1 still holds it</source>
        <translation>C1 仍然持有</translation>
    </message>
    <message>
        <source>How many servers had the lock&apos;s znode before C1 got its reply?</source>
        <translation>C1 收到应答之前，有几台服务器已经写入了这个锁节点？</translation>
    </message>
    <message>
        <source>C1 still holds the lock: a quorum had its znode. Redis replicates asynchronously, so it can lose a lock in a failover.</source>
        <translation>C1 仍然持有锁：它的节点早已写入过半服务器。Redis 采用异步复制，故障转移时可能丢锁。</translation>
    </message>
    <message>
        <source>If all servers lose power, is the data gone?</source>
        <translation>所有服务器同时断电，数据会丢吗？</translation>
    </message>
    <message>
        <source>C1 has created /a. Every server keeps the whole tree in memory and serves reads from there.</source>
        <translation>C1 创建了 /a。每台服务器都把整棵树放在内存里，读请求直接从内存应答。</translation>
    </message>
    <message>
        <source>Next, all three servers crash and restart. Will /a still be there?</source>
        <translation>接下来三台服务器全部崩溃并重启。/a 还在吗？</translation>
    </message>
    <message>
        <source>No, it was only in memory</source>
        <translation>不在了，它只存在于内存中</translation>
    </message>
    <message>
        <source>ZooKeeper keeps its data only in memory.</source>
        <translation>ZooKeeper 的数据只保存在内存里。</translation>
    </message>
    <message>
        <source>What does a server do before it sends its ACK?</source>
        <translation>服务器在发送 ACK 之前要先做什么？</translation>
    </message>
    <message>
        <source>/a is still there. Each server loaded its latest snapshot and replayed the transaction log from that point.</source>
        <translation>/a 还在。每台服务器先加载最新的快照，再重放此后的事务日志。</translation>
    </message>
    <message>
        <source>How does ZAB differ from Paxos?</source>
        <translation>ZAB 和 Paxos 有什么区别？</translation>
    </message>
    <message>
        <source>This run shows only ZAB; ZabLab does not simulate Paxos. S3 has proposed /a as 1.2 and /b as 1.3.</source>
        <translation>本次运行只演示 ZAB，ZabLab 不模拟 Paxos。S3 已发出两个提议：1.2 创建 /a，1.3 创建 /b。</translation>
    </message>
    <message>
        <source>Next, the proposal for /a is lost for good before it reaches S1. Will S1 still log the one for /b?</source>
        <translation>接下来，发往 S1 的 /a 提议在途中彻底丢失。S1 还会把 /b 的提议写入日志吗？</translation>
    </message>
    <message>
        <source>Yes, and it fills the gap later</source>
        <translation>会，空缺以后再补</translation>
    </message>
    <message>
        <source>Each write is decided on its own.</source>
        <translation>每次写入都是单独决定的。</translation>
    </message>
    <message>
        <source>No, S1 logs neither for now</source>
        <translation>不会，S1 暂时两个都不写</translation>
    </message>
    <message>
        <source>Can a TCP connection skip a packet and carry on?</source>
        <translation>TCP 连接能跳过一个数据包继续传输吗？</translation>
    </message>
    <message>
        <source>S1 logs neither. TCP can&apos;t skip a packet, so the connection breaks. Multi-Paxos would let S1 accept just the later proposal.</source>
        <translation>S1 两个都没写：连接不能跳过数据包，只能断开。换成 Multi-Paxos，S1 可以单独接受后一个提议。</translation>
    </message>
    <message>
        <source>S1 has reconnected and received both writes in order. The order matters, because a write may depend on the one before it.</source>
        <translation>S1 重新连上 leader，按顺序拿到了两次写入。ZooKeeper 需要这个顺序，因为后一次写入可能依赖前一次。</translation>
    </message>
    <message>
        <source>How does ZAB differ from Raft?</source>
        <translation>ZAB 和 Raft 有什么区别？</translation>
    </message>
    <message>
        <source>This run shows only ZAB; ZabLab does not simulate Raft. S1 started first and has voted for itself.</source>
        <translation>本次运行只演示 ZAB，ZabLab 不模拟 Raft。S1 最先启动，把票投给了自己。</translation>
    </message>
    <message>
        <source>Next, S2 starts with a newer log than S1&apos;s. Will S1 change its vote in this round?</source>
        <translation>接下来 S2 启动，它的日志比 S1 的新。S1 会在这一轮里改票吗？</translation>
    </message>
    <message>
        <source>No, it has already voted</source>
        <translation>不会，它已经投过票了</translation>
    </message>
    <message>
        <source>A server votes only once per round.</source>
        <translation>每台服务器每轮只能投一次票。</translation>
    </message>
    <message>
        <source>Yes, it votes for S2</source>
        <translation>会，它改投 S2</translation>
    </message>
    <message>
        <source>What does a server do when it receives a better vote?</source>
        <translation>服务器收到更好的选票时会怎么做？</translation>
    </message>
    <message>
        <source>S1 switches its vote to S2. In Raft, a server votes only once per term, and random timeouts resolve split votes.</source>
        <translation>S1 改投了 S2。在 Raft 中，每台服务器每个任期只投一票，选票分散时靠随机超时重新选举。</translation>
    </message>
    <message>
        <source>Only S2 has 1.3, a write from the previous epoch. If no client writes anything new, will S1 apply 1.3?</source>
        <translation>只有 S2 有上一个 epoch 留下的 1.3。如果没有客户端再写入，S1 会应用 1.3 吗？</translation>
    </message>
    <message>
        <source>Yes, before it serves clients</source>
        <translation>会，在对外服务之前</translation>
    </message>
    <message>
        <source>No, that takes a new write</source>
        <translation>不会，要等新的写入</translation>
    </message>
    <message>
        <source>A leader commits old proposals only along with a new one.</source>
        <translation>leader 只能随新提议一起提交旧提议。</translation>
    </message>
    <message>
        <source>What happens between the election and the first client request?</source>
        <translation>从选举结束到处理第一个客户端请求，中间还有什么步骤？</translation>
    </message>
    <message>
        <source>S1 applied 1.3 during synchronization. A Raft leader commits old entries only by committing a new one from its own term.</source>
        <translation>S1 在同步阶段就应用了 1.3。Raft 的 leader 则要提交一条自己任期内的日志，旧日志才随之提交。</translation>
    </message>
    <message>
        <source>What types of znodes are there?</source>
        <translation>znode 有哪几种类型？</translation>
    </message>
    <message>
        <source>C1 has created three znodes: /config is persistent, /online is ephemeral, and the /job- znode is persistent and sequential.</source>
        <translation>C1 创建了持久节点 /config、临时节点 /online，以及一个名字以 /job- 开头的持久顺序节点。</translation>
    </message>
    <message>
        <source>/locks is a container znode. Its child is both ephemeral and sequential, like the znodes used for locks.</source>
        <translation>/locks 是容器节点。它的子节点是临时顺序节点，分布式锁用的就是这种节点。</translation>
    </message>
    <message>
        <source>Next, C1 closes its session. Which znodes will be deleted with the session?</source>
        <translation>接下来 C1 关闭会话。哪些节点会随会话一起被删除？</translation>
    </message>
    <message>
        <source>All the ones C1 created</source>
        <translation>C1 创建的所有节点</translation>
    </message>
    <message>
        <source>Every znode belongs to the session that created it.</source>
        <translation>每个 znode 都属于创建它的会话。</translation>
    </message>
    <message>
        <source>Only the ephemeral ones</source>
        <translation>只有临时节点</translation>
    </message>
    <message>
        <source>Ephemeral and sequential ones</source>
        <translation>临时节点和顺序节点</translation>
    </message>
    <message>
        <source>A sequential znode is always ephemeral.</source>
        <translation>顺序节点一定是临时节点。</translation>
    </message>
    <message>
        <source>Does a sequence number change how long a znode lives?</source>
        <translation>名字里带编号，会改变节点的生命周期吗？</translation>
    </message>
    <message>
        <source>Only the two ephemeral znodes are gone. The sequential flag just adds a number to the name.</source>
        <translation>只有两个临时节点被删除了。顺序节点只是在名字后面加了编号，其他方面没有区别。</translation>
    </message>
    <message>
        <source>The leader has also deleted /locks, the empty container. This run doesn&apos;t show TTL znodes, which are disabled by default.</source>
        <translation>leader 把已经变空的容器节点 /locks 也删除了。TTL 节点默认不启用，本次运行没有演示。</translation>
    </message>
</context>
<context>
    <name>Milestone</name>
    <message>
        <source>%1 started looking for a leader.</source>
        <translation>%1 开始寻找 leader。</translation>
    </message>
    <message>
        <source>%1 jumped to election round %2.</source>
        <translation>%1 跳到了第 %2 轮选举。</translation>
    </message>
    <message>
        <source>%1 changed its vote to %2.</source>
        <translation>%1 改投了 %2。</translation>
    </message>
    <message>
        <source>%1 won the election.</source>
        <translation>%1 赢得了选举。</translation>
    </message>
    <message>
        <source>%1 chose %2 as its leader.</source>
        <translation>%1 认定 %2 为 leader。</translation>
    </message>
    <message>
        <source>%1 started synchronizing %2 using %3.</source>
        <translation>%1 开始用 %3 同步 %2。</translation>
    </message>
    <message>
        <source>%1 became the leader of epoch %2.</source>
        <translation>%1 成为 epoch %2 的 leader。</translation>
    </message>
    <message>
        <source>%1 lost its quorum and stepped down.</source>
        <translation>%1 失去过半支持，退位了。</translation>
    </message>
    <message>
        <source>%1 proposed write %2.</source>
        <translation>%1 发出了提议 %2。</translation>
    </message>
    <message>
        <source>%1 committed write %2.</source>
        <translation>%1 提交了写入 %2。</translation>
    </message>
    <message>
        <source>%1 connected to %2.</source>
        <translation>%1 连上了 %2。</translation>
    </message>
    <message>
        <source>%1 could not connect to %2.</source>
        <translation>%1 没能连上 %2。</translation>
    </message>
    <message>
        <source>%1 learned that its session had expired.</source>
        <translation>%1 得知自己的会话已过期。</translation>
    </message>
    <message>
        <source>%1 got a watch notification: %2.</source>
        <translation>%1 收到了监听通知：%2。</translation>
    </message>
    <message>
        <source>%1 reached the front of the line for %2.</source>
        <translation>%1 在 %2 排到了。</translation>
    </message>
    <message>
        <source>%1 started waiting on %2.</source>
        <translation>%1 要在 %2 等待。</translation>
    </message>
    <message>
        <source>%1&apos;s sync returned.</source>
        <translation>%1 的 sync 返回了。</translation>
    </message>
    <message>
        <source>%1 read %2 from %3.</source>
        <translation>%1 在 %3 读取了 %2。</translation>
    </message>
    <message>
        <source>%1 sent %2 a notification: %3. The watch was then removed.</source>
        <translation>%1 向 %2 发送 %3 通知，这个监听随即失效。</translation>
    </message>
    <message>
        <source>%1 did not hear from %2 within the session timeout, so it expired the session. The session&apos;s ephemeral znodes will be deleted.</source>
        <translation>%1 在整个超时时间内都没收到 %2 的消息，于是结束这个会话，它的临时节点随之被删除。</translation>
    </message>
    <message>
        <source>A notification is only a hint, so %1 listed the znodes again.</source>
        <translation>通知只是提醒，所以 %1 重新读取子节点列表。</translation>
    </message>
    <message>
        <source>%1 could not get the list because no ZooKeeper server was available.</source>
        <translation>%1 连不上任何在提供服务的 ZooKeeper 服务器，查不到列表。</translation>
    </message>
    <message>
        <source>ZooKeeper sent %1 this list: %2.</source>
        <translation>%1 从 ZooKeeper 查到：%2。</translation>
    </message>
    <message>
        <source>%1 used its cached Eureka list: %2.</source>
        <translation>%1 直接使用本地缓存的 Eureka 列表：%2。</translation>
    </message>
    <message>
        <source>%1 applied its log up to %2.</source>
        <translation>%1 已把日志应用到 %2。</translation>
    </message>
    <message>
        <source>%1 connected to %2. Its session will expire after %3 of silence.</source>
        <translation>%1 连上了 %2。只有失联满 %3，会话才会结束。</translation>
    </message>
    <message>
        <source>%1 won the election for %2.</source>
        <translation>%1 在 %2 当选。</translation>
    </message>
    <message>
        <source>%1 registered under %2.</source>
        <translation>%1 已在 %2 注册。</translation>
    </message>
    <message>
        <source>%1 had not heard from %2 in time, so it decided to expire the session.</source>
        <translation>%1 太久没有收到 %2 的消息，要结束这个会话。</translation>
    </message>
    <message>
        <source>%1 acquired the lock on %2.</source>
        <translation>%1 获得了锁 %2。</translation>
    </message>
    <message>
        <source>%1 sent %2 a notification: %3.</source>
        <translation>%1 通知 %2：%3。</translation>
    </message>
    <message>
        <source>%1 compared two votes. %2</source>
        <translation>%1 比较两张选票。%2</translation>
    </message>
    <message>
        <source>%1 gave up the session it was using for %2.</source>
        <translation>%1 放弃了它用于 %2 的会话。</translation>
    </message>
    <message>
        <source>%1 lost its place in line for %2.</source>
        <translation>%1 失去了在 %2 的位置。</translation>
    </message>
    <message>
        <source>%1 called %2.</source>
        <translation>%1 发出了 %2。</translation>
    </message>
    <message>
        <source>%1 got the reply to %2: %3.</source>
        <translation>%1 收到 %2 的应答：%3。</translation>
    </message>
    <message>
        <source>%1 got CONNECTIONLOSS instead of a reply to %2.</source>
        <translation>%1 的 %2 没有得到应答，只得到 CONNECTIONLOSS。</translation>
    </message>
    <message>
        <source>%1&apos;s multiRead returned, but reading %2 failed with %3.</source>
        <translation>%1 收到 multiRead 的应答：其中读 %2 的部分失败，错误为 %3。</translation>
    </message>
    <message>
        <source>%1 reached one of the instances that %2 listed.</source>
        <translation>%1 连上了 %2 列表中的一个实例。</translation>
    </message>
    <message>
        <source>%1 could not reach any of the instances that %2 listed.</source>
        <translation>%1 没有连上 %2 列表中的任何实例。</translation>
    </message>
    <message>
        <source>%2 sent %1 the instances of %3: %4.</source>
        <translation>%2 告诉 %1，%3 的实例有：%4。</translation>
    </message>
    <message>
        <source>%2 told %1 that %3 has no instances.</source>
        <translation>%2 告诉 %1，%3 没有实例。</translation>
    </message>
    <message>
        <source>%1&apos;s list is correct.</source>
        <translation>%1 得到的列表是正确的。</translation>
    </message>
    <message>
        <source>%1&apos;s list is out of date. Instances gone or unreachable: %2. Instances missing: %3.</source>
        <translation>%1 得到的列表已过时。已消失或连不上的：%2 个；缺少的：%3 个。</translation>
    </message>
    <message>
        <source>%1 got AUTHFAILED. All further requests will fail.</source>
        <translation>%1 得到 AUTHFAILED：此后它的所有调用都会失败。</translation>
    </message>
    <message>
        <source>%1 confirmed that it still holds %2.</source>
        <translation>%1 再次确认自己持有 %2。</translation>
    </message>
    <message>
        <source>%1 could not look up %2 in ZooKeeper. The client is disconnected or has nothing cached yet.</source>
        <translation>%1 没有从 ZooKeeper 得到 %2 的列表：它没有连接，或者还没有本地缓存。</translation>
    </message>
    <message>
        <source>%1 used its cached %2 list for %3: %4.</source>
        <translation>%1 从本地缓存中取出 %2 的 %3 列表：%4。</translation>
    </message>
    <message>
        <source>no instances</source>
        <translation>没有实例</translation>
    </message>
    <message>
        <source>%1 was disconnected. It is using its last known copy of %2, which may be stale.</source>
        <translation>%1 连接已断，继续使用它最后知道的 %2，而这可能已经变了。</translation>
    </message>
    <message>
        <source>%1 has caught up with %2 and is serving clients.</source>
        <translation>%1 已追上 %2，开始为客户端服务。</translation>
    </message>
    <message>
        <source>A watch fired, and %1 sent %2 to %3.</source>
        <translation>Watch 触发：%1 向 %3 发送 %2。</translation>
    </message>
    <message>
        <source>%1 gave up its place in line for %2 by deleting its znode.</source>
        <translation>%1 删除自己的 znode，让出在 %2 的位置。</translation>
    </message>
    <message>
        <source>%1 rejected %2&apos;s credentials and closed the connection.</source>
        <translation>%1 拒绝了 %2 的凭据，并关闭了连接。</translation>
    </message>
    <message>
        <source>%1 ignored a late ACK from %2 because %3 was already committed.</source>
        <translation>%3 已经提交，所以 %1 忽略了 %2 迟到的 ACK。</translation>
    </message>
</context>
<context>
    <name>Narration</name>
    <message>
        <source>%1 µs</source>
        <translation>%1&#xa0;µs</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>the simulator</source>
        <translation>模拟器</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>starts, last zxid %1</source>
        <translation>启动，最后的 zxid 是 %1</translation>
    </message>
    <message>
        <source>refuses to start</source>
        <translation>拒绝启动</translation>
    </message>
    <message>
        <source>%A refuses to start.</source>
        <translation>%A 拒绝启动。</translation>
    </message>
    <message>
        <source>process exits</source>
        <translation>进程退出</translation>
    </message>
    <message>
        <source>%A&apos;s process exits.</source>
        <translation>%A 的进程退出。</translation>
    </message>
    <message>
        <source>freezes</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>%A freezes. It stops responding, and nobody is notified.</source>
        <translation>%A 冻结：它什么也不做，也没有谁得到通知。</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>继续运行</translation>
    </message>
    <message>
        <source>%A thaws and resumes.</source>
        <translation>%A 解冻，继续运行。</translation>
    </message>
    <message>
        <source>%M → %P</source>
        <translation>%M → %P</translation>
    </message>
    <message>
        <source>%M from %P</source>
        <translation>来自 %P 的 %M</translation>
    </message>
    <message>
        <source>lost: %M → %P</source>
        <translation>丢失：%M → %P</translation>
    </message>
    <message>
        <source>resent: %M → %P</source>
        <translation>重传：%M → %P</translation>
    </message>
    <message>
        <source>%A connects to %P.</source>
        <translation>%A 连接 %P。</translation>
    </message>
    <message>
        <source>link to %P cut</source>
        <translation>到 %P 的链路切断</translation>
    </message>
    <message>
        <source>The link from %A to %P is cut.</source>
        <translation>%A 到 %P 的链路被切断。</translation>
    </message>
    <message>
        <source>link to %P healed</source>
        <translation>到 %P 的链路恢复</translation>
    </message>
    <message>
        <source>The link from %A to %P is healed.</source>
        <translation>%A 到 %P 的链路恢复正常。</translation>
    </message>
    <message>
        <source>timer</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>A timer fires on %A.</source>
        <translation>%A 的定时器到时。</translation>
    </message>
    <message>
        <source>%1 appended to the log</source>
        <translation>%1 写入事务日志</translation>
    </message>
    <message>
        <source>fsync up to %1 begins</source>
        <translation>开始 fsync，到 %1 为止</translation>
    </message>
    <message>
        <source>on disk up to %1</source>
        <translation>已落盘到 %1</translation>
    </message>
    <message>
        <source>%A&apos;s log is on disk up to %1.</source>
        <translation>%A 的事务日志已落盘到 %1。</translation>
    </message>
    <message>
        <source>snapshot at %1 begins</source>
        <translation>在 %1 开始做快照</translation>
    </message>
    <message>
        <source>snapshot %1 written</source>
        <translation>快照 %1 写完</translation>
    </message>
    <message>
        <source>snapshot %1 loaded</source>
        <translation>载入快照 %1</translation>
    </message>
    <message>
        <source>log truncated to %1</source>
        <translation>事务日志截断到 %1</translation>
    </message>
    <message>
        <source>%A writes acceptedEpoch %1 to disk, promising not to follow an older epoch.</source>
        <translation>%A 把 acceptedEpoch %1 写入磁盘：承诺不再跟随更旧的 epoch。</translation>
    </message>
    <message>
        <source>%A writes currentEpoch %1 to disk.</source>
        <translation>%A 把 currentEpoch %1 写入磁盘。</translation>
    </message>
    <message>
        <source>%1 replayed</source>
        <translation>重放 %1</translation>
    </message>
    <message>
        <source>%A replays %1 into its tree.</source>
        <translation>%A 把 %1 重放到自己的树中。</translation>
    </message>
    <message>
        <source>%A is now %1.</source>
        <translation>%A 进入 %1 状态。</translation>
    </message>
    <message>
        <source>round %1 begins</source>
        <translation>第 %1 轮开始</translation>
    </message>
    <message>
        <source>%A starts election round %1.</source>
        <translation>%A 开始第 %1 轮选举。</translation>
    </message>
    <message>
        <source>jumps from round %2 to %1</source>
        <translation>从第 %2 轮跳到第 %1 轮</translation>
    </message>
    <message>
        <source>%A jumps from round %2 to round %1.</source>
        <translation>%A 从第 %2 轮跳到第 %1 轮。</translation>
    </message>
    <message>
        <source>now votes for %1 (zxid %2, epoch %3)</source>
        <translation>改投 %1（zxid %2，epoch %3）</translation>
    </message>
    <message>
        <source>%P votes for %1</source>
        <translation>%P 投给 %1</translation>
    </message>
    <message>
        <source>%1 is elected</source>
        <translation>%1 当选</translation>
    </message>
    <message>
        <source>the new epoch is %1</source>
        <translation>新的 epoch 是 %1</translation>
    </message>
    <message>
        <source>%A sets the new epoch to %1.</source>
        <translation>%A 决定：新的 epoch 是 %1。</translation>
    </message>
    <message>
        <source>epoch %1 acknowledged by %P</source>
        <translation>%P 确认 epoch %1</translation>
    </message>
    <message>
        <source>%1 for %P (at %3)</source>
        <translation>用 %1 同步 %P（它到 %3）</translation>
    </message>
    <message>
        <source>accepts NEWLEADER for epoch %1</source>
        <translation>接受 epoch %1 的 NEWLEADER</translation>
    </message>
    <message>
        <source>%A is up to date and starts serving clients in epoch %1.</source>
        <translation>%A 已同步，在 epoch %1 对外服务。</translation>
    </message>
    <message>
        <source>proposes %1</source>
        <translation>提议 %1</translation>
    </message>
    <message>
        <source>%A proposes transaction %1.</source>
        <translation>%A 对事务 %1 发起提议。</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>%A commits %1.</source>
        <translation>%A 提交 %1。</translation>
    </message>
    <message>
        <source>%1 applied</source>
        <translation>%1 已应用</translation>
    </message>
    <message>
        <source>%A applies %1 to its tree.</source>
        <translation>%A 把 %1 应用到自己的 znode 树。</translation>
    </message>
    <message>
        <source>%A loses its quorum (voters: %2 left, %3 needed).</source>
        <translation>%A 失去过半支持：还剩 %2，需要 %3。</translation>
    </message>
    <message>
        <source>session %1 opened</source>
        <translation>会话 %1 建立</translation>
    </message>
    <message>
        <source>session %1 closed</source>
        <translation>会话 %1 关闭</translation>
    </message>
    <message>
        <source>session %1 expires</source>
        <translation>会话 %1 过期</translation>
    </message>
    <message>
        <source>%A expires session %1 after %2 ms of silence.</source>
        <translation>%A 判定会话 %1 过期：已有 %2 ms 没有它的消息。</translation>
    </message>
    <message>
        <source>%3 %T from %P</source>
        <translation>%P 的请求 %3 %T</translation>
    </message>
    <message>
        <source>%3 → leader %P</source>
        <translation>%3 → leader %P</translation>
    </message>
    <message>
        <source>%A forwards the %3 request to the leader, %P.</source>
        <translation>%A 把请求 %3 转发给 leader %P。</translation>
    </message>
    <message>
        <source>reply to %3: %4</source>
        <translation>%3 的应答：%4</translation>
    </message>
    <message>
        <source>watch fires: %2 %T</source>
        <translation>监听触发：%2 %T</translation>
    </message>
    <message>
        <source>watch on %T</source>
        <translation>监听 %T</translation>
    </message>
    <message>
        <source>%A sets a watch on %T for session %1.</source>
        <translation>%A 为会话 %1 记下对 %T 的监听。</translation>
    </message>
    <message>
        <source>connects to %P</source>
        <translation>连接 %P</translation>
    </message>
    <message>
        <source>connected to %P, session %1</source>
        <translation>已连接 %P，会话 %1</translation>
    </message>
    <message>
        <source>%A is connected to %P with session %1 and a timeout of %3 ms.</source>
        <translation>%A 已连接 %P，会话 %1，超时时间 %3 ms。</translation>
    </message>
    <message>
        <source>no session from %P</source>
        <translation>在 %P 没有得到会话</translation>
    </message>
    <message>
        <source>%A cannot connect to %P.</source>
        <translation>%A 没能连上 %P。</translation>
    </message>
    <message>
        <source>disconnected from %P</source>
        <translation>与 %P 断开</translation>
    </message>
    <message>
        <source>%A loses its connection to %P.</source>
        <translation>%A 与 %P 的连接断开。</translation>
    </message>
    <message>
        <source>%3 %T</source>
        <translation>%3 %T</translation>
    </message>
    <message>
        <source>watch event %2 %T</source>
        <translation>监听通知 %2 %T</translation>
    </message>
    <message>
        <source>session %1 has expired</source>
        <translation>会话 %1 已过期</translation>
    </message>
    <message>
        <source>decision</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>ignored</source>
        <translation>忽略</translation>
    </message>
    <message>
        <source>vote for %1 (zxid %2, round %3)</source>
        <translation>选票（投 %1，zxid %2，第 %3 轮）</translation>
    </message>
    <message>
        <source>%1 epoch %2</source>
        <translation>%1 epoch %2</translation>
    </message>
    <message>
        <source>refuses %P</source>
        <translation>拒绝 %P 的连接</translation>
    </message>
    <message>
        <source>%A refuses a connection from %P.</source>
        <translation>%A 拒绝 %P 的连接。</translation>
    </message>
    <message>
        <source>connection to %P closed</source>
        <translation>与 %P 的连接关闭</translation>
    </message>
    <message>
        <source>%A&apos;s connection to %P is closed.</source>
        <translation>%A 与 %P 的连接关闭。</translation>
    </message>
    <message>
        <source>joins %T</source>
        <translation>参与 %T</translation>
    </message>
    <message>
        <source>acquires %T, token %3</source>
        <translation>得到 %T，令牌 %3</translation>
    </message>
    <message>
        <source>unsure whether it still holds %T</source>
        <translation>不知道是否还拥有 %T</translation>
    </message>
    <message>
        <source>%A no longer knows whether it still holds %T.</source>
        <translation>%A 不再知道自己是否还拥有 %T。</translation>
    </message>
    <message>
        <source>releases %T</source>
        <translation>释放 %T</translation>
    </message>
    <message>
        <source>%A releases %T.</source>
        <translation>%A 释放 %T。</translation>
    </message>
    <message>
        <source>loses %T</source>
        <translation>失去了 %T</translation>
    </message>
    <message>
        <source>leaves %T</source>
        <translation>不再参与 %T</translation>
    </message>
    <message>
        <source>writes with token %1 to the resource protected by %T</source>
        <translation>带令牌 %1 向 %T 的资源写入</translation>
    </message>
    <message>
        <source>%A uses token %1 to write to the resource that %T protects.</source>
        <translation>%A 向 %T 保护的资源写入，令牌 %1。</translation>
    </message>
    <message>
        <source>resource protected by %T: token %1 vs. %2</source>
        <translation>%T 的资源：令牌 %1 对 %2</translation>
    </message>
    <message>
        <source>The resource protected by %T receives a write from %A with token %1. The largest token so far is %2.</source>
        <translation>%T 的资源面前是 %A 带令牌 %1 的写入；到目前为止最大的令牌是 %2。</translation>
    </message>
    <message>
        <source>reply queued: %3 %T</source>
        <translation>应答入队：%3 %T</translation>
    </message>
    <message>
        <source>callback begins: %3 %T</source>
        <translation>回调开始：%3 %T</translation>
    </message>
    <message>
        <source>callback ends: %3 %T</source>
        <translation>回调结束：%3 %T</translation>
    </message>
    <message>
        <source>provides %T</source>
        <translation>提供 %T</translation>
    </message>
    <message>
        <source>stops providing %T</source>
        <translation>不再提供 %T</translation>
    </message>
    <message>
        <source>looks up %T</source>
        <translation>查找 %T</translation>
    </message>
    <message>
        <source>%A looks up %T.</source>
        <translation>%A 查找 %T。</translation>
    </message>
    <message>
        <source>checked: %T</source>
        <translation>评判：%T</translation>
    </message>
    <message>
        <source>called %T</source>
        <translation>调用 %T</translation>
    </message>
    <message>
        <source>done: %T, failed calls: %4</source>
        <translation>结束：%T，调用失败的实例：%4</translation>
    </message>
    <message>
        <source>again</source>
        <translation>再次</translation>
    </message>
    <message>
        <source>exclusive</source>
        <translation>独占</translation>
    </message>
    <message>
        <source>the client was the holder</source>
        <translation>曾持有</translation>
    </message>
    <message>
        <source>healed: must recover within %2</source>
        <translation>已修复：要求在 %2 内恢复</translation>
    </message>
    <message>
        <source>violated: %T (%V)</source>
        <translation>被违反：%T（%V）</translation>
    </message>
    <message>
        <source>the server is serving clients</source>
        <translation>该服务器为客户端服务</translation>
    </message>
    <message>
        <source>files deleted: %T</source>
        <translation>文件被删除：%T</translation>
    </message>
    <message>
        <source>%A&apos;s files are deleted (%T). They contained data up to %1.</source>
        <translation>%A 的文件被删除（%T）。它的磁盘原先到 %1 为止。</translation>
    </message>
    <message>
        <source>%A&apos;s files are backed up. The backup has data up to %1.</source>
        <translation>%A 的文件已备份，到 %1 为止。</translation>
    </message>
    <message>
        <source>%A&apos;s files are restored from %P&apos;s backup, which has data up to %1.</source>
        <translation>%A 的文件已从 %P 的备份恢复，到 %1 为止。</translation>
    </message>
    <message>
        <source>disk full: %T</source>
        <translation>磁盘已满：%T</translation>
    </message>
    <message>
        <source>%A&apos;s disk is full (%T). Nothing more can be written to it.</source>
        <translation>%A 的磁盘已满（%T）：再也写不进去。</translation>
    </message>
    <message>
        <source>space freed: %T</source>
        <translation>又有空间：%T</translation>
    </message>
    <message>
        <source>%A&apos;s disk has free space again (%T).</source>
        <translation>%A 的磁盘又有空间了（%T）。</translation>
    </message>
    <message>
        <source>zoo.cfg: voters %T</source>
        <translation>zoo.cfg：投票者 %T</translation>
    </message>
    <message>
        <source>%1 — %2</source>
        <translation>%1——%2</translation>
    </message>
    <message>
        <source>network restored</source>
        <translation>它的网络已恢复</translation>
    </message>
    <message>
        <source>%A&apos;s network connection is restored.</source>
        <translation>%A 的网络已恢复。</translation>
    </message>
    <message>
        <source>votes for %1: %2 so far, %3 needed</source>
        <translation>%1 得 %2 票，需 %3 票</translation>
    </message>
    <message>
        <source>%A counts the votes for %1: %2 so far, %3 needed.</source>
        <translation>%A 统计：%1 得 %2 票，需要 %3 票。</translation>
    </message>
    <message>
        <source>ACK %1 from %P: %2 so far, %3 needed</source>
        <translation>%P 的 ACK %1：已有 %2 个，需要 %3 个</translation>
    </message>
    <message>
        <source>quorum lost: %2 left, %3 needed</source>
        <translation>不再过半：只剩 %2 台，需要 %3 台</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>%A freezes, as in a long garbage collection pause. Its packets wait in the socket, and nobody is notified.</source>
        <translation>%A 被冻结，如同一次长时间的垃圾回收停顿：它的包在套接字里等待，没有人知道。</translation>
    </message>
    <message>
        <source>%A resumes where it left off, as if no time had passed.</source>
        <translation>%A 从被冻结的地方继续，仿佛时间没有流逝。</translation>
    </message>
    <message>
        <source>placed next to %P</source>
        <translation>位于 %P 旁边</translation>
    </message>
    <message>
        <source>%A is placed next to %P. If that server is cut off, so is the client.</source>
        <translation>%A 位于 %P 旁边：它会和那台机器一起被断开。</translation>
    </message>
    <message>
        <source>Command: %T</source>
        <translation>命令：%T</translation>
    </message>
    <message>
        <source>a packet</source>
        <translation>数据包</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>The client has not received a packet for %2 (limit: %3), so it drops the connection.</source>
        <translation>客户端已有 %2 没有收到数据包（时限 %3），于是断开连接。</translation>
    </message>
    <message>
        <source>The property %T is violated. It requires the following: %V</source>
        <translation>性质 %T 被违反。以下内容不再成立：%V</translation>
    </message>
    <message>
        <source>A quorum is healthy again. Within %2, its servers must elect a leader, commit a write, and have identical trees.</source>
        <translation>过半服务器已恢复：它们必须在 %2 内选出 leader、提交一个事务，并使各自的 znode 树相同。</translation>
    </message>
    <message>
        <source>%A starts with last zxid %1, acceptedEpoch %2, and currentEpoch %3.</source>
        <translation>%A 启动：最后的 zxid 是 %1，acceptedEpoch 是 %2，currentEpoch 是 %3。</translation>
    </message>
    <message>
        <source>%A starts.</source>
        <translation>%A 启动。</translation>
    </message>
    <message>
        <source>crashes (unsynced entries lost: %1)</source>
        <translation>崩溃（丢失未落盘的条目：%1）</translation>
    </message>
    <message>
        <source>%A crashes.</source>
        <translation>%A 崩溃。</translation>
    </message>
    <message>
        <source>Unsynced log entries lost: %1.</source>
        <translation>丢失未落盘的日志条目 %1 条。</translation>
    </message>
    <message>
        <source>%A sends %K to %P.</source>
        <translation>%A 向 %P 发送 %K。</translation>
    </message>
    <message>
        <source>%A sends %N to %P.</source>
        <translation>%A 向 %P 发送 %N。</translation>
    </message>
    <message>
        <source>%A receives %K from %P.</source>
        <translation>%A 收到 %P 的 %K。</translation>
    </message>
    <message>
        <source>%A receives %N from %P.</source>
        <translation>%A 收到 %P 的 %N。</translation>
    </message>
    <message>
        <source>Lost in transit from %A to %P: %K.</source>
        <translation>%A 发给 %P 的 %K 丢失。</translation>
    </message>
    <message>
        <source>Lost in transit from %A to %P: %N.</source>
        <translation>%A 发给 %P 的 %N 丢失。</translation>
    </message>
    <message>
        <source>%A retransmits %K to %P.</source>
        <translation>%A 向 %P 重传 %K。</translation>
    </message>
    <message>
        <source>%A retransmits %N to %P.</source>
        <translation>%A 向 %P 重传 %N。</translation>
    </message>
    <message>
        <source>%A appends %1 to its log. The entry is not on disk yet.</source>
        <translation>%A 把 %1 写入事务日志，还没有落盘。</translation>
    </message>
    <message>
        <source>%A starts an fsync of its log up to %1.</source>
        <translation>%A 开始对事务日志执行 fsync，到 %1 为止。</translation>
    </message>
    <message>
        <source>%A starts writing snapshot %1 and keeps applying transactions in the meantime.</source>
        <translation>%A 开始写快照 %1，同时继续应用事务。</translation>
    </message>
    <message>
        <source>%A finishes writing snapshot %1.</source>
        <translation>%A 写完快照 %1。</translation>
    </message>
    <message>
        <source>The snapshot includes changes up to %3.</source>
        <translation>快照包含到 %3 为止的变更。</translation>
    </message>
    <message>
        <source>%A loads snapshot %1.</source>
        <translation>%A 载入快照 %1。</translation>
    </message>
    <message>
        <source>%A truncates its log to %1.</source>
        <translation>%A 把事务日志截断到 %1。</translation>
    </message>
    <message>
        <source>%A truncates its log.</source>
        <translation>%A 截断事务日志。</translation>
    </message>
    <message>
        <source>The log now ends at %2.</source>
        <translation>日志现在止于 %2。</translation>
    </message>
    <message>
        <source>%A changes its vote to %1 (zxid %2, epoch %3, round %4).</source>
        <translation>%A 改投 %1（zxid %2，epoch %3，第 %4 轮）。</translation>
    </message>
    <message>
        <source>%A changes its vote.</source>
        <translation>%A 改投。</translation>
    </message>
    <message>
        <source>%A records %P&apos;s vote for %1 (zxid %2, round %4). %P is %5.</source>
        <translation>%A 记下 %P 投给 %1 的选票（zxid %2，第 %4 轮）。%P 处于 %5 状态。</translation>
    </message>
    <message>
        <source>%A records its own vote for %1 (zxid %2, round %4).</source>
        <translation>%A 记下自己投给 %1 的选票（zxid %2，第 %4 轮）。</translation>
    </message>
    <message>
        <source>%A concludes that %1 has won the election (zxid %2, epoch %3, round %4).</source>
        <translation>%A 已确定：%1 当选（zxid %2，epoch %3，第 %4 轮）。</translation>
    </message>
    <message>
        <source>%A enters the %1 phase.</source>
        <translation>%A 进入 %1 阶段。</translation>
    </message>
    <message>
        <source>%A counts %P&apos;s ACK for epoch %1.</source>
        <translation>%A 计入 %P 对 epoch %1 的确认。</translation>
    </message>
    <message>
        <source>%A counts its own ACK for epoch %1.</source>
        <translation>%A 计入自己对 epoch %1 的确认。</translation>
    </message>
    <message>
        <source>%A will use %1 to synchronize %P, whose last zxid is %3.</source>
        <translation>%A 将用 %1 同步 %P，后者最后的 zxid 是 %3。</translation>
    </message>
    <message>
        <source>%A decides how to synchronize %P.</source>
        <translation>%A 决定怎样同步 %P。</translation>
    </message>
    <message>
        <source>The leader&apos;s last zxid is %6.</source>
        <translation>leader 最后的 zxid 是 %6。</translation>
    </message>
    <message>
        <source>%A accepts %4 as the leader of epoch %1. %A&apos;s history ends at %5.</source>
        <translation>%A 接受 %4 为 epoch %1 的 leader。%A 的历史到 %5 为止。</translation>
    </message>
    <message>
        <source>leader of epoch %1</source>
        <translation>epoch %1 的 leader</translation>
    </message>
    <message>
        <source>%A is now established as the leader of epoch %1. Its history ends at %2.</source>
        <translation>%A 正式就任 epoch %1 的 leader，历史到 %2 为止。</translation>
    </message>
    <message>
        <source>serving clients in epoch %1</source>
        <translation>在 epoch %1 对外服务</translation>
    </message>
    <message>
        <source>%A counts %P&apos;s ACK for %1: %2 so far, %3 needed.</source>
        <translation>%A 计入 %P 对 %1 的确认：已有 %2 个，需要 %3 个。</translation>
    </message>
    <message>
        <source>%A counts its own ACK for %1: %2 so far, %3 needed.</source>
        <translation>%A 计入自己对 %1 的确认：已有 %2 个，需要 %3 个。</translation>
    </message>
    <message>
        <source>%A loses its quorum.</source>
        <translation>%A 失去过半支持。</translation>
    </message>
    <message>
        <source>%A is now serving session %1, which has a timeout of %2 ms.</source>
        <translation>%A 开始为会话 %1 服务，超时时间 %2 ms。</translation>
    </message>
    <message>
        <source>%A closes session %1 and deletes the session&apos;s ephemeral znodes.</source>
        <translation>%A 关闭会话 %1，并删除该会话的临时节点。</translation>
    </message>
    <message>
        <source>%A starts processing a request from %P: %3 %T.</source>
        <translation>%A 开始处理 %P 的请求：%3 %T。</translation>
    </message>
    <message>
        <source>%A starts processing a request of its own: %3 %T.</source>
        <translation>%A 开始处理自己的请求：%3 %T。</translation>
    </message>
    <message>
        <source>%A replies to %P&apos;s %3 request with %4 (zxid %5).</source>
        <translation>%A 应答 %P 的 %3 请求：%4（zxid %5）。</translation>
    </message>
    <message>
        <source>%A replies to %P.</source>
        <translation>%A 应答 %P。</translation>
    </message>
    <message>
        <source>A watch fires on %A and is removed. %P will be notified of %W.</source>
        <translation>%A 上的监听触发，随即失效。%P 将收到通知：%W。</translation>
    </message>
    <message>
        <source>%A tries to connect to %P.</source>
        <translation>%A 尝试连接 %P。</translation>
    </message>
    <message>
        <source>The latest zxid that %A has seen is %2.</source>
        <translation>%A 见过的最新 zxid 是 %2。</translation>
    </message>
    <message>
        <source>%A is connected to %P.</source>
        <translation>%A 已连接 %P。</translation>
    </message>
    <message>
        <source>%A calls %3 %T.</source>
        <translation>%A 调用 %3 %T。</translation>
    </message>
    <message>
        <source>reply to %3 %T: %4</source>
        <translation>%3 %T 的应答：%4</translation>
    </message>
    <message>
        <source>%A&apos;s call to %3 %T completes with %4.</source>
        <translation>%A 的调用 %3 %T 结束，结果是 %4。</translation>
    </message>
    <message>
        <source>The reply carries zxid %5.</source>
        <translation>应答带有 zxid %5。</translation>
    </message>
    <message>
        <source>%A is notified of %W. The notification carries no data.</source>
        <translation>%A 收到通知：%W。通知不带数据。</translation>
    </message>
    <message>
        <source>event queued: %W</source>
        <translation>事件入队：%W</translation>
    </message>
    <message>
        <source>%A queues %W for its EventThread.</source>
        <translation>%A 把 %W 放进 EventThread 的队列。</translation>
    </message>
    <message>
        <source>Events ahead of it: %3.</source>
        <translation>排在它前面的事件：%3。</translation>
    </message>
    <message>
        <source>callback begins: %W %C</source>
        <translation>回调开始：%W %C</translation>
    </message>
    <message>
        <source>%A&apos;s EventThread runs the callback %C for %W.</source>
        <translation>%A 的 EventThread 为 %W 调用回调%C。</translation>
    </message>
    <message>
        <source>The callback takes %3.</source>
        <translation>回调耗时 %3。</translation>
    </message>
    <message>
        <source>callback ends: %W %C</source>
        <translation>回调结束：%W %C</translation>
    </message>
    <message>
        <source>%A&apos;s callback %C for %W returns.</source>
        <translation>%A 对 %W 的回调%C已结束。</translation>
    </message>
    <message>
        <source>Events still in the queue: %3.</source>
        <translation>队列中剩余的事件：%3。</translation>
    </message>
    <message>
        <source>%A queues the reply to %3 %T for its EventThread.</source>
        <translation>%A 把 %3 %T 的应答放进 EventThread 的队列。</translation>
    </message>
    <message>
        <source>Events ahead of it: %5.</source>
        <translation>排在它前面的事件：%5。</translation>
    </message>
    <message>
        <source>%A&apos;s EventThread runs the callback for %3 %T (result: %4).</source>
        <translation>%A 的 EventThread 为 %3 %T 调用回调，结果是 %4。</translation>
    </message>
    <message>
        <source>The callback takes %5.</source>
        <translation>回调耗时 %5。</translation>
    </message>
    <message>
        <source>%A&apos;s callback for %3 %T returns.</source>
        <translation>%A 对 %3 %T 的回调已结束。</translation>
    </message>
    <message>
        <source>Events still in the queue: %5.</source>
        <translation>队列中剩余的事件：%5。</translation>
    </message>
    <message>
        <source>%A learns that its session, %1, has expired.</source>
        <translation>%A 得知自己的会话 %1 已过期。</translation>
    </message>
    <message>
        <source>%A learns that its session has expired.</source>
        <translation>%A 得知自己的会话已过期。</translation>
    </message>
    <message>
        <source>%A starts the %2 recipe on %T.</source>
        <translation>%A 在 %T 上开始典型应用 %2。</translation>
    </message>
    <message>
        <source>sequence number %2 under %T</source>
        <translation>%T 下的编号 %2</translation>
    </message>
    <message>
        <source>%A gets sequence number %2 under %T. Its znode was created by transaction %3.</source>
        <translation>%A 在 %T 下得到编号 %2。它的 znode 由事务 %3 创建。</translation>
    </message>
    <message>
        <source>waiting for %T (sequence number %2, behind %3)</source>
        <translation>等待 %T（%2，排在 %3 之后）</translation>
    </message>
    <message>
        <source>%A has sequence number %2 under %T and is waiting only for the znode numbered %3.</source>
        <translation>%A 在 %T 下的编号是 %2，它只等编号为 %3 的 znode。</translation>
    </message>
    <message>
        <source>%A acquires %T with sequence number %2 and fencing token %3.</source>
        <translation>%A 得到 %T，编号 %2，防护令牌 %3。</translation>
    </message>
    <message>
        <source>%A loses %T along with its session, %1.</source>
        <translation>%A 随会话 %1 一起失去了 %T。</translation>
    </message>
    <message>
        <source>%A is done with %T.</source>
        <translation>%A 不再参与 %T。</translation>
    </message>
    <message>
        <source>sees a change in %T: %2</source>
        <translation>得知 %T 的变化：%2</translation>
    </message>
    <message>
        <source>%A sees a change in %T.</source>
        <translation>%A 得知 %T 有变化。</translation>
    </message>
    <message>
        <source>%A&apos;s write reaches the resource.</source>
        <translation>%A 的写入到达资源。</translation>
    </message>
    <message>
        <source>%A makes a decision.</source>
        <translation>%A 作出判定。</translation>
    </message>
    <message>
        <source>%A ignores an event.</source>
        <translation>%A 忽略一个事件。</translation>
    </message>
    <message>
        <source>%A starts providing %S as instance %L.</source>
        <translation>%A 开始以实例 %L 提供 %S。</translation>
    </message>
    <message>
        <source>Instance %L of %S is gone.</source>
        <translation>%S 的实例 %L 消失了。</translation>
    </message>
    <message>
        <source>result: %T</source>
        <translation>结果：%T</translation>
    </message>
    <message>
        <source>%A gets the list of instances for %S: %L.</source>
        <translation>%A 得到 %S 的实例列表：%L。</translation>
    </message>
    <message>
        <source>lookup failed: %T</source>
        <translation>查找失败：%T</translation>
    </message>
    <message>
        <source>%A&apos;s lookup of %T fails.</source>
        <translation>%A 对 %T 的查找失败。</translation>
    </message>
    <message>
        <source>%A&apos;s list for %S is compared with the actual instances.</source>
        <translation>把 %A 得到的 %S 列表与实际的实例比较。</translation>
    </message>
    <message>
        <source>%A calls instance %T.</source>
        <translation>%A 调用实例 %T。</translation>
    </message>
    <message>
        <source>%A finishes its lookup of %T after %5.</source>
        <translation>%A 用 %5 结束了对 %T 的查找。</translation>
    </message>
    <message>
        <source>Failed calls to instances: %4.</source>
        <translation>调用失败的实例：%4。</translation>
    </message>
    <message>
        <source>files backed up (last zxid %1)</source>
        <translation>文件已备份（最后的 zxid 是 %1）</translation>
    </message>
    <message>
        <source>restored from %P&apos;s backup (last zxid %1)</source>
        <translation>从 %P 的备份恢复（最后的 zxid 是 %1）</translation>
    </message>
    <message>
        <source>%A&apos;s zoo.cfg now lists %T as the voters, with a quorum of %1. The change takes effect the next time %A starts.</source>
        <translation>%A 的 zoo.cfg 现在列出投票者 %T，过半需要 %1 台。修改在 %A 下次启动时生效。</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>网络被切断</translation>
    </message>
    <message>
        <source>%A is cut off from the network. Nobody is notified: packets are held up, and both sides just stop hearing from each other.</source>
        <translation>%A 的网络已切断。没有谁得到通知：数据包滞留在途中，双方只是收不到对方的消息。</translation>
    </message>
    <message>
        <source>a vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>a request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>a reply</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>a ping</source>
        <translation>ping</translation>
    </message>
    <message>
        <source>a watch notification</source>
        <translation>监听通知</translation>
    </message>
    <message>
        <source>a registration</source>
        <translation>注册请求</translation>
    </message>
    <message>
        <source>a heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>a cancellation</source>
        <translation>注销请求</translation>
    </message>
    <message>
        <source>a request for the registry</source>
        <translation>拉取注册表的请求</translation>
    </message>
    <message>
        <source>a batch of updates</source>
        <translation>一批更新</translation>
    </message>
    <message>
        <source>a connection reset</source>
        <translation>连接重置</translation>
    </message>
    <message>
        <source>a service call</source>
        <translation>服务调用</translation>
    </message>
    <message>
        <source>an %1 packet</source>
        <translation>%1 数据包</translation>
    </message>
    <message>
        <source>a %1 packet</source>
        <translation>%1 数据包</translation>
    </message>
    <message>
        <source>a vote for %1 (zxid %2, round %3)</source>
        <translation>选票（投 %1，zxid %2，第 %3 轮）</translation>
    </message>
    <message>
        <source>%1 (epoch %2)</source>
        <translation>%1（epoch %2）</translation>
    </message>
</context>
<context>
    <name>Options</name>
    <message>
        <source>A visual ZooKeeper simulator.</source>
        <translation>可视化的 ZooKeeper 模拟器。</translation>
    </message>
    <message>
        <source>Language: en or zh_CN.</source>
        <translation>语言：en 或 zh_CN。</translation>
    </message>
    <message>
        <source>Theme: light, dark, or system.</source>
        <translation>主题：light（浅色）、dark（深色）或 system（跟随系统）。</translation>
    </message>
    <message>
        <source>Run the lesson without a display: print the narration and save screenshots to DIR.</source>
        <translation>不用显示器播放课程：输出讲解，并把截图存入 DIR。</translation>
    </message>
    <message>
        <source>Save a PNG screenshot of the window and exit.</source>
        <translation>保存一张窗口的 PNG 截图，然后退出。</translation>
    </message>
    <message>
        <source>Window size for screenshots, such as 1920x1080.</source>
        <translation>截图时窗口的大小，例如 1920x1080。</translation>
    </message>
    <message>
        <source>--lang takes en or zh_CN, not &apos;%1&apos;.</source>
        <translation>--lang 只能是 en 或 zh_CN，不能是“%1”。</translation>
    </message>
    <message>
        <source>--theme takes light, dark, or system, not &apos;%1&apos;.</source>
        <translation>--theme 只能是 light、dark 或 system，不能是“%1”。</translation>
    </message>
    <message>
        <source>--size takes a size such as 1366x768, not &apos;%1&apos;.</source>
        <translation>--size 应为大小，例如 1366x768，而不是“%1”。</translation>
    </message>
    <message>
        <source>--%1 takes a non-negative number, not &apos;%2&apos;.</source>
        <translation>--%1 应为不小于 0 的数，而不是“%2”。</translation>
    </message>
    <message>
        <source>Only one file can be opened at a time.</source>
        <translation>一次只能打开一个文件。</translation>
    </message>
    <message>
        <source>There is no lesson to open.</source>
        <translation>没有可打开的课程。</translation>
    </message>
    <message>
        <source>Cannot open a window: no usable display was found. Use &apos;zablab --headless DIR&apos; to run without one.</source>
        <translation>无法打开窗口：此处没有可用的显示器。“zablab --headless DIR” 不需要显示器。</translation>
    </message>
    <message>
        <source>Only check whether a window can be opened. Exit code: 0 if it can, 2 if not.</source>
        <translation>只检查此处能否打开窗口：能则退出码为 0，否则为 2。</translation>
    </message>
    <message>
        <source>--%1 requires an output path.</source>
        <translation>--%1 需要指定图片存放的文件夹或文件。</translation>
    </message>
    <message>
        <source>Show this help and exit.</source>
        <translation>显示此帮助，然后退出。</translation>
    </message>
    <message>
        <source>--open takes clients such as C1,C2, not &apos;%1&apos;.</source>
        <translation>--open 需要客户端，例如 C1,C2，而不是“%1”。</translation>
    </message>
    <message>
        <source>Open the run, or take the screenshot, after this many steps. Use &apos;violation&apos; for the first property violation.</source>
        <translation>打开或截图：运行这么多步之后；“violation”：第一条性质被违反之处。</translation>
    </message>
    <message>
        <source>Measure UI latency in a run with this many events and print JSON, like &apos;zab bench ui&apos;.</source>
        <translation>在有这么多事件的运行中测量界面延迟并输出 JSON，与“zab bench ui”相同。</translation>
    </message>
    <message>
        <source>--bench takes a number from %1 to %2, not &apos;%3&apos;.</source>
        <translation>--bench 应为从 %1 到 %2 的数，而不是“%3”。</translation>
    </message>
    <message>
        <source>Take the screenshot after this many captions.</source>
        <translation>讲解这么多句之后截图。</translation>
    </message>
    <message>
        <source>A .lab document or script, or a share code (zab1:…). If omitted, ZabLab opens the Home page.</source>
        <translation>.lab 文档或脚本，或者分享码（zab1:…）。不指定时 ZabLab 打开首页。</translation>
    </message>
    <message>
        <source>Start in presentation mode.</source>
        <translation>启动后进入演示模式。</translation>
    </message>
    <message>
        <source>Show these clients&apos; threads in the Tree view, such as C1,C2.</source>
        <translation>在树视图中显示这些客户端的线程，例如 C1,C2。</translation>
    </message>
    <message>
        <source>Show this view: overview, election, writes, logs, tree, locks, or cap.</source>
        <translation>显示这个视图：overview、election、writes、logs、tree、locks 或 cap。</translation>
    </message>
    <message>
        <source>Open this panel: details, timeline, event, console, plot, property, branches, znodes, recipes, or registries.</source>
        <translation>打开这个面板：details、timeline、event、console、plot、property、branches、znodes、recipes 或 registries。</translation>
    </message>
    <message>
        <source>--panel takes details, timeline, event, console, plot, property, branches, znodes, recipes, or registries, not &apos;%1&apos;.</source>
        <translation>--panel 可以是 details、timeline、event、console、plot、property、branches、znodes、recipes 或 registries，不能是“%1”。</translation>
    </message>
    <message>
        <source>--view takes overview, election, writes, logs, tree, locks, or cap, not &apos;%1&apos;.</source>
        <translation>--view 可以是 overview、election、writes、logs、tree、locks 或 cap，不能是“%1”。</translation>
    </message>
    <message>
        <source>Cannot open a window: Qt&apos;s platform plugin &apos;%1&apos; is missing or cannot be loaded. Install it, or install ZabLab again with all its files.</source>
        <translation>无法打开窗口：Qt 平台插件“%1”缺失或无法加载。请安装该插件，或重新完整安装 ZabLab。</translation>
    </message>
</context>
<context>
    <name>Packet</name>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>register</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>renew</source>
        <translation>续约</translation>
    </message>
    <message>
        <source>cancel</source>
        <translation>注销</translation>
    </message>
    <message>
        <source>fetch</source>
        <translation>拉取</translation>
    </message>
    <message>
        <source>batch</source>
        <translation>批量复制</translation>
    </message>
    <message>
        <source>response</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>reset</source>
        <translation>连接重置</translation>
    </message>
    <message>
        <source>call</source>
        <translation>调用</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>应答</translation>
    </message>
</context>
<context>
    <name>Property</name>
    <message>
        <source>No epoch has two leaders at the same time.</source>
        <translation>任何时刻都没有两台服务器同时领导同一个 epoch。</translation>
    </message>
    <message>
        <source>No epoch ever has two established leaders.</source>
        <translation>任何 epoch 都不会有两个正式就任的 leader。</translation>
    </message>
    <message>
        <source>If one server delivers transaction A before B, every server that delivers B delivers A first.</source>
        <translation>如果一台服务器先交付事务 A 再交付 B，那么每台交付 B 的服务器都先交付了 A。</translation>
    </message>
    <message>
        <source>Transactions from an older epoch are delivered before those from a newer epoch.</source>
        <translation>旧 epoch 的事务先于新 epoch 的事务交付。</translation>
    </message>
    <message>
        <source>Once a follower has accepted NEWLEADER, its history is a prefix of its leader&apos;s history.</source>
        <translation>follower 接受 NEWLEADER 之后，它的历史就是其 leader 历史的开头部分。</translation>
    </message>
    <message>
        <source>An established leader&apos;s history contains every transaction committed earlier.</source>
        <translation>正式就任的 leader，其历史包含此前提交过的一切。</translation>
    </message>
    <message>
        <source>Synchronization never removes a committed transaction from a server that had it.</source>
        <translation>数据同步绝不会从服务器上拿走它已有的、已提交的事务。</translation>
    </message>
    <message>
        <source>Among clients with live sessions, at most one believes it holds a given lock or has won a given election. Readers can share a read/write lock.</source>
        <translation>在会话还存活的所有客户端中，至多有一个认为自己持有某把锁或在某次选举中领导；读写锁的读者共享。</translation>
    </message>
    <message>
        <source>A resource that checks fencing tokens never accepts a smaller one after a larger one.</source>
        <translation>检查防护令牌的资源，在接受较大的令牌之后绝不再接受较小的。</translation>
    </message>
    <message>
        <source>Every write takes effect at a single instant between its request and its reply, in zxid order.</source>
        <translation>每个写操作都在调用与应答之间的某一时刻生效，并按 zxid 的顺序。</translation>
    </message>
    <message>
        <source>A session&apos;s requests are answered in the order they were sent.</source>
        <translation>一个会话的请求，按发出的顺序得到应答。</translation>
    </message>
    <message>
        <source>A session never sees a state older than one it has already seen, even after moving to another server.</source>
        <translation>会话看到的状态绝不会比它见过的更旧，换了服务器也一样。</translation>
    </message>
    <message>
        <source>A one-shot watch fires only once.</source>
        <translation>一次性监听只触发一次。</translation>
    </message>
    <message>
        <source>Servers that have delivered the same transactions have the same tree and the same sessions.</source>
        <translation>交付了同样事务的服务器，数据树相同，所知的会话也相同。</translation>
    </message>
    <message>
        <source>Once a quorum of servers is healthy again, one of them becomes the leader within a bounded time.</source>
        <translation>过半服务器恢复后，其中一台会在限定时间内成为 leader。</translation>
    </message>
    <message>
        <source>Once a quorum is healthy again, a write is committed within a bounded time.</source>
        <translation>过半服务器恢复后，写操作会在限定时间内提交。</translation>
    </message>
    <message>
        <source>No client or server treats a session as ended until the leader has expired it or the client has closed it.</source>
        <translation>会话对客户端或在服务器上结束，只能发生在 leader 判定它过期或客户端关闭它之后。</translation>
    </message>
    <message>
        <source>Once a quorum is healthy again, its servers have identical trees and sessions within a bounded time.</source>
        <translation>过半服务器恢复后，这些服务器的数据树（包括会话）会在限定时间内变得相同。</translation>
    </message>
    <message>
        <source>Any two servers have delivered the same transactions in the same order, up to the end of the shorter history.</source>
        <translation>任意两台服务器已交付的事务逐个相同，直到较短的一方结束。</translation>
    </message>
    <message>
        <source>Every delivered transaction was either broadcast by a leader or already on disk when the run began.</source>
        <translation>凡是交付的事务，都由某个 leader 广播过，或一开始就在磁盘上。</translation>
    </message>
    <message>
        <source>If one server delivers transaction A and another delivers B, at least one of the two servers delivers both.</source>
        <translation>如果一台服务器交付事务 A，另一台交付 B，那么其中必有一台把两个事务都交付。</translation>
    </message>
    <message>
        <source>A leader&apos;s transactions are delivered in the order it broadcast them, with no gaps.</source>
        <translation>同一个 leader 广播的事务，按其广播的次序交付，不跳过任何一个。</translation>
    </message>
    <message>
        <source>Before a leader broadcasts, it has delivered every transaction from older epochs that any server delivers.</source>
        <translation>leader 开始广播之前，凡有服务器交付过的旧 epoch 事务，它都已交付。</translation>
    </message>
    <message>
        <source>The leader&apos;s committed history begins with everything that any leader ever committed.</source>
        <translation>leader 提交的内容，接在历任 leader 提交过的一切之后。</translation>
    </message>
    <message>
        <source>Each new holder of a lock gets a larger fencing token than the previous holder, even if the lock&apos;s parent znode is deleted and recreated.</source>
        <translation>后得到锁的客户端得到更大的防护令牌，即使锁的父节点被删除后重建也是如此。</translation>
    </message>
    <message>
        <source>A client with a watch gets the notification before it can read the new data.</source>
        <translation>设置了监听的客户端，先收到变化的通知，才会读到变化的结果。</translation>
    </message>
</context>
<context>
    <name>PropertyInspection</name>
    <message>
        <source>Property %1</source>
        <translation>性质 %1</translation>
    </message>
    <message>
        <source>no release yet</source>
        <translation>尚无版本修复</translation>
    </message>
    <message>
        <source>holds so far</source>
        <translation>到目前为止成立</translation>
    </message>
    <message>
        <source>violated since event %1</source>
        <translation>自事件 %1 起被违反</translation>
    </message>
    <message>
        <source>Violated by</source>
        <translation>违反它的是</translation>
    </message>
    <message>
        <source>Deciding event: %1</source>
        <translation>决定性的事件 %1</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>出处</translation>
    </message>
    <message>
        <source>Protected by rule %1</source>
        <translation>由规则 %1 保护</translation>
    </message>
    <message>
        <source>a rule that can be disabled</source>
        <translation>一条可以关闭的规则</translation>
    </message>
    <message>
        <source>If disabled</source>
        <translation>关闭后</translation>
    </message>
    <message>
        <source>a bug in some ZooKeeper releases</source>
        <translation>ZooKeeper 某些版本有过的缺陷</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>始于</translation>
    </message>
    <message>
        <source>Fixed in</source>
        <translation>修复于</translation>
    </message>
    <message>
        <source>About</source>
        <translation>关于</translation>
    </message>
    <message>
        <source>Bug report</source>
        <translation>缺陷报告</translation>
    </message>
    <message>
        <source>none from this bug alone</source>
        <translation>单凭这个缺陷没有</translation>
    </message>
    <message>
        <source>In this run</source>
        <translation>在这次运行中</translation>
    </message>
    <message>
        <source>Last effect: event %1</source>
        <translation>起作用之处，事件 %1</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>要求</translation>
    </message>
    <message>
        <source>at event %1 (%2), with a time limit of %3</source>
        <translation>在事件 %1，%2，限 %3 内实现</translation>
    </message>
    <message>
        <source>Overdue since</source>
        <translation>逾期自</translation>
    </message>
    <message>
        <source>Requirement: event %1</source>
        <translation>要求，事件 %1</translation>
    </message>
    <message>
        <source>Differs from ZooKeeper</source>
        <translation>与 ZooKeeper 不同</translation>
    </message>
    <message>
        <source>%1, most recently at event %2</source>
        <translation>%1，最后一次在事件 %2</translation>
    </message>
    <message>
        <source>Last effect of %1: event %2</source>
        <translation>%1：最后一次起作用，事件 %2</translation>
    </message>
    <message>
        <source>What is %1?</source>
        <translation>%1 是什么？</translation>
    </message>
    <message>
        <source>a rule that is disabled in this run</source>
        <translation>这次运行中关闭的规则</translation>
    </message>
    <message>
        <source>last affected the outcome at event %1 (occurrences: %2)</source>
        <translation>起过作用，最后一次在事件 %1；次数：%2</translation>
    </message>
    <message>
        <source>Violated property</source>
        <translation>被违反的性质</translation>
    </message>
    <message>
        <source>First event after the deadline: %1</source>
        <translation>到期后的第一个事件，%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>PropertyText</name>
    <message>
        <source>ZooKeeper&apos;s guarantees to clients</source>
        <translation>ZooKeeper 对客户端的承诺</translation>
    </message>
    <message>
        <source>the ZooKeeper recipes</source>
        <translation>ZooKeeper 上的典型应用</translation>
    </message>
    <message>
        <source>the Zab paper (DSN&apos;11) and the Zab.tla specification</source>
        <translation>Zab 论文（DSN&apos;11）与规约 Zab.tla</translation>
    </message>
    <message>
        <source>the Zab.tla specification</source>
        <translation>规约 Zab.tla</translation>
    </message>
    <message>
        <source>the mixed-grained specifications (mixed_v1.tla)</source>
        <translation>混合粒度规约（mixed_v1.tla）</translation>
    </message>
    <message>
        <source>ZooKeeper&apos;s own claims</source>
        <translation>ZooKeeper 的自述</translation>
    </message>
    <message>
        <source>ensemble</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>recipes</source>
        <translation>典型应用</translation>
    </message>
    <message>
        <source>liveness</source>
        <translation>活性</translation>
    </message>
    <message>
        <source>ZabLab&apos;s own requirements for recovery within a bounded time</source>
        <translation>ZabLab：恢复后的服务器在限定时间内必须做到的事</translation>
    </message>
    <message>
        <source>disabled: %1 (%2)</source>
        <translation>关闭：%1（%2）</translation>
    </message>
</context>
<context>
    <name>Recipe</name>
    <message>
        <source>nothing to compare</source>
        <translation>没有可比较的</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Notifications per release</source>
        <translation>每次释放的通知</translation>
    </message>
    <message>
        <source>Reads per release</source>
        <translation>每次释放的读</translation>
    </message>
    <message>
        <source>Packets per release</source>
        <translation>每次释放的数据包</translation>
    </message>
    <message>
        <source>%1 vs. %2</source>
        <translation>%1 对 %2</translation>
    </message>
    <message>
        <source>token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>stale holder</source>
        <translation>自以为持有</translation>
    </message>
    <message>
        <source>naive lock</source>
        <translation>朴素锁</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>read/write lock</source>
        <translation>读写锁</translation>
    </message>
    <message>
        <source>leader election</source>
        <translation>leader 选举</translation>
    </message>
    <message>
        <source>barrier</source>
        <translation>屏障</translation>
    </message>
    <message>
        <source>double barrier</source>
        <translation>双重屏障</translation>
    </message>
    <message>
        <source>queue</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>放入</translation>
    </message>
    <message>
        <source>consumer</source>
        <translation>取出</translation>
    </message>
    <message>
        <source>provider</source>
        <translation>提供</translation>
    </message>
    <message>
        <source>subscriber</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>unsure</source>
        <translation>不确定</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已失去</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>领导</translation>
    </message>
    <message>
        <source>has passed</source>
        <translation>已通过</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>is active</source>
        <translation>在内</translation>
    </message>
    <message>
        <source>but another client has a newer token</source>
        <translation>但已有更新的令牌：它不再持有</translation>
    </message>
    <message>
        <source>number %1</source>
        <translation>编号 %1</translation>
    </message>
    <message>
        <source>nobody %1</source>
        <translation>无人%1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1, contenders: %2, turns: %3</source>
        <translation>%1，竞争者：%2，轮次：%3</translation>
    </message>
    <message>
        <source>In line</source>
        <translation>排队中</translation>
    </message>
    <message>
        <source>Not in line</source>
        <translation>不在队中</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>放入元素</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>取出元素</translation>
    </message>
    <message>
        <source>Service providers</source>
        <translation>提供服务</translation>
    </message>
    <message>
        <source>Watching the instance list</source>
        <translation>跟踪实例列表</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>已通过</translation>
    </message>
    <message>
        <source>Joining or rejoining</source>
        <translation>正在加入或重新加入</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Watching the configuration</source>
        <translation>跟踪配置</translation>
    </message>
    <message>
        <source>is watching</source>
        <translation>正在跟踪</translation>
    </message>
    <message>
        <source>is registered</source>
        <translation>已注册</translation>
    </message>
    <message>
        <source>crashed, but its znode stays until its session expires</source>
        <translation>已崩溃，但它的 znode 要等会话过期才消失</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 thinks it is the holder</source>
        <translation>%1 自以为持有</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1 is gone, but its znode is still first</source>
        <translation>%1 已不在，但它的 znode 仍排在最前</translation>
    </message>
    <message>
        <source>%1 is disconnected and unsure of its status</source>
        <translation>%1 已断开，无法确定</translation>
    </message>
    <message>
        <source>%1 is disconnected, but its znode is still first</source>
        <translation>%1 已断开连接，但它的 znode 仍排在最前</translation>
    </message>
    <message>
        <source>Curator and kazoo ignore each other&apos;s znodes</source>
        <translation>Curator 和 kazoo 互不理会对方的 znode</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
</context>
<context>
    <name>Rule</name>
    <message>
        <source>Election round %1 begins with a vote for %2 (zxid %3, epoch %4).</source>
        <translation>第 %1 轮选举开始。先投自己：%2，zxid %3，epoch %4。</translation>
    </message>
    <message>
        <source>%1 wins over %2 because epoch %3 is higher than epoch %4. Zxids and ids are not compared.</source>
        <translation>%1 胜过 %2：epoch %3 大于 %4，其他都不看。</translation>
    </message>
    <message>
        <source>%1 wins over %2 because zxid %4 is newer than %5. Both have epoch %3.</source>
        <translation>%1 胜过 %2：epoch 都是 %3，而 zxid %4 比 %5 新。</translation>
    </message>
    <message>
        <source>%1 wins over %2 because its id is larger. Both have epoch %3 and zxid %4.</source>
        <translation>%1 凭较大的 myid 胜过 %2：epoch %3 和 zxid %4 都相同。</translation>
    </message>
    <message>
        <source>Both votes are for %1 (zxid %3, epoch %2).</source>
        <translation>两张选票一致：%1，zxid %3，epoch %2。</translation>
    </message>
    <message>
        <source>%1 has weight 0, so it can never win over %2.</source>
        <translation>%1 的权重是 0，永远不能胜过 %2。</translation>
    </message>
    <message>
        <source>Round %1 replaces round %2, so all votes received so far are discarded.</source>
        <translation>第 %1 轮取代第 %2 轮：此前收到的选票全部作废。</translation>
    </message>
    <message>
        <source>The vote is not counted because it is from round %1 and this is round %2.</source>
        <translation>不计票：选票属于第 %1 轮，而现在是第 %2 轮。</translation>
    </message>
    <message>
        <source>A last zxid of -1 means the database is unexpectedly empty, so the vote is ignored.</source>
        <translation>最后的 zxid 为 -1，说明数据库意外为空：不看这张选票。</translation>
    </message>
    <message>
        <source>%1&apos;s vote for %2 is not counted because one of the two is not a voter.</source>
        <translation>%1 投给 %2，两者之中有一个没有投票权：不计票。</translation>
    </message>
    <message>
        <source>%1 is still in round %2, not round %3. This server sends its current vote so that %1 can catch up.</source>
        <translation>%1 还在第 %2 轮，比第 %3 轮旧：把当前的选票发给它，让它跟上。</translation>
    </message>
    <message>
        <source>%1 is looking for a leader, so this server tells it that %2 was elected in round %3.</source>
        <translation>%1 在寻找 leader。应答：%2，在第 %3 轮选出。</translation>
    </message>
    <message>
        <source>Neither this server nor %1 is looking for a leader, so there is nothing to do.</source>
        <translation>本服务器不在寻找 leader，%1 也不在：无事可做。</translation>
    </message>
    <message>
        <source>The queue for %1 has room for only one vote, so the new one replaces the old one.</source>
        <translation>到 %1 的发送队列只放一张选票：新的取代旧的。</translation>
    </message>
    <message>
        <source>Votes for %1: %2 so far, %3 needed.</source>
        <translation>投给 %1 的选票：已有 %2 张，需要 %3 张。</translation>
    </message>
    <message>
        <source>%1 has a quorum (votes: %2 received, %3 needed). This server waits 200 ms in case a better vote arrives.</source>
        <translation>%1 票数已够：已有 %2 票，需要 %3 票。已开始 200 ms 的等待，看有无更好的选票。</translation>
    </message>
    <message>
        <source>A better vote (for %1) arrived during the final wait, so the election continues.</source>
        <translation>及时来了更好的选票，投给 %1：不再等待，选举继续。</translation>
    </message>
    <message>
        <source>The vote for %1 is no better than this server&apos;s own, so it is discarded.</source>
        <translation>投给 %1 的选票并不比现在的选票更好：读过即弃。</translation>
    </message>
    <message>
        <source>%1 is elected (votes: %2 received, %3 needed). No better vote arrived within 200 ms.</source>
        <translation>%1 当选：得 %2 票，需要 %3 票。200 ms 内没有更好的选票。</translation>
    </message>
    <message>
        <source>%1 says it is already the leader, and a quorum is following it. No new election is needed.</source>
        <translation>%1 已经在领导：它自己这样说，支持它的服务器也已过半。不必重新选举。</translation>
    </message>
    <message>
        <source>%1 says it is already the leader, and a quorum is following it. This server joins them and adopts round %4.</source>
        <translation>%1 已经在领导：它自己这样说，支持它的服务器也已过半。加入，并采用第 %4 轮。</translation>
    </message>
    <message>
        <source>A quorum says that %1 is the leader, but %1 has not confirmed it. Hearsay is not enough.</source>
        <translation>过半服务器说 %1 在领导，但 %1 自己没有这样说：传闻不足为凭。</translation>
    </message>
    <message>
        <source>This server was chosen in round %1, but its own round is %2, so it does not become the leader.</source>
        <translation>其他服务器在第 %1 轮跟随本服务器，但它自己在第 %2 轮：不凭这句话就领导。</translation>
    </message>
    <message>
        <source>No vote has arrived in %1, so this server resends its own. The next timeout is in %2.</source>
        <translation>%1 内没有收到选票。重发自己的选票；下次等待 %2。</translation>
    </message>
    <message>
        <source>%1 is an observer, so its vote does not count.</source>
        <translation>%1 处于 OBSERVING：它的话不算数。</translation>
    </message>
    <message>
        <source>Epochs reported: %2 so far, %3 needed. At this point, the new epoch would be %1.</source>
        <translation>上报的 epoch：已有 %2 个，需要 %3 个。照此新的 epoch 将是 %1。</translation>
    </message>
    <message>
        <source>The new epoch is %1, one more than the highest epoch reported.</source>
        <translation>新的 epoch 是 %1：上报的最大 epoch 加一。</translation>
    </message>
    <message>
        <source>Epoch %1 is higher than the last promised epoch, %2, so this server writes the new promise to disk and then replies. Its currentEpoch is still %3.</source>
        <translation>epoch %1 大于承诺过的 %2：先把新的承诺写入磁盘，再应答。currentEpoch 仍是 %3。</translation>
    </message>
    <message>
        <source>This server has already promised epoch %1, so it replies with -1, which does not count toward the quorum.</source>
        <translation>epoch %1 以前已承诺过：应答 -1，不计入过半。</translation>
    </message>
    <message>
        <source>Epoch %1 is lower than the last promised epoch, %2, so this server refuses to follow and goes back to LOOKING.</source>
        <translation>epoch %1 小于承诺过的 %2：不跟随，重新寻找 leader。</translation>
    </message>
    <message>
        <source>%1 replied with epoch -1. The reply does not count toward the quorum, but %1 will still be synchronized.</source>
        <translation>%1 应答的 epoch 是 -1：不计数，但照常同步。</translation>
    </message>
    <message>
        <source>%1 (epoch %2, zxid %3) is ahead of the leader (epoch %4, zxid %5), so its connection is closed.</source>
        <translation>%1（epoch %2，zxid %3）比 leader（epoch %4，zxid %5）更新：关闭它的连接。</translation>
    </message>
    <message>
        <source>ACKs for epoch %3: %1 so far, %2 needed.</source>
        <translation>对 epoch %3 的确认：已有 %1 个，需要 %2 个。</translation>
    </message>
    <message>
        <source>A quorum has accepted epoch %3 (ACKs: %1 received, %2 needed). Synchronization begins.</source>
        <translation>epoch %3 的 ACK 已够：已有 %1 个，需要 %2 个。数据同步开始。</translation>
    </message>
    <message>
        <source>No quorum formed within initLimit (%1), so this server goes back to LOOKING.</source>
        <translation>initLimit（%1）之内没有过半：回到 LOOKING。</translation>
    </message>
    <message>
        <source>Attempt %2 of 5 failed because %1 is not accepting learners yet. The next attempt is in 100 ms.</source>
        <translation>%1 还不接受 learner：5 次尝试中的第 %2 次失败，100 ms 后再试。</translation>
    </message>
    <message>
        <source>%1 is still unreachable after attempt %2, so this server goes back to LOOKING.</source>
        <translation>尝试 %2 次仍连不上 %1：回到 LOOKING。</translation>
    </message>
    <message>
        <source>The learner and the leader are both at %1, so the DIFF is empty.</source>
        <translation>learner 和 leader 都到 %1 为止：空的 DIFF。</translation>
    </message>
    <message>
        <source>The leader sends SNAP because forceSnapshotSync is set.</source>
        <translation>设置了 forceSnapshotSync：SNAP。</translation>
    </message>
    <message>
        <source>The learner is at %1, but the leader is only at %2. TRUNC rolls the learner back to %2.</source>
        <translation>learner 有 %1，leader 只到 %2：用 TRUNC 把 learner 截断到 %2。</translation>
    </message>
    <message>
        <source>The leader has the learner&apos;s last transaction, %1, so it sends a DIFF with everything after that, up to %2.</source>
        <translation>leader 有 %1：DIFF 从它之后开始，到 %2 为止。</translation>
    </message>
    <message>
        <source>%1 marks the start of an epoch and is not a transaction. The leader sends a DIFF with everything after it, up to %2.</source>
        <translation>%1 只标志 epoch 的开始，不是事务：用 DIFF 发送它之后的全部事务，到 %2 为止。</translation>
    </message>
    <message>
        <source>The leader does not have %1, so it rolls the learner back to %2 with TRUNC and then sends everything up to %3.</source>
        <translation>leader 没有 %1：先用 TRUNC 把 learner 截断到 %2，再发送之后的全部，到 %3 为止。</translation>
    </message>
    <message>
        <source>The leader does not have %1, and its next transaction, %2, is in another epoch. TRUNC cannot cross epochs, so the leader sends SNAP.</source>
        <translation>leader 没有 %1，而它的下一个事务 %2 属于另一个 epoch。TRUNC 不能跨 epoch：用 SNAP。</translation>
    </message>
    <message>
        <source>%1 is older than the in-memory committed log, which starts at %2, so the leader reads its log from disk.</source>
        <translation>%1 早于内存中的已提交日志（从 %2 开始）：leader 读取磁盘上的事务日志。</translation>
    </message>
    <message>
        <source>%1 is older than the committed log, which starts at %2. The log on disk starts too late, ends too early, or is too large, so the leader sends SNAP.</source>
        <translation>%1 早于已提交日志（从 %2 开始），而磁盘上的事务日志开始太晚、太大或结束太早：SNAP。</translation>
    </message>
    <message>
        <source>The leader has only transactions %2 through %3 and cannot continue from %1, so it sends a full snapshot (SNAP).</source>
        <translation>leader 无法从 %1 接着发送，它只有 %2 到 %3：用 SNAP 发送全部。</translation>
    </message>
    <message>
        <source>The leader now forwards everything after %1 to this learner too. Proposals queued first: %2 committed, %3 outstanding.</source>
        <translation>%1 之后的一切现在也发给这个 learner。先入队：已提交 %2，待提交 %3。</translation>
    </message>
    <message>
        <source>ACKs for NEWLEADER, epoch %3: %1 so far, %2 needed.</source>
        <translation>对 epoch %3 的 NEWLEADER 的确认：已有 %1 个，需要 %2 个。</translation>
    </message>
    <message>
        <source>A quorum has acknowledged NEWLEADER (ACKs: %1 received, %2 needed). The leader can start serving clients in epoch %3.</source>
        <translation>NEWLEADER 的 ACK 已够：已有 %1 个，需要 %2 个。epoch %3 的 leader 可以开始服务。</translation>
    </message>
    <message>
        <source>%1 acknowledged %2 instead of %3, so the ACK is not counted.</source>
        <translation>%1 确认的是 %2 而不是 %3：不计数。</translation>
    </message>
    <message>
        <source>COMMIT %1 arrived before UPTODATE and matches no pending proposal (ZOOKEEPER-4394). As in ZooKeeper 3.8, this server goes back to LOOKING.</source>
        <translation>UPTODATE 之前，COMMIT %1 找不到等待中的提议（ZOOKEEPER-4394）：像 ZooKeeper 3.8 那样回到 LOOKING。</translation>
    </message>
    <message>
        <source>TRUNC to %1 fails because there is no log to truncate.</source>
        <translation>没有可以截断到 %1 的日志。</translation>
    </message>
    <message>
        <source>Epoch %1 has run out of zxids, so the leader steps down to force a new epoch.</source>
        <translation>epoch %1 的计数器用完了：leader 退位，让新的 epoch 开始。</translation>
    </message>
    <message>
        <source>%1 is on disk, so this server sends its ACK.</source>
        <translation>%1 已落盘：发出 ACK。</translation>
    </message>
    <message>
        <source>ACKs for %1: %2 so far, %3 needed.</source>
        <translation>%1 的 ACK：已有 %2 个，需要 %3 个。</translation>
    </message>
    <message>
        <source>A quorum has acknowledged %1 (ACKs: %2 received, %3 needed). The leader sends COMMIT.</source>
        <translation>%1 的 ACK 已够：已有 %2 个，需要 %3 个。发出 COMMIT。</translation>
    </message>
    <message>
        <source>%1 has enough ACKs but must wait until the earlier proposal %2 is committed.</source>
        <translation>%1 的 ACK 已够，但必须等待：更早的 %2 还没有提交。</translation>
    </message>
    <message>
        <source>The second ACK for %1 is just the reply to UPTODATE, so it is not counted.</source>
        <translation>不计数：对 %1 的第二个 ACK 只是应答 UPTODATE。</translation>
    </message>
    <message>
        <source>The ACK for %1 is no longer needed because everything up to %2 is already committed.</source>
        <translation>对 %1 的确认来晚了：到 %2 为止都已提交。</translation>
    </message>
    <message>
        <source>COMMIT %1 does not match the oldest logged proposal, %2.</source>
        <translation>COMMIT %1 与最早写入日志的提议 %2 不符。</translation>
    </message>
    <message>
        <source>COMMIT %1 matches no pending proposal. ZooKeeper only logs a warning.</source>
        <translation>COMMIT %1 没有对应的、已写日志而等待提交的提议：只给出警告。</translation>
    </message>
    <message>
        <source>PROPOSAL %1 does not directly follow %2. ZooKeeper 3.8 only logs a warning.</source>
        <translation>PROPOSAL %1 不是紧接着 %2：ZooKeeper 3.8 只给出警告。</translation>
    </message>
    <message>
        <source>INFORM %1 carries a transaction that is already committed. An observer applies it immediately and sends no ACK.</source>
        <translation>INFORM %1 已由投票者提交：observer 立即应用，从不确认。</translation>
    </message>
    <message>
        <source>An observer ignores PROPOSAL and COMMIT except during synchronization.</source>
        <translation>同步之外，observer 忽略 PROPOSAL 和 COMMIT。</translation>
    </message>
    <message>
        <source>No earlier proposal is outstanding, so the reply to the sync request is sent right after the last COMMIT.</source>
        <translation>没有更早的待提交提议：对 sync 的应答排在最后一个 COMMIT 之后。</translation>
    </message>
    <message>
        <source>The leader has lost its quorum (voters: %1 left, %2 needed), so it steps down.</source>
        <translation>不再过半：还剩 %1 个投票者，需要 %2 个。leader 退位。</translation>
    </message>
    <message>
        <source>%1 did not acknowledge %2 within syncLimit (%3), so its connection is closed.</source>
        <translation>%1 超过 syncLimit（%3）没有确认 %2：关闭它的连接。</translation>
    </message>
    <message>
        <source>The leader has not heard from %1 in %2, so it closes the connection.</source>
        <translation>已有 %2 没收到 %1 的消息：关闭它的连接。</translation>
    </message>
    <message>
        <source>This server has not heard from the leader, %1, in %2, so it goes back to LOOKING.</source>
        <translation>已有 %2 没收到 leader %1 的消息：回到 LOOKING。</translation>
    </message>
    <message>
        <source>This server has lost its connection to the leader, %1, so it goes back to LOOKING.</source>
        <translation>与 leader %1 的连接断了：回到 LOOKING。</translation>
    </message>
    <message>
        <source>The packet belongs to a closed connection, so it is ignored.</source>
        <translation>数据包属于已关闭的连接：忽略。</translation>
    </message>
    <message>
        <source>This packet is not expected in the current phase, so it is ignored.</source>
        <translation>当前阶段不该有这个数据包：忽略。</translation>
    </message>
    <message>
        <source>A timeout was forced manually, so this server goes back to LOOKING.</source>
        <translation>手动强制超时：回到 LOOKING。</translation>
    </message>
    <message>
        <source>The disk has a log but no valid snapshot.</source>
        <translation>有日志，但没有有效的快照。</translation>
    </message>
    <message>
        <source>Log entry %1 has a bad checksum.</source>
        <translation>日志中的记录 %1 校验和不符。</translation>
    </message>
    <message>
        <source>The last log entry, %1, was only partly written. This server skips it and will start a new log file.</source>
        <translation>最后的记录 %1 只写了一半：跳过它，另起一个新的日志文件。</translation>
    </message>
    <message>
        <source>The currentEpoch on disk, %1, is older than the epoch of the last zxid, %2.</source>
        <translation>currentEpoch %1 比最后的 zxid %2 的 epoch 旧。</translation>
    </message>
    <message>
        <source>The acceptedEpoch on disk, %1, is lower than the currentEpoch, %2.</source>
        <translation>acceptedEpoch %1 小于 currentEpoch %2。</translation>
    </message>
    <message>
        <source>The currentEpoch file is out of date, but currentEpoch.tmp contains epoch %1, which matches the last zxid. This server uses that value.</source>
        <translation>currentEpoch 落后，但 currentEpoch.tmp 里有 %1，正是最后 zxid 的 epoch：采用它。</translation>
    </message>
    <message>
        <source>An epoch file is missing, so this server creates it with epoch %1, taken from the last zxid.</source>
        <translation>没有 epoch 文件：按最后的 zxid 创建，epoch 为 %1。</translation>
    </message>
    <message>
        <source>The client has seen zxid %1, but this server is only at %2, so it refuses the connection.</source>
        <translation>拒绝：客户端见过 %1，本服务器只到 %2。</translation>
    </message>
    <message>
        <source>The client has seen zxid %1, and this server is at %2, so it accepts the connection.</source>
        <translation>接受：客户端见过 %1，本服务器已到 %2。</translation>
    </message>
    <message>
        <source>This server is not serving clients, so it closes the connection.</source>
        <translation>服务器没有在服务：关闭连接。</translation>
    </message>
    <message>
        <source>This server replies from its local tree, which is at zxid %1.</source>
        <translation>直接用本地 znode 树应答，数据截至 %1。</translation>
    </message>
    <message>
        <source>Only the leader proposes writes, so the request is forwarded to %1.</source>
        <translation>只有 leader 能提议写操作：转交 %1。</translation>
    </message>
    <message>
        <source>The leader has not heard from session %1 within the session timeout, so it proposes a transaction to close the session.</source>
        <translation>在整个超时时间内，leader 没有收到会话 %1 的任何消息，于是用一个事务关闭它。</translation>
    </message>
    <message>
        <source>A new leader restarts the timeout of every session. Open sessions: %1.</source>
        <translation>新 leader 让所有会话（共 %1 个）重新计时。</translation>
    </message>
    <message>
        <source>Session %1 is unknown or closed, so the client is told that the session has expired.</source>
        <translation>会话 %1 未知或已关闭：告诉客户端会话已过期。</translation>
    </message>
    <message>
        <source>Session %1 moved to another server, so the old connection is closed.</source>
        <translation>会话 %1 已移到另一台服务器：关闭旧连接。</translation>
    </message>
    <message>
        <source>The link is cut. The packet waits until the link is healed or the connection closes.</source>
        <translation>链路已切断。数据包等到链路恢复或连接结束。</translation>
    </message>
    <message>
        <source>The destination is down.</source>
        <translation>接收者没有运行。</translation>
    </message>
    <message>
        <source>The sending process exited before the packet left, so the packet is lost.</source>
        <translation>发送它的进程在数据包发出之前就退出了：数据包丢失。</translation>
    </message>
    <message>
        <source>TCP has already delivered this packet, so the duplicate is discarded.</source>
        <translation>连接（TCP）已有这个数据包：丢弃重复的一份。</translation>
    </message>
    <message>
        <source>The packet was dropped. TCP cannot skip a packet, so the connection breaks.</source>
        <translation>数据包被丢弃。连接不能跳过数据包，所以断开。</translation>
    </message>
    <message>
        <source>With ZabLab&apos;s fix, TRUNC also deletes snapshots that contain data newer than %1. Snapshots deleted: %2.</source>
        <translation>采用 ZabLab 的修复后，TRUNC 也删除内容超过 %1 的快照。已删除：%2。</translation>
    </message>
    <message>
        <source>The data on disk cannot be rolled back to exactly %1. With ZabLab&apos;s fix, the learner reconnects and asks for SNAP.</source>
        <translation>磁盘上的数据无法正好退回到 %1。采用 ZabLab 的修复后，learner 重新连接并请求 SNAP。</translation>
    </message>
    <message>
        <source>The log is missing the data that arrived in SNAP or after TRUNC. With ZabLab&apos;s fix, a new log starts after snapshot %1.</source>
        <translation>经 SNAP 或在 TRUNC 之后得到的内容不在日志里。采用 ZabLab 的修复后，日志从快照 %1 之后重新开始。</translation>
    </message>
    <message>
        <source>%1 loses everything after %3. With ZabLab&apos;s fix, its ACKs for those proposals no longer count. ACKs withdrawn: %2.</source>
        <translation>%1 失去 %3 之后的全部内容。采用 ZabLab 的修复后，它对这些提议的确认随之作废。作废的 ACK：%2。</translation>
    </message>
    <message>
        <source>TRUNC or SNAP rolled the data back to %2. With ZabLab&apos;s fix, the snapshot that was started at %1 is discarded.</source>
        <translation>TRUNC 或 SNAP 已把数据退回到 %2。采用 ZabLab 的修复后，从 %1 开始写的快照被丢弃。</translation>
    </message>
    <message>
        <source>The leader&apos;s reply about session %1 came too late. The client has already closed the connection.</source>
        <translation>leader 对会话 %1 的应答来得太晚：客户端已经关闭了连接。</translation>
    </message>
    <message>
        <source>Servers that report %1 as the leader in this round: %2 so far, %3 needed.</source>
        <translation>本轮中由 %1 领导的服务器：已有 %2 台，加入需要 %3 台。</translation>
    </message>
    <message>
        <source>Servers that have already settled on %1 as the leader: %2 so far, %3 needed.</source>
        <translation>这次选举之外由 %1 领导的服务器：已有 %2 台，加入需要 %3 台。</translation>
    </message>
    <message>
        <source>A packet arrived in time. The next timeout is in %1.</source>
        <translation>及时收到了消息：距下次超时还有 %1。</translation>
    </message>
    <message>
        <source>This server must finish writing its log before it looks for a leader. Log entries left to write: %1.</source>
        <translation>还有 %1 条记录必须先落盘，然后才开始寻找 leader。</translation>
    </message>
    <message>
        <source>The %1 request fails with %2, but it still gets a zxid and is logged.</source>
        <translation>%1 失败，错误为 %2。它仍然占用一个 zxid，并写入日志。</translation>
    </message>
    <message>
        <source>Session %1 now belongs to %2, but the request came through %3, so it fails with SESSIONMOVED.</source>
        <translation>会话 %1 现在属于 %2，而请求是经 %3 到来的：以 SESSIONMOVED 失败。</translation>
    </message>
    <message>
        <source>Watches are discarded when their connection closes. Watches discarded: %1.</source>
        <translation>随这个连接一起忘掉的监听：%1。</translation>
    </message>
    <message>
        <source>The new server has none of the client&apos;s watches, so the client resends them along with its last zxid, %2. Watches sent: %1.</source>
        <translation>新的服务器不知道任何监听：客户端重新发送自己的监听（%1 个），并附上自己见过的最后一个 zxid %2。</translation>
    </message>
    <message>
        <source>The client last saw zxid %1, so any watch whose znode has changed since then fires now. Watches fired: %2. Watches restored: %3.</source>
        <translation>客户端已见到 %1：它的监听中有 %2 个因 znode 此后已变化而立即触发，%3 个重新设置。</translation>
    </message>
    <message>
        <source>The packet was sent to a process that has exited, and the new process knows nothing about this connection.</source>
        <translation>收件的那个进程已经结束，现在在那里运行的进程不认识这条连接。</translation>
    </message>
    <message>
        <source>The vote was lost, and its connection broke. The next vote in either direction will open a new connection, and the last vote will be resent.</source>
        <translation>选票在途中丢失，连接也随之断开。任一方向的下一张选票会建立新连接，最后一张选票再发一次。</translation>
    </message>
    <message>
        <source>Step 1 of 3: %1 returned %2, so the client registers its data watcher.</source>
        <translation>第 1 步（共 3 步），客户端注册 Watcher：%1 的应答是 %2，于是客户端记下数据的 Watcher。</translation>
    </message>
    <message>
        <source>Step 1 of 3: %1 returned %2, so the client registers a watcher to be called when the znode is created.</source>
        <translation>第 1 步（共 3 步），客户端注册 Watcher：%1 的应答是 %2，于是客户端记下 Watcher，等待这个 znode 被创建。</translation>
    </message>
    <message>
        <source>Step 1 of 3: %1 returned %2, so the client registers its child watcher.</source>
        <translation>第 1 步（共 3 步），客户端注册 Watcher：%1 的应答是 %2，于是客户端记下子节点的 Watcher。</translation>
    </message>
    <message>
        <source>The %1 request returned %2, so no watch is set on either the client or the server.</source>
        <translation>%1 的应答是 %2：没有留下监听，客户端和服务器上都没有。</translation>
    </message>
    <message>
        <source>Step 2 of 3: the server sends %2 to session %1, without the data, and removes the watch.</source>
        <translation>第 2 步（共 3 步）：服务器向会话 %1 发送 %2（无数据），清除监听。</translation>
    </message>
    <message>
        <source>%2 triggers and removes the client&apos;s data and exists watches on this path. Events ahead in the queue: %3.</source>
        <translation>%2 触发并移除客户端在此节点的数据监听和 exists 监听。队列中前面还有 %3 个事件。</translation>
    </message>
    <message>
        <source>%2 triggers and removes the client&apos;s child watches on this path. Events ahead in the queue: %3.</source>
        <translation>%2 触发并移除客户端在此节点的子节点监听。队列中前面还有 %3 个事件。</translation>
    </message>
    <message>
        <source>%2 triggers and removes all of the client&apos;s watches on this path. Events ahead in the queue: %3.</source>
        <translation>%2 触发并移除客户端在此节点的全部监听。队列中前面还有 %3 个事件。</translation>
    </message>
    <message>
        <source>No watcher is left for this path, so %2 triggers no callback.</source>
        <translation>%2 在这个路径上已找不到 Watcher：不回调任何人。</translation>
    </message>
    <message>
        <source>Step 3 of 3: the EventThread calls the watcher with %2. The callback takes %3, and later events must wait.</source>
        <translation>第 3 步（共 3 步），客户端回调 Watcher：EventThread 为 %2 调用 Watcher。耗时 %3，后面的事件都等着。</translation>
    </message>
    <message>
        <source>The client has heard nothing for %2 (the limit is %3), so it drops the connection. Only a server can tell the client whether session %1 has expired.</source>
        <translation>已有 %2 没有消息，时限是 %3：客户端放弃这个连接。会话 %1 过期了吗？只有服务器能告诉它。</translation>
    </message>
    <message>
        <source>The create request failed with %2. A retry would fail too, so the client gives up.</source>
        <translation>create 失败，错误 %2，再试也会失败：这个典型应用结束。</translation>
    </message>
    <message>
        <source>The connection dropped before the reply to %2 arrived. The client cannot know the outcome until it reconnects.</source>
        <translation>连接在 %2 得到应答之前断了。它执行了吗？客户端重新连上之前无从知道。</translation>
    </message>
    <message>
        <source>The znode with sequence number %2 has this request&apos;s UUID, so only the reply was lost. The client does not create a second znode.</source>
        <translation>%2 号带着这次 create 的 uuid：丢的只是应答。不再创建第二个 znode。</translation>
    </message>
    <message>
        <source>The znode with sequence number %3 has this request&apos;s UUID but belongs to the old session %2, not to %1. It would vanish with that session, so the client deletes it.</source>
        <translation>%3 号带着这次 create 的 uuid，但它由旧会话 %2 创建，而不是 %1。它会随旧会话消失，所以删除它。</translation>
    </message>
    <message>
        <source>Without a UUID, the client cannot tell whether the create succeeded, so it retries. An orphaned znode may now block the queue.</source>
        <translation>创建了没有？没有 uuid，谁也不知道：再创建一次。队列现在可能被一个无人认领的 znode 挡住。</translation>
    </message>
    <message>
        <source>The client has a new session, %1, and the old session&apos;s znode is gone or soon will be. The client starts over at the back of the line.</source>
        <translation>会话 %1 是新的，旧会话的 znode 已经消失或即将消失：它重新请求，排到队尾。</translation>
    </message>
    <message>
        <source>The process crashed. Its znode stays until the leader expires the session.</source>
        <translation>进程崩溃了。它的 znode 一直留到 leader 发现会话过期。</translation>
    </message>
    <message>
        <source>The client has the lowest sequence number, %2, so it holds the lock. Its fencing token is %3, the zxid that created its znode.</source>
        <translation>编号 %2 最小，所以它得到锁。防护令牌：%3，即它的 znode 的 zxid。</translation>
    </message>
    <message>
        <source>The client has sequence number %1 and watches only its predecessor (number %2). Clients ahead in line: %3.</source>
        <translation>编号 %1 等待，前面有 %3 个。它只监听紧挨在前面的编号 %2。</translation>
    </message>
    <message>
        <source>The client has sequence number %1. Like all the others, it watches the lock holder (sequence number %2), so one release wakes them all. Clients ahead in line: %3.</source>
        <translation>编号 %1 等待，前面有 %3 个。它和其他等待者一样监听持有者，编号 %2：一次释放会唤醒所有人。</translation>
    </message>
    <message>
        <source>The znode with sequence number %2 was deleted between the two reads, so getData returns NONODE and sets no watch. The client lists the children again.</source>
        <translation>编号 %2 在两次读取之间消失了：NONODE，getData 不留下监听。重新读取子节点。</translation>
    </message>
    <message>
        <source>The client&apos;s znode (sequence number %1) no longer exists. The client has lost its place in line and creates a new znode.</source>
        <translation>它自己的 znode，编号 %1，已经不在子节点之中：它失去了位置，创建一个新的。</translation>
    </message>
    <message>
        <source>The client gives up its place in line by deleting its znode (sequence number %2).</source>
        <translation>编号 %2 让出位置：客户端删除它的 znode。</translation>
    </message>
    <message>
        <source>The znode with sequence number %1 may still exist and block everyone, so the client retries the delete until it gets a reply.</source>
        <translation>编号 %1 是否已删除不得而知，若没有，它会挡住所有人：反复发送 delete，直到得到应答。</translation>
    </message>
    <message>
        <source>The client (sequence number %2) is disconnected. Its session could expire without notice, so it can no longer be sure of its place in line.</source>
        <translation>客户端（编号 %2）已断开连接。会话可能在不知不觉中过期，所以它不能再确定自己的位置。</translation>
    </message>
    <message>
        <source>The client has reconnected with the same session, %1. Its znode (sequence number %2) survived, so it keeps its place in line.</source>
        <translation>在同一个会话 %1 里重新连上：它的 znode 一直还在，编号 %2 仍拥有它原来拥有的。</translation>
    </message>
    <message>
        <source>The client&apos;s znode has the lowest sequence number, %2, and belongs to the current session, %1, so the client wins the election.</source>
        <translation>编号 %2 最小，而且它的 znode 属于现在的会话 %1：它当选 leader。</translation>
    </message>
    <message>
        <source>The connection is SUSPENDED, so the client (sequence number %2) immediately stops acting as the leader. It will check again after reconnecting.</source>
        <translation>连接已断开（SUSPENDED），所以客户端（编号 %2）立刻不再充当 leader。连上后再查看。</translation>
    </message>
    <message>
        <source>The client believes it holds the lock, so it writes to the resource with fencing token %1.</source>
        <translation>它认为自己持有锁，于是带着防护令牌 %1 向资源写入。</translation>
    </message>
    <message>
        <source>As far as the client knows, it does not hold the lock. It has no token and writes nothing.</source>
        <translation>据它所知，它并不持有锁：它没有令牌，什么也不写。</translation>
    </message>
    <message>
        <source>Token %1 is at least as large as %2, the largest the resource has seen, so the write is accepted.</source>
        <translation>令牌 %1 不小于资源见过的最大令牌 %2：接受写入。</translation>
    </message>
    <message>
        <source>Token %1 is smaller than %2, the largest the resource has seen. Another client has acquired the lock since then, so the write is rejected.</source>
        <translation>令牌 %1 小于资源见过的最大令牌 %2：此后已有别人持有过锁。拒绝写入。</translation>
    </message>
    <message>
        <source>The resource accepts token %1 without checking it. The largest token it has seen is %2.</source>
        <translation>资源不检查就接受令牌 %1。它已经见过 %2。</translation>
    </message>
    <message>
        <source>Step 2 of 3: the server sends %2 to session %1, without the data, and keeps the persistent watch.</source>
        <translation>第 2 步（共 3 步），服务器处理 Watcher：把 %2（不带数据）发给会话 %1，并保留这个持久监听。</translation>
    </message>
    <message>
        <source>Session %1 now has a persistent watch on this path. It fires whenever the znode is created or deleted, or its data or children change.</source>
        <translation>会话 %1 现在在这个路径上有一个持久监听。数据、子节点、创建和删除都会触发它，而它一直保留。</translation>
    </message>
    <message>
        <source>Session %1 now has a persistent recursive watch. It fires for this path and everything below it, but never with NodeChildrenChanged.</source>
        <translation>会话 %1 现在有一个持久递归监听。该路径及其下的一切都会触发它，但 NodeChildrenChanged 从不触发。</translation>
    </message>
    <message>
        <source>A connection can have only one watch mode per path, so session %1&apos;s new one-shot watch replaces its persistent watch (ZOOKEEPER-4466, fixed in 3.9.0).</source>
        <translation>每个连接和路径只有一种模式：会话 %1 新的一次性监听取代了它的持久监听（ZOOKEEPER-4466，3.9.0 修复）。</translation>
    </message>
    <message>
        <source>This server removes session %1&apos;s watches on this path. It sends no event, because the client generates its own.</source>
        <translation>服务器清除会话 %1 在这个路径上的监听。它不发送事件，由客户端自己生成。</translation>
    </message>
    <message>
        <source>Session %1 has no watch of that type on this path, so removeWatches returns NOWATCHER.</source>
        <translation>会话 %1 在这个路径上没有这类监听，所以 removeWatches 返回 NOWATCHER。</translation>
    </message>
    <message>
        <source>No authentication provider supports the scheme that session %1 used. This server replies with AUTHFAILED (xid -4) and closes the connection.</source>
        <translation>没有 provider 接受会话 %1 的这种认证方式：应答是 AUTHFAILED，xid 为 -4，然后关闭连接。</translation>
    </message>
    <message>
        <source>On a new connection, the client first resends its credentials with xid -4. Packets sent: %1.</source>
        <translation>新的连接：客户端首先重新认证。xid 为 -4 的包：%1。</translation>
    </message>
    <message>
        <source>The authentication reply (xid -4) is AUTHFAILED, so this client handle is no longer usable. All pending and later requests fail with AUTHFAILED.</source>
        <translation>xid 为 -4 的应答是 AUTHFAILED：这个句柄彻底失败。正在等待的和以后请求的都以 AUTHFAILED 失败。</translation>
    </message>
    <message>
        <source>Step 1 of 3: %1 returned %2, so the client registers its persistent watcher.</source>
        <translation>第 1 步（共 3 步），客户端注册 Watcher：%1 的应答是 %2，于是客户端记下持久 Watcher。</translation>
    </message>
    <message>
        <source>Step 1 of 3: %1 returned %2, so the client registers its persistent recursive watcher.</source>
        <translation>第 1 步（共 3 步），客户端注册 Watcher：%1 的应答是 %2，于是客户端记下持久递归 Watcher。</translation>
    </message>
    <message>
        <source>The client removes the watchers and notifies them with a %2 event that it generates itself. Watchers removed: %3.</source>
        <translation>客户端从表中取出 %3 个 Watcher，并用自己生成的事件 %2 通知它们：没有服务器发送过它。</translation>
    </message>
    <message>
        <source>%2 matches only persistent watchers on this path or an ancestor, and they stay registered. Events ahead in the queue: %3.</source>
        <translation>%2 只找到这里或上级路径的持久 Watcher：它们保留。队列中排在前面的：%3。</translation>
    </message>
    <message>
        <source>The watchers have already been told about this state, so no second event is queued.</source>
        <translation>Watcher 已经知道这个状态：不再生成第二个事件。</translation>
    </message>
    <message>
        <source>The reply to an asynchronous call must wait for the EventThread, whereas a synchronous call would return now. Events ahead in the queue: %5.</source>
        <translation>异步调用的应答要等 EventThread；同步调用此刻就会得到应答。队列中排在前面的：%5。</translation>
    </message>
    <message>
        <source>The EventThread runs the callback for %3 (xid %2) with the result %4. The callback takes %5, and later events must wait.</source>
        <translation>EventThread 以 %4 调用第 %2 号 %3 的回调。耗时 %5，后面的条目都等着。</translation>
    </message>
    <message>
        <source>The connection state changed, so every watcher is called once with event type %2. This takes %3.</source>
        <translation>连接的状态变了（类型 %2）：每个 Watcher 都调用一次。耗时 %3。</translation>
    </message>
    <message>
        <source>%1 is next on the client&apos;s list. The client first sleeps for a random time (%2) so that clients do not all reconnect at once.</source>
        <translation>客户端列表中的下一台：%1。先随机休眠 %2，以免所有客户端同时回来。</translation>
    </message>
    <message>
        <source>%1 is next on the client&apos;s list. This is the client&apos;s first connection, so it does not sleep first.</source>
        <translation>客户端列表中的下一台是 %1。到目前为止还没有建立过连接，所以不休眠。</translation>
    </message>
    <message>
        <source>The client has tried every server on its list, so it sleeps for %3 and then starts over with %2. Servers tried: %1.</source>
        <translation>试过而没有连上的服务器：%1 台。客户端休眠 %3，然后从 %2 重新开始。</translation>
    </message>
    <message>
        <source>The server has not replied in %2 (the limit is %4), so the client gives up on it.</source>
        <translation>%2 没有应答，时限是 %4：客户端放弃这台服务器。</translation>
    </message>
    <message>
        <source>The connection state changed, so every watcher will get an event of type %2. All watches stay set. Events ahead in the queue: %3.</source>
        <translation>连接的状态变了（类型 %2）：每个 Watcher 都会得知，监听都保留。队列中排在前面的：%3。</translation>
    </message>
    <message>
        <source>%1 indicates only that something changed, so the client reads the data again and sets a new watch.</source>
        <translation>%1 只说明有变化：于是重新读取，读取同时留下下一个监听。</translation>
    </message>
    <message>
        <source>The client has a new session, %1, so the recipe starts over.</source>
        <translation>会话 %1 是新的：一切重新开始。</translation>
    </message>
    <message>
        <source>The znode does not exist yet, so getData returns NONODE and sets no watch. The client calls exists to watch for the znode&apos;s creation.</source>
        <translation>znode 还不存在，所以 getData 返回 NONODE，不留下监听。客户端调用 exists 来监听它的创建。</translation>
    </message>
    <message>
        <source>The client is disconnected. Other members still see its znode while session %1 is alive, but the client cannot know how long that will last.</source>
        <translation>客户端已断开连接。只要会话 %1 还在，别人就能看到它的 znode，而它无法知道还能持续多久。</translation>
    </message>
    <message>
        <source>The barrier znode exists, so the client waits for it to be deleted.</source>
        <translation>屏障的 znode 还在：它等到那个 znode 被删除。</translation>
    </message>
    <message>
        <source>The barrier znode does not exist, so nobody has to wait.</source>
        <translation>屏障的 znode 不在：谁都不必等待。</translation>
    </message>
    <message>
        <source>Participants: %2 so far, %3 needed. The client waits for the &apos;ready&apos; znode.</source>
        <translation>已到 %2 个，需要 %3 个：它等待 znode ready。</translation>
    </message>
    <message>
        <source>Participants: %1 so far, %2 needed. The client creates the &apos;ready&apos; znode, and everyone can begin.</source>
        <translation>已到 %1 个，需要 %2 个：它创建 ready，大家可以开始。</translation>
    </message>
    <message>
        <source>The &apos;ready&apos; znode exists, so the client enters the barrier with the others.</source>
        <translation>ready 已经存在：它和所有其他客户端一起进入。</translation>
    </message>
    <message>
        <source>The client deletes its own znode, watches the first znode in the list, and waits for the others to leave. Participants left: %1.</source>
        <translation>还有 %1 个在。它监听其中最小的一个，删除自己的 znode，等待结束。</translation>
    </message>
    <message>
        <source>This client&apos;s znode is first in the list, so the client keeps it and watches the last one until everyone else has left. Participants left: %1.</source>
        <translation>还有 %1 个在，而它最小：它保留自己的 znode，监听最大的一个，直到只剩自己。</translation>
    </message>
    <message>
        <source>This client is the last participant. It deletes its znode, which lets everyone leave the barrier.</source>
        <translation>没有别人了：它删除自己的 znode，于是大家都离开。</translation>
    </message>
    <message>
        <source>The queue is empty, so the client waits for its child watch to fire.</source>
        <translation>没有元素了。读取子节点时留下了监听，它就等这个监听。</translation>
    </message>
    <message>
        <source>Another client took the element with sequence number %1 (NONODE), so this client tries the next one.</source>
        <translation>编号 %1 已被另一个客户端取走（NONODE），于是继续看下一个。</translation>
    </message>
    <message>
        <source>The element with sequence number %1 is gone, but the reply to the delete was lost. The client cannot tell who took the element, so it assumes that someone else did.</source>
        <translation>编号 %1 不见了，但应答丢了。谁取走了这个元素？不知道：算作没有取到。</translation>
    </message>
    <message>
        <source>This instance has no lease yet, so it gets one that lasts %1. The number of clients expected to renew rises to %2.</source>
        <translation>没有这个实例的租约：给它一个 %1 的租约。期望续约的客户端多了一个：%2。</translation>
    </message>
    <message>
        <source>This instance is already registered with lastDirtyTimestamp %1. The incoming registration (%2) is at least as new, so it replaces the existing one.</source>
        <translation>这个实例已有租约，lastDirtyTimestamp 是 %1；新来的是 %2，不更旧，所以替换它。</translation>
    </message>
    <message>
        <source>This instance is already registered with lastDirtyTimestamp %1, which is newer than the incoming %2. The existing registration is kept, and its lease restarts.</source>
        <translation>这个实例已有租约，lastDirtyTimestamp 是 %1，比新来的 %2 更新：保留更新的那个，只是租约重新开始。</translation>
    </message>
    <message>
        <source>The lease is renewed for %2, twice its duration of %1. Eureka adds the duration twice because of a known bug.</source>
        <translation>已续约 %2，是租期 %1 的两倍：Eureka 把租期加了两次，这是一个已知缺陷。</translation>
    </message>
    <message>
        <source>This instance has no lease, so the heartbeat gets a 404 and the client registers again.</source>
        <translation>没有这个实例的租约：心跳得到 404，客户端会重新注册。</translation>
    </message>
    <message>
        <source>The heartbeat has lastDirtyTimestamp %2, but the registry&apos;s is older (%1). This server replies with 404 so that the newer registration is sent.</source>
        <translation>心跳带着 lastDirtyTimestamp %2，注册表里只有 %1：应答 404，好让对方发来更新的注册。</translation>
    </message>
    <message>
        <source>A peer&apos;s heartbeat has lastDirtyTimestamp %2, but the registry has %1. This server replies with 409 Conflict and includes the newer registration.</source>
        <translation>对等节点的心跳带着 lastDirtyTimestamp %2，而注册表里是 %1：409 Conflict，并把更新的注册一起带回去。</translation>
    </message>
    <message>
        <source>The lease is removed. The number of clients expected to renew drops to %1.</source>
        <translation>租约被移除。期望续约的客户端少了一个：%1。</translation>
    </message>
    <message>
        <source>There is no lease to cancel, so the reply is 404.</source>
        <translation>没有可以取消的租约：404。</translation>
    </message>
    <message>
        <source>This update came from a client, so this server queues it for every peer and does not wait for their replies. Peers: %1.</source>
        <translation>这是客户端在这里做的，所以排队发给其他所有服务器（%1 台）：没有人等它们。</translation>
    </message>
    <message>
        <source>This update came from peer %1, so it is not forwarded.</source>
        <translation>这次更新来自对等节点 %1，所以不再转发。</translation>
    </message>
    <message>
        <source>Pending updates are sent to %1 in one batch. Batch size: %2.</source>
        <translation>发给 %1 的更新合成一批发出：%2。</translation>
    </message>
    <message>
        <source>The update for %1 is older than the renewal interval, so it is dropped. A later heartbeat will fill the gap.</source>
        <translation>发往 %1 的复制已经比续约间隔还旧：丢弃。之后的心跳会补上遗漏。</translation>
    </message>
    <message>
        <source>%1 replied to the replicated heartbeat with 404, so this server sends it the full registration.</source>
        <translation>%1 对复制过去的心跳应答 404：把完整的注册信息发过去。</translation>
    </message>
    <message>
        <source>%1 has a newer registration for this instance (409), so this server adopts it. The latest timestamp wins.</source>
        <translation>%1 有这个实例更新的注册（409）：采用它，按时间戳最后写入者胜出。</translation>
    </message>
    <message>
        <source>The lease expired %1 ago, so the eviction task removes it. Peers are not told, because they run their own eviction tasks.</source>
        <translation>没有谁给它续约：租约在 %1 之前到期，剔除任务把它移除。不通知对等节点；它们自己的任务也会这样做。</translation>
    </message>
    <message>
        <source>Renewals in the last minute: %1 (must exceed %2). Leases can expire again.</source>
        <translation>上一分钟的续约：%1 次，需要多于 %2 次。租约又可以过期了。</translation>
    </message>
    <message>
        <source>From now on, renewals are counted and leases can expire. Clients expected to renew: %1.</source>
        <translation>从现在起统计续约，租约也可以过期。预期续约的客户端：%1。</translation>
    </message>
    <message>
        <source>%1 did not reply, so this server tries the next peer.</source>
        <translation>%1 没有应答：去问下一个对等节点。</translation>
    </message>
    <message>
        <source>No server was reachable, so the client keeps using its cache, which is %1 old.</source>
        <translation>一台服务器也连不上：客户端保留 %1 之前的缓存，继续由它作答。</translation>
    </message>
    <message>
        <source>%1 did not reply, so it is quarantined and the request goes to another server. Attempts so far: %2.</source>
        <translation>%1 没有应答：把它隔离，请求转到另一台服务器。已尝试次数：%2。</translation>
    </message>
    <message>
        <source>The client gives up until its next scheduled request. Failed attempts: %1.</source>
        <translation>失败的尝试：%1 次。放弃这个请求，直到下次轮到它。</translation>
    </message>
    <message>
        <source>The heartbeat got a 404, so the client registers again with a new lastDirtyTimestamp.</source>
        <translation>心跳得到 404：客户端重新注册，带着新的 lastDirtyTimestamp。</translation>
    </message>
    <message>
        <source>The client is not connected to ZooKeeper, so the lookup fails.</source>
        <translation>客户端没有连上 ZooKeeper，查找失败。</translation>
    </message>
    <message>
        <source>The connection to ZooKeeper was lost before the reply arrived, so the lookup fails.</source>
        <translation>应答到来之前，与 ZooKeeper 的连接断了，查找失败。</translation>
    </message>
    <message>
        <source>No reply arrived within %2, so the lookup fails.</source>
        <translation>%2 之内没有收到应答，查找失败。</translation>
    </message>
    <message>
        <source>The client has never reached a Eureka server and has nothing cached, so the lookup fails.</source>
        <translation>这个客户端从未连上 Eureka 服务器，也没有缓存，查找失败。</translation>
    </message>
    <message>
        <source>The client called the instance and got a reply.</source>
        <translation>调用了这个实例，它作了应答。</translation>
    </message>
    <message>
        <source>Nothing is listening at this address anymore, so the client tries the next instance.</source>
        <translation>这个地址已经没有谁在监听：试下一个实例。</translation>
    </message>
    <message>
        <source>The instance did not reply within %3. The client cannot tell why, so it tries the next one.</source>
        <translation>这个实例在 %3 之内没有应答，谁也不知道为什么：试下一个。</translation>
    </message>
    <message>
        <source>This container once had children (its cversion is %1) but is now empty, so the leader submits a request to delete it.</source>
        <translation>这个容器节点已失去最后一个子节点（cversion 为 %1，大于 0）：leader 向自己请求删除它。</translation>
    </message>
    <message>
        <source>This container has never had a child (its cversion is %1), so the leader does not delete it yet.</source>
        <translation>这个容器节点从来没有过子节点（cversion 为 %1），所以 leader 暂不删除它。</translation>
    </message>
    <message>
        <source>The final Closed event for session %1 is never delivered because the EventThread has already exited.</source>
        <translation>会话 %1 的最后一个事件 Closed 没有人收到：EventThread 已经结束。</translation>
    </message>
    <message>
        <source>The parent znodes do not exist yet. They are created from the top down as persistent znodes.</source>
        <translation>上层的 znode 还不存在。从最上面开始逐级创建，都是持久节点，会一直留着。</translation>
    </message>
    <message>
        <source>The create failed with NONODE, so the client creates the missing parents as containers. The leader deletes them once they are empty again.</source>
        <translation>create 返回 NONODE，于是客户端把缺少的上级 znode 创建为容器节点。再次变空时，leader 会删除它们。</translation>
    </message>
    <message>
        <source>The first create was delayed, not lost. The client keeps sequence number %2 and deletes the duplicate (number %3), which would otherwise block everyone until session %1 ends.</source>
        <translation>第一次 create 只是来晚了。%2 号保留；%3 号会挡住所有人，直到会话 %1 结束，所以删除它。</translation>
    </message>
    <message>
        <source>kazoo keeps the znode with sequence number %3, although it belongs to the old session %2, not to %1. The znode will be deleted when the old session ends.</source>
        <translation>kazoo 保留 %3 号，尽管它由旧会话 %2 创建，而不是 %1。%2 一结束，这个 znode 就消失。</translation>
    </message>
    <message>
        <source>While disconnected, the client keeps using its last known data, which may be stale. Instances: %2.</source>
        <translation>断开连接期间，客户端继续使用最后知道的 %2 个实例。它们可能已经变了。</translation>
    </message>
    <message>
        <source>Expired leases: %1 of %3. Each pass evicts at most %2, picked at random.</source>
        <translation>已过期的租约：%1。%3 个实例中，一次最多剔除 %2 个，随机挑选。</translation>
    </message>
    <message>
        <source>Renewals in the last minute: %1 (must exceed %2). Self-preservation is on, so nothing is evicted.</source>
        <translation>上一分钟的续约：%1 次，需要多于 %2 次。自我保护：什么都不剔除。</translation>
    </message>
    <message>
        <source>The threshold is recalculated from the number of registered instances, %1. Renewals per minute must now exceed %2.</source>
        <translation>已注册 %1 个实例：从现在起期望这么多客户端续约，每分钟要多于 %2 次续约。</translation>
    </message>
    <message>
        <source>Instances still registered: %1 of the expected %2. That is suspiciously few, so the threshold stays the same.</source>
        <translation>期望 %2 个，只剩 %1 个实例，少得不可信：阈值保持不变。</translation>
    </message>
    <message>
        <source>At startup, this server copies the registry from peer %1. Instances copied: %2.</source>
        <translation>启动中的服务器复制对等节点的注册表：从 %1 得到 %2 个实例。</translation>
    </message>
    <message>
        <source>The readOnlyCacheMap is still empty, so the reply is built from the registry. Instances: %1.</source>
        <translation>readOnlyCacheMap 还什么都没有：直接从注册表生成答案，%1 个实例。</translation>
    </message>
    <message>
        <source>The reply comes from the readOnlyCacheMap, which is %2 old. Newer writes invalidate only the underlying readWriteCacheMap. Instances: %1.</source>
        <translation>答案从 readOnlyCacheMap 读出：%1 个实例，是 %2 之前的样子。此后的写入只让它背后的 readWriteCacheMap 失效。</translation>
    </message>
    <message>
        <source>The readOnlyCacheMap is refreshed from the registry. Instances: %1.</source>
        <translation>readOnlyCacheMap 采用注册表现在的内容：%1 个实例。</translation>
    </message>
    <message>
        <source>The client caches a copy of the registry that is already %2 old and uses it until the next fetch. Instances: %1.</source>
        <translation>客户端缓存了注册表，内容是 %2 之前的；下次拉取之前都由缓存作答。实例：%1。</translation>
    </message>
    <message>
        <source>The client read the list from its ZooKeeper server in %3. Instances: %2.</source>
        <translation>客户端从它所连的 ZooKeeper 服务器读取列表，用时 %3。实例：%2。</translation>
    </message>
    <message>
        <source>The ZooKeeper client immediately returns its cached list, which watches keep up to date. Instances: %2.</source>
        <translation>ZooKeeper 客户端立即返回缓存的列表，该列表靠监听保持更新。实例：%2。</translation>
    </message>
    <message>
        <source>The Eureka client immediately returns its cached list, which is %3 old. No packet is sent. Instances: %2.</source>
        <translation>Eureka 客户端立即返回缓存的列表，是 %3 之前的样子。不发任何包。实例：%2。</translation>
    </message>
    <message>
        <source>The list is correct. It contains exactly the instances that this client can reach. Instances: %2.</source>
        <translation>列表正确，正好是这个客户端能连上的实例。实例：%2。</translation>
    </message>
    <message>
        <source>The list has been out of date for %2. Instances listed but gone or unreachable: %3. Instances missing: %4.</source>
        <translation>列表已过时 %2。列出却已消失或连不上的：%3；缺少的：%4。</translation>
    </message>
    <message>
        <source>Session %2 already owns a znode with that name. The client writes its own data to the znode and will recreate it when that session ends.</source>
        <translation>会话 %2 已有一个同名的 znode。成员把自己的数据写进去；那个会话结束时，再重新创建。</translation>
    </message>
    <message>
        <source>The queue is empty. kazoo&apos;s Queue does not block, so get() returns None. Elements taken so far: %1.</source>
        <translation>没有剩下的元素。kazoo 的 Queue 不等待：get 返回 None；在此之前取走的元素数：%1。</translation>
    </message>
    <message>
        <source>Token %1 is the first one the resource has seen, so the write is accepted.</source>
        <translation>令牌 %1 是资源见到的第一个：接受写入。</translation>
    </message>
    <message>
        <source>The read must wait until an earlier write or sync in the same session finishes.</source>
        <translation>读请求等待：这个会话之前的写或 sync 还没有完成。</translation>
    </message>
    <message>
        <source>%1 did not reply, so this server will try again in %3. Pending updates: %2.</source>
        <translation>%1 没有应答。等待中的更新：%2。%3 后再试。</translation>
    </message>
    <message>
        <source>Rule disabled: %1 of %2 voters is not a majority, but half is enough here.</source>
        <translation>此规则已关闭：%2 个投票者中的 %1 个不到多数，但这里半数就够了。</translation>
    </message>
    <message>
        <source>Rule disabled: %1 wins over %2 only because its id is larger. Their histories are ignored (epoch %3, zxid %4 vs. epoch %5, zxid %6).</source>
        <translation>此规则已关闭：%1 只凭较大的 myid 胜过 %2。epoch %3、zxid %4 与 epoch %5、zxid %6 都不比较。</translation>
    </message>
    <message>
        <source>Rule disabled: the vote is from round %1, older than the current round %2, but it still counts.</source>
        <translation>此规则已关闭：这张选票属于第 %1 轮，比自己的第 %2 轮旧，却照样计入。</translation>
    </message>
    <message>
        <source>Rule disabled: %1 is acknowledged before it is on disk.</source>
        <translation>此规则已关闭：%1 还没落盘就确认了。</translation>
    </message>
    <message>
        <source>Rule disabled: the promised epoch, %1, and the current epoch, %2, were never written to disk. Both are now %3, taken from the last zxid.</source>
        <translation>此规则已关闭：承诺过的 epoch %1 和跟随过的 epoch %2 从未落盘。现在两者都取自最后一个 zxid：%3。</translation>
    </message>
    <message>
        <source>Rule disabled: the learner is at %1 and the leader is at %2, but nothing is sent or truncated. The learner will serve whatever data it has.</source>
        <translation>此规则已关闭：learner 在 %1，leader 在 %2，却什么也不发送、什么也不截掉。它将带着现有的历史提供服务。</translation>
    </message>
    <message>
        <source>Rule disabled: the learner should be rolled back from %1 to %2, but it keeps its log.</source>
        <translation>此规则已关闭：learner 的 %1 本该截回到 %2，但它保留了现有的内容。</translation>
    </message>
    <message>
        <source>Rule disabled: %1 has enough ACKs and is committed, although the earlier proposal %2 is still outstanding.</source>
        <translation>此规则已关闭：%1 已得到过半确认并被提交，尽管更早的 %2 还没有提交。</translation>
    </message>
    <message>
        <source>Rule disabled: packet %1 arrives before packet %2, which was sent earlier on the same connection.</source>
        <translation>此规则已关闭：数据包 %1 比同一条连接上更早发出的数据包 %2 先到。</translation>
    </message>
    <message>
        <source>Rule disabled: %2 is still synchronizing, so proposal %1 is not sent to it.</source>
        <translation>此规则已关闭：%2 还在同步，所以提议 %1 不发给它。</translation>
    </message>
    <message>
        <source>Rule disabled: epoch %3 is established and the leader starts serving early. ACKs for NEWLEADER: %1 so far, %2 needed.</source>
        <translation>此规则已关闭：确认 NEWLEADER 的只有 %1 个，需要 %2 个，但 epoch %3 已经确立，leader 开始服务。</translation>
    </message>
    <message>
        <source>Rule disabled: the leader does not step down, although it has lost its quorum. Synchronized voters: %1 left, %2 needed.</source>
        <translation>此规则已关闭：同步的投票者只有 %1 个，需要 %2 个，它却继续担任 leader。</translation>
    </message>
    <message>
        <source>Rule disabled: the client has seen zxid %1, and this server is only at %2, but it accepts the connection anyway.</source>
        <translation>此规则已关闭：客户端已看到 %1，服务器只应用到 %2，却仍然接受它。</translation>
    </message>
    <message>
        <source>Rule disabled: this server has not heard from session %1 within the session timeout, so it ends the session on its own, without a transaction.</source>
        <translation>此规则已关闭：只是这台服务器在超时时间内没有收到会话 %1 的消息，它没有经过事务就结束了这个会话。</translation>
    </message>
    <message>
        <source>Rule disabled: %1 is applied as soon as it is on this server&apos;s disk, before it is committed.</source>
        <translation>此规则已关闭：%1 只是在自己的磁盘上，还没有任何人提交，就被应用了。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1154: %1 is within the range of the leader&apos;s log, so the leader sends a DIFF up to %2. The learner keeps %1, even though the leader does not have it.</source>
        <translation>ZOOKEEPER-1154：%1 落在 leader 的日志范围之内，于是发送直到 %2 的 DIFF。但 leader 没有 %1，而 learner 保留了它。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2355: the DIFF announces transactions up to %1, and the learner immediately adopts that as its last zxid, although its data ends at %2.</source>
        <translation>ZOOKEEPER-2355：DIFF 预告了直到 %1 的内容，learner 立刻把它当作自己最后的 zxid；而它实际拥有的只到 %2。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2845: the log ends at %1, but the in-memory tree is at %2. The tree is not reloaded, so this server will vote with zxid %2.</source>
        <translation>ZOOKEEPER-2845：事务日志到 %1 为止，内存中的树到 %2 为止。树原样保留，投票时报的将是 %2。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3911: this server writes epoch %2 and acknowledges NEWLEADER, but does not log the preceding transactions until after UPTODATE. Transactions only in memory: %1.</source>
        <translation>ZOOKEEPER-3911：epoch %2 已写盘，NEWLEADER 也已确认，但在它之前到来的事务（%1 个）只在内存中；UPTODATE 之后才写入日志。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4646, ZOOKEEPER-4785: this server writes epoch %2 and acknowledges NEWLEADER without waiting for the logging thread. Unwritten transactions: %1.</source>
        <translation>ZOOKEEPER-4646、ZOOKEEPER-4785：epoch %2 已写盘，NEWLEADER 也已确认，却没有等待把事务（%1 个）写入日志的线程。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4643: this server writes epoch %2 before the leader&apos;s transactions are on disk. Unwritten transactions: %1.</source>
        <translation>ZOOKEEPER-4643：先写 epoch %2；属于它的事务（%1 个）还没有落盘。</translation>
    </message>
    <message>
        <source>Epoch %2 was written earlier. Now the transactions are on disk too, so this server acknowledges NEWLEADER. Transactions written: %1.</source>
        <translation>epoch %2 早已写盘；现在事务（%1 个）也已落盘，于是确认 NEWLEADER。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4685: this server acknowledges %1 as soon as it is on disk, before acknowledging NEWLEADER. The leader will mistake this for the ACK for %2.</source>
        <translation>ZOOKEEPER-4685：%1 已落盘并立即确认，早于 NEWLEADER；leader 会把这个 ACK 当成对 %2 的确认。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3023: this server is serving clients, but its tree is only at %2. Transactions committed but not yet applied: %1.</source>
        <translation>ZOOKEEPER-3023：服务器已经开始服务，但它的树止于 %2。已提交、稍后才应用的：%1。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1277: a quorum acknowledged %1, but a zxid with counter 0 is mistaken for NEWLEADER. No server applies the transaction, and the client waits forever.</source>
        <translation>ZOOKEEPER-1277：过半服务器已确认 %1。计数器 0 被当成 NEWLEADER：没有人应用这个事务，客户端永远等待。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3104: the snapshot is read late, at zxid %1, and is sent ahead of older packets. Older packets still queued: %2.</source>
        <translation>ZOOKEEPER-3104：快照现在才读取，到 %1 为止，并抢在 %2 个比它更旧的数据包之前发出。</translation>
    </message>
    <message>
        <source>The znode changed while session %1 was disconnected, so the watch fires immediately with %2 and is removed.</source>
        <translation>会话 %1 离开期间，znode 变了：服务器立即发送 %2，这个监听随即失效。</translation>
    </message>
    <message>
        <source>No vote has arrived in %1, and this server&apos;s own vote is still undelivered, so it just tries to reconnect. The next timeout is in %2.</source>
        <translation>%1 内没有收到选票，自己的也没有送到任何服务器：只重新尝试连接。下次等待 %2。</translation>
    </message>
    <message>
        <source>An observer waits a random time (less than %1) before asking who the leader is, so that observers do not all ask at once.</source>
        <translation>observer 先随机等待一段时间（小于 %1），再询问新的 leader，以免所有 observer 同时去问投票的服务器。</translation>
    </message>
    <message>
        <source>This server has written the leader&apos;s history and then epoch %2 to disk, so it acknowledges NEWLEADER. Transactions written: %1.</source>
        <translation>先写入 leader 发来的 %1 个事务，再写入 epoch %2，然后确认 NEWLEADER。</translation>
    </message>
    <message>
        <source>After UPTODATE, this server starts serving clients. ACKs left to send: %1.</source>
        <translation>收到 UPTODATE 后，开始为客户端服务。待发 ACK：%1。</translation>
    </message>
    <message>
        <source>The leader proposes %1, the next zxid in epoch %3. It logs the proposal and sends it to any followers.</source>
        <translation>epoch %3 的新提议 %1：写入本机磁盘，并发给各 follower。</translation>
    </message>
    <message>
        <source>%1 is the only server in the configuration, so it runs standalone, with no elections and no quorum.</source>
        <translation>%1 是配置中唯一的服务器：它以 standalone 方式运行，没有选举，也不需要过半。</translation>
    </message>
    <message>
        <source>%1 is on disk. A standalone server needs no other ACKs, so it commits the transaction.</source>
        <translation>%1 已落盘。只有一台服务器，不需要问别人：直接提交。</translation>
    </message>
    <message>
        <source>The ping must wait until an earlier write or sync in the same session finishes. Until then, the client gets no reply.</source>
        <translation>ping 等待：这个会话之前的写或 sync 还没有完成。在此之前客户端得不到应答。</translation>
    </message>
    <message>
        <source>The request must wait for the disk. A standalone server handles requests one at a time, even reads and pings.</source>
        <translation>等待磁盘：只有一台服务器时，所有请求依次处理，读请求和 ping 也一样。</translation>
    </message>
    <message>
        <source>Session %1 is closed or closing, so the leader drops the request without replying.</source>
        <translation>会话 %1 已经关闭或即将关闭：leader 丢弃其客户端的请求，不作应答。</translation>
    </message>
    <message>
        <source>Too many requests are in progress (%1; the limit is %2). This server stops reading from the client until it has sent a reply.</source>
        <translation>正在处理的请求：%1，上限 %2。在应答这个客户端之前，服务器不再读取它发来的内容。</translation>
    </message>
    <message>
        <source>The checkWatches call succeeds, so session %1 can remove one watcher. This server keeps the watch, so an event may still arrive with no watcher to receive it.</source>
        <translation>checkWatches 之后，会话 %1 可以移除一个 Watcher。服务器保留自己的监听，所以之后仍可能来一个无人接收的事件。</translation>
    </message>
    <message>
        <source>The client&apos;s znode has the lowest sequence number, %3, but belongs to the old session %2, not to %1. When the old session expires, the lock will be silently lost.</source>
        <translation>%3 号最小，但它由旧会话 %2 创建，而不是 %1。%2 一过期，锁就在不知不觉中丢失。</translation>
    </message>
    <message>
        <source>The client considers session %1 LOST and no longer has its place in line (sequence number %2). Other clients may have had their turn in the meantime.</source>
        <translation>对这个客户端来说，会话 %1 已结束（LOST），编号 %2 失去了位置。此后可能已轮到过别人。</translation>
    </message>
    <message>
        <source>The client has been disconnected for %2 (the session timeout is %3), so Curator reports LOST based on its own clock. Session %1 may still be alive on the servers.</source>
        <translation>已断开 %2，会话超时是 %3：Curator 按自己的时钟报告 LOST。服务器可能仍保留着会话 %1。</translation>
    </message>
    <message>
        <source>There is no connection to %1, and none can be opened now, so the vote stays queued.</source>
        <translation>与 %1 没有连接，现在也建立不了：选票留在队列里。</translation>
    </message>
    <message>
        <source>The reverse direction is cut, so data on this TCP connection has gone unacknowledged for %2. The packet waits until the link is healed or the connection closes.</source>
        <translation>另一个方向已被切断，这条连接（TCP）发出的数据已有 %2 得不到确认。数据包等到链路恢复或连接结束。</translation>
    </message>
    <message>
        <source>TCP waits twice as long after each failed attempt. The next attempt is in %2.</source>
        <translation>每次重传失败后，连接（TCP）都等待加倍的时间。下一次在 %2 之后。</translation>
    </message>
    <message>
        <source>A quorum says that this server, %1, is the leader in round %4. That matches its own round, so it considers itself elected.</source>
        <translation>过半服务器说 %1 是 leader。那就是这台服务器自己，它的轮次也是 %4：它当作自己已经当选。</translation>
    </message>
    <message>
        <source>This connection has been idle for %2 (the session timeout is %1), so it is closed. Only the leader can end the session.</source>
        <translation>这条连接上已有 %2 没有任何收发，而会话超时是 %1：连接被关闭。会话由 leader 决定。</translation>
    </message>
    <message>
        <source>Session %1 is LOST, so the client library automatically requests a new one.</source>
        <translation>会话 %1 已结束（LOST）。客户端库自己请求新的会话。</translation>
    </message>
    <message>
        <source>The client considers session %1 LOST and can no longer rely on what it knew before.</source>
        <translation>对这个客户端来说，会话 %1 已经结束（LOST），它知道的一切都不再可靠。</translation>
    </message>
    <message>
        <source>After %1, the client reads only this znode, not the whole list. The recursive watch stays set.</source>
        <translation>收到 %1 后，客户端只读取这个 znode，不读整个列表。递归监听保留。</translation>
    </message>
    <message>
        <source>After %1, the client removes this znode from its cache without reading anything. The recursive watch stays set.</source>
        <translation>收到 %1 后，客户端从自己的缓存中去掉这个 znode，什么也不用读。递归监听保留。</translation>
    </message>
    <message>
        <source>The client was disconnected while waiting, so its enter() or leave() call fails with CONNECTIONLOSS. The client cannot tell how far the others got.</source>
        <translation>客户端在等待时断开了连接，于是 enter 或 leave 以 CONNECTIONLOSS 结束。其他客户端进行到哪一步，它不知道。</translation>
    </message>
    <message>
        <source>kazoo&apos;s put() does not retry. It fails with %2, and the client cannot tell whether the element was added.</source>
        <translation>kazoo 的 put 不会重试：它以 %2 结束，元素是否已加入没有人知道。</translation>
    </message>
    <message>
        <source>The client reconnects every 10 to 30 minutes. It disconnects from %1 and starts over with the servers in its own zone. The next reconnect is in %2.</source>
        <translation>在一台服务器上停留的 10 到 30 分钟已过：客户端忘掉 %1，重新从自己的区域开始，为期 %2。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4475: %2 was sent for a child watch, but a recursive watcher is called too. Events ahead in the queue: %3.</source>
        <translation>ZOOKEEPER-4475：%2 是子节点监听带来的，却也会调用递归 Watcher。队列中排在前面的：%3。</translation>
    </message>
    <message>
        <source>The timeout has expired, but this thread is busy writing to disk and will not notice until it has sent its ACK. Transactions being written: %1.</source>
        <translation>时间已到，但这个线程还在写盘（事务：%1）。发出 ACK 之后它才会察觉。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1549: TRUNC rolled the log back to %2, but snapshot %1 is kept and brings the removed transactions back.</source>
        <translation>ZOOKEEPER-1549：快照 %1 留了下来，里面有 TRUNC 到 %2 时从日志截掉的内容，并把它带了回来。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2846: the log still ends at %1. The data from the leader, up to %2, is only in the snapshot.</source>
        <translation>ZOOKEEPER-2846：日志仍然止于 %1。leader 发来的、直到 %2 的内容只在快照里。</translation>
    </message>
    <message>
        <source>This server leaves its role before it starts serving clients, so nothing is reloaded. Its log ends at %1, but it will vote with zxid %2 (bug vote-forgets-log).</source>
        <translation>服务器还没有开始服务，所以角色结束时什么也不重读。日志止于 %1，选票却会写 %2（缺陷 vote-forgets-log）。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4712: this server starts looking for a leader while a thread from its previous role is still writing to the log. Unwritten transactions: %1.</source>
        <translation>ZOOKEEPER-4712：它立刻去寻找 leader，而上一个角色的线程还在写日志，事务数：%1。</translation>
    </message>
    <message>
        <source>%1 voted for this leader but is LOOKING again. No quorum formed within %2, which exceeds leader.maxTimeToWaitForEpoch (%3), so the leader gives up.</source>
        <translation>%1 投过本 leader 的票，现在又在寻找 leader。%2 内没有等到过半，超过了 leader.maxTimeToWaitForEpoch 允许的 %3：leader 放弃。</translation>
    </message>
    <message>
        <source>Sequence number %1 is the largest Java int. The next znode gets the same number, or a negative one if this create is still outstanding.</source>
        <translation>%1 是 Java int 的最大值。下一个顺序节点会再次得到它；若这次创建尚未提交，则得到负数。</translation>
    </message>
    <message>
        <source>Version %1 is the largest Java int, so the next version wraps around to %2.</source>
        <translation>%1 是 Java 的 int 能表示的最大版本。下一个是 %2。</translation>
    </message>
    <message>
        <source>The log disk is full, so the logging thread exits. Nothing more is logged or acknowledged. Log entries not written: %1.</source>
        <translation>日志没有空间了；没有写下的记录：%1 条。写日志的线程结束：不再写日志，也不再确认。</translation>
    </message>
    <message>
        <source>The log could not be written, so this server gives up its role and looks for a leader. Its tree is at %1.</source>
        <translation>日志写不下去，树到 %1 为止。服务器放弃自己的角色，寻找 leader。</translation>
    </message>
    <message>
        <source>The log disk is full, so this server gives up and goes back to LOOKING. Log entries not written: %1.</source>
        <translation>日志没有空间了；没有写下的记录：%1 条。learner 放弃，重新寻找 leader。</translation>
    </message>
    <message>
        <source>The disk is full, so epoch %1 cannot be written. A promise that is not on disk does not count.</source>
        <translation>没有空间写 epoch %1 的文件：不在磁盘上的承诺不算数。</translation>
    </message>
    <message>
        <source>The disk is full, so snapshot %1 cannot be written. ZooKeeper cannot continue.</source>
        <translation>没有空间写快照 %1：ZooKeeper 无法继续。</translation>
    </message>
    <message>
        <source>There are no data files, and db.autocreate is off, so %1&apos;s votes do not count until %1 has synchronized with a leader.</source>
        <translation>没有文件，而且 db.autocreate 已关闭：在 leader 同步 %1 之前，它的选票不算数。</translation>
    </message>
    <message>
        <source>%1 is not listed in its own zoo.cfg.</source>
        <translation>%1 不在自己的 zoo.cfg 的列表里。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4882: the tree is at %1, but the log ends at %2, and no server will send the missing transactions.</source>
        <translation>ZOOKEEPER-4882：树已到 %1，日志只到 %2，没有人会再发送缺少的部分。</translation>
    </message>
    <message>
        <source>The tree was at %1, but the log ends at %2, so the tree is reloaded from disk.</source>
        <translation>树已到 %1，日志只到 %2：重新从磁盘读入树。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-4925: the transactions in the DIFF, up to %2, are not added to the committedLog. Transactions missing: %1.</source>
        <translation>ZOOKEEPER-4925：随 DIFF 到来的事务，到 %2 为止，没有留在 committedLog 里。事务数：%1。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-2332: log file %1 is empty because there was no disk space for its header. The database cannot be loaded.</source>
        <translation>ZOOKEEPER-2332：日志文件 %1 是空的，因为文件头没有空间：数据库无法读取。</translation>
    </message>
    <message>
        <source>Log file %1 is deleted. It was empty because there was no disk space for its header.</source>
        <translation>日志文件 %1 是空的，因为文件头没有空间：已删除。</translation>
    </message>
    <message>
        <source>An ensemble with observers needs at least two voters, but zoo.cfg lists only %1.</source>
        <translation>有 observer 就至少需要两个投票者，zoo.cfg 里只有 %1 个。</translation>
    </message>
    <message>
        <source>%1 runs standalone and does not listen for other servers.</source>
        <translation>%1 单机运行，不听其他服务器。</translation>
    </message>
    <message>
        <source>The client&apos;s znode has the lowest sequence number, %1, but belongs to session %2, not to the current session, %3. The client deletes the znode and creates a new one.</source>
        <translation>编号 %1 最小，但它的 znode 属于会话 %2，而现在是 %3：删除它，另建一个。</translation>
    </message>
    <message>
        <source>%1 did not reply. The next attempt may go to any server, including %1. Attempts so far: %2.</source>
        <translation>%1 这次没有应答：下一个可能是任何一台，也包括它。到目前为止的尝试次数：%2。</translation>
    </message>
    <message>
        <source>No reply arrived during the entire interval (%1). The next request will be sent in %2.</source>
        <translation>整个间隔 %1 内没有应答。%2 之后发下一个请求。</translation>
    </message>
    <message>
        <source>The %1 request has an invalid path, so the client library does not send it.</source>
        <translation>%1 的路径无效，客户端库不发送这个请求。</translation>
    </message>
    <message>
        <source>The connection dropped while the client was listing the children. Any event wakes up enter(), so the client enters the barrier even though the &apos;ready&apos; znode does not exist. Participants so far: %2.</source>
        <translation>读取子节点时连接断开。它的 Watcher 得知了这件事，而 enter 只等待一次，任何事件都算：没有 ready 它也进入。目前到场：%2。</translation>
    </message>
    <message>
        <source>The timeout has expired, but %1 is busy writing a file to disk and will not notice until the write finishes.</source>
        <translation>时间已到，但 %1 还在把一个文件写入磁盘，写完才会注意到。</translation>
    </message>
    <message>
        <source>%1 is next on the client&apos;s list. kazoo tries the whole list without pausing.</source>
        <translation>%1 是客户端列表中的下一台；kazoo 不停顿地试完整个列表。</translation>
    </message>
    <message>
        <source>That was the last server on the client&apos;s list. kazoo sleeps for %2 (about twice as long each time) and then starts over with %1.</source>
        <translation>客户端的列表到头了。kazoo 休眠 %2，每次大约加倍，然后从 %1 重新开始。</translation>
    </message>
    <message>
        <source>%1 is not a voter, so its vote is not counted. This server replies with its own vote for %2.</source>
        <translation>%1 没有投票权，不计票。本服务器以自己现有的选票应答：投给 %2。</translation>
    </message>
    <message>
        <source>The server has not replied in %2 (the limit is %3), so kazoo gives up on it.</source>
        <translation>%2 没有应答，上限为 %3：kazoo 放弃这台服务器。</translation>
    </message>
    <message>
        <source>The last ping got no reply. kazoo drops the connection after %2 of silence.</source>
        <translation>上一个心跳没有应答：沉默 %2 后，kazoo 断开连接。</translation>
    </message>
    <message>
        <source>%1 is not an outstanding proposal, so the ACK is ignored.</source>
        <translation>%1 不在待提交之列：忽略这个确认。</translation>
    </message>
    <message>
        <source>%1 is not a voter, so its ACK for %2 does not count.</source>
        <translation>%1 没有投票权：它对 %2 的确认不计数。</translation>
    </message>
    <message>
        <source>The sync request must wait until proposal %1 is committed.</source>
        <translation>sync 排在待提交提议 %1 之后等待。</translation>
    </message>
    <message>
        <source>The server replied with %1, but the client has no watcher of that type, so the result is NOWATCHER.</source>
        <translation>服务器的应答是 %1，但客户端的表里没有这类 Watcher：NOWATCHER。</translation>
    </message>
    <message>
        <source>The client never got in line or has already left, so there is nothing to release. In this case, Curator throws IllegalMonitorStateException, and kazoo returns False.</source>
        <translation>它没有参与这里，或者早已结束：没有什么可以释放，什么也不会发生。Curator 在这里抛出 IllegalMonitorStateException，kazoo 返回 False。</translation>
    </message>
    <message>
        <source>No child has this request&apos;s UUID, so the create has not been applied on this server. The client sends it again.</source>
        <translation>没有子节点带有这次 create 的 uuid：这里尚未应用它，于是再发一次。</translation>
    </message>
    <message>
        <source>A %2 notification is only a hint, so the client (sequence number %1) lists the children again to find its place in line.</source>
        <translation>%2 通知只是提示，所以客户端（编号 %1）重新读取子节点列表，确认自己的位置。</translation>
    </message>
    <message>
        <source>No writer is ahead of this client (sequence number %2), so it holds the read lock, which it can share with other readers.</source>
        <translation>编号 %2 前面没有写者：它可以读，和所有前面没有写者的读者一起。</translation>
    </message>
    <message>
        <source>The client (sequence number %1) watches a writer ahead of it (sequence number %2). Readers do not wait for each other, so several may wake up at once.</source>
        <translation>编号 %1 前面有一个写者。它监听那一个，编号 %2；读者之间互不等待，一起醒来也无妨。</translation>
    </message>
    <message>
        <source>Each member has an ephemeral znode that stays in the group as long as the session that created it is alive. This client&apos;s session is %1.</source>
        <translation>组里有以它命名的临时节点，只要创建它的会话还在，它就在。这个客户端的会话是 %1。</translation>
    </message>
    <message>
        <source>The instance is registered as an ephemeral znode that holds its address. The znode is deleted when session %1 ends.</source>
        <translation>实例已登记在注册表里，是一个带地址的临时节点。它随会话 %1 一起消失。</translation>
    </message>
    <message>
        <source>The element is added to the queue with sequence number %1. Its znode is persistent, so it outlives the client.</source>
        <translation>元素已入队，编号 %1；它的 znode 是持久的，比客户端活得久。</translation>
    </message>
    <message>
        <source>The client cannot tell whether the element was added, even from the znode names. It adds the element again, which may create a duplicate.</source>
        <translation>元素是否已加入不得而知，名字里也看不出来：于是再放一次，它可能出现两次。</translation>
    </message>
    <message>
        <source>The client deleted the element with sequence number %1, so nobody else can have taken it. Elements taken by this client: %2.</source>
        <translation>编号 %1 的 delete 已执行：别人不可能取走这个元素。这是它取到的第 %2 个元素。</translation>
    </message>
    <message>
        <source>The eviction task ran %1 late, as if the process had been frozen. Every lease is extended by that much.</source>
        <translation>剔除任务晚了 %1：好像进程停顿过。每个租约都延长这么久。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-5094: the log ends at %2, and the transactions received after TRUNC, up to %1, are only in memory. The tree is kept, so this server will vote with zxid %1.</source>
        <translation>ZOOKEEPER-5094：TRUNC 之后到来的、直到 %1 的内容只在内存里；日志止于 %2。树保留不动，选票会写 %1。</translation>
    </message>
    <message>
        <source>%1 loses everything after %3, but its ACKs for those proposals still count (bug ack-outlives-trunc). Stale ACKs: %2.</source>
        <translation>%1 丢掉 %3 之后的全部内容，它对 %2 个未决提议的 ACK 却继续计数（缺陷 ack-outlives-trunc）。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-1277: the zxid after %1 is %2. The counter has overflowed into a new epoch, for which no leader was elected.</source>
        <translation>ZOOKEEPER-1277：%1 之后是 %2：计数器溢出到了 epoch 里，而这个 epoch 并没有选出过任何人。</translation>
    </message>
    <message>
        <source>ZOOKEEPER-3104: NEWLEADER is queued after the commits up to %1, but the snapshot that must precede them has not been read yet.</source>
        <translation>ZOOKEEPER-3104：NEWLEADER 已排在直到 %1 的已提交事务之后，而必须走在这一切前面的快照还没有读取。</translation>
    </message>
    <message>
        <source>%1 arrived after TRUNC and is not added to the committedLog (bug trunc-leaves-gap).</source>
        <translation>%1 在 TRUNC 之后到来，没有留在 committedLog 里（缺陷 trunc-leaves-gap）。</translation>
    </message>
    <message>
        <source>This program ignores connection state changes. It assumes that the lock is held until explicitly released, so it writes with fencing token %1.</source>
        <translation>这个程序不监听连接状态。在它释放锁之前，锁对象一直说它持有锁：它带着防护令牌 %1 写入。</translation>
    </message>
    <message>
        <source>The request is %1 bytes, but jute.maxbuffer allows only %2, so the connection is closed.</source>
        <translation>请求有 %1 字节，超过 jute.maxbuffer 的 %2：关闭连接。</translation>
    </message>
    <message>
        <source>The client sent the wrong password for session %1. It is told that the session has expired, although the session stays alive.</source>
        <translation>这不是会话 %1 的密码：该客户端被告知会话已过期，而会话本身仍然有效。</translation>
    </message>
    <message>
        <source>Session %1 is not allowed to read this znode, so it is not notified. A one-shot watch is removed anyway.</source>
        <translation>会话 %1 无权读取这个 znode：不通知它，一次性监听照样用掉。</translation>
    </message>
    <message>
        <source>This znode has no children and has not been modified for %1, so the leader submits a request to delete it.</source>
        <translation>这个 znode 没有子节点，且已有 %1 未被写入：leader 请求自己删除它。</translation>
    </message>
    <message>
        <source>There is still no quorum, so this server starts serving reads to clients that allow read-only mode. Its tree is at %1.</source>
        <translation>仍然没有过半：本服务器开始用它在 %1 时的树，回答允许只读的客户端的读请求。</translation>
    </message>
    <message>
        <source>This server is in read-only mode, so it rejects the %1 request with NOTREADONLY.</source>
        <translation>本服务器处于只读模式，所以用 NOTREADONLY 拒绝 %1 请求。</translation>
    </message>
    <message>
        <source>The current configuration has a quorum, but the other configuration needs one too (%1 so far, %2 needed).</source>
        <translation>当前配置已过半。另一个配置也要过半：目前 %1，需要 %2。</translation>
    </message>
    <message>
        <source>Proposal %1 changes the number of voters from %3 to %2. Until it is committed, both configurations need a quorum.</source>
        <translation>%1 提议把投票者从 %3 个改为 %2 个。在它提交之前，两个配置都要各自过半。</translation>
    </message>
    <message>
        <source>Configuration version %1 gives this server a different leader or role, so the server closes its connection.</source>
        <translation>版本为 %1 的集群配置让本服务器换了 leader 或角色：它关闭连接。</translation>
    </message>
    <message>
        <source>This vote carries a newer configuration (version %1), so this server adopts that configuration and restarts the election.</source>
        <translation>这张选票带有更新的集群配置（版本 %1）：选举按它重新开始。</translation>
    </message>
    <message>
        <source>This leader is not a voter in the new configuration, so it names %1 as its successor and stops committing proposals.</source>
        <translation>本 leader 不是新配置中的投票者。它指定 %1 为下一任，之后不再提交。</translation>
    </message>
    <message>
        <source>This server has handed over leadership, so the ACK for %1 is not counted.</source>
        <translation>本 leader 已交出领导权：对 %1 的 ACK 不再计数。</translation>
    </message>
    <message>
        <source>The reconfiguration named %1 as the leader, so no election is needed.</source>
        <translation>reconfig 已指定 %1 为 leader：无需选举。</translation>
    </message>
    <message>
        <source>%1 has a newer active configuration than this leader, so its connection is closed.</source>
        <translation>%1 上生效的集群配置比本 leader 的更新：关闭它的连接。</translation>
    </message>
    <message>
        <source>The client has read /zookeeper/config and updated its connection string. Servers listed: %1.</source>
        <translation>客户端读到了 /zookeeper/config。此后它的列表中有 %1 台服务器。</translation>
    </message>
    <message>
        <source>COMMIT %1 matches the oldest pending proposal, so the transaction can be applied to the tree.</source>
        <translation>COMMIT %1 正是下一个：可以应用到 znode 树。</translation>
    </message>
    <message>
        <source>The leader checks one request at a time. Requests ahead in the queue: %1.</source>
        <translation>leader 一次只检查一个请求。排在它前面的请求：%1 个。</translation>
    </message>
    <message>
        <source>%1 is committed but not yet applied on this server. Transactions ahead in the queue: %2.</source>
        <translation>%1 已提交，但在这里尚未应用。队列中排在它前面的：%2 个。</translation>
    </message>
    <message>
        <source>A write is being applied, so reads and pings from all sessions must wait.</source>
        <translation>正在应用一次写入：所有会话的读取和 ping 都要等待。</translation>
    </message>
    <message>
        <source>The client is not allowed to read this znode, but the exists call does not check ACLs (ZOOKEEPER-2590, fixed in 3.8.4).</source>
        <translation>客户端无权读取这个 znode，但 exists 不检查 ACL（ZOOKEEPER-2590，3.8.4 修复）。</translation>
    </message>
    <message>
        <source>%1 needs ACKs from both configurations. Current: %3 so far, %4 needed. Other: %5 so far, %6 needed.</source>
        <translation>%1 的 ACK。当前配置：已有 %3 个，需要 %4 个。另一配置：已有 %5 个，需要 %6 个。</translation>
    </message>
    <message>
        <source>Both configurations have a quorum of ACKs for %1. Current: %3 received, %4 needed. Other: %5 received, %6 needed.</source>
        <translation>%1 在两个配置中的 ACK 都已够。当前配置：已有 %3 个，需要 %4 个。另一配置：已有 %5 个，需要 %6 个。</translation>
    </message>
    <message>
        <source>The leader rejects the change because the new configuration would have no quorum. Connected, up-to-date voters: %1 so far, %2 needed.</source>
        <translation>新配置中已连接且已同步的投票者：%1 个，需要 %2 个。leader 拒绝这个配置。</translation>
    </message>
    <message>
        <source>Session %1&apos;s connection keeps these credentials until it closes. The password is not checked at this point; ACLs decide what the client may do.</source>
        <translation>会话 %1 的连接在关闭之前一直带着这个登录身份。此刻不校验密码：能做什么由 ACL 决定。</translation>
    </message>
    <message>
        <source>Configuration version %1 is now active on this server. Voters: %2. Quorum size: %3.</source>
        <translation>版本为 %1 的集群配置在此生效：%2 个投票者，%3 个即为过半。</translation>
    </message>
</context>
<context>
    <name>Seal</name>
    <message>
        <source>A quorum is more than half of the voters.</source>
        <translation>超过半数的投票者同意，才算过半。</translation>
    </message>
    <message>
        <source>Half of the voters are enough.</source>
        <translation>半数投票者就算过半。</translation>
    </message>
    <message>
        <source>The larger id wins, regardless of history.</source>
        <translation>id 较大者获胜，不管它的历史如何。</translation>
    </message>
    <message>
        <source>Votes from an older round are ignored.</source>
        <translation>较旧轮次（逻辑时钟较小）的选票会被忽略。</translation>
    </message>
    <message>
        <source>Every vote counts, regardless of its round.</source>
        <translation>不论轮次，选票都计入。</translation>
    </message>
    <message>
        <source>A proposal is on disk before it is acknowledged.</source>
        <translation>提议先落盘，再确认。</translation>
    </message>
    <message>
        <source>A proposal is acknowledged immediately and written later.</source>
        <translation>提议立即确认，之后才写盘。</translation>
    </message>
    <message>
        <source>A new epoch is higher than any epoch that its quorum has promised, and each promise is written to disk.</source>
        <translation>新 epoch 大于其过半服务器承诺过的任何 epoch，且承诺已经落盘。</translation>
    </message>
    <message>
        <source>A new leader synchronizes its followers before they serve clients.</source>
        <translation>新 leader 先让 follower 同步，follower 才提供服务。</translation>
    </message>
    <message>
        <source>The follower keeps entries that the leader does not have.</source>
        <translation>follower 保留 leader 没有的事务。</translation>
    </message>
    <message>
        <source>The leader commits in zxid order.</source>
        <translation>leader 按 zxid 的顺序提交。</translation>
    </message>
    <message>
        <source>A connection delivers packets in the order they were sent.</source>
        <translation>一条连接按发送的顺序送达数据包。</translation>
    </message>
    <message>
        <source>A packet can overtake another on the same connection.</source>
        <translation>同一条连接上，后发的数据包可能先到。</translation>
    </message>
    <message>
        <source>Proposals also go to servers that are still synchronizing.</source>
        <translation>提议也发给所有正在同步的服务器。</translation>
    </message>
    <message>
        <source>Proposals go only to servers that have finished synchronizing.</source>
        <translation>提议只发给已经同步完的服务器。</translation>
    </message>
    <message>
        <source>The leader sends UPTODATE only after a quorum has acknowledged NEWLEADER.</source>
        <translation>等过半服务器确认 NEWLEADER 之后，才发 UPTODATE。</translation>
    </message>
    <message>
        <source>A leader without a quorum steps down.</source>
        <translation>失去过半支持的 leader 会退位。</translation>
    </message>
    <message>
        <source>A leader stays in charge even with no followers.</source>
        <translation>没有人跟随的 leader 继续领导。</translation>
    </message>
    <message>
        <source>Only the leader can end a session, and it does so with a transaction.</source>
        <translation>只有 leader 能结束会话，而且要通过事务。</translation>
    </message>
    <message>
        <source>A follower ends its clients&apos; sessions on its own.</source>
        <translation>follower 自行结束自己客户端的会话。</translation>
    </message>
    <message>
        <source>A follower applies a transaction only when COMMIT arrives.</source>
        <translation>follower 收到 COMMIT 才应用事务，不会提前。</translation>
    </message>
    <message>
        <source>A follower applies a transaction as soon as it has logged it.</source>
        <translation>follower 一写完日志就应用事务。</translation>
    </message>
    <message>
        <source>Epochs are kept only in memory. After a restart, they are taken from the last zxid.</source>
        <translation>epoch 只保存在内存里；重启后按最后一个 zxid 推算。</translation>
    </message>
    <message>
        <source>The leader sends nothing, so a follower serves whatever history it has.</source>
        <translation>leader 什么也不发：follower 带着自己现有的历史就提供服务。</translation>
    </message>
    <message>
        <source>The leader starts serving clients as soon as a quorum has acknowledged its epoch.</source>
        <translation>过半服务器一确认新 epoch，leader 就开始服务。</translation>
    </message>
    <message>
        <source>Votes are compared by epoch, then by zxid, then by id.</source>
        <translation>比较选票时，先比 epoch，再比 zxid，最后比服务器 id（myid）。</translation>
    </message>
    <message>
        <source>A follower truncates any log entries that its leader does not have.</source>
        <translation>leader 没有的事务，会从 follower 的日志中截掉。</translation>
    </message>
    <message>
        <source>The leader commits a proposal as soon as it has a quorum, even before older ones.</source>
        <translation>提议一得到过半确认，leader 就提交，哪怕更早的提议还没提交。</translation>
    </message>
    <message>
        <source>A server refuses a client that has seen newer data.</source>
        <translation>客户端见过的 zxid 比服务器的大，就会被拒绝。</translation>
    </message>
    <message>
        <source>A server accepts every client, even one that has seen newer data.</source>
        <translation>服务器接受任何客户端，哪怕客户端见过更大的 zxid。</translation>
    </message>
</context>
<context>
    <name>Shell</name>
    <message>
        <source>Create a lesson from this run…</source>
        <translation>把这次运行做成课程…</translation>
    </message>
    <message>
        <source>Adds captions and questions to this run, and saves it as a lesson</source>
        <translation>给这次运行加上讲解和问题，并保存为一节课</translation>
    </message>
    <message>
        <source>F8, F9, Shift+F9</source>
        <translation>F8、F9、Shift+F9</translation>
    </message>
    <message>
        <source>While creating a lesson: add a caption, a question, or an answer</source>
        <translation>制作课程时：添加讲解、问题或答案</translation>
    </message>
    <message>
        <source>Create a worksheet…</source>
        <translation>生成练习题…</translation>
    </message>
    <message>
        <source>Turns this run into a worksheet for students, with an answer key</source>
        <translation>把这次运行写成供学生填写的练习，并附答案</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Returns to exactly where you left off. This branch is kept.</source>
        <translation>回到你离开时的位置。这个分支会保留。</translation>
    </message>
    <message>
        <source>Back to your last branch</source>
        <translation>回到上次的分支</translation>
    </message>
    <message>
        <source>Go to branch</source>
        <translation>转到分支</translation>
    </message>
    <message>
        <source>Go back to before an action</source>
        <translation>回到某个操作之前</translation>
    </message>
    <message>
        <source>A pinned branch is never deleted automatically</source>
        <translation>固定的分支不会被自动删除</translation>
    </message>
    <message>
        <source>Delete this branch</source>
        <translation>删除这个分支</translation>
    </message>
    <message>
        <source>Shows this branch side by side with the run it branched from</source>
        <translation>把分支和它的来源并排显示</translation>
    </message>
    <message>
        <source>Compare with the next branch</source>
        <translation>与下一个分支对比</translation>
    </message>
    <message>
        <source>Compare with</source>
        <translation>对比的分支</translation>
    </message>
    <message>
        <source>Stepping mode</source>
        <translation>步进方式</translation>
    </message>
    <message>
        <source>Step on a shared clock</source>
        <translation>按同一时钟步进</translation>
    </message>
    <message>
        <source>Each step goes to the next event in either branch</source>
        <translation>每一步走到任一分支中的下一个事件</translation>
    </message>
    <message>
        <source>Step each branch once</source>
        <translation>两边各走一步</translation>
    </message>
    <message>
        <source>Each branch takes its own step and has its own clock</source>
        <translation>每个分支各走一步，各用自己的时钟</translation>
    </message>
    <message>
        <source>Step to matching events</source>
        <translation>步进到同类事件</translation>
    </message>
    <message>
        <source>Each step goes to the same kind of event in both branches, such as a new leader or a commit</source>
        <translation>每一步在两个分支中走到同类事件，例如出现新 leader 或一次提交</translation>
    </message>
    <message>
        <source>While comparing</source>
        <translation>对比时</translation>
    </message>
    <message>
        <source>Next difference</source>
        <translation>下一处差异</translation>
    </message>
    <message>
        <source>Plays both branches until a new difference appears</source>
        <translation>播放两个分支，直到出现新的差异</translation>
    </message>
    <message>
        <source>First difference</source>
        <translation>第一处差异</translation>
    </message>
    <message>
        <source>Goes to the first event that differs between the branches</source>
        <translation>转到两个分支中第一个不同的事件</translation>
    </message>
    <message>
        <source>Switch to the other branch</source>
        <translation>切换到另一个分支</translation>
    </message>
    <message>
        <source>Faults, requests, and panels apply to the outlined branch</source>
        <translation>故障、请求和面板都属于带边框的分支</translation>
    </message>
    <message>
        <source>Stops comparing. The other branch is kept.</source>
        <translation>结束对比。另一个分支会保留。</translation>
    </message>
    <message>
        <source>Only A</source>
        <translation>只看 A</translation>
    </message>
    <message>
        <source>Only B</source>
        <translation>只看 B</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>All differences…</source>
        <translation>全部差异…</translation>
    </message>
    <message>
        <source>Lists all current differences between the two branches</source>
        <translation>列出两个分支当前的所有差异</translation>
    </message>
    <message>
        <source>Repeat this run</source>
        <translation>换个条件重新运行</translation>
    </message>
    <message>
        <source>Hold I</source>
        <translation>按住 I</translation>
    </message>
    <message>
        <source>Show the answer and notes in the presenter bar</source>
        <translation>在演讲者栏中显示答案和备注</translation>
    </message>
    <message>
        <source>Let phones join…</source>
        <translation>允许手机加入…</translation>
    </message>
    <message>
        <source>Students can follow along and vote on their phones. First, you choose which network to use.</source>
        <translation>学生的手机可以显示视图并投票。请先选择网络。</translation>
    </message>
    <message>
        <source>Show QR code</source>
        <translation>显示二维码</translation>
    </message>
    <message>
        <source>Presenter view</source>
        <translation>演讲者视图</translation>
    </message>
    <message>
        <source>Shows notes, the correct answer, votes, and a timer on your own screen</source>
        <translation>在你自己的屏幕上显示备注、正确答案、票数和时钟</translation>
    </message>
    <message>
        <source>Swap screens</source>
        <translation>对调两块屏幕</translation>
    </message>
    <message>
        <source>New document</source>
        <translation>新建文档</translation>
    </message>
    <message>
        <source>Closes the lesson and all branches</source>
        <translation>关闭课程和所有分支</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>打开…</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>最近打开的</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Saves the lesson with all branches, bookmarks, and votes in one .lab file</source>
        <translation>把课程连同所有分支、书签和票数保存为一个 .lab 文件</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Saves the lecture as a web page, images, a video, or text</source>
        <translation>把这堂课保存为网页、图片、视频或文本</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Copy share code</source>
        <translation>复制分享码</translation>
    </message>
    <message>
        <source>Copies a short code that opens this point in the run in any copy of ZabLab</source>
        <translation>复制一小段文本，用它可以在任何 ZabLab 中打开这个时间点</translation>
    </message>
    <message>
        <source>Paste share code</source>
        <translation>粘贴分享码</translation>
    </message>
    <message>
        <source>See how ZooKeeper works, one message at a time.</source>
        <translation>一条消息一条消息地看懂 ZooKeeper。</translation>
    </message>
    <message>
        <source>Free software under the GNU General Public License, version 3 or later.</source>
        <translation>自由软件，依据 GNU 通用公共许可证第 3 版或更高版本发布。</translation>
    </message>
    <message>
        <source>FAQ</source>
        <translation>常见问题</translation>
    </message>
    <message>
        <source>Questions from interviews and forums, each answered with a simulation</source>
        <translation>来自面试和论坛的问题，每个都用一次运行来回答</translation>
    </message>
    <message>
        <source>Search…</source>
        <translation>搜索…</translation>
    </message>
    <message>
        <source>Finds lessons, questions, actions, servers, znodes, and events</source>
        <translation>查找课程、问题、操作、服务器、znode 和事件</translation>
    </message>
    <message>
        <source>How ZooKeeper works</source>
        <translation>ZooKeeper 的工作原理</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>What the colors and symbols mean</source>
        <translation>颜色和符号的含义</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>About ZabLab</source>
        <translation>关于 ZabLab</translation>
    </message>
    <message>
        <source>Home</source>
        <translation>首页</translation>
    </message>
    <message>
        <source>Open sandbox</source>
        <translation>打开沙盒</translation>
    </message>
    <message>
        <source>Five running servers that you can write to, crash, and watch step by step</source>
        <translation>五台正在运行的服务器，可以写入、制造崩溃、单步观察</translation>
    </message>
    <message>
        <source>Find a violation…</source>
        <translation>寻找违反性质的运行…</translation>
    </message>
    <message>
        <source>Searches for a property violation in many random runs, or in every possible run of a small ensemble</source>
        <translation>在大量随机运行中，或在小集群的所有运行中，查找被违反的性质</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Explains the state of the selected item</source>
        <translation>解释所选对象为什么是现在这样</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>控制台</translation>
    </message>
    <message>
        <source>Plots</source>
        <translation>曲线图</translation>
    </message>
    <message>
        <source>Safety properties</source>
        <translation>安全性质</translation>
    </message>
    <message>
        <source>Enter on a znode</source>
        <translation>在 znode 上按回车键</translation>
    </message>
    <message>
        <source>Open its context menu</source>
        <translation>打开它的菜单</translation>
    </message>
    <message>
        <source>Bookmarks</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Add note…</source>
        <translation>添加备注…</translation>
    </message>
    <message>
        <source>Next bookmark</source>
        <translation>下一个书签</translation>
    </message>
    <message>
        <source>Previous bookmark</source>
        <translation>上一个书签</translation>
    </message>
    <message>
        <source>Stop a long-running command</source>
        <translation>停止耗时的命令</translation>
    </message>
    <message>
        <source>Speed and step size</source>
        <translation>速度和步长</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Steps forward. At a question, reveals the answer.</source>
        <translation>前进一步。遇到问题时，显示接下来发生什么。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Goes back one step</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>从头开始</translation>
    </message>
    <message>
        <source>Step forward, even at a question</source>
        <translation>前进一步，遇到问题时也只走一步</translation>
    </message>
    <message>
        <source>Go to the next violation</source>
        <translation>转到下一次违反</translation>
    </message>
    <message>
        <source>Skips ahead in the script to the next property violation</source>
        <translation>在脚本中跳到性质被违反的位置</translation>
    </message>
    <message>
        <source>One event</source>
        <translation>一个事件</translation>
    </message>
    <message>
        <source>One packet</source>
        <translation>一个数据包</translation>
    </message>
    <message>
        <source>One vote change</source>
        <translation>一次改票</translation>
    </message>
    <message>
        <source>One phase</source>
        <translation>一个阶段</translation>
    </message>
    <message>
        <source>One commit</source>
        <translation>一次提交</translation>
    </message>
    <message>
        <source>One lesson caption</source>
        <translation>课程的一条讲解</translation>
    </message>
    <message>
        <source>Step size</source>
        <translation>步长</translation>
    </message>
    <message>
        <source>As fast as possible</source>
        <translation>尽可能快</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>加快</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>减慢</translation>
    </message>
    <message>
        <source>Play at a constant time scale</source>
        <translation>按时间比例播放</translation>
    </message>
    <message>
        <source>Advances by a fixed amount of simulated time per second instead of a fixed number of events</source>
        <translation>每秒播放固定长度的模拟时间，而不是固定数量的事件</translation>
    </message>
    <message>
        <source>Pause at captions</source>
        <translation>在讲解处停顿</translation>
    </message>
    <message>
        <source>Playback pauses at each caption so you can read it</source>
        <translation>播放到课程的每条讲解时稍作停留</translation>
    </message>
    <message>
        <source>Scenarios and bug demos</source>
        <translation>场景和缺陷演示</translation>
    </message>
    <message>
        <source>Open demos at the violation</source>
        <translation>在违反性质处打开演示</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Previous lesson</source>
        <translation>上一课</translation>
    </message>
    <message>
        <source>My progress…</source>
        <translation>我的进度…</translation>
    </message>
    <message>
        <source>Shows which questions you got right and wrong</source>
        <translation>显示哪些问题答对了，哪些答错了</translation>
    </message>
    <message>
        <source>Take the tour</source>
        <translation>入门课</translation>
    </message>
    <message>
        <source>Enter at a question</source>
        <translation>遇到问题时按 Enter</translation>
    </message>
    <message>
        <source>Enter a show of hands: for each option, type the count and press Enter</source>
        <translation>统计举手：为每个选项输入人数并按 Enter</translation>
    </message>
    <message>
        <source>Lesson plans</source>
        <translation>授课计划</translation>
    </message>
    <message>
        <source>Ask a question here</source>
        <translation>就此刻提问</translation>
    </message>
    <message>
        <source>Asks the class to predict what happens next. Press again for another question.</source>
        <translation>让学生预测接下来会发生什么。再按一次换一个问题。</translation>
    </message>
    <message>
        <source>This question</source>
        <translation>这个问题</translation>
    </message>
    <message>
        <source>Why is that the answer?</source>
        <translation>为什么是这个答案？</translation>
    </message>
    <message>
        <source>Try the wrong answer</source>
        <translation>试试错误答案</translation>
    </message>
    <message>
        <source>Opens a branch in which that answer is correct</source>
        <translation>打开一个分支，在其中这个答案是对的</translation>
    </message>
    <message>
        <source>Vote again</source>
        <translation>重新投票</translation>
    </message>
    <message>
        <source>Returns to the question, clears the votes, and hides the answer</source>
        <translation>回到问题，清除票数并隐藏答案</translation>
    </message>
    <message>
        <source>Study alone</source>
        <translation>自学</translation>
    </message>
    <message>
        <source>Each question waits for your answer and offers hints. Questions you miss come back later.</source>
        <translation>问题会等你作答并给出提示。答错的问题稍后会再次出现。</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Start a recipe…</source>
        <translation>启动典型应用…</translation>
    </message>
    <message>
        <source>Has clients run a recipe, such as a lock, election, barrier, or queue</source>
        <translation>让客户端参加一个典型应用：锁、选举、屏障、队列等</translation>
    </message>
    <message>
        <source>Go to the related waiting client</source>
        <translation>在典型应用中显示所选对象</translation>
    </message>
    <message>
        <source>Goes to the waiting client associated with the selected packet, ACK, session, or znode</source>
        <translation>从数据包、ACK、会话或 znode 转到它所属的等待中的客户端</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Crash a server</source>
        <translation>让服务器崩溃</translation>
    </message>
    <message>
        <source>Unsynced writes are lost</source>
        <translation>尚未 fsync 的写入会丢失</translation>
    </message>
    <message>
        <source>Crash a server, keep unsynced writes</source>
        <translation>让服务器崩溃，保留未 fsync 的写入</translation>
    </message>
    <message>
        <source>Restart a server</source>
        <translation>重启服务器</translation>
    </message>
    <message>
        <source>Restarts the server from the data on its disk</source>
        <translation>用它磁盘上的数据重新启动</translation>
    </message>
    <message>
        <source>Freeze or thaw a server</source>
        <translation>冻结或解冻服务器</translation>
    </message>
    <message>
        <source>Suspends the server, as a long GC pause would</source>
        <translation>让它暂停，就像一次很长的垃圾回收</translation>
    </message>
    <message>
        <source>Force a timeout</source>
        <translation>强制超时</translation>
    </message>
    <message>
        <source>The server gives up on its leader and looks for a new one</source>
        <translation>服务器放弃当前 leader，重新寻找</translation>
    </message>
    <message>
        <source>Cut or heal a link</source>
        <translation>切断或恢复链路</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Drag a line between the servers to split them</source>
        <translation>然后在服务器之间拖出一条线</translation>
    </message>
    <message>
        <source>Partition by choosing sides…</source>
        <translation>按边分区…</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>恢复所有链路</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Drop the selected packet</source>
        <translation>丢弃所选数据包</translation>
    </message>
    <message>
        <source>Delay packet by 100 ms</source>
        <translation>让数据包延迟 100 ms</translation>
    </message>
    <message>
        <source>Duplicate packet</source>
        <translation>复制数据包</translation>
    </message>
    <message>
        <source>Deliver packet first</source>
        <translation>让数据包最先送达</translation>
    </message>
    <message>
        <source>Let real clients connect</source>
        <translation>允许真实客户端连接</translation>
    </message>
    <message>
        <source>Each server listens on a local port for zkCli, kazoo, Curator, or the C client</source>
        <translation>每台服务器监听本机的一个端口，供 zkCli、kazoo、Curator 或 C 客户端连接</translation>
    </message>
    <message>
        <source>Choose a request</source>
        <translation>选择请求</translation>
    </message>
    <message>
        <source>New ensemble</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>New ensemble…</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Sets up the servers and clients for a new sandbox</source>
        <translation>选择新沙盒的服务器和客户端</translation>
    </message>
    <message>
        <source>Set up…</source>
        <translation>设置…</translation>
    </message>
    <message>
        <source>Real clients</source>
        <translation>真实客户端</translation>
    </message>
    <message>
        <source>New run with rules disabled…</source>
        <translation>关闭部分规则并新建运行…</translation>
    </message>
    <message>
        <source>Write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>A client writes a new value</source>
        <translation>客户端写入一个新值</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>A client reads from the server it is connected to</source>
        <translation>客户端从它连接的服务器读取</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>A client sets a watch. Click Write to trigger it.</source>
        <translation>客户端设置一个监听。单击“写入”即可触发它。</translation>
    </message>
    <message>
        <source>Add client</source>
        <translation>添加客户端</translation>
    </message>
    <message>
        <source>Connects another client</source>
        <translation>再连接一个客户端</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>加锁</translation>
    </message>
    <message>
        <source>Another client requests the lock</source>
        <translation>再让一个客户端申请锁</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>The holder releases the lock</source>
        <translation>持有者释放锁</translation>
    </message>
    <message>
        <source>Auto-play requests</source>
        <translation>自动播放每个请求</translation>
    </message>
    <message>
        <source>When this is off, a paused run stays paused so that you can follow the request step by step</source>
        <translation>关闭后，暂停的运行保持暂停，方便单步跟踪请求</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>Sim&amp;ulate</source>
        <translation>模拟(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>课程(&amp;L)</translation>
    </message>
    <message>
        <source>Tool&amp;s</source>
        <translation>工具(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>Bottom drawer</source>
        <translation>详情面板</translation>
    </message>
    <message>
        <source>Show pings</source>
        <translation>显示 ping</translation>
    </message>
    <message>
        <source>Reset server positions</source>
        <translation>把服务器放回原位</translation>
    </message>
    <message>
        <source>Move from item to item. Press Enter to open an item&apos;s menu.</source>
        <translation>逐个选择对象。Enter 打开它的菜单。</translation>
    </message>
    <message>
        <source>Full screen, with large text for the back row</source>
        <translation>全屏大字显示，最后一排也能看清</translation>
    </message>
    <message>
        <source>Blank the screen</source>
        <translation>遮住屏幕</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Opens or closes the drawer with the timeline, events, and console</source>
        <translation>打开或关闭包含时间线、事件和控制台的面板</translation>
    </message>
    <message>
        <source>↑, ↓, 0, [, ] in the timeline</source>
        <translation>时间线中的 ↑、↓、0、[、]</translation>
    </message>
    <message>
        <source>Select a packet, show the whole run, or measure a range. Ctrl+arrow keys zoom and pan.</source>
        <translation>选择数据包、显示整个运行或测量。Ctrl 加方向键可以缩放和平移。</translation>
    </message>
    <message>
        <source>Next bar or panel</source>
        <translation>下一个工具栏或面板</translation>
    </message>
    <message>
        <source>Previous bar or panel</source>
        <translation>上一个工具栏或面板</translation>
    </message>
    <message>
        <source>Accept a banner&apos;s suggested action</source>
        <translation>接受提示中的建议</translation>
    </message>
    <message>
        <source>Tab, Shift+Tab</source>
        <translation>Tab、Shift+Tab</translation>
    </message>
    <message>
        <source>Go to the next or previous control. Space or Enter activates a button.</source>
        <translation>下一个或上一个控件。空格或 Enter 按下按钮。</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>Close the details and clear the selection, or stop presenting</source>
        <translation>关闭详情并取消选择，或退出演示</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>文字大小</translation>
    </message>
    <message>
        <source>Larger text</source>
        <translation>放大文字</translation>
    </message>
    <message>
        <source>Smaller text</source>
        <translation>缩小文字</translation>
    </message>
    <message>
        <source>Normal text size</source>
        <translation>默认文字大小</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Match system</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode 列表</translation>
    </message>
    <message>
        <source>One key moment in the view</source>
        <translation>当前视图的一个关键时刻</translation>
    </message>
    <message>
        <source>One vote</source>
        <translation>一张选票</translation>
    </message>
    <message>
        <source>One exchange of votes</source>
        <translation>一次选票交换</translation>
    </message>
    <message>
        <source>One election round</source>
        <translation>一轮选举</translation>
    </message>
    <message>
        <source>Recipes</source>
        <translation>典型应用</translation>
    </message>
    <message>
        <source>Registries</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Reduce motion</source>
        <translation>减少动画</translation>
    </message>
    <message>
        <source>Shows each step instantly, without animation</source>
        <translation>每一步都立即显示，不播放动画</translation>
    </message>
    <message>
        <source>Tab and arrow keys in a view</source>
        <translation>视图中的 Tab 键和方向键</translation>
    </message>
    <message>
        <source>Auto</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Switches views automatically to match the lesson or your actions, until you choose a view yourself</source>
        <translation>视图跟随课程或操作切换，直到你自己选定一个</translation>
    </message>
    <message>
        <source>Split</source>
        <translation>分屏</translation>
    </message>
    <message>
        <source>One view</source>
        <translation>一个视图</translation>
    </message>
    <message>
        <source>Two views</source>
        <translation>两个视图</translation>
    </message>
    <message>
        <source>Four views</source>
        <translation>四个视图</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
</context>
<context>
    <name>Stage</name>
    <message>
        <source>zxid %1</source>
        <translation>zxid %1</translation>
    </message>
    <message>
        <source>round %1</source>
        <translation>第 %1 轮</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>跟随 %1</translation>
    </message>
    <message>
        <source>%1% loss</source>
        <translation>丢包 %1%</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>应答</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
    </message>
    <message>
        <source>rounds %1 to %2</source>
        <translation>第 %1 至 %2 轮</translation>
    </message>
    <message>
        <source>leader %1</source>
        <translation>leader %1</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>无 leader</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1&#xa0;µs</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>DOWN</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>FROZEN</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>REFUSED</source>
        <translation>拒绝启动</translation>
    </message>
    <message>
        <source>EXITED</source>
        <translation>进程退出</translation>
    </message>
    <message>
        <source>accepted %1 · current %2</source>
        <translation>accepted %1 · current %2</translation>
    </message>
    <message>
        <source>snapshot %1</source>
        <translation>快照 %1</translation>
    </message>
    <message>
        <source>nothing logged</source>
        <translation>没有日志</translation>
    </message>
    <message>
        <source>waiting for disk</source>
        <translation>等待写盘</translation>
    </message>
    <message>
        <source>appended, not yet synced</source>
        <translation>已写入，未落盘</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>vote %1</source>
        <translation>投 %1</translation>
    </message>
    <message>
        <source>%1 · stale round %2</source>
        <translation>%1 · 旧轮次 %2</translation>
    </message>
    <message>
        <source>open</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>close</source>
        <translation>断开</translation>
    </message>
    <message>
        <source>connect</source>
        <translation>接入</translation>
    </message>
    <message>
        <source>welcome</source>
        <translation>已接入</translation>
    </message>
    <message>
        <source>request</source>
        <translation>请求</translation>
    </message>
    <message>
        <source>ping</source>
        <translation>ping</translation>
    </message>
    <message>
        <source>watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>v %1</source>
        <comment>short for vote</comment>
        <translation>投 %1</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <translation>%1，%2 发给 %3</translation>
    </message>
    <message>
        <source>Held: the link is cut.</source>
        <translation>链路已切断：它在等待。</translation>
    </message>
    <message>
        <source>Queued; leaves in %1.</source>
        <translation>在队列中，%1 后发出。</translation>
    </message>
    <message>
        <source>In flight; arrives in %1.</source>
        <translation>传输中，%1 后到达。</translation>
    </message>
    <message>
        <source>Vote for %1 in round %2.</source>
        <translation>第 %2 轮投给 %1 的选票。</translation>
    </message>
    <message>
        <source>observer</source>
        <translation>observer</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>votes: %1 so far, %2 needed</source>
        <translation>%1 票，需 %2 票</translation>
    </message>
    <message>
        <source>on disk: %1</source>
        <translation>磁盘留存 %1</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>cut from %1 to %2</source>
        <translation>%1 到 %2 已切断</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>slow, %1</source>
        <translation>慢，%1</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>延迟 %1</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>已连接 %1</translation>
    </message>
    <message>
        <source>connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>has seen %1</source>
        <translation>见过 %1</translation>
    </message>
    <message>
        <source>jitter %1</source>
        <translation>抖动 %1</translation>
    </message>
    <message>
        <source>%1% duplicates</source>
        <translation>重复 %1%</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message numerus="yes">
        <source>%n more clients at %1</source>
        <translation>
            <numerusform>%1 处还有 %n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>pending replies: %1</source>
        <translation>等待的应答数：%1</translation>
    </message>
    <message>
        <source>%1 If disabled: %2</source>
        <translation>%1关闭后：%2</translation>
    </message>
    <message>
        <source>violated: %1</source>
        <translation>被违反：%1</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>not in zoo.cfg</source>
        <translation>不在 zoo.cfg 中</translation>
    </message>
    <message>
        <source>no snapshot</source>
        <translation>没有快照</translation>
    </message>
    <message>
        <source>damaged log</source>
        <translation>日志损坏</translation>
    </message>
    <message>
        <source>only one voter</source>
        <translation>只有一个投票者</translation>
    </message>
    <message>
        <source>empty log file</source>
        <translation>日志文件为空</translation>
    </message>
    <message>
        <source>epoch too old</source>
        <translation>epoch 过旧</translation>
    </message>
    <message>
        <source>epochs disagree</source>
        <translation>epoch 矛盾</translation>
    </message>
    <message>
        <source>wrong COMMIT</source>
        <translation>COMMIT 不符</translation>
    </message>
    <message>
        <source>TRUNC failed</source>
        <translation>TRUNC 失败</translation>
    </message>
    <message>
        <source>cut off from the network</source>
        <translation>它的网络已切断</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <comment>%1 is a list of servers</comment>
        <translation>它与 %1 之间的网络已切断</translation>
    </message>
    <message>
        <source>disk</source>
        <comment>it waits for that</comment>
        <translation>等磁盘</translation>
    </message>
    <message>
        <source>watch %1</source>
        <translation>监听 %1</translation>
    </message>
    <message>
        <source>ephemeral</source>
        <translation>临时节点</translation>
    </message>
    <message>
        <source>owner %1</source>
        <translation>属于 %1</translation>
    </message>
    <message>
        <source>in log: %1</source>
        <translation>日志有 %1</translation>
    </message>
    <message>
        <source>no %1</source>
        <comment>a znode</comment>
        <translation>没有 %1</translation>
    </message>
    <message>
        <source>znode %1 on %2</source>
        <translation>%2 上的 znode %1</translation>
    </message>
    <message>
        <source>%1 elected, but frozen</source>
        <translation>%1 已当选，但被冻结</translation>
    </message>
    <message>
        <source>%1 is stepping down</source>
        <translation>%1 正在退位</translation>
    </message>
    <message>
        <source>%1 elected, waiting for its disk</source>
        <translation>%1 已当选，等待磁盘</translation>
    </message>
    <message>
        <source>%1 elected, waiting for a quorum</source>
        <translation>%1 已当选，等待足够的确认</translation>
    </message>
    <message>
        <source>quorum = %1 of %2</source>
        <translation>需 %1 台同意（共 %2 台）</translation>
    </message>
    <message>
        <source>%1 is frozen</source>
        <translation>%1 已冻结</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已停机</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>与 %1 不通</translation>
    </message>
    <message>
        <source>%1 not in zoo.cfg</source>
        <translation>zoo.cfg 中没有 %1</translation>
    </message>
    <message>
        <source>promised epoch %1</source>
        <translation>已承诺 epoch %1</translation>
    </message>
    <message>
        <source>can reach %1, needs %2</source>
        <translation>连通 %1 台，需 %2 台</translation>
    </message>
    <message>
        <source>The receiver is in a later round and will not count this vote.</source>
        <translation>接收方在更新的轮次：这张选票不会计票。</translation>
    </message>
    <message>
        <source>slow disk: an fsync takes %1</source>
        <translation>慢磁盘：一次 fsync 需要 %1</translation>
    </message>
    <message>
        <source>on %1&apos;s side of any partition</source>
        <translation>在 %1 旁边，随它一起被切断</translation>
    </message>
    <message>
        <source>writing %1</source>
        <translation>正在写 %1</translation>
    </message>
    <message>
        <source>disabled: %1</source>
        <translation>已关闭：%1</translation>
    </message>
    <message>
        <source>as in %1: %2</source>
        <translation>%1 的缺陷：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>nonmember</source>
        <translation>非成员</translation>
    </message>
    <message>
        <source>real client at %1</source>
        <translation>真实客户端 %1</translation>
    </message>
    <message>
        <source>lists differ</source>
        <translation>列表不一致</translation>
    </message>
    <message>
        <source>%1 to check</source>
        <translation>%1 个待检查</translation>
    </message>
    <message>
        <source>%1 to apply</source>
        <translation>%1 个待应用</translation>
    </message>
    <message>
        <source>throttled: %1</source>
        <comment>so many clients</comment>
        <translation>%1 个被限流</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
</context>
<context>
    <name>Summary</name>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 (epoch %2, from %3)</source>
        <translation>%1（epoch %2，从 %3 起）</translation>
    </message>
    <message>
        <source>Requests: none</source>
        <translation>请求：无</translation>
    </message>
    <message>
        <source>Requests from %1: %2 sent, %3 failed</source>
        <translation>%1 的请求：发出 %2 个，失败 %3 个</translation>
    </message>
    <message>
        <source>Requests from the other clients: %1 sent, %2 failed</source>
        <translation>其他客户端的请求：发出 %1 个，失败 %2 个</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>%1 (at %2)</source>
        <translation>%1（发生于 %2）</translation>
    </message>
    <message>
        <source>Duration: %1</source>
        <translation>时长：%1</translation>
    </message>
    <message>
        <source>Leaders: %1</source>
        <translation>历任 leader：%1</translation>
    </message>
    <message>
        <source>Faults: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>Time without a leader: %1, including %2 at startup</source>
        <translation>没有 leader 的时间：%1，其中启动时 %2</translation>
    </message>
    <message>
        <source>Time without a leader: %1</source>
        <translation>没有 leader 的时间：%1</translation>
    </message>
    <message>
        <source>Violations: %1</source>
        <translation>被违反的性质：%1</translation>
    </message>
    <message>
        <source>%1 (%2 more like this, until %3)</source>
        <translation>%1（另有 %2 次类似事件，直到 %3）</translation>
    </message>
    <message>
        <source>%1 (%2 more like this)</source>
        <translation>%1（另有 %2 次类似事件）</translation>
    </message>
</context>
<context>
    <name>TwinWords</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 (A: %2; B: %3)</source>
        <translation>%1（A：%2；B：%3）</translation>
    </message>
    <message>
        <source>Current differences: %1</source>
        <translation>此刻的差异：%1</translation>
    </message>
    <message>
        <source>A and B got there at the same time</source>
        <translation>时间相同</translation>
    </message>
    <message>
        <source>%1 got there %2 later</source>
        <translation>%1 晚 %2</translation>
    </message>
    <message>
        <source>Both branches have a leader: %1.</source>
        <translation>两边都有了 leader：%1。</translation>
    </message>
    <message>
        <source>Both branches have committed a write: %1.</source>
        <translation>两边都提交了一次写入：%1。</translation>
    </message>
    <message>
        <source>A server has crashed in both branches: %1.</source>
        <translation>两边都有服务器崩溃：%1。</translation>
    </message>
    <message>
        <source>A leader has lost its quorum in both branches: %1.</source>
        <translation>两边都有 leader 失去了过半支持：%1。</translation>
    </message>
    <message>
        <source>A session has expired in both branches: %1.</source>
        <translation>两边都有会话过期：%1。</translation>
    </message>
    <message>
        <source>A client has gotten its turn in both branches: %1.</source>
        <translation>两边都轮到了一个客户端：%1。</translation>
    </message>
    <message>
        <source>A property is violated in both branches: %1.</source>
        <translation>两边都有性质被违反：%1。</translation>
    </message>
    <message>
        <source>Each branch has its own clock: %1.</source>
        <translation>各用各的时钟：%1。</translation>
    </message>
    <message>
        <source>Your actions apply to %1.</source>
        <translation>当前操作的是 %1。</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>没有 leader</translation>
    </message>
    <message>
        <source>discovery, synchronization</source>
        <translation>发现、同步</translation>
    </message>
    <message>
        <source>recovery</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>%1 is the leader in epoch %2</source>
        <translation>%1 是 epoch %2 的 leader</translation>
    </message>
    <message>
        <source>not played yet</source>
        <translation>尚未运行</translation>
    </message>
    <message>
        <source>diverge here</source>
        <translation>在此分开</translation>
    </message>
    <message>
        <source>last step</source>
        <translation>最后一步</translation>
    </message>
    <message>
        <source>Differences:</source>
        <translation>此刻的差异：</translation>
    </message>
    <message>
        <source>Main difference: %1. In A: %2. In B: %3.</source>
        <translation>主要区别：%1。A：%2。B：%3。</translation>
    </message>
    <message>
        <source>The property %1 is violated in %2, but not in %3.</source>
        <translation>性质 %1 在 %2 中被违反，在 %3 中没有。</translation>
    </message>
    <message>
        <source>Writes have been stalled for %1 in A and for %2 in B.</source>
        <translation>写入在 A 中已中断 %1，在 B 中已中断 %2。</translation>
    </message>
    <message>
        <source>Writes stalled for a total of %1 in %2, but not in %3.</source>
        <translation>写入在 %2 中共中断了 %1，在 %3 中没有中断。</translation>
    </message>
    <message>
        <source>Writes stalled for %1 in %2, but not in %3.</source>
        <translation>写入在 %2 中曾中断 %1，在 %3 中没有中断。</translation>
    </message>
    <message>
        <source>Writes stalled for a total of %1 in A and %2 in B.</source>
        <translation>写入在 A 中共中断了 %1，在 B 中共中断了 %2。</translation>
    </message>
    <message>
        <source>Writes stalled for %1 in A and for %2 in B.</source>
        <translation>写入在 A 中曾中断 %1，在 B 中曾中断 %2。</translation>
    </message>
    <message>
        <source>Writes have just stalled in %1, but they are going through in %2.</source>
        <translation>写入在 %1 中刚刚中断，在 %2 中正常。</translation>
    </message>
    <message>
        <source>Writes have been stalled for %1 in %2, but they are going through in %3.</source>
        <translation>写入在 %2 中已中断 %1，在 %3 中正常。</translation>
    </message>
    <message>
        <source>Writes have been stalled for %1 in %3, but in %4 they resumed after %2.</source>
        <translation>写入在 %3 中已中断 %1，而在 %4 中于 %2 后恢复。</translation>
    </message>
    <message>
        <source>The leader is %1 in A and %2 in B.</source>
        <translation>A 的 leader 是 %1，B 的 leader 是 %2。</translation>
    </message>
    <message>
        <source>%1 is the leader in %2, but %3 has no leader.</source>
        <translation>%2 的 leader 是 %1，而 %3 没有 leader。</translation>
    </message>
    <message>
        <source>Lock %1 is held by %2 in %3, but is free in %4.</source>
        <translation>锁 %1 在 %3 中由 %2 持有，在 %4 中无人持有。</translation>
    </message>
    <message>
        <source>Lock %1 is held by %2 in A and by %3 in B.</source>
        <translation>锁 %1 在 A 中由 %2 持有，在 B 中由 %3 持有。</translation>
    </message>
    <message>
        <source>In %2, %1 has learned that its session expired. In %3, it has not.</source>
        <translation>%1 在 %2 中已得知会话过期，在 %3 中没有。</translation>
    </message>
    <message>
        <source>%1 has a result in %2, but is still waiting in %3.</source>
        <translation>%1 在 %2 中已得到结果，在 %3 中仍在等待。</translation>
    </message>
    <message>
        <source>%1&apos;s %2 request returned %3 in A and %4 in B.</source>
        <translation>%1 的 %2 在 A 中返回 %3，在 B 中返回 %4。</translation>
    </message>
    <message>
        <source>%1 %2 in A and %3 in B.</source>
        <translation>%1 在 A 中%2，在 B 中%3。</translation>
    </message>
    <message>
        <source>is frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>is running</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>is down</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>The two branches are identical at this point.</source>
        <translation>两个分支此刻相同。</translation>
    </message>
    <message>
        <source>The two branches are identical at this point, but they diverged at %1.</source>
        <translation>两个分支此刻相同。它们曾在 %1 分开。</translation>
    </message>
    <message>
        <source>The two branches are identical at this point. They will diverge at %1.</source>
        <translation>两个分支此刻相同。它们在 %1 分开。</translation>
    </message>
    <message>
        <source>Two branches. A: %1. B: %2.</source>
        <translation>两个分支。A：%1。B：%2。</translation>
    </message>
</context>
<context>
    <name>ViewText</name>
    <message>
        <source>serving</source>
        <translation>正在服务</translation>
    </message>
    <message>
        <source>not serving</source>
        <translation>不提供服务</translation>
    </message>
    <message>
        <source>the lowest number holds the lock</source>
        <translation>编号最小者持有锁</translation>
    </message>
    <message>
        <source>readers share the lock; a writer holds it alone</source>
        <translation>读者共享锁，写者独占锁</translation>
    </message>
    <message>
        <source>the lowest number wins</source>
        <translation>编号最小者当选</translation>
    </message>
    <message>
        <source>clients wait while the znode exists</source>
        <translation>znode 存在期间客户端等待</translation>
    </message>
    <message>
        <source>clients start together and finish together</source>
        <translation>客户端同时开始，同时结束</translation>
    </message>
    <message>
        <source>the lowest number is taken first</source>
        <translation>编号最小者先被取走</translation>
    </message>
    <message>
        <source>each member has an ephemeral znode</source>
        <translation>每个成员有一个临时节点</translation>
    </message>
    <message>
        <source>clients read again after each change</source>
        <translation>每次变更后客户端重新读取</translation>
    </message>
    <message>
        <source>each instance has an ephemeral znode</source>
        <translation>每个实例有一个临时节点</translation>
    </message>
    <message>
        <source>Fresh list</source>
        <translation>列表正确</translation>
    </message>
    <message>
        <source>Stale list</source>
        <translation>列表过时</translation>
    </message>
    <message>
        <source>No reply</source>
        <translation>没有应答</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已下线</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>连不上</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>未列出</translation>
    </message>
    <message>
        <source>the lookup timed out</source>
        <translation>查找超时</translation>
    </message>
    <message>
        <source>no list fetched yet</source>
        <translation>从未拉取过列表</translation>
    </message>
    <message>
        <source>not connected to a server</source>
        <translation>没有连上服务器</translation>
    </message>
    <message>
        <source>calling…</source>
        <translation>正在调用…</translation>
    </message>
    <message>
        <source>all failed</source>
        <translation>一个也没调通</translation>
    </message>
    <message>
        <source>reached %1</source>
        <translation>调通 %1</translation>
    </message>
    <message>
        <source>reached %1 on try %2</source>
        <translation>第 %2 次调通 %1</translation>
    </message>
    <message>
        <source>no instances</source>
        <translation>没有实例</translation>
    </message>
    <message>
        <source>+%1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>%1 listed</source>
        <translation>列出 %1 个</translation>
    </message>
    <message>
        <source>Cached: %1</source>
        <translation>本地缓存：%1</translation>
    </message>
    <message>
        <source>The client&apos;s cached copy</source>
        <translation>客户端的本地缓存</translation>
    </message>
    <message>
        <source>%1: last reply to %2</source>
        <translation>%1：给 %2 的最近一次应答</translation>
    </message>
    <message>
        <source>no lookup yet</source>
        <translation>尚未查找</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1 前</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>These clients can reach all sides</source>
        <translation>这些客户端能连上每一侧</translation>
    </message>
    <message>
        <source>%1 of %2: a quorum</source>
        <translation>%2 台中的 %1 台：已过半</translation>
    </message>
    <message>
        <source>%1 of %2: no quorum</source>
        <translation>%2 台中的 %1 台：未过半</translation>
    </message>
    <message>
        <source>Eureka on %1</source>
        <translation>%1 上的 Eureka</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>网络被切断</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>在 %1 旁</translation>
    </message>
    <message>
        <source>asks every %1 s</source>
        <translation>每 %1 s 查找一次</translation>
    </message>
    <message>
        <source>consumer</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>self-preservation: off</source>
        <translation>自我保护：关</translation>
    </message>
    <message>
        <source>self-preservation: on</source>
        <translation>自我保护：开</translation>
    </message>
    <message>
        <source>self-preservation on: %1 of %2</source>
        <translation>自我保护：%2 台中 %1 台开启</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>暂无</translation>
    </message>
    <message>
        <source>During the partition</source>
        <translation>网络分区期间</translation>
    </message>
    <message>
        <source>During the whole run</source>
        <translation>整个运行期间</translation>
    </message>
    <message>
        <source>healed after %1</source>
        <translation>%1 后恢复</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>已持续 %1</translation>
    </message>
    <message>
        <source>Availability</source>
        <translation>可用率</translation>
    </message>
    <message>
        <source>%1 of %2 answered</source>
        <translation>%2 次中应答 %1 次</translation>
    </message>
    <message>
        <source>Staleness</source>
        <translation>过时率</translation>
    </message>
    <message>
        <source>%1 of %2 lists stale</source>
        <translation>%2 份中 %1 份过时</translation>
    </message>
    <message>
        <source>This run has no Eureka servers. Open lesson 18, or use the Registries panel.</source>
        <translation>本次运行没有 Eureka：请打开第 18 课，或在“注册中心”面板中新建。</translation>
    </message>
    <message>
        <source>clients ask a server every time</source>
        <translation>客户端每次都询问服务器</translation>
    </message>
    <message>
        <source>clients keep a copy of the list</source>
        <translation>客户端缓存列表</translation>
    </message>
    <message>
        <source>updated by watches</source>
        <translation>靠监听更新</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>网络分区</translation>
    </message>
    <message numerus="yes">
        <source>%n servers</source>
        <translation>
            <numerusform>%n 台服务器</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients</source>
        <translation>
            <numerusform>%n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>Not shown: %1</source>
        <translation>未显示：%1</translation>
    </message>
    <message>
        <source>Add providers and consumers in the Registries panel.</source>
        <translation>请在“注册中心”面板中添加提供者和消费者。</translation>
    </message>
    <message>
        <source>%1&apos;s vote in %2&apos;s ballot box</source>
        <translation>%2 的票箱中来自 %1 的选票</translation>
    </message>
    <message>
        <source>vote for %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>not received</source>
        <translation>尚未收到</translation>
    </message>
    <message numerus="yes">
        <source>%n votes for %1</source>
        <translation>
            <numerusform>%1 得 %n 票</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 ms wait</source>
        <translation>等待 %1 ms</translation>
    </message>
    <message>
        <source>decided in round %1</source>
        <translation>第 %1 轮的结果</translation>
    </message>
    <message>
        <source>needs %1</source>
        <translation>需要 %1 票</translation>
    </message>
    <message>
        <source>%1&apos;s tally</source>
        <translation>%1 的计票</translation>
    </message>
    <message numerus="yes">
        <source>%n votes</source>
        <translation>
            <numerusform>%n 票</numerusform>
        </translation>
    </message>
    <message>
        <source>round %1</source>
        <translation>第 %1 轮</translation>
    </message>
    <message>
        <source>Ballot boxes</source>
        <translation>票箱</translation>
    </message>
    <message>
        <source>votes each server received</source>
        <translation>每台服务器收到的选票</translation>
    </message>
    <message>
        <source>from</source>
        <translation>来自</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>No election</source>
        <translation>没有选举</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 是 leader</translation>
    </message>
    <message>
        <source>The votes are in</source>
        <translation>投票已结束</translation>
    </message>
    <message>
        <source>Round %1</source>
        <translation>第 %1 轮</translation>
    </message>
    <message>
        <source>Rounds %1 to %2</source>
        <translation>第 %1 至 %2 轮</translation>
    </message>
    <message>
        <source>a leader needs %1 of %2 votes</source>
        <translation>当选需要 %2 票中的 %1 票</translation>
    </message>
    <message>
        <source>all servers are down</source>
        <translation>所有服务器都未运行</translation>
    </message>
    <message>
        <source>decides</source>
        <translation>决定胜负</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>无需比较</translation>
    </message>
    <message>
        <source>equal</source>
        <translation>相同</translation>
    </message>
    <message>
        <source>ignored</source>
        <translation>被忽略</translation>
    </message>
    <message>
        <source>How %1 decides</source>
        <translation>%1 如何决定</translation>
    </message>
    <message>
        <source>How %1 decided</source>
        <translation>%1 是如何决定的</translation>
    </message>
    <message>
        <source>%1 is the better candidate</source>
        <translation>%1 是更好的候选者</translation>
    </message>
    <message>
        <source>its vote: %1</source>
        <translation>自己的选票：%1</translation>
    </message>
    <message>
        <source>received: %1</source>
        <translation>收到的选票：%1</translation>
    </message>
    <message>
        <source>%1 has already won</source>
        <translation>%1 已经是 leader</translation>
    </message>
    <message>
        <source>A server that is not LOOKING does not vote again. It tells the new server which leader to follow.</source>
        <translation>不在 LOOKING 状态的服务器不会重新投票，只告诉新来的服务器谁是 leader，新来的服务器随即跟随。</translation>
    </message>
    <message>
        <source>%1 is not LOOKING</source>
        <translation>%1 不在 LOOKING 状态</translation>
    </message>
    <message>
        <source>It just replies that %1 was elected; no votes are compared.</source>
        <translation>它不比较选票，只应答 %1 已经当选。</translation>
    </message>
    <message>
        <source>A vote from round %1</source>
        <translation>来自第 %1 轮的选票</translation>
    </message>
    <message>
        <source>%1 is in round %2, so it neither compares nor counts this vote.</source>
        <translation>%1 已在第 %2 轮，所以这张选票既不比较，也不计入。</translation>
    </message>
    <message>
        <source>How votes are compared</source>
        <translation>如何比较选票</translation>
    </message>
    <message>
        <source>When a server receives a vote that differs from its own, this shows which wins and why.</source>
        <translation>服务器收到不同的选票时，这里会显示哪一张胜出，以及原因。</translation>
    </message>
    <message>
        <source>new epoch %1</source>
        <translation>新 epoch %1</translation>
    </message>
    <message>
        <source>zxid %1</source>
        <translation>zxid %1</translation>
    </message>
    <message>
        <source>epoch %1, zxid %2</source>
        <translation>epoch %1，zxid %2</translation>
    </message>
    <message>
        <source>elected</source>
        <translation>已当选</translation>
    </message>
    <message>
        <source>follows %1</source>
        <translation>跟随 %1</translation>
    </message>
    <message>
        <source>has no vote</source>
        <translation>没有投票权</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 是 leader</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>投 %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>in different states</source>
        <translation>状态各不相同</translation>
    </message>
    <message>
        <source>This decided the answer.</source>
        <translation>这决定了问题的答案。</translation>
    </message>
    <message>
        <source>This differs in the other branch.</source>
        <translation>这在另一个分支中不同。</translation>
    </message>
    <message>
        <source>new session</source>
        <translation>新建会话</translation>
    </message>
    <message>
        <source>close session</source>
        <translation>关闭会话</translation>
    </message>
    <message>
        <source>failed write</source>
        <translation>失败的写入</translation>
    </message>
    <message>
        <source>Server %1</source>
        <translation>服务器 %1</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>Link between %1 and %2</source>
        <translation>%1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>Heal the link between %1 and %2</source>
        <translation>恢复 %1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>Cut the link between %1 and %2</source>
        <translation>切断 %1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>%1 in %2&apos;s log</source>
        <translation>%2 日志中的 %1</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>writing</source>
        <translation>写盘中</translation>
    </message>
    <message>
        <source>a znode that is not shown</source>
        <translation>未显示的 znode</translation>
    </message>
    <message>
        <source>%1 watches %2</source>
        <translation>%1 监听 %2</translation>
    </message>
    <message>
        <source>A notification about %2 is in flight to %1</source>
        <translation>关于 %2 的通知正在发往 %1</translation>
    </message>
    <message>
        <source>%1 was notified about %2</source>
        <translation>%1 已收到关于 %2 的通知</translation>
    </message>
    <message>
        <source>watches</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>thinks it won</source>
        <translation>自以为当选</translation>
    </message>
    <message>
        <source>thinks it&apos;s the holder</source>
        <translation>自以为持有</translation>
    </message>
    <message>
        <source>stale</source>
        <translation>过时</translation>
    </message>
    <message>
        <source>LEADS</source>
        <translation>已当选</translation>
    </message>
    <message>
        <source>READS</source>
        <translation>读取中</translation>
    </message>
    <message>
        <source>WRITES</source>
        <translation>写入中</translation>
    </message>
    <message>
        <source>HOLDS IT</source>
        <translation>持有锁</translation>
    </message>
    <message>
        <source>HOLDS</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>crashed, znode stays</source>
        <translation>已崩溃，znode 还在</translation>
    </message>
    <message>
        <source>asking</source>
        <translation>申请中</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>waiting, #%1</source>
        <translation>等待，第 %1 位</translation>
    </message>
    <message>
        <source>unsure</source>
        <translation>不确定</translation>
    </message>
    <message>
        <source>session lost</source>
        <translation>会话已失效</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已失去</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>正在离开</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>instances: %1</source>
        <translation>实例：%1</translation>
    </message>
    <message>
        <source>needs %1 clients</source>
        <translation>需要 %1 个客户端</translation>
    </message>
    <message>
        <source>sees %1</source>
        <translation>看到 %1</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>已断开</translation>
    </message>
    <message>
        <source>Thaw</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>Ask again</source>
        <translation>再次申请</translation>
    </message>
    <message>
        <source>Give up</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>Resign</source>
        <translation>退出选举</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>离开</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2 中的 %1</translation>
    </message>
    <message>
        <source>znodes</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>write accepted, token not checked</source>
        <translation>写入已接受，未检查令牌</translation>
    </message>
    <message>
        <source>write (token %1) accepted</source>
        <translation>带令牌 %1 的写入已接受</translation>
    </message>
    <message>
        <source>write (token %1) rejected</source>
        <translation>带令牌 %1 的写入被拒绝</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>highest token seen: %1</source>
        <translation>见过的最大令牌：%1</translation>
    </message>
    <message>
        <source>writes: %1 OK, %2 rejected</source>
        <translation>写入：接受 %1 次，拒绝 %2 次</translation>
    </message>
    <message>
        <source>Protected resource</source>
        <translation>受保护的资源</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>资源</translation>
    </message>
    <message>
        <source>all watch the holder (herd)</source>
        <translation>都监听持有者（羊群效应）</translation>
    </message>
    <message>
        <source>each watches the one ahead</source>
        <translation>各自监听前一个</translation>
    </message>
    <message>
        <source>%1 of %2 woken</source>
        <translation>%1 / %2 个</translation>
    </message>
    <message>
        <source>this lock</source>
        <translation>当前的锁</translation>
    </message>
    <message>
        <source>counted separately</source>
        <translation>另行统计</translation>
    </message>
    <message>
        <source>Last handover woke %1 of %2. Without the herd: %3 of %4.</source>
        <translation>上次交接唤醒了 %2 个中的 %1 个。无羊群效应时：%4 个中的 %3 个。</translation>
    </message>
    <message>
        <source>Last handover woke %1 of %2. With a herd: %3 of %4.</source>
        <translation>上次交接唤醒了 %2 个中的 %1 个。有羊群效应时：%4 个中的 %3 个。</translation>
    </message>
    <message>
        <source>Clients woken by the last handover</source>
        <translation>上次交接唤醒的客户端</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>does not exist</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>orphaned by %1</source>
        <translation>%1 遗留</translation>
    </message>
    <message>
        <source>orphan</source>
        <translation>遗留</translation>
    </message>
    <message>
        <source>owner %1</source>
        <translation>属于 %1</translation>
    </message>
    <message>
        <source>from old session</source>
        <translation>属于旧会话</translation>
    </message>
    <message>
        <source>children: %1</source>
        <translation>子节点：%1</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>存在</translation>
    </message>
    <message>
        <source>no server is running; showing the last known znodes</source>
        <translation>没有服务器在运行：以下是客户端记得的 znode</translation>
    </message>
    <message>
        <source>ephemeral sequential znodes</source>
        <translation>临时顺序节点</translation>
    </message>
    <message>
        <source>done, not shown: %1</source>
        <translation>已完成且未显示：%1</translation>
    </message>
    <message>
        <source>watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>No client has requested a lock. Choose Tools &gt; Start a recipe.</source>
        <translation>还没有客户端申请锁：请在“工具”菜单中选择“启动典型应用…”。</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>not committed</source>
        <translation>未提交</translation>
    </message>
    <message>
        <source>not on disk yet</source>
        <translation>尚未落盘</translation>
    </message>
    <message>
        <source>will be removed</source>
        <translation>将被删除</translation>
    </message>
    <message>
        <source>copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>never commits</source>
        <translation>永不提交</translation>
    </message>
    <message>
        <source>remove</source>
        <translation>待删除</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>受阻</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>传输中</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已删除</translation>
    </message>
    <message numerus="yes">
        <source>%n more entries</source>
        <translation>
            <numerusform>另有 %n 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>older entries</source>
        <translation>更早的条目</translation>
    </message>
    <message>
        <source>more</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>snapshot up to %1</source>
        <translation>快照（到 %1）</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
    </message>
    <message>
        <source>led by %1</source>
        <translation>leader 曾是 %1</translation>
    </message>
    <message>
        <source>no writes yet</source>
        <translation>尚无写入</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>已提交到 %1</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>counter</source>
        <translation>计数器</translation>
    </message>
    <message>
        <source>newest zxid</source>
        <translation>最新的 zxid</translation>
    </message>
    <message>
        <source>%1 · 32 bits</source>
        <translation>%1 · 32 位</translation>
    </message>
    <message>
        <source>DIFF: %1 got the missing entries from %2</source>
        <translation>DIFF：%1 已从 %2 获得缺少的条目</translation>
    </message>
    <message>
        <source>DIFF: %1 gets the missing entries from %2</source>
        <translation>DIFF：%1 从 %2 获取缺少的条目</translation>
    </message>
    <message>
        <source>TRUNC: %1 removed the entries that %2 does not have</source>
        <translation>TRUNC：%1 已删除 %2 没有的条目</translation>
    </message>
    <message>
        <source>TRUNC: %1 removes the entries that %2 does not have</source>
        <translation>TRUNC：%1 删除 %2 没有的条目</translation>
    </message>
    <message>
        <source>SNAP: %1 replaced its log with a snapshot from %2</source>
        <translation>SNAP：%1 已用 %2 的快照替换日志</translation>
    </message>
    <message>
        <source>SNAP: %1 replaces its log with a snapshot from %2</source>
        <translation>SNAP：%1 用 %2 的快照替换日志</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的 %1</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>same zxid, same column; one color per epoch</source>
        <translation>同一 zxid 在同一列；每个 epoch 一种颜色</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>与 %1 不通</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>慢磁盘</translation>
    </message>
    <message numerus="yes">
        <source>%n more servers are not shown</source>
        <translation>
            <numerusform>另有 %n 台服务器未显示</numerusform>
        </translation>
    </message>
    <message>
        <source>The logs are empty. Click Write to add an entry.</source>
        <translation>日志为空。单击“写入”添加一个条目。</translation>
    </message>
    <message>
        <source>The logs are empty. Click a power button to start a server.</source>
        <translation>日志为空。单击电源按钮启动一台服务器。</translation>
    </message>
    <message>
        <source>keeps writing</source>
        <translation>持续写入</translation>
    </message>
    <message>
        <source>replies: %1</source>
        <translation>应答：%1</translation>
    </message>
    <message>
        <source>no reply yet</source>
        <translation>尚无应答</translation>
    </message>
    <message>
        <source>read “%1”</source>
        <translation>读到“%1”</translation>
    </message>
    <message>
        <source>no server</source>
        <translation>没有服务器</translation>
    </message>
    <message>
        <source>refused by %1</source>
        <translation>被 %1 拒绝</translation>
    </message>
    <message>
        <source>trying %1</source>
        <translation>正在尝试 %1</translation>
    </message>
    <message>
        <source>has seen zxid %1</source>
        <translation>见过 zxid %1</translation>
    </message>
    <message>
        <source>%1&apos;s last request</source>
        <translation>%1 的最近一次调用</translation>
    </message>
    <message>
        <source>list: %1</source>
        <translation>列表：%1</translation>
    </message>
    <message>
        <source>%1 in list</source>
        <translation>列表 %1 台</translation>
    </message>
    <message>
        <source>frozen while %1</source>
        <translation>在 %1 时冻结</translation>
    </message>
    <message>
        <source>not in the list</source>
        <translation>不在列表中</translation>
    </message>
    <message>
        <source>slow disk: %1</source>
        <translation>慢磁盘：%1</translation>
    </message>
    <message>
        <source>stepping down</source>
        <translation>正在退位</translation>
    </message>
    <message>
        <source>not serving yet</source>
        <translation>尚未服务</translation>
    </message>
    <message>
        <source>group %1</source>
        <translation>第 %1 组</translation>
    </message>
    <message>
        <source>weight %1</source>
        <translation>权重 %1</translation>
    </message>
    <message>
        <source>last zxid %1</source>
        <translation>最新 zxid %1</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有 leader</translation>
    </message>
    <message>
        <source>%1 leaders</source>
        <translation>%1 个 leader</translation>
    </message>
    <message>
        <source>Leader %1 is frozen</source>
        <translation>leader %1 已冻结</translation>
    </message>
    <message>
        <source>%1 is standalone</source>
        <translation>%1 以单机模式运行</translation>
    </message>
    <message>
        <source>%1 is elected</source>
        <translation>%1 当选</translation>
    </message>
    <message>
        <source>No server is running. Click a power button.</source>
        <translation>没有服务器在运行。请单击电源按钮。</translation>
    </message>
    <message>
        <source>The servers disagree on who the voters are.</source>
        <translation>各服务器的投票者列表不一致。</translation>
    </message>
    <message>
        <source>%1 of %2 voters up: a quorum</source>
        <translation>%2 个投票者中 %1 个在运行：已够</translation>
    </message>
    <message>
        <source>%1 of %2 voters up, but cut links leave no quorum</source>
        <translation>%2 个投票者中 %1 个在运行，但链路切断，未过半</translation>
    </message>
    <message>
        <source>%1 of %2 voters up: no quorum</source>
        <translation>%2 个投票者中 %1 个在运行：未过半</translation>
    </message>
    <message>
        <source>a quorum</source>
        <translation>过半</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>未过半</translation>
    </message>
    <message>
        <source>%1 of %2 voters: a quorum</source>
        <translation>%2 个投票者中的 %1 个：已够</translation>
    </message>
    <message>
        <source>%1 of %2 voters: no quorum</source>
        <translation>%2 个投票者中的 %1 个：未过半</translation>
    </message>
    <message>
        <source>Heal the partition</source>
        <translation>恢复分区的网络</translation>
    </message>
    <message numerus="yes">
        <source>%n packets</source>
        <translation>
            <numerusform>%n 个数据包</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n values</source>
        <translation>
            <numerusform>%n 个值</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n packets held on cut links</source>
        <translation>
            <numerusform>%n 个数据包在切断的链路上等待</numerusform>
        </translation>
    </message>
    <message>
        <source>not shown: %1</source>
        <translation>未显示：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n packets held</source>
        <translation>
            <numerusform>%n 个数据包在等待</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 hidden</source>
        <translation>隐藏 %1 项</translation>
    </message>
    <message>
        <source>%2&apos;s %1</source>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>Last reply to %1</source>
        <translation>给 %1 的最近一次应答</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>应用程序</translation>
    </message>
    <message>
        <source>last reply:</source>
        <translation>最近的应答：</translation>
    </message>
    <message>
        <source>frozen; packets in its socket: %1</source>
        <translation>已冻结；套接字中的数据包：%1</translation>
    </message>
    <message>
        <source>has exited</source>
        <translation>已退出</translation>
    </message>
    <message>
        <source>sleeping; will try %1</source>
        <translation>休眠，然后尝试 %1</translation>
    </message>
    <message>
        <source>connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>talking to %1: calls, replies, pings</source>
        <translation>与 %1 通信：调用、应答、心跳</translation>
    </message>
    <message>
        <source>talking to %1</source>
        <translation>与 %1 通信</translation>
    </message>
    <message>
        <source>sent, waiting for a reply</source>
        <translation>已发送，等待应答</translation>
    </message>
    <message>
        <source>not sent yet</source>
        <translation>尚未发送</translation>
    </message>
    <message>
        <source>idle; last callback:</source>
        <translation>空闲；最近一次回调：</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>busy with watcher %1</source>
        <translation>正在执行 Watcher %1</translation>
    </message>
    <message>
        <source>busy with a callback</source>
        <translation>正在执行回调</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>还剩 %1</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>busy</source>
        <translation>忙碌</translation>
    </message>
    <message>
        <source>waiting for EventThread</source>
        <translation>等待 EventThread</translation>
    </message>
    <message>
        <source>its callback is running</source>
        <translation>它的回调正在执行</translation>
    </message>
    <message>
        <source>its callback is done</source>
        <translation>它的回调已结束</translation>
    </message>
    <message>
        <source>1. registered</source>
        <translation>1. 已注册</translation>
    </message>
    <message>
        <source>2. triggered</source>
        <translation>2. 已触发</translation>
    </message>
    <message>
        <source>3. called</source>
        <translation>3. 已回调</translation>
    </message>
    <message>
        <source>Watch on %1: %2</source>
        <translation>%1 上的监听：%2</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>silent: session expires in %1</source>
        <translation>没有消息：会话将在 %1 后过期</translation>
    </message>
    <message>
        <source>silent: session expires in %1 (timeout %2)</source>
        <translation>没有消息：会话将在 %1 后过期（超时 %2）</translation>
    </message>
    <message>
        <source>session expires in %1</source>
        <translation>会话将在 %1 后过期</translation>
    </message>
    <message>
        <source>session: %1 left (timeout %2, rounded up to a tick)</source>
        <translation>会话：还剩 %1（超时 %2，向上取整到 tick）</translation>
    </message>
    <message>
        <source>session: %1 left (timeout %2, renewed by pings)</source>
        <translation>会话：还剩 %1（超时 %2，由心跳续期）</translation>
    </message>
    <message>
        <source>session: %1 left</source>
        <translation>会话：还剩 %1</translation>
    </message>
    <message>
        <source>no session</source>
        <translation>没有会话</translation>
    </message>
    <message>
        <source>session open</source>
        <translation>会话有效</translation>
    </message>
    <message>
        <source>read-only session</source>
        <translation>只读会话</translation>
    </message>
    <message>
        <source>session ended</source>
        <translation>会话已结束</translation>
    </message>
    <message>
        <source>session open: only a leader can end it</source>
        <translation>会话有效：只有 leader 能结束它</translation>
    </message>
    <message>
        <source>session ended, but not yet on %1</source>
        <translation>会话已结束，但 %1 上还没有</translation>
    </message>
    <message>
        <source>session unknown on %1</source>
        <translation>%1 不知道这个会话</translation>
    </message>
    <message>
        <source>CRASHED</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>FROZEN</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>CUT OFF</source>
        <translation>链路被切断</translation>
    </message>
    <message>
        <source>CONNECTED to %1</source>
        <translation>CONNECTED 到 %1</translation>
    </message>
    <message>
        <source>sent: %1</source>
        <translation>已发送：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n more clients</source>
        <translation>
            <numerusform>还有 %n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode 列表</translation>
    </message>
    <message>
        <source>at zxid %1</source>
        <translation>截至 zxid %1</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已停机</translation>
    </message>
    <message>
        <source>Znodes on %1</source>
        <translation>%1 上的 znode</translation>
    </message>
    <message numerus="yes">
        <source>%n more znodes out of view</source>
        <translation>
            <numerusform>视图外还有 %n 个 znode</numerusform>
        </translation>
    </message>
    <message>
        <source>drag to pan, scroll to zoom</source>
        <translation>拖动可平移，滚动可缩放</translation>
    </message>
    <message>
        <source>No znodes yet. Right-click the root to create one.</source>
        <translation>还没有 znode。右键单击根节点即可创建。</translation>
    </message>
    <message>
        <source>No znodes yet.</source>
        <translation>还没有 znode。</translation>
    </message>
    <message>
        <source>All servers are down. Start one to see its znodes.</source>
        <translation>所有服务器都已停机。启动一台即可看到它的 znode。</translation>
    </message>
    <message>
        <source>old session</source>
        <translation>旧会话</translation>
    </message>
    <message>
        <source>ephemeral</source>
        <translation>临时节点</translation>
    </message>
    <message numerus="yes">
        <source>%n children</source>
        <translation>
            <numerusform>%n 个子节点</numerusform>
        </translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>Double-click to write a new value.</source>
        <translation>双击可写入新值。</translation>
    </message>
    <message>
        <source>Znode %1</source>
        <translation>znode %1</translation>
    </message>
    <message>
        <source>differs on %1</source>
        <translation>在 %1 上不同</translation>
    </message>
    <message numerus="yes">
        <source>%n servers differ</source>
        <translation>
            <numerusform>%n 台服务器不同</numerusform>
        </translation>
    </message>
    <message>
        <source>Collapse %1</source>
        <translation>折叠 %1</translation>
    </message>
    <message>
        <source>Expand %1</source>
        <translation>展开 %1</translation>
    </message>
    <message>
        <source>Show fewer</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>The Znodes panel lists all of them.</source>
        <translation>znode 面板会列出全部。</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>总览</translation>
    </message>
    <message>
        <source>Election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Tree</source>
        <translation>znode 树</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>CAP</source>
        <translation>CAP</translation>
    </message>
    <message>
        <source>old %1/%2, new %3/%4</source>
        <comment>ACKs of ACKs needed, in the old and the new server list</comment>
        <translation>旧 %1/%2，新 %3/%4</translation>
    </message>
    <message numerus="yes">
        <source>%n ACKs</source>
        <translation>
            <numerusform>%n 个 ACK</numerusform>
        </translation>
    </message>
    <message>
        <source>ACK for %1 from %2</source>
        <translation>%2 对 %1 的 ACK</translation>
    </message>
    <message>
        <source>counted</source>
        <translation>已计入</translation>
    </message>
    <message>
        <source>not counted</source>
        <translation>未计入</translation>
    </message>
    <message>
        <source>Proposal %1</source>
        <translation>提议 %1</translation>
    </message>
    <message>
        <source>%1, %2 needed</source>
        <translation>%1，需要 %2 个</translation>
    </message>
    <message>
        <source>Click Write to watch the ACKs come in.</source>
        <translation>单击“写入”，看一次写入如何得到 ACK。</translation>
    </message>
    <message>
        <source>No write is waiting for ACKs.</source>
        <translation>没有写入在等待 ACK。</translation>
    </message>
    <message>
        <source>ACKs</source>
        <translation>ACK</translation>
    </message>
    <message numerus="yes">
        <source>%n more writes</source>
        <translation>
            <numerusform>另有 %n 次写入在等待</numerusform>
        </translation>
    </message>
    <message>
        <source>a commit needs %1 of %2</source>
        <translation>提交需要 %2 个中的 %1 个</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路被切断</translation>
    </message>
    <message>
        <source>takes %1</source>
        <translation>需要 %1</translation>
    </message>
    <message>
        <source>FIFO queue for %1</source>
        <translation>%1 的 FIFO 队列</translation>
    </message>
    <message>
        <source>first out</source>
        <translation>先出</translation>
    </message>
    <message>
        <source>no connection</source>
        <translation>没有连接</translation>
    </message>
    <message>
        <source>empty log</source>
        <translation>日志为空</translation>
    </message>
    <message>
        <source>log ends at %1</source>
        <translation>日志止于 %1</translation>
    </message>
    <message>
        <source>log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>tree</source>
        <translation>znode 树</translation>
    </message>
    <message numerus="yes">
        <source>%n calls waiting</source>
        <translation>
            <numerusform>%n 个调用在等待</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %n more clients</source>
        <translation>
            <numerusform>另有 %n 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>local read</source>
        <translation>本地读取</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>连接中</translation>
    </message>
    <message>
        <source>Nothing can be written until a leader is elected.</source>
        <translation>选出 leader 之前无法写入。</translation>
    </message>
    <message>
        <source>Logs show only %1</source>
        <translation>每份日志只显示 %1</translation>
    </message>
    <message>
        <source>data: %1</source>
        <translation>数据：%1</translation>
    </message>
    <message>
        <source>This run has no Eureka servers. Lesson 18 compares Eureka with ZooKeeper.</source>
        <translation>本次运行没有 Eureka。第 18 课将它与 ZooKeeper 对比。</translation>
    </message>
    <message>
        <source>New run with Eureka</source>
        <translation>新建带 Eureka 的运行</translation>
    </message>
    <message>
        <source>servers list different instances</source>
        <translation>各服务器列出的实例不一致</translation>
    </message>
    <message>
        <source>set on %1</source>
        <translation>监听 %1</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Default watcher</source>
        <translation>默认 Watcher</translation>
    </message>
    <message>
        <source>Watcher %1</source>
        <translation>Watcher %1</translation>
    </message>
    <message>
        <source>last event:</source>
        <translation>最近收到的事件：</translation>
    </message>
    <message>
        <source>child: %1</source>
        <translation>子节点：%1</translation>
    </message>
    <message>
        <source>persistent: %1</source>
        <translation>持久：%1</translation>
    </message>
    <message>
        <source>recursive: %1</source>
        <translation>递归：%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>fires when this znode is created, set or deleted</source>
        <translation>此节点被创建、修改或删除时触发</translation>
    </message>
    <message>
        <source>fires when a direct child is created or deleted, or this znode is deleted</source>
        <translation>直接子节点被创建或删除，或此节点被删除时触发</translation>
    </message>
    <message>
        <source>a child is created or deleted, or this znode is deleted</source>
        <translation>子节点增删或此节点被删除时触发</translation>
    </message>
    <message>
        <source>a data and child watch that stays set</source>
        <translation>数据监听加子节点监听，触发后仍保留</translation>
    </message>
    <message>
        <source>a data watch on this whole subtree that stays set</source>
        <translation>此节点及其所有后代的数据监听，触发后仍保留</translation>
    </message>
    <message>
        <source>data watch</source>
        <translation>数据监听</translation>
    </message>
    <message>
        <source>child watch</source>
        <translation>子节点监听</translation>
    </message>
    <message>
        <source>persistent watch</source>
        <translation>持久监听</translation>
    </message>
    <message>
        <source>recursive watch</source>
        <translation>递归监听</translation>
    </message>
    <message>
        <source>pending: %1 by %2</source>
        <translation>待应用：%2 的 %1</translation>
    </message>
    <message>
        <source>pending: %1</source>
        <translation>待应用：%1</translation>
    </message>
</context>
<context>
    <name>Worksheet</name>
    <message>
        <source>Answer key: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>Worksheet: %1</source>
        <translation>练习：%1</translation>
    </message>
    <message>
        <source>%1 (given)</source>
        <translation>%1（已给出）</translation>
    </message>
    <message>
        <source>Answer key: do not distribute</source>
        <translation>答案：请勿发给学生</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>姓名：</translation>
    </message>
    <message>
        <source>Date:</source>
        <translation>日期：</translation>
    </message>
    <message>
        <source>Branch: %1</source>
        <translation>分支：%1</translation>
    </message>
    <message>
        <source>Setup</source>
        <translation>初始设置</translation>
    </message>
    <message>
        <source>%1 runs standalone: there is no election, and its own ACK is enough.</source>
        <translation>%1 以单机模式运行：不进行选举，有它自己的 ACK 就够了。</translation>
    </message>
    <message>
        <source>Voting servers: %1.</source>
        <translation>有投票权的服务器：%1。</translation>
    </message>
    <message>
        <source>Observers: %1.</source>
        <translation>observer：%1。</translation>
    </message>
    <message>
        <source>All servers are initially down.</source>
        <translation>起初全部停机。</translation>
    </message>
    <message>
        <source>Their disks are empty.</source>
        <translation>它们的磁盘是空的。</translation>
    </message>
    <message>
        <source>The table shows what is on their disks.</source>
        <translation>它们磁盘上的内容见下表。</translation>
    </message>
    <message>
        <source>&lt;b&gt;Disabled rule:&lt;/b&gt; %1 &lt;b&gt;Instead:&lt;/b&gt; %2</source>
        <translation>&lt;b&gt;这条规则已关闭：&lt;/b&gt;%1 &lt;b&gt;改为：&lt;/b&gt;%2</translation>
    </message>
    <message>
        <source>Nondefault settings: %1</source>
        <translation>特殊设置：%1</translation>
    </message>
    <message>
        <source>A packet takes %1 to arrive, and an fsync takes %2. initLimit is %3, and syncLimit is %4. The session timeout is %5 unless a step says otherwise. A zxid is written as epoch.counter.</source>
        <translation>数据包传输需要 %1，一次 fsync 需要 %2。initLimit：%3。syncLimit：%4。会话超时（步骤中另有说明的除外）：%5。zxid 写作“epoch.计数器”。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>运行过程</translation>
    </message>
    <message>
        <source>This run has no actions.</source>
        <translation>这次运行中没有任何操作。</translation>
    </message>
    <message>
        <source>Work from top to bottom.</source>
        <translation>请从上到下依次作答。</translation>
    </message>
    <message>
        <source>Write each vote as (server, epoch, zxid).</source>
        <translation>选票按“服务器、epoch、zxid”的顺序填写。</translation>
    </message>
    <message>
        <source>When a table uses one of your earlier answers, it refers to the answer by its label, such as &lt;i&gt;e1&lt;/i&gt;.</source>
        <translation>表格用到你前面的答案时，以该空的代号表示，例如 &lt;i&gt;e1&lt;/i&gt;。</translation>
    </message>
    <message>
        <source>A leader counts its own ACK and stops counting once it commits. Skip any cell with a dash: that answer depends on timing.</source>
        <translation>leader 自己的 ACK 也计入，提交之后不再计数。标有短横线的空取决于时序，不必填写。</translation>
    </message>
    <message>
        <source>Each question refers to the steps that follow it.</source>
        <translation>每个问题针对的是它后面的步骤。</translation>
    </message>
    <message>
        <source>The run continues, but this worksheet stops at %1 to save space.</source>
        <translation>运行还在继续。为节省篇幅，本练习到 %1 为止。</translation>
    </message>
    <message>
        <source>%1 calls %2 %3.</source>
        <translation>%1 调用 %2 %3。</translation>
    </message>
    <message>
        <source>%1 starts writing continuously.</source>
        <translation>%1 开始连续写入。</translation>
    </message>
    <message>
        <source>%1 stops writing.</source>
        <translation>%1 停止写入。</translation>
    </message>
    <message>
        <source>%1 starts the recipe on %2.</source>
        <translation>%1 参与 %2 上的典型应用。</translation>
    </message>
    <message>
        <source>%1 ends the recipe on %2.</source>
        <translation>%1 退出 %2 上的典型应用。</translation>
    </message>
    <message>
        <source>Next to arrive: %1.</source>
        <translation>接下来到达的是：%1。</translation>
    </message>
    <message>
        <source>This packet is lost: %1.</source>
        <translation>这个数据包丢失：%1。</translation>
    </message>
    <message>
        <source>&lt;b&gt;Election %1&lt;/b&gt; ends at %2. The following servers take part.</source>
        <translation>&lt;b&gt;第 %1 次选举&lt;/b&gt;，于 %2 结束。参加的服务器如下。</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>epoch</translation>
    </message>
    <message>
        <source>Last zxid</source>
        <translation>最新 zxid</translation>
    </message>
    <message>
        <source>First vote</source>
        <translation>第一张选票</translation>
    </message>
    <message>
        <source>Final vote</source>
        <translation>最终选票</translation>
    </message>
    <message>
        <source>Leader: %1</source>
        <translation>leader：%1</translation>
    </message>
    <message>
        <source>New epoch: %1 = %2</source>
        <translation>新的 epoch：%1 = %2</translation>
    </message>
    <message>
        <source>The values marked “given” cannot be derived from this table. They depend on which packets arrived in time.</source>
        <translation>已给出的值无法从本表推出：它取决于哪些数据包及时到达。</translation>
    </message>
    <message>
        <source>a client</source>
        <translation>某个客户端</translation>
    </message>
    <message>
        <source>A session is opened for %1</source>
        <translation>为 %1 创建会话</translation>
    </message>
    <message>
        <source>The session for %1 expires</source>
        <translation>%1 的会话过期</translation>
    </message>
    <message>
        <source>The session for %1 is closed</source>
        <translation>%1 的会话关闭</translation>
    </message>
    <message>
        <source>An empty container is deleted</source>
        <translation>删除一个空的容器节点</translation>
    </message>
    <message>
        <source>A write by %1</source>
        <translation>%1 的一次写入</translation>
    </message>
    <message>
        <source>%1 %2, by %3</source>
        <translation>%3 的 %1 %2</translation>
    </message>
    <message>
        <source>Proposed at</source>
        <translation>提议时刻</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>ACKs needed</source>
        <translation>所需 ACK 数</translation>
    </message>
    <message>
        <source>ACKs counted</source>
        <translation>计入的 ACK 数</translation>
    </message>
    <message>
        <source>Additional transactions not listed here: %1</source>
        <translation>此处未列出的后续事务：%1</translation>
    </message>
    <message>
        <source>%1, proposed by the winner of election %2</source>
        <translation>%1，由第 %2 次选举的 leader 提议</translation>
    </message>
    <message>
        <source>%1, not committed</source>
        <translation>%1，未提交</translation>
    </message>
    <message>
        <source>&lt;b&gt;Question %1.&lt;/b&gt; %2</source>
        <translation>&lt;b&gt;问题 %1&lt;/b&gt;&#x3000;%2</translation>
    </message>
    <message>
        <source>Misconception: %1</source>
        <translation>误区：%1</translation>
    </message>
    <message>
        <source>Answer and reason: %1</source>
        <translation>答案及理由：%1</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>理由：%1</translation>
    </message>
    <message>
        <source>The lesson does not provide an explanation.</source>
        <translation>课程没有给出。</translation>
    </message>
    <message>
        <source>Fill in everything above before you continue.</source>
        <translation>请先填完上面的内容，再往下看。</translation>
    </message>
    <message>
        <source>No packets arrive for the next %1.</source>
        <translation>%1 之内没有任何东西到达。</translation>
    </message>
    <message>
        <source>In this run, we also choose which packet arrives next. Not all of those choices are listed.</source>
        <translation>我们还会指定下一个到达的数据包，这些步骤没有全部列出。</translation>
    </message>
    <message>
        <source>We run the command shown on the right.</source>
        <translation>我们执行右侧的命令。</translation>
    </message>
</context>
<context>
    <name>zab</name>
    <message>
        <source>Specify what to measure: &apos;zab bench engine&apos; or &apos;zab bench ui&apos;.</source>
        <translation>请指定测量对象：zab bench engine 或 zab bench ui。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a zab command. See &apos;zab --help&apos;.</source>
        <translation>zab 没有“%1”这个命令；“zab --help”列出全部命令。</translation>
    </message>
    <message>
        <source>Option %1 requires a value.</source>
        <translation>选项 %1 需要一个值。</translation>
    </message>
    <message>
        <source>Unknown option &apos;%1&apos;. See &apos;zab --help&apos;.</source>
        <translation>未知选项“%1”；“zab --help”列出全部选项。</translation>
    </message>
    <message>
        <source>The seed must be a number below 2^64, not &apos;%1&apos;.</source>
        <translation>种子应为小于 2 的 64 次方的数，而不是“%1”。</translation>
    </message>
    <message>
        <source>Unexpected argument &apos;%1&apos;: zab runs one file at a time.</source>
        <translation>多余的参数“%1”：zab 一次只运行一个文件。</translation>
    </message>
    <message>
        <source>No file given. Usage: zab run FILE</source>
        <translation>未指定文件。用法：zab run FILE</translation>
    </message>
    <message>
        <source>The number of seconds must be greater than 0 and at most 60, not &apos;%1&apos;.</source>
        <translation>秒数应大于 0 且不超过 60，而不是“%1”。</translation>
    </message>
    <message>
        <source>Cannot read the file &apos;%1&apos;: %2.</source>
        <translation>无法读取文件“%1”：%2。</translation>
    </message>
    <message>
        <source>it is a folder</source>
        <translation>它是文件夹</translation>
    </message>
    <message>
        <source>Cannot write the trace to &apos;%1&apos;: %2.</source>
        <translation>无法把轨迹写入“%1”：%2。</translation>
    </message>
    <message>
        <source>All expectations hold (%1 checked).</source>
        <translation>全部 %1 条预期成立。</translation>
    </message>
    <message>
        <source>Virtual time: %1. Events: %2.</source>
        <translation>虚拟时间 %1，事件 %2 个。</translation>
    </message>
    <message>
        <source>%1: %2 is violated at %3 (event %4).</source>
        <translation>%1：%2 在 %3 被违反（事件 %4）。</translation>
    </message>
    <message>
        <source>Cannot overwrite &apos;%1&apos;: it is the input file.</source>
        <translation>不能覆盖“%1”：它是输入文件。</translation>
    </message>
    <message>
        <source>down</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>refused to start</source>
        <translation>拒绝启动</translation>
    </message>
    <message>
        <source>exited</source>
        <translation>进程已退出</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Round</source>
        <translation>轮次（逻辑时钟）</translation>
    </message>
    <message>
        <source>Current vote</source>
        <translation>当前选票</translation>
    </message>
    <message>
        <source>%1, zxid %2, epoch %3</source>
        <translation>%1，zxid %2，epoch %3</translation>
    </message>
    <message>
        <source>Matching votes</source>
        <translation>得票</translation>
    </message>
    <message>
        <source>%1 so far, %2 needed</source>
        <translation>%1，需要 %2</translation>
    </message>
    <message>
        <source>Vote from %1</source>
        <translation>来自 %1 的选票</translation>
    </message>
    <message>
        <source>%1, zxid %2, round %3</source>
        <translation>%1，zxid %2，第 %3 轮</translation>
    </message>
    <message>
        <source>acceptedEpoch</source>
        <translation>acceptedEpoch</translation>
    </message>
    <message>
        <source>currentEpoch</source>
        <translation>currentEpoch</translation>
    </message>
    <message>
        <source>Applied up to</source>
        <translation>已应用到</translation>
    </message>
    <message>
        <source>Logged up to</source>
        <translation>日志写到</translation>
    </message>
    <message>
        <source>On disk up to</source>
        <translation>已落盘到</translation>
    </message>
    <message>
        <source>Log on disk</source>
        <translation>磁盘上的日志</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>fsync time</source>
        <translation>fsync 耗时</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode 数</translation>
    </message>
    <message>
        <source>Watches</source>
        <translation>监听数</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Process</source>
        <translation>进程</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>leader</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>observer: does not vote or send ACKs</source>
        <translation>observer：从不投票，从不确认</translation>
    </message>
    <message>
        <source>Weight, group</source>
        <translation>权重，组</translation>
    </message>
    <message>
        <source>Serves clients</source>
        <translation>对外服务</translation>
    </message>
    <message>
        <source>yes, %1 connected</source>
        <translation>是，%1 个会话</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>Synchronized</source>
        <translation>已同步</translation>
    </message>
    <message>
        <source>Outstanding</source>
        <translation>待提交</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>held: the link is cut</source>
        <translation>滞留：链路已切断</translation>
    </message>
    <message>
        <source>in the sender&apos;s queue</source>
        <translation>在发送方的队列中</translation>
    </message>
    <message>
        <source>in flight</source>
        <translation>传输中</translation>
    </message>
    <message>
        <source>Arrives</source>
        <translation>到达时间</translation>
    </message>
    <message>
        <source>Vote</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>Stale</source>
        <translation>过时</translation>
    </message>
    <message>
        <source>from a round older than the receiver&apos;s</source>
        <translation>轮次比接收方的旧</translation>
    </message>
    <message>
        <source>zxid</source>
        <translation>zxid</translation>
    </message>
    <message>
        <source>proposal from %1</source>
        <translation>%1 的提议</translation>
    </message>
    <message>
        <source>Acknowledged by</source>
        <translation>已确认的服务器</translation>
    </message>
    <message>
        <source>Needed</source>
        <translation>需要</translation>
    </message>
    <message>
        <source>client, crashed</source>
        <translation>客户端，已崩溃</translation>
    </message>
    <message>
        <source>client, session expired</source>
        <translation>客户端，会话已过期</translation>
    </message>
    <message>
        <source>client of %1</source>
        <translation>%1 的客户端</translation>
    </message>
    <message>
        <source>client, not connected</source>
        <translation>客户端，未连接</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>no longer in memory</source>
        <translation>太久以前，已不在内存中</translation>
    </message>
    <message>
        <source>Go to this point in the run to recompute it.</source>
        <translation>转到这个时间点即可重新计算。</translation>
    </message>
    <message>
        <source>Last zxid seen</source>
        <translation>见过的最新 zxid</translation>
    </message>
    <message>
        <source>Replies received</source>
        <translation>已收到的应答</translation>
    </message>
    <message>
        <source>Last request</source>
        <translation>上次请求</translation>
    </message>
    <message>
        <source>Last reply</source>
        <translation>上次应答</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>link, cut</source>
        <translation>链路，已切断</translation>
    </message>
    <message>
        <source>link, cut one way</source>
        <translation>链路，单向切断</translation>
    </message>
    <message>
        <source>link</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>Quorum connection</source>
        <translation>服务器间连接</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>丢包率</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>Packets in flight</source>
        <translation>传输中的数据包</translation>
    </message>
    <message>
        <source>znode as %1 sees it</source>
        <translation>%1 所见的 znode</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>version</source>
        <translation>version</translation>
    </message>
    <message>
        <source>czxid</source>
        <translation>czxid</translation>
    </message>
    <message>
        <source>mzxid</source>
        <translation>mzxid</translation>
    </message>
    <message>
        <source>pzxid</source>
        <translation>pzxid</translation>
    </message>
    <message>
        <source>ephemeralOwner</source>
        <translation>ephemeralOwner</translation>
    </message>
    <message>
        <source>Children</source>
        <translation>子节点</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>on its children</source>
        <translation>子节点</translation>
    </message>
    <message>
        <source>on its data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>rule %1, %2, section %3</source>
        <translation>规则 %1，%2，第 %3 节</translation>
    </message>
    <message>
        <source>caused by %1</source>
        <translation>起因：%1</translation>
    </message>
    <message>
        <source>led to %1</source>
        <translation>结果：%1</translation>
    </message>
    <message>
        <source>simulator rule %1, not part of ZooKeeper</source>
        <translation>模拟器的规则 %1，不属于 ZooKeeper</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>抖动</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>does not exist on %1</source>
        <translation>不在 %1 的树中</translation>
    </message>
    <message>
        <source>There is not enough memory for this run.</source>
        <translation>内存不足，无法完成这次运行。</translation>
    </message>
    <message>
        <source>Cannot write to standard output.</source>
        <translation>无法写入标准输出。</translation>
    </message>
    <message>
        <source>The trace and the digest cannot both go to standard output. Write the trace to a file.</source>
        <translation>轨迹和摘要不能同时写到标准输出；请把轨迹写入文件。</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>SendThread: state</source>
        <translation>SendThread：状态</translation>
    </message>
    <message>
        <source>SendThread: outgoing queue</source>
        <translation>SendThread：outgoingQueue（待发送）</translation>
    </message>
    <message>
        <source>SendThread: pending queue</source>
        <translation>SendThread：pendingQueue（待应答）</translation>
    </message>
    <message>
        <source>EventThread: current callback</source>
        <translation>EventThread：正在回调</translation>
    </message>
    <message>
        <source>%1, until %2</source>
        <translation>%1，到 %2 为止</translation>
    </message>
    <message>
        <source>EventThread: waiting events</source>
        <translation>EventThread：等待的事件</translation>
    </message>
    <message>
        <source>EventThread: time per callback</source>
        <translation>EventThread：每个回调需要</translation>
    </message>
    <message>
        <source>Watches: data</source>
        <translation>监听：数据</translation>
    </message>
    <message>
        <source>Watches: exist</source>
        <translation>监听：exist</translation>
    </message>
    <message>
        <source>Watches: child</source>
        <translation>监听：子节点</translation>
    </message>
    <message>
        <source>frozen (packets waiting in its socket: %1, deferred calls: %2)</source>
        <translation>冻结；套接字里的包：%1，留待恢复后的调用：%2</translation>
    </message>
    <message>
        <source>%1 authenticated as</source>
        <translation>%1 已认证的身份</translation>
    </message>
    <message>
        <source>%1, a notification</source>
        <translation>%1，通知</translation>
    </message>
    <message>
        <source>%1, a ping</source>
        <translation>%1，ping</translation>
    </message>
    <message>
        <source>%1, auth</source>
        <translation>%1，auth</translation>
    </message>
    <message>
        <source>xid</source>
        <translation>xid</translation>
    </message>
    <message>
        <source>default watcher</source>
        <translation>默认 Watcher</translation>
    </message>
    <message>
        <source>SendThread: last xid</source>
        <translation>SendThread：最近的 xid</translation>
    </message>
    <message>
        <source>SendThread: server list</source>
        <translation>SendThread：服务器列表</translation>
    </message>
    <message>
        <source>SendThread: sleeping</source>
        <translation>SendThread：休眠</translation>
    </message>
    <message>
        <source>until %1; will try %2 next</source>
        <translation>到 %1，然后尝试 %2</translation>
    </message>
    <message>
        <source>SendThread: auth sent on each connection</source>
        <translation>SendThread：每次连接时发送的认证信息</translation>
    </message>
    <message>
        <source>EventThread: still running for old handles</source>
        <translation>EventThread：旧句柄的，仍在回调</translation>
    </message>
    <message>
        <source>Watches: persistent</source>
        <translation>监听：持久</translation>
    </message>
    <message>
        <source>Watches: persistent recursive</source>
        <translation>监听：持久递归</translation>
    </message>
    <message>
        <source>see %1</source>
        <translation>参见 %1</translation>
    </message>
    <message>
        <source>%1 in %2: %3</source>
        <translation>%2 中的 %1：%3</translation>
    </message>
    <message>
        <source>transaction %1: %2</source>
        <translation>事务 %1：%2</translation>
    </message>
    <message>
        <source>Recipe</source>
        <translation>典型应用</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%2 处的%1</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>Fencing token</source>
        <translation>防护令牌</translation>
    </message>
    <message>
        <source>%1 (the zxid of the transaction that created its znode)</source>
        <translation>%1，创建它的 znode 的 zxid</translation>
    </message>
    <message>
        <source>Waiting for</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>自</translation>
    </message>
    <message>
        <source>Known state</source>
        <translation>已知状态</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>资源</translation>
    </message>
    <message>
        <source>highest token %1; writes: %2 accepted, %3 rejected</source>
        <translation>最大令牌 %1；写入：接受 %2 次，拒绝 %3 次</translation>
    </message>
    <message>
        <source>its znode %1</source>
        <translation>它的 znode %1</translation>
    </message>
    <message>
        <source>client %1 and its session</source>
        <translation>客户端 %1 及其会话</translation>
    </message>
    <message>
        <source>%1, with xid -4</source>
        <translation>%1，用 xid -4</translation>
    </message>
    <message>
        <source>Watches: not listed here</source>
        <translation>监听：未列出</translation>
    </message>
    <message>
        <source>%1 (cut off whenever that server is)</source>
        <translation>%1，随它一起被切断</translation>
    </message>
    <message>
        <source>queued %1 → %2: %3</source>
        <translation>在队列 %1 → %2 中：%3</translation>
    </message>
    <message>
        <source>in flight %1 → %2: %3</source>
        <translation>传输中 %1 → %2：%3</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>container: the leader deletes it after its last child is deleted</source>
        <translation>容器节点：最后一个子节点消失后，leader 会删除它</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Pending replies</source>
        <translation>等待的应答数</translation>
    </message>
    <message>
        <source>The folder &apos;%1&apos; does not exist or is not writable.</source>
        <translation>文件夹“%1”不存在或不可写。</translation>
    </message>
    <message>
        <source>%1 takes a number from %2 to %3, not &apos;%4&apos;.</source>
        <translation>%1 需要一个从 %2 到 %3 的数，而不是“%4”。</translation>
    </message>
    <message>
        <source>--seeds takes a number or a range such as 1..1000, not &apos;%1&apos;.</source>
        <translation>--seeds 需要一个数或一个范围（如 1..1000），而不是“%1”。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a rule that can be disabled. Use a name such as fsync-before-ack.</source>
        <translation>“%1”不是可以关闭的规则；规则的例子是 fsync-before-ack。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a ZooKeeper release. Use a version such as 3.4.11.</source>
        <translation>“%1”不是 ZooKeeper 的一个版本；版本的例子是 3.4.11。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a bug that ZabLab simulates. Use an ID such as ZOOKEEPER-2845.</source>
        <translation>“%1”不是可以演示的缺陷；缺陷的例子是 ZOOKEEPER-2845。</translation>
    </message>
    <message>
        <source>ZooKeeper %1 is not affected by %2.</source>
        <translation>ZooKeeper %1 没有缺陷 %2。</translation>
    </message>
    <message>
        <source>Cannot write the run to &apos;%1&apos;: %2.</source>
        <translation>运行无法写入“%1”：%2。</translation>
    </message>
    <message>
        <source>%1 runs in %2 s: %3 seeds per second, %4 virtual seconds per CPU second.</source>
        <translation>%2 秒内 %1 次运行：每秒 %3 个种子，每 CPU 秒 %4 虚拟秒。</translation>
    </message>
    <message>
        <source>%1 of %2 seeds, %3 per second</source>
        <translation>%2 个种子中的 %1 个，每秒 %3 个</translation>
    </message>
    <message>
        <source>Event types that never occurred:</source>
        <translation>从未出现的事件种类：</translation>
    </message>
    <message>
        <source>Rules that were never applied:</source>
        <translation>从未触发的规则：</translation>
    </message>
    <message>
        <source>Seed %1 violates %2: %3</source>
        <translation>种子 %1 违反 %2：%3</translation>
    </message>
    <message>
        <source>Seed %1 causes an internal engine error: %2</source>
        <translation>种子 %1 导致引擎内部错误：%2</translation>
    </message>
    <message>
        <source>Written to %1.</source>
        <translation>已写入 %1。</translation>
    </message>
    <message>
        <source>%1 states generated, %2 distinct, depth %3, queue %4, %5 distinct/s, %6 MB</source>
        <translation>已生成状态 %1，不同状态 %2，深度 %3，队列 %4，每秒不同状态 %5，%6 MB</translation>
    </message>
    <message>
        <source>Server-to-server rules applied: %1 of %2. Never applied: %3</source>
        <translation>服务器之间的规则中起过作用的：%1 / %2。从未起作用：%3</translation>
    </message>
    <message>
        <source>The search was canceled.</source>
        <translation>搜索已取消。</translation>
    </message>
    <message>
        <source>%1 is violated: %2</source>
        <translation>违反了 %1：%2</translation>
    </message>
    <message>
        <source>CPU time: %1 s</source>
        <translation>CPU 时间：%1 s</translation>
    </message>
    <message>
        <source>Unexpected argument &apos;%1&apos;: zab explore takes only one file.</source>
        <translation>多余的参数“%1”：zab 一次只搜索一个文件。</translation>
    </message>
    <message>
        <source>No file given. Usage: zab explore FILE</source>
        <translation>未指定文件。用法：zab explore FILE</translation>
    </message>
    <message>
        <source>--jobs requires --order breadth: a depth-first search follows one path at a time.</source>
        <translation>深度优先一次只走一条路：--jobs 只用于 --order breadth。</translation>
    </message>
    <message>
        <source>--order takes breadth or depth, not &apos;%1&apos;.</source>
        <translation>--order 只能是 breadth 或 depth，不能是“%1”。</translation>
    </message>
    <message>
        <source>--memory takes a size such as 512M or 2G, not &apos;%1&apos;.</source>
        <translation>--memory 需要一个大小，例如 512M 或 2G，而不是“%1”。</translation>
    </message>
    <message>
        <source>--symmetry takes on or off, not &apos;%1&apos;.</source>
        <translation>--symmetry 只能是 on 或 off，不能是“%1”。</translation>
    </message>
    <message>
        <source>ZabLab does not simulate any bugs in ZooKeeper %1.</source>
        <translation>ZabLab 没有模拟 ZooKeeper %1 的任何缺陷。</translation>
    </message>
    <message>
        <source>%1 virtual seconds, %2 inputs, %3 events, %4 operations answered, %5 commits, %6 leaders, %7 crashes; longest recovery: %8 s; %9.</source>
        <translation>虚拟时间 %1 秒，%2 个输入，%3 个事件，%4 个已应答的操作，%5 次提交，%6 个 leader，%7 次崩溃；%8 秒内恢复；%9。</translation>
    </message>
    <message>
        <source>%1 runs ended because a disk lied about fsync, and %2 could not be checked for recovery</source>
        <translation>%1 次运行因说谎的磁盘而结束，%2 次无法检查是否恢复</translation>
    </message>
    <message>
        <source>A smaller run also violates %1: zab chaos %2</source>
        <translation>更小的运行违反 %1：zab chaos %2</translation>
    </message>
    <message>
        <source>%1 holds in every state visited.</source>
        <translation>%1 在访问过的每个状态中都成立。</translation>
    </message>
    <message>
        <source>All ensemble and client properties hold in every state visited.</source>
        <translation>集群及其客户端的每个性质在访问过的每个状态中都成立。</translation>
    </message>
    <message>
        <source>All states were visited. %1</source>
        <translation>已看遍所有状态。%1</translation>
    </message>
    <message>
        <source>Some paths were cut off at the depth limit, so not all states were visited. %1</source>
        <translation>路径在此深度被截断，没有看遍所有状态。%1</translation>
    </message>
    <message>
        <source>All states up to this depth were visited. %1</source>
        <translation>已看遍此深度以内的所有状态。%1</translation>
    </message>
    <message>
        <source>The search stopped at the state limit. %1</source>
        <translation>搜索到指定的状态数为止。%1</translation>
    </message>
    <message>
        <source>The search ran out of memory before visiting all states. Increase --memory or allow fewer writes and faults. %1</source>
        <translation>没有看遍所有状态，内存已用完；请增大内存（--memory），或减少写入和故障。%1</translation>
    </message>
    <message>
        <source>The model checker cannot check %1, which depends on time or recipes. Use zab chaos or the app instead.</source>
        <translation>模型检查无法检查 %1，因为它与时间或典型应用有关。请改用 zab chaos 或图形程序。</translation>
    </message>
    <message>
        <source>Cannot write to &apos;%1&apos;.</source>
        <translation>无法写入文件“%1”。</translation>
    </message>
    <message>
        <source>Internal engine error: %1</source>
        <translation>引擎内部错误：%1</translation>
    </message>
    <message>
        <source>%1: %2 commands were skipped in total.</source>
        <translation>%1：一共略去了 %2 条命令。</translation>
    </message>
    <message>
        <source>full: cannot write snapshots or epochs</source>
        <translation>已满：快照和 epoch 都写不进去</translation>
    </message>
    <message>
        <source>full: cannot write transactions</source>
        <translation>已满：事务写不进去</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>文件备份</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>到 %1 为止</translation>
    </message>
    <message>
        <source>voters: %1</source>
        <translation>投票者：%1</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>已切断</translation>
    </message>
    <message>
        <source>cut off from %1</source>
        <translation>与 %1 之间已切断</translation>
    </message>
    <message>
        <source>Cannot measure the UI because zablab failed to start. It must be in the same folder as zab.</source>
        <translation>无法测量窗口：应与 zab 在同一文件夹中的 zablab 不能运行。</translation>
    </message>
    <message>
        <source>Nothing can happen after the last command, so there is nothing to search. Allow some events with an &apos;explore&apos; line or an option such as --crashes 1.</source>
        <translation>最后一条命令之后什么都不会发生，所以没有可搜索的内容。请用 &apos;explore&apos; 行或 --crashes 1 这样的选项允许一些事件发生。</translation>
    </message>
    <message>
        <source>Co-located with</source>
        <translation>位于哪台服务器旁</translation>
    </message>
    <message>
        <source>The %1-step counterexample was written to %2</source>
        <translation>反例（共 %1 步）已写入 %2</translation>
    </message>
    <message>
        <source>Some servers are interchangeable, so up to %1 states count as one (use --symmetry off to count them separately).</source>
        <translation>这里有服务器可以互换位置：最多 %1 个状态算作一个（--symmetry off：各算各的）。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>At the end: %1 | %2</source>
        <translation>结束时：%1 | %2</translation>
    </message>
    <message>
        <source>%1: %2 | %3</source>
        <translation>%1：%2 | %3</translation>
    </message>
    <message>
        <source>No differences.</source>
        <translation>没有差异。</translation>
    </message>
    <message>
        <source>Differences not shown: %1.</source>
        <translation>另有 %1 处差异。</translation>
    </message>
    <message>
        <source>Comparisons that hold: %1 of %2.</source>
        <translation>成立的对比：%1 项（共 %2 项）。</translation>
    </message>
    <message>
        <source>This file has no branches.</source>
        <translation>此文件没有分支。</translation>
    </message>
    <message>
        <source>Use --branch to choose one of this file&apos;s branches: %1.</source>
        <translation>请用 --branch 选择此文件的一个分支：%1。</translation>
    </message>
    <message>
        <source>The folder &apos;%1&apos; has no .lab files.</source>
        <translation>文件夹 &apos;%1&apos; 中没有 .lab 文件。</translation>
    </message>
    <message>
        <source>not checked (--one-language)</source>
        <translation>未检查（--one-language）</translation>
    </message>
    <message>
        <source>No files given. Usage: zab check FILE...</source>
        <translation>未指定文件。用法：zab check FILE...</translation>
    </message>
    <message>
        <source>Correct: %1</source>
        <translation>正确：%1</translation>
    </message>
    <message>
        <source>Wrong: %1. Misconception: %2</source>
        <translation>错误：%1。误区：%2</translation>
    </message>
    <message>
        <source>No file given. Usage: zab worksheet FILE --out OUT.pdf</source>
        <translation>未指定文件。用法：zab worksheet FILE --out OUT.pdf</translation>
    </message>
    <message>
        <source>--out takes a file name ending in .pdf or .html.</source>
        <translation>--out 后面应是以 .pdf 或 .html 结尾的文件名。</translation>
    </message>
    <message>
        <source>--lang takes en or zh_CN, not &apos;%1&apos;.</source>
        <translation>--lang 只能是 en 或 zh_CN，不能是“%1”。</translation>
    </message>
    <message>
        <source>Cannot write the worksheet to &apos;%1&apos;: %2.</source>
        <translation>无法把练习写入 &apos;%1&apos;：%2。</translation>
    </message>
    <message>
        <source>Files: %1. Expectations: %2. Questions: %3. Options tried: %4. Claims in captions (for Chinese, only names and numbers): %5. Texts in both languages: %7. Problems: %6.</source>
        <translation>文件：%1。期望：%2。问题：%3。试过的选项：%4。句中的陈述（中文句子只核对名称和数字）：%5。双语文字：%7。发现的错误：%6。</translation>
    </message>
    <message>
        <source>Why: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>This range is too long to show in full, so part of it is omitted. Choose a shorter range to see every step.</source>
        <translation>这一段太长，无法完整呈现，所以略去了一部分。选短一些的一段，就能保留每一步。</translation>
    </message>
    <message>
        <source>The range &apos;%1&apos; ends before it starts.</source>
        <translation>片段“%1”的结束早于开始。</translation>
    </message>
    <message>
        <source>Cannot write to &apos;%1&apos;: %2.</source>
        <translation>无法写入“%1”：%2。</translation>
    </message>
    <message>
        <source>Cannot create the folder &apos;%1&apos;.</source>
        <translation>无法创建文件夹“%1”。</translation>
    </message>
    <message>
        <source>--size takes a width and height from %1 to %2, such as 1280x720, not &apos;%3&apos;.</source>
        <translation>--size 的宽和高须在 %1 到 %2 之间，例如 1280x720，而不是“%3”。</translation>
    </message>
    <message>
        <source>Unexpected option %1: zab export writes one file at a time.</source>
        <translation>多余的选项 %1：zab export 一次只写一个文件。</translation>
    </message>
    <message>
        <source>--theme takes light or dark, not &apos;%1&apos;.</source>
        <translation>--theme 只接受 light 或 dark，而不是“%1”。</translation>
    </message>
    <message>
        <source>No format given. Specify one of %1, followed by the output file name.</source>
        <translation>未指定格式。请给出 %1 中的一个，以及要写入的文件名。</translation>
    </message>
    <message>
        <source>--all can only be used with --html FOLDER.</source>
        <translation>--all 只能这样使用：--all --html 文件夹。</translation>
    </message>
    <message>
        <source>No file given. Usage: zab export FILE --svg OUT.svg</source>
        <translation>未指定文件。用法：zab export FILE --svg OUT.svg</translation>
    </message>
    <message>
        <source>--timeline requires --svg, --png, or --pdf.</source>
        <translation>--timeline 只能和 --svg、--png 或 --pdf 一起使用。</translation>
    </message>
    <message>
        <source>Multiple --at options work only for a storyboard. For a range, use --at FROM..TO.</source>
        <translation>多个 --at 只用于生成分镜图。片段请写成 --at FROM..TO。</translation>
    </message>
    <message>
        <source>The file is damaged, so only the readable part is used: %1</source>
        <translation>文件已损坏，只使用了能读出的部分：%1</translation>
    </message>
    <message>
        <source>There can be at most %1 servers, including observers.</source>
        <translation>服务器最多 %1 台，包括 observer。</translation>
    </message>
    <message>
        <source>The last server&apos;s port would be above 65535.</source>
        <translation>最后一台服务器的端口会超过 65535。</translation>
    </message>
    <message>
        <source>--listen takes one of this machine&apos;s IPv4 addresses or 0.0.0.0, not &apos;%1&apos;.</source>
        <translation>--listen 需要本机的 IPv4 地址或 0.0.0.0，而不是“%1”。</translation>
    </message>
    <message>
        <source>--speed takes real or max, not &apos;%1&apos;.</source>
        <translation>--speed 需要 real 或 max，而不是“%1”。</translation>
    </message>
    <message>
        <source>Unknown setting &apos;%1&apos; for --set. Supported settings: %2.</source>
        <translation>--set 不支持配置项“%1”。支持的配置项：%2。</translation>
    </message>
    <message>
        <source>&apos;step&apos; is not available with real clients, because time runs continuously.</source>
        <translation>有真实客户端时，时间只能连续运行：不能使用 step。</translation>
    </message>
    <message>
        <source>zab serve cannot run a script that has branches.</source>
        <translation>zab serve 只能运行没有分支的脚本。</translation>
    </message>
    <message>
        <source>Real client at</source>
        <translation>真实客户端，地址</translation>
    </message>
    <message>
        <source>TTL: the leader deletes it once it has no children and has not been modified for %1</source>
        <translation>带存活时间：没有子节点且 %1 内未被写入时，leader 会删除它</translation>
    </message>
    <message>
        <source>Anyone who can reach %1 can read and change all znodes: there is no login or encryption.</source>
        <translation>凡是能访问 %1 的人都可以读取和修改所有 znode：没有登录，也没有加密。</translation>
    </message>
    <message>
        <source>%1 (each write takes %2)</source>
        <translation>%1 个（每次写入需 %2）</translation>
    </message>
    <message>
        <source>Throttled clients</source>
        <translation>被限流的客户端</translation>
    </message>
    <message>
        <source>Waiting to be checked (prepare)</source>
        <translation>待检查（prepare）</translation>
    </message>
    <message>
        <source>Znodes with pending changes</source>
        <translation>即将改变的 znode</translation>
    </message>
    <message>
        <source>Waiting to be applied (final)</source>
        <translation>待应用（final）</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is a .lab file, so this command will not overwrite it. Choose another name.</source>
        <translation>“%1”是 .lab 文件，zab 不会覆盖它。请换一个名字。</translation>
    </message>
    <message>
        <source>S%1 refuses to start from the data on its disk: %2.</source>
        <translation>S%1 拒绝从它的文件启动：%2。</translation>
    </message>
    <message>
        <source>Waiting for fsync (log)</source>
        <translation>待 fsync（日志）</translation>
    </message>
    <message>
        <source>Waiting for a commit</source>
        <translation>等待提交</translation>
    </message>
    <message>
        <source>The script was stopped early, so the expectations from line %1 onward were not checked.</source>
        <translation>脚本提前结束：从第 %1 行起的预期未被检查。</translation>
    </message>
    <message>
        <source>For example: crash 2, crash leader, restart 2, freeze 2, thaw all, partition 1 | 2 3, heal, fsync all 2s, cut C201, quit.</source>
        <translation>例如：crash 2、crash leader、restart 2、freeze 2、thaw all、partition 1 | 2 3、heal、fsync all 2s、cut C201、quit。</translation>
    </message>
    <message>
        <source>There is no leader right now.</source>
        <translation>目前没有 leader。</translation>
    </message>
    <message>
        <source>--set takes NAME=VALUE, not &apos;%1&apos;.</source>
        <translation>--set 的写法是 NAME=VALUE，而不是“%1”。</translation>
    </message>
    <message>
        <source>--set forceSync takes yes or no, not &apos;%1&apos;.</source>
        <translation>--set forceSync 只接受 yes 或 no，而不是“%1”。</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; is not a valid value for %3.</source>
        <translation>%1：“%2”不是 %3 的有效值。</translation>
    </message>
    <message>
        <source>The servers in %1 do not match the command-line options. Specify them in only one place.</source>
        <translation>%1 中的服务器与选项所指定的不一致；请只在一处指定。</translation>
    </message>
    <message>
        <source>Commands on standard input run in real time, so &apos;run&apos;, &apos;pass&apos;, and &apos;expect&apos; work only in a script.</source>
        <translation>标准输入只接受命令，时间是真实的；run、pass 和 expect 请写在脚本里。</translation>
    </message>
    <message>
        <source>Unknown command. Type &apos;help&apos; for examples.</source>
        <translation>没有这个命令。输入 help 可查看示例。</translation>
    </message>
    <message>
        <source>Cannot create the folder &apos;%1&apos;: %2.</source>
        <translation>无法创建文件夹“%1”：%2。</translation>
    </message>
    <message>
        <source>Unknown release &apos;%1&apos; for --as-in. Supported releases: %2.</source>
        <translation>--as-in 不认识版本“%1”。可用的版本：%2。</translation>
    </message>
    <message>
        <source>The file &apos;%1&apos; exceeds ZabLab&apos;s 1 GB limit.</source>
        <translation>文件“%1”超过 1 GB，ZabLab 最多只能打开这么大的文件。</translation>
    </message>
    <message>
        <source>Measures the engine&apos;s speed and prints JSON.</source>
        <translation>测量引擎速度，输出 JSON。</translation>
    </message>
    <message>
        <source>Seconds for each measurement (default: 1)</source>
        <translation>每项测量的秒数（默认：1）</translation>
    </message>
    <message>
        <source>Measures UI latency in a long run and prints JSON. Needs no display.</source>
        <translation>在一次长时间的运行中测量界面延迟，输出 JSON。不需要显示器。</translation>
    </message>
    <message>
        <source>Number of events in the run (default: 1000000)</source>
        <translation>运行中的事件数（默认：1000000）</translation>
    </message>
    <message>
        <source>Chaos testing: simulates random runs with all kinds of faults. If a run violates
a property, it is saved as DIR/chaos-SEED.lab and the exit code is 1.</source>
        <translation>混沌测试：播放带有各种故障的随机运行。违反某个性质的运行
写入 DIR/chaos-SEED.lab，退出码为 1。</translation>
    </message>
    <message>
        <source>One seed, or a range of seeds (default: 1..1000)</source>
        <translation>一个种子，或种子的范围（默认：1..1000）</translation>
    </message>
    <message>
        <source>Number of servers (default: 3, 4, or 5, chosen at random per run)</source>
        <translation>服务器数量（默认：每次运行随机取 3、4 或 5）</translation>
    </message>
    <message>
        <source>Virtual seconds of faults in each run (default: random, up to 30).
Then a quorum is restored, and it must serve clients again</source>
        <translation>每次运行中有故障的虚拟秒数（默认：随机，最多 30）。
然后恢复过半服务器，它们必须重新提供服务</translation>
    </message>
    <message>
        <source>Total requests per virtual second from all clients
(default: random, up to 100)</source>
        <translation>所有客户端每虚拟秒的请求总数
（默认：随机，最多 100）</translation>
    </message>
    <message>
        <source>Also let clients change the membership</source>
        <translation>让客户端也修改集群成员</translation>
    </message>
    <message>
        <source>Disable these rules, such as fsync-before-ack</source>
        <translation>关闭这些规则，例如 fsync-before-ack</translation>
    </message>
    <message>
        <source>Include these bugs from that release (default: all simulated bugs)</source>
        <translation>保留该版本的这些缺陷（默认：ZabLab 已知的全部缺陷）</translation>
    </message>
    <message>
        <source>Include the recovery bugs of ZooKeeper 3.8</source>
        <translation>保留 ZooKeeper 3.8 恢复过程中的缺陷</translation>
    </message>
    <message>
        <source>Continue after the first run that violates a property</source>
        <translation>遇到第一个违反性质的运行时不停止</translation>
    </message>
    <message>
        <source>Spend extra time making a failing run as short as possible</source>
        <translation>花更多时间把这样的运行缩到最短</translation>
    </message>
    <message>
        <source>Number of threads (default: 1)</source>
        <translation>线程数（默认：1）</translation>
    </message>
    <message>
        <source>Folder for the .lab files (default: the current folder)</source>
        <translation>存放 .lab 文件的文件夹（默认：当前文件夹）</translation>
    </message>
    <message>
        <source>Runs every branch of these lessons. For a folder, runs all its .lab files.
Reports each expectation, question, &apos;try&apos; line, or caption that does not match
the run, and each missing or mismatched translation.</source>
        <translation>运行这些课程的每个分支。文件夹表示其中所有的 .lab 文件。
报告不成立的预期、问题、“try”行和讲解，
以及缺少英文或中文、或两种语言不一致的文字。</translation>
    </message>
    <message>
        <source>Do not check translations. Use this for your own files</source>
        <translation>不检查翻译。适用于你自己的文件</translation>
    </message>
    <message>
        <source>Model checking: tries every order of events in a small ensemble, up to the
limits below, and checks all ensemble and client properties in every state.</source>
        <translation>模型检查：在下列上限之内，尝试小型集群中事件的每种次序，
并在每个状态检查集群及其客户端的每条性质。</translation>
    </message>
    <message>
        <source>Use this branch of the file (by name, or by number starting at 1)</source>
        <translation>使用文件中的这个分支（名称，或从 1 开始的编号）</translation>
    </message>
    <message>
        <source>Search order (default: breadth, which finds the shortest counterexample)</source>
        <translation>搜索顺序（默认：breadth，即广度优先，找到的反例最短）</translation>
    </message>
    <message>
        <source>Memory limit, such as 512M (default: 2G)</source>
        <translation>内存上限，例如 512M（默认：2G）</translation>
    </message>
    <message>
        <source>Maximum search depth (default: 1000)</source>
        <translation>最大搜索深度（默认：1000）</translation>
    </message>
    <message>
        <source>Stop after N distinct states (default: no limit)</source>
        <translation>搜索 N 个不同的状态后停止（默认：不限）</translation>
    </message>
    <message>
        <source>Check only this property (default: all)</source>
        <translation>只检查这条性质（默认：全部）</translation>
    </message>
    <message>
        <source>Treat states as identical if they differ only by swapped followers
and no more faults or elections are possible (default: on)</source>
        <translation>在不会出故障、也不会选举的地方，
把只差 follower 互换的状态算作一个（默认：on）</translation>
    </message>
    <message>
        <source>File for the counterexample (default: counterexample.lab)</source>
        <translation>存放反例的文件（默认：counterexample.lab）</translation>
    </message>
    <message>
        <source>Print only the result</source>
        <translation>只输出结果</translation>
    </message>
    <message>
        <source>Maximum number of crashes</source>
        <translation>崩溃次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of restarts</source>
        <translation>重启次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of link cuts</source>
        <translation>切断链路次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of times all links are healed</source>
        <translation>恢复全部链路次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of dropped packets</source>
        <translation>丢包次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of timeouts</source>
        <translation>超时次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of writes</source>
        <translation>写操作次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of reads</source>
        <translation>读操作次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of membership changes</source>
        <translation>集群成员变更次数的上限</translation>
    </message>
    <message>
        <source>Maximum number of leaders elected</source>
        <translation>选出 leader 次数的上限</translation>
    </message>
    <message>
        <source>Each limit applies per run and overrides the &apos;explore&apos; line in FILE.
Without that line, the default is 0 (unlimited for --elections).</source>
        <translation>这些上限针对一次运行，并且优先于 FILE 的“explore”行
（没有这一行时默认为 0，--elections 默认不限）。</translation>
    </message>
    <message>
        <source>Exports a run in one of these formats. Use &apos;-&apos; as OUT for standard output.</source>
        <translation>按下列格式之一导出一次运行。OUT 为“-”时写到标准输出。</translation>
    </message>
    <message>
        <source>An SVG image</source>
        <translation>SVG 图片</translation>
    </message>
    <message>
        <source>A PNG image</source>
        <translation>PNG 图片</translation>
    </message>
    <message>
        <source>A PDF file</source>
        <translation>PDF 文件</translation>
    </message>
    <message>
        <source>The lecture as a web page</source>
        <translation>整堂课的网页</translation>
    </message>
    <message>
        <source>An animated GIF</source>
        <translation>GIF 动图</translation>
    </message>
    <message>
        <source>A WebM video (needs ffmpeg)</source>
        <translation>WebM 视频（需要 ffmpeg）</translation>
    </message>
    <message>
        <source>The packets as a Mermaid sequence diagram</source>
        <translation>数据包的 Mermaid 时序图</translation>
    </message>
    <message>
        <source>The events as a ShiViz log</source>
        <translation>事件的 ShiViz 日志</translation>
    </message>
    <message>
        <source>The narration as Markdown</source>
        <translation>Markdown 格式的讲解</translation>
    </message>
    <message>
        <source>A point in the run: start, end, here, text3, mark2, step839, 4.2s,
or a share code from the app (then FILE is not needed).
A..B is a range; as an image, it becomes a storyboard of its
captions and bookmarks. Repeating --at also makes a storyboard</source>
        <translation>运行中的时间点：start、end、here、text3、mark2、step839、4.2s，
或在程序里复制的分享码（此时不需要 FILE）。
A..B 是一个片段，导出图片时是其中各段讲解和书签的分镜图。
多个 --at 也会生成分镜图</translation>
    </message>
    <message>
        <source>Draw the timeline instead of the cluster view</source>
        <translation>画时间线，而不是集群视图</translation>
    </message>
    <message>
        <source>Size of the cluster view
(default: 1280x720, or 960x540 in a storyboard or a video)</source>
        <translation>集群视图的大小
（默认：1280x720，分镜图和视频为 960x540）</translation>
    </message>
    <message>
        <source>Scale a PNG by a factor of 1 to 4 (default: 1)</source>
        <translation>把 PNG 的宽和高放大 1 到 4 倍（默认：1）</translation>
    </message>
    <message>
        <source>Color theme (default: light)</source>
        <translation>配色主题（默认：light）</translation>
    </message>
    <message>
        <source>Output language (default: the system language)</source>
        <translation>输出的语言（默认：系统语言）</translation>
    </message>
    <message>
        <source>Use large text (1/40 of the screen height)</source>
        <translation>使用大字，字高为屏幕高度的四十分之一</translation>
    </message>
    <message>
        <source>Screen height for --projector (default: the cluster view&apos;s height)</source>
        <translation>--projector 所用的屏幕高度（默认：集群视图的高度）</translation>
    </message>
    <message>
        <source>Print progress as a percentage to standard error</source>
        <translation>把进度的百分比输出到标准错误</translation>
    </message>
    <message>
        <source>Write all lessons and the FAQ as a website</source>
        <translation>把全部课程和常见问题导出为一个网站</translation>
    </message>
    <message>
        <source>zab runs ZabLab scenarios from the command line.</source>
        <translation>zab 在命令行中运行 ZabLab 场景。</translation>
    </message>
    <message>
        <source>Exit code: 0 if every expectation holds, 1 if any fails, 2 for invalid input.
The .lab language is described in docs/language.md.</source>
        <translation>退出码：0 表示预期全部成立，1 表示有预期不成立，2 表示输入有误。
.lab 文件的语言见 docs/language.md。</translation>
    </message>
    <message>
        <source>Runs a .lab file and narrates it. Use &apos;-&apos; as FILE for standard input.</source>
        <translation>运行一个 .lab 文件并讲解。FILE 为“-”时读取标准输入。</translation>
    </message>
    <message>
        <source>Write one JSON object per event to OUT (&apos;-&apos;: standard output)</source>
        <translation>把每个事件写成一个 JSON 对象，存入 OUT（“-”：标准输出）</translation>
    </message>
    <message>
        <source>Print the run&apos;s digest. The same file always gives the same digest</source>
        <translation>输出运行的摘要。同样的文件总是得到同样的摘要</translation>
    </message>
    <message>
        <source>Use this seed (default: the file&apos;s seed)</source>
        <translation>使用这个种子（默认：文件中的种子）</translation>
    </message>
    <message>
        <source>Run only this branch (by name, or by number starting at 1)</source>
        <translation>只运行文件中的这个分支（名称，或从 1 开始的编号）</translation>
    </message>
    <message>
        <source>Do not narrate</source>
        <translation>不输出讲解</translation>
    </message>
    <message>
        <source>Runs an ensemble for real ZooKeeper clients.
Prints &apos;serving&apos; and the connect string when it is ready.</source>
        <translation>运行一个供真实 ZooKeeper 客户端连接的集群。
就绪后输出 serving 和连接串。</translation>
    </message>
    <message>
        <source>Number of voting servers (default: 3)</source>
        <translation>参与投票的服务器数量（默认：3）</translation>
    </message>
    <message>
        <source>Number of observers (default: 0)</source>
        <translation>observer 的数量（默认：0）</translation>
    </message>
    <message>
        <source>S1&apos;s client port. The other servers use the ports that follow
(default: 2181). Use 0 to pick any free ports</source>
        <translation>S1 监听端口 P，其余服务器依次使用后面的端口（默认：2181）。
0 表示任意空闲端口</translation>
    </message>
    <message>
        <source>A local IPv4 address, or 0.0.0.0 (default: 127.0.0.1)</source>
        <translation>本机的一个 IPv4 地址，或 0.0.0.0（默认：127.0.0.1）</translation>
    </message>
    <message>
        <source>With max, the network, disks, and elections take no time,
but timeouts still run in real time (default: real)</source>
        <translation>取 max 时，网络延迟、磁盘和选举不占时间，
超时照常（默认：real）</translation>
    </message>
    <message>
        <source>Keep logs and snapshots on disk, in ZooKeeper&apos;s formats</source>
        <translation>日志和快照写入磁盘，采用 ZooKeeper 的格式</translation>
    </message>
    <message>
        <source>Change a ZooKeeper setting, such as tickTime=200. Can be repeated</source>
        <translation>修改一项 ZooKeeper 设置，例如 tickTime=200。可以多次使用</translation>
    </message>
    <message>
        <source>Run this .lab file in real time, or read this zoo.cfg</source>
        <translation>按真实时间运行这个 .lab 文件，或读取这个 zoo.cfg</translation>
    </message>
    <message>
        <source>Record what happens as a .lab file</source>
        <translation>把发生的一切写成 .lab 文件</translation>
    </message>
    <message>
        <source>Behave like this ZooKeeper release, bugs included (3.8.0 to 3.8.6)</source>
        <translation>按该 ZooKeeper 版本的方式应答，包括其缺陷（3.8.0 至 3.8.6）</translation>
    </message>
    <message>
        <source>Type commands on standard input: crash 2, crash leader, restart 2,
partition 1 | 2 3, heal, quit. See docs/real-clients.md for more.</source>
        <translation>标准输入接受命令：crash 2、crash leader、restart 2、partition 1 | 2 3、heal、quit。
详见 docs/real-clients.md。</translation>
    </message>
    <message>
        <source>Writes a worksheet for students: the steps of the run, blanks for votes,
zxids, and ACKs, and the lesson&apos;s questions.</source>
        <translation>生成给学生的练习：运行的各个步骤，选票、zxid 和 ACK 的填空，
以及课程中的问题。</translation>
    </message>
    <message>
        <source>The file to write. Its name must end in .pdf or .html</source>
        <translation>要写入的文件。文件名必须以 .pdf 或 .html 结尾</translation>
    </message>
    <message>
        <source>Write the answer key (the worksheet with answers filled in)</source>
        <translation>生成答案：带答案的同一份练习</translation>
    </message>
    <message>
        <source>--view takes overview, election, writes, logs, tree, locks, or cap, not &apos;%1&apos;.</source>
        <translation>--view 可以是 overview、election、writes、logs、tree、locks 或 cap，不能是“%1”。</translation>
    </message>
    <message>
        <source>overview, election, writes, logs, tree, locks, or cap (default: the
lesson&apos;s choice, or the view that best shows what is happening)</source>
        <translation>overview、election、writes、logs、tree、locks 或 cap
（默认：课程选定的视图，或与当前操作相符的视图）</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>总结</translation>
    </message>
    <message>
        <source>Only key moments are shown. Use --all to print every event, or filter with --client, --server, or --path.</source>
        <translation>这里只显示关键时刻。用 --all 输出所有事件，或用 --client、--server、--path 筛选。</translation>
    </message>
    <message>
        <source>This run has no server %1.</source>
        <translation>这次运行中没有服务器 %1。</translation>
    </message>
    <message>
        <source>--client takes a client such as C1, not &apos;%1&apos;.</source>
        <translation>--client 需要一个客户端（如 C1），而不是“%1”。</translation>
    </message>
    <message>
        <source>--server takes a server such as S2, not &apos;%1&apos;.</source>
        <translation>--server 需要一台服务器（如 S2），而不是“%1”。</translation>
    </message>
    <message>
        <source>--path takes a znode path such as /app, not &apos;%1&apos;.</source>
        <translation>--path 需要一个 znode 路径（如 /app），而不是“%1”。</translation>
    </message>
    <message>
        <source>Narrate only events that involve this client, such as C1</source>
        <translation>只讲述与这个客户端（如 C1）有关的事件</translation>
    </message>
    <message>
        <source>Narrate only events that involve this server, such as S2</source>
        <translation>只讲述与这台服务器（如 S2）有关的事件</translation>
    </message>
    <message>
        <source>Narrate only events that involve this znode or one below it</source>
        <translation>只讲述与这个 znode 或其后代有关的事件</translation>
    </message>
    <message>
        <source>Print the key moments and a summary (default for a long run)</source>
        <translation>输出关键时刻和总结（运行较长时默认如此）</translation>
    </message>
    <message>
        <source>Print every event, even in a long run</source>
        <translation>输出所有事件，即使运行很长</translation>
    </message>
    <message>
        <source>Repeat a filter to match any of its values. An event must pass all filters.
Filters do not change the trace or the digest.</source>
        <translation>同一筛选条件可以重复，符合其中任一值即可；不同的筛选条件必须同时满足。
筛选不改变轨迹和摘要。</translation>
    </message>
    <message>
        <source>The trace and the summary cannot both go to standard output. Write the trace to a file.</source>
        <translation>轨迹和总结不能同时写到标准输出，请把轨迹写入文件。</translation>
    </message>
    <message>
        <source>Unknown property &apos;%1&apos;. See docs/finding-bugs.md for the list.</source>
        <translation>没有名为“%1”的性质；docs/finding-bugs.md 列出了所有性质。</translation>
    </message>
    <message>
        <source>No events match the filters. Use --summary without filters to see which clients made requests.</source>
        <translation>没有符合筛选条件的事件。不加筛选条件使用 --summary，可以查看哪些客户端发出过请求。</translation>
    </message>
</context>
<context>
    <name>zab::Actions</name>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Other shortcuts</source>
        <translation>其他按键</translation>
    </message>
</context>
<context>
    <name>zab::Announcer</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>zab::BookmarkActions</name>
    <message>
        <source>Note: %1</source>
        <translation>笔记：%1</translation>
    </message>
    <message>
        <source>Remove bookmark</source>
        <translation>删除这个书签</translation>
    </message>
    <message>
        <source>Add bookmark</source>
        <translation>添加书签</translation>
    </message>
    <message>
        <source>Bookmark removed.</source>
        <translation>书签已删除。</translation>
    </message>
    <message>
        <source>Bookmark added. Press Shift+M to add a note, or J to go to the next bookmark.</source>
        <translation>书签已添加。Shift+M 添加备注，J 转到下一个书签。</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Show this note at %1:</source>
        <translation>在 %1 显示这条备注：</translation>
    </message>
    <message>
        <source>This run has no bookmarks yet. Press M to add one.</source>
        <translation>这次运行还没有书签。按 M 添加。</translation>
    </message>
    <message>
        <source>Bookmark %1 of %2</source>
        <translation>第 %1 个书签（共 %2 个）</translation>
    </message>
</context>
<context>
    <name>zab::BranchActions</name>
    <message>
        <source>Back to lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Back to your run</source>
        <translation>回到你的运行</translation>
    </message>
    <message>
        <source>Rename this branch…</source>
        <translation>重命名这个分支…</translation>
    </message>
    <message>
        <source>Pin this branch</source>
        <translation>固定这个分支</translation>
    </message>
    <message>
        <source>Stop comparing</source>
        <translation>结束对比</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Comparing two branches · %1 is selected</source>
        <translation>正在比较两个分支 · 已选中 %1</translation>
    </message>
    <message>
        <source>What if: %1</source>
        <translation>假如：%1</translation>
    </message>
    <message>
        <source>Lesson %1 · %2</source>
        <translation>第 %1 课 · %2</translation>
    </message>
    <message>
        <source>Branch pinned. Press K to rename it, or Ctrl+S to save all branches in one file.</source>
        <translation>分支已固定。按 K 重命名，按 Ctrl+S 把所有分支保存到一个文件。</translation>
    </message>
    <message>
        <source>Name and note</source>
        <translation>名称和备注</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Delete the pinned branch “%1”?</source>
        <translation>要删除已固定的分支“%1”吗？</translation>
    </message>
    <message>
        <source>With a rule disabled</source>
        <translation>关闭一条规则</translation>
    </message>
    <message>
        <source>With a release&apos;s bugs</source>
        <translation>带上某个版本的缺陷</translation>
    </message>
    <message>
        <source>With a different number of servers</source>
        <translation>换一个服务器数量</translation>
    </message>
    <message>
        <source>With the fault 2 ms later</source>
        <translation>故障晚 2 ms 发生</translation>
    </message>
    <message>
        <source>Without fsync-before-ack</source>
        <translation>关闭 fsync-before-ack</translation>
    </message>
    <message>
        <source>With every rule and fix</source>
        <translation>启用全部规则和修复</translation>
    </message>
    <message>
        <source>With a different seed</source>
        <translation>换一个随机种子</translation>
    </message>
</context>
<context>
    <name>zab::CallActions</name>
    <message>
        <source>Create…</source>
        <translation>创建…</translation>
    </message>
    <message>
        <source>Create a child of %1…</source>
        <translation>在 %1 下创建子节点…</translation>
    </message>
    <message>
        <source>Write…</source>
        <translation>写入…</translation>
    </message>
    <message>
        <source>Write to %1…</source>
        <translation>写入 %1…</translation>
    </message>
    <message>
        <source>Read…</source>
        <translation>读取…</translation>
    </message>
    <message>
        <source>Read %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>Watch…</source>
        <translation>监听…</translation>
    </message>
    <message>
        <source>Watch %1</source>
        <translation>监听 %1</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>删除 %1</translation>
    </message>
    <message>
        <source>Sync…</source>
        <translation>sync…</translation>
    </message>
    <message>
        <source>Sync %1</source>
        <translation>sync %1</translation>
    </message>
    <message>
        <source>Connect a client here</source>
        <translation>在此连接一个客户端</translation>
    </message>
    <message>
        <source>Write through %1…</source>
        <translation>通过 %1 写入…</translation>
    </message>
    <message>
        <source>Read from %1…</source>
        <translation>在 %1 上读取…</translation>
    </message>
    <message>
        <source>Release lock %1</source>
        <translation>释放锁 %1</translation>
    </message>
    <message>
        <source>Request lock %1</source>
        <translation>申请锁 %1</translation>
    </message>
    <message>
        <source>value %1</source>
        <translation>值 %1</translation>
    </message>
</context>
<context>
    <name>zab::CallDialog</name>
    <message>
        <source>%1 writes</source>
        <translation>%1 写入</translation>
    </message>
    <message>
        <source>%1 requests a sync</source>
        <translation>%1 请求 sync</translation>
    </message>
    <message>
        <source>%1 reads</source>
        <translation>%1 读取</translation>
    </message>
    <message>
        <source>Znode path:</source>
        <translation>znode 的路径：</translation>
    </message>
    <message>
        <source>New data:</source>
        <translation>新数据：</translation>
    </message>
    <message>
        <source>Ephemeral: deleted when the session ends</source>
        <translation>临时节点：随会话结束而删除</translation>
    </message>
    <message>
        <source>Sequential: appends a number</source>
        <translation>顺序节点：自动加上编号</translation>
    </message>
    <message>
        <source>%1 creates a znode</source>
        <translation>%1 创建 znode</translation>
    </message>
    <message>
        <source>%1 sets a watch</source>
        <translation>%1 注册监听</translation>
    </message>
    <message>
        <source>%1 deletes a znode</source>
        <translation>%1 删除 znode</translation>
    </message>
    <message>
        <source>Choose a znode (↓)</source>
        <translation>选择 znode（↓）</translation>
    </message>
</context>
<context>
    <name>zab::CapControls</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 到 %2</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Servers cut off from the others: %1</source>
        <translation>与其他服务器切断的服务器：%1</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>被切断方</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Select the servers to cut off from the others</source>
        <translation>勾选要与其他服务器切断的服务器</translation>
    </message>
    <message>
        <source>Providers</source>
        <translation>提供者</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>消费者</translation>
    </message>
    <message>
        <source>Look up every</source>
        <translation>查找间隔</translation>
    </message>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source>How often each consumer queries all registries</source>
        <translation>每个消费者多久向所有注册中心查询一次</translation>
    </message>
    <message>
        <source>New run with %1 servers</source>
        <translation>新建 %1 台服务器的运行</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>Starts a new ZooKeeper vs. Eureka run with a different ensemble size</source>
        <translation>以另一种集群规模新建一次 ZooKeeper 与 Eureka 对比</translation>
    </message>
    <message>
        <source>Number of clients that provide the service. New clients are added alternately on the left and right, and the newest are removed first.</source>
        <translation>提供该服务的客户端数。新增的轮流放在这排服务器的两端；减少时先去掉最新的。</translation>
    </message>
    <message>
        <source>Number of clients that look up the service. New clients are added alternately on the left and right, and the newest are removed first.</source>
        <translation>查找该服务的客户端数。新增的轮流放在这排服务器的两端；减少时先去掉最新的。</translation>
    </message>
</context>
<context>
    <name>zab::CapPanel</name>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>This run does not include Eureka. Start a new run that registers the same service in both ZooKeeper and Eureka.</source>
        <translation>本次运行没有 Eureka。可以新建一次运行，把同一个服务同时注册到 ZooKeeper 和 Eureka。</translation>
    </message>
    <message>
        <source>New run with Eureka</source>
        <translation>新建带 Eureka 的运行</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
</context>
<context>
    <name>zab::CaptionBar</name>
    <message>
        <source>Speed and step size</source>
        <translation>速度和步长</translation>
    </message>
</context>
<context>
    <name>zab::ChaosPage</name>
    <message>
        <source>Each seed produces a run in which anything can fail: packets, links, servers, disks, or clocks. At the end, a quorum is restored, and the ensemble must recover.</source>
        <translation>每个种子是一次什么都会出故障的运行：数据包、链路、服务器、磁盘、时钟。最后恢复过半服务器，它们必须重新提供服务。</translation>
    </message>
    <message>
        <source>Seeds from</source>
        <translation>种子从</translation>
    </message>
    <message>
        <source>The same seed always produces the same run.</source>
        <translation>一个种子就是一次运行，每次都相同。</translation>
    </message>
    <message>
        <source>to</source>
        <translation>到</translation>
    </message>
    <message>
        <source>The last seed</source>
        <translation>最后一个种子</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Number of servers in the ensemble</source>
        <translation>集群有多少台服务器</translation>
    </message>
    <message>
        <source>Seconds per run</source>
        <translation>每次秒数</translation>
    </message>
    <message>
        <source>Length of the fault period before a quorum is restored, in virtual seconds</source>
        <translation>恢复过半服务器之前，出故障的虚拟秒数</translation>
    </message>
    <message>
        <source>Requests per second</source>
        <translation>每秒请求</translation>
    </message>
    <message>
        <source>Total requests from all clients per virtual second</source>
        <translation>所有客户端每虚拟秒共发出的请求数</translation>
    </message>
    <message>
        <source>3 to 5</source>
        <translation>3 至 5</translation>
    </message>
    <message>
        <source>up to 30</source>
        <translation>至多 30</translation>
    </message>
    <message>
        <source>up to 100</source>
        <translation>至多 100</translation>
    </message>
    <message>
        <source>Continue after the first violation</source>
        <translation>找到第一个后继续</translation>
    </message>
</context>
<context>
    <name>zab::ClassCopy</name>
    <message>
        <source>The class sees a blank screen.</source>
        <translation>学生现在什么也看不到。</translation>
    </message>
</context>
<context>
    <name>zab::ComparedModel</name>
    <message>
        <source>differs in the other branch</source>
        <translation>与另一分支有差异</translation>
    </message>
</context>
<context>
    <name>zab::ConsolePanel</name>
    <message>
        <source>column %1: %2</source>
        <translation>第 %1 列：%2</translation>
    </message>
    <message>
        <source>You can enter any script command, for example:</source>
        <translation>脚本能做的都可以，例如：</translation>
    </message>
    <message>
        <source>Internal simulator error: %1</source>
        <translation>模拟器内部错误：%1</translation>
    </message>
    <message>
        <source>… and %1 more</source>
        <translation>…… 还有 %1 条</translation>
    </message>
    <message>
        <source>Enter a command such as &apos;crash S3&apos;, or type &apos;help&apos;</source>
        <translation>输入命令，例如 crash S3；输入“help”查看更多</translation>
    </message>
    <message>
        <source>Console input</source>
        <translation>控制台输入</translation>
    </message>
    <message>
        <source>Console output</source>
        <translation>控制台输出</translation>
    </message>
    <message>
        <source>The condition holds.</source>
        <translation>成立。</translation>
    </message>
    <message>
        <source>The condition does not hold: %1</source>
        <translation>不成立：%1</translation>
    </message>
    <message>
        <source>Queued until the &apos;run&apos; command finishes: %1</source>
        <translation>已排队，等 run 命令结束后执行：%1</translation>
    </message>
    <message>
        <source>Skipped because the previous line did not finish: %1</source>
        <translation>上一行没有完成，因此未执行：%1</translation>
    </message>
    <message>
        <source>Current time: %1.</source>
        <translation>当前时间为 %1。</translation>
    </message>
    <message>
        <source>— new run —</source>
        <translation>— 新的运行 —</translation>
    </message>
</context>
<context>
    <name>zab::ContestDialog</name>
    <message>
        <source>Leader election</source>
        <translation>leader 选举</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> 毫秒</translation>
    </message>
    <message>
        <source>Recipe</source>
        <translation>典型应用</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>First client</source>
        <translation>第一个客户端</translation>
    </message>
    <message>
        <source>Contenders</source>
        <translation>竞争者</translation>
    </message>
    <message>
        <source>Hold for</source>
        <translation>持有时间</translation>
    </message>
    <message>
        <source>Turns per client</source>
        <translation>各持有几轮</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Read/write lock</source>
        <translation>读写锁</translation>
    </message>
    <message>
        <source>Barrier</source>
        <translation>屏障</translation>
    </message>
    <message>
        <source>Double barrier</source>
        <translation>双重屏障</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>队列</translation>
    </message>
    <message>
        <source>Group membership</source>
        <translation>组成员</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>Service discovery</source>
        <translation>服务发现</translation>
    </message>
    <message>
        <source>the previous client</source>
        <translation>它的前一个</translation>
    </message>
    <message>
        <source>the holder (naive)</source>
        <translation>持有者（朴素做法）</translation>
    </message>
    <message>
        <source>Curator style</source>
        <translation>与 Curator 的相同</translation>
    </message>
    <message>
        <source>kazoo style</source>
        <translation>与 kazoo 的相同</translation>
    </message>
    <message>
        <source>Check for the znode after a lost reply (protected)</source>
        <translation>应答丢失后先查找自己的 znode（protected）</translation>
    </message>
    <message>
        <source>Fast-forward until all clients have made a request</source>
        <translation>快速运行到所有客户端都已请求</translation>
    </message>
    <message>
        <source>from</source>
        <translation>起始</translation>
    </message>
    <message>
        <source>Items per producer</source>
        <translation>每个生产者的元素数</translation>
    </message>
    <message>
        <source>Readers before each writer</source>
        <translation>每个写者之前的读者数</translation>
    </message>
    <message>
        <source>Clients needed to start</source>
        <translation>到齐多少个才打开</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>On create</source>
        <translation>创建时</translation>
    </message>
    <message>
        <source>Before start</source>
        <translation>开始前</translation>
    </message>
    <message>
        <source>After start</source>
        <translation>开始后</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Initial data</source>
        <translation>最初的数据</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>each client&apos;s own host</source>
        <translation>各自的主机地址</translation>
    </message>
    <message>
        <source>each client&apos;s own name</source>
        <translation>各用自己的名称</translation>
    </message>
    <message>
        <source>First client sets the barrier</source>
        <translation>由第一个客户端设置屏障</translation>
    </message>
    <message>
        <source>First client creates the znode</source>
        <translation>由第一个客户端创建 znode</translation>
    </message>
    <message>
        <source>Start a recipe</source>
        <translation>启动典型应用</translation>
    </message>
    <message>
        <source>until told to release</source>
        <translation>直到被要求释放</translation>
    </message>
    <message>
        <source>Waiting clients watch</source>
        <translation>等待者监听</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>生产者</translation>
    </message>
    <message>
        <source>Items per consumer</source>
        <translation>每个消费者取的元素数</translation>
    </message>
    <message>
        <source>Service providers</source>
        <translation>提供服务的客户端数</translation>
    </message>
</context>
<context>
    <name>zab::DetailsPanel</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Click a server, packet, or znode to see an explanation of its state.</source>
        <translation>单击服务器、数据包或 znode，看看它为什么是现在这样。</translation>
    </message>
    <message>
        <source>Open the demo at the violation</source>
        <translation>在违反性质处打开它的演示</translation>
    </message>
    <message>
        <source>What happens next</source>
        <translation>接下来</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>All events</source>
        <translation>所有事件</translation>
    </message>
    <message>
        <source>In the ZooKeeper source code</source>
        <translation>ZooKeeper 源码中的位置</translation>
    </message>
    <message>
        <source>See also</source>
        <translation>参见</translation>
    </message>
    <message>
        <source>Go to event %1</source>
        <translation>转到事件 %1</translation>
    </message>
    <message>
        <source>Go to event %1, at %2</source>
        <translation>转到事件 %1（%2）</translation>
    </message>
    <message>
        <source>Caused by</source>
        <translation>起因</translation>
    </message>
    <message>
        <source>Led to</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Rule %1 is part of the simulator, not ZooKeeper.</source>
        <translation>规则 %1 属于模拟器，不属于 ZooKeeper。</translation>
    </message>
    <message>
        <source>Rule %1, in %2: %3</source>
        <translation>规则 %1，对应 %2：%3</translation>
    </message>
    <message>
        <source>How ZooKeeper works, §%1</source>
        <translation>ZooKeeper 的工作原理，§%1</translation>
    </message>
</context>
<context>
    <name>zab::DocumentActions</name>
    <message>
        <source>Open a document, lesson or script</source>
        <translation>打开文档、课程或脚本</translation>
    </message>
    <message>
        <source>ZabLab files (*.lab)</source>
        <translation>ZabLab 文件 (*.lab)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Save the lesson with its branches, notes, and votes</source>
        <translation>保存课程及其分支、笔记和投票</translation>
    </message>
    <message>
        <source>lecture-%1</source>
        <translation>课堂-%1</translation>
    </message>
    <message>
        <source>Save changes to %1?</source>
        <translation>要保存对 %1 的更改吗？</translation>
    </message>
    <message>
        <source>Do&amp;n&apos;t save</source>
        <translation>不保存(&amp;N)</translation>
    </message>
    <message>
        <source>Your lesson draft</source>
        <translation>你正在制作的课程</translation>
    </message>
    <message>
        <source>Cannot write to the folder %1. If ZabLab quits unexpectedly, unsaved changes will be lost.</source>
        <translation>无法写入文件夹 %1。如果 ZabLab 意外退出，未保存的内容会丢失。</translation>
    </message>
    <message>
        <source>ZabLab quit unexpectedly (%1). You can recover “%2” as you left it.</source>
        <translation>ZabLab 上次意外退出（%1）。“%2”有未保存的内容，要恢复吗？</translation>
    </message>
    <message>
        <source>Recover</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Another program has changed %1. If you replace the file, those changes will be lost.</source>
        <translation>其他程序修改过 %1。如果替换这个文件，那些修改就会丢失。</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>ZooKeeper configuration (*.cfg *.properties)</source>
        <translation>ZooKeeper 配置文件 (*.cfg *.properties)</translation>
    </message>
    <message>
        <source>No recent files</source>
        <translation>没有最近的文件</translation>
    </message>
    <message>
        <source>Your runs, notes, and votes have not been saved. Do you want to save them?</source>
        <translation>要保存你的运行、备注和票数吗？它们还没有保存到文件。</translation>
    </message>
    <message>
        <source>%1 – ZabLab</source>
        <translation>%1 – ZabLab</translation>
    </message>
</context>
<context>
    <name>zab::Documents</name>
    <message>
        <source>Cannot write to %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Elections and quorums</source>
        <translation>选举与过半</translation>
    </message>
    <message>
        <source>Partitions and bad links</source>
        <translation>网络分区与故障链路</translation>
    </message>
    <message>
        <source>Logs and recovery</source>
        <translation>日志与恢复</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>Reads and writes</source>
        <translation>读写与一致性</translation>
    </message>
    <message>
        <source>Sessions, clients, and watches</source>
        <translation>会话、客户端与监听</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>分布式锁</translation>
    </message>
    <message>
        <source>Other recipes</source>
        <translation>其他典型应用</translation>
    </message>
    <message>
        <source>CAP: ZooKeeper vs. Eureka</source>
        <translation>CAP：ZooKeeper 与 Eureka</translation>
    </message>
    <message>
        <source>The file is damaged. ZabLab opened the readable part and left the file unchanged. %1</source>
        <translation>文件已损坏。能读出的部分已打开，原文件保持不变。%1</translation>
    </message>
    <message>
        <source>Warnings not shown: %1. Run &apos;zab check&apos; to list them all.</source>
        <translation>还有 %1 条警告。zab check 会全部列出。</translation>
    </message>
    <message>
        <source>it would exceed 1 GB, the largest size ZabLab can open. Delete a branch and save again.</source>
        <translation>文件将超过 1 GB，ZabLab 最多只能打开这么大的文件。请删除一个分支后再保存。</translation>
    </message>
</context>
<context>
    <name>zab::EnsembleForm</name>
    <message>
        <source>New ensemble</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Observers</source>
        <translation>Observer</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>keys 1 to 9</source>
        <translation>按 1 到 9</translation>
    </message>
    <message>
        <source>Servers: %1</source>
        <translation>服务器：%1</translation>
    </message>
    <message>
        <source>Each click adds a server, up to %1 (or press 0)</source>
        <translation>每单击一次增加一台服务器，最多 %1 台（按 0）</translation>
    </message>
    <message>
        <source>more</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Standalone: cannot tolerate any failures.</source>
        <translation>单机模式：不能容忍故障。</translation>
    </message>
    <message>
        <source>Quorum = %1 of %1. Failures tolerated: 0</source>
        <translation>共 %1 台，过半需 %1 台：不能容忍故障。</translation>
    </message>
    <message>
        <source>Quorum = %1 of %2. Failures tolerated: %3</source>
        <translation>共 %2 台，过半需 %1 台：可容忍 %3 台故障。</translation>
    </message>
    <message>
        <source>Remove a client (Shift+C)</source>
        <translation>减少一个客户端（Shift+C）</translation>
    </message>
    <message>
        <source>Remove an observer (Shift+O)</source>
        <translation>减少一台 observer（Shift+O）</translation>
    </message>
    <message>
        <source>Add a client (C)</source>
        <translation>增加一个客户端（C）</translation>
    </message>
    <message>
        <source>Add an observer (O)</source>
        <translation>增加一台 observer（O）</translation>
    </message>
    <message>
        <source>Disk contents</source>
        <translation>磁盘内容</translation>
    </message>
    <message>
        <source>D: next option</source>
        <translation>D：下一种</translation>
    </message>
    <message>
        <source>Empty
first start</source>
        <translation>空白
首次启动</translation>
    </message>
    <message>
        <source>Identical
five writes each</source>
        <translation>相同
各有五次写入</translation>
    </message>
    <message>
        <source>Click again for the next server (Shift+D)</source>
        <translation>再次单击换成下一台服务器（Shift+D）</translation>
    </message>
    <message>
        <source>Initial state</source>
        <translation>初始状态</translation>
    </message>
    <message>
        <source>P: toggle</source>
        <translation>P：切换</translation>
    </message>
    <message>
        <source>Running, ready for writes</source>
        <translation>已运行，可以写入</translation>
    </message>
    <message>
        <source>Paused, all servers down</source>
        <translation>暂停，服务器都未启动</translation>
    </message>
    <message>
        <source>Create (Enter)</source>
        <translation>创建（Enter）</translation>
    </message>
    <message>
        <source>Cancel (Esc)</source>
        <translation>取消（Esc）</translation>
    </message>
    <message>
        <source>One is behind
S%1: −2 writes</source>
        <translation>一台落后
S%1 少两次写入</translation>
    </message>
    <message>
        <source>One is ahead
S%1: +1 write</source>
        <translation>一台超前
S%1 多一次写入</translation>
    </message>
</context>
<context>
    <name>zab::EnsemblePanel</name>
    <message>
        <source>New ensemble</source>
        <translation>新建集群</translation>
    </message>
</context>
<context>
    <name>zab::Errand</name>
    <message>
        <source>%1 %2&apos;s watch fired: %3.</source>
        <translation>%1%2 的监听已触发：%3。</translation>
    </message>
    <message>
        <source>%1 is not connected.</source>
        <translation>%1 未连接。</translation>
    </message>
    <message>
        <source>%1 is connected to %2.</source>
        <translation>%1 已连接到 %2。</translation>
    </message>
    <message>
        <source>%1 is connected to %2 instead of %3.</source>
        <translation>%1 连接的是 %2，而不是 %3。</translation>
    </message>
    <message>
        <source>No client holds the lock.</source>
        <translation>没有客户端持有这把锁。</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 is still waiting for a reply to its %5 request for %2.</source>
        <translation>%1 还没有收到 %5 %2 的应答。</translation>
    </message>
    <message>
        <source>%1 created %2 with the value “%4” through %3.</source>
        <translation>%1 通过 %3 创建了 %2，数据为“%4”。</translation>
    </message>
    <message>
        <source>%1 wrote “%4” to %2 through %3.</source>
        <translation>%1 通过 %3 把“%4”写入了 %2。</translation>
    </message>
    <message>
        <source>%1 deleted %2 through %3.</source>
        <translation>%1 通过 %3 删除了 %2。</translation>
    </message>
    <message>
        <source>%1 set a watch for the next change to %2.</source>
        <translation>%1 为 %2 的下一次变化注册了监听。</translation>
    </message>
    <message>
        <source>%1 set a watch for the creation of %2.</source>
        <translation>%1 注册了监听，等待 %2 被创建。</translation>
    </message>
    <message>
        <source>%1 read %2 from %3. The znode has changed since then.</source>
        <translation>%1 在 %3 上读取了 %2。此后这个 znode 已有变化。</translation>
    </message>
    <message>
        <source>%1 read %2 from %3: no data.</source>
        <translation>%1 在 %3 上读取了 %2：没有数据。</translation>
    </message>
    <message>
        <source>%1 read %2 from %3: “%4”.</source>
        <translation>%1 在 %3 上读取了 %2：“%4”。</translation>
    </message>
    <message>
        <source>%3 replied to %1&apos;s %5 request.</source>
        <translation>%3 应答了 %1 的 %5。</translation>
    </message>
    <message>
        <source>%3 told %1 that the parent of %2 does not exist (%6).</source>
        <translation>%3 告知 %1：%2 的父节点不存在（%6）。</translation>
    </message>
    <message>
        <source>%3 told %1 that %2 does not exist (%6).</source>
        <translation>%3 告知 %1：%2 不存在（%6）。</translation>
    </message>
    <message>
        <source>%3 told %1 that %2 already exists (%6).</source>
        <translation>%3 告知 %1：%2 已存在（%6）。</translation>
    </message>
    <message>
        <source>%1 could not delete %2 because the znode has children (%6). Delete them first.</source>
        <translation>%1 未能删除 %2：请先删除它的子节点（%6）。</translation>
    </message>
    <message>
        <source>%1 could not create %2: an ephemeral znode cannot have children (%6).</source>
        <translation>%1 未能创建 %2：临时节点不能有子节点（%6）。</translation>
    </message>
    <message>
        <source>%1&apos;s session has ended (%6). Reconnect the client.</source>
        <translation>%1 的会话已结束：请重新连接这个客户端（%6）。</translation>
    </message>
    <message>
        <source>%1 lost its connection and cannot tell whether %2 was changed (%6).</source>
        <translation>%1 的连接已断开，无法知道 %2 是否已被修改（%6）。</translation>
    </message>
    <message>
        <source>%1 could not connect to a server, so its request was never sent (%6).</source>
        <translation>%1 连不上任何服务器，请求没有发出（%6）。</translation>
    </message>
    <message>
        <source>%1 lost its connection before a reply arrived (%6).</source>
        <translation>%1 在收到应答之前连接就断开了（%6）。</translation>
    </message>
    <message>
        <source>%2 is reserved for ZooKeeper, so the %5 request was rejected (%6).</source>
        <translation>%2 是 ZooKeeper 自身的节点：%5 被拒绝（%6）。</translation>
    </message>
    <message>
        <source>%1&apos;s %5 request for %2 was rejected (%6).</source>
        <translation>%1 的 %5 %2 被拒绝（%6）。</translation>
    </message>
    <message>
        <source>Lock %1: %2.</source>
        <translation>锁 %1：%2。</translation>
    </message>
    <message>
        <source>The lock on %1 was granted to %2. Waiting: %3.</source>
        <translation>锁 %1 已授予 %2。等待者：%3。</translation>
    </message>
</context>
<context>
    <name>zab::EventListModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
</context>
<context>
    <name>zab::EventPanel</name>
    <message>
        <source>%1 of %2 events</source>
        <translation>%1/%2 个事件</translation>
    </message>
    <message>
        <source>all servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>all topics</source>
        <translation>所有主题</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>discovery, synchronization</source>
        <translation>发现、数据同步</translation>
    </message>
    <message>
        <source>broadcast</source>
        <translation>消息广播</translation>
    </message>
    <message>
        <source>network</source>
        <translation>网络</translation>
    </message>
    <message>
        <source>disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>decisions</source>
        <translation>判定</translation>
    </message>
    <message>
        <source>Filter events by topic</source>
        <translation>所列事件的主题</translation>
    </message>
    <message>
        <source>Filter events by server</source>
        <translation>所列事件的服务器</translation>
    </message>
    <message>
        <source>pings and timers</source>
        <translation>ping 和定时器</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Before %1, the list shows only commands, faults, and new leaders. Press Enter or double-click to go to an event.</source>
        <translation>%1 之前只列出命令、故障和 leader。按 Enter 或双击即可回到那一刻。</translation>
    </message>
</context>
<context>
    <name>zab::ExplorePage</name>
    <message>
        <source>Start with</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>Search order</source>
        <translation>搜索次序</translation>
    </message>
    <message>
        <source>a new ensemble with a leader and a client</source>
        <translation>有 leader 和一个客户端的全新集群</translation>
    </message>
    <message>
        <source>the end of the current run&apos;s scenario: %1</source>
        <translation>先播放当前运行的场景：%1</translation>
    </message>
    <message>
        <source>breadth-first: finds the shortest failing run</source>
        <translation>广度优先：最短的违反</translation>
    </message>
    <message>
        <source>depth-first: finds a violation sooner</source>
        <translation>深度优先：更快找到某个违反</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Number of servers in the ensemble. Each extra server makes the search space many times larger</source>
        <translation>集群有多少台服务器；每多一台，搜索就大许多倍</translation>
    </message>
    <message>
        <source>Writes</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Timeouts</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>Cuts</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>Heals</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Drops</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>Leaders</source>
        <translation>leader</translation>
    </message>
    <message>
        <source>States (thousands)</source>
        <translation>状态上限（千个）</translation>
    </message>
    <message>
        <source>The search stops after this many distinct states, even if there are more</source>
        <translation>看过这么多个不同状态后搜索结束，即使还有更多</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>the same, but with one server still down</source>
        <translation>同上，但还有一台服务器没有启动</translation>
    </message>
    <message>
        <source>Tries every possible ordering of events in a small ensemble. The numbers below limit the faults in each run.</source>
        <translation>尝试小集群中事件的每一种次序，每次运行中的故障数不超过下列上限。</translation>
    </message>
    <message>
        <source>Number of znodes that the clients create per run</source>
        <translation>一次运行中客户端创建多少个 znode</translation>
    </message>
    <message>
        <source>Number of times per run that a client lists the root&apos;s children</source>
        <translation>一次运行中客户端读取多少次根的子节点</translation>
    </message>
    <message>
        <source>Number of server crashes per run. Each is tried with and without losing unsynced writes</source>
        <translation>一次运行中多少台服务器崩溃，尚未落盘的内容可能丢失，也可能不丢</translation>
    </message>
    <message>
        <source>Number of crashed servers that restart per run</source>
        <translation>一次运行中多少台崩溃的服务器重新启动</translation>
    </message>
    <message>
        <source>Number of timers (such as ping timers) that expire per run, not counting the usual election timers</source>
        <translation>一次运行中多少个不属于每次选举的定时器到期，例如 ping 的定时器</translation>
    </message>
    <message>
        <source>Number of times per run that a link is cut or a server is cut off</source>
        <translation>一次运行中切断多少条链路或隔离多少台服务器</translation>
    </message>
    <message>
        <source>Number of times per run that all links are healed</source>
        <translation>一次运行中多少次把切断的全部接通</translation>
    </message>
    <message>
        <source>Number of packets dropped per run. A drop also breaks the connection</source>
        <translation>一次运行中丢失多少个数据包，其连接也随之断开</translation>
    </message>
    <message>
        <source>Maximum number of leaders elected per run. Each election makes the search space many times larger</source>
        <translation>一次运行中最多选出多少任 leader；选举使搜索大许多倍</translation>
    </message>
    <message>
        <source>Reconfigs</source>
        <translation>成员变更</translation>
    </message>
    <message>
        <source>Number of membership changes per run. Requires a scenario that allows them, such as lesson 19</source>
        <translation>一次运行中集群成员变更的次数；需要允许变更的场景，例如第 19 课</translation>
    </message>
</context>
<context>
    <name>zab::ExportAction</name>
    <message>
        <source>The zab program is missing from the ZabLab folder.</source>
        <translation>ZabLab 所在的文件夹里缺少程序 zab。</translation>
    </message>
    <message>
        <source>Choose a folder for the website</source>
        <translation>网站的文件夹</translation>
    </message>
    <message>
        <source>Export as</source>
        <translation>导出为</translation>
    </message>
    <message>
        <source>Exporting %1…</source>
        <translation>正在导出 %1…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Exported: %1</source>
        <translation>已导出：%1</translation>
    </message>
    <message>
        <source>Export failed: %1</source>
        <translation>未能导出：%1</translation>
    </message>
</context>
<context>
    <name>zab::ExportDialog</name>
    <message>
        <source>The lecture as a web page</source>
        <translation>整堂课（网页）</translation>
    </message>
    <message>
        <source>A single file to share with your class. It contains every caption with its view, the questions, and your branches, notes, and votes. It includes both languages and works offline, even on a phone.</source>
        <translation>发给同学的一个文件：每段讲解及其画面、问题，还有你的分支、笔记和投票。中英双语，手机上也能看，不需要网络。</translation>
    </message>
    <message>
        <source>Image of the view</source>
        <translation>视图的图片</translation>
    </message>
    <message>
        <source>The view exactly as you see it now. SVG and PDF stay sharp on a slide, and their text remains selectable.</source>
        <translation>你现在看到的视图。SVG 和 PDF 放到幻灯片上依然清晰，文字仍可选取。</translation>
    </message>
    <message>
        <source>Image of the timeline</source>
        <translation>时间线的图片</translation>
    </message>
    <message>
        <source>The visible range of the timeline, with all its lanes.</source>
        <translation>时间线当前显示的这一段，包含所有泳道。</translation>
    </message>
    <message>
        <source>Storyboard</source>
        <translation>分镜图</translation>
    </message>
    <message>
        <source>One captioned image for each lesson step and bookmark in the range you choose. Press M to add a bookmark.</source>
        <translation>片段中的每一步和每个书签各一张图，配有讲解。按 M 可以添加书签。</translation>
    </message>
    <message>
        <source>Video</source>
        <translation>视频</translation>
    </message>
    <message>
        <source>A captioned animation of part of the run. WebM requires ffmpeg.</source>
        <translation>一个片段的动画，配有讲解。WebM 需要程序 ffmpeg。</translation>
    </message>
    <message>
        <source>Sequence diagram</source>
        <translation>时序图</translation>
    </message>
    <message>
        <source>The packets sent during part of the run, in a format that Mermaid or ShiViz can draw.</source>
        <translation>这一段的消息时序图，可用 Mermaid 或 ShiViz 打开。</translation>
    </message>
    <message>
        <source>Narration as text</source>
        <translation>讲解（文本）</translation>
    </message>
    <message>
        <source>The lecture&apos;s captions, key moments, answers, votes, and notes.</source>
        <translation>整堂课的讲解、关键时刻、答案、投票和笔记。</translation>
    </message>
    <message>
        <source>All lessons as a website</source>
        <translation>全部课程（网站）</translation>
    </message>
    <message>
        <source>A folder with all of ZabLab&apos;s built-in lessons and the FAQ, ready for any web server.</source>
        <translation>可放到任何 Web 服务器上的文件夹：ZabLab 自带的全部课程，以及常见问题。</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>What to export</source>
        <translation>导出的内容</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>To</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Beginning</source>
        <translation>开头</translation>
    </message>
    <message>
        <source>Current position</source>
        <translation>当前位置</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>第 %1 步：%2</translation>
    </message>
    <message>
        <source>Bookmark %1</source>
        <translation>书签 %1</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结尾</translation>
    </message>
    <message>
        <source>Lessons you opened earlier are also included if you voted or added a bookmark (M) in them.</source>
        <translation>之前打开的课程，只有投过票或加过书签（M）的才会导出。</translation>
    </message>
</context>
<context>
    <name>zab::FaqPage</name>
    <message>
        <source>FAQ</source>
        <translation>常见问题</translation>
    </message>
    <message>
        <source>Search the FAQ</source>
        <translation>搜索常见问题</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Common answer</source>
        <translation>常见的回答</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>See it in a run</source>
        <translation>在运行中查看</translation>
    </message>
    <message>
        <source>Opens the run at the point that answers the question (Enter)</source>
        <translation>打开这次运行，停在回答这个问题的时刻（Enter）</translation>
    </message>
    <message>
        <source>Opens the run at the question, before the answer is revealed (Shift+Enter)</source>
        <translation>打开这次运行，停在提问处，先不揭晓答案（Shift+Enter）</translation>
    </message>
    <message>
        <source>All topics</source>
        <translation>所有主题</translation>
    </message>
    <message>
        <source>Run: %1</source>
        <translation>运行：%1</translation>
    </message>
    <message>
        <source>Test yourself</source>
        <translation>自测一下</translation>
    </message>
    <message>
        <source>Type your question in English or Chinese</source>
        <translation>用中文或英文输入你的问题</translation>
    </message>
    <message>
        <source>No matching question. Try different words.</source>
        <translation>没有找到相关的问题，请换个说法试试。</translation>
    </message>
    <message>
        <source>No matches in this topic. Choose “All topics” to see matches elsewhere.</source>
        <translation>这个主题下没有相关的问题。选择“所有主题”可查看其他主题中的结果。</translation>
    </message>
</context>
<context>
    <name>zab::FaultActions</name>
    <message>
        <source>%1&apos;s links</source>
        <translation>%1 的链路</translation>
    </message>
    <message>
        <source>Cut all</source>
        <translation>全部切断</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>Heal %1 – %2</source>
        <translation>恢复 %1 – %2</translation>
    </message>
    <message>
        <source>Cut %1 – %2</source>
        <translation>切断 %1 – %2</translation>
    </message>
    <message>
        <source>Drag a line between the servers to split the network.</source>
        <translation>在服务器之间拖出一条线，造成网络分区。</translation>
    </message>
    <message>
        <source>Choose sides instead…</source>
        <translation>改为选择两侧…</translation>
    </message>
    <message>
        <source>No server is running.</source>
        <translation>没有正在运行的服务器。</translation>
    </message>
    <message>
        <source>All servers are running.</source>
        <translation>所有服务器都在运行。</translation>
    </message>
</context>
<context>
    <name>zab::FindingModel</name>
    <message>
        <source>seed %1</source>
        <translation>种子 %1</translation>
    </message>
    <message>
        <source>Violated property</source>
        <translation>被违反的性质</translation>
    </message>
    <message>
        <source>Found by</source>
        <translation>找到方式</translation>
    </message>
    <message>
        <source>Script lines</source>
        <translation>脚本行数</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>internal simulator error</source>
        <translation>模拟器内部错误</translation>
    </message>
    <message>
        <source>model checking</source>
        <translation>模型检查</translation>
    </message>
    <message>
        <source>seed %1, smaller run %2</source>
        <translation>种子 %1，更小的运行 %2</translation>
    </message>
</context>
<context>
    <name>zab::FrameButton</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>zab::FuturesPanel</name>
    <message>
        <source>Open by itself</source>
        <translation>单独打开</translation>
    </message>
    <message>
        <source>Compare with the current run</source>
        <translation>与当前运行对比</translation>
    </message>
    <message>
        <source>Edit name and note…</source>
        <translation>编辑名称和备注…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Click a branch to compare it. Right-click to open, rename, or delete it.</source>
        <translation>单击分支可进行比较；右键单击可打开、重命名或删除。</translation>
    </message>
    <message>
        <source>To start a branch, crash a server during a lesson.</source>
        <translation>在课程中让一台服务器崩溃，即可创建分支。</translation>
    </message>
    <message>
        <source>%1 · pinned</source>
        <translation>%1 · 已固定</translation>
    </message>
</context>
<context>
    <name>zab::GatewayPanel</name>
    <message>
        <source>Real clients have been disconnected. To allow them again, choose Tools &gt; Let real clients connect.</source>
        <translation>真实客户端已断开。要重新连接，请在“工具”菜单中允许真实客户端连接。</translation>
    </message>
    <message>
        <source>Connections: %1.</source>
        <translation>连接数：%1。</translation>
    </message>
    <message>
        <source>You stepped back, so requests will wait until the run returns to the present.</source>
        <translation>你已后退：请求要等运行重新走到当前时刻。</translation>
    </message>
    <message>
        <source>Client pings are answered no matter how slowly the simulator runs.</source>
        <translation>无论模拟器多慢，网关都会应答客户端的心跳。</translation>
    </message>
    <message>
        <source>Paused: requests are on hold, but pings are still answered.</source>
        <translation>已暂停：客户端的请求在等待，心跳由网关代为应答。</translation>
    </message>
    <message>
        <source>Clients disconnect while the run is paused, and their sessions can expire as you step.</source>
        <translation>暂停时客户端会断开连接；前进一步会让它们的会话过期。</translation>
    </message>
    <message>
        <source>Anyone on your network can read and change all znodes.</source>
        <translation>同一网络中的任何人都能读取和修改所有 znode。</translation>
    </message>
    <message>
        <source>Real clients connect to</source>
        <translation>真实客户端请连接</translation>
    </message>
    <message>
        <source>You changed the past, so any replies that real clients received after that point were never sent in this branch. Restart any client that the servers now reject.</source>
        <translation>你改变了过去。真实客户端在那个时间点之后得到的应答，在这个分支中并未发生。被服务器拒绝的客户端需要重启。</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Reply to client pings</source>
        <translation>代为应答心跳</translation>
    </message>
    <message>
        <source>Allow other computers</source>
        <translation>也允许其他计算机</translation>
    </message>
</context>
<context>
    <name>zab::HomePage</name>
    <message>
        <source>Search lessons and questions</source>
        <translation>搜索课程和问题</translation>
    </message>
    <message>
        <source>Back to “%1”</source>
        <translation>回到“%1”</translation>
    </message>
    <message>
        <source>Sandbox</source>
        <translation>沙盒</translation>
    </message>
    <message>
        <source>Take the tour</source>
        <translation>入门课</translation>
    </message>
    <message>
        <source>An election, a write, and a crash in five minutes</source>
        <translation>五分钟看完一次选举、一次写入和一次崩溃</translation>
    </message>
    <message>
        <source>FAQ</source>
        <translation>常见问题</translation>
    </message>
    <message>
        <source>Each question is answered with a simulation</source>
        <translation>每个问题都用一次运行来回答</translation>
    </message>
    <message>
        <source>Open a file</source>
        <translation>打开文件</translation>
    </message>
    <message>
        <source>A saved lecture, a recording, or a zoo.cfg</source>
        <translation>保存的课堂、录制的运行或 zoo.cfg</translation>
    </message>
    <message>
        <source>Recent files</source>
        <translation>最近的文件</translation>
    </message>
    <message>
        <source>%1 lessons</source>
        <translation>%1 节课</translation>
    </message>
    <message>
        <source>%1 of %2 done ✓</source>
        <translation>已完成 %1/%2 ✓</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>已完成 %1/%2</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Continue with lesson %1</source>
        <translation>继续第 %1 课</translation>
    </message>
    <message>
        <source>Start with lesson %1</source>
        <translation>从第 %1 课开始</translation>
    </message>
    <message>
        <source>Back to previous sandbox</source>
        <translation>回到之前的沙盒</translation>
    </message>
    <message>
        <source>This is a new sandbox, based on the ensemble from the Home page.</source>
        <translation>这是一个新沙盒，使用的是首页上的服务器。</translation>
    </message>
</context>
<context>
    <name>zab::HuntDialog</name>
    <message>
        <source>none (unmodified protocol)</source>
        <translation>无：协议原样</translation>
    </message>
    <message>
        <source>Find a violation</source>
        <translation>寻找违反性质的运行</translation>
    </message>
    <message>
        <source>Chaos testing</source>
        <translation>混沌测试</translation>
    </message>
    <message>
        <source>Model checking</source>
        <translation>模型检查</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Open run</source>
        <translation>打开这次运行</translation>
    </message>
    <message>
        <source>Violations found</source>
        <translation>找到的违反</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 条</translation>
    </message>
    <message>
        <source>Disabled rules, bugs</source>
        <translation>关闭的规则与缺陷</translation>
    </message>
    <message>
        <source>with %1: %2</source>
        <translation>带有 %1：%2</translation>
    </message>
    <message>
        <source>No single ZooKeeper release had all of these bugs. Select fewer bugs.</source>
        <translation>ZooKeeper 没有哪个版本同时有这些缺陷：请少选几个。</translation>
    </message>
    <message>
        <source>Bugs from a release</source>
        <translation>某个版本的缺陷</translation>
    </message>
    <message>
        <source>Canceling…</source>
        <translation>正在取消…</translation>
    </message>
    <message>
        <source>Unused rules</source>
        <translation>没有起过作用的规则</translation>
    </message>
    <message>
        <source>Show result</source>
        <translation>查看结果</translation>
    </message>
</context>
<context>
    <name>zab::LegendDialog</name>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Server states</source>
        <translation>服务器状态</translation>
    </message>
    <message>
        <source>is looking for a leader; casts and counts votes</source>
        <translation>寻找 leader：投票并统计选票</translation>
    </message>
    <message>
        <source>follows the leader, votes, and sends ACKs</source>
        <translation>跟随 leader，参与投票并发送确认</translation>
    </message>
    <message>
        <source>is the leader, or has just been elected; shown with a crown</source>
        <translation>正在领导，或已当选即将领导；带皇冠</translation>
    </message>
    <message>
        <source>receives committed writes but does not vote</source>
        <translation>只学习已提交的事务，没有投票权</translation>
    </message>
    <message>
        <source>Packets (the arrow shows the direction)</source>
        <translation>数据包，箭头指向去处</translation>
    </message>
    <message>
        <source>vote S3</source>
        <translation>投 S3</translation>
    </message>
    <message>
        <source>an election vote</source>
        <translation>选举中的选票</translation>
    </message>
    <message>
        <source>a vote from a round older than the receiver&apos;s</source>
        <translation>轮次比接收者旧的选票</translation>
    </message>
    <message>
        <source>discovery and synchronization</source>
        <translation>发现阶段与同步阶段</translation>
    </message>
    <message>
        <source>a transaction to be logged</source>
        <translation>要写入日志的事务</translation>
    </message>
    <message>
        <source>“it is on my disk”</source>
        <translation>“我已落盘”</translation>
    </message>
    <message>
        <source>“apply it”</source>
        <translation>“应用它”</translation>
    </message>
    <message>
        <source>pings and connection-close packets</source>
        <translation>ping 与连接的关闭</translation>
    </message>
    <message>
        <source>client requests and replies</source>
        <translation>客户端的请求与应答</translation>
    </message>
    <message>
        <source>Properties and disabled rules</source>
        <translation>性质，以及关闭的规则</translation>
    </message>
    <message>
        <source>warning badge: this run has a rule disabled or includes a real ZooKeeper bug</source>
        <translation>警示标记：这次运行关闭了一条规则，或带有某个版本的缺陷</translation>
    </message>
    <message>
        <source>a protocol property is violated</source>
        <translation>协议的一条性质被违反</translation>
    </message>
    <message>
        <source>indicators at the bottom of the window: the first property holds, and the second is violated</source>
        <translation>窗口底部的指示灯：一条性质成立，另一条被违反</translation>
    </message>
    <message>
        <source>is not running; its disk contents are shown below it</source>
        <translation>没有运行；下方是磁盘上留下的内容</translation>
    </message>
    <message>
        <source>ELECTION, DISCOVERY, SYNCHRONIZATION: recovery; BROADCAST: normal operation</source>
        <translation>ELECTION、DISCOVERY、SYNCHRONIZATION：崩溃恢复；BROADCAST：消息广播</translation>
    </message>
    <message>
        <source>Two branches side by side</source>
        <translation>两个分支并排对比</translation>
    </message>
    <message>
        <source>Lines in the timeline</source>
        <translation>时间线上的连线</translation>
    </message>
    <message>
        <source>a packet, from sender to receiver; dashed if still in flight</source>
        <translation>数据包，从发出到到达；虚线：仍在传输中</translation>
    </message>
    <message>
        <source>a lost packet</source>
        <translation>丢失的数据包</translation>
    </message>
    <message>
        <source>shaded area: too many packets to draw; zoom in to see them</source>
        <translation>色块：数据包太多，无法逐条画出；放大即可看到</translation>
    </message>
    <message>
        <source>square below a lane: an fsync completes; dot above a lane: a timer fires</source>
        <translation>泳道下方的方块：fsync 返回；上方的圆点：定时器</translation>
    </message>
    <message>
        <source>gap across all lanes: idle time that was skipped</source>
        <translation>贯穿所有泳道的空隙：此处省略了这么长的等待</translation>
    </message>
    <message>
        <source>Markers and flags in the timeline</source>
        <translation>时间线上的标记和旗标</translation>
    </message>
    <message>
        <source>lightning bolt: a server crashes or exits; snowflake: it freezes</source>
        <translation>闪电：服务器崩溃或退出；雪花：冻结</translation>
    </message>
    <message>
        <source>a link is cut or healed</source>
        <translation>链路被切断，以及恢复</translation>
    </message>
    <message>
        <source>a new leader is established</source>
        <translation>leader 正式就任</translation>
    </message>
    <message>
        <source>a caption or question in the lesson</source>
        <translation>课程的讲解或提问</translation>
    </message>
    <message>
        <source>a bookmark that you added (M)</source>
        <translation>你添加的书签（M）</translation>
    </message>
    <message>
        <source>yellow ring: this item is different in the other branch</source>
        <translation>黄色外框：此处与另一个分支不同</translation>
    </message>
</context>
<context>
    <name>zab::LessonDraft</name>
    <message>
        <source>Cannot write to %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
</context>
<context>
    <name>zab::LessonEntryEditor</name>
    <message>
        <source>Your question for the class</source>
        <translation>向学生提出的问题</translation>
    </message>
    <message>
        <source>The answer and the reason, in one sentence</source>
        <translation>用一句话说出答案和理由</translation>
    </message>
    <message>
        <source>The caption that the class sees at this point</source>
        <translation>学生在这个时刻看到的讲解</translation>
    </message>
    <message>
        <source>Correct in this run</source>
        <translation>在这次运行中正确</translation>
    </message>
    <message>
        <source>Misconception behind this option</source>
        <translation>背后的误区</translation>
    </message>
    <message>
        <source>%1 (no change)</source>
        <translation>%1（没有变化）</translation>
    </message>
    <message>
        <source>Open-ended question (no options)</source>
        <translation>开放式问题，没有选项</translation>
    </message>
    <message>
        <source>The options below</source>
        <translation>下面的选项</translation>
    </message>
    <message>
        <source>About</source>
        <translation>问什么</translation>
    </message>
    <message>
        <source>What the question is about</source>
        <translation>这个问题问什么</translation>
    </message>
    <message>
        <source>Add option</source>
        <translation>添加选项</translation>
    </message>
    <message>
        <source>Conditions (advanced)</source>
        <translation>条件（高级）</translation>
    </message>
    <message>
        <source>Hint for students studying alone</source>
        <translation>给自学学生的提示</translation>
    </message>
    <message>
        <source>Private note (only you can see it)</source>
        <translation>只有你能看到的备注</translation>
    </message>
    <message>
        <source>Option %1</source>
        <translation>选项 %1</translation>
    </message>
    <message>
        <source>The misconception behind option %1. The class sees it when the answer is revealed</source>
        <translation>选项 %1 背后的误区。学生在揭晓答案时看到它</translation>
    </message>
    <message>
        <source>Correct if… (e.g., leader S1, no znode /a, otherwise)</source>
        <translation>正确的条件，例如 leader S1、no znode /a、otherwise</translation>
    </message>
    <message>
        <source>The condition that makes option %1 correct, in &apos;expect&apos; syntax</source>
        <translation>选项 %1 正确的条件，写法同 &apos;expect&apos;</translation>
    </message>
    <message>
        <source>Remove option %1</source>
        <translation>删除选项 %1</translation>
    </message>
</context>
<context>
    <name>zab::LessonMenus</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Why each rule is needed</source>
        <translation>每条规则有什么用</translation>
    </message>
    <message>
        <source>Real ZooKeeper bugs</source>
        <translation>ZooKeeper 的真实缺陷</translation>
    </message>
    <message>
        <source>%1. %2  ✓</source>
        <translation>%1. %2  ✓</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>That was a question you missed earlier.</source>
        <translation>这是你之前答错的问题。</translation>
    </message>
    <message>
        <source>Go to lesson %1</source>
        <translation>转到第 %1 课</translation>
    </message>
    <message>
        <source>You have reached the end. Click a power button to try a fault of your own.</source>
        <translation>到这里就结束了。单击电源按钮，自己制造一次故障试试。</translation>
    </message>
    <message>
        <source>Next: lesson %1</source>
        <translation>下一课：第 %1 课</translation>
    </message>
    <message>
        <source>%1 You got %2 of %3 right.</source>
        <translation>%1你答对了 %2 题（共 %3 题）。</translation>
    </message>
    <message>
        <source>Retry a question from lesson %1</source>
        <translation>重做第 %1 课的一个问题</translation>
    </message>
</context>
<context>
    <name>zab::LessonRecorder</name>
    <message>
        <source>Saved as %1. Your students can open it with Ctrl+O.</source>
        <translation>已保存为 %1。学生可用 Ctrl+O 打开。</translation>
    </message>
    <message>
        <source>Discard lesson</source>
        <translation>放弃课程</translation>
    </message>
    <message>
        <source>Save lesson as</source>
        <translation>课程另存为</translation>
    </message>
    <message>
        <source>Question: %1</source>
        <translation>问题：%1</translation>
    </message>
    <message>
        <source>Answer: %1</source>
        <translation>答案：%1</translation>
    </message>
    <message>
        <source>Caption: %1</source>
        <translation>讲解：%1</translation>
    </message>
    <message>
        <source>You are previewing the lesson. Press Page Down to continue.</source>
        <translation>正在预览课程。按 Page Down 继续。</translation>
    </message>
    <message>
        <source>You are here</source>
        <translation>当前位置</translation>
    </message>
    <message>
        <source>Drag the timeline cursor, step through the run, or click a row. Then add a caption at that point.</source>
        <translation>拖动时间线的游标、单步运行或单击一行，然后在那个时间点添加讲解。</translation>
    </message>
    <message>
        <source>In this run, the answer is “%1”. Different network delays do not change it.</source>
        <translation>运行给出的答案：“%1”。延迟不同时也是如此。</translation>
    </message>
    <message>
        <source>Create a lesson</source>
        <translation>制作课程</translation>
    </message>
    <message>
        <source>Lesson title</source>
        <translation>课程标题</translation>
    </message>
    <message>
        <source>Lesson captions and actions. Press Enter to go to the selected one</source>
        <translation>课程的讲解和操作。按 Enter 转到所选项</translation>
    </message>
    <message>
        <source>Add caption</source>
        <translation>添加讲解</translation>
    </message>
    <message>
        <source>Adds a caption that the class sees at the current point in the run</source>
        <translation>在当前时间点添加一段给学生看的讲解</translation>
    </message>
    <message>
        <source>Add question</source>
        <translation>添加问题</translation>
    </message>
    <message>
        <source>The lesson stops here, and the class predicts what happens next</source>
        <translation>课程在这个时刻停下，由学生预测</translation>
    </message>
    <message>
        <source>Add answer</source>
        <translation>添加答案</translation>
    </message>
    <message>
        <source>The lesson reveals the correct option here</source>
        <translation>运行在这个时刻揭晓哪个选项正确</translation>
    </message>
    <message>
        <source>Back to my run</source>
        <translation>回到我的运行</translation>
    </message>
    <message>
        <source>Returns to where you left off in this lesson&apos;s run</source>
        <translation>显示这节课的运行，停在你离开的地方</translation>
    </message>
    <message>
        <source>Move here</source>
        <translation>移到此处</translation>
    </message>
    <message>
        <source>Moves the selected caption to the current point in the run</source>
        <translation>把选中的讲解移到当前时间点</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Deletes the selected caption</source>
        <translation>删除选中的讲解</translation>
    </message>
    <message>
        <source>Undo delete</source>
        <translation>撤销删除</translation>
    </message>
    <message>
        <source>Restores the most recently deleted caption or options</source>
        <translation>恢复最近删除的讲解或选项</translation>
    </message>
    <message>
        <source>New lesson</source>
        <translation>新课程</translation>
    </message>
    <message>
        <source>Starts a new lesson from the current run</source>
        <translation>用当前的运行新建一节课</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Plays the lesson as your class will see it. Your run is kept</source>
        <translation>按学生看到的样子播放课程。你的运行会保留</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Saves the lesson to a file</source>
        <translation>把课程写入文件</translation>
    </message>
    <message>
        <source>Saved as %1. Some captions still need fixing and are flagged in the list (%2 in total).</source>
        <translation>已保存为 %1。还需要修改的讲解（已标出）：%2 段。</translation>
    </message>
    <message>
        <source>This lesson has unsaved changes. Discard them and start a new lesson?</source>
        <translation>这节课程的当前内容还没有保存。放弃它并开始另一节吗？</translation>
    </message>
    <message>
        <source>You are viewing a run that is not part of this lesson.</source>
        <translation>视图显示的不是这节课程的运行。</translation>
    </message>
    <message>
        <source>Your lesson has not been saved. Save it now?</source>
        <translation>你正在制作的课还没有保存到文件。现在保存吗？</translation>
    </message>
    <message>
        <source>Quit without saving</source>
        <translation>不保存，直接退出</translation>
    </message>
</context>
<context>
    <name>zab::LivePicture</name>
    <message>
        <source>Servers running: %1 of 5. A quorum needs 3, so turn some back on.</source>
        <translation>5 台服务器中有 %1 台在运行。过半需要 3 台，请再启动几台。</translation>
    </message>
    <message>
        <source>%1 has won the election and is synchronizing its followers.</source>
        <translation>%1 赢得了选举，正在同步它的 follower。</translation>
    </message>
    <message>
        <source>There is no leader, so the servers are electing one.</source>
        <translation>现在没有 leader，服务器正在选举。</translation>
    </message>
    <message>
        <source>%1 is the leader, and %2 of 5 servers are running. Turn a server back on and watch it rejoin.</source>
        <translation>%1 是 leader，5 台服务器中有 %2 台在运行。再启动一台，看它如何重新加入。</translation>
    </message>
    <message>
        <source>Five servers are running, and %1 is the leader. Turn %1 off and watch the others elect a new one.</source>
        <translation>五台服务器正在运行，%1 是 leader。把它关掉，看其他服务器如何选出新 leader。</translation>
    </message>
</context>
<context>
    <name>zab::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>页面</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Go back (Alt+Left)</source>
        <translation>后退（Alt+Left）</translation>
    </message>
    <message>
        <source>Find (Ctrl+F)</source>
        <translation>查找（Ctrl+F）</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>没有找到</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
</context>
<context>
    <name>zab::OptionRow</name>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Phone votes: %1</source>
        <translation>手机投票：%1</translation>
    </message>
    <message>
        <source>Type the number of hands, then press Enter.</source>
        <translation>输入举手人数，然后按 Enter。</translation>
    </message>
    <message>
        <source>Misconception: %1</source>
        <translation>误区：%1</translation>
    </message>
</context>
<context>
    <name>zab::OptionTile</name>
    <message>
        <source>correct</source>
        <translation>正确</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Votes: %1</source>
        <translation>%1 票</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2 票</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Hands raised for %1</source>
        <translation>举手选“%1”的人数</translation>
    </message>
    <message>
        <source>your first choice</source>
        <translation>你最初的选择</translation>
    </message>
    <message>
        <source>your second choice</source>
        <translation>你的第二次选择</translation>
    </message>
</context>
<context>
    <name>zab::PanelTabs</name>
    <message>
        <source>Views</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
</context>
<context>
    <name>zab::PhoneCover</name>
    <message>
        <source>This computer only: phones cannot open this address</source>
        <translation>仅限本机：手机无法打开此地址</translation>
    </message>
    <message>
        <source>Scan to follow along and vote</source>
        <translation>扫码观看并作答</translation>
    </message>
    <message>
        <source>Phones: %1</source>
        <translation>手机：%1 部</translation>
    </message>
    <message>
        <source>QR code for %1</source>
        <translation>%1 的二维码</translation>
    </message>
    <message>
        <source>Press Q to show or hide the QR code</source>
        <translation>按 Q 隐藏或显示二维码</translation>
    </message>
</context>
<context>
    <name>zab::PhoneDialog</name>
    <message>
        <source>Phones</source>
        <translation>手机</translation>
    </message>
    <message>
        <source>Which network are the phones on?</source>
        <translation>手机连接的是哪个网络？</translation>
    </message>
    <message>
        <source>Turn on</source>
        <translation>开启</translation>
    </message>
    <message>
        <source>This computer only</source>
        <translation>仅限本机</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Cannot open a port on %1. Choose another address.</source>
        <translation>无法在 %1 上打开端口：请选择其他地址。</translation>
    </message>
    <message>
        <source>Phones cannot connect. Only a browser on this computer can follow along and vote.</source>
        <translation>手机无法连接。只有本机的浏览器能观看并作答。</translation>
    </message>
    <message>
        <source>Anyone who can reach %1 and has the QR code can vote and can see the view, the caption, and the question. The connection is not encrypted.</source>
        <translation>任何能访问 %1 并拿到二维码的人都能看到视图、讲解和问题，并且可以作答。传输不加密。</translation>
    </message>
</context>
<context>
    <name>zab::PhoneSite</name>
    <message>
        <source>The view shown on the projector</source>
        <translation>视图，与投影上的画面相同</translation>
    </message>
    <message>
        <source>Enlarge image</source>
        <translation>放大画面</translation>
    </message>
    <message>
        <source>Show entire image</source>
        <translation>显示完整画面</translation>
    </message>
    <message>
        <source>Nothing is being shown right now.</source>
        <translation>目前没有显示内容。</translation>
    </message>
    <message>
        <source>Tap an option.</source>
        <translation>请轻触一个选项。</translation>
    </message>
    <message>
        <source>Sending your vote…</source>
        <translation>正在发送你的选择…</translation>
    </message>
    <message>
        <source>Your vote was counted. Tap another option to change it.</source>
        <translation>你的选择已计入。轻触其他选项可以更改。</translation>
    </message>
    <message>
        <source>Voting is closed.</source>
        <translation>作答已结束。</translation>
    </message>
    <message>
        <source>Your last vote was not counted.</source>
        <translation>你最后一次的选择未被计入。</translation>
    </message>
    <message>
        <source>Your vote</source>
        <translation>你的选择</translation>
    </message>
    <message>
        <source>Correct answer</source>
        <translation>正确答案</translation>
    </message>
    <message>
        <source>You were right.</source>
        <translation>你答对了。</translation>
    </message>
    <message>
        <source>Option %1 is correct.</source>
        <translation>正确答案是选项 %1。</translation>
    </message>
    <message>
        <source>Connection lost. Reconnecting…</source>
        <translation>连接已断开，正在重试…</translation>
    </message>
    <message>
        <source>This link has expired. Scan the QR code again.</source>
        <translation>此地址已失效，请重新扫描二维码。</translation>
    </message>
    <message>
        <source>This page requires JavaScript.</source>
        <translation>此页面需要 JavaScript。</translation>
    </message>
</context>
<context>
    <name>zab::PlanMenus</name>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>End this plan</source>
        <translation>结束本方案</translation>
    </message>
    <message>
        <source>Save a copy of the lesson</source>
        <translation>另存这一课</translation>
    </message>
    <message>
        <source>Cannot write to %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Edit %1 in a text editor, predict what will happen, then open it with Ctrl+O.</source>
        <translation>用文本编辑器修改 %1，先预测结果，再按 Ctrl+O 打开。</translation>
    </message>
</context>
<context>
    <name>zab::PlotPanel</name>
    <message numerus="yes">
        <source>%n packets</source>
        <translation>
            <numerusform>%n 个数据包</numerusform>
        </translation>
    </message>
    <message>
        <source>no commit yet</source>
        <translation>还没有提交</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>S%1: behind by %2</source>
        <translation>S%1：落后 %2</translation>
    </message>
    <message>
        <source>queued packets</source>
        <translation>排队的数据包</translation>
    </message>
    <message>
        <source>outstanding proposals</source>
        <translation>待提交提议</translation>
    </message>
    <message>
        <source>commit latency (ms)</source>
        <translation>提交延迟（ms）</translation>
    </message>
    <message>
        <source>zxid lag per server</source>
        <translation>各服务器的 zxid 落后量</translation>
    </message>
    <message>
        <source>Horizontal axis: virtual time in seconds</source>
        <translation>横轴：虚拟时间（秒）</translation>
    </message>
</context>
<context>
    <name>zab::PresenterVotes</name>
    <message>
        <source>Votes: %1 · phones: %2</source>
        <translation>共 %1 票 · %2 部手机</translation>
    </message>
    <message>
        <source>Votes: %1</source>
        <translation>%1 票</translation>
    </message>
    <message>
        <source> · Enter: count hands, V: vote again</source>
        <translation> · Enter 清点举手，V 重新投票</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Hands raised for %1</source>
        <translation>举手选“%1”的人数</translation>
    </message>
</context>
<context>
    <name>zab::PresenterWindow</name>
    <message>
        <source>Step %1 of %2 · %3</source>
        <translation>第 %1 步（共 %2 步） · %3</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>No notes for this step.</source>
        <translation>这一步没有备注。</translation>
    </message>
    <message>
        <source>Next caption</source>
        <translation>下一段讲解</translation>
    </message>
    <message>
        <source>None. Press Ctrl+Page Down for the next lesson.</source>
        <translation>没有了。Ctrl+Page Down 打开下一课。</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>从头开始</translation>
    </message>
    <message>
        <source>Reset (Home)</source>
        <translation>从头开始（Home）</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Back (←)</source>
        <translation>后退（←）</translation>
    </message>
    <message>
        <source>Reveal (PgDn)</source>
        <translation>看结果（PgDn）</translation>
    </message>
    <message>
        <source>Next (PgDn)</source>
        <translation>下一步（PgDn）</translation>
    </message>
    <message>
        <source>Show (B)</source>
        <translation>恢复（B）</translation>
    </message>
    <message>
        <source>Blank (B)</source>
        <translation>黑屏（B）</translation>
    </message>
    <message>
        <source>Restarts the timer</source>
        <translation>重新计时</translation>
    </message>
    <message>
        <source>What the class sees</source>
        <translation>学生看到的画面</translation>
    </message>
    <message>
        <source>Correct answer</source>
        <translation>正确答案</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>%1 elapsed · %2 left</source>
        <translation>已用 %1 · 还剩 %2</translation>
    </message>
    <message>
        <source>%1 elapsed · %2 over</source>
        <translation>已用 %1 · 超时 %2</translation>
    </message>
    <message>
        <source>%1 elapsed</source>
        <translation>已用 %1</translation>
    </message>
    <message>
        <source>This question: %1</source>
        <translation>本题：%1</translation>
    </message>
    <message>
        <source>Hidden until the answer is revealed.</source>
        <translation>揭晓答案前隐藏。</translation>
    </message>
    <message>
        <source>Hold for answer (I)</source>
        <translation>按住看答案（I）</translation>
    </message>
    <message>
        <source>Hold for notes (I)</source>
        <translation>按住看备注（I）</translation>
    </message>
    <message>
        <source>Presenter view</source>
        <translation>演讲者视图</translation>
    </message>
</context>
<context>
    <name>zab::Presenting</name>
    <message>
        <source>Stop presenting</source>
        <translation>退出演示</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Exit</source>
        <translation>退出</translation>
    </message>
</context>
<context>
    <name>zab::PropertyModel</name>
    <message>
        <source>%1 properties hold</source>
        <translation>%1 条性质成立</translation>
    </message>
    <message>
        <source>violated: %1</source>
        <translation>被违反：%1</translation>
    </message>
    <message>
        <source>%1: holds</source>
        <translation>%1：成立</translation>
    </message>
    <message>
        <source>%1: violated since event %2</source>
        <translation>%1：自事件 %2 起被违反</translation>
    </message>
    <message>
        <source>holds</source>
        <translation>成立</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>被违反</translation>
    </message>
    <message>
        <source>event %1 · %2</source>
        <translation>事件 %1 · %2</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>性质</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>始于</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>出处</translation>
    </message>
    <message>
        <source>About</source>
        <translation>关于</translation>
    </message>
</context>
<context>
    <name>zab::PropertyPanel</name>
    <message>
        <source>Go to violation</source>
        <translation>转到违反时刻</translation>
    </message>
    <message>
        <source>Goes to the point where the selected property was violated (Enter)</source>
        <translation>转到所选性质被违反的时刻（回车）</translation>
    </message>
    <message>
        <source>Properties checked in this run</source>
        <translation>运行的性质</translation>
    </message>
</context>
<context>
    <name>zab::QuestionActions</name>
    <message>
        <source>Choose option %1</source>
        <translation>选择选项 %1</translation>
    </message>
    <message>
        <source>Votes for option %1: %2</source>
        <translation>选项 %1 的票数：%2</translation>
    </message>
    <message>
        <source>Option %1 is wrong.</source>
        <translation>选项 %1 是错的。</translation>
    </message>
    <message>
        <source>Option %1 reflects a misconception: “%2”</source>
        <translation>选项 %1 是一个误区：“%2”</translation>
    </message>
    <message>
        <source>Click an option to add a vote, or press Enter to record a show of hands.</source>
        <translation>单击选项计一票，或按 Enter 输入举手人数。</translation>
    </message>
    <message>
        <source>I&apos;m studying alone</source>
        <translation>我在自学</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>试一试</translation>
    </message>
</context>
<context>
    <name>zab::RecipeActs</name>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>Resign</source>
        <translation>退出选举</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>离开</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Stop waiting:</source>
        <translation>放弃等待：</translation>
    </message>
    <message>
        <source>%1 tries again</source>
        <translation>%1 再次请求</translation>
    </message>
    <message>
        <source>%1 writes to the resource with its token</source>
        <translation>%1 带令牌写资源</translation>
    </message>
    <message>
        <source>%1 writes to the resource without a token</source>
        <translation>%1 不带令牌写资源</translation>
    </message>
    <message>
        <source>%1 writes to the resource as if it were still connected</source>
        <translation>%1 当作仍然连接着，照样写资源</translation>
    </message>
    <message>
        <source>%1 adds an item…</source>
        <translation>%1 放入一个元素…</translation>
    </message>
    <message>
        <source>%1 takes an item</source>
        <translation>%1 取一个元素</translation>
    </message>
    <message>
        <source>%1 changes the configuration…</source>
        <translation>%1 修改配置…</translation>
    </message>
    <message>
        <source>%1 sets the barrier</source>
        <translation>%1 设置屏障</translation>
    </message>
    <message>
        <source>%1 removes the barrier</source>
        <translation>%1 撤掉屏障</translation>
    </message>
    <message>
        <source>%1 looks up the service and calls an instance</source>
        <translation>%1 查找服务并调用一个实例</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>Freeze %1 (like a long GC pause)</source>
        <translation>冻结 %1，如同长时间的垃圾回收</translation>
    </message>
    <message>
        <source>Fast-forward until %1&apos;s session expires</source>
        <translation>快速运行到 %1 的会话过期</translation>
    </message>
    <message>
        <source>Freeze %1 and fast-forward until its session expires</source>
        <translation>冻结 %1，并快速运行到它的会话过期</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>元素</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>%1 (column %2): %3</source>
        <translation>%1：第 %2 列：%3</translation>
    </message>
    <message>
        <source>Thaw %1</source>
        <translation>解冻 %1</translation>
    </message>
</context>
<context>
    <name>zab::RecipeComparison</name>
    <message>
        <source>First recipe</source>
        <translation>第一个典型应用</translation>
    </message>
    <message>
        <source>Second recipe</source>
        <translation>第二个典型应用</translation>
    </message>
    <message>
        <source>Cost per release</source>
        <translation>一次释放的代价</translation>
    </message>
</context>
<context>
    <name>zab::RecipeFutures</name>
    <message>
        <source>recipe not in this branch</source>
        <translation>此分支中没有这个典型应用</translation>
    </message>
    <message>
        <source>The recipe in A and B</source>
        <translation>A 与 B 中的典型应用</translation>
    </message>
</context>
<context>
    <name>zab::RecipeListModel</name>
    <message>
        <source>%1 / %2 / %3</source>
        <translation>%1 / %2 / %3</translation>
    </message>
    <message>
        <source>Recipe</source>
        <translation>典型应用</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Turns</source>
        <translation>轮次</translation>
    </message>
    <message>
        <source>Average number of notifications, reads, and packets per lock release</source>
        <translation>每次释放平均的通知、读和数据包</translation>
    </message>
    <message>
        <source>Per release</source>
        <translation>每次释放</translation>
    </message>
</context>
<context>
    <name>zab::RecipePanel</name>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>Turns</source>
        <translation>轮次</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>并排比较</translation>
    </message>
    <message>
        <source>Recipes in this run</source>
        <translation>本次运行的典型应用</translation>
    </message>
    <message>
        <source>Recipe participants</source>
        <translation>典型应用的参与者</translation>
    </message>
    <message>
        <source>Recipe display mode</source>
        <translation>典型应用的显示方式</translation>
    </message>
    <message>
        <source>Has clients run a recipe, such as a lock, election, barrier, or queue</source>
        <translation>让客户端参加一个典型应用：锁、选举、屏障、队列等</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Start a recipe…</source>
        <translation>启动典型应用…</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The selected item is not part of a lock or any other recipe.</source>
        <translation>它不属于锁或其他典型应用。</translation>
    </message>
    <message>
        <source>All available actions</source>
        <translation>所有可用的操作</translation>
    </message>
</context>
<context>
    <name>zab::RecipePartModel</name>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Waiting for</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>自</translation>
    </message>
    <message>
        <source>Known state</source>
        <translation>已知状态</translation>
    </message>
</context>
<context>
    <name>zab::RecipePlots</name>
    <message>
        <source>time to acquire (ms), by turn</source>
        <translation>获取用时（毫秒），按轮</translation>
    </message>
    <message>
        <source>notifications per release, by turn</source>
        <translation>每次释放的通知，按轮</translation>
    </message>
    <message>
        <source>Completed turns</source>
        <translation>已结束的轮次</translation>
    </message>
</context>
<context>
    <name>zab::RecipeTurnModel</name>
    <message>
        <source>Turn</source>
        <translation>轮</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Wait time</source>
        <translation>获取用时</translation>
    </message>
    <message>
        <source>Hold time</source>
        <translation>持有时间</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>Reads</source>
        <translation>读</translation>
    </message>
    <message>
        <source>Packets</source>
        <translation>数据包</translation>
    </message>
</context>
<context>
    <name>zab::Requests</name>
    <message>
        <source>Create it</source>
        <translation>创建它</translation>
    </message>
    <message>
        <source>Create it and its parents</source>
        <translation>创建它和它的父节点</translation>
    </message>
    <message>
        <source>Skip to the reply</source>
        <translation>跳到应答</translation>
    </message>
</context>
<context>
    <name>zab::RunActions</name>
    <message>
        <source>%1×</source>
        <translation>%1×</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>播放</translation>
    </message>
    <message>
        <source>Working…</source>
        <translation>正在运行…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>看答案</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Max</source>
        <translation>最快</translation>
    </message>
    <message>
        <source>%1 s/s</source>
        <translation>%1 s/s</translation>
    </message>
</context>
<context>
    <name>zab::Scrubber</name>
    <message>
        <source>Position in the lesson</source>
        <translation>课程中的位置</translation>
    </message>
    <message>
        <source>Position in the run</source>
        <translation>运行中的位置</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>当前：%1</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步（共 %2 步）</translation>
    </message>
</context>
<context>
    <name>zab::SealDialog</name>
    <message>
        <source>New run with rules disabled</source>
        <translation>关闭部分规则并新建运行</translation>
    </message>
    <message>
        <source>the current run&apos;s scenario: %1</source>
        <translation>当前运行的场景：%1</translation>
    </message>
    <message>
        <source>a new ensemble of %1 servers</source>
        <translation>%1 台服务器的全新集群</translation>
    </message>
    <message>
        <source>Starting point</source>
        <translation>起点</translation>
    </message>
    <message>
        <source>Select the rules to disable:</source>
        <translation>勾选要关闭的规则：</translation>
    </message>
    <message>
        <source>New run</source>
        <translation>新运行</translation>
    </message>
</context>
<context>
    <name>zab::SealList</name>
    <message>
        <source>Protocol rules. Select a rule to disable it</source>
        <translation>协议的规则；勾选：关闭</translation>
    </message>
    <message>
        <source>This rule protects %1: %2</source>
        <translation>它保护 %1：%2</translation>
    </message>
    <message>
        <source>If disabled: %1
%2</source>
        <translation>关闭后：%1
%2</translation>
    </message>
</context>
<context>
    <name>zab::SearchDialog</name>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Demo</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>follower (FOLLOWING)</source>
        <translation>follower（FOLLOWING）</translation>
    </message>
    <message>
        <source>leader (LEADING)</source>
        <translation>leader（LEADING）</translation>
    </message>
    <message>
        <source>observer (OBSERVING)</source>
        <translation>observer（OBSERVING）</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Searching older events…</source>
        <translation>正在搜索更早的事件…</translation>
    </message>
    <message>
        <source>No results. Try fewer or different words.</source>
        <translation>没有找到结果。请换个词，或少用几个词。</translation>
    </message>
    <message>
        <source>Only %1 znodes and the latest %1 events are listed. Add a word to narrow the search.</source>
        <translation>最多列出 %1 个 znode 和最新的 %1 个事件。再加一个词可找到其他结果。</translation>
    </message>
    <message>
        <source>Press ↑ or ↓ to select, Enter to open, Esc to close.</source>
        <translation>↑ 和 ↓ 选择，Enter 打开，Esc 关闭。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Ask a question, or find a lesson, action, server, znode, or event, in English or Chinese</source>
        <translation>用中文或英文提问，或查找课程、操作、服务器、znode 和事件</translation>
    </message>
</context>
<context>
    <name>zab::ShareCodes</name>
    <message>
        <source>This run is too long for a share code. Save it and send the file instead.</source>
        <translation>这次运行太长，无法生成分享码。请保存后发送文件。</translation>
    </message>
    <message>
        <source>Share code copied (%1 characters). Press Ctrl+V in any copy of ZabLab to open it.</source>
        <translation>分享码已复制，共 %1 个字符。在任何 ZabLab 中按 Ctrl+V 即可打开。</translation>
    </message>
    <message>
        <source>The pasted text does not contain a share code. Share codes start with &apos;zab1:&apos;. Press Ctrl+C to copy one.</source>
        <translation>这段文本中没有分享码。分享码以“zab1:”开头，按 Ctrl+C 可以复制一个。</translation>
    </message>
</context>
<context>
    <name>zab::Shell</name>
    <message>
        <source>Saved as %1</source>
        <translation>已存为 %1</translation>
    </message>
    <message>
        <source>ZabLab stopped this run because of an internal error: %1. Please save the document so that the error can be reproduced.</source>
        <translation>ZabLab 因内部错误停止了这次运行：%1。请保存文档，用这个文件可以重现该错误。</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
</context>
<context>
    <name>zab::SidesDialog</name>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Servers on different sides cannot talk to each other.</source>
        <translation>不同边的服务器互不相通。</translation>
    </message>
    <message>
        <source>side %1</source>
        <translation>第 %1 边</translation>
    </message>
    <message>
        <source>Side for S%1</source>
        <translation>S%1 在哪一边</translation>
    </message>
</context>
<context>
    <name>zab::StageFrame</name>
    <message>
        <source>Active</source>
        <translation>当前分支</translation>
    </message>
    <message>
        <source>Activate (X)</source>
        <translation>切换到这边（X）</translation>
    </message>
    <message>
        <source>Only %1 (Shift+%1)</source>
        <translation>只看 %1（Shift+%1）</translation>
    </message>
</context>
<context>
    <name>zab::StageView</name>
    <message>
        <source>Inspect</source>
        <translation>查看详情</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>Unsynced writes are lost</source>
        <translation>没有 fsync 的内容丢失</translation>
    </message>
    <message>
        <source>Crash %1, keep unsynced writes</source>
        <translation>使 %1 崩溃，保留未 fsync 的写入</translation>
    </message>
    <message>
        <source>Unsynced writes survive the crash</source>
        <translation>已写入但没有 fsync 的内容保留</translation>
    </message>
    <message>
        <source>Thaw %1</source>
        <translation>解冻 %1</translation>
    </message>
    <message>
        <source>Freeze %1</source>
        <translation>冻结 %1</translation>
    </message>
    <message>
        <source>Force a timeout on %1</source>
        <translation>强制 %1 超时</translation>
    </message>
    <message>
        <source>Restart %1 from disk</source>
        <translation>从磁盘重启 %1</translation>
    </message>
    <message>
        <source>Disk fsync time</source>
        <translation>磁盘：一次 fsync 耗时</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1&#xa0;ms</translation>
    </message>
    <message>
        <source>Cut %1 off from all others</source>
        <translation>把 %1 与其他服务器隔开</translation>
    </message>
    <message>
        <source>Heal all of %1&apos;s links</source>
        <translation>恢复 %1 的所有链路</translation>
    </message>
    <message>
        <source>Reset position</source>
        <translation>归位</translation>
    </message>
    <message>
        <source>Cut both ways</source>
        <translation>双向切断</translation>
    </message>
    <message>
        <source>Cut only from %1 to %2</source>
        <translation>只切断 %1 到 %2</translation>
    </message>
    <message>
        <source>Heal</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>One-way latency</source>
        <translation>单向延迟</translation>
    </message>
    <message>
        <source>Other…</source>
        <translation>其他…</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>One-way latency (ms):</source>
        <translation>单向毫秒数：</translation>
    </message>
    <message>
        <source>Packet loss</source>
        <translation>丢包</translation>
    </message>
    <message>
        <source>%1% of packets</source>
        <translation>%1% 的数据包</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制一份</translation>
    </message>
    <message>
        <source>Delay by</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Connect to</source>
        <translation>连接到</translation>
    </message>
    <message>
        <source>Close the session</source>
        <translation>关闭会话</translation>
    </message>
    <message>
        <source>Crash the client</source>
        <translation>使客户端崩溃</translation>
    </message>
    <message>
        <source>Partition: draw a line</source>
        <translation>网络分区：画一条线</translation>
    </message>
    <message>
        <source>Heal all links</source>
        <translation>恢复所有链路</translation>
    </message>
    <message>
        <source>Show pings</source>
        <translation>显示 ping</translation>
    </message>
    <message>
        <source>Reset server positions</source>
        <translation>把服务器放回原位</translation>
    </message>
    <message>
        <source>Move to another server</source>
        <translation>移到另一台服务器</translation>
    </message>
    <message>
        <source>Callback duration</source>
        <translation>每次回调耗时</translation>
    </message>
    <message>
        <source>Instant</source>
        <translation>不占时间</translation>
    </message>
    <message>
        <source>Freeze it (like a long GC pause)</source>
        <translation>冻结它，就像一次长时间的垃圾回收</translation>
    </message>
    <message>
        <source>If the client stays frozen past its session timeout, it loses its session without realizing it</source>
        <translation>冻结超过超时时间，它会失去会话而不自知</translation>
    </message>
    <message>
        <source>Expire its session</source>
        <translation>让它的会话过期</translation>
    </message>
    <message>
        <source>The session ends immediately, and its ephemeral znodes are deleted</source>
        <translation>会话立即结束，它的临时节点随之消失</translation>
    </message>
    <message>
        <source>The client&apos;s connection closes, but its ephemeral znodes remain until its session expires</source>
        <translation>它的连接随之断开；会话在服务器上保留到过期，它的临时节点也是</translation>
    </message>
    <message>
        <source>If the chosen server is cut off from another server, the client cannot reach that server either</source>
        <translation>切断这台服务器与另一台的链路，客户端也就到不了另一台</translation>
    </message>
    <message>
        <source>None (not affected by partitions)</source>
        <translation>无（不受网络分区影响）</translation>
    </message>
    <message>
        <source>Show its role in the recipe</source>
        <translation>它在典型应用中的角色</translation>
    </message>
    <message>
        <source>Goes to the waiting client that owns this request, transaction, or znode</source>
        <translation>到发出这个请求、事务或拥有这个 znode 的等待者</translation>
    </message>
    <message>
        <source>Files on disk</source>
        <translation>磁盘上的文件</translation>
    </message>
    <message>
        <source>Back up %1&apos;s files</source>
        <translation>备份 %1 的文件</translation>
    </message>
    <message>
        <source>Only the latest backup is kept. You can restore it later</source>
        <translation>只保留最新的备份，以后可以恢复</translation>
    </message>
    <message>
        <source>Restore %1&apos;s backup (up to %2)</source>
        <translation>从备份恢复 %1（到 %2 为止）</translation>
    </message>
    <message>
        <source>Restore backup</source>
        <translation>从备份恢复</translation>
    </message>
    <message>
        <source>Delete all of %1&apos;s files</source>
        <translation>删除 %1 的全部文件</translation>
    </message>
    <message>
        <source>Delete dataDir (snapshots and epochs)</source>
        <translation>删除它的 dataDir：快照和 epoch</translation>
    </message>
    <message>
        <source>Delete dataLogDir (transaction log)</source>
        <translation>删除它的 dataLogDir：事务日志</translation>
    </message>
    <message>
        <source>Free up space on %1&apos;s disk</source>
        <translation>腾出 %1 的磁盘空间</translation>
    </message>
    <message>
        <source>Fill %1&apos;s disk</source>
        <translation>写满 %1 的磁盘</translation>
    </message>
    <message>
        <source>When the disk is full, the server cannot write transactions, snapshots, or epochs</source>
        <translation>磁盘满了就什么都写不进去：事务、快照、epoch 都不行</translation>
    </message>
    <message>
        <source>Voters in its zoo.cfg</source>
        <translation>它的 zoo.cfg 中的投票者</translation>
    </message>
    <message>
        <source>%1 reads this file the next time it starts. The other servers&apos; files do not change</source>
        <translation>%1 下次启动时才读取；其他服务器的文件不变</translation>
    </message>
    <message>
        <source>Cut its network connection</source>
        <translation>切断它的网络</translation>
    </message>
    <message>
        <source>Neither side is notified: the client and the servers just stop hearing from each other</source>
        <translation>没有谁得到通知：客户端和服务器只发觉对方没有了消息</translation>
    </message>
    <message>
        <source>Heal its network connection</source>
        <translation>恢复它的网络</translation>
    </message>
    <message>
        <source>Crash the server before you delete or replace its files</source>
        <translation>先让它崩溃：之后才能删除或替换它的文件</translation>
    </message>
    <message>
        <source>Deliver first</source>
        <translation>优先送达</translation>
    </message>
    <message>
        <source>Co-located with</source>
        <translation>位于哪台服务器旁</translation>
    </message>
    <message>
        <source>Thaw</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>The client resumes where it left off, unaware that time has passed</source>
        <translation>它从原处继续，不知道时间已经过去</translation>
    </message>
    <message>
        <source>Crash it and let the session time out</source>
        <translation>让它崩溃，等待会话超时</translation>
    </message>
    <message>
        <source>Slow request processing</source>
        <translation>让请求处理变慢</translation>
    </message>
    <message>
        <source>Time to check a write (as leader)</source>
        <translation>作为 leader，检查一次写入需要</translation>
    </message>
    <message>
        <source>Time to apply a write</source>
        <translation>应用一次写入需要</translation>
    </message>
    <message>
        <source>Freeze it until the session times out</source>
        <translation>冻结它，直到会话超时</translation>
    </message>
    <message>
        <source>Cut it off until the session times out</source>
        <translation>切断它的网络，直到会话超时</translation>
    </message>
    <message>
        <source>Show its threads and watches</source>
        <translation>查看它的线程和监听</translation>
    </message>
    <message>
        <source>Show here</source>
        <translation>在这里显示</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
</context>
<context>
    <name>zab::StudyMap</name>
    <message>
        <source>Lesson %1</source>
        <translation>第 %1 课</translation>
    </message>
    <message>
        <source>My progress</source>
        <translation>我的进度</translation>
    </message>
    <message>
        <source>Delete my progress</source>
        <translation>删除我的进度</translation>
    </message>
    <message>
        <source>Correct: %1. Incorrect: %2. Not asked yet: %3.</source>
        <translation>答对 %1 题，答错 %2 题，未答 %3 题。</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>%1 Your answers are stored only on this computer.</source>
        <translation>%1你的答案只保存在这台电脑上。</translation>
    </message>
    <message>
        <source>Retry missed questions</source>
        <translation>重做答错的题</translation>
    </message>
</context>
<context>
    <name>zab::StudyMode</name>
    <message>
        <source>Think again: %1</source>
        <translation>再想一想：%1</translation>
    </message>
    <message>
        <source>Hint: %1</source>
        <translation>提示：%1</translation>
    </message>
    <message>
        <source>Choose an answer first. You learn more by guessing than by just watching.</source>
        <translation>先选一个答案。哪怕是猜，也比光看学得多。</translation>
    </message>
</context>
<context>
    <name>zab::TimelinePanel</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Scales the axis by time</source>
        <translation>横轴按时间计</translation>
    </message>
    <message>
        <source>events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Scales the axis by event count</source>
        <translation>横轴按事件计</translation>
    </message>
    <message>
        <source>compressed</source>
        <translation>压缩</translation>
    </message>
    <message>
        <source>Scales the axis by time, skipping idle periods</source>
        <translation>横轴按时间计，略去等待</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>proposals</source>
        <translation>提议</translation>
    </message>
    <message>
        <source>ACKs</source>
        <translation>ACK</translation>
    </message>
    <message>
        <source>commits</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>pings</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>timers</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>Show or hide: %1</source>
        <translation>显示或隐藏：%1</translation>
    </message>
    <message>
        <source>Lanes</source>
        <translation>泳道</translation>
    </message>
    <message>
        <source>Timeline display options</source>
        <translation>时间线显示的内容</translation>
    </message>
</context>
<context>
    <name>zab::TimelinePen</name>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>DOWN</source>
        <translation>已停机</translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>已连接 %1</translation>
    </message>
    <message>
        <source>no connection</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>session expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>state not in memory</source>
        <translation>状态已不在内存中</translation>
    </message>
    <message>
        <source>%1 · cut off</source>
        <translation>%1 · 被隔离</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>%1 packets</source>
        <translation>%1 个数据包</translation>
    </message>
    <message>
        <source>sent at %1, arrives after %2</source>
        <translation>%1 发出，%2 后到达</translation>
    </message>
    <message>
        <source>sent at %1, lost</source>
        <translation>%1 发出，已丢失</translation>
    </message>
    <message>
        <source>sent at %1, has not arrived</source>
        <translation>%1 发出，尚未到达</translation>
    </message>
    <message>
        <source>Nothing has happened yet. Press Right Arrow to take a step.</source>
        <translation>还没有任何事件。按右方向键前进一步。</translation>
    </message>
    <message>
        <source>No longer in memory. Click to recompute.</source>
        <translation>已不在内存中。单击可重新计算。</translation>
    </message>
    <message>
        <source>Hidden while the question is open</source>
        <translation>提问期间不显示</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 小时 %2 分</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 分 %2 秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>epoch %1</translation>
    </message>
    <message>
        <source>%1 violated</source>
        <translation>%1 被违反</translation>
    </message>
    <message>
        <source>step %1: question</source>
        <translation>第 %1 步：提问</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>第 %1 步</translation>
    </message>
    <message>
        <source>bookmark %1</source>
        <translation>书签 %1</translation>
    </message>
</context>
<context>
    <name>zab::TimelineView</name>
    <message>
        <source>Zoom in</source>
        <translation>放大</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>显示整次运行</translation>
    </message>
    <message>
        <source>Scroll left</source>
        <translation>向左滚动</translation>
    </message>
    <message>
        <source>Scroll right</source>
        <translation>向右滚动</translation>
    </message>
    <message>
        <source>Previous line or marker</source>
        <translation>上一条连线或标记</translation>
    </message>
    <message>
        <source>Next line or marker</source>
        <translation>下一条连线或标记</translation>
    </message>
    <message>
        <source>Go to the latest point</source>
        <translation>转到最新的时间点</translation>
    </message>
    <message>
        <source>Measure from the cursor</source>
        <translation>从游标处开始测量</translation>
    </message>
    <message>
        <source>Measure to the cursor</source>
        <translation>测量到游标处</translation>
    </message>
    <message>
        <source>Zoom to range</source>
        <translation>缩放到所选区间</translation>
    </message>
    <message>
        <source>Clear range</source>
        <translation>取消所选区间</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Drag to move the cursor. Click a line to see its cause. Shift+drag to measure. Ctrl+scroll to zoom.</source>
        <translation>拖动：移动游标。单击连线：查看原因。Shift+拖动：测量。Ctrl+滚轮：缩放。</translation>
    </message>
    <message>
        <source>The whole run. Drag to pan, or double-click to jump to a point.</source>
        <translation>整次运行。拖动可查看别处，双击转到该处。</translation>
    </message>
    <message>
        <source>range: %1</source>
        <translation>区间：%1</translation>
    </message>
</context>
<context>
    <name>zab::TreePanel</name>
    <message>
        <source>as S%1 sees it</source>
        <translation>S%1 所见</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 在 %2</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
    <message>
        <source>Server whose tree is shown</source>
        <translation>显示谁的树</translation>
    </message>
    <message>
        <source>Znode tree</source>
        <translation>znode 树</translation>
    </message>
    <message>
        <source>%1 also at %2, but with different znodes</source>
        <translation>%1 也在 %2，但树不同</translation>
    </message>
    <message>
        <source>Identical znodes on %1</source>
        <translation>%1：znode 相同</translation>
    </message>
    <message>
        <source>%1 is down. It will rebuild its tree from disk when it starts.</source>
        <translation>%1 已停机，启动时会从磁盘重建数据树。</translation>
    </message>
</context>
<context>
    <name>zab::TwinAxis</name>
    <message>
        <source>Time axis for both branches</source>
        <translation>两个分支的时间轴</translation>
    </message>
    <message>
        <source>Use the Up and Down Arrow keys to move from one change to the next</source>
        <translation>用上下方向键在各次变化之间移动</translation>
    </message>
    <message>
        <source>Drag to move through both branches. Long waits are compressed</source>
        <translation>拖动可同时移动两个分支。长时间的等待已被压缩</translation>
    </message>
</context>
<context>
    <name>zab::TwinPanel</name>
    <message>
        <source>Current differences</source>
        <translation>此刻的差异</translation>
    </message>
    <message>
        <source>Show all %1</source>
        <translation>列出全部 %1 项</translation>
    </message>
</context>
<context>
    <name>zab::WorksheetAction</name>
    <message>
        <source>Save worksheet and answer key</source>
        <translation>保存练习，答案存在它旁边</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Web page (*.html)</source>
        <translation>网页 (*.html)</translation>
    </message>
    <message>
        <source>The worksheet&apos;s file name must end in .pdf or .html.</source>
        <translation>练习的文件名应以 .pdf 或 .html 结尾。</translation>
    </message>
    <message>
        <source>Another worksheet is still being created.</source>
        <translation>另一份练习还在生成中。</translation>
    </message>
    <message>
        <source>Cannot create a worksheet from this run: %1</source>
        <translation>无法用这次运行生成练习：%1</translation>
    </message>
    <message>
        <source>Cannot write to %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Saved the worksheet as %1 and the answer key as %2.</source>
        <translation>练习已存为 %1，答案已存为 %2。</translation>
    </message>
    <message>
        <source>%1 Please review the answer key: %2</source>
        <translation>%1请核对答案：%2</translation>
    </message>
</context>
<context>
    <name>zab::ZnodeTreeModel</name>
    <message>
        <source>ephemeral, owner %1</source>
        <translation>临时，属于 %1</translation>
    </message>
    <message>
        <source>v%1</source>
        <translation>v%1</translation>
    </message>
    <message>
        <source>v%1 · %2 B</source>
        <translation>v%1 · %2 B</translation>
    </message>
    <message>
        <source>%1
data: %2
version %3, created by %4, changed by %5</source>
        <translation>%1
数据：%2
version %3，由 %4 创建，由 %5 修改</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>znode</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>container</source>
        <translation>容器</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
</context>
</TS>
