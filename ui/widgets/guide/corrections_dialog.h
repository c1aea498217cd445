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

signals:
    void runWanted(const zab::GuideEntry* claim);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QString markdown(bool isForPaper = false) const;

    std::optional<GuideTopic> m_section;
    QCheckBox* m_hasRightClaims;
    QTextBrowser* m_page;
    QLabel* m_status;
};

}  // namespace zab
