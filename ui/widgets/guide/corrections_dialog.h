// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the corrections to the study note, and copies or saves them.
#pragma once

#include "ui/features/course/guide.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QTextBrowser;

namespace zab {

class Theme;

/// Deletes itself when it is closed.
class CorrectionsDialog : public QDialog {
    Q_OBJECT

public:
    CorrectionsDialog(QWidget& window, const Theme& theme, std::optional<GuideTopic> section);

    void savePdf(const QString& path);
    /// Fills that room with text of this size, and leaves out what only a student needs.
    void enlargeFor(int textPixels, QSize room);

signals:
    /// A clicker has gone on from the end of the last page.
    void pagedThrough();
    void runWanted(const zab::GuideEntry* claim);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showPage();
    /// Returns false for any key but those of a clicker.
    bool turnPage(int key);
    QString markdown(bool isForPaper = false) const;

    const Theme& m_theme;
    std::optional<GuideTopic> m_section;
    QCheckBox* m_hasRightClaims;
    QTextBrowser* m_page;
    QLabel* m_status;
};

}  // namespace zab
