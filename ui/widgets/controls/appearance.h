// SPDX-License-Identifier: GPL-3.0-or-later
// Theme, text size and language of the whole program, switched at run time and remembered.
#pragma once

#include "ui/words/text/language.h"
#include "ui/drawing/theme/theme.h"

#include <QObject>
#include <QString>

namespace zab {

class Appearance : public QObject {
    Q_OBJECT

public:
    enum class Mode { System, Light, Dark };
    Q_ENUM(Mode)

    explicit Appearance(QObject* parent = nullptr);

    const Theme& theme() const { return m_theme; }
    Mode mode() const { return m_mode; }
    bool projector() const { return m_projector; }
    /// "en" or "zh_CN"; what the texts are in now.
    QString language() const { return m_language; }
    /// The size of all letters. The projector has a size of its own: what suits one pair of eyes does not decide for the room.
    int textPercent() const { return m_projector ? m_projectorText : m_deskText; }
    int deskTextPercent() const { return m_deskText; }
    static constexpr int kNormalText = 100, kLargestText = 200, kTextStep = 25;
    static Mode modeByName(const QString& name);

    void setMode(Mode mode);
    void setProjector(bool on);
    void setTextPercent(int percent);
    void setLanguage(const QString& language);

signals:
    void themeChanged();
    void languageChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void apply();
    bool systemIsDark() const;

    Mode m_mode = Mode::System;
    bool m_projector = false;
    int m_deskText = kNormalText, m_projectorText = kNormalText;
    bool m_systemDark = false;
    QString m_language = QStringLiteral("en");
    Theme m_theme;
    Language m_texts;
};

}  // namespace zab
