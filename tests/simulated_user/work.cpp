// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/simulated_user/work.h"

#include "engine/runs/document/bookmark_texts.h"
#include "engine/runs/document/document.h"
#include "engine/runs/playback/own_questions.h"
#include "tests/simulated_user/gesture.h"
#include "ui/models/lens/view_state.h"

#include <QDebug>

namespace zab::tests {
namespace {

QString typed(const std::string& text) { return QString::fromStdString(text).simplified(); }

QString actionsOf(const BranchInfo& branch) {
    QStringList lines;
    for (const BranchInfo::UserAction& action : branch.deeds)
        lines << typed(action.line) + " at " + QString::number(action.step);
    return lines.join(", ");
}

QString countsText(const std::vector<int>& counts) {
    QString text;
    for (const int count : counts) text += ' ' + QString::number(count);
    return text;
}

void addBranch(Work& work, const BranchInfo& branch) {
    QStringList own{typed(branch.name), typed(branch.note), actionsOf(branch)};
    for (const StoredQuestion& question : storedQuestionsOf(branch)) work.texts.insert(typed(question.text));
    for (const Bookmark& mark : branch.bookmarks) {
        work.texts.insert(typed(textsOf(mark).note.value_or("")));
        own << QStringLiteral("bookmark %1 %2").arg(mark.at.step).arg(QString::fromStdString(mark.note));
        work.marks.insert(own.last());
    }
    QStringList views;
    for (const ResultChoice& choice : branch.choices) {
        work.texts.insert(typed(choice.answer));
        QStringList& list = choice.isEdited() || !choice.topic.empty() || !choice.line.empty() ? own : views;
        list << QStringLiteral("result %1 %2 / %3").arg(choice.at.step).arg(typed(choice.title), typed(choice.answer));
        if (choice.isEdited()) work.marks.insert(list.last());
        list << typed(choice.topic + ' ' + choice.line + ' ' + choice.view);
    }
    for (const auto& [step, counts] : branch.votes) {
        work.votes.insert({branch.script->title, step, counts});
        own << QStringLiteral("votes at %1:%2").arg(step).arg(countsText(counts));
    }
    work.texts.insert(typed(branch.note));
    work.texts.erase(QString());
    if (!own.join(QString()).isEmpty()) work.contents << own.join("; ");
    if (branch.hasWork()) work.branches << (own + views).join("; ") + (branch.kept ? "; pinned" : "");
}

// A file numbers its branches again, so the parent is named by its place.
QString originOf(const BranchInfo& branch, const std::vector<BranchInfo>& all) {
    QString text;
    QDebug(&text) << branch.script->title.c_str() << "of"
                  << std::ranges::find(all, branch.parent, &BranchInfo::id) - all.begin() << "left at" << branch.leftAt
                  << branch.text << branch.path.c_str() << branch.variation.has_value() << branch.wasLesson
                  << branch.tells;
    return text;
}

}  // namespace

Work Work::of(const std::vector<BranchInfo>& all, const LectureOutline& outline, const std::string& claimVotes) {
    Work work;
    for (const BranchInfo& branch : all) {
        addBranch(work, branch);
        work.tree << originOf(branch, all);
    }
    work.contents.sort();
    for (const auto& [root, prepared] : preparedRunsOf(all)) {
        if (root == BranchInfo::kLesson || ensembleOf(*prepared, all).wasLesson) continue;
        Example& example = work.lecture.emplace_back(Example{*prepared, root});
        for (const StoredQuestion& question : storedQuestionsOf(*prepared)) example.questions << typed(question.text);
    }
    for (const LectureStop& stop : outline) {
        QStringList words{typed(stop.builtIn + stop.question.text), typed(stop.details.note)};
        for (const std::string& option : stop.details.options) words << typed(option);
        work.stops << words.join(" / ") + " / " + QString::number(stop.details.right);
        if (!stop.details.note.empty()) work.texts.insert(typed(stop.details.note));
    }
    if (!outline.empty()) work.branches << work.stops.join(", ");
    if (!claimVotes.empty()) work.branches << typed(claimVotes);
    return work;
}

QStringList Work::branchesIn(const QByteArray& text, const std::optional<std::string>& view) {
    const auto parsed = parseDocument(text.toStdString(), "saved.lab");
    const auto* document = std::get_if<Document>(&parsed);
    if (!document || document->damage) giveUp("ZabLab cannot read its own file", QString::fromUtf8(text.left(400)));
    std::vector<BranchInfo> all;
    all.reserve(document->futures.size());
    for (const SavedFuture& branch : document->futures) all.push_back(branch.info);
    return of(all, document->outline, parseView(view.value_or(document->view), 0).votes).branches;
}

QString Work::lectureText() const {
    QStringList lines;
    for (const Example& example : lecture) lines << example.questions.join(" + ") + ": " + actionsOf(example.run);
    return lines.join(" | ");
}

QString Work::editedText() const {
    return lectureText() + " || " + stops.join(", ") + " || " + QStringList(marks.begin(), marks.end()).join(" | ");
}

QString Work::savedText() const { return lectureText() + " || " + branches.join(" | "); }

}  // namespace zab::tests
