// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/text/language.h"

#include "ui/text/text_ids.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>

namespace zab {
namespace {

/// Gives a former wording of a lesson's text, which stored files still have, the translation of today's wording.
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

// The display language counts. On Windows and macOS, the locale itself is only the format of dates and numbers.
QString Language::ofSystem() {
    const bool isChinese = QLocale(QLocale::system().uiLanguages().value(0)).language() == QLocale::Chinese;
    return isChinese ? QStringLiteral("zh_CN") : QStringLiteral("en");
}

bool Language::exists(const QString& language) { return language == QLatin1String("en") || language == QLatin1String("zh_CN"); }

void Language::use(const QString& language) {
    QLocale::setDefault(language == ofSystem() ? QLocale::system() : QLocale(language));   // dates and sizes in a file dialog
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
