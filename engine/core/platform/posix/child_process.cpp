// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/child_process.h"

#include <QDir>
#include <QFile>
#include <QUuid>

#include <csignal>
#include <map>
#include <utility>
#include <vector>

#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

namespace zab::platform {
namespace {

QByteArray procFile(const QString& process, const char* name) {
    QFile file(QLatin1String("/proc/") + process + u'/' + QLatin1String(name));
    return file.open(QIODevice::ReadOnly | QIODevice::Unbuffered) ? file.readAll() : QByteArray();
}

/// A descendant may have left the process group, as under `timeout`, and a daemon has left its parent too. It still has
/// `mark` in its environment. Empty on a system without /proc.
std::vector<pid_t> descendantsOf(pid_t root, const QByteArray& mark) {
    std::multimap<pid_t, pid_t> children;
    for (const QString& name : QDir(QStringLiteral("/proc")).entryList({QStringLiteral("[0-9]*")}, QDir::Dirs)) {
        const QByteArray stat = procFile(name, "stat");
        const QByteArrayList fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');  // state, parent, group, session
        const int session = fields.value(3).toInt();
        const bool isOurs = session == root || (session != 0 && procFile(name, "environ").contains(mark));
        if (name.toInt() != root) children.emplace(isOurs ? root : fields.value(1).toInt(), name.toInt());
    }
    std::vector<pid_t> found{root};
    for (std::size_t i = 0; i < found.size(); ++i)
        for (auto [at, end] = children.equal_range(found[i]); at != end; ++at) found.push_back(at->second);
    found.erase(found.begin());
    return found;
}

}  // namespace

void ProcessTree::start(const QString& program, const QStringList& arguments) {
    m_mark = QUuid::createUuid().toByteArray(QUuid::Id128);
    QProcessEnvironment environment = m_process.processEnvironment();
    environment.insert(QStringLiteral("ZAB_PROCESS_TREE"), QString::fromLatin1(m_mark));
    m_process.setProcessEnvironment(environment);
    m_process.setChildProcessModifier([] {
        ::setsid();
#ifdef __linux__
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);  // in case this program is killed
#endif
    });
    m_process.start(program, arguments);
    m_group = m_process.processId();
}

void ProcessTree::kill() {
    const auto group = static_cast<pid_t>(std::exchange(m_group, 0));
    if (group <= 0) return;
    for (const pid_t descendant : descendantsOf(group, m_mark)) ::kill(descendant, SIGKILL);
    ::kill(-group, SIGKILL);
    m_process.kill();
    m_process.waitForFinished();
}

}  // namespace zab::platform
