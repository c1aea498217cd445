// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/window/preferences.h"

#include "engine/core/platform/browser.h"
#include "ui/drawing/theme/fonts.h"
#include "ui/widgets/shell/shell.h"

#include <QFontDatabase>
#include <QFontInfo>
#include <QSettings>

#include <algorithm>

namespace zab {
namespace {

void addTextSizes(Shell& shell) {
    Appearance& look = shell.bench.appearance;
    // One step below the normal size gives the views more room. The back row could not read it.
    const auto canShrink = [&look] {
        return look.textPercent() - (look.projector() ? Appearance::kTextStep : 0) >= Appearance::kNormalText;
    };
    shell.actions.add({.id = "text.larger",
                       .label = QT_TRANSLATE_NOOP("Shell", "Larger text"),
                       .keys = "Ctrl++; Ctrl+=",
                       .menu = {"view.options", 10},
                       .isEnabled = [&look] { return look.textPercent() < Appearance::kLargestText; }},
                      [&look] { look.setTextPercent(look.textPercent() + Appearance::kTextStep); });
    shell.actions.add({.id = "text.smaller",
                       .label = QT_TRANSLATE_NOOP("Shell", "Smaller text"),
                       .keys = "Ctrl+-",
                       .menu = {"view.options", 10},
                       .isEnabled = canShrink},
                      [&look] { look.setTextPercent(look.textPercent() - Appearance::kTextStep); });
    shell.actions.add({.id = "text.normal",
                       .label = QT_TRANSLATE_NOOP("Shell", "Normal text size"),
                       .menu = {"view.options", 10},
                       .isEnabled = [&look] { return look.textPercent() != Appearance::kNormalText; }},
                      [&look] { look.setTextPercent(Appearance::kNormalText); });
}

void addThemesAndLanguages(Shell& shell) {
    Appearance& look = shell.bench.appearance;
    const auto addTheme = [&](const char* id, Text label, Appearance::Mode mode) {
        shell.actions.add({.id = id,
                           .label = std::move(label),
                           .menu = {"view.options", 20},
                           .isChecked = [&look, mode] { return look.mode() == mode; }},
                          [&look, mode] { look.setMode(mode); });
    };
    addTheme("theme.system", QT_TRANSLATE_NOOP("Shell", "System theme"), Appearance::Mode::System);
    addTheme("theme.light", QT_TRANSLATE_NOOP("Shell", "Light theme"), Appearance::Mode::Light);
    addTheme("theme.dark", QT_TRANSLATE_NOOP("Shell", "Dark theme"), Appearance::Mode::Dark);

    // Each language is named in itself, for users who cannot read the present one.
    shell.actions.addMenu({"view.language", "Language / 语言", {"view", 52}});
    const Text english = QT_TRANSLATE_NOOP("Shell", "Shows ZabLab in English"),
               chinese = QT_TRANSLATE_NOOP("Shell", "Shows ZabLab in Chinese");
    for (const auto& [code, name, tip] :
         {std::tuple("en", "English", english), std::tuple("zh_CN", "简体中文", chinese)}) {
        const QString language = QLatin1String(code);
        shell.actions.add({.id = std::string("language.") + code,
                           .label = name,
                           .tip = tip,
                           .menu = {"view.language"},
                           .isChecked = [&look, language] { return look.language() == language; }},
                          [&look, language] {
                              const auto use = [&look, language](const QJsonValue&) { look.setLanguage(language); };
                              if constexpr (platform::kIsBrowser)
                                  platform::page::ask("loadFontFor", {language}, look, use);
                              else use({});
                          });
    }
}

void reportMissingFont(Shell& shell) {
    Appearance& look = shell.bench.appearance;
    const MissingFont missing = missingFont(look.language());
    UserMessage message{.owner = "fonts", .text = missingFontAdvice(missing), .level = UserMessage::Level::Problem};
    if (missing == MissingFont::Chinese)
        message.offers = {{QStringLiteral("Use English"), [&look] { look.setLanguage(QStringLiteral("en")); }}};
    if (missing == MissingFont::All) qWarning("%s", qPrintable(message.text));  // the window cannot show it
    shell.messages.post(std::move(message));
}

void saveLook(const Appearance& look) {
    QSettings settings;
    settings.setValue(QStringLiteral("window/theme"), static_cast<int>(look.mode()));
    const QString key = QStringLiteral("window/language");  // without it, the language follows the system's
    look.language() == Language::ofSystem() ? settings.remove(key) : settings.setValue(key, look.language());
}

}  // namespace

int textPercentFor(const QFont& systemFont) {
    const int percent = 100 * QFontInfo(systemFont).pixelSize() / Theme::light().font(FontRole::Body).pixelSize();
    return std::clamp(percent - percent % Appearance::kTextStep, Appearance::kNormalText, Appearance::kLargestText);
}

void installPreferences(Shell& shell) {
    addTextSizes(shell);
    addThemesAndLanguages(shell);
    Appearance& look = shell.bench.appearance;
    reportMissingFont(shell);
    QObject::connect(&look, &Appearance::languageChanged, &shell, [&shell] { reportMissingFont(shell); });
    QObject::connect(&shell, &Shell::restoringSettings, &shell, [&shell, &look] {
        const QString key = QStringLiteral("window/textPercent");  // Without it, the size follows the system's font.
        const int ofSystem = textPercentFor(QFontDatabase::systemFont(QFontDatabase::GeneralFont));
        look.setTextPercent(QSettings().value(key, ofSystem).toInt());
        // Saved at once: a user who needs large text also needs it for the recovery offer after a crash.
        QObject::connect(&look, &Appearance::themeChanged, &shell, [&look, key, ofSystem] {
            if (look.projector()) return;
            look.textPercent() == ofSystem ? QSettings().remove(key) : QSettings().setValue(key, look.textPercent());
        });
        if (!platform::kIsBrowser) return;
        // The browser saves each change at once, because other tabs may open, and a tablet closes tabs without warning.
        for (const auto changed : {&Appearance::themeChanged, &Appearance::languageChanged})
            QObject::connect(&look, changed, &shell, [&look] { saveLook(look); });
    });
    QObject::connect(&shell, &Shell::savingSettings, &shell, [&look] { saveLook(look); });
}

}  // namespace zab
