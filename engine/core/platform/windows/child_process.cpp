// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/child_process.h"

#include "engine/core/platform/batch_file.h"

#include <windows.h>

#include <utility>

namespace zab::platform {
namespace {

void startProgramOrBatchFile(QProcess& process, const QString& program, const QStringList& arguments) {
    const QStringList path = qEnvironmentVariable("PATH").remove(u'"').split(u';', Qt::SkipEmptyParts);
    const QString batchFile = batchFileFor(program, QStringList{QDir::currentPath()} + path);
    if (batchFile.isEmpty()) return process.start(program, arguments);
    process.setNativeArguments(cmdArgumentsFor(QDir::toNativeSeparators(batchFile), arguments));
    process.start(qEnvironmentVariable("ComSpec", QStringLiteral("cmd.exe")), QStringList());
}

}  // namespace

// The child starts suspended, so that it cannot start another process before it is in the job.
void ProcessTree::start(const QString& program, const QStringList& arguments) {
    const PROCESS_INFORMATION* child = nullptr;
    m_process.setCreateProcessArgumentsModifier([&child](QProcess::CreateProcessArguments* creation) {
        creation->flags |= CREATE_SUSPENDED | CREATE_NEW_PROCESS_GROUP;
        child = creation->processInformation;
    });
    startProgramOrBatchFile(m_process, program, arguments);
    m_process.setCreateProcessArgumentsModifier({});
    if (m_process.state() == QProcess::NotRunning) return;
    HANDLE job = CreateJobObjectW(nullptr, nullptr);
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    AssignProcessToJobObject(job, child->hProcess);
    ResumeThread(child->hThread);
    m_group = reinterpret_cast<qintptr>(job);
}

void ProcessTree::kill() {
    if (m_group == 0) return;
    auto* job = reinterpret_cast<HANDLE>(std::exchange(m_group, 0));  // NOLINT(performance-no-int-to-ptr)
    TerminateJobObject(job, 1);
    CloseHandle(job);
    m_process.kill();
    m_process.waitForFinished();
}

}  // namespace zab::platform
