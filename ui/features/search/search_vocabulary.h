// SPDX-License-Identifier: GPL-3.0-or-later
// The words that the search knows. Spaces separate words, and "_" joins the words of a phrase.
#pragma once

namespace zab {

/// One meaning per line, named by its first word. An indented line continues the line above. A word on two lines has
/// both meanings. Regular English endings (-s, -ed, -ing) need no entry.
inline constexpr const char* kSearchSynonyms = R"(
zookeeper zk zoo_keeper
znode node 节点 结点 数据节点
server node machine host peer replica box member 服务器 服务端 机器 节点 结点 主机 副本 台 服务节点
ensemble cluster 集群
leader master primary lead led 主节点 领导者 领导 主服务器 主库 老大
follower slave secondary follow 从节点 跟随者 追随者 从服务器 从库 从机
observer 观察者
client 客户端
crash down die dies died dying dead death fail failure kill outage goes_down offline broken 崩溃 宕机 挂了 挂掉 挂 宕
  故障 死了 死掉 坏了 坏掉 坏 停机 下线 当机 崩了
election elect reelect reelection choose chosen chose pick win won winner 选举 选主 选出 当选 选 竞选 胜出
vote voter ballot 投票 选票 票
quorum majority half more_than_half 过半 半数 多数 多数派 大多数 一半 法定人数 半数以上
odd uneven 2n 2f 奇数 单数 基数
even_number 偶数 双数
splitbrain split_brain brain_split two_leaders two_masters multiple_leaders 脑裂 双主 两个leader 两个主 多个leader
partition isolate cut_off network_split 分区 隔离 断网
write wrote written update setdata 写 写入 写请求 写操作 更新
change modify modification 修改 变化 变更 改变 变动 改 变
read getdata query 读 读取 读到 读请求 读操作 查询
commit 提交
uncommitted not_committed 未提交 没提交 没有提交
proposal propose 提议 提案
ack acknowledge acknowledgement acknowledgment confirm 确认
succeed success successful 成功
2pc two_phase 2_phase 两阶段 二阶段 两段式 2阶段
zxid transaction_id 事务id 事务编号
epoch term 纪元 任期 朝代
logicalclock logical_clock electionepoch round 逻辑时钟 轮次
myid sid server_id serverid 服务器id
transaction transactional txn 事务
atomic atomicity all_or_nothing 原子 原子性
broadcast replicate replication 广播 复制
protocol algorithm 协议 算法
consensus 共识
watch watcher listener listen subscribe 监听 监听器 监视 监控 订阅
notification notify event watcher 通知 事件
trigger fire 触发 生效
callback 回调
once one_time one_shot onetime single_use 一次 一次性 一回 一遍 单次
persistent permanent forever 持久 永久 一直
ephemeral temporary temp transient 临时 短暂 瞬时
sequential 顺序节点 有序节点
order sequential sequence fifo 顺序 有序 次序 有序性 顺序性 乱序
container 容器
child children subnode 子节点 孩子
parent 父节点
type kind sort category 类型 种类 几种 几类 分类 哪几种 哪几类
session 会话
timeout time_out expire expiry expiration 超时 过期 失效 到期
heartbeat ping keepalive keep_alive 心跳 保活
connection connect 连接 连 连上 连着
disconnect disconnection 断开 断线 掉线 断连 断了 断掉 失联 闪断
reconnect reconnection 重连 重新连接
connectionloss connection_loss connectionlossexception 连接丢失
delete deletion remove removal vanish disappear gone go_away goes_away clean 删除 删 删掉 消失 没了 清除 移除 不见 清理
lose lost loss miss drop discard 丢 丢失 丢掉 丢弃 漏 漏掉 错过 遗漏
survive stay remain keep kept valid 保留 还在 有效 存活
lock mutex 锁 加锁
release unlock free 释放 解锁
hold held holder owner acquire 持有 持有者 拿到 获得 获取 拿着 持锁
herd thundering stampede 羊群 惊群
wake woken awaken 唤醒
wait waiter 等待 排队
deadlock 死锁
pause freeze frozen gc hang stall garbage_collection stw 停顿 冻结 暂停 假死 卡住 卡顿
distributed 分布式
redis redlock redisson setnx 红锁
compare comparison difference differ different vs versus better prefer instead_of similar 区别 不同 对比 比较 相比
  差别 差异 异同 优缺点 优劣 关系 联系 哪个好 而不
consistency consistent inconsistent inconsistency 一致 一致性
strong linearizable linearizability 强 线性
eventual 最终
newest latest fresh up_to_date most_recent 最新 实时
stale outdated out_of_date dirty 脏 过时 陈旧
old older previous former original 旧 老 原来 原先
new newer 新
sync synchronize synchronization synchronise catch_up 同步 追上 补上 追赶
behind lag 落后 滞后
recover recovery come_back came_back rejoin back_online 恢复 回来 重新加入 复活
restart reboot 重启 重新启动
start startup boot launch 启动 开机
snapshot 快照
log wal txnlog 日志
disk fsync ssd 磁盘 硬盘 刷盘 落盘
memory ram 内存
store storage save persist persistence durable durability 存 存储 保存 存放 持久化 持久性 储存
data value content payload 数据 值 内容
size big large limit maximum max capacity how_much mb 1mb 1m 大小 多大 上限 限制 容量 最大
model structure namespace hierarchy 模型 结构 命名空间
tree 树 树形
filesystem file_system directory folder 文件系统 目录
acl permission access_control authorization authentication auth security secure 权限 访问控制 鉴权 认证 授权
role 角色
state status 状态
count how_many number 多少 数量 个数 几 几个 数目
minimum at_least fewest 最少 至少
tolerate tolerance withstand afford 容忍 容错 最多 允许
duration how_long 多久 多长时间 耗时
immediately at_once right_away instantly as_soon_as straight_away 马上 立即 立刻
concurrent concurrently simultaneous simultaneously same_time 同时 并发
version badversion 版本 版本号
cas optimistic compare_and_set compare_and_swap 乐观锁
performance fast faster throughput speed qps tps 性能 快 更快 吞吐 吞吐量 速度
slow slower slow_down late delay latency 慢 延迟 拖慢 晚
block stuck 阻塞
add expand scale grow more_servers more_nodes more_machines 加 增加 添加 扩容 扩展 新增 多加
reconfig reconfiguration reconfigure dynamic dynamically 动态 重配置
deploy deployment install set_up setup 部署 搭建 安装
standalone single_server single_node 单机
datacenter data_center data_centre dc availability_zone region site city 机房 数据中心 可用区 异地
  城市 地域
available availability 可用 可用性
unavailable downtime out_of_service 不可用
registry discovery discover 注册中心 服务发现 注册与发现 注册发现
register registration 注册
service microservice provider consumer 服务 微服务 提供者 消费者
configuration config 配置
cache 缓存
call invoke 调用
forward redirect 转发 重定向
request 请求
retry try_again 重试
idempotent idempotency 幂等
guarantee ensure 保证 确保 保障
prevent avoid solve 防止 避免 解决
purpose use_case used_for good_for useful scenario usage application 用途 场景 作用 用来 干什么 干嘛 做什么 干啥
  什么用 啥用 应用 功能
mechanism work process step flow procedure principle phase 机制 原理 流程 过程 步骤 工作 阶段
implement implementation build 实现
create creation 创建 新建
mode 模式
unique 唯一
gap consecutive contiguous continuous 连续
all every whole entire everything altogether 所有 全部 整个 全都 全 每次
two 2 both 两 两个
three 3 三
four 4 四
five 5 五
network 网络
thread 线程
message 消息
send sent 发送 发给 发出
receive 收到 接收
see seen saw visible 看到 看见 可见
handle 处理
detect notice know 检测 感知 知道 判断 发现
multiple several many 多个 多次
)";

