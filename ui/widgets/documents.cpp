// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/documents.h"

#include "engine/host/batch.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/trace_feed.h"
#include "ui/text/engine_text.h"
#include "ui/text/own_translations.h"
#include "ui/text/whole_file.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>

#include <algorithm>
#include <iterator>
#include <utility>

namespace zab {
namespace {

constexpr int kMostRecent = 8;
constexpr qint64 kMostBytes = 16 * 1024 * 1024;   ///< no script of a person is that large

/// What scenarios are about, in the order of the menu. A scenario names its topic, and its place there, in its own text.
constexpr std::pair<const char*, const char*> kTopics[] = {
    {"elections", QT_TRANSLATE_NOOP("zab::Documents", "Elections and quorums")},
    {"partitions", QT_TRANSLATE_NOOP("zab::Documents", "Partitions and bad links")},
    {"recovery", QT_TRANSLATE_NOOP("zab::Documents", "Logs and recovery")},
    {"disks", QT_TRANSLATE_NOOP("zab::Documents", "Disks")},
    {"requests", QT_TRANSLATE_NOOP("zab::Documents", "Reads and writes")},
    {"sessions", QT_TRANSLATE_NOOP("zab::Documents", "Sessions, clients and watches")},
    {"locks", QT_TRANSLATE_NOOP("zab::Documents", "Locks")},
    {"recipes", QT_TRANSLATE_NOOP("zab::Documents", "Other recipes")},
    {"cap", QT_TRANSLATE_NOOP("zab::Documents", "CAP: ZooKeeper and Eureka")},
};

void readTopic(const QByteArray& text, Documents::Lesson& lesson) {
    static const QRegularExpression line(QStringLiteral("^# Topic: (\\w+) (\\d+)$"), QRegularExpression::MultilineOption);
    const QRegularExpressionMatch match = line.match(QString::fromUtf8(text));
    const auto* topic = std::find_if(std::begin(kTopics), std::end(kTopics), [&](const auto& t) { return match.captured(1) == QLatin1String(t.first); });
    lesson.topic = static_cast<int>(topic - std::begin(kTopics));
    lesson.place = match.captured(2).toInt();
}

QString recentKey() { return QStringLiteral("files/recent"); }

}  // namespace

Documents::Documents(const Workbench& bench, QObject* parent)
    : QObject(parent), m_bench(bench), m_lessons(scriptsIn(QStringLiteral(":/lessons"))), m_scenarios(scriptsIn(QStringLiteral(":/scenarios"))) {
    std::stable_sort(m_scenarios.begin(), m_scenarios.end(), [](const Lesson& a, const Lesson& b) { return std::pair(a.topic, a.place) < std::pair(b.topic, b.place); });
    sortExhibits();
    connect(&m_bench.feed, &TraceFeed::noticed, this, &Documents::onNotice);
}

std::vector<Documents::Lesson> Documents::scriptsIn(const QString& folder) {
    std::vector<Lesson> found;
    for (const QFileInfo& info : QDir(folder).entryInfoList({QStringLiteral("*.lab")}, QDir::Files, QDir::Name)) {
        QFile file(info.filePath());
        if (!file.open(QIODevice::ReadOnly)) continue;
        const QByteArray text = file.readAll();
        const auto parsed = parseScript(text.toStdString(), info.fileName().toStdString());
        const auto* script = std::get_if<Script>(&parsed);
        found.push_back({info.filePath(), script && !script->title.empty() ? QString::fromStdString(script->title) : info.completeBaseName()});
        readTopic(text, found.back());
        static const QRegularExpression keywords(QStringLiteral("^# Keywords: (.*)$"), QRegularExpression::MultilineOption);
        found.back().texts << keywords.match(QString::fromUtf8(text)).captured(1);
        if (!script) continue;
        for (const Statement& statement : script->statements)
            if (const Say* said = textOf(statement)) found.back().texts << QString::fromStdString(said->text);
    }
    return found;
}

int Documents::topics() { return static_cast<int>(std::size(kTopics)); }

QString Documents::topicTitle(int topic) { return tr(kTopics[topic].second); }

void Documents::sortExhibits() {
    const auto nameOf = [](const Lesson& l) { return QFileInfo(l.path).completeBaseName(); };
    for (Lesson& exhibit : scriptsIn(QStringLiteral(":/exhibits"))) (nameOf(exhibit).startsWith(QLatin1String("rule-")) ? m_rules : m_museum).push_back(std::move(exhibit));
    // The rules in their order; what happened before how it was cured.
    const auto ofSeal = [&](const Lesson& l) { return sealByName(nameOf(l).mid(5).toStdString()).value_or(Seal::Count_); };
    std::stable_sort(m_rules.begin(), m_rules.end(), [&](const Lesson& a, const Lesson& b) { return ofSeal(a) < ofSeal(b); });
    const auto key = [&](const Lesson& l) { return nameOf(l).replace(QLatin1String("-after"), QLatin1String("-z")); };
    std::stable_sort(m_museum.begin(), m_museum.end(), [&](const Lesson& a, const Lesson& b) { return key(a) < key(b); });
}

bool Documents::openReadyLesson() { return !m_lessons.empty() && open(m_lessons.front().path); }

bool Documents::open(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        emit failed(tr("%1 cannot be opened: %2").arg(QDir::toNativeSeparators(path), file.errorString()));
        return false;
    }
    if (file.size() > kMostBytes) {
        emit failed(tr("%1 is too large to be a script.").arg(QDir::toNativeSeparators(path)));
        return false;
    }
    const QFileInfo info(path);
    auto parsed = parseScript(file.readAll().toStdString(), info.fileName().toStdString());
    if (const auto* error = std::get_if<ScriptError>(&parsed)) {
        emit failed(placedSentence(error->phrase()));
        return false;
    }
    if (!path.startsWith(QLatin1Char(':'))) remember(info.absoluteFilePath());
    open(std::move(std::get<Script>(parsed)));
    return true;
}

