// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/event_loop.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QSocketNotifier>

#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <set>
#include <vector>

#ifdef Q_OS_LINUX
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace zab::platform {
namespace {

class EpollDispatcher : public QAbstractEventDispatcher {
public:
    EpollDispatcher() { watch(EPOLL_CTL_ADD, m_wake, EPOLLIN); }
    ~EpollDispatcher() override { close(m_wake), close(m_epoll); }

    bool processEvents(QEventLoop::ProcessEventsFlags flags) override {
        m_isWoken = false;
        QCoreApplication::sendPostedEvents();
        tellChanges();
        m_sleeps = true;
        const bool mayWait = flags.testFlag(QEventLoop::WaitForMoreEvents) && !m_isWoken && m_files.empty();
        std::array<epoll_event, 256> ready;
        const int count = epoll_wait(m_epoll, ready.data(), ready.size(), mayWait ? untilNextTimerMs() : 0);
        m_sleeps = false;
        for (int i = 0; i < count; ++i)
            activate(ready[static_cast<std::size_t>(i)].data.fd, ready[static_cast<std::size_t>(i)].events);
        for (const int file : std::set<int>(m_files)) activate(file, EPOLLIN);
        return fireTimers() || count > 0;
    }
    void wakeUp() override {
        if (!m_isWoken.exchange(true) && m_sleeps) eventfd_write(m_wake, 1);
    }
    void interrupt() override { wakeUp(); }

    void registerSocketNotifier(QSocketNotifier* notifier) override { set(*notifier, notifier); }
    void unregisterSocketNotifier(QSocketNotifier* notifier) override { set(*notifier, nullptr); }

    void registerTimer(int id, qint64 intervalMs, Qt::TimerType type, QObject* object) override {
        m_timers[id] = {object, intervalMs, type, QDeadlineTimer(intervalMs, Qt::PreciseTimer)};
    }
    bool unregisterTimer(int id) override { return m_timers.erase(id) > 0; }
    bool unregisterTimers(QObject* object) override {
        return std::erase_if(m_timers, [object](const auto& one) { return one.second.object == object; }) > 0;
    }
    QList<TimerInfo> registeredTimers(QObject* object) const override {
        QList<TimerInfo> its;
        for (const auto& [id, timer] : m_timers)
            if (timer.object == object) its.emplace_back(id, static_cast<int>(timer.intervalMs), timer.type);
        return its;
    }
    int remainingTime(int id) override {
        return m_timers.contains(id) ? static_cast<int>(m_timers[id].due.remainingTime()) : -1;
    }

private:
    struct Timer {
        QObject* object = nullptr;
        qint64 intervalMs = 0;
        Qt::TimerType type = Qt::PreciseTimer;
        QDeadlineTimer due;
    };
    static constexpr std::array<std::uint32_t, 3> kEventsOfType{EPOLLIN, EPOLLOUT, EPOLLPRI};
    struct Watched {
        std::array<QSocketNotifier*, 3> notifiers{};  ///< by QSocketNotifier::Type
        std::uint32_t wanted = 0, told = 0;           ///< events; what the kernel knows of them
    };

    Watched& of(int descriptor) {
        m_notifiers.resize(std::max(m_notifiers.size(), static_cast<std::size_t>(descriptor) + 1));
        return m_notifiers[static_cast<std::size_t>(descriptor)];
    }
    bool watch(int change, int descriptor, std::uint32_t events) const {
        epoll_event wanted{events, {.fd = descriptor}};
        return epoll_ctl(m_epoll, change, descriptor, &wanted) == 0;
    }
    void set(const QSocketNotifier& which, QSocketNotifier* notifier) {
        const int descriptor = static_cast<int>(which.socket());
        Watched& watched = of(descriptor);
        watched.notifiers[which.type()] = notifier;
        watched.wanted =
            notifier ? watched.wanted | kEventsOfType[which.type()] : watched.wanted & ~kEventsOfType[which.type()];
        if (watched.wanted != 0) return m_changed.push_back(descriptor);
        if (watched.told != 0) watch(EPOLL_CTL_DEL, descriptor, 0);  // now, for it may be closed next
        watched = {}, m_files.erase(descriptor);
    }
    // Once a turn: a socket wants to write and has written within one.
    void tellChanges() {
        for (const int descriptor : m_changed) {
            Watched& watched = of(descriptor);
            if (watched.wanted == watched.told) continue;
            if (!watch(watched.told == 0 ? EPOLL_CTL_ADD : EPOLL_CTL_MOD, descriptor, watched.wanted))
                m_files.insert(descriptor);
            watched.told = watched.wanted;
        }
        m_changed.clear();
    }
    // Whoever is told may end any notifier or timer: each is looked up again.
    void activate(int descriptor, std::uint32_t events) {
        if (eventfd_t count = 0; descriptor == m_wake) eventfd_read(m_wake, &count);
        for (std::size_t type = 0; type < kEventsOfType.size(); ++type) {
            QSocketNotifier* notifier = of(descriptor).notifiers[type];
            if (!notifier || (events & (kEventsOfType[type] | EPOLLHUP | EPOLLERR)) == 0) continue;
            QEvent event(QEvent::SockAct);
            QCoreApplication::sendEvent(notifier, &event);
        }
    }
    bool fireTimers() {
        bool hasFired = false;
        for (auto at = m_timers.begin(); at != m_timers.end();) {
            const int id = at->first;
            if (Timer& timer = at->second; timer.due.hasExpired()) {
                timer.due.setRemainingTime(timer.intervalMs, Qt::PreciseTimer);
                QTimerEvent event(id);
                QCoreApplication::sendEvent(timer.object, &event);
                hasFired = true;
            }
            at = m_timers.upper_bound(id);
        }
        return hasFired;
    }
    int untilNextTimerMs() const {
        qint64 least = INT32_MAX;
        for (const auto& [id, timer] : m_timers) least = std::min(least, timer.due.remainingTime());
        return static_cast<int>(least);
    }

    const int m_epoll = epoll_create1(EPOLL_CLOEXEC), m_wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    std::atomic<bool> m_isWoken = false, m_sleeps = false;
    std::vector<Watched> m_notifiers;  ///< by descriptor
    std::vector<int> m_changed;
    std::set<int> m_files;  ///< what epoll does not take, such as a file as standard input, is always ready
    std::map<int, Timer> m_timers;
};

}  // namespace

void prepareEventLoopForManySockets() { QCoreApplication::setEventDispatcher(new EpollDispatcher); }

}  // namespace zab::platform
#else
void zab::platform::prepareEventLoopForManySockets() {}
#endif
