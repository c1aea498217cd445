// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/features/export/problem_pages.h"

#include "ui/features/course/skills.h"
#include "ui/features/export/page_writer.h"
#include "ui/words/narration/step_caption.h"
#include "ui/words/text/engine_text.h"

namespace zab {
namespace {

void addQuestionToSheet(PageWriter& writer, const Question& question, bool isKey) {
    writer.addText(withoutSteps(QString::fromStdString(question.text)), FontRole::Strong, Ink::Text,
                   PageWriter::kBodyPixels);
    QStringList options;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        const QString box = isKey && i == question.right ? QStringLiteral("☒") : QStringLiteral("☐");
        options << box + u' ' + QString::fromStdString(question.choices[i].text);
    }
    writer.addText(options.join(QStringLiteral(" · ")), FontRole::Body, Ink::Text, PageWriter::kBodyPixels);
    if (isKey)
        writer.addText(QString::fromStdString(question.reveal), FontRole::Body, Ink::DownText,
                       PageWriter::kSmallPixels);
}

/// A later picture would give the first answer away, so all questions are about the first one.
void addProblemToSheet(PageWriter& writer, const ProblemName& name, bool isKey) {
    constexpr int kPictureHeight = 440;
    Replay replay;
    const int captions = replay.ask(OpenScript{1, scriptOfProblem(problemOf(name, inPresentLanguage))}).progress.beats;
    for (int caption = 1; caption <= captions; ++caption) {
        const Batch& still = replay.ask(SeekToCaption{caption});
        if (caption == 1) writer.addPicture(still, kPictureHeight);
        const std::optional<Asking>& asking = still.progress.asking;
        if (asking && asking->stage == Asking::Stage::Open) addQuestionToSheet(writer, *asking->question, isKey);
    }
}

/// Returns the problem of that seed, or one of another seed if an earlier sheet has the same.
ProblemName unprintedProblem(ProblemName name, std::set<std::string>& printed) {
    constexpr int kMostTries = 40, kStride = 100'000;
    for (int tries = 0; tries < kMostTries; ++tries) {
        const std::string text = problemOf(name, english).text;
        if (printed.insert(text.substr(text.find('\n'))).second) break;
        name.seed = (name.seed + kStride) % ProblemName::kMostSeed + 1;
    }
    return name;
}

}  // namespace

std::vector<Picture> problemPages(const std::vector<Skill>& skills, std::int64_t seed, SheetSide side,
                                  const QPageSize& paper, std::set<std::string>& printed) {
    const bool isKey = side == SheetSide::Key;
    // Another version may make other problems from the same seed, so a key fits only a sheet of its own version.
    const QString title = (isKey ? ExportText::tr("Answer key for sheet %1: do not distribute")
                                 : ExportText::tr("ZooKeeper problems, sheet %1"))
                              .arg(seed) +
                          QStringLiteral(" · ZabLab " ZAB_VERSION);
    PageWriter writer({}, paper);
    writer.addText(title, FontRole::Strong, Ink::Text, PageWriter::kTitlePixels);
    if (!isKey) writer.addText(ExportText::tr("Name:"), FontRole::Body, Ink::Text, PageWriter::kBodyPixels);
    for (int number = 0; const Skill skill : skills) {
        const ProblemName name = unprintedProblem({skill, seed}, printed);
        const QString heading = QStringLiteral("%1 · %2 (%3)").arg(++number).arg(skillName(skill)).arg(name.seed);
        writer.addText(heading, FontRole::Strong, Ink::Accent, PageWriter::kHeadingPixels);
        addProblemToSheet(writer, name, isKey);
        writer.endBlock();
        writer.addGap(PageWriter::kGap);
    }
    return writer.takePages(title);
}

}  // namespace zab
