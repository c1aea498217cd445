// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/shell/documents.h"

#include "engine/core/base/phrases.h"
#include "engine/core/platform/browser.h"
#include "engine/runs/document/passwords.h"
#include "engine/runtime/host/batch.h"
#include "ui/bridge/lab_client.h"
#include "ui/bridge/share_code.h"
#include "ui/bridge/trace_feed.h"
#include "ui/features/files/files_beside.h"
#include "ui/features/files/lab_file.h"
#include "ui/features/files/whole_file.h"
#include "ui/models/property_model.h"
#include "ui/models/lens/view_state.h"
#include "ui/words/text/engine_text.h"
#include "ui/words/text/own_translations.h"
#include "ui/words/text/text_ids.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSettings>
#include <QTimer>

#include <algorithm>
#include <iterator>
#include <utility>
#include "engine/runs/document/sandbox.h"

namespace zab {
namespace {

constexpr int kMostRecent = 8;

/// What scenarios are about, in the order of the menu. A scenario names its topic, and its place there, in its own text.
constexpr std::pair<const char*, const char*> kTopics[] = {
    {"elections", QT_TRANSLATE_NOOP("zab::Documents", "Elections and quorums")},
    {"partitions", QT_TRANSLATE_NOOP("zab::Documents", "Partitions and bad links")},
    {"recovery", QT_TRANSLATE_NOOP("zab::Documents", "Logs and recovery")},
    {"disks", QT_TRANSLATE_NOOP("zab::Documents", "Disks")},
    {"requests", QT_TRANSLATE_NOOP("zab::Documents", "Reads and writes")},
    {"sessions", QT_TRANSLATE_NOOP("zab::Documents", "Sessions, clients, and watches")},
    {"locks", QT_TRANSLATE_NOOP("zab::Documents", "Locks")},
    {"recipes", QT_TRANSLATE_NOOP("zab::Documents", "Other recipes")},
    {"cap", QT_TRANSLATE_NOOP("zab::Documents", "CAP: ZooKeeper vs. Eureka")},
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
    connect(&m_bench.feed, &TraceFeed::batchArrived, this, &Documents::lookForChanges);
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

void Documents::goToViolation() const {
    const std::vector<Property> expected = expectedViolations(m_bench.client.script());
    if (!expected.empty()) m_bench.client.toViolation(expected.front());
}

QString Documents::warningLines(const Script& script) {
    constexpr std::size_t kMostShown = 4;   // the bar must leave room for the servers
    QStringList lines;
    for (std::size_t i = 0; i < std::min(script.warnings.size(), kMostShown); ++i) lines << placedSentence(script.warnings[i].phrase());
    if (script.warnings.size() > kMostShown) lines << tr("Warnings not shown: %1. Run 'zab check' to list them all.").arg(script.warnings.size() - kMostShown);
    return lines.join(QLatin1Char('\n'));
}

bool Documents::open(const QString& path) { return openAll({path}); }

bool Documents::openAll(const QStringList& paths) {
    bool hasFailed = false;
    const QObject listener;
    connect(this, &Documents::failed, &listener, [&hasFailed] { hasFailed = true; });
    for (const Reader& reader : m_readers)
        if (reader.open && !paths.value(0).startsWith(QLatin1Char(':')) && reader.open(paths)) return !hasFailed;
    return openDocument(paths.value(0));
}

bool Documents::readsText(const QString& text) const {
    return std::ranges::any_of(m_readers, [&text](const Reader& reader) { return reader.readsText && reader.readsText(text); });
}

bool Documents::openText(const QString& text) {
    const auto reader = std::ranges::find_if(m_readers, [&text](const Reader& one) { return one.readsText && one.readsText(text); });
    if (reader != m_readers.end()) reader->openText(text);
    return reader != m_readers.end();
}

bool Documents::openDocument(const QString& path, const QString& encoding) {
    QString problem;
    const std::optional<std::string> bytes = readLabFile(path, encoding, problem);
    if (!bytes) {
        emit failed(problem);
        return false;
    }
    const QFileInfo info(path);
    const bool ships = path.startsWith(QLatin1Char(':'));
    auto parsed = parseDocument(ships ? *bytes : TextIds::shipped().withCurrentWording(*bytes),
                                info.fileName().toStdString(), filesBeside(path));
    if (const auto* error = std::get_if<ScriptError>(&parsed)) {
        emit failed(placedSentence(error->phrase()));
        if (error->message == Phrase(say::fileIsNotUtf8))
            emit encodingWanted(placedSentence(error->phrase()), [this, path](const QString& other) { openDocument(path, other); });
        return false;
    }
    const Document& document = std::get<Document>(parsed);
    const bool replaces = !ships && (!document.isScript || !m_path.isEmpty());
    const auto deed = [this, document, ships, replaces, whole = info.absoluteFilePath(), readAt = info.lastModified()] {
        if (!m_isModified && QFileInfo(whole).lastModified() != readAt) return void(open(whole));   // the guard has saved into this very file
        const SavedFuture& lesson = document.futures.front();
        if (!ships) remember(whole);
        if (replaces) replaceBy(document, document.isScript || document.damage ? QString() : whole);
        else open(*lesson.info.script, lesson.text);
        if (replaces && std::exchange(m_knownAt, readAt) != readAt) emit stateChanged();   // an editor may have saved while the guard asked
        if (!lesson.info.script->warnings.empty()) emit warned(warningLines(*lesson.info.script));
        if (document.damage) emit failed(tr("The file is damaged. ZabLab opened the readable part and left the file unchanged. %1").arg(placedSentence(document.damage->phrase())));
    };
    return replaces ? guarded(deed) : (deed(), true);
}

bool Documents::guarded(const std::function<void()>& deed) {
    const bool asks = m_isModified && m_guard;
    asks ? m_guard(deed) : deed();
    return !asks;
}

void Documents::replaceBy(Document document, const QString& path) {
    const std::string view = document.view;
    m_name = QString::fromStdString(document.futures.front().info.script->file);
    useOwnTranslations(scriptOfAll(document));
    m_claimVotes = parseView(view, 0).votes;
    setSaved(path, document);
    m_bench.client.openDocument(std::move(document));
    emit replaced();
    emit opened(m_name);
    if (!view.empty()) emit viewWanted(view);
}

void Documents::startAnew() {
    const ShippedScript& ready = shippedScripts().front();
    guarded([this, &ready] {
        emit startedAnew();
        replaceBy(documentOf(*ready.script, ready.text), {});
    });
}

void Documents::recover(Document document, const QString& path, const QDateTime& knownAt) {
    replaceBy(std::move(document), path);
    setSaved(path, {});
    m_knownAt = knownAt;
    emit stateChanged();
}

bool Documents::hasChangedOnDisk() const { return QFileInfo::exists(m_path) && QFileInfo(m_path).lastModified() != m_knownAt; }

void Documents::open(SharedMoment moment) {
    if (isOfSandbox(moment)) dropUnusedTour();
    const std::string view = moment.view;
    m_name = QString::fromStdString(moment.runs.front().file->file);
    for (const ToldRun& run : moment.runs) addOwnTranslations(*run.file);
    m_bench.client.openMoment(std::move(moment), false);
    emit opened(m_name);
    emit viewWanted(view);
}

void Documents::open(Script script, std::string text) {
    m_name = QString::fromStdString(script.file);
    useOwnTranslations(script);
    m_bench.client.openScript(std::move(script), std::move(text));
    emit opened(m_name);
}

void Documents::openBeside(Script script, bool replaces) {
    m_name = QString::fromStdString(script.file);
    addOwnTranslations(script);
    m_bench.client.openBeside(std::move(script), replaces);
    emit opened(m_name);
}

bool Documents::isUnused() const {
    return m_bench.feed.trace().size() == 0 && m_bench.feed.progress().branches.size() <= 1 && !m_bench.feed.view()->isReal();
}

std::shared_ptr<const Script> Documents::dropUnusedTour() {
    if (!isUnused()) return nullptr;
    const Script empty = emptyRun();
    open(empty);
    return std::make_shared<const Script>(empty);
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

void Documents::save(const QString& path, const std::function<void()>& then) {
    const auto write = [this, path, then, view = m_view ? m_view() : std::string()](Document document) {
        document.view = view;
        const QByteArray text = QByteArray::fromStdString(formatDocument(document));
        const QString tooLarge = tr("it would exceed 1 GB, the largest size ZabLab can open. Delete a branch and save again.");
        if (const QString why = text.size() > Document::kMostBytes ? tooLarge : writeWholeFile(path, text, holdsRealPassword(document)); !why.isEmpty())
            return emit failed(tr("Cannot write to %1: %2").arg(QDir::toNativeSeparators(path), why));
        remember(QFileInfo(path).absoluteFilePath());
        setSaved(QFileInfo(path).absoluteFilePath(), document);
        emit saved(path);
        if (then) QTimer::singleShot(0, this, then);   // not in the middle of a batch
    };
    m_bench.client.post(FetchDocument{write, true});
}

void Documents::fetchText(const std::function<void(const QByteArray&)>& take) {
    m_bench.client.post(FetchDocument{[take, view = m_view ? m_view() : std::string()](Document document) {
        document.view = view;
        take(QByteArray::fromStdString(formatDocument(document)));
    }});
}

void Documents::setSaved(const QString& path, const Document& document) {
    m_path = path;
    m_knownAt = QFileInfo(path).lastModified();
    m_saved.clear();
    m_savedOutline = document.outline;
    m_savedClaimVotes = parseView(document.view, 0).votes;
    for (const SavedFuture& future : document.futures)
        if (future.info.hasWork()) m_saved.push_back(future.info);
    m_isModified = false;
    emit stateChanged();
}

void Documents::setClaimVotes(std::string votes) {
    if (votes == m_claimVotes) return;
    m_claimVotes = std::move(votes);
    lookForChanges();
    emit stateChanged();
}

void Documents::lookForChanges() {
    if (m_bench.feed.waits()) return;   // it may still tell of the document before
    const auto isSame = [](const BranchInfo* a, const BranchInfo& b) { return std::tie(a->name, a->note, a->kept, a->deeds, a->bookmarks, a->votes, a->choices) == std::tie(b.name, b.note, b.kept, b.deeds, b.bookmarks, b.votes, b.choices); };
    std::vector<const BranchInfo*> worked;
    for (const BranchInfo& branch : m_bench.feed.progress().branches)
        if (branch.hasWork()) worked.push_back(&branch);
    const bool isModified = !std::ranges::equal(worked, m_saved, isSame) || !isSameLecture(m_bench.feed.progress().outline, m_savedOutline) ||
                            m_claimVotes != m_savedClaimVotes;
    if (std::exchange(m_isModified, isModified) != isModified) emit stateChanged();
}

QStringList Documents::recentFiles() const { return QSettings().value(recentKey()).toStringList(); }

void Documents::remember(const QString& path) {
    if (platform::kIsBrowser) return;   // it could not open the file again
    QSettings settings;
    QStringList recent = settings.value(recentKey()).toStringList();
    recent.removeAll(path);
    recent.prepend(path);
    while (recent.size() > kMostRecent) recent.removeLast();
    settings.setValue(recentKey(), recent);
}

}  // namespace zab