void Documents::open(Script script) {
    m_name = QString::fromStdString(script.file);
    useOwnTranslations(script);
    m_bench.client.openScript(std::move(script));
    emit opened(m_name);
}

void Documents::openBeside(Script script, bool replaces) {
    m_name = QString::fromStdString(script.file);
    addOwnTranslations(script);
    m_bench.client.openBeside(std::move(script), replaces);
    emit opened(m_name);
}

void Documents::show(const BranchInfo& branch, bool dropShown) {
    m_name = QString::fromStdString(branch.script->file);
    addOwnTranslations(*branch.script);
    m_bench.client.showBranch(branch, dropShown);
    emit opened(m_name);
}

QString Documents::title() const {
    const std::string& title = m_bench.client.script().title;
    return title.empty() ? m_name : QCoreApplication::translate("Lesson", title.c_str());
}

void Documents::save(const QString& path) {
    m_saveTo = path;
    m_saving = m_bench.feed.progress().branch;
    m_bench.client.requestDocument();
}

void Documents::onNotice(const Notice& notice) {
    if (notice.kind != Notice::Kind::Document || m_saveTo.isEmpty()) return;
    const QString path = std::exchange(m_saveTo, QString());
    if (const QString why = writeWholeFile(path, QByteArray::fromStdString(notice.text.text)); !why.isEmpty()) {
        emit failed(tr("%1 cannot be written: %2").arg(QDir::toNativeSeparators(path), why));
        return;
    }
    remember(QFileInfo(path).absoluteFilePath());
    m_saved.push_back(m_saving);
    emit saved(path);
}

std::vector<BranchInfo> Documents::unsaved() const {
    const auto workOf = [](const BranchInfo& b) { return std::tie(b.id, b.name, b.note, b.deeds); };
    std::vector<BranchInfo> all = m_bench.feed.progress().branches;
    std::erase_if(all, [&](const BranchInfo& b) { return !b.kept || std::ranges::count(m_saved, workOf(b), workOf) > 0; });
    return all;
}

QStringList Documents::recentFiles() const { return QSettings().value(recentKey()).toStringList(); }

void Documents::remember(const QString& path) {
    QSettings settings;
    QStringList recent = settings.value(recentKey()).toStringList();
    recent.removeAll(path);
    recent.prepend(path);
    while (recent.size() > kMostRecent) recent.removeLast();
    settings.setValue(recentKey(), recent);
}

}  // namespace zab
