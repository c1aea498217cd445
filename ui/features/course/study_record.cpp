// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/course/study_record.h"

#include "ui/words/text/text_ids.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>

#include <array>

namespace zab {
namespace {

constexpr qint64 kSecondsOfDay = 86400;

QString studyKey(const QString& name) { return QStringLiteral("answers/") + name; }

/// Format 1 kept an answer under the digest of its question, and a finished lesson under its number.
constexpr int kStudyFormat = 2;
constexpr std::array kLessonsOfFormat1{"largest-id",    "newest-history",     "round-and-epoch",
                                       "zxid",          "majority-of-disks",  "one-queue-each",
                                       "fourth-server", "committed-survives", "no-answer",
                                       "two-crowns",    "old-reads",          "never-back",
                                       "sessions",      "watch-once",         "two-threads",
                                       "lock-chain",    "sleeping-holder",    "consistent-or-available",
                                       "three-to-five", "rolling-change"};

QString studyKey(const QString& id, const char* field) { return studyKey(id + u'/' + QLatin1String(field)); }

/// Several, if several scripts ask the same.
QStringList idsOfQuestion(const std::string& question) {
    const QString text = QString::fromStdString(question);
    const QStringList ids = TextIds::shipped().idsOf(text);
    return ids.isEmpty() ? QStringList(TextIds::digestOf(text)) : ids;
}

QString studyKeyOf(const std::string& question, const char* field) {
    return studyKey(idsOfQuestion(question).constFirst(), field);
}

QString finishedKeyOf(const CourseLesson& lesson) { return studyKey(TextIds::idOfScript(lesson.path), "finished"); }

QString studyKeyOf(const CourseChallenge& challenge, const char* field) {
    return studyKey(TextIds::idOfScript(challenge.path), field);
}

QString idOfSkill(Skill skill) { return QStringLiteral("skills/") + QString::fromUtf8(skillId(skill).data()); }

using StoredTruth = std::pair<Truth, const char*>;
constexpr std::array kStoredTruths{StoredTruth{Truth::Right, "right"}, StoredTruth{Truth::HalfRight, "half-right"},
                                   StoredTruth{Truth::Wrong, "wrong"}};

/// Each revision of a claim has its own answer, such as guide/leader-newest-2.
QString idOfClaim(const GuideEntry& claim, int revision) {
    const QString suffix = revision > 1 ? QStringLiteral("-%1").arg(revision) : QString();
    return QStringLiteral("guide/") + QLatin1String(claim.id) + suffix;
}

int revisionOf(const GuideEntry& claim) { return claim.grade.value_or(ClaimGrade()).revision; }

bool isRecordingProgress = true;
QDate dayOfTest;

/// The settings, with the record in today's format.
/// Opening the settings writes what is pending, so a change that must be stored whole uses one object throughout.
class StudySettings : public QSettings {
public:
    StudySettings() {
        if (!contains(studyKey(QStringLiteral("format")))) migrate();
    }
    StudySettings(const StudySettings&) = delete;
    StudySettings& operator=(const StudySettings&) = delete;
    ~StudySettings() override {
        if (!m_isChanged) return;
        sync();
        emit StudyRecordSignals::shared().stored(status() == NoError);
    }
    void store(const QString& key, const QVariant& newValue) {
        if (!isRecordingProgress) return;
        m_isChanged = true;
        setValue(key, newValue);
        setValue(studyKey(QStringLiteral("format")), kStudyFormat);
    }

private:
    void migrate() {
        beginGroup(studyKey({}));
        const QStringList digests = childGroups();
        endGroup();
        for (const QString& digest : digests)
            for (const QString& id : TextIds::shipped().idsOfDigest(digest)) copyIfNewer(digest, id);
        for (std::size_t i = 0; i < kLessonsOfFormat1.size(); ++i)
            if (value(studyKey(QStringLiteral("finished/%1").arg(i + 1))).toBool())
                store(studyKey(QStringLiteral("lessons/") + QLatin1String(kLessonsOfFormat1.at(i)), "finished"), true);
    }
    void copyIfNewer(const QString& from, const QString& to) {
        if (value(studyKey(from, "number")).toInt() < value(studyKey(to, "number")).toInt()) return;
        for (const char* field : {"right", "number", "day"}) store(studyKey(to, field), value(studyKey(from, field)));
    }