/// Words that say nothing about the subject of a question.
inline constexpr const char* kSearchStopWords = R"(
a about actually after also am an and any anyone are aren as at be because been before being between but by can cannot
could d did didn do does doesn doesnt don dont during each else exactly explain for from get go goes got had happen has
have he her here him his how i if in interview interviewer into is isn it its just ll m make may me mean might much must
my need no not of on or other our out please question re really s shall she should so some someone something still t
tell than that the their them then there these they this those to u up us use used uses using ve very want was way we
were what whats when where whether which while who whom whose why will with won_t would you your
的 了 吗 呢 吧 啊 呀 么 嘛 是 在 有 和 与 跟 及 或 就 都 也 还 又 再 才 会 能 要 被 把 给 对 从 到 向 为 我 你 它 他 们 这 那
个 不 没 该 啥 谁 哪 后 时 里 中 上 下 着 过 得 地 让 做 用 说 请 很 太 之 其 去 来 咋 等 一
什么 为什么 为啥 为何 怎么 怎样 怎么样 怎么办 如何 哪些 哪个 哪里 是否 是不是 会不会 能不能 有没有 可以 可能 能够 应该 需要
必须 如果 那么 但是 因为 所以 以及 或者 还是 之后 以后 之前 之间 时候 一个 一下 一些 一般 一定 到底 究竟 请问 面试 面试官 问题
介绍 解释 讲讲 说说 谈谈 简述 理解 意思 情况 进行 使用 通过 发生 出现 已经 这个 那个 这样 自己 分别 具体 东西 主要 为了 导致
)";

}  // namespace zab
