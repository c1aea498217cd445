// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/words/text/language.h"

#include "ui/words/text/text_ids.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>

namespace zab {
namespace {

/// Gives a former wording of a lesson's text the translation of today's wording, unless the catalog has kept its own.
class FormerWordingTranslator : public QTranslator {
public:
    explicit FormerWordingTranslator(QTranslator& catalog) : QTranslator(&catalog), m_catalog(catalog) {}

    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char* comment, int n) const override {
        if (qstrcmp(context, "Lesson") != 0) return {};
        const QByteArray current = TextIds::shipped().currentWording(QString::fromUtf8(text)).toUtf8();
        return current.isEmpty() ? QString() : m_catalog.translate(context, current.constData(), comment, n);
    }

private:
    const QTranslator& m_catalog;
};

}  // namespace

// On Windows and macOS, the system locale is only the format of dates and numbers, so the display language counts.
// The usual variables override it there too.
QString Language::ofSystem() {
    QString name = QLocale::system().uiLanguages().value(0);
    for (const char* variable : {"LANG", "LC_MESSAGES", "LC_ALL"})
        if (!qEnvironmentVariableIsEmpty(variable)) name = qEnvironmentVariable(variable);
    const bool isPlain = name == QLatin1String("C") || name == QLatin1String("POSIX");  // scripts rely on English there
    if (!isPlain && !qEnvironmentVariableIsEmpty("LANGUAGE")) name = qEnvironmentVariable("LANGUAGE");
    const bool isChinese = name.startsWith(QLatin1String("zh"));
    return isChinese ? QStringLiteral("zh_CN") : QStringLiteral("en");
}

bool Language::exists(const QString& language) { return language == QLatin1String("en") || language == QLatin1String("zh_CN"); }

void Language::use(const QString& language) {
    const QLocale system = QLocale::system(), own(language);
    const bool fitsSystem = (system.language() == QLocale::Chinese) == (own.language() == QLocale::Chinese);
    QLocale::setDefault(fitsSystem ? system : own);   // for dates and sizes, and for a script's own translations
    auto* former = m_own.findChild<QTranslator*>();
    if (!former) former = new FormerWordingTranslator(m_own);
    QCoreApplication::removeTranslator(former);
    QCoreApplication::removeTranslator(&m_own);
    QCoreApplication::removeTranslator(&m_qt);
    if (m_qt.load(QLocale(language), QStringLiteral("qtbase"), QStringLiteral("_"), QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&m_qt);
    if (!m_own.load(QStringLiteral(":/i18n/zablab_") + language)) return;
    if (language != QLatin1String("en")) QCoreApplication::installTranslator(former);   // before m_own, so it is asked after it
    QCoreApplication::installTranslator(&m_own);
}

}  // namespace zab
