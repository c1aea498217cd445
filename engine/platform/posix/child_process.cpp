// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/platform/child_process.h"

#include <QDir>
#include <QFile>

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

/// A descendant may have left the process group, as under `timeout` or `setsid`. Empty on a system without /proc.
std::vector<pid_t> descendantsOf(pid_t root) {
    std::multimap<pid_t, pid_t> children;
    for (const QString& name : QDir(QStringLiteral("/proc")).entryList({QStringLiteral("[0-9]*")}, QDir::Dirs)) {
        QFile file(QStringLiteral("/proc/%1/stat").arg(name));
        const QByteArray stat = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        const QByteArrayList fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');  // state, parent, group, session
        const bool isInSession = fields.value(3).toInt() == root;
        if (name.toInt() != root) children.emplace(isInSession ? root : fields.value(1).toInt(), name.toInt());
    }
    std::vector<pid_t> found{root};
    for (std::size_t i = 0; i < found.size(); ++i)
        for (auto [at, end] = children.equal_range(found[i]); at != end; ++at) found.push_back(at->second);
    found.erase(found.begin());
    return found;
}

}  // namespace

void ProcessTree::start(const QString& program, const QStringList& arguments) {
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
    for (const pid_t descendant : descendantsOf(group)) ::kill(descendant, SIGKILL);
    ::kill(-group, SIGKILL);
    m_process.kill();
    m_process.waitForFinished();
}

}  // namespace zab::platform
