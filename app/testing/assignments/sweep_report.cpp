// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/testing/assignments/sweep_report.h"

#include "ui/features/files/whole_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace zab {
namespace {

/// Returns why the file could not be written. A link is left behind, because it could lead to any file out here.
QString copyOut(const QString& from, const QString& to) {
    constexpr qint64 kMostBytes = 256 << 20;
    const QFileInfo info(from);
    QFile file(from);
    if (info.isSymLink() || !info.isFile() || info.size() > kMostBytes || !file.open(QIODevice::ReadOnly)) return {};
    QDir().mkpath(QFileInfo(to).path());
    const QString why = writeWholeFile(to, file.readAll(), !info.permission(QFile::ReadGroup));
    return why.isEmpty() ? why : QCoreApplication::translate("Sweep", "Cannot write '%1': %2.").arg(to, why);
}

}  // namespace

QByteArray reportOf(const SweepResult& sweep) {
    QJsonArray cases, failures;
    for (const SweepCase& one : sweep.cases) cases.append(static_cast<int>(one.verdict));
    for (const SweepFailure& one : sweep.failures)
        failures.append(QJsonObject{{"sentence", one.sentence}, {"isSporadic", one.isSporadic}});
    const QJsonObject report{{"problem", sweep.problem},
                             {"skipped", qint64{sweep.skipped}},
                             {"hasRace", sweep.hasRace},
                             {"cases", cases},
                             {"failures", failures}};
    return QJsonDocument(report).toJson(QJsonDocument::Compact);
}

SweepResult sweepFromReport(const QByteArray& report, const QString& inside, const QString& recordFolder) {
    const QJsonObject fields = QJsonDocument::fromJson(report).object();
    SweepResult sweep{.problem = fields[u"problem"].toString(), .skipped = fields[u"skipped"].toInteger()};
    sweep.hasRace = fields[u"hasRace"].toBool();
    for (const auto& verdict : fields[u"cases"].toArray())
        sweep.cases.emplace_back().verdict = static_cast<SweepCase::Status>(
            std::clamp(verdict.toInt(), 0, static_cast<int>(SweepCase::Status::NotPlaced)));
    for (const auto& one : fields[u"failures"].toArray()) {
        SweepFailure& failure = sweep.failures.emplace_back();
        failure.sentence = one.toObject()[u"sentence"].toString();
        failure.isSporadic = one.toObject()[u"isSporadic"].toBool();
        // A run with --only has another name for its record.
        const bool isRepeated = QDir(inside).exists(QStringLiteral("repeated.lab"));
        const QString name =
            isRepeated ? QStringLiteral("repeated") : QStringLiteral("failure-%1").arg(sweep.failures.size());
        const QString path = QDir::toNativeSeparators(QDir(recordFolder).filePath(name));
        for (const QString& ending : QStringList{".lab", ".txt"}) {
            const QString why = copyOut(QDir(inside).filePath(name + ending), path + ending);
            if (sweep.problem.isEmpty()) sweep.problem = why;
        }
        if (QFileInfo::exists(path + ".lab")) failure.record = path + ".lab";
    }
    return sweep;
}

}  // namespace zab
