// SPDX-License-Identifier: GPL-3.0-or-later
// What is to be exported: a kind, a format and a range, as words for "zab export".
#pragma once

#include <QDialog>

class QComboBox;
class QLabel;
class QListWidget;

namespace zab {

struct Progress;
class Trace;

/// Deletes itself when it is closed.
class ExportDialog : public QDialog {
    Q_OBJECT

public:
    struct Choice {
        enum class Kind : std::uint8_t {
            Lecture,
            Handout,
            Stage,
            Sequence,
            Timeline,
            Strip,
            Video,
            Messages,
            Narration,
            Site,
        } kind = Kind::Lecture;
        QString format;            ///< "svg"
        QString ending;            ///< of its file: "svg"
        QString range;             ///< "text2..end"; empty for a kind that has none
        QString paper = {};        ///< "a4"; empty unless it is a handout
        QStringList omitted = {};  ///< the numbers of the results to leave out
    };

    ExportDialog(const Progress& progress, const Trace& trace, QWidget& window);

    Choice choice() const;
    /// Selects those parts of an earlier choice that the dialog still offers.
    void setChoice(const Choice& choice);

private:
    void fillMoments(const Progress& progress);
    void fillResults(const Progress& progress, const Trace& trace);
    void showKind();

    QListWidget* m_kinds;
    QLabel* m_meaning;
    QComboBox *m_formats, *m_from, *m_to, *m_paper;
    QListWidget* m_results;
};

}  // namespace zab