    bool m_isChanged = false;
};

QString placeKey(const Plan& path) { return studyKey(QLatin1String(path.pathId), "place"); }

/// It is stored by the lesson's id, such as "lessons/zxid 3", so it outlasts a change of the order.
std::optional<StudyRecord::Place> placeFromText(const Plan& path, const QString& text) {
    const std::vector<const CourseLesson*> stops = path.stops();
    if (text == u"end") return StudyRecord::Place{stops.size()};
    for (std::size_t i = 0; i < stops.size(); ++i)
        if (TextIds::idOfScript(stops[i]->path) == text.section(u' ', 0, 0))
            return StudyRecord::Place{i, std::max(1, text.section(u' ', 1).toInt())};
    return std::nullopt;
}

constexpr int kProgressFileFormat = 1;
constexpr const char* kProgressFileMark = "zablabProgress";

constexpr std::array kStudyFields{"right", "number", "day",   "finished", "moves",
                                  "code",  "said",   "place", "streak",   "history"};
/// Version 1.3 took a skill for mastered after so many right problems in a row, of any case.
constexpr int kStreakOfMastery = 3;

/// These are the fields of one question, challenge, lesson, claim, path or skill.
using StudyFields = QMap<QString, QString>;

template <class Read>
StudyFields studyFields(Read read) {
    StudyFields fields;
    for (const char* name : kStudyFields)
        if (const QString value = read(name); !value.isEmpty()) fields.insert(QLatin1String(name), value);
    return fields;
}

StudyFields storedFields(const QString& id, const StudySettings& settings = {}) {
    return studyFields([&](const char* name) { return settings.value(studyKey(id, name)).toString(); });
}

/// Version 1.3 kept only the last answer, and a skill's streak. Those become the first answer of the history.
AnswerHistory historyIn(const StudyFields& fields) {
    AnswerHistory history(fields.value(QStringLiteral("history")));
    if (!history.all().empty() || !fields.contains(QStringLiteral("day"))) return history;
    constexpr unsigned kAllCases = 0xff;
    const QDate day = std::max(QDate::fromString(fields[QStringLiteral("day")], Qt::ISODate), QDate(1970, 1, 2));
    const int streak = std::clamp(fields[QStringLiteral("streak")].toInt(), 0, kStreakOfMastery);
    history.add({.stamp = QDate(1970, 1, 1).daysTo(day) * kSecondsOfDay + fields[QStringLiteral("number")].toInt(),
                 .day = day.toJulianDay(),
                 .isRight = streak > 0 || fields[QStringLiteral("right")] == u"true",
                 .cases = streak == kStreakOfMastery ? kAllCases : (1U << streak) - 1});
    return history;
}

/// The entry with the higher rank wins a merge. The last part settles every tie, so the order of merging is of no
/// account.
auto rankInMerge(const QString& id, StudyFields fields) {
    const qint64 moves = fields.value(QStringLiteral("moves")).toInt();
    std::optional<StudyRecord::Place> place;
    for (const Plan& path : coursePaths())
        if (id == QLatin1String(path.pathId)) place = placeFromText(path, fields.value(QStringLiteral("place")));
    const AnswerHistory history = historyIn(fields);
    const GivenAnswer last = history.all().empty() ? GivenAnswer() : *history.all().rbegin();
    fields.remove(QStringLiteral("history"));
    return std::tuple(moves > 0, -moves, place, last, fields.values().join(u'\n').toStdString());
}

std::optional<Truth> storedJudgment(const GuideEntry& claim, int revision) {
    const QString stored = StudySettings().value(studyKey(idOfClaim(claim, revision), "said")).toString();
    for (const auto& [truth, word] : kStoredTruths)
        if (stored == QLatin1String(word)) return truth;
    return std::nullopt;
}

void addAnswer(StudySettings& settings, const QString& id, GivenAnswer answer) {
    AnswerHistory history = historyIn(storedFields(id, settings));
    answer.stamp = QDateTime(StudyRecord::today(), QTime::currentTime()).toSecsSinceEpoch();
    answer.day = StudyRecord::today().toJulianDay();
    history.add(answer);
    settings.store(studyKey(id, "day"), StudyRecord::today().toString(Qt::ISODate));
    settings.store(studyKey(id, "history"), history.text());
}

StudyRecord::Result resultAt(const QString& key) {
    const QVariant right = StudySettings().value(key);
    if (!right.isValid()) return StudyRecord::Result::NotAsked;
    return right.toBool() ? StudyRecord::Result::Right : StudyRecord::Result::Wrong;
}

/// Only the first answer of a day counts, unless the student has asked to try again.
bool counts(const StudySettings& settings, const QString& id, bool isRetry) {
    return isRetry || settings.value(studyKey(id, "day")) != StudyRecord::today().toString(Qt::ISODate);
}

std::vector<StudyRecord::Item> questionsWhere(bool (*isIt)(const std::string&)) {
    std::vector<StudyRecord::Item> items;
    for (const CourseLesson* lesson : storiesAndLessons())
        for (const CourseLesson::Asked& question : lesson->questions)
            if (isIt(question.text)) items.push_back({lesson, &question});
    return items;
}

}  // namespace

QDate StudyRecord::today() { return dayOfTest.isValid() ? dayOfTest : QDate::currentDate(); }

void StudyRecord::setToday(QDate day) { dayOfTest = day; }

void StudyRecord::note(const std::string& question, bool right, bool isRetry) {
    StudySettings settings;
    if (!counts(settings, idsOfQuestion(question).constFirst(), isRetry)) return;
    for (const QString& id : idsOfQuestion(question)) {
        addAnswer(settings, id, {.isRight = right});
        settings.store(studyKey(id, "right"), right);
    }
}

StudyRecord::Result StudyRecord::resultOf(const std::string& question) {
    return resultAt(studyKeyOf(question, "right"));
}

int StudyRecord::count(const CourseLesson& lesson, Result result) {
    return static_cast<int>(std::ranges::count_if(
        lesson.questions, [result](const CourseLesson::Asked& q) { return resultOf(q.text) == result; }));
}

std::vector<StudyRecord::Item> StudyRecord::wrong() {
    return questionsWhere([](const std::string& question) { return resultOf(question) == Result::Wrong; });
}

std::vector<StudyRecord::Item> StudyRecord::due() {
    return questionsWhere([](const std::string& question) {
        return historyIn(storedFields(idsOfQuestion(question).constFirst())).standing(today()).isDue;
    });
}

// A miss counts at once, so that skipping the rest of the problem does not hide it.
void StudyRecord::noteProblem(const Problem& problem, int question, bool right) {
    const auto [skill, seed] = problem.name;
    const AnswerHistory before = historyOf(skill);
    std::size_t rightAnswers = right ? 1 : 0;
    for (const GivenAnswer& one : before.all()) {
        if (one.seed == seed && one.question == question) return;
        if (one.seed == seed && one.isRight) ++rightAnswers;
    }
    const unsigned cases = !right || rightAnswers == problem.questions.size() ? 1U << problem.caseIndex : 0;
    StudySettings settings;
    addAnswer(settings, idOfSkill(skill), {.isRight = right, .cases = cases, .seed = seed, .question = question});
}

bool StudyRecord::isAnswered(const ProblemName& name) {
    return std::ranges::count(historyOf(name.skill).all(), name.seed, &GivenAnswer::seed) > 0;
}

bool StudyRecord::isSolved(const ProblemName& name) {
    const auto solves = [&name](const GivenAnswer& one) {
        return one.seed == name.seed && one.isRight && one.cases != 0;
    };
    return std::ranges::any_of(historyOf(name.skill).all(), solves);
}

AnswerHistory StudyRecord::historyOf(Skill skill) { return historyIn(storedFields(idOfSkill(skill))); }

void StudyRecord::noteFinished(const CourseLesson& lesson) { StudySettings().store(finishedKeyOf(lesson), true); }

bool StudyRecord::isFinished(const CourseLesson& lesson) {
    return StudySettings().value(finishedKeyOf(lesson)).toBool() || count(lesson, Result::NotAsked) == 0;
}

void StudyRecord::notePlace(const Plan& path, Place place) {
    const std::vector<const CourseLesson*> stops = path.stops();
    QString text = QStringLiteral("end");
    if (place.stop < stops.size())
        text = TextIds::idOfScript(stops[place.stop]->path) + u' ' + QString::number(place.caption);
    StudySettings().store(placeKey(path), text);
}

std::optional<StudyRecord::Place> StudyRecord::place(const Plan& path) {
    return placeFromText(path, StudySettings().value(placeKey(path)).toString());
}

bool StudyRecord::isFinished(const Plan& path) { return place(path).value_or(Place()).stop == path.stops().size(); }

const Plan& StudyRecord::currentPath() {
    const bool isInSecond = place(secondHour()) && !isFinished(secondHour());
    return isInSecond || isFinished(firstHour()) ? secondHour() : firstHour();
}

void StudyRecord::noteWon(const CourseChallenge& challenge, int moves, const QString& shareCode) {
    if (const int best = fewestMoves(challenge); best > 0 && best < moves) return;
    StudySettings settings;
    settings.store(studyKeyOf(challenge, "moves"), moves);
    settings.store(studyKeyOf(challenge, "code"), shareCode);
}

QString StudyRecord::codeOfWin(const CourseChallenge& challenge) {
    return StudySettings().value(studyKeyOf(challenge, "code")).toString();
}

int StudyRecord::fewestMoves(const CourseChallenge& challenge) {
    return StudySettings().value(studyKeyOf(challenge, "moves")).toInt();
}

int StudyRecord::challengesWon() {
    return static_cast<int>(
        std::ranges::count_if(courseChallenges(), [](const CourseChallenge& c) { return fewestMoves(c) > 0; }));
}

void StudyRecord::noteJudged(const GuideEntry& claim, Truth guess, bool isRetry) {
    const char* word = std::ranges::find(kStoredTruths, guess, &StoredTruth::first)->second;
    const QString id = idOfClaim(claim, revisionOf(claim));
    StudySettings settings;
    if (!counts(settings, id, isRetry)) return;
    settings.store(studyKey(id, "said"), QLatin1String(word));
    addAnswer(settings, id, {.isRight = claim.grade && claim.grade->accepts(guess)});
}

void StudyRecord::noteRecalled(const GuideEntry& question, bool hasKnownIt) {
    const QString id = idOfClaim(question, revisionOf(question));
    StudySettings settings;
    if (!counts(settings, id, false)) return;
    settings.store(studyKey(id, "right"), hasKnownIt);
    addAnswer(settings, id, {.isRight = hasKnownIt});
}

// Version 1.3 stored no day with a claim.
bool StudyRecord::isDue(const GuideEntry& claim) {
    const AnswerHistory history = historyIn(storedFields(idOfClaim(claim, revisionOf(claim))));
    return history.all().empty() ? resultOf(claim) == Result::Wrong : history.standing(today()).isDue;
}

std::optional<Truth> StudyRecord::judgmentOf(const GuideEntry& claim) {
    return storedJudgment(claim, revisionOf(claim));
}

std::optional<Truth> StudyRecord::earlierJudgmentOf(const GuideEntry& claim) {
    for (int revision = revisionOf(claim) - 1; revision > 0; --revision)
        if (const std::optional<Truth> said = storedJudgment(claim, revision)) return said;
    return std::nullopt;
}

StudyRecord::Result StudyRecord::resultOf(const GuideEntry& claim) {
    if (!claim.grade) return resultAt(studyKey(idOfClaim(claim, revisionOf(claim)), "right"));
    const std::optional<Truth> said = judgmentOf(claim);
    if (!said) return Result::NotAsked;
    return claim.grade->accepts(*said) ? Result::Right : Result::Wrong;
}

int StudyRecord::countClaims(Result result) {
    return static_cast<int>(
        std::ranges::count_if(guideClaims(), [result](const GuideEntry& claim) { return resultOf(claim) == result; }));
}

StudyRecordSignals& StudyRecordSignals::shared() {
    static StudyRecordSignals instance;
    return instance;
}

QByteArray StudyRecord::toFile() {
    StudySettings settings;
    settings.beginGroup(studyKey({}));
    QJsonObject entries;
    for (const QString& key : settings.allKeys()) {
        if (!key.contains(u'/')) continue;
        QJsonObject fields = entries[key.section(u'/', 0, -2)].toObject();
        fields[key.section(u'/', -1)] = settings.value(key).toString();
        entries[key.section(u'/', 0, -2)] = fields;
    }
    settings.endGroup();
    return QJsonDocument(QJsonObject{{kProgressFileMark, kProgressFileFormat}, {"entries", entries}}).toJson();
}

QString StudyRecord::addFile(const QByteArray& json) {
    const QJsonObject file = QJsonDocument::fromJson(json).object();
    const int format = file[QLatin1String(kProgressFileMark)].toInt();
    if (format > kProgressFileFormat)
        return QCoreApplication::translate("StudyRecord", "It was saved by a newer ZabLab.");
    if (format < 1 || !file[u"entries"].isObject())
        return QCoreApplication::translate("StudyRecord", "It is damaged, or has no study progress.");
    StudySettings settings;
    const QJsonObject entries = file[u"entries"].toObject();
    for (const QString& id : entries.keys()) {
        if (id.isEmpty()) continue;
        const auto inFile = [&](const char* name) { return entries[id][QLatin1String(name)].toString(); };
        const StudyFields own = storedFields(id, settings), theirs = studyFields(inFile);
        const bool areTheirsBetter = rankInMerge(id, theirs) > rankInMerge(id, own);
        StudyFields merged = areTheirsBetter ? own : theirs;
        merged.insert(areTheirsBetter ? theirs : own);
        AnswerHistory history = historyIn(own);
        history.merge(historyIn(theirs), today());
        if (merged.contains(QStringLiteral("history"))) merged[QStringLiteral("history")] = history.text();
        for (const auto& [name, value] : merged.asKeyValueRange()) settings.store(studyKey(id + u'/' + name), value);
    }
    return {};
}

bool StudyRecord::isEmpty() {
    QSettings settings;
    settings.beginGroup(studyKey({}));
    return settings.allKeys().isEmpty();
}

void StudyRecord::erase() { QSettings().remove(studyKey({})); }

void StudyRecord::stopRecording() { isRecordingProgress = false; }

}  // namespace zab
